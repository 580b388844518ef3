//! The state of an open lesson. Each step is read, predicted, played and explained, and then comes
//! the task. A step's *action* is the command that the student gives to play it. Between steps the
//! clock stands and the cluster accepts only that action, so that the lesson's texts are true of
//! what the student sees.
//! A *silent* step has nothing to read or do before it plays, and so plays by itself.

use std::ops::Range;

use course::{LessonProgress, ProgressStatus};
use scenario::story::InputMode;
use scenario::{Request, Run, RunInput, SavedRun, Scenario, Step, Text};
use sim::Millis;
use sim::sorted::SortedMap;
use view::guide::{ActionKind, AllowedActions};

use super::checklist::{CHECKLIST_ID, Checklist, gives_up_unseen_store};
use super::debrief::DebriefState;
use crate::choices::activity::Admission;
use crate::runs::session::Session;

/// The ID of the element that begins the current stage, and gets the focus when that changes.
pub const STAGE_ID: &str = "stage";

/// The ID of the controls that play the step. They get the focus once the step may play.
pub const STEP_CONTROLS_ID: &str = "act";

/// The ID of a step's question with its choices.
pub const PREDICTION_ID: &str = "prediction";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonMsg {
    /// The student predicts the choice at this index.
    Predict(usize),
    /// Play the step, finish it quickly, or go on to the next.
    Continue,
    /// Finish the playing step quickly. If it has just ended, its result stays on the screen.
    SkipToResult,
    /// Skip the remaining steps.
    ToTask,
    /// Bring the console into view, on a phone.
    ToConsole,
    /// Tick this item of the checklist, or take the tick back.
    ToggleChecklistItem(usize),
    /// The student names the cause, by the ID of its drill, in a task that is played like a drill.
    NameCause(&'static str),
    /// Show the picture that the task hides.
    RevealPicture,
    Restart,
}

/// The student's place in a lesson. The numbers are indices of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonStage {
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
pub enum ReadSteps {
    #[default]
    Nothing,
    /// Those before this step.
    Before(usize),
    /// The student has asked for the task.
    All,
}

impl ReadSteps {
    /// The steps that a student with this progress has behind them. A finished lesson starts over.
    pub(crate) fn from_progress(progress: LessonProgress, scenario: &Scenario) -> ReadSteps {
        if progress.step == 0 || progress.status >= ProgressStatus::Played {
            ReadSteps::Nothing
        } else if progress.step >= scenario.exercise_step() && scenario.exercise.is_some() {
            ReadSteps::All
        } else {
            ReadSteps::Before(progress.step)
        }
    }

    fn contains(self, step: usize) -> bool {
        match self {
            ReadSteps::Nothing => false,
            ReadSteps::Before(next) => step < next,
            ReadSteps::All => true,
        }
    }
}

/// The student's progress within a lesson that its run does not record, and that a reload keeps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonPlace {
    /// The step after the last one whose result was read.
    pub(crate) first_unread: Option<usize>,
    /// The indices of a step and of its predicted choice.
    pub predictions: Vec<(usize, usize)>,
}

/// A lesson in the student's variant.
pub struct Assignment {
    pub scenario: Scenario,
    /// The key of its progress.
    pub progress_key: String,
    pub(crate) is_in_course: bool,
    pub(crate) is_built_in: bool,
}

impl Assignment {
    /// The actions that the picture offers. `None` if the lesson does not limit them.
    pub fn allowed_actions(&self) -> Option<AllowedActions> {
        use ActionKind::{Fail, Pd, Region, Scale, Switch, Tiflash, Write};
        if self.scenario.input_mode == InputMode::Commands {
            // The student types the commands. The picture offers only the power switches, which
            // stand for the machines, and the actions on Regions.
            Some(AllowedActions::from_kinds(&[Switch, Region]))
        } else if self.is_in_course && self.is_built_in {
            // The built-in lessons with clicks come before the one that teaches unsafe recovery,
            // so they do not offer it.
            Some(AllowedActions::from_kinds(&[Switch, Fail, Tiflash, Scale, Write, Pd, Region]))
        } else {
            None
        }
    }
}

