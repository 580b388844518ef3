//! The life cycle of a store's record: registration, `store delete`, `store cancel-delete`, forced
//! deletion, and `store remove-tombstone`.
//! PD: `server/cluster/cluster.go:{PutMetaStore, RemoveStore, UpStore, RemoveTombStoneRecords}`.

use super::region_tree::RegionInfo;
use super::store_deletion::{RegisteredStore, StoreDeletionMode, deletion_error};
use super::stores::StoreRecord;
use crate::base::ids::{EventId, HOUR, Millis, StoreId};
use crate::base::release::StoreDeleteCheck;
use crate::base::store::{StoreMeta, StoreState};
use crate::pd::Pd;
use crate::proto::config_error::ConfigError;
use crate::proto::event::{EventKind, EventLog};
use crate::proto::refusal::{Refusal, StartError, StoreStateError};
use crate::proto::setting::Setting;

impl Pd {
    /// Whether a store that starts may register.
    ///
    /// # Errors
    /// The record says Tombstone, another store in service has the address, or the labels are
    /// wrong.
    pub(crate) fn check_put_store(&self, meta: &StoreMeta) -> Result<(), Refusal> {
        let record = self.stores.get(&meta.id);
        if record.is_some_and(|record| record.state == StoreState::Tombstone) {
            return Err(Refusal::StoreBuried(meta.id));
        }

        // An address is free again when its store is removed or destroyed.
        let has_address = |other: &&StoreRecord| {
            other.meta.id != meta.id
                && other.meta.address == meta.address
                && other.state != StoreState::Tombstone
                && !other.physically_destroyed
        };
        if let Some(other) = self.stores.values().find(has_address) {
            return Err(Refusal::Start(StartError::DuplicatedAddress {
                store: meta.id,
                address: meta.address.clone(),
                by: other.meta.id,
                is_offline: other.state == StoreState::Offline,
            }));
        }

        // Check the labels as PD would write them: a known store may keep its recorded ones.
        let mut written = meta.clone();
        if record.is_some() {
            written.labels = self.labels_after_restart(meta);
        }
        self.check_location_labels(&written).map_err(|fault| StartError::Labels(fault).into())
    }

    /// Registers a store that starts, or updates its record. An erased record is created anew: PD
    /// cannot know that there was one. PD: `cluster.go:putStoreImpl`.
    ///
    /// # Errors
    /// See [`Pd::check_put_store`].
    pub(crate) fn put_store(
        &mut self,
        now: Millis,
        meta: &StoreMeta,
        events: &mut EventLog,
        cause: Option<EventId>,
    ) -> Result<(), Refusal> {
        self.check_put_store(meta)?;
        // A known store has restarted.
        if let Some(record) = self.stores.get_mut(&meta.id) {
            record.meta.address.clone_from(&meta.address);
            record.started = now;
            self.set_labels(now, meta.id, self.labels_after_restart(meta), cause);
            return Ok(());
        }

        // A new store begins as Preparing, until it has its share of peers.
        let registered = events.emit(now, EventKind::StoreRegistered(meta.id), cause);
        self.ids.advance_past(meta.id.0);
        let record = StoreRecord {
            meta: meta.clone(),
            state: StoreState::Up,
            preparing: true,
            started: now,
            physically_destroyed: false,
            down_after_ms: self.config.max_store_down_ms,
            last_heartbeat: Some(now),
            region_count: 0,
            space: Default::default(),
            weights: Default::default(),
            last_event: Some(registered),
        };
        self.last_status.insert(meta.id, record.status(now));
        self.stores.insert(meta.id, record);
        self.lost_stores.register(meta.id);
        self.recheck_store_regions(now, meta.id, registered);
        Ok(())
    }

    /// Keeps an ID that a command has chosen from being allocated.
    pub(crate) fn reserve_id(&mut self, id: u64) {
        self.ids.advance_past(id);
    }

    /// The id that a store without one would get.
    pub(crate) fn next_store_id(&self) -> StoreId {
        StoreId(self.ids.peek())
    }

    /// Checks `store remove-tombstone`. It is refused only if the region cache shows a region on
    /// every Tombstone; otherwise PD erases those that it can, and names the others.
    pub(in crate::pd) fn check_remove_tombstone(&self) -> Result<(), Refusal> {
        let (holding, free) = self.tombstones();
        if free.is_empty() && !holding.is_empty() {
            return Err(Refusal::TombstonesHoldRegions(holding));
        }
        Ok(())
    }

    /// `store remove-tombstone`: erases the Tombstones on which the region cache shows no region.
    pub(in crate::pd) fn remove_tombstone(
        &mut self,
        now: Millis,
        cause: EventId,
        events: &mut EventLog,
    ) {
        let (holding, free) = self.tombstones();
        for store in holding {
            events.emit(now, EventKind::TombstoneKept(store), [cause]);
        }
        for store in free {
            self.erase_store(now, store, Some(cause), events);
        }
    }

    /// All Tombstones: those on which the region cache shows a region, and the others.
    fn tombstones(&self) -> (Vec<StoreId>, Vec<StoreId>) {
        let records = self.stores.values().filter(|record| record.state == StoreState::Tombstone);
        records.map(|record| record.meta.id).partition(|store| self.regions.count_on(*store) > 0)
    }

