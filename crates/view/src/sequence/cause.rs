//! Finds the event from which *Why?* traces a message: the reason why it was dropped, or else why
//! it was sent.

use sim::fault::Node;
use sim::recorded::{DropReason, Fate, MessageContent, PeerBody, RaftMessageType, RecordedMessage};
use sim::{Command, Event, EventId, EventKind, Millis, Recording, RegionId};

/// `fate` is that of the message at the shown moment. `None` for a message that only follows from
/// the start of the run, such as one of the first election.
pub(super) fn cause_of(
    message: &RecordedMessage,
    fate: Fate,
    recording: &Recording,
    events: &[Event],
) -> Option<EventId> {
    if let Fate::Lost(at, reason) | Fate::Discarded(at, reason) = fate
        && let Some(cause) =
            cause_of_drop(message, reason, recording.region(), events_until(events, at))
    {
        return Some(cause);
    }

    // A peer's own cause is only its election. What it sends in answer has the cause of the
    // message that began the exchange: an entry that adds a learner leads back to PD's operator.
    let mut first = message;
    while (is_between_peers(first) || first.cause.is_none())
        && let Some(trigger) = first.trigger.and_then(|id| recording.get(id))
    {
        first = trigger;
    }
    if is_campaign(first) {
        let events = events_until(events, first.sent_at);
        return silence_of_leader(first.from, recording.region(), events).or(first.cause);
    }
    first.cause.or(message.cause)
}

fn cause_of_drop(
    message: &RecordedMessage,
    reason: DropReason,
    region: RegionId,
    events: &[Event],
) -> Option<EventId> {
    use EventKind as E;
    let RecordedMessage { from, to, .. } = *message;
    if reason == DropReason::LinkCut {
        // A connection and a lookup both need the way back, too.
        return cut_of(from, to, events).or_else(|| cut_of(to, from, events));
    }
    last_event(events, |kind| match (reason, kind) {
        (DropReason::StoreStopped, E::StoreStopped(store, _))
        | (DropReason::NoConnection, E::StorePaused(store)) => to == Node::Store(*store),
        (DropReason::SenderStopped, E::StoreStopped(store, _))
        | (DropReason::ReplicationPaused, E::ReplicationUpdated { store, .. })
        | (
            DropReason::StoreUnknownToPd,
            E::StoreErased(store) | E::StoreForgotten(store) | E::StoreStatusChanged { store, .. },
        ) => from == Node::Store(*store),
        (
            DropReason::NoAddress | DropReason::Blacklisted,
            E::ResolveFailed { store, target, .. },
        ) => (from, to) == (Node::Store(*store), Node::Store(*target)),
        (DropReason::PeerDestroyed, E::PeerDestroyed { region: own, store, .. })
        | (DropReason::Canceled, E::SnapshotCanceled { region: own, to: store, .. }) => {
            *own == region && to == Node::Store(*store)
        }
        (DropReason::StaleHeartbeat, E::HeartbeatRefused { region: own, .. }) => *own == region,
        (DropReason::InjectedFault, E::Commanded(Command::SetMessageFaults { links, .. })) => {
            links.directed_pairs().any(|link| link == (from, to))
        }
        (DropReason::PdUnavailable, E::PdLeaderLost) => true,
        _ => false,
    })
}

/// The failure that keeps the Region's last leader from reaching a `candidate`. A follower only
/// notices silence, so no message and no event names that as its cause.
fn silence_of_leader(candidate: Node, region: RegionId, events: &[Event]) -> Option<EventId> {
    let (elected, leader) =
        events.iter().enumerate().rev().find_map(|(index, event)| match event.kind {
            EventKind::BecameLeader { region: led, peer, .. } if led == region => {
                Some((index, peer.store))
            }
            _ => None,
        })?;
    let stop = last_event(events, |kind| match kind {
        EventKind::StoreStopped(store, _) | EventKind::StorePaused(store) => *store == leader,
        _ => false,
    });
    stop.filter(|stop| stop.0 > elected as u64).or_else(|| cut_of(leader.into(), candidate, events))
}

/// The command that has cut a link, unless it was healed since.
fn cut_of(from: Node, to: Node, events: &[Event]) -> Option<EventId> {
    let last_change = last_event(events, |kind| match kind {
        EventKind::Commanded(Command::Cut(links) | Command::Heal(Some(links))) => {
            links.directed_pairs().any(|link| link == (from, to))
        }
        EventKind::Commanded(Command::Heal(None)) => true,
        _ => false,
    })?;
    let is_cut =
        matches!(events[last_change.0 as usize].kind, EventKind::Commanded(Command::Cut(_)));
    is_cut.then_some(last_change)
}

fn last_event(events: &[Event], is_wanted: impl Fn(&EventKind) -> bool) -> Option<EventId> {
    events.iter().rposition(|event| is_wanted(&event.kind)).map(|index| EventId(index as u64))
}

fn events_until(events: &[Event], moment: Millis) -> &[Event] {
    &events[..events.partition_point(|event| event.at <= moment)]
}

fn is_between_peers(message: &RecordedMessage) -> bool {
    matches!(message.content, MessageContent::Peer { .. })
}

fn is_campaign(message: &RecordedMessage) -> bool {
    matches!(&message.content, MessageContent::Peer { body: PeerBody::Raft(raft), .. }
        if raft.msg_type == RaftMessageType::MsgRequestPreVote)
}
