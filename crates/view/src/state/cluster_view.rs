//! One cluster at one moment, as plain data that the page draws and the timeline records.
//!
//! Parts that rarely change are behind an `Rc`, and a new view shares them with the previous view
//! if they are unchanged. So ten recorded minutes fit into memory, and comparing two views mostly
//! compares pointers. Times are stored as instants, never as ages: an age would change every part
//! in every view.
//!
//! A *member* is a peer in its Region's configuration. A *lookup* is a store's request to PD for
//! the address of another store, which TiKV calls a resolve.

pub use diagnosis::facts::repairs_off::RepairsOff;
use diagnosis::findings::tiflash::stages::ReplicaStages;
use sim::sorted::{SortedMap, SortedSet};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;

use sim::decision::Decision;
use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::fault::Fault;
use sim::health::Code;
pub use sim::health::SpaceState;
use sim::location::Labels;
use sim::message::GetStoreError;
pub use sim::pd::unsafe_recovery::StoreProgress as PlanProgress;
use sim::placement::Rule;
use sim::region::{Peer, PeerRole, Region};
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{
    DiscardedWrites, Millis, PdMemberId, PeerId, RegionId, ReleaseBehaviors, StoreId, TableId,
};

use crate::state::affected::AffectedTable;
use crate::state::findings::Findings;
use crate::state::write_counts::WriteCounts;

use crate::state::flags::StoreFault;
use crate::state::groups::Group;
use crate::state::held_ranges::HeldRange;
use crate::state::links::FaultyLink;
use crate::state::luck::LuckySurvival;
use crate::state::participation::Participation;
use crate::state::write_counts::WriteOutages;

/// One cluster at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterView {
    pub at: Millis,
    /// A digest of everything that has happened so far.
    pub fingerprint: u64,
    /// The number of events so far. The log and the narration at this moment cover only those.
    pub event_count: usize,
    pub log_lines: u64,
    /// The behaviors of the release that it runs now.
    pub behaviors: ReleaseBehaviors,
    /// What PD and the stores have done so far that another release would not have done.
    pub decisions: Rc<[Decision]>,
    /// The tables that have lost something, or wait for TiFlash.
    pub affected_tables: Rc<[AffectedTable]>,
    /// The stages of each table that awaits a TiFlash replica.
    pub replica_stages: Rc<[ReplicaStages]>,
    /// The indexes of the committed log entries that each Region lost in its latest recovery.
    pub lost_entries: Rc<SortedMap<RegionId, RangeInclusive<u64>>>,
    /// The Regions that were created empty because no replica had their rows any more, as they were
    /// then. They may have split since.
    pub emptied_ranges: Rc<Vec<Arc<Region>>>,
    /// For a Region and a store, the snapshots that were canceled since one last arrived there.
    pub canceled_snapshots: Rc<SortedMap<(RegionId, StoreId), u64>>,
    /// The stores whose last start PD has refused, because they are Tombstones.
    pub refused_starts: Rc<SortedSet<StoreId>>,
    /// The uncommitted writes that were last discarded by each replica.
    pub discarded_writes: Rc<SortedMap<(RegionId, StoreId), DiscardedWrites>>,
    /// The result of the health rules.
    pub findings: Rc<Findings>,
    /// A failure that these Regions survive, and those of a real cluster would not.
    pub luck: Option<LuckySurvival>,
    pub totals: ClusterTotals,
    /// The outcomes of clients' writes so far.
    pub writes: WriteCounts,
    /// The outcomes of the writes to each Region. Empty if clients have used many Regions.
    pub writes_by_region: Rc<[(RegionId, WriteCounts)]>,
    /// The stretches of time in which writes have failed.
    pub write_outages: Rc<WriteOutages>,
    /// Whether clients are writing to a Region that takes no writes.
    pub has_hanging_writes: bool,
    /// The Regions that clients write to, and that have answered no write since their outage ended.
    pub awaiting_first_write: Rc<SortedSet<RegionId>>,
    pub tiup: TiupState,
    /// The cluster's name in TiUP, if the user has given it one.
    pub cluster_name: Option<Rc<str>>,
    /// The names of PD's members, including those that it no longer has.
    pub pd_names: sim::PdNames,
    /// The stores, the Regions and their peers.
    pub matrix: Rc<ReplicaMatrix>,
    /// PD's records and the replicas whose range the matrix does not tell, such as a replica that
    /// has missed a split.
    pub deviating_ranges: Rc<[HeldRange]>,
    /// PD's recovery, operators and unsolved repairs.
    pub pd: Rc<PdView>,
    /// The address cache and connections of each running store, by ascending store ID.
    pub resolvers: Rc<[Rc<ResolverView>]>,
    /// `information_schema.tiflash_replica`, and the tables without a replica.
    pub tables: Rc<[TableView]>,
    /// Violated invariants. Each is a defect of this program.
    pub violations: Rc<[String]>,
}

