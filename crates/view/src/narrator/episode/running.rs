//! Words commands while they run, for a step of a story that is playing.
//!
//! Most commands get the narrator's clause. Only those whose clause reports a result, such as
//! "recovery has finished" or "TiKV 1 is back", have words of their own here.

use std::mem::discriminant;

use sim::command::MachineCommand;
use sim::tiup::{NodeSelector, TiupCommand};
use sim::{Command, PdCommand, StoreId};
use text::text;

use super::action::{Action, stores_at};
use crate::state::cluster_view::short_table_name;
use crate::{ClusterView, Lang};

/// More stores or tables than this are counted instead of named. The narrator's headlines count
/// from three on, but a line of its own has room to tell the audience where to look.
const MAX_NAMES: usize = 6;

/// Whether two commands differ at most in what they act on, so that one clause can tell both.
pub fn are_of_one_kind(first: &Command, second: &Command) -> bool {
    use Command::{LoseDisk, Machine, Pd, SetTiflashReplica, StartStores, StopStores};
    match (first, second) {
        (SetTiflashReplica { count, .. }, SetTiflashReplica { count: other, .. }) => count == other,
        (StopStores(_) | StartStores(_) | LoseDisk(_) | Command::AddStores(_), _) => {
            discriminant(first) == discriminant(second)
        }
        (Machine(MachineCommand::Restart(_)), Machine(MachineCommand::Restart(_)))
        | (Pd(PdCommand::DeleteStore(_)), Pd(PdCommand::DeleteStore(_))) => true,
        // Other commands share a clause if they would repeat it.
        _ => first == second,
    }
}

/// Says what commands [of one kind](are_of_one_kind) do, as a clause without a full stop.
pub fn running_clause(commands: &[&Command], view: &ClusterView, lang: Lang) -> String {
    let Some(&first) = commands.first() else { return String::new() };
    let ids: Vec<StoreId> = commands.iter().flat_map(|command| named_stores(command)).collect();
    let stores = store_names(&ids, view, lang);
    let count = ids.len();

    match first {
        Command::StopStores(_) => text!(lang, "running-stop", stores, count),
        Command::StartStores(_) => text!(lang, "running-start", stores, count),
        Command::Machine(MachineCommand::Restart(_)) => {
            text!(lang, "running-restart", stores, count)
        }
        Command::AddStores(_) => text!(lang, "running-join", stores, count),
        Command::LoseDisk(_) => text!(lang, "running-lose-disk", stores, count),
        Command::Pd(PdCommand::StopPd) => text!(lang, "running-stop", stores = "PD", count = 1),
        Command::Pd(PdCommand::StartPd) => text!(lang, "running-start", stores = "PD", count = 1),
        Command::Pd(PdCommand::SetMaxReplicas(count)) => text!(lang, "running-max-replicas", count),
        Command::Pd(PdCommand::ForceNewPdCluster | PdCommand::ForceNewPdClusterOn(_)) => {
            text!(lang, "running-pd-new-cluster")
        }
        Command::Pd(PdCommand::RecoverPd | PdCommand::RebuildPd { .. }) => {
            text!(lang, "running-pd-recover")
        }
        Command::Pd(PdCommand::RemoveFailedStores { .. }) if ids.is_empty() => {
            text!(lang, "running-recover-detected")
        }
        Command::Pd(PdCommand::RemoveFailedStores { .. }) => text!(lang, "running-recover", stores),
        Command::Pd(PdCommand::DeleteStore(_)) => text!(lang, "done-scale-in", stores, count),
        Command::SetLoad { tables, writes_per_minute } => {
            let tables = table_names(tables.iter(), lang);
            if *writes_per_minute == 0 {
                text!(lang, "running-writes-end", tables)
            } else {
                text!(lang, "running-writes", tables)
            }
        }
        Command::SetTiflashReplica { count, .. } => {
            let tables = commands.iter().filter_map(|command| match command {
                Command::SetTiflashReplica { table, .. } => Some(table),
                _ => None,
            });
            text!(lang, "running-tiflash", tables = table_names(tables, lang), count)
        }
        Command::Tiup(command) => tiup_clause(command, view, lang),
        _ => Action::from_last_command(first, commands, view).clause(view, lang),
    }
}

fn tiup_clause(command: &TiupCommand, view: &ClusterView, lang: Lang) -> String {
    let action = command.action.name();
    if let NodeSelector::At(nodes) = &command.nodes {
        // A node that is no store, such as a member of PD, would be missing from the names.
        let ids = stores_at(nodes, view);
        if !ids.is_empty() && ids.len() == nodes.len() {
            return text!(lang, "running-tiup", action, stores = store_names(&ids, view, lang));
        }
    }
    text!(lang, "done-tiup-running", action)
}

/// The stores that a command with words of its own acts on.
fn named_stores(command: &Command) -> Vec<StoreId> {
    match command {
        Command::StopStores(ids)
        | Command::StartStores(ids)
        | Command::Machine(MachineCommand::Restart(ids))
        | Command::Pd(PdCommand::RemoveFailedStores { stores: ids, .. }) => ids.clone(),
        Command::LoseDisk(id) | Command::Pd(PdCommand::DeleteStore(id)) => vec![*id],
        Command::AddStores(stores) => stores.iter().map(|store| store.id).collect(),
        _ => Vec::new(),
    }
}

/// Names stores as their cards do, with each engine once: "TiKV 5, 6, 8 and TiFlash 503".
fn store_names(ids: &[StoreId], view: &ClusterView, lang: Lang) -> String {
    if ids.len() > MAX_NAMES {
        return text!(lang, "guide-stores", count = ids.len());
    }
    let mut names = Vec::new();
    let mut previous = None;
    for &id in ids {
        names.push(crate::words::names::store_name_after(view, previous, id, lang));
        previous = Some(id);
    }
    list_with_and(&names, lang)
}

/// Names tables without their database. A command that names none is for all tables.
fn table_names<'a>(tables: impl Iterator<Item = &'a String>, lang: Lang) -> String {
    let names: Vec<String> = tables.map(|table| short_table_name(table).to_owned()).collect();
    match names.len() {
        0 => text!(lang, "running-all-tables"),
        1..=MAX_NAMES => list_with_and(&names, lang),
        count => text!(lang, "picture-tables", count),
    }
}

fn list_with_and(names: &[String], lang: Lang) -> String {
    match names {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => text!(lang, "guide-pair", first = lang.list(first), second = last),
    }
}
