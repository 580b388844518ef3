//! Health rules for single members of a Region. A *dead learner* is a TiFlash learner that is still
//! a member although its running store has destroyed it, so that it can never catch up.

use super::logs::LogEvidence;
use super::{Case, Sink};
use crate::base::region::{Peer, PeerRole};
use crate::base::store::{Engine, StoreStatus};
use crate::health::facts::{Facts, RegionFacts, StoreRecordState};
use crate::health::finding::Code;
use crate::proto::health::HealthIssue;

/// Reports each member that does not work. Returns how many are dead learners.
pub(super) fn check_members<'a>(
    cluster: &'a Facts<'a>,
    evidence: &LogEvidence,
    facts: &'a RegionFacts<'a>,
    sink: Sink<'_, 'a>,
) -> u64 {
    let mut dead_learners = 0;
    for peer in facts.region.peers.iter().copied() {
        let Some(code) = member_fault(cluster, evidence, facts, peer) else { continue };
        let case = || Case { store: Some(peer.store), ..Case::in_region(code, facts) };
        // One case for the member, and for a dead learner one more for each table that it blocks.
        sink(case().with_issue(member_issue(cluster, facts, peer)));
        if code == Code::DeadLearner {
            dead_learners += 1;
            for table in cluster.tiflash_tables_of(facts) {
                sink(Case { table: Some(table.id), ..case() });
            }
        }
    }
    dead_learners
}

/// The fault of a member, if it has one. Of several, this is the root cause: its cure also cures
/// the others.
fn member_fault(
    cluster: &Facts<'_>,
    evidence: &LogEvidence,
    facts: &RegionFacts<'_>,
    peer: Peer,
) -> Option<Code> {
    let peer_facts = cluster.peer_facts(peer.id);

    // The store is not listed: PD has no record of it, or the input lists no stores at all.
    let Some(store) = cluster.stores.get(&peer.store) else {
        if cluster.store_record(peer.store) == StoreRecordState::Missing {
            return Some(Code::DeadPeer);
        }
        return peer_facts.down_s.is_some().then_some(Code::DownPeer);
    };

    // A compute node cannot hold a replica, and crashes on its snapshot (tiflash#9750).
    if store.is_compute {
        return Some(Code::DeadPeer);
    }

    // A running store has destroyed the peer. That makes a dead learner only if a table wants a
    // TiFlash replica here, as is assumed where the Region's range is unknown.
    let is_running = store.is_running() == Some(true);
    if is_running && (peer_facts.is_destroyed || seems_destroyed(cluster, evidence, facts, peer)) {
        let is_wanted = !facts.has_range || cluster.tiflash_tables_of(facts).next().is_some();
        let blocks_replica = store.meta.engine == Engine::TiFlash && is_wanted;
        return Some(if blocks_replica { Code::DeadLearner } else { Code::DeadPeer });
    }

    let is_stopped = store.is_running() == Some(false) && !store.is_destroyed;
    // A peer that PD moves starts as a pending learner. In files that looks the same as a fault, so
    // a pending learner is not reported as one while its Region has an operator.
    let is_from_files = store.process.is_none();
    let is_being_moved = is_from_files && peer.role == PeerRole::Learner && facts.has_operator;
    // Faults of the store come first, then those of the peer.
    Some(match store.record {
        StoreRecordState::Missing if is_running => Code::StoreUnregistered,
        StoreRecordState::Missing | StoreRecordState::Status(StoreStatus::Tombstone) => {
            Code::DeadPeer
        }
        _ if store.is_silent() || is_stopped => Code::StoreDown,
        StoreRecordState::Status(StoreStatus::Offline) => Code::StoreOffline,
        // The store lacks the peer, and not because the peer has only just been added.
        _ if peer_facts.is_absent && !peer_facts.is_empty => Code::DeadPeer,
        _ if peer_facts.down_s.is_some() => Code::DownPeer,
        _ if peer_facts.is_pending && evidence.cancels_snapshots(facts.region.id) => {
            Code::SnapshotCanceled
        }
        _ if cluster.routine.lagging_peers.contains(&peer.id) => Code::OperatorRunning,
        _ if peer_facts.is_pending && is_being_moved => Code::OperatorRunning,
        _ if peer_facts.is_pending || peer_facts.is_empty => Code::PendingPeer,
        StoreRecordState::Status(_) | StoreRecordState::Unknown => return None,
    })
}

/// Whether the files of a real cluster suggest that `peer` is a dead learner. PD shows one as
/// pending for ten minutes and then as down, but a lagging store or a cut link looks the same. So
/// there must also be evidence of an unsafe recovery, which is what destroys such learners.
fn seems_destroyed(
    cluster: &Facts<'_>,
    evidence: &LogEvidence,
    facts: &RegionFacts<'_>,
    peer: Peer,
) -> bool {
    let peer_facts = cluster.peer_facts(peer.id);
    if peer_facts.down_s.is_none() && !peer_facts.is_pending {
        return false;
    }
    // Only TiFlash has such learners, and the simulation knows of them without guessing.
    let store = &cluster.stores[&peer.store];
    let is_simulated = store.process.is_some();
    if is_simulated || store.meta.engine != Engine::TiFlash {
        return false;
    }

    // Being down is telling only if neither a recent restart nor the network explains it.
    let is_down_without_reason = peer_facts.down_s.is_some()
        && !store.has_just_started(cluster.now_ms)
        && !evidence.is_unreachable(peer.store);

    // Strong evidence: the recovery's report or the store's log says that a peer was destroyed.
    let region = facts.region.id;
    let is_in_recovery_report = cluster
        .recovery
        .as_ref()
        .is_some_and(|recovery| recovery.destroyed_learner_regions.binary_search(&region).is_ok());
    if is_in_recovery_report || evidence.has_destroyed_peer(region) {
        // While an operator runs, a learner that is only pending may be the new replacement.
        return is_down_without_reason || !facts.has_operator;
    }

    // Weak evidence: another member is on a removed store, as a recovery leaves it.
    let is_on_removed_store = |other: &Peer| {
        let record = cluster.store_record(other.store);
        matches!(
            record,
            StoreRecordState::Missing | StoreRecordState::Status(StoreStatus::Tombstone)
        )
    };
    is_down_without_reason && facts.region.peers.iter().any(is_on_removed_store)
}

/// The fault of a member as PD shows it; `None` if PD has not noticed any.
fn member_issue(cluster: &Facts<'_>, facts: &RegionFacts<'_>, peer: Peer) -> Option<HealthIssue> {
    let region = facts.region.id;
    let store_status = match cluster.store_record(peer.store) {
        // Nothing is known against the store, so look at what the leader reports of the peer.
        StoreRecordState::Status(StoreStatus::Up) | StoreRecordState::Unknown => {
            let peer_facts = cluster.peer_facts(peer.id);
            if let Some(seconds) = peer_facts.down_s {
                return Some(HealthIssue::PeerDown { region, peer, seconds });
            }
            return peer_facts.is_pending.then_some(HealthIssue::PeerPending { region, peer });
        }
        StoreRecordState::Status(status) => Some(status),
        // A store without a record has no status.
        StoreRecordState::Missing => None,
    };
    Some(HealthIssue::StoreNotUp { region, peer, status: store_status })
}
