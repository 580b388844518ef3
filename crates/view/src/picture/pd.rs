//! Chooses the one remark that a picture shows about PD's current work. A *close-up* shows a single
//! Region. A *dead learner* is still a member of its Region, although its store has destroyed it.

use sim::StoreId;
use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::store::Engine;

use super::{PictureFocus, RegionDetail};
use crate::ClusterView;
use crate::judgement::ReplicaState;
use crate::scene::{ContrastMeasure, Scene, SceneSubject};
use crate::state::cluster_view::{BlockedRepair, RegionRow, RepairsOff, StatusInPd, StoreView};

/// PD's work, or the reason why it cannot do it. Of several, the first in this order is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdActivity {
    /// It does not answer.
    Unavailable,
    /// It has started with empty disks, and refuses the stores for their cluster ID.
    WrongClusterId,
    Recovery(RecoveryStage),
    /// Unsafe recovery runs, in a scene that does not name its stages.
    Recovering,
    /// Unsafe recovery has waited unusually long for this store's report.
    AwaitsReport(StoreId),
    /// Unsafe recovery has finished without making a plan, and a shown Region has no majority.
    RecoveryFoundNothing,
    /// Unsafe recovery has failed, and Regions are not repaired yet.
    RecoveryFailed,
    /// The same, because it has missed its deadline.
    RecoveryTimedOut,
    /// It holds a change of TiFlash replicas back until the table is healthy. The health check may
    /// have found a member on a store that is `unknown` to PD, and a `dead` one on a running store.
    ChangeHeld {
        unknown: Option<StoreId>,
        dead: Option<StoreId>,
    },
    /// A TiFlash replica is missing, and a dead learner takes its place on this running store.
    LearnerInTheWay(StoreId),
    /// It has added a learner on this store, where another compared cluster still lists a dead one.
    LearnerAdded(StoreId),
    /// It runs this operator, which changes the replica on this store, if on any.
    Operator(OperatorName, Option<StoreId>),
    /// `halt-scheduling` is set.
    Halted,
    /// It finds no way to repair a replica on a store of this engine. The remark names no Region,
    /// because PD finds them one by one, and the picture may show others with the same lack.
    Blocked(BlockedReason, Engine),
}

impl PdActivity {
    /// Whether PD serves neither the stores nor the clients.
    pub fn is_outage(self) -> bool {
        matches!(self, PdActivity::Unavailable | PdActivity::WrongClusterId)
    }

    /// The most important remark on the Regions that a scene is about, if there is any.
    pub(super) fn for_scene(
        view: &ClusterView,
        scene: &Scene,
        close_up: Option<&RegionDetail>,
        is_side_by_side: bool,
        focus: &PictureFocus,
    ) -> Option<PdActivity> {
        let pd = &view.pd;
        if pd.has_wrong_cluster_id() {
            return Some(PdActivity::WrongClusterId);
        }
        if !pd.is_serving {
            return Some(PdActivity::Unavailable);
        }
        if view.is_recovering() {
            // In the whole cluster, PD's bar marks the store whose report is missing.
            return Some(match view.overdue_reports().next() {
                Some(store) if close_up.is_some() => PdActivity::AwaitsReport(store),
                Some(_) | None => PdActivity::Recovery(pd.recovery.stage),
            });
        }

        let is_shown = |region| view.matrix.row(region).is_some_and(|row| scene.is_about(row));
        let mut operators = pd.operators.iter();
        let operator = operators
            .find(|operator| is_shown(operator.region) && view.matrix.can_proceed(operator));
        // A failed recovery is reported while Regions lack a leader, or nothing removes dead peers.
        let is_unrepaired = view.totals.leaderless_regions > 0
            || (view.totals.dead_peers > 0 && operator.is_none());
        if pd.recovery.stage == RecoveryStage::Failed && is_unrepaired {
            if pd.recovery.has_timed_out {
                return Some(PdActivity::RecoveryTimedOut);
            }
            return Some(PdActivity::RecoveryFailed);
        }
        // Stores that have failed only after the recovery are no failure of it.
        let has_given_up_voter = |row: &RegionRow| {
            row.voters().any(|voter| view.matrix.store(voter.store).is_none_or(StoreView::is_gone))
        };
        let is_left_broken = |row: &RegionRow| {
            scene.is_about(row) && !view.matrix.can_elect(row) && has_given_up_voter(row)
        };
        if *pd.recovery.stages == [RecoveryStage::CollectReport, RecoveryStage::Finished]
            && focus.is_current(pd.recovery.since)
            && view.matrix.rows.iter().any(|row| is_left_broken(row))
        {
            return Some(PdActivity::RecoveryFoundNothing);
        }

        if view.tables.iter().any(|table| table.held_replica_count.is_some()) {
            let row = scene.region().and_then(|region| view.matrix.row(region));
            let dead = row.and_then(|row| learner_in_the_way(row, view));
            return Some(PdActivity::ChangeHeld { unknown: store_unknown_to_pd(close_up), dead });
        }
        // If PD's bar lists both the Region's members and the stores, those lists are the scene's
        // subject, and a remark on routine work would distract from them.
        if scene.shows_both_pd_lists() {
            return None;
        }

        // A scene about tables explains why a TiFlash replica is not being built.
        let mut rows = view.matrix.rows.iter().filter(|row| scene.is_about(row));
        if matches!(scene.subject, SceneSubject::Tables(_))
            && let Some((row, store)) =
                rows.find_map(|row| Some((row, learner_in_the_way(row, view)?)))
        {
            // Show this only once the table waits for its replica, or beside another cluster.
            let is_waiting =
                view.tables.iter().any(|table| Some(table.id) == row.table_id && !table.available);
            let is_in_scene = scene.stores.is_empty() || scene.stores.contains(&store);
            let is_relevant = is_in_scene && (is_waiting || is_side_by_side);
            return is_relevant.then_some(PdActivity::LearnerInTheWay(store));
        }

        // Otherwise report what PD has repaired, is repairing, or cannot repair.
        if let Some(store) = close_up.and_then(|detail| detail.replaced_on) {
            return Some(PdActivity::LearnerAdded(store));
        }
        if let Some(operator) = operator {
            return Some(PdActivity::Operator(operator.name, operator.store));
        }
        if pd.repairs_off == Some(RepairsOff::Halted) {
            return Some(PdActivity::Halted);
        }
        // Under "100%", a remark about other replicas would read as if this one were still missing.
        let is_tiflash_contrast =
            is_side_by_side && scene.measure == Some(ContrastMeasure::Tiflash);
        if is_tiflash_contrast && !view.matrix.rows.iter().any(|row| row.lacks_tiflash_replica) {
            return None;
        }
        // Beside an outage, it would read as if another store brought the writes back.
        let is_failing = |row: &RegionRow| scene.is_about(row) && !view.matrix.accepts_writes(row);
        if view.matrix.rows.iter().any(|row| is_failing(row)) {
            return None;
        }
        let current = pd
            .blocked_repairs
            .iter()
            .filter(|repair| is_shown(repair.region) && is_reason_current(repair, view));
        let mut blocked = current.map(|repair| (repair.reason, blocked_engine(repair, view)));
        // Under the progress of a TiFlash replica, a lack of TiKV stores would read as its cause.
        let (reason, engine) =
            blocked.find(|(_, engine)| !is_tiflash_contrast || *engine == Engine::TiFlash)?;
        Some(PdActivity::Blocked(reason, engine))
    }
}

