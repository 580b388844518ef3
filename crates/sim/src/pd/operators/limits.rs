//! How fast PD lets operators load a store. PD: `pkg/core/storelimit`, defaults of `store limit`.
//!
//! Each store has a token bucket for added peers and one for removed peers. A bucket holds the cost
//! of one peer, and fills at 15 peers a minute, or 30 on TiFlash. To stay in whole numbers one peer
//! costs 60,000 units, so that a rate in peers a minute is a rate in units a millisecond.

use crate::base::sorted::{SortedMap, SortedSet};

use crate::base::ids::{Millis, StoreId};
use crate::base::store::Engine;
use crate::proto::command::StoreLimitType;

/// The cost of a peer in units. PD: `storelimit.RegionInfluence`.
const PEER_COST: u64 = 60_000;
/// The cost of a peer of a small region. PD: `storelimit.SmallRegionInfluence`.
const SMALL_PEER_COST: u64 = PEER_COST / 5;
/// Up to this many MiB a region is small. PD: `storelimit.SmallRegionThreshold`.
const SMALL_REGION_MIB: u64 = 20;
/// Up to this many MiB a region is empty, and costs nothing. PD: `EmptyRegionApproximateSize`.
const EMPTY_REGION_MIB: u64 = 1;

/// Peers a minute. PD: `default-store-limit`, `default-tiflash-store-limit`.
fn default_per_minute(engine: Engine) -> u64 {
    match engine {
        Engine::TiKv => 15,
        Engine::TiFlash => 30,
    }
}

/// A bucket that held `units` at the time `updated_at`.
#[derive(Clone, Copy, Debug)]
struct Bucket {
    units: u64,
    updated_at: Millis,
}

/// The buckets of all stores. A bucket that is missing here is full.
#[derive(Clone, Debug, Default)]
pub(in crate::pd) struct StoreLimits {
    buckets: SortedMap<(StoreId, StoreLimitType), Bucket>,
    /// Stores that are being drained, and so have no limit on removals.
    unlimited: SortedSet<StoreId>,
    /// The limits that users have set, in peers a minute. Only these are persisted.
    set: SortedMap<(StoreId, StoreLimitType), u64>,
}

impl StoreLimits {
    /// The limits that a new PD leader starts with: the settings, and full buckets.
    pub(in crate::pd) fn restarted(&self) -> StoreLimits {
        StoreLimits { set: self.set.clone(), ..StoreLimits::default() }
    }

    /// `pd-ctl store limit`.
    pub(in crate::pd) fn set(&mut self, store: StoreId, load: StoreLimitType, per_minute: u64) {
        self.set.insert((store, load), per_minute);
    }

    /// How many peers a minute may be added to or removed from a store.
    pub(in crate::pd) fn per_minute(
        &self,
        store: StoreId,
        engine: Engine,
        load: StoreLimitType,
    ) -> u64 {
        self.set.get(&(store, load)).copied().unwrap_or_else(|| default_per_minute(engine))
    }

    /// When a peer of a region of this size may be added to or removed from the store: `now` or
    /// later.
    pub(in crate::pd) fn available_at(
        &self,
        now: Millis,
        store: StoreId,
        engine: Engine,
        load: StoreLimitType,
        size_mib: u64,
    ) -> Millis {
        if load == StoreLimitType::Remove && self.unlimited.contains(&store) {
            return now;
        }
        // The time that the bucket needs to gain the missing units.
        let missing = cost(size_mib).saturating_sub(self.units(now, store, engine, load));
        now.after(missing.div_ceil(self.per_minute(store, engine, load)))
    }

    /// Takes the cost of one peer from a store's bucket. If the bucket holds too little, nothing is
    /// taken; that happens for a user's operator, which starts regardless of the limit.
    /// PD: `storelimit.StoreRateLimit.Take`.
    pub(in crate::pd) fn charge(
        &mut self,
        now: Millis,
        store: StoreId,
        engine: Engine,
        load: StoreLimitType,
        size_mib: u64,
    ) {
        let has_room = self.available_at(now, store, engine, load, size_mib) <= now;
        let is_unlimited = load == StoreLimitType::Remove && self.unlimited.contains(&store);
        if !has_room || is_unlimited || cost(size_mib) == 0 {
            return;
        }
        let units = self.units(now, store, engine, load) - cost(size_mib);
        self.buckets.insert((store, load), Bucket { units, updated_at: now });
    }