/// Counts of the problems that the database's users would notice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClusterTotals {
    /// Resolve attempts that gave no address, since the beginning.
    pub failed_resolves: u64,
    /// Members that cannot answer unless someone intervenes.
    pub dead_peers: usize,
    /// Regions that no peer leads.
    pub leaderless_regions: usize,
    /// Write attempts that failed, since the beginning.
    pub failed_writes: u64,
    /// Acknowledged writes that were lost.
    pub lost_writes: u64,
}

/// The peers of a cluster as a table, with a column for each store and a row for each Region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaMatrix {
    /// The stores from left to right, grouped by zone. A "store index" is an index into this list.
    pub stores: Rc<[StoreView]>,
    /// The rows from top to bottom: by table, then by key.
    pub rows: Rc<[Rc<RegionRow>]>,
    /// The failed address lookups of each pair of stores.
    pub failed_lookups: Rc<[FailedLookups]>,
    /// The links that are cut, slow or lossy.
    pub faulty_links: Rc<[FaultyLink]>,
    /// The injected faults, as the command `faults` lists them.
    pub faults: Rc<[Fault]>,
    /// The disk usage by store index. It is not part of `stores`, because any change there
    /// rebuilds every row.
    pub disk_percent: Rc<[u64]>,
    /// The Regions that accept no writes, each with the reason.
    pub outages: Rc<SortedMap<RegionId, Code>>,
    /// The number of TiKV replicas that each Region should have.
    pub max_replicas: u64,
    /// The widest location label, usually `zone`. Whatever it is, the code calls its groups zones.
    pub zone_label: String,
}

/// The state of one store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreView {
    pub id: StoreId,
    pub engine: Engine,
    /// Its value of [`ReplicaMatrix::zone_label`], as PD has it; empty without one.
    pub zone: String,
    /// All its labels, as PD has them.
    pub labels: Labels,
    /// The groups that it fails with, the widest first.
    pub groups: Vec<Group>,
    /// Its name, if the scenario calls the stores by their hosts.
    pub host_name: Option<Rc<str>>,
    pub address: String,
    pub process: ProcessState,
    pub has_lost_disk: bool,
    /// Whether its machine is gone for good. Then its disk is lost too.
    pub has_lost_machine: bool,
    /// Whether TiUP has pruned or destroyed its node, so that there is no process to start.
    pub is_destroyed: bool,
    /// Whether an unsafe recovery has gone on without it. Its old data could split the cluster.
    pub is_replaced_by_recovery: bool,
    /// The room on its disk. `Low` is PD's verdict, from the store's last heartbeat.
    pub disk_space: SpaceState,
    /// Whether `disk_space` is `Low` although the disk has enough room again.
    pub is_low_space_outdated: bool,
    /// Whether the command `fill disk` has put other files on its disk.
    pub has_other_files: bool,
    pub pd_status: StatusInPd,
    /// The faults that were injected into its machine and links.
    pub faults: Rc<[StoreFault]>,
}

