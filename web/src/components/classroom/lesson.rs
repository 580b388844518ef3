//! A lesson's panel: the finished steps, the current one, those ahead, and then the task. A step
//! may ask the learner for a prediction, then for an action, and finally shows its result. The
//! lesson's *stage* says which step is current, and whether it is about to play or has played.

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

/// The whole panel: the title, the current stage between the lists of steps, and the footer.
pub(super) fn panel(model: &Model, lesson: &Sitting, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let scenario = model.run().scenario();
    let stage = model.stage().expect("a lesson is open");
    let current = match stage {
        Stage::Before(index) | Stage::Playing(index) | Stage::After(index) => index,
        Stage::Loading => 0,
        Stage::Task | Stage::End => usize::MAX,
    };
    // Steps that only set the cluster up are not listed.
    let listed = || lesson_steps(scenario).filter(|(_, step)| !is_set_up(step));
    let finished = listed().filter(|(index, _)| *index < current);
    let ahead = listed().filter(|(index, _)| *index > current);
    let is_task_ahead = scenario.exercise.is_some() && stage != Stage::Task;
    html! {
        <aside class="lesson" aria-labelledby="course-title" data-testid="lesson">
            { covered_controls(model, stage, send) }
            <p class="kicker">{ place(model, lesson) }</p>
            <h1 id="course-title" tabindex="-1">{ with_code(scenario.title.get(lang)) }</h1>
            { problem(model, send) }
            { super::earlier_run(model) }
            <ol class="steps-done">{ for finished.map(|(index, _)| done(model, index)) }</ol>
            <div id={STAGE} class="stage" tabindex="-1" data-testid="stage"
                data-stage={name(stage)}>
                { match stage {
                    Stage::Loading => html! { <p class="mute">{ lang.text("replaying") }</p> },
                    Stage::Before(index) | Stage::Playing(index) | Stage::After(index) => {
                        step(model, lesson, index, stage, send)
                    }
                    Stage::Task => self::task(model, lesson, send),
                    Stage::End => html! {
                        <><p>{ lang.text("lesson-end") }</p>{ own_card(model) }</>
                    },
                } }
            </div>
            <ol class="steps-ahead">
                { for ahead.map(|(index, _)| html! { <li>{ title(model, index) }</li> }) }
                if is_task_ahead { <li>{ lang.text("site-exercise") }</li> }
            </ol>
            { footer(model, is_task_ahead, send) }
        </aside>
    }
}

/// The learner's name, and links that skip to the task, restart the lesson, or leave it.
fn footer(model: &Model, is_task_ahead: bool, send: &Callback<Msg>) -> Html {
    html! {
        <footer>
            { learner(model, send) }
            if is_task_ahead {
                <button type="button" class="screen-link" data-testid="to-task"
                    onclick={sends(send, LessonMsg::ToTask.into())}>
                    { model.lang.text("lesson-to-task") }
                </button>
            }
            <button type="button" class="screen-link" data-testid="restart-lesson"
                onclick={sends(send, LessonMsg::Restart.into())}>
                { model.lang.text("lesson-restart") }
            </button>
            if model.mode != Mode::Embed {
                { glossary(model) }
            }
            { all_lessons(model) }
        </footer>
    }
}

/// The exercise. The checklist appears above it once it has held back an unsafe recovery.
fn task(model: &Model, lesson: &Sitting, send: &Callback<Msg>) -> Html {
    let shown_checklist = lesson.checklist.filter(|checklist| checklist.is_asked);
    let is_solved = model.attempt().is_some_and(|attempt| attempt.is_solved());
    html! {
        <>
            if !is_solved { { for shown_checklist.map(|state| checklist(model, state, send)) } }
            { exercise(model, cause(model, lesson, is_solved, send), send) }
        </>
    }
}

