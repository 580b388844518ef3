//! The ending of a story: its causes, and its cures with its exercise.

use figure::page_parts::terms::with_code;
use figure::story::StoryTask;
use figure::{Story, TriedCure};
use scenario::story::StatedHealth;
use sim::ids::{MINUTE, SECOND};
use text::{Lang, text};
use yew::{Html, html};

use super::real_cluster::{cure_account, cure_mark};
use crate::layout::context::PageContext;
use crate::results::evidence::{ClaimSubject, Evidence};

/// The lab's query for a healthy cluster to experiment with.
const OWN_CLUSTER: &str = "?incident=own-cluster&a=8.5.8";

/// The section with a story's cures (the repairs that were tried) and its exercise. An embedded
/// story page has no exercise.
pub(super) fn repair_section(story: &Story, place: PageContext<'_>) -> Html {
    let task = if place.is_embedded { None } else { story.task.as_ref() };
    if !story.cures.is_empty() {
        return cures(story, task, place);
    }
    task.map_or_default(|task| html! { <section id="cures">{ exercise(task, place) }</section> })
}

/// The list of causes, each with a link to the step that shows it.
pub(super) fn causes_section(story: &Story, place: PageContext<'_>) -> Html {
    if story.causes.is_empty() {
        return Html::default();
    }
    let lang = place.lang;
    let glossary = place.glossary();
    let items = story.causes.iter().map(|cause| {
        let step = story.published_number(cause.step + 1);
        html! {
            <li>
                <p>{ glossary.link_sentence(cause.text.get(lang)) }</p>
                <a href={format!("#step-{step}")}>{ lang.text("site-show-moment") }</a>
            </li>
        }
    });
    html! {
        <section class="causes" id="causes">
            <h2>{ lang.text("site-causes") }</h2>
            <ol>{ for items }</ol>
        </section>
    }
}

/// The exercise: its goals, and a link to the lab, where the reader repairs the cluster or prevents
/// the damage.
fn exercise(task: &StoryTask, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    html! {
        <div class="exercise" id="exercise">
            <div id="goal">
                <h3 id="goal-title">
                    { lang.text("site-exercise") }{ " · " }{ with_code(task.title.get(lang)) }
                </h3>
                <p>{ place.glossary().link_text_with_code(task.goals.get(lang)) }</p>
            </div>
            <a class="go" href={place.lab_link(&task.address)}>
                { lang.text(if task.is_early { "site-prevent" } else { "site-repair" }) }
            </a>
            <a href={place.lab_link(OWN_CLUSTER)}>{ lang.text("site-own-cluster") }</a>
        </div>
    }
}

/// The list of cures. They give away the exercise's solution, so they are folded below it.
fn cures(story: &Story, task: Option<&StoryTask>, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let heading = cures_heading(story, lang);
    let evidence = Evidence::from_scenario(&story.scenario);
    let items =
        (1..).zip(&story.cures).map(|(number, cure)| cure_item(cure, number, evidence, place));
    let list = html! { <ol>{ for items }</ol> };
    html! {
        <section id="cures">
            <h2>{ heading }</h2>
            if let Some(task) = task {
                { exercise(task, place) }
                <details class="solutions">
                    <summary>{ lang.text("steps-solutions") }</summary>
                    { list }
                </details>
            } else {
                { list }
            }
        </section>
    }
}

/// One cure: whether it worked and how long it took, what real programs showed of it, a link to
/// watch it, and its commands.
fn cure_item(
    cure: &TriedCure,
    number: usize,
    evidence: Option<Evidence>,
    place: PageContext<'_>,
) -> Html {
    let lang = place.lang;
    let class = if cure.is_repaired() { "whole" } else { "broken" };
    let result = cure_result(cure, lang);
    let claim = evidence.and_then(|evidence| evidence.claim(ClaimSubject::Cure(number)));
    html! {
        <li>
            <h3>{ with_code(cure.title.get(lang)) }</h3>
            <p>
                <b {class}>{ result }</b>
                if evidence.is_some() { { cure_mark(claim, lang) } }
            </p>
            <p>{ place.glossary().link_text_with_code(cure.text.get(lang)) }</p>
            if let Some(claim) = claim { { cure_account(claim, lang) } }
            <a href={place.lab_link(&cure.address)}>{ lang.text("cure-watch") }</a>
            <details>
                <summary>{ lang.text("cure-commands") }</summary>
                { super::procedure::list(cure.procedure.lines(lang), lang) }
            </details>
        </li>
    }
}

/// Whether the cures are applied before the damage.
fn is_prevention(story: &Story) -> bool {
    story.task.as_ref().is_some_and(|task| task.is_early)
}

/// The text key of the one word for a story's cures: "Repair" or "Prevention".
pub(super) fn repair_key(story: &Story) -> &'static str {
    if is_prevention(story) { "closing-prevention" } else { "closing-cures" }
}

pub(crate) fn cures_heading(story: &Story, lang: Lang) -> String {
    let release = figure::release_label_in(&story.scenario, story.releases[0], lang);
    if is_prevention(story) {
        text!(lang, "site-prevention", release)
    } else {
        text!(lang, "site-cures", release)
    }
}

/// Says whether a cure worked, and how long it took.
pub(crate) fn cure_result(cure: &TriedCure, lang: Lang) -> String {
    match cure.panel.stated_outcome() {
        Some((StatedHealth::Whole, text)) => {
            let result = text.get(lang);
            let took_ms = cure.duration.0;
            if took_ms < SECOND {
                result.to_owned()
            } else if took_ms < 2 * MINUTE {
                text!(lang, "cure-seconds", result, count = took_ms.div_ceil(SECOND))
            } else {
                text!(lang, "cure-minutes", result, count = took_ms.div_ceil(MINUTE))
            }
        }
        Some((StatedHealth::Broken, text)) => text.get(lang).to_owned(),
        None => lang.text(if cure.is_repaired() { "cure-works" } else { "cure-fails" }).to_owned(),
    }
}
