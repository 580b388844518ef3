//! Checks of the simulation: against the real PD and TiKV, and against its own invariants. None of
//! this is part of the web page.
//!
//! - [`conform`] replays cases recorded from PD's own tests of unsafe recovery.
//! - `sweep` runs random commands on random clusters, and classifies what goes wrong.
//! - `bench_workload` is the run that all benchmarks measure.
//!
//! The last two need the feature `sweep`.

pub mod conform;

#[cfg(feature = "sweep")]
pub mod sweep;

#[cfg(feature = "sweep")]
pub mod bench_workload;
