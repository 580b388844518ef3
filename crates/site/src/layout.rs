//! The header and the footer of the static pages.

use figure::header::{Section, SiteHeader, other_language};
use figure::{Story, issue};
use yew::{Html, html};

use crate::pages::Place;

/// The site's header for the page at path `name`, with a link to the page in the other language.
pub(crate) fn header(current: Section, name: &str, place: Place<'_>) -> Html {
    let Place { lang, root, .. } = place;
    let translation = place.to(other_language(lang), name);
    html! { <SiteHeader {lang} {root} {current} {translation} /> }
}

/// Puts the header and the footer around `main`, the content of a story or of the list of
/// incidents. A story's footer links to its GitHub issue.
pub(crate) fn around(main: Html, name: &str, story: Option<&Story>, place: Place<'_>) -> Html {
    let lang = place.lang;
    html! {
        <>
            { header(Section::Incidents, name, place) }
            { main }
            <footer>
                { offline_button(place) }
                <p>{ lang.text("site-simulated") }</p>
                if let Some((name, href)) = story.and_then(|story| issue(&story.id)) {
                    <p class="source">{ lang.text("site-source") }<a {href}>{ name }</a></p>
                }
            </footer>
        </>
    }
}

/// The button that saves the whole site for offline use. Its script also saves the current page.
pub(crate) fn offline_button(place: Place<'_>) -> Html {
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
