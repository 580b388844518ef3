//! The one remark that a picture makes on PD's work.

use sim::StoreId;
use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::store::Engine;

use super::{Mark, Opened};
use crate::ClusterView;
use crate::scene::{Scene, Subject};
use crate::state::cluster_view::RegionRow;

/// PD's work, or the reason why it cannot do it. Of several, the first in this order is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdActivity {
    /// It does not answer.
    Silent,
    Recovery(RecoveryStage),
    /// Unsafe recovery has failed, and Regions are not repaired yet.
    RecoveryFailed,
    /// It holds a change of TiFlash replicas back until the table is healthy.
    ChangeHeld,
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
            PdActivity::ChangeHeld
        } else if is_about_tables
            && let Some(store) = rows.find_map(|row| learner_in_the_way(row, view))
        {
            if !scene.stores.is_empty() && !scene.stores.contains(&store) {
                return None;
            }
            PdActivity::LearnerInTheWay(store)
        } else if let Some(store) = opened.and_then(|opened| opened.replaced) {
            PdActivity::LearnerAdded(store)
        } else if let Some(first) = operators.first() {
            PdActivity::Operators(first.name, operators.len())
        } else {
            PdActivity::Blocked(pd.blocked.iter().find(|it| is_shown(it.region))?.why)
        })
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
