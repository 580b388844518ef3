//! The steps that the cluster's deployment tool carries out: TiUP, or TiDB Operator.
//!
//! The simulation has TiUP only, so no command changes anything through Operator. A step says what
//! has to happen there, links Operator's documentation, and asks PD for the result.

use cluster_snapshot::{Placeholder, Snapshot};
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreStatus};
use sim::tiup::{TiupRole, host_and_port};
use sim::{Release, StoreId, Version};

use super::command_text::{CommandText, format_command};
use super::commands::PlannedCommand;
use super::gate::Gate;
use super::note::{NoteValue, StepNote, note};
use super::shell;
use super::waits::StepWait;
use crate::facts::bugs::KnownBug;
use crate::facts::given_up::{GivenUp, GivenUpStores, UnrecordedGiveUp};
use crate::releases::intermediate_line;

/// How long an upgrade waits for each node. TiUP's default is 120 s, but a TiFlash store with a
/// learner of a Region without a leader waits 240 s before it serves. TiFlash v7.5.7:
/// `ReadIndex.cpp`, `TMTContext.cpp`.
const UPGRADE_WAIT_S: u64 = 600;

/// A request to the cluster's deployment tool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeployTask {
    /// Start stores that have stopped.
    Start(Vec<StoreId>),
    /// Start members of PD, by their client addresses.
    StartPd(Vec<String>),
    /// Stop running TiKV stores, for an offline repair.
    Stop(Vec<StoreId>),
    /// Stop TiFlash stores whose learners may be ahead of the Regions of an offline repair.
    StopTiflash(Vec<StoreId>),
    /// Keep systemd from starting lost stores at a reboot. Only for TiUP.
    Disable(Vec<StoreId>),
    /// Let systemd start disabled stores again. Only for TiUP.
    Enable(Vec<StoreId>),
    /// Keep lost stores from being restarted now. Under TiDB Operator, that is a manual step.
    StopLost(Vec<StoreId>),
    /// Disable and stop a store whose node TiUP no longer lists, and so would silently ignore.
    StopOnHost(StoreId),
    /// Show the nodes, to find those of lost stores whose addresses the files lack.
    FindLost,
    /// Restart TiKV stores at the same time.
    Restart(Vec<StoreId>),
    /// Restart every node, PD too.
    RestartAll,
    /// Restart stores of one engine one by one. TiKV's leaders move first.
    Reload(Engine, Vec<StoreId>),
    Upgrade(Release),
    /// Add so many stores of an engine. TiUP takes all engines from one file.
    ScaleOut(Engine, usize),
    /// Add one member to PD.
    ScaleOutPd,
    /// Forget lost nodes without reaching their machines. It deletes the data that it does reach.
    Remove {
        stores: Vec<StoreId>,
        /// Members of PD, by their client addresses.
        members: Vec<String>,
        gate: Gate,
    },
    /// Show the nodes and their states.
    Display,
    /// The same, to find dead machines at which TiUP's next command would fail.
    CheckTopology,
}

/// The tool that has deployed a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Deployment {
    Tiup,
    OperatorV1,
    OperatorV2,
}

/// A task with its command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeployStep {
    pub task: DeployTask,
    /// The line to type. With TiDB Operator it only shows something, or is empty.
    pub command: CommandText,
    /// `None` with TiUP.
    pub operator: Option<OperatorGuide>,
    /// The text key of a warning that the files call for, which follows the step's note.
    pub(crate) caution: Option<&'static str>,
    /// Whether the cure can go on if the task fails for some of its nodes.
    pub(crate) may_fail_partly: bool,
    /// Whether the task deletes the data of TiKV stores that PD may not have drained.
    pub(crate) needs_copy: bool,
    pub(crate) cluster_name: CommandText,
    /// The nodes that the command names. There are none with TiDB Operator.
    pub(crate) nodes: Vec<DeployedNode>,
}

/// A node that TiUP has deployed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DeployedNode {
    pub(crate) role: TiupRole,
    pub(crate) id: CommandText,
    /// Whether it is a store that reports to PD in the files.
    pub(crate) is_reporting: bool,
}

impl DeployedNode {
    pub(super) fn from_store(snapshot: &Snapshot, id: StoreId) -> DeployedNode {
        let engine = snapshot.stores.get(&id).map_or(Engine::TiKv, |store| store.meta.engine);
        DeployedNode {
            role: TiupRole::from_engine(engine),
            id: shell::node_ids(snapshot, &[id], &[]),
            is_reporting: snapshot.reporting_stores(engine).contains(&id),
        }
    }

