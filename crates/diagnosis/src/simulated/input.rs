//! A simulated cluster as the files of a real one would describe it, as far as cures read them.

use cluster_files::{Snapshot, Store, TiflashProgress};
use sim::health::{Facts, Leader};
use sim::sorted::Order;
use sim::{Cluster, Release};

/// PD's records of the stores, and the Regions and tables of the `facts`.
pub(super) fn of(cluster: &Cluster, facts: &Facts<'_>) -> Snapshot {
    let mut input = Snapshot {
        has_tombstones: true,
        has_tiflash_replicas: true,
        has_all_rules: true,
        rules: facts.rules.all().iter().map(|rule| sim::placement::Rule::clone(rule)).collect(),
        ..Snapshot::default()
    };
    let members = cluster.pd().members();
    input.pd_members = members.all().map(|it| (it.address(), members.is_running(it))).collect();
    let version = Release::like(&cluster.knobs()).name();
    for (id, record) in cluster.pd().stores() {
        let store = Store {
            status: Some(record.status(cluster.now())),
            version: version.to_owned(),
            last_heartbeat: record.last_heartbeat.map(|at| at.0),
            is_destroyed: record.physically_destroyed,
            region_count: Some(record.region_count),
            has_labels: true,
            space: Some(record.space),
            ..Store::new(record.meta.clone())
        };
        input.stores.insert(*id, store);
    }

    let mut leaders = Vec::new();
    for known in facts.regions.iter().filter(|known| known.has_range) {
        if let Leader::Elected(store) = known.leader {
            leaders.extend(known.region.peer_on(store).map(|peer| (known.region.id, peer.id)));
        }
        input.regions.push(known.region.clone());
    }
    leaders.order();
    input.leaders = leaders.into_iter().collect();

    for table in cluster.tidb().tables() {
        input.table_names.insert(table.id, table.name.clone());
        if let count @ 1.. = table.held.unwrap_or(table.replica_count) {
            input.tiflash_replicas.insert(table.id, count);
            let (is_available, progress_bp) = (table.available, table.progress_bp);
            input.tiflash_progress.insert(table.id, TiflashProgress { is_available, progress_bp });
        }
    }
    input
}
