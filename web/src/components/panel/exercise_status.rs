//! The goals and the verdict of an exercise, which stay in view at the foot of its panel.
//!
//! An `Attempt` is the judge's assessment of what the student has done so far, in the first
//! cluster. It is *met* while its goals hold, and *lost* once it can no longer be solved.

use scenario::story::{Exercise, StatedHealth, StepRole};
use scenario::{Attempt, Condition, Step};
use text::text;
use view::guide::Awaited;
use view::state::replicas::ReplicasByTable;
use view::words::phrases;
use yew::{Callback, Html, classes, html};

use super::exercise::reality_fold;
use crate::components::links::next_lesson_link;
use crate::components::platform::course_standing;
use crate::components::{send_on_single_click, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::debrief::DebriefMsg;
use page_model::choices::exercise::ExerciseMsg;
use page_model::messages::Msg;

/// The verdict, the goals, and the buttons that lead on. Harm precedes the goals, so that no tick
/// is seen without it. `cause` is a lesson's question about the cause.
pub(crate) fn exercise_status(model: &Model, cause: Html, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let scenario = model.runs.on_screen().run().scenario();
    let (Some(exercise), Some(attempt)) = (&scenario.exercise, model.state().attempt()) else {
        // There is no attempt during a replay, or at a moment before the exercise.
        let key = if model.runs.current.is_replaying() { "replaying" } else { "looking-back" };
        return html! { <p class="mute">{ lang.text(key) }</p> };
    };

    let is_solved = model.state().is_solved_and_settled(&attempt);
    let is_solution_kept = !is_solved && model.state().was_task_solved();
    let has_verdict = is_solved || attempt.is_lost() || !attempt.harms.is_empty();
    // A solution that was played has no commands of the student to rate.
    let has_debrief = model.state().activity().ends_with_debrief()
        && !attempt.is_solution_played
        && !model.choices.classroom.is_without_credit();
    // In a drill, the goals would give the cause away. A solved task with a debrief needs the room.
    let hides_goals = model.state().activity().is_drill_like_task() || (is_solved && has_debrief);
    let met = attempt.goals_met.iter().filter(|is_met| **is_met).count();
    html! {
        <>
            <section class="turn goals" data-testid="exercise" tabindex="0"
                aria-label={lang.text("site-exercise")}>
                if is_solution_kept {
                    <strong data-testid="solution-kept">
                        { lang.text("lesson-solution-kept") }
                    </strong>
                }
                <ul class="verdicts">
                    { harm_items(model, &attempt) }
                    { named_cause_item(model, exercise) }
                </ul>
                <div role="status" data-testid="exercise-outcome">
                    { attempt_outcome(model, &attempt) }
                </div>
                { cause }
                if !hides_goals && !has_verdict {
                    <b>{ text!(lang, "exercise-tally", met, count = exercise.goals.len()) }</b>
                }
                if !hides_goals { <ul>{ goal_items(model, exercise, &attempt) }</ul> }
            </section>
            <div class="act">
                if has_debrief { { debrief_button(model, is_solved, send) } }
                // The way on from a solved task leads through its debrief.
                if (is_solved && !has_debrief) || is_solution_kept { { next_lesson_link(model) } }
                { back_to_start_button(model, send) }
            </div>
        </>
    }
}

/// The button that ends the attempt with its debrief. Before the task is solved, it warns that the
/// debrief shows the solution.
fn debrief_button(model: &Model, is_solved: bool, send: &Callback<Msg>) -> Html {
    let (class, key) =
        if is_solved { ("primary", "oncall-finish") } else { ("screen-link", "lesson-give-up") };
    html! {
        <button type="button" {class} data-testid="open-debrief"
            onclick={send_on_single_click(send, DebriefMsg::Open.into())}>
            { model.choices.lang.text(key) }
        </button>
    }
}

pub(crate) fn back_to_start_button(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="screen-link" data-testid="exercise-back"
            onclick={send_on_single_click(send, Msg::Exercise(ExerciseMsg::BackToStart))}>
            { model.choices.lang.text("exercise-back") }
        </button>
    }
}

