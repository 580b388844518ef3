//! The action bar, the same on the static first screen and in the live one.

use view::Lang;
use view::guide::{Bar, Suggestion};
use yew::{Callback, Html, html};

/// The name of the first button, in `data-touch`.
pub const SUGGESTION: &str = "suggestion";

/// Draws the bar. `press` gets the `data-touch` of a button: `suggestion` or `action:KIND`.
pub fn action_bar(bar: &Bar, lang: Lang, press: Option<&Callback<String>>) -> Html {
    let click = |name: String| press.map(|press| press.reform(move |_| name.clone()));
    let suggestion = bar.suggestion.as_ref().map(|suggestion| {
        let label = match suggestion {
            Suggestion::Do(choice) => &choice.label,
            Suggestion::Watch => lang.text("bar-watch"),
            Suggestion::StartOver => lang.text("bar-start-over"),
        };
        // A button that is `disabled` would lose the focus between two suggestions.
        html! {
            <button type="button" class="suggested" id={SUGGESTION} data-touch={SUGGESTION}
                aria-label={format!("{} {label}", lang.text("bar-next"))}
                aria-disabled={(*suggestion == Suggestion::Watch).then_some("true")}
                onclick={click(SUGGESTION.to_owned())}>{ label }</button>
        }
    });
    html! {
        <div class="action-bar" role="group" aria-label={lang.text("actions")}>
            { suggestion }
            <div class="action-others">
                { for bar.buttons.iter().map(|button| {
                    let name = format!("action:{}", button.kind.name());
                    html! {
                        <button type="button" id={name.clone()} data-touch={name.clone()}
                            aria-haspopup={button.has_menu.then_some("menu")}
                            onclick={click(name.clone())}>{ button.label }</button>
                    }
                }) }
            </div>
        </div>
    }
}
