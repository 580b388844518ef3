//! A run as a trace in the Informal Trace Format (Apalache's ADR 015), which model checkers and
//! trace viewers read. Each recorded view is a state.

use serde_json::{Value, json};

use crate::state::cluster_view::{Cell, ClusterView, Disk, Lane, Process, RegionRow, TableRow};

use super::plain;

/// The variables of every state.
const VARS: [&str; 7] =
    ["at_ms", "stores", "regions", "tables", "recovery_stage", "failed_resolves", "dead_peers"];

/// The ITF trace of one cluster, with a state for each of its `views`. `source` names the scenario.
pub fn itf<'a>(source: &str, views: impl Iterator<Item = &'a ClusterView>) -> String {
    let meta = json!({
        "format": "ITF",
        "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        "source": plain(source),
        "description": "Recorded by RegionScope",
    });
    let vars = json!(VARS);
    // Write one state per line, so that people can compare long traces.
    let mut out = format!("{{\"#meta\":{meta},\n\"vars\":{vars},\n\"states\":[");
    for (index, view) in views.enumerate() {
        out.push_str(if index == 0 { "\n" } else { ",\n" });
        out.push_str(&state(index as u64, view).to_string());
    }
    out.push_str("\n]}\n");
    out
}

/// The ITF state for a view, with a value for each of `VARS`. `index` is its position in the trace.
fn state(index: u64, view: &ClusterView) -> Value {
    let stores = view.matrix.lanes.iter().map(|store| (number(store.store.0), store_record(store)));
    let regions = view.matrix.rows.iter().map(|row| (number(row.region.0), region(view, row)));
    let tables = view.tables.iter().map(|row| (json!(plain(&row.name)), table(row)));
    json!({
        "#meta": {"index": index},
        VARS[0]: number(view.at.0),
        VARS[1]: map(stores),
        VARS[2]: map(regions),
        VARS[3]: map(tables),
        VARS[4]: view.pd.recovery.stage.name(),
        VARS[5]: number(view.headline.failed_resolves),
        VARS[6]: number(view.headline.dead_peers as u64),
    })
}

fn store_record(store: &Lane) -> Value {
    let process = match store.process {
        Process::Running => "running",
        Process::Stopped => "stopped",
    };
    json!({
        "engine": store.engine.name(),
        "zone": plain(&store.zone),
        "address": plain(&store.address),
        "process": process,
        "pd": store.standing.name(),
    })
}

/// The ITF record of a Region: its leader, its epoch, its members by store, and the stores that
/// have a peer of it on disk.
fn region(view: &ClusterView, row: &RegionRow) -> Value {
    let mut members = Vec::new();
    let mut held_by = Vec::new();
    for (store, cell) in view.matrix.lanes.iter().zip(row.cells.iter()) {
        if let Some(peer) = cell.member {
            // The names of the variants are part of the format.
            let member = json!({
                "peer": number(peer.id.0),
                "role": format!("{:?}", peer.role),
                "condition": format!("{:?}", cell.condition),
            });
            members.push((number(store.store.0), member));
        }
        if is_held(cell) {
            held_by.push(number(store.store.0));
        }
    }

    let leader = row.leader.map(|store| number(store.0));
    json!({
        // ITF has no null, so the leader is a set with one element or none.
        "leader": {"#set": leader.as_slice()},
        "version": number(row.epoch.version),
        "conf_ver": number(row.epoch.conf_ver),
        "members": map(members.into_iter()),
        "held_by": {"#set": held_by},
    })
}

fn is_held(cell: &Cell) -> bool {
    match cell.disk {
        Disk::Peer(_) | Disk::Uninitialised(_) => true,
        Disk::Nothing | Disk::Tombstone(_) | Disk::Unread => false,
    }
}

fn table(table: &TableRow) -> Value {
    json!({
        "tiflash_replicas": number(table.replica_count),
        "available": table.available,
        "progress_bp": number(table.progress_bp),
    })
}

/// Encodes key-value pairs as an ITF map.
fn map(pairs: impl Iterator<Item = (Value, Value)>) -> Value {
    json!({"#map": Vec::from_iter(pairs)})
}

/// Encodes an integer. ITF allows no JSON number in a state, however small.
fn number(number: u64) -> Value {
    json!({"#bigint": number.to_string()})
}
