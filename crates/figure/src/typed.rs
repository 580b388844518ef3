//! The lines of a step as one types them for a real cluster.

use scenario::{Line, Query, Request, Scenario, Step, Text, Wait, is_real};
use sim::Command;
use sim::ids::{MINUTE, SECOND};
use text::{Lang, text};
use view::words::phrases;

pub(crate) fn of_cure(step: &Step, scenario: &Scenario) -> Text {
    Text::of(|lang| {
        let lines = step.lines.iter().map(|line| {
            // The request knows only the first of the patch releases that behave alike.
            if line.written.starts_with("tiup cluster upgrade ") {
                line.written.clone()
            } else {
                of_request(&line.request, scenario, lang)
            }
        });
        Vec::from_iter(lines).join("\n")
    })
}

/// The real commands of a step as its author wrote them, with what has to be waited for. Its other
/// lines make the failure happen, and nobody should copy those.
pub(crate) fn of_step(step: &Step, scenario: &Scenario) -> Text {
    Text::of(|lang| {
        let mut shown = Vec::new();
        for at in 0..=step.lines.len() {
            for manual in step.manual_before(at) {
                shown.push(format!("# {}\n{manual}", lang.text("story-not-simulated")));
            }
            let Some(Line { written, request, .. }) = step.lines.get(at) else { break };
            let is_awaited = matches!(request, Request::Wait(Wait::Until { .. }));
            if is_real(written) {
                shown.push(written.clone());
            } else if is_real(&request.to_string()) || is_awaited && !shown.is_empty() {
                shown.push(of_request(request, scenario, lang));
            }
        }
        shown.join("\n")
    })
}

/// What one types for a real cluster. Where only the simulation has such a command, a comment.
fn of_request(request: &Request, scenario: &Scenario, lang: Lang) -> String {
    let text = match request {
        Request::Wait(Wait::Until { condition, .. }) => {
            text!(lang, "cure-wait-until", goal = phrases::goal(condition, true, lang))
        }
        Request::Wait(Wait::For(ms)) if *ms < 2 * MINUTE => {
            text!(lang, "cure-wait-seconds", count = ms.div_ceil(SECOND))
        }
        Request::Wait(Wait::For(ms)) => {
            text!(lang, "cure-wait-minutes", count = ms.div_ceil(MINUTE))
        }
        Request::Command(Command::SetLoad { writes_per_minute: 0, .. }) => {
            lang.text("cure-load-off").to_owned()
        }
        Request::Command(Command::SetLoad { .. }) => lang.text("cure-load-on").to_owned(),
        Request::Command(Command::AddStores(stores)) => {
            let ids: Vec<String> = stores.iter().map(|store| store.id.to_string()).collect();
            text!(lang, "cure-add-stores", stores = lang.list(&ids))
        }
        Request::Query(Query::Metrics(_)) => lang.text("cure-metrics").to_owned(),
        Request::Command(_) | Request::Query(_) => scenario.as_operator(request).to_string(),
    };
    if is_real(&text) { scenario.named(text) } else { format!("# {text}") }
}
