//! The limits at which the clock of a run stops.

use sim::ids::DAY;
use sim::limits::{Limit, MAX_RUN_MS};
use text::{Lang, text};

use super::Run;

/// The reason why no more time passes in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunLimit {
    /// [`MAX_RUN_MS`] have passed. A longer run could not be opened again.
    Time,
    /// The history of a cluster is above [`sim::limits::MAX_HISTORY_BYTES`].
    History,
}

impl RunLimit {
    /// A sentence that names the limit.
    pub fn text(self, lang: Lang) -> String {
        match self {
            RunLimit::Time => text!(lang, "run-limit-time", days = MAX_RUN_MS / DAY),
            RunLimit::History => text!(lang, "run-limit-history", mib = Limit::History.maximum()),
        }
    }
}

impl Run {
    /// The limit that the run has reached. From then on its clock stands still, a wait ends at once
    /// as not reached, and the lines after that wait are dropped. Commands and queries still work.
    pub fn limit(&self) -> Option<RunLimit> {
        if self.now().0 >= MAX_RUN_MS {
            return Some(RunLimit::Time);
        }
        let is_full = self.clusters.iter().any(|simulated| simulated.cluster.is_history_full());
        // A partly simulated moment has to be finished before the clock can stop.
        (is_full && !self.is_mid_moment()).then_some(RunLimit::History)
    }
}