/// The part of a lesson's message that the rest of the page has to handle.
pub enum LessonRequest {
    Focus(&'static str),
    PlayStep(usize),
    /// Let the step that plays run to its end.
    Hurry,
    NameCause(&'static str),
    Restart,
}

/// The page's work when the student reaches a stage.
#[derive(Default)]
pub struct StageArrival {
    pub(crate) takes_focus: bool,
    /// A step that needs no student, and plays at once.
    pub(crate) step_to_play: Option<usize>,
    /// The step to note in the progress.
    pub(crate) reached_step: Option<usize>,
}

/// The state of an open lesson, apart from its run.
#[derive(Default)]
pub struct LessonState {
    /// The name under which its progress is kept.
    pub progress_key: String,
    /// Whether it was opened from a course, and not from a link of its own.
    pub is_in_course: bool,
    /// The predicted choice of each step.
    pub predictions: SortedMap<usize, usize>,
    /// Whether the step that plays is to end as soon as possible.
    pub(crate) is_hurried: bool,
    /// `None` in an own lesson, whose author did not ask for one.
    pub checklist: Option<Checklist>,
    /// The causes to choose from, if the task is played like a drill.
    pub causes: Vec<(&'static str, Text)>,
    /// Whether a task that hides the picture shows it now.
    pub(crate) is_revealed: bool,
    /// Whether the student has solved the task since the lesson was opened.
    pub(crate) was_solved: bool,
    /// The debrief of the task, while it is open.
    pub debrief: Option<Box<DebriefState>>,
    read_steps: ReadSteps,
    is_at_task: bool,
    /// Whether the student has used the lesson. Until then it leaves the focus alone.
    is_touched: bool,
    /// The stage at the end of the last frame.
    stage: Option<LessonStage>,
    /// The number of requests whose answers are in the console, once the run is replayed.
    echoed_count: Option<usize>,
}

impl LessonState {
    /// Opens a lesson on the run of `session`, which may have reached the task on an earlier visit.
    /// Only a built-in lesson has the checklist.
    pub fn new(
        progress_key: String,
        is_in_course: bool,
        is_built_in: bool,
        read_steps: ReadSteps,
        session: &Session,
    ) -> LessonState {
        let is_at_task = has_begun_task(session);
        let checklist = is_built_in.then(Checklist::default);

        // A task that is played like a drill lets the student choose among the drills' causes.
        let scenario = &session.scenario;
        let has_cause = scenario.exercise.as_ref().is_some_and(|task| task.cause_drill.is_some());
        let causes = if has_cause { course::drill::causes() } else { Vec::new() };
        LessonState {
            progress_key,
            is_in_course,
            checklist,
            causes,
            read_steps,
            is_at_task,
            ..LessonState::default()
        }
    }

    /// The steps to skip so that the lesson, opened anew, comes back to the current stage.
    pub(crate) fn passed_steps(&self, session: &Session) -> ReadSteps {
        match self.stage_in(session) {
            LessonStage::Before(step) | LessonStage::Playing(step) | LessonStage::After(step) => {
                ReadSteps::Before(step)
            }
            LessonStage::Task => ReadSteps::All,
            LessonStage::Loading => self.read_steps,
            // A finished lesson without a task starts over.
            LessonStage::End => ReadSteps::Nothing,
        }
    }

    pub fn place(&self) -> LessonPlace {
        let first_unread = match self.read_steps {
            ReadSteps::Before(step) => Some(step),
            ReadSteps::Nothing | ReadSteps::All => None,
        };
        let predictions = self.predictions.iter().map(|(step, choice)| (*step, *choice)).collect();
        LessonPlace { first_unread, predictions }
    }

    /// Returns to a stored place. The lesson may have been reworded since, so a prediction counts
    /// only if its choice still exists.
    pub(crate) fn restore_place(&mut self, place: &LessonPlace, steps: &[Step]) {
        if let Some(step) = place.first_unread {
            self.read_steps = ReadSteps::Before(step);
        }
        for &(index, choice) in &place.predictions {
            let prediction = steps.get(index).and_then(|step| step.prediction.as_ref());
            if prediction.is_some_and(|prediction| choice < prediction.choices.len()) {
                self.predictions.insert(index, choice);
            }
        }
    }

    /// Whether a step may play: it asks nothing, or the student has answered.
    pub fn is_predicted(&self, steps: &[Step], index: usize) -> bool {
        steps[index].prediction.is_none() || self.predictions.contains_key(&index)
    }

    /// Whether the checklist keeps a request from being carried out.
    pub fn holds_back(&self, request: Option<&Request>) -> bool {
        self.checklist
            .zip(request)
            .is_some_and(|(checklist, request)| checklist.holds_back(request))
    }

    /// The student's place in the run of the lesson.
    pub(crate) fn stage_in(&self, session: &Session) -> LessonStage {
        if self.is_at_task {
            return LessonStage::Task;
        }
        if session.is_replaying() {
            return LessonStage::Loading;
        }
        let run = session.run();
        let steps = || lesson_steps(run.scenario());
        let has_result = |step: &Step| {
            step.prediction.is_some() || result_of(step).is_some() || !step.reality.is_empty()
        };

        // The student stays with the last started step until it is done and its result is read.
        match steps().rfind(|(index, _)| run.is_step_started(*index)) {
            Some((index, _)) if !run.is_step_done(index) => LessonStage::Playing(index),
            Some((index, step)) if !self.read_steps.contains(index) && has_result(step) => {
                LessonStage::After(index)
            }
            Some(_) | None => match steps().find(|(index, _)| !run.is_step_started(*index)) {
                Some((index, _)) => LessonStage::Before(index),
                None => LessonStage::End,
            },
        }
    }

    /// Whether the picture is hidden, because it would answer a task that says `find out`. The last
    /// step prepares that task, so its picture is hidden too, but only in a lesson with typed
    /// commands: otherwise the student needs the picture to click on.
    pub(crate) fn hides_picture(&self, session: &Session) -> bool {
        let scenario = session.run().scenario();
        let has_find_out_task =
            scenario.exercise.as_ref().is_some_and(|task| task.is_without_picture);
        if !has_find_out_task || self.is_revealed || self.debrief.is_some() {
            return false;
        }
        match self.stage_in(session) {
            LessonStage::Before(step) | LessonStage::Playing(step) | LessonStage::After(step) => {
                let last = lesson_steps(scenario).next_back().map(|(last, _)| last);
                scenario.input_mode == InputMode::Commands && last == Some(step)
            }
            LessonStage::Loading | LessonStage::Task | LessonStage::End => true,
        }
    }

    /// Handles a message of the lesson's panel. Returns a request if the rest of the page has to
    /// act.
    pub fn update(&mut self, msg: LessonMsg, session: &Session) -> Option<LessonRequest> {
        let stage = self.stage_in(session);
        let steps = &session.scenario.steps;
        self.is_touched = true;
        match (msg, stage) {
            (LessonMsg::Predict(choice), LessonStage::Before(step)) => {
                self.predictions.insert(step, choice);
                return Some(LessonRequest::Focus(STEP_CONTROLS_ID));
            }
            (LessonMsg::Continue, LessonStage::Before(step)) if self.is_predicted(steps, step) => {
                if self.holds_back(steps[step].student_request()) {
                    return Some(LessonRequest::Focus(CHECKLIST_ID));
                }
                return Some(LessonRequest::PlayStep(step));
            }
            (LessonMsg::Continue, LessonStage::Before(_)) => {
                return Some(LessonRequest::Focus(PREDICTION_ID));
            }
            (LessonMsg::Continue | LessonMsg::SkipToResult, LessonStage::Playing(_)) => {
                self.is_hurried = true;
                return Some(LessonRequest::Hurry);
            }
            (LessonMsg::Continue, LessonStage::After(step)) => {
                self.read_steps = ReadSteps::Before(step + 1)
            }
            (LessonMsg::ToTask, _) => self.read_steps = ReadSteps::All,
            (LessonMsg::ToConsole, _) => return Some(LessonRequest::Focus("console-input")),
            (LessonMsg::ToggleChecklistItem(item), _) => {
                let checklist = self.checklist.as_mut()?;
                checklist.ticked[item] = !checklist.ticked[item];
                // With the last tick, the step's command appears.
                if !checklist.ticked.contains(&false) && stage != LessonStage::Task {
                    return Some(LessonRequest::Focus(STEP_CONTROLS_ID));
                }
            }
            (LessonMsg::NameCause(cause), _) => return Some(LessonRequest::NameCause(cause)),
            (LessonMsg::RevealPicture, _) => {
                self.is_revealed = true;
                return Some(LessonRequest::Focus(STAGE_ID));
            }
            (LessonMsg::Restart, _) => {
                // Start afresh, but keep what belongs to the lesson and not to this attempt.
                let LessonState { progress_key, is_in_course, checklist, causes, .. } =
                    std::mem::take(self);
                *self = LessonState {
                    progress_key,
                    is_in_course,
                    checklist,
                    causes,
                    is_touched: true,
                    ..LessonState::default()
                };
                return Some(LessonRequest::Restart);
            }
            (LessonMsg::Predict(_) | LessonMsg::Continue | LessonMsg::SkipToResult, _) => {}
        }
        None
    }

    /// Whether the steps are done or skipped, and a task has yet to begin.
    pub(crate) fn is_task_due(&self, stage: LessonStage, scenario: &Scenario) -> bool {
        let are_steps_over = stage == LessonStage::End || self.read_steps == ReadSteps::All;
        scenario.exercise.is_some() && stage != LessonStage::Task && are_steps_over
    }

    pub(crate) fn begin_task(&mut self) {
        self.is_at_task = true;
        self.is_hurried = false;
    }

    /// Notes the student's stage. If it is a new one, returns what the page has to do for it.
    pub(crate) fn enter_stage(
        &mut self,
        stage: LessonStage,
        scenario: &Scenario,
    ) -> Option<StageArrival> {
        if self.stage.replace(stage) == Some(stage) {
            return None;
        }
        self.reset_checklist();

        let mut arrival = StageArrival { takes_focus: self.is_touched, ..StageArrival::default() };
        match stage {
            LessonStage::Before(index) => {
                let step = &scenario.steps[index];
                let is_skipped = self.read_steps.contains(index);
                // A skipped step, or a first one that only sets the cluster up, passes at once.
                self.is_hurried = is_skipped || (index == 0 && step.is_setup());
                arrival.step_to_play = (is_skipped || is_silent(step)).then_some(index);
                arrival.reached_step = Some(index);
            }
            LessonStage::Task => arrival.reached_step = Some(scenario.exercise_step()),
            LessonStage::Loading
            | LessonStage::Playing(_)
            | LessonStage::After(_)
            | LessonStage::End => {}
        }
        Some(arrival)
    }

    /// Decides on the student's requests. During the steps, the step's action plays it, queries
    /// pass, and anything else is refused.
    pub(crate) fn admit<'a>(&self, requests: &[&'a Request], session: &Session) -> Admission<'a> {
        let steps = &session.run().scenario().steps;
        let held = requests.iter().copied().find(|request| self.holds_back(Some(request)));

        // The task accepts requests, and a step's own action plays it. In all other cases, `reason`
        // is the text key with which a command is refused.
        let reason = match self.stage_in(session) {
            LessonStage::Task => return self.admit_in_task(requests, held, session.run()),
            LessonStage::Before(step) if !self.is_predicted(steps, step) => "lesson-predict-first",
            LessonStage::Before(step) => match (steps[step].student_request(), held) {
                (_, Some(held)) if steps[step].is_played_by(held) => return Admission::Hold(held),
                _ if requests.iter().any(|request| steps[step].is_played_by(request)) => {
                    return Admission::PlayStep;
                }
                (Some(_), _) => "lesson-other-action",
                (None, _) => "lesson-not-now",
            },
            LessonStage::Loading
            | LessonStage::Playing(_)
            | LessonStage::After(_)
            | LessonStage::End => "lesson-not-now",
        };

        // Queries change nothing, and are accepted at every stage.
        let non_query =
            requests.iter().copied().find(|request| !matches!(request, Request::Query(_)));
        held.or(non_query).map_or(Admission::Accept, |request| Admission::Refuse(request, reason))
    }