impl ClusterView {
    /// How far a table's TiFlash replicas have come. `None` unless it awaits some.
    pub fn replica_stages_of(&self, table: TableId) -> Option<&ReplicaStages> {
        self.replica_stages.iter().find(|stages| stages.tables == [table])
    }

    /// Whether all keys of a Region lie in one that was created empty.
    pub fn is_emptied(&self, row: &RegionRow) -> bool {
        let Region { start, end, .. } = &*row.configuration;
        // An empty end key stands for the end of all keys.
        let ends_within =
            |range: &Region| range.end.is_empty() || (!end.is_empty() && *end <= range.end);
        self.emptied_ranges.iter().any(|range| range.contains(start) && ends_within(range))
    }

    /// The stores for whose reports unsafe recovery has waited unusually long.
    pub(crate) fn overdue_reports(&self) -> impl Iterator<Item = StoreId> {
        /// Stores report with their heartbeats, every ten seconds.
        const OVERDUE_MS: u64 = 30_000;
        let recovery = &self.pd.recovery;
        let is_late = self.is_recovering() && self.at.since(recovery.since) > OVERDUE_MS;
        let reports = recovery.stores.iter();
        reports
            .filter(move |report| is_late && report.progress != PlanProgress::Reported)
            .map(|report| report.store)
    }

    /// Whether unsafe recovery is under way.
    pub fn is_recovering(&self) -> bool {
        use RecoveryStage::{Failed, Finished, Idle};
        !matches!(self.pd.recovery.stage, Idle | Finished | Failed)
    }
}

impl StoreView {
    /// Its description for placement rules.
    pub fn meta(&self) -> StoreMeta {
        let (address, labels) = (self.address.clone(), self.labels.clone());
        StoreMeta { id: self.id, engine: self.engine, address, labels }
    }

    /// Its address without the port.
    pub fn host(&self) -> &str {
        let (host, _port) = sim::tiup::host_and_port(&self.address);
        host
    }

    /// Whether the store is a Tombstone in PD, or PD has no record of it.
    pub fn is_gone(&self) -> bool {
        matches!(self.pd_status, StatusInPd::Unknown | StatusInPd::Known(StoreStatus::Tombstone))
    }

    /// Whether PD wants to move all replicas off the store.
    pub fn is_being_emptied(&self) -> bool {
        self.is_gone()
            || matches!(self.pd_status, StatusInPd::Known(StoreStatus::Down | StoreStatus::Offline))
    }

    pub fn is_stopped(&self) -> bool {
        self.process == ProcessState::Stopped
    }

    /// The room on its disk now, even if PD has not heard that the disk was freed.
    pub fn live_disk_space(&self) -> SpaceState {
        if self.is_low_space_outdated { SpaceState::Enough } else { self.disk_space }
    }

    pub fn is_paused(&self) -> bool {
        self.faults.contains(&StoreFault::Paused)
    }

    /// Whether it was started, and serves nothing because it has not reached PD yet. Until then it
    /// counts as stopped.
    pub fn waits_for_pd(&self) -> bool {
        self.faults.contains(&StoreFault::WaitsForPd)
    }

    /// Whether it runs, or only waits for PD.
    pub(crate) fn is_started(&self) -> bool {
        !self.is_stopped() || self.waits_for_pd()
    }

    /// Whether starting the store brings its replicas back.
    pub fn can_start_with_data(&self) -> bool {
        self.can_return() && !self.has_lost_disk && !self.waits_for_pd()
    }

    /// Whether advice may name it as a store to start. PD would also accept a replaced store of
    /// which it has no record.
    pub fn is_safe_to_start(&self) -> bool {
        self.can_start_with_data() && !self.is_replaced_by_recovery
    }

    /// Whether it runs, and PD sees it as Up.
    pub fn is_up(&self) -> bool {
        !self.is_stopped() && self.pd_status == StatusInPd::Known(StoreStatus::Up)
    }

