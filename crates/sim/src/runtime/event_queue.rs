//! The event queue: the messages and timers (*items*) that are due in the future, in order of time.
//! Items with the same time keep the order in which they were scheduled.

use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId, TableId};
use crate::base::region::{Key, Peer};
use crate::proto::message::{
    AskSplit, GetStoreError, MemberQuestion, RegionHeartbeat, ScheduleRequest, SplitId,
    StoreHeartbeat, StoreHeartbeatResponse,
};
use crate::proto::recorded::MessageId;
use crate::proto::request::RequestKind;
use crate::runtime::network::{Envelope, Envelopes, MessageBody};
use crate::runtime::time_queue::TimeQueue;

#[derive(Debug)]
pub(crate) enum Scheduled {
    /// A message from another store arrives.
    Raft(Box<Envelope>),
    /// A message to or from PD, with its ID in the recording of a Region's messages.
    Recorded(MessageId, Box<Scheduled>),
    /// A peer's raft-base-tick.
    PeerTick(PeerTimer),
    /// A peer's pd-heartbeat-tick.
    PdHeartbeatTick(PeerTimer),
    /// A peer's peer-stale-state-check.
    StaleTick(PeerTimer),
    /// The merge check of a peer whose region is the source of a merge.
    MergeCheck(PeerTimer),
    /// A store's pd-store-heartbeat-tick.
    StoreTick(Incarnation),
    /// A connection's task resumes: after a backoff, a connect, or a timeout.
    ConnectionDue(ConnectionTimer),
    /// An established connection turns out to be broken.
    ConnectionLost(ConnectionTimer),
    /// A connection over a cut link has been silent for too long.
    KeepaliveExpired(ConnectionTimer),
    /// A store's address lookup arrives at PD.
    GetStore { timer: ConnectionTimer, asked_at: Millis },
    /// PD's answer to an address lookup arrives at the store.
    StoreAnswer(ConnectionTimer, Box<Result<String, GetStoreError>>),
    /// A peer's writes have reached its slow disk, so the messages that waited for them are sent.
    Written(PeerTimer, Envelopes),
    /// A peer on a slow disk has finished applying.
    ApplyDue(PeerTimer),
    /// A store's request for the list of all stores arrives at PD.
    AskStores(Incarnation),
    /// PD's answer: each store that is not a Tombstone, and its address.
    StoreList(Incarnation, Box<[(StoreId, String)]>),
    /// A leader's question whether a member's store is gone arrives at PD.
    AskMember(Box<MemberQuestion>, StoreId),
    /// The snapshot worker has finished sending.
    SnapshotSent { incarnation: Incarnation, region: RegionId, to: Peer },
    /// A store heartbeat arrives at PD.
    StoreHeartbeat(Box<StoreHeartbeat>, Incarnation),
    /// PD's answer to a store heartbeat arrives.
    StoreResponse(Box<StoreHeartbeatResponse>, Incarnation),
    /// A region heartbeat arrives at PD.
    RegionHeartbeat(Box<RegionHeartbeat>),
    /// A leader's request for the IDs of a split arrives at PD.
    AskSplit(Box<AskSplit>, Incarnation),
    /// PD's answer arrives at the leader's store; `None` while scheduling is halted.
    SplitAnswer(Box<AskSplit>, Option<Vec<SplitId>>, Incarnation),
    /// The step of an operator arrives at the leader's store.
    OperatorStep(Box<ScheduleRequest>),
    /// PD's timer expires.
    PdDue,
    /// Stores notice PD's new leader.
    PdReconnected,
    /// TiDB's replica poll.
    TidbPoll,
    /// TiDB retries the splits for which no leader was available.
    RetrySplits { keys: Vec<Key>, cause: EventId, until: Millis },
    /// TiDB's garbage collection, while there are dropped tables.
    TidbGc,
    /// The TiUP job that this event started checks whether it can continue.
    TiupDue(EventId),
    /// Clients send their next request to a region.
    Request(RequestKind, RegionId),
    /// Clients query a table.
    Query(TableId),
}

