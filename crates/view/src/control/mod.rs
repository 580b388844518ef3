//! The controls with which a user changes a cluster: the full context menus ([`actions`]), the
//! forms that add stores and tables ([`forms`]), and the submenu that picks a zone ([`zones`]).
//! Each only builds a request, which the caller runs.

pub mod actions;
pub mod forms;
pub mod zones;
