//! Handles the visitor's choices of what to look at. They move the focus at the next refresh.

use sim::RegionId;
use view::EntityRef;
use view::scene::ZoomLevel;

use super::refresh::Derived;
use crate::model::choices::viewing::ViewMsg;
use crate::model::{Model, Update};

impl Model {
    pub(crate) fn handle_view(&mut self, msg: ViewMsg) -> Update {
        let close_up = || self.focus.region_to_enlarge(&self.frame);
        self.viewing.update(msg, &self.focus.scene, close_up);
        self.invalidate(Derived::Texts);
        self.side_panel.skip_throttle();
        Update::redraw()
    }

    /// Selects an entity, and enlarges a Region of it if the picture shows something else.
    pub(crate) fn bring_into_focus(&mut self, entity: EntityRef) {
        self.selected = Some(entity);
        let mut views = self.frame.clusters.iter();
        if let Some(region) = views.find_map(|view| self.focus.scene.link_to(entity, view)) {
            self.viewing.overrides.zoom = Some(ZoomLevel::Region(region));
        }
    }

    /// Drops the visitor's zoom level, selection and question, so that a step or an event can
    /// show its own subject.
    pub(super) fn reset_focus_choices(&mut self) {
        self.viewing.reset_zoom();
        self.select(None);
    }

    /// Moves the focus to the action that was just carried out. This ends a visit and drops an
    /// earlier question. If a store is selected, the action's store takes its place.
    pub(super) fn follow_action(&mut self) {
        self.playback.visited = None;
        self.forget_question();
        self.guide.history.update(self.runs.on_screen());
        self.guide.last_action = self.guide.history.actions.last().cloned();
        if let Some(EntityRef::Store(_)) = self.selected
            && let Some(store) = self.store_of_last_action()
        {
            self.selected = Some(EntityRef::Store(store));
        }
        self.invalidate(Derived::Narration);
        self.invalidate(Derived::Inspector);
    }

    /// Shows a Region enlarged, and selects it.
    pub(crate) fn open_region(&mut self, region: RegionId) {
        self.viewing.overrides.zoom = Some(ZoomLevel::Region(region));
        self.select(Some(EntityRef::Region(region)));
        self.invalidate(Derived::Guide);
    }
}
