//! How long a client waits between the attempts of one request, and when it gives up.
//! client-go: `config/retry/{config,backoff}.go`.
//!
//! client-go adds *jitter* to some delays: it draws them between half and all of their nominal
//! value, so that clients do not retry together. The simulation uses the mean instead.

use super::RequestKind;
use crate::base::ids::SECOND;

/// client-go: `TsoMaxBackoff`, doubled by `tidb_backoff_weight`.
const TIMESTAMP_BUDGET_MS: u64 = 2 * 15 * SECOND;

/// Why a client backs off. Each cause has its own sequence of delays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum BackoffCause {
    /// A store did not answer: `BoTiKVRPC`.
    TikvRpc,
    /// PD did not answer, or knows no region for a key: `BoPDRPC`.
    PdRpc,
    /// The region has changed or moved: `BoRegionMiss`.
    RegionMiss,
    /// The region has no leader, or is being merged: `BoRegionScheduling`.
    RegionScheduling,
    /// The Region is under unsafe recovery: `BoRegionRecoveryInProgress`.
    RecoveryInProgress,
    /// A disk is full: `BoTiKVDiskFull`.
    DiskFull,
}

const CAUSES: usize = BackoffCause::DiskFull as usize + 1;

impl BackoffCause {
    /// The first and the longest delay in milliseconds, and whether they have jitter.
    fn bounds(self) -> (u64, u64, bool) {
        match self {
            BackoffCause::TikvRpc => (100, 2_000, true),
            BackoffCause::PdRpc => (500, 3_000, true),
            BackoffCause::RegionMiss | BackoffCause::RegionScheduling => (2, 500, false),
            BackoffCause::RecoveryInProgress => (100, 10_000, true),
            BackoffCause::DiskFull => (500, 5_000, false),
        }
    }
}

/// The backoffs of one request so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Backoff {
    /// How often it has waited, by cause.
    waits: [u32; CAUSES],
    slept_ms: u64,
}

impl Backoff {
    /// The delay before the next attempt, in milliseconds. `None` if the request has used up its
    /// budget, and fails.
    pub(super) fn next_delay(&mut self, kind: RequestKind, cause: BackoffCause) -> Option<u64> {
        self.next_delay_within(budget_ms(kind), cause)
    }

    /// The same for a timestamp, for which TiDB has a budget of its own.
    pub(super) fn next_timestamp_delay(&mut self) -> Option<u64> {
        self.next_delay_within(TIMESTAMP_BUDGET_MS, BackoffCause::PdRpc)
    }

    /// The next delay for `cause`, twice the previous one up to a limit. `None` once the delays
    /// have added up to `budget_ms`.
    fn next_delay_within(&mut self, budget_ms: u64, cause: BackoffCause) -> Option<u64> {
        if self.slept_ms >= budget_ms {
            return None;
        }
        let (first_ms, longest_ms, has_jitter) = cause.bounds();
        let waits = &mut self.waits[cause as usize];
        // The cap on the exponent keeps the shift from overflowing.
        let nominal_ms = first_ms.saturating_mul(1 << (*waits).min(20)).min(longest_ms);
        *waits += 1;

        // The mean of a delay with jitter is three quarters of the nominal one.
        let delay_ms = if has_jitter { nominal_ms - nominal_ms / 4 } else { nominal_ms };
        self.slept_ms += delay_ms;
        Some(delay_ms)
    }

    /// The state packed into one number, for the run's fingerprint.
    pub(super) fn digest(&self) -> u64 {
        // Each cause gets a byte, except for the last, whose count is added to the time slept.
        let [others @ .., disk_full] = self.waits;
        others.iter().fold(self.slept_ms + u64::from(disk_full), |digest, waits| {
            digest << 8 ^ u64::from(*waits)
        })
    }
}

/// How long a request may wait in total: client-go's limit, doubled by TiDB's
/// `tidb_backoff_weight`. client-go: `getMaxBackoff`, `PrewriteMaxBackoff`.
fn budget_ms(kind: RequestKind) -> u64 {
    match kind {
        RequestKind::Read => 2 * 20 * SECOND,
        RequestKind::Write => 2 * 40 * SECOND,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_double_up_to_the_longest_each_cause_apart() {
        let mut backoff = Backoff::default();
        let mut wait = |cause| backoff.next_delay(RequestKind::Read, cause).expect("there is time");
        let misses: Vec<u64> = (0..10).map(|_| wait(BackoffCause::RegionMiss)).collect();
        assert_eq!(misses, [2, 4, 8, 16, 32, 64, 128, 256, 500, 500]);
        let silent: Vec<u64> = (0..6).map(|_| wait(BackoffCause::TikvRpc)).collect();
        assert_eq!(silent, [75, 150, 300, 600, 1_200, 1_500]);
        assert_eq!(wait(BackoffCause::RecoveryInProgress), 75);
        assert_eq!(wait(BackoffCause::PdRpc), 375);
    }

    #[test]
    fn a_read_gives_up_after_forty_seconds_and_a_write_after_eighty() {
        for (ask, seconds) in [(RequestKind::Read, 40), (RequestKind::Write, 80)] {
            let mut backoff = Backoff::default();
            let waited: u64 =
                std::iter::from_fn(|| backoff.next_delay(ask, BackoffCause::RegionScheduling))
                    .sum();
            assert!((seconds * SECOND..seconds * SECOND + 500).contains(&waited), "{waited}");
        }
    }
}
