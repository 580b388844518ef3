//! The student's name and progress on the course's pages: selecting a student, recording results,
//! and saving, loading or resetting the progress. An *attempt* is a run of a lesson or drill. It is
//! *claimed* for a student, so that no other student in this browser continues it.

use course::drill::DrillKey;
use course::{HandIn, Progress, ProgressStatus, stable_hash};
use scenario::{RunInput, RunRecord, Scenario};
use sim::Millis;

use super::{Classroom, CoursePage};
use crate::choices::exercise::ExerciseState;
use crate::choices::file::FileText;
use crate::choices::share::Address;
use crate::messages::Effect;
use crate::runs::{RunKind, Runs, StoredRun};

/// The ID of the element that asks for a [`Confirmation`].
pub const CONFIRMATION_ID: &str = "progress-question";
/// The ID of the heading that gets the focus after the answer.
pub const PROGRESS_HEADING_ID: &str = "progress-title";

#[derive(Clone, Debug, PartialEq)]
pub enum ProgressMsg {
    AskName,
    NameInput(String),
    SubmitName,
    /// Continue as a student who has used this browser before.
    Select(String),
    Save,
    Load(FileText),
    /// Continue as the student of the file that was loaded.
    LoadAsTheirs,
    /// Add the loaded file to the present student's progress, although it has another name.
    LoadAsMine,
    AskReset,
    Reset,
    Cancel,
}

/// The part of a [`ProgressMsg`] that the rest of the page has to handle.
pub enum ProgressRequest {
    Effects(Vec<Effect>),
    /// Stop the run, since the page now asks for the name.
    Pause,
    /// Open this address again, for the student who was selected.
    Reopen(Address),
}

/// A question that the overview asks before it changes the progress.
#[derive(Debug)]
pub enum Confirmation {
    /// The loaded file has another student's name.
    ForeignFile(Progress),
    Reset,
}

/// An ID for a student's attempt that stays the same while the run grows: a hash of the student's
/// first own input and its time. If the run has none, its end time is hashed instead.
pub(crate) fn attempt_id(scenario: &Scenario, record: &RunRecord) -> u64 {
    let (Millis(ms), action) =
        first_own_input(scenario, record).unwrap_or((record.until, String::new()));
    stable_hash(&format!("{} {} {ms} {action}", scenario.id, scenario.variant))
}

/// The time and the text of the student's first input. The lesson's required steps do not count.
pub(crate) fn first_own_input(scenario: &Scenario, record: &RunRecord) -> Option<(Millis, String)> {
    record.inputs.iter().find_map(|input| match &input.action {
        RunInput::StartStep(step) if scenario.steps[*step].optional => {
            Some((input.at, step.to_string()))
        }
        RunInput::Issue { request, .. } => Some((input.at, request.to_string())),
        RunInput::NameCause(cause) => Some((input.at, cause.clone())),
        RunInput::StartStep(_) | RunInput::SetBehaviors { .. } => None,
    })
}

