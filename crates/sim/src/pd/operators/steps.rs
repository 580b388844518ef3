//! The steps of an operator: the command that each sends to a leader, how PD tells that it is done,
//! and its text. PD: `pkg/schedule/operator/step.go`.

use std::fmt;
use std::sync::Arc;

use crate::base::ids::{MINUTE, Millis, RegionId, SECOND, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::pd::records::region_tree::RegionInfo;
use crate::pd::records::stores::StoreTable;
use crate::proto::command::SplitPolicy;
use crate::proto::message::{PeerChange, ScheduleStep};

/// One change that a region's leader can carry out at once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpStep {
    /// A learner is added, and has the data when the step is done.
    AddLearner(Peer),
    /// A learner becomes a voter.
    PromoteLearner(Peer),
    /// A member leaves.
    RemovePeer(Peer),
    /// Another voter leads.
    TransferLeader {
        /// The store that leads.
        from: StoreId,
        to: StoreId,
    },
    /// Several roles change in one joint configuration, which is entered.
    EnterJoint { promote: Vec<Peer>, demote: Vec<Peer> },
    /// The joint configuration is left.
    LeaveJoint { promote: Vec<Peer>, demote: Vec<Peer> },
    /// The region becomes several.
    SplitRegion {
        /// Its range before.
        start: Key,
        /// Its end before.
        end: Key,
        /// How the leader finds where.
        policy: SplitPolicy,
        /// Where, if that is given.
        keys: Vec<Key>,
    },
    /// Two regions become one. The operators of both have this step.
    MergeRegion {
        /// The source, when the operator was made.
        from: Arc<Region>,
        /// The target then.
        to: Arc<Region>,
        /// Whether this is the target's operator: it only waits.
        is_passive: bool,
    },
}

/// PD's words, as `operator show` prints them. PD: `step.go:String`.
impl fmt::Display for OpStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OpStep::AddLearner(peer) => {
                write!(f, "add learner peer {} on store {}", peer.id, peer.store)
            }
            OpStep::PromoteLearner(peer) => {
                write!(f, "promote learner peer {} on store {} to voter", peer.id, peer.store)
            }
            OpStep::RemovePeer(peer) => write!(f, "remove peer on store {}", peer.store),
            OpStep::TransferLeader { from, to } => {
                write!(f, "transfer leader from store {from} to store {to}")
            }
            OpStep::EnterJoint { promote, demote } => {
                f.write_str("use joint consensus")?;
                write_roles(f, promote, demote)
            }
            OpStep::LeaveJoint { promote, demote } => {
                f.write_str("leave joint state")?;
                write_roles(f, promote, demote)
            }
            OpStep::MergeRegion { from, to, .. } => {
                write!(f, "merge region {} into region {}", from.id, to.id)
            }
            OpStep::SplitRegion { policy, .. } => write!(f, "split region with policy {policy}"),
        }
    }
}

fn write_roles(f: &mut fmt::Formatter<'_>, promote: &[Peer], demote: &[Peer]) -> fmt::Result {
    for peer in promote {
        write!(f, ", promote learner peer {} on store {} to voter", peer.id, peer.store)?;
    }
    for peer in demote {
        write!(f, ", demote voter peer {} on store {} to learner", peer.id, peer.store)?;
    }
    Ok(())
}

/// How soon PD reminds a leader of a step it has not carried out.
/// PD: `slowNotifyInterval`, `fastNotifyInterval`.
const PUSH_SLOW_MS: u64 = 5 * SECOND;
const PUSH_FAST_MS: u64 = 2 * SECOND;
/// How long a step that moves no data may take for each MiB of its region.
const FAST_STEP_MS_PER_MIB: u64 = 600;

impl OpStep {
    /// Whether the region, as PD knows it, shows the step done. PD: `step.go:IsFinish`.
    pub fn is_finished(&self, info: &RegionInfo) -> bool {
        match self {
            OpStep::AddLearner(peer) => {
                // The step lasts until the learner has its data. If it were promoted earlier, it
                // would count for the quorum while it still lacks the log.
                role_of(info, *peer) == Some(PeerRole::Learner) && !info.is_pending(peer.id)
            }
            OpStep::PromoteLearner(peer) => role_of(info, *peer) == Some(PeerRole::Voter),
            OpStep::RemovePeer(peer) => info.region.peer_on(peer.store).is_none(),
            OpStep::TransferLeader { to, .. } => {
                info.leader.is_some_and(|leader| leader.store == *to)
            }
            OpStep::EnterJoint { promote, demote } => {
                all_have_role(info, promote, VOTER_ROLES)
                    && all_have_role(info, demote, DEMOTED_ROLES)
            }
            OpStep::LeaveJoint { promote, demote } => {
                all_have_role(info, promote, &[PeerRole::Voter])
                    && all_have_role(info, demote, &[PeerRole::Learner])
                    && !info.region.in_joint_state()
            }
            OpStep::MergeRegion { to, is_passive, .. } => {
                // The target's operator (the passive one) is done when its region's range has
                // grown. The source's never is: it ends when its region disappears.
                *is_passive && (info.region.start != to.start || info.region.end != to.end)
            }
            OpStep::SplitRegion { start, end, .. } => {
                info.region.start != *start || info.region.end != *end
            }
        }
    }

