//! The totals of clients' requests at a recorded moment, from which the time bar draws its bars.

use sim::ClientStats;
use sim::clients::{RequestKind, RequestOutcome};

/// The tries of reads, writes and TiFlash queries since the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestCounts {
    pub answered: u64,
    pub refused: u64,
}

impl RequestCounts {
    pub fn of(stats: &ClientStats) -> RequestCounts {
        let mut counts = RequestCounts {
            answered: stats.queries_answered(),
            refused: stats.queries_refused().map(|(_, _, count)| count).sum(),
        };
        for ask in RequestKind::ALL {
            let all: u64 = RequestOutcome::ALL.iter().map(|it| stats.total(ask, *it)).sum();
            let answered = stats.total(ask, RequestOutcome::Answered);
            counts.answered += answered;
            counts.refused += all - answered;
        }
        counts
    }
}
