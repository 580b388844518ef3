//! The switch "Keep my names", which the Share dialog and the editor's Share menu both have.

use text::Lang;
use yew::{Callback, Html, html};

use super::send_on_event;
use page_model::messages::Msg;

/// The switch, and which outputs have the user's names. `toggle` is the message that flips it.
pub(crate) fn keep_names_switch(
    keeps_names: bool,
    toggle: Msg,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let effect_key = if keeps_names { "share-names-kept" } else { "share-names-replaced" };
    html! {
        <div class="keep-names">
            <label>
                <input type="checkbox" checked={keeps_names} data-testid="keep-names"
                    aria-describedby="keep-names-effect" onchange={send_on_event(send, toggle)} />
                <b>{ lang.text("share-keep-names") }</b>
            </label>
            <p id="keep-names-effect">{ lang.text(effect_key) }</p>
            <p>{ lang.text("share-names-always-kept") }</p>
        </div>
    }
}
