//! The runs of the page: the one on the screen, and the others as they are saved. To show one of
//! those is to replay it.

use std::rc::Rc;

use scenario::{Input, Record, Run, RunInput, Saved, Scenario, Text, library};
use view::timeline::Frame;

use super::clock::Playing;
use super::exercise::Exercise;
use super::session::{Bookmark, OnReady, Session, WorldKnobs, contrasted, is_begun};
use super::share::both;
use super::story::Story;
use super::{Effect, Ended, Graph, Model, Notice, Update, journal};

/// So many runs are kept beside the one on the screen; the oldest goes first.
const MOST_SAVED: usize = 24;

/// While time passes, what is kept is brought up to date a millisecond later for so many bytes of
/// it: to keep a large scenario takes longer than a frame.
const KEPT_BYTES_A_MS: f64 = 30.0;

/// All runs of the page. Each has a number of its own.
pub(crate) struct Runs {
    pub(crate) shown: Session,
    /// The run that was shown before. It stays on the screen while the other is replayed, if that
    /// does not take long.
    pub(super) before: Option<Session>,
    /// In the order in which they were last shown.
    saved: Vec<SavedRun>,
    /// How long ago they were kept outside, in milliseconds of playing.
    pub(super) unkept_ms: f64,
}

/// A run that is not on the screen.
#[derive(Clone)]
pub(crate) struct SavedRun {
    pub(crate) number: u32,
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) record: Record,
    pub(crate) bookmarks: Vec<Bookmark>,
    /// The views of its newest moment, if it was on the screen since the page was opened.
    pub(crate) end: Option<Rc<Frame>>,
    /// The text of its file.
    pub(super) file: Rc<str>,
}

impl Runs {
    /// One run, at its beginning.
    pub(super) fn new(mut shown: Session) -> Runs {
        shown.number = 1;
        shown.capture();
        Runs { shown, before: None, saved: Vec::new(), unkept_ms: 0.0 }
    }

    /// The run that is on the screen just now.
    pub(crate) fn on_screen(&self) -> &Session {
        self.before.as_ref().unwrap_or(&self.shown)
    }

    /// The runs of this scenario, without the one on the screen.
    pub(crate) fn branches(&self) -> impl DoubleEndedIterator<Item = &SavedRun> {
        self.saved.iter().filter(|run| Rc::ptr_eq(&run.scenario, &self.shown.scenario))
    }

    /// Of each other scenario the run that was shown last: its number and the scenario's title.
    pub(crate) fn other_scenarios(&self) -> Vec<(u32, &Text)> {
        let mut last: Vec<&SavedRun> = Vec::new();
        for run in &self.saved {
            last.retain(|other| !Rc::ptr_eq(&other.scenario, &run.scenario));
            last.push(run);
        }
        last.retain(|run| !Rc::ptr_eq(&run.scenario, &self.shown.scenario));
        last.into_iter().map(|run| (run.number, &run.scenario.title)).collect()
    }

    /// A saved run.
    pub(crate) fn saved(&self, number: u32) -> Option<&SavedRun> {
        self.saved.iter().find(|run| run.number == number)
    }

    /// The newest views of a run, if they are known.
    pub(crate) fn end(&self, number: u32) -> Option<&Rc<Frame>> {
        match number == self.shown.number {
            true => self.shown.timeline().newest(),
            false => self.saved(number)?.end.as_ref(),
        }
    }

    /// The one scenario that all its runs share.
    pub(super) fn shared(&self, scenario: Rc<Scenario>) -> Rc<Scenario> {
        let mut known = self.saved.iter().map(|run| &run.scenario).chain([&self.shown.scenario]);
        known.find(|known| **known == scenario).cloned().unwrap_or(scenario)
    }

