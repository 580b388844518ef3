//! The page that asks for the student's name, and the controls that save, load and reset progress.

use text::text;
use yew::{Callback, Html, InputEvent, SubmitEvent, html};

use super::file_button;
use crate::components::send_on_event;
use crate::effects;
use page_model::Model;
use page_model::choices::classroom::progress::{
    CONFIRMATION_ID, Confirmation, PROGRESS_HEADING_ID, ProgressMsg,
};
use page_model::messages::Msg;

/// Asks for the student's name, which selects their progress and their variant of each lesson.
/// Other students known to this browser are offered as buttons.
pub(super) fn name_page(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let classroom = &model.choices.classroom;
    let oninput = send
        .reform(|event: InputEvent| ProgressMsg::NameInput(effects::target_value(&event)).into());
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        ProgressMsg::SubmitName.into()
    });
    html! {
        <main class="course-page narrow">
            <h1>{ lang.text("name-title") }</h1>
            <p class="lead">{ lang.text("name-hint") }</p>
            <form class="button-row" {onsubmit}>
                <input id="student" type="text" value={classroom.name_input.clone()} {oninput}
                    maxlength="60" required={classroom.is_class_link()} autocomplete="name"
                    data-testid="student"
                    aria-label={lang.text("name-title")} />
                <button type="submit" class="primary" data-testid="submit-name">
                    { lang.text("lesson-continue") }
                </button>
            </form>
            <div class="button-row">{ for classroom.students.other_names().map(|name| html! {
                <button type="button" data-testid="other-student"
                    onclick={send_on_event(send, ProgressMsg::Select(name.to_owned()).into())}>
                    { text!(lang, "name-continue-as", name) }
                </button>
            }) }</div>
        </main>
    }
}

/// The student's name with a button to change it. Empty for an anonymous student.
pub(super) fn student_line(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let name = model.choices.classroom.students.name();
    html! {
        if !name.is_empty() {
            <p class="student">
                <span>{ text!(lang, "name-shown", name) }</span>
                if !model.choices.classroom.is_on_platform() {
                    <button type="button" class="screen-link" data-testid="change-name"
                        onclick={send_on_event(send, ProgressMsg::AskName.into())}>
                        { lang.text("name-change") }
                    </button>
                }
            </p>
        }
    }
}

/// The overview's section that saves, loads and resets the progress.
pub(super) fn progress_section(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let classroom = &model.choices.classroom;
    let load = send.reform(|(_name, text)| ProgressMsg::Load(text).into());
    let allows_several = false;
    let button = |label, id, msg| button(lang.text(label).to_owned(), id, msg, send);
    html! {
        <section>
            <h2 id={PROGRESS_HEADING_ID} tabindex="-1">{ lang.text("overview-progress") }</h2>
            <p>{ lang.text("overview-progress-hint") }</p>
            <div class="button-row">
                { button("overview-save", "save-progress", ProgressMsg::Save) }
                { file_button(lang.text("overview-load"), "load-progress", allows_several, load) }
                if classroom.students.name().is_empty() {
                    { button("name-enter", "enter-name", ProgressMsg::AskName) }
                }
                { button("overview-reset", "reset-progress", ProgressMsg::AskReset) }
            </div>
            { for classroom.confirmation.iter().map(|pending| {
                confirmation_prompt(model, pending, send)
            }) }
            <p role="status">
                if classroom.has_loaded_progress { { lang.text("overview-loaded") } }
            </p>
        </section>
    }
}

/// A question with a button for each answer. It asks the student either to confirm a reset, or what
/// to do with a loaded progress file that has another student's name: continue as that student, or
/// add the file to their own progress.
fn confirmation_prompt(model: &Model, confirmation: &Confirmation, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let current_name = model.choices.classroom.students.name();
    // An answer is its button's label, test ID and message.
    let (prompt, mut answers) = match confirmation {
        Confirmation::ForeignFile(loaded) => {
            let name = &loaded.student;
            let switch_label = text!(lang, "name-continue-as", name);
            let merge_label = text!(lang, "overview-add-to", name = current_name);
            let answers = vec![
                (switch_label, "load-as-theirs", ProgressMsg::LoadAsTheirs),
                (merge_label, "load-as-mine", ProgressMsg::LoadAsMine),
            ];
            (text!(lang, "overview-whose", name, own = current_name), answers)
        }
        Confirmation::Reset => {
            let reset = (text!(lang, "overview-reset-yes"), "confirm-reset", ProgressMsg::Reset);
            (text!(lang, "overview-reset-question"), vec![reset])
        }
    };
    answers.push((text!(lang, "overview-cancel"), "cancel-question", ProgressMsg::Cancel));
    html! {
        <div id={CONFIRMATION_ID} class="own-note" role="group" tabindex="-1"
            aria-labelledby="asked">
            <p id="asked">{ prompt }</p>
            <div class="button-row">
                { for answers.into_iter().map(|(label, id, msg)| button(label, id, msg, send)) }
            </div>
        </div>
    }
}

/// Warns that the progress could not be stored and offers it as a file, or that it was damaged.
pub(super) fn warnings(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let students = &model.choices.classroom.students;
    html! {
        <>
            if let Some(error) = &students.storage_error {
                <div class="problem" role="alert" data-testid="progress-unsaved">
                    <p>{ error.get(lang) }</p>
                    <div class="button-row">
                        { button(text!(lang, "overview-save"), "download-progress",
                            ProgressMsg::Save, send) }
                    </div>
                </div>
            }
            if let Some(note) = &students.damage_notice {
                <p class="own-note" role="status">{ note.get(lang) }</p>
            }
        </>
    }
}

fn button(label: String, id: &'static str, msg: ProgressMsg, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" data-testid={id} onclick={send_on_event(send, msg.into())}>
            { label }
        </button>
    }
}
