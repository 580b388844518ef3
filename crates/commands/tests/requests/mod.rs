//! One of every request there is.

use commands::{
    Bound, ClusterMeasure, Condition, DEFAULT_LIMIT_MS, HostQuery, LogSource, Query, Request,
    Select, SqlComparison, TikvCtlTarget, TopRegionsBy, Wait,
};
use sim::clients::ReadFrom;
use sim::command::{
    MachineCommand, NodeSelector, RemoveFailStores, ReplicationMode, ReplicationOption,
    SplitPolicy, StoreLimitType, TiupAction, TiupCommand,
};
use sim::fault::{Links, MessageFault, MessageFaults, MessageKind, Node};
use sim::host::{ANY_STORE, HostAction, HostSelector, ServiceVerb};
use sim::message::{DemotePlan, ForceLeaderPlan, PeerChange, RecoveryPlan};
use sim::pd::operators::operator::OperatorKind;
use sim::pd::records::region_check::RegionCheck;
use sim::policy::{PlacementPolicy, PolicyOption};
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::store::{Engine, StoreMeta, StoreState, StoreStatus};
use sim::tidb::infoschema::InfoTable;
use sim::{
    AddOperator, ClientRequest, Command, Halt, PdCommand, PeerId, RecoveryOptions, RegionId,
    Scheduler, Setting, SplitPoints, StoreId, TableCommand, TableId, TableScope, TiflashChange,
    TikvTest,
};

fn stores(ids: &[u64]) -> Vec<StoreId> {
    ids.iter().copied().map(StoreId).collect()
}

fn one_way() -> Links {
    Links::one_way(&stores(&[1, 2]), &stores(&[5, 6]))
}

fn both_ways() -> Links {
    Links::between(&stores(&[1]), &stores(&[5, 6]))
}

fn message_faults(
    links: Links,
    message_fault: MessageFault,
    kind: Option<MessageKind>,
    region: Option<RegionId>,
    percent: u64,
) -> Command {
    Command::SetMessageFaults {
        links,
        message_faults: MessageFaults { message_fault, kind, region },
        percent,
    }
}

