//! What one world looks like at one moment: plain data that the page draws and the recorder keeps.
//!
//! Parts that rarely change sit behind `Rc`, and a new view takes them over from the one before
//! where nothing changed: so ten recorded minutes fit into memory, and to compare two views is
//! mostly to compare pointers. Moments are kept as such (`resolved_at`), never as ages: an age
//! would make every part differ from moment to moment.

use sim::sorted::{SortedMap, SortedSet};
use std::collections::BTreeMap;
use std::rc::Rc;

use sim::event::{BlockedReason, OperatorName, RecoveryStage};
use sim::health::Code;
pub use sim::health::Space;
use sim::message::GetStoreError;
pub use sim::pd::unsafe_recovery::StoreProgress as PlanProgress;
use sim::region::{Peer, PeerRole, RegionEpoch};
use sim::store::{Engine, StoreStatus};
use sim::{Millis, PdMemberId, PeerId, RegionId, StoreId, TableId};

use crate::state::affected::AffectedTable;
use crate::state::findings::Findings;
use crate::state::requests::RequestCounts;

use crate::state::links::FaultyLink;
use crate::state::marks::{States, StoreMark};

/// One world at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterView {
    pub at: Millis,
    /// The digest of all that has happened.
    pub fingerprint: u64,
    /// How many events had happened; the log and the sentences are theirs.
    pub events: usize,
    pub log_lines: u64,
    /// The tables that have lost something, or wait for TiFlash.
    pub affected: Rc<[AffectedTable]>,
    /// What the rules of the diagnosis find.
    pub findings: Rc<Findings>,
    /// How the world is doing, in numbers.
    pub headline: Headline,
    /// The outcomes of clients' requests so far.
    pub requests: RequestCounts,
    /// Stores as lanes, regions as rows.
    pub matrix: Rc<Matrix>,
    /// PD's recovery, operators and unsolved repairs.
    pub pd: Rc<PdPanel>,
    /// What each running store knows of the addresses of others, by ascending store id.
    pub resolvers: Rc<[Rc<ResolverPanel>]>,
    /// `information_schema.tiflash_replica`, and the tables without a replica.
    pub tables: Rc<[TableRow]>,
    /// Invariants that do not hold: defects of this program.
    pub broken: Rc<[String]>,
}

/// What users would feel, counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Headline {
    /// Tables with a TiFlash replica that is not available: AVAILABLE 0 or PROGRESS below 1.
    pub tables_unavailable: usize,
    /// Tables with a TiFlash replica.
    pub tables: usize,
    /// Resolve attempts that gave no address, since the beginning.
    pub failed_resolves: u64,
    /// Resolve loops that still run although no region of the asker has a member there.
    pub orphaned_resolve_loops: usize,
    /// Members that will never answer.
    pub dead_peers: usize,
    /// Regions that no peer leads.
    pub leaderless: usize,
    /// Tries of writes that came to nothing, since the beginning.
    pub refused: u64,
    pub lost: u64,
}

/// Stores as lanes grouped by zone, regions as rows, peers where they cross.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Matrix {
    /// The lanes from left to right.
    pub lanes: Rc<[Lane]>,
    /// The rows from top to bottom: by table, then by key.
    pub rows: Rc<[Rc<RegionRow>]>,
    /// Who fails to look up an address, and how often.
    pub arcs: Rc<[FailedResolves]>,
    /// The links that are cut, slow or lossy.
    pub links: Rc<[FaultyLink]>,
    /// How full each lane's disk is. It is kept apart from the lanes, since every row is made
    /// again when those change.
    pub disk_percent: Rc<[u64]>,
    /// The Regions that accept no writes, each with the finding that says why.
    pub outages: Rc<SortedMap<RegionId, Code>>,
    /// The number of TiKV replicas that each Region should have.
    pub max_replicas: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub store: StoreId,
    pub engine: Engine,
    /// Its label `zone`, as PD has it; empty without one.
    pub zone: String,
    pub address: String,
    pub process: Process,
    pub has_lost_disk: bool,
    pub space: Space,
    /// Whether `fill disk` has put other files there.
    pub has_other_files: bool,
    /// What PD calls it.
    pub standing: Standing,
    /// What people did to its machine and links.
    pub marks: Rc<[StoreMark]>,
}

