//! The content of a story's page: its steps, its ending and the glossary.

mod ending;
mod steps;

use explore::Comparison;
use figure::strip::{Choice, Strip};
use scenario::Saved;
use sim::Release;
use text::Lang;
use yew::{Html, html};

use crate::pages::Place;
use ending::ending;
use figure::{Story, terms};
pub(crate) use steps::moments;
use steps::steps;

/// The page of an incident.
pub(crate) fn whole(
    story: &Story,
    moments: &[Html],
    releases: &Comparison,
    place: Place<'_>,
) -> Html {
    html! {
        <main>{ steps(story, moments, place) }{ every_release(story, releases, place) }
            { ending(story, place) }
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

/// The story's question. A release leads to the story's end in the lab, beside its first release.
fn every_release(story: &Story, comparison: &Comparison, place: Place<'_>) -> Html {
    if comparison.groups.is_empty() {
        return Html::default();
    }
    let (lang, first) = (place.lang, story.releases[0]);
    let mut ending = Saved::opening(story.scenario.clone());
    ending.record.begin_all(&story.scenario);
    ending.record.until = story.moments.last().map_or(ending.record.until, |moment| moment.at);
    let address = |release: Release| {
        let mut saved = ending.clone();
        saved.record.worlds = [first, release].map(|it| (Some(it), it.knobs())).into();
        saved.record.worlds.dedup();
        Some(place.lab_at(&saved.query()?))
    };
    let addresses = Release::ALL.into_iter().filter_map(|it| Some((it, address(it)?)));
    let strip = Strip {
        shown: &story.releases,
        choice: Choice::Link(addresses.collect()),
        root: place.has_library.then_some(place.root),
        lang,
    };
    let questions = comparison.questions(&story.scenario);
    html! {
        <section id="releases">
            <h2>{ lang.text("releases-of-story") }</h2>
            { strip.html(&questions, "") }
        </section>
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
