//! The table with each student's score and result, on the trainer's page.

use course::CourseResult;
use course::class::{ClassScores, StudentScore};
use text::Lang;
use yew::{Callback, Event, Html, html};

use crate::components::send_on_event;
use crate::effects;
use page_model::choices::classroom::trainer::{TrainerMsg, TrainerPage};
use page_model::messages::Msg;

/// The students' results in what is handed out. Empty until the answers are checked.
pub(super) fn class_scores(trainer: &TrainerPage, lang: Lang, send: &Callback<Msg>) -> Html {
    if trainer.has_only_other_answers() {
        return html! { <p class="own-note">{ lang.text("trainer-other-answers") }</p> };
    }
    let Some(scores) = &trainer.scores else { return Html::default() };
    let title = lang.text("trainer-by-student");
    let headings = ClassScores::headings(lang).map(|heading| html! { <th>{ heading }</th> });
    let rows = scores.students.iter().map(|student| student_row(student, lang));
    html! {
        <section class="class-scores">
            <h2>{ title }</h2>
            <p data-testid="scores-summary">{ scores.summary(lang) }</p>
            if let Some(notice) = scores.left_out_notice(lang) { <p class="mute">{ notice }</p> }
            <div class="class-table" tabindex="0" role="group" aria-label={title}>
                <table data-testid="class-scores">
                    <thead><tr>{ for headings }</tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            <div class="button-row">
                <button type="button" data-testid="save-students-csv"
                    onclick={send_on_event(send, TrainerMsg::SaveStudentsCsv.into())}>
                    { lang.text("trainer-students-csv") }
                </button>
            </div>
        </section>
    }
}

fn student_row(student: &StudentScore, lang: Lang) -> Html {
    let [cells @ .., result] = student.cells(lang);
    let class = match student.result {
        CourseResult::Passed => "met",
        CourseResult::Incomplete => "open",
        CourseResult::Failed => "bad",
    };
    html! {
        <tr>{ for cells.map(|cell| html! { <td>{ cell }</td> }) }<td {class}>{ result }</td></tr>
    }
}

/// The field for the score that passes.
pub(super) fn pass_mark_field(trainer: &TrainerPage, lang: Lang, send: &Callback<Msg>) -> Html {
    let onchange =
        send.reform(|event: Event| TrainerMsg::SetPassMark(effects::target_value(&event)).into());
    html! {
        <label class="pass-mark">
            { lang.text("score-pass-mark") }
            <input type="text" inputmode="numeric" size="3" maxlength="3" {onchange}
                value={trainer.pass_mark().to_string()} data-testid="pass-mark" />
        </label>
    }
}
