//! The services of the program or the worker in which an exploration runs.

use text::{Lang, roughly, text};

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
    Played(Played),
    /// A sequence was tried.
    Tried {
        actions: &'a [Action],
        /// Whether it ended as the search wants.
        is_hit: bool,
    },
    /// A hit was confirmed, or has just become shorter.
    Shrinking(&'a [Action]),
}

/// How far a comparison of releases is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Played {
    pub stage: Stage,
    /// The plays of this stage that are done, of so many.
    pub done: usize,
    pub of: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// Each release with the run's own seed. Its results decide how long the next stage is.
    Releases,
    /// The other seeds, in the releases around each change.
    Seeds,
}

/// A shorter wait needs no estimate, and gives a poor one.
const ESTIMATE_AFTER_MS: u64 = 2_000;

impl Played {
    /// The count, and the time that is left at the pace of the `waited_ms` since the start.
    pub fn text(self, waited_ms: u64, lang: Lang) -> String {
        let Played { stage, done, of } = self;
        let (count, earlier) = match stage {
            Stage::Releases => (text!(lang, "releases-played", done, of), 0),
            Stage::Seeds => (text!(lang, "releases-checked", done, of), sim::Release::ALL.len()),
        };
        let left_ms = waited_ms * (of - done) as u64 / (earlier + done).max(1) as u64;
        if waited_ms < ESTIMATE_AFTER_MS || left_ms < sim::ids::SECOND {
            return count;
        }
        let left = roughly(left_ms);
        match stage {
            Stage::Releases => text!(lang, "releases-then-seeds", count, left),
            Stage::Seeds => text!(lang, "releases-left", count, left),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_left_follows_from_the_pace_so_far() {
        let text = |stage, done, of, ms| Played { stage, done, of }.text(ms, Lang::En);
        assert_eq!(text(Stage::Releases, 5, 55, 900), "5 of 55 releases");
        let first = "11 of 55 releases, about 40 s until the check with other seeds";
        assert_eq!(text(Stage::Releases, 11, 55, 10_000), first);
        let waited = 1_000 * (sim::Release::ALL.len() as u64 + 10);
        let second = "10 of 40 plays with other seeds, about 30 s left";
        assert_eq!(text(Stage::Seeds, 10, 40, waited), second);
    }
}
