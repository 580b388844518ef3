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

pub(crate) mod drafts;
pub(crate) mod safeguards;
pub mod checks;
pub mod command_text;
pub mod commands;
pub mod cost;
pub mod deploy;
pub mod gate;
pub mod listing;
pub mod note;
pub mod play;
mod purpose;
pub mod region_list;
pub mod settings;
pub mod shell;
mod subject;
pub mod traits;
pub mod waits;