    /// A task accepts everything but an unprepared unsafe recovery. `held` is the request that the
    /// checklist holds back.
    fn admit_in_task<'a>(
        &self,
        requests: &[&'a Request],
        held: Option<&'a Request>,
        run: &Run,
    ) -> Admission<'a> {
        if self.checklist.is_some()
            && let Some(request) =
                requests.iter().find(|request| gives_up_unseen_store(request, run))
        {
            return Admission::Refuse(request, "checklist-look-first");
        }
        held.map_or(Admission::Accept, Admission::Hold)
    }

    /// Shows the checklist, because it has held a request back.
    pub(crate) fn show_checklist(&mut self) {
        if let Some(checklist) = &mut self.checklist {
            checklist.has_held_back = true;
        }
    }

    /// Hides the checklist, because the recovery has run. The ticks stay for a corrected command.
    pub(crate) fn hide_checklist(&mut self) {
        if let Some(checklist) = &mut self.checklist {
            checklist.has_held_back = false;
        }
    }

    /// Each stage, and each attempt at the task, begins with an unticked checklist.
    pub(crate) fn reset_checklist(&mut self) {
        if let Some(checklist) = &mut self.checklist {
            *checklist = Checklist::default();
        }
    }

    /// The indices of the requests that were issued since the last call, whose answers the console
    /// has yet to show. Replayed requests are old, so those of a replay are left out.
    pub(crate) fn take_unechoed(&mut self, session: &Session) -> Range<usize> {
        if session.is_replaying() {
            self.echoed_count = None;
            return 0..0;
        }
        let count = session.run().issued().len();
        let first_new = self.echoed_count.replace(count).unwrap_or(count);
        first_new..count
    }
}

