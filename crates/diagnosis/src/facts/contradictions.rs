//! Finds where a cluster's files contradict each other or themselves, although each looks healthy:
//! addresses that are not unique, settings that PD does not follow, and what an earlier change has
//! left behind.

use std::collections::BTreeSet;

use cluster_snapshot::{Snapshot, Store};
use sim::health::Facts;
use sim::sorted::{SortedMap, SortedSet};
use sim::store::StoreStatus;
use sim::{StoreId, TableId};

use crate::facts::given_up::{GivenUp, GivenUpStores};

/// Each address that several stores advertise, with those stores. PD checks only `address`, and
/// not `peer_address` (pd#11002). It lets a new store take the address of a Tombstone or of a store
/// that is marked as destroyed. PD: `cluster.go:putStoreImpl`.
pub(crate) fn shared_addresses(snapshot: &Snapshot) -> SortedMap<&str, SortedSet<StoreId>> {
    let holds_address = |store: &&Store| {
        store.status.is_some_and(|status| status != StoreStatus::Tombstone) && !store.is_destroyed
    };
    let mut holders: SortedMap<&str, SortedSet<StoreId>> = SortedMap::new();
    for store in snapshot.stores.values().filter(holds_address) {
        for address in store.peer_address.iter().chain([&store.meta.address]) {
            holders.entry(address).or_default().insert(store.meta.id);
        }
    }
    holders.retain(|address, stores| !address.is_empty() && stores.len() > 1);
    holders
}

/// A replication setting, and the other value that the default placement rule has for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingDisagreement {
    ReplicaCount { setting: u64, rule: u64 },
    LocationLabels { setting: Vec<String>, rule: Vec<String> },
}

/// The replication settings that differ from the default placement rule.
pub(crate) fn disagreeing_settings(snapshot: &Snapshot) -> Vec<SettingDisagreement> {
    let config = &snapshot.config;
    let default_rule = snapshot.rules.iter().find(|rule| rule.is_default());
    let Some(rule) = default_rule.filter(|_| config.has_placement_rules != Some(false)) else {
        return Vec::new();
    };

    let mut disagreements = Vec::new();
    if let Some(setting) = config.max_replicas.filter(|count| *count != rule.count) {
        disagreements.push(SettingDisagreement::ReplicaCount { setting, rule: rule.count });
    }
    if let Some(setting) = config.location_labels.clone().filter(|set| *set != rule.location_labels)
    {
        let rule = rule.location_labels.clone();
        disagreements.push(SettingDisagreement::LocationLabels { setting, rule });
    }
    disagreements
}

/// The table IDs of the TiFlash rules that provably belong to no table or partition in TiDB's
/// `tiflash_replica`. That lists a partitioned table under its own ID, while its rules have the IDs
/// of its partitions. So any listed table without a rule may own a rule, unless their names differ.
pub(crate) fn leftover_tiflash_rules(snapshot: &Snapshot) -> Vec<TableId> {
    // `tiflash_replica` lists the tables of only one keyspace.
    if !snapshot.has_tiflash_replicas || snapshot.has_keyspaces {
        return Vec::new();
    }

    let unlisted = &snapshot.tiflash_tables_from_rules;
    let rules = snapshot.rules.iter().filter(|rule| rule.group.id == "tiflash");
    let with_rule: BTreeSet<TableId> = rules.filter_map(|rule| rule.table).collect();
    let without_rule = snapshot.tiflash_replicas.keys().filter(|id| !with_rule.contains(id));
    let possible_owners: BTreeSet<_> =
        without_rule.map(|id| snapshot.base_table_name(*id)).collect();

    let is_leftover = |id: &TableId| match snapshot.base_table_name(*id) {
        None => possible_owners.is_empty(),
        name => !possible_owners.contains(&name) && !possible_owners.contains(&None),
    };
    unlisted.iter().copied().filter(is_leftover).collect()
}

/// TiUP's nodes of the Tombstones that nobody has given up, each with its store if PD lists that.
/// There are none if a Region has a peer on a removed store: other findings explain that.
pub(crate) fn tombstone_nodes<'a>(
    snapshot: &'a Snapshot,
    facts: &Facts<'_>,
) -> Vec<(&'a String, Option<StoreId>)> {
    let is_in_service = |id: StoreId| {
        snapshot.stores.get(&id).is_some_and(|store| store.status != Some(StoreStatus::Tombstone))
    };
    let mut peers = snapshot.regions.iter().flat_map(|region| &region.peers);
    if snapshot.tombstone_nodes.is_empty()
        || (facts.knows_stores && !peers.all(|peer| is_in_service(peer.store)))
    {
        return Vec::new();
    }

    let given_up = GivenUpStores::new(snapshot, facts.recovery.as_ref());
    let mut nodes = Vec::new();
    for id in &snapshot.tombstone_nodes {
        let store = snapshot.store_of_node(id).map(|store| store.meta.id);
        let verdict = store.map_or_else(|| given_up.judge_unlisted(), |id| given_up.judge(id));
        if verdict == GivenUp::No && !store.is_some_and(is_in_service) {
            nodes.push((id, store));
        }
    }
    nodes
}

/// Whether TiUP has a Tombstone node that it does not name as one to prune.
pub(crate) fn may_prune_skip_nodes(snapshot: &Snapshot) -> bool {
    let mut nodes = snapshot.topology.nodes.values();
    nodes.any(|node| node.status == Some(StoreStatus::Tombstone) && !node.is_prunable)
}
