//! A lesson's panel: the finished steps, the current one, those ahead, and then the task. A step
//! may ask the learner for a prediction, then for an action, and finally shows its result. The
//! lesson's *stage* says which step is current, and whether it is about to play or has played.

use scenario::Step;
use scenario::story::{InputMode, Prediction};
use text::text;
use view::words::glossary::GLOSSARY;
use yew::{Callback, Html, classes, html};

use super::cards::lesson_card;
use super::checklist::checklist;
use super::progress::learner_line;
use super::{all_lessons_link, can_link_to_site, glossary_button, problems};
use crate::components::exercise::exercise_panel;
use crate::components::{send_on_event, with_inline_code};
use crate::model::classroom::checklist::{RELEASED_COMMAND_ID, is_unsafe_recovery};
use crate::model::classroom::lesson::{
    LessonMsg, LessonStage, LessonState, STAGE_ID, is_set_up, lesson_steps, result_of,
};
use crate::model::guide::GuideMsg;
use crate::model::{LayoutMode, Model, Msg};

/// The whole panel: the title, the current stage between the lists of steps, and the footer.
pub(super) fn lesson_panel(model: &Model, lesson: &LessonState, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let scenario = model.run().scenario();
    let stage = model.lesson_stage().expect("a lesson is open");
    let current = match stage {
        LessonStage::Before(index) | LessonStage::Playing(index) | LessonStage::After(index) => {
            index
        }
        LessonStage::Loading => 0,
        // Past every step, so that all are listed as finished.
        LessonStage::Task | LessonStage::End => usize::MAX,
    };
    // Steps that only set the cluster up are not listed.
    let listed = || lesson_steps(scenario).filter(|(_, step)| !is_set_up(step));
    let finished = listed().filter(|(index, _)| *index < current);
    let ahead = listed().filter(|(index, _)| *index > current);
    let is_task_ahead = scenario.exercise.is_some() && stage != LessonStage::Task;
    html! {
        <aside class="lesson" aria-labelledby="course-title" data-testid="lesson">
            { covered_controls(model, stage, send) }
            <p class="kicker">{ position_in_course(model, lesson) }</p>
            <h1 id="course-title" tabindex="-1">{ with_inline_code(scenario.title.get(lang)) }</h1>
            { problems(model, send) }
            { super::earlier_run_notice(model) }
            <ol class="steps-done">
                { for finished.map(|(index, _)| finished_step(model, index)) }
            </ol>
            <div id={STAGE_ID} class="stage" tabindex="-1" data-testid="stage"
                data-stage={stage_name(stage)}>
                { stage_content(model, lesson, stage, send) }
            </div>
            <ol class="steps-ahead">
                { for ahead.map(|(index, _)| html! { <li>{ step_title(model, index) }</li> }) }
                if is_task_ahead { <li>{ lang.text("site-exercise") }</li> }
            </ol>
            { footer(model, is_task_ahead, send) }
        </aside>
    }
}

/// The content for the lesson's stage: a note while it loads, the current step, the task, or the
/// ending with the lesson's command card.
fn stage_content(
    model: &Model,
    lesson: &LessonState,
    stage: LessonStage,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.lang;
    match stage {
        LessonStage::Loading => html! { <p class="mute">{ lang.text("replaying") }</p> },
        LessonStage::Before(index) | LessonStage::Playing(index) | LessonStage::After(index) => {
            current_step(model, lesson, index, stage, send)
        }
        LessonStage::Task => task_stage(model, lesson, send),
        LessonStage::End => html! { <><p>{ lang.text("lesson-end") }</p>{ lesson_card(model) }</> },
    }
}

/// The learner's name, and links that skip to the task, restart the lesson, or leave it.
fn footer(model: &Model, is_task_ahead: bool, send: &Callback<Msg>) -> Html {
    html! {
        <footer>
            { learner_line(model, send) }
            if is_task_ahead {
                <button type="button" class="screen-link" data-testid="to-task"
                    onclick={send_on_event(send, LessonMsg::ToTask.into())}>
                    { model.lang.text("lesson-to-task") }
                </button>
            }
            <button type="button" class="screen-link" data-testid="restart-lesson"
                onclick={send_on_event(send, LessonMsg::Restart.into())}>
                { model.lang.text("lesson-restart") }
            </button>
            if model.mode != LayoutMode::Embed {
                { glossary_button(model) }
            }
            { all_lessons_link(model) }
        </footer>
    }
}

/// The lesson's exercise. If the learner has tried an unsafe recovery without ticking its safety
/// checklist, the checklist appears above the exercise until that is solved.
fn task_stage(model: &Model, lesson: &LessonState, send: &Callback<Msg>) -> Html {
    let shown_checklist = lesson.checklist.filter(|checklist| checklist.has_held_back);
    let is_solved = model.attempt().is_some_and(|attempt| attempt.is_solved());
    html! {
        <>
            if !is_solved { { for shown_checklist.map(|state| checklist(model, state, send)) } }
            { exercise_panel(model, cause_question(model, lesson, is_solved, send), send) }
        </>
    }
}

