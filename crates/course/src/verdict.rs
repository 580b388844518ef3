//! Why a run does not solve its exercise, and what is dangerous about one that does.

use scenario::{Run, Text, library};
use sim::health::{Code, Diagnosis};
use sim::tiup::host_and_port;
use text::text;
use view::words::phrases;

/// The first reason why a run does not pass; `None` if it does.
pub fn shortcoming(run: &Run) -> Option<Text> {
    flaw_of_repair(run).or_else(|| flaw_of_cause(run))
}

/// The first reason why the cluster does not count as repaired. It never gives a drill's cause
/// away.
pub fn flaw_of_repair(run: &Run) -> Option<Text> {
    let Some(exercise) = &run.scenario().exercise else {
        return Some(Text::of(|lang| text!(lang, "class-no-exercise")));
    };
    let Some(attempt) = run.attempt(0) else {
        return Some(Text::of(|lang| text!(lang, "class-not-begun")));
    };
    let open = attempt.met.iter().position(|met| !met);
    let harm = attempt.harms.first().filter(|harm| harm.is_final() || open.is_none());
    let reason = |lang| match (&attempt.foul, harm, open) {
        (Some(foul), ..) => foul.text(lang),
        (None, Some(harm), _) => run.explain(0, harm, lang),
        (None, None, Some(open)) => {
            let check = &exercise.goals[open];
            let goal = exercise.wording(open).map(|wording| wording.get(lang).to_owned());
            let goal = goal.unwrap_or_else(|| phrases::goal(&check.condition, check.holds, lang));
            text!(lang, "class-open-goal", goal)
        }
        (None, None, None) => text!(lang, "class-not-held"),
    };
    (!attempt.is_solved()).then(|| Text::of(reason))
}

/// Why the learner's diagnosis does not count, in an exercise that asks for one.
pub fn flaw_of_cause(run: &Run) -> Option<Text> {
    let scenario = run.scenario();
    if !scenario.exercise.as_ref()?.rules.asks_cause {
        return None;
    }
    let Some(named) = run.named_cause() else {
        return Some(Text::of(|lang| text!(lang, "class-no-cause")));
    };
    if named == scenario.id {
        return None;
    }
    let title = library::load(named).map(|drill| drill.title);
    Some(Text::of(|lang| {
        let cause = title.as_ref().map_or(named, |title| title.get(lang));
        text!(lang, "class-wrong-cause", cause)
    }))
}

/// Says that a store which was added shares its machine with so many voters that Regions would lose
/// their majority with it. No task demands otherwise, so the result stays the same.
pub fn warning(run: &Run) -> Option<Text> {
    let (cluster, setup) = (&run.worlds()[0].cluster, &run.scenario().setup);
    let findings = Diagnosis::of(&cluster.facts()).findings;
    let shared = findings.iter().find(|finding| finding.code == Code::SharedMachine)?;
    let added = shared.stores.iter().find(|id| setup.stores.iter().all(|it| it.meta.id != **id))?;
    let (host, _) = host_and_port(&cluster.store_meta(cluster.store(*added)?).address);
    Some(Text::of(|lang| text!(lang, "class-one-machine", host)))
}
