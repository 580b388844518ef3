//! The top of the story's form: its title, its opening, its releases, and its folded settings.

use course::author::{DraftField, SectionId};
use scenario::story::StoryLayout;
use scenario::{Releases, Scenario};
use sim::Release;
use text::text;
use yew::{Html, html};

use super::fields::{Fields, checkbox, link_button};
use super::notes::notes_at;
use super::texts::other_texts;
use crate::components::classroom::dropdown;
use page_model::Model;
use page_model::choices::classroom::editor::{
    Edit, EditorMsg, RELEASE_FIELD_ID, SECOND_RELEASE_FIELD_ID, StoryEditor, notes_id,
};
use page_model::messages::Msg;

pub(super) fn head_form(model: &Model, fields: Fields<'_>) -> Html {
    let releases = draft_releases(model, fields.editor);
    let story = &model.runs.current.scenario;
    html! {
        <>
            <div class="story-title">{ fields.line(DraftField::Title, "editor-story-title") }</div>
            { fields.lines(DraftField::Opening, "editor-opening") }
            { release_fields(fields, releases, story) }
            { settings(fields) }
            <div id={notes_id(SectionId::Head)} class="head-notes" tabindex="-1">
                { notes_at(fields, SectionId::Head) }
            </div>
        </>
    }
}

/// The releases that the draft names, or else those of the picture.
pub(super) fn draft_releases(model: &Model, editor: &StoryEditor) -> Releases {
    editor.draft.releases().unwrap_or(model.runs.current.scenario.releases)
}

/// The dropdown for the story's release. The one for a second release appears on request.
fn release_fields(fields: Fields<'_>, releases: Releases, story: &Scenario) -> Html {
    let Fields { editor, lang, send, .. } = fields;
    let first = releases[0];
    let second = releases.get(1).copied();
    let set_releases = |first: Release, second: Option<Release>| -> Msg {
        Edit::SetReleases(Releases::two(first, second.unwrap_or(first))).into()
    };
    let on_first = send.reform(move |first| set_releases(first, second));
    let on_second = send.reform(move |second| set_releases(first, second));
    let [_, compared] = releases.comparison_pair();

    let mut named = Vec::new();
    for release in Release::ALL.into_iter().rev() {
        if !release.is_interim() || editor.lists_all_releases || releases.contains(&release) {
            named.push((release, story.release_name(release)));
        }
    }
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
                { dropdown(RELEASE_FIELD_ID, first_label, named, &first, on_first) }
            </label>
            if second.is_some() {
                <label>
                    { second_label }
                    { dropdown(SECOND_RELEASE_FIELD_ID, second_label, others, &second, on_second) }
                </label>
            } else {
                { link_button(lang, "editor-compare", set_releases(first, Some(compared)), send) }
            }
        </div>
    }
}

/// The fold with the ID, the cluster's name, the layout, the choice of development builds, and the
/// head's other texts.
fn settings(fields: Fields<'_>) -> Html {
    let Fields { editor, lang, send, .. } = fields;
    let is_talk = editor.draft.layout() == StoryLayout::Talk;
    let other_layout = if is_talk { StoryLayout::Automatic } else { StoryLayout::Talk };
    html! {
        <details class="to-try">
            <summary data-testid="story-settings">{ lang.text("editor-settings") }</summary>
            <div class="step-fields">
                <label class="field">
                    { lang.text("editor-id") }
                    { fields.line(DraftField::Id, "editor-id") }
                </label>
                if editor.draft.names_hosts() {
                    <label class="field">
                        { lang.text("editor-cluster-name") }
                        { fields.line(DraftField::ClusterName, "editor-cluster-name") }
                    </label>
                }
                { checkbox(text!(lang, "editor-talk"), "talk".into(), is_talk,
                    Edit::SetLayout(other_layout).into(), send) }
                { checkbox(text!(lang, "editor-all-releases"), "all-releases".into(),
                    editor.lists_all_releases, EditorMsg::ToggleAllReleases.into(), send) }
                { other_texts(fields, &[SectionId::Head]) }
            </div>
        </details>
    }
}
