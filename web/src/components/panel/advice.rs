//! "What helps", below the answer to *Why?*: each remedy, how its trial ended, and its commands.

use view::Lang;
use view::guide::{CommandListing, Remedy, TrialResult};
use view::words::clock::format_minutes;
use yew::{Html, classes, html};

use page_model::runs::advice::SuggestedFix;

/// The remedies, or a note that they are being tried. `releases` names the tried clusters.
pub(super) fn what_helps(fix: &SuggestedFix, releases: &[String], lang: Lang) -> Html {
    let remedies = fix.advice.as_ref().map(|advice| Remedy::all(advice, releases, &fix.view, lang));
    html! {
        <div class="what-helps" aria-live="polite" data-testid="fix">
            <h3>
                { lang.text("advice-title") }{ " " }
                <time>{ format_minutes(fix.view.at.0) }</time>
            </h3>
            if let Some(remedies) = remedies {
                { for remedies.iter().map(|remedy| remedy_item(remedy, lang)) }
            } else {
                <p>{ lang.text("advice-pending") }</p>
            }
        </div>
    }
}

fn remedy_item(remedy: &Remedy, lang: Lang) -> Html {
    html! {
        <div class="remedy">
            <h4>{ &remedy.title }</h4>
            { for remedy.results.iter().map(trial_result) }
            if !remedy.listings.is_empty() {
                <details class="details-fold">
                    <summary>{ lang.text("advice-commands") }</summary>
                    { for remedy.listings.iter().map(command_listing) }
                    if let Some(caution) = &remedy.caution { <p>{ caution }</p> }
                </details>
            }
        </div>
    }
}

fn trial_result(result: &TrialResult) -> Html {
    html! {
        <div class="trial-result">
            <p class={classes!(result.is_good.then_some("trial-good"))}>{ &result.sentence }</p>
            if let Some(repairs) = &result.other_repairs { <p>{ repairs }</p> }
            { for result.warnings.iter().map(|warning| html! {
                <p class="trial-warning">{ warning }</p>
            }) }
        </div>
    }
}

fn command_listing(listing: &CommandListing) -> Html {
    html! {
        <>
            if let Some(releases) = &listing.releases { <p>{ releases }</p> }
            <pre>{ listing.lines.join("\n") }</pre>
        </>
    }
}
