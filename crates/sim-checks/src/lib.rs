//! What holds the simulation against PD and TiKV, and against itself. Nothing here is in the page.
//!
//! - [`conform`] replays cases recorded from PD's own tests of unsafe recovery.
//! - `sweep` runs random clusters through random commands and names what goes wrong.
//! - `bench_workload` is the run that all measurements have in common.
//!
//! The last two need the feature `sweep`.

pub mod conform;

#[cfg(feature = "sweep")]
pub mod sweep;

#[cfg(feature = "sweep")]
pub mod bench_workload;
