//! The model of TiDB: its tables and placement policies, and their TiFlash replicas.
//!
//! `SET TIFLASH REPLICA` only writes a placement rule to PD. [`Tidb`] then *polls* PD and the
//! TiFlash stores every two seconds (a *tick*) to update each [`Table`]'s AVAILABLE and PROGRESS;
//! start reading at `Tidb::poll`. The poll's HTTP requests take no simulated time. [`clients`]
//! sends the reads and writes. TiDB: `pkg/ddl/ddl_tiflash_api.go`.

pub mod clients;
pub mod ddl;
pub mod infoschema;

use crate::base::sorted::{SortedMap, SortedSet};

use crate::base::causes;
use crate::base::ids::{EventId, Millis, RegionId, SECOND, StoreId, TableId};
use crate::base::region::{Key, PeerRole, Region};
use crate::base::release::{AvailableWhen, DownTiflash};
use crate::base::store::{Engine, StoreState, StoreStatus};
use crate::pd::Pd;
use crate::proto::event::{EventKind, EventSubject};
use crate::proto::policy::PlacementPolicy;
use crate::proto::refusal::TableError;
use crate::proto::setup::TableSetup;
use crate::runtime::context::Context;
use crate::tikv::raftstore::Store;

/// Interval of the poll. TiDB: `PollTiFlashInterval`.
pub const POLL_MS: u64 = 2 * SECOND;
/// Ticks between two refreshes of the list of TiFlash stores. TiDB: `UpdateTiFlashStoreTick`.
const STORE_LIST_TICKS: u64 = 5;
/// A table's poll backs off from 1 to this many ticks. TiDB: `PollTiFlashBackoffMaxTick`.
const BACKOFF_MAX_TICKS: u64 = 10;
/// The id of a new cluster's first table, as of 8.5: system tables come before it.
const FIRST_TABLE_ID: u64 = 104;
/// PROGRESS is counted in 1/10000.
pub const PROGRESS_FULL: u64 = 10_000;
/// The databases that every TiDB has.
pub const SYSTEM_SCHEMAS: [&str; 4] =
    ["information_schema", "mysql", "metrics_schema", "performance_schema"];

/// The DDL owner of TiDB.
#[derive(Debug)]
pub struct Tidb {
    tables: Vec<Table>,
    schemas: SortedSet<String>,
    /// The database that `USE` has selected.
    selected_schema: Option<String>,
    /// The last ID that was given to a table or to the DDL job that created it.
    last_id: u64,
    dropped: Vec<DroppedTable>,
    policies: Vec<PlacementPolicy>,
    ticks: u64,
    /// The TiFlash stores as of the last refresh from PD, whose list has no Tombstones.
    tiflash_stores: Vec<(StoreId, StoreStatus)>,
}

/// A table, as `information_schema.tiflash_replica` shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub id: TableId,
    /// TABLE_SCHEMA and TABLE_NAME: `db.name`.
    pub name: String,
    /// REPLICA_COUNT; 0 means that the table has no TiFlash replica and no row there.
    pub replica_count: u64,
    /// LOCATION_LABELS.
    pub location_labels: Vec<String>,
    /// AVAILABLE. Once set it stays until the replica count is 0.
    pub available: bool,
    /// PROGRESS in 1/10000: replicas found, of regions times REPLICA_COUNT.
    pub progress_bp: u64,
    /// A new replica count that is held back until the table passes its health check.
    pub held_replica_count: Option<u64>,
    /// The location labels of the change that is held back.
    pub held_location_labels: Vec<String>,
    /// The regions short of a replica at the last poll.
    pub missing_regions: Vec<RegionId>,
    pub policy: Option<String>,
    backoff: PollBackoff,
}

impl Table {
    /// Whether the table should have a TiFlash replica that is not ready: AVAILABLE is 0, PROGRESS
    /// is below 1, or the change is held back.
    pub fn awaits_tiflash(&self) -> bool {
        let is_ready = self.available && self.progress_bp >= PROGRESS_FULL;
        self.held_replica_count.is_some() || (self.replica_count > 0 && !is_ready)
    }
}

