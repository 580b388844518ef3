//! A lesson in the live picture: each step is read, predicted, played and explained, and then
//! comes the task. Between steps the clock stands and the cluster accepts only the step's action,
//! so that the lesson's texts are true of what the learner sees.

use std::collections::BTreeMap;

use course::Lesson;
use scenario::story::InputMode;
use scenario::{Request, Run, RunInput, Saved, Scenario, Step, Text};
use sim::Millis;
use view::guide::{Allowed, Kind, written_region};

use super::checklist::{CHECKLIST, Checklist, RELEASED};
use super::{ClassroomMsg, Page};
use crate::model::console::answers;
use crate::model::menu::{Note, Place};
use crate::model::session::{OnReady, Session};
use crate::model::{Effect, Mode, Model, Msg, Update};

/// The ID of the element that holds the current stage, and gets the focus when that changes.
pub(crate) const STAGE: &str = "stage";

/// A message of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LessonMsg {
    /// Predict this choice.
    Predict(usize),
    /// Play the step, finish it quickly, or go on to the next.
    Continue,
    /// Go to the task without the remaining steps.
    ToTask,
    /// Bring the console into view, where the lesson's panel covers it.
    ToConsole,
    /// Tick this item of the checklist, or take the tick back.
    Tick(usize),
    /// Take the drill of this ID for the cause of a task that is played like one.
    Name(&'static str),
    /// Show the picture of a task that hides it.
    Reveal,
    Restart,
}