/// One of every fault.
fn faults() -> Vec<Command> {
    let (region, store) = (RegionId(52973), StoreId(503));
    vec![
        Command::Machine(MachineCommand::Restart(stores(&[5, 6]))),
        Command::Machine(MachineCommand::Lose(stores(&[5, 6]))),
        Command::Machine(MachineCommand::Pause(stores(&[5, 6]))),
        Command::Machine(MachineCommand::Resume(stores(&[5]))),
        Command::Machine(MachineCommand::PauseApply(store)),
        Command::Machine(MachineCommand::ResumeApply(store)),
        Command::Machine(MachineCommand::UnmountDisk(store)),
        Command::Machine(MachineCommand::MountDisks(stores(&[5, 6]))),
        HostAction::Mount(Vec::new()).on(HostSelector::Exec(NodeSelector::All)),
        HostAction::Mount(vec!["/dev/nvme0n1".into(), "/tikv/5/data".into()])
            .on(HostSelector::Unnamed),
        HostAction::Systemctl(ServiceVerb::Stop, "tikv-20160".into())
            .on(HostSelector::Ssh("a".into())),
        HostAction::TikvCtl(
            "/data/tikv-20160".into(),
            MachineCommand::RecreateRegion { store: ANY_STORE, region }.into(),
        )
        .on(HostSelector::Ssh("a".into())),
        Command::Machine(MachineCommand::SlowDisk { store, by_ms: 200 }),
        Command::Machine(MachineCommand::SkewClock { store, by_ms: 30_000 }),
        Command::Machine(MachineCommand::SkewClock { store, by_ms: -1_500 }),
        Command::Machine(MachineCommand::RemoveFailStores(RemoveFailStores {
            store,
            failed: stores(&[1, 2]),
            regions: Vec::new(),
            promote_learner: false,
        })),
        Command::Machine(MachineCommand::RemoveFailStores(RemoveFailStores {
            store,
            failed: stores(&[1]),
            regions: vec![RegionId(7), RegionId(8)],
            promote_learner: true,
        })),
        Command::Tiup(TiupCommand {
            action: TiupAction::Stop,
            nodes: NodeSelector::At(vec!["10.0.2.5:20160".into(), "10.0.2.6:20160".into()]),
        }),
        Command::Tiup(TiupCommand {
            action: TiupAction::Start,
            nodes: NodeSelector::Roles(vec![sim::tiup::TiupRole::Tiflash]),
        }),
        Command::Tiup(TiupCommand {
            action: TiupAction::ScaleIn { force: true },
            nodes: NodeSelector::At(vec!["10.0.2.5:20160".into()]),
        }),
        PdCommand::SetStoreLimit { store: None, labels: vec![], per_minute: 60, load: None }.into(),
        PdCommand::SetStoreLimit {
            store: Some(store),
            labels: vec![],
            per_minute: 5,
            load: Some(StoreLimitType::Remove),
        }
        .into(),
        Command::Cut(both_ways()),
        Command::Cut(one_way()),
        Command::Cut(Links { to: vec![Node::Pd], ..both_ways() }),
        Command::Delay { links: one_way(), by_ms: 2_000 },
        Command::Delay { links: both_ways(), by_ms: 1_500 },
        Command::Delay { links: one_way(), by_ms: 0 },
        message_faults(one_way(), MessageFault::Drop, None, None, 100),
        message_faults(
            both_ways(),
            MessageFault::Duplicate,
            Some(MessageKind::MsgAppend),
            None,
            10,
        ),
        message_faults(one_way(), MessageFault::Reorder, None, Some(region), 0),
        message_faults(
            one_way(),
            MessageFault::Drop,
            Some(MessageKind::MsgSnapshot),
            Some(region),
            1,
        ),
        Command::Heal(None),
        Command::Heal(Some(both_ways())),
        Command::Heal(Some(one_way())),
    ]
}

/// One of every command there is; a new variant stops the build in `request.rs`, whose printer
/// names them all.
fn commands() -> Vec<Command> {
    let (region, store) = (RegionId(52973), StoreId(503));
    let (table, tables) = ("tpcc.stock".to_owned(), vec!["tpcc.stock".to_owned(), "a.b".into()]);
    let load = |tables: &[String], writes_per_minute| Command::SetLoad {
        tables: tables.to_vec(),
        writes_per_minute,
    };
    let remove = |ids: &[u64], auto_detect, timeout_s| {
        Command::Pd(PdCommand::RemoveFailedStores {
            stores: stores(ids),
            auto_detect,
            timeout_s,
            options: RecoveryOptions::default(),
        })
    };
    let options = RecoveryOptions { plan_timeout_s: Some(300), disable_paranoid_check: true };
    let with_options = Command::Pd(PdCommand::RemoveFailedStores {
        stores: stores(&[1]),
        auto_detect: false,
        timeout_s: None,
        options,
    });
    let others = vec![
        Command::StopStores(stores(&[1, 2, 9, 502])),
        Command::StartStores(stores(&[502])),
        Command::LoseDisk(StoreId(502)),
        load(&tables, 60),
        load(&tables, 90),
        load(&tables, 0),
        load(&[], 60),
        load(&[], 0),
        Command::SetReads { tables: tables.clone(), reads_per_minute: 60 },
        Command::SetReads { tables: Vec::new(), reads_per_minute: 0 },
        Command::SetQueries { tables: tables.clone(), queries_per_minute: 90 },
        Command::SetQueries { tables: Vec::new(), queries_per_minute: 1 },
        remove(&[1, 2, 9, 502], false, None),
        remove(&[1], false, Some(60)),
        remove(&[], true, None),
        remove(&[], true, Some(60)),
        with_options,
        Command::Pd(PdCommand::AbortRecovery),
        Command::Pd(PdCommand::RemoveTombstone),
        Command::Pd(PdCommand::SetMaxReplicas(3)),
        Command::Pd(PdCommand::SetLocationLabels(vec!["zone".to_owned(), "host".to_owned()])),
        Command::Pd(PdCommand::SetLocationLabels(Vec::new())),
        Command::Pd(PdCommand::SetIsolationLevel("zone".to_owned())),
        Command::Pd(PdCommand::SetIsolationLevel(String::new())),
        Command::from(AddOperator::RemovePeer { region, store }),
        Command::from(AddOperator::AddLearner { region, store }),
        Command::from(AddOperator::TransferLeader { region, store }),
        split(SplitPolicy::Scan, &[]),
        split(SplitPolicy::Approximate, &[]),
        split(SplitPolicy::UseKey, &[Key::record(TableId(45), 7), Key::record(TableId(45), 9)]),
        Command::from(AddOperator::MergeRegion { source: region, target: RegionId(52982) }),
        Command::Pd(PdCommand::RemoveOperator(region)),
        Command::from(TiflashChange {
            scope: TableScope::Table(table.clone()),
            count: 2,
            location_labels: vec!["zone".to_owned(), "host".to_owned()],
        }),
        Command::from(TiflashChange {
            scope: TableScope::Database("shop".to_owned()),
            count: 1,
            location_labels: Vec::new(),
        }),
        Command::SetTiflashReplica { table, count: 2 },
    ];
    faults().into_iter().chain(others).chain(of_tables()).collect()
}

