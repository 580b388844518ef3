//! Passes messages to the context menu and the command palette, and carries out their requests.

use sim::StoreId;
use view::EntityRef;

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::menu::{MenuAnchor, MenuRequest};
use crate::choices::overlays::{OverlayContext, OverlayMsg};
use crate::choices::palette::{PaletteContext, PaletteMsg, PaletteRequest};
use crate::choices::screen::LayoutMode;
use crate::choices::sheet::SheetKind;
use crate::choices::viewing::ViewMsg;
use crate::messages::{Effect, Update};

impl Model {
    pub(super) fn handle_overlay(&mut self, msg: OverlayMsg) -> Update {
        match msg {
            OverlayMsg::Menu(msg) => {
                let context = self.overlay_context();
                let request = self.choices.overlays.update_menu(msg, &context);
                self.handle_menu_request(request)
            }
            OverlayMsg::Palette(msg) => self.handle_palette(msg),
        }
    }

    /// The part of the page's state that menus and the palette need to build their items.
    pub(crate) fn overlay_context(&self) -> OverlayContext {
        OverlayContext {
            frame: self.runs.frame.clone(),
            target: self.state().target_clusters(),
            names: self.runs.shown_node_names(self.state().target_clusters()),
            selected: self.choices.selected(),
            open_region: self.shown.focus().scene.region(),
            ranges_table: self.shown.focus().ranges_table(),
            allowed: self.choices.allowed_actions,
            is_lab: self.choices.mode == LayoutMode::Lab,
            lang: self.choices.lang,
        }
    }

    /// Selects an entity, and opens its menu.
    pub(super) fn open_menu(&mut self, entity: EntityRef, place: MenuAnchor) -> Update {
        let context = self.overlay_context();
        let request = self.choices.overlays.open_menu(Some(entity), place, &context);
        self.handle_menu_request(request)
    }

    pub(super) fn open_group_menu(&mut self, stores: &[StoreId], place: MenuAnchor) -> Update {
        let context = self.overlay_context();
        self.choices.overlays.open_group_menu(stores, place, &context);
        Update::redraw()
    }

    /// Opens "Check your cluster" in another tab, so that the run stays.
    pub(super) fn check_own_cluster(&self) -> Update {
        let open_tab = self.state().own_cluster_page().map(crate::messages::Effect::OpenTab);
        Update { redraw: true, effects: open_tab.into_iter().collect() }
    }

    /// Does what the context menu has asked for after a message.
    fn handle_menu_request(&mut self, request: MenuRequest) -> Update {
        match request {
            MenuRequest::Ignore => return Update::nothing(),
            MenuRequest::Redraw => {}
            MenuRequest::Select(entity) => self.select(Some(entity)),
            MenuRequest::ShowLayers(place) => self.open_layer_menu(place),
            MenuRequest::ToggleLayer(layer) => {
                return self.handle_view(ViewMsg::ToggleLayer(layer));
            }
            MenuRequest::ToggleBothClusters => return self.handle_view(ViewMsg::ToggleBoth),
            MenuRequest::Close => self.close_menu(),
            MenuRequest::Prepare(action) => {
                let place = self.choices.overlays.menu.as_ref().map(|menu| menu.place.clone());
                self.close_menu();
                if let Some(place) = place
                    && let Some(refusal) = self.refuse_click_outside_target(&place)
                {
                    return refusal;
                }
                let context = self.overlay_context();
                if let Some(submission) = self.choices.overlays.prepare_request(action, &context) {
                    return self.submit(submission);
                }
            }
            MenuRequest::Explain(question) => {
                self.close_menu();
                return self.open_why(question);
            }
            MenuRequest::OpenRegion(region) => {
                self.close_menu();
                self.open_region(region);
            }
            MenuRequest::CheckOwnCluster => {
                self.close_menu();
                return self.check_own_cluster();
            }
            MenuRequest::PageOnCluster => {
                self.close_menu();
                return self.page_on_cluster();
            }
            MenuRequest::ShowBranches => {
                self.close_menu();
                return self.show_sheet(Some(SheetKind::History));
            }
            MenuRequest::Tour(msg) => {
                self.close_menu();
                return self.handle_tour(msg);
            }
            MenuRequest::StartOver => {
                self.close_menu();
                return self.restart();
            }
            MenuRequest::Submit(submission) => {
                let place = self.choices.overlays.menu.as_ref().map(|menu| menu.place.clone());
                self.close_menu();
                let refusal = place.and_then(|place| self.refuse_click_outside_target(&place));
                return refusal.unwrap_or_else(|| self.submit(submission));
            }
        }
        Update::redraw()
    }

    /// Closes the menu. A selection outlasts it only in the lab, whose inspectors show it.
    fn close_menu(&mut self) {
        self.choices.overlays.menu = None;
        if self.choices.mode != LayoutMode::Lab {
            self.choices.select(None);
        }
    }

    /// Passes a message to the palette, and carries out what the visitor has chosen in it.
    fn handle_palette(&mut self, msg: PaletteMsg) -> Update {
        let context = PaletteContext {
            page: self.overlay_context(),
            focused_region: self.shown.focus().inspected.region,
            incidents: &self.choices.incidents,
            settings: &self.choices.settings,
        };
        let mut update = match self.choices.overlays.update_palette(msg, &context) {
            PaletteRequest::Ignore => return Update::nothing(),
            PaletteRequest::Redraw => return Update::redraw(),
            PaletteRequest::SubmitForm(line) => return self.submit(InputSubmission::Text(line)),
            PaletteRequest::ChoseAction(Some(submission)) => self.submit(submission),
            PaletteRequest::ChoseAction(None) => Update::redraw(),
            PaletteRequest::ChoseMsg(msg) => {
                Update { redraw: true, effects: vec![Effect::Send(msg)] }
            }
        };
        // Choosing an entry has changed the palette's list of recently used ones.
        update.effects.insert(0, self.choices.overlays.persist_recent());
        update
    }
}
