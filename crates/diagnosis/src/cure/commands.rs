//! The steps that cures and recoveries consist of. Each has a command line that is ready to copy,
//! and a *note* that says what it is for. A *wait* is a step whose command is repeated
//! until it gives a certain answer.

use std::collections::{BTreeMap, BTreeSet};

use ::commands::Request;
use ::commands::words::List;
use cluster_snapshot::{Placeholder, Snapshot};
use sim::region::Region;
use sim::release::{PdCommands, ShowWords};
use sim::sorted::{SortedMap, StableSort};
use sim::store::{Engine, StoreStatus};
use sim::tiup::TiupRole;
use sim::{RegionId, Release, StoreId, TableId};
use text::{Lang, text};

use crate::cure::checks::StepCheck;
use crate::cure::command_text::{CommandText, format_command};
use crate::cure::cost::{EmptiedData, FailureRisk, emptied_data};
use crate::cure::deploy::{DeployStep, DeployTask, is_kubernetes};
use crate::cure::gate::Gate;
use crate::cure::note::{NoteValue, StepNote, note};
use crate::cure::settings::SchedulingSetting;
use crate::cure::traits::StepProgram;
use crate::cure::waits::{Deadline, ExpectedAnswer, StepWait};
use crate::cure::{new_stores, region_list, shell};

/// How PD is rebuilt, from a surviving member or from none.
const PD_RECOVER_GUIDE: &str = "https://docs.pingcap.com/tidb/stable/pd-recover";

