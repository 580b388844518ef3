//! The header and the footer of the static pages.

use figure::header::{Section, SiteHeader, other_language};
use figure::{Story, issue};
use yew::{Html, html};

use crate::pages::Place;

pub(crate) fn header(current: Section, name: &str, place: Place<'_>) -> Html {
    let Place { lang, root, .. } = place;
    let translation = place.to(other_language(lang), name);
    html! { <SiteHeader {lang} {root} {current} {translation} /> }
}

/// A story or the list of incidents, between header and footer.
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

/// The button that keeps the whole site. Its script also keeps the page that is being read.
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
