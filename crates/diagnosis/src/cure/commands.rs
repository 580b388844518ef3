//! The commands that cures and recoveries consist of, ready to copy.

use std::collections::{BTreeMap, BTreeSet};

use crate::words::list;
use sim::release::ShowWords;
use sim::store::{Engine, StoreStatus};
use sim::tiup::Role;
use sim::{RegionId, Release, StoreId, TableId};
use text::{Lang, text};

use crate::cure::shell;
use crate::cure::waits::{Until, Wait};
use crate::releases::LATEST;
use cluster_files::Snapshot;

/// One step for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlannedCommand {
    /// Starts the stores again that the plan assumes to come back.
    StartStores {
        /// Their ids.
        stores: Vec<StoreId>,
        /// What starts them.
        command: String,
    },
    /// Restarts these nodes of TiUP at once.
    RestartTikv(String),
    /// Restarts them one by one, each after its leaders have moved.
    ReloadTikv(String),
    /// Restarts these TiFlash nodes one by one.
    ReloadTiflash(String),
    /// Upgrades the cluster.
    Upgrade(Release),
    /// Keeps an Offline store in the cluster.
    CancelDelete {
        /// The store.
        store: StoreId,
        /// Whether pd-ctl has `store cancel-delete`, as it does from 6.1.
        has_command: bool,
    },
    /// Takes a dead store offline.
    Delete(StoreId),
    /// Erases the records of the Tombstones.
    RemoveTombstones,
    /// Shows the operators that run. PD does not cancel them when a recovery begins (pd#10908).
    ShowOperators,
    /// Gives up these stores, all at once. Tombstones among them are accepted.
    RemoveFailedStores(Vec<StoreId>),
    /// Gives up the stores that PD has no record of, which no command can name.
    AutoDetect,
    /// Waits until PD says, in these words, that the recovery has finished.
    Show(ShowWords),
    /// Ends a recovery, which only the present leader of PD knows of.
    ResignLeader,
    /// Writes the topology file of new stores.
    DescribeStores(Vec<NewStore>),
    /// Adds the stores of that file.
    ScaleOut,
    /// Removes a member of a Region.
    RemovePeer(RegionId, StoreId),
    /// Adds a learner to a Region.
    AddLearner(RegionId, StoreId),
    /// Deletes a Region from PD.
    Forget {
        /// The Region.
        region: RegionId,
        /// Whether it is deleted from PD's storage too, as it can be from 7.3.
        from_storage: bool,
    },
    /// Changes a setting of PD.
    Set(&'static str, String),
    /// Ends the eviction of leaders from a store, or from all.
    RemoveEvictLeader(Option<StoreId>),
    /// Asks for so many TiFlash replicas of a table.
    SetTiflashReplica {
        /// The table, as SQL takes its name.
        table: String,
        /// How many.
        count: u64,
        /// How many it had.
        before: u64,
    },
    /// Asks for none, so that PD removes each learner of the table.
    RemoveTiflashReplicas(String),
    /// Compares the table's rows with its indexes.
    CheckTable(String),
    /// Waits for a state.
    Await(Wait),
    /// Saves the output of a command, for another diagnosis.
    Save(String),
    /// Shows the nodes that TiUP manages.
    Display,
    /// Frees disk space. No command of the cluster does that.
    FreeDisk(Vec<StoreId>),
    /// Repairs the network to these stores.
    CheckNetwork(Vec<StoreId>),
    /// Stops the application's writes for a while.
    PauseWrites,
}

/// A store to add.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewStore {
    /// Its engine.
    pub engine: Engine,
    /// The labels that it needs.
    pub labels: BTreeMap<String, String>,
}

/// Where a step is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    /// In a shell.
    Shell,
    /// In a SQL client.
    Sql,
    /// Nowhere: it is done to a machine or an application.
    Manual,
}

impl Tool {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Tool::Shell => "shell",
            Tool::Sql => "sql",
            Tool::Manual => "manual",
        }
    }
}

