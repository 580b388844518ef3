//! Converts the lines of a scenario's step into the commands that an operator would type for a real
//! cluster. A command is *real* if a real tool accepts it, and not only the simulation.

use scenario::{
    Bound, ClusterMeasure, Condition, Query, Request, Scenario, Step, StepLine, Text, Wait, is_real,
};
use sim::ids::{MINUTE, SECOND};
use sim::{Command, StoreId};
use text::{Lang, text};
use view::words::phrases;

/// All lines of a cure (a step that repairs a failure), as commands or comments.
pub(crate) fn cure_commands(step: &Step, scenario: &Scenario) -> Text {
    Text::from_fn(|lang| {
        let lines = step.lines.iter().map(|line| {
            // An upgrade is shown as the author wrote it. The parsed request would print another
            // version number: the first of the patch releases that behave like the written one.
            if line.written.starts_with("tiup cluster upgrade ") {
                line.written.clone()
            } else {
                request_line(&line.request, scenario, lang)
            }
        });
        lines.collect::<Vec<_>>().join("\n")
    })
}

/// The real commands of a step as its author wrote them, and the waits that follow them. The other
/// lines, which inject the failure, are left out because nobody should copy them.
pub(crate) fn step_commands(step: &Step, scenario: &Scenario) -> Text {
    Text::from_fn(|lang| {
        let mut shown = Vec::new();
        // A *manual* command is one that an operator has to run, but that is not simulated. It is
        // listed before a line or after the last one, so the range includes the end.
        for index in 0..=step.lines.len() {
            for manual in step.manual_before(index) {
                shown.push(format!("# {}\n{manual}", lang.text("story-not-simulated")));
            }
            let Some(StepLine { written, request, .. }) = step.lines.get(index) else { break };

            // A wait is shown only once there is a command before it to wait for.
            let waits_after_command =
                matches!(request, Request::Wait(Wait::Until { .. })) && !shown.is_empty();
            // A line that is not real as written may still have a real equivalent.
            if is_real(written) {
                shown.push(written.clone());
            } else if is_real(&request.to_string()) || waits_after_command {
                shown.push(request_line(request, scenario, lang));
            }
        }
        shown.join("\n")
    })
}

/// A request as a command for a real cluster, or as a `#` comment if there is no such command.
fn request_line(request: &Request, scenario: &Scenario, lang: Lang) -> String {
    let text = match request {
        Request::Wait(Wait::Until { condition, .. }) => wait_instruction(condition, lang),
        // Short waits are given in seconds, and longer ones in minutes.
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
        Request::Command(_) | Request::Query(_) => scenario.as_real_request(request).to_string(),
    };
    // Instructions, and commands that only the simulation has, become shell comments.
    if is_real(&text) { scenario.with_cluster_name(text) } else { format!("# {text}") }
}

/// The instruction to wait until `condition` holds, as a sentence. Most conditions reuse their
/// wording as an exercise's goal; common ones where that does not fit have their own text.
fn wait_instruction(condition: &Condition, lang: Lang) -> String {
    let with_stores = |key, ids: &[StoreId]| {
        let stores = lang.list(&ids.iter().map(StoreId::to_string).collect::<Vec<_>>());
        lang.format(key, &[("count", &ids.len()), ("stores", &stores)])
    };
    let should_hold = true;
    let goal = phrases::describe_goal(condition, should_hold, lang);
    match condition {
        Condition::Running(ids) => with_stores("cure-wait-running", ids),
        Condition::Down(ids) => with_stores("cure-wait-down", ids),
        Condition::Disconnected(ids) => with_stores("cure-wait-disconnected", ids),
        Condition::Within(measure, bound) => {
            let bound = describe_bound(bound, lang);
            match measure {
                ClusterMeasure::Leaders(store) => text!(lang, "cure-wait-leaders", store, bound),
                ClusterMeasure::Regions(store) => text!(lang, "cure-wait-regions", store, bound),
                ClusterMeasure::Replicas(table) => text!(lang, "cure-wait-replicas", table, bound),
                ClusterMeasure::Progress(table) => text!(lang, "cure-wait-progress", table, bound),
                ClusterMeasure::Operators => text!(lang, "cure-wait-operators", bound),
                _ => text!(lang, "cure-wait-for", goal),
            }
        }
        // The goal is inserted after "Wait until". These goals begin with a name, which keeps its
        // capital letter. All others get a lower-case first letter in English.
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

/// A bound on a count, in words, such as "at least 3".
fn describe_bound(bound: &Bound, lang: Lang) -> String {
    match *bound {
        // A count cannot be negative, so "at most 0" is simply "0".
        Bound::AtMost(0) => 0.to_string(),
        Bound::Exactly(count) => count.to_string(),
        Bound::AtMost(count) => text!(lang, "goal-at-most", count),
        Bound::AtLeast(count) => text!(lang, "goal-at-least", count),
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
            assert_eq!(wait_instruction(&condition, Lang::En), format!("Wait until {sentence}"));
        }
    }
}
