//! Describes a simulated cluster as a snapshot, as if from the files of a real one. It has only the
//! parts that cures read.

use cluster_snapshot::{Snapshot, Store, TiflashProgress};
use sim::health::{Facts, LeaderState};
use sim::sorted::StableSort;
use sim::{Cluster, Release};

/// A snapshot with PD's members and records of the stores, the Regions of the `facts`, and TiDB's
/// tables.
pub(super) fn snapshot_from_cluster(cluster: &Cluster, facts: &Facts<'_>) -> Snapshot {
    // Unlike a real cluster's files, a simulation shows everything: its list of stores includes the
    // Tombstones, and its lists of TiFlash replicas and placement rules are complete.
    let mut snapshot = Snapshot {
        has_tombstones: true,
        has_tiflash_replicas: true,
        has_all_rules: true,
        rules: facts.rules.all().iter().map(|rule| sim::placement::Rule::clone(rule)).collect(),
        ..Snapshot::default()
    };

    let members = cluster.pd().members();
    snapshot.pd_members =
        members.all().map(|member| (member.address(), members.is_running(member))).collect();
    add_stores(&mut snapshot, cluster);
    add_regions(&mut snapshot, facts);
    add_tables(&mut snapshot, cluster);
    snapshot
}

/// Adds PD's record of each store.
fn add_stores(snapshot: &mut Snapshot, cluster: &Cluster) {
    // Cures look bugs up by the stores' version, so give the release that behaves most alike.
    let version = Release::closest_to_behaviors(&cluster.behaviors()).name();
    for (id, record) in cluster.pd().stores() {
        // A new store has no size until its first heartbeat, which must not count as a full disk.
        let space = if record.space.capacity_mib > 0 { Some(record.space) } else { None };
        let store = Store {
            status: Some(record.status(cluster.now())),
            version: version.to_owned(),
            last_heartbeat: record.last_heartbeat.map(|time| time.0),
            is_destroyed: record.physically_destroyed,
            region_count: Some(record.region_count),
            has_labels: true,
            space,
            ..Store::new(record.meta.clone())
        };
        snapshot.stores.insert(*id, store);
    }
}

/// Adds the Regions with a known key range, and their leaders.
fn add_regions(snapshot: &mut Snapshot, facts: &Facts<'_>) {
    let mut leaders = Vec::new();
    for region_facts in facts.regions.iter().filter(|region_facts| region_facts.has_range) {
        let region = region_facts.region;
        if let LeaderState::Elected(store) = region_facts.leader
            && let Some(leader) = region.peer_on(store)
        {
            leaders.push((region.id, leader.id));
        }
        snapshot.regions.push(region.clone());
    }
    leaders.stable_sort();
    snapshot.leaders = leaders.into_iter().collect();
}

/// Adds the name of each table, and the count and progress of its TiFlash replicas.
fn add_tables(snapshot: &mut Snapshot, cluster: &Cluster) {
    for table in cluster.tidb().tables() {
        snapshot.table_names.insert(table.id, table.name.clone());
        // TiDB may hold a new replica count back until the table passes a health check. Use the
        // count that was asked for, even then.
        if let count @ 1.. = table.held_replica_count.unwrap_or(table.replica_count) {
            snapshot.tiflash_replicas.insert(table.id, count);
            let labels = match table.held_replica_count {
                Some(_) => &table.held_location_labels,
                None => &table.location_labels,
            };
            if !labels.is_empty() {
                snapshot.tiflash_labels.insert(table.id, labels.clone());
            }
            let progress =
                TiflashProgress { is_available: table.available, progress_bp: table.progress_bp };
            snapshot.tiflash_progress.insert(table.id, progress);
        }
    }
}
