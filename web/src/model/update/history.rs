//! Handles Undo, Redo and the list of branches, and decides when the run is replayed up to an
//! earlier moment. That replay gives inspectors and Raft logs what the recorded views lack.

use scenario::Record;
use sim::Millis;
use view::inspect::Tab;
use view::scene::Layer;

use crate::model::clock::Playing;
use crate::model::history::{BranchRow, History, Jump, Past};
use crate::model::journal::Section;
use crate::model::refresh::Derived;
use crate::model::session::OnReady;
use crate::model::{BranchMsg, Effect, Mode, Model, Notice, Update};

impl Model {
    pub(crate) fn history(&self) -> History<'_> {
        let set_up = self.share.set_up.as_ref();
        History { runs: &self.runs, set_up, is_in_course: self.activity().is_course() }
    }

    /// Undo also brings back a cluster that has just been removed.
    pub(crate) fn can_undo(&self) -> bool {
        matches!(self.notice, Some(Notice::Removed(_))) || self.history().can_undo()
    }

    pub(crate) fn branch_rows(&self) -> Vec<BranchRow> {
        self.history().rows(self.lang)
    }

    /// Handles Undo and Redo, and the switch to or the deletion of a saved branch.
    pub(crate) fn use_branches(&mut self, msg: BranchMsg) -> Update {
        let jump = match (msg, self.notice) {
            // Right after a cluster was removed, Undo brings it back.
            (BranchMsg::Switch(number), _) | (BranchMsg::Undo, Some(Notice::Removed(number))) => {
                self.notice = None;
                Some(Jump::Saved(number))
            }
            (BranchMsg::Undo, _) => self.history().undo(),
            (BranchMsg::Redo, _) => self.history().redo(),
            (BranchMsg::Delete(number), _) => {
                let discard = self.runs.saved(number).map(Section::of).map(Effect::Discard);
                self.runs.delete(number);
                let effects = discard.into_iter().chain([self.kept()]).collect();
                return Update { redraw: true, effects };
            }
        };

        match jump {
            Some(Jump::Saved(number)) => self.change_run(|runs| runs.switch(number)),
            Some(Jump::Branch { record, inputs, until }) => {
                self.show_branch(&record, inputs, until, OnReady::default());
            }
            Some(Jump::Stay) => {}
            None => return Update::nothing(),
        }
        if self.runs_by_itself() {
            self.play_freely();
        } else {
            self.playback.clock.playing = Playing::Paused;
        }
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// Shows a new branch that has the first `inputs` of a record and ends at `until`.
    pub(crate) fn show_branch(
        &mut self,
        record: &Record,
        inputs: usize,
        until: Millis,
        on_ready: OnReady,
    ) {
        self.change_run(|runs| runs.show(runs.shown.branch(record, inputs, until, on_ready)));
    }

    /// Starts a replay up to the shown moment if that is an earlier one, and an inspector or the
    /// Raft logs need its full state. Drops the replay otherwise.
    pub(crate) fn follow_past(&mut self) {
        if self.past.has_questions() || self.playback.is_scrubbing() {
            return;
        }
        let has_inspector =
            self.mode == Mode::Lab && !matches!(self.side.tab, Tab::Story | Tab::Log);
        let is_needed = has_inspector || self.viewing.scene.layers.has(Layer::Logs);
        if self.playback.cursor.is_none() || !is_needed {
            self.past = Past::default();
        } else if self.may_replay_past() {
            self.past.go_to(&self.runs.shown, self.frame.at);
        }
    }

    /// Whether that replay may run now. During play it does so only for the Raft logs, which are
    /// not recorded.
    fn may_replay_past(&self) -> bool {
        (!self.playback.clock.is_playing() || self.viewing.scene.layers.has(Layer::Logs))
            && !self.runs.shown.is_replaying()
    }

    pub(crate) fn is_replaying_past(&self) -> bool {
        self.past.is_under_way() && (self.may_replay_past() || self.past.has_questions())
    }

    /// Does a slice of the replay up to the shown moment. Returns whether there is more to do.
    pub(crate) fn work_on_past(&mut self) -> bool {
        self.past.work(&mut self.console, &mut self.advice, self.lang);
        if self.past.is_under_way() {
            return true;
        }
        self.playback.redraw();
        self.invalidate(Derived::Inspector);
        false
    }
}
