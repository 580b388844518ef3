//! The totals of clients' requests at a recorded moment, from which the time bar draws its bars.

use sim::ClientStats;
use sim::clients::{RequestKind, RequestOutcome};

/// The attempted reads, writes and TiFlash queries since the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestCounts {
    pub answered: u64,
    pub refused: u64,
}

impl RequestCounts {
    /// Adds the TiKV reads and writes to the TiFlash queries. Any outcome but an answer is refused.
    pub fn from_stats(stats: &ClientStats) -> RequestCounts {
        let mut counts = RequestCounts {
            answered: stats.queries_answered(),
            refused: stats.queries_refused().map(|(_, _, count)| count).sum(),
        };
        for kind in RequestKind::ALL {
            let total: u64 =
                RequestOutcome::ALL.iter().map(|outcome| stats.total(kind, *outcome)).sum();
            let answered = stats.total(kind, RequestOutcome::Answered);
            counts.answered += answered;
            counts.refused += total - answered;
        }
        counts
    }
}
