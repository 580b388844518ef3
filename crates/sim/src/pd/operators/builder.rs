//! Builds an operator's steps, which take a region from its present members to the target members.
//! PD: `pkg/schedule/operator/builder.go`, with joint consensus enabled.

use super::change::Change;
use super::cluster_info::ClusterInfo;
use super::steps::OpStep;
use crate::base::ids::{PeerId, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::sorted::StableSort;
use crate::base::store::StoreState;
use crate::pd::records::region_tree::RegionInfo;

/// The membership changes between two lists of peers, each list sorted by store.
#[derive(Debug, Default)]
struct MemberDiff {
    add: Vec<Peer>,
    remove: Vec<Peer>,
    promote: Vec<Peer>,
    demote: Vec<Peer>,
}

impl MemberDiff {
    /// The additions, removals and role changes that turn `members` into `target`.
    fn between(members: &[Peer], target: &[Peer]) -> MemberDiff {
        let find =
            |peers: &[Peer], peer: &Peer| peers.iter().copied().find(|other| other.id == peer.id);
        let mut difference = MemberDiff::default();
        for peer in target {
            match find(members, peer) {
                None => difference.add.push(*peer),
                Some(current) if current.role == peer.role => {}
                Some(current) if peer.role == PeerRole::Voter => difference.promote.push(current),
                Some(current) => difference.demote.push(current),
            }
        }

        let leaves = |peer: &&Peer| find(target, peer).is_none();
        difference.remove = members.iter().filter(leaves).copied().collect();

        sort_by_store(&mut difference.add);
        sort_by_store(&mut difference.remove);
        sort_by_store(&mut difference.promote);
        sort_by_store(&mut difference.demote);
        difference
    }

    /// Whether the difference can be applied without joint consensus: it is at most one change, is
    /// no demotion, and is not the removal that leaves only one peer (pd#4411). `target_size` is
    /// the number of members afterwards.
    fn is_simple(&self, target_size: usize) -> bool {
        let changes = self.add.len() + self.remove.len() + self.promote.len();
        changes <= 1 && self.demote.is_empty() && !(self.remove.len() == 1 && target_size == 1)
    }
}

/// Sorts peers by store, the order in which PD handles them.
fn sort_by_store(peers: &mut [Peer]) {
    peers.stable_sort_by_key(|peer| peer.store);
}

/// The steps for a change; `new_peer` is the id of a peer that is added. `None` if it cannot be
/// done.
pub(in crate::pd) fn build_steps(
    cluster: &ClusterInfo<'_>,
    info: &RegionInfo,
    change: Change,
    new_peer: PeerId,
) -> Option<Vec<OpStep>> {
    match change {
        Change::LeaveJoint => steps_out_of_joint(cluster, info),
        Change::TransferLeader(to) => {
            let from = info.leader?.store;
            (from != to).then(|| vec![OpStep::TransferLeader { from, to }])
        }
        Change::Add { .. }
        | Change::Remove(_)
        | Change::Replace { .. }
        | Change::SetRole(..)
        | Change::TakeOver { .. } => {
            steps_toward(cluster, info, &members_after(info, change, new_peer))
        }
    }
}

/// The region's members after a change; `new_peer` is the id of a peer that is added.
pub(in crate::pd) fn members_after(
    info: &RegionInfo,
    change: Change,
    new_peer: PeerId,
) -> Vec<Peer> {
    let mut members = info.region.peers.clone();
    members.retain(|peer| change.removes().is_none_or(|gone| gone.id != peer.id));
    match change {
        Change::Add { store, role } | Change::Replace { store, role, .. } => {
            members.push(Peer { id: new_peer, store, role });
        }
        // An orphan that takes over gets the role of the member that it replaces.
        Change::SetRole(peer, role) | Change::TakeOver { orphan: peer, old: Peer { role, .. } } => {
            for member in members.iter_mut().filter(|member| member.id == peer.id) {
                member.role = role;
            }
        }
        Change::Remove(_) | Change::TransferLeader(_) | Change::LeaveJoint => {}
    }
    members
}

/// The steps that give the region the members `target`. `None` if no peer can lead it meanwhile,
/// it is in a joint state now, or no rules apply to it.
pub(in crate::pd) fn steps_toward(
    cluster: &ClusterInfo<'_>,
    info: &RegionInfo,
    target: &[Peer],
) -> Option<Vec<OpStep>> {
    let leader_store = info.leader?.store;
    if info.region.in_joint_state() || cluster.rules.for_region(&info.region).is_none() {
        return None;
    }
    let difference = MemberDiff::between(&info.region.peers, target);
    let mut builder = Builder { cluster, info, target, leader_store, steps: Vec::new() };
    if difference.is_simple(target.len()) {
        builder.without_joint_consensus(&difference)?;
    } else {
        builder.with_joint_consensus(difference)?;
    }
    Some(builder.steps)
}

struct Builder<'a> {
    cluster: &'a ClusterInfo<'a>,
    info: &'a RegionInfo,
    target: &'a [Peer],
    /// The store that leads after the steps so far.
    leader_store: StoreId,
    steps: Vec<OpStep>,
}

