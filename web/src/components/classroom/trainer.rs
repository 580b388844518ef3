//! The trainer's page. The trainer hands out lessons, and collects the students' *answers*: links
//! or files with their runs, which are replayed to fill a table of results.

use yew::{Callback, Html, InputEvent, html};

use super::class_results::results_section;
use super::class_scores::class_scores;
use super::hand_out::hand_out_section;
use super::readiness::readiness_table;
use super::{file_button, problems};
use crate::components::links::all_lessons_link;
use crate::components::send_on_event;
use crate::effects::share as files;
use page_model::Model;
use page_model::choices::classroom::answers::{CollectedAnswers, ReplayBudget};
use page_model::choices::classroom::trainer::{TrainerMsg, TrainerPage};
use page_model::messages::Msg;

/// The whole page: the results if there are any, what is handed out, and the collected answers.
pub(super) fn trainer_page(model: &Model, trainer: &TrainerPage, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    html! {
        <main class="course-page wide">
            <p>{ all_lessons_link(model) }</p>
            <h1 id="course-title" tabindex="-1">{ lang.text("trainer-title") }</h1>
            { problems(model, send) }
            { results_section(model, &trainer.answers, send) }
            { class_scores(trainer, lang, send) }
            if let Some(scores) = &trainer.scores { { readiness_table(&scores.readiness, lang) } }
            <p class="lead">{ lang.text("trainer-no-exam") }</p>
            <div class="parts">
                { hand_out_section(model, trainer, send) }
                { answers_section(model, &trainer.answers, send) }
            </div>
        </main>
    }
}

/// Takes answers as pasted text or as files, with buttons that check and clear them.
fn answers_section(model: &Model, answers: &CollectedAnswers, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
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
