//! Drives the run of an on-call drill, in which the student finds and repairs a hidden fault. The
//! *debrief* then judges the attempt, reviews each command, and replays the run in the picture.
//! *Help* is hints and the sight of the solution; a drill that is passed with help counts for less.

use course::{Drill, ProgressStatus};
use scenario::{Run, RunInput, SavedRun};
use sim::Millis;
use sim::ids::SECOND;

use crate::model::Model;
use crate::model::choices::action::InputSubmission;
use crate::model::choices::classroom::CoursePage;
use crate::model::choices::classroom::drill::{DrillEnd, DrillMsg, DrillState, is_attempt_spent};
use crate::model::choices::classroom::lesson::STAGE_ID;
use crate::model::messages::{Effect, SeekTarget, Update};

/// How long before a command its replay begins, so that the state before it can be seen.
const LEAD_IN_MS: u64 = 3 * SECOND;

impl Model {
    /// Opens a drill, and continues the student's last run of it if there is one.
    pub(super) fn open_drill(&mut self, drill: Drill) -> Update {
        let start = Run::at_exercise_start(drill.scenario.clone());
        let record = start.record().clone();
        self.resume_or_start(SavedRun {
            scenario: drill.scenario.clone(),
            record,
            viewed_at: None,
        });
        self.choices.classroom.page =
            Some(CoursePage::Drill(Box::new(DrillState::new(drill, &start))));
        self.play_freely();
        Update::redraw()
    }

    /// Handles a message of the open drill. Naming the cause and finishing apply only before the
    /// debrief, and the review and the replay only during it.
    pub(super) fn handle_drill(&mut self, msg: DrillMsg) -> Update {
        let Some(CoursePage::Drill(state)) = &mut self.choices.classroom.page else {
            return Update::nothing();
        };
        match (msg, &mut state.debrief) {
            (DrillMsg::NameCause(cause), None) => {
                self.submit(InputSubmission::Inputs(vec![RunInput::NameCause(cause.to_owned())]))
            }
            (DrillMsg::Finish, None) => self.finish_drill(),
            // The review is done in slices, so that the page stays responsive.
            (DrillMsg::Review, Some((_, review))) => {
                review.work_slice();
                if review.is_done() {
                    return Update::redraw();
                }
                Update {
                    redraw: false,
                    effects: vec![Effect::SendNextTurn(DrillMsg::Review.into())],
                }
            }
            (DrillMsg::Replay(moment), Some(_)) => self.replay_from(moment),
            (DrillMsg::Restart, _) => self.restart_drill(),
            (DrillMsg::NameCause(_) | DrillMsg::Finish, Some(_))
            | (DrillMsg::Review | DrillMsg::Replay(_), None) => Update::nothing(),
        }
    }

    /// Begins the drill again. If the student has begun a repair or seen the debrief, the next
    /// attempt counts as one with help.
    fn restart_drill(&mut self) -> Update {
        let Some(CoursePage::Drill(state)) = &mut self.choices.classroom.page else {
            return Update::nothing();
        };
        // During a replay the run has not reached the student's commands yet, so it cannot tell
        // whether the repair was begun. An open debrief counts as help in any case.
        if self.runs.current.is_replaying() && state.debrief.is_none() {
            return Update::nothing();
        }

        let start = SavedRun::at_exercise_start(state.drill.scenario.clone());
        let mut effects = vec![Effect::Focus(STAGE_ID.into())];
        let had_debrief = state.debrief.take().is_some();
        state.end = None;
        if had_debrief || is_attempt_spent(self.runs.run()) {
            self.choices.exercise.saw_solution = true;
            effects.extend(self.choices.classroom.record_status(ProgressStatus::Shown, &self.runs));
        }

        self.start_run(start);
        self.choices.console.clear();
        self.play_freely();
        effects.extend([self.persist_runs(), self.save_help()]);
        Update { redraw: true, effects }
    }

    /// Judges the run, notes the result, and opens the debrief with a replay of the repair.
    fn finish_drill(&mut self) -> Update {
        let status_if_passed = self.choices.classroom.status_if_solved(&self.choices.exercise);
        let Some(CoursePage::Drill(state)) = &mut self.choices.classroom.page else {
            return Update::nothing();
        };
        // A run that is still being replayed has not reached the state that is to be judged.
        if self.runs.current.is_replaying() {
            return Update::nothing();
        }

        // Bring the run's recorded state up to date, and judge it.
        self.runs.current.capture();
        let run = self.runs.current.run();
        let Some(is_passed) = state.open_debrief(run) else { return Update::nothing() };
        let first_command_at =
            state.debrief.as_ref().and_then(|(_, review)| Some(review.commands().first()?.at));

        let mut effects = self.record_drill_result(is_passed, status_if_passed);
        // Start the review of the commands. It runs in slices, in later turns of the event loop.
        effects.push(Effect::SendNextTurn(DrillMsg::Review.into()));
        // Stop the simulation, and play the recorded repair from its first command on.
        effects.extend(self.pause().effects);
        if let Some(moment) = first_command_at {
            effects.extend(self.replay_from(moment).effects);
        }
        Update { redraw: true, effects }
    }

    /// Opens the debrief again after a reload. The run is judged at the point where the student
    /// finished it, because a failed repair may have taken effect since.
    pub(super) fn reopen_debrief(&mut self, end: DrillEnd) -> Vec<Effect> {
        let Some(CoursePage::Drill(state)) = &mut self.choices.classroom.page else {
            return Vec::new();
        };
        let mut record = self.runs.current.record().truncated(end.at);
        record.inputs.truncate(end.input_count);
        let Ok(run) = Run::replay(state.drill.scenario.clone(), &record) else { return Vec::new() };
        state.open_debrief(&run);
        vec![Effect::SendNextTurn(DrillMsg::Review.into())]
    }

    /// Records a finished drill in the student's progress, and moves the focus to its debrief. The
    /// debrief of a failed drill shows the solution, which is stored as help that was taken.
    fn record_drill_result(
        &mut self,
        is_passed: bool,
        status_if_passed: ProgressStatus,
    ) -> Vec<Effect> {
        self.choices.exercise.saw_solution |= !is_passed;
        let status = if is_passed { status_if_passed } else { ProgressStatus::Shown };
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
