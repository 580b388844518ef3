//! The run on the screen, replayed up to the moment that is looked at: what the recorded views do
//! not keep (Raft, caches, plans) is there once more. Done slice by slice, so that the page stays
//! quick.

use scenario::{Replay, Run, RunInput};
use sim::Millis;
use view::inspect::Tab;
use view::scene::Layer;
use view::words::clock::Elapsed;

use super::console::{Entry, answers};
use super::{Mode, Model};

/// How far it goes in one go, in simulated milliseconds.
const SLICE_MS: u64 = 2_000;

/// A run on its way to an earlier moment.
pub(crate) struct History {
    run: Run,
    replay: Replay,
    until: Millis,
    is_ready: bool,
    /// How many inputs the run on the screen had when this began.
    inputs: usize,
    /// What is to be answered as of that moment.
    questions: Vec<RunInput>,
}

impl History {
    /// The run, once it is there.
    pub(crate) fn ready(&self) -> Option<&Run> {
        self.is_ready.then_some(&self.run)
    }

    fn go_on(&mut self) {
        let next = self.replay.next(&mut self.run).map_or(self.until, |next| next.min(self.until));
        let now = self.run.now();
        self.is_ready = next <= now || self.run.limit().is_some();
        if !self.is_ready {
            self.run.advance(next.min(now.after(SLICE_MS)));
        }
    }
}

impl Model {
    /// Has a question answered as of the moment that is looked at.
    pub(super) fn ask_history(&mut self, question: RunInput) {
        self.replay_history();
        if let Some(history) = &mut self.side.history {
            history.questions.push(question);
            history.is_ready = false;
        }
    }

    /// Has the run replayed to the moment that is looked at, if an inspector or a Region needs it.
    pub(super) fn follow_history(&mut self) {
        let needs = match self.side.tab {
            Tab::Story | Tab::Log => false,
            Tab::Region
            | Tab::Store
            | Tab::Pd
            | Tab::Recovery
            | Tab::Tables
            | Tab::Metrics
            | Tab::Invariants => true,
        };
        let needs = needs && self.mode == Mode::Lab || self.viewing.scene.layers.has(Layer::Logs);
        if self.has_questions() {
            return;
        }
        if self.playback.cursor.is_none() || !needs {
            self.side.history = None;
        } else if self.may_replay_history() {
            self.replay_history();
        }
    }

    /// Begins the replay to the moment that is looked at, or goes on with the one under way.
    fn replay_history(&mut self) {
        let (until, record) = (self.frame.at, self.runs.shown.record());
        let fits = |past: &History| past.run.now() <= until && past.inputs == record.inputs.len();
        if !self.side.history.as_ref().is_some_and(fits) {
            let scenario = (*self.runs.shown.scenario).clone();
            let inputs = record.inputs.len();
            let (run, replay) = Replay::begin(scenario, record.into_owned())
                .expect("the run on the screen was begun with the same scenario");
            let (is_ready, questions) = (false, Vec::new());
            self.side.history = Some(History { run, replay, until, is_ready, inputs, questions });
        }
        if let Some(history) = &mut self.side.history {
            history.is_ready &= history.until == until;
            history.until = until;
        }
    }

    /// While time passes, only Raft logs keep the replay going: they are not recorded.
    fn may_replay_history(&self) -> bool {
        (!self.playback.clock.is_playing() || self.viewing.scene.layers.has(Layer::Logs))
            && !self.runs.shown.is_replaying()
    }

    fn has_questions(&self) -> bool {
        self.side.history.as_ref().is_some_and(|history| !history.questions.is_empty())
    }

    /// Whether an earlier moment is being replayed.
    pub(super) fn is_replaying_history(&self) -> bool {
        self.side.history.as_ref().is_some_and(|history| !history.is_ready)
            && (self.may_replay_history() || self.has_questions())
    }

    /// Goes a slice on with it; answers and shows what was asked once it is there. Returns whether
    /// there is more to do.
    pub(super) fn work_on_history(&mut self) -> bool {
        let Some(history) = &mut self.side.history else { return false };
        history.go_on();
        if !history.is_ready {
            return true;
        }
        let (mut entries, mut asked) = (Vec::new(), Vec::new());
        let questions = std::mem::take(&mut history.questions);
        let has_questions = !questions.is_empty();
        for question in questions {
            let Some(issued) = history.run.perform(question) else { continue };
            let at = Elapsed(history.run.now());
            for entry in answers(&history.run, issued, self.lang) {
                entries.push(Entry { line: format!("[{at}] {}", entry.line), ..entry });
            }
            asked.push(issued);
        }
        if has_questions {
            self.console.show(entries);
        }
        for issued in asked {
            self.advice.begin(&history.run, issued, &mut self.console, self.lang);
        }
        self.playback.redraw();
        self.inspect();
        false
    }
}
