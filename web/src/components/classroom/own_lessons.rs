//! Own lessons and courses, which users write or import and this browser stores: their list on the
//! overview, and the warnings about storing them.

use text::text;
use yew::{Callback, Html, html};

use super::file_button;
use crate::components::send_on_event;
use page_model::Model;
use page_model::choices::classroom::own_lessons::OwnItem;
use page_model::choices::classroom::{ClassroomMsg, OWN_LESSONS_HEADING_ID};
use page_model::messages::Msg;

/// The list, a button that imports a trainer's file, and Undo for the last removal.
pub(super) fn own_lessons_section(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let own_lessons = &model.choices.classroom.own_lessons;
    let open = send.reform(|(_name, text)| ClassroomMsg::OpenFile(text).into());
    let allows_several = false;
    html! {
        <section class="own-shelf">
            <h2 id={OWN_LESSONS_HEADING_ID} tabindex="-1">{ lang.text("own-title") }</h2>
            <p>{ lang.text("own-hint") }</p>
            if !own_lessons.items().is_empty() {
                <ul class="own-rows" data-testid="own-items">
                    { for own_lessons.items().iter().map(|own_item| {
                        own_item_row(model, own_item, send)
                    }) }
                </ul>
            }
            <div class="button-row">
                { file_button(lang.text("own-open"), "open-course", allows_several, open) }
                <span role="status">
                    { for own_lessons.last_removed.iter().map(|removed| {
                        text!(lang, "own-removed", title = removed.title(lang))
                    }) }
                </span>
                if own_lessons.last_removed.is_some() {
                    <button type="button" class="screen-link" data-testid="restore-own"
                        onclick={send_on_event(send, ClassroomMsg::UndoRemove.into())}>
                        { lang.text("own-restore") }
                    </button>
                }
            </div>
        </section>
    }
}

/// An own lesson or course, with links that open, edit, download and remove it. A course is edited
/// on the trainer's page.
fn own_item_row(model: &Model, item: &OwnItem, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let id = &item.id;
    let (kind_key, edit_page) = if item.is_course() {
        ("own-course", "trainer")
    } else if item.has_task() {
        ("lesson-own", "write")
    } else {
        ("own-story", "write")
    };
    html! {
        <li key={id.clone()}>
            <span>
                <a href={format!("?own={id}")}>{ item.title(lang) }</a>{ " " }
                <small>{ lang.text(kind_key) }</small>
            </span>
            <span class="button-row" role="group" aria-label={item.title(lang)}>
                <a class="screen-link" href={format!("?page={edit_page}&own={id}")}>
                    { lang.text("own-edit") }
                </a>
                <button type="button" class="screen-link"
                    onclick={send_on_event(send, ClassroomMsg::Download(id.clone()).into())}>
                    { lang.text("overview-save") }
                </button>
                <button type="button" class="screen-link" data-testid="remove-own"
                    onclick={send_on_event(send, ClassroomMsg::Remove(id.clone()).into())}>
                    { lang.text("own-remove") }
                </button>
            </span>
        </li>
    }
}

/// Offers a download of each item that the browser could not store, and says if the open lesson has
/// become a copy.
pub(super) fn warnings(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let own_lessons = &model.choices.classroom.own_lessons;
    html! {
        <>
            if own_lessons.unsaved().next().is_some() {
                <div class="problem" role="alert" data-testid="own-unsaved">
                    <p>{ lang.text("own-unsaved") }</p>
                    <div class="button-row">{ for own_lessons.unsaved().map(|item| html! {
                        <button type="button" data-testid="download-own"
                            onclick={send_on_event(
                                send, ClassroomMsg::Download(item.id.clone()).into()
                            )}>
                            { text!(lang, "own-download", title = item.title(lang)) }
                        </button>
                    }) }</div>
                </div>
            }
            if own_lessons.is_forked {
                <p class="own-note" role="status" data-testid="own-forked">
                    { lang.text("own-forked") }
                </p>
            }
        </>
    }
}
