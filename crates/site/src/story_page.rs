//! The content of a story's page: its steps and its ending.

mod ending;
mod steps;

use explore::Comparison;
use figure::release_chart::{ReleaseChart, ReleaseClick};
use scenario::Saved;
use sim::Release;
use yew::{Html, html};

use crate::glossary;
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
        <main>{ steps(story, moments, releases, place) }{ every_release(story, releases, place) }
            { ending(story, place) }
            { crate::embedding::section(story, place) }</main>
    }
}

/// A story without the site around it, for a frame or the single file.
pub(crate) fn alone(
    story: &Story,
    moments: &[Html],
    releases: &Comparison,
    place: Place<'_>,
) -> Html {
    let explained = terms::explained().map(|(entry, _)| entry).collect();
    html! {
        <main>
            { steps(story, moments, releases, place) }{ ending(story, place) }
            if !place.has_site {
                <section>
                    <h2>{ place.lang.text("glossary") }</h2>
                    { glossary::list(explained, place.lang) }
                </section>
            }
        </main>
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
    let chart = ReleaseChart {
        on_click: ReleaseClick::Link(addresses.collect()),
        root: place.has_library.then_some(place.root),
        lang,
    };
    let questions = comparison.question_views(&story.scenario, &story.releases, lang);
    html! {
        <section id="releases">
            <h2>{ lang.text("releases-of-story") }</h2>
            { chart.html(&questions, "") }
        </section>
    }
}