/// A table that was dropped and not collected yet. TiDB: `mysql.gc_delete_range`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DroppedTable {
    pub id: TableId,
    /// `db.name`.
    pub name: String,
    pub at: Millis,
    /// Replicas its rule wants; 0 where it has none.
    pub replica_count: u64,
}

/// How many ticks a table waits between polls: 1 at first, then ×1.5 up to 10.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PollBackoff {
    /// Counted in half ticks, so that the first factor of 1.5 is not lost to rounding.
    threshold_halves: u64,
    /// The ticks since the last poll.
    counter: u64,
}

impl PollBackoff {
    const START: PollBackoff = PollBackoff { threshold_halves: 2, counter: 0 };

    /// Counts a tick, and returns whether the table is polled at it. Each poll lengthens the wait.
    fn tick(&mut self) -> bool {
        self.counter += 1;
        if 2 * self.counter < self.threshold_halves {
            return false;
        }
        self.counter = 0;
        self.threshold_halves = (self.threshold_halves * 3 / 2).min(2 * BACKOFF_MAX_TICKS);
        true
    }
}

impl Tidb {
    /// Creates TiDB with the setup's tables, their databases, and the database `test`.
    pub(crate) fn new(tables: &[TableSetup]) -> Tidb {
        let schema = |setup: &TableSetup| setup.name.split('.').next().map(str::to_owned);
        Tidb {
            tables: tables.iter().map(Table::from_setup).collect(),
            schemas: tables.iter().filter_map(schema).chain(["test".to_owned()]).collect(),
            // Each new table takes two IDs, so without tables the first gets `FIRST_TABLE_ID`.
            last_id: tables.iter().map(|table| table.id.0).max().unwrap_or(FIRST_TABLE_ID - 2),
            selected_schema: None,
            dropped: Vec::new(),
            policies: Vec::new(),
            ticks: 0,
            tiflash_stores: Vec::new(),
        }
    }

    /// Every table, in the order of creation.
    pub fn tables(&self) -> impl Iterator<Item = &Table> {
        self.tables.iter()
    }

    /// The table of this name. Names compare without case, as in MySQL.
    pub fn table(&self, name: &str) -> Option<&Table> {
        self.tables.iter().find(|table| table.name.eq_ignore_ascii_case(name))
    }

    /// Whether a database of this name exists.
    pub fn has_schema(&self, name: &str) -> bool {
        self.schemas.iter().any(|known| known.eq_ignore_ascii_case(name))
    }

    /// `USE`.
    pub(crate) fn select_schema(&mut self, name: &str) {
        self.selected_schema = Some(name.to_owned());
    }

    /// A table's name with its database.
    ///
    /// # Errors
    /// The name has no database, and none is selected.
    pub fn qualified_name(&self, table: &str) -> Result<String, TableError> {
        if table.contains('.') {
            return Ok(table.to_owned());
        }
        let schema = self.selected_schema.as_ref().ok_or(TableError::NoDatabase)?;
        Ok(format!("{schema}.{table}"))
    }

    /// `CREATE DATABASE`.
    pub(crate) fn create_schema(&mut self, name: &str) {
        self.schemas.insert(name.to_owned());
    }

    /// The tables that were dropped and not collected yet, oldest first.
    pub fn dropped(&self) -> &[DroppedTable] {
        &self.dropped
    }

    pub fn policies(&self) -> &[PlacementPolicy] {
        &self.policies
    }

    pub fn policy(&self, name: &str) -> Option<&PlacementPolicy> {
        self.policies.iter().find(|policy| policy.name == name)
    }

    /// Creates or replaces a placement policy, and returns the tables that use it.
    pub(crate) fn set_policy(&mut self, policy: &PlacementPolicy) -> Vec<TableId> {
        self.drop_policy(&policy.name);
        self.policies.push(policy.clone());
        let uses_policy = |table: &&Table| table.policy.as_ref() == Some(&policy.name);
        self.tables.iter().filter(uses_policy).map(|table| table.id).collect()
    }

