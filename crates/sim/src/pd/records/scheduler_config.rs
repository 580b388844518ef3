//! PD's record of its schedulers. The checkers and the operator builder read it too, so that they
//! give no leader to a store that is being evicted.

use crate::base::ids::{EventId, Millis, SECOND, StoreId};
use crate::base::limits::MAX_SPAN_MS;
use crate::base::sorted::SortedMap;
use crate::proto::setting::SchedulerKind;

/// Which schedulers run, and their settings. PD persists these.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::pd) struct Schedulers {
    pub(in crate::pd) without_balance_leader: bool,
    pub(in crate::pd) without_balance_region: bool,
    /// Stores that are to lead nothing, and the events of the commands that asked for it.
    pub(in crate::pd) evicting: SortedMap<StoreId, EventId>,
    /// The `batch` of evict-leader, if it was set.
    pub(in crate::pd) evict_batch: Option<u64>,
    /// Until when schedulers are paused. Only the leader's memory has this.
    pub(in crate::pd) paused: SortedMap<SchedulerKind, Millis>,
    /// Whether evict-leader was added under the present leader, which then need not load it.
    pub(in crate::pd) is_evict_added: bool,
    /// When evict-leader runs next.
    pub(in crate::pd) due: Millis,
    pub(in crate::pd) interval: u64,
}

impl Schedulers {
    pub(in crate::pd) fn balances_leaders(&self) -> bool {
        !self.without_balance_leader
    }

    pub(in crate::pd) fn balances_regions(&self) -> bool {
        !self.without_balance_region
    }

    /// Whether the store is to lead nothing. PD: `AllowLeaderTransferIn`.
    pub(in crate::pd) fn evicts(&self, store: StoreId) -> bool {
        self.evicting.contains_key(&store)
    }

    /// When evict-leader runs next, if it has any store.
    pub(in crate::pd) fn due(&self) -> Option<Millis> {
        (!self.evicting.is_empty()).then_some(self.due)
    }

    /// Pauses a scheduler; for 0 seconds, resumes it. PD: `PauseOrResumeScheduler`.
    pub(in crate::pd) fn pause(&mut self, now: Millis, kind: SchedulerKind, seconds: u64) {
        self.paused.insert(kind, now.after(seconds.saturating_mul(SECOND).min(MAX_SPAN_MS)));
    }

    pub(in crate::pd) fn on_new_leader(&mut self) {
        self.is_evict_added = false;
        self.paused.clear();
    }

    /// Removes a scheduler with its configuration.
    pub(in crate::pd) fn remove(&mut self, kind: SchedulerKind) {
        self.paused.remove(&kind);
        match kind {
            SchedulerKind::BalanceLeader => self.without_balance_leader = true,
            SchedulerKind::BalanceRegion => self.without_balance_region = true,
            SchedulerKind::EvictLeader => {
                self.evicting.clear();
                self.evict_batch = None;
            }
        }
    }

    /// Feeds the changes that users have made into the run's fingerprint, a hash by which two runs
    /// are compared. The two flags are odd numbers and store ids are made even, to keep them apart.
    pub(in crate::pd) fn digest(&self, fold: &mut impl FnMut(u64)) {
        if self.without_balance_leader {
            fold(1);
        }
        if self.without_balance_region {
            fold(3);
        }
        self.evicting.keys().for_each(|store| fold(store.0 << 1));
        self.paused.values().map(|until| until.0).chain(self.evict_batch).for_each(fold);
    }
}
