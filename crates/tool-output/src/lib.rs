//! Prints a simulated cluster as the real tools would, each in its own format.
//!
//! From the bottom up: [`log`] turns events into the log lines of TiKV, PD and TiDB, and [`alerts`]
//! imitates Prometheus. [`answer`] has the replies of pd-ctl, tikv-ctl, SQL and TiUP, and the
//! stores' metrics. Start at [`Answer`], the console's reply to one typed line.

#![allow(clippy::wildcard_enum_match_arm, reason = "presentation picks a few variants of many")]

pub mod alerts;
pub mod answer;
pub mod log;
mod outcome;
mod recovery_stage;
pub mod test_clusters;
mod wall_clock;

pub use outcome::{Answer, AnswerStatus};
pub use wall_clock::WallClock;
