//! One Region from close by: PD's list of its members, and the Raft state of its replicas.

use sim::raftstore::{PeerFsm, RaftRole, Store};
use sim::region::PeerRole;
use sim::sorted::{Order, SortedSet};
use sim::store::Engine;
use sim::{Cluster, RegionId, StoreId};

use super::rows::Source;
use super::{Block, Mark, Row};
use crate::ClusterView;
use crate::state::cluster_view::{Cell, Condition, Lane, RegionRow, Standing};

/// The Region of a close view.
#[derive(Clone, Debug, PartialEq)]
pub struct Opened {
    pub row: Row,
    /// The status of its table, without rows.
    pub table: Block,
    /// PD's list of its members, from left to right.
    pub list: Vec<Listed>,
    /// Whether a running voter reaches a majority, and so could lead.
    pub can_elect: bool,
    /// The store of a working replica in whose place another side still lists a destroyed one.
    pub replaced: Option<StoreId>,
    /// Whether queries can read it from TiFlash; `None` if no TiFlash replica is wanted.
    pub serves_analytics: Option<bool>,
    /// The acknowledged writes that it has lost.
    pub lost_writes: u64,
}

/// An entry of PD's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed {
    /// The card below it.
    pub column: usize,
    pub store: StoreId,
    pub engine: Engine,
    /// How the entry relates to the replica.
    pub listing: Listing,
    /// The entry for its store in PD's other list.
    pub standing: Standing,
}

/// How an entry of PD's list relates to what the store has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    /// The replica exists, even if its store is stopped.
    Right,
    /// The entry points at an empty place: the replica is destroyed, or its store is gone.
    Stale,
    /// The replica is a member, but PD does not know that.
    Unlisted,
    /// PD has removed the entry here, while it is stale on another side.
    StruckOut,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaLog {
    pub store: StoreId,
    pub term: u64,
    pub last: u64,
    /// The last index whose block has arrived in the picture; at most `last`.
    pub landed: u64,
    /// The index up to which it knows entries to be committed.
    pub committed: u64,
    /// How many entries at the end of the log are clients' writes, counted up to a dozen.
    pub writes: u64,
    pub is_candidate: bool,
    /// Whether it hibernates, which stops its timers.
    pub is_asleep: bool,
    /// The ticks of its election timer, and its timeout. Leaders and learners start no election.
    pub timer: Option<(usize, usize)>,
}

impl Opened {
    /// The Region on one of `sides`; `None` if that side lacks it.
    pub(super) fn of(
        source: &Source<'_>,
        region: RegionId,
        sides: &[&ClusterView],
    ) -> Option<Opened> {
        let matrix = &source.view.matrix;
        let row = matrix.row(region)?;
        let stale_elsewhere = |store: StoreId| {
            sides.iter().find_map(|view| {
                let mut cells = view.matrix.row(region)?.cells.iter().zip(view.matrix.lanes.iter());
                let is_stale = |cell, it: &Lane| {
                    it.store == store && listing(cell, it) == Some(Listing::Stale)
                };
                cells.find(|(cell, it)| is_stale(cell, it)).map(|(cell, _)| cell)
            })
        };
        let (mut list, mut replaced) = (Vec::new(), None);
        for (at, (cell, lane)) in row.cells.iter().zip(matrix.lanes.iter()).enumerate() {
            let own = listing(cell, lane);
            let is_cured = own != Some(Listing::Stale) && stale_elsewhere(lane.store).is_some();
            let is_new_peer =
                stale_elsewhere(lane.store).is_some_and(|old| old.member != cell.member);
            let (column, store, engine) = (source.columns.of_lane[at], lane.store, lane.engine);
            let entry =
                |listing| Listed { column, store, engine, listing, standing: lane.standing };
            if is_cured && is_new_peer && own == Some(Listing::Right) && !lane.is_stopped() {
                replaced = Some(lane.store);
                // The old entry stands beside the new one, or the fix would leave no trace.
                list.push(entry(Listing::StruckOut));
            }
            if let Some(listing) = own.or(is_cured.then_some(Listing::StruckOut)) {
                list.push(entry(listing));
            }
        }
        list.order_by_key(|listed| listed.column);
        Some(Opened {
            row: source.row(&[row]),
            table: source.status(&SortedSet::from_iter([row.table_id])),
            list,
            can_elect: matrix.can_elect(row),
            replaced,
            serves_analytics: serves_analytics(row, source.view),
            lost_writes: source.detail.lost_writes,
        })
    }
}

/// TiDB reads from TiFlash only while the table is AVAILABLE, and a learner has to ask the leader
/// for its read index.
fn serves_analytics(row: &RegionRow, view: &ClusterView) -> Option<bool> {
    let table = view.tables.iter().find(|table| Some(table.id) == row.table_id)?;
    if !table.is_wanted() || row.is_index {
        return None;
    }
    let marks = || Mark::all(row, &view.matrix);
    let has_learner = marks()
        .any(|(at, mark)| mark == Mark::Learner && view.matrix.lanes[at].engine == Engine::TiFlash);
    let has_leader = marks().any(|(_, mark)| mark == Mark::Leader);
    Some(table.available && has_learner && has_leader && view.pd.gives_timestamps)
}

fn listing(cell: &Cell, lane: &Lane) -> Option<Listing> {
    let is_lost = cell.is_destroyed()
        || cell.condition == Condition::Missing
        || lane.is_stopped() && (lane.is_gone() || lane.has_lost_disk);
    match (cell.pd, cell.member) {
        (None, None) => None,
        (None, Some(_)) => Some(Listing::Unlisted),
        (Some(_), Some(_)) if !is_lost => Some(Listing::Right),
        (Some(_), _) => Some(Listing::Stale),
    }
}

impl ReplicaLog {
    pub(super) fn all(cluster: &Cluster, region: RegionId) -> Vec<ReplicaLog> {
        cluster.stores().filter_map(|store| ReplicaLog::of(store, region)).collect()
    }

    fn of(store: &Store, region: RegionId) -> Option<ReplicaLog> {
        let (disk, peer) = (store.peer_on_disk(region)?, store.peer(region));
        let role = peer.map(PeerFsm::raft_role);
        let is_asleep = peer.is_some_and(PeerFsm::is_hibernated);
        let votes =
            disk.region.peer_on(store.id()).is_some_and(|own| own.role != PeerRole::Learner);
        let has_timer = votes && !is_asleep && role != Some(RaftRole::Leader);
        let last = peer.map_or(disk.last_index, PeerFsm::last_index);
        let tail = (0..=last).rev().take(12);
        Some(ReplicaLog {
            store: store.id(),
            term: peer.map_or(disk.term, PeerFsm::term),
            last,
            landed: last,
            committed: peer.map_or(disk.commit, PeerFsm::commit_index),
            writes: tail.take_while(|it| peer.is_some_and(|peer| peer.is_write(*it))).count()
                as u64,
            is_candidate: matches!(role, Some(RaftRole::Candidate | RaftRole::PreCandidate)),
            is_asleep,
            timer: if has_timer { peer.map(PeerFsm::election_timer) } else { None },
        })
    }
}
