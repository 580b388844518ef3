//! How a change of membership turns one [`Region`] into the next, and what a leader checks before
//! it proposes one. TiKV: `fsm/apply.rs:exec_change_peer{,_v2}`, `store/util.rs`.

use crate::base::ids::{PeerId, StoreId};
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::sorted::SortedSet;
use crate::proto::message::PeerChange;

/// The region after `changes` are applied. An empty list leaves a joint configuration, a single
/// change applies directly, and several enter a joint configuration.
///
/// The conf_ver grows by the number of changes; on leaving, by the number of peers whose joint
/// role ends.
pub(crate) fn region_after_changes(region: &Region, changes: &[PeerChange]) -> Region {
    let mut next = region.clone();
    match changes {
        [] => leave_joint(&mut next),
        [change] => change_one(&mut next, *change, PeerRole::Voter, PeerRole::Learner),
        several => {
            for change in several {
                change_one(&mut next, *change, PeerRole::IncomingVoter, PeerRole::DemotingVoter);
            }
        }
    }
    next
}

/// Gives every peer in a joint role its final role.
fn leave_joint(region: &mut Region) {
    for peer in &mut region.peers {
        let role = match peer.role {
            PeerRole::IncomingVoter => PeerRole::Voter,
            PeerRole::DemotingVoter => PeerRole::Learner,
            PeerRole::Voter | PeerRole::Learner => continue,
        };
        peer.role = role;
        region.epoch.conf_ver += 1;
    }
}

/// Applies one change. A new voter gets the role `promoted`, and a demoted voter the role
/// `demoted`: these are the joint roles if the change is one of several.
fn change_one(region: &mut Region, change: PeerChange, promoted: PeerRole, demoted: PeerRole) {
    region.epoch.conf_ver += 1;
    let peer = change.peer();
    let position = region.peers.iter().position(|member| member.id == peer.id);
    match (change, position) {
        (PeerChange::AddVoter(_), None) => region.peers.push(Peer { role: promoted, ..peer }),
        (PeerChange::AddLearner(_), None) => {
            region.peers.push(Peer { role: PeerRole::Learner, ..peer });
        }
        (PeerChange::AddVoter(_), Some(index)) => match region.peers[index].role {
            PeerRole::Learner => region.peers[index].role = promoted,
            PeerRole::Voter | PeerRole::IncomingVoter | PeerRole::DemotingVoter => {}
        },
        (PeerChange::AddLearner(_), Some(index)) => match region.peers[index].role {
            PeerRole::Voter => region.peers[index].role = demoted,
            PeerRole::Learner | PeerRole::IncomingVoter | PeerRole::DemotingVoter => {}
        },
        (PeerChange::Remove(_), Some(index)) => {
            region.peers.remove(index);
        }
        (PeerChange::Remove(_), None) => {}
    }
}

/// Whether the voters outside `failed` form a quorum, in both halves of a joint configuration.
pub(super) fn has_quorum_without(region: &Region, failed: &[StoreId]) -> bool {
    let majority_lives = |is_voter: fn(PeerRole) -> bool| {
        let mut voters = 0_u64;
        let mut alive = 0_u64;
        for peer in region.peers.iter().filter(|peer| is_voter(peer.role)) {
            voters += 1;
            alive += u64::from(!failed.contains(&peer.store));
        }
        alive > voters / 2
    };
    let is_new_voter = |role| matches!(role, PeerRole::Voter | PeerRole::IncomingVoter);
    let is_old_voter = |role| matches!(role, PeerRole::Voter | PeerRole::DemotingVoter);
    majority_lives(is_new_voter) && (!region.in_joint_state() || majority_lives(is_old_voter))
}

/// Whether TiKV would propose these changes at all: several that touch learners only, that name a
/// peer twice, or that remove a voter without demoting it first, are refused.
/// TiKV: `util.rs:check_conf_change`.
pub(crate) fn is_proposable(region: &Region, changes: &[PeerChange]) -> bool {
    match changes {
        // An empty list leaves a joint state, and nothing else may be proposed in one.
        [] => region.in_joint_state(),
        [_] => !region.in_joint_state(),
        several => !region.in_joint_state() && is_valid_joint_change(region, several),
    }
}

