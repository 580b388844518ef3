//! The second half of a random run: the faults stop, a simulated administrator repairs what can be
//! repaired, and the cluster gets time to converge. Unlike a plan, the repair reacts to the
//! cluster's state. Its actions are recorded, so that the whole run can be replayed as a script.
//!
//! A store is given up when it is declared failed for good.

use sim::sorted::SortedSet;

use sim::event::RecoveryStage;
use sim::ids::{MINUTE, SECOND};
use sim::invariants::{self, Invariant, Violation};
use sim::pd::membership::identity::CLUSTER_ID;
use sim::pd::unsafe_recovery::{DEFAULT_TIMEOUT_S, StoreProgress};
use sim::placement::RuleChange;
use sim::raftstore::{PD_HEARTBEAT_MS, PEER_DOWN_MS, STALE_CHECK_MS};
use sim::refusal::PdError;
use sim::replication::{ReplicationMode, ReplicationOption};
use sim::store::{DISCONNECTED_AFTER, DOWN_AFTER, Engine, StoreState};
use sim::tidb::Table;
use sim::{Cluster, Command, Halt, PdCommand, ScheduleConfig, Scheduler, Setting, StoreId};

use super::anomaly::{Anomaly, SweepFinding, find_anomalies, recovery_hears_replaced_peers};
use super::detection::any_auto_detect_mistake;
use super::{RandomPlan, ScriptAction, advance};

/// How long a cluster may take to converge: PD waits half an hour for a store and ten minutes for a
/// peer; a hibernated peer wakes at its second stale check; a leader reports each minute; and an
/// operator that moves data, begun at the last of these, may take its ten minutes.
pub const CONVERGENCE_MS: u64 =
    DOWN_AFTER + PEER_DOWN_MS + 2 * STALE_CHECK_MS + PD_HEARTBEAT_MS + OPERATOR_MS;
/// The least time that PD gives an operator which moves data.
const OPERATOR_MS: u64 = 10 * MINUTE;
/// How long a recovery may run: its timeout, and after an error twice the interval of its plans.
const RECOVERY_MS: u64 = DEFAULT_TIMEOUT_S * SECOND + 3 * MINUTE;
/// How long regions may take to elect a leader: a hibernated peer wakes at its second stale check.
const ELECTION_MS: u64 = 2 * STALE_CHECK_MS + 2 * MINUTE;
/// How often the administrator checks the cluster.
const POLL_INTERVAL_MS: u64 = 10 * SECOND;
/// How often the repair starts over when a restarted store crashes again, or a recovery fails.
const ROUNDS: usize = 4;
/// The `alloc_id` for `pd-recover`: above all ids that any plan uses.
const ALLOC_ID: u64 = 1_000_000_000_000;

/// The result of playing a plan and repairing the cluster afterwards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SweepRun {
    /// The anomalies, safety violations first.
    pub findings: Vec<SweepFinding>,
    /// The plan's actions, followed by those of the repair.
    pub actions: Vec<ScriptAction>,
    /// The digest of the whole run.
    pub fingerprint: u64,
}

impl SweepRun {
    /// Plays the plan, repairs the cluster, and classifies what is still wrong.
    pub fn from_plan(plan: &RandomPlan) -> SweepRun {
        let mut convergence = Convergence {
            cluster: plan.play_through(SECOND),
            actions: plan.actions.clone(),
            started: SortedSet::new(),
            failures: Vec::new(),
        };
        convergence.repair();

        let mut found = find_anomalies(&convergence.cluster);
        found.extend(convergence.failures);
        SweepRun {
            findings: found,
            actions: convergence.actions,
            fingerprint: convergence.cluster.fingerprint(),
        }
    }
}

/// A repair in progress.
struct Convergence {
    cluster: Cluster,
    actions: Vec<ScriptAction>,
    /// Stores that were started again; one that ends again is given up.
    started: SortedSet<StoreId>,
    /// The recoveries that have failed during the repair.
    failures: Vec<SweepFinding>,
}

impl Convergence {
    /// Ends all faults, repairs PD, and then repairs stores and regions until the cluster
    /// converges.
    fn repair(&mut self) {
        self.apply_command(Command::Heal(None));
        self.wait_until(CONVERGENCE_MS, |cluster| !cluster.tiup().is_busy());
        self.repair_pd();
        self.reset_pd();

        for _ in 0..ROUNDS {
            self.stop_unknown_and_removed_stores();
            self.start_stores();
            self.await_recovery();
            self.remove_lost_stores();
            self.recover_leaderless_regions();
            self.adapt_replica_counts();
            if self.await_convergence() {
                return;
            }
        }
    }

