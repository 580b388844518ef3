//! The own lessons and courses: their list on the overview, and the warnings about storing them.

use text::text;
use yew::{Callback, Html, html};

use super::file_button;
use crate::components::sends;
use crate::model::classroom::SHELF_HEADING;
use crate::model::classroom::shelf::Item;
use crate::model::{ClassroomMsg, Model, Msg};

/// The list, with the button that opens a file from a trainer.
pub(super) fn list(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, shelf) = (model.lang, &model.classroom.shelf);
    let open = send.reform(|(_, text)| ClassroomMsg::OpenFile(text).into());
    html! {
        <section class="own-shelf">
            <h2 id={SHELF_HEADING} tabindex="-1">{ lang.text("own-title") }</h2>
            <p>{ lang.text("own-hint") }</p>
            if !shelf.items().is_empty() {
                <ul class="own-rows" data-testid="own-items">
                    { for shelf.items().iter().map(|it| item(model, it, send)) }
                </ul>
            }
            <div class="button-row">
                { file_button(lang.text("own-open"), "open-course", false, open) }
                <span role="status">
                    { for shelf.removed.iter().map(|it| {
                        text!(lang, "own-removed", title = it.title(lang))
                    }) }
                </span>
                if shelf.removed.is_some() {
                    <button type="button" class="screen-link" data-testid="restore-own"
                        onclick={sends(send, ClassroomMsg::Restore.into())}>
                        { lang.text("own-restore") }
                    </button>
                }
            </div>
        </section>
    }
}

fn item(model: &Model, item: &Item, send: &Callback<Msg>) -> Html {
    let (lang, id) = (model.lang, &item.id);
    let (kind, page) =
        if item.is_course() { ("own-course", "trainer") } else { ("lesson-own", "write") };
    html! {
        <li key={id.clone()}>
            <span>
                <a href={format!("?own={id}")}>{ item.title(lang) }</a>{ " " }
                <small>{ lang.text(kind) }</small>
            </span>
            <span class="button-row" role="group" aria-label={item.title(lang)}>
                <a class="screen-link" href={format!("?page={page}&own={id}")}>
                    { lang.text("own-edit") }
                </a>
                <button type="button" class="screen-link"
                    onclick={sends(send, ClassroomMsg::Download(id.clone()).into())}>
                    { lang.text("overview-save") }
                </button>
                <button type="button" class="screen-link" data-testid="remove-own"
                    onclick={sends(send, ClassroomMsg::Remove(id.clone()).into())}>
                    { lang.text("own-remove") }
                </button>
            </span>
        </li>
    }
}

/// Offers what the browser has not stored as files, and says if the open text became a copy.
pub(super) fn warnings(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, shelf) = (model.lang, &model.classroom.shelf);
    html! {
        <>
            if shelf.unsaved().next().is_some() {
                <div class="problem" role="alert" data-testid="own-unsaved">
                    <p>{ lang.text("own-unsaved") }</p>
                    <div class="button-row">{ for shelf.unsaved().map(|item| html! {
                        <button type="button" data-testid="download-own"
                            onclick={sends(send, ClassroomMsg::Download(item.id.clone()).into())}>
                            { text!(lang, "own-download", title = item.title(lang)) }
                        </button>
                    }) }</div>
                </div>
            }
            if shelf.is_forked {
                <p class="own-note" role="status" data-testid="own-forked">
                    { lang.text("own-forked") }
                </p>
            }
        </>
    }
}
