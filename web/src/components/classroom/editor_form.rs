//! The form that turns a run into a lesson: sentences for its steps, and goals from its end.

use course::author::{Draft, DraftStep};
use scenario::Check;
use scenario::story::InputMode;
use sim::Release;
use text::text;
use view::words::phrases;
use yew::{Callback, Event, Html, InputEvent, html};

use crate::components::{sends, when};
use crate::effects;
use crate::model::classroom::editor::{EditorMsg, Field};
use crate::model::{Model, Msg};

pub(super) fn form(
    model: &Model,
    draft: &Draft,
    (new, kept): &(Vec<Check>, Vec<Check>),
    send: &Callback<Msg>,
) -> Html {
    let lang = model.lang;
    let goal = |goal: &Check| {
        let (line, label) = (goal.to_string(), phrases::goal(&goal.condition, goal.holds, lang));
        let is_on = draft.goals.contains(&line);
        checkbox(label, line.clone(), is_on, EditorMsg::ToggleGoal(line), send)
    };
    let is_typed = draft.input == InputMode::Commands;
    let other_input = if is_typed { InputMode::Clicks } else { InputMode::Commands };
    let kept_steps = draft.kept_steps();
    let steps = kept_steps.iter().enumerate();
    let (shown, solution) = kept_steps.split_at(draft.task_from.min(kept_steps.len()));
    html! {
        <div class="draft">
            { field(lang.text("editor-lesson-title"), Field::Title, &draft.title, send) }
            { cluster(model, draft, send) }
            <label class="field">
                { lang.text("editor-task-from") }
                <select data-testid="task-from" onchange={when(send, |event: Event| {
                    effects::value_of(&event).parse().ok().map(|it| EditorMsg::TaskFrom(it).into())
                })}>
                    { for steps.map(|(at, step)| html! {
                        <option key={format!("{at} {}", at == draft.task_from)}
                            value={at.to_string()}
                            selected={at == draft.task_from}>
                            { format!("{}. {}", at + 1, step.lines.first().unwrap_or(&step.title)) }
                        </option>
                    }) }
                </select>
            </label>
            { for shown.iter().enumerate().map(|(at, it)| step(model, at, it, send)) }
            <fieldset>
                <legend>{ lang.text("site-exercise") }</legend>
                { field(lang.text("editor-task"), Field::Task, &draft.task, send) }
                { field(lang.text("exercise-hint"), Field::Hint, &draft.hint, send) }
                <p>{ lang.text("editor-solution") }</p>
                <pre>
                    { Vec::from_iter(solution.iter().map(|it| it.lines.join("\n"))).join("\n") }
                </pre>
            </fieldset>
            <fieldset data-testid="goals">
                <legend>{ lang.text("editor-goals") }</legend>
                if new.is_empty() { <p class="problem">{ lang.text("editor-no-change") }</p> }
                { for new.iter().map(goal) }
                <details class="to-try">
                    <summary>{ lang.text("editor-kept-goals") }</summary>
                    { for kept.iter().map(goal) }
                </details>
            </fieldset>
            { checkbox(lang.text("editor-typed").into(), "input".into(), is_typed,
                EditorMsg::SetInput(other_input), send) }
            { checkbox(lang.text("editor-varies").into(), "vary".into(), draft.varies,
                EditorMsg::ToggleVariants, send) }
        </div>
    }
}

/// The release, and the commands of the playground's set-up.
fn cluster(model: &Model, draft: &Draft, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let onchange = when(send, |event: Event| {
        Some(EditorMsg::SetRelease(Release::from_name(&effects::value_of(&event))?).into())
    });
    let release = |release: Release| {
        let (name, selected) = (release.name(), release == draft.release);
        html! {
            <option key={format!("{name} {selected}")} value={name} {selected}>{ name }</option>
        }
    };
    html! {
        <>
            <label class="field">
                { lang.text("editor-release") }
                <select {onchange} data-testid="draft-release">
                    { for Release::ALL.map(release) }
                </select>
            </label>
            if !draft.set_up.is_empty() {
                <fieldset data-testid="set-up">
                    <legend>{ lang.text("editor-set-up") }</legend>
                    { for draft.set_up.iter().enumerate().map(|(at, it)| {
                        let toggle = EditorMsg::ToggleSetUp(at);
                        checkbox(it.line.clone(), it.line.clone(), it.is_kept, toggle, send)
                    }) }
                </fieldset>
            }
        </>
    }
}

fn step(model: &Model, at: usize, step: &DraftStep, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    html! {
        <fieldset>
            <legend>{ text!(lang, "editor-step", number = at + 1) }</legend>
            <pre>{ step.lines.join("\n") }</pre>
            { field(lang.text("editor-step-title"), Field::StepTitle(at), &step.title, send) }
            { field(lang.text("editor-step-text"), Field::StepText(at), &step.text, send) }
        </fieldset>
    }
}

fn field(label: &'static str, field: Field, value: &str, send: &Callback<Msg>) -> Html {
    let id = match field {
        Field::Title => "draft-title".to_owned(),
        Field::StepTitle(step) => format!("draft-step-title-{step}"),
        Field::StepText(step) => format!("draft-step-text-{step}"),
        Field::Task => "draft-task".to_owned(),
        Field::Hint => "draft-hint".to_owned(),
    };
    let fill = move |event: InputEvent| EditorMsg::Fill(field, effects::value_of(&event)).into();
    html! {
        <label class="field">
            { label }
            <input type="text" value={value.to_owned()} oninput={send.reform(fill)}
                data-testid={id} />
        </label>
    }
}

fn checkbox(
    label: String,
    value: String,
    checked: bool,
    msg: EditorMsg,
    send: &Callback<Msg>,
) -> Html {
    html! {
        <label class="tick-box">
            <input type="checkbox" {value} {checked} onchange={sends(send, msg.into())} />
            <span>{ label }</span>
        </label>
    }
}
