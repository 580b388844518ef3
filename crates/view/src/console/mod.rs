//! What the real tools print: answers, logs and metrics, each in its own format.

pub mod answer;
pub mod log;
pub mod metrics;
mod outcome;

pub use outcome::{Answer, Status};
