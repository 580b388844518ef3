//! The verdict above a cluster's picture.

use view::Lang;
use view::guide::Verdict;
use yew::{Html, html};

/// The health of a cluster, its leading finding, and any data that it has lost.
pub fn verdict(verdict: &Verdict, lang: Lang) -> Html {
    html! {
        <p class="verdict" data-verdict={verdict.health.name()}>
            <strong>{ view::guide::health_text(verdict.health, lang) }</strong>
            { format!(" · {}", verdict.finding(lang)) }
            if let Some(losses) = verdict.losses(lang) {
                { " " }<span class="verdict-loss">{ format!("· {losses}") }</span>
            }
        </p>
    }
}
