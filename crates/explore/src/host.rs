//! What a comparison or a search needs from the program or web worker that runs it: threads, a
//! signal to stop, and a way to show progress.

use text::{Lang, roughly, text};

use crate::script::Action;

/// The environment of a comparison or a search. It affects no result, except where a search stops.
pub trait Host: Sync {
    /// The results of `work` for all jobs, in the order of the jobs.
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        jobs.iter().map(work).collect()
    }

    /// Whether a search has to stop. Once true, it stays true.
    fn is_over(&self) -> bool {
        false
    }

    /// Called whenever a piece of work is done.
    fn show(&self, _progress: Progress<'_>) {}
}

/// A host that uses one thread, never stops a search, and shows no progress.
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
    /// A sequence that ends as wanted was confirmed by other seeds, or has just become shorter.
    Shrinking(&'a [Action]),
}

/// The progress of a comparison of releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Played {
    pub stage: Stage,
    /// The number of finished plays in this stage.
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

/// The time left is only estimated after this long. An earlier estimate would be poor.
const ESTIMATE_AFTER_MS: u64 = 2_000;

impl Played {
    /// The count of finished plays, and the time left, extrapolated from the `waited_ms` so far.
    pub fn text(self, waited_ms: u64, lang: Lang) -> String {
        let Played { stage, done, of } = self;
        let (count, earlier_plays) = match stage {
            Stage::Releases => (text!(lang, "releases-played", done, of), 0),
            Stage::Seeds => (text!(lang, "releases-checked", done, of), sim::Release::ALL.len()),
        };

        let left_ms = waited_ms * (of - done) as u64 / (earlier_plays + done).max(1) as u64;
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
