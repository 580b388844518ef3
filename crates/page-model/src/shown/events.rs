//! The refusals and the causes of an event, which both the narration and the panel tell.

use scenario::{ConsoleOutcome, Request, Run};
use sim::{Command, Event, EventId, EventKind};
use text::text;
use view::Lang;
use view::why::{CausePath, WhySummary};
use view::words::narration::TableNames;

use crate::choices::state::State;
use crate::runs::advice::WhyQuestion;
use crate::runs::names::cluster_name;

/// Adds to the `text` of a command's event which clusters refused the command. They have no event
/// for it, and would seem never to have got it.
pub(crate) fn with_refusals(text: String, event: &Event, run: &Run, lang: Lang) -> String {
    let EventKind::Commanded(command) = &event.kind else { return text };
    let request = Request::Command(Command::clone(command));
    let issued =
        run.issued().iter().find(|issued| issued.at == event.at && issued.request == request);
    let mut refusing = Vec::new();
    for (cluster, outcome) in issued.iter().flat_map(|issued| &issued.outcomes).enumerate() {
        if let Some(ConsoleOutcome::Refused(_)) = outcome {
            refusing.push(cluster_name(run, cluster, lang));
        }
    }
    if refusing.is_empty() {
        return text;
    }
    text!(lang, "focus-event-refused", event = text, releases = lang.list(&refusing))
}

/// The chain of causes from `event`, which answers the question, and its summary.
pub(crate) fn trace_causes(
    state: State<'_>,
    asked: WhyQuestion,
    event: EventId,
) -> (CausePath, WhySummary) {
    let view = state.runs.cluster_view(asked.cluster);
    let events = state.runs.events_so_far(asked.cluster);
    let names = TableNames::from_view(view);
    let behaviors = state.runs.on_screen().behaviors()[asked.cluster].behaviors;
    let path = CausePath::new(events, event, &behaviors, &names, state.choices.lang);
    let summary = WhySummary::new(asked.question, &path, events, view, state.choices.lang);
    (path, summary)
}
