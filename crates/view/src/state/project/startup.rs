//! Hides the first elections from the view. The simulation starts all stores at once, so at first
//! no Region has a leader. That is an artifact of the simulation, and not the state that a scenario
//! describes, so the view shows these elections as done. The simulation cannot simply begin later,
//! because the times of steps are part of saved runs.

use sim::health::quorum::has_majority;
use sim::health::{Facts, LeaderState, PdMismatch};
use sim::raftstore::{PeerFsm, RaftRole};
use sim::region::{Peer, PeerRole, Region};
use sim::{Cluster, Millis};

/// By this time the leaders that the setup names are elected, and have reported to PD.
const STARTUP_END: Millis = Millis(100);

/// Whether the first elections are over, so that a missing leader is a real problem.
pub(super) fn is_startup_over(cluster: &Cluster) -> bool {
    cluster.now() >= STARTUP_END
}

/// The running voters of a Region during startup, if they are a majority. Otherwise empty.
fn first_election_voters<'a>(cluster: &'a Cluster, region: &Region) -> Vec<&'a PeerFsm> {
    if is_startup_over(cluster) {
        return Vec::new();
    }
    let running_peer = |member: Peer| cluster.store(member.store)?.peer(region.id);
    if !has_majority(region, |voter| running_peer(voter).is_some()) {
        return Vec::new();
    }
    let voters = region.peers.iter().copied().filter(|peer| peer.role != PeerRole::Learner);
    voters.filter_map(running_peer).collect()
}

/// The peer that the setup names as leader, while it is winning its first election. No other peer
/// campaigns that early.
pub(super) fn first_leader<'a>(cluster: &'a Cluster, region: &Region) -> Option<&'a PeerFsm> {
    first_election_voters(cluster, region)
        .into_iter()
        .find(|peer| peer.raft_role() != RaftRole::Follower)
}

/// The input of the health rules. During startup, it treats the first elections as done.
pub(super) fn facts(cluster: &Cluster) -> Facts<'_> {
    let mut facts = cluster.facts();
    if is_startup_over(cluster) {
        return facts;
    }

    // A new leader reports its followers as pending until they have answered.
    for peer in facts.peers.values_mut() {
        peer.is_pending = false;
    }
    for region in &mut facts.regions {
        // Any voter will do: the rules only ask whether a Region has a leader.
        let Some(voter) = first_election_voters(cluster, region.region).pop() else { continue };
        if region.leader == LeaderState::None {
            region.leader = LeaderState::Elected(voter.store());
        }
        if matches!(region.pd_mismatch, Some(PdMismatch::Unreported)) {
            region.pd_mismatch = None;
        }
    }
    facts
}
