//! Prints a command to PD as it is typed.

use sim::{Halt, PdCommand, Scheduler};

use crate::families::pd::config_change::ConfigChange;
use crate::families::pd::curl::API;
use crate::families::pd::queries::store_limit_line;
use crate::families::pd::{members, operators, recovery, rules, schedulers, store_config};
use crate::read::words::{List, Thousandths};

/// The text of a command to PD.
pub(crate) fn pd_line(command: &PdCommand) -> String {
    match command {
        PdCommand::StopPd => "stop pd".to_owned(),
        PdCommand::StartPd => "start pd".to_owned(),
        PdCommand::StopMembers(members) => format!("stop pd {}", List(members)),
        PdCommand::StartMembers(members) => format!("start pd {}", List(members)),
        PdCommand::DeleteMember(key) => members::delete_line(*key),
        PdCommand::LosePdLeader => "lose pd leader".to_owned(),
        PdCommand::LosePdDisks => "lose pd disks".to_owned(),
        PdCommand::DeployPd => "deploy pd".to_owned(),
        PdCommand::ForceNewPdCluster => "pd-server --force-new-cluster".to_owned(),
        PdCommand::ForceNewPdClusterOn(member) => {
            format!("ssh {} pd-server --force-new-cluster", member.name())
        }
        PdCommand::LoseMemberMachines(members) => format!("lose pd machine {}", List(members)),
        PdCommand::RecoverPd => "pd-recover --from-old-member".to_owned(),
        PdCommand::RebuildPd { cluster_id, alloc_id } => {
            format!("pd-recover --cluster-id {cluster_id} --alloc-id {alloc_id}")
        }
        PdCommand::DestroyStore(store) => {
            format!("curl -X DELETE {API}/store/{store}?force")
        }
        PdCommand::DeleteRegionStorage(region) => {
            format!("curl -X DELETE {API}/admin/storage/region/{region}")
        }
        PdCommand::DeleteRegionCache(region) => {
            format!("curl -X DELETE {API}/admin/cache/region/{region}")
        }
        PdCommand::ResignPdLeader => "pd-ctl member leader resign".to_owned(),
        PdCommand::DeleteStore(store) => format!("pd-ctl store delete {store}"),
        PdCommand::CancelDeleteStore(store) => format!("pd-ctl store cancel-delete {store}"),
        PdCommand::RemoveTombstone => "pd-ctl store remove-tombstone".to_owned(),
        PdCommand::AddOperator(operator) => operators::line(operator),
        PdCommand::SplitRegion { region, policy, keys } => {
            operators::split_line(*region, *policy, keys)
        }
        PdCommand::TransferRegion { region, stores } => {
            let stores: String = stores.iter().map(|store| format!(" {store}")).collect();
            format!("pd-ctl operator add transfer-region {region}{stores}")
        }
        PdCommand::RemoveOperator(region) => format!("pd-ctl operator remove {region}"),
        PdCommand::UpStore(store) => format!("curl -X POST {API}/store/{store}/state?state=Up"),
        PdCommand::SetStoreLabels { store, change } => store_config::label_line(*store, change),
        PdCommand::SetStoreWeight { store, leader, region } => {
            format!("pd-ctl store weight {store} {} {}", Thousandths(*leader), Thousandths(*region))
        }
        PdCommand::Rules(change) => rules::line(change),
        PdCommand::RemoveEvictLeader => "pd-ctl scheduler remove evict-leader-scheduler".to_owned(),
        PdCommand::PauseScheduler { kind, seconds } => schedulers::pause_line(*kind, *seconds),
        PdCommand::SetEvictBatch(batch) => {
            format!("pd-ctl scheduler config evict-leader-scheduler set batch {batch}")
        }
        PdCommand::SetStoreLimit { store, labels, per_minute, load } => {
            store_limit_line(*store, labels, *per_minute, *load)
        }
        PdCommand::AddScheduler(Scheduler::BalanceLeader) => {
            "pd-ctl scheduler add balance-leader-scheduler".to_owned()
        }
        PdCommand::AddScheduler(Scheduler::BalanceRegion) => {
            "pd-ctl scheduler add balance-region-scheduler".to_owned()
        }
        PdCommand::AddScheduler(Scheduler::EvictLeader(store)) => {
            format!("pd-ctl scheduler add evict-leader-scheduler {store}")
        }
        PdCommand::RemoveScheduler(Scheduler::BalanceLeader) => {
            "pd-ctl scheduler remove balance-leader-scheduler".to_owned()
        }
        PdCommand::RemoveScheduler(Scheduler::BalanceRegion) => {
            "pd-ctl scheduler remove balance-region-scheduler".to_owned()
        }
        PdCommand::RemoveScheduler(Scheduler::EvictLeader(store)) => {
            format!("pd-ctl scheduler remove evict-leader-scheduler-{store}")
        }
        PdCommand::RemoveFailedStores { stores, auto_detect, timeout_s, options } => {
            recovery::line(stores, *auto_detect, *timeout_s, *options)
        }
        PdCommand::AbortRecovery => "pd-ctl unsafe remove-failed-stores abort".to_owned(),
        PdCommand::SetMaxReplicas(count) => ConfigChange::new("max-replicas", count).line(),
        PdCommand::SetLocationLabels(labels) => ConfigChange::from_location_labels(labels).line(),
        PdCommand::SetIsolationLevel(level) => ConfigChange::from_isolation_level(level).line(),
        PdCommand::Set(setting) => ConfigChange::from_setting(*setting).line(),
        PdCommand::SetHaltScheduling(halt) => {
            ConfigChange::new("halt-scheduling", *halt == Halt::Halted).line()
        }
        PdCommand::SetReplication(option) => ConfigChange::from_replication(option).line(),
    }
}