    /// By how much the region's conf_ver has grown because of this step: by one for each member
    /// that it has changed. PD: `ConfVerChanged`.
    pub fn conf_ver_changed(&self, info: &RegionInfo) -> u64 {
        let count_if = |is_done: bool, changes: usize| if is_done { changes as u64 } else { 0 };
        match self {
            OpStep::AddLearner(peer) => count_if(role_of(info, *peer).is_some(), 1),
            OpStep::PromoteLearner(peer) => {
                count_if(role_of(info, *peer) == Some(PeerRole::Voter), 1)
            }
            OpStep::RemovePeer(peer) => count_if(role_of(info, *peer).is_none(), 1),
            OpStep::TransferLeader { .. }
            | OpStep::SplitRegion { .. }
            | OpStep::MergeRegion { .. } => 0,
            // A demoted peer may be gone already, removed by a later step.
            OpStep::EnterJoint { promote, demote } => count_if(
                all_have_role(info, promote, VOTER_ROLES)
                    && all_gone_or_have_role(info, demote, DEMOTED_ROLES),
                promote.len() + demote.len(),
            ),
            OpStep::LeaveJoint { promote, demote } => count_if(
                all_have_role(info, promote, &[PeerRole::Voter])
                    && all_gone_or_have_role(info, demote, &[PeerRole::Learner]),
                promote.len() + demote.len(),
            ),
        }
    }

    /// Whether the step can still be done. If not, PD cancels the operator as stale.
    /// PD: `CheckInProgress`.
    pub fn can_go_on(&self, info: &RegionInfo, stores: &StoreTable, now: Millis) -> bool {
        let is_reachable =
            |store: &StoreId| stores.get(store).is_some_and(|store| !store.is_down(now));
        match self {
            OpStep::AddLearner(peer) => {
                let existing = info.region.peer_on(peer.store);
                // Another peer of the region on that store is in the way.
                is_reachable(&peer.store)
                    && existing.is_none_or(|existing| {
                        existing.id == peer.id && existing.role == PeerRole::Learner
                    })
            }
            OpStep::PromoteLearner(peer) => role_of(info, *peer).is_some(),
            // A leader is not removed: it first hands over its leadership.
            OpStep::RemovePeer(peer) => info.leader.is_none_or(|leader| leader.store != peer.store),
            OpStep::TransferLeader { to, .. } => {
                let existing = info.region.peer_on(*to);
                is_reachable(to) && existing.is_some_and(|peer| peer.role != PeerRole::Learner)
            }
            OpStep::EnterJoint { promote, demote } => {
                let Some(entered) = count_entered_joint(info, promote, demote) else {
                    return false;
                };
                // A joint state is entered atomically: none of these peers is in a joint role yet,
                // or all are. And no other peer may be in one.
                let is_whole = entered == 0 || entered == promote.len() + demote.len();
                is_whole && count_joint_members(info) == entered
            }
            OpStep::LeaveJoint { promote, demote } => {
                // No other peer may be in a joint role, and the leader must not be demoted.
                let entered = count_entered_joint(info, promote, demote);
                let leads = |peer: &Peer| info.is_leader(peer.id);
                entered == Some(count_joint_members(info)) && !demote.iter().any(leads)
            }
            OpStep::SplitRegion { .. } | OpStep::MergeRegion { .. } => true,
        }
    }

