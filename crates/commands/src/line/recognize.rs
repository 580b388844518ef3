//! Finds the row of the grammar ([`Syntax`]) that a request belongs to.
//!
//! A row is identified by the key of its help text, which no other row has. Each `…_key` function
//! returns that key, or `None` if no row describes the request. The matches are exhaustive, so that
//! the compiler asks for the row of each new command.

use sim::clients::ReadFrom;
use sim::command::{MachineCommand, MemberKey};
use sim::fault::MessageFault;
use sim::file::{FileCommand, FileReader};
use sim::host::{HostAction, HostSelector};
use sim::placement::RuleChange;
use sim::tidb::infoschema::InfoTable;
use sim::tiup::TiupAction;
use sim::{
    ClientRequest, Command, PdCommand, Scheduler, Setting, SplitPoints, TableCommand, TableScope,
    TikvTest,
};

use crate::families::pd::operators;
use crate::grammar::syntax::Syntax;
use crate::line::catalog::all_syntaxes;
use crate::request::Request;
use crate::request::measure::ClusterMeasure;
use crate::request::query::{
    ConfigQuery, HostQuery, LogSource, MemberQuery, Query, TikvCtlTarget, TopRegionsBy,
};
use crate::request::wait::{Condition, Wait};

impl Request {
    /// The request's row in the grammar, which has its help text and its tool's reply. `None` if
    /// no row describes the request as it is printed, as for `df -h` without a host.
    pub fn syntax(&self) -> Option<&'static Syntax> {
        let key = self.help_key()?;
        all_syntaxes().find(|syntax| syntax.help == key)
    }

    fn help_key(&self) -> Option<&'static str> {
        match self {
            Request::Command(command) => command_key(command),
            Request::Query(query) => query_key(query),
            Request::Wait(Wait::For(_)) => Some("command-wait"),
            Request::Wait(Wait::Until { condition, .. }) => Some(condition_key(condition)),
        }
    }
}

fn command_key(command: &Command) -> Option<&'static str> {
    Some(match command {
        Command::StopStores(_) => "command-stop-store",
        Command::StartStores(_) => "command-start-store",
        Command::AddStores(_) => "command-add-store",
        Command::LoseDisk(_) => "command-lose-disk",
        Command::Machine(command) => machine_key(command)?,
        Command::Cut(_) => "command-cut",
        Command::Delay { .. } => "command-delay",
        Command::SetMessageFaults { message_faults, .. } => match message_faults.message_fault {
            MessageFault::Drop => "command-drop",
            MessageFault::Duplicate => "command-duplicate",
            MessageFault::Reorder => "command-reorder",
        },
        Command::Heal(_) => "command-heal",
        Command::SetLoad { .. } => "command-load",
        Command::SetReads { .. } => "command-read",
        Command::SetQueries { .. } => "command-query",
        Command::SetTiflashReplica { .. } => "command-tiflash-replica",
        Command::ChangeTiflashReplicas(change) => match change.scope {
            TableScope::Table(_) => "command-tiflash-labels",
            TableScope::Database(_) => "command-tiflash-database",
        },
        Command::Table(command) => table_key(command),
        Command::Pd(command) => pd_key(command),
        Command::Tiup(command) => tiup_key(&command.action),
        Command::File(FileCommand::Write(..)) => "command-write-file",
        Command::File(FileCommand::Read(_, reader)) => file_reader_key(*reader),
        Command::TikvTest(action) => tikv_test_key(action),
        // Behaviors are chosen from a list, and never typed.
        Command::SetBehaviors(_) => return None,
        // The rows describe what the tools accept.
        Command::Invalid(_) => return None,
    })
}