/// One step for the operator. One that cannot be undone holds its [`Gate`]. A field `api` is the
/// URL of PD's API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlannedCommand {
    /// A step of TiUP or of TiDB Operator.
    Deploy(DeployStep),
    /// Keeps an Offline store in the cluster.
    CancelDelete {
        store: StoreId,
        /// Whether pd-ctl has `store cancel-delete`, as it does from 6.1.
        has_command: bool,
        /// Whether TiDB Operator would delete the store again.
        is_kubernetes: bool,
        api: CommandText,
    },
    /// Takes a dead store offline.
    DeleteStore(StoreId, Gate),
    /// Takes a dead store offline for good. PD marks it as physically destroyed.
    DestroyStore { store: StoreId, api: CommandText, gate: Gate },
    /// The request of `DestroyStore`, as an optional step: it lets a new store take the address.
    FreeAddress { store: StoreId, api: CommandText, gate: Gate },
    /// Warns that TiDB Operator v2 deletes the volumes of a Tombstone, and says how to keep them.
    RetainVolumes,
    /// Erases the records of the Tombstones.
    RemoveTombstones(Gate),
    /// Shows the operators that run. PD does not cancel them when a recovery begins (pd#10908).
    ShowOperators,
    /// Says why the recovery that follows may fail.
    MayFail(FailureRisk),
    /// Says how to go on after a failed recovery: with an upgrade first, if a bug was the cause.
    RecoverAgain(Option<Release>),
    /// Gives up these stores, all at once. Tombstones among them are accepted.
    RemoveFailedStores(Vec<StoreId>, Gate, EmptiedData),
    /// Gives up the stores that PD has no record of, which no command can name.
    AutoDetect(Gate, EmptiedData),
    /// Waits until PD says, in these words, that the recovery has finished.
    AwaitRecovery(ShowWords),
    /// Ends a recovery, which only the present leader of PD knows of.
    ResignLeader,
    /// Writes the topology file of new stores.
    DescribeStores(Vec<NewStore>),
    /// Writes the topology file of the new member of PD with this number.
    DescribeMember(usize),
    /// Deletes a member of PD, by its ID in etcd.
    DeleteMember(u64, Gate),
    /// Points to the cures for these members of PD, which are down on other hosts than the stores.
    SeeMemberCures(Vec<String>),
    /// Points to the cures for these stores, at whose machines TiUP's scale-out would fail.
    SeeStoreCures(Vec<StoreId>),
    /// Checks that PD has not merely started on another directory.
    CheckPdData,
    /// Gives an empty PD the cluster ID that the stores hold.
    RecoverPd { cluster_id: u64, url: CommandText, gate: Gate },
    /// Points to the guide for a PD of which most members have lost their data.
    RebuildPd,
    /// Lets a stopped store forget these failed ones, as releases before 6.1 recover.
    RepairOffline {
        /// The store whose data is changed.
        store: StoreId,
        failed: Vec<StoreId>,
        /// Whether tikv-ctl has `--data-dir`, as it does from 5.1.
        has_data_dir: bool,
        data_dir: CommandText,
        /// The store's address. Stores on different machines often have the same directory.
        address: CommandText,
        gate: Gate,
    },
    /// Asks a store whether it has a Region, by this command.
    FindRegion(CommandText),
    /// Deletes the placement rule for the TiFlash replicas of a table.
    DeleteTiflashRule { table: TableId, api: CommandText },
    /// Removes a Region's peer on a store.
    RemovePeer(RegionId, StoreId),
    /// Adds a learner to a Region.
    AddLearner(RegionId, StoreId),
    /// Deletes a Region from PD.
    ForgetRegion {
        region: RegionId,
        /// Whether it is deleted from PD's storage too, as it can be from 7.3.
        from_storage: bool,
        api: CommandText,
    },
    /// Shows the versions of obsolete Regions, before they are deleted.
    ShowObsolete(Vec<Region>),
    /// Splits the recovered Regions until they have the versions of these obsolete ones.
    SplitRecovered(Vec<Region>),
    /// Copies the data of stopped stores, which may be the last copy of some Regions.
    CopyData(Vec<StoreId>),
    /// The same for lost stores, as far as their machines still answer.
    CopyLostData(Vec<StoreId>),
    /// Restores the default of a setting of PD.
    SetConfig(SchedulingSetting),
    /// Keeps all leaders off a store.
    EvictLeader(StoreId),
    /// Ends the eviction of leaders from a store, or from all.
    RemoveEvictLeader(Option<StoreId>),
    /// Asks for so many TiFlash replicas of a table.
    SetTiflashReplica {
        /// The table, as SQL takes its name.
        table: String,
        count: u64,
        /// How many it had.
        before: u64,
        /// Its `LOCATION LABELS`. A statement without them removes them.
        labels: Vec<String>,
        /// Whether the lower count may remove a replica that works.
        drops_working: bool,
    },
    /// Asks for none, so that PD removes each learner of the table.
    RemoveTiflashReplicas {
        table: String,
        /// Whether one of its replicas may work.
        drops_working: bool,
    },
    /// Compares the table's rows with its indexes.
    CheckTable(String),
    /// Waits for a condition.
    Await(StepWait),
    /// Ends the cure unless a condition holds.
    Check(StepCheck),
    /// Saves the output of a command, for another diagnosis.
    SaveOutput(String),
    /// Checks that a store that cannot start has its own data directory.
    CheckMount,
    /// Frees disk space. No command of the cluster does that.
    FreeDisk(Vec<StoreId>),
    /// Enlarges disks that the stores' own data fills, so that no other files could be deleted.
    EnlargeDisk(Vec<StoreId>),
    /// Repairs the network to these stores.
    CheckNetwork {
        stores: Vec<StoreId>,
        /// The command that connects to them.
        command: String,
        /// From which machines to connect.
        note: StepNote,
    },
    /// Stops the application's writes for a while.
    PauseWrites,
    /// A step that only the operator can carry out, or judge the result of.
    ByHand {
        note: StepNote,
        /// Empty if it has no command.
        command: String,
    },
}

/// Why the TiFlash replicas of a table are removed and built again.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ResetReason {
    /// The files show that none of them works.
    Broken,
    /// The recovery before the reset may break them.
    Precaution,
}

/// A store to add to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewStore {
    pub engine: Engine,
    /// The labels that it needs.
    pub labels: SortedMap<String, CommandText>,
}

/// Where a step is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepTool {
    Shell,
    Sql,
    /// Nowhere: it is done to a machine or an application.
    Manual,
}

impl StepTool {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            StepTool::Shell => "shell",
            StepTool::Sql => "sql",
            StepTool::Manual => "manual",
        }
    }
}

impl PlannedCommand {
    /// The steps that start stores and wait until they are Up. Offline stores never show as Up, so
    /// they are not waited for.
    pub(crate) fn start_stores(snapshot: &Snapshot, stores: &[StoreId]) -> Vec<PlannedCommand> {
        let is_offline = |id: &StoreId| {
            snapshot.stores.get(id).is_some_and(|store| store.status == Some(StoreStatus::Offline))
        };
        let up: Vec<StoreId> = stores.iter().copied().filter(|id| !is_offline(id)).collect();
        let mut steps = vec![DeployTask::Start(stores.to_vec()).into_step(snapshot)];
        if !up.is_empty() {
            steps.push(StepWait::Up(up).into());
        }
        steps
    }

