//! The *rehearsal* plays a story behind the screen, to find each step's words, view and outcome.
//! It issues the steps' lines as a visitor would, and derives a screen of its own at each step's
//! end. So the words are those that the narrator shows in free play.

use course::author::{
    StepResult, StoryDraft, describe_outcome, look_for_scene, stores_to_highlight,
};
use figure::story::staging::scene_from_looks;
use scenario::story::SceneSpec;
use scenario::{ClusterTarget, Request, RunInput, Scenario};
use sim::sorted::StableSort;
use sim::{Millis, RegionId};
use text::Lang;
use view::picture::look_alike;
use view::scene::{Scene, ZoomLevel};
use view::why::Question;

use super::play_inputs::PlayInputs;
use super::{is_script_playing, start_session};
use crate::choices::Choices;
use crate::choices::screen::LayoutMode;
use crate::choices::state::State;
use crate::runs::Runs;
use crate::runs::clock::PlayMode;
use crate::shown::Shown;

/// All that the results of a rehearsal and the goals of a task depend on.
#[derive(Clone, PartialEq)]
pub(super) struct RehearsalPlan {
    /// The story's steps, followed by the optional ones, which include the task's solution.
    inputs: PlayInputs,
    /// The author's `look` lines of each step, without their words. Empty if its view follows.
    looks: Vec<Vec<SceneSpec>>,
    task_start: Option<usize>,
    /// The language of the story's words.
    story_lang: Lang,
}

impl RehearsalPlan {
    pub(super) fn new(scenario: &Scenario, draft: &StoryDraft) -> RehearsalPlan {
        let without_words = |look: &SceneSpec| SceneSpec {
            line: 0,
            outcome: None,
            sentence: scenario::Text::default(),
            ..look.clone()
        };
        let mut looks = Vec::new();
        for (index, step) in scenario.steps.iter().filter(|step| !step.optional).enumerate() {
            let follows = draft.steps().get(index).is_some_and(|step| step.follows_view());
            looks.push(if follows {
                Vec::new()
            } else {
                step.scenes.iter().map(without_words).collect()
            });
        }

        let mut ordered = scenario.clone();
        ordered.steps.stable_sort_by_key(|step| step.optional);
        RehearsalPlan {
            inputs: PlayInputs::new(&ordered, ordered.steps.len()),
            looks,
            task_start: scenario.exercise.is_some().then(|| scenario.exercise_step()),
            story_lang: draft.lang(),
        }
    }
}

pub(super) struct Rehearsal {
    plan: RehearsalPlan,
    runs: Runs,
    /// The index of the step that is playing.
    step: usize,
    /// The number of its lines that have been issued.
    issued_lines: usize,
}

impl Rehearsal {
    pub(super) fn new(story: Scenario, plan: RehearsalPlan) -> Rehearsal {
        let without_steps = Scenario { steps: Vec::new(), causes: Vec::new(), ..story };
        let runs = Runs::new(start_session(without_steps));
        Rehearsal { plan, runs, step: 0, issued_lines: 0 }
    }

    pub(super) fn is_over(&self) -> bool {
        // `looks` has only the story's steps, while `inputs` has the optional ones too.
        self.step == self.plan.looks.len()
    }

    /// Plays a slice of the current step, and returns the step's result once it has ended.
    pub(super) fn work_slice(&mut self) -> Option<StepResult> {
        if is_script_playing(&self.runs.current) {
            self.runs.current.work_slice(Millis(u64::MAX), PlayMode::UntilStepEnd);
            return None;
        }
        if let Some(request) = self.plan.inputs.steps[self.step].get(self.issued_lines).cloned() {
            self.runs.current.perform(RunInput::Issue { request, target: ClusterTarget::All });
            self.issued_lines += 1;
            return None;
        }

        self.runs.current.capture();
        self.runs.select_frame();
        let result = self.step_result();
        self.step += 1;
        self.issued_lines = 0;
        Some(result)
    }

    /// Reads the screen that a visitor would have at the end of the current step.
    fn step_result(&self) -> StepResult {
        let looks = &self.plan.looks[self.step];
        let views = &self.runs.frame.clusters;
        let zoom = match scene_from_looks(looks) {
            Some(scene) => scene.zoom,
            None => self.region_of_action().map_or(ZoomLevel::Cluster, ZoomLevel::Region),
        };

        let mut choices = Choices::default();
        choices.lang = self.plan.story_lang;
        choices.mode = LayoutMode::Playground;
        choices.viewing.overrides.zoom = Some(zoom);
        // A story shows both releases as soon as they look different, so its words tell of both.
        choices.viewing.wants_both = !views.iter().all(|view| look_alike(view, &views[0]));
        let mut shown = Shown::default();
        shown.derive(State { runs: &self.runs, choices: &choices });

        let clusters = self.runs.run().clusters();
        let requests: Vec<&Request> = self.plan.inputs.steps[self.step].iter().collect();
        let mut stores = stores_to_highlight(&requests, &clusters[0].cluster);
        stores.retain(|id| clusters.iter().all(|simulated| simulated.cluster.store(*id).is_some()));
        let scene = Scene { stores, ..shown.focus().scene.clone() };
        StepResult {
            title: shown.narration().headline.clone(),
            sentence: shown.narration().sentence.clone(),
            look: look_for_scene(&scene, &views[0]),
            outcome: describe_outcome(views, &self.plan.inputs.releases(), self.plan.story_lang),
        }
    }

    /// The Region that the last action was about, if all clusters still have it.
    fn region_of_action(&self) -> Option<RegionId> {
        let event = (*self.runs.last_action()?.first_events.first()?)?;
        let region = Question::Event(event).subject(self.runs.events_so_far(0))?.region()?;
        let mut views = self.runs.frame.clusters.iter();
        views.all(|view| view.matrix.row(region).is_some()).then_some(region)
    }
}
