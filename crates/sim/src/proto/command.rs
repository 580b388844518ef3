//! The commands that change a cluster: faults, client load, SQL, pd-ctl, TiUP and tikv-ctl.
//! [`crate::proto::refusal`] has the reasons for which a command may be refused.
//!
//! The text form of a command (what an operator types) belongs to the crate `commands`.

use crate::proto::fault::{Links, MessageFaults};
use std::fmt;

use crate::base::ids::{PdMemberId, RegionId, StoreId};
use crate::base::region::Key;
use crate::base::release::ReleaseBehaviors;
use crate::base::store::StoreMeta;
use crate::proto::file::FileCommand;
use crate::proto::host::{HostAction, HostSelector};
use crate::proto::message::{PeerChange, RecoveryPlan};
use crate::proto::placement::RuleChange;
use crate::proto::policy::PlacementPolicy;
pub use crate::proto::replication::{ReplicationMode, ReplicationOption};
use crate::proto::setting::{LabelChange, SchedulerKind, Setting};
pub use crate::proto::tiup::{NodeSelector, TiupAction, TiupCommand};

/// A request to change the cluster. It may be refused; see [`Refusal`](crate::Refusal).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// `stop store …`: ends the processes. Memory is lost, disks stay; PD learns of it by missed
    /// heartbeats.
    StopStores(Vec<StoreId>),
    /// `start store …`: starts stopped processes from the data on their disks, with empty caches
    /// and blacklists.
    StartStores(Vec<StoreId>),
    /// `add store …`: new machines; their processes register with PD and start. Stores that are
    /// added together share engine and labels, and have their [`StoreMeta::default_address`].
    AddStores(Vec<StoreMeta>),
    /// An action on the machines that stores run on, other than stopping them.
    Machine(MachineCommand),
    /// `lose disk of …`: a stopped store's disk is gone, with every peer on it.
    LoseDisk(StoreId),
    /// `cut A,… B,…` or `cut A,… -> B,…`: no message passes on the links until [`Command::Heal`].
    /// `pd` may stand for a store.
    Cut(Links),
    /// `delay A,… B,… 2s` or `delay A,… <-> B,… 2s`: messages on the links take this much longer.
    Delay {
        links: Links,
        /// Milliseconds added to the link's own latency; 0 removes the delay.
        by_ms: u64,
    },
    /// `drop 10% MsgAppend region 7 A,… B,…`, `duplicate …`, `reorder …`: affects a percentage of
    /// the messages on the links, optionally only those of one kind or region.
    SetMessageFaults {
        /// The affected links. They must be between stores, not to PD.
        links: Links,
        message_faults: MessageFaults,
        /// The share of affected messages; 0 removes these message faults.
        percent: u64,
    },
    /// `heal` or `heal A,… B,…`: removes every fault, or the faults on some links.
    Heal(Option<Links>),
    /// `load TABLE 1/s` or `load off`: clients write to every region of the tables, at the leader.
    SetLoad {
        /// Names of the tables; empty means all.
        tables: Vec<String>,
        /// Writes per minute and region; 0 stops the load on these tables.
        writes_per_minute: u64,
    },
    /// `read TABLE 1/s` or `read off`: clients read from every region of the tables, at the leader.
    SetReads {
        /// Names of the tables; empty means all.
        tables: Vec<String>,
        /// Reads per minute and region; 0 stops the reads on these tables.
        reads_per_minute: u64,
    },
    /// `query TABLE 1/s` or `query off`: queries over whole tables that only TiFlash may answer.
    SetQueries {
        /// Names of the tables; empty means all.
        tables: Vec<String>,
        /// Queries per minute and table; 0 stops the queries on these tables.
        queries_per_minute: u64,
    },
    /// `ALTER TABLE t SET TIFLASH REPLICA n`: writes, changes or deletes the table's rule.
    SetTiflashReplica {
        /// The table, `db.name`.
        table: String,
        /// Replicas wanted; 0 deletes the rule.
        count: u64,
    },
    /// The other forms of that statement: with `LOCATION LABELS`, or for a whole database.
    /// [`Command::tiflash_change`] reads all forms alike.
    ChangeTiflashReplicas(Box<TiflashChange>),
    /// A SQL statement on tables, databases or placement policies.
    Table(TableCommand),
    /// A request to PD, or an action on PD's processes and disks.
    Pd(PdCommand),
    /// `tiup cluster …`.
    Tiup(TiupCommand),
    /// A file is written, or read by one of the commands above.
    File(FileCommand),
    /// Changes the release behaviors of every process from now on. It stands for an upgrade, but
    /// nothing restarts. It has no text form.
    SetBehaviors(ReleaseBehaviors),
    /// `tikv-test …`: an action of TiKV's own tests, which is not available to operators.
    TikvTest(TikvTest),
    /// A well-formed command whose arguments the real tool refuses. It is always refused.
    Invalid(Box<InvalidCommand>),
}