impl PlannedCommand {
    /// Starts stores, and waits for those that will be Up then.
    pub(crate) fn start(snapshot: &Snapshot, stores: &[StoreId]) -> Vec<PlannedCommand> {
        let is_offline = |id: &StoreId| {
            snapshot.stores.get(id).is_some_and(|it| it.status == Some(StoreStatus::Offline))
        };
        let up: Vec<StoreId> = stores.iter().copied().filter(|id| !is_offline(id)).collect();
        let command = shell::start(snapshot, stores);
        let start = PlannedCommand::StartStores { stores: stores.to_vec(), command };
        [start].into_iter().chain((!up.is_empty()).then_some(Wait::Up(up).into())).collect()
    }

    /// Keeps an Offline store, with the command that the cluster's release has.
    pub(crate) fn cancel_delete(snapshot: &Snapshot, store: StoreId) -> PlannedCommand {
        PlannedCommand::CancelDelete {
            store,
            has_command: snapshot.is_before((6, 1)) != Some(true),
        }
    }

    /// Adds stores, and waits for them. Nothing if there are none.
    pub(crate) fn scale_out(snapshot: &Snapshot, stores: Vec<NewStore>) -> Vec<PlannedCommand> {
        if stores.is_empty() {
            return Vec::new();
        }
        let up = snapshot.stores.values().filter(|it| it.status == Some(StoreStatus::Up)).count();
        let wait = Wait::UpCount(up + stores.len()).into();
        vec![PlannedCommand::DescribeStores(stores), PlannedCommand::ScaleOut, wait]
    }

    /// Removes all TiFlash learners of these tables, and asks for new ones: as many as before, or
    /// as there are `stores` for. All tables wait for their learners to go at the same time.
    pub(crate) fn reset_tiflash(
        snapshot: &Snapshot,
        tables: &[NamedTable],
        stores: u64,
    ) -> Vec<PlannedCommand> {
        let remove = |table: &NamedTable| PlannedCommand::RemoveTiflashReplicas(table.name.clone());
        let mut steps: Vec<PlannedCommand> = tables.iter().map(remove).collect();
        if stores > 0 && !tables.is_empty() {
            let ids = tables.iter().flat_map(|table| &table.ids).copied().collect();
            steps.push(Wait::no_learners(snapshot, ids).into());
            steps.extend(tables.iter().map(|table| table.set_tiflash(snapshot, stores)));
        }
        steps
    }

    /// Whether it gives up stores for good.
    pub fn gives_up(&self) -> bool {
        use PlannedCommand::{AutoDetect, Delete, RemoveFailedStores};
        matches!(self, RemoveFailedStores(_) | AutoDetect | Delete(_))
    }

    /// The answer that ends it, if it is a wait.
    pub fn until(&self) -> Option<Until> {
        if let PlannedCommand::Await(wait) = self {
            return Some(wait.until());
        }
        let PlannedCommand::Show(words) = self else { return None };
        Some(Until::Says(words.finished()))
    }

    /// The wait for a recovery. Scripts compare the answer, and releases differ in a capital.
    pub(crate) fn show(snapshot: &Snapshot) -> PlannedCommand {
        PlannedCommand::Show(snapshot.release().unwrap_or(LATEST).knobs().show_words)
    }

    /// Where it is typed.
    pub fn tool(&self) -> Tool {
        // Each SQL statement, and nothing else, ends with a semicolon.
        match self.command().chars().next_back() {
            None => Tool::Manual,
            Some(';') => Tool::Sql,
            Some(_) => Tool::Shell,
        }
    }

