//! What is drawn where a Region and a store cross.

use sim::store::Engine;

use crate::state::cluster_view::{Cell, Condition, Disk, Matrix, RegionRow, Shape};

/// The role and state of a peer. Marks differ in shape, not only in colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// The leader.
    Leader,
    /// A leader without a majority, by order of unsafe recovery.
    ForceLeader,
    /// A voter that does not lead.
    Follower,
    /// A member without a vote.
    Learner,
    /// A voter in only one half of a joint configuration.
    Joint,
    /// A learner that waits for a snapshot, or that its leader reports as behind.
    Empty,
    /// A voter in the same state.
    Behind,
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
    /// The mark of one cell of a row; `None` where there is no peer.
    pub fn of(row: &RegionRow, cell: &Cell) -> Option<Mark> {
        let is_destroyed = cell.member.is_some_and(|peer| cell.disk == Disk::Tombstone(peer.id));
        let is_behind = cell.condition == Condition::Pending || !matches!(cell.disk, Disk::Peer(_));
        Some(match (cell.shape, cell.condition) {
            (Shape::Empty | Shape::Tombstone, _) => return None,
            (Shape::Stray, _) => Mark::Stray,
            (Shape::Leader, _) => Mark::Leader,
            (Shape::ForceLeader, _) => Mark::ForceLeader,
            (_, Condition::OnStoppedStore) => Mark::Stopped,
            (_, condition) if condition.is_dead() || is_destroyed => Mark::Dead,
            (_, Condition::Down) => Mark::Down,
            (Shape::Learner, _) if is_behind => Mark::Empty,
            _ if is_behind => Mark::Behind,
            (Shape::Learner, _) => Mark::Learner,
            _ if row.leader.is_none() => Mark::Leaderless,
            (Shape::Incoming | Shape::Demoting, _) => Mark::Joint,
            (Shape::Voter, _) => Mark::Follower,
        })
    }

    /// The marks of a row, each with the place of its store among the lanes.
    pub(super) fn all(row: &RegionRow) -> impl Iterator<Item = (usize, Mark)> {
        row.occupied.iter().filter_map(|at| Some((*at, Mark::of(row, &row.cells[*at])?)))
    }

    /// The mark in a group, whose Regions may have different leaders.
    #[must_use]
    pub fn without_leader(self) -> Mark {
        if self == Mark::Leader { Mark::Follower } else { self }
    }

    /// Whether the member does not answer its leader.
    pub fn is_silent(self) -> bool {
        matches!(self, Mark::Down | Mark::Stopped | Mark::Dead)
    }

    /// The value of the attribute `data-mark`.
    pub fn name(self) -> &'static str {
        match self {
            Mark::Leader => "leader",
            Mark::ForceLeader => "force-leader",
            Mark::Follower => "follower",
            Mark::Learner => "learner",
            Mark::Joint => "joint",
            Mark::Empty => "empty",
            Mark::Behind => "behind",
            Mark::Leaderless => "leaderless",
            Mark::Stray => "stray",
            Mark::Down => "down",
            Mark::Stopped => "stopped",
            Mark::Dead => "dead",
        }
    }
}

/// Whether users feel what is wrong with a Region, or will: it takes no writes, or has a dead
/// member on a running store, which PD does not replace.
pub(super) fn is_failing(row: &RegionRow, matrix: &Matrix) -> bool {
    let is_stuck = |(at, mark): (usize, Mark)| mark == Mark::Dead && !matrix.lanes[at].is_stopped();
    !matrix.accepts_writes(row) || Mark::all(row).any(is_stuck)
}

/// Whether a Region has members on TiFlash, and none of them answers.
pub(super) fn is_tiflash_silent(row: &RegionRow, matrix: &Matrix) -> bool {
    let on_tiflash = |(at, _): &(usize, Mark)| matrix.lanes[*at].engine == Engine::TiFlash;
    let members = Mark::all(row).filter(on_tiflash).filter(|(_, mark)| *mark != Mark::Stray);
    let mut members = members.peekable();
    members.peek().is_some() && members.all(|(_, mark)| mark.is_silent())
}
