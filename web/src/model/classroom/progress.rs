//! The learner's name and progress on the course's pages: selecting a learner, recording results,
//! and saving, loading or resetting the progress. An *attempt* is a run of a lesson or drill. It is
//! *claimed* for a learner, so that no other learner in this browser continues it.

use course::{HandIn, Progress, Status, digest};
use scenario::{Record, RunInput, Scenario};
use sim::Millis;

use super::{Classroom, Page};
use crate::model::Effect;
use crate::model::exercise::Exercise;
use crate::model::file::FileText;
use crate::model::runs::Runs;
use crate::model::share::Address;

/// The ID of the element that asks for a [`Confirmation`].
pub(crate) const QUESTION: &str = "progress-question";
/// The ID of the heading that gets the focus after the answer.
pub(crate) const HEADING: &str = "progress-title";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ProgressMsg {
    AskName,
    NameInput(String),
    SubmitName,
    /// Continue as a learner who has used this browser before.
    Select(String),
    Save,
    Load(FileText),
    /// Continue as the learner of the file that was loaded.
    LoadAsTheirs,
    /// Add the loaded file to the present learner's progress, although it has another name.
    LoadAsMine,
    AskReset,
    Reset,
    Cancel,
}

/// The part of a [`ProgressMsg`] that the rest of the page has to handle.
pub(crate) enum ProgressRequest {
    Effects(Vec<Effect>),
    /// Stop the run, since the page now asks for the name.
    Pause,
    /// Open this address again, for the learner who was selected.
    Reopen(Address),
}

/// A question that the overview asks before it changes the progress.
#[derive(Debug)]
pub(crate) enum Question {
    /// The loaded file has another learner's name.
    Whose(Progress),
    Reset,
}

/// An ID for a learner's attempt that stays the same while the run grows: a hash of the learner's
/// first input and its time. For a run that has only played the steps, its end takes their place.
pub(crate) fn attempt_mark(scenario: &Scenario, record: &Record) -> u64 {
    let first_input = record.inputs.iter().find_map(|input| match &input.action {
        RunInput::StartStep(step) if scenario.steps[*step].optional => {
            Some((input.at, step.to_string()))
        }
        RunInput::Issue { request, .. } => Some((input.at, request.to_string())),
        RunInput::NameCause(cause) => Some((input.at, cause.clone())),
        RunInput::StartStep(_) | RunInput::SetKnobs { .. } => None,
    });
    let (Millis(ms), action) = first_input.unwrap_or((record.until, String::new()));
    digest(&format!("{} {} {ms} {action}", scenario.id, scenario.variant))
}

impl Classroom {
    /// Handles a message about the learner's name or progress, which also closes any open question.
    /// A change of learner resets `exercise`, and leaves `runs` to the previous learner.
    pub(crate) fn use_progress(
        &mut self,
        msg: ProgressMsg,
        runs: &Runs,
        exercise: &mut Exercise,
    ) -> ProgressRequest {
        let after_answer = vec![Effect::KeepProgress, Effect::Focus(HEADING.into())];
        let effects = match (msg, self.question.take()) {
            (ProgressMsg::AskName, _) => {
                self.page = Some(Page::Name);
                return ProgressRequest::Pause;
            }
            (ProgressMsg::NameInput(name), _) => {
                self.name = name;
                exercise.answer = None;
                Vec::new()
            }
            (ProgressMsg::SubmitName, _) => {
                let name = self.name.clone();
                return self.use_progress(ProgressMsg::Select(name), runs, exercise);
            }
            (ProgressMsg::Select(name), _) => {
                self.select_learner(&name, runs, exercise);
                return ProgressRequest::Reopen(self.address.clone());
            }
            (ProgressMsg::Save, _) => vec![Effect::Save {
                name: "regionscope-progress.txt".into(),
                kind: "text/plain",
                text: self.learners.progress().to_string(),
            }],
            (ProgressMsg::Load(text), _) => self.load_progress(text, runs, exercise),
            (ProgressMsg::LoadAsTheirs, Some(Question::Whose(loaded))) => {
                self.select_learner(&loaded.learner, runs, exercise);
                self.add_progress(loaded);
                after_answer
            }
            (ProgressMsg::LoadAsMine, Some(Question::Whose(loaded))) => {
                self.add_progress(loaded);
                after_answer
            }
            (ProgressMsg::AskReset, _) => {
                self.question = Some(Question::Reset);
                self.is_loaded = false;
                vec![Effect::Focus(QUESTION.into())]
            }
            (ProgressMsg::Reset, Some(Question::Reset)) => {
                self.claim_attempts(runs);
                self.learners.reset();
                after_answer
            }
            (ProgressMsg::LoadAsTheirs | ProgressMsg::LoadAsMine, _)
            | (ProgressMsg::Reset | ProgressMsg::Cancel, _) => after_answer,
        };
        ProgressRequest::Effects(effects)
    }

