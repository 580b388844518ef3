//! Handles the visitor's choices of what to look at. They move the focus at the next refresh.

use sim::RegionId;
use view::EntityRef;
use view::scene::ZoomLevel;

use crate::model::refresh::Derived;
use crate::model::viewing::ViewMsg;
use crate::model::{Model, Update};

impl Model {
    pub(crate) fn handle_view(&mut self, msg: ViewMsg) -> Update {
        let close_up = || self.focus.region_to_enlarge(&self.frame);
        self.viewing.update(msg, &self.focus.scene, close_up, &self.pictures);
        self.invalidate(Derived::Guide);
        self.invalidate(Derived::InspectorTab);
        Update::redraw()
    }

    /// Shows a Region enlarged, and selects it.
    pub(crate) fn open_region(&mut self, region: RegionId) {
        self.viewing.overrides.zoom = Some(ZoomLevel::Region(region));
        self.select(Some(EntityRef::Region(region)));
        self.invalidate(Derived::Guide);
    }
}
