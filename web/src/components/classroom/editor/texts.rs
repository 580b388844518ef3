//! The fields of all that readers see beyond a story's titles and captions: verdicts, causes,
//! questions, translations, and the sections after the steps.

use course::author::{ClosingKind, ClosingSection, DraftField, OtherText, SectionId};
use text::{Lang, text};
use yew::{Html, html};

use super::fields::{Fields, link_button};
use super::notes::notes_at;
use page_model::choices::classroom::editor::{Edit, EditorMsg, notes_id};

/// The texts of these sections that have no field of their own, and all their translations.
pub(super) fn other_texts(fields: Fields<'_>, sections: &[SectionId]) -> Html {
    let draft = &fields.editor.draft;
    let texts_in = |lang: Lang| -> Vec<Html> {
        let texts = sections.iter().flat_map(|section| fields.editor.other_texts(*section, lang));
        texts.map(|text| text_field(fields, &text)).collect()
    };
    let translations = texts_in(draft.translation_lang());
    let translation_key = match draft.translation_lang() {
        Lang::En => "editor-english",
        Lang::Zh => "editor-chinese",
    };
    html! {
        <>
            <>{ for texts_in(draft.lang()) }</>
            if !translations.is_empty() {
                <details class="to-try" data-testid="translations">
                    <summary>{ fields.lang.text(translation_key) }</summary>
                    <div class="step-fields">{ for translations }</div>
                </details>
            }
        </>
    }
}

fn text_field(fields: Fields<'_>, OtherText { id, release }: &OtherText) -> Html {
    let is_cause = matches!(id.section, SectionId::Tail(index)
        if fields.editor.draft.step_of_cause(index).is_some());
    let label_key = if is_cause { "editor-cause" } else { label_key(id.name.keyword) };
    let field = fields.lang.text(label_key);
    let label = match release {
        Some(release) => text!(fields.lang, "editor-field-of-release", field, release),
        None => field.to_owned(),
    };
    html! {
        <label key={format!("{id:?}")} class="field">
            { label.clone() }{ fields.named_lines(DraftField::Prose(*id), label_key, label) }
        </label>
    }
}

fn label_key(keyword: &str) -> &'static str {
    match keyword {
        "title" => "editor-any-title",
        "opening" => "editor-opening",
        "say" => "editor-caption",
        "broken" => "editor-bad-verdict",
        "whole" => "editor-good-verdict",
        "ask" => "editor-question",
        "choice" => "editor-choice",
        "act" => "editor-instruction",
        "result" => "editor-result",
        "reality" => "editor-reality",
        "hint" => "editor-hint",
        "dial label" => "editor-dial-label",
        "dial say" => "editor-dial-sentence",
        "dial caption" => "editor-dial-caption",
        _ => "editor-step-text",
    }
}

/// The sections after the steps, each in a fold, with its notes below.
pub(super) fn closing_sections(fields: Fields<'_>) -> Html {
    let sections = fields.editor.draft.closing_sections();
    html! {
        if !sections.is_empty() {
            <section data-testid="closing-sections">
                <h3>{ fields.lang.text("editor-closing") }</h3>
                { for sections.iter().map(|section| closing_section(fields, section)) }
            </section>
        }
    }
}

fn closing_section(fields: Fields<'_>, section: &ClosingSection) -> Html {
    let Fields { lang, send, .. } = fields;
    let ClosingSection { index, kind, ref name } = *section;
    let (heading, script_key) = match kind {
        ClosingKind::Repair => (lang.text("editor-repair"), Some("editor-commands")),
        ClosingKind::Solution => (lang.text("editor-other-solution"), Some("editor-commands")),
        ClosingKind::Mistake => (lang.text("editor-mistake"), Some("editor-commands")),
        ClosingKind::Expectation => (lang.text("editor-expectation"), Some("editor-conditions")),
        ClosingKind::Cause => (lang.text("editor-cause"), None),
    };
    let summary = if name.is_empty() {
        heading.to_owned()
    } else {
        text!(lang, "editor-named-part", heading, name)
    };
    let id = SectionId::Tail(index);
    let delete = EditorMsg::Propose(Edit::DeleteClosingSection(index));
    html! {
        <div id={notes_id(id)} tabindex="-1">
            <details class="to-try">
                <summary>{ summary }</summary>
                <div class="step-fields">
                    { other_texts(fields, &[id]) }
                    if let Some(script_key) = script_key {
                        { fields.labelled_lines(DraftField::ClosingScript(index), script_key) }
                    }
                    <div class="editor-links">
                        { link_button(lang, "editor-delete-part", delete.into(), send) }
                    </div>
                </div>
            </details>
            { notes_at(fields, id) }
        </div>
    }
}
