//! The controls below and beside a scene, shared by the static first screen and the live page.
//!
//! Each button has its name in `data-touch`, so that a click on the static screen can be replayed
//! once the simulation has loaded. On the static screen, the `on_press` callbacks are `None`.

use text::text;
use view::Lang;
use view::guide::Button;
use view::scene::Distance;
use yew::{Callback, Html, classes, html};

/// The name of the filled button, which offers the suggested next action.
pub const SUGGESTION: &str = "suggestion";

/// The name of the button that unfolds the other actions, which are hidden during the tour.
pub const OTHERS: &str = "action:others";

/// The names of the zoom buttons: for one Region, and for the whole cluster.
pub const DISTANCES: [&str; 2] = ["distance:region", "distance:cluster"];

/// The filled button, which offers the suggested next action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggested {
    pub label: String,
    /// Whether a click has no effect now. The button is not `disabled`, as it would lose the focus.
    pub is_waiting: bool,
}

/// Renders the suggested action and the other `buttons`. If `buttons` is `None`, a button that
/// unfolds them takes their place. `on_press` receives the name of the clicked button.
pub fn action_bar(
    suggested: Option<&Suggested>,
    buttons: Option<&[Button]>,
    lang: Lang,
    on_press: Option<&Callback<String>>,
) -> Html {
    let click =
        |name: &'static str| on_press.map(|callback| callback.reform(move |_| name.to_owned()));
    html! {
        <div class="action-bar" role="group" aria-label={lang.text("actions")}>
            if let Some(Suggested { label, is_waiting }) = suggested {
                <button type="button" class="suggested" id={SUGGESTION} data-touch={SUGGESTION}
                    aria-label={format!("{} {label}", lang.text("bar-next"))}
                    aria-disabled={is_waiting.then_some("true")}
                    onclick={click(SUGGESTION)}>{ label }</button>
            }
            <div class="action-others">
                if buttons.is_none() {
                    <button type="button" class="unfold" id={OTHERS} data-touch={OTHERS}
                        aria-expanded="false" onclick={click(OTHERS)}>
                        { lang.text("tour-others") }
                    </button>
                }
                { for buttons.into_iter().flatten().map(|button| html! {
                    <button type="button" id={button.name()} data-touch={button.name()}
                        aria-haspopup={button.has_menu().then_some("menu")}
                        onclick={click(button.name())}>{ button.label(lang) }</button>
                }) }
            </div>
        </div>
    }
}

/// Renders the switch that zooms between one Region and the whole cluster.
pub fn distance_switch(zoom: Distance, lang: Lang, on_press: Option<&Callback<String>>) -> Html {
    let [region_name, cluster_name] = DISTANCES;
    let button = |name: &'static str, key, is_on: bool| {
        let onclick = on_press.map(|callback| callback.reform(move |_| name.to_owned()));
        html! {
            <button type="button" data-touch={name} aria-pressed={is_on.to_string()} {onclick}>
                { lang.text(key) }
            </button>
        }
    };
    html! {
        <div class="view-switch" role="group" aria-label={lang.text("view-distance")}>
            { button(region_name, "view-one-region", zoom != Distance::Cluster) }
            { button(cluster_name, "view-whole-cluster", zoom == Distance::Cluster) }
        </div>
    }
}

/// Renders a dash for each of the `count` steps of a tour's act, filled up to the index `current`.
pub fn tour_progress(current: usize, count: usize, lang: Lang) -> Html {
    let dash = |step| html! { <i class={classes!((step <= current).then_some("done"))}></i> };
    html! {
        <div class="tour-progress" role="img" data-testid="tour-progress"
            aria-label={text!(lang, "tour-progress", step = current + 1, count)}>
            { for (0..count).map(dash) }
        </div>
    }
}
