//! Converts the lines of a scenario's step into the commands that an operator would type for a real
//! cluster. A command is *real* if a real tool accepts it, and not only the simulation.

use scenario::{
    Bound, Condition, Line, Measure, Query, Request, Scenario, Step, Text, Wait, is_real,
};
use sim::ids::{MINUTE, SECOND};
use sim::{Command, StoreId};
use text::{Lang, text};
use view::words::phrases;

/// All lines of a cure (a step that repairs a failure), as commands or comments.
pub(crate) fn of_cure(step: &Step, scenario: &Scenario) -> Text {
    Text::of(|lang| {
        let lines = step.lines.iter().map(|line| {
            // Keep the author's version number: the parsed request knows only the first of the
            // patch releases that behave alike.
            if line.written.starts_with("tiup cluster upgrade ") {
                line.written.clone()
            } else {
                of_request(&line.request, scenario, lang)
            }
        });
        Vec::from_iter(lines).join("\n")
    })
}

/// The real commands of a step as its author wrote them, and the waits that follow them. The other
/// lines, which inject the failure, are left out because nobody should copy them.
pub(crate) fn of_step(step: &Step, scenario: &Scenario) -> Text {
    Text::of(|lang| {
        let mut shown = Vec::new();
        // The range includes the end, because a manual command may follow the last line.
        for index in 0..=step.lines.len() {
            for manual in step.manual_before(index) {
                shown.push(format!("# {}\n{manual}", lang.text("story-not-simulated")));
            }
            let Some(Line { written, request, .. }) = step.lines.get(index) else { break };

            // A wait is of interest only after a command.
            let waits_after_command =
                matches!(request, Request::Wait(Wait::Until { .. })) && !shown.is_empty();
            if is_real(written) {
                shown.push(written.clone());
            } else if is_real(&request.to_string()) || waits_after_command {
                shown.push(of_request(request, scenario, lang));
            }
        }
        shown.join("\n")
    })
}

/// A request as a command for a real cluster, or as a `#` comment if there is no such command.
fn of_request(request: &Request, scenario: &Scenario, lang: Lang) -> String {
    let text = match request {
        Request::Wait(Wait::Until { condition, .. }) => wait_until(condition, lang),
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

/// The instruction to wait until `condition` holds, as a sentence. Most conditions reuse their
/// wording as an exercise's goal; common ones where that does not fit have their own text.
fn wait_until(condition: &Condition, lang: Lang) -> String {
    let with_stores = |key, ids: &[StoreId]| {
        let stores = lang.list(&Vec::from_iter(ids.iter().map(StoreId::to_string)));
        lang.format(key, &[("count", &ids.len()), ("stores", &stores)])
    };
    let goal = phrases::goal(condition, true, lang);
    match condition {
        Condition::Running(ids) => with_stores("cure-wait-running", ids),
        Condition::Down(ids) => with_stores("cure-wait-down", ids),
        Condition::Disconnected(ids) => with_stores("cure-wait-disconnected", ids),
        Condition::Within(measure, bound) => {
            let bound = match *bound {
                Bound::AtMost(0) => 0.to_string(),
                Bound::Exactly(count) => count.to_string(),
                Bound::AtMost(count) => text!(lang, "goal-at-most", count),
                Bound::AtLeast(count) => text!(lang, "goal-at-least", count),
            };
            match measure {
                Measure::Leaders(store) => text!(lang, "cure-wait-leaders", store, bound),
                Measure::Regions(store) => text!(lang, "cure-wait-regions", store, bound),
                Measure::Replicas(table) => text!(lang, "cure-wait-replicas", table, bound),
                Measure::Progress(table) => text!(lang, "cure-wait-progress", table, bound),
                Measure::Operators => text!(lang, "cure-wait-operators", bound),
                _ => text!(lang, "cure-wait-for", goal),
            }
        }
        // These goals begin with a name, which keeps its case. The others continue the sentence in
        // lower case.
        Condition::Healthy(_)
        | Condition::Alert(_)
        | Condition::PdHasLeader
        | Condition::PdMembersRun(_)
        | Condition::TiupFinished => text!(lang, "cure-wait-until", goal),
        _ => {
            let mut goal = goal;
            if lang == Lang::En {
                goal[..1].make_ascii_lowercase();
            }
            text!(lang, "cure-wait-until", goal)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_reads_as_a_sentence() {
        for (condition, sentence) in [
            ("running 2", "store 2 runs"),
            ("down 2,3", "PD shows stores 2, 3 as Down"),
            ("leaders on 2 at most 0", "the leader count of store 2 is 0"),
            ("available a.b", "the TiFlash replicas of a.b are complete"),
        ] {
            let Ok(Request::Wait(Wait::Until { condition, .. })) =
                scenario::parse(&format!("wait until {condition}"))
            else {
                panic!("{condition} is no condition");
            };
            assert_eq!(wait_until(&condition, Lang::En), format!("Wait until {sentence}"));
        }
    }
}
