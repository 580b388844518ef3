//! SQL statements that create, drop, split and place tables, and TiDB's garbage collection, which
//! deletes the data of dropped tables. TiDB: `pkg/ddl/table.go`, `split_region.go`,
//! `pkg/executor/split.go`, `pkg/store/gcworker/gc_worker.go`.

use crate::base::sorted::{SortedMap, StableSort};

use super::Cluster;
use crate::base::ids::{EventId, Millis, RegionId, SECOND, StoreId, TableId};
use crate::base::region::Key;
use crate::base::store::{Engine, StoreState};
use crate::health::quorum::has_majority;
use crate::proto::command::TableCommand;
use crate::proto::event::{EventKind, EventSubject};
use crate::proto::placement::Rule;
use crate::proto::policy::PlacementPolicy;
use crate::proto::refusal::{Refusal, TableError};
use crate::runtime::event_queue::Scheduled;
use crate::tidb::ddl::{GC_INTERVAL_MS, GC_LIFE_TIME_MS};
use crate::tidb::{DroppedTable, SYSTEM_SCHEMAS};
use crate::tikv::raftstore::{PeerFsm, Store};

/// How long TiDB keeps retrying a split. client-go: `splitRegionBackoff`.
const SPLIT_TIMEOUT_MS: u64 = 20 * SECOND;
/// The longest backoff between two of these retries. client-go: `BoRegionMiss`.
const SPLIT_RETRY_MS: u64 = 500;

impl Cluster {
    /// Checks whether TiDB would accept a statement. It looks names up in its schema
    /// cache before it makes a DDL job. TiDB: `pkg/ddl/executor.go:{CreateTable, dropTableObject,
    /// CreatePlacementPolicyWithInfo, AlterPlacementPolicy, DropPlacementPolicy}`.
    pub(super) fn check_table_command(&self, command: &TableCommand) -> Result<(), Refusal> {
        match command {
            TableCommand::Use(name) => {
                let is_known =
                    self.tidb.has_schema(name) || SYSTEM_SCHEMAS.contains(&name.as_str());
                if !is_known {
                    return Err(TableError::UnknownSchema(name.clone()).into());
                }
                // `USE` changes nothing, so it works without PD.
                return Ok(());
            }
            TableCommand::Create { table, if_not_exists } => {
                let schema = table.split('.').next().unwrap_or_default();
                if !self.tidb.has_schema(schema) {
                    return Err(TableError::UnknownSchema(schema.to_owned()).into());
                }
                if self.tidb.table(table).is_some() && !if_not_exists {
                    return Err(TableError::Exists(table.clone()).into());
                }
            }
            TableCommand::Drop { table, if_exists } => {
                if self.tidb.table(table).is_none() && !if_exists {
                    return Err(TableError::Unknown(table.clone()).into());
                }
            }
            TableCommand::Split { table, at } => {
                self.require_table(table)?;
                at.check()?;
            }
            TableCommand::CreateDatabase { name, if_not_exists } => {
                if self.tidb.has_schema(name) && !if_not_exists {
                    return Err(TableError::SchemaExists(name.clone()).into());
                }
            }
            TableCommand::CreatePolicy { policy, if_not_exists } => {
                match self.tidb.policy(&policy.name) {
                    Some(_) if *if_not_exists => {}
                    Some(_) => return Err(TableError::PolicyExists(policy.name.clone()).into()),
                    None => check_policy_options(policy)?,
                }
            }
            // TiDB parses IF EXISTS here, but still refuses an unknown policy.
            TableCommand::AlterPolicy { policy, .. } => {
                self.check_policy(&policy.name)?;
                check_policy_options(policy)?;
            }
            TableCommand::DropPolicy { name, if_exists } => {
                if !if_exists {
                    self.check_policy(name)?;
                }
                if self.tidb.tables().any(|table| table.policy.as_ref() == Some(name)) {
                    return Err(TableError::PolicyInUse(name.clone()).into());
                }
            }
            TableCommand::Place { table, policy } => {
                self.require_table(table)?;
                if let Some(policy) = policy {
                    self.check_policy(policy)?;
                }
            }
        }
        self.check_pd_for_tidb()?;
        Ok(self.check_rules_of_statement(command)?)
    }

