//! The output of `tikv-ctl`, which reads and edits the data on a store's disk.

use sim::sorted::SortedMap;

use commands::TikvCtlTarget;
use serde_json::{Value, json};
use sim::command::MachineCommand;
use sim::raftstore::PeerOnDisk;
use sim::{Cluster, EventKind, Refusal, RegionId};
use text::Lang;

use super::pretty_json;
use super::refused;

/// The output of a command of tikv-ctl that has just changed a disk; `None` for other commands.
/// TiKV: `cmd/tikv-ctl/src/executor.rs`.
pub(super) fn accepted(cluster: &Cluster, command: &MachineCommand) -> Option<String> {
    if let MachineCommand::RemoveFailStores(request) = command {
        let failed: Vec<u64> = request.failed.iter().map(|store| store.0).collect();
        return Some(format!("removing stores {failed:?} from configurations...\nsuccess"));
    }
    if let MachineCommand::Tombstone { .. } = command {
        return Some("success!".to_owned());
    }
    let MachineCommand::RecreateRegion { .. } = command else { return None };
    cluster.events().iter().rev().find_map(|event| {
        let EventKind::EmptyRegionCreated(region) = &event.kind else { return None };
        let id = region.id;
        let peer = region.peers.first()?.id;
        Some(format!("initing empty region {id} with peer_id {peer}...\nsuccess"))
    })
}

/// `tikv-ctl … raft region …`: the Raft state on a store's disk, of one Region or of all.
/// TiKV: `cmd/tikv-ctl/src/executor.rs:dump_region_info`.
///
/// # Errors
/// There is no such store, or a running one lacks the Region.
pub fn raft_region(
    cluster: &Cluster,
    target: &TikvCtlTarget,
    region: Option<RegionId>,
    lang: Lang,
) -> Result<String, String> {
    let store = match target {
        TikvCtlTarget::Store(id) => cluster.store(*id).ok_or(Refusal::UnknownStore(*id)),
        TikvCtlTarget::Directory(hosts, path) => cluster
            .store_in_directory(hosts, path)
            .and_then(|id| cluster.store(id).ok_or(Refusal::UnknownStore(id))),
        TikvCtlTarget::Host(address) => {
            let store = cluster.stores().find(|store| store.meta().listens_at(address));
            store.ok_or_else(|| Refusal::UnknownAddress(address.clone()))
        }
    };
    let store = store.map_err(|refusal| refused(cluster, &refusal, lang))?;
    let peers = if store.is_unmounted() { SortedMap::new() } else { store.peers_on_disk() };

    // Only a running store, reached with `--host`, reports a missing Region as an error.
    // TiKV: `src/server/debug.rs:region_info`.
    if let (TikvCtlTarget::Host(_), Some(region)) = (target, region)
        && !peers.contains_key(&region)
    {
        let error = format!("RpcFailure: 5-NOT_FOUND info for region {region}");
        return Err(format!("DebugClient::region_info: {error}"));
    }

    // The keys are strings, so Region 10 comes before Region 9.
    let selected = peers.iter().filter(|(id, _)| region.is_none_or(|region| region == **id));
    let infos: SortedMap<String, Value> =
        selected.map(|(id, peer)| (id.to_string(), region_info(peer))).collect();
    Ok(pretty_json(&Value::from_iter([("region_infos", Value::from_iter(infos))])))
}

/// One Region's entry in `raft region`: the three states that TiKV persists for a peer.
fn region_info(peer: &PeerOnDisk) -> Value {
    let region = &peer.region;
    let (index, term) = peer.truncated;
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
