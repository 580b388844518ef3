//! The page for the plan of a cluster: a topology file, or what the user describes in the form.
//!
//! Start at [`TopologyPage::html`]. `values` turns the form's values into an [`Answer`], `form` and
//! `settings` draw the form, `answer` the table with all around it, and `nodes` the cluster. While
//! the user types, the page's script replaces only the elements with `data-part`, so that the form
//! keeps its focus.

mod answer;
mod form;
mod nodes;
mod settings;
mod values;

use diagnosis::survival::TopologyInput;
use diagnosis::words::sentence;
use figure::page_parts::terms;
use text::Lang;
use tiup_topology::Topology;
use yew::{Html, html};

use crate::page::SampleFiles;
pub(crate) use values::{Answer, FormValues};

pub(crate) struct TopologyPage<'a> {
    /// `None` if the user describes the cluster in the form.
    pub(crate) input: Option<TopologyInput<'a>>,
    /// The form, once the user has changed it.
    pub(crate) form: Option<&'a FormValues>,
    pub(crate) files: &'a SampleFiles,
    /// The sentences that name the other topologies among the files.
    pub(crate) unused: Vec<String>,
    pub(crate) lang: Lang,
}

/// The form's values, and the topology that they are applied to.
struct FilledForm {
    values: FormValues,
    /// The error is a mistake in the zones of a described cluster.
    topology: Result<Topology, String>,
}

impl TopologyPage<'_> {
    /// # Errors
    /// The message that says what is wrong with the file or the form.
    pub(crate) fn answer(&self) -> Result<Answer, String> {
        self.filled_form()?.answer(self.lang)
    }

    /// # Errors
    /// The message that says what is wrong with the file.
    fn filled_form(&self) -> Result<FilledForm, String> {
        let Some(input) = self.input else {
            let values = self.form.cloned().unwrap_or_else(FormValues::example);
            return Ok(FilledForm { topology: values.described_topology(self.lang), values });
        };
        let topology = input.topology(self.lang)?;
        let values = self.form.cloned().unwrap_or_else(|| FormValues::from_topology(&topology));
        Ok(FilledForm { values, topology: Ok(topology) })
    }

    /// The whole page. For a large cluster, it has the advice only if it `waits_for_advice`.
    pub(crate) fn html(&self, waits_for_advice: bool) -> Html {
        let lang = self.lang;
        let form = self.filled_form();
        let answer = form.as_ref().map_err(String::clone).and_then(|form| form.answer(lang));
        let failure_heading =
            if form.is_ok() { "topology-correct-form" } else { "topology-unreadable" };
        html! {
            <div class="topology">
                <div data-part="verdict" aria-live="polite">
                    { match &answer {
                        Ok(answer) => answer::verdict(answer, lang),
                        Err(_) => html! { <h1>{ lang.text(failure_heading) }</h1> },
                    } }
                </div>
                { self.input_summary(answer.as_ref().ok()) }
                if let Ok(form) = &form {
                    { form::form(self.input, form, answer.as_ref().ok(), lang) }
                }
                <div data-part="table">
                    { match &answer {
                        Ok(answer) => answer::table(answer, waits_for_advice, lang),
                        Err(message) => html! {
                            <p class="mistake" role="alert">{ with_code(message, lang) }</p>
                        },
                    } }
                </div>
                <div data-part="details">
                    if let Ok(answer) = &answer { { answer::details(&answer.check, lang) } }
                </div>
            </div>
        }
    }

    /// The line with the counts of the nodes, and the list of the files.
    fn input_summary(&self, answer: Option<&Answer>) -> Html {
        let lang = self.lang;
        html! {
            // The page's script adds its controls for choosing files to this element.
            <div class="report-input">
                <div class="facts" data-part="facts">
                    if let Some(answer) = answer {
                        <span>{ answer.check.node_counts(lang) }</span>
                        <span>{ lang.text("topology-is-plan") }</span>
                    }
                </div>
                { self.files.html(lang) }
                { for self.unused.iter().map(|note| html! {
                    <p class="unused-file">{ sentence(note, lang) }</p>
                }) }
            </div>
        }
    }
}

impl FilledForm {
    fn answer(&self, lang: Lang) -> Result<Answer, String> {
        self.values.answer(self.topology.clone()?, lang)
    }
}

fn with_code(message: &str, lang: Lang) -> Html {
    terms::with_code(&sentence(message, lang))
}
