//! The error that takes the cluster's place if the page's link cannot be opened.

use figure::page_parts::terms;
use yew::{Callback, Html, html};

use crate::effects;
use page_model::Model;
use page_model::choices::activity::Activity;
use page_model::choices::share::AddressMsg;
use page_model::messages::Msg;

pub(super) fn failed_opening(model: &Model, send: &Callback<Msg>) -> Html {
    let (Activity::FailedOpening, Some(reason)) =
        (model.state().activity(), &model.choices.share.address_error)
    else {
        return Html::default();
    };
    let lang = model.choices.lang;
    let onclick = send.reform(|_| {
        // The button disappears, and the screen can take the focus only once it is drawn.
        effects::defer(0, || effects::focus("screen"));
        Msg::Address(AddressMsg::CloseNotice)
    });
    html! {
        <main class="failed-opening">
            <h1>{ lang.text("opening-failed") }</h1>
            <p role="alert" data-testid="opening-error">{ terms::with_code(reason.get(lang)) }</p>
            <button type="button" data-testid="other-cluster" {onclick}>
                { lang.text("opening-other-cluster") }
            </button>
        </main>
    }
}
