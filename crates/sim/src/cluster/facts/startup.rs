//! Tells a run's first elections from faults. The simulation starts all stores at once, so at first
//! no Region has a leader. That is an artifact of the simulation, and not the state that a scenario
//! describes. The simulation cannot simply begin later, because the times of steps are part of
//! saved runs.

use crate::base::ids::Millis;
use crate::base::region::{Peer, PeerRole, Region};
use crate::cluster::Cluster;
use crate::health::quorum::has_majority;
use crate::health::{Facts, LeaderState};
use crate::tikv::raftstore::{PeerFsm, RaftRole};

impl Cluster {
    /// By this time the leaders that the setup names are elected, and have reported to PD.
    pub const STARTUP_END: Millis = Millis(100);

    /// Whether the first elections are over, so that a missing leader is a real problem.
    pub fn is_startup_over(&self) -> bool {
        self.now() >= Cluster::STARTUP_END
    }

    /// The running voters of a Region during startup, if they are a majority. Otherwise empty.
    fn first_election_voters(&self, region: &Region) -> Vec<&PeerFsm> {
        let running_peer = |member: Peer| self.store(member.store)?.peer(region.id);
        if self.is_startup_over() || !has_majority(region, |voter| running_peer(voter).is_some()) {
            return Vec::new();
        }
        let voters = region.peers.iter().copied().filter(|peer| peer.role != PeerRole::Learner);
        voters.filter_map(running_peer).collect()
    }

    /// The peer that the setup names as leader, while it is winning its first election. No other
    /// peer campaigns that early.
    pub(super) fn first_leader(&self, region: &Region) -> Option<&PeerFsm> {
        let mut voters = self.first_election_voters(region).into_iter();
        voters.find(|peer| peer.raft_role() != RaftRole::Follower)
    }

    /// Adds the effects of the first elections to [`Facts::routine`], until they are over.
    pub(super) fn add_first_elections(&self, facts: &mut Facts<'_>) {
        if self.is_startup_over() {
            return;
        }

        // A new leader reports its followers as pending until they have answered.
        let pending = facts.peers.iter().filter(|(_, peer)| peer.is_pending && !peer.is_empty);
        facts.routine.lagging_peers.extend(pending.map(|(id, _)| *id));
        for listed in &facts.regions {
            // Any voter will do: the rules only ask whether a Region has a leader.
            let Some(voter) = self.first_election_voters(listed.region).pop() else { continue };
            if listed.leader == LeaderState::None {
                facts.routine.incoming_leaders.insert(listed.region.id, voter.store());
            }
            facts.routine.new_regions.insert(listed.region.id);
        }
    }
}
