//! The list of the story's steps. The selected step is unfolded into its fields.

use course::author::{DraftField, SectionId};
use text::text;
use yew::{Html, html};

use super::fields::{Fields, link_button};
use super::notes::notes_at;
use super::texts::other_texts;
use crate::components::{send_on_event, with_inline_code};
use page_model::choices::classroom::editor::{Edit, EditorMsg, SELECTED_STEP_ID};
use page_model::messages::Msg;

pub(super) fn step_list(fields: Fields<'_>) -> Html {
    let Fields { editor, lang, .. } = fields;
    let step = |index: usize| {
        html! {
            <li key={index} class={(index == editor.selected).then_some("selected")}>
                if index == editor.selected {
                    { selected_step(fields, index) }
                } else {
                    { folded_step(fields, index) }
                }
                { notes_at(fields, SectionId::Step(index)) }
            </li>
        }
    };
    html! {
        <ol class="draft-steps" aria-label={lang.text("editor-steps")} data-testid="draft-steps">
            { for (0..editor.draft.steps().len()).map(step) }
        </ol>
    }
}

/// A step's name in a list: its title, or else its first command.
pub(super) fn step_name(Fields { editor, lang, .. }: Fields<'_>, index: usize) -> String {
    if editor.draft.is_setup(index) {
        return text!(lang, "editor-setup");
    }
    let title = editor.draft.field(DraftField::StepTitle(index));
    if !title.is_empty() {
        return title;
    }
    editor.draft.field(DraftField::Commands(index)).lines().next().unwrap_or("…").to_owned()
}

fn folded_step(fields: Fields<'_>, index: usize) -> Html {
    let number = fields.editor.draft.step_number(index);
    html! {
        <button type="button" class="draft-step" data-testid={format!("draft-step-{number}")}
            onclick={send_on_event(fields.send, EditorMsg::Select(index).into())}>
            <b>{ number }</b>
            <span>{ with_inline_code(&step_name(fields, index)) }</span>
        </button>
    }
}

fn selected_step(fields: Fields<'_>, index: usize) -> Html {
    let Fields { editor, lang, .. } = fields;
    let draft = &editor.draft;
    let has_text = draft.has_task() || !editor.field(DraftField::StepText(index)).is_empty();
    let mut sections = vec![SectionId::Step(index)];
    sections.extend(draft.causes_of_step(index));
    html! {
        <div class="draft-step" id={SELECTED_STEP_ID} tabindex="-1" role="group"
            aria-label={step_name(fields, index)}>
            <b>{ draft.step_number(index) }</b>
            <div class="step-fields">
                if draft.is_setup(index) {
                    <p>{ lang.text("editor-setup") }</p>
                } else {
                    { fields.lines(DraftField::StepTitle(index), "editor-step-title") }
                    { fields.lines(DraftField::Sentence(index), "editor-sentence") }
                    if has_text {
                        { fields.labelled_lines(DraftField::StepText(index), "editor-step-text") }
                    }
                }
                { other_texts(fields, &sections) }
                { fields.labelled_lines(DraftField::Commands(index), "editor-commands") }
                <label class="step-wait">
                    { lang.text("editor-wait") }
                    { fields.line(DraftField::Wait(index), "editor-wait") }
                </label>
                { step_buttons(fields, index) }
            </div>
        </div>
    }
}

/// The buttons that move, join and delete the selected step. The setup stays in first place.
fn step_buttons(Fields { editor, lang, send, .. }: Fields<'_>, index: usize) -> Html {
    let draft = &editor.draft;
    let number = draft.step_number(index);
    let propose = |edit| Msg::from(EditorMsg::Propose(edit));
    html! {
        <div class="editor-links">
            if number > 1 { { link_button(lang, "editor-move-up", Edit::MoveUp.into(), send) } }
            if number > 0 && index + 1 < draft.steps().len() {
                { link_button(lang, "editor-move-down", Edit::MoveDown.into(), send) }
            }
            if number == 1 && index > 0 {
                { link_button(lang, "editor-to-setup", propose(Edit::JoinWithPrevious), send) }
            } else if index > 0 {
                <button type="button" class="screen-link" data-testid="editor-join"
                    onclick={send_on_event(send, propose(Edit::JoinWithPrevious))}>
                    { text!(lang, "editor-join", number = number - 1) }
                </button>
            }
            { link_button(lang, "editor-delete", propose(Edit::Delete), send) }
        </div>
    }
}
