//! Opens the debrief of a drill or of a lesson's task, reviews its commands, and replays its run.

use course::ProgressStatus;
use sim::Millis;
use sim::ids::SECOND;

use crate::Model;
use crate::choices::classroom::debrief::{AttemptEnd, DebriefMsg, DebriefState};
use crate::choices::classroom::lesson::STAGE_ID;
use crate::messages::{Effect, SeekTarget, Update};

/// How long before a command its replay begins, so that the state before it can be seen.
const LEAD_IN_MS: u64 = 3 * SECOND;

impl Model {
    pub(super) fn handle_debrief(&mut self, msg: DebriefMsg) -> Update {
        let Some(slot) = self.choices.classroom.debrief_slot() else { return Update::nothing() };
        match (msg, slot) {
            (DebriefMsg::Open, None) => self.open_debrief(),
            // The review is done in slices, so that the page stays responsive.
            (DebriefMsg::Review, Some(debrief)) => {
                debrief.review.work_slice();
                if debrief.review.is_done() {
                    return Update::redraw();
                }
                Update {
                    redraw: false,
                    effects: vec![Effect::SendNextTurn(DebriefMsg::Review.into())],
                }
            }
            (DebriefMsg::Replay(moment), Some(_)) => self.replay_from(moment),
            (DebriefMsg::Open, Some(_)) | (DebriefMsg::Review | DebriefMsg::Replay(_), None) => {
                Update::nothing()
            }
        }
    }

    /// Judges the run, notes the result, and opens the debrief with a replay of the repair.
    fn open_debrief(&mut self) -> Update {
        // A run that is still being replayed has not reached the state that is to be judged.
        if self.runs.current.is_replaying() {
            return Update::nothing();
        }

        // Bring the run's recorded state up to date, and judge it.
        self.runs.current.capture();
        let run = self.runs.run();
        let Some(debrief) = DebriefState::from_answer(run.scenario(), run.record().clone()) else {
            return Update::nothing();
        };
        let first_command_at = debrief.review.commands().first().map(|command| command.at);
        let mut effects = self.record_debriefed_attempt(debrief.result.is_passed());
        effects.extend(self.show_debrief(debrief));
        effects.push(self.persist_runs());

        // Stop the simulation, and play the recorded repair from its first command on.
        effects.extend(self.pause().effects);
        if let Some(moment) = first_command_at {
            effects.extend(self.replay_from(moment).effects);
        }
        Update { redraw: true, effects }
    }

    /// Opens the debrief again after a reload. The run is judged from the point where the student
    /// ended it, because a failed repair may have taken effect since.
    pub(super) fn reopen_debrief(&mut self, end: AttemptEnd) -> Vec<Effect> {
        let mut record = self.runs.current.record().truncated(end.at);
        record.inputs.truncate(end.input_count);
        let debrief = DebriefState::from_answer(&self.runs.current.scenario, record);
        debrief.map(|debrief| self.show_debrief(debrief)).unwrap_or_default()
    }

    /// Shows a debrief, and starts its review, which runs in later turns of the event loop.
    fn show_debrief(&mut self, debrief: DebriefState) -> Vec<Effect> {
        let Some(slot) = self.choices.classroom.debrief_slot() else { return Vec::new() };
        self.runs.current.judged = Some(debrief.judged.clone());
        *slot = Some(Box::new(debrief));
        vec![Effect::SendNextTurn(DebriefMsg::Review.into())]
    }

    /// Records the attempt in the student's progress, and moves the focus to its debrief. The
    /// debrief of a failed attempt shows the solution, which is stored as help that was taken.
    fn record_debriefed_attempt(&mut self, is_passed: bool) -> Vec<Effect> {
        self.choices.exercise.saw_solution |= !is_passed;
        if let Some(lesson) = self.choices.classroom.lesson_mut() {
            lesson.was_solved |= is_passed;
        }
        let status = if is_passed {
            self.choices.classroom.status_if_solved(&self.choices.exercise)
        } else {
            ProgressStatus::Shown
        };
        let mut effects = self.choices.classroom.record_status(status, &self.runs);
        effects.push(Effect::Focus(STAGE_ID.into()));
        effects.push(self.save_help());
        effects
    }

    /// Plays the recorded run from shortly before `moment`, but not from before the exercise.
    fn replay_from(&mut self, moment: Millis) -> Update {
        let exercise_start = self.runs.run().exercise_start().unwrap_or(Millis::ZERO);
        let Millis(ms) = moment;
        let lead_in_start = Millis(ms.saturating_sub(LEAD_IN_MS));
        let update = self.seek(SeekTarget::Moment(lead_in_start.max(exercise_start)));
        self.play_freely();
        update
    }
}
