//! The services of the program or the worker in which an exploration runs.

use crate::script::Action;

/// Cores, a clock and a screen. No result depends on them, except for where a search stops.
pub trait Host: Sync {
    /// The results of `work` for all jobs, in the order of the jobs.
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        jobs.iter().map(work).collect()
    }

    /// Whether a search has to stop. Once true, it stays true.
    fn is_over(&self) -> bool {
        false
    }

    /// Is told how far the work is.
    fn show(&self, _progress: Progress<'_>) {}
}

/// A host without threads, a limit or a screen.
pub struct OneCore;

impl Host for OneCore {}

/// A piece of work that is done.
#[derive(Clone, Copy, Debug)]
pub enum Progress<'a> {
    /// The run was played in a release. Some are played again later, with other seeds.
    Played,
    /// A sequence was tried.
    Tried {
        actions: &'a [Action],
        /// Whether it ended as the search wants.
        is_hit: bool,
    },
    /// A hit was confirmed, or has just become shorter.
    Shrinking(&'a [Action]),
}
