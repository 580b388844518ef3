//! The settings popover: theme, contrast, motion, and single-character keyboard shortcuts.

use view::Lang;
use yew::{Callback, Html, classes, html};

use super::glossary;
use crate::components::send_on_event;
use page_model::choices::settings::{Preference, Settings, Theme};
use page_model::messages::Msg;

/// The popover's element ID, which buttons name in `popovertarget`.
pub(crate) const POPOVER_ID: &str = "settings";

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) settings: Settings,
    pub(crate) send: Callback<Msg>,
}

/// The settings popover. The browser opens and closes it, so the model has no state for that.
pub(crate) fn settings_sheet(Props { lang, settings, send }: &Props) -> Html {
    let themes = Theme::ALL.map(|theme| SettingOption {
        id: theme.name(),
        label: lang.text(theme_key(theme)),
        preference: Preference::Theme(theme),
        is_chosen: theme == settings.theme,
    });

    let contrast = system_or_forced(
        settings.more_contrast,
        "more",
        lang.text("contrast-more"),
        Preference::MoreContrast,
        *lang,
    );
    let motion = system_or_forced(
        settings.less_motion,
        "less",
        lang.text("motion-less"),
        Preference::LessMotion,
        *lang,
    );

    let shortcuts = [("on", true), ("off", false)].map(|(key, is_enabled)| SettingOption {
        id: key,
        label: lang.text(key),
        preference: Preference::Shortcuts(is_enabled),
        is_chosen: settings.shortcuts == is_enabled,
    });
    html! {
        <section id={POPOVER_ID} class="sheet" popover="auto" role="dialog"
            aria-label={lang.text("settings")} data-testid="settings">
            <h2>{ lang.text("settings") }</h2>
            { setting_row("theme", lang.text("theme"), &themes, send) }
            { setting_row("contrast", lang.text("contrast"), &contrast, send) }
            { setting_row("motion", lang.text("motion"), &motion, send) }
            { setting_row("shortcuts", lang.text("shortcuts-one-character"), &shortcuts, send) }
            <button type="button" popovertarget={glossary::POPOVER_ID} data-testid="open-glossary">
                { lang.text("glossary") }
            </button>
            <p>{ lang.text("checked-against") }</p>
        </section>
    }
}

/// The two options of a setting that either follows the operating system or is forced on.
/// `preference` makes the setting's preference from whether it is forced.
fn system_or_forced(
    is_forced: bool,
    forced_id: &'static str,
    forced_label: &'static str,
    preference: fn(bool) -> Preference,
    lang: Lang,
) -> [SettingOption; 2] {
    let system = SettingOption {
        id: "auto",
        label: lang.text("as-system"),
        preference: preference(false),
        is_chosen: !is_forced,
    };
    let forced = SettingOption {
        id: forced_id,
        label: forced_label,
        preference: preference(true),
        is_chosen: is_forced,
    };
    [system, forced]
}

/// One value of a setting, shown as a button.
struct SettingOption {
    id: &'static str,
    label: &'static str,
    preference: Preference,
    is_chosen: bool,
}

/// A setting's label, and a toggle button for each value. `name` begins the buttons' test IDs.
fn setting_row(
    name: &'static str,
    label: &'static str,
    choices: &[SettingOption],
    send: &Callback<Msg>,
) -> Html {
    html! {
        <div class="setting">
            <span>{ label }</span>
            <div class="segments" role="group" aria-label={label}>
                { for choices.iter().map(|choice| {
                    let preference = choice.preference;
                    html! {
                        <button type="button" data-testid={format!("{name}-{}", choice.id)}
                            aria-pressed={choice.is_chosen.to_string()}
                            class={classes!(choice.is_chosen.then_some("on"))}
                            onclick={send_on_event(send, Msg::SetPreference(preference))}>
                            { choice.label }
                        </button>
                    }
                }) }
            </div>
        </div>
    }
}

fn theme_key(theme: Theme) -> &'static str {
    match theme {
        Theme::Auto => "theme-system",
        Theme::Light => "theme-light",
        Theme::Dark => "theme-dark",
    }
}
