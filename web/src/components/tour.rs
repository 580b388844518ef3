//! The tour's progress, and in free play the link back to the tour.

use figure::action_bar::tour_progress;
use yew::{Callback, Html, html};

use super::send_on_event;
use crate::model::choices::tour::TourMsg;
use crate::model::{Model, Msg};

/// The progress through the steps of the current act (one scenario of the tour).
pub(crate) fn progress(model: &Model) -> Html {
    if !model.is_on_tour() {
        return Html::default();
    }
    let (current, count) = model.tour_progress();
    tour_progress(current, count, model.lang)
}

pub(crate) fn return_link(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        if !model.is_on_tour() && (model.is_tour_scenario() || model.saved_tour_run().is_some()) {
            <button type="button" class="screen-link" data-testid="tour-return"
                onclick={send_on_event(send, TourMsg::Return.into())}>
                { model.lang.text("tour-return") }
            </button>
        }
    }
}