/// For a task that asks for the cause. While drill rules apply, the learner chooses it from a
/// dropdown. Once the task is solved, shows the true cause, and whether the learner named it.
fn cause(model: &Model, lesson: &Sitting, is_solved: bool, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let run = model.run();
    if model.activity().is_like_drill() {
        return super::drill::causes(model, &lesson.causes, |id| LessonMsg::Name(id).into(), send);
    }

    let true_cause = run.scenario().exercise.as_ref().and_then(|task| task.cause.as_deref());
    let Some((id, title)) = lesson.causes.iter().find(|(id, _)| Some(*id) == true_cause) else {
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

/// The value of the `data-stage` attribute.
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

/// The line above the title: "Basics · lesson 2" in a course, or else that this is an own lesson.
fn place(model: &Model, lesson: &Sitting) -> String {
    let lang = model.lang;
    let mut number: usize = 0;
    for part in model.classroom.parts.iter() {
        for entry in &part.lessons {
            number += 1;
            if lesson.key.as_ref() == Some(&entry.id) {
                return text!(lang, "lesson-place", part = part.title.get(lang), number);
            }
        }
    }
    lang.text("lesson-own").to_owned()
}

/// A step's title, or else its number among the steps that the learner sees.
fn title(model: &Model, index: usize) -> Html {
    let lang = model.lang;
    let scenario = model.run().scenario();
    if scenario.steps[index].has_title() {
        return with_code(scenario.steps[index].title.get(lang));
    }
    let so_far = lesson_steps(scenario).filter(|(other, step)| *other <= index && !is_set_up(step));
    text!(lang, "lesson-step", number = so_far.count()).into()
}

/// A finished step, which the learner can expand to read it again.
fn done(model: &Model, index: usize) -> Html {
    let lang = model.lang;
    let step = &model.run().scenario().steps[index];
    html! {
        <li>
            <details>
                <summary>{ title(model, index) }</summary>
                <p>{ with_code(step.text.get(lang)) }</p>
                { terms(model, step) }
                { for step.act.iter().map(|act| html! { <p>{ with_code(act.get(lang)) }</p> }) }
                { for result_of(step).map(|result| html! {
                    <p>{ with_code(result.get(lang)) }</p>
                }) }
            </details>
        </li>
    }
}

/// The glossary entries of the terms that a step introduces.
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

/// The current step. Once it has played, its result replaces its introduction.
fn step(model: &Model, lesson: &Sitting, index: usize, stage: Stage, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let step = &model.run().scenario().steps[index];
    let has_played = stage == Stage::After(index);
    let can_predict = stage == Stage::Before(index);
    let predicted = lesson.predictions.get(&index).copied();
    let result = if has_played { result_of(step) } else { None };
    html! {
        <>
            if !is_set_up(step) { <h2>{ title(model, index) }</h2> }
            if !has_played {
                <p>{ with_code(step.text.get(lang)) }</p>
                { terms(model, step) }
            }
            if let Some(prediction) = &step.prediction {
                <div class="prediction" role="group" aria-labelledby="question">
                    <p class="kicker">{ lang.text("lesson-predict") }</p>
                    <p id="question">{ with_code(prediction.question.get(lang)) }</p>
                    if has_played {
                        { answer(model, prediction, predicted, model.run().right_choice(index)) }
                    } else {
                        { choices(model, prediction, predicted, can_predict, send) }
                    }
                </div>
            }
            if let Some(result) = result {
                <p data-testid="step-result">{ with_code(result.get(lang)) }</p>
            }
            { step_controls(model, lesson, index, stage, send) }
        </>
    }
}

/// What the learner can do in the current step: continue after it, skip it while it plays, or start
/// it. Starting needs the prediction first, and for an unsafe recovery the ticked checklist.
fn step_controls(
    model: &Model,
    lesson: &Sitting,
    index: usize,
    stage: Stage,
    send: &Callback<Msg>,
) -> Html {
    let steps = &model.run().scenario().steps;
    let step = &steps[index];
    html! {
        <div id="act" class="act" tabindex="-1">
            if stage == Stage::After(index) {
                { go_on(model, "lesson-continue", send) }
            } else if stage == Stage::Playing(index) {
                <p class="mute">{ model.lang.text("lesson-watch") }</p>
                { link(model, "lesson-skip", send) }
            } else if lesson.is_predicted(steps, index) {
                if step.action().is_some_and(is_unsafe_recovery) {
                    { for lesson.checklist.map(|state| checklist(model, state, send)) }
                }
                if !lesson.holds_back(step.action()) {
                    <div id={RELEASED} class="act" tabindex="-1">
                        { act(model, step, send) }
                    </div>
                }
            }
        </div>
    }
}

/// A button for each answer to a prediction. Once the learner can no longer choose, only the
/// `predicted` answer remains.
fn choices(
    model: &Model,
    prediction: &Prediction,
    predicted: Option<usize>,
    can_predict: bool,
    send: &Callback<Msg>,
) -> Html {
    let shown = prediction.choices.iter().enumerate();
    let shown = shown.filter(|(index, _)| can_predict || predicted == Some(*index));
    let buttons = shown.map(|(index, choice)| {
        html! {
            <button type="button" class="choice" key={index} data-testid={format!("choice-{index}")}
                aria-pressed={(predicted == Some(index)).to_string()}
                onclick={sends(send, LessonMsg::Predict(index).into())}>
                { with_code(choice.text.get(model.lang)) }
            </button>
        }
    });
    buttons.collect()
}

/// Compares the learner's prediction with what the simulation did. Both are indices of choices.
fn answer(
    model: &Model,
    prediction: &Prediction,
    predicted: Option<usize>,
    actual: Option<usize>,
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

    let is_right = predicted == actual;
    let wrong_prediction = if is_right { None } else { predicted };
    let key = if is_right { "lesson-right" } else { "lesson-happened" };
    html! {
        <div data-testid="prediction-result">
            { for wrong_prediction.map(|choice| line(false, "lesson-predicted", choice)) }
            { for actual.map(|choice| line(true, key, choice)) }
        </div>
    }
}

/// Tells the learner what to do to play the step, with a link that does it for them. A step without
/// an action of the learner's has only a button.
fn act(model: &Model, step: &Step, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let (Some(instruction), Some(action)) = (&step.act, step.action()) else {
        let key = if step.prediction.is_some() { "lesson-find-out" } else { "lesson-continue" };
        return go_on(model, key, send);
    };

    // If the learner has to type the command, show it unless the instruction quotes code.
    let instruction = instruction.get(lang);
    let is_typed = model.run().scenario().input == InputMode::Commands;
    html! {
        <>
            <p class="kicker">{ lang.text("lesson-try") }</p>
            <p class="instruction">{ with_code(instruction) }</p>
            if is_typed && !instruction.contains('`') { <pre>{ format!("» {action}") }</pre> }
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
    let classroom = &model.classroom;
    let Some(key) = model.classroom.sitting().and_then(|lesson| lesson.key.as_ref()) else {
        return Html::default();
    };
    if !has_site(model) {
        return Html::default();
    }

    let lessons = classroom.parts.iter().flat_map(|part| &part.lessons);
    let (href, label) = match lessons.skip_while(|entry| entry.id != *key).nth(1) {
        Some(next) => (classroom.href(Some(&next.id)), "lesson-next"),
        None if classroom.is_own_course => (classroom.href(None), "overview-all"),
        None => (course::drill::FINAL[0].query(), "oncall-start"),
    };
    html! { <a class="go-on" {href} data-testid="next-lesson">{ model.lang.text(label) }</a> }
}
