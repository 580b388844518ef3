//! The command that an operator asks about, and the stores that it means.

use std::collections::BTreeSet;

use ::commands::{Problem, Request};
use sim::command::{MachineCommand, Nodes, TiupAction, TiupCommand};
use sim::store::StoreStatus;
use sim::tiup::{Role, host_and_port, is_pd, node_id};
use sim::{Command, PdCommand, StoreId};
use text::{Lang, text};

use cluster_files::{Snapshot, Store};

/// A command that [`Gate`](super::Gate) can answer for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Intent {
    pub(super) text: String,
    pub(super) action: Action,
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
    /// Stops members of PD, which the console does not tell apart.
    StopPd,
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
    Host(String),
}

impl Intent {
    /// Reads a command of the console, or `stop host HOST`, `restart host HOST` or `reboot HOST`.
    ///
    /// # Errors
    /// The reason why it is no such command.
    pub fn parse(line: &str, lang: Lang) -> Result<Intent, String> {
        let text = line.trim().to_owned();
        let words: Vec<&str> = text.split_whitespace().collect();
        if let ["stop" | "restart" | "reboot", "host", host] | ["reboot", host] = words[..] {
            let action = Action::Stop(Selection::Host(host.to_owned()));
            return Ok(Intent { text, action });
        }
        let unsupported = text!(lang, "before-unsupported");
        // Labels only say how far apart PD should place the replicas.
        let labels = text.to_ascii_uppercase().rfind(" LOCATION LABELS ");
        match ::commands::parse(&text[..labels.unwrap_or(text.len())]) {
            Ok(Request::Command(command)) => {
                Ok(Intent { action: action(command).ok_or(unsupported)?, text })
            }
            Ok(Request::Query(_) | Request::Wait(_)) => Err(unsupported),
            // The nearest command of the console is none that could be asked about.
            Err(error) if matches!(error.problem, Problem::NotModelled(_)) => Err(unsupported),
            Err(error) => Err(format!("{unsupported}\n{error}")),
        }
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
        Command::Pd(PdCommand::StopPd) => Action::StopPd,
        Command::Pd(PdCommand::RemoveTombstone) => Action::RemoveTombstones,
        Command::SetTiflashReplica { table, count } => Action::SetTiflashReplica { table, count },
        // The files say nothing about TiDB.
        Command::Tiup(TiupCommand { nodes, .. }) if nodes.names_tidb() => return None,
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

    /// Whether it includes the member of PD with this node ID.
    pub(super) fn has_pd_member(&self, member: &str) -> bool {
        match self {
            Selection::Stores(_) => false,
            Selection::Nodes(nodes) => nodes.includes(Role::Pd, |id| id == member),
            Selection::Host(host) => is_on(host, member),
        }
    }
}

fn is_on(host: &str, address: &str) -> bool {
    host_and_port(address).0.trim_matches(['[', ']']) == host.trim_matches(['[', ']'])
}

fn is_node(store: &Store, id: &str) -> bool {
    let usual = || node_id(store.meta.engine, &store.meta.address);
    store.meta.address == id || store.node.clone().unwrap_or_else(usual) == id
}
