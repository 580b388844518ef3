//! The command that an operator asks about, and the stores that it means.

use std::collections::BTreeSet;

use ::commands::{Problem, Request};
use sim::command::{MachineCommand, Nodes, TiupAction, TiupCommand};
use sim::store::StoreStatus;
use sim::tiup::{Role, host_and_port, is_pd, node_id};
use sim::{Command, PdCommand, Release, StoreId};
use text::{Lang, text};

use cluster_files::{Snapshot, Store};

/// A command that [`Gate`](super::Gate) can answer for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Intent {
    pub(super) text: String,
    pub(super) action: Action,
    pub(super) upgrades_to: Option<Release>,
    /// Whether queries on TiFlash may fail while a rolling restart is at their only replica.
    pub accepts_tiflash_pause: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Stops or restarts stores at the same time.
    Stop(Selection),
    /// Restarts stores one after the other.
    Roll(Selection),
    /// The same with `--force`: no leader moves first, and a node that fails does not end it.
    ForceRoll(Selection),
    /// Takes stores offline, so that PD moves their replicas.
    ScaleIn(Selection),
    /// Deletes stores with their data at once.
    Destroy(Selection),
    /// Begins an unsafe recovery without these stores.
    GiveUp(Vec<StoreId>),
    /// Replaces programs or configuration files, and restarts nothing.
    CopyFiles,
    RemoveTombstones,
    SetTiflashReplica {
        table: String,
        count: u64,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Selection {
    Stores(Vec<StoreId>),
    Nodes(Nodes),
    /// A machine, or a Pod.
    Host(String),
}

impl Intent {
    /// Reads a command of the console, or one of the others that stop a machine or a node.
    ///
    /// # Errors
    /// The reason why it is no such command.
    pub fn parse(line: &str, lang: Lang) -> Result<Intent, String> {
        let text = line.trim().to_owned();
        let (action, upgrades_to) = match beside_console(&text) {
            Some(action) => (action, None),
            None => {
                let command = of_console(&text, lang)?;
                let release = command.upgraded_to();
                (action(command).ok_or_else(|| text!(lang, "before-unsupported"))?, release)
            }
        };
        Ok(Intent { text, action, upgrades_to, accepts_tiflash_pause: false })
    }

    /// Whether it is a command of TiUP that does not name the cluster of this name.
    pub(super) fn is_for_other(&self, name: &str) -> bool {
        self.text.starts_with("tiup ") && self.text.split_whitespace().all(|word| word != name)
    }
}

/// The commands that the console does not have.
fn beside_console(line: &str) -> Option<Action> {
    let words = Vec::from_iter(line.split_whitespace());
    let host = match words[..] {
        ["pd-ctl", "store", "delete", "addr", address] => {
            return Some(Action::ScaleIn(Selection::Nodes(Nodes::At(vec![address.to_owned()]))));
        }
        ["stop" | "restart" | "reboot", "host", host] | ["reboot", host] => host,
        ["ssh", login, "reboot"] | ["ssh", login, "sudo", "reboot"] => login.rsplit('@').next()?,
        ["kubectl", "delete", "pod", pod]
        | ["kubectl", "delete", "pod", pod, "-n", _]
        | ["kubectl", "delete", "pod", "-n", _, pod]
        | ["kubectl", "-n", _, "delete", "pod", pod] => pod,
        _ => return None,
    };
    Some(Action::Stop(Selection::Host(host.to_owned())))
}

/// The command of the console that does the same to the nodes.
fn of_console(line: &str, lang: Lang) -> Result<Command, String> {
    let line = match Vec::from_iter(line.split_whitespace())[..] {
        // The console does not keep which members of PD `stop` selects.
        ["tiup", "cluster", "stop", ref rest @ ..] => {
            format!("tiup cluster restart {}", rest.join(" "))
        }
        ["tiup", "cluster", "patch", name, _package, ref flags @ ..] => {
            let flags = flags.join(" ").replace("--overwrite", "");
            format!("tiup cluster reload {name} {}", flags.replace("--offline", "--skip-restart"))
        }
        // Labels only say how far apart PD should place the replicas.
        _ => {
            let labels = line.to_ascii_uppercase().rfind(" LOCATION LABELS ");
            line[..labels.unwrap_or(line.len())].to_owned()
        }
    };
    let unsupported = text!(lang, "before-unsupported");
    match ::commands::parse(&line) {
        Ok(Request::Command(command)) => Ok(command),
        Ok(Request::Query(_) | Request::Wait(_)) => Err(unsupported),
        // The nearest command of the console is none that could be asked about.
        Err(error) if matches!(error.problem, Problem::NotModelled(_)) => Err(unsupported),
        Err(error) => Err(format!("{unsupported}\n{error}")),
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "a few commands out of all")]
fn action(command: Command) -> Option<Action> {
    Some(match command {
        Command::StopStores(stores) | Command::Machine(MachineCommand::Restart(stores)) => {
            Action::Stop(Selection::Stores(stores))
        }
        Command::Pd(PdCommand::DeleteStore(store)) => {
            Action::ScaleIn(Selection::Stores(vec![store]))
        }
        Command::Pd(PdCommand::DestroyStore(store)) => {
            Action::Destroy(Selection::Stores(vec![store]))
        }
        Command::Pd(PdCommand::StopPd) => {
            Action::Stop(Selection::Nodes(Nodes::Roles(vec![Role::Pd])))
        }
        Command::Pd(PdCommand::RemoveFailedStores { stores, .. }) => Action::GiveUp(stores),
        Command::Pd(PdCommand::RemoveTombstone) => Action::RemoveTombstones,
        Command::SetTiflashReplica { table, count } => Action::SetTiflashReplica { table, count },
        Command::Tiup(TiupCommand { action, nodes }) => {
            let nodes = Selection::Nodes(nodes);
            match action {
                TiupAction::Stop | TiupAction::Restart => Action::Stop(nodes),
                TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling) => {
                    if rolling.skip_restart {
                        Action::CopyFiles
                    } else if rolling.force {
                        Action::ForceRoll(nodes)
                    } else {
                        Action::Roll(nodes)
                    }
                }
                TiupAction::ScaleIn { force: false } => Action::ScaleIn(nodes),
                TiupAction::ScaleIn { force: true } => Action::Destroy(nodes),
                TiupAction::Prune { .. } => Action::RemoveTombstones,
                TiupAction::Start | TiupAction::ScaleOut(_) | TiupAction::ScaleOutPd(_) => {
                    return None;
                }
            }
        }
        _ => return None,
    })
}

