//! The chain of causes as the page shows it: from an event back to a command or a failure, each
//! step with its time, what it is about, and the behaviour that decided it.

use sim::event::Event;
use sim::{EventId, Knobs, Millis};

use super::{WhyGraph, about, index};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::words::knob::{self, KnobValue};
use crate::words::narration::{Importance, Names, describe, significance};

/// How many other causes are listed with one.
const OTHERS: usize = 4;

/// How an event came about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Path {
    /// From the event itself to one that has no cause.
    pub causes: Vec<Cause>,
    /// How many events led to it, itself included.
    pub events: usize,
}

/// One event of the chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    pub event: EventId,
    pub at: Millis,
    pub text: String,
    pub importance: Importance,
    /// The behaviour that decided it, as this cluster has it.
    pub decided_by: Option<DecidedBy>,
    pub about: Option<EntityRef>,
    /// Its causes outside of the chain, without causes of their own.
    pub others: Vec<Cause>,
}

/// A behaviour that differs by release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecidedBy {
    /// What it decides.
    pub question: &'static str,
    /// How this cluster has it.
    pub value: KnobValue,
}

impl Path {
    pub fn to(events: &[Event], event: EventId, knobs: &Knobs, names: &Names, lang: Lang) -> Path {
        let cause = |id: EventId, others| {
            let event = &events[index(id)];
            let sentence = describe(event, names, lang);
            let decided_by = significance(&event.kind).knob.map(|knob| DecidedBy {
                question: knob::question(knob, lang),
                value: knob::values(knob, lang)[knob.get(knobs)],
            });
            Cause {
                event: id,
                at: event.at,
                text: sentence.text,
                importance: sentence.importance,
                decided_by,
                about: about::about(&event.kind),
                others,
            }
        };
        let graph = WhyGraph::of(events, event);
        let chain = graph.chain(events);
        let with_others = |id: &EventId| {
            let causes = events[index(*id)].causes.iter();
            let others = causes.filter(|other| !chain.contains(other)).take(OTHERS);
            cause(*id, others.map(|other| cause(*other, Vec::new())).collect())
        };
        Path { causes: chain.iter().map(with_others).collect(), events: graph.len() }
    }
}
