//! The steps that cures consist of: commands, and the waits between them. A *cure* is a list of
//! steps that ends a finding; [`crate::findings`] chooses them.
//!
//! Start at [`commands::PlannedCommand`], which is one step. [`deploy`] has the steps for TiUP and
//! TiDB Operator, [`waits`] the conditions to wait for, [`checks`] those that must hold already,
//! [`settings`] the settings of PD that cures restore, [`shell`] the quoting of text from the
//! files, and [`play`] the translation of steps for a simulated cluster. [`traits`] classifies
//! every step, and [`gate`] guards those that cannot be undone. [`listing`] prepares steps for
//! reading. [`command_text`] keeps track of the placeholders in a command. [`region_list`] has the
//! queries of PD's Regions.
//!
//! A whole cure begins as one of the [`drafts`], and [`safeguards`] has its last check.

pub mod checks;
pub mod command_text;
pub mod commands;
pub mod cost;
pub mod deploy;
pub mod drafts;
pub mod gate;
mod heading;
pub(crate) mod input_steps;
pub mod listing;
pub(crate) mod member_steps;
mod new_stores;
pub mod note;
pub mod play;
mod purpose;
pub mod region_list;
pub mod safeguards;
pub mod settings;
pub mod shell;
pub(crate) mod start_remedies;
mod subject;
pub mod traits;
pub mod waits;
