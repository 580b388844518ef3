//! The chain of causes as the page shows it, from an event back to a command or a failure. Each
//! step has its time, its text, and the release behavior that decided it, if any.

use sim::event::Event;
use sim::{EventId, EventKind, Millis, ReleaseBehaviors};

use super::{WhyGraph, event_index};
use crate::Lang;
use crate::judgement::RecoveryBug;
use crate::words::behavior::{self, BehaviorValueText};
use crate::words::narration::{Importance, TableNames, describe, significance};

/// The most causes outside the chain that are listed with one step.
const MAX_OTHER_CAUSES: usize = 4;

/// How an event came about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausePath {
    /// From the event itself to one that has no cause.
    pub causes: Vec<Cause>,
    /// The number of all events that led to the event, including itself.
    pub event_count: usize,
}

/// One event of the chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    pub event: EventId,
    pub at: Millis,
    pub text: String,
    pub role: CauseRole,
    pub importance: Importance,
    /// The release behavior that decided the event, with its value in this cluster.
    pub decided_by: Option<DecidedBy>,
    /// The event's causes outside the chain. Their own causes are not listed.
    pub other_causes: Vec<Cause>,
}

/// The part that an event has in a chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CauseRole {
    /// An event that only passes the effect on.
    Link,
    /// A bug of the release. A chain has at most one.
    RootCause,
    /// The command that set the chain off.
    Trigger,
}

/// A behavior that differs between releases, as the page presents it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecidedBy {
    /// The question that the behavior decides.
    pub question: &'static str,
    /// The behavior's value in this cluster.
    pub value: BehaviorValueText,
}

impl CausePath {
    /// Traces `event` back to its trigger, and describes each step in `lang`. `behaviors` are
    /// those of the cluster's release.
    pub fn new(
        events: &[Event],
        event: EventId,
        behaviors: &ReleaseBehaviors,
        names: &TableNames,
        lang: Lang,
    ) -> CausePath {
        let describe_cause = |id: EventId, others| {
            let event = &events[event_index(id)];
            let sentence = describe(event, names, lang);
            let decided_by = significance(&event.kind).behavior.map(|behavior| DecidedBy {
                question: behavior::question(behavior, lang),
                value: behavior::values(behavior, lang)[behavior.get(behaviors)],
            });
            Cause {
                event: id,
                at: event.at,
                text: sentence.text,
                role: match event.kind {
                    EventKind::Commanded(_) => CauseRole::Trigger,
                    _ => CauseRole::Link,
                },
                importance: sentence.importance,
                decided_by,
                other_causes: others,
            }
        };

        let graph = WhyGraph::new(events, event);
        let chain = graph.chain(events);
        let mut causes = Vec::new();
        for &step in &chain {
            // With each step, list a few of its causes that the chain does not pass through.
            let off_chain =
                events[event_index(step)].causes.iter().filter(|id| !chain.contains(id));
            let others = off_chain.take(MAX_OTHER_CAUSES).map(|id| describe_cause(*id, Vec::new()));
            causes.push(describe_cause(step, others.collect()));
        }
        let is_bug = |cause: &&mut Cause| {
            RecoveryBug::from_event(&events[event_index(cause.event)].kind).is_some()
        };
        if let Some(bug) = causes.iter_mut().find(is_bug) {
            bug.role = CauseRole::RootCause;
        }
        CausePath { causes, event_count: graph.len() }
    }
}
