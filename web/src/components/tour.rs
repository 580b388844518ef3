//! The row that shows the tour's progress, or in free play the links to other things to do.

use figure::action_bar::tour_progress;
use yew::{Callback, Html, html};

use super::hunt::hunt_button;
use super::sends;
use crate::model::strip::StripMsg;
use crate::model::tour::TourMsg;
use crate::model::{Mode, Model, Msg};

/// On the tour, the progress through the act's steps. Otherwise links that return to the tour,
/// restart the run, or compare releases. The tour offers the comparisons at its ending instead.
pub(crate) fn progress(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    if model.is_on_tour() {
        let (current, count) = model.tour_progress();
        return tour_progress(current, count, lang);
    }
    let can_restart =
        model.mode == Mode::Lab || (model.mode == Mode::Playground && model.can_undo());
    html! {
        <>
            if model.is_tour() {
                <button type="button" class="screen-link" data-testid="tour-return"
                    onclick={sends(send, TourMsg::Return.into())}>
                    { lang.text("tour-return") }
                </button>
            }
            if can_restart {
                <button type="button" class="screen-link" data-testid="restart"
                    onclick={sends(send, Msg::Restart)}>{ lang.text("start-again") }</button>
            }
            if matches!(model.mode, Mode::Playground | Mode::Lab) {
                <button type="button" class="screen-link all-releases" data-testid="all-releases"
                    onclick={sends(send, StripMsg::Open.into())}>
                    { lang.text("releases-open") }
                </button>
                { hunt_button(model, "screen-link", send) }
            }
        </>
    }
}
