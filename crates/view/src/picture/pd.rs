//! The one remark that a picture makes on PD's work.

use sim::StoreId;
use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::store::Engine;

use super::{Mark, Opened};
use crate::ClusterView;
use crate::scene::{Scene, Subject};
use crate::state::cluster_view::{BlockedRepair, RegionRow, Standing};

/// PD's work, or the reason why it cannot do it. Of several, the first in this order is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdActivity {
    /// It does not answer.
    Silent,
    Recovery(RecoveryStage),
    /// Unsafe recovery has failed, and Regions are not repaired yet.
    RecoveryFailed,
    /// It holds a change of TiFlash replicas back until the table is healthy. The health check may
    /// have found a member on this store, of which PD has no record.
    ChangeHeld(Option<StoreId>),
    /// A TiFlash replica is missing, and a dead learner takes its place on this running store.
    LearnerInTheWay(StoreId),
    /// It has added a learner on this store, where another side still lists a dead one.
    LearnerAdded(StoreId),
    /// It runs this operator, and this many in all.
    Operators(OperatorName, usize),
    /// It finds no way to repair a Region.
    Blocked(BlockedReason),
}

impl PdActivity {
    /// The remark on the Regions that a scene is about.
    pub(super) fn of(
        view: &ClusterView,
        scene: &Scene,
        opened: Option<&Opened>,
        is_contrast: bool,
    ) -> Option<PdActivity> {
        let pd = &view.pd;
        let is_shown = |region| view.matrix.row(region).is_some_and(|row| scene.is_about(row));
        // Without a leader, nobody carries an operator out.
        let is_led = |region| view.matrix.row(region).is_some_and(|row| row.leader.is_some());
        let operators = pd.operators.iter().filter(|it| is_shown(it.region) && is_led(it.region));
        let operators: Vec<_> = operators.collect();
        let is_troubled =
            view.headline.leaderless > 0 || view.headline.dead_peers > 0 && operators.is_empty();
        let mut rows = view.matrix.rows.iter().filter(|row| scene.is_about(row));
        let is_about_tables = matches!(scene.subject, Subject::Tables(_));
        Some(if !pd.is_serving {
            PdActivity::Silent
        } else if view.is_recovering() {
            PdActivity::Recovery(pd.recovery.stage)
        } else if pd.recovery.stage == RecoveryStage::Failed && is_troubled {
            PdActivity::RecoveryFailed
        } else if view.tables.iter().any(|table| table.held.is_some()) {
            let list = opened.iter().flat_map(|opened| &opened.list);
            let unknown = list.filter(|listed| listed.standing == Standing::Unknown);
            PdActivity::ChangeHeld(unknown.max_by_key(|it| it.engine).map(|it| it.store))
        } else if scene.has_two_lists() {
            return None;
        } else if is_about_tables
            && let Some((row, store)) =
                rows.find_map(|row| Some((row, learner_in_the_way(row, view)?)))
        {
            // PD answers once the replica has been set anew, or beside the answer of another side.
            let is_asked =
                view.tables.iter().any(|it| Some(it.id) == row.table_id && !it.available);
            let is_meant = scene.stores.is_empty() || scene.stores.contains(&store);
            if !is_meant || !is_asked && !is_contrast {
                return None;
            }
            PdActivity::LearnerInTheWay(store)
        } else if let Some(store) = opened.and_then(|opened| opened.replaced) {
            PdActivity::LearnerAdded(store)
        } else if let Some(first) = operators.first() {
            PdActivity::Operators(first.name, operators.len())
        } else {
            let mut blocked = pd.blocked.iter().filter(|it| is_shown(it.region));
            PdActivity::Blocked(blocked.find(|it| still_holds(it, view))?.why)
        })
    }
}

/// Whether the picture still shows the reason of a blockage. PD keeps it until its next patrol, or
/// until the Region's next report.
fn still_holds(blocked: &BlockedRepair, view: &ClusterView) -> bool {
    match blocked.why {
        BlockedReason::NoStoreToReplace | BlockedReason::NoStoreToAdd => !blocked.has_new_store,
        BlockedReason::PeerDownStoreUp => view.matrix.row(blocked.region).is_some_and(|row| {
            view.matrix.members(row).any(|(cell, lane)| {
                lane.store == blocked.peer.store && !(cell.runs_on(lane) && lane.is_up())
            })
        }),
        BlockedReason::OrphanKeptWhileUnhealthy => true,
    }
}

/// The running TiFlash store on which a Region that lacks its replica lists a dead learner.
fn learner_in_the_way(row: &RegionRow, view: &ClusterView) -> Option<StoreId> {
    let is_unreported = row.pd_leader.is_none();
    if !row.short
        || is_unreported
        || view.pd.operators.iter().any(|operator| operator.region == row.region)
    {
        return None;
    }
    let dead = Mark::all(row, &view.matrix).filter(|(_, mark)| *mark == Mark::Dead);
    let mut lanes = dead.map(|(at, _)| &view.matrix.lanes[at]);
    lanes.find(|lane| lane.engine == Engine::TiFlash && lane.is_up()).map(|lane| lane.store)
}
