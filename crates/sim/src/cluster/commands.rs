//! Checks and executes commands. [`Cluster::check_command`] changes nothing, and finds every reason
//! for a refusal, so that `execute` cannot fail.
//!
//! With [`ReplicaChange::WhenConverged`], a change of a table's TiFlash replicas is *held* back
//! until the table passes a health check.

use super::Cluster;
use crate::base::behavior_reader::BehaviorReader;
use crate::base::causes;
use crate::base::ids::{EventId, StoreId, TableId};
use crate::base::limits::MAX_PER_MINUTE;
use crate::base::release::ReplicaChange;
use crate::base::store::{Engine, StoreState};
use crate::proto::command::{Command, TableScope, TiflashChange};
use crate::proto::event::{EventKind, EventSubject};
use crate::proto::file::FileCommand;
use crate::proto::health::{HealthIssue, HealthScope};
use crate::proto::refusal::{PdError, Refusal, TableError};
use crate::proto::request::RequestKind;
use crate::tidb::{SYSTEM_SCHEMAS, clients};
use crate::tikv::raftstore::Store;

impl Cluster {
    /// Checks whether `command` can be executed now.
    pub fn check_command(&self, command: &Command) -> Result<(), Refusal> {
        match command {
            Command::StopStores(stores) => self.check_stop(stores),
            Command::StartStores(stores) => self.check_start(stores),
            Command::AddStores(stores) => {
                stores.iter().try_for_each(|meta| self.check_add_store(meta))
            }
            Command::LoseDisk(store) => {
                if self.require_store(*store)?.has_process() {
                    return Err(Refusal::DiskInUse(*store));
                }
                Ok(())
            }
            Command::Cut(links) | Command::Delay { links, .. } => self.check_links(links),
            Command::SetMessageFaults { links, percent, .. } => {
                self.check_message_faults(links, *percent)
            }
            Command::Machine(command) => self.check_machine_command(command),
            Command::Heal(links) => links.iter().try_for_each(|links| self.check_links(links)),
            Command::SetLoad { tables, writes_per_minute } => {
                self.check_client_rate("writes", tables, *writes_per_minute)
            }
            Command::SetReads { tables, reads_per_minute } => {
                self.check_client_rate("reads", tables, *reads_per_minute)
            }
            Command::SetQueries { tables, queries_per_minute } => {
                self.check_client_rate("queries", tables, *queries_per_minute)
            }
            Command::SetTiflashReplica { .. } | Command::ChangeTiflashReplicas(_) => {
                command.tiflash_change().map_or(Ok(()), |change| self.check_tiflash_change(&change))
            }
            Command::Table(command) => self.check_table_command(command),
            Command::Pd(command) => self.pd.check(self.ctx.now, command),
            Command::Tiup(command) => self.plan_tiup(command).map(drop),
            Command::File(_) | Command::SetBehaviors(_) => Ok(()),
            Command::TikvTest(action) => self.check_tikv_test(action),
            Command::Invalid(command) => match self.pd.unavailable_reason() {
                Some(error) if command.asks_pd => Err(Refusal::Pd(error)),
                Some(_) | None => Err(Refusal::InvalidArguments(command.answer.clone())),
            },
        }
    }

    pub(super) fn require_store(&self, store: StoreId) -> Result<&Store, Refusal> {
        self.stores.get(&store).ok_or(Refusal::UnknownStore(store))
    }

    pub(super) fn require_table(&self, name: &str) -> Result<TableId, Refusal> {
        let table = self.tidb.table(name);
        table.map(|table| table.id).ok_or_else(|| Refusal::UnknownTable(name.to_string()))
    }

    /// Refuses a statement while PD is not serving, because TiDB needs PD for every change.
    pub(super) fn check_pd_for_tidb(&self) -> Result<(), Refusal> {
        if !self.pd.is_serving() {
            return Err(Refusal::Pd(PdError::UnreachableFromTidb));
        }
        Ok(())
    }

