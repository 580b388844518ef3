//! What a story's page says about real programs: the label above the story, the section "On a real
//! cluster", and the mark of each cure.

use figure::Story;
use text::{Lang, text};
use yew::{Html, classes, html};

use crate::layout::context::PageContext;
use crate::layout::paths::story_path;
use crate::results::evidence::{ClaimSubject, Evidence, EvidenceClaim, TrialResult};

const SECTION_ID: &str = "real-cluster";
const METHOD_PAGE: &str = "docs/fidelity.html#recordings-of-tikv";

/// The link that says whether the bug was reproduced. The style sheet chooses one of its two
/// wordings. `None` for a story that is not the library's.
pub(super) fn label(story: &Story, place: PageContext<'_>) -> Option<Html> {
    let evidence = Evidence::from_scenario(&story.scenario)?;
    let lang = place.lang;
    // A frame has no room for the section, so its label opens the story's own page.
    let page = if place.is_embedded {
        place.link_to(lang, &story_path(&story.scenario))
    } else {
        String::new()
    };
    Some(html! {
        <a class="real-label" href={format!("{page}#{SECTION_ID}")}
            target={place.is_embedded.then_some("_blank")}>
            <span class="real-long">{ evidence.label(lang) }</span>
            <span class="real-short">{ evidence.short_label(lang) }</span>
        </a>
    })
}

/// A row each for the bug, the fix and the cures. Empty for a story that is not the library's.
pub(super) fn section(story: &Story, place: PageContext<'_>) -> Html {
    let Some(evidence) = Evidence::from_scenario(&story.scenario) else { return Html::default() };
    let lang = place.lang;
    let bug = evidence.claim(ClaimSubject::Bug);
    let fix = evidence.claim(ClaimSubject::Fix);
    let finding = place.link_to(lang, &format!("docs/findings-{}.html", story.id));
    html! {
        <section class="real" id={SECTION_ID}>
            <h2>{ lang.text("real-heading") }</h2>
            <dl>
                <div>
                    <dt>{ lang.text("real-bug") }</dt>
                    { result_cell(evidence.label(lang), bug, lang) }
                    { bug.map_or_else(
                        || html! { <dd>{ lang.text("real-bug-not-tried") }</dd> },
                        |claim| account_cell(claim, lang),
                    ) }
                </div>
                <div>
                    <dt>{ lang.text("real-fix") }</dt>
                    { result_cell(result_words(fix, lang), fix, lang) }
                    if let Some(claim) = fix { { account_cell(claim, lang) } }
                </div>
                { cures_row(story, evidence, lang) }
            </dl>
            if bug.is_some() || fix.is_some() { <p>{ lang.text("real-limits") }</p> }
            // A single file has no manual.
            if place.has_site {
                <p class="real-links">
                    <a href={place.link_to(lang, METHOD_PAGE)}>{ lang.text("real-method") }</a>
                    if evidence.is_found_here() {
                        <a href={finding}>{ lang.text("real-finding") }</a>
                    }
                </p>
            }
        </section>
    }
}

/// A result, and the programs that ran.
fn result_cell(result: &str, claim: Option<&EvidenceClaim>, lang: Lang) -> Html {
    let programs = claim.map_or("", |claim| claim.programs.get(lang));
    html! {
        <dd>
            { result }
            if !programs.is_empty() { <p>{ programs }</p> }
        </dd>
    }
}

/// What happened in a run, and its limits.
fn account_cell(claim: &EvidenceClaim, lang: Lang) -> Html {
    html! {
        <dd>
            { claim.seen.get(lang) }
            if claim.result == TrialResult::AbsentLater { <p>{ lang.text("real-absent-why") }</p> }
            if !claim.departures.is_empty() { <p>{ claim.departures.get(lang) }</p> }
        </dd>
    }
}

/// Counts the cures that were tried. Their titles would give away the exercise's solution.
fn cures_row(story: &Story, evidence: Evidence, lang: Lang) -> Html {
    let count = story.cures.len();
    let tried = (1..=count).filter_map(|number| evidence.claim(ClaimSubject::Cure(number))).count();
    html! {
        <div>
            <dt>{ lang.text("real-cures") }</dt>
            if tried == 0 {
                <dd>{ lang.text("real-only-simulated") }</dd>
            } else {
                <dd>{ text!(lang, "real-cures-tried", tried, count) }</dd>
                <dd><a href="#cures">{ lang.text("real-cures-show") }</a></dd>
            }
        </div>
    }
}

/// The mark that says whether a cure was tried on real programs.
pub(super) fn cure_mark(claim: Option<&EvidenceClaim>, lang: Lang) -> Html {
    let class = classes!("real-mark", claim.is_some().then_some("real-tried"));
    html! { <span {class}>{ result_words(claim, lang) }</span> }
}

/// On which programs a cure was tried, what happened, and what was left out.
pub(super) fn cure_account(claim: &EvidenceClaim, lang: Lang) -> Html {
    html! {
        <p class="real-account">
            <b>{ text!(lang, "real-tried-on", programs = claim.programs.get(lang)) }</b>
            <span>{ claim.seen.get(lang) }</span>
            if !claim.departures.is_empty() { <span>{ claim.departures.get(lang) }</span> }
        </p>
    }
}

/// What a run on real programs showed, or that there was none.
pub(super) fn result_words(claim: Option<&EvidenceClaim>, lang: Lang) -> &'static str {
    claim.map_or(lang.text("real-only-simulated"), |claim| claim.label(lang))
}
