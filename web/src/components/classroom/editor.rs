//! The lesson editor. An author edits a lesson as a form or as the text of its scenario file,
//! beside a preview. The page lists the lesson's problems, and offers ways to check and share it.

use text::{Lang, text};
use yew::{Callback, Event, Html, InputEvent, classes, html};

use super::editor_form::draft_form;
use super::{file_button, own_lessons};
use crate::components::links::{all_lessons_link, link_field};
use crate::components::send_on_event;
use crate::effects::{self, share as files};
use page_model::Model;
use page_model::choices::classroom::ClassroomMsg;
use page_model::choices::classroom::editor::{
    CheckState, EditorMsg, LessonEditor, LessonSource, ParsedLesson,
};
use page_model::messages::Msg;

/// The editor's page: the toolbar, the form or the text, the status with the outputs, and preview.
pub(super) fn editor_page(model: &Model, editor: &LessonEditor, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let problems = editor.problems(lang);
    let shown_draft = if editor.shows_text { None } else { editor.draft.as_ref() };
    // If the lesson has a form, warn that the form cannot show edits of the text.
    let hint = if editor.draft.is_some() { "editor-ends-form" } else { "editor-hint" };
    html! {
        <main class="course-page editor">
            <div class="editor-head">
                <h1 id="course-title" tabindex="-1">{ lang.text("editor-title") }</h1>
                { toolbar(model, editor, send) }
            </div>
            <div class="editor-body">
                if let Some(draft) = shown_draft {
                    { draft_form(model, draft, &editor.offered_goals, send) }
                } else {
                    <p class="mute">{ lang.text(hint) }</p>
                    { source_field(model, editor, &problems, send) }
                }
            </div>
            <div class="editor-foot">
                { own_lessons::warnings(model, send) }
                <div class="editor-status" role="status" data-testid="editor-status">
                    { check_status(model, editor, &problems, send) }
                </div>
                if let Ok(parsed) = &editor.parsed {
                    { output_controls(model, editor, parsed, send) }
                } else {
                    <div class="button-row">{ save_button(model, send) }</div>
                }
            </div>
            <iframe id="preview" title={lang.text("embedding-preview")}></iframe>
        </main>
    }
}

/// The toolbar: which lesson is open, the switch between form and text, "New" and "Open". Once the
/// text has been edited so that the form no longer matches it, the switch is replaced by a button
/// that opens the form's version as a new lesson.
fn toolbar(model: &Model, editor: &LessonEditor, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let view_button = |shows_text: bool, key: &'static str| {
        let is_on = shows_text == editor.shows_text;
        html! {
            <button type="button" class={classes!(is_on.then_some("on"))} data-testid={key}
                aria-pressed={is_on.to_string()}
                onclick={send_on_event(send, EditorMsg::ShowText(shows_text).into())}>
                { lang.text(key) }
            </button>
        }
    };
    let on_file = send.reform(|(_name, text)| EditorMsg::Open(LessonSource::File(text)).into());
    let allows_several = true;
    html! {
        <div class="button-row">
            { lesson_picker(model, send) }
            if editor.form_matches_text {
                <div class="segments">
                    { view_button(false, "editor-form") }
                    { view_button(true, "editor-text") }
                </div>
            } else if editor.draft.is_some() {
                <button type="button" data-testid="form-as-new"
                    onclick={send_on_event(send, EditorMsg::Open(LessonSource::Form).into())}>
                    { lang.text("editor-form-as-new") }
                </button>
            }
            <button type="button" data-testid="new-lesson"
                onclick={send_on_event(send, EditorMsg::Open(LessonSource::Example).into())}>
                { lang.text("editor-new") }
            </button>
            { file_button(lang.text("editor-open"), "open-lesson", allows_several, on_file) }
            { all_lessons_link(model) }
        </div>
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
        EditorMsg::Open(LessonSource::Stored(effects::target_value(&event))).into()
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
    editor: &LessonEditor,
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
                value={editor.text.clone()} aria-label={model.choices.lang.text("editor-text")}
                data-testid="source" aria-invalid={editor.parsed.is_err().to_string()} />
        </div>
    }
}

/// The editor's error, each of `problems` as a button that goes to its line, and the check's state.
fn check_status(
    model: &Model,
    editor: &LessonEditor,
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
                    { text!(lang, "editor-at-line", line, why = message) }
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

fn save_button(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" data-testid="save-lesson"
            onclick={send_on_event(send, EditorMsg::SaveText.into())}>
            { model.choices.lang.text("editor-save") }
        </button>
    }
}

/// The buttons that check and save a valid lesson. If the lesson has a link, further buttons share
/// it as that link, a single HTML file, an embed or a handout for a class.
fn output_controls(
    model: &Model,
    editor: &LessonEditor,
    parsed: &ParsedLesson,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let address = |link: &str| format!("{}#{link}", model.choices.share.page);
    html! {
        <>
            <div class="button-row">
                <button type="button" class="primary" data-testid="check-lesson"
                    onclick={send_on_event(send, EditorMsg::BeginCheck.into())}>
                    { lang.text("editor-check") }
                </button>
                { save_button(model, send) }
                if let Ok(link) = &parsed.link {
                    <button type="button" data-testid="copy-lesson-link"
                        onclick={send_on_event(send, ClassroomMsg::Copy(address(link)).into())}>
                        { lang.text("share-copy-link") }
                    </button>
                    <button type="button" data-testid="save-html"
                        aria-disabled={editor.is_packing.then_some("true")}
                        onclick={send_on_event(send, EditorMsg::SaveHtml.into())}>
                        { lang.text("editor-save-html") }
                    </button>
                    // The site's embed dialog reads these attributes.
                    <button type="button" aria-haspopup="dialog" data-embed="" data-lesson=""
                        data-run={link.clone()} data-en={parsed.title.get(Lang::En).to_owned()}
                        data-zh={parsed.title.get(Lang::Zh).to_owned()} data-testid="embed-lesson">
                        { lang.text("editor-embed") }
                    </button>
                    <a class="screen-link" href={format!("?page=trainer#{link}")}
                        data-testid="to-class">{ lang.text("editor-hand-out") }</a>
                }
            </div>
            { match &parsed.link {
                Ok(link) => link_field(model, &address(link), "editor-link"),
                Err(error) => html! { <p class="problem">{ error.get(lang) }</p> },
            } }
        </>
    }
}
