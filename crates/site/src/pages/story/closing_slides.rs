//! The slides that end a story on a stage and in a frame, in the order of its page: the cause, the
//! fix, and the repair. The player shows the dial before the repair. Each slide is a heading and a
//! plain list, and is left out if it has no content.
//!
//! A story without causes and cures ends on its outcome. Only a comparison of releases gets a
//! generated one, because a verdict on the whole cluster may miss the point of any other story.
//! Such a story ends on its author's verdict, or else with its last step.

use explore::{Comparison, Fix, FixChange};
use figure::page_parts::terms::with_code;
use figure::{ReleasePanel, Story, TriedCure};
use scenario::story::StatedHealth;
use scenario::{SavedRun, library};
use text::{Lang, text};
use view::judgement::Health;
use yew::{Html, html};

use super::address_slide::address_slide;
use super::ending::{cure_result, repair_key};
use super::fix::{fix_status, release_name};
use super::{introduction, real_cluster};
use crate::layout::context::PageContext;
use crate::results::evidence::{ClaimSubject, Evidence};
use crate::results::sides;

/// All closing slides, of which the player shows one at a time.
pub(super) fn closing_slides(
    story: &Story,
    comparison: &Comparison,
    place: PageContext<'_>,
) -> Html {
    let lang = place.lang;
    let fix = sides::recorded_fix(&story.scenario);
    let mut slides = Vec::new();
    if !story.causes.is_empty() {
        slides.push(causes_slide(story, lang));
    }
    if let Some(fix) = &fix {
        slides.push(fix_slide(story, fix, lang));
    }
    let count_before_dial = slides.len();
    if !story.cures.is_empty() {
        slides.push(cures_slide(story, lang));
    } else if story.scenario.is_introduction() {
        slides.push(introduction::terms_slide(story, place));
    } else if story.causes.is_empty() && has_outcome(story) {
        slides.push(outcome(story, lang));
    }

    // An author's own comparison has no slide for its fix, so its last one names the release.
    let mut fixed_in = None;
    if fix.is_none() && story.is_comparison() {
        let release = comparison.first_fixed(&story.scenario);
        fixed_in = release.map(|release| text!(lang, "figure-fixed", release));
    }
    let last_slide = slides.pop();
    let action = story.scenario.is_introduction().then(|| lang.text("basics-review"));
    html! {
        <div class="ending" tabindex="0" data-before-dial={count_before_dial.to_string()}>
            { for slides.into_iter().map(|slide| html! { <div>{ slide }</div> }) }
            if let Some(slide) = last_slide {
                <div data-action={action}>{ slide }{ footnote(story, fixed_in, place) }</div>
            }
            { address_slide(&story.scenario, place) }
        </div>
    }
}

fn causes_slide(story: &Story, lang: Lang) -> Html {
    let causes = story.causes.iter().map(|cause| with_code(cause.text.get(lang)));
    html! {
        <>
            <h2>{ lang.text("site-causes") }</h2>
            <ol class="closing-causes">{ for causes.map(|cause| html! { <li>{ cause }</li> }) }</ol>
        </>
    }
}

/// Each deciding behavior as a question, with the answers of both releases.
fn fix_slide(story: &Story, fix: &Fix, lang: Lang) -> Html {
    let answer = |is_fixed: bool, words: &'static str| {
        let (release, role) =
            if is_fixed { (fix.fixed, "cluster-fixed") } else { (fix.faulty, "cluster-with-bug") };
        html! {
            <p class="closing-answer">
                { mark(is_fixed, lang.text(role)) }
                <span>{ release_name(release, lang) }</span>{ " " }<span>{ words }</span>
            </p>
        }
    };
    let change = |change: FixChange| {
        html! {
            <li>
                <p>{ change.question }</p>
                { answer(false, change.faulty_answer) }
                { answer(true, change.fixed_answer) }
            </li>
        }
    };
    html! {
        <>
            <h2>{ lang.text("site-fix") }</h2>
            <ul class="closing-changes">{ for fix.changes(lang).into_iter().map(change) }</ul>
            <p class="closing-status">{ fix_status(&story.scenario, fix, lang) }</p>
        </>
    }
}

