//! The controls below and beside a scene, shared by the static first screen and the live page.
//!
//! Each button has its name in `data-touch`, so that a click on the static screen can be replayed
//! once the simulation has loaded. On the static screen, the `on_press` callbacks are `None`.

use text::text;
use view::Lang;
use view::guide::BarButton;
use view::scene::ZoomLevel;
use yew::{Callback, Html, classes, html};

use super::header::{INTRODUCTION_PAGE, language_folder};

/// The name of the filled button, which offers the suggested next action.
pub const SUGGESTION_BUTTON: &str = "suggestion";

/// The name of the button that unfolds the other actions, which are hidden during the tour.
pub const OTHER_ACTIONS_BUTTON: &str = "action:others";

/// The name of the button that opens the menu of layers, where *More* is not in sight.
pub const LAYERS_BUTTON: &str = "layers";

/// The names of the zoom buttons: for one Region, key ranges, the whole cluster and messages.
pub const ZOOM_BUTTONS: [&str; 4] =
    ["distance:region", "distance:ranges", "distance:cluster", "distance:messages"];

/// The filled button, which offers the suggested next action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestedButton {
    pub label: String,
    /// Whether a click has no effect now. The button is not `disabled`, as it would lose the focus.
    pub is_waiting: bool,
}

/// Renders the suggested action and the other `buttons`. If `buttons` is `None`, a button that
/// unfolds them takes their place. With an `introduction_root`, the path to the site's root, a link
/// to the introduction stands between them. `on_press` receives the name of the clicked button.
pub fn action_bar(
    suggested: Option<&SuggestedButton>,
    introduction_root: Option<&str>,
    buttons: Option<&[BarButton]>,
    lang: Lang,
    on_press: Option<&Callback<String>>,
) -> Html {
    let click =
        |name: &'static str| on_press.map(|callback| callback.reform(move |_| name.to_owned()));
    html! {
        <div class="action-bar" role="group" aria-label={lang.text("actions")}>
            if let Some(SuggestedButton { label, is_waiting }) = suggested {
                <button type="button" class="suggested" id={SUGGESTION_BUTTON}
                    data-touch={SUGGESTION_BUTTON}
                    aria-label={format!("{} {label}", lang.text("bar-next"))}
                    aria-disabled={is_waiting.then_some("true")}
                    onclick={click(SUGGESTION_BUTTON)}>{ label }</button>
            }
            if let Some(root) = introduction_root {
                <a class="screen-link to-basics"
                    href={format!("{root}{}{INTRODUCTION_PAGE}", language_folder(lang))}>
                    { lang.text("tour-basics") }
                </a>
            }
            <div class="action-others">
                if buttons.is_none() {
                    <button type="button" class="unfold" id={OTHER_ACTIONS_BUTTON}
                        data-touch={OTHER_ACTIONS_BUTTON}
                        aria-expanded="false" onclick={click(OTHER_ACTIONS_BUTTON)}>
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

/// Renders the switch between one Region, key ranges, the whole cluster and a Region's messages.
pub fn zoom_switch(zoom: ZoomLevel, lang: Lang, on_press: Option<&Callback<String>>) -> Html {
    let [region_name, ranges_name, cluster_name, messages_name] = ZOOM_BUTTONS;
    let is_messages = zoom.messages_region().is_some();
    let is_cluster = zoom == ZoomLevel::Cluster;
    let button = |name: &'static str, [key, short_key]: [&'static str; 2], is_on: bool| {
        let onclick = on_press.map(|callback| callback.reform(move |_| name.to_owned()));
        html! {
            <button type="button" data-touch={name} aria-pressed={is_on.to_string()} {onclick}>
                <span class="full-name">{ lang.text(key) }</span>
                <span class="short-name">{ lang.text(short_key) }</span>
            </button>
        }
    };
    html! {
        <div class="view-switch" role="group" aria-label={lang.text("view-distance")}>
            { button(region_name, ["view-one-region", "view-region"], zoom.is_close_up()) }
            { button(ranges_name, ["view-key-ranges", "view-ranges"], zoom.is_key_ranges()) }
            { button(cluster_name, ["view-whole-cluster", "view-cluster"], is_cluster) }
            { button(messages_name, ["view-messages", "view-messages"], is_messages) }
        </div>
    }
}

/// Renders the button for the menu of layers, unless *More* is among the shown `buttons` of the
/// action bar and leads there.
pub fn layers_button(
    buttons: Option<&[BarButton]>,
    lang: Lang,
    on_press: Option<&Callback<String>>,
) -> Html {
    if buttons.is_some_and(|buttons| buttons.contains(&BarButton::More)) {
        return Html::default();
    }
    let onclick = on_press.map(|callback| callback.reform(|_| LAYERS_BUTTON.to_owned()));
    html! {
        <button type="button" class="menu-opener" id={LAYERS_BUTTON} data-touch={LAYERS_BUTTON}
            aria-haspopup="menu" {onclick}>{ lang.text("view-layers") }</button>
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

/// Renders the label of the menu of releases: their `names`, after a word that says what they are.
pub fn releases_label(names: &[impl AsRef<str>], lang: Lang) -> Html {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    html! {
        <>
            <span class="release-caption">
                { text!(lang, "release-pickers", count = names.len()) }
            </span>
            { " " }{ names.join(" · ") }
        </>
    }
}
