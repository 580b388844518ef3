//! The page that lists the incidents, grouped by subject below the one to start with.

use explore::ReleaseReport;
use figure::page_parts::header::SiteSection;
use figure::{PlayedStep, Story};
use page_template::PLAYGROUND_STORY;
use scenario::Scenario;
use scenario::incidents::{Incident, IncidentGroup};
use text::{Lang, text};
use yew::{Html, html};

use crate::layout;
use crate::layout::context::PageContext;
use crate::layout::document::html_document;
use crate::layout::paths::{INCIDENTS, story_path};
use crate::pages::your_release;
use crate::results::evidence::Evidence;
use crate::results::sides;

/// The groups in the order of the page, each with the text key of its heading. Stories that are no
/// incidents of the library come last.
const GROUPS: [(Option<IncidentGroup>, &str); 5] = [
    (Some(IncidentGroup::Tiflash), "incidents-tiflash"),
    (Some(IncidentGroup::Recovery), "incidents-recovery"),
    (Some(IncidentGroup::Lookups), "incidents-lookups"),
    (Some(IncidentGroup::Records), "incidents-records"),
    (None, "incidents-other"),
];

/// The text keys of the legend below the list. Each explains one mark.
const LEGEND_KEYS: [&str; 6] = [
    "real-legend-seen",
    "real-legend-timing",
    "real-legend-simulated",
    "real-legend-marks",
    "real-legend-proposed",
    "real-legend-numbers",
];

/// The step that a story's title describes, for its thumbnail: usually an incident's
/// last step, or the step of the first cause in an act of the tour.
pub(crate) fn thumbnail_step(story: &Story) -> Option<&PlayedStep> {
    match Incident::find(&story.id).and_then(|incident| incident.thumbnail_step) {
        Some(index) => story.steps.get(index),
        None if story.scenario.is_tour() => story.steps.get(story.causes.first()?.step),
        None => story.steps.last(),
    }
}

/// The page's `main` element: the featured story, and a heading and rows for each group.
pub(crate) fn list(stories: &[&Scenario], place: PageContext<'_>) -> Html {
    let (featured, listed): (Vec<&Scenario>, Vec<&Scenario>) = stories
        .iter()
        .copied()
        .filter(|story| !story.is_introduction())
        .partition(|story| story.id == PLAYGROUND_STORY);
    let group_of = |story: &Scenario| Incident::find(&story.id).map(|incident| incident.group);
    let section = |(group, key): (Option<IncidentGroup>, &'static str)| {
        let members: Vec<&Scenario> =
            listed.iter().copied().filter(|story| group_of(story) == group).collect();
        html! {
            if !members.is_empty() {
                <h2>{ place.lang.text(key) }</h2>
                <ul>{ for members.into_iter().map(|story| row(story, place)) }</ul>
            }
        }
    };
    let lang = place.lang;
    let description = html! { <p>{ lang.text("incidents-description") }</p> };
    html! {
        <main class="incidents" id="incidents">
            <div class="with-release-field">
                <h1>{ lang.text("header-incidents") }</h1>
                if place.has_library { { your_release::field(lang) } }
            </div>
            if place.has_library {
                { your_release::main_answer(description, |report| summary(report, lang), lang) }
            } else {
                { description }
            }
            { for featured.into_iter().map(|story| featured_card(story, place)) }
            { for GROUPS.map(section) }
            if place.has_library {
                <div class="incidents-legend">
                    { for LEGEND_KEYS.map(|key| html! { <p>{ place.lang.text(key) }</p> }) }
                </div>
            }
        </main>
    }
}

/// How many incidents affect a release, and what an upgrade changes about that.
fn summary(report: &ReleaseReport, lang: Lang) -> Html {
    // Chinese has no spaces between sentences.
    let details = report.details(lang).join(if lang == Lang::Zh { "" } else { " " });
    html! {
        <div class="release-answer">
            <p class="release-headline">{ report.headline(lang) }</p>
            if report.release.is_some() {
                <p>{ details }</p>
                <p class="release-note">{ lang.text("affected-caveat") }</p>
            }
        </div>
    }
}

