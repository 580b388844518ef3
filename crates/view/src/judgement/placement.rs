//! Where PD can put replicas, whether it is doing so, and which listed ones no longer exist.

use diagnosis::findings::tiflash::stages::ReplicaStages;
use sim::event::{BlockedReason, OperatorName};
use sim::placement::Rule;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};

use super::rules::{UnmetRule, adds_place, tikv_stores};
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
    let usable = view.matrix.stores.iter().filter(|store| is_usable(store));
    usable.filter(|store| store.engine == engine).count() as u64
}

pub(super) fn is_usable(store: &StoreView) -> bool {
    !store.is_stopped() && !store.is_gone() && !is_offline(store)
}

/// Whether PD has a store for one more replica of a Region. The store has to be in service, have
/// room, have no replica of the Region yet, and suit one of its rules.
pub(super) fn has_spare_store(row: &RegionRow, engine: Engine, view: &ClusterView) -> bool {
    let staying =
        tikv_stores(view, |store| !store.is_being_emptied() && row.replica_on(store.id).is_some());
    let suits_a_rule = |store: &StoreView| {
        let rules = view.pd.tikv_rules.iter();
        rules.filter(|rule| covers(rule, row)).any(|rule| adds_place(rule, &store.meta(), &staying))
    };
    view.matrix.stores.iter().any(|store| {
        store.engine == engine
            && store.is_up()
            && store.disk_space == SpaceState::Enough
            && !view.matrix.is_cut_from_pd(store.id)
            && row.replica_on(store.id).is_none()
            && (engine == Engine::TiFlash || suits_a_rule(store))
    })
}

/// Whether a Region begins in the range of a rule. An empty end stands for the end of all keys.
pub(super) fn covers(rule: &Rule, row: &RegionRow) -> bool {
    let start = &row.configuration.start;
    rule.start <= *start && (rule.end.is_empty() || *start < rule.end)
}

/// Whether a Region has a member on a store that PD is emptying, and PD has another store for it.
pub(crate) fn can_replace_member(row: &RegionRow, view: &ClusterView) -> bool {
    let mut stores = view.matrix.members(row).map(|(_, store)| store);
    stores.any(|store| store.is_being_emptied() && has_spare_store(row, store.engine, view))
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

/// Whether PD is changing the members of a Region, or has enough stores to add missing replicas.
pub(crate) fn is_placing_replicas(view: &ClusterView) -> bool {
    let can_repair = || will_tiflash_become_ready(view) || can_replace_tikv_replica(view);
    view.pd.is_changing_regions()
        || (view.pd.repairs_off.is_none() && can_repair())
        || is_about_to_bury_store(view)
}

/// Whether a store that is being scaled in is empty, so that PD will soon mark it as Tombstone.
fn is_about_to_bury_store(view: &ClusterView) -> bool {
    view.matrix.stores.iter().filter(|store| is_offline(store)).any(|store| {
        let mut members = view.matrix.rows.iter().flat_map(|row| view.matrix.members(row));
        members.all(|(_, other)| other.id != store.id)
    })
}

/// Whether a table's TiFlash replicas are being built, and no stage of that is stuck.
fn will_tiflash_become_ready(view: &ClusterView) -> bool {
    view.replica_stages.iter().any(|stages| stages.stuck().is_none())
}

/// Whether a Region has a member on a lost TiKV store, and enough stores remain to replace it.
fn can_replace_tikv_replica(view: &ClusterView) -> bool {
    let mut members = view.matrix.rows.iter().flat_map(|row| view.matrix.members(row));
    members.any(|(_, store)| store.engine == Engine::TiKv && store.is_being_emptied())
        && UnmetRule::all(view, &tikv_stores(view, is_usable)).is_empty()
}

/// Whether PD has an operator for a Region that does more than transfer its leader.
pub(crate) fn is_being_changed(region: RegionId, view: &ClusterView) -> bool {
    let mut operators = view.pd.operators.iter();
    operators.any(|operator| operator.region == region && moves_replicas(operator.name))
}

/// Whether an operator does more than transfer a leader.
pub(crate) fn moves_replicas(name: OperatorName) -> bool {
    use OperatorName::{AdminTransferLeader, BalanceLeader, EvictLeader, FixLeaderRole};
    !matches!(name, AdminTransferLeader | BalanceLeader | EvictLeader | FixLeaderRole)
}
