//! The “Your turn” panel: the exercise of a lesson or an incident, with its goals, hints and
//! solutions. An `Attempt` is the judge's assessment of what the learner has done so far. A *cure*
//! is an optional step of an incident that the learner can watch being played.

use scenario::story::{Exercise, Health, Role};
use scenario::{Attempt, Condition, Line, Step};
use text::text;
use view::guide::Awaited;
use view::state::replicas::Replicas;
use view::words::phrases;
use yew::{Callback, Event, Html, InputEvent, classes, html};

use super::classroom::{link_field, next_lesson, own_card};
use super::steps::chips;
use super::world::{name, target_name};
use super::{sends, when, with_code};
use crate::effects;
use crate::model::classroom::lesson::LessonMsg;
use crate::model::classroom::progress::ProgressMsg;
use crate::model::exercise::ExerciseMsg;
use crate::model::{Model, Msg};

/// The panel that follows the scenario's steps. `cause` is inserted below the task.
pub(crate) fn exercise(model: &Model, cause: Html, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let scenario = model.runs.on_screen().run().scenario();
    let Some(exercise) = &scenario.exercise else { return Html::default() };
    let heading = html! {
        <h2 id="turn">
            { lang.text("site-exercise") }{ " · " }{ with_code(exercise.title.get(lang)) }
            if 1 < model.frame.worlds.len() {
                { " " }<span class="letter">{ name(0) }</span>
            }
        </h2>
    };
    let Some(attempt) = model.attempt() else {
        let key = if model.runs.shown.is_replaying() { "replaying" } else { "looking-back" };
        return html! {
            <section class="turn" aria-labelledby="turn">
                { heading }<p class="goals mute">{ lang.text(key) }</p>
            </section>
        };
    };

    let is_solved = is_settled(model, &attempt);
    let has_all_hints = model.exercise.hints >= exercise.hints.len();
    let can_reveal =
        model.activity().is_finding_out() && has_all_hints && !model.activity().is_like_drill();
    html! {
        <section class={classes!("turn", is_solved.then_some("solved"))} data-testid="exercise"
            aria-labelledby="turn">
            { heading }
            <div class="goals">
                <p>{ with_code(exercise.text.get(lang)) }</p>
                { cause }
                <ul>
                    { goals(model, exercise, &attempt) }
                    { named_cause(model, exercise) }
                    { harms(model, &attempt) }
                </ul>
                if 1 < model.frame.worlds.len() {
                    <p data-testid="exercise-target">
                        { text!(lang, "exercise-target", clusters = target_name(model)) }
                    </p>
                }
                <div role="status" data-testid="exercise-outcome">{ outcome(model, &attempt) }</div>
                { typed(model) }
                { hints(model, &attempt) }
                if is_solved { { hand_in(model, send) } }
                <div class="button-row">
                    if is_solved { { next_lesson(model) } }
                    { hint_button(model, &attempt, send) }
                    if can_reveal {
                        <button type="button" data-testid="reveal"
                            onclick={sends(send, LessonMsg::Reveal.into())}>
                            { lang.text("lesson-reveal") }
                        </button>
                    }
                    <button type="button" data-testid="exercise-back"
                        onclick={sends(send, Msg::Exercise(ExerciseMsg::Back))}>
                        { lang.text("exercise-back") }
                    </button>
                </div>
                if is_solved && model.classroom.sitting().is_some() { { own_card(model) } }
                { solutions(model, send) }
                if !is_solved && model.activity().is_course() && model.can_hand_in() {
                    <details class="to-try">
                        <summary>{ lang.text("handin-unsolved") }</summary>
                        { hand_in(model, send) }
                    </details>
                }
            </div>
        </section>
    }
}

/// Whether the judge passes the run, and no Region is still electing a leader.
fn is_settled(model: &Model, attempt: &Attempt) -> bool {
    attempt.is_solved()
        && course::flaw_of_cause(model.runs.on_screen().run()).is_none()
        && !model.guide.verdict(0).is_electing()
}