    /// The command to send to the leader; `None` if PD can only wait. PD: `step.go:GetCmd`.
    pub fn command(&self, info: &RegionInfo) -> Option<ScheduleStep> {
        match self {
            // The learner exists already, and is waiting for its snapshot.
            OpStep::AddLearner(peer) if info.region.peer_on(peer.store).is_some() => None,
            OpStep::AddLearner(peer) => {
                Some(ScheduleStep::ChangePeer(PeerChange::AddLearner(*peer)))
            }
            OpStep::PromoteLearner(peer) => {
                Some(ScheduleStep::ChangePeer(PeerChange::AddVoter(*peer)))
            }
            OpStep::RemovePeer(peer) => info
                .region
                .peer_on(peer.store)
                .map(|member| ScheduleStep::ChangePeer(PeerChange::Remove(member))),
            OpStep::TransferLeader { to, .. } => {
                info.region.peer_on(*to).map(ScheduleStep::TransferLeader)
            }
            OpStep::EnterJoint { promote, demote } => {
                let promotions = promote.iter().map(|peer| PeerChange::AddVoter(*peer));
                let demotions = demote.iter().map(|peer| PeerChange::AddLearner(*peer));
                Some(ScheduleStep::ChangePeerV2(promotions.chain(demotions).collect()))
            }
            // An empty list of changes means: leave the joint state.
            OpStep::LeaveJoint { .. } => Some(ScheduleStep::ChangePeerV2(Vec::new())),
            // Only the source's leader is asked to merge; the target's operator waits.
            OpStep::MergeRegion { to, is_passive, .. } => {
                (!is_passive).then(|| ScheduleStep::Merge(to.clone()))
            }
            OpStep::SplitRegion { keys, .. } => Some(ScheduleStep::Split(keys.clone())),
        }
    }

    /// How many milliseconds the step may take for a region of this size, by PD's rules.
    pub fn timeout_ms(&self, size_mib: u64) -> u64 {
        // Only a new learner needs the region's data. All other steps are fast.
        let slow = (10 * MINUTE).max(6 * SECOND * size_mib);
        let fast = MINUTE.max(FAST_STEP_MS_PER_MIB * size_mib);
        match self {
            OpStep::AddLearner(_) => slow,
            // A joint change counts as one fast step for each of its members, plus one.
            OpStep::EnterJoint { promote, demote } | OpStep::LeaveJoint { promote, demote } => {
                fast * (promote.len() + demote.len() + 1) as u64
            }
            OpStep::MergeRegion { .. } => 10 * fast,
            OpStep::PromoteLearner(_)
            | OpStep::RemovePeer(_)
            | OpStep::TransferLeader { .. }
            | OpStep::SplitRegion { .. } => fast,
        }
    }

    pub(in crate::pd) fn changes_members(&self) -> bool {
        match self {
            OpStep::AddLearner(_)
            | OpStep::PromoteLearner(_)
            | OpStep::RemovePeer(_)
            | OpStep::EnterJoint { .. }
            | OpStep::LeaveJoint { .. } => true,
            OpStep::TransferLeader { .. }
            | OpStep::SplitRegion { .. }
            | OpStep::MergeRegion { .. } => false,
        }
    }

    pub(in crate::pd) fn moves_leader(&self) -> bool {
        matches!(self, OpStep::TransferLeader { .. })
    }

    /// The other region, if the step merges this one with it.
    pub(in crate::pd) fn merges(&self, region: RegionId) -> Option<RegionId> {
        match self {
            OpStep::MergeRegion { from, to, .. } if from.id == region => Some(to.id),
            OpStep::MergeRegion { from, .. } => Some(from.id),
            OpStep::AddLearner(_)
            | OpStep::PromoteLearner(_)
            | OpStep::RemovePeer(_)
            | OpStep::TransferLeader { .. }
            | OpStep::EnterJoint { .. }
            | OpStep::LeaveJoint { .. }
            | OpStep::SplitRegion { .. } => None,
        }
    }

    /// After how many milliseconds PD sends the step again.
    pub fn push_interval_ms(&self) -> u64 {
        match self {
            OpStep::AddLearner(_)
            | OpStep::RemovePeer(_)
            | OpStep::SplitRegion { .. }
            | OpStep::MergeRegion { .. } => PUSH_SLOW_MS,
            OpStep::PromoteLearner(_)
            | OpStep::TransferLeader { .. }
            | OpStep::EnterJoint { .. }
            | OpStep::LeaveJoint { .. } => PUSH_FAST_MS,
        }
    }
}

const VOTER_ROLES: &[PeerRole] = &[PeerRole::Voter, PeerRole::IncomingVoter];
const DEMOTED_ROLES: &[PeerRole] = &[PeerRole::Learner, PeerRole::DemotingVoter];

/// The role of this very peer, if it is a member.
fn role_of(info: &RegionInfo, peer: Peer) -> Option<PeerRole> {
    info.region.peer_on(peer.store).filter(|member| member.id == peer.id).map(|member| member.role)
}

fn all_have_role(info: &RegionInfo, peers: &[Peer], roles: &[PeerRole]) -> bool {
    peers.iter().all(|peer| role_of(info, *peer).is_some_and(|role| roles.contains(&role)))
}

/// Whether each of the peers has one of the roles, or its store has no member any more.
fn all_gone_or_have_role(info: &RegionInfo, peers: &[Peer], roles: &[PeerRole]) -> bool {
    peers.iter().all(|peer| {
        info.region.peer_on(peer.store).is_none()
            || role_of(info, *peer).is_some_and(|role| roles.contains(&role))
    })
}

