//! The list of incidents.

use figure::Story;
use yew::{Html, html};

use crate::layout;
use crate::pages::Place;

/// The page's `main` element.
pub(crate) fn list(stories: &[Story], place: Place<'_>) -> Html {
    html! {
        <main class="incidents" id="incidents">
            <h1>{ place.lang.text("header-incidents") }</h1>
            <p>{ place.lang.text("incidents-description") }</p>
            <ul>{ for stories.iter().map(|story| card(story, place)) }</ul>
        </main>
    }
}

fn card(story: &Story, place: Place<'_>) -> Html {
    let lang = place.lang;
    let href = place.to(lang, &format!("incidents/{}.html", story.id));
    let name = |release| figure::release(release, lang);
    html! {
        <li>
            <h2><a {href}>{ story.title.get(lang) }</a></h2>
            <p>{ story.opening.get(lang) }</p>
            <p class="incident-facts">
                if let Some([faulty, fixed]) = story.releases.pair() {
                    <span><span class="broken">{ "✕ " }</span>{ name(faulty) }</span>
                    <span><span class="whole">{ "✓ " }</span>{ name(fixed) }</span>
                } else {
                    <span>{ name(story.releases[0]) }</span>
                }
                if let Some((issue, _)) = layout::issue(&story.id) {
                    <span>{ issue }</span>
                }
            </p>
        </li>
    }
}