impl Builder<'_> {
    fn transfer_leader(&mut self, to: StoreId) {
        if self.leader_store != to {
            self.steps.push(OpStep::TransferLeader { from: self.leader_store, to });
            self.leader_store = to;
        }
    }

    /// Whether a voter leads already, or may receive the leadership. PD: `allowLeader`.
    fn may_lead(&self, peer: &Peer) -> bool {
        peer.role == PeerRole::Voter
            && (peer.store == self.leader_store
                || self.cluster.allows_leader(self.info, peer.store))
    }

    /// The store that leads afterwards. It prefers one that is not being drained, then the present
    /// leader's, then one whose voter is not among `new`. PD: `setTargetLeaderIfNotExist`.
    fn next_leader(&self, new: &[Peer]) -> Option<StoreId> {
        let candidates = self.target.iter().filter(|peer| self.may_lead(peer));
        let best = candidates.min_by_key(|peer| {
            let is_new = new.iter().any(|new| new.id == peer.id);
            (!is_up(self.cluster, peer.store), peer.store != self.leader_store, is_new, peer.store)
        });
        best.map(|peer| peer.store)
    }

    /// Builds the steps for at most one change of membership; `None` if no peer can lead.
    /// PD: `buildStepsWithoutJointConsensus`.
    fn without_joint_consensus(&mut self, difference: &MemberDiff) -> Option<()> {
        self.transfer_leader_before_change(difference)?;

        // A new voter joins as a learner, so that it has no vote while it waits for its snapshot.
        for peer in &difference.add {
            let learner = Peer { role: PeerRole::Learner, ..*peer };
            self.steps.push(OpStep::AddLearner(learner));
            if peer.role == PeerRole::Voter {
                self.steps.push(OpStep::PromoteLearner(learner));
            }
        }
        self.steps.extend(difference.promote.iter().map(|peer| OpStep::PromoteLearner(*peer)));
        self.steps.extend(difference.remove.iter().map(|peer| OpStep::RemovePeer(*peer)));

        if let Some(next) = self.next_leader(&difference.add) {
            self.transfer_leader(next);
        }
        Some(())
    }

    /// Moves the leadership away first if the leader is to be removed, or if it would have to send
    /// a new peer's snapshot from a store that is being drained. `None` if no peer can lead.
    fn transfer_leader_before_change(&mut self, difference: &MemberDiff) -> Option<()> {
        let added = difference.add.first();
        let Some(changed) = added.or(difference.remove.first()) else {
            // A promotion alone works under any leader.
            return Some(());
        };

        // `false` sorts first, so the present leader stays unless it has one of these drawbacks.
        let members = self.info.region.peers.iter();
        let candidates = members.filter(|peer| peer.id != changed.id && self.may_lead(peer));
        let leader = candidates.min_by_key(|peer| {
            let would_send_snapshot_while_draining =
                added.is_some() && !is_up(self.cluster, peer.store);
            (would_send_snapshot_while_draining, peer.store != self.leader_store, peer.store)
        });
        self.transfer_leader(leader?.store);
        Some(())
    }

    /// Builds the steps for several changes: new members join as learners, all roles change in one
    /// joint configuration, and old members leave as learners. `None` if no peer can lead.
    /// PD: `buildStepsWithJointConsensus`.
    fn with_joint_consensus(&mut self, difference: MemberDiff) -> Option<()> {
        let MemberDiff { add, remove, mut promote, mut demote } = difference;

        // A new voter joins as a learner, and is promoted in the joint configuration.
        for peer in &add {
            let learner = Peer { role: PeerRole::Learner, ..*peer };
            self.steps.push(OpStep::AddLearner(learner));
            if peer.role == PeerRole::Voter {
                promote.push(learner);
            }
        }
        // A voter that leaves is demoted in the joint configuration, and removed afterwards.
        demote.extend(remove.iter().filter(|peer| peer.role == PeerRole::Voter));
        sort_by_store(&mut promote);
        sort_by_store(&mut demote);

        let next_leader = self.next_leader(&promote)?;
        let has_voter = |peers: &[Peer], store: StoreId| {
            peers.iter().any(|peer| peer.store == store && peer.role == PeerRole::Voter)
        };
        // If the next leader is a voter already, it takes over before the roles change.
        if has_voter(&self.info.region.peers, next_leader) {
            self.transfer_leader(next_leader);
        }

        // If the leader leaves and its successor is a new peer, the two are voters at the same time
        // only in the joint state, so the transfer has to happen there.
        let transfers_in_joint = !has_voter(self.target, self.leader_store);
        if !promote.is_empty() || !demote.is_empty() {
            // TiKV applies a single change directly, so there is then no joint state to leave.
            let is_joint = promote.len() + demote.len() > 1;
            self.steps
                .push(OpStep::EnterJoint { promote: promote.clone(), demote: demote.clone() });
            if transfers_in_joint {
                self.transfer_leader(next_leader);
            }
            if is_joint {
                self.steps.push(OpStep::LeaveJoint { promote, demote });
            }
        }

        // Unless it has happened above, the leader moves now, before the old members leave.
        self.transfer_leader(next_leader);
        let removal = |peer: &Peer| OpStep::RemovePeer(Peer { role: PeerRole::Learner, ..*peer });
        self.steps.extend(remove.iter().map(removal));
        Some(())
    }
}

