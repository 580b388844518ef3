//! DR Auto-Sync: how PD tells TiKV to replicate over two data centres, and which stores TiKV may
//! talk to while it cannot. PD: `pkg/replication/replication_mode.go`.
//!
//! PD checks the stores twice a second. If the second (DR) data centre is lost, it waits until
//! every store of the primary knows (`async_wait`), and only then lets the primary go on alone
//! (`async`). Both states carry the list of the primary's stores: TiKV sends to no other.

use crate::base::sorted::SortedMap;
use std::sync::Arc;

use super::records::region_tree::RegionTree;
use super::records::stores::{IdAllocator, StoreRecord, StoreTable};
use crate::base::ids::{EventId, MINUTE, Millis, StoreId};
use crate::base::region::Key;
use crate::base::store::{Engine, StoreState};
use crate::proto::event::{EventKind, EventLog, EventSubject};
use crate::proto::message::{Integrity, RegionReplication};
use crate::proto::replication::{DrState, DrStatus, ReplicationMode, ReplicationOption};

/// How often PD checks the stores. PD: `tickInterval`.
const TICK_MS: u64 = 500;
/// PD does not check them in its first minute. PD: `idleTimeout`.
const IDLE_MS: u64 = MINUTE;

/// PD's part of DR Auto-Sync.
#[derive(Debug)]
pub struct Replication {
    mode: ReplicationMode,
    label_key: String,
    primary: String,
    dr: String,
    primary_replicas: u64,
    dr_replicas: u64,
    wait_store_ms: u64,
    status: Option<Arc<DrStatus>>,
    /// The id of the state that each store has reported.
    acknowledged: SortedMap<StoreId, u64>,
    /// Up to which key the regions have recovered since the present state began.
    recovered_to: Key,
    next_tick: Millis,
}

impl Default for Replication {
    fn default() -> Replication {
        Replication {
            mode: ReplicationMode::Majority,
            label_key: String::new(),
            primary: String::new(),
            dr: String::new(),
            primary_replicas: 0,
            dr_replicas: 0,
            wait_store_ms: MINUTE,
            status: None,
            acknowledged: SortedMap::new(),
            recovered_to: Key::default(),
            next_tick: Millis(IDLE_MS),
        }
    }
}

/// The stores with voters in each data centre, by whether they are up or down.
#[derive(Debug, Default)]
struct DrStoreCounts {
    primary_up: Vec<StoreId>,
    primary_down: u64,
    dr_up: u64,
    dr_down: u64,
}

impl Replication {
    pub fn mode(&self) -> ReplicationMode {
        self.mode
    }

    /// The label that tells the data centres apart.
    pub fn label_key(&self) -> &str {
        &self.label_key
    }

    /// The label's value and the number of voters, of the primary and of the second data centre.
    pub fn centres(&self) -> [(&str, u64); 2] {
        [(&self.primary, self.primary_replicas), (&self.dr, self.dr_replicas)]
    }

    /// `wait-store-timeout`.
    pub fn wait_store_ms(&self) -> u64 {
        self.wait_store_ms
    }

    /// The status that the stores get with each heartbeat; `None` in mode majority.
    pub fn status(&self) -> Option<&Arc<DrStatus>> {
        self.status.as_ref()
    }

    pub(super) fn next_due(&self) -> Option<Millis> {
        self.status.is_some().then_some(self.next_tick)
    }

    pub(super) fn acknowledge(&mut self, store: StoreId, state_id: u64) {
        if self.status.is_some() {
            self.acknowledged.insert(store, state_id);
        }
    }

