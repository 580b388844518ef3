//! The main action of a playable cure, by which the playground names and ranks that cure.

use sim::StoreId;
use sim::health::Code;
use sim::location::Labels;
use sim::store::Engine;

use super::requests::CureTranslator;
use crate::cure::commands::PlannedCommand as Step;
use crate::cure::deploy::DeployTask;
use crate::cure::settings::SchedulingSetting;

/// The main thing that a cure does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CureAction {
    /// Online unsafe recovery.
    Recover {
        upgrades: bool,
    },
    RecoverOffline,
    GiveUpStores,
    StartPd,
    StartStores,
    Restart(Vec<StoreId>),
    Reload,
    FreeDisks(Vec<StoreId>),
    RestoreLinks,
    /// Adds a store of this engine for each set of labels. If the cure also adds stores of the
    /// other engine, they are left out here.
    AddStores(Engine, Vec<Labels>),
    CancelScaleIn,
    ResumeScheduling,
    RaiseLimit,
    RemoveScheduler,
    DeleteStoredRegion,
    /// Sets 0 TiFlash replicas, waits until the learners are gone, and sets them again.
    ResetTiflash,
    SetTiflashReplicas {
        table: String,
        count: u64,
    },
    AddLearners,
    RemoveDeadLearners,
    RemoveDeadPeers,
    Other,
}

impl CureTranslator<'_> {
    /// The action of a cure for the finding `code`, from those of its `steps` that have commands.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any cure can be named after its finding")]
    pub(super) fn action(&self, code: Code, steps: &[&Step]) -> CureAction {
        // All that comes before a recovery or a reload only prepares for it, as settings do.
        let tasks = || steps.iter().filter_map(|step| step.task());
        if steps
            .iter()
            .any(|step| matches!(step, Step::RemoveFailedStores(..) | Step::AutoDetect(..)))
        {
            let upgrades = tasks().any(|task| matches!(task, DeployTask::Upgrade(_)));
            return CureAction::Recover { upgrades };
        }
        if tasks().any(|task| matches!(task, DeployTask::Reload(..))) {
            return CureAction::Reload;
        }
        let main = steps.iter().find(|step| !matches!(step, Step::SetConfig(_)));
        match *main.unwrap_or(&steps[0]) {
            Step::Deploy(step) => match &step.task {
                DeployTask::StartPd(_) => CureAction::StartPd,
                DeployTask::Start(_) => CureAction::StartStores,
                DeployTask::Restart(stores) => CureAction::Restart(stores.clone()),
                _ => CureAction::Other,
            },
            // An offline recovery begins by marking the lost stores as destroyed.
            Step::DestroyStore { .. } => CureAction::RecoverOffline,
            Step::DeleteStore(..) => CureAction::GiveUpStores,
            Step::FreeDisk(stores) | Step::EnlargeDisk(stores)
                if stores.iter().any(|id| self.is_filled(*id)) =>
            {
                CureAction::FreeDisks(
                    stores.iter().copied().filter(|id| self.is_filled(*id)).collect(),
                )
            }
            Step::CheckNetwork { .. } => CureAction::RestoreLinks,
            Step::DescribeStores(stores) => {
                let has_tikv = stores.iter().any(|store| store.engine == Engine::TiKv);
                let engine = if has_tikv { Engine::TiKv } else { Engine::TiFlash };
                let added = stores.iter().filter(|store| store.engine == engine);
                let labels = added.map(|store| store.simulated_labels(&self.host_prefix()));
                CureAction::AddStores(engine, labels.collect())
            }
            Step::CancelDelete { .. } => CureAction::CancelScaleIn,
            Step::SetConfig(SchedulingSetting::Halt) => CureAction::ResumeScheduling,
            Step::SetConfig(_) if code == Code::LimitZero => CureAction::RaiseLimit,
            Step::RemoveEvictLeader(_) if code == Code::EvictLeader => CureAction::RemoveScheduler,
            Step::ForgetRegion { .. } if code == Code::RegionRefused => {
                CureAction::DeleteStoredRegion
            }
            Step::RemoveTiflashReplicas { .. } => CureAction::ResetTiflash,
            Step::SetTiflashReplica { table, count, .. } => {
                CureAction::SetTiflashReplicas { table: table.replace('`', ""), count: *count }
            }
            Step::RemovePeer(..) | Step::AddLearner(..) if code == Code::DeadLearner => {
                CureAction::RemoveDeadLearners
            }
            Step::RemovePeer(..) if code == Code::DeadPeer => CureAction::RemoveDeadPeers,
            Step::AddLearner(..) => CureAction::AddLearners,
            _ => CureAction::Other,
        }
    }
}