impl Selection {
    /// The stores that are meant, and the names that match none.
    pub(super) fn stores(&self, input: &Snapshot) -> (Vec<StoreId>, Vec<String>) {
        // A Tombstone may have had the address of a store in service.
        let all = || input.stores.values().filter(|it| it.status != Some(StoreStatus::Tombstone));
        let (mut stores, mut unmatched) = (BTreeSet::new(), Vec::new());
        let mut add = |name: String, found: Vec<&Store>| {
            unmatched.extend(found.is_empty().then_some(name));
            stores.extend(found.iter().map(|store| store.meta.id));
        };
        match self {
            Selection::Stores(ids) => {
                ids.iter().for_each(|id| add(id.to_string(), Vec::from_iter(input.stores.get(id))));
            }
            Selection::Host(host) => {
                let found = Vec::from_iter(all().filter(|it| is_on(host, &it.meta.address)));
                let mut members = input.pd_members.keys().chain(&input.listed_pd_members);
                if !found.is_empty() || !members.any(|id| is_on(host, id)) {
                    add(host.clone(), found);
                }
            }
            Selection::Nodes(nodes) => {
                let (ids, roles) = nodes.filters();
                let has_role =
                    |it: &&Store| roles.is_empty() || roles.contains(&Role::of(it.meta.engine));
                for id in ids.iter().filter(|id| !is_pd(id)) {
                    let is_meant = |store: &&Store| has_role(store) && is_node(store, id);
                    let mut found = Vec::from_iter(all().filter(is_meant));
                    if found.is_empty() {
                        found.extend(input.stores.values().filter(is_meant));
                    }
                    add(id.clone(), found);
                }
                stores
                    .extend(all().filter(has_role).filter(|_| ids.is_empty()).map(|it| it.meta.id));
            }
        }
        (stores.into_iter().collect(), unmatched)
    }

    pub(super) fn includes_pd(&self) -> bool {
        matches!(self, Selection::Nodes(nodes) if nodes.includes_pd())
    }

    pub(super) fn is_all_of_pd(&self) -> bool {
        matches!(self, Selection::Nodes(nodes) if nodes.includes(Role::Pd, |_| false))
    }

    pub(super) fn names_tidb(&self) -> bool {
        matches!(self, Selection::Nodes(nodes) if nodes.names_tidb())
    }

    /// Whether it includes the member of PD with this node ID.
    pub(super) fn has_pd_member(&self, member: &str) -> bool {
        match self {
            Selection::Stores(_) => false,
            Selection::Nodes(nodes) => nodes.includes(Role::Pd, |id| id == member),
            Selection::Host(host) => is_on(host, member),
        }
    }
}

/// The address of a Pod begins with its name, and goes on with a service such as `basic-tikv-peer`.
fn is_on(host: &str, address: &str) -> bool {
    let own = host_and_port(address).0.trim_matches(['[', ']']);
    own == host.trim_matches(['[', ']'])
        || own.split_once('.').is_some_and(|(pod, rest)| pod == host && rest.contains("-peer"))
}

fn is_node(store: &Store, id: &str) -> bool {
    let usual = || node_id(store.meta.engine, &store.meta.address);
    store.meta.address == id || store.node.clone().unwrap_or_else(usual) == id
}