impl ClusterView {
    /// Whether unsafe recovery is under way.
    pub fn is_recovering(&self) -> bool {
        use RecoveryStage::{Failed, Finished, Idle};
        !matches!(self.pd.recovery.stage, Idle | Finished | Failed)
    }
}

impl Lane {
    /// Whether PD has given the store up, or has no record of it.
    pub fn is_gone(&self) -> bool {
        matches!(self.standing, Standing::Unknown | Standing::Known(StoreStatus::Tombstone))
    }

    pub fn is_stopped(&self) -> bool {
        self.process == Process::Stopped
    }

    /// Whether it runs, and PD sees it as Up.
    pub fn is_up(&self) -> bool {
        !self.is_stopped() && self.standing == Standing::Known(StoreStatus::Up)
    }

    /// Whether the store is stopped, and PD accepts it again: a Tombstone cannot rejoin.
    pub fn can_return(&self) -> bool {
        self.is_stopped() && self.standing != Standing::Known(StoreStatus::Tombstone)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Process {
    Running,
    Stopped,
}

/// A store in PD's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    /// PD has a record and calls it so.
    Known(StoreStatus),
    /// PD has no record: erased, or never registered.
    Unknown,
}

impl Standing {
    /// PD's `state_name`; a dash where there is no record.
    pub fn name(self) -> &'static str {
        match self {
            Standing::Known(status) => status.name(),
            Standing::Unknown => "–",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionRow {
    pub region: RegionId,
    /// The table its first key belongs to.
    pub table: Option<Rc<str>>,
    /// That table.
    pub table_id: Option<TableId>,
    /// The table's position among all tables, for its colour.
    pub hue: usize,
    /// Which of the table's regions it is, from 0.
    pub part: usize,
    /// Whether it has only indexes of the table. These have no TiFlash replica: TiDB's placement
    /// rule for one begins at the table's first row.
    pub is_index: bool,
    /// The epoch of the newest configuration.
    pub epoch: RegionEpoch,
    /// The term of the leader, if there is one.
    pub term: Option<u64>,
    /// The store of the leader.
    pub leader: Option<StoreId>,
    /// The store of the leader as PD knows it.
    pub pd_leader: Option<StoreId>,
    /// One cell a lane.
    pub cells: Rc<[Cell]>,
    /// The places of the cells that are not empty: a few, however many stores there are.
    pub occupied: Rc<[usize]>,
    /// Whether TiDB misses a TiFlash replica of it.
    pub short: bool,
    /// How many members will never answer.
    pub dead: usize,
    pub merging_into: Option<RegionId>,
    /// All that may be said of it.
    pub states: States,
}

/// Where a region and a store cross: what each party believes is there, and how to draw it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// The member, as the leader's (else the most advanced peer's) configuration has it.
    pub member: Option<Peer>,
    /// The member, as PD's region cache has it.
    pub pd: Option<PdBelief>,
    /// What the store's disk holds.
    pub disk: Disk,
    pub shape: Shape,
    pub condition: Condition,
}

impl Cell {
    /// Whether PD's cache has another member here than the Region, or the same in another role.
    pub fn is_misbelieved(&self) -> bool {
        self.member.map(|peer| (peer.id, peer.role)) != self.pd.map(|pd| (pd.id, pd.role))
    }

    /// Whether the member is still listed although its store has destroyed it.
    pub fn is_destroyed(&self) -> bool {
        self.member.is_some_and(|peer| self.disk == Disk::Tombstone(peer.id))
    }

