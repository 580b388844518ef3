//! Decides which step of the scenario the focus follows, and whether its words still apply.

use figure::story::staging;
use figure::story::staging::ShownPanels;
use scenario::Step;
use sim::ids::SECOND;
use view::{ClusterView, EntityRef};

use crate::choices::activity::Activity;
use crate::choices::classroom::lesson::LessonStage;
use crate::choices::screen::LayoutMode;
use crate::choices::state::State;
use crate::runs::landmark::Landmark;
use crate::runs::session::Session;

/// How long after its end a step's words still describe the cluster.
const STEP_AFTERMATH_MS: u64 = 10 * SECOND;

/// A step whose `look` selects the scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SceneStep {
    pub step: usize,
    /// Whether the step has ended at the moment that is shown.
    pub is_done: bool,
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

/// The scenario's step that determines the scene at the shown moment. `None` in free play, in
/// an exercise with one cluster, and while an event or the divergence is visited.
pub(super) fn choose_step(state: State<'_>) -> Option<SceneStep> {
    let visited_step = match state.runs.playback.visited {
        Some(Landmark::Step(step)) => Some(step),
        Some(Landmark::Event(_) | Landmark::Divergence(_)) => return None,
        Some(Landmark::Outage(_)) | None => None,
    };
    // A lesson knows its step and whether it is done. The `None` arms are outside of lessons.
    let step = match state.lesson_stage() {
        Some(LessonStage::Before(step) | LessonStage::Playing(step)) => {
            // A setup step has no picture of its own, and already shows that of the first step.
            let first_step = state.runs.on_screen().run().scenario().setup_steps().len();
            return Some(SceneStep { step: step.max(first_step), is_done: false });
        }
        Some(LessonStage::After(step)) => return Some(SceneStep { step, is_done: true }),
        Some(LessonStage::Loading | LessonStage::Task | LessonStage::End) => return None,
        // A told story and the editor's picture end with the step that was started last.
        None if state.follows_started_step() => {
            let step = state.runs.started_steps().last()?;
            let is_newest = state.runs.playback.cursor.is_none();
            let is_done = is_newest && state.runs.on_screen().run().is_step_done(step);
            return Some(SceneStep { step, is_done });
        }
        None if state.is_on_tour() => state.runs.tour_step(),
        // The visitor has left the tour for free play.
        None if state.runs.is_tour_scenario() => return None,
        // A step's scene would point at the answer to an exercise.
        None if state.shows_exercise() && state.runs.frame.clusters.len() == 1 => return None,
        // The step that the visitor has gone back to, or else that of the last action.
        None => visited_step.or_else(|| state.runs.last_action()?.step)?,
    };
    let end = state.runs.on_screen().run().last_moment_of_step(step);
    Some(SceneStep { step, is_done: end.is_some_and(|end| end <= state.runs.shown_at()) })
}

/// The landmark that writes the headline, given the `step` that selects the scene.
pub(super) fn choose_landmark(state: State<'_>, step: Option<SceneStep>) -> Option<Landmark> {
    // An outage leaves the scene to the step.
    if let outage @ Some(Landmark::Outage(_)) = state.runs.playback.visited {
        return outage;
    }
    match step {
        Some(step) => does_step_describe_screen(state, step).then_some(Landmark::Step(step.step)),
        None => state.runs.playback.visited.filter(|visited| !matches!(visited, Landmark::Step(_))),
    }
}

/// Whether a step's words are about the shown Region and moment. The tour, lessons and embedded
/// stories keep their words, because their readers find their way by them.
fn does_step_describe_screen(state: State<'_>, scene_step: SceneStep) -> bool {
    if !matches!(state.activity(), Activity::Free) || state.choices.mode == LayoutMode::Embed {
        return true;
    }
    if state.is_scenario_altered() {
        return false;
    }
    let session = state.runs.on_screen();
    let step = scene_step.step_in(session);

    let scene = staging::scene_from_looks(&step.scenes).unwrap_or_default();
    let is_outside =
        |region| scene.link_to(EntityRef::Region(region), state.runs.cluster_view(0)).is_some();
    if state.enlarged_by_visitor().is_some_and(is_outside) {
        return false;
    }

    let Some(end) = session.run().last_moment_of_step(scene_step.step) else {
        // The step is still playing.
        return state.runs.playback.cursor.is_none();
    };
    // The clock runs on after a cure, until the exercise is judged.
    scene_step.is_done && (step.optional || state.runs.shown_at() <= end.after(STEP_AFTERMATH_MS))
}
