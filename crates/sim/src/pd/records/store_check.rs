//! PD's periodic check of its stores: it announces changes of status, makes drained stores
//! Tombstones, and erases old Tombstones.
//! PD: `server/cluster/cluster.go:checkStores`.

use crate::base::causes;
use crate::base::ids::{EventId, HOUR, Millis, StoreId};
use crate::base::release::{EmptyStore, OldTombstones};
use crate::base::store::StoreState;
use crate::pd::Pd;
use crate::proto::event::{EventKind, EventLog, EventSubject};

/// How often PD checks all stores. PD: `storeCheckInterval`.
pub(in crate::pd) const STORE_CHECK_MS: u64 = 10_000;
/// After this much silence the record of a Tombstone goes. PD: `gcTombstoneInterval`.
const TOMBSTONE_GC_MS: u64 = 30 * 24 * HOUR;

impl Pd {
    /// Checks all stores: emits changes of status, makes empty Offline stores Tombstones, and
    /// erases Tombstones that have been silent for 30 days.
    pub(in crate::pd) fn check_stores(&mut self, now: Millis, events: &mut EventLog) {
        let ids: Vec<StoreId> = self.stores.keys().copied().collect();
        for store in ids {
            self.update_status(now, store, None, events);
            let record = &self.stores[&store];
            let is_recently_heard = record.silence_ms(now) <= TOMBSTONE_GC_MS;
            match record.state {
                StoreState::Up => self.check_preparing(now, store, events),
                StoreState::Offline => {
                    self.record_emptiness(now, store, events);
                    if self.is_store_empty(store) {
                        self.make_tombstone(now, store, events);
                    }
                }
                StoreState::Tombstone if is_recently_heard => {}
                // Some releases never erase a Tombstone by themselves.
                StoreState::Tombstone if self.behaviors.is(OldTombstones::Kept) => {}
                StoreState::Tombstone => {
                    let cause = events.latest(EventSubject::Record(store));
                    self.erase_store(now, store, cause, events);
                }
            }
        }
    }

    /// Whether PD takes a store for empty, by its region cache. Right after an unsafe recovery the
    /// cache is empty, and every store looks so. The proposed fix therefore also requires the cache
    /// to cover all keys. PD: `cluster.go:checkStores`.
    fn is_store_empty(&self, store: StoreId) -> bool {
        let has_no_region = self.regions.count_on(store) == 0;
        self.behaviors.decide(|empty| match empty {
            EmptyStore::ByCache => has_no_region,
            EmptyStore::ByCompleteCache => has_no_region && !self.regions.has_hole(),
            EmptyStore::ByCachedSize => self.regions.size_on(store) == 0,
        })
    }

    /// Makes a drained Offline store a Tombstone.
    fn make_tombstone(&mut self, now: Millis, store: StoreId, events: &mut EventLog) {
        let record = self.stores.get_mut(&store).expect("the caller holds its id");
        assert!(record.state == StoreState::Offline, "store {store} is not being drained");
        record.state = StoreState::Tombstone;
        self.update_status(now, store, None, events);
    }

    /// Erases a Tombstone's record, after which PD does not know the store's id any more.
    pub(in crate::pd) fn erase_store(
        &mut self,
        now: Millis,
        store: StoreId,
        cause: Option<EventId>,
        events: &mut EventLog,
    ) {
        let erased = self.stores.remove(&store);
        assert!(
            erased.is_some_and(|record| record.state == StoreState::Tombstone),
            "store {store} is no Tombstone"
        );
        self.last_status.remove(&store);
        // The simulator still remembers the store, in case it comes back or a leader asks about it.
        self.once_tombstone.insert(store);
        self.lost_stores.erase(store);
        self.limits.restore_removal_limit(store);

        let event = events.emit(now, EventKind::StoreErased(store), cause);
        self.recheck_store_regions(now, store, event);
    }

    /// Emits an event if the status that PD shows for a store has changed. Without a `cause`, the
    /// latest events about the store's record and process are its causes.
    pub(in crate::pd) fn update_status(
        &mut self,
        now: Millis,
        store: StoreId,
        cause: Option<EventId>,
        events: &mut EventLog,
    ) {
        let record = self.stores.get_mut(&store).expect("its name is asked for");
        let to = record.status(now);
        // The first status that is recorded for a store is no change.
        let Some(from) = self.last_status.insert(store, to) else { return };
        if from == to {
            return;
        }

        let causes = match cause {
            Some(cause) => vec![cause],
            None => {
                let subjects = [EventSubject::Record(store), EventSubject::Process(store)];
                let latest = subjects.iter().filter_map(|subject| events.latest(*subject));
                causes::latest_first(latest.collect())
            }
        };
        let event = events.emit(now, EventKind::StoreStatusChanged { store, from, to }, causes);
        record.last_event = Some(event);
        self.recheck_store_regions(now, store, event);
    }

    /// Queues the regions that a change of a store concerns: those on it, and the blocked ones.
    /// With location labels it concerns all, since the store may now be a better location.
    pub(in crate::pd) fn recheck_store_regions(
        &mut self,
        now: Millis,
        store: StoreId,
        cause: EventId,
    ) {
        self.patrol.recheck_blocked(now, cause);
        let concerns_all = self.rules.has_location_labels();
        if self.regions.count_on(store) == 0 && !concerns_all {
            return;
        }
        for info in self.regions.iter() {
            if concerns_all || info.region.peer_on(store).is_some() {
                self.patrol.queue_check(now, info.id(), Some(cause));
            }
        }
    }
}