    /// Lifts the limit on removals, for a store that is being drained.
    pub(in crate::pd) fn lift_removal_limit(&mut self, store: StoreId) {
        self.unlimited.insert(store);
    }

    /// Restores the limit on removals: the store is back in service, or its record is gone.
    pub(in crate::pd) fn restore_removal_limit(&mut self, store: StoreId) {
        self.unlimited.remove(&store);
    }

    /// The units in a store's bucket at `now`, refilled since its last use. It is full at
    /// `PEER_COST`, and so is a bucket that was never used.
    fn units(&self, now: Millis, store: StoreId, engine: Engine, load: StoreLimitType) -> u64 {
        match self.buckets.get(&(store, load)) {
            None => PEER_COST,
            Some(bucket) => {
                let rate = self.per_minute(store, engine, load);
                let gained = now.since(bucket.updated_at).saturating_mul(rate);
                PEER_COST.min(bucket.units.saturating_add(gained))
            }
        }
    }
}

/// The units that adding or removing a peer of this size costs.
fn cost(size_mib: u64) -> u64 {
    if size_mib <= EMPTY_REGION_MIB {
        0
    } else if size_mib <= SMALL_REGION_MIB {
        SMALL_PEER_COST
    } else {
        PEER_COST
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORE: StoreId = StoreId(1);

    #[test]
    fn a_tikv_store_takes_a_peer_every_four_seconds_and_tiflash_every_two() {
        let mut limits = StoreLimits::default();
        for (engine, store, wait) in [(Engine::TiKv, 1, 4_000), (Engine::TiFlash, 503, 2_000)] {
            let store = StoreId(store);
            let now = Millis(700);
            assert_eq!(limits.available_at(now, store, engine, StoreLimitType::Add, 96), now);
            limits.charge(now, store, engine, StoreLimitType::Add, 96);
            let next = now.after(wait);
            assert_eq!(limits.available_at(now, store, engine, StoreLimitType::Add, 96), next);
            assert_eq!(limits.available_at(next, store, engine, StoreLimitType::Add, 96), next);
            assert_eq!(limits.available_at(now, store, engine, StoreLimitType::Remove, 96), now);
        }
    }

    #[test]
    fn small_regions_cost_a_fifth_and_empty_ones_nothing() {
        let mut limits = StoreLimits::default();
        let now = Millis(0);
        for _ in 0..5 {
            limits.charge(now, STORE, Engine::TiKv, StoreLimitType::Add, 20);
        }
        let wait =
            |size| limits.available_at(now, STORE, Engine::TiKv, StoreLimitType::Add, size).0;
        assert_eq!([wait(1), wait(20), wait(96)], [0, 800, 4_000]);
    }

    #[test]
    fn a_store_that_is_drained_gives_up_its_peers_at_once() {
        let mut limits = StoreLimits::default();
        limits.lift_removal_limit(STORE);
        for _ in 0..100 {
            limits.charge(Millis(0), STORE, Engine::TiKv, StoreLimitType::Remove, 96);
            let next =
                limits.available_at(Millis(0), STORE, Engine::TiKv, StoreLimitType::Remove, 96);
            assert_eq!(next, Millis(0));
        }
    }

    #[test]
    fn what_does_not_wait_for_room_takes_none_from_others() {
        let mut limits = StoreLimits::default();
        for _ in 0..9 {
            limits.charge(Millis(0), STORE, Engine::TiKv, StoreLimitType::Remove, 96);
        }
        let next = limits.available_at(Millis(0), STORE, Engine::TiKv, StoreLimitType::Remove, 96);
        assert_eq!(next, Millis(4_000));
    }
}