/// The engine of the replica that a blocked repair would change or add.
fn blocked_engine(blocked: &BlockedRepair, view: &ClusterView) -> Engine {
    let matrix = &view.matrix;
    if blocked.reason != BlockedReason::NoStoreToAdd
        && let Some(store) = matrix.store(blocked.peer.store)
    {
        return store.engine;
    }
    let voters = matrix.row(blocked.region).map_or(0, |row| row.voters().count() as u64);
    let lacks_tiflash = matrix.row(blocked.region).is_some_and(|row| row.lacks_tiflash_replica);
    if lacks_tiflash && voters >= matrix.max_replicas { Engine::TiFlash } else { Engine::TiKv }
}

/// A store that has a member of the close-up's Region, but of which PD has no record. A TiFlash
/// store is preferred, because the held change is about TiFlash replicas.
fn store_unknown_to_pd(close_up: Option<&RegionDetail>) -> Option<StoreId> {
    let unknown =
        close_up?.pd_entries.iter().filter(|entry| entry.store_status == StatusInPd::Unknown);
    unknown.max_by_key(|entry| entry.engine).map(|entry| entry.store)
}

/// Whether PD's reason for a blocked repair still matches the cluster. PD keeps an outdated reason
/// until its next patrol, or until the Region's next report.
fn is_reason_current(blocked: &BlockedRepair, view: &ClusterView) -> bool {
    match blocked.reason {
        BlockedReason::NoStoreToReplace | BlockedReason::NoStoreToAdd => !blocked.has_new_store,
        // PD's complaint about a down peer is outdated once that peer runs on a store that is Up.
        BlockedReason::PeerDownStoreUp => view.matrix.row(blocked.region).is_some_and(|row| {
            view.matrix.members(row).any(|(cell, store)| {
                store.id == blocked.peer.store
                    && !(cell.participation.is_running() && store.is_up())
            })
        }),
        BlockedReason::OrphanKeptWhileUnhealthy => true,
    }
}

/// The running TiFlash store on which a Region that lacks its TiFlash replica has a dead learner.
/// `None` also if the Region has not reported to PD, or already has an operator.
fn learner_in_the_way(row: &RegionRow, view: &ClusterView) -> Option<StoreId> {
    let is_unreported = row.pd_leader.is_none();
    if !row.lacks_tiflash_replica
        || is_unreported
        || view.pd.operators.iter().any(|operator| operator.region == row.region)
    {
        return None;
    }
    let dead = ReplicaState::all_in_row(row, &view.matrix)
        .filter(|(_, state)| *state == ReplicaState::Dead);
    let mut stores = dead.map(|(index, _)| &view.matrix.stores[index]);
    stores.find(|store| store.engine == Engine::TiFlash && store.is_up()).map(|store| store.id)
}