    /// Whether the store is stopped, and PD accepts it again: a Tombstone cannot rejoin.
    pub fn can_return(&self) -> bool {
        self.is_stopped() && self.pd_status != StatusInPd::Known(StoreStatus::Tombstone)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessState {
    Running,
    Stopped,
}

/// The state of TiUP's latest command. `Finished` also if there has been none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TiupState {
    Running,
    Finished,
    Failed,
}

/// A store's status in PD's list of stores.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StatusInPd {
    /// PD has a record with this status.
    Known(StoreStatus),
    /// PD has no record: erased, or never registered.
    Unknown,
}

impl StatusInPd {
    /// Whether PD misses the store's heartbeats: it is Disconnected or Down.
    pub fn is_silent(self) -> bool {
        matches!(self, StatusInPd::Known(StoreStatus::Disconnected | StoreStatus::Down))
    }

    /// PD's `state_name`; a dash where there is no record.
    pub fn name(self) -> &'static str {
        match self {
            StatusInPd::Known(status) => status.name(),
            StatusInPd::Unknown => "–",
        }
    }
}

/// The state of one Region: a row of the matrix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionRow {
    pub region: RegionId,
    /// The table its first key belongs to.
    pub table: Option<Rc<str>>,
    /// The ID of that table.
    pub table_id: Option<TableId>,
    /// The table's position among all tables, for its colour.
    pub table_index: usize,
    /// Its position among the table's Regions, from 0.
    pub index_in_table: usize,
    /// Whether it has only indexes of the table. These have no TiFlash replica: TiDB's placement
    /// rule for one begins at the table's first row.
    pub is_index: bool,
    /// Its range and members, as its leader has them, or else its most advanced peer.
    pub configuration: Arc<Region>,
    /// The term of the leader, if there is one.
    pub term: Option<u64>,
    /// The store of the leader.
    pub leader: Option<StoreId>,
    /// The store of the leader as PD knows it.
    pub pd_leader: Option<StoreId>,
    /// One cell for each store, by store index.
    pub cells: Rc<[Cell]>,
    /// The indexes of the cells that are not empty. There are few, even with many stores.
    pub occupied_cells: Rc<[usize]>,
    /// Whether TiDB counts it as lacking a TiFlash replica.
    pub lacks_tiflash_replica: bool,
    /// How many members are dead.
    pub dead_peers: usize,
    pub merging_into: Option<RegionId>,
    /// Whether it has no leader, although the cluster's first elections are over.
    pub is_leaderless: bool,
}

/// One Region on one store, according to the Region's configuration, PD and the store's disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// The member, as the leader's (else the most advanced peer's) configuration has it.
    pub member: Option<Peer>,
    /// The member, as PD's region cache has it.
    pub in_pd: Option<PeerInPd>,
    pub disk: PeerOnDisk,
    pub role: CellRole,
    /// The member's health, including PD's records and its last report of the Region.
    pub condition: PeerCondition,
    /// The member's health now. It is better than `condition` while PD is out of date.
    pub live_condition: PeerCondition,
    /// Whether the member is reported as behind, and its log ends before its leader's begins.
    pub needs_snapshot: bool,
    /// Whether the member takes part in the Region. `Gone` in a cell without a member.
    pub participation: Participation,
    /// Whether the member hears its leader, while a fault drops all log entries between the two.
    pub are_entries_dropped: bool,
    /// Whether the store's own peer is in Raft's leader role, whatever the other peers have done.
    pub thinks_it_leads: bool,
}

impl Cell {
    /// Whether the peer's leadership is only its own belief: it is cut off, or another peer leads.
    /// A hibernated leader does not check its quorum, so it can keep that belief for a long time.
    pub fn only_thinks_it_leads(&self) -> bool {
        let is_regions_leader = matches!(self.role, CellRole::Leader | CellRole::ForceLeader);
        self.thinks_it_leads && (!is_regions_leader || self.participation == Participation::CutOff)
    }