fn policy(option: PolicyOption, value: &str) -> PlacementPolicy {
    PlacementPolicy { name: "p1".to_owned(), options: vec![(option, value.to_owned())] }
}

/// What TiDB is asked to do with tables.
fn of_tables() -> Vec<Command> {
    let table = || "test.t1".to_owned();
    let split = |at| TableCommand::Split { table: table(), at };
    let commands = vec![
        TableCommand::Create { table: table(), if_not_exists: false },
        TableCommand::Create { table: table(), if_not_exists: true },
        TableCommand::Drop { table: table(), if_exists: false },
        TableCommand::Drop { table: table(), if_exists: true },
        TableCommand::CreateDatabase { name: "shop".to_owned(), if_not_exists: false },
        TableCommand::CreateDatabase { name: "shop".to_owned(), if_not_exists: true },
        TableCommand::CreatePolicy {
            policy: policy(PolicyOption::Constraints, "{\"+zone=z1, -disk=hdd\": 3}"),
            if_not_exists: false,
        },
        TableCommand::CreatePolicy {
            policy: policy(PolicyOption::Followers, "4"),
            if_not_exists: true,
        },
        TableCommand::AlterPolicy {
            policy: policy(PolicyOption::Followers, "4"),
            if_exists: false,
        },
        TableCommand::AlterPolicy { policy: policy(PolicyOption::Followers, "4"), if_exists: true },
        TableCommand::DropPolicy { name: "p1".to_owned(), if_exists: false },
        TableCommand::DropPolicy { name: "p1".to_owned(), if_exists: true },
        TableCommand::Place { table: table(), policy: Some("p1".to_owned()) },
        TableCommand::Place { table: table(), policy: None },
        split(SplitPoints::Between { lower: -10_000, upper: 10_000, regions: 4 }),
        split(SplitPoints::By(vec![1_000])),
        split(SplitPoints::By(vec![i64::MIN, -7, 0, i64::MAX])),
    ];
    commands.into_iter().map(Command::Table).collect()
}

/// What TiKV's own tests do, and what they need of PD.
fn of_tikv_tests() -> impl Iterator<Item = Command> {
    let halts = [Halt::Halted, Halt::Active].map(|halt| PdCommand::SetHaltScheduling(halt).into());
    halts.into_iter().chain(tikv_tests().into_iter().map(Command::TikvTest))
}

