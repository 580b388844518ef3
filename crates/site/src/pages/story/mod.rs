//! The content of a story's page. Below its steps, the page is one argument: the cause, the fix,
//! the affected releases, the dial, the repair, and what real programs showed.
//!
//! `sections` are the story's steps, already rendered as HTML.

mod address_slide;
mod closing_slides;
pub(crate) mod dial;
mod ending;
mod fix;
mod fix_picture;
mod introduction;
mod procedure;
mod real_cluster;
mod releases;
mod small_frame;
mod steps;
mod timeline;

use explore::Comparison;
use explore::dial::DialMarks;
use text::Lang;
use yew::{Html, html};

use crate::assets::Assets;
use crate::layout;
use crate::layout::context::{PageContext, TalkNeighbors};
use crate::layout::document::html_document;
use crate::layout::glossary;
use crate::results::sides;
pub(crate) use ending::{cure_result, cures_heading};
use figure::page_parts::header::SiteSection;
use figure::page_parts::terms;
use figure::{FixPicture, Story};
use fix::fix_section;
pub(crate) use steps::render_steps;
use steps::steps;

/// The results that need extra runs of a story, computed once for all of its pages.
pub(crate) struct StoryResults {
    /// The outcome in every release.
    pub(crate) comparison: Comparison,
    /// The marks of its dial, if it has one.
    marks: Option<DialMarks>,
    /// The picture of the decision that its fix changes, if it has a fix.
    fix_picture: Option<FixPicture>,
}

impl StoryResults {
    pub(crate) fn new(story: &Story, marks: Option<DialMarks>) -> StoryResults {
        let fix = sides::recorded_fix(&story.scenario);
        let fix_picture = fix.and_then(|fix| story.fix_picture(&fix.behaviors));
        StoryResults { marks, fix_picture, comparison: sides::comparison_for(&story.scenario) }
    }
}

/// The `main` element of a story's own page.
pub(crate) fn full_content(
    story: &Story,
    sections: &[Html],
    StoryResults { comparison, marks, fix_picture }: &StoryResults,
    place: PageContext<'_>,
) -> Html {
    // Each section with its ID, and the text key of the link to it.
    let mut argument = vec![
        ("causes", "site-causes", ending::causes_section(story, place)),
        ("fix", "site-fix-link", fix_section(story, fix_picture.as_ref(), place)),
        ("releases", "affected-heading", releases::section(story, comparison, place)),
        ("dial", "dial-heading", dial::section(story, marks.as_ref(), place)),
        ("cures", ending::repair_key(story), ending::repair_section(story, place)),
        ("real-cluster", "real-heading", real_cluster::section(story, place)),
    ];
    argument.retain(|(_, _, section)| *section != Html::default());
    let links = argument.iter().map(|&(id, key, _)| {
        html! { <a href={format!("#{id}")}>{ place.lang.text(key) }</a> }
    });
    let links: Html = links.collect();
    html! {
        <main>
            { steps(story, sections, comparison, place) }
            if argument.len() > 1 {
                <nav class="section-links" aria-label={place.lang.text("site-sections")}>
                    { links }
                </nav>
            }
            { for argument.into_iter().map(|(_, _, section)| section) }
            { layout::embedding::story_dialog(story, place) }
        </main>
    }
}

/// The `main` element for an iframe or a single file. A single file cannot link to the manual's
/// glossary, so it lists the terms itself.
pub(crate) fn standalone_content(
    story: &Story,
    sections: &[Html],
    StoryResults { comparison, marks, fix_picture }: &StoryResults,
    place: PageContext<'_>,
) -> Html {
    let glossary_entries = terms::linked_terms().map(|(entry, _)| entry).collect();
    html! {
        <main>
            { steps(story, sections, comparison, place) }
            { ending::causes_section(story, place) }
            if !place.is_embedded { { fix_section(story, fix_picture.as_ref(), place) } }
            { dial::section(story, marks.as_ref(), place) }
            { ending::repair_section(story, place) }
            if !place.is_embedded { { real_cluster::section(story, place) } }
            if !place.has_site && !story.scenario.is_introduction() {
                <section>
                    <h2>{ place.lang.text("glossary") }</h2>
                    { glossary::list(glossary_entries, place.lang) }
                </section>
            }
        </main>
    }
}

/// A story's complete page at path `name`, with the site's header and footer. `sections` are its
/// rendered steps.
pub(crate) fn story_document(
    story: &Story,
    sections: &[Html],
    results: &StoryResults,
    name: &str,
    place: PageContext<'_>,
) -> String {
    let body = if story.scenario.is_introduction() {
        // Nothing stands below the introduction's steps.
        html! {
            <>
                { layout::header(SiteSection::Course, name, place) }
                <main>
                    { steps(story, sections, &results.comparison, place) }
                    { layout::embedding::story_dialog(story, place) }
                </main>
            </>
        }
    } else {
        let main = full_content(story, sections, results, place);
        layout::with_header_and_footer(main, name, Some(story), place)
    };
    let sides = sides::sides_json(&story.scenario, &results.comparison);
    html_document(place, title_and_description(story, place.lang), name, Some(&sides), body)
}

pub(crate) fn title_and_description(story: &Story, lang: Lang) -> [&str; 2] {
    [story.title.get(lang), story.opening.get(lang)]
}

/// The page of a single file, which tells these stories one after the other. The caller inlines its
/// styles and scripts. `address` is where the audience finds the talk, if known.
///
/// The first story is the page's content. The others are templates, which `player/talk.js` puts in
/// its place, so that their elements can have the same IDs.
pub(crate) fn single_file_document(
    stories: &[(&Story, StoryResults)],
    lang: Lang,
    assets: &Assets,
    address: Option<&str>,
) -> String {
    let place_of = |index: usize| PageContext {
        lang,
        assets,
        root: "",
        address,
        has_site: false,
        has_library: false,
        is_embedded: false,
        neighbors: TalkNeighbors { has_previous: index > 0, has_next: index + 1 < stories.len() },
    };
    let content = |index: usize| {
        let (story, results) = &stories[index];
        let place = place_of(index);
        standalone_content(story, &render_steps(story, place), results, place)
    };
    let sides = |index: usize| {
        let (story, results) = &stories[index];
        sides::sides_json(&story.scenario, &results.comparison)
    };

    let body = html! {
        <>
            { content(0) }
            { for (1..stories.len()).map(|index| html! {
                <template data-later-story="" data-sides={sides(index)}>
                    { content(index) }
                </template>
            }) }
        </>
    };
    let (first, _) = stories[0];
    html_document(place_of(0), title_and_description(first, lang), "", Some(&sides(0)), body)
}
