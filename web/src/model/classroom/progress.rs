//! What a learner does with name and progress: change the one, and save, load or reset the other.

use course::{Progress, digest};
use scenario::{Record, RunInput, Scenario};

use super::{ClassroomMsg, Page};
use crate::model::exercise::Exercise;
use crate::model::file::FileText;
use crate::model::{Effect, Model, Msg, Update};

/// The ID of the element that asks a [`Question`].
pub(crate) const QUESTION: &str = "progress-question";
/// The ID of the heading that gets the focus after the answer.
pub(crate) const HEADING: &str = "progress-title";

/// A message about the learner's name or progress.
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
    /// Leave the question unanswered.
    Cancel,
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

impl Model {
    pub(super) fn use_progress(&mut self, msg: ProgressMsg) -> Update {
        let room = &mut self.classroom;
        let answered = vec![Effect::KeepProgress, Effect::Focus(HEADING.into())];
        let effects = match (msg, room.question.take()) {
            (ProgressMsg::AskName, _) => {
                room.page = Some(Page::Name);
                let mut effects = self.pause().effects;
                effects.push(Effect::Focus("learner".into()));
                effects
            }
            (ProgressMsg::NameInput(name), _) => {
                room.name = name;
                self.exercise.answer = None;
                Vec::new()
            }
            (ProgressMsg::SubmitName, _) => {
                let name = room.name.clone();
                return self.use_progress(ProgressMsg::Select(name));
            }
            (ProgressMsg::Select(name), _) => {
                self.select_learner(&name);
                let mut effects = self.open_classroom(self.classroom.address.clone()).effects;
                effects.extend([Effect::KeepProgress, Effect::Focus("course-title".into())]);
                effects
            }
            (ProgressMsg::Save, _) => vec![Effect::Save {
                name: "regionscope-progress.txt".into(),
                kind: "text/plain",
                text: room.learners.progress().to_string(),
            }],
            (ProgressMsg::Load(text), _) => self.load_progress(text),
            (ProgressMsg::LoadAsTheirs, Some(Question::Whose(loaded))) => {
                self.select_learner(&loaded.learner);
                self.add_progress(loaded);
                answered
            }
            (ProgressMsg::LoadAsMine, Some(Question::Whose(loaded))) => {
                self.add_progress(loaded);
                answered
            }
            (ProgressMsg::AskReset, _) => {
                (room.question, room.is_loaded) = (Some(Question::Reset), false);
                vec![Effect::Focus(QUESTION.into())]
            }
            (ProgressMsg::Reset, Some(Question::Reset)) => {
                self.claim_attempts();
                self.classroom.learners.reset();
                answered
            }
            (ProgressMsg::LoadAsTheirs | ProgressMsg::LoadAsMine, _)
            | (ProgressMsg::Reset | ProgressMsg::Cancel, _) => answered,
        };
        Update { redraw: true, effects }
    }

    fn load_progress(&mut self, text: FileText) -> Vec<Effect> {
        let room = &mut self.classroom;
        (room.is_loaded, room.problem) = (false, None);
        let loaded = match text.map_err(Into::into).and_then(|text| Progress::parse(&text)) {
            Ok(loaded) => loaded,
            Err(why) => {
                room.problem = Some(why);
                return Vec::new();
            }
        };
        if !loaded.learner.is_empty() && !room.learners.is_named(&loaded.learner) {
            if !room.learners.name().is_empty() {
                room.question = Some(Question::Whose(loaded));
                return vec![Effect::Focus(QUESTION.into())];
            }
            self.select_learner(&loaded.learner);
        }
        self.add_progress(loaded);
        vec![Effect::KeepProgress]
    }

    fn add_progress(&mut self, mut loaded: Progress) {
        loaded.learner.clear();
        self.classroom.learners.note(|progress| progress.merge(loaded));
        self.classroom.is_loaded = true;
    }

    fn select_learner(&mut self, name: &str) {
        if !self.classroom.learners.is_named(name) {
            self.claim_attempts();
            self.exercise = Exercise::default();
        }
        let room = &mut self.classroom;
        room.learners.select(name);
        (room.name, room.is_loaded) = (room.learners.name().to_owned(), false);
    }

    /// Makes the runs that have no owner the present learner's. A drill, or a lesson without
    /// variants, is the same scenario for everybody, and the next learner must not continue it.
    pub(in crate::model) fn claim_attempts(&mut self) {
        let saved = self.runs.all_saved().map(|run| attempt_mark(&run.scenario, &run.record));
        let shown = attempt_mark(&self.runs.shown.scenario, &self.runs.shown.record());
        self.classroom.learners.claim(saved.chain([shown]).collect());
    }
}

impl From<ProgressMsg> for Msg {
    fn from(msg: ProgressMsg) -> Self {
        ClassroomMsg::Progress(msg).into()
    }
}
