//! Renders Yew's `Html` to a string, both natively and in a web worker.

use yew::{Html, LocalServerRenderer, Properties, component};

#[derive(Clone, PartialEq, Properties)]
struct Props {
    html: Html,
}

/// Wraps `Html` in a component, because Yew's renderer accepts only components.
#[component]
fn Rendered(props: &Props) -> Html {
    props.html.clone()
}

/// Renders `html` to a string. This is async only because Yew's renderer is: it never waits.
pub async fn render(html: Html) -> String {
    let renderer = LocalServerRenderer::<Rendered>::with_props(Props { html }).hydratable(false);
    renderer.render().await
}
