//! The one thing that the picture says of PD's work.

use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::store::Engine;
use sim::{RegionId, StoreId};

use super::Mark;
use crate::ClusterView;

/// What PD is doing, or why it cannot. Of several, the first in this order is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdActivity {
    /// It does not answer.
    Silent,
    /// Unsafe recovery is in this stage, its n-th.
    Recovery(RecoveryStage, usize),
    /// Unsafe recovery has failed, and Regions are not repaired yet.
    RecoveryFailed,
    /// A TiFlash replica is missing, and a dead learner takes its place on this running store.
    LearnerInTheWay(StoreId),
    /// It runs this operator, and this many in all.
    Operators(OperatorName, RegionId, usize),
    /// Regions cannot elect a leader that could carry out an operator.
    NoLeader,
    /// It finds no way to repair a Region.
    Blocked(BlockedReason),
    /// It runs no operator.
    Idle,
}

impl PdActivity {
    pub(super) fn of(view: &ClusterView) -> PdActivity {
        let pd = &view.pd;
        let is_troubled =
            0 < view.headline.leaderless || 0 < view.headline.dead_peers && pd.operators.is_empty();
        let mut leaderless = view.matrix.rows.iter().filter(|row| row.leader.is_none());
        if !pd.is_serving {
            PdActivity::Silent
        } else if view.is_recovering() {
            PdActivity::Recovery(pd.recovery.stage, pd.recovery.stages.len())
        } else if pd.recovery.stage == RecoveryStage::Failed && is_troubled {
            PdActivity::RecoveryFailed
        } else if let Some(store) = learner_in_the_way(view) {
            PdActivity::LearnerInTheWay(store)
        } else if let Some(first) = pd.operators.first() {
            PdActivity::Operators(first.name, first.region, pd.operators.len())
        } else if leaderless.any(|row| !view.matrix.can_elect(row)) {
            PdActivity::NoLeader
        } else {
            pd.blocked.first().map_or(PdActivity::Idle, |repair| PdActivity::Blocked(repair.why))
        }
    }
}

fn learner_in_the_way(view: &ClusterView) -> Option<StoreId> {
    let has_operator = |region| view.pd.operators.iter().any(|one| one.region == region);
    let short = view.matrix.rows.iter().filter(|row| row.short && !has_operator(row.region));
    let dead = short.flat_map(|row| Mark::all(row)).filter(|(_, mark)| *mark == Mark::Dead);
    let mut lanes = dead.map(|(at, _)| &view.matrix.lanes[at]);
    lanes.find(|lane| lane.engine == Engine::TiFlash && lane.is_up()).map(|lane| lane.store)
}
