//! The runs of the page: the one on the screen, and the others as they are saved. To show one of
//! those is to replay it.

use std::rc::Rc;

use scenario::{Input, Record, Run, RunInput, Saved, Scenario, Text, library, revision};
use view::Lang;
use view::state::timeline::Frame;

use super::clock::Playing;
use super::exercise::Exercise;
use super::history::{Bookmark, Bookmarks, Past};
use super::journal::Section;
use super::session::{OnReady, Session, WorldKnobs, contrasted, is_begun};
use super::side_texts::SideTexts;
use super::viewing::Split;
use super::{Effect, Graph, Model, Notice, Update, journal};

/// So many runs that were only viewed are kept; the oldest goes first. The user's own all stay.
const MAX_VIEWED_RUNS: usize = 24;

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
    /// Stored text that cannot be read. It is saved again until the user removes it.
    pub(crate) unreadable: Vec<Section>,
    /// How long ago they were kept outside, in milliseconds of playing.
    pub(super) unkept_ms: f64,
}

/// How much the user would lose with a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RunKind {
    /// A scenario of the library at its beginning.
    Untouched,
    /// Opened from a link and not changed.
    Viewed,
    /// Anything else.
    Own,
}

impl RunKind {
    pub(super) fn of(
        scenario: &Scenario,
        record: &Record,
        bookmarks: &[Bookmark],
        is_viewed: bool,
    ) -> RunKind {
        if !bookmarks.is_empty() {
            RunKind::Own
        } else if !is_begun(scenario, record) && library::has(scenario) {
            RunKind::Untouched
        } else if is_viewed {
            RunKind::Viewed
        } else {
            RunKind::Own
        }
    }
}

#[derive(Clone)]
pub(crate) struct SavedRun {
    pub(crate) number: u32,
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) record: Record,
    pub(crate) bookmarks: Bookmarks,
    pub(super) kind: RunKind,
    /// Notices of migration, for when the run is shown.
    pub(super) notices: Vec<Text>,
    /// The views of its newest moment, if it was on the screen since the page was opened.
    pub(crate) end: Option<Rc<Frame>>,
    pub(super) file: Rc<str>,
}

impl SavedRun {
    /// What a list of runs calls it. The title of a drill is its cause, so a drill has its number.
    pub(crate) fn name(&self, lang: Lang) -> String {
        if course::drill::is_drill(&self.scenario.id) {
            course::drill::Number::of(&self.scenario.id, self.scenario.variant).name(lang)
        } else {
            self.scenario.title.get(lang).to_owned()
        }
    }

    fn is_within(&self, scenario: &Rc<Scenario>, record: &Record) -> bool {
        Rc::ptr_eq(&self.scenario, scenario) && self.record.is_within(record)
    }

    /// Takes the place of a run that is within this one.
    fn absorb(&mut self, other: SavedRun) {
        self.kind = match (self.kind, other.kind) {
            (RunKind::Own, _) | (_, RunKind::Own) => RunKind::Own,
            (RunKind::Viewed, _) | (_, RunKind::Viewed) => RunKind::Viewed,
            (RunKind::Untouched, RunKind::Untouched) => RunKind::Untouched,
        };
        self.bookmarks.merge(other.bookmarks);
    }
}

impl Runs {
    /// One run, at its beginning.
    pub(super) fn new(mut shown: Session) -> Runs {
        shown.number = 1;
        shown.capture();
        Runs { shown, before: None, saved: Vec::new(), unreadable: Vec::new(), unkept_ms: 0.0 }
    }

    pub(crate) fn on_screen(&self) -> &Session {
        self.before.as_ref().unwrap_or(&self.shown)
    }

    /// The runs of this scenario, without the one on the screen.
    pub(crate) fn branches(&self) -> impl DoubleEndedIterator<Item = &SavedRun> {
        self.saved.iter().filter(|run| Rc::ptr_eq(&run.scenario, &self.shown.scenario))
    }

    /// The runs of each scenario that is not on the screen. The one that was left last comes last.
    pub(crate) fn other_scenarios(&self) -> Vec<Vec<&SavedRun>> {
        let mut groups: Vec<Vec<&SavedRun>> = Vec::new();
        for run in self.saved.iter().filter(|run| !Rc::ptr_eq(&run.scenario, &self.shown.scenario))
        {
            let at = groups.iter().position(|group| Rc::ptr_eq(&group[0].scenario, &run.scenario));
            let mut group = at.map(|at| groups.remove(at)).unwrap_or_default();
            group.push(run);
            groups.push(group);
        }
        groups
    }

