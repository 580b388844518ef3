//! Makes the browser's Back and Forward buttons switch between playground and lab, as if they were
//! two pages. Each history entry records which of the two it is.

use gloo::events::EventListener;
use yew::{Callback, Component, Context, Html, Properties};

use crate::effects::history;
use page_model::choices::screen::ScreenMsg;
use page_model::messages::Msg;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) is_lab: bool,
    pub(super) send: Callback<Msg>,
}

/// Renders nothing. It watches the mode, because buttons, keys and the palette can all change it.
pub(super) struct LabHistory {
    _listener: Option<EventListener>,
}

impl Component for LabHistory {
    /// The browser has moved to another history entry.
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LabHistory {
        // After a reload, the history entry may record another mode than the page opened in.
        ctx.link().send_message(());
        let link = ctx.link().clone();
        LabHistory { _listener: history::on_navigate(move || link.send_message(())) }
    }

    /// Switches to the history entry's mode, or records the current mode in an entry without one.
    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let Props { is_lab, send } = ctx.props();
        match history::is_lab() {
            None => history::record_mode(*is_lab),
            Some(entry_is_lab) if entry_is_lab != *is_lab => send.emit(ScreenMsg::ToggleLab.into()),
            Some(_) => {}
        }
        false
    }

    /// Adds a history entry when the mode changes, unless Back or Forward changed it.
    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let is_lab = ctx.props().is_lab;
        if is_lab != old.is_lab && history::is_lab() != Some(is_lab) {
            history::push_mode(is_lab);
        }
        false
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        Html::default()
    }
}