    /// The command line; empty for a manual step.
    pub fn command(&self) -> String {
        const API: &str = "http://PD_ADDRESS:2379/pd/api/v1";
        match self {
            Self::StartStores { command, .. } | Self::Save(command) => command.clone(),
            Self::RestartTikv(nodes) => format!("tiup cluster restart CLUSTER_NAME -N {nodes}"),
            Self::ReloadTikv(nodes) | Self::ReloadTiflash(nodes) => {
                format!("tiup cluster reload CLUSTER_NAME -N {nodes}")
            }
            Self::Upgrade(release) => format!("tiup cluster upgrade CLUSTER_NAME v{release}"),
            Self::CancelDelete { store, has_command: true } => {
                format!("pd-ctl store cancel-delete {store}")
            }
            Self::CancelDelete { store, has_command: false } => {
                format!("curl -X POST '{API}/store/{store}/state?state=Up'")
            }
            Self::Delete(store) => format!("pd-ctl store delete {store}"),
            Self::RemoveTombstones => "pd-ctl store remove-tombstone".to_owned(),
            Self::ShowOperators => "pd-ctl operator show".to_owned(),
            Self::RemoveFailedStores(stores) => {
                let stores: Vec<String> = stores.iter().map(StoreId::to_string).collect();
                format!("pd-ctl unsafe remove-failed-stores {}", stores.join(","))
            }
            Self::AutoDetect => "pd-ctl unsafe remove-failed-stores --auto-detect".to_owned(),
            Self::Show(_) => "pd-ctl unsafe remove-failed-stores show".to_owned(),
            Self::ResignLeader => "pd-ctl member leader resign".to_owned(),
            Self::DescribeStores(stores) => format!("echo '{}' > scale-out.yml", topology(stores)),
            Self::ScaleOut => "tiup cluster scale-out CLUSTER_NAME scale-out.yml".to_owned(),
            Self::RemovePeer(region, store) => {
                format!("pd-ctl operator add remove-peer {region} {store}")
            }
            Self::AddLearner(region, store) => {
                format!("pd-ctl operator add add-learner {region} {store}")
            }
            Self::Forget { region, from_storage } => {
                let place = if *from_storage { "storage" } else { "cache" };
                format!("curl -X DELETE {API}/admin/{place}/region/{region}")
            }
            Self::Set(name, value) => format!("pd-ctl config set {name} {value}"),
            Self::RemoveEvictLeader(store) => {
                let store = store.map(|store| format!("-{store}")).unwrap_or_default();
                format!("pd-ctl scheduler remove evict-leader-scheduler{store}")
            }
            Self::SetTiflashReplica { table, count, .. } => {
                format!("ALTER TABLE {table} SET TIFLASH REPLICA {count};")
            }
            Self::RemoveTiflashReplicas(table) => {
                format!("ALTER TABLE {table} SET TIFLASH REPLICA 0;")
            }
            Self::CheckTable(table) => format!("ADMIN CHECK TABLE {table};"),
            Self::Await(wait) => wait.query(),
            Self::Display => "tiup cluster display CLUSTER_NAME".to_owned(),
            Self::FreeDisk(_) | Self::CheckNetwork(_) | Self::PauseWrites => String::new(),
        }
    }

    /// The step's purpose, and for a wait the answer that ends it.
    pub fn instruction(&self, lang: Lang) -> String {
        let note = self.note(lang);
        match self.until() {
            Some(until) => text!(lang, "step-and-until", note, until = until.text(lang)),
            None => note,
        }
    }

    /// What it is for, in words.
    pub fn note(&self, lang: Lang) -> String {
        let key = match self {
            Self::StartStores { .. } => "step-start-stores",
            Self::RestartTikv(_) => "step-restart",
            Self::ReloadTikv(_) => "step-reload",
            Self::ReloadTiflash(_) => "step-reload-tiflash",
            Self::Upgrade(_) => "step-upgrade",
            Self::CancelDelete { .. } => "step-cancel-delete",
            Self::Delete(_) => "step-delete",
            Self::RemoveTombstones => "step-erase-tombstones",
            Self::ShowOperators => "step-show-operators",
            Self::RemoveFailedStores(_) => "step-remove-failed-stores",
            Self::AutoDetect => "step-auto-detect",
            Self::Show(_) => "step-show",
            Self::ResignLeader => "step-resign",
            Self::DescribeStores(_) => "step-topology",
            Self::ScaleOut => "step-scale-out",
            Self::RemovePeer(..) => "step-remove-peer",
            Self::AddLearner(..) => "step-add-learner",
            Self::Forget { from_storage: true, .. } => "step-forget",
            Self::Forget { from_storage: false, .. } => "step-forget-cached",
            Self::Set(..) => "step-setting",
            Self::RemoveEvictLeader(_) => "step-remove-evict",
            Self::SetTiflashReplica { count, before, .. } if count < before => {
                return text!(lang, "step-fewer-tiflash-replicas", before, count);
            }
            Self::SetTiflashReplica { .. } => "step-set-tiflash-replica",
            Self::RemoveTiflashReplicas(_) => "step-remove-tiflash-replicas",
            Self::CheckTable(_) => "step-check-table",
            Self::Await(wait) => return wait.note(lang).to_owned(),
            Self::Save(_) => "step-save",
            Self::Display => "step-display",
            Self::FreeDisk(stores) => {
                return text!(lang, "step-free-disk", stores = list(lang, stores));
            }
            Self::CheckNetwork(stores) => {
                return text!(lang, "step-check-network", stores = list(lang, stores));
            }
            Self::PauseWrites => "step-pause-writes",
        };
        lang.text(key).to_owned()
    }
}