    pub(crate) fn saved(&self, number: u32) -> Option<&SavedRun> {
        self.saved.iter().find(|run| run.number == number)
    }

    /// The number of the wanted run that was on the screen last.
    pub(super) fn last_saved(&self, is_wanted: impl Fn(&SavedRun) -> bool) -> Option<u32> {
        self.saved.iter().rfind(|run| is_wanted(run)).map(|run| run.number)
    }

    pub(super) fn all_saved(&self) -> impl Iterator<Item = &SavedRun> {
        self.saved.iter()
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

    /// Gives the saved runs of a lesson its present texts. A run holds those of the version that
    /// saved it, and would otherwise count as a run of another lesson.
    pub(super) fn reword(&mut self, lesson: &Scenario) {
        let script = revision::script(lesson.clone());
        let roles = |scenario: &Scenario| Vec::from_iter(scenario.steps.iter().map(|it| it.role));
        let lesson = self.shared(Rc::new(lesson.clone()));
        for run in self.saved.iter_mut().filter(|run| run.scenario.id == lesson.id) {
            // A record names steps by their numbers, and the script leaves the mistakes out.
            let has_same_steps = roles(&run.scenario) == roles(&lesson);
            if has_same_steps && revision::script((*run.scenario).clone()) == script {
                run.scenario = lesson.clone();
            }
        }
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
            kind: RunKind::of(scenario, &saved.record, bookmarks, self.shown.is_viewed),
            notices: Vec::new(),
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
        // Unreadable text counts as oldest, or it would displace the run that a new tab offers.
        let sections = [Section::of(&shown)].into_iter().chain(self.unreadable.iter().cloned());
        let text = journal::join(sections.chain(self.saved.iter().map(Section::of)));
        self.unkept_ms = -(text.len() as f64 / KEPT_BYTES_A_MS);
        text
    }

    /// Shows another run, which gets a number if it has none. The one before is saved, if anything
    /// was done in it.
    pub(super) fn show(&mut self, session: Session) {
        let left = self.save(&[]);
        if left.kind != RunKind::Untouched {
            self.saved.push(left);
        }
        self.put_on_screen(session);
    }

    fn put_on_screen(&mut self, mut session: Session) {
        session.capture();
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
        self.put_on_screen(session);
    }

    pub(super) fn keep_copy(&mut self) {
        self.saved.push(SavedRun { number: self.free_number(), ..self.save(&[]) });
    }

    fn is_free(&self, number: u32) -> bool {
        number != 0 && number != self.shown.number && self.saved(number).is_none()
    }

    pub(super) fn free_number(&self) -> u32 {
        (1..).find(|number| self.is_free(*number)).expect("there are more numbers than runs")
    }

    /// Shows another run in the place of the one before, which is forgotten.
    pub(super) fn replace(&mut self, mut session: Session) {
        session.number = self.shown.number;
        self.put_on_screen(session);
    }

    /// Adds the runs of a journal, and returns the number of its first. Runs of different tabs can
    /// have the same number, so some get a new one.
    pub(super) fn add(&mut self, runs: Vec<SavedRun>) -> Option<u32> {
        let start = self.saved.len();
        for mut run in runs {
            run.scenario = self.shared(run.scenario);
            if !self.is_free(run.number) {
                run.number = self.free_number();
            }
            self.saved.push(run);
        }
        let first = self.saved.get(start)?.number;
        // A journal begins with the run that was shown last.
        self.saved[start..].rotate_left(1);
        Some(first)
    }

    pub(super) fn switch(&mut self, number: u32) {
        let Some(at) = self.saved.iter().position(|run| run.number == number) else { return };
        let SavedRun { scenario, record, bookmarks, kind, notices, .. } = self.saved.remove(at);
        let mut session = Session::open(scenario, record, OnReady::default());
        (session.number, session.bookmarks) = (number, bookmarks);
        (session.is_viewed, session.notices) = (kind == RunKind::Viewed, notices);
        self.show(session);
    }

    pub(super) fn delete(&mut self, number: u32) {
        self.saved.retain(|run| run.number != number);
    }

    /// Merges each saved run into one that went through it as well, and forgets the oldest viewed
    /// runs if there are too many.
    fn forget_repeated(&mut self) {
        let shown = self.shown.record().into_owned();
        let mut kept: Vec<SavedRun> = Vec::new();
        for mut run in std::mem::take(&mut self.saved) {
            if run.is_within(&self.shown.scenario, &shown) {
                self.shown.is_viewed &= run.kind != RunKind::Own;
                self.shown.bookmarks.merge(run.bookmarks);
                continue;
            }
            // Of two equal runs the later one stays, with its names of bookmarks.
            while let Some(at) = kept.iter().position(|it| it.is_within(&run.scenario, &run.record))
            {
                run.absorb(kept.remove(at));
            }
            match kept.iter_mut().find(|other| run.is_within(&other.scenario, &other.record)) {
                Some(longer) => longer.absorb(run),
                None => kept.push(run),
            }
        }
        let mut viewed = kept.iter().filter(|run| run.kind != RunKind::Own).count();
        kept.retain(|run| {
            let is_dropped = run.kind != RunKind::Own && MAX_VIEWED_RUNS < viewed;
            viewed -= usize::from(is_dropped);
            !is_dropped
        });
        self.saved = kept;
    }
}

impl Model {
    pub(crate) fn run(&self) -> &Run {
        self.runs.shown.run()
    }

