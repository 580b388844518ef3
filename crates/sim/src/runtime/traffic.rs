//! The most recent messages, for observers. Most messages arrive within milliseconds, so a page
//! that looks once a frame would never find them in the queue. The simulation never reads this.

use std::collections::VecDeque;

use crate::base::ids::{Millis, RegionId};
use crate::proto::fault::{MessageKind, Node};
use crate::proto::message::GetStoreError;
use crate::runtime::event_queue::Scheduled;
use crate::runtime::network::{Envelope, MessageBody};

/// The number of messages kept: a few seconds of a small, busy cluster.
const MAX_MESSAGES: usize = 1024;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrafficMessage {
    pub from: Node,
    pub to: Node,
    /// The Region of a message between peers.
    pub region: Option<RegionId>,
    pub content: TrafficContent,
    pub sent_at: Millis,
    pub arrives_at: Millis,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TrafficContent {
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
    /// A vote or pre-vote was refused.
    VoteRefused,
    /// The sender cannot append the leader's entries, because it lacks earlier ones.
    LacksEntries,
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

impl TrafficContent {
    /// Whether it asks for a vote or a pre-vote, or answers such a request.
    pub fn is_vote(self) -> bool {
        use TrafficContent::{Granted, RequestPreVote, RequestVote, VoteRefused};
        matches!(self, RequestPreVote | RequestVote | Granted | VoteRefused)
    }
}

/// The most recent messages, oldest first.
#[derive(Debug, Default)]
pub struct TrafficLog {
    recent: VecDeque<TrafficMessage>,
    total: u64,
}

impl TrafficLog {
    /// The number of messages since the start, including those no longer kept.
    pub fn total(&self) -> u64 {
        self.total
    }

    /// The kept messages that followed the first `seen` ones.
    pub fn since(&self, seen: u64) -> impl DoubleEndedIterator<Item = &TrafficMessage> {
        let unseen = self.total.saturating_sub(seen).min(self.recent.len() as u64) as usize;
        self.recent.range(self.recent.len() - unseen..)
    }

    /// Records a message between peers, unless it is raftstore's own housekeeping.
    pub(crate) fn record_raft_message(
        &mut self,
        sent_at: Millis,
        arrives_at: Millis,
        envelope: &Envelope,
    ) {
        let Some(content) = traffic_content(&envelope.body) else { return };
        let from = envelope.from.store.into();
        let to = envelope.to.store.into();
        self.push(TrafficMessage {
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
    pub(crate) fn record_pd_message(
        &mut self,
        sent_at: Millis,
        arrives_at: Millis,
        item: &Scheduled,
    ) {
        let (from, to, content) = match item {
            Scheduled::GetStore { timer, .. } => {
                (timer.store.into(), Node::Pd, TrafficContent::Lookup)
            }
            Scheduled::StoreAnswer(timer, answer) => match **answer {
                Ok(_) => (Node::Pd, timer.store.into(), TrafficContent::Address),
                // This is the store's own timeout: PD sent nothing.
                Err(GetStoreError::Unreachable) => return,
                Err(_) => (Node::Pd, timer.store.into(), TrafficContent::NoAddress),
            },
            Scheduled::StoreHeartbeat(heartbeat, _) => match heartbeat.report {
                Some(_) => (heartbeat.store.into(), Node::Pd, TrafficContent::Report),
                None => (heartbeat.store.into(), Node::Pd, TrafficContent::Heartbeat),
            },
            Scheduled::StoreResponse(response, to) if response.plan.is_some() => {
                (Node::Pd, to.store.into(), TrafficContent::Order)
            }
            Scheduled::OperatorStep(order) => {
                (Node::Pd, order.target.store.into(), TrafficContent::Order)
            }
            _ => return,
        };
        self.push(TrafficMessage { from, to, region: None, content, sent_at, arrives_at });
    }

    fn push(&mut self, message: TrafficMessage) {
        if self.recent.len() == MAX_MESSAGES {
            self.recent.pop_front();
        }
        self.recent.push_back(message);
        self.total += 1;
    }
}

/// Classifies a message between peers for display; `None` for raftstore's own messages.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other kinds are no messages of raft-rs")]
fn traffic_content(body: &MessageBody) -> Option<TrafficContent> {
    let (MessageBody::Raft(message) | MessageBody::Snapshot(message, ..)) = body else {
        return None;
    };
    Some(match body.kind()? {
        MessageKind::MsgAppendResponse if message.reject => TrafficContent::LacksEntries,
        MessageKind::MsgRequestVoteResponse | MessageKind::MsgRequestPreVoteResponse
            if message.reject =>
        {
            TrafficContent::VoteRefused
        }
        MessageKind::MsgAppend => match message.entries.last() {
            Some(entry) => TrafficContent::Entries(entry.index),
            None => TrafficContent::Commit(message.commit),
        },
        MessageKind::MsgAppendResponse => TrafficContent::Has(message.index),
        MessageKind::MsgRequestVote => TrafficContent::RequestVote,
        MessageKind::MsgRequestPreVote => TrafficContent::RequestPreVote,
        MessageKind::MsgRequestVoteResponse | MessageKind::MsgRequestPreVoteResponse => {
            TrafficContent::Granted
        }
        MessageKind::MsgSnapshot => TrafficContent::Snapshot,
        MessageKind::MsgTimeoutNow => TrafficContent::TransferLeader,
        MessageKind::MsgHeartbeat => TrafficContent::Heartbeat,
        MessageKind::MsgHeartbeatResponse => TrafficContent::HeartbeatResponse,
        _ => return None,
    })
}
