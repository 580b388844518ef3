//! The shapes of replicas: the same in the figure, in the lab and in the pictures of both. They
//! differ in form, not only in colour.

use crate::replicas::{Mark, mark};
use crate::state::cluster_view::{Cell, Condition, Lane, RegionRow, Shape};

/// A shape by its name. Its path begins in its middle, is filled by the even-odd rule, and lies
/// within 12 to each side; a circle has the radius 10.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Glyph {
    /// The name, by which style sheets know it.
    pub name: &'static str,
    /// The path, to follow a move to where it is.
    pub path: &'static str,
}

const fn drawn(name: &'static str, path: &'static str) -> Glyph {
    Glyph { name, path }
}

/// A replica.
pub const REPLICA: Glyph = drawn("replica", "m0-10a10 10 0 1 1 0 20a10 10 0 1 1 0-20z");
/// A replica that waits for a snapshot.
pub const BEHIND: Glyph =
    drawn("behind", "m0-10a10 10 0 1 1 0 20a10 10 0 1 1 0-20zm0 4a6 6 0 0 0-6 6h12a6 6 0 0 0-6-6z");
/// A replica of a Region without a leader.
pub const LEADERLESS: Glyph = drawn(
    "leaderless",
    "m0-10a10 10 0 1 1 0 20a10 10 0 1 1 0-20zm0 4a6 6 0 1 0 0 12a6 6 0 1 0 0-12z",
);
/// A TiFlash replica.
pub const TIFLASH: Glyph = drawn("tiflash", "m0-12l12 12l-12 12l-12-12z");
/// Most of a TiFlash replica.
pub const TIFLASH_3: Glyph = drawn("tiflash-3", "m0-12l12 12l-12 12l-12-12zm0 4.2l-3.8 3.8h7.6z");
/// Half of a TiFlash replica.
pub const TIFLASH_2: Glyph = drawn("tiflash-2", "m0-12l12 12l-12 12l-12-12zm0 4.2l-7.8 7.8h15.6z");
/// A TiFlash replica that has just been added.
pub const TIFLASH_1: Glyph =
    drawn("tiflash-1", "m0-12l12 12l-12 12l-12-12zm0 4.2l-7.8 7.8l4 4h7.6l4-4z");
/// A TiFlash replica is missing.
pub const AWAITED: Glyph =
    drawn("awaited", "m0-12l12 12l-12 12l-12-12zm0 4.2l-7.8 7.8l7.8 7.8l7.8-7.8z");
/// A member that will not answer.
pub const DEAD: Glyph =
    drawn("dead", "m-8-11.4l8 8l8-8l3.4 3.4l-8 8l8 8l-3.4 3.4l-8-8l-8 8l-3.4-3.4l8-8l-8-8z");
/// One whose store is stopped, and may start again.
pub const STOPPED: Glyph = drawn("stopped", DEAD.path);
/// The leader.
pub const LEADER: Glyph =
    drawn("leader", "m0-12a12 12 0 1 1 0 24a12 12 0 1 1 0-24zm0 8a4 4 0 1 0 0 8a4 4 0 1 0 0-8z");
/// A leader without a quorum, by order of unsafe recovery.
pub const FORCE_LEADER: Glyph = drawn("force-leader", "m0-12l12 21h-24z");
/// A voter of the incoming half of a joint configuration.
pub const INCOMING: Glyph =
    drawn("incoming", "m0-10a10 10 0 1 1 0 20a10 10 0 1 1 0-20zm0 4v12a6 6 0 0 1 0-12z");
/// A voter of the outgoing half, to be a learner.
pub const DEMOTING: Glyph =
    drawn("demoting", "m0-10a10 10 0 1 1 0 20a10 10 0 1 1 0-20zm0 4v12a6 6 0 0 0 0-12z");
/// A member that its leader has not heard of for ten minutes.
pub const DOWN: Glyph = drawn("down", "m0 12l-12-21h24z");
/// A peer that is no member.
pub const STRAY: Glyph = drawn("stray", "m-8-8h16v16h-16z");
/// Only the id of a destroyed peer is left.
pub const DESTROYED: Glyph = drawn("destroyed", "m-7-1.5h14v3h-14z");

/// Those of the figure.
pub const MARKS: [Glyph; 9] =
    [REPLICA, BEHIND, LEADERLESS, TIFLASH, TIFLASH_3, TIFLASH_2, TIFLASH_1, AWAITED, DEAD];

impl Mark {
    /// How it is drawn; `None` where there is nothing to draw.
    pub fn glyph(self) -> Option<Glyph> {
        Some(match self {
            Mark::Nothing => return None,
            Mark::Replica => REPLICA,
            Mark::Behind => BEHIND,
            Mark::Leaderless => LEADERLESS,
            Mark::TiFlash(4..) => TIFLASH,
            Mark::TiFlash(3) => TIFLASH_3,
            Mark::TiFlash(2) => TIFLASH_2,
            Mark::TiFlash(_) => TIFLASH_1,
            Mark::Awaited => AWAITED,
            Mark::Dead => DEAD,
        })
    }
}

/// What the lab draws where a Region and a store cross: the figure's mark, unless there is more to
/// tell of this peer.
pub fn of(row: &RegionRow, cell: &Cell, lane: &Lane) -> Option<Glyph> {
    match (cell.condition, cell.shape) {
        (Condition::OnStoppedStore, _) => Some(STOPPED),
        (Condition::OnTombstone | Condition::OnErasedStore | Condition::Missing, _) => Some(DEAD),
        (Condition::Down, _) => Some(DOWN),
        (_, Shape::Leader) => Some(LEADER),
        (_, Shape::ForceLeader) => Some(FORCE_LEADER),
        (_, Shape::Incoming) => Some(INCOMING),
        (_, Shape::Demoting) => Some(DEMOTING),
        (_, Shape::Stray) => Some(STRAY),
        (_, Shape::Tombstone) => Some(DESTROYED),
        // On any store: most learners are TiFlash replicas.
        (Condition::Well, Shape::Learner) => Some(TIFLASH),
        (Condition::Pending | Condition::Uninitialised, Shape::Learner) => Some(TIFLASH_1),
        (_, Shape::Voter | Shape::Empty) => mark(row, cell, lane).glyph(),
    }
}
