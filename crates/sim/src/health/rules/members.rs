//! Rules on single members of a Region.

use super::logs::Evidence;
use super::{Case, Sink};
use crate::base::region::{Peer, PeerRole};
use crate::base::store::{Engine, StoreStatus};
use crate::health::facts::{Facts, Record, RegionFacts};
use crate::health::finding::Code;
use crate::proto::health::HealthIssue;

/// Reports each member that does not work. Returns how many are dead learners.
pub(super) fn check<'a>(
    cluster: &'a Facts<'a>,
    evidence: &Evidence,
    facts: &'a RegionFacts<'a>,
    sink: Sink<'_, 'a>,
) -> u64 {
    let mut dead_learners = 0;
    for peer in facts.region.peers.iter().copied() {
        let Some(code) = code(cluster, evidence, facts, peer) else { continue };
        let case = || Case { store: Some(peer.store), ..Case::in_region(code, facts) };
        sink(case().with(issue(cluster, facts, peer)));
        if code == Code::DeadLearner {
            dead_learners += 1;
            for table in cluster.tiflash_tables_of(facts) {
                sink(Case { table: Some(table.id), ..case() });
            }
        }
    }
    dead_learners
}

/// The first fault of a member whose cure also cures the others.
fn code(
    cluster: &Facts<'_>,
    evidence: &Evidence,
    facts: &RegionFacts<'_>,
    peer: Peer,
) -> Option<Code> {
    let marks = cluster.peer(peer.id);
    let Some(store) = cluster.stores.get(&peer.store) else {
        let is_removed = cluster.record(peer.store) == Record::Missing;
        return is_removed.then_some(Code::DeadPeer).or(marks.down_s.map(|_| Code::DownPeer));
    };
    let (runs, is_read) = (store.runs(), store.process.is_none());
    if runs == Some(true) && (marks.is_destroyed || seems_destroyed(cluster, evidence, facts, peer))
    {
        let is_wanted = !facts.has_range || cluster.tiflash_tables_of(facts).next().is_some();
        let blocks = store.meta.engine == Engine::TiFlash && is_wanted;
        return Some(if blocks { Code::DeadLearner } else { Code::DeadPeer });
    }
    Some(match store.record {
        Record::Missing if runs == Some(true) => Code::StoreUnregistered,
        Record::Missing | Record::Status(StoreStatus::Tombstone) => Code::DeadPeer,
        _ if store.is_silent() || runs == Some(false) && !store.is_destroyed => Code::StoreDown,
        Record::Status(StoreStatus::Offline) => Code::StoreOffline,
        _ if marks.is_absent && !marks.is_empty => Code::DeadPeer,
        _ if marks.down_s.is_some() => Code::DownPeer,
        _ if marks.is_pending && evidence.cancels_snapshots(facts.region.id) => {
            Code::SnapshotCanceled
        }
        // Each move begins with a learner that waits for its snapshot.
        _ if marks.is_pending
            && peer.role == PeerRole::Learner
            && facts.has_operator
            && is_read =>
        {
            Code::OperatorRunning
        }
        _ if marks.is_pending || marks.is_empty => Code::PendingPeer,
        Record::Status(_) | Record::Unknown => return None,
    })
}

/// Whether files show a TiFlash learner that its living store has destroyed. PD sees only a pending
/// peer for ten minutes, and then a down one, as it does for a lagging store or a cut link. So it
/// takes a trace of a recovery: PD's account, the store's log, or a member on a removed store.
fn seems_destroyed(
    cluster: &Facts<'_>,
    evidence: &Evidence,
    facts: &RegionFacts<'_>,
    peer: Peer,
) -> bool {
    let marks = cluster.peer(peer.id);
    if marks.down_s.is_none() && !marks.is_pending {
        return false;
    }
    let (store, region) = (&cluster.stores[&peer.store], facts.region.id);
    let was_destroyed = || {
        let mut recoveries = cluster.recovery.iter();
        recoveries.any(|recovery| recovery.destroyed.binary_search(&region).is_ok())
    };
    let is_left_over = |other: &Peer| {
        let record = cluster.record(other.store);
        matches!(record, Record::Missing | Record::Status(StoreStatus::Tombstone))
    };
    let stays_down = marks.down_s.is_some()
        && !store.has_just_started(cluster.now_ms)
        && !evidence.is_unreachable(peer.store);
    let is_on_record = was_destroyed() || evidence.destroys(region);
    store.process.is_none()
        && store.meta.engine == Engine::TiFlash
        && (is_on_record && (stays_down || !facts.has_operator)
            || stays_down && facts.region.peers.iter().any(is_left_over))
}

/// The fault of a member as PD shows it; `None` if PD has not noticed any.
fn issue(cluster: &Facts<'_>, facts: &RegionFacts<'_>, peer: Peer) -> Option<HealthIssue> {
    let region = facts.region.id;
    let status = match cluster.record(peer.store) {
        Record::Status(StoreStatus::Up) | Record::Unknown => {
            let marks = cluster.peer(peer.id);
            let down = marks.down_s.map(|seconds| HealthIssue::PeerDown { region, peer, seconds });
            return down.or(marks.is_pending.then_some(HealthIssue::PeerPending { region, peer }));
        }
        Record::Status(status) => Some(status),
        Record::Missing => None,
    };
    Some(HealthIssue::StoreNotUp { region, peer, status })
}