    /// A step without a command, which `note` describes.
    pub(crate) fn by_hand(note: StepNote) -> PlannedCommand {
        PlannedCommand::ByHand { note, command: String::new() }
    }

    /// The step's task, if the deployment tool carries the step out.
    pub fn task(&self) -> Option<&DeployTask> {
        if let PlannedCommand::Deploy(deployed) = self { Some(&deployed.task) } else { None }
    }

    /// Keeps an Offline store, with the command that the cluster's release has.
    pub(crate) fn cancel_delete(snapshot: &Snapshot, store: StoreId) -> PlannedCommand {
        PlannedCommand::CancelDelete {
            store,
            has_command: pd_supports(snapshot, PdCommands::CancelDelete),
            is_kubernetes: is_kubernetes(snapshot),
            api: shell::pd_api(snapshot),
        }
    }

    /// Deletes a Region from PD, as far as the cluster's release can.
    pub fn forget_region(snapshot: &Snapshot, region: RegionId) -> PlannedCommand {
        let from_storage = pd_supports(snapshot, PdCommands::DeleteStoredRegion);
        PlannedCommand::ForgetRegion { region, from_storage, api: shell::pd_api(snapshot) }
    }

    pub fn delete_tiflash_rule(snapshot: &Snapshot, table: TableId) -> PlannedCommand {
        PlannedCommand::DeleteTiflashRule { table, api: shell::pd_api(snapshot) }
    }

    /// The table of which the step may remove a working TiFlash replica.
    pub(crate) fn dropped_tiflash_table(&self) -> Option<&str> {
        let (Self::RemoveTiflashReplicas { table, drops_working: true }
        | Self::SetTiflashReplica { table, drops_working: true, .. }) = self
        else {
            return None;
        };
        Some(table)
    }