    /// Whether a store may be deleted. PD drains it, so enough others have to be left for its
    /// peers; with `force` it takes the store for physically destroyed, and checks nothing.
    pub(in crate::pd) fn check_delete(
        &self,
        store: StoreId,
        deletion: StoreDeletionMode,
    ) -> Result<(), Refusal> {
        let stores = self.registered_stores();
        let is_counted =
            |engine| self.behaviors.decide(|check: StoreDeleteCheck| check.counts(engine));
        match deletion_error(&stores, store, deletion, self.max_replicas(), is_counted) {
            Some(fault) => Err(Refusal::StoreDelete { store, fault }),
            None => Ok(()),
        }
    }

    pub(in crate::pd) fn registered_stores(&self) -> Vec<RegisteredStore> {
        let registered = |record: &StoreRecord| RegisteredStore {
            id: record.meta.id,
            engine: record.meta.engine,
            state: record.state,
            physically_destroyed: record.physically_destroyed,
            is_evicted: self.schedulers.evicts(record.meta.id),
        };
        self.stores.values().map(registered).collect()
    }

    /// Checks `store cancel-delete`: the store must be Offline, and not deleted by force.
    /// pd-ctl: `cancelDeleteStoreCommandFuncByID`.
    pub(in crate::pd) fn check_cancel_delete(&self, store: StoreId) -> Result<(), Refusal> {
        let fault = match self.stores.get(&store) {
            None => StoreStateError::NotFound,
            Some(record) if record.state != StoreState::Offline => StoreStateError::NotOffline,
            Some(record) if record.physically_destroyed => StoreStateError::Destroyed,
            Some(_) => return Ok(()),
        };
        Err(Refusal::StoreCancelDelete { store, fault })
    }

    /// Whether the HTTP API sets a store Up. Unlike pd-ctl, it accepts one that is Up already.
    pub(in crate::pd) fn check_up_store(&self, store: StoreId) -> Result<(), ConfigError> {
        match self.stores.get(&store) {
            None => Err(ConfigError::StoreNotFound(store)),
            Some(record) if record.state == StoreState::Tombstone => {
                Err(ConfigError::StoreRemoved(store))
            }
            Some(record) if record.physically_destroyed => Err(ConfigError::StoreDestroyed(store)),
            Some(_) => Ok(()),
        }
    }

    /// `store delete`: sets the store Offline, and lifts its removal limit so that it drains fast.
    pub(in crate::pd) fn delete_store(
        &mut self,
        now: Millis,
        store: StoreId,
        deletion: StoreDeletionMode,
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.limits.lift_removal_limit(store);
        let record = self.stores.get_mut(&store).expect("checked: PD has its record");
        record.physically_destroyed |= deletion == StoreDeletionMode::Force;
        record.state = StoreState::Offline;
        self.update_status(now, store, Some(cause), events);
    }

    /// `store cancel-delete`: sets the store Up again.
    pub(in crate::pd) fn cancel_delete(
        &mut self,
        now: Millis,
        store: StoreId,
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.limits.restore_removal_limit(store);
        self.stores.get_mut(&store).expect("checked: PD has its record").state = StoreState::Up;
        self.update_status(now, store, Some(cause), events);
    }

    /// Changes a setting, and rechecks all regions. `max-store-down-time` may also change the
    /// status of stores.
    pub(in crate::pd) fn change_setting(
        &mut self,
        now: Millis,
        setting: Setting,
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.config.set(setting);
        if let Setting::MaxStoreDownTime(ms) = setting {
            let ids: Vec<StoreId> = self.stores.keys().copied().collect();
            for store in ids {
                self.stores.get_mut(&store).expect("it was just listed").down_after_ms = ms;
                self.update_status(now, store, Some(cause), events);
            }
        }
        self.recheck_all_regions(now, Some(cause));
    }

    /// Moves a new store from Preparing to Serving once it has its share of peers, or after two
    /// days.
    /// PD: `cluster.go:checkStores`, `getThreshold`.
    pub(in crate::pd) fn check_preparing(
        &mut self,
        now: Millis,
        store: StoreId,
        events: &mut EventLog,
    ) {
        let record = &self.stores[&store];
        if !record.preparing || record.state != StoreState::Up {
            return;
        }
        if now.since(record.started) < MAX_PREPARING_MS && !self.has_its_share(record) {
            return;
        }
        let cause = record.last_event;
        self.stores.get_mut(&store).expect("it was just there").preparing = false;
        events.emit(now, EventKind::StoreServing(store), cause);
    }

    /// Whether a new store has nine tenths of the peers that it would hold if its engine's peers
    /// were spread evenly. Below a hundred regions any number will do.
    fn has_its_share(&self, record: &StoreRecord) -> bool {
        if self.regions.iter().count() < INIT_CLUSTER_REGIONS {
            return true;
        }

        // Count the Up stores of this engine, and the peers that the rules want on all of them.
        let engine = record.meta.engine;
        let shares_load =
            |other: &&StoreRecord| other.meta.engine == engine && other.state == StoreState::Up;
        let stores = self.stores.values().filter(shares_load).count() as u64;
        let wanted_peers = |info: &RegionInfo| -> u64 {
            let rules = self.rules.for_region(&info.region).unwrap_or_default();
            rules.iter().filter(|rule| rule.engine() == engine).map(|rule| rule.count).sum()
        };
        let total_peers: u64 = self.regions.iter().map(wanted_peers).sum();
        // peers / (total_peers / stores) >= 9 / 10, without a division.
        self.regions.count_on(record.meta.id) * stores * 10 >= total_peers * 9
    }
}

/// A store that has run for so long serves, whatever it holds. PD: `max-store-preparing-time`.
const MAX_PREPARING_MS: u64 = 48 * HOUR;
/// With fewer regions a new store serves at once. PD: `InitClusterRegionThreshold`.
const INIT_CLUSTER_REGIONS: usize = 100;
