//! The end of an exercise: the progress that it makes, the help that was taken, and the answer that
//! a learner hands in.

use course::ProgressStatus;

use crate::model::Model;
use crate::model::choices::classroom::ClassroomMsg;
use crate::model::choices::classroom::lesson::STAGE_ID;
use crate::model::choices::exercise::name_for_file;
use crate::model::choices::share::file_name;
use crate::model::messages::Effect;

impl Model {
    /// Returns the effect that stores the help taken in the current exercise.
    pub(crate) fn save_help(&mut self) -> Effect {
        let scenario = &self.runs.current.scenario;
        // The course counts hints for each learner, and the next one must not inherit them.
        if !self.state().activity().is_course() {
            self.choices.classroom.stored.help = self.choices.exercise.serialize_help(scenario);
        }
        self.choices.exercise.persist_help(scenario)
    }

    /// Shows the saved run with this number, with the help that was taken in its exercise.
    pub(crate) fn continue_saved_run(&mut self, number: u32) {
        self.change_run(|runs| runs.switch_to(number));
        self.choices
            .exercise
            .restore_help(&self.choices.classroom.stored.help, &self.runs.current.scenario);
    }

    /// Records a solved exercise. A lesson saves the progress, and the lab puts the answer's link
    /// into the address bar.
    pub(crate) fn record_solved(&mut self) -> Vec<Effect> {
        let Some(attempt) = self.state().attempt() else { return Vec::new() };
        if let Some(lesson) = self.choices.classroom.lesson_mut() {
            lesson.was_solved |= !attempt.is_solution_played;
            // Move the focus to the lesson's panel, which now offers the next lesson.
            let mut effects = vec![Effect::Focus(STAGE_ID.into())];
            let status = if attempt.is_solution_played {
                ProgressStatus::Played
            } else {
                self.choices.classroom.status_if_solved(&self.choices.exercise)
            };
            effects.extend(self.choices.classroom.record_status(status, &self.runs));
            return effects;
        }
        // A drill's result is recorded in its debrief.
        if self.state().activity().is_course() {
            return Vec::new();
        }
        self.answer_link().map(Effect::SetAddress).into_iter().collect()
    }

    /// The lab's address with the whole run as an answer to hand in, or why it has no link.
    fn answer_link(&mut self) -> Result<String, scenario::Text> {
        self.runs.current.capture();
        let saved = self.runs.current.to_saved_run(None);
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

    /// Returns the effect that downloads the answer as a file, named after the learner.
    pub(crate) fn download_answer(&mut self) -> Effect {
        // Bring the run up to date, and store it without a cursor, so that it opens at its end.
        self.runs.current.capture();
        let saved = self.runs.current.to_saved_run(None);
        let hand_in = self.choices.classroom.hand_in(&self.choices.exercise);
        let suffix = format!("-answer-{}.scn", name_for_file(&hand_in.learner));
        let name = match self.choices.classroom.drill() {
            // A drill's ID would reveal its cause.
            Some(on_call) => format!("regionscope {}{suffix}", on_call.drill.key).replace(' ', "-"),
            None => file_name(&saved.scenario, &suffix),
        };
        Effect::Download { name, kind: "text/plain", text: course::answer_file(&saved, &hand_in) }
    }
}
