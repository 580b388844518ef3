//! Tells the health rules of links that drop all messages of a Region, or all log entries of its
//! leader. For that Region's writes, such a link is as good as cut.

use sim::Cluster;
use sim::fault::Node;
use sim::health::Facts;

use crate::state::cluster_view::ReplicaMatrix;
use crate::state::links::{FaultyLink, LinkFault};
use crate::state::participation::{Participation, Replica};

/// Fills [`Facts::dropping_links`].
pub(super) fn add_to_facts(cluster: &Cluster, matrix: &ReplicaMatrix, facts: &mut Facts<'_>) {
    let refused_lookups: Vec<_> = matrix
        .refused_lookups()
        .filter(|lookup| matrix.store(lookup.to).is_some_and(|store| !store.is_stopped()))
        .collect();
    for row in matrix.rows.iter() {
        // The rules know of failed lookups, but not that these can stop a Region's writes.
        let is_cut_off = |store| {
            row.replica_on(store)
                .is_some_and(|replica| replica.participation == Participation::CutOff)
        };
        let cannot_commit =
            || row.leader.is_some_and(is_cut_off) || !row.has_majority(Replica::is_working);
        for lookup in &refused_lookups {
            if (is_cut_off(lookup.from) || is_cut_off(lookup.to)) && cannot_commit() {
                facts.dropping_links.insert((
                    row.region,
                    lookup.from.min(lookup.to),
                    lookup.from.max(lookup.to),
                ));
            }
        }

        let Some(leader) = row.leader else { continue };
        for replica in row.replicas().filter(|replica| replica.are_entries_dropped) {
            facts.dropping_links.insert((
                row.region,
                leader.min(replica.store),
                leader.max(replica.store),
            ));
        }
    }

    for link in cluster.faults().iter().flat_map(FaultyLink::from_fault) {
        let ((Node::Store(a), Node::Store(b)), LinkFault::DropsAll(_)) = (link.ends, link.fault)
        else {
            continue;
        };
        for listed in &facts.regions {
            let region = listed.region.id;
            if a != b && link.fault.blocks(region) {
                facts.dropping_links.insert((region, a, b));
            }
        }
    }
}
