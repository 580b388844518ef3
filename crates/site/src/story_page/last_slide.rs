//! The closing slide of a story. Only a comparison of releases gets a generated outcome. Any other
//! story ends in its author's words, because a verdict on the whole cluster may miss its point.

use explore::Comparison;
use figure::terms::with_code;
use figure::{ReleasePanel, Story};
use scenario::story::StatedHealth;
use text::{Lang, text};
use view::guide::Health;
use yew::{Html, html};

use crate::evidence::Evidence;

/// The last slide, with the issue, the first release that has its fix, and the `label` that says
/// whether the bug was reproduced, with its limits. The script puts the causes and cures before
/// these. A story without any shows its outcome instead.
pub(super) fn last_slide(
    story: &Story,
    issue: Option<String>,
    label: Option<Html>,
    comparison: &Comparison,
    lang: Lang,
) -> Html {
    let fix = if story.is_comparison() { comparison.first_fixed(&story.scenario) } else { None };
    html! {
        <div class="ending" tabindex="0">
            if story.causes.is_empty() && story.cures.is_empty() { { outcome(story, lang) } }
            if issue.is_some() || fix.is_some() || label.is_some() {
                <p class="last-words">
                    if let Some(issue) = issue { <span>{ issue }</span> }
                    if let Some(label) = label { { label } }
                    if let Some(release) = fix {
                        <b class="whole">{ text!(lang, "figure-fixed", release) }</b>
                    }
                </p>
            }
            if let Some(evidence) = Evidence::from_scenario(&story.scenario) {
                <p class="real-limits">{ evidence.limits(lang) }</p>
            }
        </div>
    }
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
