//! Passes messages to the context menu and the command palette, and carries out their requests.

use sim::StoreId;
use view::EntityRef;
use view::control::actions::entity_name;
use view::guide::Suggestion;

use super::inputs::InputSubmission;
use crate::model::choices::menu::{MenuAnchor, MenuItem, MenuRequest};
use crate::model::choices::overlays::{OverlayContext, OverlayMsg};
use crate::model::choices::palette::{PaletteContext, PaletteMsg, PaletteRequest};
use crate::model::choices::screen::LayoutMode;
use crate::model::{Effect, Model, Update};

impl Model {
    pub(super) fn handle_overlay(&mut self, msg: OverlayMsg) -> Update {
        match msg {
            OverlayMsg::Menu(msg) => {
                let context = self.overlay_context();
                let request = self.overlays.update_menu(msg, &context);
                self.handle_menu_request(request)
            }
            OverlayMsg::Palette(msg) => self.handle_palette(msg),
        }
    }

    /// The part of the page's state that menus and the palette need to build their items.
    pub(crate) fn overlay_context(&self) -> OverlayContext {
        OverlayContext {
            frame: self.frame.clone(),
            target: self.target_clusters(),
            selected: self.selected,
            open_region: self.focus.scene.region(),
            allowed: self.allowed_actions,
            is_lab: self.mode == LayoutMode::Lab,
            lang: self.lang,
        }
    }

    /// Selects an entity, and opens its menu.
    pub(super) fn open_menu(&mut self, entity: EntityRef, place: MenuAnchor) -> Update {
        let context = self.overlay_context();
        let request = self.overlays.open_menu(Some(entity), place, &context);
        self.handle_menu_request(request)
    }

    pub(super) fn open_group_menu(&mut self, stores: &[StoreId], place: MenuAnchor) -> Update {
        let context = self.overlay_context();
        self.overlays.open_group_menu(stores, place, &context);
        Update::redraw()
    }

    /// Adds "Start over" to the open menu, unless the filled button offers it. The playground has
    /// it only once the visitor has done something.
    pub(super) fn offer_start_over(&mut self) {
        let can_restart = self.mode == LayoutMode::Lab
            || (self.mode == LayoutMode::Playground && self.can_undo());
        if !can_restart || self.guide.bar.suggestion == Some(Suggestion::StartOver) {
            return;
        }
        if let Some(menu) = &mut self.overlays.menu {
            let item = MenuItem::StartOver(self.lang.text("start-again"));
            menu.items = menu.items.iter().cloned().chain([item]).collect();
        }
    }

    /// Does what the context menu has asked for after a message.
    fn handle_menu_request(&mut self, request: MenuRequest) -> Update {
        match request {
            MenuRequest::Ignore => return Update::nothing(),
            MenuRequest::Redraw => {}
            MenuRequest::Select(entity) => self.select(Some(entity)),
            MenuRequest::Close => self.close_menu(),
            MenuRequest::Prepare(action) => {
                let place = self.overlays.menu.as_ref().map(|menu| menu.place.clone());
                self.close_menu();
                if let Some(place) = place
                    && let Some(refusal) = self.refuse_click_outside_target(&place)
                {
                    return refusal;
                }
                let context = self.overlay_context();
                if let Some(submission) = self.overlays.prepare_request(action, &context) {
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
            MenuRequest::StartOver => {
                self.close_menu();
                return self.restart();
            }
            MenuRequest::Submit(submission) => {
                let place = self.overlays.menu.as_ref().map(|menu| menu.place.clone());
                self.close_menu();
                let refusal = place.and_then(|place| self.refuse_click_outside_target(&place));
                return refusal.unwrap_or_else(|| self.submit(submission));
            }
        }
        Update::redraw()
    }

    /// Closes the menu. A selection outlasts it only in the lab, whose inspectors show it.
    fn close_menu(&mut self) {
        self.overlays.menu = None;
        if self.mode != LayoutMode::Lab {
            self.selected = None;
        }
    }

    /// Passes a message to the palette, and carries out what the visitor has chosen in it.
    fn handle_palette(&mut self, msg: PaletteMsg) -> Update {
        let context = PaletteContext {
            page: self.overlay_context(),
            focused_region: self.focus.inspected.region,
            incidents: &self.incidents,
            settings: &self.settings,
        };
        let mut update = match self.overlays.update_palette(msg, &context) {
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
        update.effects.insert(0, self.overlays.persist_recent());
        update
    }

    /// The name of the selected entity, or of the cluster if nothing is selected.
    pub(crate) fn selection_name(&self) -> String {
        entity_name(self.cluster_view(0), self.selected, self.lang)
    }
}