impl Command {
    /// What the command asks for, if it is any form of `SET TIFLASH REPLICA`.
    pub fn tiflash_change(&self) -> Option<TiflashChange> {
        if let Command::ChangeTiflashReplicas(change) = self {
            return Some(*change.clone());
        }
        let Command::SetTiflashReplica { table, count } = self else { return None };
        let scope = TableScope::Table(table.clone());
        Some(TiflashChange { scope, count: *count, location_labels: Vec::new() })
    }
}

/// `ALTER TABLE` or `ALTER DATABASE`, with `SET TIFLASH REPLICA n [LOCATION LABELS …]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TiflashChange {
    pub scope: TableScope,
    /// Replicas wanted; 0 deletes the rules.
    pub count: u64,
    /// The labels by which PD keeps a Region's TiFlash replicas apart. They replace earlier ones,
    /// so a statement without labels removes those.
    pub location_labels: Vec<String>,
}

impl From<TiflashChange> for Command {
    fn from(change: TiflashChange) -> Command {
        match change.scope {
            TableScope::Table(table) if change.location_labels.is_empty() => {
                Command::SetTiflashReplica { table, count: change.count }
            }
            TableScope::Table(_) | TableScope::Database(_) => {
                Command::ChangeTiflashReplicas(Box::new(change))
            }
        }
    }
}

/// The tables that a statement changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableScope {
    Table(String),
    /// The tables that a database has now. Those created later are not affected.
    Database(String),
}

impl TableScope {
    /// The name of the table or database.
    pub fn name(&self) -> &str {
        let (TableScope::Table(name) | TableScope::Database(name)) = self;
        name
    }

    /// Whether the statement changes `table`, which is `db.name`. Until the cluster has resolved
    /// it, a statement may name a table without its database.
    pub fn contains(&self, table: &str) -> bool {
        let (database, bare_name) = table.split_once('.').unwrap_or(("", table));
        match self {
            TableScope::Table(name) => {
                name.eq_ignore_ascii_case(table) || name.eq_ignore_ascii_case(bare_name)
            }
            TableScope::Database(name) => name.eq_ignore_ascii_case(database),
        }
    }
}

/// A command such as `pd-ctl store limit all 500`. It is a command, and not an error of the line,
/// so that a scenario can show the tool's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidCommand {
    /// The command as it is printed and saved.
    pub line: String,
    /// The real tool's error.
    pub answer: String,
    /// Whether the answer comes from PD, which then has to be available.
    pub asks_pd: bool,
}

impl From<TableCommand> for Command {
    fn from(command: TableCommand) -> Command {
        Command::Table(command)
    }
}

/// A SQL statement for TiDB. Tables are named `db.name`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableCommand {
    /// `USE db`: later statements may leave this database out.
    Use(String),
    /// `CREATE TABLE t`: a table without rows, whose keys get a region of their own.
    Create { table: String, if_not_exists: bool },
    /// `DROP TABLE t`: TiDB forgets it at once; its keys and its TiFlash rule go with the garbage
    /// collection, ten minutes later at the earliest.
    Drop { table: String, if_exists: bool },
    /// `CREATE DATABASE db`.
    CreateDatabase { name: String, if_not_exists: bool },
    /// `CREATE PLACEMENT POLICY p …`.
    CreatePolicy {
        policy: PlacementPolicy,
        /// `IF NOT EXISTS`: an existing policy of this name stays unchanged.
        if_not_exists: bool,
    },
    /// `ALTER PLACEMENT POLICY p …`: the replicas of the tables that use the policy move.
    AlterPolicy { policy: PlacementPolicy, if_exists: bool },
    /// `DROP PLACEMENT POLICY p`: refused while a table uses the policy.
    DropPolicy { name: String, if_exists: bool },
    /// `ALTER TABLE t PLACEMENT POLICY = p`.
    Place {
        table: String,
        /// The table's new policy; `None` for `DEFAULT`.
        policy: Option<String>,
    },
    /// `SPLIT TABLE t …`: its regions are split.
    Split { table: String, at: SplitPoints },
}

