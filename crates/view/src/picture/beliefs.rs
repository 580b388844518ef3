//! Finds the beliefs of PD that are no longer true. PD learns of every change from a heartbeat, or
//! from its absence, so it lags behind both a failure and a repair.

use sim::store::StoreStatus;

use crate::scene::Scene;
use crate::state::cluster_view::{PeerCondition, ReplicaMatrix, StatusInPd, StoreView};

/// Something that PD still believes about a store, although it has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdBelief {
    /// The store is Up although it sends no heartbeats, or Disconnected or Down although it does.
    Status(StoreStatus),
    LowSpace,
    /// A replica on the store is down.
    DownPeer,
    /// A replica on the store is pending.
    PendingPeer,
}

/// The most important outdated belief about each store, by store index. Only replicas of the
/// Regions that `scene` is about count.
pub(super) fn outdated_beliefs(matrix: &ReplicaMatrix, scene: &Scene) -> Vec<Option<PdBelief>> {
    let mut beliefs: Vec<_> =
        matrix.stores.iter().map(|store| belief_about_store(store, matrix)).collect();

    for row in matrix.rows.iter().filter(|row| scene.is_about(row)) {
        for &index in row.occupied_cells.iter() {
            // For a store that is really silent, PD's bar has more important things to say.
            if matrix.stores[index].pd_status.is_silent() {
                continue;
            }
            let cell = &row.cells[index];
            let belief = match cell.condition {
                recorded if recorded == cell.live_condition => continue,
                PeerCondition::Down => PdBelief::DownPeer,
                PeerCondition::Pending => PdBelief::PendingPeer,
                _ => continue,
            };
            beliefs[index].get_or_insert(belief);
        }
    }
    beliefs
}

fn belief_about_store(store: &StoreView, matrix: &ReplicaMatrix) -> Option<PdBelief> {
    let StatusInPd::Known(status) = store.pd_status else { return None };
    let is_cut_from_pd = matrix.is_cut_from_pd(store.id);
    let sends_heartbeats = !store.is_stopped() && !store.is_paused() && !is_cut_from_pd;

    let is_status_outdated =
        if sends_heartbeats { store.pd_status.is_silent() } else { status == StoreStatus::Up };
    if is_status_outdated {
        Some(PdBelief::Status(status))
    } else if sends_heartbeats && store.is_low_space_outdated {
        Some(PdBelief::LowSpace)
    } else {
        None
    }
}
