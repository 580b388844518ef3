//! Explains why a student's run does not solve its exercise, and warns of a danger that a repair
//! leaves behind. A *harm* is damage that the exercise does not allow.

use scenario::story::Exercise;
use scenario::{Run, Text, library};
use sim::health::{Code, Diagnosis};
use sim::tiup::host_and_port;
use text::{Lang, text};
use view::words::phrases;

use crate::lesson::is_drill;

/// Whether a run passes at its present moment. This is cheaper than wording a [`failure_reason`].
pub(crate) fn passes(run: &Run) -> bool {
    run.attempt(0).is_some_and(|attempt| attempt.is_solved()) && diagnosis_failure(run).is_none()
}

/// The first reason why a run does not pass; `None` if it does.
pub fn failure_reason(run: &Run) -> Option<Text> {
    repair_failure(run).or_else(|| diagnosis_failure(run))
}

/// The first reason why the cluster does not count as repaired; `None` if it does. The reason never
/// reveals a drill's cause.
pub fn repair_failure(run: &Run) -> Option<Text> {
    let Some(exercise) = &run.scenario().exercise else {
        return Some(Text::from_fn(|lang| text!(lang, "class-no-exercise")));
    };
    let Some(attempt) = run.attempt(0) else {
        return Some(Text::from_fn(|lang| text!(lang, "class-not-begun")));
    };
    if attempt.is_solved() {
        return None;
    }

    // An irreversible harm is reported before an unmet goal, and a reversible one after it.
    let unmet_goal = attempt.goals_met.iter().position(|is_met| !is_met);
    let harm = attempt.harms.first().filter(|harm| harm.is_final() || unmet_goal.is_none());
    Some(Text::from_fn(|lang| match (&attempt.start_mismatch, harm, unmet_goal) {
        (Some(start_mismatch), ..) => start_mismatch.text(lang),
        (None, Some(harm), _) => run.explain_harm(0, harm, lang),
        (None, None, Some(index)) => {
            text!(lang, "class-open-goal", goal = describe_goal(exercise, index, lang))
        }
        (None, None, None) => text!(lang, "class-not-held"),
    }))
}

/// The goal with this index, in its author's words if there are any.
pub(crate) fn describe_goal(exercise: &Exercise, index: usize, lang: Lang) -> String {
    let check = &exercise.goals[index];
    match exercise.goal_wording(index) {
        Some(wording) => wording.get(lang).to_owned(),
        None => phrases::describe_goal(&check.condition, check.holds, lang.into()),
    }
}

/// Why the student's diagnosis is missing or wrong. `None` if it is right, or the exercise asks for
/// none. A cause is named by the ID of the drill that has it.
pub fn diagnosis_failure(run: &Run) -> Option<Text> {
    let scenario = run.scenario();
    if !scenario.exercise.as_ref()?.rules.asks_cause {
        return None;
    }
    let Some(named_id) = run.named_cause() else {
        return Some(Text::from_fn(|lang| text!(lang, "class-no-cause")));
    };
    if named_id == scenario.id {
        return None;
    }

    let title = library::load(named_id).map(|drill| drill.title);
    Some(Text::from_fn(|lang| {
        let cause = title.as_ref().map_or(named_id, |title| title.get(lang));
        text!(lang, "class-wrong-cause", cause)
    }))
}

/// A danger that a repair has left behind, and that does not fail the run.
pub(crate) struct RepairWarning {
    pub(crate) text: Text,
    /// The index in [`Run::issued`] of the command that caused it, if that is known.
    pub(crate) request_index: Option<usize>,
}

/// The dangers of a repair that do not fail the run; `None` if it has none.
pub fn repair_warning(run: &Run) -> Option<Text> {
    let warnings = warnings(run);
    if warnings.is_empty() {
        return None;
    }
    Some(Text::from_fn(|lang| {
        warnings.iter().map(|warning| warning.text.get(lang)).collect::<Vec<_>>().join(" ")
    }))
}

pub(crate) fn warnings(run: &Run) -> Vec<RepairWarning> {
    let blamed_request = |harm| run.blame(0, harm).map(|blame| blame.request_index);
    let mut warnings = Vec::new();

    let tolerated = if is_drill(&run.scenario().id) { run.tolerated_harms(0) } else { Vec::new() };
    for harm in &tolerated {
        let text = Text::from_fn(|lang| run.explain_harm(0, harm, lang));
        warnings.push(RepairWarning { text, request_index: blamed_request(harm) });
    }

    // A command that is named as the cause of a harm needs no second, milder sentence.
    let harms = run.attempt(0).map(|attempt| attempt.harms).unwrap_or_default();
    let blamed: Vec<usize> = harms.iter().chain(&tolerated).filter_map(blamed_request).collect();
    for index in run.leftover_changes(0).into_iter().filter(|index| !blamed.contains(index)) {
        let command = run.command_text(&run.issued()[index].request);
        let text = Text::from_fn(|lang| text!(lang, "class-leftover-setting", command));
        warnings.push(RepairWarning { text, request_index: Some(index) });
    }

    if let Some(text) = shared_machine_warning(run) {
        warnings.push(RepairWarning { text, request_index: None });
    }
    warnings
}

/// A warning if the student has added a store on a machine with so many voters that Regions would
/// lose their majority with that machine. No exercise forbids this, so it does not fail the run.
fn shared_machine_warning(run: &Run) -> Option<Text> {
    let cluster = &run.clusters()[0].cluster;
    let findings = Diagnosis::from_facts(&cluster.facts()).findings;
    let shared_machine = findings.iter().find(|finding| finding.code == Code::SharedMachine)?;

    let initial_stores = &run.scenario().setup.stores;
    let added_store = shared_machine
        .stores
        .iter()
        .find(|id| initial_stores.iter().all(|store| store.meta.id != **id))?;
    let (host, _) = host_and_port(&cluster.store_meta(cluster.store(*added_store)?).address);
    Some(Text::from_fn(|lang| text!(lang, "class-one-machine", host)))
}
