//! The *purpose* of a step: a few words for a report that names the step without its command.

use text::{Lang, text};

use super::checks::StepCheck;
use super::commands::PlannedCommand;
use super::deploy::{DeployStep, DeployTask};

impl PlannedCommand {
    /// The step's purpose. It is the whole note if that is short, or if the operator carries the
    /// step out without asking for a command, and so needs all of its warnings at once.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the note is right for any step")]
    pub(crate) fn purpose(&self, lang: Lang) -> String {
        let key = match self {
            Self::Deploy(step) => return deploy_purpose(step, lang),
            Self::SetConfig(setting) => {
                return text!(lang, "purpose-setting", name = setting.name());
            }
            Self::SetTiflashReplica { count, .. } => {
                return text!(lang, "purpose-set-tiflash", count);
            }
            Self::RemoveTiflashReplicas { .. } => "purpose-remove-tiflash",
            Self::CancelDelete { .. } => "purpose-keep-store",
            Self::DeleteStore(..) | Self::DestroyStore { .. } => "purpose-give-up",
            Self::FreeAddress { .. } => "purpose-free-address",
            Self::RemoveFailedStores(..) | Self::AutoDetect(..) | Self::RepairOffline { .. } => {
                "purpose-recover"
            }
            Self::DeleteMember(..) => "purpose-delete-member",
            Self::DescribeStores(_) | Self::DescribeMember(_) => "purpose-topology",
            Self::AwaitRecovery(_) => "purpose-await-recovery",
            Self::FindRegion(_) => "purpose-find-region",
            Self::ShowObsolete(_) => "purpose-note-versions",
            Self::SplitRecovered(_) => "purpose-split",
            Self::CopyData(_) | Self::CopyLostData(_) => "purpose-copy-data",
            Self::RemoveTombstones(_) => "purpose-erase-tombstones",
            Self::ForgetRegion { .. } => "purpose-forget-region",
            Self::DeleteTiflashRule { .. } => "purpose-delete-rule",
            Self::RemovePeer(..) => "purpose-remove-peer",
            Self::EvictLeader(_) => "purpose-evict",
            Self::CheckNetwork { .. } => "purpose-check-network",
            Self::Check(StepCheck::Silent(_) | StepCheck::MembersDown(_)) => "purpose-check-silent",
            Self::Check(StepCheck::AddressesUnused { .. }) => "purpose-check-addresses",
            Self::Check(StepCheck::Scheduling) => "purpose-check-scheduling",
            Self::Check(_) => "purpose-check",
            Self::ShowOperators => "purpose-show-operators",
            Self::SaveOutput(_) => "purpose-save",
            _ => return self.note(lang),
        };
        lang.text(key).to_owned()
    }
}

fn deploy_purpose(step: &DeployStep, lang: Lang) -> String {
    match &step.task {
        // Kubernetes starts Pods by itself.
        DeployTask::Start(_) | DeployTask::StartPd(_) if step.operator.is_some() => {
            text!(lang, "purpose-check-pods")
        }
        DeployTask::Start(stores) => text!(lang, "purpose-start-stores", count = stores.len()),
        DeployTask::StartPd(members) => text!(lang, "purpose-start-pd", count = members.len()),
        DeployTask::Stop(_) | DeployTask::StopTiflash(_) => text!(lang, "purpose-stop"),
        DeployTask::Enable(_) => text!(lang, "step-enable-service"),
        DeployTask::Restart(stores) if stores.len() == 1 => text!(lang, "purpose-restart-store"),
        DeployTask::Disable(_) | DeployTask::StopOnHost(_) | DeployTask::StopLost(_) => {
            text!(lang, "purpose-keep-stopped")
        }
        DeployTask::Restart(_) | DeployTask::RestartAll => text!(lang, "purpose-restart"),
        DeployTask::Reload(engine, _) => text!(lang, "purpose-reload", engine = engine.name()),
        DeployTask::Upgrade(_) => text!(lang, "purpose-upgrade"),
        DeployTask::ScaleOut(..) => text!(lang, "purpose-add-stores"),
        DeployTask::ScaleOutPd => text!(lang, "purpose-add-member"),
        DeployTask::Remove { .. } => text!(lang, "purpose-remove-nodes"),
        DeployTask::Display | DeployTask::CheckTopology | DeployTask::FindLost => {
            text!(lang, "step-display")
        }
    }
}