/// The rows before which a table is split.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SplitPoints {
    /// `BETWEEN (lower) AND (upper) REGIONS n`: divides the rows from `lower` to `upper` into
    /// `regions` regions of the same width.
    Between {
        lower: i64,
        /// The row after the last.
        upper: i64,
        regions: u64,
    },
    /// `BY (row), …`: before each of these rows.
    By(Vec<i64>),
}

impl From<PdCommand> for Command {
    fn from(command: PdCommand) -> Command {
        Command::Pd(command)
    }
}

/// The two kinds of store limit: on adding peers to a store, and on removing peers from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StoreLimitType {
    Add,
    Remove,
}

impl StoreLimitType {
    pub const ALL: [StoreLimitType; 2] = [StoreLimitType::Add, StoreLimitType::Remove];

    /// PD's name.
    pub fn name(self) -> &'static str {
        match self {
            StoreLimitType::Add => "add-peer",
            StoreLimitType::Remove => "remove-peer",
        }
    }
}

/// A request to PD, or an action on PD's processes and disks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PdCommand {
    /// `stop pd`: ends all of PD's processes. PD answers no request until they start again.
    StopPd,
    /// `start pd`: starts every stopped member from the data on its disk.
    StartPd,
    /// `stop pd 1,2`: kills the processes of these members.
    StopMembers(Vec<PdMemberId>),
    /// `start pd 1,2`: starts these members.
    StartMembers(Vec<PdMemberId>),
    /// `pd-ctl member delete …`: the member no longer counts for the majority, and its process ends
    /// for good. It stays in TiUP's topology.
    DeleteMember(MemberKey),
    /// `pd-server --force-new-cluster`: starts one member of a stopped PD, with its disk, alone.
    ForceNewPdCluster,
    /// `ssh pd-3 pd-server --force-new-cluster`: the same, with the member of that host.
    ForceNewPdClusterOn(PdMemberId),
    /// `lose pd machine 1,2`: the machines of these members are gone for good. Their processes end,
    /// and neither SSH nor TiUP reaches them again.
    LoseMemberMachines(Vec<PdMemberId>),
    /// `lose pd leader`: the leader fails to renew its lease, and another member leads once the
    /// lease has expired. No process ends.
    LosePdLeader,
    /// `lose pd disks`: a stopped PD loses the disks of all its members.
    LosePdDisks,
    /// `deploy pd`: a new PD with empty disks starts on new machines, in place of the stopped one.
    DeployPd,
    /// `pd-recover --cluster-id … --alloc-id …`: gives a new PD the identity of the old one, and
    /// nothing else. It takes effect when PD is started again.
    RebuildPd {
        /// The cluster ID that the stores have on their disks.
        cluster_id: u64,
        /// No id up to this one is handed out again.
        alloc_id: u64,
    },
    /// `pd-ctl member leader resign`: the leader hands over to another member.
    ResignPdLeader,
    /// `pd-recover --from-old-member`: deletes the store records from PD's disk and skips a hundred
    /// million IDs. It takes effect when PD is started again.
    RecoverPd,
    /// `pd-ctl unsafe remove-failed-stores …`: marks the stores as Tombstone and starts unsafe
    /// recovery.
    RemoveFailedStores {
        /// The failed stores; empty only with `auto_detect`.
        stores: Vec<StoreId>,
        /// Any peer on a store that PD does not count as alive counts as failed.
        auto_detect: bool,
        /// Seconds until recovery gives up; PD's default is 600.
        timeout_s: Option<u64>,
        /// The flags that newer releases have.
        options: RecoveryOptions,
    },
    /// `pd-ctl unsafe remove-failed-stores abort`: recovery leaves force leader and ends as failed.
    AbortRecovery,
    /// `pd-ctl store remove-tombstone`: erases the record of every tombstone that PD's region
    /// cache shows no region on.
    RemoveTombstone,
    /// `pd-ctl store delete N`: the store becomes Offline and is drained.
    DeleteStore(StoreId),
    /// `curl -X DELETE …/pd/api/v1/store/N?force`: declares the store physically destroyed. It is
    /// drained even if too few stores remain, cannot become Up again, and its address is free.
    DestroyStore(StoreId),
    /// `curl -X DELETE …/pd/api/v1/admin/storage/region/R`: deletes a region from PD's cache and
    /// from PD's storage.
    DeleteRegionStorage(RegionId),
    /// `curl -X DELETE …/pd/api/v1/admin/cache/region/R`: PD forgets a region until its next
    /// heartbeat, or until PD starts again and reads its storage.
    DeleteRegionCache(RegionId),
    /// `pd-ctl store cancel-delete N`: an Offline store is Up again.
    CancelDeleteStore(StoreId),
    /// `curl -X POST …/pd/api/v1/store/N/state?state=Up`: like `cancel-delete`, but also available
    /// before 6.1.
    UpStore(StoreId),
    /// `pd-ctl store label N …`: changes PD's record, not the configuration of the store.
    SetStoreLabels { store: StoreId, change: LabelChange },
    /// `pd-ctl store weight N LEADER REGION`: the store's share in balancing.
    SetStoreWeight {
        store: StoreId,
        /// The leader weight, in thousandths.
        leader: u64,
        /// The Region weight, in thousandths.
        region: u64,
    },
    /// `pd-ctl config placement-rules …`: writes or deletes placement rules.
    Rules(RuleChange),
    /// `pd-ctl config set max-replicas N`: changes the count of the default placement rule.
    SetMaxReplicas(u64),
    /// `pd-ctl config set location-labels zone,host`: the labels in which the stores of a region's
    /// replicas should differ, the most important first.
    SetLocationLabels(Vec<String>),
    /// `pd-ctl config set isolation-level zone`: PD leaves a replica missing rather than put two in
    /// the same zone. An empty level removes the restriction.
    SetIsolationLevel(String),
    /// `pd-ctl config set replication-mode …`: DR Auto-Sync, and its options.
    SetReplication(ReplicationOption),
    /// `pd-ctl config set halt-scheduling true|false`: stops PD's checkers and schedulers. Running
    /// operators and manually added ones continue.
    SetHaltScheduling(Halt),
    /// `pd-ctl config set …`, for the other settings.
    Set(Setting),
    /// `pd-ctl store limit STORE|all N [add-peer|remove-peer]`: how fast PD moves peers.
    SetStoreLimit {
        /// The store to limit; `None` for all stores.
        store: Option<StoreId>,
        /// Only the stores with all of these labels.
        labels: Vec<(String, String)>,
        /// Peers per minute.
        per_minute: u64,
        /// The kind of limit; `None` for both kinds.
        load: Option<StoreLimitType>,
    },
    /// `pd-ctl scheduler add …`.
    AddScheduler(Scheduler),
    /// `pd-ctl scheduler remove …`.
    RemoveScheduler(Scheduler),
    /// `pd-ctl scheduler remove evict-leader-scheduler`: for all of its stores.
    RemoveEvictLeader,
    /// `pd-ctl scheduler pause NAME SECONDS`, `pd-ctl scheduler resume NAME`.
    PauseScheduler {
        kind: SchedulerKind,
        /// The length of the pause; 0 resumes the scheduler.
        seconds: u64,
    },
    /// `pd-ctl scheduler config evict-leader-scheduler set batch N`.
    SetEvictBatch(u64),
    /// `pd-ctl operator add …`, for the operators whose arguments are all IDs.
    AddOperator(AddOperator),
    /// `pd-ctl operator add split-region R --policy=usekey --keys=HEX,…`.
    SplitRegion {
        region: RegionId,
        /// How its leader finds where to split.
        policy: SplitPolicy,
        /// The split keys, for [`SplitPolicy::UseKey`].
        keys: Vec<Key>,
    },
    /// `pd-ctl operator add transfer-region R S…`: always refused, since placement rules are on.
    TransferRegion { region: RegionId, stores: Vec<StoreId> },
    /// `pd-ctl operator remove R`: cancels the region's operator.
    RemoveOperator(RegionId),
}

