//! The state of an open lesson. Each step is read, predicted, played and explained, and then comes
//! the task. A step's *action* is the command that the learner gives to play it. Between steps the
//! clock stands and the cluster accepts only that action, so that the lesson's texts are true of
//! what the learner sees.

use std::ops::Range;

use scenario::story::InputMode;
use scenario::{Request, RunInput, Saved, Scenario, Step, Text};
use sim::Millis;
use sim::sorted::SortedMap;
use view::guide::{Allowed, Kind};

use super::checklist::{CHECKLIST, Checklist, RELEASED};
use crate::model::activity::Admission;
use crate::model::session::Session;

/// The ID of the element that holds the current stage, and gets the focus when that changes.
pub(crate) const STAGE: &str = "stage";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LessonMsg {
    /// The learner predicts the choice at this index.
    Predict(usize),
    /// Play the step, finish it quickly, or go on to the next.
    Continue,
    /// Skip the remaining steps.
    ToTask,
    /// Bring the console into view, where the lesson's panel covers it.
    ToConsole,
    /// Tick this item of the checklist, or take the tick back.
    Tick(usize),
    /// The learner names the cause, by the ID of its drill, in a task that is played like a drill.
    Name(&'static str),
    /// Show the picture that the task hides.
    Reveal,
    Restart,
}

/// The learner's place in a lesson. The numbers are indices of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// A saved run is replayed.
    Loading,
    Before(usize),
    Playing(usize),
    /// The step's result is shown.
    After(usize),
    Task,
    /// The steps are done, and no task has begun.
    End,
}

/// The steps that need no more attention: their results were read, or are skipped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Read {
    #[default]
    Nothing,
    /// Those before this step.
    Before(usize),
    /// The learner has asked for the task.
    All,
}

impl Read {
    fn has(self, step: usize) -> bool {
        match self {
            Read::Nothing => false,
            Read::Before(next) => step < next,
            Read::All => true,
        }
    }
}

/// A lesson in the learner's variant.
pub(crate) struct Assignment {
    pub(crate) scenario: Scenario,
    /// The key of its progress. `None` for an own lesson outside a course.
    pub(crate) key: Option<String>,
    pub(crate) is_built_in: bool,
}

impl Assignment {
    /// The actions that the picture offers. `None` if the lesson does not limit them.
    pub(crate) fn allowed(&self) -> Option<Allowed> {
        use Kind::{Fail, Pd, Region, Scale, Switch, Tiflash, Write};
        if self.scenario.input == InputMode::Commands {
            // The switches stand for the machines. The rest is typed.
            Some(Allowed::of(&[Switch, Region]))
        } else if self.key.is_some() && self.is_built_in {
            // The course teaches unsafe recovery long after its lessons with clicks.
            Some(Allowed::of(&[Switch, Fail, Tiflash, Scale, Write, Pd, Region]))
        } else {
            None
        }
    }
}