    fn is_same_kind(&self, other: &PlannedCommand) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }

    /// Whether one pass of this step's gate also covers the `next` step.
    pub(crate) fn shares_gate(&self, next: &PlannedCommand) -> bool {
        self.gate().is_some() && self.gate() == next.gate() && self.is_same_kind(next)
    }

    /// The steps that add stores and wait until they are Up; none if there are no stores.
    pub(crate) fn scale_out(snapshot: &Snapshot, stores: Vec<NewStore>) -> Vec<PlannedCommand> {
        PlannedCommand::scale_out_while_stopped(snapshot, stores, 0)
    }

    /// Like `scale_out`, but the wait leaves out `stopped` stores: the number of Up stores that the
    /// cure has stopped by then.
    pub(crate) fn scale_out_while_stopped(
        snapshot: &Snapshot,
        mut stores: Vec<NewStore>,
        stopped: usize,
    ) -> Vec<PlannedCommand> {
        if stores.is_empty() {
            return Vec::new();
        }
        new_stores::label_new_hosts(snapshot, &mut stores);
        let up =
            snapshot.stores.values().filter(|store| store.status == Some(StoreStatus::Up)).count();
        let wait = StepWait::UpCount(up.saturating_sub(stopped) + stores.len()).into();

        // TiUP adds the stores of all engines from one topology file, so any engine will do here.
        if !is_kubernetes(snapshot) {
            let add = DeployTask::ScaleOut(stores[0].engine, stores.len()).into_step(snapshot);
            return vec![PlannedCommand::DescribeStores(stores), add, wait];
        }

        // TiDB Operator scales each engine by itself.
        let mut steps = Vec::new();
        for engine in [Engine::TiKv, Engine::TiFlash] {
            let count = stores.iter().filter(|store| store.engine == engine).count();
            if count > 0 {
                steps.push(DeployTask::ScaleOut(engine, count).into_step(snapshot));
            }
        }
        steps.push(wait);
        steps
    }

    /// The steps that remove all TiFlash learners of these tables, and ask for new ones: as many as
    /// before, but at most `store_count`. All tables wait for their learners to go at the same
    /// time.
    pub(crate) fn reset_tiflash(
        snapshot: &Snapshot,
        tables: &[NamedTable],
        store_count: u64,
        reason: ResetReason,
    ) -> Vec<PlannedCommand> {
        // Without a TiFlash store, the replicas can only be removed.
        if store_count == 0 {
            return tables.iter().map(|table| table.set_tiflash_step(snapshot, 0)).collect();
        }
        let remove = |table: &NamedTable| PlannedCommand::RemoveTiflashReplicas {
            table: table.name.clone(),
            // The statement also acts on the other partitions, whose replicas may work.
            drops_working: reason == ResetReason::Precaution || table.ids.len() > 1,
        };
        let mut steps: Vec<PlannedCommand> = tables.iter().map(remove).collect();
        if !tables.is_empty() {
            let ids = tables.iter().flat_map(|table| &table.ids).copied().collect();
            steps.push(StepWait::no_learners(snapshot, ids).into());
            steps.extend(tables.iter().map(|table| table.set_tiflash_step(snapshot, store_count)));
        }
        steps
    }

    /// The steps that remove `peers`, which must be grouped by Region. PD refuses a second operator
    /// for a Region while the first one runs, so each round removes one peer of each Region.
    pub(crate) fn remove_peers(
        snapshot: &Snapshot,
        peers: impl IntoIterator<Item = (RegionId, StoreId)>,
    ) -> Vec<PlannedCommand> {
        let peers: Vec<_> = peers.into_iter().collect();
        let regions: BTreeMap<_, _> =
            snapshot.regions.iter().map(|region| (region.id, region)).collect();

        // Each queue holds the peers that are still to be removed from one Region.
        let mut queues: Vec<_> =
            peers.chunk_by(|(region, _), (next_region, _)| region == next_region).collect();
        let mut steps = Vec::new();
        while !queues.is_empty() {
            for queue in &queues {
                let (region, store) = queue[0];
                steps.push(PlannedCommand::RemovePeer(region, store));
            }

            // In each Region with more peers to remove, wait until this round's peer is gone, and
            // take it off the queue. The other Regions are done.
            queues.retain(|queue| queue.len() > 1);
            for queue in &mut queues {
                let (region, store) = queue[0];
                if let Some(peer) = regions.get(&region).and_then(|region| region.peer_on(store)) {
                    steps.push(StepWait::Removed(region, peer.id).into());
                }
                *queue = &queue[1..];
            }
        }
        steps
    }

    /// Whether the step is a task for TiDB Operator, which no command carries out.
    pub fn is_for_tidb_operator(&self) -> bool {
        matches!(self, PlannedCommand::Deploy(DeployStep { operator: Some(_), .. }))
    }

    /// The condition that the step waits for: its own, or the result of a task of TiDB Operator.
    fn wait(&self) -> Option<&StepWait> {
        if let PlannedCommand::Await(wait) = self {
            return Some(wait);
        }
        let PlannedCommand::Deploy(deployed) = self else { return None };
        deployed.operator.as_ref()?.result.as_ref()
    }

    /// Whether the step's command is repeated until it gives a certain answer.
    pub(crate) fn is_wait(&self) -> bool {
        self.until().is_some()
    }

    /// The answer that ends the step, if it is a wait.
    pub fn until(&self) -> Option<ExpectedAnswer> {
        if let PlannedCommand::AwaitRecovery(words) = self {
            return Some(ExpectedAnswer::Says(words.finished()));
        }
        self.wait().map(StepWait::until)
    }

    /// How long the step may take and what to do then, if it is a wait.
    pub fn deadline(&self) -> Option<Deadline> {
        if let PlannedCommand::AwaitRecovery(_) = self {
            return Some(Deadline::RECOVERY);
        }
        self.wait().map(StepWait::deadline)
    }

    /// The page of the documentation that the step's note names.
    pub fn link(&self) -> Option<&str> {
        if let PlannedCommand::Deploy(deployed) = self {
            return deployed.link();
        }
        let is_of_pd = matches!(self, PlannedCommand::RecoverPd { .. } | PlannedCommand::RebuildPd);
        is_of_pd.then_some(PD_RECOVER_GUIDE)
    }

    /// The wait for a recovery to finish. Scripts compare the answer, whose capitalization depends
    /// on the release.
    pub(crate) fn await_recovery(snapshot: &Snapshot) -> PlannedCommand {
        let release = snapshot.release().unwrap_or_else(Release::latest);
        PlannedCommand::AwaitRecovery(release.behaviors().show_words)
    }

    /// Where the step's command is typed.
    pub fn tool(&self) -> StepTool {
        match self.traits().program {
            StepProgram::Manual => StepTool::Manual,
            StepProgram::Sql => StepTool::Sql,
            StepProgram::PdCtl
            | StepProgram::PdCtlWithJq
            | StepProgram::PdRecover
            | StepProgram::TikvCtl
            | StepProgram::Tiup
            | StepProgram::Curl
            | StepProgram::Ssh
            | StepProgram::Shell => StepTool::Shell,
        }
    }

    /// The command line; empty for a manual step.
    pub fn command(&self) -> String {
        self.command_text().into_string()
    }

    /// The command line, with the placeholders that keep a script from running it.
    pub fn command_text(&self) -> CommandText {
        match self {
            Self::Deploy(DeployStep { command, .. }) | Self::FindRegion(command) => command.clone(),
            // No script runs these.
            Self::SaveOutput(command)
            | Self::ByHand { command, .. }
            | Self::CheckNetwork { command, .. } => command.as_str().into(),
            Self::CancelDelete { store, has_command: true, .. } => {
                format_command!("pd-ctl store cancel-delete {store}")
            }
            Self::CancelDelete { store, has_command: false, api, .. } => {
                format_command!("curl -X POST '{api}/store/{store}/state?state=Up'", api)
            }
            Self::DeleteStore(store, _) => format_command!("pd-ctl store delete {store}"),
            // pd-ctl has no command for it. PD: `server/api/store.go:DeleteStore`.
            Self::DestroyStore { store, api, .. } | Self::FreeAddress { store, api, .. } => {
                format_command!("curl -X DELETE '{api}/store/{store}?force=true'", api)
            }
            Self::RemoveTombstones(_) => "pd-ctl store remove-tombstone".into(),
            Self::ShowOperators => "pd-ctl operator show".into(),
            Self::RemoveFailedStores(stores, ..) => {
                let stores = List(stores);
                format_command!("pd-ctl unsafe remove-failed-stores {stores}")
            }
            Self::AutoDetect(..) => "pd-ctl unsafe remove-failed-stores --auto-detect".into(),
            Self::AwaitRecovery(_) => "pd-ctl unsafe remove-failed-stores show".into(),
            Self::ResignLeader => "pd-ctl member leader resign".into(),
            Self::DescribeStores(stores) => write_topology(stores),
            Self::DescribeMember(number) => {
                let host = CommandText::from(Placeholder::NewPdHost(*number));
                format_command!("echo 'pd_servers: [{{host: {host}}}]' > scale-out.yml", host)
            }
            Self::DeleteMember(id, _) => format_command!("pd-ctl member delete id {id}"),
            Self::RecoverPd { cluster_id, url, .. } => {
                let alloc_id = CommandText::from(Placeholder::AllocId);
                let ids =
                    format_command!("--cluster-id {cluster_id} --alloc-id {alloc_id}", alloc_id);
                format_command!("pd-recover --endpoints {url} {ids}", url, ids)
            }
            Self::RepairOffline { failed, has_data_dir, data_dir, address, .. } => {
                // Older releases take the RocksDB directory inside the data directory.
                let (flag, subdirectory) =
                    if *has_data_dir { ("--data-dir", "") } else { ("--db", "/db") };
                let failed = List(failed);
                format_command!(
                    "tikv-ctl {flag} {data_dir}{subdirectory} unsafe-recover \
                     remove-fail-stores -s {failed} --all-regions # {address}",
                    data_dir,
                    address
                )
            }
            Self::DeleteTiflashRule { table, api } => {
                format_command!("curl -X DELETE {api}/config/rule/tiflash/table-{table}-r", api)
            }
            Self::RemovePeer(region, store) => {
                format_command!("pd-ctl operator add remove-peer {region} {store}")
            }
            Self::AddLearner(region, store) => {
                format_command!("pd-ctl operator add add-learner {region} {store}")
            }
            Self::ForgetRegion { region, from_storage, api } => {
                let place = if *from_storage { "storage" } else { "cache" };
                format_command!("curl -X DELETE {api}/admin/{place}/region/{region}", api)
            }
            Self::SetConfig(setting) => {
                Request::Command(setting.command().into()).to_string().into()
            }
            Self::EvictLeader(store) => {
                format_command!("pd-ctl scheduler add evict-leader-scheduler {store}")
            }
            Self::RemoveEvictLeader(store) => {
                let store = store.map(|store| format!("-{store}")).unwrap_or_default();
                format_command!("pd-ctl scheduler remove evict-leader-scheduler{store}")
            }
            Self::SetTiflashReplica { table, count, labels, .. } => {
                let table = CommandText::from_files(table);
                let labels = location_labels_clause(labels);
                format_command!(
                    "ALTER TABLE {table} SET TIFLASH REPLICA {count}{labels};",
                    table,
                    labels
                )
            }
            Self::RemoveTiflashReplicas { table, .. } => {
                let table = CommandText::from_files(table);
                format_command!("ALTER TABLE {table} SET TIFLASH REPLICA 0;", table)
            }
            Self::CheckTable(table) => {
                let table = CommandText::from_files(table);
                format_command!("ADMIN CHECK TABLE {table};", table)
            }
            Self::ShowObsolete(regions) => region_list::show_command(regions).into(),
            Self::SplitRecovered(obsolete) => region_list::list_older_command(obsolete).into(),
            Self::Await(wait) => wait.query().into(),
            Self::Check(check) => check.query(),
            Self::FreeDisk(_)
            | Self::EnlargeDisk(_)
            | Self::CopyData(_)
            | Self::CopyLostData(_)
            | Self::RetainVolumes
            | Self::SeeMemberCures(_)
            | Self::SeeStoreCures(_)
            | Self::CheckMount
            | Self::PauseWrites
            | Self::MayFail(_)
            | Self::RecoverAgain(_)
            | Self::CheckPdData
            | Self::RebuildPd => CommandText::default(),
        }
    }

    /// The step's purpose. For a wait, also the answer that ends it, and what to do without one.
    pub fn instruction(&self, lang: Lang) -> String {
        let note = self.note(lang);
        let (Some(until), Some(deadline)) = (self.until(), self.deadline()) else { return note };
        text!(lang, "step-and-until", note, until = until.text(lang), late = deadline.text(lang))
    }

    /// The step's purpose, translated.
    pub fn note(&self, lang: Lang) -> String {
        let text = self.untranslated_note().text(lang);
        match emptied_data(self) {
            Some(emptied) => emptied.text_after(&text, lang),
            None => text,
        }
    }

    /// Whether the `next` step stands under this one's number, note and gate.
    pub(crate) fn shares_number(&self, next: &PlannedCommand) -> bool {
        if self.gate().is_some() || next.gate().is_some() {
            return self.shares_gate(next);
        }
        self.is_same_kind(next) && self.untranslated_note() == next.untranslated_note()
    }

    fn untranslated_note(&self) -> StepNote {
        let key = match self {
            Self::Deploy(deployed) => return deployed.note(),
            Self::CancelDelete { store, is_kubernetes: true, .. } => {
                return note!("step-keep-pod", store);
            }
            Self::CancelDelete { .. } => "step-cancel-delete",
            Self::DeleteStore(..) => "step-delete",
            Self::DestroyStore { .. } => "step-destroy",
            Self::FreeAddress { .. } => "step-free-address",
            Self::RetainVolumes => "step-retain-volumes",
            Self::RemoveTombstones(_) => "step-erase-tombstones",
            Self::ShowOperators => "step-show-operators",
            Self::MayFail(risk) => return risk.note(),
            Self::RecoverAgain(Some(release)) => {
                return note!("step-upgrade-and-recover", release = release.last_patch());
            }
            Self::RecoverAgain(None) => "step-recover-again",
            Self::RemoveFailedStores(..) => "step-remove-failed-stores",
            Self::AutoDetect(..) => "step-auto-detect",
            Self::AwaitRecovery(_) => "step-show",
            Self::ResignLeader => "step-resign",
            Self::DescribeStores(stores) if stores.iter().any(|new| !new.labels.is_empty()) => {
                "step-topology-labels"
            }
            Self::DescribeStores(_) => "step-topology",
            Self::DescribeMember(_) => "step-pd-topology",
            Self::DeleteMember(..) => "step-delete-member",
            Self::CheckPdData => "step-check-pd-data",
            Self::RecoverPd { .. } => {
                return note!("step-recover-pd", link = PD_RECOVER_GUIDE);
            }
            Self::RebuildPd => return note!("step-rebuild-pd", link = PD_RECOVER_GUIDE),
            Self::RepairOffline { .. } => "step-repair-offline",
            Self::FindRegion(_) => "step-find-region",
            Self::DeleteTiflashRule { .. } => "step-delete-rule",
            Self::RemovePeer(..) => "step-remove-peer",
            Self::AddLearner(..) => "step-add-learner",
            Self::ForgetRegion { from_storage: true, .. } => "step-forget",
            Self::ForgetRegion { from_storage: false, .. } => "step-forget-cached",
            Self::SetConfig(SchedulingSetting::Halt | SchedulingSetting::ReplicaLimit) => {
                "step-unblock"
            }
            Self::SetConfig(_) => "step-setting",
            Self::EvictLeader(_) => "step-evict",
            Self::RemoveEvictLeader(_) => "step-remove-evict",
            Self::SetTiflashReplica { count, before, drops_working: true, .. } => {
                return note!("step-fewer-working-tiflash", before, count);
            }
            Self::SetTiflashReplica { count, before, .. } if count < before => {
                return note!("step-fewer-tiflash-replicas", before, count);
            }
            Self::SetTiflashReplica { .. } => "step-set-tiflash-replica",
            Self::RemoveTiflashReplicas { drops_working: true, .. } => {
                "step-remove-working-tiflash"
            }
            Self::RemoveTiflashReplicas { .. } => "step-remove-tiflash-replicas",
            Self::CheckTable(_) => "step-check-table",
            Self::Await(wait) => wait.note_key(),
            Self::Check(check) => return check.note(),
            Self::SaveOutput(_) => "step-save",
            Self::CheckMount => "step-check-mount",
            Self::FreeDisk(stores) => {
                return note!("step-free-disk", stores = NoteValue::short_list(stores));
            }
            Self::EnlargeDisk(stores) => {
                return note!("step-enlarge-disk", stores = NoteValue::short_list(stores));
            }
            Self::SeeMemberCures(members) => {
                return note!("step-see-member-cures", members = NoteValue::short_list(members));
            }
            Self::SeeStoreCures(stores) => {
                return note!("step-see-store-cures", stores = NoteValue::short_list(stores));
            }
            Self::CopyData(stores) => {
                return note!("step-copy-data", stores = NoteValue::short_list(stores));
            }
            Self::CopyLostData(stores) => {
                return note!("step-copy-lost-data", stores = NoteValue::short_list(stores));
            }
            Self::ShowObsolete(_) => "step-show-obsolete",
            Self::SplitRecovered(_) => "step-split-recovered",
            Self::PauseWrites => "step-pause-writes",
            Self::ByHand { note, .. } | Self::CheckNetwork { note, .. } => return note.clone(),
        };
        StepNote::new(key)
    }
}