impl From<Wait> for PlannedCommand {
    fn from(wait: Wait) -> PlannedCommand {
        PlannedCommand::Await(wait)
    }
}

/// A topology for TiUP on one line. Labels come from the files, so only plain ones are written.
fn topology(stores: &[NewStore]) -> String {
    let plain = |text: &str, other: &str| {
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || "._-/".contains(c);
        if !text.is_empty() && text.chars().all(is_allowed) { text } else { other }.to_owned()
    };
    let mut sections: BTreeMap<Role, Vec<String>> = BTreeMap::new();
    for (store, number) in stores.iter().zip(1..) {
        let label = |(key, value): (&String, &String)| {
            format!("{}: \"{}\"", plain(key, "LABEL"), plain(value, "VALUE"))
        };
        let labels = store.labels.iter().map(label).collect::<Vec<_>>().join(", ");
        // TiFlash passes its labels to its Raft proxy.
        let section = if store.engine == Engine::TiKv { "config" } else { "learner_config" };
        let labels = match labels.is_empty() {
            true => labels,
            false => format!(", {section}: {{server.labels: {{{labels}}}}}"),
        };
        let node = format!("{{host: NEW_HOST_{number}{labels}}}");
        sections.entry(Role::of(store.engine)).or_default().push(node);
    }
    let section = |(role, nodes): (Role, Vec<String>)| {
        format!("{}_servers: [{}]", role.name(), nodes.join(", "))
    };
    format!("{{{}}}", sections.into_iter().map(section).collect::<Vec<_>>().join(", "))
}

/// A table that SQL can name, with the IDs of its partitions.
pub(crate) struct NamedTable {
    pub(crate) name: String,
    pub(crate) ids: Vec<TableId>,
}

impl NamedTable {
    /// The tables of these IDs, each once. Those that cannot be named are left out.
    pub(crate) fn all(snapshot: &Snapshot, ids: impl Iterator<Item = TableId>) -> Vec<NamedTable> {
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
        let table = |(name, ids)| NamedTable { name, ids: Vec::from_iter::<BTreeSet<_>>(ids) };
        let mut tables: Vec<NamedTable> = by_name.into_iter().map(table).collect();
        tables.sort_by_key(|table| table.ids[0]);
        tables
    }

    /// How many TiFlash replicas it asks for.
    pub(crate) fn tiflash_replicas(&self, snapshot: &Snapshot) -> Option<u64> {
        self.ids.iter().filter_map(|id| snapshot.tiflash_replicas.get(id)).copied().max()
    }

    /// Asks for as many TiFlash replicas as before, or as there are `stores` for.
    pub(crate) fn set_tiflash(&self, snapshot: &Snapshot, stores: u64) -> PlannedCommand {
        let before = self.tiflash_replicas(snapshot).unwrap_or(0);
        PlannedCommand::SetTiflashReplica {
            table: self.name.clone(),
            count: before.min(stores),
            before,
        }
    }
}

/// The steps as lines to copy, each with its note. Commands that give up stores, and those that
/// follow a wait, are commented out, so that pasting all lines does not run them.
pub fn lines(steps: &[PlannedCommand], lang: Lang) -> Vec<(String, String)> {
    let mut waits = false;
    let line = |step: &PlannedCommand| {
        let is_held = waits || step.gives_up() || step.tool() != Tool::Shell;
        let comment = if is_held { "# " } else { "" };
        waits |= step.until().is_some();
        let tool = if step.tool() == Tool::Sql { "[SQL] " } else { "" };
        (format!("{comment}{}", step.command()), format!("{tool}{}", step.instruction(lang)))
    };
    steps.iter().map(line).collect()
}

/// The notice above commands of which some are commented out.
pub fn on_comments(lines: &[(String, String)], lang: Lang) -> Option<&'static str> {
    let is_comment = |(line, _): &(String, String)| line.starts_with("# ");
    lines.iter().any(is_comment).then(|| lang.text("commands-wait"))
}
