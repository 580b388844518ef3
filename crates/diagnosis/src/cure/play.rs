//! Translates the steps of a cure into *requests*: the commands and waits of a simulated cluster.
//! Each step has requests, is marked as [`NotSimulated`], or fails with a [`TranslationError`].

use cluster_snapshot::{NEW_HOST, Snapshot};
use commands::{Bound, ClusterMeasure, Condition, DEFAULT_LIMIT_MS, Query, Request, Wait};
use sim::command::{AddOperator, MachineCommand, MemberKey, RemoveFailStores, Scheduler};
use sim::file::{FileCommand, FileContent, FileReader};
use sim::location::Labels;
use sim::placement::RuleChange;
use sim::store::{Engine, StoreMeta, StoreState, is_plain_label};
use sim::tiup::{NewNode, NodeSelector, Rolling, TiupAction, host_and_port};
use sim::{Command, PdCommand, StoreId, TableId, TableScope, TiflashChange};

use super::commands::{NewStore, PlannedCommand, plain_labels};
use super::deploy::{DeployStep, DeployTask};
use super::waits::StepWait;

const TOPOLOGY_FILE: &str = "scale-out.yml";

/// Translates steps for one simulated cluster.
pub struct StepTranslator<'a> {
    /// The cluster that the cure was made for.
    pub snapshot: &'a Snapshot,
    /// The name of a table in the simulation, if it is there. Each partition is a table there.
    pub simulated_table_name: &'a dyn Fn(TableId) -> Option<String>,
    /// TiUP's ID of a store's node in the simulation, if it is there.
    pub simulated_node: &'a dyn Fn(StoreId) -> Option<String>,
    /// The beginning of the names of the hosts that a scale-out adds.
    pub host_prefix: &'a str,
}

/// A step in the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Translation {
    /// Its commands and waits. A step that only looks at the cluster may have none.
    Requests(Vec<Request>),
    /// The simulation lacks it, and the cure works there without it.
    Skipped(NotSimulated),
    /// The simulation lacks it, and so cannot play the cure.
    Blocked(NotSimulated),
}

/// The parts of a real cluster's operation that the simulation leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotSimulated {
    /// A person has to look, decide, or work on a machine.
    Manual,
    /// No simulated node starts by itself.
    Systemd,
    Kubernetes,
    /// A simulated member of PD is never lost by itself, so none needs to be replaced.
    PdMachines,
}

/// A step names something that the simulated cluster does not have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TranslationError {
    UnknownStore(StoreId),
    UnknownTable(String),
}

type Requests = Result<Vec<Request>, TranslationError>;

