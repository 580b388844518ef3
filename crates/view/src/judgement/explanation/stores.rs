//! Finds what is wrong with one store, and with one replica on it.

use sim::decision::{Choice, Decision, DecisionSubject};
use sim::fault::Node;
use sim::health::Code;
use sim::store::{Engine, StoreMeta};

use super::cause::StoreTrouble as T;
use crate::ClusterView;
use crate::judgement::placement::{
    dead_learners, has_spare_store, is_being_changed, is_offline, is_offline_store_stuck,
};
use crate::state::cluster_view::{
    Cell, PeerCondition, PeerOnDisk, RegionRow, SpaceState, StatusInPd, StoreView,
};
use crate::state::flags::StoreFault;

/// The troubles of a store's machine, and of its record in PD.
pub(super) fn store_troubles(store: &StoreView, view: &ClusterView) -> Vec<T> {
    let mut troubles = Vec::new();
    if is_offline(store) && lacks_successor(store, view) {
        troubles.push(T::NoSuccessor);
    }
    if let Some(absence) = absence(store, view) {
        troubles.push(absence);
        if absence == T::Stopped && store.faults.contains(&StoreFault::Unmounted) {
            troubles.push(T::Unmounted);
        }
        return troubles;
    }

    if store.is_paused() {
        troubles.push(T::Paused);
    }
    if store.faults.contains(&StoreFault::HeldApplier) {
        troubles.push(T::ApplyPaused);
    }
    let is_named_by =
        |code| view.findings.get(code).is_some_and(|finding| finding.stores.contains(&store.id));
    if store.disk_space == SpaceState::Full || is_named_by(Code::LowSpace) {
        troubles.push(space_trouble(store.id, view));
    }
    if is_named_by(Code::StoreSlow) {
        troubles.push(T::SlowDisk);
    }

    let can_report = !store.is_paused() && !view.matrix.is_cut_from_pd(store.id);
    if store.pd_status == StatusInPd::Unknown {
        troubles.push(T::Unregistered);
    } else if store.pd_status.is_silent() && can_report {
        troubles.push(T::Unheard);
    }
    troubles
}

/// The trouble of a store that is short of space.
pub(super) fn space_trouble(id: sim::StoreId, view: &ClusterView) -> T {
    let matrix = &view.matrix;
    let mut disks = matrix.stores.iter().zip(matrix.disk_percent.iter());
    if matrix.is_disk_full(id) {
        T::DiskFull
    } else if disks.any(|(store, percent)| store.id == id && *percent >= 100) {
        // The rules of health call only a TiKV store full.
        T::TiflashDiskFull
    } else {
        T::LowSpace
    }
}

/// Whether no store can take the replicas of one that is being scaled in. PD records only one
/// blocked repair for each Region, so another fault can keep it from saying so.
fn lacks_successor(store: &StoreView, view: &ClusterView) -> bool {
    let rows = || view.matrix.rows.iter().filter(|row| row.replica_on(store.id).is_some());
    let can_move = |row: &RegionRow| {
        is_being_changed(row.region, view) || has_spare_store(row, store.engine, view)
    };
    is_offline_store_stuck(view, store.id)
        || (rows().next().is_some() && !rows().any(|row| can_move(row)))
}

/// The reason why a store takes no part in the cluster. `None` if it runs, and is no Tombstone.
pub(super) fn absence(store: &StoreView, view: &ClusterView) -> Option<T> {
    let is_unknown = store.pd_status == StatusInPd::Unknown;
    if store.is_gone() && !is_unknown {
        return Some(T::Removed);
    }
    if !store.is_stopped() {
        return None;
    }

    // A store of which PD has lost the record registers again when it starts. Without members, it
    // is more likely one whose record was erased on purpose.
    let is_erased =
        is_unknown && view.matrix.rows.iter().all(|row| row.replica_on(store.id).is_none());
    Some(if store.waits_for_pd() {
        T::WaitsForPd
    } else if store.is_replaced_by_recovery || is_erased {
        T::Removed
    } else if store.has_lost_machine {
        T::MachineLost
    } else if store.is_destroyed {
        T::Removed
    } else if store.has_lost_disk {
        T::DiskLost
    } else {
        T::Stopped
    })
}

/// Whether a store cannot keep replicas: it has lost its disk, is being scaled in, or is removed.
pub(super) fn needs_replacement(store: &StoreView, view: &ClusterView) -> bool {
    matches!(absence(store, view), Some(T::MachineLost | T::DiskLost | T::Removed))
        || is_offline(store)
}

/// The stores of an engine that run or can be started, and are not leaving.
pub(super) fn staying_stores(engine: Engine, view: &ClusterView) -> Vec<StoreMeta> {
    let stores = view.matrix.stores.iter().filter(|store| store.engine == engine);
    stores.filter(|store| !needs_replacement(store, view)).map(StoreView::meta).collect()
}

/// The trouble of a Region's member on a running `store`, apart from those of the store itself.
pub(super) fn replica_trouble(
    row: &RegionRow,
    cell: &Cell,
    store: &StoreView,
    view: &ClusterView,
) -> Option<T> {
    if store.is_stopped() {
        return None;
    }
    if !matches!(cell.disk, PeerOnDisk::Peer(_)) && has_old_learners(row, store, view) {
        return Some(T::OldLearners);
    }
    if cell.is_destroyed() && store.engine == Engine::TiFlash {
        return Some(T::DeadLearners);
    }
    // A store creates a new learner only when the leader's first message arrives.
    let is_voter = cell.replica().is_some_and(|replica| replica.is_voter);
    if cell.is_destroyed() || (is_voter && cell.condition == PeerCondition::Missing) {
        return Some(T::DeadReplicas);
    }
    if !cell.needs_snapshot || !cell.is_working() {
        return None;
    }

    // Only new writes make a leader cancel a snapshot.
    let leader = Node::Store(row.leader?);
    let is_canceled = view.is_written(row.region)
        && decisions_in_force(view).any(|decision| {
            decision.actor == leader && decision.choice == Choice::CanceledSnapshot(store.id)
        });
    if row.voter_awaiting_snapshot() == Some(store.id) {
        Some(T::SnapshotMissing)
    } else {
        is_canceled.then_some(T::SnapshotsCanceled)
    }
}

/// Whether a recovery has created the Region empty, without asking this TiFlash store to destroy
/// its learners of the lost one.
fn has_old_learners(row: &RegionRow, store: &StoreView, view: &ClusterView) -> bool {
    let was_skipped = |decision: &Decision| {
        decision.choice == Choice::SkippedTiflash
            && decision.subject == DecisionSubject::Store(store.id)
    };
    view.is_emptied(row) && store.is_up() && view.decisions.iter().any(was_skipped)
}

/// A force leader that has waited for a dead learner which its Region still lists, and the store of
/// that learner.
pub(super) fn awaited_learner(view: &ClusterView) -> Option<(Node, sim::StoreId)> {
    decisions_in_force(view).find_map(|decision| {
        let Choice::WaitedForLearner(learner) = decision.choice else { return None };
        let is_listed = dead_learners(view).any(|(row, store)| {
            decision.subject == DecisionSubject::Region(row.region) && store == learner
        });
        is_listed.then_some((decision.actor, learner))
    })
}

/// The decisions that the cluster's release would still make. It may have been upgraded.
fn decisions_in_force(view: &ClusterView) -> impl Iterator<Item = &Decision> {
    view.decisions.iter().filter(|decision| !decision.differs_in(&view.behaviors))
}
