//! The “Your turn” panel: the exercise of a lesson or an incident, with its goals, hints and
//! solutions. An `Attempt` is the judge's assessment of what the learner has done so far. A *cure*
//! is an optional step of an incident that the learner can watch being played. A *drill* is an
//! exercise whose cause the learner has to find and name. An attempt is *met* while its goals hold,
//! and *lost* once it can no longer be solved. The exercise is judged in the first cluster.

use scenario::story::{Exercise, StatedHealth, StepRole};
use scenario::{Attempt, Condition, Step, StepLine};
use text::text;
use view::guide::Awaited;
use view::state::replicas::ReplicasByTable;
use view::words::phrases;
use yew::{Callback, Event, Html, InputEvent, classes, html};

use super::classroom::{lesson_card, link_field, next_lesson_link};
use super::cluster::target_names;
use super::steps::step_buttons;
use super::{send_if_some, send_on_event, with_inline_code};
use crate::effects;
use crate::model::classroom::lesson::LessonMsg;
use crate::model::classroom::progress::ProgressMsg;
use crate::model::exercise::ExerciseMsg;
use crate::model::{Model, Msg};

/// The panel that follows the scenario's steps. `cause` is inserted below the task.
pub(crate) fn exercise_panel(model: &Model, cause: Html, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let scenario = model.runs.on_screen().run().scenario();
    let Some(exercise) = &scenario.exercise else { return Html::default() };
    let heading = html! {
        <h2 id="turn">
            { lang.text("site-exercise") }{ " · " }{ with_inline_code(exercise.title.get(lang)) }
            // With several clusters, name the one in which the exercise is judged.
            if model.frame.clusters.len() > 1 {
                { " · " }{ model.cluster_name(0) }
            }
        </h2>
    };
    // There is no attempt to show during a replay, or while the learner looks at the past.
    let Some(attempt) = model.attempt() else {
        let key = if model.runs.current.is_replaying() { "replaying" } else { "looking-back" };
        return html! {
            <section class="turn" aria-labelledby="turn">
                { heading }<p class="goals mute">{ lang.text(key) }</p>
            </section>
        };
    };

    let is_solved = is_solved_and_settled(model, &attempt);
    html! {
        <section class={classes!("turn", is_solved.then_some("solved"))} data-testid="exercise"
            aria-labelledby="turn">
            { heading }
            <div class="goals">
                <p>{ with_inline_code(exercise.text.get(lang)) }</p>
                { cause }
                <ul>
                    { goal_items(model, exercise, &attempt) }
                    { named_cause_item(model, exercise) }
                    { harm_items(model, &attempt) }
                </ul>
                if model.frame.clusters.len() > 1 {
                    <p data-testid="exercise-target">
                        { text!(lang, "exercise-target", clusters = target_names(model)) }
                    </p>
                }
                <div role="status" data-testid="exercise-outcome">
                    { attempt_outcome(model, &attempt) }
                </div>
                { watched_commands(model) }
                { hint_list(model, &attempt) }
                if is_solved { { hand_in_controls(model, send) } }
                { exercise_buttons(model, exercise, &attempt, is_solved, send) }
                if is_solved && model.classroom.lesson().is_some() { { lesson_card(model) } }
                { solutions(model, send) }
                if !is_solved && model.activity().is_course() && model.can_hand_in() {
                    <details class="to-try">
                        <summary>{ lang.text("handin-unsolved") }</summary>
                        { hand_in_controls(model, send) }
                    </details>
                }
            </div>
        </section>
    }
}

/// The row of buttons below the checklist: next lesson, hint, reveal the picture, and start over.
fn exercise_buttons(
    model: &Model,
    exercise: &Exercise,
    attempt: &Attempt,
    is_solved: bool,
    send: &Callback<Msg>,
) -> Html {
    // A task may hide the picture so that the learner has to find the cause with commands. After
    // the last hint, the learner may reveal it, except in a drill.
    let has_all_hints = model.exercise.hints_shown >= exercise.hints.len();
    let can_reveal = model.activity().is_find_out_task()
        && has_all_hints
        && !model.activity().is_drill_like_task();
    html! {
        <div class="button-row">
            if is_solved { { next_lesson_link(model) } }
            { hint_button(model, attempt, send) }
            if can_reveal {
                <button type="button" data-testid="reveal"
                    onclick={send_on_event(send, LessonMsg::RevealPicture.into())}>
                    { model.lang.text("lesson-reveal") }
                </button>
            }
            <button type="button" data-testid="exercise-back"
                onclick={send_on_event(send, Msg::Exercise(ExerciseMsg::BackToStart))}>
                { model.lang.text("exercise-back") }
            </button>
        </div>
    }
}

