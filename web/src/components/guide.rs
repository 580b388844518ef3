//! The narrator (a headline and a sentence about the cluster's state), the action bar, and the
//! commands of the last action.

use figure::action_bar::action_bar;
use figure::terms;
use yew::{Callback, Html, html};

use super::send_on_event;
use crate::model::guide::GuideMsg;
use crate::model::side_panel::SidePanelMsg;
use crate::model::{Model, Msg};

pub(crate) fn headline(model: &Model) -> Html {
    html! { <h1 data-testid="headline">{ terms::with_code(&model.guide.headline) }</h1> }
}

pub(crate) fn sentence(model: &Model) -> Html {
    html! { <p data-testid="sentence">{ terms::with_code(&model.guide.sentence) }</p> }
}

/// The *Why?* button for the state that the narrator describes. Disabled if there is no question.
pub(crate) fn narrator_why_button(model: &Model, send: &Callback<Msg>) -> Html {
    let id = "why-sentence";
    let ask = model
        .guide
        .why
        .map(|kind| send_on_event(send, Msg::SidePanel(SidePanelMsg::AskWhy(kind, id.into()))));
    html! {
        <button type="button" class="screen-link" {id} disabled={ask.is_none()} onclick={ask}>
            { model.lang.text("why") }
        </button>
    }
}

/// The action bar: the suggested action, and the other buttons unless they are collapsed.
pub(crate) fn quick_actions(model: &Model, send: &Callback<Msg>) -> Html {
    let press = send.reform(|name| Msg::Guide(GuideMsg::ClickButton(name, None)));
    let buttons =
        if model.has_folded_actions() { None } else { Some(&model.guide.bar.buttons[..]) };
    action_bar(model.suggested_button().as_ref(), buttons, model.lang, Some(&press))
}

/// The last action's last command other than a wait. It expands to all commands of the action.
pub(crate) fn last_commands(model: &Model) -> Html {
    let lines = model.last_action_lines();
    html! {
        if let Some(last) = lines.iter().rfind(|line| !line.starts_with("wait")) {
            <details class="ran" data-testid="ran">
                <summary title={model.lang.text("bar-commands")}><code>{ last }</code></summary>
                <pre tabindex="0">{ lines.join("\n") }</pre>
            </details>
        }
    }
}
