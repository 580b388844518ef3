//! The end of an exercise: the progress that it makes, the help that was taken, and the answer that
//! a learner hands in.

use course::ProgressStatus;
use scenario::Scenario;

use crate::model::choices::classroom::ClassroomMsg;
use crate::model::choices::classroom::lesson::STAGE_ID;
use crate::model::choices::exercise::ExerciseState;
use crate::model::choices::screen::LayoutMode;
use crate::model::choices::settings::StoredValue;
use crate::model::choices::share::file_name;
use crate::model::{Effect, Model};

impl ExerciseState {
    /// Returns the effect that stores which help was taken, so that a reload does not undo it.
    pub(crate) fn persist_help(&self, scenario: &Scenario) -> Effect {
        Effect::PersistValue(StoredValue::ExerciseHelp, self.serialize_help(scenario))
    }

    fn serialize_help(&self, scenario: &Scenario) -> String {
        format!("{}{} {}", help_prefix(scenario), self.hints_shown, self.saw_solution)
    }

    /// Restores the help that was taken from its `stored` text, if that is about this scenario. The
    /// text is the scenario's prefix, the number of hints, and whether the solution was seen.
    fn restore_help(&mut self, stored: &str, scenario: &Scenario) {
        let help = stored.strip_prefix(&help_prefix(scenario));
        if let Some((hints, saw_solution)) = help.and_then(|help| help.split_once(' ')) {
            self.hints_shown = hints.parse().unwrap_or_default();
            self.saw_solution = saw_solution == "true";
        }
    }
}

/// The prefix by which the stored help names its scenario.
fn help_prefix(scenario: &Scenario) -> String {
    format!("{} {} ", scenario.id, scenario.variant)
}

/// A learner's name as a part of a file name.
pub(crate) fn name_for_file(learner: &str) -> String {
    const MAX_NAME_CHARS: usize = 30;
    learner.chars().filter(|c| c.is_alphanumeric()).take(MAX_NAME_CHARS).collect()
}

impl Model {
    /// Returns the effect that stores the help taken in the current exercise.
    pub(crate) fn save_help(&mut self) -> Effect {
        let scenario = &self.runs.current.scenario;
        // The course counts hints for each learner, and the next one must not inherit them.
        if !self.activity().is_course() {
            self.classroom.stored.help = self.exercise.serialize_help(scenario);
        }
        self.exercise.persist_help(scenario)
    }

    /// Shows the saved run with this number, with the help that was taken in its exercise.
    pub(crate) fn continue_saved_run(&mut self, number: u32) {
        self.change_run(|runs| runs.switch_to(number));
        self.exercise.restore_help(&self.classroom.stored.help, &self.runs.current.scenario);
    }

    /// Records a solved exercise. A lesson saves the progress, and the lab puts the answer's link
    /// into the address bar.
    pub(crate) fn record_solved(&mut self) -> Vec<Effect> {
        let Some(attempt) = self.attempt() else { return Vec::new() };
        if let Some(lesson) = self.classroom.lesson_mut() {
            lesson.was_solved |= !attempt.is_solution_played;
            // Move the focus to the lesson's panel, which now offers the next lesson.
            let mut effects = vec![Effect::Focus(STAGE_ID.into())];
            let status = if attempt.is_solution_played {
                ProgressStatus::Played
            } else {
                self.classroom.status_if_solved(&self.exercise)
            };
            effects.extend(self.classroom.record_status(status, &self.runs));
            return effects;
        }
        // A drill's result is recorded in its debrief.
        if self.activity().is_course() {
            return Vec::new();
        }
        self.answer_link().map(Effect::SetAddress).into_iter().collect()
    }

    /// Whether the exercise can be handed in. In the course, the learner must have given a name
    /// before starting, because the name selects the variant of the exercise.
    pub(crate) fn can_hand_in(&self) -> bool {
        let has_name = !self.classroom.learners.name().is_empty();
        self.mode != LayoutMode::Embed && (has_name || !self.activity().is_course())
    }

    /// The lab's address with the whole run as an answer to hand in, or why it has no link.
    fn answer_link(&mut self) -> Result<String, scenario::Text> {
        self.runs.current.capture();
        let saved = self.runs.current.to_saved_run(None);
        let link = course::answer_link(&saved, &self.classroom.hand_in(&self.exercise))?;
        Ok(format!("{}#{link}", self.lab_address()))
    }

    /// Makes the answer's link, shows it, and copies it to the clipboard.
    pub(crate) fn copy_answer(&mut self) -> Vec<Effect> {
        let link = self.answer_link();
        let mut effects = vec![self.persist_runs()];
        if let Ok(link) = &link {
            // In the course, the address has to keep naming the lesson.
            if !self.activity().is_course() {
                effects.push(Effect::SetAddress(link.clone()));
            }
            // Copy in the next turn, after the link's field is drawn. If copying fails, the link
            // can then be selected in that field.
            effects.push(Effect::SendNextTurn(ClassroomMsg::Copy(link.clone()).into()));
        }
        self.exercise.answer_link = Some(link);
        effects
    }

    /// Returns the effect that downloads the answer as a file, named after the learner.
    pub(crate) fn download_answer(&mut self) -> Effect {
        // Bring the run up to date, and store it without a cursor, so that it opens at its end.
        self.runs.current.capture();
        let saved = self.runs.current.to_saved_run(None);
        let hand_in = self.classroom.hand_in(&self.exercise);
        let suffix = format!("-answer-{}.scn", name_for_file(&hand_in.learner));
        let name = match self.classroom.drill() {
            // A drill's ID would reveal its cause.
            Some(on_call) => format!("regionscope {}{suffix}", on_call.drill.key).replace(' ', "-"),
            None => file_name(&saved.scenario, &suffix),
        };
        Effect::Download { name, kind: "text/plain", text: course::answer_file(&saved, &hand_in) }
    }
}