impl From<StepWait> for PlannedCommand {
    fn from(wait: StepWait) -> PlannedCommand {
        PlannedCommand::Await(wait)
    }
}

impl From<StepCheck> for PlannedCommand {
    fn from(check: StepCheck) -> PlannedCommand {
        PlannedCommand::Check(check)
    }
}

/// Whether the cluster's PD has these commands. Without a version it is taken for a recent release,
/// and with a version that is too old to be known, for the oldest.
pub(crate) fn pd_supports(snapshot: &Snapshot, commands: PdCommands) -> bool {
    let oldest = || snapshot.version().map(|_| Release::V5_0_0Rc);
    let release = snapshot.release().or_else(oldest);
    release.is_none_or(|release| release.behaviors().pd_commands >= commands)
}

/// The clause that keeps a table's `LOCATION LABELS`. A label that would need escapes, which depend
/// on the SQL mode, becomes a placeholder.
fn location_labels_clause(labels: &[String]) -> CommandText {
    if labels.is_empty() {
        return CommandText::default();
    }
    let quoted = |label: &String| {
        // U+FFFD stands for bytes that could not be decoded, so the real label is unknown.
        let is_odd = label.contains(|c: char| c.is_control() || "\"\\\u{fffd}".contains(c));
        let label: CommandText =
            if is_odd { Placeholder::LabelKey.into() } else { label.as_str().into() };
        format_command!("\"{label}\"", label)
    };
    let labels = CommandText::join(labels.iter().map(quoted), ", ");
    format_command!(" LOCATION LABELS {labels}", labels)
}