    /// The run on the screen as it is saved, with inputs that are about to be performed.
    fn save(&self, next: &[RunInput]) -> SavedRun {
        let Session { number, bookmarks, scenario, .. } = &self.shown;
        let mut record = self.shown.record().into_owned();
        let at = record.until;
        record.inputs.extend(next.iter().map(|input| Input { at, action: input.clone() }));
        let saved = Saved { scenario: (**scenario).clone(), record, looked_at: None };
        SavedRun {
            number: *number,
            scenario: scenario.clone(),
            bookmarks: bookmarks.clone(),
            end: self.shown.timeline().newest().filter(|_| !self.shown.is_replaying()).cloned(),
            file: saved.file().into(),
            record: saved.record,
        }
    }

    /// The text under which all runs are kept outside of the page, the one on the screen first. The
    /// inputs `next` are about to be performed in it: should one break the page, it is known.
    pub(super) fn journal(&mut self, next: &[RunInput]) -> String {
        let shown = self.save(next);
        let text = journal::write([&shown].into_iter().chain(&self.saved));
        self.unkept_ms = -(text.len() as f64 / KEPT_BYTES_A_MS);
        text
    }

    /// Shows another run, which gets a number if it has none. The one before is saved, if anything
    /// was done in it.
    pub(super) fn show(&mut self, mut session: Session) {
        session.capture();
        if is_begun(&self.shown.scenario, &self.shown.record()) {
            self.saved.push(self.save(&[]));
        }
        let shown = std::mem::replace(&mut self.shown, session);
        let before = self.before.take().unwrap_or(shown);
        let is_alike = Rc::ptr_eq(&before.scenario, &self.shown.scenario)
            && before.run().worlds().len() == self.shown.run().worlds().len();
        self.before = (is_alike && self.shown.is_replaying()).then_some(before);
        self.forget_repeated();
        if self.shown.number == 0 {
            self.shown.number = self.free_number();
        }
    }

    /// Shows another run, and keeps the one before even if nothing was done in it.
    pub(super) fn show_beside(&mut self, session: Session) {
        self.saved.push(self.save(&[]));
        self.show(session);
    }

    /// The first number that no saved run has.
    fn free_number(&self) -> u32 {
        let is_free = |number: &u32| self.saved(*number).is_none();
        (1..).find(is_free).expect("there are more numbers than runs")
    }

    /// Shows another run in the place of the one before, which is forgotten.
    pub(super) fn replace(&mut self, session: Session) {
        let number = self.shown.number;
        self.show(session);
        self.delete(number);
        self.shown.number = number;
    }

    /// Adds runs that were saved earlier.
    pub(super) fn add(&mut self, runs: Vec<SavedRun>) {
        for mut run in runs {
            run.scenario = self.shared(run.scenario);
            self.saved.push(run);
        }
    }

    /// Shows a saved run.
    pub(super) fn switch(&mut self, number: u32) {
        let Some(at) = self.saved.iter().position(|run| run.number == number) else { return };
        let SavedRun { scenario, record, bookmarks, .. } = self.saved.remove(at);
        let mut session = Session::open(scenario, record, OnReady::default());
        (session.number, session.bookmarks) = (number, bookmarks);
        self.show(session);
    }

    /// Forgets a saved run.
    pub(super) fn delete(&mut self, number: u32) {
        self.saved.retain(|run| run.number != number);
    }

    /// Forgets the saved runs that another run went through as well, and the oldest if there are
    /// too many.
    fn forget_repeated(&mut self) {
        let shown = self.shown.record();
        let mut kept: Vec<SavedRun> = Vec::new();
        for run in std::mem::take(&mut self.saved) {
            let is_within = |scenario: &Rc<Scenario>, record: &Record| {
                Rc::ptr_eq(&run.scenario, scenario) && run.record.is_within(record)
            };
            let is_repeated = is_within(&self.shown.scenario, &shown)
                || kept.iter().any(|other| is_within(&other.scenario, &other.record));
            if !is_repeated {
                kept.retain(|other| {
                    !(Rc::ptr_eq(&run.scenario, &other.scenario)
                        && other.record.is_within(&run.record))
                });
                kept.push(run);
            }
        }
        kept.drain(..kept.len().saturating_sub(MOST_SAVED));
        drop(shown);
        self.saved = kept;
    }
}

impl Model {
    /// The run on the screen.
    pub(crate) fn run(&self) -> &Run {
        self.runs.shown.run()
    }