    /// `DROP PLACEMENT POLICY`.
    pub(crate) fn drop_policy(&mut self, name: &str) {
        self.policies.retain(|policy| policy.name != name);
    }

    /// `ALTER TABLE … PLACEMENT POLICY`, for a table that exists.
    pub(crate) fn set_table_policy(&mut self, table: TableId, policy: Option<String>) {
        self.table_mut(table).policy = policy;
    }

    /// The table with this ID, which must exist.
    fn table_mut(&mut self, id: TableId) -> &mut Table {
        self.tables.iter_mut().find(|table| table.id == id).expect("the command was checked")
    }

    /// The ID of the next table. A table and the DDL job that creates it take one ID each.
    pub(crate) fn next_table_id(&self) -> TableId {
        TableId(self.last_id + 2)
    }

    /// `CREATE TABLE`, for a name that is free.
    pub(crate) fn create_table(&mut self, name: &str) -> TableId {
        let id = self.next_table_id();
        self.last_id = id.0;
        let name = name.to_owned();
        let setup = TableSetup { id, name, tiflash_replicas: 0, available: false };
        self.tables.push(Table::from_setup(&setup));
        id
    }

    /// `DROP TABLE`, for a table that exists. Queues it for garbage collection, and returns its
    /// name.
    pub(crate) fn drop_table(&mut self, id: TableId, now: Millis) -> String {
        let index = self.tables.iter().position(|table| table.id == id);
        let table = self.tables.remove(index.expect("the command was checked"));
        self.dropped.push(DroppedTable {
            id,
            name: table.name.clone(),
            at: now,
            replica_count: table.replica_count,
        });
        table.name
    }

    /// Removes and returns the tables that were dropped at or before `safe_point`.
    pub(crate) fn take_dropped(&mut self, safe_point: Millis) -> Vec<DroppedTable> {
        let dropped = std::mem::take(&mut self.dropped);
        let (due, rest) = dropped.into_iter().partition(|table| table.at <= safe_point);
        self.dropped = rest;
        due
    }

    /// `ALTER TABLE … SET TIFLASH REPLICA count`, for a table that exists. A change from or to 0
    /// resets AVAILABLE and PROGRESS; any other keeps them (tidb#63293).
    pub(crate) fn set_replica_count(&mut self, table: TableId, count: u64) {
        let table = self.table_mut(table);
        if table.replica_count == 0 || count == 0 {
            table.available = false;
            table.progress_bp = 0;
        }
        table.replica_count = count;
        table.held_replica_count = None;
        table.held_location_labels.clear();
        table.missing_regions.clear();
        table.backoff = PollBackoff::START;
    }

    /// Replaces the `LOCATION LABELS` of a table. One without replicas has none.
    pub(crate) fn set_location_labels(&mut self, table: TableId, labels: &[String]) {
        let table = self.table_mut(table);
        table.location_labels = if table.replica_count > 0 { labels.to_vec() } else { Vec::new() };
    }

    /// Holds a change of the replica count back. It replaces an earlier held change, whose result
    /// it would overwrite anyway.
    pub(crate) fn hold_replica_change(&mut self, table: TableId, count: u64, labels: Vec<String>) {
        let table = self.table_mut(table);
        table.held_replica_count = Some(count);
        table.held_location_labels = labels;
    }

    pub(crate) fn take_held_labels(&mut self, table: TableId) -> Vec<String> {
        std::mem::take(&mut self.table_mut(table).held_location_labels)
    }

    /// Each table with a change that is held back, and its new replica count.
    pub(crate) fn held_replica_changes(&self) -> Vec<(TableId, u64)> {
        let held = |table: &Table| table.held_replica_count.map(|count| (table.id, count));
        self.tables.iter().filter_map(held).collect()
    }

