//! The one order of all repairs, and how long each has to wait while the cluster is busy.

use diagnosis::simulated::{CureAction, PlayableCure};
use sim::health::Code;
use sim::store::Engine;

use super::Repair;
use crate::ClusterView;

/// The place of a repair in the list, from the first to the last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// It takes a fault back, or brings back PD, without which nothing else can be repaired.
    Undo,
    /// A cure that only brings processes, links or disk space back.
    Restore,
    /// Unsafe recovery. It gives up stores, but no milder repair below works without a majority.
    Recovery,
    /// While a Region lists a dead learner, more stores would not give it its TiFlash replica.
    DeadLearners,
    AddNodes,
    /// Any other cure.
    Cure,
    GiveUpReplicas,
}

impl Repair {
    pub fn priority(&self) -> Priority {
        match self {
            Repair::StartPd
            | Repair::RebuildPd
            | Repair::RestartPdFromSurvivor
            | Repair::DeployPd
            | Repair::Start(_)
            | Repair::Resume(_)
            | Repair::ResumeApply(_)
            | Repair::FreeDisks(_)
            | Repair::SpeedUpDisk(_)
            | Repair::Reconnect
            | Repair::RestoreLinks(_) => Priority::Undo,
            Repair::Recover => Priority::Recovery,
            Repair::AddStores(..) | Repair::ReplacePdMembers(_) => Priority::AddNodes,
            Repair::LowerTiflashReplicas { .. } => Priority::GiveUpReplicas,
            Repair::Cure(cure) if cure.restores() => Priority::Restore,
            Repair::Cure(PlayableCure { action: CureAction::Recover { .. }, .. }) => {
                Priority::Recovery
            }
            Repair::Cure(cure) if cure.code == Code::DeadLearner => Priority::DeadLearners,
            Repair::Cure(_) | Repair::Restart(_) => Priority::Cure,
        }
    }

    /// Whether it follows the other repairs of its priority. The diagnosis's recovery and restart
    /// are more careful than the plain ones, and voters matter more than TiFlash replicas.
    pub(in crate::judgement) fn yields_to_equals(&self) -> bool {
        matches!(self, Repair::Recover | Repair::Restart(_) | Repair::AddStores(Engine::TiFlash, _))
    }

    /// Whether it has to wait for a cluster that is still busy with elections or new replicas.
    pub fn must_wait_while_busy(&self, view: &ClusterView) -> bool {
        // A recovery has not had its effect until clients can find the Regions again.
        let is_unreported =
            view.matrix.outages.values().any(|code| *code == Code::RegionUnreported);
        match self.priority() {
            Priority::Undo => false,
            // Replicas behind a slow link catch up by themselves.
            Priority::Restore => {
                is_unreported
                    || matches!(self, Repair::Cure(cure) if cure.action == CureAction::RestoreLinks)
            }
            Priority::Recovery => is_unreported || view.is_recovering(),
            // Dead learners never go away by themselves. But PD refuses an operator while it runs
            // another, or has no report of the Region's leader.
            Priority::DeadLearners => {
                is_unreported
                    || view.is_recovering()
                    || !view.pd.operators.is_empty()
                    || view
                        .matrix
                        .rows
                        .iter()
                        .any(|row| row.dead_peers > 0 && row.pd_leader.is_none())
            }
            Priority::AddNodes | Priority::Cure | Priority::GiveUpReplicas => true,
        }
    }
}
