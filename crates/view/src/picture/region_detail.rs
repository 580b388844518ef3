//! The close-up of one Region: PD's list of its members, and the Raft state of its replicas.
//!
//! An entry of PD's list is *stale* if its replica no longer exists. When clusters are compared,
//! an entry that is stale in one panel is shown *struck out* in a panel where PD has removed it.

use std::ops::RangeInclusive;

use sim::event::{DestroyReason, EventKind};
use sim::raftstore::{PeerFsm, RaftRole, Store};
use sim::region::PeerRole;
use sim::sorted::{SortedSet, StableSort};
use sim::store::Engine;
use sim::{Cluster, RegionId, StoreId};

use super::rows::RowSource;
use super::{Row, TableBlock};
use crate::ClusterView;
use crate::state::blacklists::Blacklisting;
use crate::state::cluster_view::{Cell, RegionRow, StatusInPd, StoreView};
use crate::state::missing_record::MissingRecord;
use crate::state::participation::Participation;

/// The number of entries at the end of a log whose kind is read.
const ENTRIES_READ: u64 = u32::BITS as u64;

/// The Region of a close-up.
#[derive(Clone, Debug, PartialEq)]
pub struct RegionDetail {
    pub row: Row,
    /// The status of its table, without rows.
    pub table: TableBlock,
    /// PD's list of its members, from left to right.
    pub pd_entries: Vec<PdEntry>,
    /// Why PD has no such list. The entries then only have the status of the members' stores.
    pub missing_record: Option<MissingRecord>,
    /// Whether a running voter reaches a majority, and so could lead.
    pub can_elect: bool,
    /// Whether the application can write to it.
    pub can_write: bool,
    /// Whether each write stays uncommitted for a while, because its majority is slow.
    pub commits_slowly: bool,
    /// The store of a working replica, where PD lists a destroyed one in another panel, or did so.
    pub replaced_on: Option<StoreId>,
    /// Whether queries can read it from TiFlash; `None` if no TiFlash replica is wanted.
    pub serves_analytics: Option<bool>,
    /// The index up to which its log is committed.
    pub committed_index: u64,
    /// The log of a leader that reaches a majority, but commits no writes.
    pub blocked_leader: Option<ReplicaLog>,
    /// The acknowledged writes that it has lost.
    pub lost_writes: u64,
    /// The indexes of the log entries that its latest recovery has lost.
    pub lost_entries: Option<RangeInclusive<u64>>,
    /// Whether a recovery has destroyed a member that was ahead, and nothing was written since.
    pub has_unfilled_place: bool,
    /// Whether its keys were created empty, in place of a table's data.
    pub has_lost_rows: bool,
    /// The members that still wait for a snapshot, each with the number of its canceled ones.
    pub canceled_snapshots: Vec<(StoreId, u64)>,
    pub blacklists: Vec<Blacklisting>,
    /// The learners that keep its new members off their stores.
    pub old_learners: Vec<OldLearner>,
    /// The last few TiFlash replica counts of its table, oldest first.
    pub replica_counts: Vec<u64>,
}

/// A learner that is left over from a lost Region. Its store refuses any new peer for its keys.
/// TiKV: `fsm/store.rs:maybe_create_peer`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OldLearner {
    pub store: StoreId,
    pub region: RegionId,
}

impl OldLearner {
    pub(super) fn all_in_the_way_of(row: &RegionRow, cluster: &Cluster) -> Vec<OldLearner> {
        let mut learners = Vec::new();
        for store in row.configuration.peers.iter().filter_map(|peer| cluster.store(peer.store)) {
            if store.peer(row.region).is_some_and(PeerFsm::is_initialized) {
                continue;
            }
            for peer in store.peers().filter(|peer| peer.is_initialized()) {
                let region = peer.region_id();
                if peer.region().overlaps(&row.configuration) && cluster.is_left_over(region) {
                    learners.push(OldLearner { store: store.id(), region });
                }
            }
        }
        learners
    }
}

