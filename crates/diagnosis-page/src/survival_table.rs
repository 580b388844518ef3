//! The table "What does it survive?" as HTML, for a topology and for a running cluster alike.

use std::fmt;

use diagnosis::survival::{Failure, Outcome, Survival, SurvivalRow};
use diagnosis::words::sentence;
use figure::page_parts::terms;
use text::{Lang, text};
use yew::{Html, html};

/// Names a failure in a button's attribute `data-try`. All numbers are indexes.
#[derive(Clone, Copy)]
pub(crate) enum FailureId {
    /// The example of a row.
    Row(usize),
    /// The worst case of a red cell.
    Cell { row: usize, column: usize },
    /// A group of the widest level.
    Group(usize),
}

impl FailureId {
    /// Parses the text that `Display` writes.
    pub(crate) fn parse(text: &str) -> Option<FailureId> {
        match text.split(':').collect::<Vec<_>>()[..] {
            ["row", row] => Some(FailureId::Row(row.parse().ok()?)),
            ["cell", row, column] => {
                Some(FailureId::Cell { row: row.parse().ok()?, column: column.parse().ok()? })
            }
            ["group", group] => Some(FailureId::Group(group.parse().ok()?)),
            _ => None,
        }
    }

    pub(crate) fn failure(self, survival: &Survival) -> Option<Failure> {
        match self {
            FailureId::Row(row) => Some(survival.rows.get(row)?.example.clone()),
            FailureId::Cell { row, column } => {
                Some(survival.rows.get(row)?.cells().get(column)?.loss()?.failure.clone())
            }
            FailureId::Group(group) => {
                let level = survival.nodes.widest_level()?;
                let (name, _size) = survival.nodes.groups(&level).into_iter().nth(group)?;
                Some(survival.nodes.failure(&level, vec![name]))
            }
        }
    }
}

impl fmt::Display for FailureId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FailureId::Row(row) => write!(f, "row:{row}"),
            FailureId::Cell { row, column } => write!(f, "cell:{row}:{column}"),
            FailureId::Group(group) => write!(f, "group:{group}"),
        }
    }
}

/// The table with its heading, and the `notes` below it.
pub(crate) fn survival_table(survival: &Survival, notes: &[String], lang: Lang) -> Html {
    let headings = survival.headings(lang);
    html! {
        <section class="survival" data-testid="survival">
            <h2>{ lang.text("survival-heading") }</h2>
            <table>
                <thead>
                    <tr>
                        { for headings.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }
                        <td></td>
                    </tr>
                </thead>
                <tbody>
                    { for survival.rows.iter().enumerate().map(|(index, row)| {
                        table_row(survival, index, row, lang)
                    }) }
                </tbody>
            </table>
            <output></output>
            { for notes.iter().map(|note| html! {
                <p class="aside">{ terms::with_code(&sentence(note, lang)) }</p>
            }) }
        </section>
    }
}

fn table_row(survival: &Survival, index: usize, row: &SurvivalRow, lang: Lang) -> Html {
    let headings = survival.headings(lang);
    let texts = survival.cell_texts(row, lang);
    let cell = |(column, (outcome, text)): (usize, (&Outcome, String))| {
        // On a phone, the cells stand below each other, and each repeats its heading.
        let heading = headings[column + 1];
        match outcome {
            Outcome::Survives => {
                html! { <td class="survives" data-heading={heading}>{ text }</td> }
            }
            Outcome::Unknown => html! {
                <td data-heading={heading}>
                    { text }
                    if heading == "PD" && survival.is_of_examples {
                        { " " }
                        <button type="button" data-form="place-pd">
                            { lang.text("topology-place-members") }
                        </button>
                    }
                </td>
            },
            Outcome::Lost(_) => html! {
                <td class="lost" data-heading={heading}>
                    <button type="button"
                        data-try={FailureId::Cell { row: index, column }.to_string()}>
                        { text }
                    </button>
                </td>
            },
        }
    };
    html! {
        <tr>
            <th scope="row">{ row.title(lang) }</th>
            { for row.cells().into_iter().zip(texts).enumerate().map(cell) }
            <td class="try">
                if !row.example.groups.is_empty() {
                    <button type="button" data-try={FailureId::Row(index).to_string()}
                        title={text!(lang, "topology-fail", failure = row.example.name(lang))}>
                        { lang.text("survival-try") }
                    </button>
                }
            </td>
        </tr>
    }
}
