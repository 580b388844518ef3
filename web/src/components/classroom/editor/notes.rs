//! The editor's notes at the parts of the form, their summary above Share, and the question before
//! an edit that deletes something.

use course::author::SectionId;
use text::{Lang, text};
use yew::{Html, html};

use super::fields::{Fields, link_button};
use crate::components::{send_on_event, with_inline_code};
use page_model::choices::classroom::editor::{
    Acceptance, DraftNote, EditQuestion, EditorMsg, QUESTION_ID,
};

/// The notes about one section.
pub(super) fn notes_at(fields: Fields<'_>, section: SectionId) -> Html {
    let notes = fields.notes.iter().filter(|note| note.section == section);
    notes.map(|note| note_with_fixes(fields, note, &note.message)).collect()
}

fn note_with_fixes(fields: Fields<'_>, note: &DraftNote, message: &str) -> Html {
    let Fields { lang, send, .. } = fields;
    html! {
        <div class="step-note" data-testid="step-note">
            <p>{ with_inline_code(message) }</p>
            <div class="editor-links">
                { for note.fixes.iter().map(|(label_key, edit)| {
                    link_button(lang, label_key, edit.clone().into(), send)
                }) }
            </div>
        </div>
    }
}

/// Counts the notes, and leads to the first. The text has no place for notes, so with it they are
/// shown here in full.
pub(super) fn notes_summary(fields: Fields<'_>) -> Html {
    let Fields { editor, lang, send, notes } = fields;
    let step_number = |note: &DraftNote| match note.section {
        SectionId::Step(index) => Some(editor.draft.step_number(index)),
        SectionId::Head | SectionId::Tail(_) => None,
    };
    let full_note = |note: &DraftNote| {
        let message = match step_number(note) {
            Some(number) => text!(lang, "editor-at-step", number, note = note.message),
            None => note.message.clone(),
        };
        note_with_fixes(fields, note, &message)
    };

    html! {
        if editor.shows_text() {
            // The status has a syntax error already, with its line.
            { for notes.iter().skip(usize::from(editor.parsed.is_err())).map(full_note) }
        } else if let Some(first) = notes.first() {
            <button type="button" class="screen-link note-count" data-testid="note-count"
                onclick={send_on_event(send, EditorMsg::ShowNotes(first.section).into())}>
                { text!(lang, "editor-note-count", count = notes.len()) }
            </button>
        }
    }
}

/// Says why Share offers only the file. Empty once the story is accepted.
pub(super) fn withheld_note(acceptance: Acceptance, lang: Lang) -> Html {
    let key = match acceptance {
        Acceptance::Checking => "editor-share-checking",
        Acceptance::Rejected => "editor-share-rejected",
        Acceptance::Accepted => return Html::default(),
    };
    html! { <p role="status" data-testid="share-withheld">{ lang.text(key) }</p> }
}

pub(super) fn question_box(Fields { editor, lang, send, .. }: Fields<'_>) -> Html {
    let Some(EditQuestion { edit, sentence, confirm_key }) = &editor.question else {
        return Html::default();
    };
    html! {
        <div id={QUESTION_ID} class="own-note" role="group" tabindex="-1"
            aria-labelledby="editor-asked">
            <p id="editor-asked">{ sentence }</p>
            <div class="button-row">
                <button type="button" data-testid="confirm-edit"
                    onclick={send_on_event(send, edit.clone().into())}>
                    { lang.text(confirm_key) }
                </button>
                <button type="button" data-testid="cancel-edit"
                    onclick={send_on_event(send, EditorMsg::CancelQuestion.into())}>
                    { lang.text("overview-cancel") }
                </button>
            </div>
        </div>
    }
}