/// Whether several changes may be made at once. They go through a joint state, in which both the
/// old and the new voters have to agree (Raft §6).
fn is_valid_joint_change(region: &Region, changes: &[PeerChange]) -> bool {
    let role_of = |peer: Peer| region.peer(peer.id).map(|member| member.role);
    // Learners do not vote, so changes to learners alone cannot make a joint state.
    let touches_a_voter = changes.iter().any(|change| match change {
        PeerChange::AddVoter(_) => true,
        PeerChange::AddLearner(peer) => role_of(*peer) == Some(PeerRole::Voter),
        PeerChange::Remove(_) => false,
    });
    // A removed voter would be gone at once, although it still counts among the old voters.
    let removes_a_voter = changes.iter().any(|change| match change {
        PeerChange::Remove(peer) => role_of(*peer) != Some(PeerRole::Learner),
        PeerChange::AddVoter(_) | PeerChange::AddLearner(_) => false,
    });
    let repeats_a_peer = changes.iter().enumerate().any(|(index, change)| {
        changes[..index].iter().any(|earlier| earlier.peer().id == change.peer().id)
    });
    touches_a_voter && !removes_a_voter && !repeats_a_peer
}

/// Whether the responsive voters outnumber the silent ones before `changes`, but not afterwards.
/// TiKV: `util.rs:check_availability_by_last_heartbeats`.
///
/// A Region that already lacks that majority may change. This includes a hibernated one, whose
/// followers are all silent.
pub(crate) fn loses_responsive_majority(
    region: &Region,
    changes: &[PeerChange],
    is_silent: impl Fn(PeerId) -> bool,
) -> bool {
    let split_voters = |region: &Region| -> (SortedSet<PeerId>, SortedSet<PeerId>) {
        let is_voter =
            |peer: &&Peer| matches!(peer.role, PeerRole::Voter | PeerRole::IncomingVoter);
        region.peers.iter().filter(is_voter).map(|peer| peer.id).partition(|id| is_silent(*id))
    };
    let (silent, responsive) = split_voters(region);
    if responsive.len() <= silent.len() {
        return false;
    }

    // TiKV goes on counting a silent voter that the change removes.
    let (mut silent_after, responsive_after) = split_voters(&region_after_changes(region, changes));
    silent_after.extend(silent);
    responsive_after.len() <= silent_after.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::RegionId;
    use crate::base::region::{Key, RegionEpoch};

    fn peer(id: u64, role: PeerRole) -> Peer {
        Peer { id: PeerId(id), store: StoreId(id), role }
    }

    fn region(peers: Vec<Peer>) -> Region {
        Region {
            id: RegionId(1),
            start: Key::default(),
            end: Key::default(),
            epoch: RegionEpoch { version: 1, conf_ver: 10 },
            peers,
        }
    }

    #[test]
    fn demoting_two_and_removing_a_learner_costs_three_on_entry_and_two_on_leaving() {
        let before = region(vec![
            peer(1, PeerRole::Voter),
            peer(2, PeerRole::Voter),
            peer(3, PeerRole::Voter),
            peer(4, PeerRole::Learner),
        ]);
        let changes = [
            PeerChange::AddLearner(peer(1, PeerRole::Learner)),
            PeerChange::AddLearner(peer(2, PeerRole::Learner)),
            PeerChange::Remove(peer(4, PeerRole::Learner)),
        ];
        assert!(is_proposable(&before, &changes));
        let joint = region_after_changes(&before, &changes);
        assert_eq!(joint.epoch.conf_ver, 13);
        assert!(joint.in_joint_state());
        let after = region_after_changes(&joint, &[]);
        assert_eq!(after.epoch.conf_ver, 15);
        assert_eq!(after.peers.iter().filter(|p| p.role == PeerRole::Voter).count(), 1);
        assert_eq!(after.peers.len(), 3);
    }

    #[test]
    fn a_change_must_keep_a_responsive_majority_if_there_is_one() {
        let voter = |id| peer(id, PeerRole::Voter);
        let region = region(vec![voter(1), voter(2), voter(3), peer(4, PeerRole::Learner)]);
        let remove = |id| PeerChange::Remove(voter(id));
        let demote = |id| PeerChange::AddLearner(voter(id));
        let promote = PeerChange::AddVoter(voter(4));

        for (silent, changes, is_lost) in [
            (vec![], vec![remove(2)], false),
            (vec![3], vec![remove(2)], true),
            (vec![3], vec![demote(2)], true),
            (vec![3], vec![remove(3)], false),
            (vec![3], vec![promote, demote(2)], false),
            (vec![3, 4], vec![promote], true),
            (vec![3, 4], vec![promote, demote(3)], true),
            (vec![2, 3], vec![remove(2)], false),
        ] {
            let found = loses_responsive_majority(&region, &changes, |id| silent.contains(&id.0));
            assert_eq!(found, is_lost, "{changes:?} with {silent:?} silent");
        }
    }

    #[test]
    fn half_of_the_voters_are_no_quorum() {
        let region = region((1..=6).map(|id| peer(id, PeerRole::Voter)).collect());
        let failed: Vec<StoreId> = [1, 2, 3].map(StoreId).into();
        assert!(!has_quorum_without(&region, &failed));
        assert!(has_quorum_without(&region, &failed[..2]));
    }
}
