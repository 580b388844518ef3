//! PD's records of stores, and the allocator of ids.

use crate::base::sorted::SortedMap;

use crate::base::disk::DiskSpace;
use crate::base::ids::{EventId, MINUTE, Millis, StoreId};
use crate::base::store::{DISCONNECTED_AFTER, StoreMeta, StoreState, StoreStatus};
use crate::proto::setting::RATIO_ONE;

/// All stores PD knows. An erased one is not among them.
pub type StoreTable = SortedMap<StoreId, StoreRecord>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreRecord {
    /// The metadata that the store reported about itself.
    pub meta: StoreMeta,
    pub state: StoreState,
    /// New, and still taking its share of regions. PD: NodeState Preparing; Serving otherwise.
    pub preparing: bool,
    /// When its process last started, as far as PD knows.
    pub started: Millis,
    /// Deleted with `force`: its machine is no more, and its address is free.
    pub physically_destroyed: bool,
    /// `max-store-down-time` in milliseconds.
    pub down_after_ms: u64,
    /// When its last ordinary store heartbeat arrived; `None` before the first.
    pub last_heartbeat: Option<Millis>,
    /// The number of peers it last reported.
    pub region_count: u64,
    /// Its disk as it last reported it; all 0 before the first heartbeat.
    pub space: DiskSpace,
    /// Its share in balancing.
    pub weights: Weights,
    /// The event that last changed how PD sees it: its registration, a change of status.
    pub last_event: Option<EventId>,
}

/// The weights that `pd-ctl store weight` sets, in thousandths. PD divides a store's scores by
/// them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Weights {
    pub leader: u64,
    pub region: u64,
}

impl Default for Weights {
    fn default() -> Weights {
        Weights { leader: RATIO_ONE, region: RATIO_ONE }
    }
}

impl StoreRecord {
    /// Milliseconds since its last heartbeat; silence since the beginning counts from 0.
    pub fn silence_ms(&self, now: Millis) -> u64 {
        now.since(self.last_heartbeat.unwrap_or_default())
    }

    /// Silent for more than 20 s, or never heard. PD: `StoreInfo.IsDisconnected`.
    pub fn is_disconnected(&self, now: Millis) -> bool {
        self.last_heartbeat.is_none() || self.silence_ms(now) > DISCONNECTED_AFTER
    }

    /// Silent for more than 10 minutes, or never heard: it gets no peer by hand.
    /// PD: `StoreInfo.IsUnhealthy`.
    pub fn is_unhealthy(&self, now: Millis) -> bool {
        self.last_heartbeat.is_none() || self.silence_ms(now) > 10 * MINUTE
    }

    /// Silent for more than `max-store-down-time`, or never heard.
    pub fn is_down(&self, now: Millis) -> bool {
        self.last_heartbeat.is_none() || self.silence_ms(now) > self.down_after_ms
    }

    /// The name PD shows. PD: `pkg/response/store.go:BuildStoreInfo`.
    pub fn status(&self, now: Millis) -> StoreStatus {
        match self.state {
            StoreState::Offline => StoreStatus::Offline,
            StoreState::Tombstone => StoreStatus::Tombstone,
            StoreState::Up if self.is_down(now) => StoreStatus::Down,
            StoreState::Up if self.is_disconnected(now) => StoreStatus::Disconnected,
            StoreState::Up => StoreStatus::Up,
        }
    }
}

/// Hands out ids for regions, peers and stores from one sequence, as PD does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdAllocator {
    next: u64,
}

impl IdAllocator {
    pub fn starting_at(next: u64) -> IdAllocator {
        IdAllocator { next }
    }

    /// The next id.
    pub(in crate::pd) fn peek(&self) -> u64 {
        self.next
    }

    /// Does not allocate `id`, which a command has chosen.
    pub(in crate::pd) fn advance_past(&mut self, id: u64) {
        self.next = self.next.max(id.saturating_add(1));
    }

    /// Leaves out so many ids.
    pub(in crate::pd) fn skip(&mut self, count: u64) {
        self.next += count;
    }

    /// An id that was never allocated before.
    pub fn allocate(&mut self) -> u64 {
        let id = self.next;
        self.next += 1;
        id
    }
}
