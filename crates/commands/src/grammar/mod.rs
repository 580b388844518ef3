//! The row types of the tables in `families`. Start at [`syntax::Syntax`], the row that
//! says how one command is typed. [`pattern`] interprets its arguments. A
//! [`menu_item::MenuItemSpec`] is the row that puts a command into a menu.
//!
//! Two tables describe the real tools for all families: [`arguments`] has the flags of the
//! commands that `--before` judges, and [`not_modelled`] the commands that the simulation lacks.

pub mod arguments;
pub(crate) mod menu_context;
pub(crate) mod menu_item;
pub(crate) mod not_modelled;
pub(crate) mod pattern;
pub(crate) mod syntax;
pub(crate) mod when;