    /// Whether the member's process runs and has the peer, whatever PD knows of its store.
    pub fn runs_on(&self, lane: &Lane) -> bool {
        !lane.is_stopped() && self.condition != Condition::Missing && !self.is_destroyed()
    }
}

/// What PD's region cache says of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PdBelief {
    pub id: PeerId,
    pub role: PeerRole,
    /// Whether the leader has not heard of it for ten minutes.
    pub down: bool,
    /// Whether its log is behind the leader's first entry.
    pub pending: bool,
}

/// What a store's disk holds of a region.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Disk {
    #[default]
    Nothing,
    /// A peer with data.
    Peer(PeerId),
    /// A peer that has received nothing yet.
    Uninitialised(PeerId),
    Tombstone(PeerId),
    /// A peer, on a stopped store; its id is not to be read.
    Unread,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shape {
    /// No peer and no memory of one.
    #[default]
    Empty,
    Leader,
    /// A leader without a quorum, by order of unsafe recovery.
    ForceLeader,
    Voter,
    Learner,
    /// A voter of the incoming half of a joint configuration.
    Incoming,
    /// A voter of the outgoing half, to be a learner.
    Demoting,
    /// A peer that is no member.
    Stray,
    /// Only the id of a destroyed peer is left.
    Tombstone,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Condition {
    /// As it should be.
    #[default]
    Well,
    /// Only a snapshot can help it.
    Pending,
    /// Its leader has not heard of it for ten minutes.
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

impl Condition {
    /// Whether a member in this condition will never answer.
    pub fn is_dead(self) -> bool {
        match self {
            Condition::Well | Condition::Pending | Condition::Down | Condition::Uninitialised => {
                false
            }
            Condition::OnStoppedStore
            | Condition::OnTombstone
            | Condition::OnErasedStore
            | Condition::Missing => true,
        }
    }
}

/// One store's vain questions for another's address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedResolves {
    pub from: StoreId,
    pub to: StoreId,
    pub count: u64,
    /// How many log lines the failures have caused.
    pub logged: u64,
    /// How many of those are errors, and how many warnings.
    pub errors: u64,
    pub warnings: u64,
    pub state: AskState,
}

/// Whether a store still asks for an address it did not get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AskState {
    /// It asks again every 5 s.
    Asking,
    /// It has given up until restart.
    Blacklisted,
    /// It has stopped asking for another reason: the store restarted, or an address came.
    Over,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PdPanel {
    pub is_serving: bool,
    /// Whether TiDB gets timestamps, without which no client reads or writes.
    pub gives_timestamps: bool,
    /// Its own members, by ascending ID.
    pub members: Rc<[PdMember]>,
    pub recovery: Recovery,
    pub operators: Rc<[OperatorView]>,
    /// Regions that do not fit their rules, and for which PD finds nothing it may do.
    pub blocked: Rc<[BlockedRepair]>,
}

impl PdPanel {
    pub fn running(&self) -> impl Iterator<Item = &PdMember> {
        self.members.iter().filter(|member| member.role != MemberRole::Stopped)
    }

    pub fn is_complete(&self) -> bool {
        self.running().count() == self.members.len()
    }

    /// Whether a member is down, or clients lack timestamps.
    pub fn is_troubled(&self) -> bool {
        !self.is_complete() || !self.gives_timestamps
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PdMember {
    pub id: PdMemberId,
    pub role: MemberRole,
    /// The zone that it fails with; empty if it is outside every zone.
    pub zone: Rc<str>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberRole {
    /// It answers for PD.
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
pub struct Recovery {
    pub stage: RecoveryStage,
    /// When it was entered.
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
    /// PD's description.
    pub name: OperatorName,
    /// Its steps in PD's words.
    pub steps: Rc<[String]>,
    pub since: Millis,
}

/// A repair that PD does not find.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockedRepair {
    pub region: RegionId,
    pub peer: Peer,
    pub why: BlockedReason,
    /// Whether a store without a peer of the Region has started since PD found this. PD keeps the
    /// finding while the Region waits for that store's limit.
    pub has_new_store: bool,
}

/// What one running store knows of the addresses of others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolverPanel {
    pub store: StoreId,
    /// One line a store it has dealt with.
    pub lines: Rc<[ResolverLine]>,
}

/// What one store knows of another's address, and how its connection is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolverLine {
    pub target: StoreId,
    /// The cached address and when it was learnt.
    pub entry: Option<(String, Millis)>,
    pub link: Link,
}

/// A connection from one store to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// None was needed yet.
    Idle,
    /// Asking for the address.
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
    /// Never to be dialled again until restart.
    Blacklisted,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableRow {
    pub id: TableId,
    /// `db.name`.
    pub name: Rc<str>,
    pub replica_count: u64,
    /// The count that a change which is held back asks for.
    pub held: Option<u64>,
    pub available: bool,
    /// PROGRESS in 1/10000.
    pub progress_bp: u64,
    /// Regions short of a replica.
    pub missing: usize,
}

impl TableRow {
    /// Whether anybody wants a TiFlash replica, now or once a change is no longer held back.
    pub fn is_wanted(&self) -> bool {
        0 < self.replica_count || self.held.is_some()
    }

    /// Whether a query can count on the replica: AVAILABLE 1 and PROGRESS 1.
    pub fn is_ready(&self) -> bool {
        self.available && self.progress_bp >= 10_000 && self.held.is_none()
    }
}

impl Matrix {
    pub fn lane(&self, store: StoreId) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.store == store)
    }

    pub fn members<'a>(&'a self, row: &'a RegionRow) -> impl Iterator<Item = (&'a Cell, &'a Lane)> {
        let places = row.occupied.iter().map(|at| (&row.cells[*at], &self.lanes[*at]));
        places.filter(|(cell, _)| cell.member.is_some())
    }

