//! What `tiup cluster display` says of the nodes, and `tikv-ctl` of a store's disk.

use sim::sorted::SortedMap;

use commands::Place;
use serde_json::{Value, json};
use sim::raftstore::PeerOnDisk;
use sim::store::StoreStatus;
use sim::{Cluster, Refusal, RegionId, StoreId};

use super::pretty;
use super::refused;
use super::store::status_address;
use crate::Lang;

/// `tiup cluster display`: a line a node.
pub fn nodes(cluster: &Cluster) -> String {
    let pd = if cluster.pd().silence().is_some() { "Down" } else { "Up|L" };
    let dir = |name: &str| (format!("/{name}/data"), format!("/{name}"));
    let mut rows: Vec<[String; 7]> = vec![
        ["ID", "Role", "Host", "Ports", "Status", "Data Dir", "Deploy Dir"].map(str::to_owned),
    ];
    let (data, deploy) = dir("pd");
    let ports = "2379/2380".to_owned();
    rows.push([
        "pd:2379".to_owned(),
        "pd".to_owned(),
        "pd".to_owned(),
        ports,
        pd.to_owned(),
        data,
        deploy,
    ]);
    for store in cluster.stores() {
        let (meta, status_address) = (store.meta(), status_address(store.meta()));
        let (host, port) = meta.address.rsplit_once(':').unwrap_or((&meta.address, ""));
        let status_port = status_address.rsplit_once(':').map_or("", |(_, port)| port);
        let (data, deploy) = dir(&format!("tikv/{}", meta.id));
        rows.push([
            meta.address.clone(),
            meta.engine.name().to_ascii_lowercase(),
            host.to_owned(),
            format!("{port}/{status_port}"),
            status(cluster, meta.id),
            data,
            deploy,
        ]);
    }
    draw(&rows)
}

/// tiup asks PD of a store, and knows nothing where PD is silent or has no record.
fn status(cluster: &Cluster, store: StoreId) -> String {
    let record = cluster.pd().stores().get(&store).filter(|_| cluster.pd().silence().is_none());
    let status = record.map(|record| record.status(cluster.now()));
    match status {
        None => "N/A",
        Some(StoreStatus::Offline) => "Pending Offline",
        Some(status) => status.name(),
    }
    .to_owned()
}

fn draw(rows: &[[String; 7]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or_default();
    let widths: [usize; 7] = std::array::from_fn(width);
    let line = |cells: &[String; 7]| {
        let cells = cells.iter().zip(widths).map(|(cell, width)| format!("{cell:<width$}"));
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned()
    };
    let mut lines: Vec<String> = rows.iter().map(line).collect();
    let rule: [String; 7] = std::array::from_fn(|column| "-".repeat(rows[0][column].len()));
    lines.insert(1, line(&rule));
    lines.push(format!("Total nodes: {}", rows.len() - 1));
    lines.join("\n")
}

/// `tikv-ctl … raft region …`: what lies on a store's disk, by the region's id as text.
/// TiKV: `cmd/tikv-ctl/src/executor.rs:dump_region_info`.
///
/// # Errors
/// Where there is no such store.
pub fn raft_region(
    cluster: &Cluster,
    at: &Place,
    region: Option<RegionId>,
    lang: Lang,
) -> Result<String, String> {
    let store = match at {
        Place::Store(id) => cluster.store(*id).ok_or(Refusal::UnknownStore(*id)),
        Place::Host(address) => {
            let found = cluster.stores().find(|store| store.meta().listens_at(address));
            found.ok_or_else(|| Refusal::UnknownAddress(address.clone()))
        }
    };
    let store = store.map_err(|refusal| refused(cluster, &refusal, lang))?;
    let peers = store.peers_on_disk();
    let asked = peers.iter().filter(|(id, _)| region.is_none_or(|region| region == **id));
    let infos: SortedMap<String, Value> =
        asked.map(|(id, peer)| (id.to_string(), region_info(peer))).collect();
    Ok(pretty(&Value::from_iter([("region_infos", Value::from_iter(infos))])))
}

fn region_info(peer: &PeerOnDisk) -> Value {
    let (region, (index, term)) = (&peer.region, peer.truncated);
    let members = region.peers.iter().map(
        |member| json!({"id": member.id.0, "role": member.role.name(), "store_id": member.store.0}),
    );
    json!({
        "raft_apply_state": {
            "applied_index": peer.applied,
            "commit_index": peer.commit,
            "truncated_state": {"index": index, "term": term},
        },
        "raft_local_state": {
            "hard_state": {"commit": peer.commit, "term": peer.term, "vote": peer.vote},
            "last_index": peer.last_index,
        },
        "region_id": region.id.0,
        "region_local_state": {"region": {
            "end_key": region.end.to_string(),
            "id": region.id.0,
            "peers": Value::from_iter(members),
            "region_epoch": {"conf_ver": region.epoch.conf_ver, "version": region.epoch.version},
            "start_key": region.start.to_string(),
            "state": "Normal",
        }},
    })
}
