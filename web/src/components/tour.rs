//! The progress of the tour, and the ways out of free play.

use figure::action_bar::tour_progress;
use yew::{Callback, Html, html};

use super::hunt::hunt_button;
use super::sends;
use crate::model::strip::StripMsg;
use crate::model::tour::TourMsg;
use crate::model::{Mode, Model, Msg};

/// The steps of the act; or the ways out of free play, and the tools that compare releases. The
/// tour has those at its ending.
pub(crate) fn progress(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    if model.is_on_tour() {
        let (at, count) = model.tour_progress();
        return tour_progress(at, count, lang);
    }
    let can_restart = model.mode == Mode::Lab || model.mode == Mode::Playground && model.can_undo();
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