    /// Asks PD whether it accepts the placement rules that a valid statement writes. A policy that
    /// no table uses has no rules, so TiDB creates and alters it whatever labels the stores have.
    fn check_rules_of_statement(&self, command: &TableCommand) -> Result<(), TableError> {
        let check = |table: TableId, policy: Option<&PlacementPolicy>| {
            let rules = policy.map(|policy| self.policy_rules(policy, table, None));
            self.pd.check_policy(table, rules.unwrap_or_default()).map_err(TableError::RulesRefused)
        };
        match command {
            TableCommand::AlterPolicy { policy, .. } => {
                let tables = self.tidb.tables();
                let mut placed = tables.filter(|table| table.policy.as_ref() == Some(&policy.name));
                placed.try_for_each(|table| check(table.id, Some(policy)))
            }
            TableCommand::Place { table, policy } => {
                let table = self.require_table(table).expect("it was checked");
                check(table, policy.as_deref().and_then(|name| self.tidb.policy(name)))
            }
            TableCommand::Use(_)
            | TableCommand::Create { .. }
            | TableCommand::Drop { .. }
            | TableCommand::Split { .. }
            | TableCommand::CreateDatabase { .. }
            | TableCommand::CreatePolicy { .. }
            | TableCommand::DropPolicy { .. } => Ok(()),
        }
    }

    fn check_policy(&self, name: &str) -> Result<(), TableError> {
        let unknown = || TableError::UnknownPolicy(name.to_owned());
        self.tidb.policy(name).map(drop).ok_or_else(unknown)
    }

    /// The rules that this release of TiDB derives from a valid policy.
    fn policy_rules(
        &self,
        policy: &PlacementPolicy,
        table: TableId,
        set_by: Option<EventId>,
    ) -> Vec<Rule> {
        self.ctx
            .behaviors
            .decide(|roles| policy.rules(table, set_by, roles).expect("it was checked"))
    }

    /// Gives PD the rules of a table's placement policy. Without a policy, deletes them.
    fn apply_policy(&mut self, table: TableId, policy: Option<&str>, cause: EventId) {
        let policy = policy.and_then(|name| self.tidb.policy(name));
        let rules = policy.map(|policy| self.policy_rules(policy, table, Some(cause)));
        self.pd.set_policy(self.ctx.now, table, rules.unwrap_or_default(), cause);
    }

    /// Executes a statement that has passed its check. `cause` is the statement's event.
    pub(super) fn execute_table_command(&mut self, command: &TableCommand, cause: EventId) {
        match command {
            TableCommand::Create { table, .. } => {
                if self.tidb.table(table).is_none() {
                    self.create_table(table, cause);
                }
            }
            TableCommand::Drop { table, .. } => {
                if let Ok(table) = self.require_table(table) {
                    self.drop_table(table, cause);
                }
            }
            TableCommand::Split { table, at: points } => {
                let table = self.require_table(table).expect("the command was checked");
                let regions = self.request_splits(points.keys(table), cause, self.split_deadline());
                self.ctx.emit(EventKind::TableSplit { table, regions }, [cause]);
            }
            TableCommand::Use(name) => self.tidb.select_schema(name),
            TableCommand::CreateDatabase { name, .. } => self.tidb.create_schema(name),
            TableCommand::CreatePolicy { policy, .. } => {
                if self.tidb.policy(&policy.name).is_none() {
                    self.tidb.set_policy(policy);
                }
            }
            // PD knows rules, not policies: it gets the new rules of each table that has this one.
            // TiDB: `pkg/ddl/placement_policy.go:updateExistPlacementPolicy`.
            TableCommand::AlterPolicy { policy, .. } => {
                for table in self.tidb.set_policy(policy) {
                    self.apply_policy(table, Some(&policy.name), cause);
                }
            }
            TableCommand::DropPolicy { name, .. } => self.tidb.drop_policy(name),
            TableCommand::Place { table, policy } => {
                let table = self.require_table(table).expect("the command was checked");
                self.tidb.set_table_policy(table, policy.clone());
                self.apply_policy(table, policy.as_deref(), cause);
            }
        }
    }

