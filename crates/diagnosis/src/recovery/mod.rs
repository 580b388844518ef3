//! Unsafe recovery: whether it is needed, what avoids it, what it would cost, and its steps.

pub mod plan;
pub mod bring_back;
pub mod tables;
pub mod rehearsal;
pub mod forecast;
pub mod tolerance;
pub mod warning;
pub(crate) mod tiflash;
pub mod progress;
pub(crate) mod steps;
