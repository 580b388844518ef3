//! Parses the command that `--before` asks about into its effect on the cluster, and finds the
//! stores that it selects. Most commands are read with the grammar of the simulation's console.

use std::collections::BTreeSet;

use ::commands::{Problem, Request};
use sim::command::{MachineCommand, NodeSelector, TiupAction, TiupCommand};
use sim::store::StoreStatus;
use sim::tiup::{TiupRole, host_and_port, is_pd_node_id, node_id};
use sim::{Command, PdCommand, StoreId};
use text::{Lang, text};

use cluster_snapshot::topology::{TiupNode, url_address};
use cluster_snapshot::{Snapshot, Store};

/// A command whose safety can be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProposedCommand {
    pub(super) text: String,
    /// The same without a prompt and a comment.
    line: String,
    pub(super) effect: CommandEffect,
    /// The action without `--force`, if the command is one of TiUP.
    pub(super) tiup_action: Option<TiupAction>,
    /// Whether it has TiUP's `--force`, or `force` of PD's API.
    pub(super) is_forced: bool,
    /// Whether queries on TiFlash may fail while a rolling restart is at their only replica.
    pub accepts_tiflash_pause: bool,
}

/// The effect of a command without `--force`, as far as it matters for safety.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum CommandEffect {
    /// Stops nodes at the same time.
    Stop(NodeSelection),
    Start(NodeSelection),
    /// Stops nodes at the same time, and then starts them, also those that were stopped before.
    Restart(NodeSelection),
    /// Restarts stores one after the other.
    RollingRestart(NodeSelection),
    /// Takes stores offline, so that PD moves their replicas.
    ScaleIn(NodeSelection),
    /// Begins an unsafe recovery without these stores.
    UnsafeRecovery(Vec<StoreId>),
    /// Replaces programs or configuration files, and restarts nothing.
    CopyFiles(NodeSelection),
    RemoveTombstones,
    /// Deletes the Tombstones' nodes that TiUP has scaled in, and erases all Tombstones in PD.
    Prune,
    SetTiflashReplica {
        table: String,
        count: u64,
    },
}

/// The nodes that a command names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum NodeSelection {
    Stores(Vec<StoreId>),
    /// TiUP's `-N` and `-R`.
    Nodes(NodeSelector),
    /// A machine, or a Pod.
    Host(String),
}

impl ProposedCommand {
    /// Reads a command of the console, or one of the others that stop a machine or a node.
    ///
    /// # Errors
    /// Returns a translated message if the line is not a supported command.
    pub fn parse(line: &str, lang: Lang) -> Result<ProposedCommand, String> {
        let text = line.trim().to_owned();
        let pasted: Vec<String> = ::commands::split_pasted([&text]).collect();
        let line = if let [only] = &pasted[..] { only.clone() } else { text.clone() };
        let mut tiup_action = None;
        let mut is_forced = false;
        let effect = match parse_non_console_command(&line) {
            Some(effect) => effect,
            None => {
                let command = parse_console_equivalent(&line, lang)?;
                if let Command::Tiup(TiupCommand { action, .. }) = &command {
                    is_forced = action.is_forced();
                    tiup_action = Some(without_force(action.clone()));
                } else {
                    is_forced = matches!(command, Command::Pd(PdCommand::DestroyStore(_)));
                }
                effect_of(command).ok_or_else(|| text!(lang, "before-unsupported"))?
            }
        };
        Ok(ProposedCommand {
            text,
            line,
            effect,
            tiup_action,
            is_forced,
            accepts_tiflash_pause: false,
        })
    }

    /// Whether it is `tiup cluster patch`, which is parsed as a reload.
    pub(super) fn is_patch(&self) -> bool {
        self.line.split_whitespace().nth(2) == Some("patch")
    }

    /// Whether it is an upgrade to an older version than `current`. The parsed release does not
    /// tell, because it stands for all patch releases that behave alike.
    pub(super) fn is_downgrade_from(&self, current: &str) -> bool {
        let target = self.line.split_whitespace().rev().map(unquoted).find_map(version_numbers);
        matches!(self.tiup_action, Some(TiupAction::Upgrade(..)))
            && target
                .zip(version_numbers(current))
                .is_some_and(|(target, current)| target < current)
    }

    /// Whether it is a command of `tiup cluster` for another cluster than the one called `name`.
    pub(super) fn is_for_other_cluster(&self, name: &str) -> bool {
        let words: Vec<_> = self.line.split_whitespace().collect();
        let is_tiup_cluster = matches!(words[..], ["tiup", component, ..] if !is_ctl(component));
        is_tiup_cluster && words.iter().all(|word| unquoted(word) != name)
    }

