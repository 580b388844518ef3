//! The timeline below the picture of an author's story. It shows when writes have failed up to the
//! shown step, and for how long.

use figure::{PlayedStep, ReleasePanel, Story};
use scenario::library;
use sim::{Millis, WriteOutage};
use text::{Lang, text};
use view::words::cost;
use yew::{Html, html};

/// The least width of a stretch, so that a short outage can be seen in a long story.
const MIN_STRETCH_PERCENT: f64 = 0.6;

/// Whether the story's steps have a timeline. A runbook needs the room for its procedure, and an
/// incident of the library highlights a value of its own.
pub(super) fn has_timeline(story: &Story) -> bool {
    let mut panels = story.steps.iter().flat_map(|step| &step.panels);
    let has_outage = panels.any(|panel| !outages_in_story(story, panel).is_empty());
    has_outage && !story.is_runbook() && !library::contains(&story.scenario)
}

/// The timeline at the end of `step`, with a track for each of its panels.
pub(super) fn timeline(story: &Story, step: &PlayedStep, lang: Lang) -> Html {
    let start = story_start(story);
    let end = story.steps.last().map_or(step.at, |last| last.at);
    let percent_at = |at: Millis| {
        let elapsed_ms = at.max(start).since(start);
        (100.0 - MIN_STRETCH_PERCENT) * elapsed_ms as f64 / end.since(start).max(1) as f64
    };
    let stretch = |class: &'static str, from: Millis, to: Millis| {
        let left = percent_at(from);
        let width = percent_at(to) - left + MIN_STRETCH_PERCENT;
        let [x, width] = [left, width].map(|percent| format!("{percent:.1}%"));
        html! { <rect {class} {x} {width} height="100%" /> }
    };

    let track = |panel: &ReleasePanel| {
        let outages = outages_in_story(story, panel);
        let mut words = lengths_text(&outages, step.at, lang);
        // A panel that stands for both releases has the figures of the first.
        if story.is_comparison()
            && let Some(release) = panel.releases.first()
        {
            let release = figure::release_label_in(&story.scenario, *release, lang);
            words = text!(lang, "cost-in-release", release, text = words);
        }
        let failures = outages
            .iter()
            .map(|outage| stretch("f-broken", outage.start, outage.end.unwrap_or(step.at)));
        html! {
            <p>
                <svg aria-hidden="true">{ stretch("f-dim", start, step.at) }{ for failures }</svg>
                <span>{ words }</span>
            </p>
        }
    };
    html! { <div class="timeline">{ for step.panels.iter().map(track) }</div> }
}

fn story_start(story: &Story) -> Millis {
    story.start.as_ref().map(|start| start.at).unwrap_or_default()
}

/// The outages of a panel's cluster, except those that have ended during the setup.
fn outages_in_story<'a>(story: &Story, panel: &'a ReleasePanel) -> Vec<&'a WriteOutage> {
    let outages = panel.view.write_outages_of(None).iter();
    outages.filter(|outage| outage.lasts_beyond(story_start(story))).collect()
}

/// The lengths of the outages, in the order of their stretches.
fn lengths_text(outages: &[&WriteOutage], now: Millis, lang: Lang) -> String {
    if outages.is_empty() {
        return text!(lang, "timeline-no-outage");
    }
    let mut lengths = Vec::new();
    for outage in outages {
        let length = cost::length(outage.length_ms(now));
        let is_over = outage.end.is_some();
        lengths.push(if is_over { length } else { text!(lang, "cost-so-far", length) });
    }
    text!(lang, "timeline-outages", lengths = lang.list(&lengths))
}
