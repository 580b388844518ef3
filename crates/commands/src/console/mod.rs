//! The console's features beyond reading a line: Tab completion, [`help`], the context menus, and
//! the [`status`] of a wait. They do not depend on each other. Start at [`menu::actions`] or
//! [`complete::complete`] to see how the families' tables reach the user.

pub(crate) mod complete;
pub(crate) mod help;
pub mod menu;
pub(crate) mod status;