fn tikv_tests() -> Vec<TikvTest> {
    let (region, store) = (RegionId(1), StoreId(1));
    let peer = |id, role| Peer { id: PeerId(id), store: StoreId(id % 10), role };
    let (voter, learner) = (peer(12, PeerRole::Voter), peer(13, PeerRole::Learner));
    let created = |start: &[u8], end: &[u8]| Region {
        id: RegionId(101),
        start: Key::new(start),
        end: Key::new(end),
        epoch: RegionEpoch { version: 1, conf_ver: 1 },
        peers: vec![Peer { id: PeerId(102), store, role: PeerRole::Voter }],
    };
    let order = |regions: &[u64]| ForceLeaderPlan {
        failed_stores: stores(&[2, 3]),
        enter_force_leaders: regions.iter().copied().map(RegionId).collect(),
    };
    let demote = |region| DemotePlan { region, failed_voters: vec![voter, learner] };
    let executed = RecoveryPlan {
        step: 7,
        force_leader: None,
        creates: vec![created(b"anykey", b""), created(b"", b"k9")],
        tombstones: vec![RegionId(2), RegionId(3)],
        demotes: vec![demote(region), demote(RegionId(4))],
    };
    let forced = |regions: &[u64]| RecoveryPlan {
        force_leader: Some(order(regions)),
        ..RecoveryPlan::default()
    };
    let hand = |plan| TikvTest::HandPlan { store, plan };
    let change = |changes| TikvTest::ChangePeers { region, changes };
    vec![
        hand(RecoveryPlan::default()),
        hand(executed),
        hand(forced(&[1, 2])),
        hand(forced(&[])),
        TikvTest::ExitForceLeader { region, store },
        TikvTest::Request { region, request: ClientRequest::Put },
        TikvTest::Request { region, request: ClientRequest::Get },
        TikvTest::Request { region, request: ClientRequest::ReadIndex },
        TikvTest::CompactLog(region),
        change(vec![]),
        change(vec![PeerChange::Remove(learner)]),
        change(vec![PeerChange::AddVoter(voter), PeerChange::AddLearner(learner)]),
    ]
}

