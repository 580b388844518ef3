//! The headline, the sentence under a cluster, and the action bar with the commands that ran.

use figure::action_bar::action_bar;
use yew::{Callback, Html, html};

use super::sends;
use crate::model::guide::GuideMsg;
use crate::model::inspect::{Asked, SideMsg};
use crate::model::{Model, Msg};

/// The page's heading: what RegionScope is, and later the outcome of the last action.
pub(crate) fn headline(model: &Model) -> Html {
    html! { <h1 data-testid="headline">{ &model.guide.headline }</h1> }
}

/// What just happened in a cluster.
pub(crate) fn sentence(model: &Model, world: usize, send: &Callback<Msg>) -> Html {
    let (sentence, why) = (&model.guide.sentences[world], model.lang.text("why"));
    let button = sentence.why.map(|question| {
        let id = format!("why-sentence-{world}");
        let ask = Msg::Side(SideMsg::RequestKind(Asked { world, question }, id.clone()));
        html! {
            <button type="button" class="screen-link" {id} onclick={sends(send, ask)}
                aria-label={format!("{why} {}", sentence.text)}>{ why }</button>
        }
    });
    html! {
        <p class="happening" data-testid={format!("sentence-{world}")}>
            { &sentence.text }{ " " }{ button }
        </p>
    }
}

/// The action bar, and the commands of the last action.
pub(crate) fn actions(model: &Model, send: &Callback<Msg>) -> Html {
    let press = send.reform(|name| Msg::Guide(GuideMsg::Press(name, None)));
    let lines = model.last_lines();
    html! {
        <div class="guide-row">
            { action_bar(&model.guide.bar, model.lang, Some(&press)) }
            if let Some(last) = lines.last() {
                <details class="ran" data-testid="ran">
                    <summary title={model.lang.text("bar-commands")}>
                        <code>{ format!("» {last}") }</code>
                        if 1 < lines.len() { <b>{ format!("+{}", lines.len() - 1) }</b> }
                    </summary>
                    <pre tabindex="0">{ lines.join("\n") }</pre>
                </details>
            }
        </div>
    }
}
