//! Faults that a user injects into the network and the machines.
//!
//! A [`Fault`] prints as the command that causes it, which is how the `faults` command lists it.

use std::fmt;

use crate::base::ids::{RegionId, StoreId};
use crate::proto::refusal::Refusal;

/// One end of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node {
    Store(StoreId),
    /// PD, which every store contacts for heartbeats, plans, operators and addresses.
    Pd,
}

impl From<StoreId> for Node {
    fn from(store: StoreId) -> Node {
        Node::Store(store)
    }
}

impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Node::Store(store) => store.fmt(f),
            Node::Pd => f.write_str("pd"),
        }
    }
}

/// The links from every node of one group to every node of another, and optionally back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Links {
    pub from: Vec<Node>,
    pub to: Vec<Node>,
    /// Whether the links from `to` to `from` are included.
    pub both_ways: bool,
}

impl Links {
    /// The links between two groups of stores, in both directions.
    pub fn between(a: &[StoreId], b: &[StoreId]) -> Links {
        Links { both_ways: true, ..Links::one_way(a, b) }
    }

    pub fn one_way(from: &[StoreId], to: &[StoreId]) -> Links {
        let nodes = |stores: &[StoreId]| stores.iter().copied().map(Node::Store).collect();
        Links { from: nodes(from), to: nodes(to), both_ways: false }
    }

    /// Every (sender, receiver) pair that the links cover.
    pub fn directed_pairs(&self) -> impl Iterator<Item = (Node, Node)> {
        let pairs = self.from.iter().flat_map(|from| self.to.iter().map(move |to| (*from, *to)));
        pairs.flat_map(|(from, to)| {
            let reverse = self.both_ways.then_some((to, from));
            [(from, to)].into_iter().chain(reverse)
        })
    }
}

/// Prints `1,2 -> 5,6` or `1,2 <-> 5,6`.
impl fmt::Display for Links {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let arrow = if self.both_ways { "<->" } else { "->" };
        write!(f, "{} {arrow} {}", comma_separated(&self.from), comma_separated(&self.to))
    }
}

fn comma_separated(nodes: &[Node]) -> String {
    let nodes: Vec<String> = nodes.iter().map(Node::to_string).collect();
    nodes.join(",")
}

macro_rules! message_kinds {
    ($($(#[$doc:meta])* $name:ident),* $(,)?) => {
        /// The type of a message between peers, by its name in raft-rs (`eraftpb.MessageType`) or
        /// in TiKV (`raft_serverpb.ExtraMessageType`).
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum MessageKind { $($(#[$doc])* $name),* }

        impl MessageKind {
            pub const ALL: &[MessageKind] = &[$(MessageKind::$name),*];

            /// Its name in the protocol.
            pub fn name(self) -> &'static str {
                match self { $(MessageKind::$name => stringify!($name)),* }
            }
        }
    };
}

message_kinds! {
    /// A leader sends entries, or asks where a follower's log ends.
    MsgAppend,
    /// A follower says how far its log goes.
    MsgAppendResponse,
    /// A candidate asks for a vote.
    MsgRequestVote,
    /// A voter grants or rejects a vote.
    MsgRequestVoteResponse,
    /// A pre-candidate asks whether it would get a vote.
    MsgRequestPreVote,
    /// A voter grants or rejects a pre-vote.
    MsgRequestPreVoteResponse,
    /// A leader sends a snapshot of the region.
    MsgSnapshot,
    /// A leader shows that it is alive.
    MsgHeartbeat,
    /// A follower answers a heartbeat.
    MsgHeartbeatResponse,
    /// A leader tells its successor to campaign at once.
    MsgTimeoutNow,
    /// A leader asks whether the region may hibernate.
    MsgHibernateRequest,
    /// A follower agrees to hibernate.
    MsgHibernateResponse,
    /// A peer without a leader asks whether it is still a member.
    MsgCheckStalePeer,
    /// A member of a region that is being merged asks to roll the merge back.
    MsgWantRollbackMerge,
}

/// The effect of a faulty link on a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MessageFault {
    /// The message is lost. The sender is told that the receiver is unreachable, as TiKV's raft
    /// client does for each message that it discards.
    Drop,
    Duplicate,
    /// The message arrives up to a second late, so that others overtake it.
    Reorder,
}

impl MessageFault {
    /// The verb of the command that injects the fault.
    pub fn verb(self) -> &'static str {
        match self {
            MessageFault::Drop => "drop",
            MessageFault::Duplicate => "duplicate",
            MessageFault::Reorder => "reorder",
        }
    }
}

/// A [`MessageFault`] with the filter that selects the affected messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageFaults {
    pub message_fault: MessageFault,
    /// Only messages of this kind.
    pub kind: Option<MessageKind>,
    /// Only messages of this region.
    pub region: Option<RegionId>,
}

impl MessageFaults {
    /// The text of the command, without the links: `drop 10% MsgAppend region 7`.
    pub fn command_text(self, percent: u64) -> String {
        let kind = self.kind.map_or(String::new(), |kind| format!(" {}", kind.name()));
        let region = self.region.map_or(String::new(), |region| format!(" region {region}"));
        format!("{} {percent}%{kind}{region}", self.message_fault.verb())
    }

    /// Whether the filter selects a message. `kind` is `None` if no [`MessageKind`] names its type.
    pub(crate) fn matches(&self, kind: Option<MessageKind>, region: RegionId) -> bool {
        (self.kind.is_none() || self.kind == kind) && self.region.is_none_or(|only| only == region)
    }
}

/// An active fault, printed as the command that causes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// No message passes.
    Cut(Links),
    /// Messages take this many milliseconds longer.
    Delay(Links, u64),
    /// This percentage of the selected messages is dropped, duplicated or reordered.
    MessageFaults(Links, MessageFaults, u64),
    /// A store's process is paused.
    Stall(StoreId),
    /// A store has stopped applying committed entries.
    HeldApplier(StoreId),
    /// Writes to a store's disk take this many milliseconds.
    SlowDisk(StoreId, u64),
    /// Other files have filled a store's disk to this percentage.
    FilledDisk(StoreId, u64),
    /// A store's disk is not mounted on its data directory.
    Unmounted(StoreId),
    /// A store's clock is off by this many milliseconds.
    Clock(StoreId, i64),
}

