//! Why a Region needed an election. A follower only notices silence, so the recorded cause of an
//! election is the previous leadership, not the failure that ended it.

use sim::fault::Node;
use sim::{Command, Event, EventId, EventKind as E, StoreId};

use super::index;

/// The failure that silenced the previous leader, if `event` is an election that followed one.
pub(super) fn failure_before(events: &[Event], event: EventId) -> Option<EventId> {
    let E::BecameLeader { region, peer: winner, .. } = events[index(event)].kind else {
        return None;
    };
    let earlier = &events[..index(event)];
    let since = earlier.iter().rposition(|event| {
        matches!(event.kind, E::BecameLeader { region: of, .. }
            | E::ForceLeaderEntered { region: of, .. } if of == region)
    })?;
    // After a forced leader, the recorded causes lead to the unsafe recovery.
    let E::BecameLeader { peer: leader, .. } = earlier[since].kind else { return None };
    let at =
        (since..earlier.len()).find(|at| silences(&earlier[*at..], leader.store, winner.store));
    at.map(|at| EventId(at as u64))
}

/// Whether the first event keeps the leader's heartbeats from the follower until the last one.
fn silences(events: &[Event], leader: StoreId, follower: StoreId) -> bool {
    let mut later = events.iter().map(|event| &event.kind);
    match &events[0].kind {
        // A store that starts again leads nothing.
        E::StoreStopped(store) | E::StorePanicked { store, .. } => *store == leader,
        E::StorePaused(store) if *store == leader => {
            !later.any(|kind| matches!(kind, E::StoreResumed(store) if *store == leader))
        }
        E::Commanded(Command::Cut(links)) => {
            let cuts =
                |a, b| links.from.contains(&Node::from(a)) && links.to.contains(&Node::from(b));
            (cuts(leader, follower) || links.both_ways && cuts(follower, leader))
                && !later.any(|kind| matches!(kind, E::Commanded(Command::Heal(_))))
        }
        _ => false,
    }
}
