//! The form that turns a run into a lesson. The author describes the run's steps, chooses the step
//! at which the student's task begins, and picks goals that hold at the end of the run.

use course::author::{DraftStep, LessonDraft};
use scenario::ConditionCheck;
use scenario::story::InputMode;
use sim::Release;
use text::text;
use view::words::phrases;
use yew::{Callback, Event, Html, InputEvent, html};

use crate::components::{send_if_some, send_on_event};
use crate::effects;
use page_model::Model;
use page_model::choices::classroom::editor::{DraftField, EditorMsg};
use page_model::messages::Msg;

/// The whole form: the title, the cluster, the steps, the task, its goals, and two options. The
/// author picks the goals from conditions that the solution makes true (`new_goals`), and from
/// conditions that hold both before and after it (`kept_goals`).
pub(super) fn draft_form(
    model: &Model,
    draft: &LessonDraft,
    (new_goals, kept_goals): &(Vec<ConditionCheck>, Vec<ConditionCheck>),
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    // The student either types commands or clicks. The checkbox switches to the other mode.
    let is_typed = draft.input_mode == InputMode::Commands;
    let other_input = if is_typed { InputMode::Clicks } else { InputMode::Commands };

    // The steps before the task are shown to the student. The others become the task's solution.
    let steps = draft.kept_steps();
    let (shown, solution) = steps.split_at(draft.solution_start.min(steps.len()));
    let solution: Vec<String> = solution.iter().map(|step| step.lines.join("\n")).collect();
    html! {
        <div class="draft">
            { text_field(lang.text("editor-lesson-title"), DraftField::Title, &draft.title, send) }
            { cluster_fields(model, draft, send) }
            { task_start_picker(model, &steps, draft.solution_start, send) }
            { for shown.iter().enumerate().map(|(index, draft_step)| {
                step_fields(model, index, draft_step, send)
            }) }
            <fieldset>
                <legend>{ lang.text("site-exercise") }</legend>
                { text_field(lang.text("editor-task"), DraftField::Task, &draft.task, send) }
                { text_field(lang.text("exercise-hint"), DraftField::Hint, &draft.hint, send) }
                <p>{ lang.text("editor-solution") }</p>
                <pre>{ solution.join("\n") }</pre>
            </fieldset>
            { goal_fields(model, draft, new_goals, kept_goals, send) }
            { checkbox(lang.text("editor-typed").into(), "input".into(), is_typed,
                EditorMsg::SetInput(other_input), send) }
            { checkbox(lang.text("editor-varies").into(), "vary".into(), draft.varies,
                EditorMsg::ToggleVariants, send) }
        </div>
    }
}

/// A checkbox for each goal that the author can pick. The `kept_goals` are collapsed. If there are
/// no `new_goals`, a warning says that the solution changes nothing.
fn goal_fields(
    model: &Model,
    draft: &LessonDraft,
    new_goals: &[ConditionCheck],
    kept_goals: &[ConditionCheck],
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let goal_checkbox = |goal: &ConditionCheck| {
        let line = goal.to_string();
        let label = phrases::describe_goal(&goal.condition, goal.holds, lang);
        let is_on = draft.goals.contains(&line);
        checkbox(label, line.clone(), is_on, EditorMsg::ToggleGoal(line), send)
    };
    html! {
        <fieldset data-testid="goals">
            <legend>{ lang.text("editor-goals") }</legend>
            if new_goals.is_empty() { <p class="problem">{ lang.text("editor-no-change") }</p> }
            { for new_goals.iter().map(goal_checkbox) }
            <details class="to-try">
                <summary>{ lang.text("editor-kept-goals") }</summary>
                { for kept_goals.iter().map(goal_checkbox) }
            </details>
        </fieldset>
    }
}

/// The dropdown that chooses the step at which the student's task begins.
fn task_start_picker(
    model: &Model,
    steps: &[DraftStep],
    task_start: usize,
    send: &Callback<Msg>,
) -> Html {
    let onchange = send_if_some(send, |event: Event| {
        let index = effects::target_value(&event).parse().ok()?;
        Some(EditorMsg::SetTaskStart(index).into())
    });
    let option = |(index, step): (usize, &DraftStep)| {
        let selected = index == task_start;
        html! {
            <option key={format!("{index} {selected}")} value={index.to_string()} {selected}>
                { format!("{}. {}", index + 1, step.lines.first().unwrap_or(&step.title)) }
            </option>
        }
    };
    html! {
        <label class="field">
            { model.choices.lang.text("editor-task-from") }
            <select data-testid="task-from" {onchange}>
                { for steps.iter().enumerate().map(option) }
            </select>
        </label>
    }
}

/// The dropdown for the lesson's release, and a checkbox for each *warm-up* command (one that set
/// up the playground's cluster), which says whether the lesson keeps it.
fn cluster_fields(model: &Model, draft: &LessonDraft, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let onchange = send_if_some(send, |event: Event| {
        let release = Release::from_name(&effects::target_value(&event))?;
        Some(EditorMsg::SetRelease(release).into())
    });
    let option = |release: Release| {
        let name = release.name();
        let selected = release == draft.release;
        html! {
            <option key={format!("{name} {selected}")} value={name} {selected}>{ name }</option>
        }
    };
    html! {
        <>
            <label class="field">
                { lang.text("editor-release") }
                <select {onchange} data-testid="draft-release">
                    { for Release::ALL.map(option) }
                </select>
            </label>
            if !draft.warm_up.is_empty() {
                <fieldset data-testid="set-up">
                    <legend>{ lang.text("editor-set-up") }</legend>
                    { for draft.warm_up.iter().enumerate().map(|(index, command)| {
                        let toggle = EditorMsg::ToggleSetUp(index);
                        let line = &command.line;
                        checkbox(line.clone(), line.clone(), command.is_kept, toggle, send)
                    }) }
                </fieldset>
            }
        </>
    }
}

/// A step's commands, and the fields for its title and text.
fn step_fields(model: &Model, index: usize, step: &DraftStep, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    html! {
        <fieldset>
            <legend>{ text!(lang, "editor-step", number = index + 1) }</legend>
            <pre>{ step.lines.join("\n") }</pre>
            { text_field(
                lang.text("editor-step-title"),
                DraftField::StepTitle(index),
                &step.title,
                send,
            ) }
            { text_field(
                lang.text("editor-step-text"),
                DraftField::StepText(index),
                &step.text,
                send,
            ) }
        </fieldset>
    }
}

/// A labelled text input that edits one `field` of the draft.
fn text_field(label: &'static str, field: DraftField, value: &str, send: &Callback<Msg>) -> Html {
    let id = match field {
        DraftField::Title => "draft-title".to_owned(),
        DraftField::StepTitle(step) => format!("draft-step-title-{step}"),
        DraftField::StepText(step) => format!("draft-step-text-{step}"),
        DraftField::Task => "draft-task".to_owned(),
        DraftField::Hint => "draft-hint".to_owned(),
    };
    let to_msg =
        move |event: InputEvent| EditorMsg::SetField(field, effects::target_value(&event)).into();
    html! {
        <label class="field">
            { label }
            <input type="text" value={value.to_owned()} oninput={send.reform(to_msg)}
                data-testid={id} />
        </label>
    }
}

/// A labelled checkbox that sends `msg` when it is toggled.
fn checkbox(
    label: String,
    value: String,
    checked: bool,
    msg: EditorMsg,
    send: &Callback<Msg>,
) -> Html {
    html! {
        <label class="tick-box">
            <input type="checkbox" {value} {checked} onchange={send_on_event(send, msg.into())} />
            <span>{ label }</span>
        </label>
    }
}
