//! Tells the viewing what the rest of the page shows, and has the guide follow its choices.

use sim::RegionId;
use view::EntityRef;
use view::scene::Distance;

use crate::model::classroom::lesson::Stage;
use crate::model::viewing::{Cues, Staged, ViewMsg};
use crate::model::{Model, Update};

impl Model {
    pub(crate) fn use_view(&mut self, msg: ViewMsg) -> Update {
        self.viewing.update(msg, &self.frame, self.selected, &self.pictures);
        self.refresh_guide();
        self.follow();
        Update::redraw()
    }

    /// Goes close to a Region, and selects it.
    pub(crate) fn open_region(&mut self, region: RegionId) {
        self.viewing.choice.distance = Some(Distance::Region(region));
        self.selected = Some(EntityRef::Region(region));
        self.refresh_guide();
        self.follow();
    }

    /// The step that the moment on the screen belongs to, unless the visitor has acted since.
    pub(crate) fn staged(&self) -> Option<Staged> {
        let step = match self.stage() {
            Some(Stage::Before(step) | Stage::Playing(step)) => {
                return Some(Staged { step, is_done: false });
            }
            Some(Stage::After(step)) => return Some(Staged { step, is_done: true }),
            Some(Stage::Loading | Stage::Task | Stage::End) => return None,
            None if self.is_on_tour() => self.beat(),
            // The `look` of a step would point at the answer to an exercise.
            None if self.is_tour() || self.shows_exercise() && self.frame.worlds.len() == 1 => {
                return None;
            }
            None => self.playback.step.or_else(|| self.guide.last.as_ref()?.step)?,
        };
        let end = self.runs.on_screen().run().last_moment(step);
        Some(Staged { step, is_done: end.is_some_and(|end| end <= self.frame.at) })
    }

    pub(crate) fn direct(&mut self) {
        let cues = Cues {
            staged: self.staged(),
            last_step: self.guide.history.last_step_at(self.frame.at),
            is_in_course: self.is_in_course(),
            is_looking_back: self.playback.cursor.is_some(),
            is_writing: self.guide.pace.write(0, self.frame.at).is_some(),
        };
        self.viewing.direct(self.runs.on_screen(), &self.frame, &cues);
    }

    pub(crate) fn shown_worlds(&self) -> Vec<usize> {
        self.viewing.shown_worlds(self.frame.worlds.len(), self.screen.scene_size())
    }

    pub(crate) fn has_switch(&self) -> bool {
        self.viewing.has_switch(self.frame.worlds.len(), self.screen.scene_size())
    }
}
