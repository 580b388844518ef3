//! The trainer's page. The trainer hands out lessons, and collects the learners' *answers*: links
//! or files with their runs, which are replayed to fill a table of results.

use course::class::{self, Assessment, Row, Table};
use text::{Lang, text};
use yew::{Callback, Html, InputEvent, classes, html};

use super::hand_out::hand_out;
use super::{all_lessons, file_button, problem};
use crate::components::sends;
use crate::effects::share as files;
use crate::model::classroom::answers::{Answers, Budget};
use crate::model::classroom::trainer::{RESULTS, Trainer, TrainerMsg};
use crate::model::{Model, Msg};

pub(super) fn page(model: &Model, trainer: &Trainer, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    html! {
        <main class="course-page wide">
            <p>{ all_lessons(model) }</p>
            <h1 id="course-title" tabindex="-1">{ lang.text("trainer-title") }</h1>
            <p class="lead">{ lang.text("trainer-no-exam") }</p>
            { problem(model, send) }
            <div class="parts">
                { hand_out(model, trainer, send) }{ answers(model, &trainer.answers, send) }
            </div>
            { table(model, &trainer.answers, send) }
        </main>
    }
}

/// Takes answers as pasted text or as files, with buttons that check and clear them.
fn answers(model: &Model, answers: &Answers, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let oninput = send.reform(|event: InputEvent| TrainerMsg::Input(files::text_of(&event)).into());
    let on_file = send.reform(|(name, text)| TrainerMsg::File(name, text).into());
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
                    onclick={sends(send, TrainerMsg::Check(Budget::Usual).into())}>
                    { lang.text("trainer-check") }
                </button>
                { file_button(lang.text("trainer-files"), "answer-files", true, on_file) }
                if !answers.is_empty() {
                    <button type="button" class="screen-link" data-testid="clear-answers"
                        onclick={sends(send, TrainerMsg::ClearAnswers.into())}>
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
fn summary(table: &Table, lang: Lang) -> String {
    let count = |result| table.rows().iter().filter(|row| row.result == result).count();
    let done = table.rows().len();
    let unchecked = count(Assessment::NotChecked);
    let solved = count(Assessment::Solved);
    let all = done - unchecked;
    if table.waiting() > 0 {
        text!(lang, "trainer-checking", done, all = done + table.waiting())
    } else if done == 0 {
        text!(lang, "trainer-no-answers")
    } else if unchecked == 0 {
        text!(lang, "overview-solved", solved, all)
    } else {
        text!(lang, "trainer-solved-unchecked", solved, all, unchecked)
    }
}

/// The table of results with its summary. When checking has ended, buttons save it as CSV, and
/// check without a limit if an answer exceeded the replay budget.
fn table(model: &Model, answers: &Answers, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let table = answers.table.as_ref();
    let lab_url = model.lab_address();
    let rows = table.map(Table::rows).unwrap_or_default();
    html! {
        <section id={RESULTS} class={table.is_some().then_some("class-results")} tabindex="-1">
            <div class="button-row">
                <strong role="status" data-testid="class-status">
                    { for table.map(|table| summary(table, lang)) }
                </strong>
                if !rows.is_empty() && !answers.is_checking() {
                    <button type="button" data-testid="save-csv"
                        onclick={sends(send, TrainerMsg::SaveCsv.into())}>
                        { lang.text("trainer-csv") }
                    </button>
                    if table.is_some_and(Table::is_over_budget) {
                        <button type="button" data-testid="check-unlimited"
                            onclick={sends(send, TrainerMsg::Check(Budget::Unlimited).into())}>
                            { lang.text("trainer-unlimited") }
                        </button>
                    }
                }
            </div>
            if !rows.is_empty() {
                <div class="class-table" tabindex="0" role="group"
                    aria-label={lang.text("trainer-table")}>
                    <table data-testid="class-table">
                        <thead>
                            <tr>
                                { for class::headings(lang).map(|heading| html! {
                                    <th>{ heading }</th>
                                }) }
                                <th>{ lang.text("trainer-replay") }</th>
                            </tr>
                        </thead>
                        <tbody>{ for rows.iter().map(|entry| row(model, entry, &lab_url)) }</tbody>
                    </table>
                </div>
            }
        </section>
    }
}

/// One answer's cells, with the result cell colored, and a link that replays the run in the lab.
fn row(model: &Model, row: &Row, lab_url: &str) -> Html {
    let lang = model.lang;
    let result = row.result_text(lang);
    let tone = match row.result {
        Assessment::Solved if !row.reason.is_empty() => "open",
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
                if let Some(link) = &row.replay {
                    <a href={format!("{lab_url}#{link}")} target="_blank" rel="noopener">
                        { lang.text("trainer-replay") }
                    </a>
                }
            </td>
        </tr>
    }
}