    /// Whether PD's cache has another member here than the Region, or the same in another role.
    pub fn is_stale_in_pd(&self) -> bool {
        self.member.map(|peer| (peer.id, peer.role)) != self.in_pd.map(|pd| (pd.id, pd.role))
    }

    /// Whether the member is still listed although its store has destroyed it.
    pub fn is_destroyed(&self) -> bool {
        self.member.is_some_and(|peer| self.disk == PeerOnDisk::Tombstone(peer.id))
    }
}

/// A member as PD's Region cache has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerInPd {
    pub id: PeerId,
    pub role: PeerRole,
    /// Whether the leader has not heard from it for ten minutes.
    pub down: bool,
    /// Whether its log is behind the leader's first entry.
    pub pending: bool,
}

/// The state of a Region's peer on a store's disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PeerOnDisk {
    #[default]
    Nothing,
    /// A peer with data.
    Peer(PeerId),
    /// A peer that has received nothing yet.
    Uninitialised(PeerId),
    Tombstone(PeerId),
    /// A peer on a stopped store. Its ID is not read.
    Unread,
}

/// The role that a store has in a Region.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum CellRole {
    /// The store has neither a peer nor a tombstone.
    #[default]
    Empty,
    Leader,
    /// A leader without a quorum, forced by unsafe recovery.
    ForceLeader,
    Voter,
    Learner,
    /// A voter of the incoming half of a joint configuration.
    Incoming,
    /// A voter of the outgoing half, which becomes a learner.
    Demoting,
    /// A peer that is not a member.
    Stray,
    /// Only the id of a destroyed peer is left.
    Tombstone,
}

/// The health of a member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum PeerCondition {
    #[default]
    Well,
    /// It can only catch up through a snapshot.
    Pending,
    /// Its leader has not heard from it for ten minutes.
    Down,
    /// It has received nothing yet.
    Uninitialised,
    OnStoppedStore,
    OnTombstone,
    /// PD no longer knows its store.
    OnErasedStore,
    /// Its store has no such peer.
    Missing,
}

impl PeerCondition {
    /// Whether a member in this condition is dead, as `Cluster::dead_reason` defines it.
    pub fn is_dead(self) -> bool {
        match self {
            PeerCondition::Well
            | PeerCondition::Pending
            | PeerCondition::Down
            | PeerCondition::Uninitialised => false,
            PeerCondition::OnStoppedStore
            | PeerCondition::OnTombstone
            | PeerCondition::OnErasedStore
            | PeerCondition::Missing => true,
        }
    }
}

/// The failed lookups by the store `from` of the address of the store `to`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedLookups {
    pub from: StoreId,
    pub to: StoreId,
    pub count: u64,
    /// How many log lines the failures have caused.
    pub logged: u64,
    /// How many of those are errors, and how many warnings.
    pub errors: u64,
    pub warnings: u64,
    pub state: LookupState,
}

/// Whether a store still retries a failed lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LookupState {
    /// It retries every 5 s.
    Retrying,
    /// It has given up until it restarts.
    Blacklisted,
    /// The retries have ended for another reason: the store restarted, or it got the address.
    Ended,
}

/// The state of PD.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PdView {
    pub is_serving: bool,
    /// Whether TiDB gets timestamps, without which no client reads or writes.
    pub gives_timestamps: bool,
    /// Whether enough of its members run to elect a leader.
    pub has_majority: bool,
    /// Whether it has lost its disks, and `pd-recover` has not run since.
    pub has_empty_disks: bool,
    /// The PD servers, by ascending ID.
    pub members: Rc<[PdMember]>,
    /// The nodes of PD in TiUP's topology, which may also have former members.
    pub tiup_nodes: Vec<PdMemberId>,
    /// The names that new members would get, in their order.
    pub unused_names: Vec<PdMemberId>,
    pub recovery: RecoveryView,
    pub operators: Rc<[OperatorView]>,
    /// Regions that violate their placement rules, and for which PD can create no operator.
    pub blocked_repairs: Rc<[BlockedRepair]>,
    /// The Regions from PD's storage for which it has rejected the reports of another Region.
    pub regions_in_the_way: Rc<[Arc<Region>]>,
    /// The setting that keeps PD from repairing Regions, if there is one.
    pub repairs_off: Option<RepairsOff>,
    /// Whether no placement rule for voters has location labels or label constraints.
    pub ignores_zones: bool,
    /// The placement rules in force for replicas on TiKV.
    pub tikv_rules: Rc<[Arc<Rule>]>,
    /// The most replicas on TiKV that those rules together ask of one Region.
    pub most_tikv_replicas: u64,
}