    /// Checks a `SET TIFLASH REPLICA`. TiDB: `pkg/ddl/executor.go:{AlterTableSetTiFlashReplica,
    /// ModifySchemaSetTiFlashReplica}`.
    fn check_tiflash_change(&self, change: &TiflashChange) -> Result<(), Refusal> {
        let tables = self.tables_in(&change.scope);
        if tables.is_empty() {
            return Err(match change.scope.clone() {
                TableScope::Table(name) => Refusal::UnknownTable(name),
                TableScope::Database(name) if SYSTEM_SCHEMAS.contains(&name.as_str()) => {
                    TableError::TiflashForSystemSchema.into()
                }
                TableScope::Database(name) if self.tidb.has_schema(&name) => {
                    TableError::EmptySchema(name).into()
                }
                TableScope::Database(name) => TableError::UnknownSchema(name).into(),
            });
        }

        // TiDB asks PD how many TiFlash stores there are, as no two replicas share one. TiDB:
        // `checkTiFlashReplicaCount`.
        self.check_pd_for_tidb()?;
        let stores = self.tiflash_store_count();
        if change.count > stores {
            return Err(Refusal::TooManyTiflashReplicas { wanted: change.count, stores });
        }
        for table in tables {
            self.pd.check_tiflash_rule(table, change.count).map_err(TableError::RulesRefused)?;
        }
        Ok(())
    }

    pub(super) fn tables_in(&self, scope: &TableScope) -> Vec<TableId> {
        let tables = self.tidb.tables().filter(|table| scope.contains(&table.name));
        tables.map(|table| table.id).collect()
    }

    /// The number of TiFlash stores that PD knows, without Tombstones.
    fn tiflash_store_count(&self) -> u64 {
        let is_tiflash_in_service = |record: &&crate::pd::records::stores::StoreRecord| {
            record.meta.engine == Engine::TiFlash && record.state != StoreState::Tombstone
        };
        self.pd.stores().values().filter(is_tiflash_in_service).count() as u64
    }

    /// Checks that each store exists, and has a process to stop.
    pub(super) fn check_stop(&self, stores: &[StoreId]) -> Result<(), Refusal> {
        for store in stores {
            if !self.require_store(*store)?.has_process() {
                return Err(Refusal::StoreNotRunning(*store));
            }
        }
        Ok(())
    }

    /// Executes a command that has passed [`Cluster::check_command`]. `cause` is the command's
    /// event.
    pub(super) fn execute(&mut self, command: &Command, cause: EventId) {
        match command {
            Command::StopStores(stores) => {
                // A store named twice stops once.
                stores.iter().for_each(|store| self.stop_store(*store, Some(cause)));
            }
            Command::StartStores(stores) => {
                stores.iter().for_each(|store| self.start_store(*store, cause));
            }
            Command::AddStores(stores) => {
                stores.iter().for_each(|meta| self.add_store(meta, cause));
            }
            Command::LoseDisk(id) => {
                let store = self.stores.get_mut(id).expect("the command was checked");
                store.lose_disk();
                self.ctx.checker.record_disk_lost(*id);
                self.ctx.emit(EventKind::DiskLost(*id), [cause]);
            }
            Command::Cut(links) => self.cut_links(links),
            Command::Delay { links, by_ms } => self.ctx.network.delay(links, *by_ms),
            Command::SetMessageFaults { links, message_faults, percent } => {
                self.ctx.network.set_message_faults(links, *message_faults, *percent);
            }
            Command::Machine(command) => self.execute_machine_command(command, cause),
            Command::Heal(Some(links)) => self.ctx.network.heal(Some(links)),
            Command::Heal(None) => self.heal_all(cause),
            Command::SetLoad { tables, writes_per_minute } => {
                self.set_client_rate(RequestKind::Write, tables, *writes_per_minute);
            }
            Command::SetReads { tables, reads_per_minute } => {
                self.set_client_rate(RequestKind::Read, tables, *reads_per_minute);
            }
            Command::SetQueries { tables, queries_per_minute } => {
                for table in self.tables_named(tables) {
                    self.clients.set_query_rate(table, *queries_per_minute, &mut self.ctx);
                }
            }
            Command::SetTiflashReplica { .. } | Command::ChangeTiflashReplicas(_) => {
                let change = command.tiflash_change().expect("it sets TiFlash replicas");
                for table in self.tables_in(&change.scope) {
                    self.change_tiflash_replicas(table, &change, cause);
                }
            }
            Command::Table(command) => self.execute_table_command(command, cause),
            Command::Pd(command) => {
                self.pd.carry_out(self.ctx.now, command, cause, &mut self.ctx.events);
            }
            Command::Tiup(command) => self.begin_tiup(command, cause),
            Command::File(FileCommand::Write(name, document)) => {
                self.files.insert(name.clone(), *document.clone());
            }
            Command::File(FileCommand::Read(..)) => panic!("the command was resolved"),
            Command::SetBehaviors(behaviors) => {
                self.ctx.behaviors = BehaviorReader::new(*behaviors);
                self.ctx.recorder.set_behaviors(behaviors);
                self.pd.set_behaviors(self.ctx.behaviors.clone());
            }
            Command::TikvTest(action) => self.execute_tikv_test(action, cause),
            Command::Invalid(_) => panic!("an invalid command does not pass its check"),
        }
    }

