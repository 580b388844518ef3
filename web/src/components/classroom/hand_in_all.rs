//! The overview's panel for "Submit all answers".

use course::class::AnswerBundle;
use scenario::Text;
use text::{Lang, text};
use yew::{Callback, Html, html};

use super::class_results::{checking_bar, checking_status};
use crate::components::links::link_field;
use crate::components::send_on_event;
use page_model::Model;
use page_model::choices::classroom::ClassroomMsg;
use page_model::choices::classroom::hand_in_all::{HAND_IN_ALL_ID, HandInAllMsg, HandInStage};
use page_model::choices::classroom::progress::ProgressMsg;
use page_model::messages::Msg;

pub(super) fn hand_in_panel(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let Some(stage) = model.choices.classroom.hand_in_stage() else { return Html::default() };
    let content = match stage {
        HandInStage::NeedsName => html! {
            <>
                <p>{ lang.text("handin-all-name-hint") }</p>
                <div class="button-row">
                    <button type="button"
                        onclick={send_on_event(send, ProgressMsg::AskName.into())}>
                        { lang.text("name-enter") }
                    </button>
                </div>
            </>
        },
        HandInStage::Judging(attempts) => checking_bar(attempts.table()),
        HandInStage::Ready(bundle) => html! {
            <>
                if !bundle.links.is_empty() { { copy_and_save(model, bundle, send) } }
                { left_out(lang.text("handin-all-not-stored"), &bundle.not_stored, lang) }
                { left_out(lang.text("handin-all-too-large"), &bundle.too_large, lang) }
            </>
        },
    };
    html! {
        <section id={HAND_IN_ALL_ID} class="hand-in-all" tabindex="-1"
            aria-label={lang.text("handin-all")}>
            <strong role="status">{ status(stage, lang) }</strong>
            { content }
        </section>
    }
}

fn status(stage: &HandInStage, lang: Lang) -> String {
    match stage {
        HandInStage::NeedsName => text!(lang, "handin-all-needs-name"),
        HandInStage::Judging(attempts) => checking_status(attempts.table(), lang),
        HandInStage::Ready(bundle) if bundle.links.is_empty() => text!(lang, "handin-all-none"),
        HandInStage::Ready(AnswerBundle { links, solved_count, .. }) => {
            text!(lang, "handin-all-ready", solved = solved_count, all = links.len())
        }
    }
}

fn copy_and_save(model: &Model, bundle: &AnswerBundle, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let answers =
        bundle.to_text(model.choices.classroom.students.name(), &model.state().lab_address());
    // The field has one line, and would drop the line breaks between the answers.
    let one_line = answers.replace('\n', " ");
    html! {
        <>
            <p>{ lang.text("handin-all-hint") }</p>
            <div class="button-row">
                <button type="button" class="primary" data-testid="copy-all"
                    onclick={send_on_event(send, ClassroomMsg::Copy(answers).into())}>
                    { lang.text("handin-all-copy") }
                </button>
                <button type="button" data-testid="save-all"
                    onclick={send_on_event(send, HandInAllMsg::Download.into())}>
                    { lang.text("handin-file") }
                </button>
            </div>
            { link_field(model, &one_line, "handin") }
        </>
    }
}

/// Names the exercises whose best attempt cannot be handed in for this `reason`, if there are any.
fn left_out(reason: &'static str, titles: &[Text], lang: Lang) -> Html {
    html! {
        if !titles.is_empty() {
            <div class="own-note">
                <p>{ reason }</p>
                <ul>{ for titles.iter().map(|title| html! { <li>{ title.get(lang) }</li> }) }</ul>
            </div>
        }
    }
}
