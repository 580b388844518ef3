//! A cluster at its first moment. The simulation starts all stores at once, so no Region has a
//! leader yet. That is how a simulation begins, and not the state of the cluster that a scenario
//! describes, so the view shows the first elections as done. The simulation cannot simply begin
//! later: the times of steps are part of saved runs.

use sim::health::{Facts, InPd, Leader};
use sim::raftstore::{PeerFsm, RaftRole};
use sim::region::{PeerRole, Region};
use sim::{Cluster, Millis};

/// By then the leaders that the set-up names are elected, and PD has heard from them.
const SETTLED_AT: Millis = Millis(100);

/// Whether a Region without a leader really lacks one.
pub(super) fn is_settled(cluster: &Cluster) -> bool {
    cluster.now() >= SETTLED_AT
}

/// The running voters of a Region whose first election can succeed; none for any other.
fn electorate<'a>(cluster: &'a Cluster, region: &Region) -> Vec<&'a PeerFsm> {
    if is_settled(cluster) {
        return Vec::new();
    }
    let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    let running = voters.clone().filter_map(|peer| cluster.store(peer.store)?.peer(region.id));
    let running = Vec::from_iter(running);
    if running.len() * 2 > voters.count() { running } else { Vec::new() }
}

/// The peer that the set-up names as leader, while it wins its first election. No other peer
/// campaigns that early.
pub(super) fn first_leader<'a>(cluster: &'a Cluster, region: &Region) -> Option<&'a PeerFsm> {
    electorate(cluster, region).into_iter().find(|peer| peer.raft_role() != RaftRole::Follower)
}

/// What the rules of the diagnosis judge: the cluster with its first elections done.
pub(super) fn facts(cluster: &Cluster) -> Facts<'_> {
    let mut facts = cluster.facts();
    if is_settled(cluster) {
        return facts;
    }
    // A new leader reports its followers as pending until they have answered.
    for peer in facts.peers.values_mut() {
        peer.is_pending = false;
    }
    for region in &mut facts.regions {
        // The rules ask whether a Region is led, and not by which of its voters.
        let Some(voter) = electorate(cluster, region.region).pop() else { continue };
        if region.leader == Leader::None {
            region.leader = Leader::Elected(voter.store());
        }
        if matches!(region.in_pd, Some(InPd::Unreported)) {
            region.in_pd = None;
        }
    }
    facts
}
