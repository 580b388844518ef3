//! The results on the trainer's page: the check's progress, a summary, and the lists of answers.

use course::class::{self, Assessment, ClassGrid, ResultRow, ResultsTable};
use text::{Lang, text};
use yew::{Callback, Html, classes, html};

use super::class_grid::{class_grid, grade_class};
use crate::components::send_on_event;
use page_model::Model;
use page_model::choices::classroom::answers::{CellPosition, CollectedAnswers, ReplayBudget};
use page_model::choices::classroom::trainer::{CELL_ANSWERS_ID, RESULTS_ID, TrainerMsg};
use page_model::messages::Msg;

/// How far the check of a table has come, in words.
pub(super) fn checking_status(table: &ResultsTable, lang: Lang) -> String {
    let done = table.rows().len();
    text!(lang, "trainer-checking", done, all = done + table.waiting_count())
}

/// The bar beside [`checking_status`], which says the same to a screen reader.
pub(super) fn checking_bar(table: &ResultsTable) -> Html {
    let done = table.rows().len();
    let all = done + table.waiting_count();
    html! { <progress max={all.to_string()} value={done.to_string()} aria-hidden="true" /> }
}

/// The table's result in one sentence. Unchecked answers count as neither solved nor unsolved.
fn summary(table: &ResultsTable, lang: Lang) -> String {
    let answers = class::counted_answers(table.answers());
    let count = |result| answers.iter().filter(|row| row.result == result).count();
    let done = answers.len();
    let unchecked = count(Assessment::NotChecked);
    let solved = count(Assessment::Solved);
    let all = done - unchecked;
    if table.waiting_count() > 0 {
        checking_status(table, lang)
    } else if done == 0 {
        text!(lang, "trainer-no-answers")
    } else if unchecked == 0 {
        text!(lang, "overview-solved", solved, all)
    } else {
        text!(lang, "trainer-solved-unchecked", solved, all, unchecked)
    }
}

/// The table of results with its summary. When checking has ended, a button saves the table as CSV.
/// If an answer took too long to replay, another button checks again without that limit.
pub(super) fn results_section(
    model: &Model,
    answers: &CollectedAnswers,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let table = answers.table.as_ref();
    let rows = table.map(ResultsTable::rows).unwrap_or_default();
    let has_results = !rows.is_empty() && !answers.is_checking();
    // Redrawing a long list after each answer would slow the check down.
    let is_list_folded = answers.grid.is_some() || answers.is_checking();
    html! {
        <section id={RESULTS_ID} class={table.is_some().then_some("class-results")} tabindex="-1">
            <div class="button-row">
                <strong role="status" data-testid="class-status">
                    if answers.is_reading() {
                        { lang.text("trainer-reading") }
                    } else if let Some(table) = table {
                        { summary(table, lang) }
                    }
                </strong>
                if answers.is_checking() { { for table.map(checking_bar) } }
                if has_results {
                    <button type="button" data-testid="save-csv"
                        onclick={send_on_event(send, TrainerMsg::SaveCsv.into())}>
                        { lang.text("trainer-csv") }
                    </button>
                    if table.is_some_and(ResultsTable::is_over_budget) {
                        <button type="button" data-testid="check-unlimited"
                            onclick={send_on_event(
                                send, TrainerMsg::Check(ReplayBudget::Unlimited).into()
                            )}>
                            { lang.text("trainer-unlimited") }
                        </button>
                    }
                }
            </div>
            if let Some(warning) = table.and_then(|table| table.returned_handout_warning(lang)) {
                <p class="own-note">{ warning }</p>
            }
            if let Some(grid) = &answers.grid {
                { class_grid(grid, answers.selected_cell, lang, send) }
                { for answers.selected_cell.map(|cell| cell_answers(model, grid, cell)) }
                if !grid.unplaced.is_empty() {
                    <h2>{ lang.text("grid-unplaced") }</h2>
                    { results_table(model, &grid.unplaced) }
                }
            }
            if is_list_folded {
                <div class="button-row">
                    <button type="button" aria-expanded={answers.lists_all.to_string()}
                        data-testid="list-all"
                        onclick={send_on_event(send, TrainerMsg::ToggleAllAnswers.into())}>
                        { lang.text("grid-list-all") }
                    </button>
                </div>
            }
            if !rows.is_empty() && (!is_list_folded || answers.lists_all) {
                { results_table(model, rows) }
            }
        </section>
    }
}

/// One student's answers to one exercise.
fn cell_answers(model: &Model, grid: &ClassGrid, position: CellPosition) -> Html {
    let lang = model.choices.lang;
    let student = &grid.students[position.row];
    let title = grid.exercises[position.column].title.get(lang);
    let answers = &student.cells[position.column].answers;
    html! {
        <div id={CELL_ANSWERS_ID} class="cell-answers" tabindex="-1">
            <h2>{ &student.name }{ " · " }{ title }</h2>
            if answers.is_empty() {
                <p class="mute">{ lang.text("grid-not-handed-in") }</p>
            } else {
                { results_table(model, answers) }
            }
        </div>
    }
}

/// The table with a row for each answer. It can scroll, so the keyboard must be able to focus it.
fn results_table(model: &Model, rows: &[ResultRow]) -> Html {
    let lang = model.choices.lang;
    let lab_url = model.state().lab_address();
    html! {
        <div class="class-table" tabindex="0" role="group" aria-label={lang.text("trainer-table")}>
            <table data-testid="class-table">
                <thead>
                    <tr>
                        { for class::headings(lang).map(|heading| html! { <th>{ heading }</th> }) }
                        <th>{ lang.text("trainer-replay") }</th>
                    </tr>
                </thead>
                <tbody>{ for rows.iter().map(|row| result_row(model, row, &lab_url)) }</tbody>
            </table>
        </div>
    }
}

/// One answer's cells, with the result cell colored, and a link that replays the run in the lab.
fn result_row(model: &Model, row: &ResultRow, lab_url: &str) -> Html {
    let lang = model.choices.lang;
    let result = row.result_text(lang);
    let tone = if row.result == Assessment::Unreadable { "bad" } else { grade_class(row.grade()) };
    html! {
        <tr>
            { for row.cells(lang).map(|cell| html! {
                <td class={classes!((cell == result).then_some(tone))}>{ cell.clone() }</td>
            }) }
            <td>
                if let Some(link) = &row.replay_link {
                    <a href={format!("{lab_url}#{link}")} target="_blank" rel="noopener">
                        { lang.text("trainer-replay") }
                    </a>
                }
            </td>
        </tr>
    }
}
