//! The panel of a lesson: its steps, the one that is current, and then its task.

use scenario::Step;
use scenario::story::{InputMode, Prediction};
use text::text;
use view::words::glossary::GLOSSARY;
use yew::{Callback, Html, classes, html};

use super::cards::own_card;
use super::checklist::checklist;
use super::progress::learner;
use super::{all_lessons, glossary, has_site, problem};
use crate::components::exercise::exercise;
use crate::components::{sends, with_code};
use crate::model::classroom::checklist::{RELEASED, is_unsafe_recovery};
use crate::model::classroom::lesson::{
    LessonMsg, STAGE, Sitting, Stage, is_set_up, lesson_steps, result_of,
};
use crate::model::guide::GuideMsg;
use crate::model::{Mode, Model, Msg};

pub(super) fn panel(model: &Model, sitting: &Sitting, send: &Callback<Msg>) -> Html {
    let (lang, scenario) = (model.lang, model.run().scenario());
    let stage = model.stage().expect("a lesson is open");
    let current = match stage {
        Stage::Before(step) | Stage::Playing(step) | Stage::After(step) => step,
        Stage::Loading => 0,
        Stage::Task | Stage::End => usize::MAX,
    };
    let listed = || lesson_steps(scenario).filter(|(_, step)| !is_set_up(step));
    let task = scenario.exercise.as_ref().filter(|_| stage != Stage::Task);
    html! {
        <aside class="lesson" aria-labelledby="course-title" data-testid="lesson">
            { covered_controls(model, stage, send) }
            <p class="kicker">{ place(model, sitting) }</p>
            <h1 id="course-title" tabindex="-1">{ with_code(scenario.title.get(lang)) }</h1>
            { problem(model, send) }
            { super::earlier_run(model) }
            <ol class="steps-done">
                { for listed().filter(|(at, _)| *at < current).map(|(at, _)| done(model, at)) }
            </ol>
            <div id={STAGE} class="stage" tabindex="-1" data-testid="stage"
                data-stage={name(stage)}>
                { match stage {
                    Stage::Loading => html! { <p class="mute">{ lang.text("replaying") }</p> },
                    Stage::Before(at) | Stage::Playing(at) | Stage::After(at) => {
                        step(model, sitting, at, stage, send)
                    }
                    Stage::Task => self::task(model, sitting, send),
                    Stage::End => html! {
                        <><p>{ lang.text("lesson-end") }</p>{ own_card(model) }</>
                    },
                } }
            </div>
            <ol class="steps-ahead">
                { for listed().filter(|(at, _)| current < *at).map(|(at, _)| html! {
                    <li>{ title(model, at) }</li>
                }) }
                { for task.map(|_| html! { <li>{ lang.text("site-exercise") }</li> }) }
            </ol>
            <footer>
                { learner(model, send) }
                if task.is_some() {
                    <button type="button" class="screen-link" data-testid="to-task"
                        onclick={sends(send, LessonMsg::ToTask.into())}>
                        { lang.text("lesson-to-task") }
                    </button>
                }
                <button type="button" class="screen-link" data-testid="restart-lesson"
                    onclick={sends(send, LessonMsg::Restart.into())}>
                    { lang.text("lesson-restart") }
                </button>
                if model.mode != Mode::Embed {
                    { glossary(model) }
                }
                { all_lessons(model) }
            </footer>
        </aside>
    }
}

/// The exercise, below the checklist once that has held a command back.
fn task(model: &Model, sitting: &Sitting, send: &Callback<Msg>) -> Html {
    let asked = sitting.checklist.filter(|checklist| checklist.is_asked);
    let is_solved = model.attempt().is_some_and(|attempt| attempt.is_solved());
    html! {
        <>
            if !is_solved { { for asked.map(|asked| checklist(model, asked, send)) } }
            { exercise(model, cause(model, sitting, is_solved, send), send) }
        </>
    }
}

/// In a task that is played like a drill: the choice of the cause, and in the end the right one.
fn cause(model: &Model, sitting: &Sitting, is_solved: bool, send: &Callback<Msg>) -> Html {
    let (lang, run) = (model.lang, model.run());
    if model.is_like_drill() {
        return super::drill::causes(model, &sitting.causes, |id| LessonMsg::Name(id).into(), send);
    }
    let right = run.scenario().exercise.as_ref().and_then(|task| task.cause.as_deref());
    let Some((id, title)) = sitting.causes.iter().find(|(id, _)| Some(*id) == right) else {
        return Html::default();
    };
    let is_right = run.named_cause() == Some(id);
    let key = if is_right { "lesson-right" } else { "lesson-cause" };
    html! {
        if is_solved {
            <p class={classes!("answered", is_right.then_some("met"))}>
                <b aria-hidden="true">{ if is_right { "✓" } else { "✗" } }</b>
                <strong>{ lang.text(key) }</strong>{ " " }{ with_code(title.get(lang)) }
            </p>
        }
    }
}