fn machine_key(command: &MachineCommand) -> Option<&'static str> {
    Some(match command {
        MachineCommand::Restart(_) => "command-restart-store",
        MachineCommand::Lose(_) => "command-lose-machine",
        MachineCommand::Pause(_) => "command-pause-store",
        MachineCommand::Resume(_) => "command-resume-store",
        MachineCommand::PauseApply(_) => "command-pause-apply",
        MachineCommand::ResumeApply(_) => "command-resume-apply",
        MachineCommand::SlowDisk { .. } => "command-slow-disk",
        MachineCommand::FillDisk { .. } => "command-fill-disk",
        MachineCommand::ResizeDisk { .. } => "command-resize-disk",
        MachineCommand::UnmountDisk(_) => "command-unmount-disk",
        MachineCommand::MountDisks(_) => "command-mount-disk",
        MachineCommand::SkewClock { .. } => "command-skew-clock",
        MachineCommand::RemoveFailStores(_) => "command-remove-fail-stores",
        MachineCommand::RecreateRegion { .. } => "command-recreate-region",
        MachineCommand::Tombstone { .. } => "command-tombstone-peer",
        MachineCommand::OnHost(hosts, action) => host_action_key(hosts, action)?,
    })
}

/// The help key of a shell command that changes a host. The row depends on how the line begins:
/// with `tiup cluster exec`, with `ssh HOST`, or with the program itself (`Unnamed`). The grammar
/// has no rows for tikv-ctl after `ssh`, or for `mount` and `systemctl` without it.
fn host_action_key(hosts: &HostSelector, action: &HostAction) -> Option<&'static str> {
    match (hosts, action) {
        (HostSelector::Exec(_), _) => Some("command-tiup-exec"),
        (HostSelector::Ssh(_), HostAction::Mount(_)) => Some("command-mount"),
        (HostSelector::Ssh(_), HostAction::Systemctl(..)) => Some("command-systemctl"),
        (HostSelector::Ssh(_), HostAction::TikvCtl(..)) => None,
        (HostSelector::Unnamed, HostAction::TikvCtl(_, command)) => machine_key(command),
        (HostSelector::Unnamed, HostAction::Mount(_) | HostAction::Systemctl(..)) => None,
    }
}

fn table_key(command: &TableCommand) -> &'static str {
    match command {
        TableCommand::Use(_) => "command-use",
        TableCommand::Create { .. } => "command-create-table",
        TableCommand::Drop { .. } => "command-drop-table",
        TableCommand::CreateDatabase { .. } => "command-create-database",
        TableCommand::CreatePolicy { .. } => "command-create-policy",
        TableCommand::AlterPolicy { .. } => "command-alter-policy",
        TableCommand::DropPolicy { .. } => "command-drop-policy",
        TableCommand::Place { .. } => "command-place-table",
        TableCommand::Split { at: SplitPoints::Between { .. }, .. } => "command-split-table-evenly",
        TableCommand::Split { at: SplitPoints::By(_), .. } => "command-split-table-by",
    }
}

