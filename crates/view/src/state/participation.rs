//! Judges each replica once: whether it votes, and whether it takes part in its Region.
//!
//! The projector stores the result in the Region's row. The picture, the narrator and the
//! inspectors read it through [`RegionRow::replicas`], and ask [`RegionRow::has_majority`] instead
//! of counting votes.

use std::rc::Rc;

use sim::health::quorum;
use sim::region::PeerRole;
use sim::{RegionId, StoreId};

use crate::state::cluster_view::{
    Cell, CellRole, PeerCondition, RegionRow, ReplicaMatrix, StoreView,
};
use crate::state::obstacles::MessageObstacles;

/// Whether a member of a Region takes part in it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Participation {
    /// It runs and exchanges messages, though they may be slow and some may be lost.
    Working,
    /// Its process is frozen.
    Paused,
    /// No messages pass between it and the working leader or, without one, a majority.
    CutOff,
    /// Its store does not run, and can come back with its data.
    Stopped,
    /// Its data no longer exists, or its store is stopped and a Tombstone.
    #[default]
    Gone,
}

impl Participation {
    /// Whether the replica's process runs, but gets none of the Region's messages.
    pub fn is_out_of_reach(self) -> bool {
        matches!(self, Participation::Paused | Participation::CutOff)
    }

    /// Whether a process has the replica, even if that process is frozen or cut off.
    pub fn is_running(self) -> bool {
        self == Participation::Working || self.is_out_of_reach()
    }

    /// Judges a member by its own store, without regard to the network.
    pub(super) fn from_store(cell: &Cell, store: &StoreView) -> Participation {
        if cell.is_destroyed() || cell.condition == PeerCondition::Missing {
            Participation::Gone
        } else if store.can_return() && !store.has_lost_disk {
            Participation::Stopped
        } else if store.is_stopped() {
            Participation::Gone
        } else if store.is_paused() {
            Participation::Paused
        } else {
            Participation::Working
        }
    }
}

/// A member of a Region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replica {
    pub store: StoreId,
    /// Whether it votes, in at least one half of a joint configuration. Otherwise it is a learner,
    /// which can be on TiKV as well as on TiFlash.
    pub is_voter: bool,
    pub participation: Participation,
    /// See [`Cell::are_entries_dropped`].
    pub are_entries_dropped: bool,
}

impl Replica {
    /// Whether it works, and no fault drops all log entries on their way to it.
    pub fn gets_entries(self) -> bool {
        self.is_working() && !self.are_entries_dropped
    }

    pub fn is_working(self) -> bool {
        self.participation == Participation::Working
    }
}

/// How many voters of a Region take part in its writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct VoterCount {
    pub working: usize,
    pub total: usize,
}

impl VoterCount {
    /// The count of the Region that has the fewest working voters. `None` without Regions.
    pub fn lowest<'a>(rows: impl IntoIterator<Item = &'a RegionRow>) -> Option<VoterCount> {
        rows.into_iter().map(RegionRow::voter_count).min()
    }
}

impl Cell {
    /// `None` if the Region has no member on the cell's store.
    pub fn replica(&self) -> Option<Replica> {
        let peer = self.member?;
        let is_voter = peer.role != PeerRole::Learner;
        Some(Replica {
            store: peer.store,
            is_voter,
            participation: self.participation,
            are_entries_dropped: self.are_entries_dropped,
        })
    }

    pub fn is_working(&self) -> bool {
        self.replica().is_some_and(Replica::is_working)
    }
}

impl RegionRow {
    /// The Region's members, in the order of their stores in the picture.
    pub fn replicas(&self) -> impl Iterator<Item = Replica> {
        self.occupied_cells.iter().filter_map(|index| self.cells[*index].replica())
    }

    pub fn voters(&self) -> impl Iterator<Item = Replica> {
        self.replicas().filter(|replica| replica.is_voter)
    }

    pub fn replica_on(&self, store: StoreId) -> Option<Replica> {
        self.replicas().find(|replica| replica.store == store)
    }

    pub fn voter_count(&self) -> VoterCount {
        let working = self.voters().filter(|voter| voter.is_working()).count();
        VoterCount { working, total: self.voters().count() }
    }

    /// Whether the voters for which `counts` holds are enough to elect a leader and to commit.
    pub fn has_majority(&self, counts: impl Fn(Replica) -> bool) -> bool {
        quorum::has_majority(&self.configuration, |peer| {
            self.replica_on(peer.store).is_some_and(&counts)
        })
    }

