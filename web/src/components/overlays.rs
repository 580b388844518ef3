//! The menus, dialogs and popovers that open over the page. Start at [`overlays`], which shows the
//! answer to *Why?*, a sheet (modal dialog), the command palette or the menu of actions. `page`
//! places the others, such as Share and the settings.

pub(super) mod difference_search;
pub(super) mod glossary;
mod menu;
mod palette;
pub(super) mod settings;
pub(super) mod share;
mod sheet;

use yew::{Callback, Html, html};

use self::menu::MenuBox;
use self::palette::PaletteBox;
use self::sheet::sheet;
use super::cluster_names::target_names;
use super::panel::why::why_panel;
use page_model::Model;
use page_model::choices::screen::LayoutMode;
use page_model::choices::settings::RegionDisplay;
use page_model::messages::Msg;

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
                    names={model.runs.run().node_names(model.state().target_clusters())}
                    layers={model.shown.focus().scene.layers}
                    wants_both={model.choices.viewing.wants_both}
                    is_lab={model.choices.mode == LayoutMode::Lab} send={send.clone()} />
            }
            if let Some(palette) = &model.choices.overlays.palette {
                <PaletteBox {lang} palette={palette.clone()} {target} send={send.clone()} />
            }
            { sheet(model, send) }
        </>
    }
}