/// Whether the judge passes the run, the learner has named the right cause if a drill asks for it,
/// and no Region is still electing a leader.
fn is_solved_and_settled(model: &Model, attempt: &Attempt) -> bool {
    attempt.is_solved()
        && course::diagnosis_failure(model.runs.on_screen().run()).is_none()
        && !model.guide.verdict(0).is_electing()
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
            <span class="unseen">{ model.lang.text(status_key) }{ " " }</span>
            { with_inline_code(label) }
        </li>
    }
}

/// A checklist item for each goal. An open goal also shows its progress, unless the learner is not
/// allowed to see the cluster.
fn goal_items(model: &Model, exercise: &Exercise, attempt: &Attempt) -> Html {
    // In a drill, the goals would give the cause away.
    if model.activity().is_drill_like_task() {
        return Html::default();
    }
    let lang = model.lang;
    let replicas = ReplicasByTable::from_view(model.cluster_view(0));
    let goals = exercise.goals.iter().zip(&attempt.goals_met).enumerate();
    let items = goals.map(|(index, (goal, met))| {
        let mut label = match exercise.goal_wording(index) {
            Some(wording) => wording.get(lang).to_owned(),
            None => phrases::describe_goal(&goal.condition, goal.holds, lang),
        };
        if *met {
            return checklist_item(model, "met", "✓", "goal-met", &label);
        }
        if model.activity().hides_cluster() {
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
        // A learner who has tried something is told what is in the way.
        if attempt.command_count > 0 && replicas.is_blocked(&goal.condition) {
            label = format!("{label} · {}", lang.text("goal-blocked"));
        }
        checklist_item(model, "open", "○", "goal-open", &label)
    });
    items.collect()
}

/// The checklist item that says whether the learner has named the right cause, as a drill asks.
fn named_cause_item(model: &Model, exercise: &Exercise) -> Html {
    let lang = model.lang;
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

/// A checklist item for each harm that the learner caused, and for why the run does not count.
fn harm_items(model: &Model, attempt: &Attempt) -> Html {
    let run = model.runs.on_screen().run();
    let harms = attempt.harms.iter().map(|harm| run.explain_harm(0, harm, model.lang));
    let mismatches = attempt.start_mismatch.iter().map(|mismatch| mismatch.text(model.lang));
    harms
        .chain(mismatches)
        .map(|label| checklist_item(model, "bad", "✗", "goal-harm", &label))
        .collect()
}

/// The hints that the learner has asked for, followed by the *conditional hints*: those that the
/// exercise gives by itself in response to what the learner has tried.
pub(super) fn hint_list(model: &Model, attempt: &Attempt) -> Html {
    let exercise = &model.runs.on_screen().run().scenario().exercise;
    let requested_count = model.exercise.hints_shown;
    let hints = exercise.iter().flat_map(|exercise| &exercise.hints).take(requested_count);
    let mut shown = Vec::new();
    // Once the goals hold, hints have nothing to add.
    if !attempt.is_met() {
        shown.extend(hints);
        // Conditional hints say what to do next, so a drill withholds them until the learner asks
        // for a first hint. They are of no use once the attempt is lost.
        let is_withheld = model.classroom.drill().is_some() && requested_count == 0;
        if !is_withheld && !attempt.is_lost() {
            shown.extend(attempt.conditional_hints.iter());
        }
    }
    html! {
        <ol class="hints" aria-live="polite">
            { for shown.iter().map(|hint| html! {
                <li>{ with_inline_code(hint.get(model.lang)) }</li>
            }) }
        </ol>
    }
}

/// The button for the next hint. It stays after the last one, so that it keeps the focus.
pub(super) fn hint_button(model: &Model, attempt: &Attempt, send: &Callback<Msg>) -> Html {
    let exercise = &model.runs.on_screen().run().scenario().exercise;
    let total = exercise.as_ref().map_or(0, |exercise| exercise.hints.len());
    let requested = model.exercise.hints_shown;
    let has_more = requested < total;
    html! {
        if total > 0 && !attempt.is_solved() {
            <button type="button" data-testid="exercise-hint"
                aria-disabled={(!has_more).to_string()}
                onclick={has_more.then(|| send_on_event(send, Msg::Exercise(ExerciseMsg::Hint)))}>
                { model.lang.text("exercise-hint") }
                { format!(" {}/{total}", total.min(requested + 1)) }
            </button>
        }
    }
}

/// A collapsed list of a lesson's solutions or an incident's cures. Opening it tells the model
/// that the learner has seen the solution.
fn solutions(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let steps = &model.runs.on_screen().run().scenario().steps;
    // An optional step without a role (solution or mistake) is a cure.
    let has_cures = steps.iter().any(|step| step.optional && step.role == StepRole::Plain);
    let solutions = steps.iter().enumerate().filter(|(_, step)| step.role == StepRole::Solution);
    let solutions: Vec<_> =
        solutions.map(|(index, step)| solution_item(model, index, step, send)).collect();
    let ontoggle = send_if_some(send, |event: Event| {
        effects::is_details_open(&event).then_some(Msg::Exercise(ExerciseMsg::SawSolution))
    });
    html! {
        if has_cures || !solutions.is_empty() {
            <details class="to-try" {ontoggle} data-testid="to-try">
                <summary>
                    { lang.text(if has_cures { "steps-solutions" } else { "lesson-solution" }) }
                </summary>
                if has_cures {
                    <ul>{ step_buttons(model, true, send) }</ul>
                } else {
                    { for solutions }
                }
            </details>
        }
    }
}

/// A solution's explanation, its commands, and a button that plays it. `index` is the solution's
/// index among the scenario's steps.
fn solution_item(model: &Model, index: usize, step: &Step, send: &Callback<Msg>) -> Html {
    let lines: Vec<_> = step.lines.iter().map(|line| line.request.to_string()).collect();
    html! {
        <div class="solution">
            <p>{ with_inline_code(step.text.get(model.lang)) }</p>
            <pre>{ lines.join("\n") }</pre>
            <button type="button" data-testid="play-solution"
                onclick={send_on_event(send, Msg::PlayStep(Some(index)))}>
                { model.lang.text("lesson-play-solution") }
            </button>
        </div>
    }
}

/// The buttons that hand in the learner's answer as a link or a file. Outside the course, a field
/// asks for the learner's name.
pub(super) fn hand_in_controls(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.can_hand_in() {
        return Html::default();
    }
    let lang = model.lang;
    let oninput = send
        .reform(|event: InputEvent| ProgressMsg::NameInput(effects::target_value(&event)).into());
    html! {
        <div class="hand-in" role="group" aria-label={lang.text("handin")}>
            if !model.activity().is_course() {
                <input type="text" value={model.classroom.name_input.clone()} {oninput}
                    maxlength="60"
                    aria-label={lang.text("name-title")} placeholder={lang.text("name-title")} />
            }
            <div class="button-row">
                <button type="button" class="primary" data-testid="exercise-link"
                    onclick={send_on_event(send, Msg::Exercise(ExerciseMsg::CopyAnswer))}>
                    { lang.text("handin-link") }
                </button>
                <button type="button" data-testid="exercise-file"
                    onclick={send_on_event(send, Msg::Exercise(ExerciseMsg::SaveAnswer))}>
                    { lang.text("handin-file") }
                </button>
            </div>
            { match &model.exercise.answer_link {
                Some(Ok(link)) => link_field(model, link, "handin"),
                Some(Err(error)) => html! { <p class="bad" role="alert">{ error.get(lang) }</p> },
                None => html! { <p class="mute">{ lang.text("exercise-link") }</p> },
            } }
        </div>
    }
}

/// The cure or solution that issued the run's last command, with its index among the steps.
fn watched_step(model: &Model) -> Option<(usize, &Step)> {
    let run = model.runs.on_screen().run();
    let index = run.issued().last()?.origin.step()?;
    let step = run.scenario().steps.get(index)?;
    step.optional.then_some((index, step))
}

/// The commands of the cure or solution being watched, with a tick for each finished one.
fn watched_commands(model: &Model) -> Html {
    let Some((step_index, step)) = watched_step(model) else { return Html::default() };
    let run = model.runs.on_screen().run();
    let newest_first = run.issued().iter().rev();
    let issued_count =
        newest_first.take_while(|issued| issued.origin.step() == Some(step_index)).count();
    // The last command may be a wait that has not ended.
    let done = issued_count - usize::from(run.active_wait().is_some());
    html! {
        <ul class="typed">
            { for step.lines.iter().enumerate().map(|(line, StepLine { request, .. })| html! {
                <li>
                    <b aria-hidden="true">{ if line < done { "✓" } else { "○" } }</b>
                    <code>{ request.to_string() }</code>
                </li>
            }) }
        </ul>
    }
}

/// The status below the checklist: the result of a watched cure, the verdict on a solved exercise,
/// or else guidance on how to go on.
fn attempt_outcome(model: &Model, attempt: &Attempt) -> Html {
    // A watched step without a role is a cure.
    if let Some((step_index, step)) = watched_step(model)
        && step.role == StepRole::Plain
    {
        return cure_outcome(model, attempt, step_index, step);
    }
    let run = model.runs.on_screen().run();
    // The cluster is repaired, but the learner has not named the right cause.
    if attempt.is_met() && course::diagnosis_failure(run).is_some() {
        return html! { <strong class="bad">{ model.lang.text("oncall-repaired-only") }</strong> };
    }
    if is_solved_and_settled(model, attempt) && !attempt.is_solution_played {
        return solved_outcome(model, attempt);
    }
    guidance(model, attempt)
}

/// Describes the cure that is being watched. Once it has finished, also says whether it helped.
fn cure_outcome(model: &Model, attempt: &Attempt, step_index: usize, step: &Step) -> Html {
    let lang = model.lang;
    let has_finished = attempt.is_solved() || model.runs.on_screen().run().is_step_done(step_index);
    let result = if has_finished { step.outcome() } else { None };
    html! {
        <>
            if let Some((health, outcome)) = result {
                <strong class={classes!((*health == StatedHealth::Broken).then_some("bad"))}>
                    { if *health == StatedHealth::Broken { "✗ " } else { "✓ " } }
                    { outcome.get(lang) }
                </strong>
            }
            <p>
                if step.has_title() { <b>{ step.title.get(lang) }</b>{ ". " } }
                { with_inline_code(step.text.get(lang)) }
            </p>
            if is_solved_and_settled(model, attempt) { <p>{ lang.text("lesson-played") }</p> }
        </>
    }
}

/// The verdict on an exercise that the learner has solved with their own commands.
fn solved_outcome(model: &Model, attempt: &Attempt) -> Html {
    let lang = model.lang;
    let run = model.runs.on_screen().run();
    let scenario = run.scenario();
    // A lesson also shows the text of its solution, which explains why the repair works. A learner
    // who never opened the solution would otherwise miss that explanation.
    let solution = if model.activity().is_course() { scenario.solution_step() } else { None };
    html! {
        <>
            <strong>{ text!(lang, "exercise-solved", count = attempt.command_count) }</strong>
            if let Some(warning) = course::repair_warning(run) {
                <p>{ "△ " }{ with_inline_code(warning.get(lang)) }</p>
            }
            if model.classroom.is_assisted(&model.exercise) {
                <p>{ lang.text("lesson-assisted") }</p>
            }
            if let Some(step_index) = solution {
                <p>{ with_inline_code(scenario.steps[step_index].text.get(lang)) }</p>
            }
        </>
    }
}

/// Explains a known mistake that the learner has made, and the state of the attempt. With neither
/// to report, says how to begin.
fn guidance(model: &Model, attempt: &Attempt) -> Html {
    let lang = model.lang;
    let steps = &model.runs.on_screen().run().scenario().steps;
    let mistake = attempt.mistake_step.map(|index| steps[index].text.get(lang));
    // Once the goals hold, an earlier mistake no longer needs explaining.
    let shown_mistake = if attempt.is_met() { None } else { mistake };

    // The learner is stuck if nothing is under way, there is no other advice to give, and the
    // cluster is waiting for nothing that ends soon.
    let is_stuck = attempt.is_idle
        && mistake.is_none()
        && attempt.conditional_hints.is_empty()
        && model.guide.pace.awaited.is_none_or(Awaited::is_long);
    // The first state that applies is shown.
    let states = [
        (is_solved_and_settled(model, attempt), "lesson-played"),
        (attempt.is_met(), "lesson-holding"),
        (attempt.is_lost() && model.activity().hides_cluster(), "lesson-lost-for-good"),
        (attempt.is_lost(), "lesson-lost"),
        (is_stuck, "exercise-idle"),
    ];

    // How to begin depends on what the learner has: only a console, a console and the picture, or
    // only the picture.
    let instructions_key = match (model.activity().is_course(), model.has_console()) {
        (true, true) if model.activity().hides_cluster() => "lesson-how-blind",
        (true, true) => "lesson-how-commands",
        (true, false) => "lesson-how-clicks",
        (false, _) => "exercise-how",
    };
    html! {
        <>
            { for shown_mistake.map(|mistake| html! { <p>{ with_inline_code(mistake) }</p> }) }
            if let Some((_, key)) = states.into_iter().find(|(applies, _)| *applies) {
                <p>{ lang.text(key) }</p>
            } else if mistake.is_none() && !attempt.is_solution_played {
                <p class="mute">{ lang.text(instructions_key) }</p>
            }
        </>
    }
}
