//! Draws the answer for a topology: its headline, its table, and the details below.

use diagnosis::survival::{Advice, SurvivalRow, TopologyCheck};
use figure::page_parts::terms;
use text::{Lang, text};
use yew::{Html, html};

use super::values::{Answer, settings_json};
use super::{nodes, with_code};
use crate::survival_table::{SurvivalTable, notes};

/// Up to this many stores, the advice is quick enough to come with the table, so that nothing on
/// the page moves afterwards.
const MAX_STORES_FOR_PROMPT_ADVICE: usize = 60;

pub(super) fn verdict(answer: &Answer, lang: Lang) -> Html {
    let survival = &answer.check.survival;
    let sentences = survival.sentences_below_headline(lang);
    html! {
        <>
            <h1>{ survival.headline(lang) }</h1>
            if !sentences.is_empty() {
                <p class="first-step">
                    { for sentences.into_iter().map(|sentence| html! { <>{ sentence }{ " " }</> }) }
                </p>
            }
        </>
    }
}

pub(super) fn table(answer: &Answer, waits_for_advice: bool, lang: Lang) -> Html {
    let check = &answer.check;
    let rows = &check.survival.rows;
    let advice = if waits_for_advice || check.topology.stores.len() <= MAX_STORES_FOR_PROMPT_ADVICE
    {
        let advice = rows.iter().zip(check.advice());
        advice.map(|(row, advice)| Some(advice_line(check, &advice?, row, lang))).collect()
    } else {
        // The page's script asks again when it finds `data-searching`.
        let searching =
            || html! { <span data-searching="">{ lang.text("survival-searching") }</span> };
        rows.iter().map(|row| row.regions.loss().map(|_| searching())).collect()
    };
    let original = answer.original.as_ref().map(|original| &original.survival);
    SurvivalTable { survival: &check.survival, original, advice, lang }.html()
}

fn advice_line(check: &TopologyCheck, advice: &Advice, row: &SurvivalRow, lang: Lang) -> Html {
    html! {
        <>
            { terms::with_code(&check.advice_text(advice, row, lang)) }
            if let Advice::Change(change) = advice {
                { " " }
                <button type="button" data-form="set" data-values={settings_json(&change.settings)}>
                    { lang.text("survival-try-that") }
                </button>
            }
        </>
    }
}

/// The notes, what is not judged, the way to the playground, and the picture.
pub(super) fn details(check: &TopologyCheck, lang: Lang) -> Html {
    let refusals = check.refusal_texts(lang);
    let unjudged_summary = match check.unjudged_names().len() {
        0 => text!(lang, "survival-unjudged-summary"),
        count => text!(lang, "survival-unjudged-summary-with", count),
    };
    html! {
        <>
            { notes(&check.notes(lang), lang) }
            if !refusals.is_empty() {
                <section class="left-out">
                    <h3>{ terms::with_code(lang.text("topology-refused")) }</h3>
                    { list(&refusals, lang) }
                </section>
            }
            <details class="left-out">
                <summary>{ unjudged_summary }</summary>
                { list(&check.unjudged_texts(lang), lang) }
            </details>
            <div class="actions">
                <button type="button" class="go" data-try="">
                    { lang.text("topology-break") }
                </button>
                <button type="button" class="second-choice" data-do="drill">
                    { lang.text("deal-page-me") }
                </button>
                <output></output>
            </div>
            <p class="aside">{ lang.text("topology-drill-means") }</p>
            { nodes::picture(&check.survival.nodes, lang) }
        </>
    }
}

fn list(entries: &[String], lang: Lang) -> Html {
    html! {
        <ul class="points">
            { for entries.iter().map(|entry| html! { <li>{ with_code(entry, lang) }</li> }) }
        </ul>
    }
}
