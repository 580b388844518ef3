//! Recognizes a leader whose messages are all dropped.
//!
//! The health rules know about cut links, but not about dropped messages. Yet dropping all of a
//! Region's messages on a link has the same effect on that Region as cutting the link.

use sim::fault::{Fault, MessageFault, Node};
use sim::health::{Facts, LeaderState};
use sim::raftstore::Store;
use sim::region::{Peer, PeerRole};
use sim::{Cluster, RegionId, StoreId};

/// Corrects the input of the health rules: a Region whose leader reaches no majority has no leader.
pub(super) fn correct_facts(cluster: &Cluster, facts: &mut Facts<'_>) {
    let faults = cluster.faults();
    if !faults.iter().any(|fault| matches!(fault, Fault::MessageFaults(..))) {
        return;
    }

    for listed in &mut facts.regions {
        let LeaderState::Elected(leader) = listed.leader else { continue };
        let voters = listed.region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        let is_dropped = |voter: &Peer| {
            faults.iter().any(|fault| drops_all(fault, listed.region.id, leader, voter.store))
        };
        let is_running = |voter: &Peer| cluster.store(voter.store).is_some_and(Store::is_running);
        let is_cut = |voter: &Peer| {
            let ends = (leader.min(voter.store).into(), leader.max(voter.store).into());
            facts.cut_links.contains(&ends)
        };

        // If no voter's messages are dropped, leave the Region to the health rules.
        let reached = voters
            .clone()
            .filter(|voter| is_running(voter) && !is_cut(voter) && !is_dropped(voter));
        if voters.clone().any(is_dropped) && 2 * reached.count() <= voters.count() {
            listed.leader = LeaderState::None;
        }
    }
}

/// Whether `fault` drops all messages of `region` between two stores, in at least one direction.
fn drops_all(fault: &Fault, region: RegionId, a: StoreId, b: StoreId) -> bool {
    let Fault::MessageFaults(links, messages, 100) = fault else { return false };
    let (a, b) = (Node::Store(a), Node::Store(b));
    let leads_from_to = |from, to| links.from.contains(from) && links.to.contains(to);
    messages.message_fault == MessageFault::Drop
        && messages.kind.is_none()
        && messages.region.is_none_or(|only| only == region)
        && a != b
        && (leads_from_to(&a, &b) || leads_from_to(&b, &a))
}
