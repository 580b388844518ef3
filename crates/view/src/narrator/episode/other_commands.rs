//! The clauses for commands that have no episode of their own, such as a setting of PD or a slow
//! disk. `plain.rs` adds the sentence below such a headline.

use commands::ConfigChange;
use commands::link_clauses::{delay_clause, message_fault_clause};
use sim::command::{Halt, MachineCommand, Scheduler, TableCommand};
use sim::placement::{Rule, RuleChange};
use sim::setting::SchedulerKind;
use sim::{Command, PdCommand, StoreId};
use text::text;

use crate::state::cluster_view::{TableView, short_table_name};
use crate::words::names::{listed_stores, store_name};
use crate::{ClusterView, Lang};

/// Says what a command has done, as a clause without a full stop.
pub(super) fn clause(command: &Command, view: &ClusterView, lang: Lang) -> String {
    let names = |ids: &[StoreId]| listed_stores(view, ids, lang);
    let clause = match command {
        Command::Machine(command) => machine_clause(command, view, lang),
        Command::Delay { links, by_ms } => Some(delay_clause(links, *by_ms, &names, lang)),
        Command::SetMessageFaults { links, message_faults, percent } => {
            Some(message_fault_clause(links, *message_faults, *percent, &names, lang))
        }
        Command::SetLoad { .. } | Command::SetReads { .. } | Command::SetQueries { .. } => {
            Some(commands::describe_command(command, lang.into()))
        }
        Command::Table(TableCommand::Create { table, .. }) => {
            Some(text!(lang, "done-table-created", table = short_table_name(table)))
        }
        Command::Table(TableCommand::Drop { table, .. }) => {
            Some(text!(lang, "done-table-dropped", table = short_table_name(table)))
        }
        Command::Table(TableCommand::Split { table, .. }) => {
            Some(text!(lang, "done-table-split", table = short_table_name(table)))
        }
        Command::Table(TableCommand::CreateDatabase { name, .. }) => {
            Some(text!(lang, "done-database-created", name))
        }
        Command::Table(
            TableCommand::CreatePolicy { .. }
            | TableCommand::AlterPolicy { .. }
            | TableCommand::DropPolicy { .. }
            | TableCommand::Place { .. },
        ) => Some(text!(lang, "done-policies")),
        Command::Pd(pd_command) => pd_clause(pd_command, view, lang),
        _ => None,
    };
    clause.unwrap_or_else(|| text!(lang, "done-command"))
}

fn machine_clause(command: &MachineCommand, view: &ClusterView, lang: Lang) -> Option<String> {
    let name = |store: &StoreId| store_name(view, *store, lang);
    Some(match command {
        MachineCommand::PauseApply(store) => text!(lang, "done-apply-paused", store = name(store)),
        MachineCommand::ResumeApply(store) => {
            text!(lang, "done-apply-resumed", store = name(store))
        }
        MachineCommand::SlowDisk { store, by_ms } => {
            text!(lang, "done-disk-slow", store = name(store), ms = by_ms)
        }
        MachineCommand::SkewClock { store, by_ms } => {
            text!(lang, "done-clock", store = name(store), ms = by_ms)
        }
        MachineCommand::UnmountDisk(store) => text!(lang, "done-unmounted", store = name(store)),
        MachineCommand::MountDisks(stores) => {
            text!(lang, "done-mounted", stores = listed_stores(view, stores, lang))
        }
        MachineCommand::ResizeDisk { store, .. } => {
            text!(lang, "done-disk-resized", store = name(store))
        }
        _ => return None,
    })
}

fn pd_clause(command: &PdCommand, view: &ClusterView, lang: Lang) -> Option<String> {
    let name = |store: &StoreId| store_name(view, *store, lang);
    let changed = |setting: ConfigChange| text!(lang, "done-setting", setting);
    Some(match command {
        PdCommand::SetMaxReplicas(count) => text!(lang, "done-max-replicas", count),
        PdCommand::Set(setting) => changed(ConfigChange::from_setting(*setting)),
        PdCommand::SetLocationLabels(labels) => changed(ConfigChange::from_location_labels(labels)),
        PdCommand::SetIsolationLevel(level) => changed(ConfigChange::from_isolation_level(level)),
        PdCommand::SetReplication(option) => changed(ConfigChange::from_replication(option)),
        PdCommand::SetHaltScheduling(Halt::Halted) => text!(lang, "done-halted"),
        PdCommand::SetHaltScheduling(Halt::Active) => text!(lang, "done-resumed-scheduling"),
        PdCommand::AddScheduler(Scheduler::EvictLeader(store)) => {
            text!(lang, "done-evict", store = name(store))
        }
        PdCommand::AddScheduler(scheduler) => {
            text!(lang, "done-scheduler-runs", scheduler = scheduler_kind(*scheduler).name())
        }
        PdCommand::RemoveScheduler(scheduler) => {
            text!(lang, "done-scheduler-stopped", scheduler = scheduler_kind(*scheduler).name())
        }
        PdCommand::PauseScheduler { kind, seconds: 0 } => {
            text!(lang, "done-scheduler-runs", scheduler = kind.name())
        }
        PdCommand::PauseScheduler { kind, .. } => {
            text!(lang, "done-scheduler-stopped", scheduler = kind.name())
        }
        PdCommand::RemoveEvictLeader => {
            text!(lang, "done-scheduler-stopped", scheduler = SchedulerKind::EvictLeader.name())
        }
        PdCommand::Rules(RuleChange::Delete { group, id }) => {
            let is_deleted = |table: &&TableView| {
                Rule::tiflash(table.id, 0, None).name() == (group.as_str(), id.as_str())
            };
            match view.tables.iter().find(is_deleted) {
                Some(table) => text!(lang, "done-tiflash-rule-deleted", table = table.short_name()),
                None => text!(lang, "done-rules"),
            }
        }
        PdCommand::Rules(_) => text!(lang, "done-rules"),
        PdCommand::SetStoreLabels { store, .. } => text!(lang, "done-labels", store = name(store)),
        PdCommand::SetStoreWeight { store, .. } => text!(lang, "done-weights", store = name(store)),
        PdCommand::SetStoreLimit { .. } => text!(lang, "done-store-limit"),
        PdCommand::LosePdLeader => text!(lang, "done-pd-lease-lost"),
        PdCommand::ResignPdLeader => text!(lang, "done-pd-resigned"),
        PdCommand::DeleteMember(_) => text!(lang, "done-pd-member-deleted"),
        PdCommand::LosePdDisks => text!(lang, "done-pd-disks-lost"),
        PdCommand::DeployPd => text!(lang, "done-pd-deployed"),
        PdCommand::ForceNewPdCluster | PdCommand::ForceNewPdClusterOn(_) => {
            text!(lang, "done-pd-new-cluster")
        }
        PdCommand::AbortRecovery => text!(lang, "done-recovery-aborted"),
        PdCommand::RecoverPd | PdCommand::RebuildPd { .. } => text!(lang, "done-pd-recover"),
        _ => return None,
    })
}

fn scheduler_kind(scheduler: Scheduler) -> SchedulerKind {
    match scheduler {
        Scheduler::BalanceLeader => SchedulerKind::BalanceLeader,
        Scheduler::BalanceRegion => SchedulerKind::BalanceRegion,
        Scheduler::EvictLeader(_) => SchedulerKind::EvictLeader,
    }
}