    /// Has all runs kept outside as they are.
    pub(crate) fn kept(&mut self) -> Effect {
        Effect::Keep(self.runs.journal(&[]))
    }

    /// Shows another run. What belonged to the one before is forgotten.
    pub(super) fn change_run(&mut self, change: impl FnOnce(&mut Runs)) {
        let scenario = self.runs.shown.scenario.clone();
        change(&mut self.runs);
        self.share.notes = std::mem::take(&mut self.runs.shown.notices);
        self.notice = self.notice.filter(|notice| !matches!(notice, Notice::Limit(_)));
        self.console.forget_run(self.run().worlds().len());
        self.side.renew();
        self.past = Past::default();
        self.guide.forget_run();
        self.tour.is_left = false;
        self.exercise.answer = None;
        self.playback.cursor = None;
        self.playback.goal = self.run().now();
        self.playback.unseen_ms = 0.0;
        self.playback.clock.notice();
        if !Rc::ptr_eq(&scenario, &self.runs.shown.scenario) {
            (self.selected, self.hovered) = (None, None);
            self.console.answered_from = None;
            self.graph = Graph::default();
            self.viewing.forget_cluster();
            self.exercise = Exercise::default();
        }
        if self.runs.before.is_none() {
            self.side_texts = SideTexts::default();
            self.viewing.split = Split::default();
        }
        self.look();
    }

    /// Takes the run before from the screen.
    pub(super) fn leave_screen(&mut self) {
        if self.runs.before.take().is_some() {
            self.side_texts = SideTexts::default();
            self.viewing.split = Split::default();
            self.side.renew();
            self.past = Past::default();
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

    fn begin(&mut self, scenario: Rc<Scenario>, worlds: Vec<WorldKnobs>) -> Update {
        let record = Record { worlds, ..Saved::opening((*scenario).clone()).record };
        self.open_run(Session::open(scenario, record, OnReady::default()))
    }

    pub(super) fn restart(&mut self) -> Update {
        let worlds = self.runs.shown.record().worlds.clone();
        self.selected = None;
        let update = self.begin(self.runs.shown.scenario.clone(), worlds);
        if self.runs_by_itself() {
            self.play_freely();
        }
        update
    }

    /// Opens another incident, under the releases that it contrasts.
    pub(super) fn open(&mut self, id: &str) -> Update {
        let Some(scenario) = library::load(id) else {
            return Update::nothing();
        };
        let worlds = contrasted(&scenario);
        self.begin(self.runs.shared(Rc::new(scenario)), worlds)
    }

    /// The title of the scenario on the screen, if it is not one of those that can be chosen.
    pub(crate) fn own_title(&self) -> Option<&Text> {
        let Scenario { id, title, .. } = &*self.runs.shown.scenario;
        // A stored run may have an earlier translation of the title.
        let is_it = |(other, its): &(&str, Text)| other == id && its.en == title.en;
        (!self.incidents.iter().any(is_it)).then_some(title)
    }
}