    /// Changes a table's TiFlash replicas, or holds the change back if the table is unhealthy.
    fn change_tiflash_replicas(&mut self, table: TableId, change: &TiflashChange, cause: EventId) {
        let count = change.count;
        let labels = change.location_labels.clone();
        // Asking for the same number and labels again does nothing, even if PD has lost the rule.
        // TiDB: `executor.go:shouldModifyTiFlashReplica`.
        let is_unchanged = self.tidb.tables().any(|current| {
            current.id == table
                && current.replica_count == count
                && current.location_labels == labels
                && current.held_replica_count.is_none()
        });
        // A count of 0 always goes through, so that a leftover rule is deleted.
        if count > 0 && is_unchanged {
            return;
        }

        let issues = self.reasons_to_hold(table, count);
        if issues.is_empty() {
            return self.write_tiflash_rule(table, count, labels, cause);
        }

        // The event about the held change cites this command, and whatever caused each issue.
        self.tidb.hold_replica_change(table, count, labels);
        let mut causes: Vec<EventId> =
            issues.iter().filter_map(|issue| issue.cause(&self.ctx.events)).collect();
        causes.push(cause);
        let causes = causes::latest_first(causes);
        self.ctx.emit(EventKind::ReplicaChangeHeld { table, count, issues }, causes);
    }

    /// The health issues that hold a change of replicas back. A change to 0 never waits, because
    /// that is how a Region gets rid of dead learners.
    fn reasons_to_hold(&self, table: TableId, count: u64) -> Vec<HealthIssue> {
        match self.ctx.behaviors.read() {
            ReplicaChange::WhenConverged if count > 0 => self.health_of(HealthScope::Table(table)),
            ReplicaChange::WhenConverged | ReplicaChange::AtOnce => Vec::new(),
        }
    }

    /// Executes the held changes of all tables that have become healthy.
    pub(super) fn release_held_changes(&mut self) {
        for (table, count) in self.tidb.held_replica_changes() {
            if self.reasons_to_hold(table, count).is_empty() {
                // The table's latest event is the one that announced the held change.
                let held_event = self.ctx.events.latest(EventSubject::Table(table));
                let cause = held_event.expect("that it was held is an event");
                let labels = self.tidb.take_held_labels(table);
                self.write_tiflash_rule(table, count, labels, cause);
                self.schedule_pd_timer();
            }
        }
    }

    /// Sets a table's number of TiFlash replicas in TiDB, and the matching placement rule in PD,
    /// which then adds or removes the learners. TiDB: `infosync.ConfigureTiFlashPDForTable`.
    pub(super) fn write_tiflash_rule(
        &mut self,
        table: TableId,
        count: u64,
        labels: Vec<String>,
        cause: EventId,
    ) {
        self.tidb.set_replica_count(table, count);
        self.tidb.set_location_labels(table, &labels);
        let cause = self.ctx.emit(EventKind::ReplicaRuleSet { table, count }, [cause]);
        self.pd.set_tiflash_rule(self.ctx.now, table, count, labels, cause);
    }

    /// Checks the rate and the tables of a client load. `requests` names its kind in the error.
    fn check_client_rate(
        &self,
        requests: &'static str,
        tables: &[String],
        per_minute: u64,
    ) -> Result<(), Refusal> {
        if per_minute > MAX_PER_MINUTE {
            return Err(Refusal::LoadTooHigh { what: requests, per_minute });
        }
        tables.iter().try_for_each(|table| self.require_table(table).map(drop))
    }

    /// Sets the rate of reads or writes on the named tables, or on all if none is named.
    fn set_client_rate(&mut self, kind: RequestKind, tables: &[String], per_minute: u64) {
        let regions = clients::newest_regions(&self.stores);
        for table in self.tables_named(tables) {
            self.clients.set_rate(kind, table, per_minute, &regions, &mut self.ctx);
        }
    }

    /// The IDs of the named tables; of all tables if `names` is empty.
    fn tables_named(&self, names: &[String]) -> Vec<TableId> {
        match names {
            [] => self.tidb.tables().map(|table| table.id).collect(),
            named => named.iter().filter_map(|name| self.require_table(name).ok()).collect(),
        }
    }
}