/// The part of a task that asks for the incident's cause. While the learner has yet to name it, as
/// in a drill, this is a dropdown. Once the task is solved, it shows the true cause, and whether
/// the learner named it. Empty for a task that does not ask for a cause.
fn cause_question(
    model: &Model,
    lesson: &LessonState,
    is_solved: bool,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.lang;
    let run = model.run();
    if model.activity().is_drill_like_task() {
        return super::drill::cause_picker(
            model,
            &lesson.causes,
            |id| LessonMsg::NameCause(id).into(),
            send,
        );
    }

    // Each cause has the ID of the drill that is about it, and the task names the true one's drill.
    let true_cause = run.scenario().exercise.as_ref().and_then(|task| task.cause_drill.as_deref());
    let Some((id, title)) = lesson.causes.iter().find(|(id, _)| Some(*id) == true_cause) else {
        return Html::default();
    };
    let is_right = run.named_cause() == Some(id);
    let key = if is_right { "lesson-right" } else { "lesson-cause" };
    html! {
        if is_solved {
            <p class={classes!("answered", is_right.then_some("met"))}>
                <b aria-hidden="true">{ if is_right { "✓" } else { "✗" } }</b>
                <strong>{ lang.text(key) }</strong>{ " " }{ with_inline_code(title.get(lang)) }
            </p>
        }
    }
}

/// Buttons that go to the console and skip time. They are for a small screen, on which the lesson's
/// panel covers the console and the clock.
fn covered_controls(model: &Model, stage: LessonStage, send: &Callback<Msg>) -> Html {
    html! {
        if model.mode != LayoutMode::Embed && (model.has_console() || stage == LessonStage::Task) {
            <div class="covered-controls">
                if model.has_console() {
                    <button type="button" data-testid="to-console"
                        onclick={send_on_event(send, LessonMsg::ToConsole.into())}>
                        { model.lang.text("console") }
                    </button>
                }
                if stage == LessonStage::Task {
                    <button type="button" data-testid="lesson-skip-time"
                        onclick={send_on_event(send, Msg::Guide(GuideMsg::Skip))}>
                        { model.lang.text("lesson-skip-time") }
                    </button>
                }
            </div>
        }
    }
}

/// The value of the `data-stage` attribute.
fn stage_name(stage: LessonStage) -> &'static str {
    match stage {
        LessonStage::Loading => "loading",
        LessonStage::Before(_) => "before",
        LessonStage::Playing(_) => "playing",
        LessonStage::After(_) => "after",
        LessonStage::Task => "task",
        LessonStage::End => "end",
    }
}

/// The line above the title: "Basics · lesson 2" in a course, or else that this is an own lesson.
fn position_in_course(model: &Model, lesson: &LessonState) -> String {
    let lang = model.lang;
    let mut number: usize = 0;
    for part in model.classroom.parts.iter() {
        for entry in &part.lessons {
            number += 1;
            if lesson.progress_key.as_ref() == Some(&entry.id) {
                return text!(lang, "lesson-place", part = part.title.get(lang), number);
            }
        }
    }
    lang.text("lesson-own").to_owned()
}

/// A step's title, or else its number among the steps that the learner sees.
fn step_title(model: &Model, index: usize) -> Html {
    let lang = model.lang;
    let scenario = model.run().scenario();
    if scenario.steps[index].has_title() {
        return with_inline_code(scenario.steps[index].title.get(lang));
    }
    let so_far = lesson_steps(scenario).filter(|(other, step)| *other <= index && !is_set_up(step));
    text!(lang, "lesson-step", number = so_far.count()).into()
}

/// A finished step, which the learner can expand to read it again.
fn finished_step(model: &Model, index: usize) -> Html {
    let lang = model.lang;
    let step = &model.run().scenario().steps[index];
    html! {
        <li>
            <details>
                <summary>{ step_title(model, index) }</summary>
                <p>{ with_inline_code(step.text.get(lang)) }</p>
                { new_terms(model, step) }
                { for step.instruction.iter().map(|instruction| html! {
                    <p>{ with_inline_code(instruction.get(lang)) }</p>
                }) }
                { for result_of(step).map(|result| html! {
                    <p>{ with_inline_code(result.get(lang)) }</p>
                }) }
            </details>
        </li>
    }
}

