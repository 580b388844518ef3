//! The settings popover: theme, contrast, motion, and single-character keyboard shortcuts.

use view::Lang;
use yew::{Callback, Html, Properties, classes, component, html};

use super::sends;
use super::term;
use crate::model::{Msg, Preference, Settings, Theme};

/// The popover's element ID, which buttons name in `popovertarget`.
pub(crate) const SHEET: &str = "settings";

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) settings: Settings,
    pub(crate) send: Callback<Msg>,
}

/// The settings popover. The browser opens and closes it, so the model has no state for that.
#[component]
pub(crate) fn SettingsSheet(Props { lang, settings, send }: &Props) -> Html {
    let themes = Theme::ALL.map(|theme| Choice {
        id: theme.name(),
        word: lang.text(theme_word(theme)),
        preference: Preference::Theme(theme),
        chosen: theme == settings.theme,
    });

    // A setting that either follows the system or is forced on.
    let system_or_forced = |is_forced: bool, id, key, preference: fn(bool) -> Preference| {
        let system = Choice {
            id: "auto",
            word: lang.text("as-system"),
            preference: preference(false),
            chosen: !is_forced,
        };
        let forced =
            Choice { id, word: lang.text(key), preference: preference(true), chosen: is_forced };
        [system, forced]
    };
    let contrast =
        system_or_forced(settings.more_contrast, "more", "contrast-more", Preference::Contrast);
    let motion = system_or_forced(settings.less_motion, "less", "motion-less", Preference::Motion);

    let shortcuts = [("on", true), ("off", false)].map(|(key, is_enabled)| Choice {
        id: key,
        word: lang.text(key),
        preference: Preference::Shortcuts(is_enabled),
        chosen: settings.shortcuts == is_enabled,
    });
    html! {
        <section id={SHEET} class="sheet" popover="auto" role="dialog"
            aria-label={lang.text("settings")} data-testid="settings">
            <h2>{ lang.text("settings") }</h2>
            { row("theme", lang.text("theme"), &themes, send) }
            { row("contrast", lang.text("contrast"), &contrast, send) }
            { row("motion", lang.text("motion"), &motion, send) }
            { row("shortcuts", lang.text("shortcuts-one-character"), &shortcuts, send) }
            <button type="button" popovertarget={term::SHEET} data-testid="open-glossary">
                { lang.text("glossary") }
            </button>
            <p>{ lang.text("checked-against") }</p>
        </section>
    }
}

/// One value of a setting, shown as a button.
struct Choice {
    id: &'static str,
    word: &'static str,
    preference: Preference,
    chosen: bool,
}

/// A setting's label, and a toggle button for each value. `name` begins the buttons' test IDs.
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
