//! Visits every name in a command, a query or a wait. See `walk`.

use commands::{
    ClusterMeasure, Condition, ConfigQuery, HostQuery, LineFilter, LogSource, Query, Request,
    Select, TikvCtlTarget, Wait,
};
use sim::command::{InvalidCommand, MachineCommand, ReplicationOption, TableCommand};
use sim::file::{FileCommand, FileContent};
use sim::host::{HostAction, HostSelector};
use sim::location::host_and_port;
use sim::placement::{Rule, RuleBundle, RuleChange};
use sim::policy::{PlacementPolicy, PolicyOption};
use sim::setting::LabelChange;
use sim::tiup::{NewNode, NodeSelector, TiupAction};
use sim::{Command, PdCommand, PdMemberId, TableScope};

use super::kind::NameKind;
use super::walk::NameWalk;

/// The signs between the items of a placement policy's option, as in `{"+zone=a,-disk=hdd": 2}`.
const POLICY_SEPARATORS: [char; 9] = ['[', ']', '{', '}', ',', ':', '"', '\'', '+'];

/// The signs between the names in an SQL condition: the comma of `IN`, and the wildcard of `LIKE`.
const SQL_SEPARATORS: [char; 2] = [',', '%'];

impl NameWalk<'_> {
    pub(super) fn request(&mut self, request: &mut Request) {
        match request {
            Request::Command(command) => self.command(command),
            Request::Query(query) => self.query(query),
            Request::Wait(Wait::Until { condition, .. }) => self.condition(condition),
            Request::Wait(Wait::For(_)) => {}
        }
    }

    fn command(&mut self, command: &mut Command) {
        match command {
            Command::AddStores(stores) => {
                for store in stores {
                    self.address(&mut store.address);
                    self.labels(&mut store.labels);
                }
            }
            Command::Machine(command) => {
                // The other commands for machines name stores by their IDs.
                if let MachineCommand::OnHost(hosts, action) = command {
                    self.host_action(hosts, action);
                }
            }
            Command::SetLoad { tables, .. }
            | Command::SetReads { tables, .. }
            | Command::SetQueries { tables, .. } => self.names(&NameKind::Table, tables),
            Command::SetTiflashReplica { table, .. } => self.visitor.name(NameKind::Table, table),
            Command::ChangeTiflashReplicas(change) => {
                match &mut change.scope {
                    TableScope::Table(name) => self.visitor.name(NameKind::Table, name),
                    TableScope::Database(name) => self.visitor.name(NameKind::Database, name),
                }
                self.names(&NameKind::LabelKey, &mut change.location_labels);
            }
            Command::Table(command) => self.table_command(command),
            Command::Pd(command) => self.pd_command(command),
            Command::Tiup(command) => {
                self.tiup_action(&mut command.action);
                self.nodes(&mut command.nodes);
            }
            Command::File(FileCommand::Write(path, content)) => {
                self.path(path);
                self.file_content(content);
            }
            Command::File(FileCommand::Read(path, _)) => self.path(path),
            Command::Invalid(command) => self.invalid_command(command),
            Command::StopStores(_)
            | Command::StartStores(_)
            | Command::LoseDisk(_)
            | Command::Cut(_)
            | Command::Delay { .. }
            | Command::SetMessageFaults { .. }
            | Command::Heal(_)
            | Command::SetBehaviors(_)
            | Command::TikvTest(_) => {}
        }
    }

    /// An invalid command is kept as text. Each word is replaced, unless the line then parses
    /// differently.
    fn invalid_command(&mut self, command: &mut InvalidCommand) {
        self.visitor.written_command(&command.line);
        let mut words: Vec<String> = command.line.split(' ').map(str::to_owned).collect();
        for index in 0..words.len() {
            let old_word = words[index].clone();
            self.visitor.text(&mut words[index]);
            match commands::parse(&words.join(" ")) {
                Ok(Request::Command(Command::Invalid(changed))) => *command = *changed,
                Ok(_) | Err(_) => words[index] = old_word,
            }
        }
    }

    fn table_command(&mut self, command: &mut TableCommand) {
        match command {
            TableCommand::Use(name) | TableCommand::CreateDatabase { name, .. } => {
                self.visitor.name(NameKind::Database, name);
            }
            TableCommand::Create { table, .. }
            | TableCommand::Drop { table, .. }
            | TableCommand::Split { table, .. } => self.visitor.name(NameKind::Table, table),
            TableCommand::CreatePolicy { policy, .. }
            | TableCommand::AlterPolicy { policy, .. } => {
                self.policy(policy);
            }
            TableCommand::DropPolicy { name, .. } => self.visitor.name(NameKind::Policy, name),
            TableCommand::Place { table, policy } => {
                self.visitor.name(NameKind::Table, table);
                self.names(&NameKind::Policy, policy);
            }
        }
    }

    fn policy(&mut self, policy: &mut PlacementPolicy) {
        self.visitor.name(NameKind::Policy, &mut policy.name);
        for (option, value) in &mut policy.options {
            let mut new_value = String::new();
            for part in value.split_inclusive(POLICY_SEPARATORS) {
                let item = part.trim_end_matches(POLICY_SEPARATORS).trim();
                new_value += &part.replacen(item, &self.policy_item(*option, item), 1);
            }
            *value = new_value;
        }
    }

    /// Visits one item of a policy's option, and returns it as the visitor has left it.
    fn policy_item(&mut self, option: PolicyOption, item: &str) -> String {
        let mut name = item.to_owned();
        match option {
            PolicyOption::PrimaryRegion | PolicyOption::Regions => {
                self.visitor.name(NameKind::label_value("region"), &mut name);
            }
            PolicyOption::SurvivalPreferences => self.visitor.name(NameKind::LabelKey, &mut name),
            PolicyOption::Constraints
            | PolicyOption::LeaderConstraints
            | PolicyOption::FollowerConstraints
            | PolicyOption::LearnerConstraints => {
                if let Some((key, value)) = item.split_once('=') {
                    let (sign, key) = key.strip_prefix('-').map_or(("", key), |key| ("-", key));
                    let [mut key, mut value] = [key, value].map(|part| part.trim().to_owned());
                    self.label(&mut key, [&mut value]);
                    return format!("{sign}{key}={value}");
                }
                // It is a count, or a mistake that TiDB refuses.
                self.visitor.text(&mut name);
            }
            PolicyOption::Schedule | PolicyOption::Followers | PolicyOption::Learners => {}
        }
        name
    }

    fn pd_command(&mut self, command: &mut PdCommand) {
        match command {
            PdCommand::SetStoreLabels { change: LabelChange::Delete(key), .. }
            | PdCommand::SetIsolationLevel(key) => self.visitor.name(NameKind::LabelKey, key),
            PdCommand::SetStoreLabels {
                change: LabelChange::Merge(labels) | LabelChange::Rewrite(labels),
                ..
            }
            | PdCommand::SetStoreLimit { labels, .. } => {
                for (key, value) in labels {
                    self.label(key, [value]);
                }
            }
            PdCommand::SetLocationLabels(keys) => self.names(&NameKind::LabelKey, keys),
            PdCommand::SetReplication(option) => self.replication_option(option),
            PdCommand::Rules(change) => self.rule_change(change),
            PdCommand::StopPd
            | PdCommand::StartPd
            | PdCommand::StopMembers(_)
            | PdCommand::StartMembers(_)
            | PdCommand::DeleteMember(_)
            | PdCommand::ForceNewPdCluster
            | PdCommand::ForceNewPdClusterOn(_)
            | PdCommand::LoseMemberMachines(_)
            | PdCommand::LosePdLeader
            | PdCommand::LosePdDisks
            | PdCommand::DeployPd
            | PdCommand::RebuildPd { .. }
            | PdCommand::ResignPdLeader
            | PdCommand::RecoverPd
            | PdCommand::RemoveFailedStores { .. }
            | PdCommand::AbortRecovery
            | PdCommand::RemoveTombstone
            | PdCommand::DeleteStore(_)
            | PdCommand::DestroyStore(_)
            | PdCommand::DeleteRegionStorage(_)
            | PdCommand::DeleteRegionCache(_)
            | PdCommand::CancelDeleteStore(_)
            | PdCommand::UpStore(_)
            | PdCommand::SetStoreWeight { .. }
            | PdCommand::SetMaxReplicas(_)
            | PdCommand::SetHaltScheduling(_)
            | PdCommand::Set(_)
            | PdCommand::AddScheduler(_)
            | PdCommand::RemoveScheduler(_)
            | PdCommand::RemoveEvictLeader
            | PdCommand::PauseScheduler { .. }
            | PdCommand::SetEvictBatch(_)
            | PdCommand::AddOperator(_)
            | PdCommand::SplitRegion { .. }
            | PdCommand::TransferRegion { .. }
            | PdCommand::RemoveOperator(_) => {}
        }
    }

    fn replication_option(&mut self, option: &mut ReplicationOption) {
        match option {
            ReplicationOption::LabelKey(key) => self.visitor.name(NameKind::LabelKey, key),
            ReplicationOption::Primary(value) | ReplicationOption::Dr(value) => {
                self.visitor.name(NameKind::label_value(self.data_center_label), value);
            }
            ReplicationOption::Mode(_)
            | ReplicationOption::PrimaryReplicas(_)
            | ReplicationOption::DrReplicas(_)
            | ReplicationOption::WaitStoreTimeout(_) => {}
        }
    }

    fn rule_change(&mut self, change: &mut RuleChange) {
        match change {
            RuleChange::Set(rule) => self.rules(std::slice::from_mut(&mut **rule)),
            RuleChange::Batch(rules) => self.rules(rules),
            RuleChange::Delete { group, id } => {
                self.visitor.name(NameKind::RuleGroup, group);
                self.visitor.name(NameKind::Rule, id);
            }
            RuleChange::SetGroup(group) => self.visitor.name(NameKind::RuleGroup, &mut group.id),
            RuleChange::DeleteGroup(group) | RuleChange::DeleteBundle(group) => {
                self.visitor.name(NameKind::RuleGroup, group);
            }
            RuleChange::SetBundles { bundles, .. } => self.bundles(bundles),
        }
    }

    fn bundles(&mut self, bundles: &mut [RuleBundle]) {
        for RuleBundle { group, rules } in bundles {
            self.visitor.name(NameKind::RuleGroup, &mut group.id);
            self.rules(rules);
        }
    }

    fn rules(&mut self, rules: &mut [Rule]) {
        for rule in rules {
            let Rule {
                group,
                id,
                constraints,
                location_labels,
                isolation_level,
                index: _,
                overrides: _,
                start: _,
                end: _,
                role: _,
                count: _,
                table: _,
                set_by: _,
            } = rule;
            self.visitor.name(NameKind::RuleGroup, &mut group.id);
            self.visitor.name(NameKind::Rule, id);
            for constraint in constraints {
                self.label(&mut constraint.key, &mut constraint.values);
            }
            self.names(&NameKind::LabelKey, location_labels);
            self.visitor.name(NameKind::LabelKey, isolation_level);
        }
    }

    fn tiup_action(&mut self, action: &mut TiupAction) {
        match action {
            TiupAction::ScaleOut(nodes) => self.new_nodes(nodes),
            TiupAction::ScaleOutPd(hosts) => self.names(&NameKind::Host, hosts),
            TiupAction::Stop
            | TiupAction::Start
            | TiupAction::Restart
            | TiupAction::Reload(_)
            | TiupAction::Upgrade(..)
            | TiupAction::ScaleIn { .. }
            | TiupAction::Prune { .. } => {}
        }
    }

    fn file_content(&mut self, content: &mut FileContent) {
        match content {
            FileContent::Topology(nodes) => self.new_nodes(nodes),
            FileContent::PdTopology(hosts) => self.names(&NameKind::Host, hosts),
            FileContent::Rules(rules) => self.rules(rules),
            FileContent::Bundle(bundle) => self.bundles(std::slice::from_mut(bundle)),
            FileContent::Bundles(bundles) => self.bundles(bundles),
        }
    }

    fn new_nodes(&mut self, nodes: &mut [NewNode]) {
        for NewNode { address, labels, engine: _ } in nodes {
            self.address(address);
            self.labels(labels);
        }
    }

    fn nodes(&mut self, nodes: &mut NodeSelector) {
        match nodes {
            NodeSelector::At(addresses) | NodeSelector::Both(addresses, _) => {
                for address in addresses {
                    self.existing_node(address);
                }
            }
            NodeSelector::All | NodeSelector::Roles(_) => {}
        }
    }

    /// Visits the address by which a command selects a node. `pd-3` names a member here, not a
    /// host, so it is skipped.
    fn existing_node(&mut self, address: &mut String) {
        if PdMemberId::from_name(host_and_port(address).0).is_none() {
            self.address(address);
        }
    }

    fn hosts(&mut self, hosts: &mut HostSelector) {
        match hosts {
            HostSelector::Ssh(host) => self.existing_node(host),
            HostSelector::Exec(nodes) => self.nodes(nodes),
            HostSelector::Unnamed => {}
        }
    }

    fn host_action(&mut self, hosts: &mut HostSelector, action: &mut HostAction) {
        self.hosts(hosts);
        match action {
            HostAction::Mount(paths) => paths.iter_mut().for_each(|path| self.path(path)),
            HostAction::Systemctl(_, unit) => self.visitor.text(unit),
            HostAction::TikvCtl(path, _) => self.path(path),
        }
    }

    /// Visits a path. A device keeps its name, which the label `disk` may repeat.
    fn path(&mut self, path: &mut String) {
        if !path.starts_with("/dev/") {
            self.visitor.text(path);
        }
    }

    fn query(&mut self, query: &mut Query) {
        match query {
            Query::Jq { query, filter } => {
                self.query(query);
                self.visitor.text(filter);
            }
            Query::Piped(query, filters) => {
                self.query(query);
                self.filters(filters);
            }
            Query::PlacementRules(group) => self.names(&NameKind::RuleGroup, group),
            Query::Select(select) => self.select(select),
            Query::TableRegions { table, .. }
            | Query::CountRows { table, .. }
            | Query::Precheck(table) => self.visitor.name(NameKind::Table, table),
            Query::Nodes(nodes) => self.nodes(nodes),
            Query::Host(hosts, query) => {
                self.hosts(hosts);
                self.host_query(query);
            }
            Query::File(path) => self.path(path),
            Query::Config(query) => self.config_query(query),
            Query::RaftRegion { at: TikvCtlTarget::Host(address), .. } => self.address(address),
            Query::RaftRegion { at: TikvCtlTarget::Directory(hosts, path), .. } => {
                self.hosts(hosts);
                self.path(path);
            }
            Query::RaftRegion { at: TikvCtlTarget::Store(_), .. }
            | Query::Stores(_)
            | Query::StoresShown(_)
            | Query::Store(_)
            | Query::Regions
            | Query::Region(_)
            | Query::RegionOfKey(_)
            | Query::RegionsOnStore(_)
            | Query::RegionsWith(_)
            | Query::Siblings(_)
            | Query::RegionsByKey
            | Query::TopRegions(..)
            | Query::StoreLimits
            | Query::Operators(_)
            | Query::Operator(_)
            | Query::Recovery
            | Query::Replication
            | Query::RulesOfRegion(_)
            | Query::Schedulers
            | Query::RuleGroups
            | Query::TiupOutput
            | Query::Members(_)
            | Query::Alerts
            | Query::PdMetrics
            | Query::Faults
            | Query::ReplicationStatus
            | Query::Metrics(_)
            | Query::Help
            | Query::HelpOn(_) => {}
        }
    }

    fn select(&mut self, select: &mut Select) {
        for (column, _, value) in &mut select.conditions {
            let (column_name, _is_numeric) = select.table.columns()[*column];
            let kind = match column_name {
                "TABLE_SCHEMA" | "DB_NAME" => NameKind::Database,
                "TABLE_NAME" => NameKind::Table,
                _ => {
                    self.visitor.written_command(value);
                    self.visitor.text(value);
                    continue;
                }
            };

            let mut new_value = String::new();
            for part in value.split_inclusive(SQL_SEPARATORS) {
                let mut name = part.trim_end_matches(SQL_SEPARATORS).to_owned();
                let separator = &part[name.len()..];
                self.visitor.name(kind.clone(), &mut name);
                new_value += &(name + separator);
            }
            *value = new_value;
        }
    }

    fn config_query(&mut self, query: &mut ConfigQuery) {
        match query {
            ConfigQuery::Rule { group, id } => {
                self.visitor.name(NameKind::RuleGroup, group);
                self.visitor.name(NameKind::Rule, id);
            }
            ConfigQuery::RuleGroup(group) | ConfigQuery::Bundle(group) => {
                self.visitor.name(NameKind::RuleGroup, group);
            }
            ConfigQuery::All
            | ConfigQuery::Schedule
            | ConfigQuery::ReplicationMode
            | ConfigQuery::ClusterVersion
            | ConfigQuery::Cluster
            | ConfigQuery::Labels
            | ConfigQuery::EvictLeader
            | ConfigQuery::PausedSchedulers
            | ConfigQuery::EnableRules
            | ConfigQuery::Bundles => {}
        }
    }

    fn host_query(&mut self, query: &mut HostQuery) {
        match query {
            HostQuery::Df(Some(path))
            | HostQuery::List(path)
            | HostQuery::Log { source: LogSource::File(path), .. } => self.path(path),
            HostQuery::Status(unit)
            | HostQuery::Log { source: LogSource::Journal(Some(unit)), .. } => {
                self.visitor.text(unit);
            }
            HostQuery::Piped(query, filters) => {
                self.host_query(query);
                self.filters(filters);
            }
            HostQuery::Df(None)
            | HostQuery::Log { source: LogSource::Journal(None), .. }
            | HostQuery::Lsblk
            | HostQuery::Fstab => {}
        }
    }

    fn filters(&mut self, filters: &mut [LineFilter]) {
        for filter in filters {
            if let LineFilter::Grep(grep) = filter {
                self.visitor.text(grep.pattern_mut());
            }
        }
    }

    pub(super) fn condition(&mut self, condition: &mut Condition) {
        match condition {
            Condition::Available(table)
            | Condition::NoLearners(table)
            | Condition::Healthy(table)
            | Condition::Writable(table) => self.visitor.name(NameKind::Table, table),
            Condition::Within(measure, _) => self.measure(measure),
            Condition::RecoveryFinished
            | Condition::Disconnected(_)
            | Condition::RecoveryFailed
            | Condition::AllLed
            | Condition::StoreIs { .. }
            | Condition::Blacklisted { .. }
            | Condition::DeadPeers { .. }
            | Condition::FailedResolves { .. }
            | Condition::OrphanedResolveLoops { .. }
            | Condition::Running(_)
            | Condition::Down(_)
            | Condition::SplitBrain
            | Condition::TiupFinished
            | Condition::PdHasLeader
            | Condition::PdMembersRun(_)
            | Condition::Alert(_) => {}
        }
    }

    fn measure(&mut self, measure: &mut ClusterMeasure) {
        match measure {
            ClusterMeasure::Progress(table)
            | ClusterMeasure::TiflashReplicas(table)
            | ClusterMeasure::Replicas(table)
            | ClusterMeasure::Zones(table) => self.visitor.name(NameKind::Table, table),
            ClusterMeasure::Leaders(_)
            | ClusterMeasure::Regions(_)
            | ClusterMeasure::SlowLeaders
            | ClusterMeasure::Disk(_)
            | ClusterMeasure::FailedWrites
            | ClusterMeasure::Errors(_)
            | ClusterMeasure::PdMembers
            | ClusterMeasure::LostWrites
            | ClusterMeasure::Starts(_)
            | ClusterMeasure::Operators
            | ClusterMeasure::EvictedStores => {}
        }
    }
}
