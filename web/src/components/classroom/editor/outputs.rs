//! The foot of the editor: the menu that shares the story, and the link that plays it.

use figure::page_parts::header::SiteSection;
use text::Lang;
use yew::{Callback, Event, Html, html};

use super::notes::withheld_note;
use crate::components::keep_names::keep_names_switch;
use crate::components::links::link_field;
use crate::components::{send_from_dropdown, send_if_some, send_on_event, with_inline_code};
use crate::effects;
use page_model::Model;
use page_model::choices::classroom::editor::{Acceptance, OutputMsg, SharedStory, StoryEditor};
use page_model::messages::{HtmlContent, Msg};

/// The ways to share the story. Until the editor has accepted it, it can only be saved as a file.
pub(super) fn story_outputs(model: &Model, editor: &StoryEditor, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let link = editor.parsed.as_ref().ok().map(|parsed| &parsed.link);
    let address = link.and_then(|link| link.as_ref().ok()).map(|link| story_address(model, link));
    let own_lessons = &model.choices.classroom.own_lessons;
    let is_stored = own_lessons.open_id.as_ref().is_some_and(|id| own_lessons.get(id).is_some())
        && own_lessons.unsaved().next().is_none();
    html! {
        <>
            if let Some(Err(error)) = link { <p class="problem">{ error.get(lang) }</p> }
            <div class="story-outputs">
                { share_menu(model, editor, send) }
                if let Some(address) = &address {
                    <a class="play-story" href={address.clone()} target="_blank" rel="noopener"
                        data-testid="play-story">{ lang.text("editor-play") }</a>
                }
                if is_stored { <span class="mute">{ lang.text("editor-saved") }</span> }
            </div>
            if model.choices.share.copied.is_some() {
                { link_field(model, &editor.copied_address, "editor-story-link") }
            }
        </>
    }
}

/// The address of the front page with the story's link, where it is told step by step.
fn story_address(model: &Model, link: &str) -> String {
    let lab = model.state().lab_address();
    let root = lab.strip_suffix("lab/").unwrap_or(&lab);
    format!("{root}{}#{link}", SiteSection::Playground.path(model.choices.lang))
}

fn share_menu(model: &Model, editor: &StoryEditor, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let shared = editor.shared();
    let link = shared.as_ref().and_then(|shared| shared.link.as_ref().ok());
    let toggle_names = Msg::from(OutputMsg::KeepNames(!editor.keeps_names));
    let ontoggle = send_if_some(send, |event: Event| {
        effects::is_details_open(&event).then(|| OutputMsg::OpenMenu.into())
    });
    let copy = |link: &str| Msg::from(OutputMsg::Copy(story_address(model, link)));
    let is_accepted = editor.acceptance() == Acceptance::Accepted;
    let save_html = OutputMsg::SaveHtml(HtmlContent::Story);
    html! {
        <details class="dropdown share-story" {ontoggle}>
            <summary data-testid="share-story">{ lang.text("share") }</summary>
            <div>
                if editor.has_replaceable_names() {
                    { keep_names_switch(editor.keeps_names, toggle_names, lang, send) }
                }
                { withheld_note(editor.acceptance(), lang) }
                if is_accepted && let (Some(shared), Some(link)) = (&shared, link) {
                    <button type="button" data-testid="copy-story-link"
                        onclick={send_from_dropdown(send, copy(link))}>
                        { lang.text("share-copy-link") }
                    </button>
                    { embed_button(shared, editor.posters.as_ref(), lang, send) }
                    // The menu stays open, so that the button shows that the file is being made.
                    <button type="button" data-testid="save-story-html"
                        aria-disabled={editor.packed_file_name.is_some().then_some("true")}
                        onclick={send_on_event(send, save_html.into())}>
                        { lang.text("editor-save-html") }
                    </button>
                }
                if is_accepted {
                    <button type="button" data-testid="save-pictures"
                        onclick={send_from_dropdown(send, OutputMsg::SavePictures.into())}>
                        { lang.text("editor-save-pictures") }
                    </button>
                }
                // The menu stays open, so that the command can be read and copied.
                <button type="button" data-testid="save-lesson"
                    onclick={send_on_event(send, OutputMsg::SaveFile.into())}>
                    { lang.text("editor-save") }
                </button>
                <p class="mute">{ with_inline_code(lang.text("editor-save-hint")) }</p>
                <code>{ format!("regionscope figure {}", editor.file_name(".scn")) }</code>
                if editor.parsed.as_ref().is_ok_and(|parsed| parsed.scenario.dial.is_some()) {
                    <p class="mute">{ lang.text("editor-dial-needs-figure") }</p>
                }
            </div>
        </details>
    }
}

/// The button for the site's embed dialog, which reads the story's link and its static pictures
/// from the button's attributes.
fn embed_button(
    story: &SharedStory,
    posters: Option<&[String; 2]>,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let [wide, narrow] = posters.cloned().unwrap_or_default();
    html! {
        <button type="button" aria-haspopup="dialog" data-testid="embed-story" data-embed=""
            data-steps="" data-run={story.link.clone().ok()} data-wide={wide} data-narrow={narrow}
            disabled={posters.is_none()} data-file-name={story.file_name(".html")}
            onclick={send_on_event(send, OutputMsg::Embed.into())}
            data-en={story.scenario.title.get(Lang::En).to_owned()}
            data-zh={story.scenario.title.get(Lang::Zh).to_owned()}>
            { lang.text("embedding-open") }
        </button>
    }
}
