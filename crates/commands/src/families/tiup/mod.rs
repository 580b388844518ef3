//! `tiup cluster …` in the console, where the cluster's name makes no difference. The flags are
//! those of TiUP's `components/cluster/command`.
//!
//! Start at [`SYNTAX`]. [`call`] parses the subcommands that act on deployed nodes, and [`options`]
//! the arguments that all subcommands share.

pub(crate) mod call;
pub(crate) mod options;

use sim::file::{FileContent, FileReader};
use sim::store::Engine;
use sim::tiup::{NewNode, NodeSelector, Rolling, TiupAction, TiupCommand, TiupRole, node_id};
use sim::{Command, Release};

use crate::families::files;
use crate::families::tiup::options::{
    NAME_AND_ARGUMENT, global_flags, node_flags, parse_flags, parse_with_cluster_name,
    selected_nodes, selection_flags,
};
use crate::grammar::menu_context::MenuContext;
use crate::grammar::menu_item::{
    MenuGroup::Inspect, MenuGroup::Process, MenuItemSpec, MenuKind, offer, run, show,
};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::request::Request;
use crate::request::query::Query;

const SELECTION: &str = "NAME [-N HOST:PORT,…] [-R ROLE,…]";

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("tiup cluster display", "[NAME] [-R ROLE,…]", "command-tiup-display", |words| {
        let flags = parse_flags(words, &format!("{} --status-timeout=", selection_flags()))?;
        Ok(Request::Query(Query::Nodes(selected_nodes(&flags)?)))
    }),
    other("tiup cluster stop", SELECTION, "command-tiup-stop",
        |words| call::parse_process_action(TiupAction::Stop, words)?.into_request())
        .replies("Stopped cluster successfully"),
    other("tiup cluster start", SELECTION, "command-tiup-start",
        |words| call::parse_process_action(TiupAction::Start, words)?.into_request())
        .replies("Started cluster successfully"),
    other("tiup cluster restart", SELECTION, "command-tiup-restart",
        |words| call::parse_process_action(TiupAction::Restart, words)?.into_request())
        .replies("Restarted cluster successfully"),
    other("tiup cluster reload", "NAME [-N HOST:PORT,…] [-R ROLE,…] [--force]",
        "command-tiup-reload", |words| call::parse_reload(words)?.into_request())
        .replies("Reloaded cluster successfully"),
    other("tiup cluster upgrade", "NAME VERSION [--force]", "command-tiup-upgrade",
        |words| call::parse_upgrade(words)?.into_request())
        .replies("Upgraded cluster successfully"),
    other("tiup cluster scale-out", "NAME FILE", "command-tiup-scale-out", |words| {
        let known = "--user|-u= --identity_file|-i= --password|-p --skip-create-user --no-labels";
        let known = format!("{known} {}", global_flags());
        let flags = parse_with_cluster_name(words, &known, NAME_AND_ARGUMENT)?;
        let file = flags.positional.get(1).ok_or_else(|| words.expected("expect-topology-file"))?;
        files::command_with_file(FileReader::ScaleOut, file.word())
    }).replies("Scaled cluster out successfully"),
    other("tiup cluster scale-in", "NAME -N HOST:PORT,… [--force]", "command-tiup-scale-in",
        |words| call::parse_scale_in(words)?.into_request())
        .replies("Scaled cluster in successfully"),
    other("tiup cluster prune", "NAME [--force]", "command-tiup-prune",
        |words| call::parse_prune(words)?.into_request()).replies("Destroy success"),
    other("tiup cluster audit", "", "command-tiup-audit", |words| {
        words.expect_end()?;
        Ok(Request::Query(Query::TiupOutput))
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Cluster], Inspect, "command-tiup-display", when::always,
        |_| show(Query::Nodes(NodeSelector::All))),
    offer(&[MenuKind::Cluster], Inspect, "command-tiup-audit", when::always,
        |_| show(Query::TiupOutput)),
    offer(&[MenuKind::Cluster], Process, "command-tiup-upgrade", when::always,
        |_| run(Command::upgrade(Release::latest()))).edit(Slot::Version),
    offer(&[MenuKind::Cluster], Process, "command-tiup-stop", when::always,
        |_| all_tikv(TiupAction::Stop)).edit(Slot::Role),
    offer(&[MenuKind::Cluster], Process, "command-tiup-start", when::always,
        |_| all_tikv(TiupAction::Start)).edit(Slot::Role),
    offer(&[MenuKind::Cluster], Process, "command-tiup-restart", when::always,
        |_| all_tikv(TiupAction::Restart)).edit(Slot::Role),
    offer(&[MenuKind::Cluster], Process, "command-tiup-reload", when::always,
        |_| all_tikv(TiupAction::Reload(Rolling::default()))).edit(Slot::Role),
    offer(&[MenuKind::Cluster], Process, "menu-scale-out", when::always, |ctx| {
        let (engine, address) = (Engine::TiKv, ctx.cluster.unused_address(Engine::TiKv));
        let node = NewNode { engine, address, labels: Default::default() };
        run(TiupAction::ScaleOut(vec![node]).on(NodeSelector::All))
    }).edit_after("host:"),
    offer(&[MenuKind::Store], Process, "menu-reload-node", when::running,
        |ctx| on_store(TiupAction::Reload(Rolling::default()), ctx)),
    offer(&[MenuKind::Store], Process, "menu-scale-in", when::not_tombstone,
        |ctx| on_store(TiupAction::ScaleIn { force: false }, ctx)),
    offer(&[MenuKind::Store], Process, "menu-scale-in-force", when::always,
        |ctx| on_store(TiupAction::ScaleIn { force: true }, ctx)).dangerous(),
    offer(&[MenuKind::Cluster, MenuKind::Store], Process, "command-tiup-prune",
        when::some_tombstone,
        |_| run(TiupAction::Prune { force: false }.on(NodeSelector::All))).dangerous(),
];

