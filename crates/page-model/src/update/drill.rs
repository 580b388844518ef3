//! Drives the run of an on-call drill, in which the student finds and repairs a hidden fault.
//! *Help* is hints and the sight of the solution; a drill that is passed with help counts for less.

use course::{Drill, ProgressStatus};
use scenario::{Run, RunInput, SavedRun};

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::drill::{DrillMsg, DrillState, has_repaired_or_harmed};
use crate::choices::classroom::lesson::STAGE_ID;
use crate::messages::{Effect, Update};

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

    /// Handles a message of the open drill. The cause can be named only before the debrief.
    pub(super) fn handle_drill(&mut self, msg: DrillMsg) -> Update {
        let Some(state) = self.choices.classroom.drill() else { return Update::nothing() };
        match msg {
            DrillMsg::NameCause(_) if state.debrief.is_some() => Update::nothing(),
            DrillMsg::NameCause(cause) => {
                self.submit(InputSubmission::Inputs(vec![RunInput::NameCause(cause.to_owned())]))
            }
            DrillMsg::Restart => self.restart_drill(),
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
        if had_debrief || has_repaired_or_harmed(self.runs.run()) {
            self.choices.exercise.saw_solution = true;
            effects.extend(self.choices.classroom.record_status(ProgressStatus::Shown, &self.runs));
        }

        self.start_run(start);
        self.choices.console.clear();
        self.play_freely();
        effects.extend([self.persist_runs(), self.save_help()]);
        Update { redraw: true, effects }
    }
}