    fn from_member(address: &str) -> DeployedNode {
        DeployedNode { role: TiupRole::Pd, id: shell::member_address(address), is_reporting: false }
    }
}

/// The Pods, guide and wait that stand in for a command in a cluster of TiDB Operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperatorGuide {
    /// The Pods that it concerns, each as `NAMESPACE/NAME`.
    pods: Vec<String>,
    /// The page of Operator's documentation that says how.
    link: Option<String>,
    /// The wait by which PD shows that Operator is done, unless that is a step of its own.
    pub(super) result: Option<StepWait>,
    is_v2: bool,
}

/// The Kubernetes Pod in which TiDB Operator runs a node. Clusters in several namespaces can share
/// one PD.
struct Pod {
    name: String,
    namespace: String,
    is_operator_v2: bool,
}

/// Whether TiDB Operator has deployed the cluster.
pub fn is_kubernetes(snapshot: &Snapshot) -> bool {
    Deployment::from_snapshot(snapshot) != Deployment::Tiup
}

impl Deployment {
    /// Tells the tool by the addresses of the cluster's nodes.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> Deployment {
        match Pod::all(snapshot).next() {
            None => Deployment::Tiup,
            Some(pod) if pod.is_operator_v2 => Deployment::OperatorV2,
            Some(_) => Deployment::OperatorV1,
        }
    }
}

/// Whether a store or a member of PD that stays in the cluster is on a machine of these `stores` or
/// `members`.
fn shares_machines(snapshot: &Snapshot, stores: &[StoreId], members: &[String]) -> bool {
    let mut removed: Vec<&String> = members.iter().collect();
    let mut kept: Vec<&String> =
        snapshot.pd_members.keys().chain(&snapshot.listed_pd_members).collect();
    kept.retain(|address| !members.contains(address));
    for store in snapshot.stores.values() {
        if stores.contains(&store.meta.id) {
            removed.push(&store.meta.address);
        } else if store.status != Some(StoreStatus::Tombstone) {
            kept.push(&store.meta.address);
        }
    }
    let is_removed_host = |host: &str| removed.iter().any(|other| host_and_port(other).0 == host);
    kept.iter().any(|address| is_removed_host(host_and_port(address).0))
}

impl DeployTask {
    /// Whether TiUP connects to every machine of its topology to carry out this task.
    pub(crate) fn reaches_all_machines(&self) -> bool {
        matches!(
            self,
            DeployTask::Reload(..)
                | DeployTask::Upgrade(_)
                | DeployTask::ScaleOut(..)
                | DeployTask::ScaleOutPd
        )
    }

    /// The step for the tool that has deployed this cluster.
    pub fn into_step(self, snapshot: &Snapshot) -> PlannedCommand {
        PlannedCommand::Deploy(match Deployment::from_snapshot(snapshot) {
            Deployment::Tiup => DeployStep {
                command: self.tiup_command(snapshot),
                caution: self.caution(snapshot),
                needs_copy: self.deletes_tikv_data(snapshot),
                cluster_name: shell::cluster_name(snapshot),
                nodes: self.nodes(snapshot),
                task: self,
                operator: None,
                may_fail_partly: false,
            },
            Deployment::OperatorV1 => self.for_operator(snapshot, false),
            Deployment::OperatorV2 => self.for_operator(snapshot, true),
        })
    }

    fn deletes_tikv_data(&self, snapshot: &Snapshot) -> bool {
        let DeployTask::Remove { stores, .. } = self else { return false };
        let mut listed = stores.iter().filter_map(|id| snapshot.stores.get(id));
        listed.any(|store| store.meta.engine == Engine::TiKv)
    }

    /// The nodes that the task names.
    fn nodes(&self, snapshot: &Snapshot) -> Vec<DeployedNode> {
        let (stores, members): (&[StoreId], &[String]) = match self {
            Self::Start(stores)
            | Self::Stop(stores)
            | Self::StopTiflash(stores)
            | Self::Disable(stores)
            | Self::Enable(stores)
            | Self::StopLost(stores)
            | Self::Restart(stores)
            | Self::Reload(_, stores) => (stores, &[]),
            Self::StopOnHost(store) => (std::slice::from_ref(store), &[]),
            Self::StartPd(members) => (&[], members),
            Self::Remove { stores, members, .. } => (stores, members),
            Self::FindLost
            | Self::RestartAll
            | Self::Upgrade(_)
            | Self::ScaleOut(..)
            | Self::ScaleOutPd
            | Self::Display
            | Self::CheckTopology => (&[], &[]),
        };
        let stores = stores.iter().map(|id| DeployedNode::from_store(snapshot, *id));
        stores.chain(members.iter().map(|address| DeployedNode::from_member(address))).collect()
    }

