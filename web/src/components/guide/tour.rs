//! The tour's progress, and the link back to a story that its reader has left.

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

/// The link back to a told story. The way back to the front page's tour is under *More*.
pub(crate) fn story_return_link(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        if model.runs.is_told_story() && !model.state().is_on_tour() {
            <button type="button" class="screen-link" data-testid="story-return"
                onclick={send_on_event(send, TourMsg::Return.into())}>
                { model.choices.lang.text("tour-story-return") }
            </button>
        }
    }
}