/// What is done to PD itself, and to PD's records of stores.
fn commands_of_pd() -> Vec<Command> {
    let (region, store) = (RegionId(52973), StoreId(503));
    vec![
        Command::Pd(PdCommand::StopPd),
        Command::Pd(PdCommand::StartPd),
        Command::Pd(PdCommand::StopMembers(vec![sim::PdMemberId(1), sim::PdMemberId(3)])),
        Command::Pd(PdCommand::StartMembers(vec![sim::PdMemberId(2)])),
        Command::Pd(PdCommand::DeleteMember(sim::command::MemberKey::Name(sim::PdMemberId(2)))),
        Command::Pd(PdCommand::DeleteMember(sim::command::MemberKey::Id(7))),
        sim::tiup::TiupAction::ScaleOutPd(vec!["pd-4".to_owned()]).on(sim::tiup::NodeSelector::All),
        Command::Pd(PdCommand::ForceNewPdCluster),
        Command::Pd(PdCommand::ForceNewPdClusterOn(sim::PdMemberId(3))),
        Command::Pd(PdCommand::LoseMemberMachines(vec![sim::PdMemberId(1), sim::PdMemberId(2)])),
        Command::Pd(PdCommand::LosePdLeader),
        Command::Pd(PdCommand::ResignPdLeader),
        Command::Pd(PdCommand::RecoverPd),
        Command::Pd(PdCommand::LosePdDisks),
        Command::Pd(PdCommand::DeployPd),
        Command::Pd(PdCommand::Set(Setting::MaxMergeRegionSize(20))),
        Command::Pd(PdCommand::Set(Setting::MaxMergeRegionKeys(200_000))),
        Command::Pd(PdCommand::Set(Setting::SplitMergeInterval(3_600_000))),
        Command::Pd(PdCommand::Set(Setting::MergeScheduleLimit(4))),
        Command::Pd(PdCommand::AddScheduler(Scheduler::BalanceLeader)),
        Command::Pd(PdCommand::AddScheduler(Scheduler::BalanceRegion)),
        Command::Pd(PdCommand::RemoveScheduler(Scheduler::BalanceRegion)),
        Command::Pd(PdCommand::AddScheduler(Scheduler::EvictLeader(store))),
        Command::Pd(PdCommand::RemoveScheduler(Scheduler::BalanceLeader)),
        Command::Pd(PdCommand::RemoveScheduler(Scheduler::EvictLeader(store))),
        Command::Pd(PdCommand::RebuildPd { cluster_id: 7, alloc_id: 4000 }),
        Command::Pd(PdCommand::DeleteStore(store)),
        Command::Pd(PdCommand::DestroyStore(store)),
        Command::Pd(PdCommand::CancelDeleteStore(store)),
        Command::Pd(PdCommand::DeleteRegionStorage(region)),
        Command::Pd(PdCommand::DeleteRegionCache(region)),
        Command::Pd(PdCommand::Set(Setting::MaxStoreDownTime(600_000))),
        Command::from(AddOperator::AddPeer { region, store }),
        Command::from(AddOperator::TransferPeer { region, from: store, to: StoreId(5) }),
        Command::Pd(PdCommand::TransferRegion { region, stores: stores(&[1, 5]) }),
        Command::AddStores(vec![StoreMeta {
            id: StoreId(504),
            engine: Engine::TiFlash,
            address: "10.0.2.54:3930".to_owned(),
            labels: [("host", "h4"), ("zone", "dc2")]
                .map(|(key, value)| (key.to_owned(), value.to_owned()))
                .into(),
        }]),
        Command::AddStores(
            [505, 506]
                .map(|id| StoreMeta {
                    id: StoreId(id),
                    engine: Engine::TiKv,
                    address: format!("tikv-{id}:20160"),
                    labels: [("zone".to_owned(), "dc2".to_owned())].into(),
                })
                .into(),
        ),
    ]
}

fn split(policy: SplitPolicy, keys: &[Key]) -> Command {
    Command::Pd(PdCommand::SplitRegion { region: RegionId(52973), policy, keys: keys.to_vec() })
}

fn replication_options() -> impl Iterator<Item = ReplicationOption> {
    let options = [
        ReplicationOption::Mode(ReplicationMode::Majority),
        ReplicationOption::Mode(ReplicationMode::DrAutoSync),
        ReplicationOption::LabelKey("zone".into()),
        ReplicationOption::Primary("dc1".into()),
        ReplicationOption::Dr("dc2".into()),
        ReplicationOption::PrimaryReplicas(2),
        ReplicationOption::DrReplicas(1),
        ReplicationOption::WaitStoreTimeout(90_000),
    ];
    options.into_iter()
}