/// A manual operator whose arguments are all IDs. PD: `server/handler.go`, `Add…Operator`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AddOperator {
    /// `remove-peer R S`.
    RemovePeer { region: RegionId, store: StoreId },
    /// `add-learner R S`.
    AddLearner { region: RegionId, store: StoreId },
    /// `add-peer R S`: adds a voter.
    AddPeer { region: RegionId, store: StoreId },
    /// `transfer-peer R A B`.
    TransferPeer {
        region: RegionId,
        from: StoreId,
        /// The store that gets a peer of the same role.
        to: StoreId,
    },
    /// `transfer-leader R S`.
    TransferLeader { region: RegionId, store: StoreId },
    /// `merge-region A B`.
    MergeRegion { source: RegionId, target: RegionId },
}

impl From<AddOperator> for PdCommand {
    fn from(operator: AddOperator) -> PdCommand {
        PdCommand::AddOperator(operator)
    }
}

impl From<AddOperator> for Command {
    fn from(operator: AddOperator) -> Command {
        Command::Pd(operator.into())
    }
}

/// A scheduler of PD. Unlike a checker, it moves leaders or peers of healthy regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Scheduler {
    /// `balance-leader-scheduler`: evens out the number of leaders per store. On by default.
    BalanceLeader,
    /// `balance-region-scheduler`: evens out the amount of data per store. On by default.
    BalanceRegion,
    /// `evict-leader-scheduler`: moves all leaders off the store.
    EvictLeader(StoreId),
}

