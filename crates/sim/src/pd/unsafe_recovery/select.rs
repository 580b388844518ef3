//! Selects a region's force leader: the surviving peer with the most advanced log.

use std::cmp::Ordering;

use super::survey::ReportedPeer;
use crate::base::region::PeerRole;
use crate::base::release::LeaderChoice;
use crate::base::store::Engine;
use crate::pd::records::stores::StoreTable;

/// The peer that loses the fewest writes; `None` only if there is no peer. PD: `selectLeader`.
pub(super) fn select_leader<'a>(
    peers: &[ReportedPeer<'a>],
    stores: &StoreTable,
    choice: LeaderChoice,
) -> Option<ReportedPeer<'a>> {
    let (first, rest) = peers.split_first()?;
    let mut leader = first;
    for peer in rest {
        if is_raft_stale(leader, peer, stores, choice) {
            leader = peer;
        }
    }
    Some(*leader)
}

/// Whether `next` would be a better force leader than `leader`, the best peer so far. The more
/// advanced log wins. With equal logs, a peer on TiKV is preferred to one on TiFlash, and a learner
/// gives way to any other peer on TiKV. PD: `isRaftStale`.
fn is_raft_stale(
    leader: &ReportedPeer<'_>,
    next: &ReportedPeer<'_>,
    stores: &StoreTable,
    choice: LeaderChoice,
) -> bool {
    match log_position(leader, choice).cmp(&log_position(next, choice)) {
        Ordering::Less => true,
        Ordering::Greater => false,
        Ordering::Equal if !is_tikv(leader, stores) => true,
        Ordering::Equal if !is_tikv(next, stores) => false,
        Ordering::Equal => is_learner(leader),
    }
}

/// How advanced a peer's log is, as a key that compares in this order: term, highest index, last
/// index, commit index. In later releases the highest index also considers the applied index.
fn log_position(peer: &ReportedPeer<'_>, choice: LeaderChoice) -> (u64, u64, u64, u64) {
    let report = peer.report;
    let highest_index = match choice {
        LeaderChoice::Log => report.last_index,
        LeaderChoice::AppliedToo => report.last_index.max(report.applied),
    };
    (report.term, highest_index, report.last_index, report.commit)
}

fn is_tikv(peer: &ReportedPeer<'_>, stores: &StoreTable) -> bool {
    stores.get(&peer.store).is_some_and(|store| store.meta.engine == Engine::TiKv)
}

/// Whether the peer is a learner, or will be once the joint state is left.
fn is_learner(peer: &ReportedPeer<'_>) -> bool {
    peer.region().peer_on(peer.store).is_some_and(|member| match member.role {
        PeerRole::Learner | PeerRole::DemotingVoter => true,
        PeerRole::Voter | PeerRole::IncomingVoter => false,
    })
}