/// An item of the exercise's checklist. Screen readers get the text `status_key` for the symbol.
fn item(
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
            { with_code(label) }
        </li>
    }
}

/// A checklist item for each goal. An open goal also shows its progress, unless the learner is not
/// allowed to see the cluster.
fn goals(model: &Model, exercise: &Exercise, attempt: &Attempt) -> Html {
    // In a drill, the goals would give the cause away.
    if model.activity().is_like_drill() {
        return Html::default();
    }
    let lang = model.lang;
    let replicas = Replicas::of(model.world(0));
    let goals = exercise.goals.iter().zip(&attempt.met).enumerate();
    let items = goals.map(|(index, (goal, met))| {
        let mut label = match exercise.wording(index) {
            Some(wording) => wording.get(lang).to_owned(),
            None => phrases::goal(&goal.condition, goal.holds, lang),
        };
        if *met {
            return item(model, "met", "✓", "goal-met", &label);
        }
        if model.activity().hides_cluster() {
            return item(model, "open", "○", "goal-open", &label);
        }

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
        if 0 < attempt.commands && replicas.is_blocked(&goal.condition) {
            label = format!("{label} · {}", lang.text("goal-blocked"));
        }
        item(model, "open", "○", "goal-open", &label)
    });
    items.collect()
}

/// The checklist item that says whether the learner has named the right cause, as a drill asks.
fn named_cause(model: &Model, exercise: &Exercise) -> Html {
    let lang = model.lang;
    let run = model.runs.on_screen().run();
    if !exercise.rules.asks_cause {
        return Html::default();
    }
    if let Some(flaw) = course::flaw_of_cause(run) {
        return item(model, "bad", "✗", "oncall-failed", flaw.get(lang));
    }
    let cause = run.scenario().title.get(lang);
    item(model, "met", "✓", "goal-met", &text!(lang, "class-true-cause", cause))
}

/// A checklist item for each harm that the learner caused, and for why the run does not count.
fn harms(model: &Model, attempt: &Attempt) -> Html {
    let run = model.runs.on_screen().run();
    let harms = attempt.harms.iter().map(|harm| run.explain(0, harm, model.lang));
    let mismatches = attempt.foul.iter().map(|mismatch| mismatch.text(model.lang));
    harms.chain(mismatches).map(|label| item(model, "bad", "✗", "goal-harm", &label)).collect()
}

/// The hints that the learner has asked for, and the exercise's responses to what they have tried.
pub(super) fn hints(model: &Model, attempt: &Attempt) -> Html {
    let exercise = &model.runs.on_screen().run().scenario().exercise;
    let requested_count = model.exercise.hints;
    let hints = exercise.iter().flat_map(|exercise| &exercise.hints).take(requested_count);
    let mut shown = Vec::new();
    if !attempt.is_met() {
        shown.extend(hints);
        // Responses say what to do next. A drill withholds them until the first hint, and they
        // cannot help a lost attempt.
        let is_drill = model.classroom.on_call().is_some();
        if (requested_count > 0 || !is_drill) && !attempt.is_lost() {
            shown.extend(attempt.responses.iter());
        }
    }
    html! {
        <ol class="hints" aria-live="polite">
            { for shown.iter().map(|hint| html! { <li>{ with_code(hint.get(model.lang)) }</li> }) }
        </ol>
    }
}