/// An item of the exercise's checklist. Screen readers get the text `status_key` for the symbol.
fn checklist_item(
    model: &Model,
    class: &'static str,
    symbol: &'static str,
    status_key: &'static str,
    label: &str,
) -> Html {
    html! {
        <li {class}>
            <b aria-hidden="true">{ symbol }</b>
            <span class="unseen">{ model.choices.lang.text(status_key) }{ " " }</span>
            { with_inline_code(label) }
        </li>
    }
}

/// A checklist item for each goal. An open goal also shows its progress, unless the student is not
/// allowed to see the cluster.
fn goal_items(model: &Model, exercise: &Exercise, attempt: &Attempt) -> Html {
    let lang = model.choices.lang;
    let replicas = ReplicasByTable::from_view(model.runs.cluster_view(0));
    let hosts = view::words::names::store_hosts(model.runs.cluster_view(0));
    let goals = exercise.goals.iter().zip(&attempt.goals_met).enumerate();
    let items = goals.map(|(index, (goal, met))| {
        let mut label = match exercise.goal_wording(index) {
            Some(wording) => wording.get(lang).to_owned(),
            None => phrases::describe_goal(&goal.condition, goal.holds, hosts.naming(lang)),
        };
        if *met {
            return checklist_item(model, "met", "✓", "goal-met", &label);
        }
        if model.state().activity().hides_cluster() {
            return checklist_item(model, "open", "○", "goal-open", &label);
        }

        // Add how many of the goal's replicas are in place, or that the table has none to count.
        match (replicas.progress(&goal.condition), &goal.condition) {
            (Some((done, all)), _) if done < all => {
                label = format!("{label} · {}", text!(lang, "goal-progress", done, all));
            }
            (None, Condition::Available(_)) => {
                label = format!("{label} · {}", lang.text("goal-no-replica"));
            }
            (Some(_) | None, _) => {}
        }
        // A student who has tried something is told what is in the way.
        if attempt.command_count > 0 && replicas.is_blocked(&goal.condition) {
            label = format!("{label} · {}", lang.text("goal-blocked"));
        }
        checklist_item(model, "open", "○", "goal-open", &label)
    });
    items.collect()
}

/// The checklist item that says whether the student has named the right cause, as a drill asks.
fn named_cause_item(model: &Model, exercise: &Exercise) -> Html {
    let lang = model.choices.lang;
    let run = model.runs.on_screen().run();
    if !exercise.rules.asks_cause {
        return Html::default();
    }
    if let Some(flaw) = course::diagnosis_failure(run) {
        return checklist_item(model, "bad", "✗", "oncall-failed", flaw.get(lang));
    }
    let cause = run.scenario().title.get(lang);
    checklist_item(model, "met", "✓", "goal-met", &text!(lang, "class-true-cause", cause))
}

/// A checklist item for each harm that the student caused, and for why the run does not count.
fn harm_items(model: &Model, attempt: &Attempt) -> Html {
    let run = model.runs.on_screen().run();
    let harms = attempt.harms.iter().map(|harm| run.explain_harm(0, harm, model.choices.lang));
    let mismatches =
        attempt.start_mismatch.iter().map(|mismatch| mismatch.text(model.choices.lang));
    harms
        .chain(mismatches)
        .map(|label| checklist_item(model, "bad", "✗", "goal-harm", &label))
        .collect()
}

/// The cure or solution that issued the run's last command, with its index among the steps.
pub(super) fn watched_step(model: &Model) -> Option<(usize, &Step)> {
    let run = model.runs.on_screen().run();
    let index = run.issued().last()?.origin.step()?;
    let step = run.scenario().steps.get(index)?;
    step.optional.then_some((index, step))
}

