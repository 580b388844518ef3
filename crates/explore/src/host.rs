//! The services a comparison or search needs from the program or web worker running it: threads, a
//! signal to stop, and a way to show progress.

use text::{Lang, rough_duration, text};

use crate::script::ScriptAction;

/// The environment of a comparison or a search. It affects no result, except where a search stops.
pub trait Host: Sync {
    /// The results of `work` for all jobs, in the order of the jobs.
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        jobs.iter().map(work).collect()
    }

    /// Whether a search has to stop. Once true, it stays true.
    fn should_stop(&self) -> bool {
        false
    }

    /// Called whenever a piece of work is done.
    fn report_progress(&self, _progress: ExploreProgress<'_>) {}
}

/// A host that uses one thread, never stops a search, and shows no progress.
pub struct OneCore;

impl Host for OneCore {}

/// A piece of work that is done.
#[derive(Clone, Copy, Debug)]
pub enum ExploreProgress<'a> {
    Played(ComparisonProgress),
    /// A sequence was tried.
    Tried {
        actions: &'a [ScriptAction],
        /// Whether it ended as the search wants.
        is_hit: bool,
    },
    /// A sequence that ends as wanted was confirmed by other seeds, or has just become shorter.
    Shrinking(&'a [ScriptAction]),
}

/// The progress of a comparison of releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ComparisonProgress {
    pub stage: ComparisonStage,
    /// The number of finished plays in this stage.
    pub done: usize,
    pub total: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparisonStage {
    /// Each release with the run's own seed. Its results decide how long the next stage is.
    Releases,
    /// The other seeds, in the releases around each change.
    Seeds,
}

/// The time left is only estimated after this long. An earlier estimate would be poor.
const ESTIMATE_AFTER_MS: u64 = 2_000;

impl ComparisonProgress {
    /// The count of finished plays, and the time left, extrapolated from the `waited_ms` so far.
    pub fn text(self, waited_ms: u64, lang: Lang) -> String {
        // The texts call the total `of`, as in "3 of 40".
        let ComparisonProgress { stage, done, total: of } = self;
        // In the second stage, `waited_ms` includes the first, which played each release once.
        let (count, earlier_plays) = match stage {
            ComparisonStage::Releases => (text!(lang, "releases-played", done, of), 0),
            ComparisonStage::Seeds => {
                (text!(lang, "releases-checked", done, of), sim::Release::ALL.len())
            }
        };

        // Assume that the remaining plays take as long on average as the finished ones.
        let remaining_plays = (of - done) as u64;
        let finished_plays = (earlier_plays + done).max(1) as u64;
        let left_ms = waited_ms * remaining_plays / finished_plays;
        if waited_ms < ESTIMATE_AFTER_MS || left_ms < sim::ids::SECOND {
            return count;
        }

        let left = rough_duration(left_ms);
        match stage {
            ComparisonStage::Releases => text!(lang, "releases-then-seeds", count, left),
            ComparisonStage::Seeds => text!(lang, "releases-left", count, left),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_left_follows_from_the_pace_so_far() {
        let text =
            |stage, done, of, ms| ComparisonProgress { stage, done, total: of }.text(ms, Lang::En);
        assert_eq!(text(ComparisonStage::Releases, 5, 55, 900), "5 of 55 releases");
        let first = "11 of 55 releases, about 40 s until the check with other seeds";
        assert_eq!(text(ComparisonStage::Releases, 11, 55, 10_000), first);
        let waited = 1_000 * (sim::Release::ALL.len() as u64 + 10);
        let second = "10 of 40 plays with other seeds, about 30 s left";
        assert_eq!(text(ComparisonStage::Seeds, 10, 40, waited), second);
    }
}