    /// Gets PD serving again. A PD with empty disks, or another cluster's id, is rebuilt with
    /// `pd-recover`.
    fn repair_pd(&mut self) {
        if self.apply_pd_command(PdCommand::StartPd) || !self.cluster.pd().is_serving() {
            self.wait(POLL_INTERVAL_MS);
        }
        if self.cluster.pd().unavailable_reason() == Some(PdError::OtherCluster) {
            self.apply_pd_command(PdCommand::StopPd);
            self.apply_pd_command(PdCommand::LosePdDisks);
            self.apply_pd_command(PdCommand::StartPd);
            self.wait(POLL_INTERVAL_MS);
        }
        if self.cluster.pd().unavailable_reason() == Some(PdError::NotBootstrapped) {
            self.apply_pd_command(PdCommand::RebuildPd {
                cluster_id: CLUSTER_ID,
                alloc_id: ALLOC_ID,
            });
            self.apply_pd_command(PdCommand::StopPd);
            self.apply_pd_command(PdCommand::StartPd);
            self.wait(POLL_INTERVAL_MS);
        }
    }

    /// Undoes the plan's changes to PD's settings, rules and schedulers. DR Auto-Sync is turned off
    /// too: with one data centre lost for good, PD would keep stores from reaching each other.
    fn reset_pd(&mut self) {
        if self.cluster.pd().halt() == Halt::Halted {
            self.apply_pd_command(PdCommand::SetHaltScheduling(Halt::Active));
        }
        self.apply_pd_command(PdCommand::Set(Setting::MaxStoreDownTime(DOWN_AFTER)));
        let limit = ScheduleConfig::default().replica_schedule_limit;
        if self.cluster.pd().config().replica_schedule_limit != limit {
            self.apply_pd_command(PdCommand::Set(Setting::ReplicaScheduleLimit(limit)));
        }

        let custom = self.cluster.pd().rules().iter().filter(|rule| rule.is_custom());
        let custom: Vec<_> = custom.map(|rule| (rule.group.id.clone(), rule.id.clone())).collect();
        for (group, id) in custom {
            self.apply_pd_command(PdCommand::Rules(RuleChange::Delete { group, id }));
        }

        // A new leader of PD cannot remove a scheduler before it has loaded it.
        if self.cluster.pd().evicting_since().is_some() {
            self.wait_until(ELECTION_MS, |cluster| cluster.pd().is_prepared());
        }
        let stores: Vec<StoreId> = self.cluster.stores().map(|store| store.id()).collect();
        for store in stores {
            self.apply_pd_command(PdCommand::RemoveScheduler(Scheduler::EvictLeader(store)));
        }

        if self.cluster.pd().replication().mode() == ReplicationMode::DrAutoSync {
            let majority = ReplicationOption::Mode(ReplicationMode::Majority);
            self.apply_pd_command(PdCommand::SetReplication(majority));
        }
    }

    fn apply_pd_command(&mut self, command: PdCommand) -> bool {
        self.apply_command(Command::Pd(command))
    }

    /// Applies a command, and records it unless it is refused. Returns whether it was accepted.
    fn apply_command(&mut self, command: Command) -> bool {
        let is_accepted = self.cluster.apply(&command).is_ok();
        if is_accepted {
            self.actions.push(ScriptAction::Command(command));
        }
        is_accepted
    }

    /// Lets time pass, and records that; consecutive waits become one.
    fn wait(&mut self, ms: u64) {
        advance(&mut self.cluster, ms, SECOND);
        match self.actions.last_mut() {
            Some(ScriptAction::Wait(previous_ms)) => *previous_ms += ms,
            Some(ScriptAction::Command(_) | ScriptAction::Upgrade(_)) | None => {
                self.actions.push(ScriptAction::Wait(ms))
            }
        }
    }

    /// Waits until a condition holds, checking every ten seconds. Returns false on a timeout.
    fn wait_until(&mut self, timeout_ms: u64, holds: impl Fn(&Cluster) -> bool) -> bool {
        let until = self.cluster.now().after(timeout_ms);
        while !holds(&self.cluster) {
            if self.cluster.now() >= until {
                return false;
            }
            self.wait(POLL_INTERVAL_MS);
        }
        true
    }

    fn is_given_up(&self, store: StoreId) -> bool {
        self.cluster.given_up_stores().any(|id| id == store)
    }