    /// Whether the leader hears a majority, but too few voters get its log entries to commit them.
    pub fn is_blocked_by_dropped_entries(&self) -> bool {
        self.has_majority(Replica::is_working) && !self.has_majority(Replica::gets_entries)
    }

    /// A voter that needs a snapshot, if the other working voters are no majority without it. It
    /// votes in an election, but confirms no write until the snapshot has arrived.
    pub fn voter_awaiting_snapshot(&self) -> Option<StoreId> {
        let cells = self.occupied_cells.iter().map(|index| &self.cells[*index]);
        let awaiting: Vec<StoreId> = cells
            .filter(|cell| cell.needs_snapshot)
            .filter_map(Cell::replica)
            .filter(|replica| replica.is_voter && replica.is_working())
            .map(|replica| replica.store)
            .collect();
        let first = *awaiting.first()?;

        let can_confirm = |voter: Replica| voter.is_working() && !awaiting.contains(&voter.store);
        let is_needed = self.has_majority(Replica::is_working) && !self.has_majority(can_confirm);
        is_needed.then_some(first)
    }

    /// Whether the working voters would still be a majority if the member on `store` were removed.
    pub fn has_majority_after_removal(&self, store: StoreId) -> bool {
        let mut smaller = (*self.configuration).clone();
        smaller.peers.retain(|peer| peer.store != store);
        quorum::has_majority(&smaller, |peer| {
            self.replica_on(peer.store).is_some_and(Replica::is_working)
        })
    }
}

impl ReplicaMatrix {
    /// The Regions whose peer on this store [only thinks it leads](Cell::only_thinks_it_leads).
    pub fn regions_led_only_in_belief(&self, store: StoreId) -> Vec<RegionId> {
        let Some(index) = self.stores.iter().position(|view| view.id == store) else {
            return Vec::new();
        };
        let believed = self.rows.iter().filter(|row| row.cells[index].only_thinks_it_leads());
        believed.map(|row| row.region).collect()
    }
}

/// Changes the members that `obstacles` cut off from `Working` to `CutOff`.
pub(super) fn judge_links(row: &mut RegionRow, obstacles: &MessageObstacles) {
    if !obstacles.can_block() {
        return;
    }
    let region = row.region;
    let is_cut = |a: StoreId, b: StoreId| obstacles.is_cut(region, a, b);
    let reaches_majority = |row: &RegionRow, store: StoreId| {
        row.has_majority(|voter| voter.is_working() && !is_cut(store, voter.store))
    };

    // A force leader works without a majority.
    let is_forced =
        row.occupied_cells.iter().any(|index| row.cells[*index].role == CellRole::ForceLeader);
    if let Some(leader) = row.leader
        && row.replica_on(leader).is_some_and(Replica::is_working)
        && (is_forced || reaches_majority(row, leader))
    {
        mark_cut_off(row, |_, store| is_cut(leader, store));
        for cell in Rc::make_mut(&mut row.cells) {
            cell.are_entries_dropped = cell.replica().is_some_and(|replica| {
                replica.is_working()
                    && obstacles.losses.drops_entries(region, leader, replica.store)
            });
        }
        return;
    }

    // Without a working leader, first take the members that would reach no majority even if all
    // stores ran. So an isolated store is cut off, and the stores that it has left behind are not.
    mark_cut_off(row, |row, store| !row.has_majority(|voter| !is_cut(store, voter.store)));

    // If a link between two remaining members is cut, mark each end that no longer reaches a
    // majority.
    mark_cut_off(row, |row, store| {
        let has_cut = row.voters().any(|voter| voter.is_working() && is_cut(store, voter.store));
        has_cut && !reaches_majority(row, store)
    });
}

/// Marks the working members on the stores for which `is_cut_off` holds. It sees the row as it was
/// before any of these marks.
fn mark_cut_off(row: &mut RegionRow, is_cut_off: impl Fn(&RegionRow, StoreId) -> bool) {
    let judge = |cell: &Cell| match cell.replica() {
        Some(replica) if replica.is_working() && is_cut_off(row, replica.store) => {
            Cell { participation: Participation::CutOff, ..*cell }
        }
        Some(_) | None => *cell,
    };
    row.cells = row.cells.iter().map(judge).collect();
}
