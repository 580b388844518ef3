//! “Your turn”: the task of a lesson or an incident, how far it is, and what helps.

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

/// The panel, from the end of the steps on. `cause` stands below the task.
pub(crate) fn exercise(model: &Model, cause: Html, send: &Callback<Msg>) -> Html {
    let (lang, scenario) = (model.lang, model.runs.on_screen().run().scenario());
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
    let has_all_hints = exercise.hints.len() <= model.exercise.hints;
    let can_reveal = model.is_finding_out() && has_all_hints && !model.is_like_drill();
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
                if !is_solved && model.is_in_course() && model.can_hand_in() {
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

fn item(
    model: &Model,
    class: &'static str,
    sign: &'static str,
    word: &'static str,
    shown: &str,
) -> Html {
    html! {
        <li {class}>
            <b aria-hidden="true">{ sign }</b>
            <span class="unseen">{ model.lang.text(word) }{ " " }</span>
            { with_code(shown) }
        </li>
    }
}

fn goals(model: &Model, exercise: &Exercise, attempt: &Attempt) -> Html {
    // The goals would name the cause.
    if model.is_like_drill() {
        return Html::default();
    }
    let (lang, replicas) = (model.lang, Replicas::of(model.world(0)));
    let goals = exercise.goals.iter().zip(&attempt.met).enumerate();
    let items = goals.map(|(at, (goal, met))| {
        let mut shown = match exercise.wording(at) {
            Some(wording) => wording.get(lang).to_owned(),
            None => phrases::goal(&goal.condition, goal.holds, lang),
        };
        if *met {
            return item(model, "met", "✓", "goal-met", &shown);
        }
        if model.is_concealed() {
            return item(model, "open", "○", "goal-open", &shown);
        }
        match (replicas.progress(&goal.condition), &goal.condition) {
            (Some((done, all)), _) if done < all => {
                shown = format!("{shown} · {}", text!(lang, "goal-progress", done, all));
            }
            (None, Condition::Available(_)) => {
                shown = format!("{shown} · {}", lang.text("goal-no-replica"));
            }
            (Some(_) | None, _) => {}
        }
        // A learner who has tried something is told what is in the way.
        if 0 < attempt.commands && replicas.is_blocked(&goal.condition) {
            shown = format!("{shown} · {}", lang.text("goal-blocked"));
        }
        item(model, "open", "○", "goal-open", &shown)
    });
    items.collect()
}

/// The item of the cause that the learner has named, in the run of a drill.
fn named_cause(model: &Model, exercise: &Exercise) -> Html {
    let (lang, run) = (model.lang, model.runs.on_screen().run());
    if !exercise.rules.asks_cause {
        return Html::default();
    }
    if let Some(flaw) = course::flaw_of_cause(run) {
        return item(model, "bad", "✗", "oncall-failed", flaw.get(lang));
    }
    let cause = run.scenario().title.get(lang);
    item(model, "met", "✓", "goal-met", &text!(lang, "class-true-cause", cause))
}

/// The items of what was harmed on the way, and of why the run does not count.
fn harms(model: &Model, attempt: &Attempt) -> Html {
    let run = model.runs.on_screen().run();
    let harms = attempt.harms.iter().map(|harm| run.explain(0, harm, model.lang));
    let all = harms.chain(attempt.foul.iter().map(|foul| foul.text(model.lang)));
    all.map(|shown| item(model, "bad", "✗", "goal-harm", &shown)).collect()
}

/// The hints that were asked for, and those that respond to what was tried. A drill responds only
/// once the learner has asked for help.
pub(super) fn hints(model: &Model, attempt: &Attempt) -> Html {
    let (exercise, asked) =
        (&model.runs.on_screen().run().scenario().exercise, model.exercise.hints);
    let hints = exercise.iter().flat_map(|exercise| &exercise.hints).take(asked);
    let mut shown = Vec::new();
    if !attempt.is_met() {
        shown.extend(hints);
        // Responses say what to do next. On call they wait for the first hint, and nothing helps a
        // lost attempt.
        if (0 < asked || model.classroom.on_call().is_none()) && !attempt.is_lost() {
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
    let (asked, all) = (model.exercise.hints, exercise.as_ref().map_or(0, |it| it.hints.len()));
    html! {
        if 0 < all && !attempt.is_solved() {
            <button type="button" data-testid="exercise-hint"
                aria-disabled={(all <= asked).to_string()}
                onclick={(asked < all).then(|| sends(send, Msg::Exercise(ExerciseMsg::Hint)))}>
                { model.lang.text("exercise-hint") }{ format!(" {}/{all}", all.min(asked + 1)) }
            </button>
        }
    }
}

/// A lesson's solutions, or all that an incident offers to try, folded up.
fn solutions(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, steps) = (model.lang, &model.runs.on_screen().run().scenario().steps);
    let has_cures = steps.iter().any(|step| step.optional && step.role == Role::Plain);
    let solutions = steps.iter().enumerate().filter(|(_, step)| step.role == Role::Solution);
    let solutions = Vec::from_iter(solutions.map(|(at, step)| {
        let lines = Vec::from_iter(step.lines.iter().map(|line| line.request.to_string()));
        html! {
            <div class="solution">
                <p>{ with_code(step.text.get(lang)) }</p>
                <pre>{ lines.join("\n") }</pre>
                <button type="button" data-testid="play-solution"
                    onclick={sends(send, Msg::Step(Some(at)))}>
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

/// "Hand in", as a link or a file.
pub(super) fn hand_in(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.can_hand_in() {
        return Html::default();
    }
    let lang = model.lang;
    let oninput =
        send.reform(|event: InputEvent| ProgressMsg::NameInput(effects::value_of(&event)).into());
    html! {
        <div class="hand-in" role="group" aria-label={lang.text("handin")}>
            if !model.is_in_course() {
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
                Some(Err(why)) => html! { <p class="bad" role="alert">{ why.get(lang) }</p> },
                None => html! { <p class="mute">{ lang.text("exercise-link") }</p> },
            } }
        </div>
    }
}

/// The cure or solution that is being watched, or was last, with its place among the steps.
fn watched(model: &Model) -> Option<(usize, &Step)> {
    let run = model.runs.on_screen().run();
    let at = run.issued().last()?.origin.step()?;
    Some((at, run.scenario().steps.get(at)?)).filter(|(_, step)| step.optional)
}

/// Its commands; those that have been typed are ticked.
fn typed(model: &Model) -> Html {
    let Some((at, step)) = watched(model) else { return Html::default() };
    let run = model.runs.on_screen().run();
    let issued = run.issued().iter().rev();
    let typed = issued.take_while(|issued| issued.origin.step() == Some(at)).count();
    // The last one may be a wait that goes on.
    let done = typed - usize::from(run.waiting().is_some());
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

/// That it is solved, why it is not although somebody tried what is known not to help, or how to
/// begin.
fn outcome(model: &Model, attempt: &Attempt) -> Html {
    let (lang, run) = (model.lang, model.runs.on_screen().run());
    let is_solved = is_settled(model, attempt);
    if let Some((at, step)) = watched(model).filter(|(_, step)| step.role == Role::Plain) {
        let is_over = attempt.is_solved() || run.is_done(at);
        return html! {
            <>
                if let Some((health, outcome)) = step.outcome().filter(|_| is_over) {
                    <strong class={classes!((*health == Health::Broken).then_some("bad"))}>
                        { if *health == Health::Broken { "✗ " } else { "✓ " } }{ outcome.get(lang) }
                    </strong>
                }
                <p>
                    if step.has_title() { <b>{ step.title.get(lang) }</b>{ ". " } }
                    { with_code(step.text.get(lang)) }
                </p>
                if is_solved { <p>{ lang.text("lesson-played") }</p> }
            </>
        };
    }
    if attempt.is_met() && course::flaw_of_cause(run).is_some() {
        return html! { <strong class="bad">{ lang.text("oncall-repaired-only") }</strong> };
    }
    let mistake = attempt.useless_step.map(|step| run.scenario().steps[step].text.get(lang));
    if is_solved && !attempt.is_played {
        let solved = text!(lang, "exercise-solved", count = attempt.commands);
        // Whoever needed no solution would otherwise never read why it works.
        let scenario = run.scenario();
        let solution = scenario.solution().filter(|_| model.is_in_course());
        return html! {
            <>
                <strong>{ solved }</strong>
                if let Some(warning) = course::warning(run) {
                    <p>{ "△ " }{ warning.get(lang) }</p>
                }
                if model.classroom.is_assisted(&model.exercise) {
                    <p>{ lang.text("lesson-assisted") }</p>
                }
                if let Some(at) = solution {
                    <p>{ with_code(scenario.steps[at].text.get(lang)) }</p>
                }
            </>
        };
    }
    let is_stuck = attempt.is_idle
        && mistake.is_none()
        && attempt.responses.is_empty()
        && model.guide.pace.awaited.is_none_or(Awaited::is_long);
    let states = [
        (is_solved, "lesson-played"),
        (attempt.is_met(), "lesson-holding"),
        (attempt.is_lost() && model.is_concealed(), "lesson-lost-for-good"),
        (attempt.is_lost(), "lesson-lost"),
        (is_stuck, "exercise-idle"),
    ];
    let how = match (model.is_in_course(), model.has_console()) {
        (true, true) if model.is_concealed() => "lesson-how-blind",
        (true, true) => "lesson-how-commands",
        (true, false) => "lesson-how-clicks",
        (false, _) => "exercise-how",
    };
    html! {
        <>
            { for mistake.filter(|_| !attempt.is_met()).map(|it| html! {
                <p>{ with_code(it) }</p>
            }) }
            if let Some((_, key)) = states.into_iter().find(|(applies, _)| *applies) {
                <p>{ lang.text(key) }</p>
            } else if mistake.is_none() && !attempt.is_played {
                <p class="mute">{ lang.text(how) }</p>
            }
        </>
    }
}
