//! Regions, as `pd-ctl region` prints them: PD's JSON, unchanged and on one line.
//!
//! Fields are in the order that PD's serializer, easyjson, has used since 7.4: a peer's PD-specific
//! fields come before those of kvproto. PD: `pkg/response/region.go`.

use std::cmp::Reverse;

use commands::TopRegionsBy;
use serde_json::{Value, json};
use sim::pd::records::region_check::RegionCheck;
use sim::pd::records::region_tree::RegionInfo;
use sim::region::{Key, Peer, PeerRole};
use sim::release::AnswerWords;
use sim::sorted::StableSort;
use sim::{Cluster, Refusal, RegionId, StoreId};

/// `pd-ctl region`: every region in PD's cache.
pub fn regions(cluster: &Cluster) -> String {
    region_list_json(cluster, cluster.pd().regions())
}

/// `pd-ctl region store 502`: the Regions with a peer on a store, even if PD does not know the
/// store.
pub fn regions_on(cluster: &Cluster, store: StoreId) -> String {
    region_list_json(
        cluster,
        cluster.pd().regions().filter(|info| info.region.peer_on(store).is_some()),
    )
}

/// `pd-ctl region check miss-peer`: the Regions that have the given problem.
pub fn regions_with(cluster: &Cluster, check: RegionCheck) -> String {
    region_list_json(cluster, cluster.pd().regions_with(check))
}

/// `pd-ctl region scan`: every Region in PD's cache, in key order.
pub fn regions_by_key(cluster: &Cluster) -> String {
    region_list_json(cluster, regions_in_key_order(cluster).into_iter())
}

fn regions_in_key_order(cluster: &Cluster) -> Vec<&RegionInfo> {
    let mut regions: Vec<&RegionInfo> = cluster.pd().regions().collect();
    regions.stable_sort_by(|a, b| a.region.start.cmp(&b.region.start));
    regions
}

/// `pd-ctl region sibling 52973`: the regions before and after it.
///
/// # Errors
/// PD's cache has no such Region.
pub fn siblings(cluster: &Cluster, id: RegionId) -> Result<String, String> {
    let Some(info) = cluster.pd().region(id) else {
        let answer = Refusal::text_of_missing_region(id, AnswerWords::Full);
        return Err(format!("Failed to get region sibling: {answer}"));
    };
    let is_adjacent = |other: &&RegionInfo| other.region.is_adjacent_to(&info.region);
    Ok(region_list_json(cluster, regions_in_key_order(cluster).into_iter().filter(is_adjacent)))
}

/// `pd-ctl region topsize 10` and the like: the `count` Regions with the largest value of `top`.
pub fn top_regions(cluster: &Cluster, top: TopRegionsBy, count: u64) -> String {
    let ranked_value = |info: &RegionInfo| match top {
        TopRegionsBy::Size => info.approximate_size_mib,
        TopRegionsBy::Keys => info.approximate_keys,
        TopRegionsBy::ConfVer => info.epoch().conf_ver,
        TopRegionsBy::Version => info.epoch().version,
    };
    let mut regions: Vec<&RegionInfo> = cluster.pd().regions().collect();
    regions.stable_sort_by_key(|info| Reverse(ranked_value(info)));
    region_list_json(
        cluster,
        regions.into_iter().take(usize::try_from(count).unwrap_or(usize::MAX)),
    )
}