    /// Whether a store should run: it is no Tombstone or, without a record, was not given up.
    fn is_wanted(&self, store: StoreId) -> bool {
        match self.cluster.pd().stores().get(&store) {
            Some(record) => record.state != StoreState::Tombstone,
            None => !self.is_given_up(store),
        }
    }

    /// The stores that should run, but do not.
    fn stopped_wanted_stores(&self) -> Vec<StoreId> {
        let stores = self.cluster.stores().filter(|store| !store.is_running());
        stores.map(|store| store.id()).filter(|store| self.is_wanted(*store)).collect()
    }

    /// Stops the running stores that are Tombstones or have no record in PD. One that PD has merely
    /// forgotten registers anew when it is started again.
    fn stop_unknown_and_removed_stores(&mut self) {
        let has_record = |store: &StoreId| self.cluster.pd().stores().contains_key(store);
        let running = self.cluster.stores().filter(|store| store.is_running());
        let to_stop: Vec<StoreId> = running
            .map(|store| store.id())
            .filter(|store| !has_record(store) || !self.is_wanted(*store))
            .collect();
        if !to_stop.is_empty() {
            self.apply_command(Command::StopStores(to_stop));
        }
    }

    /// Starts each stopped store that should run, but only once: one that crashes again is lost.
    fn start_stores(&mut self) {
        for store in self.stopped_wanted_stores() {
            let may_return = !self.started.contains(&store) && !self.is_given_up(store);
            if may_return && self.apply_command(Command::StartStores(vec![store])) {
                self.started.insert(store);
            }
        }
    }

    /// Waits until no recovery runs, and returns the stage in which the last one ended.
    fn await_recovery(&mut self) -> RecoveryStage {
        let stage = |cluster: &Cluster| cluster.pd().recovery().stage();
        self.wait_until(RECOVERY_MS, |cluster| !stage(cluster).is_running());
        stage(&self.cluster)
    }

    /// Runs unsafe recovery, if a TiKV store is left to recover on, and retries once if it fails.
    ///
    /// The retry names the failed stores (or all Tombstones), which may be all that `--auto-detect`
    /// lacked. It detects them only if some store cannot be named, since a peer waits for the votes
    /// of all stores that are not known to have failed.
    fn recover(&mut self, stores: &[StoreId], auto_detect: bool) {
        if self.live_store_count(Engine::TiKv) == 0 {
            return;
        }
        for is_retry in [false, true] {
            let named = if stores.is_empty() { self.tombstones() } else { stores.to_vec() };
            let cannot_name = named.is_empty() || self.has_unnameable_store();
            let auto_detect = if is_retry { cannot_name } else { auto_detect };
            let stores = if auto_detect { Vec::new() } else { named };
            let command = explore::script::remove_failed_stores(stores, auto_detect, None);
            if !self.apply_command(command) || self.await_recovery() != RecoveryStage::Failed {
                return;
            }
            self.record_failed_recovery(is_retry);
            self.restart_unreported_stores();
        }
    }

    /// Adds a finding for the recovery that has just failed, with its cause if that is known.
    fn record_failed_recovery(&mut self, is_retry: bool) {
        let anomaly = if recovery_hears_replaced_peers(&self.cluster) {
            // A returned store has reported regions that an earlier recovery replaced.
            Anomaly::BuriedStoreReturned
        } else if let Some(anomaly) = any_auto_detect_mistake(&self.cluster) {
            anomaly
        } else if is_retry {
            Anomaly::RecoveryFailed
        } else {
            Anomaly::RecoveryNeededRestart
        };
        let error = self.cluster.pd().recovery().error();
        let details = error.map_or_else(String::new, ToString::to_string);
        self.failures.push(SweepFinding { anomaly, details });
    }

    /// Restarts the stores that did not report in the recovery's last round.
    fn restart_unreported_stores(&mut self) {
        let progress = self.cluster.pd().recovery().progress();
        let unreported = progress.filter(|(_, progress)| *progress != StoreProgress::Reported);
        let stores: Vec<StoreId> = unreported.map(|(store, _)| store).collect();
        self.apply_command(Command::StopStores(stores.clone()));
        self.apply_command(Command::StartStores(stores));
    }

    /// Tombstone stores that PD still has a record of.
    fn tombstones(&self) -> Vec<StoreId> {
        let records = self.cluster.pd().stores().values();
        let tombstones = records.filter(|record| record.state == StoreState::Tombstone);
        tombstones.map(|record| record.meta.id).collect()
    }