    /// The namespace that a command of kubectl names, unless the files have its Pod there.
    pub(super) fn other_namespace(&self, snapshot: &Snapshot) -> Option<&str> {
        let CommandEffect::Restart(NodeSelection::Host(pod)) = &self.effect else { return None };
        let namespace =
            unquoted(self.line.split_whitespace().skip_while(|word| *word != "-n").nth(1)?);

        // A Pod's host is `POD.SERVICE.NAMESPACE`, and may go on with `.svc`.
        let is_named = |address: &String| {
            is_on_host(pod, address)
                && host_and_port(address).0.split('.').nth(2) == Some(namespace)
        };
        let stores = snapshot.stores.values().map(|store| &store.meta.address);
        let mut addresses =
            stores.chain(snapshot.pd_members.keys()).chain(&snapshot.listed_pd_members);
        if addresses.any(is_named) { None } else { Some(namespace) }
    }

    /// The `host:port` of each PD that the command names: with pd-ctl's `-u`, or in a URL of PD's
    /// API.
    pub(super) fn pd_addresses(&self) -> Vec<String> {
        let words: Vec<_> = self.line.split_whitespace().map(unquoted).collect();
        let mut urls: Vec<&str> = Vec::new();
        if let Some((_, flag_values)) = split_pd_ctl(&words) {
            urls.extend(flag_values.into_iter().flat_map(|list| unquoted(list).split(',')));
        }
        urls.extend(words.iter().filter_map(|word| Some(word.split_once("/pd/api/")?.0)));
        urls.into_iter().map(|url| url_address(url).to_owned()).collect()
    }
}

fn without_force(mut action: TiupAction) -> TiupAction {
    match &mut action {
        TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling) => rolling.force = false,
        TiupAction::ScaleIn { force } | TiupAction::Prune { force } => *force = false,
        TiupAction::Stop
        | TiupAction::Start
        | TiupAction::Restart
        | TiupAction::ScaleOut(_)
        | TiupAction::ScaleOutPd(_) => {}
    }
    action
}

/// The three numbers of a version such as `v8.5.2-hotfix`.
fn version_numbers(version: &str) -> Option<[u32; 3]> {
    let mut parts = version.trim_start_matches('v').split(['.', '-']);
    let mut number = || parts.next()?.parse().ok();
    Some([number()?, number()?, number()?])
}

fn unquoted(word: &str) -> &str {
    word.trim_matches(['"', '\''])
}

/// Whether this is TiUP's component `ctl`, with or without a version.
fn is_ctl(component: &str) -> bool {
    component == "ctl" || component.starts_with("ctl:")
}

/// Splits a line of `pd-ctl` or `tiup ctl:VERSION pd` into pd-ctl's command and the values of its
/// `-u`; `None` for another program.
fn split_pd_ctl<'a>(words: &[&'a str]) -> Option<(Vec<&'a str>, Vec<&'a str>)> {
    let arguments = match words {
        ["tiup", component, "pd", rest @ ..] if is_ctl(component) => rest,
        [program, rest @ ..] if program.ends_with("pd-ctl") => rest,
        // pd-ctl's own prompt takes its commands without the program's name.
        ["store" | "unsafe", ..] => words,
        _ => return None,
    };
    let mut command = Vec::new();
    let mut urls = Vec::new();
    let mut arguments = arguments.iter().copied();
    while let Some(word) = arguments.next() {
        match word.strip_prefix("--pd").or_else(|| word.strip_prefix("-u")) {
            Some("") => urls.extend(arguments.next()),
            Some(attached) => urls.push(attached.trim_start_matches('=')),
            None => command.push(word),
        }
    }
    Some((command, urls))
}

/// Parses the supported commands that the console does not have; `None` for any other line.
fn parse_non_console_command(line: &str) -> Option<CommandEffect> {
    let words: Vec<_> = line.split_whitespace().collect();
    if let Some((command, _urls)) = split_pd_ctl(&words)
        && let ["store", "delete", "addr", address] = command[..]
    {
        let node = NodeSelector::At(vec![address.to_owned()]);
        return Some(CommandEffect::ScaleIn(NodeSelection::Nodes(node)));
    }

    // The other commands stop everything on one machine or Pod.
    let host = match words[..] {
        ["stop", "host", host] => {
            return Some(CommandEffect::Stop(NodeSelection::Host(host.to_owned())));
        }
        ["restart" | "reboot", "host", host] | ["reboot", host] => host,
        ["ssh", login, "reboot"] | ["ssh", login, "sudo", "reboot"] => login.rsplit('@').next()?,
        ["kubectl", "delete", "pod", pod]
        | ["kubectl", "delete", "pod", pod, "-n", _]
        | ["kubectl", "delete", "pod", "-n", _, pod]
        | ["kubectl", "-n", _, "delete", "pod", pod] => pod,
        _ => return None,
    };
    Some(CommandEffect::Restart(NodeSelection::Host(host.to_owned())))
}