/// On a small screen the panel covers the console and the clock, so it has buttons for both.
fn covered_controls(model: &Model, stage: Stage, send: &Callback<Msg>) -> Html {
    html! {
        if model.mode != Mode::Embed && (model.has_console() || stage == Stage::Task) {
            <div class="covered-controls">
                if model.has_console() {
                    <button type="button" data-testid="to-console"
                        onclick={sends(send, LessonMsg::ToConsole.into())}>
                        { model.lang.text("console") }
                    </button>
                }
                if stage == Stage::Task {
                    <button type="button" data-testid="lesson-skip-time"
                        onclick={sends(send, Msg::Guide(GuideMsg::Skip))}>
                        { model.lang.text("lesson-skip-time") }
                    </button>
                }
            </div>
        }
    }
}

fn name(stage: Stage) -> &'static str {
    match stage {
        Stage::Loading => "loading",
        Stage::Before(_) => "before",
        Stage::Playing(_) => "playing",
        Stage::After(_) => "after",
        Stage::Task => "task",
        Stage::End => "end",
    }
}

/// "Basics · lesson 2" for a lesson of the course.
fn place(model: &Model, sitting: &Sitting) -> String {
    let (lang, parts) = (model.lang, &model.classroom.parts);
    let lessons = parts.iter().flat_map(|part| part.lessons.iter().map(move |it| (part, it)));
    let mut numbered = lessons.zip(1..);
    match numbered.find(|((_, entry), _)| Some(&entry.id) == sitting.key.as_ref()) {
        Some(((part, _), number)) => {
            let number: usize = number;
            text!(lang, "lesson-place", part = part.title.get(lang), number)
        }
        None => lang.text("lesson-own").to_owned(),
    }
}

/// A step's title, or else its number among the steps that the learner sees.
fn title(model: &Model, at: usize) -> Html {
    let (lang, scenario) = (model.lang, model.run().scenario());
    if scenario.steps[at].has_title() {
        return with_code(scenario.steps[at].title.get(lang));
    }
    let so_far = lesson_steps(scenario).filter(|(other, step)| *other <= at && !is_set_up(step));
    text!(lang, "lesson-step", number = so_far.count()).into()
}

/// A step that is done, to be read again.
fn done(model: &Model, at: usize) -> Html {
    let (lang, step) = (model.lang, &model.run().scenario().steps[at]);
    html! {
        <li>
            <details>
                <summary>{ title(model, at) }</summary>
                <p>{ with_code(step.text.get(lang)) }</p>
                { terms(model, step) }
                { for step.act.iter().map(|act| html! { <p>{ with_code(act.get(lang)) }</p> }) }
                { for result_of(step).map(|it| html! { <p>{ with_code(it.get(lang)) }</p> }) }
            </details>
        </li>
    }
}

fn terms(model: &Model, step: &Step) -> Html {
    let entries = step.terms.iter().filter_map(|id| GLOSSARY.iter().find(|entry| entry.id == id));
    html! {
        if !step.terms.is_empty() {
            <dl class="new-terms">
                { for entries.map(|entry| html! {
                    <div><dt>{ entry.term }</dt>{ " " }<dd>{ entry.meaning(model.lang) }</dd></div>
                }) }
            </dl>
        }
    }
}

/// The current step. Once it has played, its result takes the place of its introduction.
fn step(model: &Model, sitting: &Sitting, at: usize, stage: Stage, send: &Callback<Msg>) -> Html {
    let (lang, step) = (model.lang, &model.run().scenario().steps[at]);
    let is_after = stage == Stage::After(at);
    let predicted = sitting.predictions.get(&at).copied();
    html! {
        <>
            if !is_set_up(step) { <h2>{ title(model, at) }</h2> }
            if !is_after {
                <p>{ with_code(step.text.get(lang)) }</p>
                { terms(model, step) }
            }
            if let Some(prediction) = &step.prediction {
                <div class="prediction" role="group" aria-labelledby="question">
                    <p class="kicker">{ lang.text("lesson-predict") }</p>
                    <p id="question">{ with_code(prediction.question.get(lang)) }</p>
                    if is_after {
                        { answer(model, prediction, predicted, model.run().right_choice(at)) }
                    } else {
                        { choices(model, prediction, predicted, stage == Stage::Before(at), send) }
                    }
                </div>
            }
            if let Some(result) = result_of(step).filter(|_| is_after) {
                <p data-testid="step-result">{ with_code(result.get(lang)) }</p>
            }
            <div id="act" class="act" tabindex="-1">
                if is_after {
                    { go_on(model, "lesson-continue", send) }
                } else if stage == Stage::Playing(at) {
                    <p class="mute">{ lang.text("lesson-watch") }</p>
                    { link(model, "lesson-skip", send) }
                } else if sitting.is_predicted(&model.run().scenario().steps, at) {
                    if step.action().is_some_and(is_unsafe_recovery) {
                        { for sitting.checklist.map(|it| checklist(model, it, send)) }
                    }
                    if !sitting.holds_back(step.action()) {
                        <div id={RELEASED} class="act" tabindex="-1">
                            { act(model, step, send) }
                        </div>
                    }
                }
            </div>
        </>
    }
}

