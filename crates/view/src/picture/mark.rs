//! The state of a replica, and of a whole Region, in the few kinds that a picture tells apart.

use sim::health::Code;
use sim::store::Engine;

use crate::state::cluster_view::{self, Cell, Disk, Matrix, RegionRow, Shape};

/// The role and state of a peer. Each is drawn with its own shape, not only its own colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// A leader that reaches a majority.
    Leader,
    /// A peer that still considers itself the leader, but cannot commit.
    StrandedLeader,
    /// A leader without a majority, forced by unsafe recovery.
    ForceLeader,
    /// A voter that does not lead.
    Follower,
    Learner,
    /// A voter in only one half of a joint configuration.
    Joint,
    /// A member that waits for a snapshot, or that its leader reports as behind.
    Pending,
    /// A voter of a Region without a leader.
    Leaderless,
    /// A peer that is no longer a member.
    Stray,
    /// A member that runs, but that its leader reports as down.
    Down,
    /// A member on a stopped store, which may start again.
    Stopped,
    /// A member whose store was removed, or no longer has the peer.
    Dead,
}

impl Mark {
    /// The state of the Region's peer on one store; `None` if there is no peer. The first arm that
    /// applies wins.
    fn of(row: &RegionRow, cell: &Cell, matrix: &Matrix) -> Option<Mark> {
        use cluster_view::Condition::{Down, OnStoppedStore, Pending};
        let is_stranded =
            || matches!(matrix.outages.get(&row.region), Some(Code::NoMajority | Code::NoLeader));
        Some(match (cell.shape, cell.condition) {
            (Shape::Empty | Shape::Tombstone, _) => return None,
            (Shape::Stray, _) => Mark::Stray,
            (Shape::Leader, _) if is_stranded() => Mark::StrandedLeader,
            (Shape::Leader, _) => Mark::Leader,
            (Shape::ForceLeader, _) => Mark::ForceLeader,
            (_, OnStoppedStore) => Mark::Stopped,
            (_, condition) if condition.is_dead() || cell.is_destroyed() => Mark::Dead,
            (_, Down) => Mark::Down,
            _ if cell.condition == Pending || !matches!(cell.disk, Disk::Peer(_)) => Mark::Pending,
            (Shape::Learner, _) => Mark::Learner,
            _ if row.leader.is_none() => Mark::Leaderless,
            (Shape::Incoming | Shape::Demoting, _) => Mark::Joint,
            (Shape::Voter, _) => Mark::Follower,
        })
    }

    /// The states of a Region's peers, each with the index of its store in the matrix.
    pub(super) fn all(row: &RegionRow, matrix: &Matrix) -> impl Iterator<Item = (usize, Mark)> {
        row.occupied
            .iter()
            .filter_map(|index| Some((*index, Mark::of(row, &row.cells[*index], matrix)?)))
    }

    /// Turns a leader into a follower, to compare Regions regardless of which voter leads.
    #[must_use]
    pub fn without_leader(self) -> Mark {
        if self == Mark::Leader { Mark::Follower } else { self }
    }

    /// Whether the member does not answer its leader.
    pub fn is_silent(self) -> bool {
        matches!(self, Mark::Down | Mark::Stopped | Mark::Dead)
    }

    /// Whether the peer sends entries to the others.
    pub fn leads(self) -> bool {
        matches!(self, Mark::Leader | Mark::StrandedLeader | Mark::ForceLeader)
    }

    /// The value of the attribute `data-mark`.
    pub fn name(self) -> &'static str {
        match self {
            Mark::Leader => "leader",
            Mark::StrandedLeader => "stranded-leader",
            Mark::ForceLeader => "force-leader",
            Mark::Follower => "follower",
            Mark::Learner => "learner",
            Mark::Joint => "joint",
            Mark::Pending => "pending",
            Mark::Leaderless => "leaderless",
            Mark::Stray => "stray",
            Mark::Down => "down",
            Mark::Stopped => "stopped",
            Mark::Dead => "dead",
        }
    }
}

/// The health of one Region, the best first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Condition {
    /// It has all its replicas, and they answer.
    #[default]
    Healthy,
    /// It takes writes, but a replica is missing, behind or silent.
    AtRisk,
    /// It takes no writes, or has a dead member on a running store, which PD does not replace.
    Broken,
}

/// Classifies a Region as healthy, at risk or broken.
pub fn condition(row: &RegionRow, matrix: &Matrix) -> Condition {
    if !matrix.accepts_writes(row) {
        return Condition::Broken;
    }

    let mut is_at_risk = row.short;
    let mut voters = 0;
    for (index, state) in Mark::all(row, matrix) {
        let store = &matrix.lanes[index];
        // PD does not replace a dead member on a running store.
        if state == Mark::Dead && !store.is_stopped() {
            return Condition::Broken;
        }
        is_at_risk |= state.is_silent();
        voters += u64::from(state != Mark::Stray && store.engine == Engine::TiKv);
    }
    if is_at_risk || voters < matrix.max_replicas { Condition::AtRisk } else { Condition::Healthy }
}

/// Whether a Region has members on TiFlash, and none of them answers.
pub(super) fn is_tiflash_silent(row: &RegionRow, matrix: &Matrix) -> bool {
    let is_tiflash_member = |&(index, state): &(usize, Mark)| {
        matrix.lanes[index].engine == Engine::TiFlash && state != Mark::Stray
    };
    let mut members = Mark::all(row, matrix).filter(is_tiflash_member).peekable();
    members.peek().is_some() && members.all(|(_, state)| state.is_silent())
}
