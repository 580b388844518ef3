//! The controls below and beside a scene, the same on the static first screen and in the live one.
//! Each button names itself in `data-touch`, so that a click on the static one can be played later.

use text::text;
use view::Lang;
use view::guide::Button;
use view::scene::Distance;
use yew::{Callback, Html, classes, html};

/// The name of the filled button.
pub const SUGGESTION: &str = "suggestion";

/// The name of the button that stands for the other actions during the tour.
pub const OTHERS: &str = "action:others";

/// The names of the buttons for one Region and for the whole cluster.
pub const DISTANCES: [&str; 2] = ["distance:region", "distance:cluster"];

/// The filled button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggested {
    pub label: String,
    /// Whether it does nothing now. It stays, because a disabled button would lose the focus.
    pub is_waiting: bool,
}

/// Draws the filled button and the others, or without `buttons` the one that unfolds them. `press`
/// gets the name of a button.
pub fn action_bar(
    suggested: Option<&Suggested>,
    buttons: Option<&[Button]>,
    lang: Lang,
    press: Option<&Callback<String>>,
) -> Html {
    let click = |name: &'static str| press.map(|press| press.reform(move |_| name.to_owned()));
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

/// The switch between one Region and the whole cluster.
pub fn distance_switch(distance: Distance, lang: Lang, press: Option<&Callback<String>>) -> Html {
    let button = |name: &'static str, key, is_on: bool| {
        let onclick = press.map(|press| press.reform(move |_| name.to_owned()));
        html! {
            <button type="button" data-touch={name} aria-pressed={is_on.to_string()} {onclick}>
                { lang.text(key) }
            </button>
        }
    };
    html! {
        <div class="view-switch" role="group" aria-label={lang.text("view-distance")}>
            { button(DISTANCES[0], "view-one-region", distance != Distance::Cluster) }
            { button(DISTANCES[1], "view-whole-cluster", distance == Distance::Cluster) }
        </div>
    }
}

/// One dash for each step of an act of the tour, filled up to the one at the place `at`.
pub fn tour_progress(at: usize, count: usize, lang: Lang) -> Html {
    let dash = |step| html! { <i class={classes!((step <= at).then_some("done"))}></i> };
    html! {
        <div class="tour-progress" role="img" data-testid="tour-progress"
            aria-label={text!(lang, "tour-progress", step = at + 1, count)}>
            { for (0..count).map(dash) }
        </div>
    }
}
