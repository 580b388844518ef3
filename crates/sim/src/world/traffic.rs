//! The most recent messages, for observers. Most messages arrive within milliseconds, so a page
//! that looks once a frame would never find them in the queue. The simulation never reads this.

use std::collections::VecDeque;

use crate::base::ids::{Millis, RegionId};
use crate::proto::fault::{MessageKind, Node};
use crate::proto::message::GetStoreError;
use crate::world::event_queue::Scheduled;
use crate::world::network::{Body, Envelope};

/// The number of messages kept: a few seconds of a small, busy cluster.
const KEPT: usize = 1024;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message {
    pub from: Node,
    pub to: Node,
    /// The Region of a message between peers.
    pub region: Option<RegionId>,
    pub content: Content,
    pub sent_at: Millis,
    pub arrives_at: Millis,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// Log entries up to this index.
    Entries(u64),
    /// No entries, only the leader's commit index.
    Commit(u64),
    /// The sender's log matches the leader's up to this index.
    Has(u64),
    RequestVote,
    RequestPreVote,
    /// A vote or pre-vote.
    Granted,
    /// Entries or a vote were refused.
    Rejected,
    Snapshot,
    /// The leader hands over to the receiver.
    TransferLeader,
    /// A Raft heartbeat, or a store's heartbeat to PD.
    Heartbeat,
    HeartbeatResponse,
    /// A store asks PD for an address.
    Lookup,
    /// PD answers with the address.
    Address,
    /// PD answers without one.
    NoAddress,
    /// A step of an operator, or a plan of unsafe recovery.
    Order,
    /// A store's report for unsafe recovery.
    Report,
}

/// The most recent messages, oldest first.
#[derive(Debug, Default)]
pub struct TrafficLog {
    recent: VecDeque<Message>,
    total: u64,
}

impl TrafficLog {
    /// The number of messages since the start, including those no longer kept.
    pub fn total(&self) -> u64 {
        self.total
    }

    /// The kept messages that followed the first `seen` ones.
    pub fn since(&self, seen: u64) -> impl DoubleEndedIterator<Item = &Message> {
        let unseen = self.total.saturating_sub(seen).min(self.recent.len() as u64) as usize;
        self.recent.range(self.recent.len() - unseen..)
    }

    /// Records a message between peers, unless it is raftstore's own housekeeping.
    pub(crate) fn note_raft(&mut self, sent_at: Millis, arrives_at: Millis, envelope: &Envelope) {
        let Some(content) = content(&envelope.body) else { return };
        let from = envelope.from.store.into();
        let to = envelope.to.store.into();
        self.push(Message {
            from,
            to,
            region: Some(envelope.region),
            content,
            sent_at,
            arrives_at,
        });
    }

    /// Records a scheduled item if it is a message between a store and PD.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are timers, or are not drawn")]
    pub(crate) fn note_pd(&mut self, sent_at: Millis, arrives_at: Millis, item: &Scheduled) {
        let (from, to, content) = match item {
            Scheduled::GetStore { timer, .. } => (timer.store.into(), Node::Pd, Content::Lookup),
            Scheduled::StoreAnswer(timer, answer) => match **answer {
                Ok(_) => (Node::Pd, timer.store.into(), Content::Address),
                // This is the store's own timeout: PD sent nothing.
                Err(GetStoreError::Unreachable) => return,
                Err(_) => (Node::Pd, timer.store.into(), Content::NoAddress),
            },
            Scheduled::StoreHeartbeat(heartbeat, _) => match heartbeat.report {
                Some(_) => (heartbeat.store.into(), Node::Pd, Content::Report),
                None => (heartbeat.store.into(), Node::Pd, Content::Heartbeat),
            },
            Scheduled::StoreResponse(response, to) if response.plan.is_some() => {
                (Node::Pd, to.store.into(), Content::Order)
            }
            Scheduled::Schedule(order) => (Node::Pd, order.target.store.into(), Content::Order),
            _ => return,
        };
        self.push(Message { from, to, region: None, content, sent_at, arrives_at });
    }

    fn push(&mut self, message: Message) {
        if self.recent.len() == KEPT {
            self.recent.pop_front();
        }
        self.recent.push_back(message);
        self.total += 1;
    }
}

/// Classifies a message between peers for display; `None` for raftstore's own messages.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other kinds are no messages of raft-rs")]
fn content(body: &Body) -> Option<Content> {
    let (Body::Raft(message) | Body::Snapshot(message, ..)) = body else { return None };
    Some(match body.kind()? {
        _ if message.reject => Content::Rejected,
        MessageKind::MsgAppend => match message.entries.last() {
            Some(entry) => Content::Entries(entry.index),
            None => Content::Commit(message.commit),
        },
        MessageKind::MsgAppendResponse => Content::Has(message.index),
        MessageKind::MsgRequestVote => Content::RequestVote,
        MessageKind::MsgRequestPreVote => Content::RequestPreVote,
        MessageKind::MsgRequestVoteResponse | MessageKind::MsgRequestPreVoteResponse => {
            Content::Granted
        }
        MessageKind::MsgSnapshot => Content::Snapshot,
        MessageKind::MsgTimeoutNow => Content::TransferLeader,
        MessageKind::MsgHeartbeat => Content::Heartbeat,
        MessageKind::MsgHeartbeatResponse => Content::HeartbeatResponse,
        _ => return None,
    })
}
