//! A run as a trace in the Informal Trace Format (Apalache's ADR 015), which model checkers and
//! trace viewers read. Each recorded view is a state.

use serde_json::{Value, json};

use crate::state::cluster_view::{
    Cell, ClusterView, PeerOnDisk, ProcessState, RegionRow, StoreView, TableView,
};

use super::{sanitize_name, sanitize_text};

/// The variables of every state.
const VARS: [&str; 7] =
    ["at_ms", "stores", "regions", "tables", "recovery_stage", "failed_resolves", "dead_peers"];

/// The ITF trace of one cluster, with a state for each of its `views`. `source` names the scenario.
pub fn itf<'a>(source: &str, views: impl Iterator<Item = &'a ClusterView>) -> String {
    let meta = json!({
        "format": "ITF",
        "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        "source": sanitize_text(source),
        "description": "Recorded by RegionScope",
    });
    let vars = json!(VARS);
    // Write one state per line, so that people can compare long traces.
    let mut out = format!("{{\"#meta\":{meta},\n\"vars\":{vars},\n\"states\":[");
    for (index, view) in views.enumerate() {
        out.push_str(if index == 0 { "\n" } else { ",\n" });
        out.push_str(&itf_state(index as u64, view).to_string());
    }
    out.push_str("\n]}\n");
    out
}

/// The ITF state for a view, with a value for each of `VARS`. `index` is its position in the trace.
fn itf_state(index: u64, view: &ClusterView) -> Value {
    let stores =
        view.matrix.stores.iter().map(|store| (itf_integer(store.id.0), store_record(store)));
    let regions =
        view.matrix.rows.iter().map(|row| (itf_integer(row.region.0), region_record(view, row)));
    let tables = view.tables.iter().map(|row| (json!(sanitize_name(&row.name)), table_record(row)));
    json!({
        "#meta": {"index": index},
        VARS[0]: itf_integer(view.at.0),
        VARS[1]: itf_map(stores),
        VARS[2]: itf_map(regions),
        VARS[3]: itf_map(tables),
        VARS[4]: view.pd.recovery.stage.name(),
        VARS[5]: itf_integer(view.totals.failed_resolves),
        VARS[6]: itf_integer(view.totals.dead_peers as u64),
    })
}

fn store_record(store: &StoreView) -> Value {
    let process = match store.process {
        ProcessState::Running => "running",
        ProcessState::Stopped => "stopped",
    };
    json!({
        "engine": store.engine.name(),
        "zone": sanitize_name(&store.zone),
        "address": sanitize_name(&store.address),
        "process": process,
        "pd": store.pd_status.name(),
    })
}

/// The ITF record of a Region: its leader, its epoch, its members by store, and the stores that
/// have a peer of it on disk.
fn region_record(view: &ClusterView, row: &RegionRow) -> Value {
    let mut members = Vec::new();
    let mut held_by = Vec::new();
    for (store, cell) in view.matrix.stores.iter().zip(row.cells.iter()) {
        if let Some(peer) = cell.member {
            // The names of the variants are part of the format.
            let member = json!({
                "peer": itf_integer(peer.id.0),
                "role": format!("{:?}", peer.role),
                "condition": format!("{:?}", cell.condition),
            });
            members.push((itf_integer(store.id.0), member));
        }
        if has_peer_on_disk(cell) {
            held_by.push(itf_integer(store.id.0));
        }
    }

    let leader = row.leader.map(|store| itf_integer(store.0));
    json!({
        // ITF has no null, so the leader is a set with one element or none.
        "leader": {"#set": leader.as_slice()},
        "version": itf_integer(row.configuration.epoch.version),
        "conf_ver": itf_integer(row.configuration.epoch.conf_ver),
        "members": itf_map(members.into_iter()),
        "held_by": {"#set": held_by},
    })
}

fn has_peer_on_disk(cell: &Cell) -> bool {
    match cell.disk {
        PeerOnDisk::Peer(_) | PeerOnDisk::Uninitialised(_) => true,
        PeerOnDisk::Nothing | PeerOnDisk::Tombstone(_) | PeerOnDisk::Unread => false,
    }
}

fn table_record(table: &TableView) -> Value {
    json!({
        "tiflash_replicas": itf_integer(table.replica_count),
        "available": table.available,
        "progress_bp": itf_integer(table.progress_bp),
    })
}

/// Encodes key-value pairs as an ITF map.
fn itf_map(pairs: impl Iterator<Item = (Value, Value)>) -> Value {
    json!({"#map": pairs.collect::<Vec<_>>()})
}

/// Encodes an integer. ITF allows no JSON number in a state, however small.
fn itf_integer(number: u64) -> Value {
    json!({"#bigint": number.to_string()})
}
