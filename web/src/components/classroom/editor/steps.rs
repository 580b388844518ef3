//! The story's form: its title, its releases, and the list of its steps. The selected step is
//! unfolded into its fields.

use course::author::DraftField;
use scenario::{Releases, Scenario};
use sim::Release;
use text::text;
use yew::{Callback, Html, html};

use super::fields::{Fields, link_button};
use crate::components::classroom::dropdown;
use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::editor::{Edit, EditorMsg, SELECTED_STEP_ID, StoryEditor};
use page_model::messages::Msg;

pub(super) fn story_form(model: &Model, editor: &StoryEditor, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let fields = Fields { editor, lang, send };
    let step = |index: usize| {
        html! {
            <li key={index} class={(index == editor.selected).then_some("selected")}>
                if index == editor.selected {
                    { selected_step(fields, index) }
                } else {
                    { folded_step(fields, index) }
                }
                { step_notes(fields, index) }
            </li>
        }
    };
    html! {
        <>
            <div class="story-title">{ fields.line(DraftField::Title, "editor-story-title") }</div>
            { release_fields(fields, draft_releases(model, editor), &model.runs.current.scenario) }
            <ol class="draft-steps" aria-label={lang.text("editor-steps")}
                data-testid="draft-steps">
                { for (0..editor.draft.steps().len()).map(step) }
            </ol>
        </>
    }
}

/// The releases that the draft names, or else those of the picture.
pub(super) fn draft_releases(model: &Model, editor: &StoryEditor) -> Releases {
    editor.draft.releases().unwrap_or(model.runs.current.scenario.releases)
}

/// The dropdowns for the story's release, and for the one that it is compared with.
fn release_fields(
    Fields { lang, send, .. }: Fields<'_>,
    releases: Releases,
    story: &Scenario,
) -> Html {
    let first = releases[0];
    let second = releases.get(1).copied();
    let set_releases = |first: Release, second: Option<Release>| -> Msg {
        Edit::SetReleases(Releases::two(first, second.unwrap_or(first))).into()
    };
    let on_first = send.reform(move |first| set_releases(first, second));
    let on_second = send.reform(move |second| set_releases(first, second));

    let named = Release::ALL.map(|release| (release, story.release_name(release)));
    let mut others = vec![(None, text!(lang, "editor-no-release"))];
    for (release, name) in named.iter().filter(|(release, _)| *release != first) {
        others.push((Some(*release), name.clone()));
    }
    let first_label = lang.text("editor-release");
    let second_label = lang.text("editor-second-release");
    html! {
        <div class="draft-releases">
            <label>
                { first_label }
                { dropdown("draft-release", first_label, named.to_vec(), &first, on_first) }
            </label>
            <label>
                { second_label }
                { dropdown("draft-second-release", second_label, others, &second, on_second) }
            </label>
        </div>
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
    html! {
        <div class="draft-step" id={SELECTED_STEP_ID} tabindex="-1" role="group"
            aria-label={step_name(fields, index)}>
            <b>{ draft.step_number(index) }</b>
            <div class="step-fields">
                if draft.is_setup(index) {
                    <p>{ lang.text("editor-setup") }</p>
                    { fields.lines(DraftField::Opening, "editor-opening") }
                } else {
                    { fields.lines(DraftField::StepTitle(index), "editor-step-title") }
                    { fields.lines(DraftField::Sentence(index), "editor-sentence") }
                    if has_text {
                        { fields.labelled_lines(DraftField::StepText(index), "editor-step-text") }
                    }
                }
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
fn step_buttons(Fields { editor, lang, send }: Fields<'_>, index: usize) -> Html {
    let draft = &editor.draft;
    let number = draft.step_number(index);
    html! {
        <div class="editor-links">
            if number > 1 { { link_button(lang, "editor-move-up", Edit::MoveUp.into(), send) } }
            if number > 0 && index + 1 < draft.steps().len() {
                { link_button(lang, "editor-move-down", Edit::MoveDown.into(), send) }
            }
            if number == 1 && index > 0 {
                { link_button(lang, "editor-to-setup", Edit::JoinWithPrevious.into(), send) }
            } else if index > 0 {
                <button type="button" class="screen-link" data-testid="editor-join"
                    onclick={send_on_event(send, Edit::JoinWithPrevious.into())}>
                    { text!(lang, "editor-join", number = number - 1) }
                </button>
            }
            { link_button(lang, "editor-delete", Edit::Delete.into(), send) }
        </div>
    }
}

/// Says what is wrong with a step: a line that does not parse, a refused command, or the author's
/// own words over an outcome that has changed.
fn step_notes(Fields { editor, lang, send }: Fields<'_>, index: usize) -> Html {
    let note =
        |content: Html| html! { <p class="step-note" data-testid="step-note">{ content }</p> };
    if let Err(error) = &editor.parsed
        && editor.draft.step_at_line(error.line) == Some(index)
    {
        return note(with_inline_code(&error.problem.text(lang)));
    }
    let Some(result) = editor.results.get(index) else { return Html::default() };
    let confirm = Msg::from(Edit::ConfirmWords(index));
    html! {
        <>
            { for result.problems.iter().map(|problem| note(with_inline_code(problem))) }
            if let Some(before) = editor.draft.steps()[index].outdated_outcome(result) {
                { note(html! {
                    <>
                        { text!(lang, "editor-outcome-changed", before, now = result.outcome) }
                        { " " }
                        { link_button(lang, "editor-confirm", confirm, send) }
                    </>
                }) }
            }
        </>
    }
}