impl Classroom {
    /// Handles a message about the student's name or progress, which also closes any open question.
    /// A change of student resets `exercise`, and leaves `runs` to the previous student.
    pub(crate) fn handle_progress(
        &mut self,
        msg: ProgressMsg,
        runs: &Runs,
        exercise: &mut ExerciseState,
    ) -> ProgressRequest {
        let after_answer = vec![Effect::SyncProgress, Effect::Focus(PROGRESS_HEADING_ID.into())];
        let effects = match (msg, self.confirmation.take()) {
            (ProgressMsg::AskName, _) => {
                self.page = Some(CoursePage::NamePrompt);
                return ProgressRequest::Pause;
            }
            (ProgressMsg::NameInput(name), _) => {
                self.name_input = name;
                exercise.answer_link = None;
                Vec::new()
            }
            (ProgressMsg::SubmitName, _) => {
                let name = self.name_input.clone();
                return self.handle_progress(ProgressMsg::Select(name), runs, exercise);
            }
            (ProgressMsg::Select(name), _) => {
                self.select_student(&name, runs, exercise);
                return ProgressRequest::Reopen(self.address.clone());
            }
            (ProgressMsg::Save, _) => vec![Effect::Download {
                name: "regionscope-progress.txt".into(),
                kind: "text/plain",
                text: self.students.progress().to_string(),
            }],
            (ProgressMsg::Load(text), _) => self.load_progress(text, runs, exercise),
            (ProgressMsg::LoadAsTheirs, Some(Confirmation::ForeignFile(loaded))) => {
                self.select_student(&loaded.student, runs, exercise);
                self.add_progress(loaded);
                after_answer
            }
            (ProgressMsg::LoadAsMine, Some(Confirmation::ForeignFile(loaded))) => {
                self.add_progress(loaded);
                after_answer
            }
            (ProgressMsg::AskReset, _) => {
                self.confirmation = Some(Confirmation::Reset);
                self.has_loaded_progress = false;
                vec![Effect::Focus(CONFIRMATION_ID.into())]
            }
            (ProgressMsg::Reset, Some(Confirmation::Reset)) => {
                // A reset blocks only the student's own attempts, so first claim those that have no
                // owner yet.
                self.claim_attempts(runs);
                self.students.reset();
                self.stored.help.clear();
                after_answer
            }
            // Cancelled, or the answer to a question that is no longer open.
            (ProgressMsg::LoadAsTheirs | ProgressMsg::LoadAsMine, _)
            | (ProgressMsg::Reset | ProgressMsg::Cancel, _) => after_answer,
        };
        ProgressRequest::Effects(effects)
    }

    /// Merges a progress file into the student's progress. If the file has another student's name,
    /// asks whose it is, unless the current student is anonymous and simply takes that name.
    fn load_progress(
        &mut self,
        text: FileText,
        runs: &Runs,
        exercise: &mut ExerciseState,
    ) -> Vec<Effect> {
        self.has_loaded_progress = false;
        self.error = None;
        let loaded = match text.map_err(Into::into).and_then(|text| Progress::from_file(&text)) {
            Ok(loaded) => loaded,
            Err(error) => {
                self.error = Some(error);
                // The error is shown below the title, far from the button that loads a file.
                return vec![Effect::Focus("course-title".into())];
            }
        };

        let has_other_name = !loaded.student.is_empty() && !self.students.is_named(&loaded.student);
        if has_other_name {
            if !self.students.name().is_empty() {
                self.confirmation = Some(Confirmation::ForeignFile(loaded));
                return vec![Effect::Focus(CONFIRMATION_ID.into())];
            }
            self.select_student(&loaded.student, runs, exercise);
        }
        self.add_progress(loaded);
        vec![Effect::SyncProgress]
    }

    /// Merges loaded results into the current student's progress, whatever name they have.
    fn add_progress(&mut self, mut loaded: Progress) {
        loaded.student.clear();
        self.students.update_progress(|progress| progress.merge(loaded));
        self.has_loaded_progress = true;
    }

    /// Continues as the student of this name. The runs so far stay with the previous student.
    fn select_student(&mut self, name: &str, runs: &Runs, exercise: &mut ExerciseState) {
        if !self.students.is_named(name) {
            self.claim_attempts(runs);
            // The next student must not inherit the hints.
            *exercise = ExerciseState::default();
            self.stored.help.clear();
        }
        self.students.select(name);
        self.name_input = self.students.name().to_owned();
        self.has_loaded_progress = false;
    }

    /// The name under which the progress of the open lesson, or of a dealt drill, is kept.
    fn lesson_key(&self) -> Option<&str> {
        match self.drill() {
            Some(state) => state.dealt_key.as_deref(),
            None => Some(&self.lesson()?.progress_key),
        }
    }

    /// The key of the open drill, if that is one of the library's.
    fn drill_key(&self) -> Option<DrillKey> {
        self.drill()?.drill.key
    }

