//! Tells the health rules of links that drop all messages of a Region, or all log entries of its
//! leader. For that Region's writes, such a link is as good as cut.

use sim::Cluster;
use sim::fault::Node;
use sim::health::Facts;

use crate::state::cluster_view::ReplicaMatrix;
use crate::state::links::{FaultyLink, LinkFault};

/// Fills [`Facts::dropping_links`].
pub(super) fn add_to_facts(cluster: &Cluster, matrix: &ReplicaMatrix, facts: &mut Facts<'_>) {
    for row in matrix.rows.iter() {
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