    /// Changes one option. PD: `UpdateConfig`.
    pub(super) fn set(
        &mut self,
        now: Millis,
        option: &ReplicationOption,
        cause: EventId,
        ids: &mut IdAllocator,
        events: &mut EventLog,
    ) {
        match option {
            ReplicationOption::Mode(ReplicationMode::Majority) => {
                self.mode = ReplicationMode::Majority;
                self.status = None;
            }
            // The mode begins in SyncRecover: no region has confirmed both data centres yet.
            ReplicationOption::Mode(ReplicationMode::DrAutoSync) if self.status.is_none() => {
                self.mode = ReplicationMode::DrAutoSync;
                self.next_tick = self.next_tick.max(now.after(TICK_MS));
                self.switch(now, DrState::SyncRecover, Vec::new(), vec![cause], ids, events);
            }
            ReplicationOption::Mode(ReplicationMode::DrAutoSync) => {}
            // PD puts the new key into its answers, but starts no new state. A store that already
            // has the present state therefore keeps the old key. PD: `GetReplicationStatus`.
            ReplicationOption::LabelKey(key) => {
                self.label_key.clone_from(key);
                if let Some(status) = &mut self.status {
                    Arc::make_mut(status).label_key.clone_from(key);
                }
            }
            ReplicationOption::Primary(value) => self.primary.clone_from(value),
            ReplicationOption::Dr(value) => self.dr.clone_from(value),
            ReplicationOption::PrimaryReplicas(count) => self.primary_replicas = *count,
            ReplicationOption::DrReplicas(count) => self.dr_replicas = *count,
            ReplicationOption::WaitStoreTimeout(ms) => self.wait_store_ms = *ms,
        }
    }

    /// Switches the state if a data centre was lost or has come back. PD: `tickUpdateState`.
    pub(super) fn tick(
        &mut self,
        now: Millis,
        stores: &StoreTable,
        regions: &RegionTree,
        ids: &mut IdAllocator,
        events: &mut EventLog,
    ) {
        if now < self.next_tick {
            return;
        }
        let Some(status) = self.status.clone() else { return };
        self.next_tick = now.after(TICK_MS);

        let Some((state, available)) = self.next_state(now, &status, stores, regions) else {
            return;
        };

        // The causes are the latest change of any store's record, and the previous switch.
        let store_changes =
            stores.keys().filter_map(|store| events.latest(EventSubject::Record(*store)));
        let causes: Vec<EventId> = store_changes.max().into_iter().chain([status.cause]).collect();
        self.switch(now, state, available, causes, ids, events);
    }

    /// The state to switch to from `status`, with the only stores that TiKV may send to in it (an
    /// empty list means no restriction). `None` if the state stays.
    fn next_state(
        &mut self,
        now: Millis,
        status: &DrStatus,
        stores: &StoreTable,
        regions: &RegionTree,
    ) -> Option<(DrState, Vec<StoreId>)> {
        let counts = self.count_stores(now, stores, regions);
        let can_sync = self.can_sync(&counts);
        let is_centre_lost = !can_sync && self.has_majority(&counts);
        let primary_up = counts.primary_up;
        let have_stores_changed = status.available_stores != primary_up;
        let is_confirmed = self.have_all_confirmed(&primary_up, status);

        match status.state {
            // The primary goes on alone (Async) only once all its stores have confirmed the list of
            // stores that they may send to (AsyncWait). A changed list is announced again.
            DrState::Sync if is_centre_lost => Some((DrState::AsyncWait, primary_up)),
            DrState::AsyncWait if can_sync => Some((DrState::Sync, Vec::new())),
            DrState::AsyncWait if have_stores_changed => Some((DrState::AsyncWait, primary_up)),
            DrState::AsyncWait if is_confirmed => Some((DrState::Async, primary_up)),
            DrState::Async if can_sync => Some((DrState::SyncRecover, Vec::new())),
            DrState::Async if have_stores_changed && is_confirmed => {
                Some((DrState::Async, primary_up))
            }
            DrState::SyncRecover if is_centre_lost => Some((DrState::Async, primary_up)),
            // The second data centre is back, but lacks what was written meanwhile. The state is
            // Sync again once every region has reported that nothing is missing there.
            DrState::SyncRecover if self.has_recovered(regions) => {
                Some((DrState::Sync, Vec::new()))
            }
            DrState::Sync | DrState::AsyncWait | DrState::Async | DrState::SyncRecover => None,
        }
    }