impl PdView {
    pub fn running_members(&self) -> impl Iterator<Item = &PdMember> {
        self.members.iter().filter(|member| member.role != MemberRole::Stopped)
    }

    /// Whether PD runs an operator other than the routine balancing of leaders.
    pub fn is_changing_regions(&self) -> bool {
        self.operators.iter().any(|operator| operator.name != OperatorName::BalanceLeader)
    }

    pub fn are_all_members_running(&self) -> bool {
        self.running_members().count() == self.members.len()
    }

    /// Whether PD has started with empty disks, and so has a leader that gives no timestamps.
    pub fn has_wrong_cluster_id(&self) -> bool {
        !self.gives_timestamps
            && self.members.iter().any(|member| member.role == MemberRole::Leader)
    }

    /// Whether a member is down, or clients lack timestamps.
    pub fn is_troubled(&self) -> bool {
        !self.are_all_members_running() || !self.gives_timestamps
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PdMember {
    pub id: PdMemberId,
    pub role: MemberRole,
    /// Whether it is stopped, and still has its machine and its data.
    pub can_start: bool,
    /// The zone that it fails with; empty if it is outside every zone.
    pub zone: Rc<str>,
    /// All groups that it fails with, the widest first.
    pub groups: Vec<Group>,
    /// The name that the user has given it or its host, or else `pd-N`.
    pub name: String,
}

impl PdMember {
    /// Whether it is stopped, and can never start again.
    pub fn is_lost(&self) -> bool {
        self.role == MemberRole::Stopped && !self.can_start
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberRole {
    /// It serves PD's requests.
    Leader,
    /// It runs, and another one leads.
    Follower,
    /// It runs, and none leads.
    Leaderless,
    /// Its process does not run.
    Stopped,
}

/// Unsafe recovery, as PD sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryView {
    /// Whether this release has `unsafe remove-failed-stores`.
    pub is_offered: bool,
    /// Whether it has `--auto-detect`, which finds the stores of which PD has no record.
    pub can_auto_detect: bool,
    /// Whether the latest recovery's command has named the failed stores, unlike `--auto-detect`.
    pub has_named_stores: bool,
    pub stage: RecoveryStage,
    /// Whether it has missed its deadline.
    pub has_timed_out: bool,
    /// When the stage began.
    pub since: Millis,
    /// All stages of this recovery, in order.
    pub stages: Rc<[RecoveryStage]>,
    /// The stores that must report in this stage, and how far each is.
    pub stores: Rc<[StoreProgress]>,
}

/// One store in one stage of unsafe recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoreProgress {
    pub store: StoreId,
    pub progress: PlanProgress,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperatorView {
    pub region: RegionId,
    pub name: OperatorName,
    /// The store on which it adds a replica, or else the one from which it removes one. If it only
    /// transfers the leadership, the store that is to lead.
    pub store: Option<StoreId>,
    /// The store from which it removes a replica.
    pub source: Option<StoreId>,
    pub adds_replica: bool,
    /// Its steps in PD's words.
    pub steps: Rc<[String]>,
    pub since: Millis,
}

/// A Region that needs a repair, for which PD can create no operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockedRepair {
    pub region: RegionId,
    pub peer: Peer,
    pub reason: BlockedReason,
    /// Whether a store without a peer of the Region has started since PD found this. PD keeps the
    /// finding while the Region waits for that store's limit.
    pub has_new_store: bool,
}

/// The address cache and the connections of one running store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolverView {
    pub store: StoreId,
    /// One entry for each store that it has cached, connected to or blacklisted.
    pub targets: Rc<[ResolverTarget]>,
}

/// One store's cached address of another store, and its connection to that store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolverTarget {
    pub target: StoreId,
    /// The cached address and when it was learnt.
    pub cached_address: Option<(String, Millis)>,
    pub connection: ConnectionState,
}