/// An entry of PD's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PdEntry {
    /// The card below it.
    pub column: usize,
    pub store: StoreId,
    pub engine: Engine,
    /// How the entry relates to the replica.
    pub status: PdEntryStatus,
    /// The status of its store in PD.
    pub store_status: StatusInPd,
}

/// Whether an entry of PD's list matches the replica on the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdEntryStatus {
    /// The replica exists, even if its store is stopped.
    Correct,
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
    /// The index of its oldest entry. The earlier ones are deleted.
    pub first_index: u64,
    pub last_index: u64,
    /// The last index that is drawn, because its message's dot has arrived; at most `last_index`.
    pub drawn_index: u64,
    /// The index up to which it knows entries to be committed.
    pub commit_index: u64,
    /// The number of entries at the end of its log that it has appended as the leader, and has not
    /// committed. Another leader may replace them.
    pub own_uncommitted: u64,
    /// Bit `n` is set if the entry at `last_index - n` is known not to be a client's write.
    internal_entries: u32,
    pub is_candidate: bool,
    /// Whether it hibernates, and has no leader that is awake.
    pub is_hibernated: bool,
    /// The ticks of its election timer, and its timeout. Leaders and learners start no election.
    pub election_timer: Option<(usize, usize)>,
}

impl RegionDetail {
    /// The close-up in the panel of `source`; `None` if its cluster lacks the Region. `views` are
    /// the clusters of all panels.
    pub(super) fn new(
        source: &RowSource<'_>,
        region: RegionId,
        views: &[&ClusterView],
    ) -> Option<RegionDetail> {
        let matrix = &source.view.matrix;
        let row = matrix.row(region)?;

        // Build PD's list store by store. Each store's entry is compared with the other panels, so
        // that an entry which is stale there appears struck out here.
        let mut entries = Vec::new();
        let mut replaced_on = None;
        for (index, (cell, store)) in row.cells.iter().zip(matrix.stores.iter()).enumerate() {
            let entry = |status| PdEntry {
                column: source.columns.column_of_store[index],
                store: store.id,
                engine: store.engine,
                status,
                store_status: store.pd_status,
            };
            let stale_in_any_panel =
                views.iter().find_map(|view| stale_cell(view, region, store.id));
            match (pd_entry_status(cell, store), stale_in_any_panel) {
                (Some(PdEntryStatus::Correct), Some(stale))
                    if stale.member != cell.member && !store.is_stopped() =>
                {
                    // A new peer has replaced the one that is stale in another panel. Show the old
                    // entry too: otherwise nothing would show that PD has repaired the Region.
                    replaced_on = Some(store.id);
                    entries.push(entry(PdEntryStatus::StruckOut));
                    entries.push(entry(PdEntryStatus::Correct));
                }
                (Some(status), _) => entries.push(entry(status)),
                (None, Some(_)) => entries.push(entry(PdEntryStatus::StruckOut)),
                (None, None) => {}
            }
        }
        entries.stable_sort_by_key(|entry| entry.column);

        // After a repair no panel lists the destroyed replica any more, but the new one matters.
        let is_rebuilt = |store: &StoreId| {
            let is_listed =
                |entry: &PdEntry| entry.store == *store && entry.status == PdEntryStatus::Correct;
            entries.iter().any(is_listed) && matrix.store(*store).is_some_and(StoreView::is_up)
        };
        if replaced_on.is_none() && views.len() > 1 {
            replaced_on = source.detail.destroyed_on.filter(is_rebuilt);
        }

        let is_running_member = |id: StoreId| {
            matrix.has_member(region, id)
                && matrix.store(id).is_some_and(|store| !store.is_stopped())
        };
        let canceled_snapshots = source
            .view
            .canceled_snapshots
            .iter()
            .filter(|((canceled_in, to), _)| *canceled_in == region && is_running_member(*to))
            .map(|((_, to), count)| (*to, *count));

        let logs = source.detail.logs.get(&region).map_or(&[][..], Vec::as_slice);
        let table = source.view.tables.iter().find(|table| Some(table.id) == row.table_id);
        Some(RegionDetail {
            has_lost_rows: row.table.is_some() && source.view.is_emptied(row),
            canceled_snapshots: canceled_snapshots.collect(),
            blacklists: matrix.blacklistings_in(region),
            old_learners: source.detail.old_learners.clone(),
            replica_counts: table.map_or_else(Vec::new, |table| table.replica_counts.clone()),
            row: source.row(&[row]),
            table: source.table_status(&SortedSet::from_iter([row.table_id])),
            pd_entries: entries,
            missing_record: source.view.missing_record(row),
            can_elect: matrix.can_elect(row),
            can_write: source.view.do_writes_work(row),
            commits_slowly: matrix.commits_slowly(row),
            replaced_on,
            serves_analytics: source.view.can_query(row),
            committed_index: ReplicaLog::committed_index(
                logs,
                source.detail.acknowledged_index,
                row,
                source.view,
            ),
            blocked_leader: ReplicaLog::blocked_leader(logs, row, source.view),
            lost_writes: source.detail.lost_writes,
            lost_entries: source.view.lost_entries.get(&region).cloned(),
            has_unfilled_place: source.detail.has_unfilled_place,
        })
    }
}

