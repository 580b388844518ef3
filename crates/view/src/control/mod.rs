//! What users can do to a cluster: actions on its parts, and the forms that build one.

pub mod actions;
pub mod build;
pub mod zones;
