//! Handles the visitor's choices of what to look at, from which the focus is derived.

use sim::RegionId;
use view::EntityRef;
use view::scene::ZoomLevel;

use crate::model::Model;
use crate::model::choices::viewing::ViewMsg;
use crate::model::messages::Update;

impl Model {
    pub(crate) fn handle_view(&mut self, msg: ViewMsg) -> Update {
        let close_up = || self.shown.focus().region_to_enlarge(&self.runs.frame);
        self.choices.viewing.update(msg, &self.shown.focus().scene, close_up);
        Update::redraw()
    }

    /// Selects an entity, and enlarges a Region of it if the picture shows something else.
    pub(crate) fn bring_into_focus(&mut self, entity: EntityRef) {
        self.choices.move_selection(entity);
        let mut views = self.runs.frame.clusters.iter();
        if let Some(region) = views.find_map(|view| self.shown.focus().scene.link_to(entity, view))
        {
            self.choices.viewing.overrides.zoom = Some(ZoomLevel::Region(region));
        }
    }

    /// Drops the visitor's zoom level, selection and question, so that a step or an event can
    /// show its own subject.
    pub(super) fn reset_focus_choices(&mut self) {
        self.choices.viewing.reset_zoom();
        self.select(None);
    }

    /// Moves the focus to the action that was just carried out. This ends a visit and drops an
    /// earlier question. If a store is selected, the action's store takes its place.
    pub(super) fn follow_action(&mut self) {
        self.runs.playback.visited = None;
        self.forget_question();
        if let Some(EntityRef::Store(_)) = self.choices.selected()
            && let Some(store) = self.runs.store_of_last_action(self.shown.focus().clusters.clone())
        {
            self.choices.move_selection(EntityRef::Store(store));
        }
    }

    /// Shows a Region enlarged, and selects it.
    pub(crate) fn open_region(&mut self, region: RegionId) {
        self.choices.viewing.overrides.zoom = Some(ZoomLevel::Region(region));
        self.select(Some(EntityRef::Region(region)));
    }
}
