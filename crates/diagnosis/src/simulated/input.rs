//! Describes a simulated cluster as a snapshot, as if from the files of a real one. It has only the
//! parts that cures read.

use cluster_files::{Snapshot, Store, TiflashProgress};
use sim::health::{Facts, LeaderState};
use sim::sorted::StableSort;
use sim::{Cluster, Release};

/// A snapshot with PD's members and records of the stores, the Regions of the `facts`, and TiDB's
/// tables.
pub(super) fn snapshot_from_cluster(cluster: &Cluster, facts: &Facts<'_>) -> Snapshot {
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

    // Cures look bugs up by the stores' version, so give the release that behaves most alike.
    let version = Release::closest_to_behaviors(&cluster.behaviors()).name();
    for (id, record) in cluster.pd().stores() {
        let store = Store {
            status: Some(record.status(cluster.now())),
            version: version.to_owned(),
            last_heartbeat: record.last_heartbeat.map(|time| time.0),
            is_destroyed: record.physically_destroyed,
            region_count: Some(record.region_count),
            has_labels: true,
            space: Some(record.space),
            ..Store::new(record.meta.clone())
        };
        snapshot.stores.insert(*id, store);
    }

    let mut leaders = Vec::new();
    for region_facts in facts.regions.iter().filter(|region_facts| region_facts.has_range) {
        if let LeaderState::Elected(store) = region_facts.leader {
            leaders.extend(
                region_facts.region.peer_on(store).map(|peer| (region_facts.region.id, peer.id)),
            );
        }
        snapshot.regions.push(region_facts.region.clone());
    }
    leaders.stable_sort();
    snapshot.leaders = leaders.into_iter().collect();

    for table in cluster.tidb().tables() {
        snapshot.table_names.insert(table.id, table.name.clone());
        // A replica count that still awaits its health check counts as set.
        if let count @ 1.. = table.held_replica_count.unwrap_or(table.replica_count) {
            snapshot.tiflash_replicas.insert(table.id, count);
            let progress =
                TiflashProgress { is_available: table.available, progress_bp: table.progress_bp };
            snapshot.tiflash_progress.insert(table.id, progress);
        }
    }
    snapshot
}
