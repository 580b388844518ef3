//! The inputs and buttons that the parts of the editor's form share.

use course::author::DraftField;
use text::Lang;
use yew::{Callback, Html, InputEvent, html};

use crate::components::send_on_event;
use crate::effects::{self, share as files};
use page_model::choices::classroom::editor::{DraftNote, EditorMsg, StoryEditor};
use page_model::messages::Msg;

/// Draws the fields of an editor's draft.
#[derive(Clone, Copy)]
pub(super) struct Fields<'a> {
    pub(super) editor: &'a StoryEditor,
    pub(super) notes: &'a [DraftNote],
    pub(super) lang: Lang,
    pub(super) send: &'a Callback<Msg>,
}

impl Fields<'_> {
    /// A field of one line. `label_key` names it for screen readers, and is its test ID.
    pub(super) fn line(self, field: DraftField, label_key: &'static str) -> Html {
        let oninput = self.send.reform(move |event: InputEvent| {
            EditorMsg::SetField(field, effects::target_value(&event)).into()
        });
        let placeholder_key = match field {
            DraftField::Wait(_) => "editor-wait-example",
            _ => label_key,
        };
        html! {
            <input type="text" value={self.editor.field(field)} {oninput} data-testid={label_key}
                aria-label={self.lang.text(label_key)} placeholder={self.lang.text(placeholder_key)}
                onblur={send_on_event(self.send, EditorMsg::EndTyping.into())} />
        }
    }

    /// A field of several lines, as high as its content.
    pub(super) fn lines(self, field: DraftField, label_key: &'static str) -> Html {
        self.named_lines(field, label_key, self.lang.text(label_key).to_owned())
    }

    /// Like [`Fields::lines`], with a `name` for screen readers that says more than its key's text.
    pub(super) fn named_lines(
        self,
        field: DraftField,
        label_key: &'static str,
        name: String,
    ) -> Html {
        let oninput = self.send.reform(move |event: InputEvent| {
            EditorMsg::SetField(field, files::textarea_value(&event)).into()
        });
        let value = self.editor.field(field);
        let is_code = matches!(
            field,
            DraftField::Commands(_) | DraftField::Solution | DraftField::ClosingScript(_)
        );
        // For browsers without `field-sizing`.
        let rows = value.split('\n').count().max(if is_code { 1 } else { 3 });
        html! {
            <textarea class={is_code.then_some("code")} rows={rows.to_string()} {value} {oninput}
                spellcheck={(!is_code).to_string()} autocapitalize={is_code.then_some("off")}
                aria-label={name} data-testid={label_key}
                placeholder={(!is_code).then(|| self.lang.text(label_key))}
                onblur={send_on_event(self.send, EditorMsg::EndTyping.into())} />
        }
    }

    /// A field of several lines below its label.
    pub(super) fn labelled_lines(self, field: DraftField, label_key: &'static str) -> Html {
        html! {
            <label class="field">
                { self.lang.text(label_key) }{ self.lines(field, label_key) }
            </label>
        }
    }
}

/// A button that looks like a link. The key of its label is its test ID.
pub(super) fn link_button(
    lang: Lang,
    label_key: &'static str,
    msg: Msg,
    send: &Callback<Msg>,
) -> Html {
    html! {
        <button type="button" class="screen-link" data-testid={label_key}
            onclick={send_on_event(send, msg)}>
            { lang.text(label_key) }
        </button>
    }
}

/// A labelled checkbox that sends `msg` when it is toggled.
pub(super) fn checkbox(
    label: String,
    value: String,
    checked: bool,
    msg: Msg,
    send: &Callback<Msg>,
) -> Html {
    html! {
        <label class="tick-box">
            <input type="checkbox" {value} {checked} onchange={send_on_event(send, msg)} />
            <span>{ label }</span>
        </label>
    }
}