/// The status above the goals: the result of a watched cure, the verdict on a solved exercise,
/// or else guidance on how to go on.
fn attempt_outcome(model: &Model, attempt: &Attempt) -> Html {
    // A watched step without a role is a cure.
    if let Some((step_index, step)) = watched_step(model)
        && step.role == StepRole::Plain
    {
        return cure_outcome(model, attempt, step_index, step);
    }
    let run = model.runs.on_screen().run();
    // The cluster is repaired, but the student has not named the right cause.
    if attempt.is_met() && course::diagnosis_failure(run).is_some() {
        let verdict = model.choices.lang.text("oncall-repaired-only");
        return html! { <strong class="bad">{ verdict }</strong> };
    }
    if model.state().is_solved_and_settled(attempt) && !attempt.is_solution_played {
        return solved_outcome(model, attempt);
    }
    guidance(model, attempt)
}

/// Describes the cure that is being watched. Once it has finished, also says whether it helped.
fn cure_outcome(model: &Model, attempt: &Attempt, step_index: usize, step: &Step) -> Html {
    let lang = model.choices.lang;
    let has_finished = attempt.is_solved() || model.runs.on_screen().run().is_step_done(step_index);
    let result = if has_finished { step.outcome() } else { None };
    html! {
        <>
            if let Some(withdrawal) = model.runs.on_screen().withdrawals.cure(step_index) {
                <strong class="bad">{ withdrawal.headline(lang) }</strong>
            } else if let Some((health, outcome)) = result {
                <strong class={classes!((*health == StatedHealth::Broken).then_some("bad"))}>
                    { if *health == StatedHealth::Broken { "✗ " } else { "✓ " } }
                    { outcome.get(lang) }
                </strong>
            }
            <p>
                if step.has_title() { <b>{ step.title.get(lang) }</b>{ ". " } }
                { with_inline_code(step.text.get(lang)) }
            </p>
            if model.state().is_solved_and_settled(attempt) {
                <p>{ lang.text("lesson-played") }</p>
            }
        </>
    }
}

/// The verdict on an exercise that the student has solved with their own commands.
fn solved_outcome(model: &Model, attempt: &Attempt) -> Html {
    let lang = model.choices.lang;
    let run = model.runs.on_screen().run();
    html! {
        <>
            <strong>{ text!(lang, "exercise-solved", count = attempt.command_count) }</strong>
            if let Some(warning) = course::repair_warning(run) {
                <p>{ "△ " }{ with_inline_code(warning.get(lang)) }</p>
            }
            if model.choices.classroom.is_assisted(&model.choices.exercise) {
                <p>{ lang.text("lesson-assisted") }</p>
            }
            { course_standing(model) }
        </>
    }
}

/// Explains a known mistake that the student has made, and the state of the attempt.
fn guidance(model: &Model, attempt: &Attempt) -> Html {
    let lang = model.choices.lang;
    let steps = &model.runs.on_screen().run().scenario().steps;
    let mistake = attempt.mistake_step.map(|index| &steps[index]);
    let may_advise = model.state().may_show_advice();
    // Once the goals hold, an earlier mistake no longer needs explaining.
    let shown_mistake = if attempt.is_met() || !may_advise { None } else { mistake };

    // The student is stuck if nothing is under way, there is no other advice to give, and the
    // cluster is waiting for nothing that ends soon.
    let is_stuck = attempt.is_idle
        && mistake.is_none()
        && attempt.conditional_hints.is_empty()
        && model.runs.pace.awaited.is_none_or(Awaited::is_long);
    // The first state that applies is shown.
    let states = [
        (model.state().is_solved_and_settled(attempt), "lesson-played"),
        (attempt.is_met(), "lesson-holding"),
        (model.state().has_failure_explained_cause(), "lesson-lost-and-explained"),
        (attempt.is_lost() && model.state().activity().hides_cluster(), "lesson-lost-for-good"),
        (attempt.is_lost() && model.state().was_task_solved(), "lesson-experiment-failed"),
        (attempt.is_lost(), "lesson-lost"),
        (is_stuck && may_advise, "exercise-idle"),
    ];
    html! {
        <>
            { for shown_mistake.map(|mistake| html! {
                <>
                    <p>{ with_inline_code(mistake.text.get(lang)) }</p>
                    { reality_fold(model, &mistake.reality) }
                </>
            }) }
            if let Some((_, key)) = states.into_iter().find(|(applies, _)| *applies) {
                <p>{ lang.text(key) }</p>
            }
        </>
    }
}
