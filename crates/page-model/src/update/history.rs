//! Handles Undo, Redo and the list of branches, and decides when the run is replayed up to an
//! earlier moment. That replay gives inspectors and Raft logs what the recorded views lack.
//! A *branch* is another run of the same scenario, which shares its beginning with the current one.

use scenario::{ExerciseStatus, RunRecord};
use sim::Millis;
use view::scene::Layer;
use view::words::clock::Elapsed;

use crate::Model;
use crate::choices::console::{ConsoleEntry, answer_entries};
use crate::choices::notice::Notice;
use crate::messages::{BranchMsg, Effect, Update};
use crate::runs::branches::UndoTarget;
use crate::runs::clock::PlayMode;
use crate::runs::journal::JournalSection;
use crate::runs::past::PastReplay;
use crate::runs::session::AfterReplay;

impl Model {
    /// Handles Undo and Redo, and the switch to or the deletion of a saved branch.
    pub(crate) fn handle_branch(&mut self, msg: BranchMsg) -> Update {
        let mut undo_note = None;
        let left_run = self.runs.current.number;
        let goes_back = self.choices.earlier_run.map(BranchMsg::Switch) == Some(msg);
        let target = match (msg, self.choices.notice) {
            // Right after a cluster was removed, Undo brings it back.
            (BranchMsg::Switch(number), _)
            | (BranchMsg::Undo, Some(Notice::ClusterRemoved(number))) => {
                self.choices.notice = None;
                Some(UndoTarget::Saved(number))
            }
            (BranchMsg::Undo, _) => {
                if self.state().branch_history().undoes_command() {
                    undo_note = self.shown.undo_note(self.state());
                }
                self.state().branch_history().undo()
            }
            (BranchMsg::Redo, _) => self.state().branch_history().redo(),
            (BranchMsg::Delete(number), _) => return self.delete_branch(number),
        };

        match target {
            // Redo must not restore the stored number of hints, which may be out of date.
            Some(UndoTarget::Saved(number)) if msg == BranchMsg::Redo => {
                self.change_run(|runs| runs.switch_to(number));
            }
            Some(UndoTarget::Saved(number)) => self.continue_saved_run(number),
            Some(UndoTarget::Branch { record, inputs, until }) => {
                self.show_branch(&record, inputs, until, AfterReplay::default());
            }
            Some(UndoTarget::Stay) => {}
            None => return Update::nothing(),
        }

        self.choices.undo_note = undo_note;
        // After "Go back to it", the same offer leads to the run that was just left.
        if goes_back && self.runs.saved(left_run).is_some() {
            self.choices.earlier_run = Some(left_run);
        }

        // Pages that play by themselves go on in the new branch; the others wait for Play.
        if self.state().plays_automatically() {
            self.play_freely();
        } else {
            self.runs.playback.clock.mode = PlayMode::Paused;
        }
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }

    /// Deletes the saved run with this number, from the page and from browser storage.
    fn delete_branch(&mut self, number: u32) -> Update {
        let mut effects = Vec::new();
        if let Some(run) = self.runs.saved(number) {
            effects.push(Effect::DiscardRun(JournalSection::from_run(run)));
        }
        self.runs.delete(number);
        self.choices.earlier_run.take_if(|earlier| *earlier == number);
        effects.push(self.persist_runs());
        Update { redraw: true, effects }
    }

    /// Shows a new branch that has the first `inputs` of a record and ends at `until`.
    pub(crate) fn show_branch(
        &mut self,
        record: &RunRecord,
        inputs: usize,
        until: Millis,
        on_ready: AfterReplay,
    ) {
        let mut branch = self.runs.current.branch(record, inputs, until, on_ready);
        // A branch that goes back into the story leaves the exercise.
        if self.runs.run().exercise_start().is_some_and(|start| until < start) {
            branch.set_exercise_status(self.status_to_record(ExerciseStatus::Closed));
        }
        self.change_run(|runs| runs.show(branch));
    }

    /// Offers the way back to the run of the `earlier` record, which a new branch has replaced. The
    /// course has no way to switch between branches.
    pub(crate) fn offer_earlier_run(&mut self, earlier: &RunRecord) {
        if self.state().activity().is_course() {
            return;
        }
        // The run may have been merged into a longer one. An untouched run is not saved at all.
        let saved = self.runs.branches().rfind(|run| earlier.is_prefix_of(&run.record));
        self.choices.earlier_run = saved.map(|run| run.number);
    }

    /// Starts a replay up to the shown moment if that is an earlier one, and an inspector or the
    /// Raft logs need its full state. Drops the replay otherwise.
    pub(crate) fn update_past_replay(&mut self) {
        // Queued queries still need the replay, and dragging the timeline would restart it often.
        if self.runs.past_replay.has_queries() || self.runs.playback.is_scrubbing() {
            return;
        }

        let has_inspector =
            self.state().open_inspector().is_some() || self.choices.panel.shows_why();
        let is_needed = has_inspector || self.shown.focus().scene.layers.has(Layer::Logs);
        let shows_newest = self.runs.playback.cursor.is_none();
        if shows_newest || !is_needed {
            self.runs.past_replay = PastReplay::default();
        } else if self.may_replay_past() {
            self.runs.past_replay.replay_to(&self.runs.current, self.runs.frame.at);
        }
    }

    /// Whether the replay up to the shown moment may run now. During play it runs only for the Raft
    /// logs, which are not recorded.
    fn may_replay_past(&self) -> bool {
        (!self.runs.playback.clock.is_playing() || self.shown.focus().scene.layers.has(Layer::Logs))
            && !self.runs.current.is_replaying()
    }

    pub(crate) fn is_replaying_past(&self) -> bool {
        self.runs.past_replay.is_under_way()
            && (self.may_replay_past() || self.runs.past_replay.has_queries())
    }

    /// Does a slice of the replay up to the shown moment. Returns whether there is more to do.
    pub(crate) fn work_on_past_replay(&mut self) -> bool {
        let queries = self.runs.past_replay.work_slice();
        if !queries.is_empty() {
            self.answer_past_queries(&queries);
        }
        if self.runs.past_replay.is_under_way() {
            return true;
        }
        self.needs_redraw = true;
        false
    }

    /// Prints the answers to the replayed run's requests at these indices, each with its moment
    /// before the line, and starts the search for advice on them.
    fn answer_past_queries(&mut self, queries: &[usize]) {
        let Some(run) = self.runs.past_replay.ready_run() else { return };
        let lang = self.choices.lang;
        let time = Elapsed(run.now());
        let entries = queries.iter().flat_map(|issued| answer_entries(run, *issued, lang));
        self.choices.console.show_answer(
            entries.map(|entry| ConsoleEntry { line: format!("[{time}] {}", entry.line), ..entry }),
        );
        for &issued in queries {
            let clusters = self.runs.advice.start_for_request(run, issued);
            let line = run.command_text(&run.issued()[issued].request);
            self.choices.console.announce_advice(&line, clusters, lang);
        }
    }
}