/// One of every question there is.
fn queries() -> Vec<Query> {
    let region = RegionId(52973);
    let of_table = |table, column, value: &str| {
        Select::all(table).with(column, SqlComparison::Equal, value.to_owned())
    };
    let mut queries = vec![
        Query::Stores(Vec::new()),
        Query::Stores(vec![StoreState::Tombstone]),
        Query::Stores(vec![StoreState::Up, StoreState::Offline]),
        Query::Store(StoreId(502)),
        Query::Regions,
        Query::Region(region),
        Query::RegionOfKey(Key::record_prefix(TableId(45))),
        Query::RegionsOnStore(StoreId(502)),
        Query::Operators(None),
        Query::Operator(region),
        Query::Recovery,
        Query::Replication,
        Query::PlacementRules(None),
        Query::PlacementRules(Some("tiflash".into())),
        Query::RulesOfRegion(region),
        Query::RuleGroups,
        Query::Schedulers,
        Query::Select(of_table(InfoTable::TiflashReplica, 1, "stock")),
        Query::Select(of_table(InfoTable::TikvRegionPeers, 0, "52973")),
        Query::Select(of_table(InfoTable::TikvRegionPeers, 0, "0.5")),
        Query::Select(of_table(InfoTable::TikvRegionPeers, 0, "x")),
        Query::Select(Select {
            columns: vec![2, 5],
            count: true,
            order: Some((2, true)),
            limit: Some(3),
            vertical: true,
            ..Select::all(InfoTable::TikvRegionPeers)
                .with(2, SqlComparison::In, "1,2".to_owned())
                .with(5, SqlComparison::Like, "d%".to_owned())
                .with(6, SqlComparison::AtLeast, "600".to_owned())
        }),
        Query::Select(Select {
            columns: vec![2],
            distinct: true,
            ..of_table(InfoTable::TikvRegionPeers, 4, "1")
        }),
        Query::TableRegions { table: "tpcc.stock".into(), vertical: false },
        Query::TableRegions { table: "tpcc.stock".into(), vertical: true },
        Query::StoreLimits,
        Query::RegionsByKey,
        Query::Siblings(RegionId(52973)),
        Query::TopRegions(TopRegionsBy::Size, 10),
        Query::TopRegions(TopRegionsBy::Version, 16),
        Query::Nodes(NodeSelector::All),
        Query::Host(HostSelector::Ssh("10.0.2.5".into()), HostQuery::Df(Some("/tikv/5".into()))),
        Query::Host(HostSelector::Exec(NodeSelector::At(vec!["tikv-5".into()])), HostQuery::Lsblk),
        Query::Host(HostSelector::Unnamed, HostQuery::Fstab),
        Query::Host(HostSelector::Ssh("tikv-5".into()), HostQuery::List("/tikv/5/data".into())),
        Query::Host(
            HostSelector::Ssh("tikv-5".into()),
            HostQuery::Log { source: LogSource::File("tikv.log".into()), last_lines: Some(5) },
        ),
        Query::Host(
            HostSelector::Unnamed,
            HostQuery::Log { source: LogSource::Journal(None), last_lines: None },
        ),
        Query::Host(HostSelector::Unnamed, HostQuery::Status("tikv-20160".into())),
        Query::File("scale-out.yml".into()),
        Query::RaftRegion {
            at: TikvCtlTarget::Directory(HostSelector::Unnamed, "/data".into()),
            region: None,
        },
        Query::RaftRegion { at: TikvCtlTarget::Store(StoreId(5)), region: None },
        Query::RaftRegion {
            at: TikvCtlTarget::Host("10.0.2.5:20160".into()),
            region: Some(RegionId(7)),
        },
        Query::Jq { query: Box::new(Query::Regions), filter: ".regions[].id".into() },
        Query::Jq {
            query: Box::new(Query::Store(StoreId(5))),
            filter: ".store | select(.state_name != \"it's\")".into(),
        },
        Query::CountRows { table: "tpcc.stock".into(), from: ReadFrom::TiKv },
        Query::CountRows { table: "tpcc.stock".into(), from: ReadFrom::TiFlash },
        Query::Precheck("tpcc.stock".into()),
        Query::Alerts,
        Query::PdMetrics,
        Query::Members(commands::MemberQuery::All),
        Query::Members(commands::MemberQuery::Leader),
        Query::Members(commands::MemberQuery::Health),
        Query::Faults,
        Query::ReplicationStatus,
        Query::Metrics(None),
        Query::Metrics(Some(StoreId(5))),
        Query::Help,
        Query::HelpOn("pd-ctl store".into()),
    ];
    let shown = StoreStatus::ALL.map(|status| status.name().to_ascii_lowercase());
    queries.extend(shown.map(Query::StoresShown));
    queries.extend(RegionCheck::ALL.map(Query::RegionsWith));
    queries.extend(OperatorKind::SHOWN.map(|kind| Query::Operators(Some(kind.to_owned()))));
    queries.extend(InfoTable::ALL.map(|table| Query::Select(Select::all(table))));
    queries
}