fn pd_key(command: &PdCommand) -> &'static str {
    match command {
        PdCommand::StopPd => "command-stop-pd",
        PdCommand::StartPd => "command-start-pd",
        PdCommand::StopMembers(_) => "command-stop-pd-member",
        PdCommand::StartMembers(_) => "command-start-pd-member",
        PdCommand::DeleteMember(MemberKey::Name(_)) => "command-delete-member",
        PdCommand::DeleteMember(MemberKey::Id(_)) => "command-delete-member-id",
        PdCommand::ForceNewPdCluster => "command-force-new-cluster",
        PdCommand::ForceNewPdClusterOn(_) => "command-force-new-cluster-on",
        PdCommand::LoseMemberMachines(_) => "command-lose-pd-machine",
        PdCommand::LosePdLeader => "command-lose-pd-leader",
        PdCommand::LosePdDisks => "command-lose-pd-disks",
        PdCommand::DeployPd => "command-deploy-pd",
        PdCommand::RebuildPd { .. } => "command-pd-rebuild",
        PdCommand::ResignPdLeader => "command-resign-pd-leader",
        PdCommand::RecoverPd => "command-pd-recover",

        PdCommand::RemoveFailedStores { auto_detect: false, .. } => "command-recover",
        PdCommand::RemoveFailedStores { auto_detect: true, .. } => "command-recover-auto",
        PdCommand::AbortRecovery => "command-recovery-abort",

        PdCommand::RemoveTombstone => "command-remove-tombstone",
        PdCommand::DeleteStore(_) => "command-delete-store",
        PdCommand::DestroyStore(_) => "command-destroy-store",
        PdCommand::CancelDeleteStore(_) => "command-cancel-delete",
        PdCommand::UpStore(_) => "command-up-store",
        PdCommand::SetStoreLabels { .. } => "command-store-label",
        PdCommand::SetStoreWeight { .. } => "command-store-weight",
        PdCommand::SetStoreLimit { .. } => "command-store-limit",
        PdCommand::DeleteRegionStorage(_) => "command-delete-region-storage",
        PdCommand::DeleteRegionCache(_) => "command-delete-region-cache",

        PdCommand::Rules(change) => rule_change_key(change),
        PdCommand::SetMaxReplicas(_) => "set-max-replicas",
        PdCommand::SetLocationLabels(_) => "set-location-labels",
        PdCommand::SetIsolationLevel(_) => "set-isolation-level",
        PdCommand::SetReplication(_) => "set-replication-mode",
        PdCommand::SetHaltScheduling(_) => "set-halt-scheduling",
        PdCommand::Set(setting) => setting_key(*setting),

        PdCommand::AddScheduler(Scheduler::BalanceLeader) => "command-balance-leader",
        PdCommand::AddScheduler(Scheduler::BalanceRegion) => "command-balance-region",
        PdCommand::AddScheduler(Scheduler::EvictLeader(_)) => "command-evict-leader",
        PdCommand::RemoveScheduler(_) | PdCommand::RemoveEvictLeader => "command-remove-scheduler",
        PdCommand::PauseScheduler { seconds: 0, .. } => "command-resume-scheduler",
        PdCommand::PauseScheduler { .. } => "command-pause-scheduler",
        PdCommand::SetEvictBatch(_) => "command-evict-config",

        PdCommand::AddOperator(operator) => operators::help_key(operator),
        PdCommand::SplitRegion { .. } => "command-split-region",
        PdCommand::TransferRegion { .. } => "command-transfer-region",
        PdCommand::RemoveOperator(_) => "command-remove-operator",
    }
}

fn rule_change_key(change: &RuleChange) -> &'static str {
    match change {
        RuleChange::Set(_) => "command-set-rule",
        RuleChange::Batch(_) => "command-save-rules",
        RuleChange::Delete { .. } => "command-delete-rule",
        RuleChange::SetGroup(_) => "command-set-rule-group",
        RuleChange::DeleteGroup(_) => "command-reset-rule-group",
        // Replacing one bundle and keeping the others is printed as `rule-bundle set`.
        RuleChange::SetBundles { bundles, partial: true } if bundles.len() == 1 => {
            "command-set-bundle"
        }
        RuleChange::SetBundles { .. } => "command-save-bundles",
        RuleChange::DeleteBundle(_) => "command-delete-bundle",
    }
}

fn setting_key(setting: Setting) -> &'static str {
    match setting {
        Setting::MaxStoreDownTime(_) => "set-max-store-down-time",
        Setting::MaxMergeRegionSize(_) => "set-max-merge-region-size",
        Setting::MaxMergeRegionKeys(_) => "set-max-merge-region-keys",
        Setting::SplitMergeInterval(_) => "set-split-merge-interval",
        Setting::MergeScheduleLimit(_) => "set-merge-schedule-limit",
        Setting::LeaderScheduleLimit(_) => "set-leader-schedule-limit",
        Setting::RegionScheduleLimit(_) => "set-region-schedule-limit",
        Setting::ReplicaScheduleLimit(_) => "set-replica-schedule-limit",
        Setting::HotRegionScheduleLimit(_) => "set-hot-region-schedule-limit",
        Setting::MaxPendingPeerCount(_) => "set-max-pending-peer-count",
        Setting::MaxSnapshotCount(_) => "set-max-snapshot-count",
        Setting::StrictlyMatchLabel(_) => "set-strictly-match-label",
        Setting::LowSpaceRatio(_) => "set-low-space-ratio",
        Setting::HighSpaceRatio(_) => "set-high-space-ratio",
    }
}