    /// The text key of the warning that the task needs in this cluster.
    fn caution(&self, snapshot: &Snapshot) -> Option<&'static str> {
        if let DeployTask::Start(stores) = self {
            let given_up = GivenUpStores::from_snapshot(snapshot);
            let is_unlisted = |id| !snapshot.stores.is_empty() && !snapshot.stores.contains_key(id);
            return stores.iter().find_map(|store| match given_up.judge(*store) {
                _ if given_up.seems_drained(*store) => None,
                GivenUp::Maybe(UnrecordedGiveUp::OfflineRepair) => Some("caution-maybe-given-up"),
                GivenUp::Maybe(UnrecordedGiveUp::RepairCommand) => Some("caution-repair-command"),
                GivenUp::Maybe(UnrecordedGiveUp::AutoDetect) => Some("caution-maybe-auto-detected"),
                GivenUp::No if is_unlisted(store) => Some("caution-unlisted"),
                GivenUp::Yes | GivenUp::No => None,
            });
        }
        if let DeployTask::StopOnHost(store) = self
            && !DeployedNode::from_store(snapshot, *store).is_reporting
        {
            return Some("caution-reused-host");
        }
        if let DeployTask::Upgrade(release) = self
            && let Some(current) = snapshot.version().and_then(Version::parse)
            && let Some(target) = Version::parse(release.name())
            && intermediate_line(current, target).is_some()
        {
            return Some("caution-upgrade-path");
        }
        if let DeployTask::Remove { stores, members, .. } = self
            && !is_kubernetes(snapshot)
            && !shares_machines(snapshot, stores, members)
        {
            return Some("caution-other-nodes");
        }
        None
    }

    /// The TiUP command line for the task.
    fn tiup_command(&self, snapshot: &Snapshot) -> CommandText {
        let name = shell::cluster_name(snapshot);
        // A command for single nodes: stores, and members of PD.
        let on_nodes = |verb: &str, stores: &[StoreId], members: &[String]| {
            let nodes = shell::node_ids(snapshot, stores, members);
            format_command!("tiup cluster {verb} {name} -N {nodes}", name, nodes)
        };
        match self {
            DeployTask::Start(stores) => on_nodes("start", stores, &[]),
            DeployTask::StartPd(members) => on_nodes("start", &[], members),
            DeployTask::Stop(stores)
            | DeployTask::StopTiflash(stores)
            | DeployTask::StopLost(stores) => on_nodes("stop", stores, &[]),
            DeployTask::Disable(stores) => on_nodes("disable", stores, &[]),
            DeployTask::Enable(stores) => on_nodes("enable", stores, &[]),
            DeployTask::StopOnHost(store) => shell::stop_on_host_command(snapshot, *store),
            DeployTask::Restart(stores) => on_nodes("restart", stores, &[]),
            DeployTask::RestartAll => format_command!("tiup cluster restart {name}", name),
            DeployTask::Reload(_, stores) => on_nodes("reload", stores, &[]),
            DeployTask::Upgrade(release) => {
                let version = release.last_patch();
                format_command!(
                    "tiup cluster upgrade {name} v{version} --wait-timeout {UPGRADE_WAIT_S}",
                    name
                )
            }
            DeployTask::ScaleOut(..) | DeployTask::ScaleOutPd => {
                format_command!("tiup cluster scale-out {name} scale-out.yml", name)
            }
            DeployTask::Remove { stores, members, .. } => {
                let scale_in = on_nodes("scale-in", stores, members);
                format_command!("{scale_in} --force", scale_in)
            }
            DeployTask::Display | DeployTask::CheckTopology | DeployTask::FindLost => {
                format_command!("tiup cluster display {name}", name)
            }
        }
    }

    /// The task for a cluster of TiDB Operator: the Pods that it concerns, a link to the guide, and
    /// commands that only show the state or the result.
    fn for_operator(self, snapshot: &Snapshot, is_v2: bool) -> DeployStep {
        let pods_of = |stores: &[StoreId]| {
            let known = stores.iter().filter_map(|id| snapshot.stores.get(id));
            known.filter_map(|store| Pod::from_address(&store.meta.address)).collect::<Vec<_>>()
        };
        // The Pods, the page of Operator's documentation, and the wait that shows the result.
        let (pods, page, result) = match &self {
            DeployTask::StopOnHost(store) => {
                (pods_of(&[*store]), Some("maintain-a-kubernetes-node"), None)
            }
            DeployTask::Start(stores) | DeployTask::Enable(stores) => {
                (pods_of(stores), Some("deploy-failures"), None)
            }
            DeployTask::StartPd(members) => {
                let pods = members.iter().filter_map(|address| Pod::from_address(address));
                (pods.collect(), Some("deploy-failures"), None)
            }
            DeployTask::Restart(stores) | DeployTask::Reload(_, stores) => {
                let restarted = StepWait::restarted(snapshot, stores.clone());
                (pods_of(stores), Some("restart-a-tidb-cluster"), Some(restarted))
            }
            DeployTask::RestartAll => (Vec::new(), Some("restart-a-tidb-cluster"), None),
            DeployTask::Upgrade(_) => {
                (Vec::new(), Some("upgrade-a-tidb-cluster"), Some(StepWait::upgraded(snapshot)))
            }
            DeployTask::ScaleOut(..) | DeployTask::ScaleOutPd => {
                (Vec::new(), Some("scale-a-tidb-cluster"), None)
            }
            DeployTask::Stop(stores)
            | DeployTask::StopTiflash(stores)
            | DeployTask::Disable(stores)
            | DeployTask::StopLost(stores)
            | DeployTask::Remove { stores, .. } => {
                (pods_of(stores), Some("maintain-a-kubernetes-node"), None)
            }
            DeployTask::Display | DeployTask::CheckTopology | DeployTask::FindLost => {
                (Pod::all(snapshot).collect(), None, None)
            }
        };

        // The step's command only shows something: the query of its wait, or the state of its Pods.
        let mut commands: Vec<_> = result.as_ref().map(StepWait::query).into_iter().collect();
        commands.extend(self.pod_state_commands(&pods));

        let version = if is_v2 { "v2.0" } else { "stable" };
        let operator = OperatorGuide {
            pods: pods.iter().map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect(),
            link: page.map(|page| {
                format!("https://docs.pingcap.com/tidb-in-kubernetes/{version}/{page}")
            }),
            result,
            is_v2,
        };
        let caution = self.caution(snapshot);
        DeployStep {
            needs_copy: self.deletes_tikv_data(snapshot),
            task: self,
            command: commands.join("; ").into(),
            operator: Some(operator),
            cluster_name: CommandText::default(),
            nodes: Vec::new(),
            caution,
            may_fail_partly: false,
        }
    }

    /// The kubectl commands that show the state of the `pods`, one for each namespace. Only the
    /// tasks that start or display nodes have any.
    fn pod_state_commands(&self, pods: &[Pod]) -> Vec<String> {
        let mut by_namespace: SortedMap<&str, Vec<&str>> = SortedMap::new();
        for pod in pods {
            by_namespace.entry(pod.namespace.as_str()).or_default().push(&pod.name);
        }

        let mut commands = Vec::new();
        for (namespace, names) in by_namespace {
            if matches!(self, DeployTask::Start(_) | DeployTask::StartPd(_)) {
                commands.push(format!("kubectl describe pod -n {namespace} {}", names.join(" ")));
            } else if matches!(self, DeployTask::Display | DeployTask::CheckTopology) {
                commands.push(format!("kubectl get pods -n {namespace}"));
            }
        }
        commands
    }
}

