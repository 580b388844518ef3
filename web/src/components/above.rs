//! What lies over the page: the answer to *Why?*, a sheet, the palette or a menu, and the buttons
//! that open the last two.

use view::Lang;
use yew::{Callback, Html, html};

use super::instruments::has_panel;
use super::lab_history::LabHistory;
use super::menu::MenuBox;
use super::palette::PaletteBox;
use super::sends;
use super::sheet::sheet;
use super::why::why;
use super::world::target_name;
use crate::effects;
use crate::model::menu::MenuMsg;
use crate::model::palette::PaletteMsg;
use crate::model::{Mode, Model, Msg, ViewForm};

pub(crate) fn palette_button(lang: Lang, send: &Callback<Msg>) -> Html {
    let keys = if effects::has_command_key() { "⌘K" } else { "Ctrl K" };
    html! {
        <button type="button" class="palette-open" data-testid="palette-open"
            aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K"
            title={lang.text("palette-hint")}
            onclick={sends(send, PaletteMsg::Toggle.into())}>
            <span class="unseen">{ lang.text("palette") }</span>
            <svg width="13" height="13" viewBox="0 0 13 13" aria-hidden="true">
                <path fill="none" stroke="currentcolor" stroke-width="1.6"
                    d="M1.5 5.2a3.7 3.7 0 1 0 7.4 0a3.7 3.7 0 1 0-7.4 0M8 8l4 4" />
            </svg>
            <small aria-hidden="true">{ keys }</small>
        </button>
    }
}

/// Opens the menu of what is held.
pub(crate) fn held_button(held: &str, lang: Lang, send: &Callback<Msg>) -> Html {
    let label = format!("{}: {held}", lang.text("actions"));
    html! {
        <button type="button" class="held-open" id="held-open" data-testid="held-menu"
            aria-haspopup="menu"
            aria-label={label.clone()} title={label}
            onclick={send.reform(|event: yew::MouseEvent| {
                // The click must not reach what lies under the menu.
                event.stop_propagation();
                MenuMsg::OpenHeld.into()
            })}>
            <b aria-hidden="true">{ "⋯" }</b>{ " " }{ held.to_owned() }
        </button>
    }
}

/// Stands in for the clusters while they are on their way to the moment that was asked for. The
/// moments on that way would be taken for the result.
fn replaying(model: &Model) -> Html {
    let Some(percent) = model.runs.on_screen().replayed() else { return Html::default() };
    let label = model.lang.text("replaying-run");
    html! {
        if model.shows_run() && !model.is_concealed() {
            <div class="replaying" role="status" data-testid="replaying-run">
                <p>{ label }</p>
                <progress max="100" value={percent.to_string()} aria-label={label}></progress>
            </div>
        }
    }
}

pub(crate) fn above(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, target) = (model.lang, target_name(model));
    html! {
        <>
            { replaying(model) }
            if model.view_form() == ViewForm::Picture {
                <p class="key-hint" role="note">{ lang.text("key-hint-picture") }</p>
            }
            if model.shows_run() && !has_panel(model) { { why(model, send) } }
            if let Some(menu) = &model.overlays.menu {
                <MenuBox {lang} menu={menu.clone()} target={target.clone()} send={send.clone()} />
            }
            if let Some(palette) = &model.overlays.palette {
                <PaletteBox {lang} palette={palette.clone()} {target} send={send.clone()} />
            }
            { sheet(model, send) }
            if matches!(model.mode, Mode::Playground | Mode::Lab) {
                <LabHistory is_lab={model.mode == Mode::Lab} send={send.clone()} />
            }
        </>
    }
}