    /// Has all runs kept outside as they are.
    pub(super) fn kept(&mut self) -> Effect {
        Effect::Keep(self.runs.journal(&[]))
    }

    /// Shows another run. What belonged to the one before is forgotten.
    pub(super) fn change_run(&mut self, change: impl FnOnce(&mut Runs)) {
        let scenario = self.runs.shown.scenario.clone();
        change(&mut self.runs);
        self.console.forget_run(self.run().worlds().len());
        self.side.renew();
        self.playback.cursor = None;
        self.playback.goal = self.run().now();
        self.playback.unseen_ms = 0.0;
        self.playback.clock.notice();
        if !Rc::ptr_eq(&scenario, &self.runs.shown.scenario) {
            (self.selected, self.hovered) = (None, None);
            self.console.answered_from = None;
            self.graph = Graph::default();
            self.exercise = Exercise::default();
        }
        if self.runs.before.is_none() {
            self.story = Story::default();
        }
        self.look();
    }

    /// Takes the run before from the screen.
    pub(super) fn leave_screen(&mut self) {
        if self.runs.before.take().is_some() {
            self.story = Story::default();
            self.side.renew();
        }
    }

    /// Shows a run that is begun or opened. Nothing is lost: one can go back to the run before.
    pub(super) fn open_run(&mut self, session: Session) -> Update {
        let before = self.runs.shown.scenario.clone();
        self.change_run(|runs| runs.show(session));
        let is_other = !Rc::ptr_eq(&before, &self.runs.shown.scenario);
        let last = self.runs.saved.iter().rfind(|run| Rc::ptr_eq(&run.scenario, &before));
        self.notice = last.filter(|_| is_other).map(|run| Notice::Suspended(run.number));
        self.playback.clock.playing = Playing::Paused;
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// Begins the scenario anew in these worlds.
    fn begin(&mut self, scenario: Rc<Scenario>, worlds: Vec<WorldKnobs>) -> Update {
        let record = Record { worlds, ..Saved::opening((*scenario).clone()).record };
        self.open_run(Session::open(scenario, record, OnReady::default()))
    }

    /// Begins the same scenario anew in the same worlds.
    pub(super) fn restart(&mut self) -> Update {
        let worlds = self.runs.shown.record().worlds.clone();
        self.selected = None;
        self.begin(self.runs.shown.scenario.clone(), worlds)
    }

    /// Opens another incident, under the releases that it contrasts.
    pub(super) fn open(&mut self, id: &str) -> Update {
        let Some(scenario) = library::load(id) else {
            return Update::nothing();
        };
        let worlds = contrasted(&scenario).to_vec();
        self.begin(self.runs.shared(Rc::new(scenario)), worlds)
    }

    /// The title of the scenario on the screen, if it is not one of those that can be chosen.
    pub(crate) fn own_title(&self) -> Option<&Text> {
        let Scenario { id, title, .. } = &*self.runs.shown.scenario;
        let is_it = |(other, its): &(&str, Text)| (*other, its) == (id.as_str(), title);
        (!self.incidents.iter().any(is_it)).then_some(title)
    }

    /// A model that knows the runs of a page before it. It goes on with the one that was on the
    /// screen there; a new tab leaves them to be gone back to.
    pub(crate) fn restored(mut self, journal: &str, ended: Ended) -> Model {
        let (runs, errors) = journal::read(journal);
        self.share.notice = errors.first().map(both);
        let Some(first) = runs.first() else {
            self.notice = (ended == Ended::Broke).then_some(Notice::Skipped);
            return self;
        };
        let (first, is_begun) = (first.number, is_begun(&first.scenario, &first.record));
        self.runs.add(runs);
        let notice = match ended {
            Ended::Broke => Notice::Restored,
            Ended::Left => Notice::Continued,
            Ended::Closed => Notice::Suspended(first),
        };
        if ended == Ended::Closed {
            self.runs.shown.number = self.runs.free_number();
        } else {
            self.change_run(|runs| runs.switch(first));
        }
        self.notice = is_begun.then_some(notice);
        self
    }
}
