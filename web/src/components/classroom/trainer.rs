//! The trainer's page. The trainer hands out lessons, and collects the learners' *answers*: links
//! or files with their runs, which are replayed to fill a table of results.

use course::class::{self, Assessment, ResultRow, ResultsTable};
use text::{Lang, text};
use yew::{Callback, Html, InputEvent, classes, html};

use super::hand_out::hand_out_section;
use super::{all_lessons_link, file_button, problems};
use crate::components::send_on_event;
use crate::effects::share as files;
use crate::model::classroom::answers::{CollectedAnswers, ReplayBudget};
use crate::model::classroom::trainer::{RESULTS_ID, TrainerMsg, TrainerPage};
use crate::model::{Model, Msg};

/// The whole page: what is handed out, the collected answers, and their results.
pub(super) fn trainer_page(model: &Model, trainer: &TrainerPage, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    html! {
        <main class="course-page wide">
            <p>{ all_lessons_link(model) }</p>
            <h1 id="course-title" tabindex="-1">{ lang.text("trainer-title") }</h1>
            <p class="lead">{ lang.text("trainer-no-exam") }</p>
            { problems(model, send) }
            <div class="parts">
                { hand_out_section(model, trainer, send) }
                { answers_section(model, &trainer.answers, send) }
            </div>
            { results_section(model, &trainer.answers, send) }
        </main>
    }
}

/// Takes answers as pasted text or as files, with buttons that check and clear them.
fn answers_section(model: &Model, answers: &CollectedAnswers, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let oninput = send.reform(|event: InputEvent| {
        TrainerMsg::SetPastedAnswers(files::textarea_value(&event)).into()
    });
    let on_file = send.reform(|(name, text)| TrainerMsg::AddAnswerFile(name, text).into());
    let allows_several = true;
    html! {
        <section>
            <h2>{ lang.text("trainer-answers") }</h2>
            <label class="field">
                { lang.text("trainer-paste") }
                <textarea id="answers" rows="7" spellcheck="false" value={answers.pasted.clone()}
                    {oninput} data-testid="answers" />
            </label>
            <div class="button-row">
                <button type="button" class="primary" data-testid="check-answers"
                    onclick={send_on_event(send, TrainerMsg::Check(ReplayBudget::Usual).into())}>
                    { lang.text("trainer-check") }
                </button>
                { file_button(lang.text("trainer-files"), "answer-files", allows_several, on_file) }
                if !answers.is_empty() {
                    <button type="button" class="screen-link" data-testid="clear-answers"
                        onclick={send_on_event(send, TrainerMsg::ClearAnswers.into())}>
                        { lang.text("trainer-clear") }
                    </button>
                }
            </div>
            if answers.is_unsaved {
                <p class="problem" role="alert">{ lang.text("trainer-unsaved") }</p>
            }
        </section>
    }
}

/// The table's result in one sentence. Unchecked answers count as neither solved nor unsolved.
fn summary(table: &ResultsTable, lang: Lang) -> String {
    let count = |result| table.rows().iter().filter(|row| row.result == result).count();
    let done = table.rows().len();
    let unchecked = count(Assessment::NotChecked);
    let solved = count(Assessment::Solved);
    let all = done - unchecked;
    if table.waiting_count() > 0 {
        text!(lang, "trainer-checking", done, all = done + table.waiting_count())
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
fn results_section(model: &Model, answers: &CollectedAnswers, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let table = answers.table.as_ref();
    let rows = table.map(ResultsTable::rows).unwrap_or_default();
    html! {
        <section id={RESULTS_ID} class={table.is_some().then_some("class-results")} tabindex="-1">
            <div class="button-row">
                <strong role="status" data-testid="class-status">
                    { for table.map(|table| summary(table, lang)) }
                </strong>
                if !rows.is_empty() && !answers.is_checking() {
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
            if !rows.is_empty() {
                { results_table(model, rows) }
            }
        </section>
    }
}

/// The table with a row for each answer. It can scroll, so the keyboard must be able to focus it.
fn results_table(model: &Model, rows: &[ResultRow]) -> Html {
    let lang = model.lang;
    let lab_url = model.lab_address();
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
    let lang = model.lang;
    let result = row.result_text(lang);
    let tone = match row.result {
        // Solved, but with a remark for the trainer.
        Assessment::Solved if row.is_assisted || !row.warning.is_empty() => "open",
        Assessment::Solved => "met",
        Assessment::Played | Assessment::NotChecked => "open",
        Assessment::NotSolved | Assessment::Unreadable => "bad",
    };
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
