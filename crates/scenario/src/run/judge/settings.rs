//! Notices the settings and schedulers of PD that a student leaves changed.

use std::mem::discriminant;

use sim::command::{ReplicationOption, Scheduler, StoreLimitType};
use sim::pd::Pd;
use sim::pd::records::stores::{StoreRecord, Weights};
use sim::placement::{Rule, RuleChange};
use sim::setting::{LabelChange, SchedulerKind};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreState};
use sim::{Cluster, Command, PdCommand};

/// PD's settings and schedulers at one moment, each as the command that sets it to its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PdSettings(Vec<PdCommand>);

impl PdSettings {
    pub fn from_cluster(cluster: &Cluster) -> PdSettings {
        let pd = cluster.pd();
        let mut settings = vec![
            PdCommand::SetMaxReplicas(pd.max_replicas()),
            PdCommand::SetLocationLabels(pd.default_rule().location_labels.clone()),
            PdCommand::SetIsolationLevel(pd.default_rule().isolation_level.clone()),
            PdCommand::SetHaltScheduling(pd.halt()),
            PdCommand::SetEvictBatch(pd.evict_batch()),
            PdCommand::Rules(RuleChange::Batch(users_rules(pd))),
            scheduler_setting(pd, Scheduler::BalanceLeader),
            scheduler_setting(pd, Scheduler::BalanceRegion),
        ];
        settings.extend(pd.config().settings().into_iter().map(PdCommand::Set));
        settings.extend(replication_options(pd).map(PdCommand::SetReplication));

        for kind in SchedulerKind::ALL {
            // The time that is left of a pause would make all moments differ.
            let seconds = if pd.is_paused(cluster.now(), kind) { u64::MAX } else { 0 };
            settings.push(PdCommand::PauseScheduler { kind, seconds });
        }
        for record in pd.stores().values().filter(|record| record.state != StoreState::Tombstone) {
            settings.extend(store_settings(pd, record));
        }
        PdSettings(settings)
    }
}

/// The settings before each of the student's commands, with the command's index in
/// [`Run::issued`](crate::Run::issued).
#[derive(Default)]
pub(super) struct SettingsLog(Vec<(usize, PdSettings)>);

impl SettingsLog {
    /// Records the settings of a cluster that is about to get a command.
    pub(super) fn record(&mut self, cluster: &Cluster, request_index: usize) {
        self.0.push((request_index, PdSettings::from_cluster(cluster)));
    }

    /// The last command to change each setting that is not as the student found it. The settings
    /// that one of the `exempt` commands sets do not count.
    pub(super) fn lasting_changes(
        &self,
        cluster: &Cluster,
        exempt: &[&Command],
    ) -> SortedSet<usize> {
        let mut requests = SortedSet::new();
        for current in PdSettings::from_cluster(cluster).0 {
            if exempt.iter().any(|command| {
                let Command::Pd(command) = command else { return false };
                changes_setting(command, &current)
            }) {
                continue;
            }

            // The history of a new store's settings begins when the store has joined.
            let mut history = self.0.iter().filter_map(|(request_index, settings)| {
                let before = settings.0.iter().find(|before| changes_setting(before, &current))?;
                Some((*request_index, before))
            });
            let differs = |(_, before): &(usize, &PdCommand)| **before != current;
            if let Some(first) = history.next().filter(differs) {
                let (request_index, _) = history.rfind(differs).unwrap_or(first);
                requests.insert(request_index);
            }
        }
        requests
    }
}

/// Whether `command` gives any value to `setting`, which is an item of [`PdSettings`].
fn changes_setting(command: &PdCommand, setting: &PdCommand) -> bool {
    use PdCommand::{
        AddScheduler, PauseScheduler, RemoveEvictLeader, RemoveScheduler, Set, SetReplication,
        SetStoreLabels, SetStoreLimit, SetStoreWeight,
    };
    match (command, setting) {
        (Set(option), Set(other)) => discriminant(option) == discriminant(other),
        (SetReplication(option), SetReplication(other)) => {
            discriminant(option) == discriminant(other)
        }
        (
            AddScheduler(scheduler) | RemoveScheduler(scheduler),
            AddScheduler(other) | RemoveScheduler(other),
        ) => scheduler == other,
        (RemoveEvictLeader, RemoveScheduler(Scheduler::EvictLeader(_))) => true,
        (PauseScheduler { kind, .. }, PauseScheduler { kind: other, .. }) => kind == other,
        (SetStoreWeight { store, .. }, SetStoreWeight { store: other, .. })
        | (SetStoreLabels { store, .. }, SetStoreLabels { store: other, .. }) => store == other,
        (
            SetStoreLimit { store, load, .. },
            SetStoreLimit { store: other_store, load: other_load, .. },
        ) => (store.is_none() || store == other_store) && (load.is_none() || load == other_load),
        // Each remaining setting has a command of its own.
        _ => discriminant(command) == discriminant(setting),
    }
}

fn scheduler_setting(pd: &Pd, scheduler: Scheduler) -> PdCommand {
    if pd.has_scheduler(scheduler) {
        PdCommand::AddScheduler(scheduler)
    } else {
        PdCommand::RemoveScheduler(scheduler)
    }
}

fn store_settings(pd: &Pd, record: &StoreRecord) -> Vec<PdCommand> {
    let store = record.meta.id;
    let Weights { leader, region } = record.weights;
    let labels = record.meta.labels.clone().into_iter().collect();
    let mut settings = vec![
        PdCommand::SetStoreWeight { store, leader, region },
        PdCommand::SetStoreLabels { store, change: LabelChange::Rewrite(labels) },
        scheduler_setting(pd, Scheduler::EvictLeader(store)),
    ];
    settings.extend(StoreLimitType::ALL.map(|load| PdCommand::SetStoreLimit {
        store: Some(store),
        labels: Vec::new(),
        per_minute: pd.store_limit(record, load),
        load: Some(load),
    }));
    settings
}

/// The placement rules, without those that only follow from PD's replication settings or from a
/// table's number of TiFlash replicas.
fn users_rules(pd: &Pd) -> Vec<Rule> {
    let without_event = |rule: &Rule| Rule { set_by: None, ..rule.clone() };
    let default_rule = without_event(pd.default_rule());
    let is_derived = |rule: &Rule| {
        *rule == default_rule || (rule.table.is_some() && rule.engine() == Engine::TiFlash)
    };
    pd.rules().iter().map(|rule| without_event(rule)).filter(|rule| !is_derived(rule)).collect()
}

fn replication_options(pd: &Pd) -> [ReplicationOption; 7] {
    let replication = pd.replication();
    let [(primary, primary_replicas), (dr, dr_replicas)] = replication.centres();
    [
        ReplicationOption::Mode(replication.mode()),
        ReplicationOption::LabelKey(replication.label_key().to_owned()),
        ReplicationOption::Primary(primary.to_owned()),
        ReplicationOption::PrimaryReplicas(primary_replicas),
        ReplicationOption::Dr(dr.to_owned()),
        ReplicationOption::DrReplicas(dr_replicas),
        ReplicationOption::WaitStoreTimeout(replication.wait_store_ms()),
    ]
}
