//! The ending of a story: its causes, its exercise and its cures.

use std::rc::Rc;

use figure::drawing::SceneView;
use figure::{Cure, Story, moment};
use scenario::story::Health;
use sim::ids::{MINUTE, SECOND};
use text::text;
use yew::{Html, html};

use crate::pages::Place;

/// What follows the lab's address for a healthy cluster, once its Regions have leaders.
const OWN_CLUSTER: &str = "?incident=own-cluster&a=8.5.8";

/// Why it came to this, and what helps.
pub(super) fn ending(story: &Story, place: Place<'_>) -> Html {
    let (lang, glossary) = (place.lang, place.glossary());
    let is_early = story.task.as_ref().is_some_and(|task| task.is_early);
    let thumbnail = |step: usize| Rc::new(moment::thumbnail(&story.moments[step], lang));
    html! {
        <>
            if !story.causes.is_empty() {
                <section class="causes" id="causes">
                    <h2>{ lang.text("site-causes") }</h2>
                    <ol>
                        { for story.causes.iter().enumerate().map(|(at, cause)| html! {
                            <li>
                                // Two causes may be of the same moment.
                                if !place.is_embedded
                                    && story.causes[..at].iter().all(|one| one.step != cause.step)
                                {
                                    <SceneView drawing={thumbnail(cause.step)} />
                                }
                                <p>{ glossary.linked(cause.text.get(lang)) }</p>
                                <a href={format!("#step-{}", cause.step + 1)}>
                                    { lang.text("site-show-moment") }
                                </a>
                            </li>
                        }) }
                    </ol>
                </section>
            }
            if let Some(task) = story.task.as_ref().filter(|_| !place.is_embedded) {
                <section class="exercise" id="exercise">
                    <h2>{ lang.text("site-exercise") }</h2>
                    { moment::moment(&task.start, "goal", Html::default(), false, &glossary) }
                    <a class="go" href={place.lab_at(&task.address)}>
                        { lang.text(if is_early { "site-prevent" } else { "site-repair" }) }
                    </a>
                    <p>
                        <a href={place.lab_at(OWN_CLUSTER)}>
                            { lang.text("site-own-cluster") }
                        </a>
                    </p>
                </section>
            }
            if !story.cures.is_empty() { { cures(story, is_early, place) } }
        </>
    }
}

/// The cures solve the exercise, so a page that has one shows them only on request.
fn cures(story: &Story, is_early: bool, place: Place<'_>) -> Html {
    let lang = place.lang;
    let release = figure::release(story.releases[0], lang);
    let list = html! { <ol>{ for story.cures.iter().map(|one| cure(one, place)) }</ol> };
    html! {
        <section id="cures">
            <h2>
                { match is_early {
                    true => text!(lang, "site-prevention", release),
                    false => text!(lang, "site-cures", release),
                } }
            </h2>
            if story.task.is_some() && !place.is_embedded {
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

fn cure(cure: &Cure, place: Place<'_>) -> Html {
    let lang = place.lang;
    let class = if cure.is_repaired() { "whole" } else { "broken" };
    let result = match cure.half.outcome() {
        Some((Health::Whole, text)) => {
            let (result, took) = (text.get(lang), cure.took.0);
            match took < 2 * MINUTE {
                true if took < SECOND => result.to_owned(),
                true => text!(lang, "cure-seconds", result, count = took.div_ceil(SECOND)),
                false => text!(lang, "cure-minutes", result, count = took.div_ceil(MINUTE)),
            }
        }
        Some((Health::Broken, text)) => text.get(lang).to_owned(),
        None => lang.text(if cure.is_repaired() { "cure-works" } else { "cure-fails" }).to_owned(),
    };
    html! {
        <li>
            <h3>{ cure.title.get(lang) }</h3>
            <p><b {class}>{ result }</b></p>
            <p>{ place.glossary().linked_with_code(cure.text.get(lang)) }</p>
            <a href={place.lab_at(&cure.address)}>{ lang.text("cure-watch") }</a>
            <details>
                <summary>{ lang.text("cure-commands") }</summary>
                { super::steps::commands(cure.commands.get(lang), lang) }
            </details>
        </li>
    }
}
