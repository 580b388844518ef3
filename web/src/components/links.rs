//! Links to a Region, to lessons and to the rest of the site, and the field to copy a link from.

use sim::RegionId;
use text::text;
use view::Lang;
use yew::{Callback, Html, html};

use super::{cancel_second_click, send_on_event};
use page_model::Model;
use page_model::choices::screen::LayoutMode;
use page_model::messages::{GuideMsg, Msg};

/// The link that moves the focus to a Region.
pub(crate) fn region_link(region: RegionId, lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="screen-link"
            onclick={send_on_event(send, Msg::Guide(GuideMsg::ShowRegion(region)))}>
            { text!(lang, "elsewhere-show", region) }
        </button>
    }
}

/// The path to the site's root, for links to the story pages of the library's incidents.
/// `None` on an author's own site, which has no such pages.
pub(crate) fn library_root(model: &Model) -> Option<&str> {
    // Only a site with those pages names one for its playground.
    let has_stories = model.choices.screen.story.is_some();
    if has_stories { model.choices.screen.site_root.as_deref() } else { None }
}

/// The path to the root of the site, if that has the introduction.
pub(crate) fn introduction_root(model: &Model) -> Option<&str> {
    let screen = &model.choices.screen;
    if screen.has_introduction { screen.site_root.as_deref() } else { None }
}

/// Whether the page can link to the rest of the site. An embedded frame or a single HTML file holds
/// only one lesson.
pub(crate) fn can_link_to_site(model: &Model) -> bool {
    model.choices.screen.site_root.is_some() && model.choices.mode != LayoutMode::Embed
}

pub(crate) fn all_lessons_link(model: &Model) -> Html {
    html! {
        if can_link_to_site(model) {
            <a class="screen-link" href={model.choices.classroom.href(None)}
                data-testid="all-lessons">
                { model.choices.lang.text("overview-all") }
            </a>
        }
    }
}

/// The link to the next lesson. After the last one it leads to a drill, or in an own course back to
/// the overview.
pub(crate) fn next_lesson_link(model: &Model) -> Html {
    let classroom = &model.choices.classroom;
    let Some(lesson) = classroom.lesson().filter(|lesson| lesson.is_in_course) else {
        return Html::default();
    };
    if !can_link_to_site(model) {
        return Html::default();
    }

    let lessons = classroom.parts.iter().flat_map(|part| &part.lessons);
    let next_lesson = lessons.skip_while(|entry| entry.id != lesson.progress_key).nth(1);
    let (href, label) = match next_lesson {
        Some(next) => (classroom.href(Some(&next.id)), "lesson-next"),
        None if classroom.is_own_course => (classroom.href(None), "overview-all"),
        None => (course::drill::FINAL_DRILLS[0].to_query(), "oncall-start"),
    };
    let label = model.choices.lang.text(label);
    html! {
        <a class="go-on" {href} data-testid="next-lesson" onclick={cancel_second_click}>
            { label }
        </a>
    }
}

/// A read-only field with `link`, and whether copying it worked. If the browser refuses to copy,
/// the link is selected in this field. `label_key` is the text key of the field's label.
pub(crate) fn link_field(model: &Model, link: &str, label_key: &'static str) -> Html {
    let lang = model.choices.lang;
    let status = model.choices.share.copied.map(|is_copied| match is_copied {
        true => lang.text("handin-copied"),
        false => lang.text("share-not-copied"),
    });
    html! {
        <>
            // The Share dialog has the same ID while it is open.
            <input id={(!model.choices.share.is_open).then_some("share-link")} class="link-field"
                type="text" readonly=true value={link.to_owned()} aria-label={lang.text(label_key)}
                data-testid="course-link" />
            <p class="mute" role="status">{ status.unwrap_or_default() }</p>
        </>
    }
}
