//! The services a comparison or search needs from the program or web worker running it: threads, a
//! signal to stop, and a way to show progress.

use text::{Lang, text};

use crate::Comparison;
use crate::dial::DialProgress;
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
    /// Another line of releases was played, beginning with the user's own. The comparison has all
    /// lines so far, for a [`ProvisionalComparison`](crate::ProvisionalComparison).
    LinePlayed(&'a Comparison),
    /// A sequence was tried.
    Tried {
        actions: &'a [ScriptAction],
        /// Whether it ended as the search wants.
        is_hit: bool,
    },
    /// A sequence that ends as wanted was confirmed by other seeds, or has just become shorter.
    Shrinking(&'a [ScriptAction]),
    /// A run of a dial's value has advanced.
    Dial(DialProgress<'a>),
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

impl ComparisonProgress {
    /// The count of finished plays. The time left cannot be estimated from it: some plays are
    /// cached, and the results of one stage decide how long the next is.
    pub fn text(self, lang: Lang) -> String {
        // The texts call the total `of`, as in "3 of 40".
        let ComparisonProgress { stage, done, total: of } = self;
        match stage {
            ComparisonStage::Releases => text!(lang, "releases-played", done, of),
            ComparisonStage::Seeds if done < of => text!(lang, "releases-checked", done, of),
            ComparisonStage::Seeds => text!(lang, "releases-finding-causes"),
        }
    }
}
