//! “Your turn”: the task of a lesson or an incident, with its hints, its solutions and the way to
//! hand it in. `exercise_status` has its goals and its verdict. A *cure* is an optional step of an
//! incident that the student can watch being played.

use scenario::story::{Exercise, StepRole};
use scenario::{Attempt, Step, Text};
use text::text;
use yew::{Callback, Event, Html, InputEvent, html};

use super::exercise_status::watched_step;
use super::steps::cure_list;
use crate::components::cluster_names::target_names;
use crate::components::links::link_field;
use crate::components::withdrawn::cure_warning;
use crate::components::{cancel_second_click, send_if_some, send_on_event, with_inline_code};
use crate::effects;
use page_model::Model;
use page_model::choices::classroom::lesson::LessonMsg;
use page_model::choices::classroom::progress::ProgressMsg;
use page_model::choices::exercise::ExerciseMsg;
use page_model::messages::Msg;

pub(crate) fn exercise_title(model: &Model) -> Html {
    let lang = model.choices.lang;
    let scenario = model.runs.on_screen().run().scenario();
    let Some(exercise) = &scenario.exercise else { return Html::default() };
    html! {
        <h2 id="turn" tabindex="-1">
            { lang.text("site-exercise") }{ " · " }{ with_inline_code(exercise.title.get(lang)) }
            // With several clusters, name the one in which the exercise is judged.
            if model.runs.frame.clusters.len() > 1 {
                { " · " }{ model.state().cluster_name(0) }
            }
        </h2>
    }
}

/// The task's text and its hints. Once it is solved, the way to hand it in takes their place.
pub(crate) fn exercise_task(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let scenario = model.runs.on_screen().run().scenario();
    let (Some(exercise), Some(attempt)) = (&scenario.exercise, model.state().attempt()) else {
        return Html::default();
    };
    let is_solved = model.state().is_solved_and_settled(&attempt);
    let is_untouched = attempt.command_count == 0 && !attempt.is_solution_played;
    // A solved lesson shows the text of its solution, which explains why the repair works. A
    // student who never opened the solution would otherwise miss that explanation.
    let explains_solution = is_solved
        && model.state().activity().is_course()
        && !model.choices.classroom.is_without_credit();
    let solution_step = if explains_solution { scenario.solution_step() } else { None };
    let solution = solution_step.map(|step| &scenario.steps[step]);
    let text = solution.map_or(&exercise.text, |solution| &solution.text);
    html! {
        <div class="turn">
            <p>{ with_inline_code(text.get(lang)) }</p>
            { for solution.map(|solution| reality_fold(model, &solution.reality)) }
            if model.runs.frame.clusters.len() > 1 {
                <p data-testid="exercise-target">
                    { text!(lang, "exercise-target", clusters = target_names(model)) }
                </p>
            }
            if is_untouched { <p class="mute">{ lang.text(how_to_begin_key(model)) }</p> }
            { watched_commands(model) }
            { hint_list(model, &attempt) }
            if is_solved { { hand_in_controls(model, send) } }
            { help_buttons(model, exercise, &attempt, send) }
        </div>
    }
}

/// The fold “On a real cluster”, with a step's `reality` text. Nothing if that is empty.
pub(crate) fn reality_fold(model: &Model, reality: &Text) -> Html {
    let lang = model.choices.lang;
    html! {
        if !reality.is_empty() {
            <details class="to-try" data-testid="reality">
                <summary>{ lang.text("lesson-reality") }</summary>
                <p>{ with_inline_code(reality.get(lang)) }</p>
            </details>
        }
    }
}

/// How to begin depends on what the student has: a console, the picture, or both.
fn how_to_begin_key(model: &Model) -> &'static str {
    match (model.state().activity().is_course(), model.state().has_console()) {
        (true, true) if model.state().activity().hides_cluster() => "lesson-how-blind",
        (true, true) => "lesson-how-commands",
        (true, false) => "lesson-how-clicks",
        (false, _) => "exercise-how",
    }
}

/// The buttons that give a hint, and reveal the picture.
fn help_buttons(
    model: &Model,
    exercise: &Exercise,
    attempt: &Attempt,
    send: &Callback<Msg>,
) -> Html {
    // A task may hide the picture so that the student has to find the cause with commands. After
    // the last hint, the student may reveal it, except in a drill.
    let has_all_hints = model.choices.exercise.hints_shown >= exercise.hints.len();
    let can_reveal = model.state().activity().is_find_out_task()
        && has_all_hints
        && !model.state().activity().is_drill_like_task();
    html! {
        <div class="help-buttons">
            { hint_button(model, attempt, send) }
            if can_reveal {
                <button type="button" data-testid="reveal"
                    onclick={send_on_event(send, LessonMsg::RevealPicture.into())}>
                    { model.choices.lang.text("lesson-reveal") }
                </button>
            }
        </div>
    }
}

