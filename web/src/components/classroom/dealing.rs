//! The page that is shown while a drill is dealt on a user's cluster, and the list of the drills
//! that were skipped there.

use course::drill::SkippedDrill;
use scenario::Text;
use text::{Lang, text};
use yew::{Html, html};

use crate::components::with_inline_code;
use page_model::Model;
use page_model::choices::classroom::dealing::DealingState;

pub(super) fn dealing_page(model: &Model, state: &DealingState) -> Html {
    let lang = model.choices.lang;
    let status_key = if state.has_no_drill { "deal-none" } else { "deal-working" };
    html! {
        <main class="course-page narrow" data-testid="dealing">
            <h1 id="course-title" tabindex="-1">{ lang.text("deal-cluster-title") }</h1>
            <p class="lead" role="status">{ lang.text(status_key) }</p>
            if state.has_no_drill {
                { skipped_list(state.dealer.skipped(), &course::drill::causes(), lang) }
            }
        </main>
    }
}

/// The folded list of skipped drills. `causes` has the title of each drill.
pub(super) fn skipped_fold(skipped: &[SkippedDrill], causes: &[(&str, Text)], lang: Lang) -> Html {
    html! {
        if !skipped.is_empty() {
            <details class="to-try">
                <summary>{ text!(lang, "deal-skipped", count = skipped.len()) }</summary>
                { skipped_list(skipped, causes, lang) }
            </details>
        }
    }
}

fn skipped_list(skipped: &[SkippedDrill], causes: &[(&str, Text)], lang: Lang) -> Html {
    let entry = |drill: &SkippedDrill| {
        let (_, title) = causes.iter().find(|(id, _)| *id == drill.id)?;
        Some(html! {
            <li>
                <strong>{ with_inline_code(title.get(lang)) }</strong>
                <p class="mute">{ with_inline_code(drill.reason.get(lang)) }</p>
            </li>
        })
    };
    html! {
        <ul class="skipped-drills" data-testid="skipped-drills">
            { for skipped.iter().filter_map(entry) }
        </ul>
    }
}
