//! The close-up of one Region: PD's list of its members, and the Raft state of its replicas.
//!
//! An entry of PD's list is *stale* if its replica no longer exists. When clusters are compared,
//! an entry that is stale in one panel is shown *struck out* in a panel where PD has removed it.

use sim::raftstore::{PeerFsm, RaftRole, Store};
use sim::region::PeerRole;
use sim::sorted::{Order, SortedSet};
use sim::store::Engine;
use sim::{Cluster, RegionId, StoreId};

use super::rows::Source;
use super::{Block, Mark, Row};
use crate::ClusterView;
use crate::state::cluster_view::{Cell, Condition, Lane, RegionRow, Standing};

/// The clients' writes at the end of a log are counted up to this number.
const MAX_TRAILING_WRITES: usize = 12;

/// The Region of a close-up.
#[derive(Clone, Debug, PartialEq)]
pub struct Opened {
    pub row: Row,
    /// The status of its table, without rows.
    pub table: Block,
    /// PD's list of its members, from left to right.
    pub list: Vec<Listed>,
    /// Whether a running voter reaches a majority, and so could lead.
    pub can_elect: bool,
    /// The store of a working replica, where another panel's PD still lists a destroyed one.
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
    /// The status of its store in PD.
    pub standing: Standing,
}

/// Whether an entry of PD's list matches the replica on the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    /// The replica exists, even if its store is stopped.
    Right,
    /// The replica is destroyed, or its store is gone.
    Stale,
    /// The replica is a member, but PD does not know that.
    Unlisted,
    /// PD has removed the entry here, while it is stale in another panel.
    StruckOut,
}

/// The Raft log and election state of one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaLog {
    pub store: StoreId,
    pub term: u64,
    pub last: u64,
    /// The last index that is drawn, because its message's dot has arrived; at most `last_index`.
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
    /// The close-up in the panel of `source`; `None` if its cluster lacks the Region. `views` are
    /// the clusters of all panels.
    pub(super) fn of(
        source: &Source<'_>,
        region: RegionId,
        views: &[&ClusterView],
    ) -> Option<Opened> {
        let matrix = &source.view.matrix;
        let row = matrix.row(region)?;

        let mut entries = Vec::new();
        let mut replaced_on = None;
        for (index, (cell, store)) in row.cells.iter().zip(matrix.lanes.iter()).enumerate() {
            let entry = |status| Listed {
                column: source.columns.of_lane[index],
                store: store.store,
                engine: store.engine,
                listing: status,
                standing: store.standing,
            };
            let stale_in_any_panel =
                views.iter().find_map(|view| stale_cell(view, region, store.store));
            match (listing(cell, store), stale_in_any_panel) {
                (Some(Listing::Right), Some(stale))
                    if stale.member != cell.member && !store.is_stopped() =>
                {
                    // A new peer has replaced the stale one. Show both, or the fix leaves no trace.
                    replaced_on = Some(store.store);
                    entries.push(entry(Listing::StruckOut));
                    entries.push(entry(Listing::Right));
                }
                (Some(status), _) => entries.push(entry(status)),
                (None, Some(_)) => entries.push(entry(Listing::StruckOut)),
                (None, None) => {}
            }
        }
        entries.order_by_key(|entry| entry.column);

        Some(Opened {
            row: source.row(&[row]),
            table: source.status(&SortedSet::from_iter([row.table_id])),
            list: entries,
            can_elect: matrix.can_elect(row),
            replaced: replaced_on,
            serves_analytics: serves_analytics(row, source.view),
            lost_writes: source.detail.lost_writes,
        })
    }
}

/// The Region's cell on a store, if PD's entry for it is stale.
fn stale_cell(view: &ClusterView, region: RegionId, id: StoreId) -> Option<&Cell> {
    let mut cells = view.matrix.row(region)?.cells.iter().zip(view.matrix.lanes.iter());
    let (cell, _) = cells
        .find(|(cell, store)| store.store == id && listing(cell, store) == Some(Listing::Stale))?;
    Some(cell)
}

/// Whether queries can read the Region from TiFlash; `None` if it needs no TiFlash replica. TiDB
/// reads from TiFlash only while the table is AVAILABLE, and a learner has to ask the leader for
/// its read index.
fn serves_analytics(row: &RegionRow, view: &ClusterView) -> Option<bool> {
    let table = view.tables.iter().find(|table| Some(table.id) == row.table_id)?;
    if !table.is_wanted() || row.is_index {
        return None;
    }
    let replicas = || Mark::all(row, &view.matrix);
    let has_learner = replicas().any(|(index, state)| {
        state == Mark::Learner && view.matrix.lanes[index].engine == Engine::TiFlash
    });
    let has_leader = replicas().any(|(_, state)| state == Mark::Leader);
    Some(table.available && has_learner && has_leader && view.pd.gives_timestamps)
}

/// Compares PD's entry for a cell with the replica; `None` if neither PD nor the Region lists one.
fn listing(cell: &Cell, store: &Lane) -> Option<Listing> {
    let is_lost = cell.is_destroyed()
        || cell.condition == Condition::Missing
        || store.is_stopped() && (store.is_gone() || store.has_lost_disk);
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

    /// The Raft state of the Region's peer on a store. If the peer does not run, it is read from
    /// the disk.
    fn of(store: &Store, region: RegionId) -> Option<ReplicaLog> {
        let disk = store.peer_on_disk(region)?;
        let peer = store.peer(region);
        let role = peer.map(PeerFsm::raft_role);
        let is_hibernated = peer.is_some_and(PeerFsm::is_hibernated);
        let is_voter =
            disk.region.peer_on(store.id()).is_some_and(|member| member.role != PeerRole::Learner);
        let has_timer = is_voter && !is_hibernated && role != Some(RaftRole::Leader);

        let last_index = peer.map_or(disk.last_index, PeerFsm::last_index);
        let is_write = |index: &u64| peer.is_some_and(|peer| peer.is_write(*index));
        let trailing_writes =
            (0..=last_index).rev().take(MAX_TRAILING_WRITES).take_while(is_write).count();

        Some(ReplicaLog {
            store: store.id(),
            term: peer.map_or(disk.term, PeerFsm::term),
            last: last_index,
            landed: last_index,
            committed: peer.map_or(disk.commit, PeerFsm::commit_index),
            writes: trailing_writes as u64,
            is_candidate: matches!(role, Some(RaftRole::Candidate | RaftRole::PreCandidate)),
            is_asleep: is_hibernated,
            timer: if has_timer { peer.map(PeerFsm::election_timer) } else { None },
        })
    }
}
