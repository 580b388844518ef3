//! The content of a story's page: its steps, its ending and the glossary.

mod ending;
mod steps;

use text::Lang;
use yew::{Html, html};

use crate::pages::Place;
use ending::ending;
use figure::{Story, terms};
pub(crate) use steps::moments;
use steps::steps;

/// The page of an incident.
pub(crate) fn whole(story: &Story, moments: &[Html], place: Place<'_>) -> Html {
    html! {
        <main>{ steps(story, moments, place) }{ ending(story, place) }
            { crate::embedding::section(story, place) }{ glossary(place.lang) }</main>
    }
}

/// A story without the site around it, for a frame or the single file.
pub(crate) fn alone(story: &Story, moments: &[Html], place: Place<'_>) -> Html {
    html! {
        <main>{ steps(story, moments, place) }{ ending(story, place) }
            { glossary(place.lang) }</main>
    }
}

fn glossary(lang: Lang) -> Html {
    let mut entries: Vec<_> = terms::explained().collect();
    entries.sort_by_key(|(entry, _)| entry.term.to_lowercase());
    html! {
        <section class="glossary" id="terms">
            <h2>{ lang.text("glossary") }</h2>
            <dl>
                { for entries.into_iter().map(|(entry, zh)| html! {
                    <div id={format!("term-{}", entry.id)}>
                        <dt>{ match zh.filter(|_| lang == Lang::Zh) {
                            Some(zh) => format!("{} ({zh})", entry.term),
                            None => entry.term.to_owned(),
                        } }</dt>
                        <dd>{ entry.meaning(lang) }</dd>
                    </div>
                }) }
            </dl>
        </section>
    }
}
