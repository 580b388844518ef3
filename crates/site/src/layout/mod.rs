//! What the pages share: their `paths`, the `context` that their links are built from, the HTML
//! `document` around them, the `glossary` and the dialog for `embedding`. This file has the header
//! and the footer of the static pages.

pub(crate) mod context;
pub(crate) mod document;
pub(crate) mod embedding;
pub(crate) mod glossary;
pub(crate) mod paths;

use figure::page_parts::header::{SiteHeader, SiteSection};
use figure::{Story, issue_link};
use yew::{Html, html};

use context::PageContext;

/// The site's header for the page at path `name`, with a link to the page in the other language.
pub(crate) fn header(current: SiteSection, name: &str, place: PageContext<'_>) -> Html {
    let PageContext { lang, root, .. } = place;
    let translation = place.link_to(lang.other(), name);
    html! { <SiteHeader {lang} {root} {current} {translation} /> }
}

/// Puts the header and the footer around `main`, the content of a story page or of the list of
/// incidents. A story page's footer links to its GitHub issue.
pub(crate) fn with_header_and_footer(
    main: Html,
    name: &str,
    story: Option<&Story>,
    place: PageContext<'_>,
) -> Html {
    let lang = place.lang;
    html! {
        <>
            { header(SiteSection::Incidents, name, place) }
            { main }
            <footer>
                { offline_button(place) }
                <p>{ lang.text("site-simulated") }</p>
                if let Some((name, href)) = story.and_then(|story| issue_link(&story.id)) {
                    <p class="source">{ lang.text("site-source") }<a {href}>{ name }</a></p>
                }
            </footer>
        </>
    }
}

/// The button that saves the whole site for offline use. Its script also saves the current page.
pub(crate) fn offline_button(place: PageContext<'_>) -> Html {
    let lang = place.lang;
    html! {
        <>
            <button type="button" class="offline" hidden=true
                data-done={lang.text("site-is-offline")}
                data-working={lang.text("site-downloading")}
                data-failed={lang.text("site-offline-failed")} aria-live="polite">
                { lang.text("site-offline") }
            </button>
            <script type="module" src={place.asset("offline-button.js")}></script>
        </>
    }
}