/// The learner's place in a lesson. The numbers are those of steps.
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
enum Read {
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

/// What a lesson remembers beside its run.
#[derive(Debug, Default)]
pub(crate) struct Sitting {
    /// The name under which its progress is kept; `None` for an own lesson outside a course.
    pub(crate) key: Option<String>,
    /// The predicted choice of each step.
    pub(crate) predictions: BTreeMap<usize, usize>,
    /// Whether the step that plays is to end as soon as possible.
    pub(crate) is_hurried: bool,
    /// `None` in an own lesson, whose author did not ask for one.
    pub(crate) checklist: Option<Checklist>,
    /// The causes to choose from, if the task is played like a drill.
    pub(crate) causes: Vec<(&'static str, Text)>,
    /// Whether a task that hides the picture shows it now.
    is_revealed: bool,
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
    /// Whether a step may play: it asks nothing, or the learner has answered.
    pub(crate) fn is_predicted(&self, steps: &[Step], at: usize) -> bool {
        steps[at].prediction.is_none() || self.predictions.contains_key(&at)
    }

    /// Whether the checklist keeps a request from being carried out.
    pub(crate) fn holds_back(&self, request: Option<&Request>) -> bool {
        self.checklist.zip(request).is_some_and(|(checklist, it)| checklist.holds_back(it))
    }

    /// The learner's place in the run of the lesson.
    fn stage_in(&self, run: &Run, is_replaying: bool) -> Stage {
        if self.is_at_task {
            return Stage::Task;
        }
        if is_replaying {
            return Stage::Loading;
        }
        let steps = || lesson_steps(run.scenario());
        let has_result = |step: &Step| step.prediction.is_some() || result_of(step).is_some();
        match steps().rfind(|(at, _)| run.is_started(*at)) {
            Some((at, _)) if !run.is_done(at) => Stage::Playing(at),
            Some((at, step)) if !self.read.has(at) && has_result(step) => Stage::After(at),
            Some(_) | None => match steps().find(|(at, _)| !run.is_started(*at)) {
                Some((at, _)) => Stage::Before(at),
                None => Stage::End,
            },
        }
    }
}

/// The steps that come before the task, with their numbers.
pub(crate) fn lesson_steps(scenario: &Scenario) -> impl DoubleEndedIterator<Item = (usize, &Step)> {
    let steps = scenario.steps[..scenario.exercise_step()].iter().enumerate();
    steps.filter(|(_, step)| !step.optional)
}

/// The sentence that follows a step: its `result`, or else what its figure says.
pub(crate) fn result_of(step: &Step) -> Option<&Text> {
    let said = step.looks.iter().take(1).map(|look| &look.sentence);
    [&step.result].into_iter().chain(said).find(|text| **text != Text::default())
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

fn beginning(scenario: Scenario) -> Saved {
    let mut saved = Saved::opening(scenario);
    saved.record.worlds.truncate(1);
    if lesson_steps(&saved.scenario).next().is_some() {
        (saved.record.inputs, saved.record.until) = (Vec::new(), Millis::ZERO);
    }
    saved
}

impl Model {
    pub(crate) fn sitting(&self) -> Option<&Sitting> {
        if let Some(Page::Lesson(sitting)) = &self.classroom.page { Some(sitting) } else { None }
    }

    fn sitting_mut(&mut self) -> Option<&mut Sitting> {
        if let Some(Page::Lesson(it)) = &mut self.classroom.page { Some(it) } else { None }
    }

    pub(super) fn open_lesson(
        &mut self,
        lesson: &Lesson,
        key: Option<String>,
    ) -> Result<Update, Text> {
        let scenario = lesson.for_learner(self.classroom.learners.name());
        let scenario = scenario.map_err(|error| Text::of(|lang| error.problem.text(lang)))?;
        if scenario.input == InputMode::Commands {
            // The switches stand for the machines. The rest is typed.
            self.allowed = Allowed::of(&[Kind::Switch, Kind::Region]);
        } else if key.is_some() && lesson.is_built_in() {
            // The course teaches unsafe recovery long after its lessons with clicks.
            self.allowed = Allowed::of(&[
                Kind::Switch,
                Kind::Fail,
                Kind::Tiflash,
                Kind::Scale,
                Kind::Write,
                Kind::Pd,
                Kind::Region,
            ]);
        } else if self.mode != Mode::Embed {
            self.allowed = Allowed::default();
        }
        // The editor's preview stays at its step while the text changes.
        let read = match self.stage().filter(|_| self.mode == Mode::Embed) {
            Some(Stage::Before(step) | Stage::Playing(step) | Stage::After(step)) => {
                Read::Before(step)
            }
            Some(Stage::Task) => Read::All,
            Some(Stage::Loading) => self.sitting().map_or(Read::Nothing, |sitting| sitting.read),
            Some(Stage::End) | None => Read::Nothing,
        };
        if self.mode == Mode::Embed {
            self.begin_with(beginning(scenario));
        } else {
            self.resume(beginning(scenario));
        }
        let record = self.runs.shown.record();
        let is_started =
            |step| record.inputs.iter().any(|it| it.action == RunInput::StartStep(step));
        let scenario = &self.runs.shown.scenario;
        let is_at_task = scenario.exercise.is_some()
            && !record.inputs.is_empty()
            && lesson_steps(scenario).all(|(step, _)| is_started(step));
        let is_task_begun =
            is_at_task && Saved::task((**scenario).clone()).record.is_within(&record);
        let checklist = lesson.is_built_in().then(Checklist::default);
        let has_cause = scenario.exercise.as_ref().is_some_and(|task| task.cause.is_some());
        let causes = if has_cause { course::drill::causes() } else { Vec::new() };
        let sitting = Sitting {
            key,
            checklist,
            causes,
            read,
            is_at_task: is_task_begun,
            ..Sitting::default()
        };
        self.classroom.page = Some(Page::Lesson(sitting));
        self.play_freely();
        Ok(Update { redraw: true, effects: self.follow_lesson() })
    }

    /// The learner's place, if a lesson is open.
    pub(crate) fn stage(&self) -> Option<Stage> {
        Some(self.sitting()?.stage_in(self.run(), self.runs.shown.is_replaying()))
    }

    /// Whether the picture would answer a task that says `find out`. The last step prepares that
    /// task, so it has no picture either, unless the learner has to click on one.
    pub(crate) fn is_finding_out(&self) -> bool {
        let scenario = self.run().scenario();
        let has_task = scenario.exercise.as_ref().is_some_and(|task| task.is_without_picture);
        if !has_task || self.sitting().is_none_or(|sitting| sitting.is_revealed) {
            return false;
        }
        match self.stage() {
            Some(Stage::Before(step) | Stage::Playing(step) | Stage::After(step)) => {
                let last = lesson_steps(scenario).next_back().map(|(last, _)| last);
                scenario.input == InputMode::Commands && last == Some(step)
            }
            Some(Stage::Loading | Stage::Task | Stage::End) | None => true,
        }
    }

    /// Whether the task is played like a drill, and is not over yet.
    pub(crate) fn is_like_drill(&self) -> bool {
        let has_cause =
            self.run().scenario().exercise.as_ref().is_some_and(|it| it.cause.is_some());
        has_cause && self.stage() == Some(Stage::Task) && self.is_finding_out()
    }

    /// Shows the picture of such a task once it is solved, or its solution was read.
    fn reveal_when_done(&mut self) {
        let is_task = self.stage() == Some(Stage::Task) && self.is_finding_out();
        if is_task && (self.exercise.saw_solution || self.is_solved()) {
            self.sitting_mut().expect("it has a stage").is_revealed = true;
            self.playback.redraw();
        }
    }

    /// Whether the lesson keeps the clock from running.
    pub(crate) fn is_between_steps(&self) -> bool {
        matches!(self.stage(), Some(Stage::Before(_) | Stage::After(_) | Stage::End))
    }

    /// Whether a step of a lesson is playing.
    pub(crate) fn is_in_step(&self) -> bool {
        matches!(self.stage(), Some(Stage::Playing(_)))
    }

    pub(super) fn use_lesson(&mut self, msg: LessonMsg) -> Update {
        let Some(stage) = self.stage() else { return Update::nothing() };
        let scenario = self.runs.shown.scenario.clone();
        let sitting = self.sitting_mut().expect("it has a stage");
        sitting.is_touched = true;
        let mut effects = Vec::new();
        match (msg, stage) {
            (LessonMsg::Predict(choice), Stage::Before(step)) => {
                sitting.predictions.insert(step, choice);
                effects.push(Effect::Focus("act".into()));
            }
            (LessonMsg::Continue, Stage::Before(step))
                if sitting.is_predicted(&scenario.steps, step) =>
            {
                effects = match sitting.holds_back(scenario.steps[step].action()) {
                    true => vec![Effect::Focus(CHECKLIST.into())],
                    false => self.play_step(step),
                }
            }
            (LessonMsg::Continue, Stage::Playing(_)) => {
                sitting.is_hurried = true;
                self.playback.cursor = None;
                self.play_freely();
            }
            (LessonMsg::Continue, Stage::After(step)) => sitting.read = Read::Before(step + 1),
            (LessonMsg::ToTask, _) => sitting.read = Read::All,
            (LessonMsg::ToConsole, _) => effects.push(Effect::Focus("console-input".into())),
            (LessonMsg::Tick(item), _) => {
                if let Some(checklist) = &mut sitting.checklist {
                    checklist.ticked[item] = !checklist.ticked[item];
                    // The step's command appears below the list, where it may be out of sight.
                    if !checklist.ticked.contains(&false) && stage != Stage::Task {
                        effects.push(Effect::Focus(RELEASED.into()));
                    }
                }
            }
            (LessonMsg::Name(cause), _) => return self.perform(RunInput::NameCause(cause.into())),
            (LessonMsg::Reveal, _) => {
                sitting.is_revealed = true;
                effects.push(Effect::Focus(STAGE.into()));
            }
            (LessonMsg::Restart, _) => {
                let (key, checklist) = (sitting.key.take(), sitting.checklist);
                let causes = std::mem::take(&mut sitting.causes);
                *sitting =
                    Sitting { key, checklist, causes, is_touched: true, ..Sitting::default() };
                self.begin_with(beginning((*scenario).clone()));
                self.exercise.answer = None;
            }
            (LessonMsg::Predict(_) | LessonMsg::Continue, _) => {}
        }
        effects.extend(self.follow_lesson());
        Update { redraw: true, effects }
    }

    fn play_step(&mut self, step: usize) -> Vec<Effect> {
        self.playback.cursor = None;
        self.play_freely();
        // On a phone, the console is below the picture. Only a query has its result there.
        let is_query =
            matches!(self.run().scenario().steps[step].action(), Some(Request::Query(_)));
        let mut effects = self.perform_now(vec![RunInput::StartStep(step)]).effects;
        effects.extend((!is_query).then_some(Effect::ScrollToPicture));
        effects
    }

    /// Does what a new stage asks for: notes the progress, plays a step that needs no learner, and
    /// begins the task.
    pub(crate) fn follow_lesson(&mut self) -> Vec<Effect> {
        let Some(mut stage) = self.stage() else { return Vec::new() };
        let scenario = self.runs.shown.scenario.clone();
        let is_skipped = self.sitting().is_some_and(|sitting| sitting.read == Read::All);
        if scenario.exercise.is_some()
            && stage != Stage::Task
            && (stage == Stage::End || is_skipped)
        {
            self.begin_task();
            stage = Stage::Task;
        }
        self.reveal_when_done();
        let sitting = self.sitting_mut().expect("it has a stage");
        if sitting.stage.replace(stage) == Some(stage) {
            return Vec::new();
        }
        if let Some(checklist) = &mut sitting.checklist {
            *checklist = Checklist::default();
        }
        let mut effects = Vec::from_iter(sitting.is_touched.then(|| Effect::Focus(STAGE.into())));
        let (key, read) = (sitting.key.clone(), sitting.read);
        let reached = match stage {
            Stage::Before(at) => {
                let step = &scenario.steps[at];
                sitting.is_hurried = read.has(at) || at == 0 && is_set_up(step);
                if read.has(at) || is_silent(step) {
                    effects.extend(self.play_step(at));
                }
                Some(at)
            }
            Stage::Task => {
                effects.push(self.kept());
                Some(scenario.exercise_step())
            }
            Stage::Loading | Stage::Playing(_) | Stage::After(_) | Stage::End => None,
        };
        if let (Some(step), Some(key)) = (reached, key) {
            self.classroom.learners.note(|progress| progress.reach(&key, step));
            effects.push(Effect::KeepProgress);
        }
        self.viewing.follow_monitoring(stage, &scenario);
        self.refresh_guide();
        self.playback.redraw();
        effects
    }

    /// The task starts from the state that the judge expects, however the steps were played.
    fn begin_task(&mut self) {
        let scenario = self.runs.shown.scenario.clone();
        let record = Saved::task((*scenario).clone()).record;
        let session = Session::open(scenario, record, OnReady::default());
        self.change_run(|runs| runs.replace(session));
        let sitting = self.sitting_mut().expect("a lesson is open");
        (sitting.is_at_task, sitting.is_hurried) = (true, false);
        self.play_freely();
    }

    /// Handles requests during the steps: the step's action plays it, queries are answered, and
    /// anything else is refused, at the click's `place` or in the console. In the task, only the
    /// checklist can hold a request back.
    pub(crate) fn intercept(
        &mut self,
        requests: &[&Request],
        place: Option<&Place>,
    ) -> Option<Update> {
        let (stage, sitting) = (self.stage()?, self.sitting()?);
        let steps = &self.run().scenario().steps;
        let held = requests.iter().find(|request| sitting.holds_back(Some(request)));
        let key = match stage {
            Stage::Task if held.is_none() => return None,
            Stage::Task => "checklist-first",
            Stage::Before(step) if !sitting.is_predicted(steps, step) => "lesson-predict-first",
            Stage::Before(step) => match steps[step].action() {
                Some(action) if held == Some(&action) => "checklist-first",
                Some(action) if requests.contains(&action) => {
                    return Some(self.use_lesson(LessonMsg::Continue));
                }
                Some(_) => "lesson-other-action",
                None => "lesson-not-now",
            },
            Stage::Loading | Stage::Playing(_) | Stage::After(_) | Stage::End => "lesson-not-now",
        };
        let request = held.or(requests.iter().find(|it| !matches!(it, Request::Query(_))))?;
        let lang = self.lang;
        let mut update = match place {
            Some(place) => {
                let name = lang.text("lesson-refused").to_owned();
                self.show_note(name, Note::plain(lang.text(key)), place.clone())
            }
            None => {
                self.console.refuse(request, lang.text(key));
                Update::redraw()
            }
        };
        if key == "checklist-first" {
            self.sitting_mut()?.checklist.as_mut()?.is_asked = true;
            update.effects.push(Effect::Focus(CHECKLIST.into()));
        }
        Some(update)
    }

    /// Shows the answers to the action and the queries of a step, and to the solution, since the
    /// last call. Returns whether a line was a write, which is shown in slow motion.
    pub(crate) fn echo_steps(&mut self) -> bool {
        let (count, is_replaying) = (self.run().issued().len(), self.runs.shown.is_replaying());
        let Some(sitting) = self.sitting_mut() else { return false };
        let from = std::mem::replace(&mut sitting.echoed, (!is_replaying).then_some(count));
        let mut has_written = false;
        for at in from.filter(|_| !is_replaying).unwrap_or(count)..count {
            let issued = &self.run().issued()[at];
            let is_wait = matches!(issued.request, Request::Wait(_));
            let Some(step) = issued.origin.step().filter(|_| !is_wait) else { continue };
            let step = &self.run().scenario().steps[step];
            // The commands by which a step breaks the cluster would give the task away.
            let is_shown = step.optional
                || matches!(issued.request, Request::Query(_))
                || step.action() == Some(&issued.request);
            let written = written_region(&issued.request);
            let entries = answers(self.run(), at, self.lang);
            self.note_outcome(Some(at), &entries);
            if is_shown {
                self.console.show(entries);
            }
            has_written |= written.is_some();
        }
        has_written
    }
}

impl From<LessonMsg> for Msg {
    fn from(msg: LessonMsg) -> Self {
        ClassroomMsg::Lesson(msg).into()
    }
}
