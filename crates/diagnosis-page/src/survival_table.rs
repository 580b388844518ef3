//! The table "Which failures can the cluster survive?" as HTML, for a topology and for a running
//! cluster alike.

use diagnosis::survival::{Component, Outcome, Survival, SurvivalRow, UnknownCause};
use diagnosis::words::sentence;
use figure::page_parts::terms;
use text::{Lang, text};
use yew::{Html, html};

use crate::failure_id::FailureId;

pub(crate) struct SurvivalTable<'a> {
    pub(crate) survival: &'a Survival,
    /// The table before the user changed PD's settings, if they did.
    pub(crate) original: Option<&'a Survival>,
    /// For each row, what would help its cell of TiKV. Empty for a running cluster.
    pub(crate) advice: Vec<Option<Html>>,
    pub(crate) lang: Lang,
}

/// The notes below the table.
pub(crate) fn notes(notes: &[String], lang: Lang) -> Html {
    html! {
        { for notes.iter().map(|note| html! {
            <p class="aside">{ terms::with_code(&sentence(note, lang)) }</p>
        }) }
    }
}

impl SurvivalTable<'_> {
    /// The table with its heading.
    pub(crate) fn html(&self) -> Html {
        let SurvivalTable { survival, lang, .. } = *self;
        html! {
            <section class="survival" data-testid="survival">
                <h2>{ lang.text("survival-heading") }</h2>
                <table>
                    <thead>
                        <tr>
                            <th scope="col">{ lang.text("survival-if") }</th>
                            { for survival.columns().into_iter().map(|column| html! {
                                <th scope="col">{ column.name() }</th>
                            }) }
                            <td></td>
                        </tr>
                    </thead>
                    { for (0..survival.rows.len()).map(|index| self.row(index)) }
                </table>
                <output></output>
                <p class="aside">{ sentence(lang.text("survival-legend"), lang) }</p>
            </section>
        }
    }

    /// A row of cells. Its advice is too long for TiKV's column, and has a line of its own.
    fn row(&self, index: usize) -> Html {
        let lang = self.lang;
        let row = &self.survival.rows[index];
        let cell_count = row.cells().len();
        let failure = row.example.name(lang);
        html! {
            <tbody>
                <tr>
                    <th scope="row">{ row.title(lang) }</th>
                    { for (0..cell_count).map(|column| self.cell(index, column)) }
                    <td class="try">
                        if !row.example.groups.is_empty() {
                            <button type="button" data-try={FailureId::Row(index).to_string()}
                                title={text!(lang, "topology-fail", failure)}>
                                { lang.text("survival-play") }
                            </button>
                        }
                    </td>
                </tr>
                if let Some(Some(advice)) = self.advice.get(index) {
                    <tr class="helps">
                        <td></td>
                        <td colspan={(cell_count + 1).to_string()}>{ advice.clone() }</td>
                    </tr>
                }
            </tbody>
        }
    }

    fn cell(&self, row_index: usize, column_index: usize) -> Html {
        let SurvivalTable { survival, lang, .. } = *self;
        let row = &survival.rows[row_index];
        let (column, outcome) = row.cells()[column_index];
        let cell = survival.cell_text(column, outcome, &row.level, lang);
        let verdict = format!("{} {}", cell.mark, cell.verdict);

        let class = match outcome {
            Outcome::Survives => "survives",
            Outcome::Unknown(_) => "not-known",
            Outcome::Lost(_) => "lost",
        };
        let is_played = outcome.loss().is_some_and(|loss| loss.component.is_played());
        let worst_case = FailureId::Cell { row: row_index, column: column_index };
        let can_place_pd = survival.is_of_examples
            && *outcome == Outcome::Unknown(UnknownCause::Unplaced(Component::Pd));
        // On a phone, the cells stand below each other, and each repeats its heading.
        html! {
            <td {class} data-heading={column.name()}>
                <div>
                    if is_played {
                        <button type="button" data-try={worst_case.to_string()}>{ verdict }</button>
                    } else {
                        <b>{ verdict }</b>
                    }
                    if let Some(detail) = &cell.detail {
                        <small>{ terms::with_code(detail) }</small>
                    }
                    if let Some(verdict) = self.original_verdict(row, column_index, &cell.verdict) {
                        <small class="was">{ text!(lang, "survival-was", verdict) }</small>
                    }
                    if can_place_pd {
                        <small>
                            <button type="button" data-form="place-pd">
                                { lang.text("topology-place-members") }
                            </button>
                        </small>
                    }
                </div>
            </td>
        }
    }

    /// A cell's verdict before the settings were changed; `None` if it is still the same.
    fn original_verdict(
        &self,
        row: &SurvivalRow,
        column_index: usize,
        verdict: &str,
    ) -> Option<String> {
        let original = self.original?;
        let row = original.row_like(row)?;
        let (column, outcome) = *row.cells().get(column_index)?;
        let was = original.cell_text(column, outcome, &row.level, self.lang).verdict;
        (was != verdict).then_some(was)
    }
}
