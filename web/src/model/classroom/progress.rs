//! What a learner does with name and progress: change the one, and save, load or reset the other.

use course::{HandIn, Progress, Status, digest};
use scenario::{Record, RunInput, Scenario};

use super::{Classroom, Page};
use crate::model::Effect;
use crate::model::exercise::Exercise;
use crate::model::file::FileText;
use crate::model::runs::Runs;
use crate::model::share::Address;

/// The ID of the element that asks a [`Question`].
pub(crate) const QUESTION: &str = "progress-question";
/// The ID of the heading that gets the focus after the answer.
pub(crate) const HEADING: &str = "progress-title";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ProgressMsg {
    AskName,
    NameInput(String),
    SubmitName,
    /// Go on as a learner who has used this browser before.
    Select(String),
    Save,
    Load(FileText),
    /// Go on as the learner of the file that was loaded.
    LoadAsTheirs,
    /// Add the loaded file to the present learner's progress, although it has another name.
    LoadAsMine,
    AskReset,
    Reset,
    Cancel,
}

/// The part of such a message that the rest of the page has to handle.
pub(crate) enum ProgressRequest {
    Effects(Vec<Effect>),
    /// Stop the run, since the page now asks for the name.
    Pause,
    /// Open this address again, for the learner who was selected.
    Reopen(Address),
}

/// What the overview asks before it changes the progress.
#[derive(Debug)]
pub(crate) enum Question {
    /// The loaded file has another learner's name.
    Whose(Progress),
    Reset,
}

/// The mark of a learner's attempt: its first own input with the millisecond of it, which stays the
/// same while the run grows. A run that has only played the steps is known by where it stands.
pub(crate) fn attempt_mark(scenario: &Scenario, record: &Record) -> u64 {
    let first = record.inputs.iter().find_map(|input| match &input.action {
        RunInput::StartStep(step) if scenario.steps[*step].optional => {
            Some((input.at, step.to_string()))
        }
        RunInput::Issue { request, .. } => Some((input.at, request.to_string())),
        RunInput::NameCause(cause) => Some((input.at, cause.clone())),
        RunInput::StartStep(_) | RunInput::SetKnobs { .. } => None,
    });
    let (at, action) = first.unwrap_or((record.until, String::new()));
    digest(&format!("{} {} {} {action}", scenario.id, scenario.variant, at.0))
}

impl Classroom {
    /// Another learner begins with a fresh `exercise`, and leaves the `runs` to the one before.
    pub(crate) fn use_progress(
        &mut self,
        msg: ProgressMsg,
        runs: &Runs,
        exercise: &mut Exercise,
    ) -> ProgressRequest {
        let answered = vec![Effect::KeepProgress, Effect::Focus(HEADING.into())];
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
                answered
            }
            (ProgressMsg::LoadAsMine, Some(Question::Whose(loaded))) => {
                self.add_progress(loaded);
                answered
            }
            (ProgressMsg::AskReset, _) => {
                (self.question, self.is_loaded) = (Some(Question::Reset), false);
                vec![Effect::Focus(QUESTION.into())]
            }
            (ProgressMsg::Reset, Some(Question::Reset)) => {
                self.claim_attempts(runs);
                self.learners.reset();
                answered
            }
            (ProgressMsg::LoadAsTheirs | ProgressMsg::LoadAsMine, _)
            | (ProgressMsg::Reset | ProgressMsg::Cancel, _) => answered,
        };
        ProgressRequest::Effects(effects)
    }

    fn load_progress(
        &mut self,
        text: FileText,
        runs: &Runs,
        exercise: &mut Exercise,
    ) -> Vec<Effect> {
        (self.is_loaded, self.problem) = (false, None);
        let loaded = match text.map_err(Into::into).and_then(|text| Progress::parse(&text)) {
            Ok(loaded) => loaded,
            Err(why) => {
                self.problem = Some(why);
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

    fn add_progress(&mut self, mut loaded: Progress) {
        loaded.learner.clear();
        self.learners.note(|progress| progress.merge(loaded));
        self.is_loaded = true;
    }

    fn select_learner(&mut self, name: &str, runs: &Runs, exercise: &mut Exercise) {
        if !self.learners.is_named(name) {
            self.claim_attempts(runs);
            *exercise = Exercise::default();
        }
        self.learners.select(name);
        (self.name, self.is_loaded) = (self.learners.name().to_owned(), false);
    }

    /// The name under which the progress of the open lesson is kept.
    fn lesson_key(&self) -> Option<&str> {
        self.sitting()?.key.as_deref()
    }

    /// Notes a result of the open lesson or drill in the learner's progress.
    pub(crate) fn note_status(&mut self, status: Status, runs: &Runs) -> Vec<Effect> {
        if let Some(number) = self.on_call().map(|on_call| on_call.drill.number) {
            self.learners.note(|progress| progress.finish_drill(number, status));
        } else if let Some(key) = self.lesson_key().map(str::to_owned) {
            self.learners.note(|progress| progress.finish(&key, status));
        } else {
            return Vec::new();
        }
        self.claim_attempts(runs);
        vec![Effect::KeepProgress]
    }

    /// Whether the learner has seen the solution: in this sitting, or before, as the progress says.
    pub(crate) fn is_assisted(&self, exercise: &Exercise) -> bool {
        let progress = self.learners.progress();
        let status = match (self.on_call(), self.lesson_key()) {
            (Some(on_call), _) => progress.drill(on_call.drill.number),
            (None, Some(key)) => progress.lesson(key).status,
            (None, None) => Status::New,
        };
        exercise.saw_solution || status.is_helped()
    }

    pub(crate) fn status_if_solved(&self, exercise: &Exercise) -> Status {
        if self.is_assisted(exercise) { Status::Assisted } else { Status::Solved }
    }

    pub(crate) fn hand_in(&self, exercise: &Exercise) -> HandIn {
        let learner = if self.page.is_some() { self.learners.name() } else { &self.name };
        let (hints, saw_solution) = (exercise.hints, self.is_assisted(exercise));
        HandIn { learner: learner.trim().to_owned(), hints, saw_solution }
    }

    /// Makes the runs that have no owner the present learner's. A drill, or a lesson without
    /// variants, is the same scenario for everybody, and the next learner must not continue it.
    fn claim_attempts(&mut self, runs: &Runs) {
        let saved = runs.all_saved().map(|run| attempt_mark(&run.scenario, &run.record));
        let shown = attempt_mark(&runs.shown.scenario, &runs.shown.record());
        self.learners.claim(saved.chain([shown]).collect());
    }
}
