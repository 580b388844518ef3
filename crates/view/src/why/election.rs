//! Why a Region needed an election. A follower only notices silence, so the recorded cause of an
//! election is the previous leadership, not the failure that ended it.

use sim::fault::Node;
use sim::{Command, Event, EventId, EventKind as E, StoreId};

use super::event_index;

/// The failure that silenced the previous leader, if `event` is an election that followed one.
pub(super) fn failure_before(events: &[Event], event: EventId) -> Option<EventId> {
    let E::BecameLeader { region, peer: winner, .. } = events[event_index(event)].kind else {
        return None;
    };
    let earlier = &events[..event_index(event)];

    // Find where the Region's previous leadership began.
    let previous_election = earlier.iter().rposition(|event| {
        matches!(event.kind, E::BecameLeader { region: led, .. }
            | E::ForceLeaderEntered { region: led, .. } if led == region)
    })?;
    // After a force leader, the recorded causes already lead to the unsafe recovery.
    let E::BecameLeader { peer: old_leader, .. } = earlier[previous_election].kind else {
        return None;
    };

    // The failure is the first event since then that cut the old leader off from the winner.
    let failure = (previous_election..earlier.len())
        .find(|start| silences_leader(&earlier[*start..], old_leader.store, winner.store))?;
    Some(EventId(failure as u64))
}

/// Whether the first of `events` stops the leader's heartbeats from reaching the follower, and none
/// of the later ones undoes that.
fn silences_leader(events: &[Event], leader: StoreId, follower: StoreId) -> bool {
    let mut later = events.iter().map(|event| &event.kind);
    match &events[0].kind {
        // A restart does not undo a stop, because a restarted store is no longer the leader.
        E::StoreStopped(store, _) | E::StorePanicked { store, .. } => *store == leader,
        E::StorePaused(store) if *store == leader => {
            !later.any(|kind| matches!(kind, E::StoreResumed(store) if *store == leader))
        }
        E::Commanded(Command::Cut(links)) => {
            let cuts = |from, to| {
                links.from.contains(&Node::from(from)) && links.to.contains(&Node::from(to))
            };
            (cuts(leader, follower) || (links.both_ways && cuts(follower, leader)))
                && !later.any(|kind| matches!(kind, E::Commanded(Command::Heal(_))))
        }
        _ => false,
    }
}