/// The value of PD's `halt-scheduling` setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Halt {
    /// PD's checkers and schedulers create no operators.
    Halted,
    /// PD schedules normally.
    Active,
}

/// An action of TiKV's own tests, which drive a cluster through a mock PD.
/// TiKV: `components/test_raftstore`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TikvTest {
    /// `tikv-test plan N …`: PD's answer to the store's next heartbeat carries this plan of unsafe
    /// recovery, which PD's own controller knows nothing of. A second plan takes the place of one
    /// that has not been fetched. TiKV: `pd.rs:must_set_unsafe_recovery_plan`.
    HandPlan { store: StoreId, plan: RecoveryPlan },
    /// `tikv-test change-peer R …`, `tikv-test leave-joint R`: PD asks the region's leader for
    /// these changes in one step, whatever the placement rules say. TiKV: `pd.rs:must_add_peer`,
    /// `must_joint_confchange`.
    ChangePeers {
        region: RegionId,
        /// One change is simple, several enter a joint configuration, none leaves it.
        changes: Vec<PeerChange>,
    },
    /// `tikv-test exit-force-leader R N`: the store's peer leaves force leader, or stops entering
    /// it. Has no effect on a peer in neither state. TiKV: `cluster.rs:exit_force_leader`.
    ExitForceLeader { region: RegionId, store: StoreId },
    /// `tikv-test put R`, `tikv-test get R`, `tikv-test read-index R`: one request to the region's
    /// leader. Refused where TiKV would answer with an error. TiKV: `call_command_on_leader`.
    Request { region: RegionId, request: ClientRequest },
    /// `tikv-test compact-log R`: the region's peers drop all applied entries from their logs, even
    /// if a follower still needs them. TiKV's tests set `raft-log-gc-count-limit` to 8.
    CompactLog(RegionId),
}

/// A client's request to a region. kvproto: `raft_cmdpb.CmdType`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientRequest {
    /// A write, which is an entry of the region's log.
    Put,
    Get,
    /// Asks for the log index that must be applied before a read.
    ReadIndex,
}

/// How a leader finds where to split its region. kvproto: `pdpb.CheckPolicy`.
///
/// The model keeps no data, so both `Scan` and `Approximate` find the middle of the key range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SplitPolicy {
    /// By scanning the data.
    Scan,
    /// By estimating from the metadata of its files.
    Approximate,
    /// At the keys given in the request.
    UseKey,
}

