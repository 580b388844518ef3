//! Decides the condition of a Region's member, in two versions. The *recorded* condition includes
//! PD's records and its last report of the Region. The *live* condition leaves out those that the
//! running peers contradict.

use sim::fault::Node;
use sim::pd::operators::operator::Operator;
use sim::pd::operators::steps::OpStep;
use sim::raft_client::Phase;
use sim::raftstore::{PeerFsm, ProgressState};
use sim::region::{Peer, Region};
use sim::{Cluster, DeadReason, Millis, StoreId};

use crate::state::cluster_view::{PeerCondition, PeerInPd};
use crate::state::links::{FaultyLink, LinkFault};

/// For this long after a repair, a member that its leader has not heard yet counts as pending, and
/// not as down. The stores have to reconnect, and the leader reports to PD only once a minute.
const REJOIN_MS: u64 = 120_000;

/// The worst condition that applies to a member. `in_pd` is PD's entry for the member's store.
pub(super) fn recorded_condition(
    cluster: &Cluster,
    region: &Region,
    member: Peer,
    in_pd: Option<PeerInPd>,
) -> PeerCondition {
    // PD's reports count only if they are about this very peer, and not an earlier one.
    let reported = in_pd.filter(|reported| reported.id == member.id);
    let peer = cluster.store(member.store).and_then(|store| store.peer(region.id));
    match cluster.dead_reason(region.id, member) {
        Some(DeadReason::StoreStopped) => PeerCondition::OnStoppedStore,
        Some(DeadReason::StoreTombstone) => PeerCondition::OnTombstone,
        Some(DeadReason::StoreErased) => PeerCondition::OnErasedStore,
        Some(DeadReason::NoPeerOnStore)
            if cluster.awaits_split(region, member) || awaits_leader(cluster, region, member) =>
        {
            PeerCondition::Uninitialised
        }
        Some(DeadReason::NoPeerOnStore) => PeerCondition::Missing,
        None if peer.is_some_and(|peer| !peer.is_initialized()) => PeerCondition::Uninitialised,
        None if reported.is_some_and(|reported| reported.down) => PeerCondition::Down,
        None if reported.is_some_and(|reported| reported.pending) => PeerCondition::Pending,
        None => PeerCondition::Well,
    }
}

/// Whether a member has no peer only because its Region lost the leader while PD was adding it. The
/// store creates the peer when the next leader's first message arrives.
fn awaits_leader(cluster: &Cluster, region: &Region, member: Peer) -> bool {
    let destroyed = cluster.store(member.store).and_then(|store| store.tombstone_of(region.id));
    let is_being_added = |operator: &Operator| operator.steps.contains(&OpStep::AddLearner(member));
    cluster.pd().operator(region.id).is_some_and(is_being_added) && destroyed != Some(member.id)
}

/// The condition of a member as it is now.
pub(super) fn live_condition(
    recorded: PeerCondition,
    condition_since_report: impl FnOnce() -> Option<PeerCondition>,
) -> PeerCondition {
    let is_reported = matches!(recorded, PeerCondition::Down | PeerCondition::Pending);
    if is_reported {
        return condition_since_report().unwrap_or(recorded);
    }
    recorded
}

/// The condition of a member that `leader` has reported as down or pending, if that report is
/// known to be outdated. `repaired_at` is when its store last started or got its links back.
pub(super) fn condition_since_report(
    cluster: &Cluster,
    faulty_links: &[FaultyLink],
    leader: &PeerFsm,
    member: Peer,
    repaired_at: Option<Millis>,
) -> Option<PeerCondition> {
    let peer = cluster.store(member.store)?.peer(leader.region_id())?;
    let fault = FaultyLink::find(faulty_links, Node::Store(leader.store()), member.store.into());
    let may_lose_messages = matches!(fault, Some(LinkFault::Cut | LinkFault::Unreliable));
    if may_lose_messages || cluster.is_paused(member.store) {
        return None;
    }
    if let Some(condition) = condition_for_leader(cluster, leader, peer) {
        return Some(condition);
    }
    let is_rejoining = repaired_at.is_some_and(|at| cluster.now().since(at) < REJOIN_MS);
    is_rejoining.then_some(PeerCondition::Pending)
}

/// The condition that `leader` would report for a peer now: well, or pending if it needs a
/// snapshot. `None` unless the two are known to hear each other.
fn condition_for_leader(
    cluster: &Cluster,
    leader: &PeerFsm,
    peer: &PeerFsm,
) -> Option<PeerCondition> {
    if peer.leader_id() != Some(leader.id()) {
        return None;
    }
    let progress = leader.progress().into_iter().find(|progress| progress.peer == peer.id())?;
    let needs_snapshot = progress.matched + 1 < leader.first_index();
    match progress.state {
        // The leader probes a member until it answers an entry, so in an idle Region for ever.
        ProgressState::Probe => {
            let is_connected = is_connected(cluster, leader.store(), peer.store())
                && is_connected(cluster, peer.store(), leader.store());
            let has_whole_log = is_connected && progress.matched == leader.last_index();
            // A new leader reports every member as pending until its first answer arrives, which
            // takes seconds on a slow link. The member may have that leader's entries already.
            let follows_new_leader =
                progress.matched == 0 && peer.term_at(peer.last_index()) == Some(leader.term());
            (has_whole_log || follows_new_leader).then_some(PeerCondition::Well)
        }
        ProgressState::Replicate if !needs_snapshot => Some(PeerCondition::Well),
        ProgressState::Replicate | ProgressState::Snapshot => Some(PeerCondition::Pending),
    }
}

fn is_connected(cluster: &Cluster, from: StoreId, to: StoreId) -> bool {
    cluster.store(from).is_some_and(|store| {
        store
            .client()
            .connections_to(to)
            .any(|connection| matches!(connection.phase, Phase::Established { .. }))
    })
}
