//! The end of an exercise: the progress that it makes, the help that was taken, and the answer that
//! a learner hands in.

use course::{HandIn, Status};

use super::classroom::lesson::STAGE;
use super::share::file_name;
use super::{Effect, Mode, Model};

/// The name under which the browser remembers the help taken in the last exercise.
pub(crate) const HELP: &str = "exercise-help";

impl Model {
    /// The effects of a solved exercise. In the lab, the address bar then holds the answer.
    pub(super) fn note_solved(&mut self) -> Vec<Effect> {
        let Some(attempt) = self.attempt() else { return Vec::new() };
        if self.sitting().is_some() {
            // The keyboard is in the picture or the console, far from "Next lesson".
            let mut effects = vec![Effect::Focus(STAGE.into())];
            let status = if attempt.is_played { Status::Played } else { self.status_if_solved() };
            effects.extend(self.note_status(status));
            return effects;
        }
        let link = (!self.is_in_course()).then(|| self.answer_link().ok()).flatten();
        Vec::from_iter(link.map(Effect::SetAddress))
    }

    /// The name under which the progress of the open lesson is kept.
    fn lesson_key(&self) -> Option<&str> {
        self.sitting()?.key.as_deref()
    }

    /// Notes a result of the open lesson or drill in the learner's progress.
    pub(super) fn note_status(&mut self, status: Status) -> Vec<Effect> {
        if let Some(number) = self.on_call().map(|on_call| on_call.drill.number) {
            self.classroom.learners.note(|progress| progress.finish_drill(number, status));
        } else if let Some(key) = self.lesson_key().map(str::to_owned) {
            self.classroom.learners.note(|progress| progress.finish(&key, status));
        } else {
            return Vec::new();
        }
        self.claim_attempts();
        vec![Effect::KeepProgress]
    }

    /// Whether the learner has seen the solution: in this sitting, or before, as the progress says.
    pub(crate) fn is_assisted(&self) -> bool {
        let progress = self.classroom.learners.progress();
        let status = match (self.on_call(), self.lesson_key()) {
            (Some(on_call), _) => progress.drill(on_call.drill.number),
            (None, Some(key)) => progress.lesson(key).status,
            (None, None) => Status::New,
        };
        self.exercise.saw_solution || status.is_helped()
    }

    pub(super) fn status_if_solved(&self) -> Status {
        if self.is_assisted() { Status::Assisted } else { Status::Solved }
    }

    fn help_subject(&self) -> String {
        let scenario = &self.runs.shown.scenario;
        format!("{} {} ", scenario.id, scenario.variant)
    }

    /// Remembers the hints and the look at the solution, so that a reload does not undo them.
    pub(super) fn kept_help(&self) -> Effect {
        let (hints, saw_solution) = (self.exercise.hints, self.exercise.saw_solution);
        Effect::Remember(HELP, format!("{}{hints} {saw_solution}", self.help_subject()))
    }

    pub(super) fn recall_help(&mut self) {
        let help = self.classroom.memory.help.strip_prefix(&self.help_subject());
        if let Some((hints, saw_solution)) = help.and_then(|help| help.split_once(' ')) {
            self.exercise.hints = hints.parse().unwrap_or_default();
            self.exercise.saw_solution = saw_solution == "true";
        }
    }

    /// Whether the exercise can be handed in. In the course, the name has selected the variant, so
    /// it cannot be added afterwards.
    pub(crate) fn can_hand_in(&self) -> bool {
        let has_name = !self.classroom.learners.name().is_empty();
        self.mode != Mode::Embed && (has_name || !self.is_in_course())
    }

    fn hand_in(&self) -> HandIn {
        let room = &self.classroom;
        let learner = if self.is_in_course() { room.learners.name() } else { &room.name };
        let (hints, saw_solution) = (self.exercise.hints, self.is_assisted());
        HandIn { learner: learner.trim().to_owned(), hints, saw_solution }
    }

    fn answer_link(&mut self) -> Result<String, scenario::Text> {
        self.runs.shown.capture();
        let link = course::answer_link(&self.saved(), &self.hand_in())?;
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
        let (saved, hand_in) = (self.saved(), self.hand_in());
        let letters = hand_in.learner.chars().filter(|c| c.is_alphanumeric());
        let ending = format!("-answer-{}.scn", letters.take(30).collect::<String>());
        let name = match self.on_call() {
            // A drill's ID names its cause.
            Some(on_call) => {
                format!("regionscope {}{ending}", on_call.drill.number).replace(' ', "-")
            }
            None => file_name(&saved.scenario, &ending),
        };
        Effect::Save { name, kind: "text/plain", text: course::answer_file(&saved, &hand_in) }
    }
}