/// Whether the run of a lesson has reached the task: all steps were started, and the run begins
/// like the fresh one with which every task starts.
fn has_begun_task(session: &Session) -> bool {
    let scenario = &session.scenario;
    let record = session.record();
    let is_started =
        |step| record.inputs.iter().any(|input| input.action == RunInput::StartStep(step));
    scenario.exercise.is_some()
        && !record.inputs.is_empty()
        && lesson_steps(scenario).all(|(step, _)| is_started(step))
        && SavedRun::at_exercise_start((**scenario).clone()).record.is_prefix_of(&record)
}

/// The steps that come before the task, with their indices.
pub fn lesson_steps(scenario: &Scenario) -> impl DoubleEndedIterator<Item = (usize, &Step)> {
    let steps = scenario.steps[..scenario.exercise_step()].iter().enumerate();
    steps.filter(|(_, step)| !step.optional)
}

/// The sentence that follows a step: its `result`, or else what its figure says.
pub fn result_of(step: &Step) -> Option<&Text> {
    let figure_sentence = step.scenes.iter().take(1).map(|scene| &scene.sentence);
    [&step.result].into_iter().chain(figure_sentence).find(|text| **text != Text::default())
}

/// Whether a step has nothing to read or do before it plays. A title alone does not count if the
/// step has a result, because the title is then shown with that result.
fn is_silent(step: &Step) -> bool {
    let has_words = step.text != Text::default() || !step.terms.is_empty();
    let is_only_title = step.has_title() && result_of(step).is_none();
    !has_words && !is_only_title && step.prediction.is_none() && step.instruction.is_none()
}

/// The run with which a lesson begins: one cluster, before the first step. Even a warm-up is left
/// for the lesson to play.
pub(crate) fn initial_lesson_run(scenario: Scenario) -> SavedRun {
    let mut saved = SavedRun::at_start(scenario);
    saved.record.clusters.truncate(1);
    if lesson_steps(&saved.scenario).next().is_some() {
        saved.record.inputs.clear();
        saved.record.until = Millis::ZERO;
    }
    saved
}
