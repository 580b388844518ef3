//! The section "Is my release affected?": the answer for the reader's release, and the chart of the
//! story's outcome in every release.

use explore::{Comparison, HarmQuestion, ReleaseReport, unknown_release_text};
use figure::Story;
use figure::page_parts::release_chart::{ReleaseChart, ReleaseClick};
use scenario::{ClusterConfig, SavedRun, Scenario, library};
use sim::Release;
use text::text;
use yew::{Html, html};

use crate::layout::context::PageContext;
use crate::layout::paths::story_path;
use crate::pages::your_release;

/// Empty for a story that has only one release. Until the reader types a release, the answer is
/// that for the story's first one.
pub(super) fn section(story: &Story, comparison: &Comparison, place: PageContext<'_>) -> Html {
    if comparison.groups.is_empty() {
        return Html::default();
    }
    let lang = place.lang;
    let question = comparison.question(&story.scenario);
    // The reports know the library's stories only, and their other incidents need pages.
    let incident = (place.has_library && library::contains(&story.scenario)).then_some(&story.id);
    let answer = |report: &ReleaseReport| {
        let others = incident.and_then(|id| report.incident(id));
        let others = others.map_or(&[][..], |answer| answer.other_incidents.as_slice());
        answer_box(&question, report, others, place)
    };
    let initial = answer(&ReleaseReport::new(&story.scenario.release_name(story.releases[0])));
    html! {
        <section id="releases">
            <div class="with-release-field">
                <h2>{ lang.text("affected-heading") }</h2>
                { your_release::field(lang) }
            </div>
            { your_release::main_answer(initial, answer, lang) }
            { chart(story, comparison, place) }
        </section>
    }
}

/// The answer for the release of `report`, what to install, and the `others` among the incidents
/// whose bugs strike in the story, too.
fn answer_box(
    question: &HarmQuestion<'_>,
    report: &ReleaseReport,
    others: &[&Scenario],
    place: PageContext<'_>,
) -> Html {
    let lang = place.lang;
    let Some(release) = report.release else {
        return html! {
            <div class="release-answer">
                <p class="release-headline">{ unknown_release_text(&report.name, lang) }</p>
            </div>
        };
    };
    let outage = if place.has_library { question.reverted_fix() } else { None };
    let outage = outage.map(|(_, id)| place.link_to(lang, &format!("incidents/{id}.html")));
    let other_link = |other: &&Scenario| {
        html! { <a href={place.link_to(lang, &story_path(other))}>{ other.title.get(lang) }</a> }
    };
    html! {
        <div class="release-answer">
            <p class="release-headline">{ question.named_answer(release, &report.name, lang) }</p>
            if let Some(advice) = question.advice(release, lang) {
                <p>
                    { advice }
                    if let Some(href) = outage {
                        { " " }<a {href}>{ lang.text("releases-see-outage") }</a>
                    }
                </p>
            }
            if !others.is_empty() {
                <p class="release-note">
                    { text!(lang, "affected-other-bug", count = others.len()) }
                    { for others.iter().map(other_link) }
                </p>
            }
        </div>
    }
}

/// Each release of the chart links to the lab, which shows the end of the story in that release
/// next to the story's first release.
fn chart(story: &Story, comparison: &Comparison, place: PageContext<'_>) -> Html {
    let mut finished_run = SavedRun::at_start(story.scenario.clone());
    finished_run.record.start_all_steps(&story.scenario);
    if let Some(last_step) = story.steps.last() {
        finished_run.record.until = last_step.at;
    }
    let address = |release: Release| {
        let mut saved = finished_run.clone();
        let releases = [story.releases[0], release];
        saved.record.clusters = releases.map(ClusterConfig::from_release).into();
        // The first release is not compared with itself.
        saved.record.clusters.dedup();
        Some(place.lab_link(&saved.to_query()?))
    };
    let addresses =
        Release::ALL.into_iter().filter_map(|release| Some((release, address(release)?)));

    let chart = ReleaseChart {
        on_click: ReleaseClick::Link(addresses.collect()),
        root: place.has_library.then_some(place.root),
        lang: place.lang,
    };
    let mut questions = comparison.question_views(&story.scenario, &story.releases, place.lang);
    // These sentences are about the story's first release, and the reader may have typed another.
    for question in &mut questions {
        question.summary.clear();
    }
    let no_intro = "";
    chart.html(&questions, no_intro)
}