pub(crate) fn requests() -> Vec<Request> {
    let queries = queries();
    let conditions = [
        Condition::RecoveryFinished,
        Condition::Available("tpcc.stock".into()),
        Condition::NoLearners("tpcc.stock".into()),
        Condition::Disconnected(stores(&[1, 2])),
        Condition::RecoveryFailed,
        Condition::AllLed,
        Condition::Running(stores(&[1, 2])),
        Condition::Down(stores(&[1])),
        Condition::Writable("tpcc.stock".into()),
        Condition::SplitBrain,
        Condition::TiupFinished,
        Condition::PdHasLeader,
        Condition::PdMembersRun(vec![sim::PdMemberId(2)]),
        Condition::Alert(sim::monitor::AlertRule::ClusterSpace),
        Condition::Within(ClusterMeasure::PdMembers, Bound::AtLeast(2)),
        Condition::Within(ClusterMeasure::Errors(9001), Bound::AtLeast(1)),
        Condition::Within(ClusterMeasure::Leaders(StoreId(5)), Bound::AtMost(0)),
        Condition::Within(ClusterMeasure::Regions(StoreId(5)), Bound::AtLeast(3)),
        Condition::Within(ClusterMeasure::Disk(StoreId(5)), Bound::AtMost(80)),
        Condition::Within(ClusterMeasure::Replicas("test.t".to_owned()), Bound::AtLeast(3)),
        Condition::Within(ClusterMeasure::TiflashReplicas("test.t".to_owned()), Bound::AtLeast(2)),
        Condition::Within(ClusterMeasure::SlowLeaders, Bound::AtMost(0)),
        Condition::Within(ClusterMeasure::Zones("test.t".to_owned()), Bound::AtLeast(3)),
        Condition::Within(ClusterMeasure::Starts(StoreId(5)), Bound::AtLeast(1)),
        Condition::Within(ClusterMeasure::Operators, Bound::AtMost(0)),
        Condition::Within(ClusterMeasure::EvictedStores, Bound::AtMost(0)),
        Condition::Within(ClusterMeasure::Progress("tpcc.stock".into()), Bound::AtLeast(50)),
        Condition::Within(ClusterMeasure::FailedWrites, Bound::AtLeast(1)),
        Condition::Within(ClusterMeasure::LostWrites, Bound::AtMost(0)),
        Condition::StoreIs { store: StoreId(502), state: Some(StoreState::Tombstone) },
        Condition::StoreIs { store: StoreId(502), state: None },
        Condition::Blacklisted { by: StoreId(5), store: StoreId(502) },
        Condition::DeadPeers { at_least: 3 },
        Condition::FailedResolves { at_least: 100 },
        Condition::Healthy("tpcc.stock".into()),
        Condition::OrphanedResolveLoops { at_least: 1 },
    ];
    let limits = [DEFAULT_LIMIT_MS, 600_000, 90_000];
    let waits = conditions.iter().flat_map(|condition| {
        limits.map(|at_most_ms| Wait::Until { condition: condition.clone(), at_most_ms })
    });
    let spans = [0, 1, 1_000, 60_000, 90_000, 7_200_000].map(Wait::For);
    let replication = replication_options().map(|option| PdCommand::SetReplication(option).into());
    let commands =
        commands().into_iter().chain(commands_of_pd()).chain(of_tikv_tests()).chain(replication);
    let commands = commands.map(Request::Command);
    commands
        .chain(queries.into_iter().map(Request::Query))
        .chain(waits.chain(spans).map(Request::Wait))
        .collect()
}
