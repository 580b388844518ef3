//! The page for the plan of a cluster: a topology file, or what the user describes in the form.
//!
//! Start at [`Source::page`]. `values` turns the form's values into a topology, `form` draws the
//! form, and `nodes` the cluster. While the user types, the page's script replaces only the
//! elements with `data-part`, so that the form keeps its focus.

mod form;
mod nodes;
mod values;

use diagnosis::survival::TopologyCheck;
use diagnosis::words::sentence;
use figure::page_parts::terms;
use text::{Lang, text};
use tiup_topology::TopologyFile;
use yew::{Html, html};

use crate::survival_table::survival_table;
pub(crate) use values::FormValues;

/// Where the stores come from.
#[derive(Clone, Copy)]
pub(crate) enum Source<'a> {
    File(&'a TopologyFile),
    Form,
}

impl Source<'_> {
    /// The answer for this source. `form` has the user's changes, if there are any.
    ///
    /// # Errors
    /// The message that says what is wrong with the file or the form.
    pub(crate) fn check(
        self,
        form: Option<&FormValues>,
        lang: Lang,
    ) -> Result<TopologyCheck, String> {
        match self {
            Source::File(file) => {
                let topology =
                    file.content.clone().map_err(|error| error.text(&file.name, lang))?;
                match form {
                    Some(form) => form.check(topology, lang),
                    None => Ok(TopologyCheck::from_file(topology)),
                }
            }
            Source::Form => {
                let form = form.cloned().unwrap_or_else(FormValues::example);
                form.check(form.described_topology(lang)?, lang)
            }
        }
    }

    pub(crate) fn page(self, form: Option<&FormValues>, lang: Lang) -> Html {
        let check = self.check(form, lang);
        let (file_name, failure_heading) = match self {
            Source::File(file) if file.content.is_err() => {
                (Some(&file.name), "topology-unreadable")
            }
            Source::File(file) => (Some(&file.name), "topology-describe"),
            Source::Form => (None, "topology-describe"),
        };
        html! {
            <div class="topology">
                <div data-part="verdict" aria-live="polite">
                    { match &check {
                        Ok(check) => verdict(check, lang),
                        Err(_) => html! { <h1>{ lang.text(failure_heading) }</h1> },
                    } }
                </div>
                // The page's script adds its controls for choosing files to this element.
                <div class="report-input">
                    <div class="facts" data-part="facts">
                        if let Some(name) = file_name { <span>{ name }</span> }
                        if let Ok(check) = &check {
                            { for check.facts(lang).into_iter().map(|fact| html! {
                                <span>{ fact }</span>
                            }) }
                        }
                    </div>
                </div>
                if let Ok(check) = &check { { form::form(self, check, lang) } }
                <div data-part="answer">
                    { match &check {
                        Ok(check) => answer(check, lang),
                        Err(message) => html! {
                            <p class="mistake" role="alert">{ with_code(message, lang) }</p>
                        },
                    } }
                </div>
            </div>
        }
    }
}

fn verdict(check: &TopologyCheck, lang: Lang) -> Html {
    html! {
        <>
            <h1>{ check.survival.headline(lang) }</h1>
            <p class="first-step">
                if let Some(limit) = check.survival.limit(lang) { { limit }{ " " } }
                { lang.text("topology-is-plan") }
            </p>
        </>
    }
}

/// The picture, the table, the way to the playground, and what the file has beyond all that.
fn answer(check: &TopologyCheck, lang: Lang) -> Html {
    let refusals = check.refusal_texts(lang);
    let unsimulated = check.unsimulated_texts(lang);
    let list = |entries: &[String]| {
        html! {
            <ul class="points">
                { for entries.iter().map(|entry| html! { <li>{ terms::with_code(entry) }</li> }) }
            </ul>
        }
    };
    html! {
        <>
            { nodes::picture(&check.survival.nodes, lang) }
            { survival_table(&check.survival, &check.notes(lang), lang) }
            <div class="actions">
                <button type="button" class="go" data-try="">
                    { lang.text("topology-break") }
                </button>
                <output></output>
            </div>
            if !refusals.is_empty() {
                <section class="left-out">
                    <h3>{ terms::with_code(lang.text("topology-refused")) }</h3>
                    { list(&refusals) }
                </section>
            }
            if !unsimulated.is_empty() {
                <details class="left-out">
                    <summary>
                        { text!(lang, "topology-unsimulated-count", count = unsimulated.len()) }
                    </summary>
                    <p class="aside">{ lang.text("topology-unsimulated") }</p>
                    { list(&unsimulated) }
                </details>
            }
        </>
    }
}

fn with_code(message: &str, lang: Lang) -> Html {
    terms::with_code(&sentence(message, lang))
}
