//! The *Why?* button, which the inspectors and the console put beside what they show.

use view::Lang;
use yew::{Callback, Html, html};

use super::send_on_event;
use page_model::choices::panel::SidePanelMsg;
use page_model::messages::Msg;
use page_model::runs::advice::WhyQuestion;

/// A *Why?* button that asks for the causes of something. `subject` names it for screen readers.
pub(crate) fn why_button(
    id: String,
    asked: WhyQuestion,
    subject: &str,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let opener = id.clone();
    html! {
        <button type="button" class="ask" {id}
            aria-label={format!("{} {subject}", lang.text("why"))}
            onclick={send_on_event(send, Msg::SidePanel(SidePanelMsg::AskWhy(asked, opener)))}>
            { lang.text("why") }
        </button>
    }
}