/// A label from the files, or a placeholder if it has characters that PD allows in none.
fn plain_label_or(label: CommandText, placeholder: Placeholder) -> CommandText {
    if sim::store::is_plain_label(label.as_str()) { label } else { placeholder.into() }
}

/// The labels of a new store. They come from the files, so odd ones become placeholders.
pub(super) fn plain_labels(store: &NewStore) -> impl Iterator<Item = (CommandText, CommandText)> {
    store.labels.iter().map(|(key, value)| {
        let key = plain_label_or(key.as_str().into(), Placeholder::LabelKey);
        (key, plain_label_or(value.clone(), Placeholder::LabelValue))
    })
}

/// The command that writes a topology for TiUP on one line, with a placeholder for each host.
fn write_topology(stores: &[NewStore]) -> CommandText {
    let mut nodes_by_role: SortedMap<TiupRole, Vec<CommandText>> = SortedMap::new();
    for (store, number) in stores.iter().zip(1..) {
        let host = CommandText::from(Placeholder::NewHost(number));
        let labels = labels_setting(store);
        let node = format_command!("{{host: {host}{labels}}}", host, labels);
        nodes_by_role.entry(TiupRole::from_engine(store.engine)).or_default().push(node);
    }

    let section = |(role, nodes): (TiupRole, Vec<CommandText>)| {
        let role = role.name();
        let nodes = CommandText::join(nodes, ", ");
        format_command!("{role}_servers: [{nodes}]", nodes)
    };
    let sections = CommandText::join(nodes_by_role.into_iter().map(section), ", ");
    format_command!("echo '{{{sections}}}' > scale-out.yml", sections)
}