/// A connection from one store to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectionState {
    /// None was needed yet.
    Idle,
    /// It is asking PD for the address.
    Resolving,
    /// Waiting to try again.
    BackingOff {
        until: Millis,
        /// Failed resolves in a row.
        failures: u64,
        /// Why the last one failed; `None` if it was not the resolve that failed.
        error: Option<GetStoreError>,
    },
    Connecting,
    /// Messages flow.
    Established,
    /// The store does not connect again until it restarts.
    Blacklisted,
}

/// A table, with its row of `information_schema.tiflash_replica`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableView {
    pub id: TableId,
    /// `db.name`.
    pub name: Rc<str>,
    pub replica_count: u64,
    /// Its last few replica counts, oldest first. The present one is the last.
    pub replica_counts: Vec<u64>,
    /// The replica count of a change that is held back.
    pub held_replica_count: Option<u64>,
    /// Whether it has had a TiFlash replica at any time of the run.
    pub has_had_tiflash: bool,
    /// Whether clients are writing to it.
    pub is_written: bool,
    pub available: bool,
    /// PROGRESS in 1/10000.
    pub progress_bp: u64,
    /// The number of Regions that lack a TiFlash replica.
    pub regions_without_replica: usize,
}

/// A table's name without its database, as the picture shows it.
pub fn short_table_name(table: &str) -> &str {
    table.split_once('.').map_or(table, |(_, name)| name)
}

impl TableView {
    /// Its name without the database.
    pub fn short_name(&self) -> &str {
        short_table_name(&self.name)
    }

    /// The number of TiFlash replicas that was last requested, even if that change is held back.
    pub fn wanted_replica_count(&self) -> u64 {
        self.held_replica_count.unwrap_or(self.replica_count)
    }

    /// Whether the table should have a TiFlash replica, now or after a held change.
    pub fn wants_tiflash(&self) -> bool {
        self.replica_count > 0 || self.held_replica_count.is_some()
    }

    /// Whether queries can use the TiFlash replica: AVAILABLE 1 and PROGRESS 1.
    pub fn is_tiflash_ready(&self) -> bool {
        self.available && self.progress_bp >= 10_000 && self.held_replica_count.is_none()
    }
}

impl ReplicaMatrix {
    /// Beyond these numbers, a column for each store or a row for each Region cannot be read.
    pub const MAX_STORES_WITHOUT_MAP: usize = 10;
    pub const MAX_REGIONS_WITHOUT_MAP: usize = 200;

    /// Whether the whole cluster is drawn as a map.
    pub fn is_large(&self) -> bool {
        self.stores.len() > ReplicaMatrix::MAX_STORES_WITHOUT_MAP
            || self.rows.len() > ReplicaMatrix::MAX_REGIONS_WITHOUT_MAP
    }

    pub fn store(&self, id: StoreId) -> Option<&StoreView> {
        self.stores.iter().find(|store| store.id == id)
    }

    pub fn is_disk_full(&self, id: StoreId) -> bool {
        self.store(id).is_some_and(|store| store.disk_space == SpaceState::Full)
    }