    /// Whether a store that was given up has no record any more, by which it could be named.
    fn has_unnameable_store(&self) -> bool {
        let records = self.cluster.pd().stores();
        self.cluster.given_up_stores().any(|store| !records.contains_key(&store))
    }

    /// Runs unsafe recovery for the stores that cannot come back. They are named together with the
    /// Tombstones. PD accepts no id without a record, so such stores get a second recovery with
    /// `--auto-detect`.
    fn remove_lost_stores(&mut self) {
        let stopped = self.stopped_wanted_stores();
        if stopped.is_empty() {
            return;
        }

        // PD refuses to give up a store that it still sees as connected.
        self.wait(DISCONNECTED_AFTER + POLL_INTERVAL_MS);
        let records = self.cluster.pd().stores();
        let has_record = |store: &StoreId| records.contains_key(store);
        let (known, forgotten): (Vec<StoreId>, Vec<StoreId>) =
            stopped.into_iter().partition(has_record);
        let named: Vec<StoreId> = self.tombstones().into_iter().chain(known.clone()).collect();
        if !known.is_empty() {
            self.recover(&named, false);
        }
        if !forgotten.is_empty() {
            self.recover(&[], true);
        }
    }

    /// Runs another recovery if some keys get no leader: their regions have lost their quorum to
    /// stores that were given up earlier.
    fn recover_leaderless_regions(&mut self) {
        if !self.wait_until(ELECTION_MS, |cluster| {
            every_key_is_led(&invariants::liveness_violations(cluster))
        }) {
            self.recover(&[], true);
        }
    }

    /// Lowers the replica counts to the number of live stores, and sets the TiFlash replicas again
    /// whose rule was lost with PD's disks.
    fn adapt_replica_counts(&mut self) {
        let tikv = self.live_store_count(Engine::TiKv).max(1);
        if self.cluster.pd().max_replicas() > tikv {
            self.apply_command(Command::Pd(PdCommand::SetMaxReplicas(tikv)));
        }

        let count = self.live_store_count(Engine::TiFlash);
        let tables = self.cluster.tidb().tables().filter(|table| table.replica_count > count);
        let tables: Vec<String> = tables.map(|table| table.name.clone()).collect();
        for table in tables {
            self.apply_command(Command::SetTiflashReplica { table, count });
        }

        let pd = self.cluster.pd();
        let has_rule = |table: &Table| pd.tiflash_rule(table.id).is_some();
        let with_replicas = self.cluster.tidb().tables().filter(|table| table.replica_count > 0);
        let forgotten: Vec<(String, u64)> = with_replicas
            .filter(|table| !has_rule(table) && table.held_replica_count.is_none())
            .map(|table| (table.name.clone(), table.replica_count))
            .collect();
        for (table, count) in forgotten {
            // TiDB ignores a statement that sets the same count.
            self.apply_command(Command::SetTiflashReplica { table: table.clone(), count: 0 });
            self.apply_command(Command::SetTiflashReplica { table, count });
        }
    }

    /// The number of running Up stores of an engine.
    fn live_store_count(&self, engine: Engine) -> u64 {
        let is_live = |store: &&sim::raftstore::Store| {
            let record = self.cluster.pd().stores().get(&store.id());
            let is_up = record.is_some_and(|record| record.state == StoreState::Up);
            store.meta().engine == engine && store.is_running() && is_up
        };
        self.cluster.stores().filter(is_live).count() as u64
    }

    /// Waits until every liveness invariant is met, or the time is up. Returns false if another
    /// round of repair is needed: a store has crashed meanwhile, or keys have had no leader for too
    /// long, as when a hibernated region notices the loss of its quorum.
    fn await_convergence(&mut self) -> bool {
        let stopped_before = self.stopped_wanted_stores();
        let until = self.cluster.now().after(CONVERGENCE_MS);
        let mut last_fully_led = self.cluster.now();
        while self.cluster.now() < until {
            let violations = invariants::liveness_violations(&self.cluster);
            if violations.is_empty() {
                return true;
            }
            if every_key_is_led(&violations) {
                last_fully_led = self.cluster.now();
            }
            self.wait(POLL_INTERVAL_MS);
            let leaderless_ms = self.cluster.now().since(last_fully_led);
            if self.stopped_wanted_stores() != stopped_before || leaderless_ms > ELECTION_MS {
                return false;
            }
        }
        true
    }
}

fn every_key_is_led(violations: &[Violation]) -> bool {
    violations.iter().all(|violation| violation.invariant != Invariant::EveryKeyLed)
}