/// The Region that a cluster's panel enlarges if the scene asks for `wanted`: that one, or the
/// empty Region that has taken over its keys. `views` are the clusters of all panels.
pub(super) fn region_in_panel(
    wanted: RegionId,
    view: &ClusterView,
    views: &[&ClusterView],
) -> RegionId {
    if view.matrix.row(wanted).is_some() {
        return wanted;
    }
    let Some(elsewhere) = views.iter().find_map(|other| other.matrix.row(wanted)) else {
        return wanted;
    };
    let first_key = &elsewhere.configuration.start;
    let successor = view
        .matrix
        .rows
        .iter()
        .find(|row| view.is_emptied(row) && row.configuration.contains(first_key));
    successor.map_or(wanted, |row| row.region)
}

/// The store on which unsafe recovery has last destroyed a replica of the Region.
pub(super) fn last_destroyed_on(cluster: &Cluster, wanted: RegionId) -> Option<StoreId> {
    cluster.events().iter().rev().find_map(|event| match event.kind {
        EventKind::PeerDestroyed { region, store, why: DestroyReason::Recovery, .. }
            if region == wanted =>
        {
            Some(store)
        }
        _ => None,
    })
}

/// See [`RegionDetail::has_unfilled_place`].
pub(super) fn has_unfilled_place(cluster: &Cluster, row: &RegionRow) -> bool {
    // Few Regions have a destroyed member, so few need the search through the events.
    if !row.cells.iter().any(Cell::is_destroyed) {
        return false;
    }

    // A later write has the term of a leader that came after the member was destroyed.
    let mut first_term = u64::MAX;
    for event in cluster.events().iter().rev() {
        match event.kind {
            EventKind::BecameLeader { region, term, .. } if region == row.region => {
                first_term = term;
            }
            EventKind::PeerDestroyed { region, why: DestroyReason::Recovery, .. }
                if region == row.region =>
            {
                let mut peers = cluster.stores().filter_map(|store| store.peer(region));
                return !peers.any(|peer| has_write_since(peer, first_term));
            }
            _ => {}
        }
    }
    false
}

/// Whether a peer's log has a client's write of this term or a later one. An entry that was
/// compacted away may have been one.
fn has_write_since(peer: &PeerFsm, first_term: u64) -> bool {
    for index in (1..=peer.last_index()).rev() {
        match peer.term_at(index) {
            Some(term) if term < first_term => return false,
            Some(_) if !peer.is_write(index) => {}
            Some(_) | None => return true,
        }
    }
    false
}