impl Fault {
    /// Whether the fault affects the store, or a link from it or to it.
    pub fn concerns(&self, id: StoreId) -> bool {
        match self {
            Fault::Cut(links) | Fault::Delay(links, _) | Fault::MessageFaults(links, ..) => {
                links.from.iter().chain(&links.to).any(|node| *node == Node::Store(id))
            }
            Fault::Stall(store)
            | Fault::HeldApplier(store)
            | Fault::SlowDisk(store, _)
            | Fault::FilledDisk(store, _)
            | Fault::Unmounted(store)
            | Fault::Clock(store, _) => *store == id,
        }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fault::Cut(links) => write!(f, "cut {links}"),
            Fault::Delay(links, ms) => write!(f, "delay {links} {ms}ms"),
            Fault::MessageFaults(links, message_faults, percent) => {
                write!(f, "{} {links}", message_faults.command_text(*percent))
            }
            Fault::Stall(store) => write!(f, "pause store {store}"),
            Fault::HeldApplier(store) => write!(f, "pause apply of {store}"),
            Fault::SlowDisk(store, ms) => write!(f, "slow disk of {store} by {ms}ms"),
            Fault::FilledDisk(store, percent) => write!(f, "fill disk of {store} to {percent}%"),
            Fault::Unmounted(store) => write!(f, "unmount disk of {store}"),
            Fault::Clock(store, ms) => write!(f, "skew clock of {store} by {ms}ms"),
        }
    }
}

/// Why a fault cannot be injected or removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultError {
    /// The two groups share a store or PD.
    SameNodeOnBothSides(Node),
    /// Raft messages pass only between stores.
    NoRaftWithPd,
    /// A rate above 100%.
    RateTooHigh { percent: u64 },
    /// The process is already paused.
    StorePaused(StoreId),
    /// A disk would hold more than its capacity.
    DiskOverfull(StoreId),
    /// The process is not paused.
    StoreNotPaused(StoreId),
    /// Applying is already paused.
    ApplyPaused(StoreId),
    /// Applying is not paused.
    ApplyNotPaused(StoreId),
}

impl fmt::Display for FaultError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SameNodeOnBothSides(Node::Store(store)) => {
                write!(f, "store {store} is on both sides; name two groups without a common store")
            }
            Self::SameNodeOnBothSides(Node::Pd) => f.write_str("pd is on both sides"),
            Self::NoRaftWithPd => f.write_str("no Raft message passes between a store and pd"),
            Self::RateTooHigh { percent } => {
                write!(f, "{percent}% is too high; the maximum is 100%")
            }
            Self::DiskOverfull(store) => {
                write!(f, "the disk of store {store} cannot be more than 100% full")
            }
            Self::StorePaused(store) => write!(f, "store {store} is already paused"),
            Self::StoreNotPaused(store) => write!(f, "store {store} is not paused"),
            Self::ApplyPaused(store) => {
                write!(f, "store {store} has already stopped applying Raft logs")
            }
            Self::ApplyNotPaused(store) => write!(f, "store {store} is already applying Raft logs"),
        }
    }
}

impl From<FaultError> for Refusal {
    fn from(refusal: FaultError) -> Refusal {
        Refusal::Fault(refusal)
    }
}