    /// Records a result of the open lesson or drill in the student's progress, and returns the
    /// effect that stores it.
    pub(crate) fn record_status(&mut self, status: ProgressStatus, runs: &Runs) -> Vec<Effect> {
        if let Some(drill_key) = self.drill_key() {
            self.students.update_progress(|progress| progress.finish_drill(drill_key, status));
        } else if let Some(key) = self.lesson_key().map(str::to_owned) {
            let round = self.drill().and(self.round_in_address());
            self.students.update_progress(|progress| {
                progress.finish_lesson(&key, status);
                if let Some(round) = round {
                    progress.record_step(&key, round);
                }
            });
        } else {
            return Vec::new();
        }
        self.claim_attempts(runs);
        vec![Effect::SyncProgress]
    }

    /// The key of the open lesson or drill, if the student's progress covers it.
    fn exercise_key(&self) -> Option<String> {
        match self.drill_key() {
            Some(key) => Some(key.exercise_key()),
            None => self.lesson_key().map(str::to_owned),
        }
    }

    /// The student's best result so far in the open lesson or drill.
    pub(crate) fn recorded_status(&self) -> ProgressStatus {
        let progress = self.students.progress();
        match (self.drill_key(), self.lesson_key()) {
            (Some(key), _) => progress.drill(key),
            (None, Some(key)) => progress.lesson(key).status,
            (None, None) => ProgressStatus::New,
        }
    }

    /// Records the hints of the open lesson or drill, so that an answer that is handed in later
    /// still states them. Hints that are read after solving it do not count.
    pub(crate) fn record_hints(&mut self, count: usize) -> Vec<Effect> {
        let Some(key) = self.exercise_key() else { return Vec::new() };
        if self.recorded_status().is_solved() {
            return Vec::new();
        }
        self.students.record_hints(key, count);
        vec![Effect::SyncProgress]
    }

    /// Whether the student has seen the solution or the cause: during this visit, or earlier, as
    /// the progress says.
    pub fn is_assisted(&self, exercise: &ExerciseState) -> bool {
        exercise.is_assisted() || self.recorded_status().saw_solution()
    }

    pub(crate) fn status_if_solved(&self, exercise: &ExerciseState) -> ProgressStatus {
        if self.is_assisted(exercise) { ProgressStatus::Assisted } else { ProgressStatus::Solved }
    }

    /// Whether "Submit" has a field for the name, because no student is selected. In the lab, none
    /// ever is.
    pub fn asks_name_at_hand_in(&self) -> bool {
        self.page.is_none() || self.students.name().is_empty()
    }

    /// Keeps the name that an anonymous student of the course has typed at "Submit". The name of a
    /// student who has results here is not taken: that would swap the progress of the open task.
    pub(crate) fn remember_typed_name(&mut self) -> Vec<Effect> {
        let name = self.name_input.trim();
        let is_anonymous = self.page.is_some() && self.students.name().is_empty();
        if !is_anonymous || name.is_empty() || !self.students.is_new_name(name) {
            return Vec::new();
        }
        self.students.select(name);
        vec![Effect::SyncProgress]
    }

    /// The student's name and the help that was taken, as they accompany an answer.
    pub(crate) fn hand_in(&self, exercise: &ExerciseState) -> HandIn {
        let student =
            if self.asks_name_at_hand_in() { &self.name_input } else { self.students.name() };
        let earlier_hints = self.exercise_key().map_or(0, |key| self.students.hints_taken(&key));
        HandIn {
            student: student.trim().to_owned(),
            hints: exercise.hints_shown.max(earlier_hints),
            saw_solution: self.is_assisted(exercise),
        }
    }

    /// Whether a stored run is this student's own work. One that was only viewed from a link, or
    /// that compares clusters, is no attempt.
    pub(crate) fn is_own_attempt(&self, run: &StoredRun) -> bool {
        run.kind == RunKind::Own
            && run.record.clusters.len() == 1
            && self.students.may_continue(attempt_id(&run.scenario, &run.record))
    }

    /// Makes the runs that have no owner the present student's. A drill, or a lesson without
    /// variants, is the same scenario for everybody, and the next student must not continue it.
    fn claim_attempts(&mut self, runs: &Runs) {
        let saved = runs.all_saved().map(|run| attempt_id(&run.scenario, &run.record));
        let shown = attempt_id(&runs.current.scenario, &runs.current.record());
        self.students.claim(saved.chain([shown]).collect());
    }
}