fn choices(
    model: &Model,
    prediction: &Prediction,
    predicted: Option<usize>,
    is_open: bool,
    send: &Callback<Msg>,
) -> Html {
    let shown = prediction.choices.iter().enumerate();
    let shown = shown.filter(|(at, _)| is_open || predicted == Some(*at));
    let button = shown.map(|(at, choice)| {
        html! {
            <button type="button" class="choice" key={at} data-testid={format!("choice-{at}")}
                aria-pressed={(predicted == Some(at)).to_string()}
                onclick={sends(send, LessonMsg::Predict(at).into())}>
                { with_code(choice.text.get(model.lang)) }
            </button>
        }
    });
    button.collect()
}

/// The learner's prediction beside what the simulation did.
fn answer(
    model: &Model,
    prediction: &Prediction,
    predicted: Option<usize>,
    right: Option<usize>,
) -> Html {
    let lang = model.lang;
    let line = |is_right: bool, key: &'static str, choice: usize| {
        html! {
            <p class={classes!("answered", is_right.then_some("met"))}>
                <b aria-hidden="true">{ if is_right { "✓" } else { "✗" } }</b>
                <strong>{ lang.text(key) }</strong>{ " " }
                { with_code(prediction.choices[choice].text.get(lang)) }
            </p>
        }
    };
    let is_right = predicted == right;
    let key = if is_right { "lesson-right" } else { "lesson-happened" };
    html! {
        <div data-testid="prediction-result">
            { for predicted.filter(|_| !is_right).map(|it| line(false, "lesson-predicted", it)) }
            { for right.map(|right| line(true, key, right)) }
        </div>
    }
}

/// What the learner does to play the step.
fn act(model: &Model, step: &Step, send: &Callback<Msg>) -> Html {
    let (lang, is_typed) = (model.lang, model.run().scenario().input == InputMode::Commands);
    let Some((act, action)) = step.act.as_ref().zip(step.action()) else {
        let key = if step.prediction.is_some() { "lesson-find-out" } else { "lesson-continue" };
        return go_on(model, key, send);
    };
    html! {
        <>
            <p class="kicker">{ lang.text("lesson-try") }</p>
            <p class="instruction">{ with_code(act.get(lang)) }</p>
            if is_typed && !act.get(lang).contains('`') { <pre>{ format!("» {action}") }</pre> }
            { link(model, "lesson-do-it", send) }
        </>
    }
}

fn go_on(model: &Model, key: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="primary" data-testid="lesson-continue"
            onclick={sends(send, LessonMsg::Continue.into())}>{ model.lang.text(key) }</button>
    }
}

fn link(model: &Model, key: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="screen-link" data-testid={key}
            onclick={sends(send, LessonMsg::Continue.into())}>{ model.lang.text(key) }</button>
    }
}

/// The link to the next lesson. After the last one it leads to a drill, or in an own course back to
/// the overview.
pub(in crate::components) fn next_lesson(model: &Model) -> Html {
    let room = &model.classroom;
    let Some(key) = model.classroom.sitting().and_then(|sitting| sitting.key.as_ref()) else {
        return Html::default();
    };
    if !has_site(model) {
        return Html::default();
    }
    let lessons = room.parts.iter().flat_map(|part| &part.lessons);
    let (href, label) = match lessons.skip_while(|entry| entry.id != *key).nth(1) {
        Some(next) => (room.href(Some(&next.id)), "lesson-next"),
        None if room.is_own_course => (room.href(None), "overview-all"),
        None => (course::drill::FINAL[0].query(), "oncall-start"),
    };
    html! { <a class="go-on" {href} data-testid="next-lesson">{ model.lang.text(label) }</a> }
}