/// Parses a line as a command of the console, after rewriting the forms that the console lacks into
/// commands with the same effect on the nodes.
fn parse_console_equivalent(line: &str, lang: Lang) -> Result<Command, String> {
    let line = match line.split_whitespace().collect::<Vec<_>>()[..] {
        // The console's `stop` and `start` do not record which members of PD they select. Take
        // the nodes from `restart`, which does.
        ["tiup", "cluster", verb @ ("stop" | "start"), ref rest @ ..] => {
            let restart = format!("tiup cluster restart {}", rest.join(" "));
            let Command::Tiup(command) = parse_console_equivalent(&restart, lang)? else {
                return Err(text!(lang, "before-unsupported"));
            };
            let action = if verb == "stop" { TiupAction::Stop } else { TiupAction::Start };
            return Ok(action.on(command.nodes));
        }
        // `patch` restarts nodes as `reload` does, and its `--offline` means `--skip-restart`.
        ["tiup", "cluster", "patch", name, _package, ref flags @ ..] => {
            let flags = flags.join(" ").replace("--overwrite", "");
            format!("tiup cluster reload {name} {}", flags.replace("--offline", "--skip-restart"))
        }
        // Drop `LOCATION LABELS`, which only says how far apart PD should place TiFlash replicas.
        _ => {
            let clause_start = line.to_ascii_uppercase().rfind(" LOCATION LABELS ");
            line[..clause_start.unwrap_or(line.len())].to_owned()
        }
    };

    let unsupported = text!(lang, "before-unsupported");
    match ::commands::parse(&line) {
        Ok(Request::Command(Command::Invalid(command))) => {
            Err(format!("{unsupported}\n{}", command.answer))
        }
        Ok(Request::Command(command)) => Ok(command),
        Ok(Request::Query(_) | Request::Wait(_)) => Err(unsupported),
        // The parser's error would suggest a console command, which cannot be checked either.
        Err(error)
            if matches!(error.problem, Problem::NotModelled(_) | Problem::UnreadSql { .. }) =>
        {
            Err(unsupported)
        }
        Err(error) => Err(format!("{unsupported}\n{error}")),
    }
}

/// The effect of a console command; `None` if there is no safety check for it.
#[expect(clippy::wildcard_enum_match_arm, reason = "a few commands out of all")]
fn effect_of(command: Command) -> Option<CommandEffect> {
    Some(match command {
        Command::StopStores(stores) => CommandEffect::Stop(NodeSelection::Stores(stores)),
        Command::StartStores(stores) => CommandEffect::Start(NodeSelection::Stores(stores)),
        Command::Machine(MachineCommand::Restart(stores)) => {
            CommandEffect::Restart(NodeSelection::Stores(stores))
        }
        Command::Pd(PdCommand::DeleteStore(store) | PdCommand::DestroyStore(store)) => {
            CommandEffect::ScaleIn(NodeSelection::Stores(vec![store]))
        }
        Command::Pd(PdCommand::StopPd) => {
            CommandEffect::Stop(NodeSelection::Nodes(NodeSelector::Roles(vec![TiupRole::Pd])))
        }
        Command::Pd(PdCommand::RemoveFailedStores { stores, .. }) => {
            CommandEffect::UnsafeRecovery(stores)
        }
        Command::Pd(PdCommand::RemoveTombstone) => CommandEffect::RemoveTombstones,
        Command::SetTiflashReplica { table, count } => {
            CommandEffect::SetTiflashReplica { table, count }
        }
        Command::Tiup(TiupCommand { action, nodes }) => {
            let nodes = NodeSelection::Nodes(nodes);
            match action {
                TiupAction::Stop => CommandEffect::Stop(nodes),
                TiupAction::Start => CommandEffect::Start(nodes),
                TiupAction::Restart => CommandEffect::Restart(nodes),
                TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling) => {
                    if rolling.skip_restart {
                        CommandEffect::CopyFiles(nodes)
                    } else {
                        CommandEffect::RollingRestart(nodes)
                    }
                }
                TiupAction::ScaleIn { .. } => CommandEffect::ScaleIn(nodes),
                TiupAction::Prune { .. } => CommandEffect::Prune,
                TiupAction::ScaleOut(_) | TiupAction::ScaleOutPd(_) => {
                    return None;
                }
            }
        }
        _ => return None,
    })
}

