//! The recorded messages of one Region, as plain data: what was sent, why, and what became of it.
//! The simulation never reads them. `runtime/recorder.rs` writes them.

use std::sync::Arc;

use crate::base::ids::{EventId, Millis, RegionId, StoreId};
use crate::base::region::{Peer, Region, RegionEpoch};
use crate::base::release::Release;
use crate::proto::fault::Node;
use crate::proto::message::{
    GetStoreError, MemberQuestion, PeerChange, PeerReport, RecoveryPlan, RegionHeartbeat,
    ScheduleRequest, SplitId,
};

/// The number of a message in its recording, from 0. Each replay of a run gives it the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageId(pub u64);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedMessage {
    pub id: MessageId,
    pub from: Node,
    pub to: Node,
    pub sent_at: Millis,
    /// The release that behaves most like the sender. It decides the names of some fields.
    pub release: Release,
    pub content: MessageContent,
    pub fate: Fate,
    /// The recorded message that the sender was handling when it sent this one.
    pub trigger: Option<MessageId>,
    /// The event behind the sender's state, such as its election or PD's new operator.
    pub cause: Option<EventId>,
}

/// What became of a message, and when.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It travels, or waits for a connection or for a stalled process.
    Underway,
    Delivered(Millis),
    /// It never arrived.
    Lost(Millis, DropReason),
    /// It arrived at the receiver's address, and had no effect there.
    Discarded(Millis, DropReason),
}

/// Why a message had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DropReason {
    LinkCut,
    /// The command `drop` has hit it.
    InjectedFault,
    /// The receiver's process does not run, or is not the one that asked.
    StoreStopped,
    SenderStopped,
    /// The receiver runs, but has not accepted a connection: it is stalled, or has moved.
    NoConnection,
    /// The sender's lookup of the receiver's address has failed.
    NoAddress,
    Blacklisted,
    QueueFull,
    /// DR Auto-Sync does not list the receiver as available.
    ReplicationPaused,
    /// The leader has canceled the snapshot.
    Canceled,
    /// The receiving peer was destroyed, or has been replaced by a newer one.
    PeerDestroyed,
    /// The store has no peer of the Region, and this kind of message creates none.
    NoPeer,
    /// The receiver knows that the sender is no longer a member.
    SenderRemoved,
    /// Another Region on the store still has some of the keys.
    RangeOverlaps,
    /// PD's order is for a leader or an epoch that has changed since.
    OutdatedOrder,
    /// The store is still executing an earlier plan of unsafe recovery.
    BusyWithPlan,
    PdUnavailable,
    /// PD has no record of the sender's store, or lists it as Tombstone.
    StoreUnknownToPd,
    /// PD has a newer Region for these keys, or a newer term.
    StaleHeartbeat,
}

/// The fields of a message, as far as they concern the recorded Region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageContent {
    /// kvproto: `raft_serverpb.RaftMessage`.
    Peer {
        from: Peer,
        to: Peer,
        epoch: RegionEpoch,
        body: PeerBody,
    },
    RegionHeartbeat(Box<RegionHeartbeat>),
    OperatorStep(Box<ScheduleRequest>),
    /// A store heartbeat with a report for unsafe recovery. `peer` is `None` if the store reports
    /// no peer of the Region.
    Report {
        step: u64,
        peer: Option<PeerReport>,
    },
    /// A plan of unsafe recovery, without its tasks for other Regions.
    Plan(Box<RecoveryPlan>),
    /// kvproto: `pdpb.AskBatchSplitRequest`.
    AskSplit {
        region: Arc<Region>,
        split_count: usize,
    },
    /// kvproto: `pdpb.AskBatchSplitResponse`. `None` if PD refuses.
    SplitIds(Option<Vec<SplitId>>),
    /// kvproto: `pdpb.GetStoreRequest`.
    GetStore(StoreId),
    /// kvproto: `pdpb.GetStoreResponse`.
    StoreAddress(StoreId, Result<String, GetStoreError>),
    /// kvproto: `pdpb.GetAllStoresRequest`.
    GetAllStores,
    /// kvproto: `pdpb.GetAllStoresResponse`, with the ID of each store.
    AllStores(Vec<StoreId>),
    MemberQuestion(MemberQuestion),
}

/// The payload of a message between peers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerBody {
    Raft(RaftFields),
    HibernateRequest,
    HibernateResponse,
    /// With the index of the PrepareMerge.
    WantRollbackMerge(u64),
    CheckStalePeer,
    /// kvproto: `RaftMessage.merge_target`.
    MergedInto(RegionId),
    /// kvproto: `RaftMessage.is_tombstone`.
    Tombstone,
}

/// raft-rs: `eraftpb.Message`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftFields {
    pub msg_type: RaftMessageType,
    pub term: u64,
    pub log_term: u64,
    pub index: u64,
    pub entries: Vec<EntryRun>,
    pub commit: u64,
    pub commit_term: u64,
    pub reject: bool,
    pub reject_hint: u64,
    /// The index and the term of `snapshot.metadata`.
    pub snapshot: Option<(u64, u64)>,
}

/// The kinds of raft-rs's messages.
pub type RaftMessageType = raft::eraftpb::MessageType;

/// Consecutive log entries of one term and one kind. A message can carry thousands of writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryRun {
    pub first_index: u64,
    pub last_index: u64,
    pub term: u64,
    pub kind: EntryKind,
}

/// What a log entry holds. kvproto: `raft_cmdpb.AdminCmdType`, from `CompactLog` on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryKind {
    /// A new leader's first entry.
    Empty,
    Write,
    CompactLog,
    /// An empty list leaves the joint state.
    ChangePeer(Vec<PeerChange>),
    /// With the new Regions.
    BatchSplit(Vec<RegionId>),
    /// With the target.
    PrepareMerge(RegionId),
    /// With the source.
    CommitMerge(RegionId),
    RollbackMerge,
}

impl Fate {
    /// The fate as it was at `moment`.
    pub fn as_of(self, moment: Millis) -> Fate {
        match self {
            Fate::Delivered(at) | Fate::Lost(at, _) | Fate::Discarded(at, _) if at <= moment => {
                self
            }
            Fate::Underway | Fate::Delivered(_) | Fate::Lost(..) | Fate::Discarded(..) => {
                Fate::Underway
            }
        }
    }

    pub fn drop_reason(self) -> Option<DropReason> {
        match self {
            Fate::Lost(_, reason) | Fate::Discarded(_, reason) => Some(reason),
            Fate::Underway | Fate::Delivered(_) => None,
        }
    }
}
