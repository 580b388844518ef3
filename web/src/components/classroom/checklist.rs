//! The checklist that a student must tick before a lesson accepts an unsafe recovery.

use yew::{Callback, Html, html};

use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::checklist::{CHECKLIST_ID, Checklist, ITEM_KEYS};
use page_model::choices::classroom::lesson::LessonMsg;
use page_model::messages::Msg;

/// The items to tick. If a command was held back and all are ticked, says that it can be repeated.
pub(super) fn checklist(model: &Model, checklist: Checklist, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let is_complete = !checklist.ticked.contains(&false);
    let is_released = checklist.has_held_back && is_complete;
    html! {
        <fieldset id={CHECKLIST_ID} class="checklist" tabindex="-1" data-testid="checklist">
            <legend>{ lang.text("checklist-title") }</legend>
            { for ITEM_KEYS.into_iter().enumerate().map(|(item, key)| html! {
                <label class="tick-box">
                    <input type="checkbox" checked={checklist.ticked[item]}
                        data-testid={format!("tick-{item}")}
                        onchange={send_on_event(
                            send, LessonMsg::ToggleChecklistItem(item).into()
                        )} />
                    <span>{ with_inline_code(lang.text(key)) }</span>
                </label>
            }) }
            <p role="status">{ if is_released { lang.text("checklist-done") } else { "" } }</p>
        </fieldset>
    }
}