/// The glossary entries of the terms that a step introduces.
fn new_terms(model: &Model, step: &Step) -> Html {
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
fn current_step(
    model: &Model,
    lesson: &LessonState,
    index: usize,
    stage: LessonStage,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.lang;
    let step = &model.run().scenario().steps[index];
    let has_played = stage == LessonStage::After(index);
    let can_predict = stage == LessonStage::Before(index);
    let predicted = lesson.predictions.get(&index).copied();
    let result = if has_played { result_of(step) } else { None };
    html! {
        <>
            if !is_set_up(step) { <h2>{ step_title(model, index) }</h2> }
            if !has_played {
                <p>{ with_inline_code(step.text.get(lang)) }</p>
                { new_terms(model, step) }
            }
            if let Some(prediction) = &step.prediction {
                <div class="prediction" role="group" aria-labelledby="question">
                    <p class="kicker">{ lang.text("lesson-predict") }</p>
                    <p id="question">{ with_inline_code(prediction.question.get(lang)) }</p>
                    if has_played {
                        { prediction_result(
                            model,
                            prediction,
                            predicted,
                            model.run().right_choice(index),
                        ) }
                    } else {
                        { prediction_choices(model, prediction, predicted, can_predict, send) }
                    }
                </div>
            }
            if let Some(result) = result {
                <p data-testid="step-result">{ with_inline_code(result.get(lang)) }</p>
            }
            { step_controls(model, lesson, index, stage, send) }
        </>
    }
}

/// The learner's controls for the current step: continue after it, skip it while it plays, or start
/// it. Starting needs the prediction first, and for an unsafe recovery the ticked checklist.
fn step_controls(
    model: &Model,
    lesson: &LessonState,
    index: usize,
    stage: LessonStage,
    send: &Callback<Msg>,
) -> Html {
    let steps = &model.run().scenario().steps;
    let step = &steps[index];
    html! {
        <div id="act" class="act" tabindex="-1">
            if stage == LessonStage::After(index) {
                { continue_button(model, "lesson-continue", send) }
            } else if stage == LessonStage::Playing(index) {
                <p class="mute">{ model.lang.text("lesson-watch") }</p>
                { continue_link(model, "lesson-skip", send) }
            } else if lesson.is_predicted(steps, index) {
                if step.learner_request().is_some_and(is_unsafe_recovery) {
                    { for lesson.checklist.map(|state| checklist(model, state, send)) }
                }
                if !lesson.holds_back(step.learner_request()) {
                    <div id={RELEASED_COMMAND_ID} class="act" tabindex="-1">
                        { step_instruction(model, step, send) }
                    </div>
                }
            }
        </div>
    }
}

/// A button for each answer to a prediction. Once the learner can no longer choose, only the
/// `predicted` answer remains.
fn prediction_choices(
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
                onclick={send_on_event(send, LessonMsg::Predict(index).into())}>
                { with_inline_code(choice.text.get(model.lang)) }
            </button>
        }
    });
    buttons.collect()
}

/// Compares the learner's prediction with what the simulation did. Both are indices of choices.
fn prediction_result(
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
                { with_inline_code(prediction.choices[choice].text.get(lang)) }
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
fn step_instruction(model: &Model, step: &Step, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let (Some(instruction), Some(action)) = (&step.instruction, step.learner_request()) else {
        let key = if step.prediction.is_some() { "lesson-find-out" } else { "lesson-continue" };
        return continue_button(model, key, send);
    };

    // If the learner has to type the command, show it, unless the instruction already has it in
    // backquotes.
    let instruction = instruction.get(lang);
    let is_typed = model.run().scenario().input_mode == InputMode::Commands;
    let shows_command = is_typed && !instruction.contains('`');
    html! {
        <>
            <p class="kicker">{ lang.text("lesson-try") }</p>
            <p class="instruction">{ with_inline_code(instruction) }</p>
            if shows_command { <pre>{ format!("» {action}") }</pre> }
            { continue_link(model, "lesson-do-it", send) }
        </>
    }
}

/// The primary button that goes on with the lesson. `key` is the text key of its label.
fn continue_button(model: &Model, key: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="primary" data-testid="lesson-continue"
            onclick={send_on_event(send, LessonMsg::Continue.into())}>
            { model.lang.text(key) }
        </button>
    }
}

/// Like `continue_button`, but styled as a link.
fn continue_link(model: &Model, key: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="screen-link" data-testid={key}
            onclick={send_on_event(send, LessonMsg::Continue.into())}>
            { model.lang.text(key) }
        </button>
    }
}

/// The link to the next lesson. After the last one it leads to a drill, or in an own course back to
/// the overview.
pub(in crate::components) fn next_lesson_link(model: &Model) -> Html {
    let classroom = &model.classroom;
    // A lesson outside a course has no key for its progress, and no next lesson.
    let Some(key) = model.classroom.lesson().and_then(|lesson| lesson.progress_key.as_ref()) else {
        return Html::default();
    };
    if !can_link_to_site(model) {
        return Html::default();
    }

    let lessons = classroom.parts.iter().flat_map(|part| &part.lessons);
    let next_lesson = lessons.skip_while(|entry| entry.id != *key).nth(1);
    let (href, label) = match next_lesson {
        Some(next) => (classroom.href(Some(&next.id)), "lesson-next"),
        None if classroom.is_own_course => (classroom.href(None), "overview-all"),
        None => (course::drill::FINAL_DRILLS[0].to_query(), "oncall-start"),
    };
    html! { <a class="go-on" {href} data-testid="next-lesson">{ model.lang.text(label) }</a> }
}