/// The Region's cell on a store, if PD's entry for it is stale.
fn stale_cell(view: &ClusterView, region: RegionId, id: StoreId) -> Option<&Cell> {
    let mut cells = view.matrix.row(region)?.cells.iter().zip(view.matrix.stores.iter());
    let (cell, _) = cells.find(|(cell, store)| {
        store.id == id && pd_entry_status(cell, store) == Some(PdEntryStatus::Stale)
    })?;
    Some(cell)
}

/// Compares PD's entry for a cell with the replica; `None` if neither PD nor the Region lists one.
fn pd_entry_status(cell: &Cell, store: &StoreView) -> Option<PdEntryStatus> {
    // A stopped store of which PD has no record could return, but PD does not expect that.
    let is_lost =
        cell.participation == Participation::Gone || (store.is_stopped() && store.is_gone());
    match (cell.in_pd, cell.member) {
        (None, None) => None,
        (None, Some(_)) => Some(PdEntryStatus::Unlisted),
        (Some(_), Some(_)) if !is_lost => Some(PdEntryStatus::Correct),
        (Some(_), _) => Some(PdEntryStatus::Stale),
    }
}

impl ReplicaLog {
    /// Whether the entry at `index` is known to be Raft's or TiKV's own, such as the empty entry of
    /// a new leader, and not a client's write.
    pub fn is_internal(&self, index: u64) -> bool {
        let Some(depth) = self.last_index.checked_sub(index) else { return false };
        depth < ENTRIES_READ && self.internal_entries >> depth & 1 == 1
    }

    /// The number of entries by which this replica lags; 0 if it has all `committed` ones.
    ///
    /// The lag is measured up to the commit index. A `blocked_leader` appends entries that it
    /// cannot commit, so the lag is then measured up to the end of its log, and keeps growing.
    pub fn entries_behind(&self, committed: u64, blocked_leader: Option<ReplicaLog>) -> u64 {
        // Another leader may replace what this replica has appended as the leader.
        let last_kept = self.last_index - self.own_uncommitted;
        if last_kept >= committed {
            return 0;
        }
        let leaders_end = blocked_leader.map_or(0, |leader| leader.last_index);
        committed.max(leaders_end) - last_kept
    }

    /// The log of a leader that reaches a majority but commits no writes, as when a needed follower
    /// has a full disk. That log grows, so the follower falls behind although nothing is committed.
    pub(crate) fn blocked_leader(
        logs: &[ReplicaLog],
        row: &RegionRow,
        view: &ClusterView,
    ) -> Option<ReplicaLog> {
        if !view.matrix.has_working_leader(row) || view.matrix.accepts_writes(row) {
            return None;
        }
        logs.iter().find(|log| Some(log.store) == row.leader).copied()
    }

    /// The highest index that is known to be committed, from the members' `logs` and from the index
    /// of the last `acknowledged` write. Entries that an unsafe recovery has given up do not count.
    pub(crate) fn committed_index(
        logs: &[ReplicaLog],
        acknowledged: Option<u64>,
        row: &RegionRow,
        view: &ClusterView,
    ) -> u64 {
        let members = || logs.iter().filter_map(|log| Some((row.replica_on(log.store)?, log)));
        let running = members().filter(|(member, _)| member.participation.is_running());
        let highest_term = running.map(|(_, log)| log.term).max().unwrap_or(0);

        // An unsafe recovery gives up the entries that only the failed replicas have committed.
        // Those replicas are still in the term from before it.
        let has_lost_entries = view.lost_entries.contains_key(&row.region);
        let valid = members().filter(|(member, log)| {
            let is_given_up = has_lost_entries && !member.is_working() && log.term < highest_term;
            !is_given_up
        });
        let in_logs = valid.map(|(_, log)| log.commit_index).max().unwrap_or(0);

        // A working leader has all committed entries. Without one, the disks that had the last
        // writes may be lost, and then only the clients know that the survivors lack them.
        if view.matrix.has_working_leader(row) {
            return in_logs;
        }
        in_logs.max(acknowledged.unwrap_or(0))
    }

