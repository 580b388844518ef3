//! The story editor's panel, beside the live picture. It has the story as a form or as the text of
//! its scenario file. The form consists of `head`, `steps`, `texts` and, for a lesson, `task`.
//! `fields` has their inputs, `notes` what is wrong with them, and `outputs` the ways to share the
//! story. Start at [`editor_panel`].

mod fields;
mod head;
mod notes;
mod outputs;
mod steps;
mod task;
mod texts;

use course::author::MAX_FORM_STEPS;
use text::text;
use yew::{Callback, Event, Html, InputEvent, classes, html};

use super::{file_button, own_lessons};
use crate::components::links::all_lessons_link;
use crate::components::{send_on_event, with_inline_code};
use crate::effects::{self, share as files};
use fields::{Fields, link_button};
use page_model::Model;
use page_model::choices::classroom::editor::{
    CheckState, Edit, EditorMsg, StoryEditor, StorySource,
};
use page_model::messages::Msg;

/// The panel: the form or the text, which scroll, and below them the problems and the outputs.
pub(crate) fn editor_panel(model: &Model, editor: &StoryEditor, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    // The form has no lines. It shows a syntax error as a note at its step.
    let has_error_in_form = editor.parsed.is_err() && !editor.shows_text();
    let problems = if has_error_in_form { Vec::new() } else { editor.problems(lang) };
    let notes = editor.notes(lang);
    let fields = Fields { editor, notes: &notes, lang, send };
    let class = classes!(
        "editor",
        editor.shows_text().then_some("as-text"),
        (!editor.has_picture).then_some("without-picture"),
    );
    html! {
        <aside {class} aria-labelledby="course-title" data-testid="editor">
            <h2 id="course-title" class="unseen" tabindex="-1">{ lang.text("editor-title") }</h2>
            <div class="editor-body">
                if let Some(notice) = &editor.notice {
                    <p class="notice" role="status" data-testid="editor-notice">
                        { notice.get(lang) }
                    </p>
                }
                if editor.shows_text() {
                    { text_view(model, editor, &problems, send) }
                } else {
                    { form_view(model, fields) }
                }
                { task::lesson_outputs(model, editor, send) }
                { other_drafts(model, send) }
            </div>
            <div class="editor-foot">
                { own_lessons::warnings(model, send) }
                <div class="editor-status" role="status" data-testid="editor-status">
                    { check_status(model, editor, &problems, send) }
                    { notes::notes_summary(fields) }
                </div>
                { notes::question_box(fields) }
                { outputs::story_outputs(model, editor, send) }
            </div>
        </aside>
    }
}

/// The line below the picture, in place of the timeline. It says what acting there does.
pub(crate) fn acting_hint(model: &Model, editor: &StoryEditor) -> Html {
    let lang = model.choices.lang;
    let draft = &editor.draft;
    let hint = if model.is_editor_picture_outdated() {
        text!(lang, "editor-playing")
    } else if draft.steps().is_empty() || draft.is_setup(editor.selected) {
        text!(lang, "editor-acting-first")
    } else {
        text!(lang, "editor-acting", number = draft.step_number(editor.selected))
    };
    let class = classes!("acting-hint", model.is_editor_picture_outdated().then_some("outdated"));
    html! { <p {class}>{ hint }</p> }
}

fn form_view(model: &Model, fields: Fields<'_>) -> Html {
    let Fields { editor, lang, send, .. } = fields;
    html! {
        <>
            { head::head_form(model, fields) }
            { steps::step_list(fields) }
            <div class="editor-links">
                { link_button(lang, "editor-add-step", Edit::InsertStep(Vec::new()).into(), send) }
                { link_button(lang, "editor-as-text", EditorMsg::ShowText(true).into(), send) }
                if editor.can_redo() { { link_button(lang, "redo", EditorMsg::Redo.into(), send) } }
            </div>
            if editor.draft.has_task() {
                { task::task_form(model, fields) }
            } else {
                <div class="editor-links">
                    { link_button(lang, "editor-add-task", Edit::AddTask.into(), send) }
                </div>
            }
            { texts::closing_sections(fields) }
        </>
    }
}

