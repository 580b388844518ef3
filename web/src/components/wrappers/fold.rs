//! A fold, whose content is in the document only while it is open.

use yew::{AttrValue, Callback, Event, Html, Properties, component, html, use_state};

use crate::effects;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) title: AttrValue,
    #[prop_or_default]
    pub(crate) test_id: Option<&'static str>,
    /// Renders the content. It is not called while the fold is closed.
    pub(crate) content: Callback<(), Html>,
}

#[component]
pub(crate) fn Fold(props: &Props) -> Html {
    let is_open = use_state(|| false);
    let setter = is_open.setter();
    let ontoggle = move |event: Event| setter.set(effects::is_details_open(&event));
    html! {
        <details class="details-fold" data-testid={props.test_id} {ontoggle}>
            <summary>{ &props.title }</summary>
            if *is_open { { props.content.emit(()) } }
        </details>
    }
}