    /// Merges a progress file into the learner's progress. If the file has another learner's name,
    /// asks whose it is, unless the current learner is anonymous and simply takes that name.
    fn load_progress(
        &mut self,
        text: FileText,
        runs: &Runs,
        exercise: &mut Exercise,
    ) -> Vec<Effect> {
        self.is_loaded = false;
        self.problem = None;
        let loaded = match text.map_err(Into::into).and_then(|text| Progress::parse(&text)) {
            Ok(loaded) => loaded,
            Err(error) => {
                self.problem = Some(error);
                return Vec::new();
            }
        };

        if !loaded.learner.is_empty() && !self.learners.is_named(&loaded.learner) {
            if !self.learners.name().is_empty() {
                self.question = Some(Question::Whose(loaded));
                return vec![Effect::Focus(QUESTION.into())];
            }
            self.select_learner(&loaded.learner, runs, exercise);
        }
        self.add_progress(loaded);
        vec![Effect::KeepProgress]
    }

    /// Merges loaded results into the current learner's progress, whatever name they have.
    fn add_progress(&mut self, mut loaded: Progress) {
        loaded.learner.clear();
        self.learners.note(|progress| progress.merge(loaded));
        self.is_loaded = true;
    }

    /// Continues as the learner of this name. The runs so far stay with the previous learner.
    fn select_learner(&mut self, name: &str, runs: &Runs, exercise: &mut Exercise) {
        if !self.learners.is_named(name) {
            self.claim_attempts(runs);
            *exercise = Exercise::default();
        }
        self.learners.select(name);
        self.name = self.learners.name().to_owned();
        self.is_loaded = false;
    }

    /// The name under which the progress of the open lesson is kept.
    fn lesson_key(&self) -> Option<&str> {
        self.sitting()?.key.as_deref()
    }

    /// Records a result of the open lesson or drill in the learner's progress, and returns the
    /// effect that stores it. An own lesson outside a course has no progress.
    pub(crate) fn note_status(&mut self, status: Status, runs: &Runs) -> Vec<Effect> {
        if let Some(number) = self.on_call().map(|state| state.drill.number) {
            self.learners.note(|progress| progress.finish_drill(number, status));
        } else if let Some(key) = self.lesson_key().map(str::to_owned) {
            self.learners.note(|progress| progress.finish(&key, status));
        } else {
            return Vec::new();
        }
        self.claim_attempts(runs);
        vec![Effect::KeepProgress]
    }

    /// Whether the learner has seen the solution: during this visit, or earlier, as the progress
    /// says.
    pub(crate) fn is_assisted(&self, exercise: &Exercise) -> bool {
        let progress = self.learners.progress();
        let status = match (self.on_call(), self.lesson_key()) {
            (Some(state), _) => progress.drill(state.drill.number),
            (None, Some(key)) => progress.lesson(key).status,
            (None, None) => Status::New,
        };
        exercise.saw_solution || status.is_helped()
    }

    pub(crate) fn status_if_solved(&self, exercise: &Exercise) -> Status {
        if self.is_assisted(exercise) { Status::Assisted } else { Status::Solved }
    }

    /// The learner's name and the help that was taken, as they accompany an answer.
    pub(crate) fn hand_in(&self, exercise: &Exercise) -> HandIn {
        // The lab has no selected learner, only a field for the name.
        let learner = if self.page.is_some() { self.learners.name() } else { &self.name };
        HandIn {
            learner: learner.trim().to_owned(),
            hints: exercise.hints,
            saw_solution: self.is_assisted(exercise),
        }
    }

    /// Makes the runs that have no owner the present learner's. A drill, or a lesson without
    /// variants, is the same scenario for everybody, and the next learner must not continue it.
    fn claim_attempts(&mut self, runs: &Runs) {
        let saved = runs.all_saved().map(|run| attempt_mark(&run.scenario, &run.record));
        let shown = attempt_mark(&runs.shown.scenario, &runs.shown.record());
        self.learners.claim(saved.chain([shown]).collect());
    }
}