/// The part of a lesson's message that the rest of the page has to handle.
pub(crate) enum LessonRequest {
    Focus(&'static str),
    PlayStep(usize),
    /// Let the step that plays run to its end.
    Hurry,
    NameCause(&'static str),
    Restart,
}

/// The page's work when the learner reaches a stage.
#[derive(Default)]
pub(crate) struct Arrival {
    pub(crate) takes_focus: bool,
    /// A step that needs no learner, and plays at once.
    pub(crate) play: Option<usize>,
    /// The step to note in the progress.
    pub(crate) reached: Option<usize>,
}

/// The state of an open lesson, apart from its run.
#[derive(Debug, Default)]
pub(crate) struct Sitting {
    /// The name under which its progress is kept; `None` for an own lesson outside a course.
    pub(crate) key: Option<String>,
    /// The predicted choice of each step.
    pub(crate) predictions: SortedMap<usize, usize>,
    /// Whether the step that plays is to end as soon as possible.
    pub(crate) is_hurried: bool,
    /// `None` in an own lesson, whose author did not ask for one.
    pub(crate) checklist: Option<Checklist>,
    /// The causes to choose from, if the task is played like a drill.
    pub(crate) causes: Vec<(&'static str, Text)>,
    /// Whether a task that hides the picture shows it now.
    pub(crate) is_revealed: bool,
    read: Read,
    is_at_task: bool,
    /// Whether the learner has used the lesson. Until then it leaves the focus alone.
    is_touched: bool,
    /// The stage at the end of the last frame.
    stage: Option<Stage>,
    /// The number of requests whose answers are in the console, once the run is replayed.
    echoed: Option<usize>,
}

impl Sitting {
    /// Opens a lesson on the run of `session`, which may have reached the task on an earlier visit.
    pub(crate) fn new(
        key: Option<String>,
        is_built_in: bool,
        read: Read,
        session: &Session,
    ) -> Sitting {
        let scenario = &session.scenario;
        let record = session.record();
        let is_started =
            |step| record.inputs.iter().any(|input| input.action == RunInput::StartStep(step));
        let is_at_task = scenario.exercise.is_some()
            && !record.inputs.is_empty()
            && lesson_steps(scenario).all(|(step, _)| is_started(step))
            && Saved::task((**scenario).clone()).record.is_within(&record);

        let checklist = is_built_in.then(Checklist::default);
        let has_cause = scenario.exercise.as_ref().is_some_and(|task| task.cause.is_some());
        let causes = if has_cause { course::drill::causes() } else { Vec::new() };
        Sitting { key, checklist, causes, read, is_at_task, ..Sitting::default() }
    }

    /// The steps to skip so that the lesson, opened anew, comes back to the current stage.
    pub(crate) fn passed(&self, session: &Session) -> Read {
        match self.stage_in(session) {
            Stage::Before(step) | Stage::Playing(step) | Stage::After(step) => Read::Before(step),
            Stage::Task => Read::All,
            Stage::Loading => self.read,
            Stage::End => Read::Nothing,
        }
    }

    /// Whether a step may play: it asks nothing, or the learner has answered.
    pub(crate) fn is_predicted(&self, steps: &[Step], index: usize) -> bool {
        steps[index].prediction.is_none() || self.predictions.contains_key(&index)
    }

    /// Whether the checklist keeps a request from being carried out.
    pub(crate) fn holds_back(&self, request: Option<&Request>) -> bool {
        self.checklist
            .zip(request)
            .is_some_and(|(checklist, request)| checklist.holds_back(request))
    }

    /// The learner's place in the run of the lesson.
    pub(crate) fn stage_in(&self, session: &Session) -> Stage {
        if self.is_at_task {
            return Stage::Task;
        }
        if session.is_replaying() {
            return Stage::Loading;
        }
        let run = session.run();
        let steps = || lesson_steps(run.scenario());
        let has_result = |step: &Step| step.prediction.is_some() || result_of(step).is_some();

        // The learner stays with the last started step until it is done and its result is read.
        match steps().rfind(|(index, _)| run.is_started(*index)) {
            Some((index, _)) if !run.is_done(index) => Stage::Playing(index),
            Some((index, step)) if !self.read.has(index) && has_result(step) => Stage::After(index),
            Some(_) | None => match steps().find(|(index, _)| !run.is_started(*index)) {
                Some((index, _)) => Stage::Before(index),
                None => Stage::End,
            },
        }
    }

    /// Whether the picture is hidden, because it would answer a task that says `find out`. The last
    /// step prepares that task, so it has no picture either, unless the learner has to click on
    /// one.
    pub(crate) fn is_finding_out(&self, session: &Session) -> bool {
        let scenario = session.run().scenario();
        let has_task = scenario.exercise.as_ref().is_some_and(|task| task.is_without_picture);
        if !has_task || self.is_revealed {
            return false;
        }
        match self.stage_in(session) {
            Stage::Before(step) | Stage::Playing(step) | Stage::After(step) => {
                let last = lesson_steps(scenario).next_back().map(|(last, _)| last);
                scenario.input == InputMode::Commands && last == Some(step)
            }
            Stage::Loading | Stage::Task | Stage::End => true,
        }
    }

    /// Handles a message of the lesson's panel. Returns a request if the rest of the page has to
    /// act.
    pub(crate) fn update(&mut self, msg: LessonMsg, session: &Session) -> Option<LessonRequest> {
        let stage = self.stage_in(session);
        let steps = &session.scenario.steps;
        self.is_touched = true;
        match (msg, stage) {
            (LessonMsg::Predict(choice), Stage::Before(step)) => {
                self.predictions.insert(step, choice);
                return Some(LessonRequest::Focus("act"));
            }
            (LessonMsg::Continue, Stage::Before(step)) if self.is_predicted(steps, step) => {
                if self.holds_back(steps[step].action()) {
                    return Some(LessonRequest::Focus(CHECKLIST));
                }
                return Some(LessonRequest::PlayStep(step));
            }
            (LessonMsg::Continue, Stage::Playing(_)) => {
                self.is_hurried = true;
                return Some(LessonRequest::Hurry);
            }
            (LessonMsg::Continue, Stage::After(step)) => self.read = Read::Before(step + 1),
            (LessonMsg::ToTask, _) => self.read = Read::All,
            (LessonMsg::ToConsole, _) => return Some(LessonRequest::Focus("console-input")),
            (LessonMsg::Tick(item), _) => {
                let checklist = self.checklist.as_mut()?;
                checklist.ticked[item] = !checklist.ticked[item];
                // The step's command appears below the list, where it may be out of sight.
                if !checklist.ticked.contains(&false) && stage != Stage::Task {
                    return Some(LessonRequest::Focus(RELEASED));
                }
            }
            (LessonMsg::Name(cause), _) => return Some(LessonRequest::NameCause(cause)),
            (LessonMsg::Reveal, _) => {
                self.is_revealed = true;
                return Some(LessonRequest::Focus(STAGE));
            }
            (LessonMsg::Restart, _) => {
                let Sitting { key, checklist, causes, .. } = std::mem::take(self);
                *self = Sitting { key, checklist, causes, is_touched: true, ..Sitting::default() };
                return Some(LessonRequest::Restart);
            }
            (LessonMsg::Predict(_) | LessonMsg::Continue, _) => {}
        }
        None
    }

    /// Whether the steps are done or skipped, and a task has yet to begin.
    pub(crate) fn is_task_due(&self, stage: Stage, scenario: &Scenario) -> bool {
        let are_steps_over = stage == Stage::End || self.read == Read::All;
        scenario.exercise.is_some() && stage != Stage::Task && are_steps_over
    }

    pub(crate) fn begin_task(&mut self) {
        self.is_at_task = true;
        self.is_hurried = false;
    }

    /// Notes the learner's stage. If it is a new one, returns what the page has to do for it.
    pub(crate) fn arrive(&mut self, stage: Stage, scenario: &Scenario) -> Option<Arrival> {
        if self.stage.replace(stage) == Some(stage) {
            return None;
        }
        if let Some(checklist) = &mut self.checklist {
            *checklist = Checklist::default();
        }

        let mut arrival = Arrival { takes_focus: self.is_touched, ..Arrival::default() };
        match stage {
            Stage::Before(index) => {
                let step = &scenario.steps[index];
                let is_skipped = self.read.has(index);
                self.is_hurried = is_skipped || index == 0 && is_set_up(step);
                arrival.play = (is_skipped || is_silent(step)).then_some(index);
                arrival.reached = Some(index);
            }
            Stage::Task => arrival.reached = Some(scenario.exercise_step()),
            Stage::Loading | Stage::Playing(_) | Stage::After(_) | Stage::End => {}
        }
        Some(arrival)
    }

    /// Decides on the learner's requests. During the steps, the step's action plays it, queries
    /// pass, and anything else is refused. In the task, only the checklist can hold a request back.
    pub(in crate::model) fn admit<'a>(
        &self,
        requests: &[&'a Request],
        session: &Session,
    ) -> Admission<'a> {
        let steps = &session.run().scenario().steps;
        let held = requests.iter().copied().find(|request| self.holds_back(Some(request)));
        let reason = match self.stage_in(session) {
            Stage::Task => return held.map_or(Admission::Accept, Admission::Hold),
            Stage::Before(step) if !self.is_predicted(steps, step) => "lesson-predict-first",
            Stage::Before(step) => match (steps[step].action(), held) {
                (Some(action), Some(held)) if held == action => return Admission::Hold(held),
                (Some(action), _) if requests.contains(&action) => return Admission::PlayStep,
                (Some(_), _) => "lesson-other-action",
                (None, _) => "lesson-not-now",
            },
            Stage::Loading | Stage::Playing(_) | Stage::After(_) | Stage::End => "lesson-not-now",
        };
        let change = requests.iter().copied().find(|request| !matches!(request, Request::Query(_)));
        held.or(change).map_or(Admission::Accept, |request| Admission::Refuse(request, reason))
    }

    /// Shows the checklist, because it has held a request back.
    pub(crate) fn show_checklist(&mut self) {
        if let Some(checklist) = &mut self.checklist {
            checklist.is_asked = true;
        }
    }

    /// The indices of the requests that were issued since the last call, except during a replay.
    pub(crate) fn take_unechoed(&mut self, session: &Session) -> Range<usize> {
        if session.is_replaying() {
            self.echoed = None;
            return 0..0;
        }
        let count = session.run().issued().len();
        self.echoed.replace(count).unwrap_or(count)..count
    }
}

/// The steps that come before the task, with their indices.
pub(crate) fn lesson_steps(scenario: &Scenario) -> impl DoubleEndedIterator<Item = (usize, &Step)> {
    let steps = scenario.steps[..scenario.exercise_step()].iter().enumerate();
    steps.filter(|(_, step)| !step.optional)
}

/// The sentence that follows a step: its `result`, or else what its figure says.
pub(crate) fn result_of(step: &Step) -> Option<&Text> {
    let figure_sentence = step.looks.iter().take(1).map(|look| &look.sentence);
    [&step.result].into_iter().chain(figure_sentence).find(|text| **text != Text::default())
}

/// Whether a step has nothing to read or do before it plays. A title is read with the result.
fn is_silent(step: &Step) -> bool {
    let has_words = step.text != Text::default() || !step.terms.is_empty();
    let is_only_title = step.has_title() && result_of(step).is_none();
    !has_words && !is_only_title && step.prediction.is_none() && step.act.is_none()
}

/// Whether a step only sets the cluster up, so that the learner need not know of it.
pub(crate) fn is_set_up(step: &Step) -> bool {
    is_silent(step) && result_of(step).is_none()
}

/// The run with which a lesson begins: one cluster, before the first step.
pub(crate) fn beginning(scenario: Scenario) -> Saved {
    let mut saved = Saved::opening(scenario);
    saved.record.worlds.truncate(1);
    if lesson_steps(&saved.scenario).next().is_some() {
        saved.record.inputs.clear();
        saved.record.until = Millis::ZERO;
    }
    saved
}
