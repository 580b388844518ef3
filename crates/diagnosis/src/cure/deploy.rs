//! The steps that the cluster's deployment tool carries out: TiUP, or TiDB Operator v1.
//!
//! The simulation has TiUP only. The steps for Operator follow its documentation, and say that they
//! were not simulated.

use cluster_files::Snapshot;
use sim::store::Engine;
use sim::tiup::{Role, host_and_port};
use sim::{Release, StoreId};
use text::{Lang, text};

use super::commands::PlannedCommand;
use super::shell;

/// A request to the cluster's deployment tool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Task {
    /// Start stores that have stopped.
    Start(Vec<StoreId>),
    /// Start members of PD, by their client addresses.
    StartPd(Vec<String>),
    /// Stop running TiKV stores, for an offline repair.
    Stop(Vec<StoreId>),
    /// Restart TiKV stores at the same time.
    Restart(Vec<StoreId>),
    /// Restart stores of one engine one by one. TiKV's leaders move first.
    Reload(Engine, Vec<StoreId>),
    Upgrade(Release),
    /// Add so many stores of an engine. TiUP takes all engines from one file.
    ScaleOut(Engine, usize),
    /// Show the nodes and their states.
    Display,
    /// The same, to find dead machines at which TiUP's next command would fail.
    CheckTopology,
}

/// A task with its command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deployed {
    pub task: Task,
    /// The line to type.
    pub command: String,
    pub is_kubernetes: bool,
}

/// A cluster of TiDB Operator.
struct Operator<'a> {
    name: &'a str,
    namespace: &'a str,
}

/// Whether TiDB Operator has deployed the cluster.
pub fn is_kubernetes(input: &Snapshot) -> bool {
    Operator::of(input).is_some()
}

impl Task {
    /// The step for the tool that has deployed this cluster.
    pub fn on(self, input: &Snapshot) -> PlannedCommand {
        let operator = Operator::of(input);
        let command = match &operator {
            Some(operator) => operator.command(&self, input),
            None => tiup(&self, input),
        };
        PlannedCommand::Deploy(Deployed { task: self, command, is_kubernetes: operator.is_some() })
    }
}

fn tiup(task: &Task, input: &Snapshot) -> String {
    let name = shell::cluster_name(input);
    let on = |verb: &str, stores: &[StoreId]| {
        format!("tiup cluster {verb} {name} -N {}", shell::nodes(input, stores))
    };
    match task {
        Task::Start(stores) => on("start", stores),
        Task::StartPd(members) => {
            let nodes = members.iter().map(|id| shell::plain_or(id, "PD_ADDRESS:2379"));
            format!("tiup cluster start {name} -N {}", Vec::from_iter(nodes).join(","))
        }
        Task::Stop(stores) => on("stop", stores),
        Task::Restart(stores) => on("restart", stores),
        Task::Reload(_, stores) => on("reload", stores),
        Task::Upgrade(release) => format!("tiup cluster upgrade {name} v{}", release.last_patch()),
        Task::ScaleOut(..) => format!("tiup cluster scale-out {name} scale-out.yml"),
        Task::Display | Task::CheckTopology => format!("tiup cluster display {name}"),
    }
}

impl<'a> Operator<'a> {
    /// Operator's stores advertise `POD.NAME-tikv-peer.NAMESPACE.svc`.
    fn of(input: &'a Snapshot) -> Option<Operator<'a>> {
        input.stores.values().find_map(|store| {
            let parts = Vec::from_iter(host_and_port(&store.meta.address).0.split('.'));
            let [_, service, namespace, "svc", ..] = parts[..] else { return None };
            let name = service.strip_suffix("-tikv-peer")?;
            Some(Operator {
                name: shell::plain_or(name, "CLUSTER_NAME"),
                namespace: shell::plain_or(namespace, "NAMESPACE"),
            })
        })
    }

    fn command(&self, task: &Task, input: &Snapshot) -> String {
        let Operator { name, namespace } = self;
        let pod = |address: &str| {
            shell::plain_or(address.split(['.', ':']).next().unwrap_or_default(), "POD").to_owned()
        };
        let pods = |stores: &[StoreId]| {
            let address = |id| input.stores.get(id).map_or("", |it| it.meta.address.as_str());
            Vec::from_iter(stores.iter().map(address).map(pod)).join(" ")
        };
        let patch = |spec: String| {
            format!("kubectl patch tc {name} -n {namespace} --type merge -p '{{\"spec\":{spec}}}'")
        };
        match task {
            Task::Start(stores) | Task::Stop(stores) => {
                format!("kubectl describe pod -n {namespace} {}", pods(stores))
            }
            Task::StartPd(members) => {
                let pods = Vec::from_iter(members.iter().map(|it| pod(it)));
                format!("kubectl describe pod -n {namespace} {}", pods.join(" "))
            }
            Task::Restart(stores) => format!("kubectl delete pod -n {namespace} {}", pods(stores)),
            Task::Reload(engine, _) => patch(format!(
                r#"{{"{}":{{"annotations":{{"tidb.pingcap.com/restartedAt":"CURRENT_TIME"}}}}}}"#,
                Role::of(*engine).name()
            )),
            Task::Upgrade(release) => {
                patch(format!(r#"{{"version":"v{}"}}"#, release.last_patch()))
            }
            Task::ScaleOut(engine, _) => {
                patch(format!(r#"{{"{}":{{"replicas":NEW_COUNT}}}}"#, Role::of(*engine).name()))
            }
            Task::Display | Task::CheckTopology => {
                format!("kubectl get pods -n {namespace} -l app.kubernetes.io/instance={name}")
            }
        }
    }
}

impl Deployed {
    /// What it is for, in words.
    pub(super) fn note(&self, lang: Lang) -> String {
        let key = match (&self.task, self.is_kubernetes) {
            (Task::Start(_) | Task::StartPd(_), true) => "step-pod-down",
            (Task::Start(_), false) => "step-start-stores",
            (Task::StartPd(_), false) => "step-start-pd",
            (Task::Stop(_), _) => "step-stop-stores",
            (Task::Restart(_), _) => "step-restart",
            (Task::Reload(Engine::TiKv, _), _) => "step-reload",
            (Task::Reload(Engine::TiFlash, _), _) => "step-reload-tiflash",
            (Task::Upgrade(_), true) => "step-upgrade-pods",
            (Task::Upgrade(_), false) => "step-upgrade",
            (Task::ScaleOut(_, count), true) => {
                let note = text!(lang, "step-more-pods", count);
                return text!(lang, "step-not-simulated", note);
            }
            (Task::ScaleOut(..), false) => "step-scale-out",
            (Task::Display, _) => "step-display",
            (Task::CheckTopology, _) => "step-check-topology",
        };
        let note = lang.text(key);
        if self.is_kubernetes { text!(lang, "step-not-simulated", note) } else { note.to_owned() }
    }
}
