//! Connects the choice of the scene (`SceneChooser`) with the rest of the page. The *scene* is the
//! zoom level, the layers and the subject of the picture.

use sim::RegionId;
use view::EntityRef;
use view::scene::ZoomLevel;

use crate::model::classroom::lesson::LessonStage;
use crate::model::refresh::Derived;
use crate::model::viewing::{SceneCues, SceneStep, ViewMsg};
use crate::model::{Model, Update};

impl Model {
    pub(crate) fn handle_view(&mut self, msg: ViewMsg) -> Update {
        self.viewing.update(msg, &self.frame, self.selected, &self.pictures);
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

    /// The scenario's step that determines the scene and the texts at the shown moment. `None` in
    /// free play and in an exercise.
    pub(crate) fn scene_step(&self) -> Option<SceneStep> {
        // A lesson knows its step and whether it is done. The `None` arms are outside of lessons.
        let step = match self.lesson_stage() {
            Some(LessonStage::Before(step) | LessonStage::Playing(step)) => {
                return Some(SceneStep { step, is_done: false });
            }
            Some(LessonStage::After(step)) => return Some(SceneStep { step, is_done: true }),
            Some(LessonStage::Loading | LessonStage::Task | LessonStage::End) => return None,
            None if self.is_on_tour() => self.tour_step(),
            // The visitor has left the tour for free play.
            None if self.is_tour_scenario() => return None,
            // A step's scene would point at the answer to an exercise.
            None if self.shows_exercise() && self.frame.clusters.len() == 1 => return None,
            // The step that the visitor has gone back to, or else that of the last action.
            None => self.playback.step.or_else(|| self.guide.last_action.as_ref()?.step)?,
        };
        let end = self.runs.on_screen().run().last_moment_of_step(step);
        Some(SceneStep { step, is_done: end.is_some_and(|end| end <= self.frame.at) })
    }

    /// Chooses the scene for the shown moment, and which clusters it shows.
    pub(crate) fn choose_scene(&mut self) {
        let cues = SceneCues {
            staged: self.scene_step(),
            last_step: self.guide.history.last_step_at(self.frame.at),
            is_in_course: self.activity().is_course(),
            is_looking_back: self.playback.cursor.is_some(),
            is_writing: self.guide.pace.is_showing_write(self.frame.at),
        };
        self.viewing.choose_scene(self.runs.on_screen(), &self.frame, &cues);
    }

    /// The indices of the clusters that have a panel in the picture.
    pub(crate) fn shown_clusters(&self) -> Vec<usize> {
        self.viewing.shown_clusters(self.frame.clusters.len(), self.screen.scene_size())
    }

    /// Whether the clusters do not fit side by side, so that the visitor switches between them.
    pub(crate) fn has_cluster_switch(&self) -> bool {
        self.viewing.has_cluster_switch(self.frame.clusters.len(), self.screen.scene_size())
    }
}
