//! A run as a trace in the Informal Trace Format (Apalache's ADR 015), which model checkers and
//! trace viewers read. Each recorded view is a state.

use serde_json::{Value, json};

use crate::state::cluster_view::{Cell, ClusterView, Disk, Process, RegionRow, TableRow};

use super::plain;

/// The variables of every state.
const VARS: [&str; 7] =
    ["at_ms", "stores", "regions", "tables", "recovery_stage", "failed_resolves", "dead_peers"];

/// The trace of one world's views in order; `source` names the scenario.
pub fn itf<'a>(source: &str, views: impl Iterator<Item = &'a ClusterView>) -> String {
    let meta = json!({
        "format": "ITF",
        "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        "source": plain(source),
        "description": "Recorded by RegionScope",
    });
    let vars = json!(VARS);
    // A state a line: traces are long, and are compared by people.
    let mut out = format!("{{\"#meta\":{meta},\n\"vars\":{vars},\n\"states\":[");
    for (index, view) in views.enumerate() {
        out.push_str(if index == 0 { "\n" } else { ",\n" });
        out.push_str(&state(index as u64, view).to_string());
    }
    out.push_str("\n]}\n");
    out
}

fn state(index: u64, view: &ClusterView) -> Value {
    let lanes = view.matrix.lanes.iter();
    let stores = lanes.map(|lane| {
        let process = match lane.process {
            Process::Running => "running",
            Process::Stopped => "stopped",
        };
        let store = json!({
            "engine": lane.engine.name(),
            "zone": plain(&lane.zone),
            "address": plain(&lane.address),
            "process": process,
            "pd": lane.standing.name(),
        });
        (number(lane.store.0), store)
    });
    let regions = view.matrix.rows.iter().map(|row| (number(row.region.0), region(view, row)));
    let tables = view.tables.iter().map(|t| (json!(plain(&t.name)), table(t)));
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

fn region(view: &ClusterView, row: &RegionRow) -> Value {
    let at = |lane: usize| number(view.matrix.lanes[lane].store.0);
    let members = row.cells.iter().enumerate().filter_map(|(lane, cell)| {
        let peer = cell.member?;
        let member = json!({
            "peer": number(peer.id.0),
            "role": format!("{:?}", peer.role),
            "condition": format!("{:?}", cell.condition),
        });
        Some((at(lane), member))
    });
    let held = row.cells.iter().enumerate().filter(|(_, cell)| is_held(cell));
    let leader = row.leader.map(|store| number(store.0));
    json!({
        // A set of one or none: ITF knows no absence.
        "leader": {"#set": leader.as_slice()},
        "version": number(row.epoch.version),
        "conf_ver": number(row.epoch.conf_ver),
        "members": map(members),
        "held_by": {"#set": Value::from_iter(held.map(|(lane, _)| at(lane)))},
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

fn map(pairs: impl Iterator<Item = (Value, Value)>) -> Value {
    json!({"#map": Vec::from_iter(pairs)})
}

/// ITF allows no JSON number in a state, however small.
fn number(number: u64) -> Value {
    json!({"#bigint": number.to_string()})
}
