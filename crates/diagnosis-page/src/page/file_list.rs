//! The list of the files that the report is about, each with a button that removes it.

use text::{Lang, text};
use yew::{Html, html};

/// The names of the files of each sample, in the order of reading.
#[derive(Clone, Debug, Default)]
pub struct SampleFiles {
    pub current: Vec<String>,
    /// Empty unless the report compares two samples.
    pub earlier: Vec<String>,
}

impl SampleFiles {
    pub(crate) fn html(&self, lang: Lang) -> Html {
        html! {
            <>
                { sample("current", lang.text("plan-page-files"), &self.current, lang) }
                { sample("earlier", lang.text("plan-page-earlier-files"), &self.earlier, lang) }
            </>
        }
    }
}

/// The files of one sample, by name. The page's script finds a file by `sample` and its index.
fn sample(sample: &'static str, label: &'static str, names: &[String], lang: Lang) -> Html {
    if names.is_empty() {
        return Html::default();
    }
    let mut files: Vec<(&String, usize)> = names.iter().zip(0..).collect();
    files.sort();
    let file = |(name, index): (&String, usize)| {
        html! {
            <li>
                { name }
                <button type="button" data-do="remove" data-sample={sample}
                    data-index={index.to_string()}
                    aria-label={text!(lang, "plan-page-remove-file", file = name)}>
                    { "×" }
                </button>
            </li>
        }
    };
    html! {
        <div class="file-list" role="group" aria-label={label}>
            <span>{ label }</span>
            <ul>{ for files.into_iter().map(file) }</ul>
            if names.len() > 1 {
                <button type="button" class="second-choice" data-do="remove" data-sample={sample}>
                    { lang.text("plan-page-remove-all") }
                </button>
            }
        </div>
    }
}