    /// Enters a state under a new state id, which stores and regions then have to confirm.
    fn switch(
        &mut self,
        now: Millis,
        state: DrState,
        available_stores: Vec<StoreId>,
        causes: Vec<EventId>,
        ids: &mut IdAllocator,
        events: &mut EventLog,
    ) {
        let available = available_stores.clone();
        let cause = events.emit(now, EventKind::DrStateSwitched { state, available }, causes);
        let state_id = ids.allocate();
        let label_key = self.label_key.clone();
        let status = DrStatus { state, state_id, label_key, available_stores, cause };
        self.status = Some(Arc::new(status));
        self.recovered_to = Key::default();
    }

    /// Counts the stores of each data centre. Those without a voter do not count: empty ones, and
    /// TiFlash. PD: `checkStoreStatus`.
    fn count_stores(
        &self,
        now: Millis,
        stores: &StoreTable,
        regions: &RegionTree,
    ) -> DrStoreCounts {
        let mut counts = DrStoreCounts::default();
        let has_voters = |store: &&StoreRecord| {
            store.state != StoreState::Tombstone
                && store.meta.engine == Engine::TiKv
                && regions.count_on(store.meta.id) > 0
        };
        for store in stores.values().filter(has_voters) {
            let is_down = store.silence_ms(now) >= self.wait_store_ms;
            let centre = store.meta.labels.get(&self.label_key).map_or("", String::as_str);
            let is_in_primary = centre == self.primary;
            let is_in_dr = centre == self.dr;
            match (is_in_primary, is_in_dr, is_down) {
                (true, _, false) => counts.primary_up.push(store.meta.id),
                (true, _, true) => counts.primary_down += 1,
                (false, true, false) => counts.dr_up += 1,
                (false, true, true) => counts.dr_down += 1,
                // A store in neither data centre does not count.
                (false, false, _) => {}
            }
        }
        counts
    }

    /// Whether every region must still have a live voter in each data centre: each centre has a
    /// store that is up, and has lost fewer stores than a region has replicas there.
    fn can_sync(&self, counts: &DrStoreCounts) -> bool {
        counts.primary_down < self.primary_replicas
            && counts.dr_down < self.dr_replicas
            && !counts.primary_up.is_empty()
            && counts.dr_up > 0
    }

    /// Whether every region has a majority of its voters. If not, nothing PD says would help.
    fn has_majority(&self, counts: &DrStoreCounts) -> bool {
        let up = self.primary_replicas.saturating_sub(counts.primary_down)
            + self.dr_replicas.saturating_sub(counts.dr_down);
        2 * up > self.primary_replicas + self.dr_replicas
    }

    /// Whether all these stores have confirmed the state. PD: `drCheckStoreStateUpdated`.
    fn have_all_confirmed(&self, stores: &[StoreId], status: &DrStatus) -> bool {
        let knows = |store: &StoreId| self.acknowledged.get(store) == Some(&status.state_id);
        stores.iter().all(knows)
    }

    /// Whether every region's leader has reported, in this state, that both data centres have all
    /// committed entries. The scan resumes at the key where the last one stopped.
    /// PD: `updateProgress`, `checkRegionRecover`.
    fn has_recovered(&mut self, regions: &RegionTree) -> bool {
        let Some(state_id) = self.status.as_ref().map(|status| status.state_id) else {
            return false;
        };
        let recovered = RegionReplication { state_id, state: Integrity::IntegrityOverLabel };
        let mut scanned_to = self.recovered_to.clone();
        let mut complete = false;
        for info in regions.in_range(&self.recovered_to, &Key::default()) {
            let is_after_hole = info.region.start > scanned_to;
            if info.replication != Some(recovered) || is_after_hole {
                break;
            }
            scanned_to = info.region.end.clone();
            // An empty end key is the end of the key space.
            complete = scanned_to.is_empty();
        }
        self.recovered_to = scanned_to;
        complete
    }

    /// Feeds the state of DR Auto-Sync into the run's fingerprint.
    pub(crate) fn digest(&self, fold: &mut impl FnMut(u64)) {
        let Some(status) = &self.status else { return };
        fold(status.state_id << 2 ^ status.state as u64);
        status.available_stores.iter().for_each(|store| fold(store.0));
        self.acknowledged.iter().for_each(|(store, state)| fold(store.0 << 32 ^ state));
        [self.primary_replicas, self.dr_replicas, self.wait_store_ms].into_iter().for_each(fold);
    }
}
