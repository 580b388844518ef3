//! The menus, dialogs and popovers that open over the page. Start at [`overlays`], which shows the
//! answer to *Why?*, a sheet (modal dialog), the command palette or the menu of actions. `page`
//! places the others, such as Share and the settings.

pub(super) mod build;
pub(super) mod difference_search;
pub(super) mod glossary;
mod menu;
mod palette;
pub(super) mod settings;
pub(super) mod share;
mod sheet;

use view::Lang;
use yew::{Callback, Html, html};

use self::menu::MenuBox;
use self::palette::PaletteBox;
use self::sheet::sheet;
use super::panel::why::why_panel;
use super::picture::target_names;
use super::send_on_event;
use crate::effects;
use crate::model::Model;
use crate::model::choices::palette::PaletteMsg;
use crate::model::choices::screen::LayoutMode;
use crate::model::choices::settings::RegionDisplay;
use crate::model::messages::Msg;

/// The button that opens the command palette. It shows the platform's keyboard shortcut.
pub(crate) fn palette_button(lang: Lang, send: &Callback<Msg>) -> Html {
    let keys = if effects::has_command_key() { "⌘K" } else { "Ctrl K" };
    html! {
        <button type="button" class="palette-open" data-testid="palette-open"
            aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K"
            title={lang.text("palette-hint")}
            onclick={send_on_event(send, PaletteMsg::Toggle.into())}>
            <span class="unseen">{ lang.text("palette") }</span>
            <svg width="13" height="13" viewBox="0 0 13 13" aria-hidden="true">
                <path fill="none" stroke="currentcolor" stroke-width="1.6"
                    d="M1.5 5.2a3.7 3.7 0 1 0 7.4 0a3.7 3.7 0 1 0-7.4 0M8 8l4 4" />
            </svg>
            <small aria-hidden="true">{ keys }</small>
        </button>
    }
}

/// A progress bar that covers the clusters while a run is replayed to the requested moment.
/// Otherwise the moments in between would be mistaken for the result.
fn replay_progress(model: &Model) -> Html {
    let Some(percent) = model.runs.on_screen().replay_percent() else { return Html::default() };
    let label = model.choices.lang.text("replaying-run");
    html! {
        if model.state().activity().shows_run() && !model.state().activity().hides_cluster() {
            <div class="replaying" role="status" data-testid="replaying-run">
                <p>{ label }</p>
                <progress max="100" value={percent.to_string()} aria-label={label}></progress>
            </div>
        }
    }
}

/// The picture's keys. The style sheet shows them while the keyboard's focus is in the picture.
pub(super) fn key_hint(model: &Model) -> Html {
    html! {
        if model.state().region_display() == RegionDisplay::Picture {
            <p class="key-hint" role="note">{ model.choices.lang.text("key-hint-picture") }</p>
        }
    }
}

/// All overlays that are currently open.
pub(crate) fn overlays(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let target = target_names(model);
    html! {
        <>
            { replay_progress(model) }
            if model.state().activity().shows_run() && model.choices.mode != LayoutMode::Lab {
                { why_panel(model, send) }
            }
            if let Some(menu) = &model.choices.overlays.menu {
                <MenuBox {lang} menu={menu.clone()} target={target.clone()}
                    tiup_name={model.runs.on_screen().run().scenario().cluster_name.clone()}
                    is_lab={model.choices.mode == LayoutMode::Lab} send={send.clone()} />
            }
            if let Some(palette) = &model.choices.overlays.palette {
                <PaletteBox {lang} palette={palette.clone()} {target} send={send.clone()} />
            }
            { sheet(model, send) }
        </>
    }
}