fn tiup_key(action: &TiupAction) -> &'static str {
    match action {
        TiupAction::Stop => "command-tiup-stop",
        TiupAction::Start => "command-tiup-start",
        TiupAction::Restart => "command-tiup-restart",
        TiupAction::Reload(_) => "command-tiup-reload",
        TiupAction::Upgrade(..) => "command-tiup-upgrade",
        TiupAction::ScaleIn { .. } => "command-tiup-scale-in",
        TiupAction::ScaleOut(_) | TiupAction::ScaleOutPd(_) => "command-tiup-scale-out",
        TiupAction::Prune { .. } => "command-tiup-prune",
    }
}

fn file_reader_key(reader: FileReader) -> &'static str {
    match reader {
        FileReader::ScaleOut => "command-tiup-scale-out",
        FileReader::SaveRules => "command-save-rules",
        FileReader::SetBundle => "command-set-bundle",
        FileReader::SaveBundles { .. } => "command-save-bundles",
    }
}

fn tikv_test_key(action: &TikvTest) -> &'static str {
    match action {
        TikvTest::HandPlan { .. } => "test-plan",
        // In Raft, an empty change of peers leaves the joint state.
        TikvTest::ChangePeers { changes, .. } if changes.is_empty() => "test-leave-joint",
        TikvTest::ChangePeers { .. } => "test-change-peer",
        TikvTest::ExitForceLeader { .. } => "test-exit-force-leader",
        TikvTest::Request { request: ClientRequest::Put, .. } => "test-put",
        TikvTest::Request { request: ClientRequest::Get, .. } => "test-get",
        TikvTest::Request { request: ClientRequest::ReadIndex, .. } => "test-read-index",
        TikvTest::CompactLog(_) => "test-compact-log",
    }
}

fn query_key(query: &Query) -> Option<&'static str> {
    Some(match query {
        // Filters do not change which command a line is.
        Query::Jq { query, .. } | Query::Piped(query, _) => query_key(query)?,

        Query::Stores(_) | Query::Store(_) => "command-store",
        Query::StoresShown(_) => "command-store-check",
        Query::StoreLimits => "command-store-limit",
        Query::Regions | Query::Region(_) => "command-region",
        Query::RegionOfKey(_) => "command-region-key",
        Query::RegionsOnStore(_) => "command-region-store",
        Query::RegionsWith(_) => "command-region-check",
        Query::Siblings(_) => "command-region-sibling",
        Query::RegionsByKey => "command-region-scan",
        Query::TopRegions(TopRegionsBy::Size, _) => "command-region-topsize",
        Query::TopRegions(TopRegionsBy::Keys, _) => "command-region-topkeys",
        Query::TopRegions(TopRegionsBy::ConfVer, _) => "command-region-topconfver",
        Query::TopRegions(TopRegionsBy::Version, _) => "command-region-topversion",
        Query::Operators(_) => "command-operator-show",
        Query::Operator(_) => "command-operator-check",
        Query::Recovery => "command-recovery-show",
        Query::Replication => "command-config-show",
        Query::ReplicationStatus => "command-replication-status",
        Query::PlacementRules(_) | Query::RulesOfRegion(_) => "command-placement-rules",
        Query::RuleGroups => "command-rule-groups",
        Query::Schedulers => "command-scheduler-show",
        Query::Config(query) => config_query_key(query),
        Query::Members(MemberQuery::All) => "command-member",
        Query::Members(MemberQuery::Leader) => "command-member-leader",
        Query::Members(MemberQuery::Health) => "command-health",

        Query::Select(select) => info_table_key(select.table),
        Query::TableRegions { .. } => "command-table-regions",
        Query::CountRows { from: ReadFrom::TiKv, .. } => "command-count-tikv",
        Query::CountRows { from: ReadFrom::TiFlash, .. } => "command-count-tiflash",

        Query::Nodes(_) => "command-tiup-display",
        Query::TiupOutput => "command-tiup-audit",
        Query::Host(hosts, query) => host_query_key(hosts, query)?,
        Query::File(_) => "command-cat",
        Query::RaftRegion { at: place, .. } => raft_region_key(place)?,

        Query::Precheck(_) => "command-precheck",
        Query::Alerts => "command-alerts",
        Query::PdMetrics => "command-metrics-pd",
        Query::Metrics(_) => "command-metrics",
        Query::Faults => "command-faults",
        Query::Help | Query::HelpOn(_) => "command-help",
    })
}