    pub fn row(&self, region: RegionId) -> Option<&Rc<RegionRow>> {
        self.rows.iter().find(|row| row.region == region)
    }

    pub fn has_member(&self, region: RegionId, store: StoreId) -> bool {
        self.row(region).is_some_and(|row| self.members(row).any(|(_, lane)| lane.store == store))
    }

    /// The lookups that are a fault: those that repeat, and those given up for a store that is Up.
    pub fn failing_lookups(&self) -> impl Iterator<Item = &FailedResolves> {
        self.arcs.iter().filter(|arc| match arc.state {
            AskState::Asking => true,
            AskState::Blacklisted => self.lane(arc.to).is_some_and(Lane::is_up),
            AskState::Over => false,
        })
    }

    /// The failing lookup that picture and narrator speak of: the first store's last one.
    pub fn failing_lookup(&self) -> Option<&FailedResolves> {
        self.failing_lookups().max_by_key(|arc| (std::cmp::Reverse(arc.from), arc.to))
    }

    /// The zones from left to right, each with its number of lanes.
    pub fn zones(&self) -> Vec<(&str, usize)> {
        let mut zones: Vec<(&str, usize)> = Vec::new();
        for lane in self.lanes.iter() {
            match zones.last_mut() {
                Some((name, lanes)) if *name == lane.zone => *lanes += 1,
                Some(_) | None => zones.push((&lane.zone, 1)),
            }
        }
        zones
    }
}

/// The rows of two worlds in which something to be seen differs.
pub fn differing_rows(a: &Matrix, b: &Matrix) -> SortedSet<RegionId> {
    let others = BTreeMap::from_iter(b.rows.iter().map(|row| (row.region, row)));
    let is_same =
        |row: &Rc<RegionRow>| others.get(&row.region).is_some_and(|other| look_alike(row, other));
    a.rows.iter().filter(|row| !is_same(row)).map(|row| row.region).collect()
}

/// Whether two rows have the same members in the same condition; who leads may differ.
fn look_alike(a: &Rc<RegionRow>, b: &Rc<RegionRow>) -> bool {
    if Rc::ptr_eq(a, b) {
        return true;
    }
    let looks = |cell: &Cell| (cell.member.map(|peer| peer.role), cell.condition.is_dead());
    a.short == b.short
        && a.cells.len() == b.cells.len()
        && a.occupied
            .iter()
            .chain(&*b.occupied)
            .all(|at| looks(&a.cells[*at]) == looks(&b.cells[*at]))
}
