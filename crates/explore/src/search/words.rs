//! Titles for the steps of a sequence that a search has found.

use sim::fault::Node;
use sim::store::Engine;
use sim::{Command, PdCommand, Setup, StoreId, TableCommand};
use text::{Lang, text};

/// The title of a step: its kind and, after a colon, its stores or table. Rarer commands get the
/// same sentence as in the lab's history.
#[expect(clippy::wildcard_enum_match_arm, reason = "it only presents")]
pub fn step_title(command: &Command, setup: &Setup, lang: Lang) -> String {
    let name_stores = |stores: &[StoreId]| store_names(stores, setup, lang);
    let name_nodes = |nodes: &[Node]| {
        let store = |node: &Node| if let Node::Store(id) = node { Some(*id) } else { None };
        name_stores(&nodes.iter().filter_map(store).collect::<Vec<_>>())
    };
    match command {
        Command::SetLoad { tables, writes_per_minute: 1.. } if !tables.is_empty() => {
            text!(lang, "found-load", tables = lang.list(tables))
        }
        Command::Delay { links, .. } => {
            text!(lang, "found-delay", from = name_nodes(&links.from), to = name_nodes(&links.to))
        }
        Command::Cut(links) => {
            text!(lang, "found-cut", from = name_nodes(&links.from), to = name_nodes(&links.to))
        }
        Command::StopStores(stores) => {
            text!(lang, "found-stop", count = stores.len(), stores = name_stores(stores))
        }
        Command::SetTiflashReplica { table, count } => text!(lang, "found-replicas", table, count),
        Command::Table(TableCommand::Split { table, .. }) => text!(lang, "found-split", table),
        Command::Pd(PdCommand::RemoveFailedStores { auto_detect: true, .. }) => {
            text!(lang, "found-recover-all")
        }
        Command::Pd(PdCommand::RemoveFailedStores { stores, .. }) => {
            text!(lang, "found-recover", stores = name_stores(stores))
        }
        Command::Pd(PdCommand::DeleteStore(store)) => {
            text!(lang, "found-delete", store = name_stores(&[*store]))
        }
        Command::Pd(PdCommand::RemoveTombstone) => text!(lang, "found-remove-tombstone"),
        Command::Pd(PdCommand::ForceNewPdCluster) => text!(lang, "found-new-pd"),
        Command::Pd(PdCommand::RecoverPd) => text!(lang, "found-recover-pd"),
        _ => commands::describe_command(command, lang.into()),
    }
}

/// Names stores as the picture does: `TiKV 1, 2, TiFlash 502`. A store that the sequence itself
/// added is not in `setup`, so it is just called `store`.
fn store_names(stores: &[StoreId], setup: &Setup, lang: Lang) -> String {
    let mut groups = Vec::new();
    for (engine, name) in
        [(Some(Engine::TiKv), "TiKV"), (Some(Engine::TiFlash), "TiFlash"), (None, "store")]
    {
        let is_of_engine = |id: &&StoreId| {
            let store = setup.stores.iter().find(|store| store.meta.id == **id);
            store.map(|store| store.meta.engine) == engine
        };
        let ids: Vec<_> = stores.iter().filter(is_of_engine).map(StoreId::to_string).collect();
        if !ids.is_empty() {
            groups.push(format!("{name} {}", lang.list(&ids)));
        }
    }
    lang.list(&groups)
}
