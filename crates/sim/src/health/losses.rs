//! The messages that never arrive between two running stores, although their link is not cut.

use crate::base::ids::{RegionId, StoreId};
use crate::base::sorted::{SortedMap, SortedSet};
use crate::proto::fault::{MessageFaults, MessageKind};

/// The lost messages, by sender and receiver. Empty for a real cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MessageLosses {
    /// The faults that drop every message that they select.
    pub(crate) total_drops: SortedMap<(StoreId, StoreId), Vec<MessageFaults>>,
    /// The senders that cannot get the receiver's address, however often they ask.
    pub(crate) missing_addresses: SortedSet<(StoreId, StoreId)>,
}

impl MessageLosses {
    pub fn is_empty(&self) -> bool {
        self.total_drops.is_empty() && self.missing_addresses.is_empty()
    }

    /// Whether no message of a Region passes between two stores, in at least one direction. Raft
    /// needs both.
    pub fn blocks(&self, region: RegionId, a: StoreId, b: StoreId) -> bool {
        [(a, b), (b, a)]
            .into_iter()
            .any(|link| self.missing_addresses.contains(&link) || self.drops(link, None, region))
    }

    /// Whether all log entries from a Region's `leader` to a `member` are dropped, or all answers
    /// to them. If heartbeats still pass, nobody starts an election.
    pub fn drops_entries(&self, region: RegionId, leader: StoreId, member: StoreId) -> bool {
        self.drops((leader, member), Some(MessageKind::MsgAppend), region)
            || self.drops((member, leader), Some(MessageKind::MsgAppendResponse), region)
    }

    /// Whether all snapshots of a Region from its `leader` to a `member` are dropped.
    pub fn drops_snapshots(&self, region: RegionId, leader: StoreId, member: StoreId) -> bool {
        self.drops((leader, member), Some(MessageKind::MsgSnapshot), region)
    }

    /// Whether a link drops all of a Region's messages of one kind, or with `None` of every kind.
    pub(super) fn drops(
        &self,
        link: (StoreId, StoreId),
        kind: Option<MessageKind>,
        region: RegionId,
    ) -> bool {
        let mut faults = self.total_drops.get(&link).into_iter().flatten();
        faults.any(|fault| fault.matches(kind, region))
    }
}