    pub(crate) fn for_region(cluster: &Cluster, region: RegionId) -> Vec<ReplicaLog> {
        let from_store = |store| ReplicaLog::from_store(cluster, store, region);
        let mut logs: Vec<ReplicaLog> = cluster.stores().filter_map(from_store).collect();
        // A follower's timers also stop between two messages of a leader that is awake. That is no
        // hibernation of the Region.
        if cluster.leader_of(region).is_some_and(|leader| !leader.is_hibernated()) {
            for log in &mut logs {
                log.is_hibernated = false;
            }
        }
        logs
    }

    /// The Raft state of the Region's peer on a store. If the peer does not run, it is read from
    /// the disk.
    fn from_store(cluster: &Cluster, store: &Store, region: RegionId) -> Option<ReplicaLog> {
        let disk = store.peer_on_disk(region)?;
        let peer = store.peer(region);
        let role = peer.map(PeerFsm::raft_role);
        let is_hibernated = peer.is_some_and(PeerFsm::is_hibernated);
        let is_voter =
            disk.region.peer_on(store.id()).is_some_and(|member| member.role != PeerRole::Learner);
        // Only a voter that is awake and does not lead can start an election.
        let has_timer = is_voter && !is_hibernated && role != Some(RaftRole::Leader);

        let (last_deleted, _term) = disk.truncated;
        let last_index = peer.map_or(disk.last_index, PeerFsm::last_index);
        let commit_index = peer.map_or(disk.commit, PeerFsm::commit_index);
        Some(ReplicaLog {
            store: store.id(),
            term: peer.map_or(disk.term, PeerFsm::term),
            first_index: last_deleted + 1,
            last_index,
            drawn_index: last_index,
            commit_index,
            own_uncommitted: peer.map_or(0, |peer| count_own_uncommitted(cluster, peer)),
            internal_entries: peer.map_or(0, internal_entries),
            is_candidate: matches!(role, Some(RaftRole::Candidate | RaftRole::PreCandidate)),
            is_hibernated,
            election_timer: if has_timer { peer.map(PeerFsm::election_timer) } else { None },
        })
    }
}

/// See [`ReplicaLog::own_uncommitted`]. The entries that a new leader has inherited do not count:
/// its predecessor may have committed them without its knowledge.
fn count_own_uncommitted(cluster: &Cluster, peer: &PeerFsm) -> u64 {
    let last_index = peer.last_index();
    let mut uncommitted = peer.commit_index() + 1..=last_index;
    match uncommitted.find(|index| peer.term_at(*index) == peer.term_at(last_index)) {
        Some(first_own) if has_appended_last_entry(cluster, peer) => last_index + 1 - first_own,
        Some(_) | None => 0,
    }
}

/// Whether a peer was the leader in the term of its last log entry.
fn has_appended_last_entry(cluster: &Cluster, peer: &PeerFsm) -> bool {
    let last_term = peer.term_at(peer.last_index());
    if last_term == Some(peer.term())
        && let Some(leader) = peer.leader_id()
    {
        return leader == peer.id();
    }
    let leader = cluster.events().iter().rev().find_map(|event| match event.kind {
        EventKind::BecameLeader { region, peer: leader, term }
            if region == peer.region_id() && Some(term) == last_term =>
        {
            Some(leader.id)
        }
        _ => None,
    });
    leader == Some(peer.id())
}

/// The bits of `ReplicaLog::internal_entries` for a running peer.
fn internal_entries(peer: &PeerFsm) -> u32 {
    let mut bits = 0;
    for depth in 0..ENTRIES_READ.min(peer.last_index()) {
        let index = peer.last_index() - depth;
        // A compacted entry cannot be read. It counts as a write, unless the Region has no rows.
        let is_compacted = index < peer.first_index();
        let is_write = if is_compacted { peer.rows() > 0 } else { peer.is_write(index) };
        bits |= u32::from(!is_write) << depth;
    }
    bits
}
