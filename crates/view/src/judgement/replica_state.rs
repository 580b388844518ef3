//! The state of a replica, and of a whole Region, in the few kinds that a picture tells apart.

use std::cmp::Reverse;
use std::rc::Rc;

use sim::sorted::StableSort;

use crate::state::cluster_view::{self, CellRole, PeerOnDisk, RegionRow, ReplicaMatrix};
use crate::state::participation::Participation;

/// The role and state of a peer. Each is drawn with its own shape, not only its own colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReplicaState {
    /// A leader that reaches a majority.
    Leader,
    /// A leader that cannot commit, and has no successor yet.
    StrandedLeader,
    /// A peer that still thinks it leads, although the others have elected a successor.
    ReplacedLeader,
    /// A leader without a majority, forced by unsafe recovery.
    ForceLeader,
    /// A voter that does not lead.
    Follower,
    Learner,
    /// A voter in only one half of a joint configuration.
    Joint,
    /// A member that has no data yet, or is so far behind that it needs a snapshot.
    Pending,
    /// A member that runs, but exchanges no messages with its leader or with a majority.
    CutOff,
    /// A voter of a Region without a leader.
    Leaderless,
    /// A peer that is no longer a member.
    Stray,
    /// A peer that is no longer a member, but still leads the old members, as in a split brain.
    StrayLeader,
    /// A member that runs, but has not answered its leader for ten minutes.
    Down,
    /// A member on a stopped store, which may start again.
    Stopped,
    /// A member whose store was removed, or no longer has the peer.
    Dead,
}

impl ReplicaState {
    /// The state of the Region's peer on the store with this index in the matrix; `None` if there
    /// is no peer. The first arm that applies wins.
    fn on_store(row: &RegionRow, index: usize, matrix: &ReplicaMatrix) -> Option<ReplicaState> {
        use cluster_view::PeerCondition::{Down, OnStoppedStore, Pending};
        let cell = &row.cells[index];
        let store = matrix.stores[index].id;
        let is_cut_off = cell.participation == Participation::CutOff;
        // An isolated leader does not hear of its successor. If that one fails, only PD still knows
        // that there was one.
        let is_replaced = || row.pd_leader.is_some_and(|leader| leader != store);
        Some(match (cell.role, cell.live_condition) {
            (CellRole::Empty | CellRole::Tombstone, _) => return None,
            (CellRole::Stray, _) if cell.thinks_it_leads => ReplicaState::StrayLeader,
            (CellRole::Stray, _) => ReplicaState::Stray,
            (CellRole::Leader, _) if is_replaced() && is_cut_off => ReplicaState::ReplacedLeader,
            (CellRole::Leader, _) if !matrix.has_working_leader(row) => {
                ReplicaState::StrandedLeader
            }
            (CellRole::Leader, _) => ReplicaState::Leader,
            (CellRole::ForceLeader, _) => ReplicaState::ForceLeader,
            (_, OnStoppedStore) => ReplicaState::Stopped,
            (_, condition) if condition.is_dead() || cell.participation == Participation::Gone => {
                ReplicaState::Dead
            }
            _ if cell.only_thinks_it_leads() => ReplicaState::ReplacedLeader,
            (_, Down) => ReplicaState::Down,
            _ if is_cut_off => ReplicaState::CutOff,
            // A member without a peer on the disk has yet to receive its snapshot.
            _ if cell.live_condition == Pending || !matches!(cell.disk, PeerOnDisk::Peer(_)) => {
                ReplicaState::Pending
            }
            (CellRole::Learner, _) => ReplicaState::Learner,
            _ if row.leader.is_none() => ReplicaState::Leaderless,
            (CellRole::Incoming | CellRole::Demoting, _) => ReplicaState::Joint,
            (CellRole::Voter, _) => ReplicaState::Follower,
        })
    }

    /// The states of a Region's peers, each with the index of its store in the matrix.
    pub(crate) fn all_in_row(
        row: &RegionRow,
        matrix: &ReplicaMatrix,
    ) -> impl Iterator<Item = (usize, ReplicaState)> {
        row.occupied_cells
            .iter()
            .filter_map(|index| Some((*index, ReplicaState::on_store(row, *index, matrix)?)))
    }

    /// Turns a leader into a follower, to compare Regions regardless of which voter leads.
    #[must_use]
    pub fn without_leader(self) -> ReplicaState {
        if self == ReplicaState::Leader { ReplicaState::Follower } else { self }
    }

    /// Whether the peer is no longer a member of its Region.
    pub fn is_stray(self) -> bool {
        matches!(self, ReplicaState::Stray | ReplicaState::StrayLeader)
    }

    /// Whether the member does not answer its leader.
    pub fn is_unresponsive(self) -> bool {
        matches!(self, ReplicaState::Down | ReplicaState::Stopped | ReplicaState::Dead)
    }

    /// Whether the peer sends entries to the others.
    pub fn leads(self) -> bool {
        matches!(
            self,
            ReplicaState::Leader | ReplicaState::StrandedLeader | ReplicaState::ForceLeader
        )
    }

    /// The value of the attribute `data-mark`.
    pub fn name(self) -> &'static str {
        match self {
            ReplicaState::Leader => "leader",
            ReplicaState::StrandedLeader => "stranded-leader",
            ReplicaState::ReplacedLeader => "replaced-leader",
            ReplicaState::ForceLeader => "force-leader",
            ReplicaState::Follower => "follower",
            ReplicaState::Learner => "learner",
            ReplicaState::Joint => "joint",
            ReplicaState::Pending => "pending",
            ReplicaState::CutOff => "cut-off",
            ReplicaState::Leaderless => "leaderless",
            ReplicaState::Stray => "stray",
            ReplicaState::StrayLeader => "stray-leader",
            ReplicaState::Down => "down",
            ReplicaState::Stopped => "stopped",
            ReplicaState::Dead => "dead",
        }
    }
}

/// The health of one Region, the best first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum RegionHealth {
    /// It has all its replicas, and they answer.
    #[default]
    Healthy,
    /// It takes writes, but a replica is missing, behind or silent.
    AtRisk,
    /// It takes no writes, or has a dead member on a running store, which PD does not replace.
    Broken,
}

/// At most `limit` Regions. If there are more, those in the worst health come first.
pub fn worst_regions(matrix: &ReplicaMatrix, limit: usize) -> Vec<&Rc<RegionRow>> {
    if matrix.rows.len() <= limit {
        return matrix.rows.iter().collect();
    }
    let mut rows: Vec<_> =
        matrix.rows.iter().map(|row| (region_health(row, matrix), row)).collect();
    rows.stable_sort_by_key(|(health, _)| Reverse(*health));
    rows.into_iter().take(limit).map(|(_, row)| row).collect()
}

/// Classifies a Region as healthy, at risk or broken.
pub fn region_health(row: &RegionRow, matrix: &ReplicaMatrix) -> RegionHealth {
    if !matrix.accepts_writes(row) {
        return RegionHealth::Broken;
    }

    let mut is_at_risk =
        row.lacks_tiflash_replica || row.replicas().any(|replica| !replica.gets_entries());
    for (index, state) in ReplicaState::all_in_row(row, matrix) {
        let store = &matrix.stores[index];
        // PD does not replace a dead member on a running store.
        if state == ReplicaState::Dead && !store.is_stopped() {
            return RegionHealth::Broken;
        }
        is_at_risk |= state.is_unresponsive();
    }
    if is_at_risk || (row.voters().count() as u64) < matrix.max_replicas {
        RegionHealth::AtRisk
    } else {
        RegionHealth::Healthy
    }
}
