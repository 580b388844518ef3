//! The controls with which a user changes a cluster: the full context menus ([`actions`]), and
//! the submenu that picks a zone ([`zones`]). Each only builds a request, which the caller runs.

pub mod actions;
pub mod zones;