fn all_tikv(action: TiupAction) -> Option<Request> {
    run(action.on(NodeSelector::Roles(vec![TiupRole::Tikv])))
}

fn on_store(action: TiupAction, ctx: &MenuContext<'_>) -> Option<Request> {
    run(action.on(NodeSelector::At(vec![node_id(ctx.store?.engine, ctx.store?.address)])))
}

/// Prints a TiUP command as it is typed. The simulated cluster's name is `regionscope`.
pub(crate) fn line(TiupCommand { action, nodes }: &TiupCommand) -> String {
    // A scale-out carries its topology as an inline file.
    if let TiupAction::ScaleOut(new_nodes) = action {
        return files::inline_line(FileReader::ScaleOut, &FileContent::Topology(new_nodes.clone()));
    }
    if let TiupAction::ScaleOutPd(hosts) = action {
        return files::inline_line(FileReader::ScaleOut, &FileContent::PdTopology(hosts.clone()));
    }

    let mut line = format!("tiup cluster {} regionscope{}", action.name(), node_flags(nodes));
    if let TiupAction::Upgrade(target, _) = action {
        line += &format!(" v{}", target.version);
    }
    if action.is_forced() {
        line += " --force";
    }
    if let TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling) = action {
        // The two subcommands have different flags for not restarting the nodes.
        if rolling.skip_restart {
            let is_upgrade = matches!(action, TiupAction::Upgrade(..));
            line += if is_upgrade { " --offline" } else { " --skip-restart" };
        }
        if rolling.transfer_timeout_s != Rolling::default().transfer_timeout_s {
            line += &format!(" --transfer-timeout {}", rolling.transfer_timeout_s);
        }
    }
    line
}

/// The subcommands that are printed with the simulated cluster's name.
const NAMED: [&str; 9] =
    ["exec", "start", "stop", "restart", "reload", "upgrade", "scale-in", "scale-out", "prune"];

/// The cluster's name in a typed line `tiup cluster ACTION NAME …`. `None` if there is none, if it
/// has unusual characters, or if it is the simulation's own name, `regionscope`.
pub fn cluster_name(line: &str) -> Option<&str> {
    let words: Vec<_> = line.split_whitespace().take(4).collect();
    let ["tiup", "cluster", action, name] = words[..] else { return None };
    let takes_name = action == "display" || NAMED.contains(&action);
    (takes_name && is_plain_name(name) && name != "regionscope").then_some(name)
}

const MAX_NAME_BYTES: usize = 120;

/// Whether the name of a cluster or of a member of PD is short, and needs no quoting in a command.
pub fn is_plain_name(name: &str) -> bool {
    name.len() <= MAX_NAME_BYTES
        && name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
}

/// Puts `name` as the cluster's name into all printed TiUP commands in `text`. Without a name, the
/// text stays as it is.
pub fn with_cluster_name(text: &str, name: Option<&str>) -> String {
    let Some(name) = name else { return text.to_owned() };
    // `display` is printed without a name, but a sentence may quote it with one.
    let display = "tiup cluster display";
    let text = text.replace(&format!("{display} regionscope"), display);
    let mut text = text.replace(display, &format!("{display} {name}"));
    for action in NAMED {
        let command = format!("tiup cluster {action}");
        text = text.replace(&format!("{command} regionscope"), &format!("{command} {name}"));
    }
    text
}
