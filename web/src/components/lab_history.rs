//! Makes the browser's Back and Forward lead between playground and lab, as between two pages.

use gloo::events::EventListener;
use yew::{Callback, Component, Context, Html, Properties};

use crate::effects::history;
use crate::model::{Msg, ScreenMsg};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) is_lab: bool,
    pub(super) send: Callback<Msg>,
}

/// Draws nothing. It follows the mode, since buttons, keys and the palette all open the lab.
pub(super) struct LabHistory {
    _listener: Option<EventListener>,
}

impl Component for LabHistory {
    /// The browser shows another entry.
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LabHistory {
        // After a reload, the entry may be of the other mode than the document.
        ctx.link().send_message(());
        let link = ctx.link().clone();
        LabHistory { _listener: history::on_move(move || link.send_message(())) }
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let Props { is_lab, send } = ctx.props();
        match history::is_lab() {
            None => history::mark(*is_lab),
            Some(wanted) if wanted != *is_lab => send.emit(ScreenMsg::ToggleLab.into()),
            Some(_) => {}
        }
        false
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let is_lab = ctx.props().is_lab;
        if is_lab != old.is_lab && history::is_lab() != Some(is_lab) {
            history::push(is_lab);
        }
        false
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        Html::default()
    }
}
