//! The glossary's list of terms, for the manual and for the end of a single-file story page.

use figure::page_parts::terms;
use text::Lang;
use view::words::glossary::GlossaryEntry;
use yew::{Html, html};

/// The path of the manual's page, within the folder of its language.
pub(crate) const PAGE: &str = "docs/glossary.html";

/// The terms in alphabetical order, with the same explanations as their tooltips.
pub(crate) fn list(mut entries: Vec<&GlossaryEntry>, lang: Lang) -> Html {
    entries.sort_by_key(|entry| entry.term.to_lowercase());
    html! {
        <dl class="glossary" id="terms">
            { for entries.into_iter().map(|entry| html! {
                <div id={format!("term-{}", entry.id)}>
                    <dt>{ terms::term_label(entry, lang) }</dt>
                    <dd>{ entry.meaning(lang) }</dd>
                </div>
            }) }
        </dl>
    }
}
