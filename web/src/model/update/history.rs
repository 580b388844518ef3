//! Shows the branches that the history names, and decides when an earlier moment is replayed.

use scenario::Record;
use sim::Millis;
use view::inspect::Tab;
use view::scene::Layer;

use crate::model::clock::Playing;
use crate::model::history::{BranchRow, History, Jump, Past};
use crate::model::journal::Section;
use crate::model::session::OnReady;
use crate::model::{BranchMsg, Effect, Mode, Model, Notice, Update};

impl Model {
    pub(crate) fn history(&self) -> History<'_> {
        let set_up = self.share.set_up.as_ref();
        History { runs: &self.runs, set_up, is_in_course: self.is_in_course() }
    }

    /// Undo also brings back a cluster that has just been removed.
    pub(crate) fn can_undo(&self) -> bool {
        matches!(self.notice, Some(Notice::Removed(_))) || self.history().can_undo()
    }

    pub(crate) fn branch_rows(&self) -> Vec<BranchRow> {
        self.history().rows(self.lang)
    }

    pub(crate) fn use_branches(&mut self, msg: BranchMsg) -> Update {
        let jump = match (msg, self.notice) {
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
        match self.runs_by_itself() {
            true => self.play_freely(),
            false => self.playback.clock.playing = Playing::Paused,
        }
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// Shows the run that has the first `inputs` of a record and ends at `until`.
    pub(crate) fn show_branch(
        &mut self,
        record: &Record,
        inputs: usize,
        until: Millis,
        on_ready: OnReady,
    ) {
        self.change_run(|runs| runs.show(runs.shown.branch(record, inputs, until, on_ready)));
    }

    /// Has the run replayed to the moment that is looked at, if an inspector or a Region needs it.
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

    /// While time passes, only Raft logs keep the replay going: they are not recorded.
    fn may_replay_past(&self) -> bool {
        (!self.playback.clock.is_playing() || self.viewing.scene.layers.has(Layer::Logs))
            && !self.runs.shown.is_replaying()
    }

    pub(crate) fn is_replaying_past(&self) -> bool {
        self.past.is_under_way() && (self.may_replay_past() || self.past.has_questions())
    }

    /// Does a slice of that replay, and shows its result. Returns whether there is more to do.
    pub(crate) fn work_on_past(&mut self) -> bool {
        self.past.work(&mut self.console, &mut self.advice, self.lang);
        if self.past.is_under_way() {
            return true;
        }
        self.playback.redraw();
        self.inspect();
        false
    }
}
