//! The steps that cures consist of: commands, and the waits between them.

pub mod commands;
pub mod deploy;
pub mod shell;
pub mod waits;