impl Scheduled {
    /// The store that handles the item; `None` if PD, TiDB or TiUP does.
    pub(crate) fn store(&self) -> Option<StoreId> {
        match self {
            Scheduled::Raft(envelope) => Some(envelope.to.store),
            Scheduled::Recorded(_, item) => item.store(),
            Scheduled::PeerTick(timer)
            | Scheduled::PdHeartbeatTick(timer)
            | Scheduled::MergeCheck(timer)
            | Scheduled::StaleTick(timer)
            | Scheduled::Written(timer, _)
            | Scheduled::ApplyDue(timer) => Some(timer.store),
            Scheduled::ConnectionDue(timer)
            | Scheduled::ConnectionLost(timer)
            | Scheduled::KeepaliveExpired(timer)
            | Scheduled::StoreAnswer(timer, _) => Some(timer.store),
            Scheduled::StoreTick(incarnation)
            | Scheduled::SnapshotSent { incarnation, .. }
            | Scheduled::SplitAnswer(_, _, incarnation)
            | Scheduled::StoreList(incarnation, _)
            | Scheduled::StoreResponse(_, incarnation) => Some(incarnation.store),
            Scheduled::OperatorStep(request) => Some(request.target.store),
            Scheduled::GetStore { .. }
            | Scheduled::AskStores(_)
            | Scheduled::AskMember(..)
            | Scheduled::AskSplit(..)
            | Scheduled::PdReconnected
            | Scheduled::StoreHeartbeat(..)
            | Scheduled::RegionHeartbeat(_)
            | Scheduled::PdDue
            | Scheduled::TidbPoll
            | Scheduled::RetrySplits { .. }
            | Scheduled::TidbGc
            | Scheduled::TiupDue(_)
            | Scheduled::Request(..)
            | Scheduled::Query(_) => None,
        }
    }

    /// The ID of the item's message, if that is recorded.
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other item carries an ID")]
    pub(crate) fn recorded_as(&self) -> Option<MessageId> {
        match self {
            Scheduled::Raft(envelope) => envelope.recorded_as,
            Scheduled::Recorded(id, _) => Some(*id),
            _ => None,
        }
    }
}

/// One incarnation of a store's process, from a start to a stop. An item for an earlier incarnation
/// is ignored by a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Incarnation {
    pub(crate) store: StoreId,
    pub(crate) incarnation: u64,
}

/// A timer of one peer in one incarnation of its process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PeerTimer {
    pub(crate) store: StoreId,
    pub(crate) region: RegionId,
    /// Distinguishes this peer state machine from the region's earlier and later ones.
    pub(crate) serial: u64,
}

/// A timer of the connection with index `conn` from `store` to `target`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ConnectionTimer {
    pub(crate) store: StoreId,
    pub(crate) target: StoreId,
    pub(crate) conn: u8,
    /// Distinguishes the current phase of the connection's task from earlier ones.
    pub(crate) serial: u64,
}

#[derive(Debug, Default)]
pub(crate) struct EventQueue {
    scheduled: TimeQueue<Scheduled>,
    seq: u64,
}

impl EventQueue {
    pub(crate) fn push(&mut self, at: Millis, item: Scheduled) {
        self.seq += 1;
        self.scheduled.push(at, item);
    }

    /// Removes a snapshot that is on its way to the peer `to`, and the report of its completion.
    /// Returns the IDs of the removed messages that are recorded.
    pub(crate) fn cancel_snapshot(&mut self, region: RegionId, to: PeerId) -> Vec<MessageId> {
        let is_snapshot = |item: &Scheduled| {
            if let Scheduled::Raft(envelope) = item {
                return matches!(envelope.body, MessageBody::Snapshot(..))
                    && envelope.region == region
                    && envelope.to.id == to;
            }
            if let Scheduled::SnapshotSent { region: sent_region, to: peer, .. } = item {
                return *sent_region == region && peer.id == to;
            }
            false
        };
        let snapshots = self.items().filter(|item| is_snapshot(item));
        let recorded = snapshots.filter_map(Scheduled::recorded_as).collect();
        self.scheduled.retain(|item| !is_snapshot(item));
        recorded
    }

    pub(crate) fn next_due_time(&self) -> Option<Millis> {
        self.scheduled.next_due_time()
    }

    /// Removes the next item and returns it with its time, if it is due by `until`.
    pub(crate) fn pop(&mut self, until: Millis) -> Option<(Millis, Scheduled)> {
        self.scheduled.pop(until)
    }

    pub(crate) fn items(&self) -> impl Iterator<Item = &Scheduled> {
        self.scheduled.items()
    }

    /// A number no other call has returned.
    pub(crate) fn next_serial(&mut self) -> u64 {
        self.seq += 1;
        self.seq
    }
}
