//! The row that shows the tour's progress, or in free play the links to other things to do.

use figure::action_bar::tour_progress;
use yew::{Callback, Html, html};

use super::difference_search::search_button;
use super::send_on_event;
use crate::model::release_comparison::ComparisonMsg;
use crate::model::tour::TourMsg;
use crate::model::{LayoutMode, Model, Msg};

/// On the tour, the progress through the steps of the current act (one scenario of the tour).
/// Otherwise links that return to the tour, restart the run, or compare releases.
pub(crate) fn tour_row(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    if model.is_on_tour() {
        let (current, count) = model.tour_progress();
        return tour_progress(current, count, lang);
    }

    // The playground offers a restart only once the visitor has done something.
    let can_restart =
        model.mode == LayoutMode::Lab || (model.mode == LayoutMode::Playground && model.can_undo());
    html! {
        <>
            if model.is_tour_scenario() || model.saved_tour_run().is_some() {
                <button type="button" class="screen-link" data-testid="tour-return"
                    onclick={send_on_event(send, TourMsg::Return.into())}>
                    { lang.text("tour-return") }
                </button>
            }
            if can_restart {
                <button type="button" class="screen-link" data-testid="restart"
                    onclick={send_on_event(send, Msg::Restart)}>
                    { lang.text("start-again") }
                </button>
            }
            if matches!(model.mode, LayoutMode::Playground | LayoutMode::Lab) {
                <button type="button" class="screen-link all-releases" data-testid="all-releases"
                    onclick={send_on_event(send, ComparisonMsg::Open.into())}>
                    { lang.text("releases-open") }
                </button>
                { search_button(model, "screen-link", send) }
            }
        </>
    }
}
