//! The place of the shown moment among the steps of the scenario, and within the tour.

use std::rc::Rc;

use scenario::{RunInput, library};
use sim::Millis;
use view::state::timeline::Frame;

use super::Runs;
use super::landmark::Landmark;

impl Runs {
    /// Whether the scenario has steps that are played in order, and not only optional ones.
    pub fn has_steps(&self) -> bool {
        self.run().scenario().has_story()
    }

    /// The index of the step that the shown moment belongs to. If the cursor was sent to a step,
    /// that step counts, because steps that take no time share their moment with others.
    pub(crate) fn shown_step(&self) -> Option<usize> {
        if let Some(Landmark::Step(step)) = self.playback.visited {
            return Some(step);
        }
        self.on_screen().run().step_at(self.shown_at())
    }

    /// The step whose text is shown: the current one, or else the first. If all steps are optional,
    /// a step's text is shown only until the visitor does something else.
    pub fn explained_step(&self) -> Option<usize> {
        if self.has_steps() {
            return self.shown_step().or(Some(0));
        }
        let mut issued = self.on_screen().run().issued().iter();
        issued.rfind(|issued| issued.at <= self.shown_at())?.origin.step()
    }

    /// While an earlier moment is shown, returns the first step that was played already and ends
    /// after that moment. Optional steps do not count.
    pub fn next_played_step(&self) -> Option<usize> {
        let cursor = self.playback.cursor?;
        let run = self.run();
        let shown_step = self.shown_step();
        let ends_later = |index: &usize| {
            let Some(end) = run.last_moment_of_step(*index) else { return false };
            let is_later_step = Some(*index) > shown_step;
            let is_shown_step = Some(*index) == shown_step;
            is_later_step || (is_shown_step && cursor < end)
        };
        let steps = run.scenario().steps.iter().enumerate();
        steps.filter(|(_, step)| !step.optional).map(|(index, _)| index).find(ends_later)
    }

    /// If the visitor has acted since the last step: that step's index, and the clusters just
    /// before the first of those actions.
    pub fn step_before_actions(&self) -> Option<(usize, &Frame)> {
        let (step, first_action) =
            self.on_screen().actions().first_action_after_step(self.shown_at())?;
        let just_before = Millis(first_action.at.0.saturating_sub(1));
        let frame = self.on_screen().timeline().frame_at(just_before)?;
        Some((step, frame))
    }

    /// The index of the part that is on the screen, if the scenario belongs to the tour.
    pub fn tour_part(&self) -> Option<usize> {
        let scenario = self.on_screen().run().scenario();
        // Every part of the tour has a warm-up, so any other scenario needs no search.
        scenario.warm_up_end()?;
        library::tour_ids().position(|id| id == scenario.id)
    }

    /// Whether the scenario belongs to the tour, even if the visitor has gone over to free play.
    pub fn is_tour_scenario(&self) -> bool {
        self.tour_part().is_some()
    }

    /// Whether the scenario is a story from a link, even if its reader has taken over.
    pub fn is_told_story(&self) -> bool {
        self.told_story.as_ref().is_some_and(|story| Rc::ptr_eq(story, &self.current.scenario))
    }

    /// The indices of the steps that were started by the shown moment, in that order. Unlike the
    /// run's actions, they include a step that has no commands.
    pub(crate) fn started_steps(&self) -> impl Iterator<Item = usize> {
        let inputs = self.on_screen().run().record().inputs.iter();
        let so_far = inputs.filter(|input| self.playback.cursor.is_none_or(|at| input.at <= at));
        so_far.filter_map(|input| match input.action {
            RunInput::StartStep(step) => Some(step),
            RunInput::Issue { .. } | RunInput::SetBehaviors { .. } | RunInput::NameCause(_) => None,
        })
    }

    /// The number of steps that a story's reader has begun. Setup steps do not count.
    pub fn told_step_count(&self) -> usize {
        self.started_steps().count().saturating_sub(self.current.scenario.setup_steps().len())
    }

    /// The number of steps that a story has for its reader.
    pub(crate) fn published_step_count(&self) -> usize {
        let scenario = &self.current.scenario;
        scenario.steps.iter().filter(|step| !step.optional).count() - scenario.setup_steps().len()
    }

    /// The index of the tour's step at the shown moment, within its part.
    pub(crate) fn tour_step(&self) -> usize {
        self.on_screen().actions().last_step_at(self.shown_at()).unwrap_or(0)
    }
}
