//! The settings: colours, its contrast, whether things move, whether keys of one
//! character do anything.

use view::Lang;
use yew::{Callback, Html, Properties, classes, component, html};

use super::sends;
use super::term;
use crate::model::{Msg, Preference, Settings, Theme};

/// The sheet's id, by which its button opens it.
pub(crate) const SHEET: &str = "settings";

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) settings: Settings,
    pub(crate) send: Callback<Msg>,
}

/// The sheet of settings. The browser opens and closes it, by the button that names it.
#[component]
pub(crate) fn SettingsSheet(Props { lang, settings, send }: &Props) -> Html {
    let themes = Theme::ALL.map(|theme| Choice {
        id: theme.name(),
        word: lang.text(theme_word(theme)),
        preference: Preference::Theme(theme),
        chosen: theme == settings.theme,
    });
    let two =
        |set: bool, ids: [&'static str; 2], word: &'static str, wish: fn(bool) -> Preference| {
            [
                Choice {
                    id: ids[0],
                    word: lang.text("as-system"),
                    preference: wish(false),
                    chosen: !set,
                },
                Choice { id: ids[1], word: lang.text(word), preference: wish(true), chosen: set },
            ]
        };
    let keys = [("on", "on", true), ("off", "off", false)];
    let keys = keys.map(|(id, word, on)| Choice {
        id,
        word: lang.text(word),
        preference: Preference::Shortcuts(on),
        chosen: settings.shortcuts == on,
    });
    let contrast =
        two(settings.more_contrast, ["auto", "more"], "contrast-more", Preference::Contrast);
    let motion = two(settings.less_motion, ["auto", "less"], "motion-less", Preference::Motion);
    html! {
        <section id={SHEET} class="sheet" popover="auto" role="dialog"
            aria-label={lang.text("settings")} data-testid="settings">
            <h2>{ lang.text("settings") }</h2>
            { row("theme", lang.text("theme"), &themes, send) }
            { row("contrast", lang.text("contrast"), &contrast, send) }
            { row("motion", lang.text("motion"), &motion, send) }
            { row("shortcuts", lang.text("shortcuts-one-character"), &keys, send) }
            <button type="button" popovertarget={term::SHEET} data-testid="open-glossary">
                { lang.text("glossary") }
            </button>
            <p>{ lang.text("checked-against") }</p>
        </section>
    }
}

struct Choice {
    id: &'static str,
    word: &'static str,
    preference: Preference,
    chosen: bool,
}

fn row(name: &'static str, label: &'static str, choices: &[Choice], send: &Callback<Msg>) -> Html {
    html! {
        <div class="setting">
            <span>{ label }</span>
            <div class="segments" role="group" aria-label={label}>
                { for choices.iter().map(|choice| {
                    let preference = choice.preference;
                    html! {
                        <button type="button" data-testid={format!("{name}-{}", choice.id)}
                            aria-pressed={choice.chosen.to_string()}
                            class={classes!(choice.chosen.then_some("on"))}
                            onclick={sends(send, Msg::Prefer(preference))}>
                            { choice.word }
                        </button>
                    }
                }) }
            </div>
        </div>
    }
}

fn theme_word(theme: Theme) -> &'static str {
    match theme {
        Theme::Auto => "theme-system",
        Theme::Light => "theme-light",
        Theme::Dark => "theme-dark",
    }
}