/// Whether the store's state is Up, so that it is neither being drained nor removed.
fn is_up(cluster: &ClusterInfo<'_>, store: StoreId) -> bool {
    cluster.stores.get(&store).is_some_and(|record| record.state == StoreState::Up)
}

/// The steps that leave a left-over joint configuration. A leader that is being demoted first hands
/// over to a peer that stays a voter, on a connected store if there is one.
/// PD: `create_operator.go:CreateLeaveJointStateOperator`.
fn steps_out_of_joint(cluster: &ClusterInfo<'_>, info: &RegionInfo) -> Option<Vec<OpStep>> {
    let with_role = |role: PeerRole| -> Vec<Peer> {
        let mut peers = info.region.peers.clone();
        peers.retain(|peer| peer.role == role);
        sort_by_store(&mut peers);
        peers
    };
    let leader = info.leader.and_then(|leader| info.region.peer(leader.id))?;
    let promote = with_role(PeerRole::IncomingVoter);
    let demote = with_role(PeerRole::DemotingVoter);

    let mut steps = Vec::new();
    if leader.role == PeerRole::DemotingVoter {
        let staying_voters = info.region.peers.iter().filter(|peer| {
            matches!(peer.role, PeerRole::Voter | PeerRole::IncomingVoter)
                && cluster.stores.contains_key(&peer.store)
        });
        // Prefer a store that is Up and connected, then one that is Up, then an existing voter.
        let to = staying_voters.min_by_key(|peer| {
            let is_disconnected = cluster.stores[&peer.store].is_disconnected(cluster.now);
            let is_up = is_up(cluster, peer.store);
            (is_disconnected || !is_up, !is_up, peer.role == PeerRole::IncomingVoter, peer.store)
        });
        steps.push(OpStep::TransferLeader { from: leader.store, to: to?.store });
    }
    steps.push(OpStep::LeaveJoint { promote, demote });
    Some(steps)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pd::placement::rules::RuleSet;
    use crate::pd::records::stores::StoreTable;
    use crate::pd::testing::{info, look_at, store_table};
    use crate::proto::placement::Rule;

    fn voter(id: u64, store: u64) -> Peer {
        Peer { id: PeerId(id), store: StoreId(store), role: PeerRole::Voter }
    }

    fn learner(id: u64, store: u64) -> Peer {
        Peer { role: PeerRole::Learner, ..voter(id, store) }
    }

    fn steps(members: &[(u64, u64)], target: &[Peer]) -> Option<Vec<String>> {
        steps_among(&store_table(&[1, 2, 3, 4, 5], &[502, 503]), &info(members), target)
    }

    fn steps_among(stores: &StoreTable, info: &RegionInfo, target: &[Peer]) -> Option<Vec<String>> {
        let rules = RuleSet::new(vec![Rule::pd_default(3)]);
        let steps = look_at(stores, &rules, |cluster| steps_toward(cluster, info, target))?;
        Some(steps.iter().map(OpStep::to_string).collect())
    }

    #[test]
    fn a_voter_is_replaced_through_a_joint_configuration() {
        let target = [voter(11, 1), voter(12, 2), voter(15, 5)];
        assert_eq!(
            steps(&[(11, 1), (12, 2), (13, 3)], &target).expect("possible"),
            [
                "add learner peer 15 on store 5",
                "use joint consensus, promote learner peer 15 on store 5 to voter, demote voter \
                 peer 13 on store 3 to learner",
                "leave joint state, promote learner peer 15 on store 5 to voter, demote voter \
                 peer 13 on store 3 to learner",
                "remove peer on store 3",
            ]
        );
    }

    #[test]
    fn leadership_leaves_a_joint_state_for_a_store_that_pd_hears() {
        let mut stores = store_table(&[1, 2, 3], &[]);
        let mut info = info(&[(11, 1), (12, 2), (13, 3)]);
        info.leader = Some(voter(13, 3));
        std::sync::Arc::make_mut(&mut info.region).peers[2].role = PeerRole::DemotingVoter;
        let to = |stores: &StoreTable| {
            let rules = RuleSet::new(vec![Rule::pd_default(3)]);
            let steps = look_at(stores, &rules, |cluster| steps_out_of_joint(cluster, &info));
            steps.expect("a member stays")[0].to_string()
        };
        assert_eq!(to(&stores), "transfer leader from store 3 to store 1");
        stores.get_mut(&StoreId(1)).expect("it is there").state = StoreState::Tombstone;
        assert_eq!(to(&stores), "transfer leader from store 3 to store 2");
    }

    #[test]
    fn a_learner_is_replaced_without_one() {
        let stores = store_table(&[1], &[502, 503]);
        let mut info = info(&[(11, 1), (12, 502)]);
        std::sync::Arc::make_mut(&mut info.region).peers[1].role = PeerRole::Learner;
        let target = [voter(11, 1), learner(13, 503)];
        assert_eq!(
            steps_among(&stores, &info, &target).expect("possible"),
            ["add learner peer 13 on store 503", "remove peer on store 502"]
        );
    }

    #[test]
    fn a_new_voter_comes_as_a_learner_and_is_promoted() {
        let target = [voter(11, 1), voter(12, 2), voter(13, 3)];
        assert_eq!(
            steps(&[(11, 1), (12, 2)], &target).expect("possible"),
            ["add learner peer 13 on store 3", "promote learner peer 13 on store 3 to voter"]
        );
    }

    #[test]
    fn leadership_moves_before_the_leader_is_removed() {
        let target = [voter(12, 2), voter(13, 3)];
        assert_eq!(
            steps(&[(11, 1), (12, 2), (13, 3)], &target).expect("possible"),
            ["transfer leader from store 1 to store 2", "remove peer on store 1"]
        );
    }

    #[test]
    fn the_only_voter_is_replaced_by_a_transfer_in_the_joint_state() {
        assert_eq!(
            steps(&[(11, 1)], &[voter(12, 2)]).expect("possible"),
            [
                "add learner peer 12 on store 2",
                "use joint consensus, promote learner peer 12 on store 2 to voter, demote voter \
                 peer 11 on store 1 to learner",
                "transfer leader from store 1 to store 2",
                "leave joint state, promote learner peer 12 on store 2 to voter, demote voter \
                 peer 11 on store 1 to learner",
                "remove peer on store 1",
            ]
        );
        assert_eq!(steps(&[(11, 1)], &[]), None, "nobody could lead");
    }

    #[test]
    fn no_snapshot_comes_from_a_store_that_is_drained_if_another_can_lead() {
        let mut stores = store_table(&[1, 2, 3], &[]);
        stores.get_mut(&StoreId(1)).expect("known").state = StoreState::Offline;
        let target = [voter(11, 1), voter(12, 2), voter(13, 3)];
        assert_eq!(
            steps_among(&stores, &info(&[(11, 1), (12, 2)]), &target).expect("possible"),
            [
                "transfer leader from store 1 to store 2",
                "add learner peer 13 on store 3",
                "promote learner peer 13 on store 3 to voter"
            ]
        );
    }
}