/// Each cure with its result in the simulation, and on a real cluster if it was tried there.
fn cures_slide(story: &Story, lang: Lang) -> Html {
    let evidence = Evidence::from_scenario(&story.scenario);
    let item = |(number, cure): (usize, &TriedCure)| {
        let mut result = cure_result(cure, lang);
        if let Some(evidence) = evidence {
            let claim = evidence.claim(ClaimSubject::Cure(number));
            result += &format!(" · {}", real_cluster::result_words(claim, lang));
        }
        let verdict = lang.text(if cure.is_repaired() { "cure-works" } else { "cure-fails" });
        html! {
            <li>
                { mark(cure.is_repaired(), verdict) }
                <p>{ with_code(cure.title.get(lang)) }</p>
                <p>{ result }</p>
            </li>
        }
    };
    let release = figure::release_label_in(&story.scenario, story.releases[0], lang);
    html! {
        <>
            <h2>
                <span>{ lang.text(repair_key(story)) }</span>{ " " }
                <small>{ text!(lang, "closing-simulated-on", release) }</small>
            </h2>
            <ul class="closing-cures">{ for (1..).zip(&story.cures).map(item) }</ul>
        </>
    }
}

/// A check mark or a cross, which a screen reader calls `meaning`.
fn mark(is_good: bool, meaning: &'static str) -> Html {
    let (class, sign) = if is_good { ("whole", "✓") } else { ("broken", "✕") };
    html! { <b {class} role="img" aria-label={meaning}>{ sign }</b> }
}

/// The link that lets the lab search an incident's cluster for a bug. An author's story has none,
/// because the search would find a bug that the story is not about.
fn search_link(story: &Story, place: PageContext<'_>) -> Option<Html> {
    if !story.is_comparison() || !library::contains(&story.scenario) {
        return None;
    }
    let run = SavedRun::at_start(story.scenario.clone()).to_query()?;
    Some(html! {
        <a class="closing-search" href={place.lab_link(&format!("{run}&touch=search"))}
            target={place.is_embedded.then_some("_blank")}>
            { place.lang.text("figure-search") }
        </a>
    })
}

/// The foot of the last slide: the issue, whether its bug was reproduced, the link to the search,
/// and the limits of the evidence.
fn footnote(story: &Story, fixed_in: Option<String>, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let issue = figure::issue_label(&story.id, lang).map(Html::from);
    let parts = [
        issue,
        real_cluster::label(story, place),
        fixed_in.map(Html::from),
        search_link(story, place),
    ];
    let parts: Vec<Html> = parts.into_iter().flatten().collect();
    if parts.is_empty() {
        return Html::default();
    }
    html! {
        <div class="closing-note">
            <p>
                { for parts.into_iter().enumerate().map(|(index, part)| html! {
                    <>if index > 0 { { " · " } }{ part }</>
                }) }
            </p>
            if let Some(evidence) = Evidence::from_scenario(&story.scenario) {
                <p class="real-limits">{ evidence.limits(lang) }</p>
            }
        </div>
    }
}

/// Whether the story compares releases, or its author has given its last step a verdict.
fn has_outcome(story: &Story) -> bool {
    let mut last_panels = story.steps.last().into_iter().flat_map(|step| &step.panels);
    story.is_comparison() || last_panels.any(|panel| panel.stated_outcome().is_some())
}

/// The story's title, the state of each cluster after the last step, and that step's sentence.
fn outcome(story: &Story, lang: Lang) -> Html {
    let Some(last) = story.steps.last() else { return Html::default() };
    let result = |panel: &ReleasePanel| {
        let verdict = &panel.verdict;
        let (is_whole, mut words) = match panel.stated_outcome() {
            Some((health, text)) => (health == StatedHealth::Whole, text.get(lang).to_owned()),
            None if !story.is_comparison() => return Html::default(),
            None => (verdict.health == Health::Healthy, verdict.text(lang)),
        };
        let losses = verdict.losses_text(lang);
        if let Some(losses) = &losses {
            words += &format!(" · {losses}");
        }
        let releases: Vec<String> = panel
            .releases
            .iter()
            .map(|release| figure::release_label_in(&story.scenario, *release, lang))
            .collect();
        html! {
            <p class="last-words">
                <span>{ lang.list(&releases) }</span>
                <b class={if is_whole && losses.is_none() { "whole" } else { "broken" }}>
                    { words }
                </b>
            </p>
        }
    };
    html! {
        <div class="outcome">
            <p class="headline">{ with_code(story.title.get(lang)) }</p>
            { for last.panels.iter().map(result) }
            <p>{ last.sentence(lang).replace('`', "") }</p>
        </div>
    }
}
