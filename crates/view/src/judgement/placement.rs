//! Where PD can put replicas, and which listed ones no longer exist.

use diagnosis::findings::tiflash::stages::ReplicaStages;
use sim::StoreId;
use sim::event::BlockedReason;
use sim::store::{Engine, StoreStatus};

use crate::ClusterView;
use crate::state::cluster_view::{RegionRow, SpaceState, StatusInPd, StoreView, TableView};

/// Learners that a Region lists on a running TiFlash store, although that store has destroyed them.
pub(crate) fn dead_learners(view: &ClusterView) -> impl Iterator<Item = (&RegionRow, StoreId)> {
    view.matrix.rows.iter().flat_map(|row| {
        let dead = view.matrix.members(row).filter(|(cell, store)| {
            store.engine == Engine::TiFlash && !store.is_stopped() && cell.is_destroyed()
        });
        dead.map(move |(_, store)| (&**row, store.id))
    })
}

/// Whether all of a table's missing TiFlash replicas are on their way.
pub(crate) fn are_replicas_coming(view: &ClusterView, table: &TableView) -> bool {
    view.replica_stages_of(table.id).is_none_or(ReplicaStages::is_advancing)
}

/// The number of stores of an engine that are running and may receive replicas.
pub(crate) fn usable_store_count(view: &ClusterView, engine: Engine) -> u64 {
    let running = view.matrix.stores.iter().filter(|store| !store.is_stopped());
    let staying = running.filter(|store| !store.is_gone() && !is_offline(store));
    staying.filter(|store| store.engine == engine).count() as u64
}

/// Whether PD has a store for one more replica of a Region. The store has to be in service, have
/// room, and have no replica of the Region yet.
pub(crate) fn has_spare_store(row: &RegionRow, engine: Engine, view: &ClusterView) -> bool {
    view.matrix.stores.iter().any(|store| {
        store.engine == engine
            && store.is_up()
            && store.disk_space == SpaceState::Enough
            && !view.matrix.is_cut_from_pd(store.id)
            && row.replica_on(store.id).is_none()
    })
}

pub(super) fn is_offline(store: &StoreView) -> bool {
    store.pd_status == StatusInPd::Known(StoreStatus::Offline)
}

/// Whether PD has found no other store for a replica of an Offline `store`.
pub(super) fn is_offline_store_stuck(view: &ClusterView, store: StoreId) -> bool {
    view.pd.blocked_repairs.iter().any(|repair| {
        repair.peer.store == store
            && repair.reason == BlockedReason::NoStoreToReplace
            && !repair.has_new_store
    })
}