/// The part of a node's entry in a TiUP topology that sets its labels, such as
/// `, config: {server.labels: {zone: "z1"}}`. Empty if the store needs no labels.
fn labels_setting(store: &NewStore) -> CommandText {
    if store.labels.is_empty() {
        return CommandText::default();
    }
    let labels =
        plain_labels(store).map(|(key, value)| format_command!("{key}: \"{value}\"", key, value));
    let labels = CommandText::join(labels, ", ");
    // TiFlash's labels belong in the configuration of its Raft proxy.
    let section = if store.engine == Engine::TiKv { "config" } else { "learner_config" };
    format_command!(", {section}: {{server.labels: {{{labels}}}}}", labels)
}

/// A table that SQL can name, with the IDs of its partitions.
pub(crate) struct NamedTable {
    pub(crate) name: String,
    pub(crate) ids: Vec<TableId>,
}

impl NamedTable {
    /// The tables with these IDs, each once, in the order of their IDs. Those without a known name
    /// are left out.
    pub(crate) fn from_ids(
        snapshot: &Snapshot,
        ids: impl Iterator<Item = TableId>,
    ) -> Vec<NamedTable> {
        let mut by_name: BTreeMap<String, BTreeSet<TableId>> = BTreeMap::new();
        for (name, id) in ids.filter_map(|id| Some((snapshot.sql_name(id)?, id))) {
            by_name.entry(name).or_default().insert(id);
        }

        // A statement acts on every partition, also on those that were not asked for.
        for id in snapshot.partitions.keys() {
            if let Some(ids) = snapshot.sql_name(*id).and_then(|name| by_name.get_mut(&name)) {
                ids.insert(*id);
            }
        }

        let table = |(name, ids): (String, BTreeSet<TableId>)| NamedTable {
            name,
            ids: ids.into_iter().collect(),
        };
        let mut tables: Vec<NamedTable> = by_name.into_iter().map(table).collect();
        tables.stable_sort_by_key(|table| table.ids[0]);
        tables
    }

    /// How many TiFlash replicas it asks for.
    pub(crate) fn tiflash_replicas(&self, snapshot: &Snapshot) -> Option<u64> {
        self.ids.iter().filter_map(|id| snapshot.tiflash_replicas.get(id)).copied().max()
    }

    /// The step that asks for as many TiFlash replicas as before, but at most `store_count`.
    pub(crate) fn set_tiflash_step(&self, snapshot: &Snapshot, store_count: u64) -> PlannedCommand {
        let before = self.tiflash_replicas(snapshot).unwrap_or(0);
        let labels = self.ids.iter().find_map(|id| snapshot.tiflash_labels.get(id));
        // A store that is being scaled in does not count for `store_count`, but still serves.
        let serving = snapshot.reporting_stores(Engine::TiFlash).len() as u64;
        PlannedCommand::SetTiflashReplica {
            drops_working: store_count < before.min(serving),
            table: self.name.clone(),
            count: before.min(store_count),
            before,
            labels: labels.cloned().unwrap_or_default(),
        }
    }
}