impl StepTranslator<'_> {
    /// Translates one step.
    ///
    /// # Errors
    /// The step names a store or a table that the simulated cluster lacks.
    pub fn translate(&self, step: &PlannedCommand) -> Result<Translation, TranslationError> {
        use PlannedCommand as Step;
        let requests = match step {
            Step::Deploy(deployed) => return self.translate_task(deployed),
            Step::Await(wait) => self.wait_requests(wait)?,
            Step::AwaitRecovery(_) => {
                vec![wait_until(Condition::RecoveryFinished), Request::Query(Query::Recovery)]
            }
            Step::ShowOperators => vec![Request::Query(Query::Operators(None))],
            Step::Check(_)
            | Step::ShowObsolete(_)
            | Step::CheckTable(_)
            | Step::FindRegion(_)
            | Step::SaveOutput(_) => Vec::new(),

            Step::CancelDelete { store, has_command: true, .. } => {
                one(PdCommand::CancelDeleteStore(*store))
            }
            Step::CancelDelete { store, has_command: false, .. } => one(PdCommand::UpStore(*store)),
            Step::DeleteStore(store, _) => one(PdCommand::DeleteStore(*store)),
            Step::DestroyStore { store, .. } => one(PdCommand::DestroyStore(*store)),
            Step::RemoveTombstones(_) => one(PdCommand::RemoveTombstone),
            Step::RemoveFailedStores(stores, ..) => one(recovery_command(stores)),
            Step::AutoDetect(..) => one(recovery_command(&[])),
            Step::ResignLeader => one(PdCommand::ResignPdLeader),
            Step::DeleteMember(id, _) => one(PdCommand::DeleteMember(MemberKey::Id(*id))),
            Step::SetConfig(setting) => one(setting.command()),
            Step::EvictLeader(store) => {
                one(PdCommand::AddScheduler(Scheduler::EvictLeader(*store)))
            }
            Step::RemoveEvictLeader(Some(store)) => {
                one(PdCommand::RemoveScheduler(Scheduler::EvictLeader(*store)))
            }
            Step::RemoveEvictLeader(None) => one(PdCommand::RemoveEvictLeader),
            &Step::RemovePeer(region, store) => one(AddOperator::RemovePeer { region, store }),
            &Step::AddLearner(region, store) => one(AddOperator::AddLearner { region, store }),
            Step::ForgetRegion { region, from_storage: true, .. } => {
                one(PdCommand::DeleteRegionStorage(*region))
            }
            Step::ForgetRegion { region, from_storage: false, .. } => {
                one(PdCommand::DeleteRegionCache(*region))
            }
            Step::DeleteTiflashRule { table, .. } => one(PdCommand::Rules(RuleChange::Delete {
                group: "tiflash".to_owned(),
                id: format!("table-{table}-r"),
            })),

            Step::SetTiflashReplica { table, count, labels, .. } => {
                self.set_replicas(table, *count, labels)?
            }
            Step::RemoveTiflashReplicas { table, .. } => self.set_replicas(table, 0, &[])?,
            Step::DescribeStores(stores) => one(self.write_topology(stores)),
            Step::RepairOffline { store, failed, .. } => one(repair_command(*store, failed)),
            Step::FreeDisk(stores) | Step::EnlargeDisk(stores) => {
                stores.iter().copied().map(empty_disk).collect()
            }

            // The simulation gives each new store a new host, so no address has to be freed.
            Step::FreeAddress { .. }
            | Step::CheckNetwork { .. }
            | Step::SeeMemberCures(_)
            | Step::SeeStoreCures(_)
            | Step::CheckMount
            | Step::CopyData(_)
            | Step::CopyLostData(_)
            | Step::CheckPdData
            | Step::MayFail(_)
            | Step::RecoverAgain(_) => return Ok(Translation::Skipped(NotSimulated::Manual)),
            Step::RetainVolumes => return Ok(Translation::Skipped(NotSimulated::Kubernetes)),
            Step::DescribeMember(_) => return Ok(Translation::Skipped(NotSimulated::PdMachines)),
            // For `pd-recover`, a person has to find an ID that the old PD has not reached.
            Step::PauseWrites
            | Step::SplitRecovered(_)
            | Step::ByHand { .. }
            | Step::RecoverPd { .. }
            | Step::RebuildPd => {
                return Ok(Translation::Blocked(NotSimulated::Manual));
            }
        };
        Ok(Translation::Requests(requests))
    }

    /// Translates a task of TiUP or TiDB Operator. The simulation has only TiUP, but a process
    /// starts and stops alike under both.
    fn translate_task(&self, deployed: &DeployStep) -> Result<Translation, TranslationError> {
        let is_kubernetes = deployed.operator.is_some();
        let requests = match &deployed.task {
            DeployTask::Start(stores) => one(Command::StartStores(stores.clone())),
            DeployTask::Stop(stores) | DeployTask::StopTiflash(stores) => {
                one(Command::StopStores(stores.clone()))
            }
            DeployTask::Restart(stores) => {
                one(Command::Machine(MachineCommand::Restart(stores.clone())))
            }
            DeployTask::StartPd(_) => {
                [one(PdCommand::StartPd), vec![wait_until(Condition::PdHasLeader)]].concat()
            }
            DeployTask::Display | DeployTask::CheckTopology | DeployTask::FindLost => Vec::new(),
            DeployTask::StopLost(_) if is_kubernetes => {
                return Ok(Translation::Skipped(NotSimulated::Kubernetes));
            }
            DeployTask::Disable(_)
            | DeployTask::Enable(_)
            | DeployTask::StopOnHost(_)
            | DeployTask::StopLost(_) => {
                return Ok(Translation::Skipped(NotSimulated::Systemd));
            }
            DeployTask::ScaleOutPd => return Ok(Translation::Skipped(NotSimulated::PdMachines)),
            DeployTask::Remove { stores, .. } if stores.is_empty() => {
                return Ok(Translation::Skipped(NotSimulated::PdMachines));
            }

            DeployTask::Remove { .. } if is_kubernetes && !deployed.is_operator_v2() => {
                return Ok(Translation::Skipped(NotSimulated::Kubernetes));
            }
            DeployTask::Remove { .. }
            | DeployTask::RestartAll
            | DeployTask::Reload(..)
            | DeployTask::Upgrade(_)
            | DeployTask::ScaleOut(..)
                if is_kubernetes =>
            {
                return Ok(Translation::Blocked(NotSimulated::Kubernetes));
            }

            DeployTask::Remove { stores, .. } => {
                run_tiup(TiupAction::ScaleIn { force: true }.on(self.nodes(stores)?))
            }
            DeployTask::RestartAll => run_tiup(TiupAction::Restart.on(NodeSelector::All)),
            DeployTask::Reload(_, stores) => {
                run_tiup(TiupAction::Reload(Rolling::default()).on(self.nodes(stores)?))
            }
            DeployTask::Upgrade(release) => run_tiup(Command::upgrade(*release)),
            DeployTask::ScaleOut(..) => run_tiup(Command::File(FileCommand::Read(
                TOPOLOGY_FILE.to_owned(),
                FileReader::ScaleOut,
            ))),
        };
        Ok(Translation::Requests(requests))
    }

    /// Translates a wait: no request if there is nothing left to wait for.
    fn wait_requests(&self, wait: &StepWait) -> Requests {
        let conditions = match wait {
            StepWait::Up(stores)
            | StepWait::Majority(stores, _)
            | StepWait::Restarted(stores, _)
            | StepWait::Upgraded(stores, _) => vec![Condition::Running(stores.clone())],
            StepWait::Settled(store) => vec![Condition::Running(vec![*store])],
            // These only confirm the wait before them, which the simulation judges exactly.
            StepWait::Regions(_) | StepWait::CaughtUp(_) => Vec::new(),
            // These follow a command whose own requests wait for the nodes.
            StepWait::UpCount(_) | StepWait::Members(_) => Vec::new(),
            StepWait::Tombstone(store) | StepWait::Repaired(store) => {
                vec![Condition::StoreIs { store: *store, state: Some(StoreState::Tombstone) }]
            }
            // An operator removes the peer, so the peer is gone once no operator runs.
            StepWait::Removed(..) => {
                vec![Condition::Within(ClusterMeasure::Operators, Bound::AtMost(0))]
            }
            StepWait::AllRegions => vec![Condition::AllLed],
            // A partitioned table has an ID but no Region, and so is no table of the simulation.
            StepWait::NoLearners { tables, .. } => {
                let tables = tables.iter().filter_map(|id| (self.simulated_table_name)(*id));
                tables.map(Condition::NoLearners).collect()
            }
            StepWait::TiflashReady(table) => {
                let name = self.snapshot.sql_name(*table).unwrap_or_else(|| table.to_string());
                self.tables_named(&name)?.into_iter().map(Condition::Available).collect()
            }
            StepWait::NoRecovery => vec![Condition::PdHasLeader],
        };
        Ok(conditions.into_iter().map(wait_until).collect())
    }

    /// TiUP's nodes of these stores in the simulation.
    fn nodes(&self, stores: &[StoreId]) -> Result<NodeSelector, TranslationError> {
        let node =
            |id: &StoreId| (self.simulated_node)(*id).ok_or(TranslationError::UnknownStore(*id));
        Ok(NodeSelector::At(stores.iter().map(node).collect::<Result<_, _>>()?))
    }

    /// The command that writes the topology file for new stores, each on a host of its own.
    fn write_topology(&self, stores: &[NewStore]) -> Command {
        let mut nodes = Vec::new();
        for engine in [Engine::TiKv, Engine::TiFlash] {
            let default_address = StoreMeta::default_address(StoreId(1), engine);
            let (_host, port) = host_and_port(&default_address);
            for (store, number) in stores.iter().zip(1..).filter(|(new, _)| new.engine == engine) {
                let address = format!("{}{number}:{port}", self.host_prefix);
                let labels = store.simulated_labels(self.host_prefix);
                nodes.push(NewNode { engine, address, labels });
            }
        }
        let content = Box::new(FileContent::Topology(nodes));
        Command::File(FileCommand::Write(TOPOLOGY_FILE.to_owned(), content))
    }

    fn set_replicas(&self, name: &str, count: u64, labels: &[String]) -> Requests {
        // A count of 0 needs no labels, and the console reads only plain ones.
        let mut location_labels = if count > 0 { labels.to_vec() } else { Vec::new() };
        location_labels.retain(|label| is_plain_label(label));
        let set = |table| {
            let scope = TableScope::Table(table);
            let change = TiflashChange { scope, count, location_labels: location_labels.clone() };
            Request::Command(change.into())
        };
        Ok(self.tables_named(name)?.into_iter().map(set).collect())
    }

    /// The simulation's tables for the table that SQL calls `name`: one for each partition.
    fn tables_named(&self, name: &str) -> Result<Vec<String>, TranslationError> {
        // `sql_name` quotes a table's name, which for all tables of a large cluster would take
        // seconds. So first keep only the tables whose unquoted name occurs in `name`. A name with
        // a backtick is always kept, because quoting changes it.
        let may_match = |id: &TableId| {
            let unquoted = self.snapshot.database_and_name(*id);
            unquoted.is_some_and(|(_, unquoted)| unquoted.contains('`') || name.contains(unquoted))
        };
        let ids = self.snapshot.table_names.keys().copied().filter(may_match);
        let named = ids.filter(|id| self.snapshot.sql_name(*id).as_deref() == Some(name));
        let tables: Vec<String> = named.filter_map(self.simulated_table_name).collect();
        if tables.is_empty() {
            return Err(TranslationError::UnknownTable(name.to_owned()));
        }
        Ok(tables)
    }
}