impl NodeSelection {
    /// Returns the selected stores, ascending, and the names that match no store.
    pub(super) fn resolve_stores(&self, snapshot: &Snapshot) -> (Vec<StoreId>, Vec<String>) {
        // Addresses are matched against the stores in service, since a Tombstone may have had the
        // same address as one of them.
        let in_service = || {
            snapshot.stores.values().filter(|store| store.status != Some(StoreStatus::Tombstone))
        };
        let mut stores = BTreeSet::new();
        let mut unmatched = Vec::new();
        let mut add_matches = |name: String, matches: Vec<&Store>| {
            if matches.is_empty() {
                unmatched.push(name);
            }
            stores.extend(matches.iter().map(|store| store.meta.id));
        };

        match self {
            NodeSelection::Stores(ids) => {
                for id in ids {
                    let record = snapshot.stores.get(id);
                    add_matches(id.to_string(), record.into_iter().collect());
                }
            }
            NodeSelection::Host(host) => {
                let matches: Vec<_> =
                    in_service().filter(|store| is_on_host(host, &store.meta.address)).collect();
                // A host that runs only PD has no store, and is not a mistake.
                let mut pd_members = snapshot.pd_members.keys().chain(&snapshot.listed_pd_members);
                let is_pd_only = matches.is_empty() && pd_members.any(|id| is_on_host(host, id));
                if !is_pd_only {
                    add_matches(host.clone(), matches);
                }
            }
            NodeSelection::Nodes(nodes) => {
                let (node_ids, roles) = nodes.filters();
                let has_role = |store: &&Store| {
                    roles.is_empty() || roles.contains(&TiupRole::from_engine(store.meta.engine))
                };
                for id in node_ids.iter().filter(|id| !is_pd_node_id(id)) {
                    let is_selected = |store: &&Store| has_role(store) && has_node_id(store, id);
                    let mut matches: Vec<_> = in_service().filter(is_selected).collect();
                    // Only if no store in service has this ID can it mean a Tombstone.
                    if matches.is_empty() {
                        matches.extend(snapshot.stores.values().filter(is_selected));
                    }
                    add_matches(id.clone(), matches);
                }
                // Without `-N`, the command takes every store of the selected roles.
                if node_ids.is_empty() {
                    stores.extend(in_service().filter(has_role).map(|store| store.meta.id));
                }
            }
        }
        (stores.into_iter().collect(), unmatched)
    }

    /// Whether it includes the node at a store's address, whatever the store's state.
    pub(super) fn has_store(&self, store: &Store) -> bool {
        match self {
            NodeSelection::Stores(ids) => ids.contains(&store.meta.id),
            NodeSelection::Nodes(nodes) => nodes
                .includes(TiupRole::from_engine(store.meta.engine), |id| has_node_id(store, id)),
            NodeSelection::Host(host) => is_on_host(host, &store.meta.address),
        }
    }

    /// Whether it includes TiUP's node `id`.
    pub(super) fn has_node(&self, id: &str, node: &TiupNode) -> bool {
        match self {
            NodeSelection::Stores(_) => false,
            NodeSelection::Nodes(nodes) => {
                let (ids, roles) = nodes.filters();
                (roles.is_empty() || node.role().is_some_and(|role| roles.contains(&role)))
                    && (ids.is_empty() || ids.iter().any(|named| named == id))
            }
            NodeSelection::Host(host) => is_on_host(host, id),
        }
    }

    /// Whether it selects every node of a role, and not single ones by their IDs.
    pub(super) fn is_all_of(&self, role: TiupRole) -> bool {
        matches!(self, NodeSelection::Nodes(nodes) if nodes.includes(role, |_| false))
    }

    pub(super) fn includes_pd(&self) -> bool {
        matches!(self, NodeSelection::Nodes(nodes) if nodes.includes_pd())
    }

    pub(super) fn names_tidb(&self) -> bool {
        matches!(self, NodeSelection::Nodes(nodes) if nodes.names_tidb())
    }

    /// Whether it includes the member of PD with this node ID.
    pub(super) fn has_pd_member(&self, member: &str) -> bool {
        match self {
            NodeSelection::Stores(_) => false,
            NodeSelection::Nodes(nodes) => nodes.includes(TiupRole::Pd, |id| id == member),
            NodeSelection::Host(host) => is_on_host(host, member),
        }
    }
}

/// Whether an address is on a machine or a Pod. A Pod's address is its name, followed by a service
/// such as `basic-tikv-peer`.
fn is_on_host(host: &str, address: &str) -> bool {
    let (address_host, _port) = host_and_port(address);
    let address_host = address_host.trim_matches(['[', ']']);
    address_host == host.trim_matches(['[', ']'])
        || address_host
            .split_once('.')
            .is_some_and(|(pod, rest)| pod == host && rest.contains("-peer"))
}

/// Whether `id` is the store's address, or its node ID in TiUP.
fn has_node_id(store: &Store, id: &str) -> bool {
    store.meta.address == id || tiup_node_id(store) == id
}

/// The store's node ID as TiUP shows it, or else with the default ports.
pub(super) fn tiup_node_id(store: &Store) -> String {
    store.node.clone().unwrap_or_else(|| node_id(store.meta.engine, &store.meta.address))
}