/// How many of the peers to promote are incoming voters, plus how many of those to demote are
/// demoting voters. `None` if one is no longer a member, or is in the opposite joint role.
fn count_entered_joint(info: &RegionInfo, promote: &[Peer], demote: &[Peer]) -> Option<usize> {
    let mut joint = 0;
    for (peers, wanted, opposite) in [
        (promote, PeerRole::IncomingVoter, PeerRole::DemotingVoter),
        (demote, PeerRole::DemotingVoter, PeerRole::IncomingVoter),
    ] {
        for peer in peers {
            let role = role_of(info, *peer).filter(|role| *role != opposite)?;
            joint += usize::from(role == wanted);
        }
    }
    Some(joint)
}

fn count_joint_members(info: &RegionInfo) -> usize {
    let is_joint =
        |peer: &&Peer| matches!(peer.role, PeerRole::IncomingVoter | PeerRole::DemotingVoter);
    info.region.peers.iter().filter(is_joint).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::PeerId;
    use crate::pd::testing::{info, store_table};

    fn peer(id: u64, store: u64, role: PeerRole) -> Peer {
        Peer { id: PeerId(id), store: StoreId(store), role }
    }

    fn with_role(info: &mut RegionInfo, store: u64, role: PeerRole) {
        let region = Arc::make_mut(&mut info.region);
        region
            .peers
            .iter_mut()
            .filter(|peer| peer.store == StoreId(store))
            .for_each(|peer| peer.role = role);
    }

    #[test]
    fn an_added_learner_is_done_only_when_it_has_the_data() {
        let step = OpStep::AddLearner(peer(15, 5, PeerRole::Learner));
        let mut info = info(&[(11, 1), (15, 5)]);
        with_role(&mut info, 5, PeerRole::Learner);
        info.pending_peers = vec![peer(15, 5, PeerRole::Learner)];
        assert!(!step.is_finished(&info));
        assert_eq!(step.command(&info), None, "it is there and waits for its snapshot");
        info.pending_peers.clear();
        assert!(step.is_finished(&info));
        assert_eq!(step.conf_ver_changed(&info), 1);
    }

    #[test]
    fn a_learner_cannot_be_added_where_another_peer_is_or_the_store_is_down() {
        let stores = store_table(&[1, 5], &[]);
        let step = OpStep::AddLearner(peer(15, 5, PeerRole::Learner));
        assert!(step.can_go_on(&info(&[(11, 1)]), &stores, Millis(0)));
        assert!(!step.can_go_on(&info(&[(11, 1), (14, 5)]), &stores, Millis(0)));
        assert!(!step.can_go_on(&info(&[(11, 1)]), &stores, Millis(31 * MINUTE)));
    }

    #[test]
    fn a_joint_change_passes_through_both_of_its_steps() {
        let promote = vec![peer(15, 5, PeerRole::Learner)];
        let demote = vec![peer(11, 1, PeerRole::Voter)];
        let enter = OpStep::EnterJoint { promote: promote.clone(), demote: demote.clone() };
        let leave = OpStep::LeaveJoint { promote, demote };
        let stores = store_table(&[1, 2, 5], &[]);
        let mut info = info(&[(12, 2), (11, 1), (15, 5)]);
        with_role(&mut info, 5, PeerRole::Learner);
        assert!(enter.can_go_on(&info, &stores, Millis(0)) && !enter.is_finished(&info));
        assert!(!leave.is_finished(&info));

        with_role(&mut info, 5, PeerRole::IncomingVoter);
        with_role(&mut info, 1, PeerRole::DemotingVoter);
        assert!(enter.is_finished(&info) && !leave.is_finished(&info));
        assert!(leave.can_go_on(&info, &stores, Millis(0)));
        assert_eq!((enter.conf_ver_changed(&info), leave.conf_ver_changed(&info)), (2, 0));

        with_role(&mut info, 5, PeerRole::Voter);
        with_role(&mut info, 1, PeerRole::Learner);
        assert!(leave.is_finished(&info));
        assert_eq!(leave.conf_ver_changed(&info), 2);
    }

    #[test]
    fn steps_are_printed_in_pds_words() {
        let learner = peer(60001, 503, PeerRole::Learner);
        let voter = peer(11, 1, PeerRole::Voter);
        let text = |step: OpStep| step.to_string();
        assert_eq!(text(OpStep::AddLearner(learner)), "add learner peer 60001 on store 503");
        assert_eq!(text(OpStep::RemovePeer(voter)), "remove peer on store 1");
        assert_eq!(
            text(OpStep::EnterJoint { promote: vec![learner], demote: vec![voter] }),
            "use joint consensus, promote learner peer 60001 on store 503 to voter, demote voter \
             peer 11 on store 1 to learner"
        );
    }
}