fn config_query_key(query: &ConfigQuery) -> &'static str {
    match query {
        ConfigQuery::All
        | ConfigQuery::Schedule
        | ConfigQuery::ReplicationMode
        | ConfigQuery::ClusterVersion => "command-config-all",
        ConfigQuery::Cluster => "command-cluster",
        ConfigQuery::Labels => "command-labels",
        ConfigQuery::EvictLeader => "command-evict-config",
        ConfigQuery::PausedSchedulers => "command-scheduler-show",
        ConfigQuery::EnableRules => "command-enable-rules",
        ConfigQuery::Rule { .. } => "command-placement-rules",
        ConfigQuery::RuleGroup(_) => "command-rule-groups",
        ConfigQuery::Bundle(_) => "command-get-bundle",
        ConfigQuery::Bundles => "command-load-bundles",
    }
}

fn info_table_key(table: InfoTable) -> &'static str {
    match table {
        InfoTable::TiflashReplica => "command-info-tiflash",
        InfoTable::TikvRegionPeers => "command-info-peers",
        InfoTable::TikvRegionStatus => "command-info-regions",
        InfoTable::TikvStoreStatus => "command-info-stores",
    }
}

/// The help key of a shell command that inspects a host. The row depends on how the line begins:
/// with `tiup cluster exec`, with `ssh HOST`, or with the program itself (`Unnamed`).
fn host_query_key(hosts: &HostSelector, query: &HostQuery) -> Option<&'static str> {
    match (hosts, query) {
        (HostSelector::Exec(_), _) => Some("command-tiup-exec"),
        (_, HostQuery::Piped(query, _)) => host_query_key(hosts, query),
        (HostSelector::Ssh(_), HostQuery::Df(_)) => Some("command-df"),
        (HostSelector::Ssh(_), HostQuery::Lsblk) => Some("command-lsblk"),
        (HostSelector::Ssh(_), HostQuery::Fstab) => Some("command-fstab"),
        (HostSelector::Ssh(_), HostQuery::Status(_)) => Some("command-service-status"),
        (HostSelector::Ssh(_), HostQuery::List(_)) => Some("command-ls"),
        (HostSelector::Ssh(_), HostQuery::Log { source, last_lines }) => Some(match source {
            LogSource::File(_) if last_lines.is_none() => "command-cat-log",
            LogSource::File(_) => "command-tail-log",
            LogSource::Journal(_) => "command-journalctl",
        }),
        // Without `ssh` in front, the grammar has a row only for `cat`.
        (HostSelector::Unnamed, HostQuery::Fstab) => Some("command-cat"),
        (HostSelector::Unnamed, HostQuery::Df(_) | HostQuery::Lsblk | HostQuery::Status(_)) => None,
        (HostSelector::Unnamed, HostQuery::List(_) | HostQuery::Log { .. }) => None,
    }
}

/// The help key of `tikv-ctl raft region`. `ssh` has no row for tikv-ctl.
fn raft_region_key(place: &TikvCtlTarget) -> Option<&'static str> {
    match place {
        TikvCtlTarget::Store(_)
        | TikvCtlTarget::Host(_)
        | TikvCtlTarget::Directory(HostSelector::Unnamed, _) => Some("command-raft-region"),
        TikvCtlTarget::Directory(HostSelector::Exec(_), _) => Some("command-tiup-exec"),
        TikvCtlTarget::Directory(HostSelector::Ssh(_), _) => None,
    }
}

