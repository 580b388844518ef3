//! Handles the visitor's choices of what to look at, from which the focus is derived.

use sim::RegionId;
use view::EntityRef;
use view::picture::Picture;
use view::scene::ZoomLevel;

use crate::Model;
use crate::choices::screen::LayoutMode;
use crate::choices::viewing::{ViewMsg, WhyTopic};
use crate::messages::Update;

impl Model {
    /// Shows the cluster that the embedding page has chosen, and what its parameter `open` names:
    /// the ID of a Region, or `ranges`.
    pub fn apply_embedding_choices(&mut self, cluster: usize, open: &str) {
        let region = open.parse().ok().map(RegionId);
        self.choices.viewing.single_cluster = cluster;
        self.choices.screen.host_open_region = region;
        // The parameter is the more recent wish of the page's author than the view in the link.
        if !open.is_empty() {
            self.choices.linked_view = None;
        }
        if let Some(region) = region {
            self.open_region(region);
            self.refresh();
        } else if open == "ranges" {
            self.choices.viewing.overrides.zoom = Some(ZoomLevel::KEY_RANGES);
            self.refresh();
        }
    }

    pub(crate) fn handle_view(&mut self, msg: ViewMsg) -> Update {
        let frame = &self.runs.frame;
        let on_map = self.shown.picture().picture().and_then(Picture::region_on_map);
        let close_up = || {
            let region = on_map.or_else(|| self.shown.focus().region_to_enlarge(frame))?;
            frame.clusters.iter().find_map(|view| view.matrix.row(region)).map(|row| &**row)
        };
        self.choices.viewing.update(msg, &self.shown.focus().scene, close_up);
        Update::redraw()
    }

    /// Selects an entity, or deselects it if it is selected already. `None` deselects, and also
    /// closes the console's last answer and the *Why?* panel.
    pub(super) fn toggle_selection(&mut self, entity: Option<EntityRef>) -> Update {
        let mut effects = Vec::new();
        if entity.is_none() {
            self.choices.console.last_answer_start = None;
            effects.extend(self.choices.panel.close_why());
        }
        self.select(if self.choices.selected() == entity { None } else { entity });
        Update { redraw: true, effects }
    }

    /// Sets the selection. In the lab, the picture and *Why?* also turn to the entity.
    pub fn select(&mut self, entity: Option<EntityRef>) {
        self.choices.select(entity);
        // Outside the lab, a selection only marks what the open menu belongs to.
        if self.choices.mode == LayoutMode::Lab
            && let Some(entity) = entity
        {
            self.bring_into_focus(entity);
            self.choices.viewing.why_topic = WhyTopic::Selection;
        } else {
            self.choices.viewing.why_topic = WhyTopic::Headline;
        }
    }

    /// Selects an entity, and enlarges a Region of it if the picture shows something else.
    pub(crate) fn bring_into_focus(&mut self, entity: EntityRef) {
        self.choices.move_selection(entity);
        let mut views = self.runs.frame.clusters.iter();
        if let Some(region) = views.find_map(|view| self.shown.focus().scene.link_to(entity, view))
        {
            self.choices.viewing.enlarge(region, &self.shown.focus().scene);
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
        self.choices.viewing.enlarge(region, &self.shown.focus().scene);
        self.select(Some(EntityRef::Region(region)));
    }
}
