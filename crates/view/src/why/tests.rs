//! Causes of small runs made by hand, and of the incident's first minutes.

use sim::event::StopKind;
use sim::{Command, EventKind, Millis, PdCommand, StoreId};

use super::*;

fn event(kind: EventKind, causes: &[u64]) -> Event {
    Event::new(Millis::ZERO, kind, causes.iter().map(|id| EventId(*id)).collect())
}

#[test]
fn the_chain_leads_back_to_a_command() {
    let events = [
        event(EventKind::Commanded(Command::Pd(PdCommand::RemoveTombstone)), &[]),
        event(EventKind::RegionCacheReset, &[]),
        event(EventKind::StoreErased(StoreId(502)), &[0]),
        event(EventKind::StoreStopped(StoreId(1), StopKind::Abrupt), &[1, 2]),
    ];
    let why = WhyGraph::new(&events, EventId(3));
    assert_eq!(why.chain(&events), [EventId(3), EventId(1)]);
    assert_eq!(why.len(), 4);
    assert_eq!(WhyGraph::new(&events, EventId(2)).chain(&events), [EventId(2), EventId(0)]);
}
