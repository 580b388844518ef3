//! The end of an exercise: the progress that it makes, the help that was taken, and the answer that
//! a learner hands in.

use course::Status;
use scenario::Scenario;

use super::classroom::lesson::STAGE;
use super::exercise::Exercise;
use super::share::file_name;
use super::{Effect, Mode, Model, Remembered};

impl Exercise {
    /// Remembers the hints and the look at the solution, so that a reload does not undo them.
    pub(super) fn kept_help(&self, scenario: &Scenario) -> Effect {
        let (hints, saw_solution) = (self.hints, self.saw_solution);
        Effect::Remember(
            Remembered::Help,
            format!("{}{hints} {saw_solution}", help_subject(scenario)),
        )
    }

    pub(super) fn recall_help(&mut self, kept: &str, scenario: &Scenario) {
        let help = kept.strip_prefix(&help_subject(scenario));
        if let Some((hints, saw_solution)) = help.and_then(|help| help.split_once(' ')) {
            self.hints = hints.parse().unwrap_or_default();
            self.saw_solution = saw_solution == "true";
        }
    }
}

fn help_subject(scenario: &Scenario) -> String {
    format!("{} {} ", scenario.id, scenario.variant)
}

impl Model {
    /// The effects of a solved exercise. In the lab, the address bar then holds the answer.
    pub(super) fn note_solved(&mut self) -> Vec<Effect> {
        let Some(attempt) = self.attempt() else { return Vec::new() };
        if self.classroom.sitting().is_some() {
            // The keyboard is in the picture or the console, far from "Next lesson".
            let mut effects = vec![Effect::Focus(STAGE.into())];
            let status = if attempt.is_played {
                Status::Played
            } else {
                self.classroom.status_if_solved(&self.exercise)
            };
            effects.extend(self.classroom.note_status(status, &self.runs));
            return effects;
        }
        let link = (!self.is_in_course()).then(|| self.answer_link().ok()).flatten();
        Vec::from_iter(link.map(Effect::SetAddress))
    }

    /// Whether the exercise can be handed in. In the course, the name has selected the variant, so
    /// it cannot be added afterwards.
    pub(crate) fn can_hand_in(&self) -> bool {
        let has_name = !self.classroom.learners.name().is_empty();
        self.mode != Mode::Embed && (has_name || !self.is_in_course())
    }

    fn answer_link(&mut self) -> Result<String, scenario::Text> {
        self.runs.shown.capture();
        let saved = self.runs.shown.saved(None);
        let link = course::answer_link(&saved, &self.classroom.hand_in(&self.exercise))?;
        Ok(format!("{}#{link}", self.lab_address()))
    }

    pub(super) fn copy_answer(&mut self) -> Vec<Effect> {
        let link = self.answer_link();
        let mut effects = vec![self.kept()];
        if let Ok(link) = &link {
            effects.extend((!self.is_in_course()).then(|| Effect::SetAddress(link.clone())));
            // Later, so that the link's field is there to be selected if copying fails.
            effects.push(Effect::Later(super::ClassroomMsg::Copy(link.clone()).into()));
        }
        self.exercise.answer = Some(link);
        effects
    }

    pub(super) fn save_answer(&mut self) -> Effect {
        self.runs.shown.capture();
        let (saved, hand_in) =
            (self.runs.shown.saved(None), self.classroom.hand_in(&self.exercise));
        let letters = hand_in.learner.chars().filter(|c| c.is_alphanumeric());
        let ending = format!("-answer-{}.scn", letters.take(30).collect::<String>());
        let name = match self.classroom.on_call() {
            // A drill's ID names its cause.
            Some(on_call) => {
                format!("regionscope {}{ending}", on_call.drill.number).replace(' ', "-")
            }
            None => file_name(&saved.scenario, &ending),
        };
        Effect::Save { name, kind: "text/plain", text: course::answer_file(&saved, &hand_in) }
    }
}
