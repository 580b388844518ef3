//! The learner's name and progress: the page that asks for the one, and the controls of the other.

use text::text;
use yew::{Callback, Html, InputEvent, SubmitEvent, html};

use super::file_button;
use crate::components::sends;
use crate::effects;
use crate::model::classroom::progress::{HEADING, ProgressMsg, QUESTION, Question};
use crate::model::{Model, Msg};

/// Asks for the name that selects the variant and the progress.
pub(super) fn name(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, room) = (model.lang, &model.classroom);
    let oninput =
        send.reform(|event: InputEvent| ProgressMsg::NameInput(effects::value_of(&event)).into());
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        ProgressMsg::SubmitName.into()
    });
    html! {
        <main class="course-page narrow">
            <h1>{ lang.text("name-title") }</h1>
            <p class="lead">{ lang.text("name-hint") }</p>
            <form class="button-row" {onsubmit}>
                <input id="learner" type="text" value={room.name.clone()} {oninput} maxlength="60"
                    required={room.is_handed_out()} autocomplete="name" data-testid="learner"
                    aria-label={lang.text("name-title")} />
                <button type="submit" class="primary" data-testid="submit-name">
                    { lang.text("lesson-continue") }
                </button>
            </form>
            <div class="button-row">{ for room.learners.others().map(|name| html! {
                <button type="button" data-testid="other-learner"
                    onclick={sends(send, ProgressMsg::Select(name.to_owned()).into())}>
                    { text!(lang, "name-continue-as", name) }
                </button>
            }) }</div>
        </main>
    }
}

pub(super) fn learner(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, name) = (model.lang, model.classroom.learners.name());
    html! {
        if !name.is_empty() {
            <p class="learner">
                <span>{ text!(lang, "name-shown", name) }</span>
                <button type="button" class="screen-link" data-testid="change-name"
                    onclick={sends(send, ProgressMsg::AskName.into())}>
                    { lang.text("name-change") }
                </button>
            </p>
        }
    }
}

/// The overview's section that saves, loads and resets the progress.
pub(super) fn section(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, room) = (model.lang, &model.classroom);
    let load = send.reform(|(_, text)| ProgressMsg::Load(text).into());
    let button = |label, id, msg| button(lang.text(label).to_owned(), id, msg, send);
    html! {
        <section>
            <h2 id={HEADING} tabindex="-1">{ lang.text("overview-progress") }</h2>
            <p>{ lang.text("overview-progress-hint") }</p>
            <div class="button-row">
                { button("overview-save", "save-progress", ProgressMsg::Save) }
                { file_button(lang.text("overview-load"), "load-progress", false, load) }
                if room.learners.name().is_empty() {
                    { button("name-enter", "enter-name", ProgressMsg::AskName) }
                }
                { button("overview-reset", "reset-progress", ProgressMsg::AskReset) }
            </div>
            { for room.question.iter().map(|it| question(model, it, send)) }
            <p role="status">if room.is_loaded { { lang.text("overview-loaded") } }</p>
        </section>
    }
}

fn question(model: &Model, question: &Question, send: &Callback<Msg>) -> Html {
    let (lang, own) = (model.lang, model.classroom.learners.name());
    let (asked, mut answers) = match question {
        Question::Whose(loaded) => {
            let name = &loaded.learner;
            let theirs = text!(lang, "name-continue-as", name);
            let mine = text!(lang, "overview-add-to", name = own);
            let answers = vec![
                (theirs, "load-as-theirs", ProgressMsg::LoadAsTheirs),
                (mine, "load-as-mine", ProgressMsg::LoadAsMine),
            ];
            (text!(lang, "overview-whose", name, own), answers)
        }
        Question::Reset => {
            let reset = (text!(lang, "overview-reset-yes"), "confirm-reset", ProgressMsg::Reset);
            (text!(lang, "overview-reset-question"), vec![reset])
        }
    };
    answers.push((text!(lang, "overview-cancel"), "cancel-question", ProgressMsg::Cancel));
    html! {
        <div id={QUESTION} class="own-note" role="group" tabindex="-1" aria-labelledby="asked">
            <p id="asked">{ asked }</p>
            <div class="button-row">
                { for answers.into_iter().map(|(label, id, msg)| button(label, id, msg, send)) }
            </div>
        </div>
    }
}

/// Says that the progress is not stored, and offers its file; or that a part of it was damaged.
pub(super) fn warnings(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, learners) = (model.lang, &model.classroom.learners);
    html! {
        <>
            if let Some(why) = &learners.not_stored {
                <div class="problem" role="alert" data-testid="progress-unsaved">
                    <p>{ why.get(lang) }</p>
                    <div class="button-row">
                        { button(text!(lang, "overview-save"), "download-progress",
                            ProgressMsg::Save, send) }
                    </div>
                </div>
            }
            if let Some(note) = &learners.mended {
                <p class="own-note" role="status">{ note.get(lang) }</p>
            }
        </>
    }
}

fn button(label: String, id: &'static str, msg: ProgressMsg, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" data-testid={id} onclick={sends(send, msg.into())}>{ label }</button>
    }
}
