//! Whether a step names something to act on. Without a subject, `-N` has no argument, a check
//! passes for any cluster, and a note reads "these stores ()". The matches name every variant, so
//! that a new step with a list has to be considered.

use super::checks::StepCheck;
use super::commands::PlannedCommand;
use super::deploy::DeployTask;
use super::waits::StepWait;

impl PlannedCommand {
    pub(crate) fn has_subject(&self) -> bool {
        match self {
            Self::Deploy(deployed) => task_has_subject(&deployed.task),
            Self::Await(wait) => wait_has_subject(wait),
            Self::Check(check) => check_has_subject(check),
            Self::RemoveFailedStores(stores, ..)
            | Self::RepairOffline { failed: stores, .. }
            | Self::SeeStoreCures(stores)
            | Self::CopyData(stores)
            | Self::CopyLostData(stores)
            | Self::FreeDisk(stores)
            | Self::EnlargeDisk(stores)
            | Self::CheckNetwork { stores, .. } => !stores.is_empty(),
            Self::DescribeStores(stores) => !stores.is_empty(),
            Self::ShowObsolete(regions) | Self::SplitRecovered(regions) => !regions.is_empty(),
            Self::SeeMemberCures(members) => !members.is_empty(),
            Self::SetTiflashReplica { table, .. }
            | Self::RemoveTiflashReplicas { table, .. }
            | Self::CheckTable(table) => !table.is_empty(),
            Self::CancelDelete { .. }
            | Self::DeleteStore(..)
            | Self::DestroyStore { .. }
            | Self::FreeAddress { .. }
            | Self::RetainVolumes
            | Self::RemoveTombstones(_)
            | Self::ShowOperators
            | Self::MayFail(_)
            | Self::RecoverAgain(_)
            | Self::AutoDetect(..)
            | Self::AwaitRecovery(_)
            | Self::ResignLeader
            | Self::DescribeMember(_)
            | Self::DeleteMember(..)
            | Self::CheckPdData
            | Self::RecoverPd { .. }
            | Self::RebuildPd
            | Self::FindRegion(_)
            | Self::DeleteTiflashRule { .. }
            | Self::RemovePeer(..)
            | Self::AddLearner(..)
            | Self::ForgetRegion { .. }
            | Self::SetConfig(_)
            | Self::EvictLeader(_)
            | Self::RemoveEvictLeader(_)
            | Self::SaveOutput(_)
            | Self::CheckMount
            | Self::PauseWrites
            | Self::ByHand { .. } => true,
        }
    }
}

fn task_has_subject(task: &DeployTask) -> bool {
    match task {
        DeployTask::Start(stores)
        | DeployTask::Stop(stores)
        | DeployTask::StopTiflash(stores)
        | DeployTask::Disable(stores)
        | DeployTask::Enable(stores)
        | DeployTask::StopLost(stores)
        | DeployTask::Restart(stores)
        | DeployTask::Reload(_, stores) => !stores.is_empty(),
        DeployTask::StartPd(members) => !members.is_empty(),
        DeployTask::Remove { stores, members, .. } => !stores.is_empty() || !members.is_empty(),
        DeployTask::ScaleOut(_, count) => *count > 0,
        DeployTask::FindLost
        | DeployTask::StopOnHost(_)
        | DeployTask::RestartAll
        | DeployTask::Upgrade(_)
        | DeployTask::ScaleOutPd
        | DeployTask::Display
        | DeployTask::CheckTopology => true,
    }
}

fn wait_has_subject(wait: &StepWait) -> bool {
    match wait {
        StepWait::Up(stores)
        | StepWait::Majority(stores, _)
        | StepWait::Restarted(stores, _)
        | StepWait::Upgraded(stores, _) => !stores.is_empty(),
        StepWait::NoLearners { tables, .. } => !tables.is_empty(),
        StepWait::Regions(condition) => condition.has_subject(),
        StepWait::UpCount(_)
        | StepWait::Settled(_)
        | StepWait::CaughtUp(_)
        | StepWait::Members(_)
        | StepWait::Tombstone(_)
        | StepWait::Repaired(_)
        | StepWait::Removed(..)
        | StepWait::AllRegions
        | StepWait::TiflashReady(_)
        | StepWait::NoRecovery => true,
    }
}

fn check_has_subject(check: &StepCheck) -> bool {
    match check {
        StepCheck::Silent(silence) => !silence.stores.is_empty(),
        StepCheck::Regions(condition) => condition.has_subject(),
        StepCheck::Erased(stores) => !stores.is_empty(),
        StepCheck::AddressesUnused { addresses, .. }
        | StepCheck::MembersDown(addresses)
        | StepCheck::NoMembers(addresses) => !addresses.is_empty(),
        StepCheck::MemberUnstarted(_)
        | StepCheck::NoOtherTombstones(_)
        | StepCheck::PdIsEmpty(_)
        | StepCheck::Scheduling => true,
    }
}
