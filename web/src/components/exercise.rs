//! “Your turn”: what is to be repaired after the story, how far it is, and what helps.

use scenario::story::{Exercise, Health};
use scenario::{Attempt, Condition, Line, Step};
use text::text;
use view::state::replicas::Replicas;
use view::words::phrases;
use yew::{Callback, Html, classes, html};

use super::sends;
use super::steps::to_try;
use super::with_code;
use super::world::{name, target_name};
use crate::model::exercise::ExerciseMsg;
use crate::model::{Model, Msg, ShareMsg};

/// The panel, from the end of the story on.
pub(crate) fn exercise(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, scenario) = (model.lang, model.runs.on_screen().run().scenario());
    let Some(exercise) = &scenario.exercise else { return Html::default() };
    let heading = html! {
        <h2 id="turn">
            { lang.text("site-exercise") }{ " · " }{ exercise.title.get(lang) }
            if 1 < model.frame.worlds.len() {
                { " " }<span class="letter">{ name(0) }</span>
            }
        </h2>
    };
    let Some(attempt) = model.attempt() else {
        return html! {
            <section class="turn" aria-labelledby="turn">
                { heading }<p class="goals mute">{ lang.text("replaying") }</p>
            </section>
        };
    };
    let is_solved = is_settled(model, &attempt);
    let hints = if is_solved { 0 } else { model.exercise.hints };
    html! {
        <section class={classes!("turn", is_solved.then_some("solved"))} data-testid="exercise"
            aria-labelledby="turn">
            { heading }
            <div class="goals">
                <ul>{ items(model, exercise, &attempt) }</ul>
                if 1 < model.frame.worlds.len() {
                    <p data-testid="exercise-target">
                        { text!(lang, "exercise-target", clusters = target_name(model)) }
                    </p>
                }
                <div role="status" data-testid="exercise-outcome">{ outcome(model, &attempt) }</div>
                { typed(model) }
                <ol aria-live="polite">
                    { for exercise.hints.iter().take(hints).map(|hint| html! {
                        <li>{ with_code(hint.get(lang)) }</li>
                    }) }
                </ol>
                <div class="share-row">
                    if is_solved {
                        <button type="button" class="primary" data-testid="exercise-link"
                            onclick={sends(send, Msg::Share(ShareMsg::CopyLink))}>
                            { lang.text("share-copy-link") }
                        </button>
                    } else if hints < exercise.hints.len() {
                        <button type="button" data-testid="exercise-hint"
                            onclick={sends(send, Msg::Exercise(ExerciseMsg::Hint))}>
                            { lang.text("exercise-hint") }
                            { format!(" {}/{}", hints + 1, exercise.hints.len()) }
                        </button>
                    }
                    <button type="button" data-testid="exercise-back"
                        onclick={sends(send, Msg::Exercise(ExerciseMsg::Back))}>
                        { lang.text("exercise-back") }
                    </button>
                </div>
                { to_try(model, send) }
            </div>
        </section>
    }
}

/// Whether the goals are met, and no Region is still electing a leader.
fn is_settled(model: &Model, attempt: &Attempt) -> bool {
    attempt.is_solved() && !model.guide.verdict(0).is_electing()
}

/// The goals, and what was harmed on the way.
fn items(model: &Model, exercise: &Exercise, attempt: &Attempt) -> Html {
    let (lang, replicas) = (model.lang, Replicas::of(model.world(0)));
    let mut items: Vec<Html> = Vec::new();
    let mut add = |class: &'static str, sign: &'static str, word, shown: String| {
        items.push(html! {
            <li {class}>
                <b aria-hidden="true">{ sign }</b>
                <span class="unseen">{ lang.text(word) }{ " " }</span>
                { shown }
            </li>
        });
    };
    for (goal, met) in exercise.goals.iter().zip(&attempt.met) {
        let (class, sign, word) =
            if *met { ("met", "✓", "goal-met") } else { ("open", "○", "goal-open") };
        let mut shown = phrases::goal(&goal.condition, goal.holds, lang);
        let far = match (replicas.progress(&goal.condition), &goal.condition) {
            (Some((done, all)), _) if done < all => text!(lang, "goal-progress", done, all),
            (None, Condition::Available(_)) => lang.text("goal-no-replica").to_owned(),
            (Some(_) | None, _) => String::new(),
        };
        if !met && !far.is_empty() {
            shown = format!("{shown} · {far}");
        }
        // Who has tried something learns what is in the way.
        if !met && 0 < attempt.commands && replicas.is_blocked(&goal.condition) {
            shown = format!("{shown} · {}", lang.text("goal-blocked"));
        }
        add(class, sign, word, shown);
    }
    let harms = attempt.harms.iter().map(|harm| harm.text(lang));
    for harm in attempt.foul.iter().map(|foul| foul.text(lang)).chain(harms) {
        add("bad", "✗", "goal-harm", harm);
    }
    items.into_iter().collect()
}

/// The cure that is being watched, or was last, with its place among the steps.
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
    let lang = model.lang;
    if let Some((at, step)) = watched(model) {
        let is_over = attempt.is_solved() || model.runs.on_screen().run().is_done(at);
        let outcome = step.outcome();
        return html! {
            <>
                if let Some((health, outcome)) = outcome.filter(|_| is_over) {
                    <strong class={classes!((*health == Health::Broken).then_some("bad"))}>
                        { if *health == Health::Broken { "✗ " } else { "✓ " } }{ outcome.get(lang) }
                    </strong>
                }
                <p><b>{ step.title.get(lang) }</b>{ ". " }{ with_code(step.text.get(lang)) }</p>
            </>
        };
    }
    if is_settled(model, attempt) {
        let shown = match model.share.copied.filter(|_| !model.share.is_open) {
            Some(true) => "share-copied",
            Some(false) => "share-not-copied",
            None => "exercise-link",
        };
        return html! {
            <>
                <strong>{ text!(lang, "exercise-solved", count = attempt.commands) }</strong>
                <p>{ lang.text(shown) }</p>
            </>
        };
    }
    let steps = &model.runs.on_screen().run().scenario().steps;
    match attempt.useless_step.map(|step| &steps[step]) {
        Some(step) => html! { <p>{ with_code(step.text.get(lang)) }</p> },
        None if attempt.is_idle => html! { <p>{ lang.text("exercise-idle") }</p> },
        None => html! { <p class="mute">{ lang.text("exercise-how") }</p> },
    }
}
