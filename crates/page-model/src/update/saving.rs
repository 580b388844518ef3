//! Saves the runs in browser storage and restores them, and handles the warnings when that fails.
//! The *journal* is the stored text of all runs.

use course::is_drill;

use crate::Model;
use crate::choices::action::ActionInProgress;
use crate::choices::classroom::CoursePage;
use crate::choices::drawer::DrawerTab;
use crate::choices::notice::{Notice, SavingMsg};
use crate::choices::panel::PanelTab;
use crate::choices::tab_view::TabView;
use crate::messages::{Effect, Update};
use crate::runs::clock::PlayMode;
use crate::runs::journal::{self, UnreadableSection};
use crate::runs::session::AfterReplay;
use crate::runs::storage::PreviousExit;
use crate::runs::texts::text_for_key;
use crate::runs::{RunKind, StoredRun, UNNUMBERED};

impl Model {
    /// Returns the effect that saves all runs in browser storage.
    pub fn persist_runs(&mut self) -> Effect {
        Effect::PersistRuns(self.runs.journal(&[]))
    }

    /// Handles the result of a save, and the buttons of the warnings about unsaved or unreadable
    /// runs.
    pub(crate) fn handle_saving(&mut self, msg: SavingMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            // Nothing changes if saving has worked or failed just as it did the last time.
            SavingMsg::Stored(is_stored) if is_stored == self.choices.saving.is_working() => {
                return Update::nothing();
            }
            SavingMsg::Stored(is_stored) => {
                self.choices.saving.has_failed = !is_stored;
                self.choices.saving.is_warning_closed = false;
            }
            SavingMsg::Download => effects.push(Effect::Download {
                name: journal::FILE_NAME.to_owned(),
                kind: "text/plain",
                text: self.runs.journal(&[]),
            }),
            SavingMsg::CloseWarning => self.choices.saving.is_warning_closed = true,
            SavingMsg::CloseUnreadable => self.choices.saving.unreadable = None,
            SavingMsg::RemoveUnreadable => {
                self.choices.saving.unreadable = None;
                effects.extend(self.runs.unreadable.drain(..).map(Effect::DiscardRun));
                effects.push(self.persist_runs());
            }
        }
        Update { redraw: true, effects }
    }

    /// Adds the runs of a journal. Returns the number of the first readable one.
    pub(crate) fn add_journal(&mut self, text: &str) -> Option<u32> {
        let (runs, unreadable) = journal::read(text);
        for UnreadableSection { section, reason } in unreadable {
            self.choices.saving.unreadable = Some(reason);
            self.runs.unreadable.push(section);
        }
        self.runs.add(runs)
    }

    /// Takes over the runs of the stored journal `text`. A reloaded tab continues the first run; a
    /// new tab only offers it. After one crash, the run continues without its last input; after two
    /// in a row, no run is opened; after three, none is even read. No run is removed.
    pub fn with_restored_runs(mut self, text: &str, ended: PreviousExit) -> Model {
        if let PreviousExit::Crashed(3..) = ended {
            // After the second crash no run was opened, so reading the runs may be the cause.
            self.runs.unreadable = journal::split(text);
            let has_runs = !self.runs.unreadable.is_empty();
            self.choices.saving.unreadable = has_runs.then(|| text_for_key("runs-crashing"));
            return self;
        }

        // The stored runs keep their numbers, and the opening run takes a free one.
        self.runs.current.number = UNNUMBERED;
        let first = self.add_journal(text).and_then(|number| self.runs.saved(number)).cloned();
        self.runs.current.number = self.runs.free_number();
        self.choices.notice =
            matches!(ended, PreviousExit::Crashed(_)).then_some(Notice::SkippedAfterCrash);
        let Some(first) = first else { return self };

        self.resume_run(&first, ended);
        self.refresh();
        self
    }

    /// The state of the screen, for a reload. `None` during a replay, which has not reached it yet.
    pub fn tab_view(&self) -> Option<TabView> {
        if self.runs.current.is_replaying() {
            return None;
        }
        let is_course = self.choices.classroom.page.is_some();
        let linked = if is_course { None } else { Some(self.shown_view()) };
        Some(TabView::new(self.state(), linked))
    }

    /// Returns to what a reloaded tab was showing, if `view` is about the run that it has opened.
    pub fn restore_view(&mut self, view: &TabView) -> Vec<Effect> {
        if let Some(CoursePage::Dealing(dealing)) = &mut self.choices.classroom.page {
            dealing.view_to_restore = Some(view.clone());
            return Vec::new();
        }
        self.choices.tour.restore_seen_acts(&view.seen_acts);
        if !view.is_of(&self.runs.current) {
            return Vec::new();
        }
        self.runs.current.show_after_replay(view.cursor);
        self.choices.action = ActionInProgress::resume(view.waiting.clone());
        if view.is_paused {
            self.runs.playback.clock.mode = PlayMode::Paused;
            self.choices.screen.was_paused_before_reload = true;
        }

        self.choices.console.entries = view.console.entries.clone();
        if view.shows_console {
            self.choices.drawer.tab = Some(DrawerTab::Console);
        }
        if let Some(tab) = view.inspector {
            self.choices.panel.choose(PanelTab::Inspector(tab));
        }
        if let Some(lesson) = self.choices.classroom.lesson_mut() {
            lesson.restore_place(&view.lesson_place, &self.runs.current.scenario.steps);
        }

        if let Some(linked) = view.linked {
            self.show_view_after_replay(linked);
        }

        let effects = view.debrief.map(|end| self.reopen_debrief(end)).unwrap_or_default();
        self.refresh();
        effects
    }

    /// Continues or offers the stored run that was shown last, depending on how the page has
    /// `ended`. A reloaded tab continues the run, and a new tab only offers it in a notice.
    fn resume_run(&mut self, run: &StoredRun, ended: PreviousExit) {
        let is_touched = run.kind != RunKind::Untouched;
        // The visitor's own drill is not opened: it may be unsolved, and the lab's title and
        // picture would reveal its cause. A drill that was only viewed is somebody else's answer.
        let is_own_drill = run.kind == RunKind::Own && is_drill(&run.scenario.id);
        match (ended, run.record.inputs.split_last()) {
            (PreviousExit::TabClosed, _) if is_own_drill => {}
            (PreviousExit::Left, _) if is_own_drill => {
                self.choices.notice = Some(Notice::DrillSaved)
            }
            (PreviousExit::TabClosed, _) => {
                self.choices.notice = is_touched.then_some(Notice::OtherRunSaved(run.number));
            }
            (PreviousExit::Left, _) => {
                self.continue_saved_run(run.number);
                self.choices.notice = is_touched.then_some(Notice::Continued);
            }
            // The last input has probably caused the crash, so the run continues just before it.
            (PreviousExit::Crashed(1), Some((last, before))) => {
                self.continue_saved_run(run.number);
                self.show_branch(&run.record, before.len(), last.at, AfterReplay::default());
                self.choices.notice = Some(Notice::RestoredAfterCrash);
            }
            (PreviousExit::Crashed(_), _) => {}
        }
    }
}