    /// The cells of a Region's members, each with its store.
    pub fn members<'a>(
        &'a self,
        row: &'a RegionRow,
    ) -> impl Iterator<Item = (&'a Cell, &'a StoreView)> {
        let cells =
            row.occupied_cells.iter().map(|&index| (&row.cells[index], &self.stores[index]));
        cells.filter(|(cell, _)| cell.member.is_some())
    }

    pub fn row(&self, region: RegionId) -> Option<&Rc<RegionRow>> {
        self.rows.iter().find(|row| row.region == region)
    }

    pub fn has_member(&self, region: RegionId, id: StoreId) -> bool {
        self.row(region).is_some_and(|row| self.members(row).any(|(_, store)| store.id == id))
    }

    /// The failed lookups that are still a fault: those that are being retried, and those that
    /// blacklisted a running member of the cluster.
    pub fn failing_lookups(&self) -> impl Iterator<Item = &FailedLookups> {
        self.failed_lookups.iter().filter(|lookup| match lookup.state {
            LookupState::Retrying => true,
            // A restarted PD calls every store Disconnected for a moment, which ends no blacklist.
            LookupState::Blacklisted => {
                self.store(lookup.to).is_some_and(|store| !store.is_stopped() && !store.is_gone())
            }
            LookupState::Ended => false,
        })
    }

    /// The lookups after which a store has blacklisted a running member of the cluster.
    pub fn harmful_blacklistings(&self) -> impl Iterator<Item = &FailedLookups> {
        self.failing_lookups().filter(|lookup| lookup.state == LookupState::Blacklisted)
    }

    /// The lookups that fail because of what PD answers. Any other one only cannot reach PD. That
    /// follows from a fault which the picture shows already, and ends with it.
    pub fn refused_lookups(&self) -> impl Iterator<Item = &FailedLookups> {
        self.failing_lookups().filter(|lookup| {
            lookup.state == LookupState::Blacklisted
                || (self.store(lookup.to).is_none_or(StoreView::is_gone)
                    && !self.is_cut_from_pd(lookup.from))
        })
    }

    /// The failing lookup that the picture and the narrator show: that of the lowest store ID, for
    /// the highest target ID.
    pub fn main_failing_lookup(&self) -> Option<&FailedLookups> {
        self.failing_lookups().max_by_key(|lookup| (std::cmp::Reverse(lookup.from), lookup.to))
    }

    /// The zones from left to right, each with its number of stores.
    pub fn zones(&self) -> Vec<(&str, usize)> {
        let mut zones: Vec<(&str, usize)> = Vec::new();
        for store in self.stores.iter() {
            match zones.last_mut() {
                Some((name, count)) if *name == store.zone => *count += 1,
                Some(_) | None => zones.push((&store.zone, 1)),
            }
        }
        zones
    }
}

/// The Regions of cluster `a` that look different in cluster `b`, or do not exist there.
pub fn differing_rows(a: &ReplicaMatrix, b: &ReplicaMatrix) -> SortedSet<RegionId> {
    let others: BTreeMap<_, _> = b.rows.iter().map(|row| (row.region, row)).collect();
    let is_same = |row: &Rc<RegionRow>| {
        others.get(&row.region).is_some_and(|other| rows_look_alike(row, other))
    };
    a.rows.iter().filter(|row| !is_same(row)).map(|row| row.region).collect()
}

/// Whether two rows have members in the same roles on the same stores, of which the same are dead,
/// and agree on lacking a TiFlash replica. Their leaders may differ.
fn rows_look_alike(a: &Rc<RegionRow>, b: &Rc<RegionRow>) -> bool {
    if Rc::ptr_eq(a, b) {
        return true;
    }
    let appearance = |cell: &Cell| (cell.member.map(|peer| peer.role), cell.condition.is_dead());
    // A cell that is empty in both rows cannot differ, so only the occupied ones are compared.
    let mut occupied = a.occupied_cells.iter().chain(&*b.occupied_cells);
    a.lacks_tiflash_replica == b.lacks_tiflash_replica
        && a.cells.len() == b.cells.len()
        && occupied.all(|index| appearance(&a.cells[*index]) == appearance(&b.cells[*index]))
}