    /// Creates a table, and tries to give it a Region of its own, since `split-table` is on.
    /// TiDB: `pkg/ddl/executor.go:preSplitAndScatter`.
    fn create_table(&mut self, name: &str, cause: EventId) {
        let table = self.tidb.create_table(name);
        let name = name.to_owned();
        let created = self.ctx.emit(EventKind::TableCreated { table, name }, [cause]);
        self.request_splits(vec![Key::table_prefix(table)], created, self.split_deadline());
    }

    fn split_deadline(&self) -> Millis {
        self.ctx.now.after(SPLIT_TIMEOUT_MS)
    }

    /// Drops a table. Its keys and rules stay until the garbage collection.
    fn drop_table(&mut self, table: TableId, cause: EventId) {
        let name = self.tidb.drop_table(table, self.ctx.now);
        self.clients.drop_table(table);
        self.ctx.emit(EventKind::TableDropped { table, name }, [cause]);
        // If other dropped tables are waiting, the collection is already scheduled.
        if self.tidb.dropped().len() == 1 {
            self.schedule_gc();
        }
    }

    /// Asks Region leaders to split at `keys`, which are ascending, and returns how many splits
    /// they accept. Until the time `until`, TiDB retries each key at which no Region begins yet,
    /// because a leader may be missing, or may answer EpochNotMatch after another split.
    /// client-go: `split_region.go:splitBatchRegionsReq`.
    pub(super) fn request_splits(&mut self, keys: Vec<Key>, cause: EventId, until: Millis) -> u64 {
        // Group the keys by Region, leaving out those at which a Region already begins.
        let mut by_region: SortedMap<RegionId, Vec<Key>> = SortedMap::new();
        let mut unfinished = Vec::new();
        let unbounded = Key::default();
        for key in keys {
            let first_region = self.pd.regions_in(&key, &unbounded).next();
            match first_region.filter(|info| info.region.contains(&key)) {
                Some(info) if info.region.start == key => {}
                Some(info) => by_region.entry(info.region.id).or_default().push(key),
                // PD knows no Region for the key yet, so it waits for the retry.
                None => unfinished.push(key),
            }
        }

        // Send one request per Region.
        let mut splits = 0;
        for (region, keys) in by_region {
            if self.request_split_of(region, &keys, cause) {
                splits += keys.len() as u64;
            }
            // An accepted split can still fail, so its keys are checked again too.
            unfinished.extend(keys);
        }

        if !unfinished.is_empty() && self.ctx.now < until {
            unfinished.stable_sort();
            self.ctx.schedule(
                SPLIT_RETRY_MS,
                Scheduled::RetrySplits { keys: unfinished, cause, until },
            );
        }
        splits
    }

    /// Retries splits. While scheduling is halted it only waits, because PD would again refuse to
    /// allocate their IDs.
    pub(super) fn retry_splits(&mut self, keys: Vec<Key>, cause: EventId, until: Millis) {
        if !self.pd.is_scheduling_halted() {
            self.request_splits(keys, cause, until);
        } else if self.ctx.now < until {
            self.ctx.schedule(SPLIT_RETRY_MS, Scheduled::RetrySplits { keys, cause, until });
        }
    }