fn condition_key(condition: &Condition) -> &'static str {
    match condition {
        Condition::RecoveryFinished => "wait-recovery-finished",
        Condition::RecoveryFailed => "wait-recovery-failed",
        Condition::Available(_) => "wait-available",
        Condition::NoLearners(_) => "wait-no-learners",
        Condition::Healthy(_) => "wait-healthy",
        Condition::Writable(_) => "wait-writable",
        Condition::Disconnected(_) => "wait-disconnected",
        Condition::Down(_) => "wait-down",
        Condition::Running(_) => "wait-running",
        Condition::StoreIs { .. } => "wait-store-state",
        Condition::Blacklisted { .. } => "wait-blacklisted",
        Condition::AllLed => "wait-led",
        Condition::DeadPeers { .. } => "wait-dead-peers",
        Condition::FailedResolves { .. } => "wait-resolves",
        Condition::OrphanedResolveLoops { .. } => "wait-loops",
        Condition::SplitBrain => "wait-split-brain",
        Condition::TiupFinished => "wait-tiup",
        Condition::PdHasLeader => "wait-pd-leader",
        Condition::PdMembersRun(_) => "wait-pd-member",
        Condition::Alert(_) => "wait-alert",
        Condition::Within(measure, _) => measure_key(measure),
    }
}

fn measure_key(measure: &ClusterMeasure) -> &'static str {
    match measure {
        ClusterMeasure::Leaders(_) => "wait-leaders",
        ClusterMeasure::Regions(_) => "wait-regions",
        ClusterMeasure::Progress(_) => "wait-progress",
        ClusterMeasure::TiflashReplicas(_) => "wait-tiflash-replicas",
        ClusterMeasure::SlowLeaders => "wait-slow-leaders",
        ClusterMeasure::Disk(_) => "wait-disk",
        ClusterMeasure::FailedWrites => "wait-failed-writes",
        ClusterMeasure::Errors(_) => "wait-errors",
        ClusterMeasure::PdMembers => "wait-pd-members",
        ClusterMeasure::LostWrites => "wait-lost-writes",
        ClusterMeasure::Replicas(_) => "wait-replicas",
        ClusterMeasure::Zones(_) => "wait-zones",
        ClusterMeasure::Starts(_) => "wait-starts",
        ClusterMeasure::Operators => "wait-operators",
        ClusterMeasure::EvictedStores => "wait-evicted",
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_request_finds_its_row() {
        for (line, help) in [
            ("ALTER TABLE a.b SET TIFLASH REPLICA 1;", "command-tiflash-replica"),
            ("select store_id from information_schema.tikv_region_peers;", "command-info-peers"),
            ("SELECT * FROM information_schema.tiflash_replica;", "command-info-tiflash"),
            ("SELECT * FROM information_schema.tikv_store_status\\G", "command-info-stores"),
            ("SELECT COUNT(*) FROM information_schema.tikv_region_peers;", "command-info-peers"),
            ("SELECT COUNT(*) FROM a.b;", "command-count-tikv"),
            ("pd-ctl unsafe remove-failed-stores 1,2", "command-recover"),
            ("pd-ctl unsafe remove-failed-stores --auto-detect", "command-recover-auto"),
            ("pd-recover --from-old-member", "command-pd-recover"),
            ("ssh tikv-1 df -h", "command-df"),
            ("ssh tikv-1 mount -a", "command-mount"),
            ("ssh tikv-1 systemctl restart tikv-20160", "command-systemctl"),
            ("ssh tikv-1 systemctl status tikv-20160", "command-service-status"),
            ("tikv-ctl --data-dir /tikv/1/data raft region", "command-raft-region"),
        ] {
            let request = crate::parse(line).expect("it is a command");
            assert_eq!(request.syntax().map(|syntax| syntax.help), Some(help), "{line}");
        }
    }
}