impl NewStore {
    /// Its labels in a simulated cluster, in which new hosts begin with `host_prefix`.
    pub(crate) fn simulated_labels(&self, host_prefix: &str) -> Labels {
        plain_labels(self)
            .map(|(key, value)| (key.into_string(), value.as_str().replace(NEW_HOST, host_prefix)))
            .collect()
    }
}

fn one(command: impl Into<Command>) -> Vec<Request> {
    vec![Request::Command(command.into())]
}

/// A command of TiUP, and the wait for its end.
fn run_tiup(command: Command) -> Vec<Request> {
    vec![Request::Command(command), wait_until(Condition::TiupFinished)]
}

fn wait_until(condition: Condition) -> Request {
    Request::Wait(Wait::Until { condition, at_most_ms: DEFAULT_LIMIT_MS })
}

/// `unsafe remove-failed-stores`, with `--auto-detect` if it names no store.
fn recovery_command(stores: &[StoreId]) -> PdCommand {
    PdCommand::RemoveFailedStores {
        stores: stores.to_vec(),
        auto_detect: stores.is_empty(),
        timeout_s: None,
        options: Default::default(),
    }
}

/// `tikv-ctl unsafe-recover remove-fail-stores` for all Regions of a store.
fn repair_command(store: StoreId, failed: &[StoreId]) -> Command {
    Command::Machine(MachineCommand::RemoveFailStores(RemoveFailStores {
        store,
        failed: failed.to_vec(),
        regions: Vec::new(),
        promote_learner: false,
    }))
}

/// The command that deletes the other files on a store's disk.
fn empty_disk(store: StoreId) -> Request {
    Request::Command(Command::Machine(MachineCommand::FillDisk { store, percent: 0 }))
}
