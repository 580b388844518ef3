//! What the introduction has beyond another story: its filled button names the next action, that
//! action's switch does the same, and its last slide lists the terms and leads to the tour.

use figure::Story;
use figure::page_parts::header::SiteSection;
use scenario::{Request, Step};
use sim::Command;
use text::Lang;
use view::picture::ClickTarget;
use yew::{Html, html};

use crate::layout::context::PageContext;

/// The ID of each term in the steps' `term` lines, with the text keys of its name and its meaning.
/// The glossary's own meanings are for readers who know the other terms.
const TERMS: [(&str, &str, &str); 10] = [
    ("leader", "picture-leader", "basics-leader-means"),
    ("follower", "picture-follower", "basics-follower-means"),
    ("quorum", "basics-majority", "basics-majority-means"),
    ("region", "basics-region", "basics-region-means"),
    ("pd", "basics-pd", "basics-pd-means"),
    ("address-cache", "picture-cache", "basics-cache-means"),
    ("learner", "picture-learner", "basics-learner-means"),
    ("unsafe-recovery", "picture-plain-recovery", "basics-recovery-means"),
    ("store", "basics-store", "basics-store-means"),
    ("replica", "basics-replica", "basics-replica-means"),
];

/// The step with this index, if the story is the introduction. The introduction has no setup steps,
/// so the story and its scenario count alike.
fn step_at(story: &Story, index: usize) -> Option<&Step> {
    if story.scenario.is_introduction() { story.scenario.steps.get(index) } else { None }
}

/// The label of the button that plays the step with this index.
pub(super) fn action(story: &Story, index: usize, lang: Lang) -> Option<String> {
    Some(step_at(story, index)?.instruction.as_ref()?.get(lang).to_owned())
}

/// The switches that play the step with this index: those that its first stop or start flips.
pub(super) fn switches(story: &Story, index: usize) -> Option<String> {
    let stores = step_at(story, index)?.lines.iter().find_map(|line| match &line.request {
        Request::Command(Command::StopStores(stores) | Command::StartStores(stores)) => {
            Some(stores)
        }
        _ => None,
    })?;
    let targets = stores.iter().map(|store| ClickTarget::Switch(vec![*store]).to_string());
    Some(targets.collect::<Vec<_>>().join(" "))
}

/// The address of the tour. `None` for any other story, and in a single file, which has no tour.
pub(super) fn tour_link(story: &Story, place: PageContext<'_>) -> Option<String> {
    let leads_to_tour = story.scenario.is_introduction() && place.has_site;
    leads_to_tour.then(|| format!("{}{}", place.root, SiteSection::Playground.path(place.lang)))
}

/// The terms, each with a link to the step that has introduced it.
pub(super) fn terms_slide(story: &Story, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let row = |(id, name, meaning): (&str, &'static str, &'static str)| {
        let mut steps = story.scenario.steps.iter();
        let index = steps.position(|step| step.terms.iter().any(|term| term == id));
        let number = index.expect("a step of the introduction has each term") + 1;
        html! {
            <>
                <dt>
                    <a href={format!("#step-{number}")} data-step={number.to_string()}>
                        { lang.text(name) }
                    </a>
                </dt>
                <dd>{ lang.text(meaning) }</dd>
            </>
        }
    };
    let tour = tour_link(story, place);
    let hint_key = if tour.is_some() { "basics-ending-hint" } else { "basics-ending-review" };
    html! {
        <>
            <hgroup>
                <h2>{ lang.text("basics-ending") }</h2>
                <p>{ lang.text(hint_key) }</p>
            </hgroup>
            <dl class="closing-terms">{ for TERMS.map(row) }</dl>
            if let Some(href) = tour {
                <a class="to-tour" {href} target="_blank">{ lang.text("basics-tour") }</a>
            }
        </>
    }
}
