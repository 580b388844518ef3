//! Connects the choice of the scene (`SceneChooser`) with the rest of the page. The *scene* is the
//! zoom level, the layers and the subject of the picture.

use sim::RegionId;
use view::EntityRef;
use view::scene::Distance;

use crate::model::classroom::lesson::Stage;
use crate::model::refresh::Derived;
use crate::model::viewing::{Cues, Staged, ViewMsg};
use crate::model::{Model, Update};

impl Model {
    pub(crate) fn use_view(&mut self, msg: ViewMsg) -> Update {
        self.viewing.update(msg, &self.frame, self.selected, &self.pictures);
        self.invalidate(Derived::Guide);
        self.invalidate(Derived::InspectorTab);
        Update::redraw()
    }

    /// Shows a Region enlarged, and selects it.
    pub(crate) fn open_region(&mut self, region: RegionId) {
        self.viewing.choice.distance = Some(Distance::Region(region));
        self.select(Some(EntityRef::Region(region)));
        self.invalidate(Derived::Guide);
    }

    /// The scenario's step that determines the scene and the texts at the shown moment. `None` in
    /// free play and in an exercise.
    pub(crate) fn staged(&self) -> Option<Staged> {
        let step = match self.stage() {
            Some(Stage::Before(step) | Stage::Playing(step)) => {
                return Some(Staged { step, is_done: false });
            }
            Some(Stage::After(step)) => return Some(Staged { step, is_done: true }),
            Some(Stage::Loading | Stage::Task | Stage::End) => return None,
            None if self.is_on_tour() => self.beat(),
            None if self.is_tour() => return None,
            // A step's scene would point at the answer to an exercise.
            None if self.shows_exercise() && self.frame.worlds.len() == 1 => return None,
            None => self.playback.step.or_else(|| self.guide.last.as_ref()?.step)?,
        };
        let end = self.runs.on_screen().run().last_moment(step);
        Some(Staged { step, is_done: end.is_some_and(|end| end <= self.frame.at) })
    }

    /// Chooses the scene for the shown moment, and which clusters it shows.
    pub(crate) fn direct(&mut self) {
        let cues = Cues {
            staged: self.staged(),
            last_step: self.guide.history.last_step_at(self.frame.at),
            is_in_course: self.activity().is_course(),
            is_looking_back: self.playback.cursor.is_some(),
            is_writing: self.guide.pace.write(0, self.frame.at).is_some(),
        };
        self.viewing.direct(self.runs.on_screen(), &self.frame, &cues);
    }

    /// The indices of the clusters that have a panel in the picture.
    pub(crate) fn shown_worlds(&self) -> Vec<usize> {
        self.viewing.shown_worlds(self.frame.worlds.len(), self.screen.scene_size())
    }

    /// Whether the clusters do not fit side by side, so that the visitor switches between them.
    pub(crate) fn has_switch(&self) -> bool {
        self.viewing.has_switch(self.frame.worlds.len(), self.screen.scene_size())
    }
}