/// An incident's answer for the reader's release, which takes the place of `initial`.
fn answer_cells(story: &Scenario, initial: Html, place: PageContext<'_>) -> Html {
    if !place.has_library || Incident::find(&story.id).is_none() {
        return initial;
    }
    let lang = place.lang;
    let name = |other: &&Scenario| match figure::issue_link(&other.id) {
        Some((issue, _)) => issue,
        None => other.id.clone(),
    };
    your_release::further_answer(initial, |report| {
        let answer = report.incident(&story.id).expect("a report has every incident");
        let status = answer.status;
        let others: Vec<String> = answer.other_incidents.iter().map(name).collect();
        html! {
            <>
                <b class={status.name()}>
                    <span aria-hidden="true">{ status.sign() }{ " " }</span>{ status.text(lang) }
                </b>
                <span>{ answer.fix_text(lang).unwrap_or_default() }</span>
                if !others.is_empty() {
                    <small>
                        { lang.text("affected-other-bugs-short") }{ " " }{ lang.list(&others) }
                    </small>
                }
            </>
        }
    })
}

/// The story to start with. It is played for its large values.
fn featured_card(story: &Scenario, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    // The card already shows what the story opens on.
    let first_step = format!("{}?step=1", place.link_to(lang, &story_path(story)));
    html! {
        <article class="featured">
            <div>
                <p class="start-here">
                    { lang.text("incidents-start-here") }
                    if let Some((issue, _)) = figure::issue_link(&story.id) { { " · " }{ issue } }
                    if let Some(evidence) = Evidence::from_scenario(story) {
                        { " · " }{ evidence.label(lang) }
                    }
                </p>
                <h2>{ story.title.get(lang) }</h2>
                <p>{ story.opening.get(lang) }</p>
                <div class="featured-answer">{ answer_cells(story, Html::default(), place) }</div>
            </div>
            { figure::large_values(&Story::from_scenario(story), lang) }
            <a class="go" href={first_step}>
                { lang.text("figure-begin") }
            </a>
        </article>
    }
}

/// A story's row: its title and opening, its GitHub issue, a release with its bug and the first one
/// with the fix, and whether the bug was reproduced. Once the reader types a release, its answer
/// replaces the two releases.
fn row(story: &Scenario, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let href = place.link_to(lang, &story_path(story));
    let evidence = Evidence::from_scenario(story);
    let origin = if evidence.is_some_and(Evidence::is_found_here) {
        lang.text("real-found-here").to_owned()
    } else {
        figure::issue_label(&story.id, lang).unwrap_or_default()
    };
    let name = |release| sides::short_release_label(release, lang);
    let fix = |fixed| match sides::first_version_with_fix(story) {
        Some(release) => text!(lang, "incidents-fixed-from", release),
        None => name(fixed),
    };
    let mark = |sign: &'static str, key: &'static str| {
        html! { <span role="img" aria-label={lang.text(key)}>{ sign }</span> }
    };
    // Without `expect` lines, nothing says that one release has a bug and the other its fix.
    let bug_and_fix = if story.expectations.is_empty() { None } else { story.releases.pair() };
    let releases = match bug_and_fix {
        Some([faulty, fixed]) => html! {
            <>
                <span>{ mark("✕ ", "cluster-with-bug") }{ name(faulty) }</span>
                <span>{ mark("✓ ", "cluster-fixed") }{ fix(fixed) }</span>
            </>
        },
        None => {
            let names = story.releases.into_iter().map(name);
            names.map(|release| html! { <span>{ release }</span> }).collect()
        }
    };
    html! {
        <li>
            <h3><a {href}>{ story.title.get(lang) }</a></h3>
            <p>{ story.opening.get(lang) }</p>
            <div class="incident-facts">
                <span>{ origin }</span>
                { answer_cells(story, releases, place) }
                if let Some(evidence) = evidence { <span>{ evidence.short_label(lang) }</span> }
            </div>
        </li>
    }
}

pub(crate) fn incidents_document(stories: &[&Scenario], place: PageContext<'_>) -> String {
    let about = [SiteSection::Incidents.name(place.lang), place.lang.text("incidents-description")];
    let body = layout::with_header_and_footer(list(stories, place), INCIDENTS, None, place);
    html_document(place, about, INCIDENTS, None, body)
}

#[cfg(test)]
mod tests {
    use text::Lang;

    use super::*;

    #[test]
    fn a_thumbnail_shows_what_its_title_names() {
        for (id, words) in [
            ("pd-5044", "TiFlash"),
            ("tikv-12644", "Unsafe recovery timed out"),
            ("tikv-17875", "Not found"),
            ("tikv-18197", "Recovery waits"),
            ("live-store-tombstone", "Tombstone"),
        ] {
            let story =
                Story::from_scenario(&scenario::library::load(id).expect("it is in the library"));
            let step = thumbnail_step(&story).expect("it has steps");
            let drawing = figure::story::step_view::thumbnail(step, Lang::En);
            let texts = drawing.texts().collect::<Vec<_>>().join(" ");
            assert!(texts.contains(words), "{id}: {texts}");
        }
    }
}
