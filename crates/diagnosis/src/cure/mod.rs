//! The steps that cures consist of: commands, and the waits between them.

pub mod commands;
pub mod deploy;
pub mod play;
pub mod shell;
pub mod waits;
