//! Whether a Region can still elect a leader while some stores are dead, and if not, how many
//! voters it lacks. Also whether PD's members can elect theirs.

use crate::base::ids::StoreId;
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::sorted::{SortedSet, StableSort};

/// How badly dead stores affect a Region's majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum QuorumState {
    /// It has no peer on a dead store.
    Untouched,
    /// It has a peer on a dead store, but a majority of its voters is alive.
    Degraded,
    /// No leader can be elected, but some voter is alive.
    MajorityLost,
    /// No voter is alive.
    AllVotersLost,
}

/// A Raft configuration with too many dead voters to elect a leader.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VoterShortage {
    /// The stores of the dead voters, ascending.
    pub dead: Vec<StoreId>,
    /// How many of them have to come back. More than there are if the Region has no voters at all.
    pub missing: usize,
}

/// Classifies `region` by its surviving voters, and lists the configurations without a majority.
pub fn quorum_state(
    region: &Region,
    is_dead: impl Fn(StoreId) -> bool,
) -> (QuorumState, Vec<VoterShortage>) {
    let shortages = voter_shortages(region, &is_dead);
    let is_live_voter = |peer: &Peer| peer.role != PeerRole::Learner && !is_dead(peer.store);
    let state = if !region.peers.iter().any(is_live_voter) {
        QuorumState::AllVotersLost
    } else if !shortages.is_empty() {
        QuorumState::MajorityLost
    } else if region.peers.iter().any(|peer| is_dead(peer.store)) {
        QuorumState::Degraded
    } else {
        QuorumState::Untouched
    };
    (state, shortages)
}

/// Whether the peers that answer are enough to elect a leader and to commit.
pub fn has_majority(region: &Region, is_answering: impl Fn(Peer) -> bool) -> bool {
    voter_configurations(region).all(|voters| missing_votes(voters, &is_answering) == 0)
}

/// Whether the peers that confirm an entry meet the further condition of group commit: they are in
/// two groups, unless all voters are in the same one. Failing that, every voter has to confirm.
/// raft-rs: `majority.rs:committed_index`.
pub(crate) fn spans_commit_groups(
    region: &Region,
    group_of: impl Fn(Peer) -> Option<u64>,
    confirms: impl Fn(Peer) -> bool,
) -> bool {
    voter_configurations(region).all(|voters| {
        let confirming = voters.clone().filter(|peer| confirms(*peer));
        let confirming_groups: SortedSet<u64> = confirming.filter_map(&group_of).collect();
        let all_groups: SortedSet<Option<u64>> = voters.clone().map(&group_of).collect();
        let is_single_group = all_groups.len() == 1 && !all_groups.contains(&None);
        confirming_groups.len() > 1 || is_single_group || voters.clone().all(&confirms)
    })
}

/// Whether PD can elect a leader while `up` of `all` its members run. Exactly half is too few.
pub fn has_pd_majority(up: usize, all: usize) -> bool {
    up > all / 2
}

/// The configurations of `region` that lack a majority. Empty if it can elect a leader.
fn voter_shortages(region: &Region, is_dead: impl Fn(StoreId) -> bool) -> Vec<VoterShortage> {
    let mut shortages = Vec::new();
    for voters in voter_configurations(region) {
        let missing = missing_votes(voters.clone(), |peer| !is_dead(peer.store));
        if missing == 0 {
            continue;
        }
        let mut dead: Vec<StoreId> =
            voters.map(|peer| peer.store).filter(|store| is_dead(*store)).collect();
        dead.stable_sort();
        shortages.push(VoterShortage { dead, missing });
    }
    // Both halves of a joint state may lack the same voters.
    shortages.dedup();
    shortages
}

/// The voters of each configuration. In a joint state there are two, and each needs a majority.
/// Learners never count. PD: `unsafe_recovery_controller.go:canElectLeader`.
fn voter_configurations(
    region: &Region,
) -> impl Iterator<Item = impl Iterator<Item = Peer> + Clone> {
    // Besides the plain voters, the new configuration has the incoming voters, and the old one the
    // demoting voters.
    let joint_roles = [PeerRole::IncomingVoter, PeerRole::DemotingVoter];
    let count = if region.in_joint_state() { 2 } else { 1 };
    joint_roles.into_iter().take(count).map(|joint_role| {
        let peers = region.peers.iter().copied();
        peers.filter(move |peer| peer.role == PeerRole::Voter || peer.role == joint_role)
    })
}

/// How many more voters have to answer for a majority.
fn missing_votes(voters: impl Iterator<Item = Peer>, is_answering: impl Fn(Peer) -> bool) -> usize {
    let mut total: usize = 0;
    let mut answering = 0;
    for voter in voters {
        total += 1;
        if is_answering(voter) {
            answering += 1;
        }
    }
    let majority = total / 2 + 1;
    majority.saturating_sub(answering)
}
