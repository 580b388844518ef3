//! Drills on the trainer's own cluster: the controls that add them to a course, and the table of
//! students by causes.

use course::class::{CauseResult, Readiness};
use course::drill::CauseSurvey;
use scenario::library;
use text::{Lang, text};
use view::words::clock::format_minutes;
use yew::{Callback, Event, Html, html};

use super::dealing::skipped_fold;
use super::file_button;
use crate::components::with_inline_code;
use crate::effects;
use page_model::Model;
use page_model::choices::classroom::trainer::{TrainerMsg, TrainerPage};
use page_model::messages::Msg;

/// Takes a cluster as a link or a file.
pub(super) fn add_drills_controls(lang: Lang, send: &Callback<Msg>) -> Html {
    let on_paste =
        send.reform(|event: Event| TrainerMsg::AddDrills(Ok(effects::target_value(&event))).into());
    let on_file = send.reform(|(_name, text)| TrainerMsg::AddDrills(text).into());
    let allows_several = false;
    html! {
        <details class="add-drills" data-testid="add-drills">
            <summary>{ lang.text("trainer-drills") }</summary>
            <p class="mute">{ lang.text("trainer-drills-hint") }</p>
            <div class="button-row">
                <input type="text" onchange={on_paste} data-testid="cluster-link"
                    aria-label={lang.text("trainer-drills-link")}
                    placeholder={lang.text("trainer-drills-link")} />
                { file_button(lang.text("editor-open"), "cluster-file", allows_several, on_file) }
            </div>
        </details>
    }
}

/// How the trials of the added drills go, or why there are none.
pub(super) fn added_drills(model: &Model, trainer: &TrainerPage) -> Html {
    let lang = model.choices.lang;
    match trainer.survey(&model.choices.classroom.own_lessons) {
        Some(Ok(survey)) => survey_status(survey, lang),
        Some(Err(error)) => html! { <p class="problem" role="alert">{ error.get(lang) }</p> },
        None => Html::default(),
    }
}

fn survey_status(survey: &CauseSurvey, lang: Lang) -> Html {
    let all = library::DRILLS.len();
    let done = survey.tried_count();
    let count = done - survey.skipped().len();
    let status = if !survey.is_done() {
        text!(lang, "trainer-drills-trying", done, all)
    } else if count == 0 {
        text!(lang, "trainer-drills-none")
    } else {
        text!(lang, "trainer-drills-added", count, all)
    };
    html! {
        <div class="own-note survey">
            <p role="status" data-testid="survey">{ status }</p>
            if survey.is_done() {
                { skipped_fold(survey.skipped(), &course::drill::causes(), lang) }
            } else {
                <progress max={all.to_string()} value={done.to_string()} aria-hidden="true" />
            }
        </div>
    }
}

/// Empty unless the course has drills on a cluster. The table can scroll, so the keyboard must be
/// able to focus it.
pub(super) fn readiness_table(readiness: &Readiness, lang: Lang) -> Html {
    if readiness.causes.is_empty() {
        return Html::default();
    }
    let title = lang.text("ready-title");
    let headings = readiness.causes.iter().map(|cause| {
        html! { <th scope="col">{ with_inline_code(cause.get(lang)) }</th> }
    });
    let rows = readiness.students.iter().map(|student| {
        html! {
            <tr>
                <th scope="row">{ &student.name }</th>
                { for student.results.iter().map(|result| result_cell(*result, lang)) }
            </tr>
        }
    });
    html! {
        <section class="readiness">
            <h2>{ title }</h2>
            <p>{ lang.text("ready-hint") }</p>
            <div class="class-table" tabindex="0" role="group" aria-label={title}>
                <table data-testid="readiness">
                    <thead>
                        <tr><th scope="col">{ lang.text("class-name") }</th>{ for headings }</tr>
                    </thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
        </section>
    }
}

fn result_cell(result: CauseResult, lang: Lang) -> Html {
    let class = match result {
        CauseResult::FirstAttempt(_) => "met",
        CauseResult::Later(_) | CauseResult::NotChecked => "open",
        CauseResult::NotPassed => "bad",
        CauseResult::NotTried => "mute",
    };
    html! {
        <td>
            <span {class}>{ result.text(lang) }</span>
            if let Some(times) = result.times() {
                <small>
                    { text!(lang, "ready-cell-repair", time = format_minutes(times.repair_ms)) }
                </small>
                <small>
                    { text!(lang, "ready-cell-downtime", time = format_minutes(times.downtime_ms)) }
                </small>
            }
        </td>
    }
}