    /// Runs one tick of the poll, which updates AVAILABLE and PROGRESS of the tables with TiFlash
    /// replicas. TiDB: `refreshTiFlashTicker`.
    pub(crate) fn poll(&mut self, pd: &Pd, stores: &SortedMap<StoreId, Store>, ctx: &mut Context) {
        // Without PD, TiDB knows neither the stores nor the Regions.
        if !pd.is_serving() {
            return;
        }
        // TiDB caches the list of TiFlash stores, and refreshes it only every few ticks.
        if self.ticks.is_multiple_of(STORE_LIST_TICKS) {
            self.tiflash_stores = pd
                .stores()
                .values()
                .filter(|record| record.meta.engine == Engine::TiFlash)
                .filter(|record| record.state != StoreState::Tombstone)
                .map(|record| (record.meta.id, record.status(ctx.now)))
                .collect();
        }
        self.ticks += 1;

        for table in self.tables.iter_mut().filter(|table| table.replica_count > 0) {
            // TiDB polls a table less and less often while it is not available.
            if !table.available && !table.backoff.tick() {
                continue;
            }
            // Releases differ in how many replicas of each Region make a table available.
            let count = |rule| count_replicas(table, rule, &self.tiflash_stores, pd, stores, ctx);
            if let Some(progress) = ctx.behaviors.decide(count) {
                table.update_progress(progress, pd, ctx);
            }
        }
    }
}

/// The result of one poll of a table's replicas.
#[derive(PartialEq)]
struct ReplicaProgress {
    is_available: bool,
    progress_bp: u64,
    missing: Vec<RegionId>,
}

impl Table {
    /// The table as it is before the first poll.
    fn from_setup(setup: &TableSetup) -> Table {
        Table {
            id: setup.id,
            name: setup.name.clone(),
            replica_count: setup.tiflash_replicas,
            available: setup.available && setup.tiflash_replicas > 0,
            progress_bp: if setup.available { PROGRESS_FULL } else { 0 },
            location_labels: Vec::new(),
            held_replica_count: None,
            held_location_labels: Vec::new(),
            missing_regions: Vec::new(),
            policy: None,
            backoff: PollBackoff::START,
        }
    }

    /// Stores the result of a poll. Emits an event if the table has become available, or if other
    /// Regions lack a replica than before.
    fn update_progress(&mut self, progress: ReplicaProgress, pd: &Pd, ctx: &mut Context) {
        self.progress_bp = progress.progress_bp;
        if !self.available && progress.is_available {
            self.available = true;
            self.missing_regions.clear();
            let cause = ctx.events.latest(EventSubject::Table(self.id));
            ctx.emit(EventKind::TableAvailable(self.id), cause);
        } else if progress.missing != self.missing_regions {
            self.missing_regions = progress.missing;
            if !self.missing_regions.is_empty() {
                let causes = self.missing_replica_causes(pd, ctx);
                let event = EventKind::TableNotReady {
                    table: self.id,
                    available: self.available,
                    progress_bp: self.progress_bp,
                    missing: self.missing_regions.clone(),
                };
                ctx.emit(event, causes);
            }
        }
    }

    /// The events that explain why replicas are missing: the latest ones about the learners and
    /// PD's repairs of the first few Regions, and finally the latest one about the table.
    fn missing_replica_causes(&self, pd: &Pd, ctx: &Context) -> Vec<EventId> {
        const MAX_REGIONS: usize = 3;
        let events = &ctx.events;
        let mut causes = Vec::new();
        for &region in self.missing_regions.iter().take(MAX_REGIONS) {
            let members = pd.region(region).into_iter().flat_map(|info| &info.region.peers);
            for learner in members.filter(|peer| peer.role == PeerRole::Learner) {
                causes.extend(events.latest(EventSubject::Peer(region, learner.id)));
            }
            causes.extend(events.latest(EventSubject::Repair(region)));
        }
        let mut causes = causes::latest_first(causes);
        causes.extend(events.latest(EventSubject::Table(self.id)));
        causes
    }
}

