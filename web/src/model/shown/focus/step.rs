//! Decides which step of the scenario the focus follows.

use figure::staging::{self, ShownPanels};
use scenario::{Request, Run, Step};
use sim::Millis;
use view::ClusterView;

use crate::model::Model;
use crate::model::choices::classroom::lesson::LessonStage;
use crate::model::runs::landmark::Landmark;
use crate::model::runs::session::Session;

/// A step whose `look` selects the scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SceneStep {
    pub(crate) step: usize,
    /// Whether the step has ended at the moment that is shown.
    pub(crate) is_done: bool,
}

impl SceneStep {
    pub(crate) fn step_in(self, session: &Session) -> &Step {
        &session.run().scenario().steps[self.step]
    }

    /// Which clusters get a panel for this step, judged by their views at the step's end. While the
    /// step plays, the previous step decides, so that a difference is revealed only at the end.
    pub(super) fn sides_in(self, session: &Session) -> ShownPanels {
        let deciding_step = if self.is_done { self.step } else { self.step.saturating_sub(1) };

        // A step that has not been played has no views to compare.
        let end = session.run().last_moment_of_step(deciding_step);
        let Some(frame) = end.and_then(|end| session.timeline().frame_at(end)) else {
            return ShownPanels::default();
        };
        let views: Vec<&ClusterView> = frame.clusters.iter().collect();
        let step = &session.run().scenario().steps[deciding_step];
        staging::sides_for_step(step, &session.releases(), &views)
    }
}

/// The moment that shows the result of a finished step. A step ends in the millisecond in which the
/// next one begins. If the next one begins with a command, this is the millisecond before.
pub(crate) fn moment_of_result(run: &Run, step: usize) -> Option<Millis> {
    let last_own = run.last_moment_of_step(step)?;
    let shared = last_own.after(1);
    let mut of_later_steps = run
        .issued()
        .iter()
        .filter(|issued| issued.at == shared && issued.origin.step() > Some(step))
        .peekable();
    let is_undisturbed = of_later_steps.peek().is_some()
        && of_later_steps.all(|issued| !matches!(issued.request, Request::Command(_)));
    Some(if is_undisturbed && shared < run.now() { shared } else { last_own })
}

impl Model {
    /// Whether the visitor's commands or releases have made the run differ from the one that the
    /// scenario's texts were written for.
    pub(crate) fn is_scenario_altered(&self) -> bool {
        if self.activity().is_course() {
            return false;
        }
        let session = self.runs.on_screen();
        let mut actions = self.guide.history.actions.iter();
        let has_acted =
            actions.any(|action| action.step.is_none() && action.at <= self.focus.moment);
        has_acted || session.releases()[0] != Some(session.scenario.releases[0])
    }

    /// The scenario's step that determines the scene at the shown moment. `None` in free play, in
    /// an exercise with one cluster, and while an event or the divergence is visited.
    pub(super) fn choose_step(&self) -> Option<SceneStep> {
        let visited_step = match self.playback.visited {
            Some(Landmark::Step(step)) => Some(step),
            Some(Landmark::Event(_) | Landmark::Divergence(_)) => return None,
            None => None,
        };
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
            None => visited_step.or_else(|| self.guide.last_action.as_ref()?.step)?,
        };
        let end = self.runs.on_screen().run().last_moment_of_step(step);
        Some(SceneStep { step, is_done: end.is_some_and(|end| end <= self.focus.moment) })
    }
}