fn text_view(
    model: &Model,
    editor: &StoryEditor,
    problems: &[(usize, String)],
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    html! {
        <>
            if editor.draft.fits_form() {
                <div class="editor-links">
                    { link_button(lang, "editor-form", EditorMsg::ShowText(false).into(), send) }
                </div>
            } else {
                <p class="mute">{ text!(lang, "editor-only-text", count = MAX_FORM_STEPS) }</p>
            }
            { source_field(model, editor, problems, send) }
        </>
    }
}

/// The ways to another story: a stored one, a new one, or a file.
fn other_drafts(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let open = |source| Msg::from(EditorMsg::Open(source));
    let on_file = send.reform(move |(_name, text)| open(StorySource::File(text)));
    let allows_several = true;
    html! {
        <section>
            <h3>{ lang.text("editor-others") }</h3>
            { lesson_picker(model, send) }
            <div class="editor-links">
                { link_button(lang, "editor-new-story", open(StorySource::Playground), send) }
                { link_button(lang, "editor-new", open(StorySource::Example), send) }
                { file_button(lang.text("editor-open"), "open-lesson", allows_several, on_file) }
                { all_lessons_link(model) }
            </div>
        </section>
    }
}

/// The dropdown of the author's stored lessons. A lesson that is not stored yet is listed first.
fn lesson_picker(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let own_lessons = &model.choices.classroom.own_lessons;
    let open_id = own_lessons.open_id.clone().unwrap_or_default();
    let option = |id: &str, title: String| {
        let selected = id == open_id;
        html! {
            <option key={format!("{id} {selected}")} value={id.to_owned()} {selected}>
                { title }
            </option>
        }
    };

    let mut options = Vec::new();
    if own_lessons.get(&open_id).is_none() {
        options.push(option(&open_id, text!(lang, "editor-new")));
    }
    let lessons = own_lessons.items().iter().filter(|item| !item.is_course());
    options.extend(lessons.map(|item| option(&item.id, item.title(lang))));

    let onchange = send.reform(|event: Event| {
        EditorMsg::Open(StorySource::Stored(effects::target_value(&event))).into()
    });
    html! {
        <select {onchange} aria-label={lang.text("editor-lessons")} data-testid="own-lessons">
            { for options }
        </select>
    }
}

/// The lesson's text. The field lies over an invisible copy, which numbers the lines and marks
/// those in `problems` (pairs of a line number and a message).
fn source_field(
    model: &Model,
    editor: &StoryEditor,
    problems: &[(usize, String)],
    send: &Callback<Msg>,
) -> Html {
    let oninput =
        send.reform(|event: InputEvent| EditorMsg::Input(files::textarea_value(&event)).into());
    let lines = editor.text.split('\n').zip(1..).map(|(line, number)| {
        let is_wrong = problems.iter().any(|(problem_line, _)| *problem_line == number);
        html! { <div class={classes!(is_wrong.then_some("bad"))}>{ line }</div> }
    });
    html! {
        <div class="source-box">
            <div class="source-lines" aria-hidden="true">{ for lines }</div>
            <textarea id="source" spellcheck="false" autocapitalize="off" {oninput}
                onblur={send_on_event(send, EditorMsg::EndTyping.into())}
                value={editor.text.clone()} aria-label={model.choices.lang.text("editor-text")}
                data-testid="source" aria-invalid={editor.parsed.is_err().to_string()} />
        </div>
    }
}

/// The editor's error, each of `problems` as a button that goes to its line, and the check's state.
fn check_status(
    model: &Model,
    editor: &StoryEditor,
    problems: &[(usize, String)],
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    html! {
        <>
            { for editor.error.iter().map(|message| html! {
                <p class="problem">{ message.get(lang) }</p>
            }) }
            { for problems.iter().map(|(line, message)| html! {
                <button type="button" class="problem" data-testid="line-problem"
                    onclick={send_on_event(send, EditorMsg::GoToLine(*line).into())}>
                    { with_inline_code(&text!(lang, "editor-at-line", line, why = message)) }
                </button>
            }) }
            { match &editor.check_state {
                CheckState::Running => html! { <p>{ lang.text("editor-checking") }</p> },
                CheckState::Done(findings) if findings.is_empty() => {
                    html! { <p class="met">{ lang.text("editor-checked") }</p> }
                }
                _ => Html::default(),
            } }
        </>
    }
}