/// Counts a table's replicas, by asking PD for its Regions and each store in `tiflash` for its
/// peers. `None` if TiDB gives up and leaves the table as it is: PD knows no Region, or a store
/// that should be alive does not answer. TiDB: `infosync.CalculateTiFlashProgress`.
fn count_replicas(
    table: &Table,
    rule: AvailableWhen,
    tiflash: &[(StoreId, StoreStatus)],
    pd: &Pd,
    stores: &SortedMap<StoreId, Store>,
    ctx: &Context,
) -> Option<ReplicaProgress> {
    let (start, end) = Key::row_range(table.id);
    let regions: SortedSet<RegionId> =
        pd.regions_in(&start, &end).map(|info| info.region.id).collect();
    if regions.is_empty() {
        return None;
    }

    // The number of replicas of each Region that TiFlash reports, whether PD knows it or not.
    let mut replicas: SortedMap<RegionId, u64> = SortedMap::new();
    let overlaps_table =
        |region: &Region| region.start < end && (region.end.is_empty() || start < region.end);
    for (store, status) in tiflash {
        let answers = |store: &&Store| store.is_running() && !ctx.machines.is_stalled(store.id());
        let Some(store) = stores.get(store).filter(answers) else {
            if may_be_silent(*status, ctx) {
                continue;
            }
            return None;
        };
        let ready =
            store.peers().filter(|peer| peer.is_initialized() && overlaps_table(peer.region()));
        for peer in ready {
            *replicas.entry(peer.region_id()).or_default() += 1;
        }
    }

    // Depending on the release, PROGRESS counts Regions with a replica, or all replicas.
    let (counted, per_region) = match rule {
        AvailableWhen::OneReplica => (replicas.len() as u64, 1),
        AvailableWhen::AllReplicas | AvailableWhen::OneReplicaCountingAll => {
            (replicas.values().sum(), table.replica_count)
        }
    };
    let wanted = regions.len() as u64 * per_region;
    let is_available = match rule {
        AvailableWhen::OneReplica | AvailableWhen::AllReplicas => counted >= wanted,
        AvailableWhen::OneReplicaCountingAll => replicas.len() >= regions.len(),
    };
    let is_short = |region: &RegionId| replicas.get(region).is_none_or(|count| *count < per_region);
    Some(ReplicaProgress {
        is_available,
        progress_bp: (counted * PROGRESS_FULL / wanted).min(PROGRESS_FULL),
        missing: regions.iter().copied().filter(is_short).collect(),
    })
}

/// Whether TiDB goes on counting if a TiFlash store with this status does not answer. It asks every
/// listed store, and the status only excuses a failure. TiDB: `getTiFlashPeerWithoutLagCount`.
fn may_be_silent(status: StoreStatus, ctx: &Context) -> bool {
    match status {
        StoreStatus::Up | StoreStatus::Disconnected => false,
        StoreStatus::Down | StoreStatus::Offline | StoreStatus::Tombstone => {
            ctx.behaviors.is(DownTiflash::Skipped)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_is_polled_ever_more_rarely() {
        let mut backoff = PollBackoff::START;
        let due: Vec<u64> = (1..=40).filter(|_| backoff.tick()).collect();
        assert_eq!(due, [1, 3, 5, 8, 13, 20, 30, 40]);
    }

    #[test]
    fn replica_changes_between_other_numbers_keep_available() {
        let setup = TableSetup {
            id: TableId(45),
            name: "tpcc.stock".into(),
            tiflash_replicas: 2,
            available: true,
        };
        let mut tidb = Tidb::new(&[setup]);
        tidb.set_replica_count(TableId(45), 1);
        assert!(tidb.tables[0].available);
        tidb.set_replica_count(TableId(45), 0);
        tidb.set_replica_count(TableId(45), 1);
        assert!(!tidb.tables[0].available);
    }
}
