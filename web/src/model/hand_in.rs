//! The end of an exercise: the progress that it makes, the help that was taken, and the answer that
//! a learner hands in.

use course::Status;
use scenario::Scenario;

use super::classroom::lesson::STAGE;
use super::exercise::Exercise;
use super::share::file_name;
use super::{Effect, Mode, Model, Remembered};

impl Exercise {
    /// Returns the effect that stores which help was taken, so that a reload does not undo it.
    pub(super) fn kept_help(&self, scenario: &Scenario) -> Effect {
        let (hints, saw_solution) = (self.hints, self.saw_solution);
        Effect::Remember(
            Remembered::Help,
            format!("{}{hints} {saw_solution}", help_subject(scenario)),
        )
    }

    /// Restores the help that was taken from its `stored` text, if that is about this scenario.
    pub(super) fn recall_help(&mut self, stored: &str, scenario: &Scenario) {
        let help = stored.strip_prefix(&help_subject(scenario));
        if let Some((hints, saw_solution)) = help.and_then(|help| help.split_once(' ')) {
            self.hints = hints.parse().unwrap_or_default();
            self.saw_solution = saw_solution == "true";
        }
    }
}

/// The prefix by which the stored help names its scenario.
fn help_subject(scenario: &Scenario) -> String {
    format!("{} {} ", scenario.id, scenario.variant)
}

impl Model {
    /// Records a solved exercise. A lesson saves the progress, and the lab puts the answer's link
    /// into the address bar.
    pub(super) fn note_solved(&mut self) -> Vec<Effect> {
        let Some(attempt) = self.attempt() else { return Vec::new() };
        if self.classroom.sitting().is_some() {
            // The focus is in the picture or the console, far from "Next lesson".
            let mut effects = vec![Effect::Focus(STAGE.into())];
            let status = if attempt.is_played {
                Status::Played
            } else {
                self.classroom.status_if_solved(&self.exercise)
            };
            effects.extend(self.classroom.note_status(status, &self.runs));
            return effects;
        }
        if self.activity().is_course() {
            return Vec::new();
        }
        self.answer_link().map(Effect::SetAddress).into_iter().collect()
    }

    /// Whether the exercise can be handed in. In the course, the name has selected the variant, so
    /// it cannot be added afterwards.
    pub(crate) fn can_hand_in(&self) -> bool {
        let has_name = !self.classroom.learners.name().is_empty();
        self.mode != Mode::Embed && (has_name || !self.activity().is_course())
    }

    fn answer_link(&mut self) -> Result<String, scenario::Text> {
        self.runs.shown.capture();
        let saved = self.runs.shown.saved(None);
        let link = course::answer_link(&saved, &self.classroom.hand_in(&self.exercise))?;
        Ok(format!("{}#{link}", self.lab_address()))
    }

    /// Makes the answer's link, shows it, and copies it to the clipboard.
    pub(super) fn copy_answer(&mut self) -> Vec<Effect> {
        let link = self.answer_link();
        let mut effects = vec![self.kept()];
        if let Ok(link) = &link {
            if !self.activity().is_course() {
                effects.push(Effect::SetAddress(link.clone()));
            }
            // Later, so that the link's field is there to be selected if copying fails.
            effects.push(Effect::Later(super::ClassroomMsg::Copy(link.clone()).into()));
        }
        self.exercise.answer = Some(link);
        effects
    }

    /// Returns the effect that downloads the answer as a file, named after the learner.
    pub(super) fn save_answer(&mut self) -> Effect {
        const MAX_NAME_CHARS: usize = 30;
        self.runs.shown.capture();
        let saved = self.runs.shown.saved(None);
        let hand_in = self.classroom.hand_in(&self.exercise);
        let letters = hand_in.learner.chars().filter(|c| c.is_alphanumeric());
        let ending = format!("-answer-{}.scn", letters.take(MAX_NAME_CHARS).collect::<String>());
        let name = match self.classroom.on_call() {
            // A drill's ID would reveal its cause.
            Some(on_call) => {
                format!("regionscope {}{ending}", on_call.drill.number).replace(' ', "-")
            }
            None => file_name(&saved.scenario, &ending),
        };
        Effect::Save { name, kind: "text/plain", text: course::answer_file(&saved, &hand_in) }
    }
}