/// The hints that the student has asked for, followed by the *conditional hints*: those that the
/// exercise gives by itself in response to what the student has tried.
pub(crate) fn hint_list(model: &Model, attempt: &Attempt) -> Html {
    let exercise = &model.runs.on_screen().run().scenario().exercise;
    let requested_count = model.choices.exercise.hints_shown;
    let hints = exercise.iter().flat_map(|exercise| &exercise.hints).take(requested_count);
    let mut shown = Vec::new();
    // Once the goals hold, hints have nothing to add.
    if !attempt.is_met() {
        shown.extend(hints);
        // Conditional hints say what to do next, which is of no use once the attempt is lost.
        if model.state().may_show_advice() && !attempt.is_lost() {
            shown.extend(attempt.conditional_hints.iter());
        }
    }
    html! {
        <ol class="hints" aria-live="polite">
            { for shown.iter().map(|hint| html! {
                <li>{ with_inline_code(hint.get(model.choices.lang)) }</li>
            }) }
        </ol>
    }
}

/// The button for the next hint. It stays after the last one, so that it keeps the focus.
pub(crate) fn hint_button(model: &Model, attempt: &Attempt, send: &Callback<Msg>) -> Html {
    let exercise = &model.runs.on_screen().run().scenario().exercise;
    let total = exercise.as_ref().map_or(0, |exercise| exercise.hints.len());
    let requested = model.choices.exercise.hints_shown;
    let has_more = requested < total;
    html! {
        if total > 0 && !attempt.is_solved() {
            <button type="button" data-testid="exercise-hint"
                aria-disabled={(!has_more).to_string()}
                onclick={has_more.then(|| send_on_event(send, Msg::Exercise(ExerciseMsg::Hint)))}>
                { model.choices.lang.text("exercise-hint") }
                { format!(" {}/{total}", total.min(requested + 1)) }
            </button>
        }
    }
}

/// A collapsed list of a lesson's solutions or an incident's cures. Opening it tells the model
/// that the student has seen the solution.
pub(crate) fn solutions(model: &Model, send: &Callback<Msg>) -> Html {
    if model.choices.classroom.is_without_credit() {
        return Html::default();
    }
    let lang = model.choices.lang;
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
                <summary onclick={cancel_second_click}>
                    { lang.text(if has_cures { "steps-solutions" } else { "lesson-solution" }) }
                </summary>
                if has_cures {
                    { cure_list(model, send) }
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
    let scenario = model.runs.on_screen().run().scenario();
    html! {
        <div class="solution">
            { for cure_warning(model, index) }
            <p>{ with_inline_code(step.text.get(model.choices.lang)) }</p>
            { reality_fold(model, &step.reality) }
            <pre>{ scenario.listing(step, model.choices.lang) }</pre>
            <button type="button" data-testid="play-solution"
                onclick={send_on_event(send, Msg::PlayStep(Some(index)))}>
                { model.choices.lang.text("lesson-play-solution") }
            </button>
        </div>
    }
}

/// The buttons that hand in the student's answer as a link or a file. A student without a name gets
/// a field for one, which may stay empty.
pub(crate) fn hand_in_controls(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.state().can_hand_in() {
        return Html::default();
    }
    let lang = model.choices.lang;
    let oninput = send
        .reform(|event: InputEvent| ProgressMsg::NameInput(effects::target_value(&event)).into());
    html! {
        <div class="hand-in" role="group" aria-label={lang.text("handin")}>
            if model.choices.classroom.asks_name_at_hand_in() {
                <input type="text" value={model.choices.classroom.name_input.clone()} {oninput}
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
            { match &model.choices.exercise.answer_link {
                Some(Ok(link)) => link_field(model, link, "handin"),
                Some(Err(error)) => html! { <p class="bad" role="alert">{ error.get(lang) }</p> },
                None => html! { <p class="mute">{ lang.text("exercise-link") }</p> },
            } }
        </div>
    }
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
    let mark = |line_index| match line_index {
        Some(index) if index < done => "✓",
        Some(_) => "○",
        // The simulation does not run a manual command.
        None => "–",
    };
    html! {
        <ul class="typed">
            { for run.scenario().listed_commands(step).iter().map(|listed| html! {
                <li>
                    <b aria-hidden="true">{ mark(listed.line_index) }</b>
                    <code>{ listed.text(model.choices.lang) }</code>
                </li>
            }) }
        </ul>
    }
}
