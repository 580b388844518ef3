//! Recognizes the two mistakes of a recovery with `--auto-detect`. PD derives a plan's failed
//! stores from the members that it would remove: for some regions that is no store, and for others
//! it includes a live one. PD: `unsafe_recovery_controller.go:generateForceLeaderPlan`.

use sim::region::{Peer, PeerRole, Region};
use sim::{Cluster, DeadReason, RegionId};

use super::anomaly::Anomaly;

/// The first mistake of `--auto-detect` that explains a region without a leader.
pub(super) fn any_auto_detect_mistake(cluster: &Cluster) -> Option<Anomaly> {
    leaderless_regions(cluster).find_map(|region| auto_detect_mistake(cluster, region))
}

/// The mistake of `--auto-detect` that has left this region without a leader, if any.
pub(super) fn auto_detect_mistake(cluster: &Cluster, region: RegionId) -> Option<Anomaly> {
    let was_named = cluster.pd().recovery().failed_stores().next().is_some();
    if was_named {
        return None;
    }
    let region = cluster.newest_region(region)?;
    if has_only_to_leave_joint(cluster, region) {
        return Some(Anomaly::JointUndetected);
    }
    shares_store_with_orphan(cluster, region).then_some(Anomaly::OrphanCountsAsFailed)
}

fn leaderless_regions(cluster: &Cluster) -> impl Iterator<Item = RegionId> {
    cluster.region_ids().filter(|id| cluster.leader_of(*id).is_none())
}

/// Whether a region in a joint state has a quorum of its new voters, but not of its old ones. PD
/// then removes no member, and so names no failed store. PD: `getFailedPeers`.
fn has_only_to_leave_joint(cluster: &Cluster, region: &Region) -> bool {
    let has_quorum = |is_voter: fn(PeerRole) -> bool| {
        let voters = || region.peers.iter().filter(|peer| is_voter(peer.role));
        let live = voters().filter(|peer| is_on_live_store(cluster, region, **peer)).count();
        2 * live > voters().count()
    };
    region.in_joint_state()
        && has_quorum(|role| matches!(role, PeerRole::Voter | PeerRole::IncomingVoter))
        && !has_quorum(|role| matches!(role, PeerRole::Voter | PeerRole::DemotingVoter))
}

/// Whether the region has several live voters, and one shares its store with an orphan: a member of
/// another leaderless region whose peer does not exist there. PD then reports that store as failed.
/// PD: `getFailedPeers`, orphaned peers.
fn shares_store_with_orphan(cluster: &Cluster, region: &Region) -> bool {
    let is_live_voter = |peer: &&Peer| {
        peer.role != PeerRole::Learner && cluster.dead_reason(region.id, **peer).is_none()
    };
    let live_voters = || region.peers.iter().filter(is_live_voter);
    if live_voters().count() <= 1 {
        return false;
    }

    let other_ids = leaderless_regions(cluster).filter(|id| *id != region.id);
    other_ids.filter_map(|id| cluster.newest_region(id)).any(|other| {
        other.peers.iter().any(|member| {
            cluster.dead_reason(other.id, *member) == Some(DeadReason::NoPeerOnStore)
                && live_voters().any(|voter| voter.store == member.store)
        })
    })
}

/// Whether the peer's store is alive, whether or not the peer exists there.
fn is_on_live_store(cluster: &Cluster, region: &Region, peer: Peer) -> bool {
    cluster.dead_reason(region.id, peer).is_none_or(|reason| reason == DeadReason::NoPeerOnStore)
}