    /// Asks the leader of a Region to split it at `keys`. Returns whether the leader accepts.
    fn request_split_of(&mut self, region: RegionId, keys: &[Key], cause: EventId) -> bool {
        let Some(leader) = self.working_leader_store(region) else { return false };
        let mut is_accepted = false;
        self.with_running_store(leader, |store, ctx| {
            store.with_peer(region, ctx, |peer, ctx, out| {
                is_accepted = peer.ask_split(keys.to_vec(), Some(cause), ctx, out);
            });
        });
        is_accepted
    }

    /// The store of a Region's leader, if it answers requests: it runs and reaches a majority.
    pub(super) fn working_leader_store(&self, region: RegionId) -> Option<StoreId> {
        let leader = self.leader_of(region)?;
        let silent = self.silent_members(leader);
        let answers = has_majority(leader.region(), |peer| !silent.contains(&peer.store))
            && !silent.contains(&leader.store());
        answers.then_some(leader.store())
    }

    /// The stores of the members that cannot answer `leader`: stopped, cut off or stalled.
    fn silent_members(&self, leader: &PeerFsm) -> Vec<StoreId> {
        let is_silent = |other: &StoreId| !self.ctx.can_answer(*other, leader.store());
        leader.region().peers.iter().map(|peer| peer.store).filter(is_silent).collect()
    }

    /// Schedules the next garbage collection, at the next multiple of its interval.
    fn schedule_gc(&mut self) {
        let since_last_ms = self.ctx.now.0 % GC_INTERVAL_MS;
        self.ctx.schedule(GC_INTERVAL_MS - since_last_ms, Scheduled::TidbGc);
    }

    /// Deletes the keys and rules of the tables that were dropped long enough ago. Unless every
    /// TiKV store answers, all of it is postponed. TiDB: `gc_worker.go:deleteRanges`.
    pub(super) fn collect_garbage(&mut self) {
        let safe_point = Millis(self.ctx.now.0.saturating_sub(GC_LIFE_TIME_MS));
        if self.pd.is_serving() && self.every_tikv_answers() {
            for dropped in self.tidb.take_dropped(safe_point) {
                self.destroy_table(&dropped);
            }
            self.schedule_pd_timer();
        }
        if !self.tidb.dropped().is_empty() {
            self.schedule_gc();
        }
    }

    /// Whether every TiKV store that is not a Tombstone runs, and is not stalled.
    fn every_tikv_answers(&self) -> bool {
        let records = self.pd.stores().values();
        let mut tikv_stores = records.filter(|record| {
            record.meta.engine == Engine::TiKv && record.state != StoreState::Tombstone
        });
        tikv_stores.all(|record| {
            let store = self.stores.get(&record.meta.id);
            let runs = store.is_some_and(Store::is_running);
            runs && !self.ctx.machines.is_stalled(record.meta.id)
        })
    }

    /// Deletes a dropped table's rows on every TiKV store, and its placement rules in PD.
    fn destroy_table(&mut self, dropped: &DroppedTable) {
        let table = dropped.id;
        let tikv = |store: &&mut Store| store.meta().engine == Engine::TiKv;
        for store in self.stores.values_mut().filter(tikv) {
            store.destroy_table(table);
        }

        let dropped_at = self.ctx.events.latest(EventSubject::Table(table));
        let replicas = dropped.replica_count;
        let destroyed = self.ctx.emit(EventKind::TableDestroyed { table, replicas }, dropped_at);
        // Delete the table's TiFlash rule, and the rules of its placement policy.
        let tiflash_replicas = 0;
        self.pd.set_tiflash_rule(self.ctx.now, table, tiflash_replicas, Vec::new(), destroyed);
        let policy = None;
        self.apply_policy(table, policy, destroyed);
    }
}

/// Checks that a policy's options can be turned into placement rules, whatever the table.
fn check_policy_options(policy: &PlacementPolicy) -> Result<(), TableError> {
    policy.rule_counts().map(drop).map_err(TableError::Policy)
}
