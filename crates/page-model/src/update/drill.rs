//! Drives the run of an on-call drill, in which the student finds and repairs a hidden fault.
//! *Help* is hints and the sight of the solution; a drill that is passed with help counts for less.

use course::{Drill, Lesson, ProgressStatus};
use scenario::{Run, RunInput, Text};

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::drill::{DrillMsg, DrillStart, DrillState, has_repaired_or_harmed};
use crate::choices::classroom::lesson::STAGE_ID;
use crate::messages::{Effect, Update};

impl Model {
    /// Opens a drill of the library.
    pub(super) fn open_drill(&mut self, drill: Drill) -> Update {
        let start = DrillStart::from_run(&Run::at_exercise_start(drill.scenario.clone()));
        let seed = self.choices.classroom.stored.drill_seed;
        let next_href = drill.key.map(|key| key.next(seed).to_query());
        self.show_drill(DrillState::new(drill, start, next_href));
        Update::redraw()
    }

    /// Shows a drill, and continues the student's last run of it if there is one.
    fn show_drill(&mut self, state: DrillState) {
        self.resume_or_start(state.run_at_start());
        self.choices.classroom.page = Some(CoursePage::Drill(Box::new(state)));
        self.play_freely();
    }

    /// Handles a message of the open drill. The cause can be named only before the debrief.
    pub(super) fn handle_drill(&mut self, msg: DrillMsg) -> Update {
        let is_open = self.choices.classroom.drill().is_some_and(|state| state.debrief.is_none());
        match msg {
            DrillMsg::NameCause(cause) if is_open => {
                self.submit(InputSubmission::Inputs(vec![RunInput::NameCause(cause.to_owned())]))
            }
            DrillMsg::NameCause(_) => Update::nothing(),
            DrillMsg::Restart => self.restart_drill(),
            DrillMsg::DealSlice => self.deal_slice(),
        }
    }

    /// Goes on dealing a drill on a user's cluster, and opens it once it is dealt. The work is done
    /// in slices, so that the page stays responsive.
    fn deal_slice(&mut self) -> Update {
        let classroom = &mut self.choices.classroom;
        let Some(CoursePage::Dealing(dealing)) = &mut classroom.page else {
            return Update::nothing();
        };
        let Some((drill, start)) = dealing.work_slice() else {
            if dealing.has_no_drill {
                return Update::redraw();
            }
            let effects = vec![Effect::SendNextTurn(DrillMsg::DealSlice.into())];
            return Update { redraw: false, effects };
        };
        let skipped = dealing.dealer.skipped().to_vec();
        let view = dealing.view_to_restore.take();

        let mut effects: Vec<Effect> =
            classroom.put_drill_in_address(&drill.scenario).into_iter().collect();
        let next_href = classroom.next_dealt_href(&drill.scenario);
        let add_to_course_href = classroom.add_to_course_href(&drill.scenario);
        self.show_drill(DrillState {
            skipped,
            add_to_course_href,
            ..DrillState::new(drill, start, next_href)
        });
        if let Some(view) = view {
            effects.extend(self.restore_view(&view));
        }
        Update { redraw: true, effects }
    }

    /// The link that deals a drill on the cluster with which the current run began. `None` if its
    /// nodes have no host names.
    fn link_to_drills(&self) -> Option<Result<String, Text>> {
        let cluster = self.runs.saved_run().drill_cluster()?;
        Some(Lesson::from_drill_cluster(&cluster).to_link())
    }

    /// "Page me on this cluster": opens the drill in another tab, so that the run stays.
    pub(crate) fn page_on_cluster(&mut self) -> Update {
        let mut update = Update::redraw();
        match self.state().course_page().zip(self.link_to_drills()) {
            Some((page, Ok(link))) => {
                update.effects.push(Effect::OpenTab(format!("{page}#{link}")))
            }
            Some((_, Err(error))) => self.choices.share.address_error = Some(error),
            None => {}
        }
        update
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

        let start = state.run_at_start();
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