/// The button for the next hint. It stays after the last one, so that it keeps the focus.
pub(super) fn hint_button(model: &Model, attempt: &Attempt, send: &Callback<Msg>) -> Html {
    let exercise = &model.runs.on_screen().run().scenario().exercise;
    let total = exercise.as_ref().map_or(0, |exercise| exercise.hints.len());
    let requested = model.exercise.hints;
    let has_more = requested < total;
    html! {
        if total > 0 && !attempt.is_solved() {
            <button type="button" data-testid="exercise-hint"
                aria-disabled={(!has_more).to_string()}
                onclick={has_more.then(|| sends(send, Msg::Exercise(ExerciseMsg::Hint)))}>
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
    let has_cures = steps.iter().any(|step| step.optional && step.role == Role::Plain);
    let solutions = steps.iter().enumerate().filter(|(_, step)| step.role == Role::Solution);
    let solutions = Vec::from_iter(solutions.map(|(index, step)| {
        let lines = Vec::from_iter(step.lines.iter().map(|line| line.request.to_string()));
        html! {
            <div class="solution">
                <p>{ with_code(step.text.get(lang)) }</p>
                <pre>{ lines.join("\n") }</pre>
                <button type="button" data-testid="play-solution"
                    onclick={sends(send, Msg::Step(Some(index)))}>
                    { lang.text("lesson-play-solution") }
                </button>
            </div>
        }
    }));
    let ontoggle = when(send, |event: Event| {
        effects::is_unfolded(&event).then_some(Msg::Exercise(ExerciseMsg::SawSolution))
    });
    html! {
        if has_cures || !solutions.is_empty() {
            <details class="to-try" {ontoggle} data-testid="to-try">
                <summary>
                    { lang.text(if has_cures { "steps-solutions" } else { "lesson-solution" }) }
                </summary>
                if has_cures { <ul>{ chips(model, true, send) }</ul> } else { { for solutions } }
            </details>
        }
    }
}

/// The buttons that hand in the learner's answer as a link or a file. Outside the course, a field
/// asks for the learner's name.
pub(super) fn hand_in(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.can_hand_in() {
        return Html::default();
    }
    let lang = model.lang;
    let oninput =
        send.reform(|event: InputEvent| ProgressMsg::NameInput(effects::value_of(&event)).into());
    html! {
        <div class="hand-in" role="group" aria-label={lang.text("handin")}>
            if !model.activity().is_course() {
                <input type="text" value={model.classroom.name.clone()} {oninput} maxlength="60"
                    aria-label={lang.text("name-title")} placeholder={lang.text("name-title")} />
            }
            <div class="button-row">
                <button type="button" class="primary" data-testid="exercise-link"
                    onclick={sends(send, Msg::Exercise(ExerciseMsg::CopyAnswer))}>
                    { lang.text("handin-link") }
                </button>
                <button type="button" data-testid="exercise-file"
                    onclick={sends(send, Msg::Exercise(ExerciseMsg::SaveAnswer))}>
                    { lang.text("handin-file") }
                </button>
            </div>
            { match &model.exercise.answer {
                Some(Ok(link)) => link_field(model, link, "handin"),
                Some(Err(error)) => html! { <p class="bad" role="alert">{ error.get(lang) }</p> },
                None => html! { <p class="mute">{ lang.text("exercise-link") }</p> },
            } }
        </div>
    }
}

/// The cure or solution that issued the run's last command, with its index among the steps.
fn watched(model: &Model) -> Option<(usize, &Step)> {
    let run = model.runs.on_screen().run();
    let index = run.issued().last()?.origin.step()?;
    let step = run.scenario().steps.get(index)?;
    step.optional.then_some((index, step))
}

/// The commands of the cure or solution being watched, with a tick for each finished one.
fn typed(model: &Model) -> Html {
    let Some((step_index, step)) = watched(model) else { return Html::default() };
    let run = model.runs.on_screen().run();
    let newest_first = run.issued().iter().rev();
    let issued_count =
        newest_first.take_while(|issued| issued.origin.step() == Some(step_index)).count();
    // The last command may be a wait that has not ended.
    let done = issued_count - usize::from(run.waiting().is_some());
    html! {
        <ul class="typed">
            { for step.lines.iter().enumerate().map(|(line, Line { request, .. })| html! {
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
fn outcome(model: &Model, attempt: &Attempt) -> Html {
    if let Some((step_index, step)) = watched(model)
        && step.role == Role::Plain
    {
        return cure_outcome(model, attempt, step_index, step);
    }
    let run = model.runs.on_screen().run();
    if attempt.is_met() && course::flaw_of_cause(run).is_some() {
        return html! { <strong class="bad">{ model.lang.text("oncall-repaired-only") }</strong> };
    }
    if is_settled(model, attempt) && !attempt.is_played {
        return solved_outcome(model, attempt);
    }
    guidance(model, attempt)
}

/// Describes the cure that is being watched. Once it has finished, also says whether it helped.
fn cure_outcome(model: &Model, attempt: &Attempt, step_index: usize, step: &Step) -> Html {
    let lang = model.lang;
    let has_finished = attempt.is_solved() || model.runs.on_screen().run().is_done(step_index);
    let result = if has_finished { step.outcome() } else { None };
    html! {
        <>
            if let Some((health, outcome)) = result {
                <strong class={classes!((*health == Health::Broken).then_some("bad"))}>
                    { if *health == Health::Broken { "✗ " } else { "✓ " } }{ outcome.get(lang) }
                </strong>
            }
            <p>
                if step.has_title() { <b>{ step.title.get(lang) }</b>{ ". " } }
                { with_code(step.text.get(lang)) }
            </p>
            if is_settled(model, attempt) { <p>{ lang.text("lesson-played") }</p> }
        </>
    }
}

/// The verdict on an exercise that the learner has solved with their own commands.
fn solved_outcome(model: &Model, attempt: &Attempt) -> Html {
    let lang = model.lang;
    let run = model.runs.on_screen().run();
    let scenario = run.scenario();
    // Show the solution's text, or a learner who did not need it would never read why it works.
    let solution = if model.activity().is_course() { scenario.solution() } else { None };
    html! {
        <>
            <strong>{ text!(lang, "exercise-solved", count = attempt.commands) }</strong>
            if let Some(warning) = course::warning(run) {
                <p>{ "△ " }{ warning.get(lang) }</p>
            }
            if model.classroom.is_assisted(&model.exercise) {
                <p>{ lang.text("lesson-assisted") }</p>
            }
            if let Some(step_index) = solution {
                <p>{ with_code(scenario.steps[step_index].text.get(lang)) }</p>
            }
        </>
    }
}

/// Explains a known mistake that the learner has made, and the state of the attempt. With neither
/// to report, says how to begin.
fn guidance(model: &Model, attempt: &Attempt) -> Html {
    let lang = model.lang;
    let steps = &model.runs.on_screen().run().scenario().steps;
    let mistake = attempt.useless_step.map(|index| steps[index].text.get(lang));
    let shown_mistake = if attempt.is_met() { None } else { mistake };

    let is_stuck = attempt.is_idle
        && mistake.is_none()
        && attempt.responses.is_empty()
        && model.guide.pace.awaited.is_none_or(Awaited::is_long);
    // The first state that applies is shown.
    let states = [
        (is_settled(model, attempt), "lesson-played"),
        (attempt.is_met(), "lesson-holding"),
        (attempt.is_lost() && model.activity().hides_cluster(), "lesson-lost-for-good"),
        (attempt.is_lost(), "lesson-lost"),
        (is_stuck, "exercise-idle"),
    ];
    let instructions_key = match (model.activity().is_course(), model.has_console()) {
        (true, true) if model.activity().hides_cluster() => "lesson-how-blind",
        (true, true) => "lesson-how-commands",
        (true, false) => "lesson-how-clicks",
        (false, _) => "exercise-how",
    };
    html! {
        <>
            { for shown_mistake.map(|mistake| html! { <p>{ with_code(mistake) }</p> }) }
            if let Some((_, key)) = states.into_iter().find(|(applies, _)| *applies) {
                <p>{ lang.text(key) }</p>
            } else if mistake.is_none() && !attempt.is_played {
                <p class="mute">{ lang.text(instructions_key) }</p>
            }
        </>
    }
}