impl Pod {
    /// The Pod behind a node's address, if it has the form that TiDB Operator uses:
    /// `POD.NAME-tikv-peer.NAMESPACE.svc` in v1, and the same without `.svc` in v2. tidb-operator
    /// v2.0.1: `pkg/apiutil/core/v1alpha1/tikv.go`.
    fn from_address(address: &str) -> Option<Pod> {
        let (host, _port) = host_and_port(address);
        let parts: Vec<_> = host.split('.').collect();
        let ([name, service, namespace] | [name, service, namespace, "svc", ..]) = parts[..] else {
            return None;
        };
        let peer_services = ["-tikv-peer", "-tiflash-peer", "-pd-peer"];
        if !peer_services.iter().any(|suffix| service.ends_with(suffix)) {
            return None;
        }
        let has_svc = parts.get(3) == Some(&"svc");
        // From v2.1, an address can have `.svc` too. But v1 numbers its Pods, while v2 ends their
        // names with six random characters.
        let suffix = name.rsplit('-').next().unwrap_or_default();
        let has_random_name = suffix.len() == 6;
        Some(Pod {
            name: shell::plain_or(name, Placeholder::Pod).into_string(),
            namespace: shell::plain_or(namespace, Placeholder::Namespace).into_string(),
            is_operator_v2: !has_svc || has_random_name,
        })
    }

