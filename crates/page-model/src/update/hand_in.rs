//! The end of an exercise: the progress that it makes, the help that was taken, and the answer that
//! a student hands in.

use course::ProgressStatus;
use course::drill::DrillKey;
use scenario::SavedRun;

use crate::Model;
use crate::choices::classroom::ClassroomMsg;
use crate::choices::classroom::lesson::STAGE_ID;
use crate::choices::exercise::name_for_file;
use crate::choices::settings::StoredValue;
use crate::choices::share::file_name;
use crate::messages::Effect;

impl Model {
    /// Notes the help taken in the current exercise for this tab, and returns the effect that
    /// stores it for a new tab that continues the run.
    pub(crate) fn save_help(&mut self) -> Effect {
        let scenario = &self.runs.current.scenario;
        let help = &mut self.choices.classroom.stored.help;
        *help = self.choices.exercise.add_help_to(help, scenario);
        let line = self.choices.exercise.serialize_help(scenario);
        Effect::PersistValue(StoredValue::ExerciseHelp, line)
    }

    /// Shows the saved run with this number, with the help that was taken in its exercise.
    pub(crate) fn continue_saved_run(&mut self, number: u32) {
        self.change_run(|runs| runs.switch_to(number));
        self.choices
            .exercise
            .restore_help(&self.choices.classroom.stored.help, &self.runs.current.scenario);
    }

    /// Records a lesson's task in the student's progress as soon as the page calls it solved. The
    /// page then offers the next lesson, even while a `wait` is still running.
    pub(super) fn record_solved_task(&mut self) -> Vec<Effect> {
        // An open debrief has the verdict, whatever the cluster does behind it.
        if self.choices.classroom.debrief().is_some() {
            return Vec::new();
        }
        let state = self.state();
        let Some(attempt) = state.attempt().filter(|attempt| state.is_solved_and_settled(attempt))
        else {
            self.choices.exercise.is_success_recorded = false;
            return Vec::new();
        };
        if std::mem::replace(&mut self.choices.exercise.is_success_recorded, true) {
            return Vec::new();
        }

        let classroom = &mut self.choices.classroom;
        let status = if attempt.is_solution_played {
            ProgressStatus::Played
        } else {
            classroom.lesson_mut().expect("only a lesson has a task").was_solved = true;
            classroom.status_if_solved(&self.choices.exercise)
        };
        let mut effects = classroom.record_status(status, &self.runs);
        // The stored run is the proof, which the student hands in later.
        effects.push(self.persist_runs());
        effects
    }

    /// Records it as help once a failure has told the student what a task without a picture hides.
    /// The picture stays hidden until a reload, because the stored help does not tell a shown cause
    /// from a shown solution.
    pub(super) fn record_explained_failure(&mut self) -> Vec<Effect> {
        if self.choices.exercise.saw_cause || !self.state().has_failure_explained_cause() {
            return Vec::new();
        }
        self.choices.exercise.saw_cause = true;
        let mut effects = self.choices.classroom.record_status(ProgressStatus::Shown, &self.runs);
        effects.push(self.save_help());
        effects
    }

    /// Leads on from a solved exercise. A lesson moves the focus to its panel, which offers the
    /// next lesson. The lab puts the answer's link into the address bar.
    pub(crate) fn announce_solved(&mut self) -> Vec<Effect> {
        if self.choices.classroom.lesson().is_some() {
            return vec![Effect::Focus(STAGE_ID.into())];
        }
        // A drill's result comes with its debrief.
        if self.state().activity().is_course() {
            return Vec::new();
        }
        self.answer_link().map(Effect::SetAddress).into_iter().collect()
    }

    /// The run that an open debrief has judged, or else the whole run so far. It has no cursor, so
    /// that it opens at its end.
    fn run_to_hand_in(&mut self) -> SavedRun {
        self.runs.current.capture();
        let mut saved = self.runs.current.to_saved_run(None);
        if let Some(debrief) = self.choices.classroom.debrief() {
            saved.record = debrief.judged.clone();
        }
        saved
    }

    /// The lab's address with the run as an answer to hand in, or why it has no link.
    fn answer_link(&mut self) -> Result<String, scenario::Text> {
        let saved = self.run_to_hand_in();
        let link =
            course::answer_link(&saved, &self.choices.classroom.hand_in(&self.choices.exercise))?;
        Ok(format!("{}#{link}", self.state().lab_address()))
    }

    /// Makes the answer's link, shows it, and copies it to the clipboard.
    pub(crate) fn copy_answer(&mut self) -> Vec<Effect> {
        let link = self.answer_link();
        let mut effects = vec![self.persist_runs()];
        if let Ok(link) = &link {
            // In the course, the address has to keep naming the lesson.
            if !self.state().activity().is_course() {
                effects.push(Effect::SetAddress(link.clone()));
            }
            // Copy in the next turn, after the link's field is drawn. If copying fails, the link
            // can then be selected in that field.
            effects.push(Effect::SendNextTurn(ClassroomMsg::Copy(link.clone()).into()));
        }
        self.choices.exercise.answer_link = Some(link);
        effects
    }

    /// Returns the effect that downloads the answer as a file, named after the student.
    pub(crate) fn download_answer(&mut self) -> Effect {
        let saved = self.run_to_hand_in();
        let hand_in = self.choices.classroom.hand_in(&self.choices.exercise);
        let suffix = format!("-answer-{}.scn", name_for_file(&hand_in.student));
        let name = match self.choices.classroom.drill() {
            // A drill's ID would reveal its cause.
            Some(on_call) => {
                let key = on_call.drill.key.unwrap_or(DrillKey::Ticket(saved.scenario.variant));
                format!("regionscope {key}{suffix}").replace(' ', "-")
            }
            None => file_name(&saved.scenario, &suffix),
        };
        Effect::Download { name, kind: "text/plain", text: course::answer_file(&saved, &hand_in) }
    }
}