fn region_list_json<'a>(
    cluster: &Cluster,
    regions: impl Iterator<Item = &'a RegionInfo>,
) -> String {
    // One Region at a time: a `Value` of them all would take many times the memory of its text.
    let regions: Vec<String> = regions.map(|info| region_json(cluster, Some(info))).collect();
    format!(r#"{{"count":{},"regions":[{}]}}"#, regions.len(), regions.join(","))
}

/// `pd-ctl region 52973`.
pub fn region(cluster: &Cluster, id: RegionId) -> String {
    region_json(cluster, cluster.pd().region(id))
}

/// `pd-ctl region key 7480…`: the region that holds the key.
pub fn region_of_key(cluster: &Cluster, key: &Key) -> String {
    region_json(cluster, cluster.pd().regions().find(|info| info.region.contains(key)))
}

/// A Region as one line of JSON. For a Region that is not in its cache (`None`), PD sends an object
/// with empty values.
fn region_json(cluster: &Cluster, info: Option<&RegionInfo>) -> String {
    let mut fields = match info {
        Some(info) => region_meta_json(info, cluster.pd().shown_leader(info)),
        None => json!({"id": 0, "start_key": "", "end_key": "", "leader": {"role_name": ""}}),
    };
    // Load is not simulated.
    for flow in ["cpu_usage", "written_bytes", "read_bytes", "written_keys", "read_keys"] {
        fields[flow] = json!(0);
    }
    fields["approximate_size"] = json!(info.map_or(0, |info| info.approximate_size_mib));
    fields["approximate_keys"] = json!(info.map_or(0, |info| info.approximate_keys));
    if let Some(status) = info.and_then(|info| info.replication.as_ref()) {
        fields["replication_status"] =
            json!({"state": status.state.name(), "state_id": status.state_id});
    }
    fields.to_string()
}

/// A Region's fields other than statistics: its range, epoch and peers, and which peers its leader
/// reports as down or pending. Like PD, this omits zeros in the epoch, and empty lists of peers.
fn region_meta_json(info: &RegionInfo, leader: Option<Peer>) -> Value {
    let region = &info.region;
    let mut fields = json!({
        "id": region.id.0,
        "start_key": region.start.to_string(),
        "end_key": region.end.to_string(),
    });
    let epoch = [("conf_ver", region.epoch.conf_ver), ("version", region.epoch.version)];
    fields["epoch"] = epoch.into_iter().filter(|(_, value)| *value != 0).collect();
    fields["peers"] = region.peers.iter().copied().map(peer_json).collect();
    fields["leader"] = leader.map_or_else(|| json!({"role_name": ""}), peer_json);
    if !info.down_peers.is_empty() {
        let down = |&(peer, seconds)| json!({"peer": peer_json(peer), "down_seconds": seconds});
        fields["down_peers"] = info.down_peers.iter().map(down).collect();
    }
    if !info.pending_peers.is_empty() {
        fields["pending_peers"] = info.pending_peers.iter().copied().map(peer_json).collect();
    }
    fields
}

/// A peer, with its role both as the name that PD adds and as kvproto's number, which is omitted
/// if it is 0.
fn peer_json(peer: Peer) -> Value {
    let role = match peer.role {
        PeerRole::Voter => 0,
        PeerRole::Learner => 1,
        PeerRole::IncomingVoter => 2,
        PeerRole::DemotingVoter => 3,
    };
    let mut fields = json!({"role_name": peer.role.name()});
    if peer.role == PeerRole::Learner {
        fields["is_learner"] = json!(true);
    }
    fields["id"] = json!(peer.id.0);
    fields["store_id"] = json!(peer.store.0);
    if role != 0 {
        fields["role"] = json!(role);
    }
    fields
}

#[cfg(test)]
mod tests {
    use sim::TableId;

    use super::*;
    use crate::test_clusters;

    #[test]
    fn a_region_names_members_leader_and_what_its_leader_misses() {
        let cluster = test_clusters::learner_lost();
        let answer = region(&cluster, RegionId(20));
        test_clusters::assert_golden("region_20.json", &answer);
        assert_eq!(answer, region_of_key(&cluster, &Key::record(TableId(45), 7)));
    }

    #[test]
    fn a_region_that_pd_does_not_have_is_empty() {
        let cluster = test_clusters::healthy();
        assert!(region(&cluster, RegionId(99)).starts_with("{\"id\":0,\"start_key\":\"\","));
    }

    #[test]
    fn regions_are_listed_by_store_and_by_state() {
        let cluster = test_clusters::learner_lost();
        let none = "{\"count\":0,\"regions\":[]}";
        assert_eq!(regions_on(&cluster, StoreId(99)), none);
        assert!(regions_on(&cluster, StoreId(4)).contains("\"count\":1,"));
        let counted = |check| regions_with(&cluster, check) != none;
        let listed: Vec<_> = RegionCheck::ALL.into_iter().filter(|check| counted(*check)).collect();
        assert_eq!(listed, [RegionCheck::DownPeer, RegionCheck::LearnerPeer]);
        let down = regions_with(&cluster, RegionCheck::DownPeer);
        assert!(down.contains("\"id\":20,") && !down.contains("\"id\":10,"), "{down}");
    }
}