    fn all(snapshot: &Snapshot) -> impl Iterator<Item = Pod> {
        let stores = snapshot.stores.values().map(|store| &store.meta.address);
        stores.chain(snapshot.pd_members.keys()).filter_map(|address| Pod::from_address(address))
    }
}

impl DeployStep {
    pub(super) fn is_operator_v2(&self) -> bool {
        self.operator.as_ref().is_some_and(|operator| operator.is_v2)
    }

    pub(super) fn link(&self) -> Option<&str> {
        self.operator.as_ref()?.link.as_deref()
    }

    /// The step's purpose and its warnings.
    pub(super) fn note(&self) -> StepNote {
        let note = self.task_note().with_caution(self.caution);
        if self.needs_copy { note.with_preface("caution-copy-first") } else { note }
    }

    /// The step's purpose. With TiDB Operator it also says how, with a link.
    fn task_note(&self) -> StepNote {
        let Some(operator) = &self.operator else {
            let key = match &self.task {
                DeployTask::Start(stores) if stores.len() == 1 => "step-start-store",
                DeployTask::Start(_) => "step-start-stores",
                DeployTask::StartPd(members) if members.len() == 1 => "step-start-pd-member",
                DeployTask::StartPd(_) => "step-start-pd",
                DeployTask::Stop(_) => "step-stop-stores",
                DeployTask::StopTiflash(_) => "step-stop-tiflash",
                DeployTask::Disable(_) | DeployTask::StopLost(_) => "step-keep-stopped",
                DeployTask::FindLost => "step-find-lost",
                DeployTask::StopOnHost(_) => "step-stop-on-host",
                DeployTask::Enable(_) => "step-enable-service",
                DeployTask::Restart(stores) if stores.len() == 1 => "step-restart-store",
                DeployTask::Restart(_) => "step-restart",
                DeployTask::RestartAll => "step-restart-all",
                DeployTask::Reload(Engine::TiKv, _) => "step-reload",
                DeployTask::Reload(Engine::TiFlash, _) => "step-reload-tiflash",
                DeployTask::Upgrade(_) if self.may_fail_partly => "step-upgrade-in-outage",
                DeployTask::Upgrade(_) => "step-upgrade",
                DeployTask::ScaleOut(..) => "step-scale-out",
                DeployTask::ScaleOutPd => "step-scale-out-pd",
                DeployTask::Remove { gate, .. } if gate.is_for_former_members() => {
                    "step-remove-former-members"
                }
                DeployTask::Remove { .. } => "step-remove-nodes",
                DeployTask::Display => "step-display",
                DeployTask::CheckTopology => "step-check-topology",
            };
            return StepNote::new(key);
        };

        let pods = NoteValue::FullList(operator.pods.clone());
        let link = self.link().unwrap_or_default();
        match &self.task {
            DeployTask::Start(_) | DeployTask::Enable(_) | DeployTask::StartPd(_) => {
                note!("step-pod-down", link)
            }
            DeployTask::Stop(_) => note!("step-stop-stores"),
            DeployTask::StopTiflash(_) => note!("step-stop-tiflash"),
            DeployTask::Disable(_) | DeployTask::StopOnHost(_) | DeployTask::StopLost(_) => {
                note!("step-keep-pods-stopped", link)
            }
            DeployTask::Restart(_) => note!("step-restart-pods", pods, link),
            DeployTask::RestartAll => note!("step-restart-all-pods", link),
            DeployTask::Reload(Engine::TiKv, _) => note!("step-reload-pods", pods, link),
            DeployTask::Reload(Engine::TiFlash, _) => {
                note!("step-reload-tiflash-pods", pods, link)
            }
            DeployTask::Upgrade(release) => {
                note!("step-upgrade-pods", release = release.last_patch(), link)
            }
            DeployTask::ScaleOut(engine, count) => {
                note!("step-more-pods", engine = engine.name(), count, link)
            }
            DeployTask::ScaleOutPd => note!("step-scale-out-pd"),
            DeployTask::Remove { stores, .. } if stores.is_empty() => {
                note!("step-replace-pd-pod", link)
            }
            DeployTask::Remove { .. } if operator.is_v2 => {
                note!("step-delete-instances", pods, link)
            }
            DeployTask::Remove { .. } => note!("step-replace-pods", pods, link),
            DeployTask::Display | DeployTask::CheckTopology | DeployTask::FindLost => {
                note!("step-display")
            }
        }
    }
}

impl KnownBug {
    /// The step of that upgrade.
    pub(crate) fn upgrade_step(&self, snapshot: &Snapshot) -> Option<PlannedCommand> {
        Some(DeployTask::Upgrade(self.upgrade_target(snapshot)?).into_step(snapshot))
    }
}
