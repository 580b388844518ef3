//! The tour's progress, and in free play the link back to the tour.

use figure::page_parts::action_bar::tour_progress;
use yew::{Callback, Html, html};

use crate::components::send_on_event;
use page_model::Model;
use page_model::choices::tour::TourMsg;
use page_model::messages::Msg;

/// The progress through the steps of the current act (one scenario of the tour).
pub(crate) fn progress(model: &Model) -> Html {
    if !model.state().is_on_tour() {
        return Html::default();
    }
    let (current, count) = model.state().tour_progress();
    tour_progress(current, count, model.choices.lang)
}

pub(crate) fn return_link(model: &Model, send: &Callback<Msg>) -> Html {
    let is_story = model.runs.is_told_story();
    let has_tour =
        is_story || model.runs.is_tour_scenario() || model.state().saved_tour_run().is_some();
    let label_key = if is_story { "tour-story-return" } else { "tour-return" };
    html! {
        if has_tour && !model.state().is_on_tour() {
            <button type="button" class="screen-link" data-testid="tour-return"
                onclick={send_on_event(send, TourMsg::Return.into())}>
                { model.choices.lang.text(label_key) }
            </button>
        }
    }
}