/// PD's text.
impl fmt::Display for SplitPolicy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            SplitPolicy::Scan => "SCAN",
            SplitPolicy::Approximate => "APPROXIMATE",
            SplitPolicy::UseKey => "USEKEY",
        })
    }
}

/// The flags of `unsafe remove-failed-stores` that came with PD 8.5.7.
/// PD: `RemoveFailedStoresOptions`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RecoveryOptions {
    /// `--plan-execution-timeout`: seconds until a plan is sent again to a store that has not
    /// reported; 60 if absent.
    pub plan_timeout_s: Option<u64>,
    /// `--disable-paranoid-check`: empty regions are created even where a peer still has keys.
    pub disable_paranoid_check: bool,
}

/// An action on the machines that stores run on: faults of processes, disks and clocks, and
/// `tikv-ctl` on a stopped store's data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MachineCommand {
    /// Stops the processes and starts them again at once, with empty caches.
    Restart(Vec<StoreId>),
    /// `lose machine of …`: the machines of these stores are gone for good, with every store on
    /// them. Nothing starts there again, and neither SSH nor TiUP reaches them.
    Lose(Vec<StoreId>),
    /// `pause store …`: the processes stall, as after SIGSTOP. Incoming messages are queued until
    /// they resume.
    Pause(Vec<StoreId>),
    /// `resume store …`: stalled processes continue.
    Resume(Vec<StoreId>),
    /// `pause apply of …`: the store stops applying committed entries, but takes part in Raft.
    PauseApply(StoreId),
    /// `resume apply of …`: the store applies the entries that were committed meanwhile.
    ResumeApply(StoreId),
    /// `slow disk of … by 200ms`: delays applying, and the messages that a peer sends after a write
    /// to its log.
    SlowDisk {
        store: StoreId,
        /// Milliseconds; 0 makes it fast again.
        by_ms: u64,
    },
    /// `fill disk of … to 85%`: other files take up space until this share of the disk is used.
    FillDisk {
        store: StoreId,
        /// The share of the disk's capacity; 0 deletes the files.
        percent: u64,
    },
    /// `resize disk of … to 500GiB`: the disk gets another capacity.
    ResizeDisk { store: StoreId, mib: u64 },
    /// `unmount disk of …`: a stopped store's data directory looks empty, as after a reboot at
    /// which its disk was not mounted. The data is intact.
    UnmountDisk(StoreId),
    /// `mount disk of …`: the stores find their data again.
    MountDisks(Vec<StoreId>),
    /// A shell command, which stands for one of the other commands once it is resolved.
    OnHost(HostSelector, HostAction),
    /// `skew clock of … by 30s`: the store's wall clock is off.
    SkewClock {
        store: StoreId,
        /// Milliseconds that the clock is ahead; negative if it is behind.
        by_ms: i64,
    },
    /// `tikv-ctl --data-dir … unsafe-recover remove-fail-stores …`.
    RemoveFailStores(RemoveFailStores),
    /// `tikv-ctl --data-dir … recreate-region`: an empty Region takes the place of a lost one.
    RecreateRegion {
        /// The stopped store that gets its only peer.
        store: StoreId,
        /// The lost Region, whose range is read from PD.
        region: RegionId,
    },
    /// `tikv-ctl --data-dir … tombstone`: a stopped store gives up its peers of some Regions.
    Tombstone {
        store: StoreId,
        regions: Vec<RegionId>,
        /// `--force`: also peers that PD still lists as members.
        force: bool,
    },
}

/// `tikv-ctl unsafe-recover remove-fail-stores`: the peers on a stopped store drop the members on
/// failed stores from their regions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemoveFailStores {
    pub store: StoreId,
    pub failed: Vec<StoreId>,
    /// The regions to change; empty means all.
    pub regions: Vec<RegionId>,
    /// `--promote-learner`: a learner that is left alone becomes a voter.
    pub promote_learner: bool,
}

/// How pd-ctl names a member of PD.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberKey {
    /// `name pd-2`.
    Name(PdMemberId),
    /// `id …`, with its ID in etcd.
    Id(u64),
}
