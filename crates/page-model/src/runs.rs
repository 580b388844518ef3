//! The first layer: the runs, and the time in them. It uses neither the choices nor `shown`.
//!
//! [`Runs`] holds all runs of the page. Only the current one is simulated, in a `Session`. The
//! others are saved as their scenario and inputs, and are replayed to be shown again. Runs of the
//! same scenario are *branches*, and the text in which browser storage keeps all runs is the
//! *journal*. A run is *untouched* if nothing was done in it, *viewed* if it only came from a link,
//! and the visitor's *own* otherwise.
//!
//! Start at `session`. Then read `playback` for the clock and the cursor, `moment` for the run as
//! it is at the cursor, and `comparison` for how the clusters differ.

pub mod actions;
pub mod advice;
pub mod bookmarks;
pub mod branches;
pub mod clock;
pub mod comparison;
pub mod journal;
pub mod landmark;
mod moment;
pub mod names;
pub mod pace;
pub mod past;
pub mod playback;
pub(crate) mod recording;
mod repair;
pub mod search_worker;
pub mod session;
mod steps;
pub mod storage;
pub mod texts;
pub mod workers;

use std::rc::Rc;

use scenario::{RecordedInput, Run, RunInput, RunRecord, SavedRun, Scenario, Text, library};
use view::Lang;
use view::judgement::Verdict;
use view::state::timeline::Frame;

use advice::AdviceQueue;
use bookmarks::{Bookmark, Bookmarks};
use journal::JournalSection;
use pace::Pace;
use past::PastReplay;
use playback::Playback;
use recording::ShownReplays;
use session::{AfterReplay, Session, is_begun};

/// How many runs that were only viewed are kept; the oldest goes first. Own runs all stay.
const MAX_VIEWED_RUNS: usize = 24;

/// Saving a large journal takes longer than a frame. So the next periodic save is put off by a
/// millisecond for this many bytes.
const SAVED_BYTES_PER_MS: f64 = 30.0;

/// The number of a run that has not been given one yet. Runs are numbered from 1.
pub(crate) const UNNUMBERED: u32 = 0;

/// All runs of the page. Each has a number of its own.
pub struct Runs {
    /// The current run.
    pub current: Session,
    /// The previous run. It stays on the screen during a short replay of the current one, so that
    /// the picture does not flicker.
    pub previous: Option<Session>,
    /// In the order in which they were last shown.
    saved: Vec<StoredRun>,
    /// Stored text that cannot be read. It is saved again until the user removes it.
    pub unreadable: Vec<JournalSection>,
    /// The wall-clock time since the last save. It starts below zero: see [`SAVED_BYTES_PER_MS`].
    pub(crate) since_save_ms: f64,
    pub playback: Playback,
    pub pace: Pace,
    /// The recorded views at the cursor. While time passes, the simulation may be ahead of them.
    pub frame: Rc<Frame>,
    /// The value of `playback.played_ms` when `frame` was selected.
    pub(crate) frame_played_ms: f64,
    /// The health of each cluster in `frame`.
    verdicts: Vec<Verdict>,
    pub(crate) past_replay: PastReplay,
    /// `None` unless the view Messages is open.
    pub(crate) recording: Option<ShownReplays>,
    pub advice: AdviceQueue,
    /// The story that has arrived as a link, and is told step by step.
    pub(crate) told_story: Option<Rc<Scenario>>,
}

/// How much the user would lose with a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunKind {
    /// A scenario of the library at its beginning.
    Untouched,
    /// Opened from a link and not changed.
    Viewed,
    /// Anything else.
    Own,
}

impl RunKind {
    /// Classifies a run. `is_viewed` means that it came from a link, and has had no input since.
    pub(crate) fn classify(
        scenario: &Scenario,
        record: &RunRecord,
        bookmarks: &[Bookmark],
        is_viewed: bool,
    ) -> RunKind {
        // A bookmark is the visitor's work, even in a run without inputs.
        if !bookmarks.is_empty() {
            RunKind::Own
        } else if !is_begun(scenario, record) && library::contains(scenario) {
            RunKind::Untouched
        } else if is_viewed {
            RunKind::Viewed
        } else {
            RunKind::Own
        }
    }
}

#[derive(Clone)]
pub struct StoredRun {
    pub number: u32,
    pub scenario: Rc<Scenario>,
    pub record: RunRecord,
    pub bookmarks: Bookmarks,
    /// See [`Session::keeps_names`].
    pub keeps_names: bool,
    pub kind: RunKind,
    /// Notices of migration, for when the run is shown.
    pub notices: Vec<Text>,
    /// The views of its newest moment, if it was on the screen since the page was opened.
    pub last_frame: Option<Rc<Frame>>,
    /// The run as the text of a run file.
    pub file: Rc<str>,
}

impl StoredRun {
    /// The run's name in a list. The title of a drill reveals its cause, so a drill has its number.
    pub fn name(&self, lang: Lang) -> String {
        if course::is_drill(&self.scenario.id) {
            course::drill::name(&self.scenario, lang)
        } else {
            self.scenario.title.get(lang).to_owned()
        }
    }

    /// Whether this run is an initial part of the run of `scenario` and `record`.
    fn is_prefix_of(&self, scenario: &Rc<Scenario>, record: &RunRecord) -> bool {
        Rc::ptr_eq(&self.scenario, scenario) && self.record.is_prefix_of(record)
    }

    /// Takes over the kind and the bookmarks of a run that is an initial part of this one.
    fn absorb(&mut self, other: StoredRun) {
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
    pub fn new(mut shown: Session) -> Runs {
        shown.number = 1;
        shown.capture();
        let frame = shown.timeline().newest().expect("its beginning was just recorded").clone();
        Runs {
            playback: Playback::default(),
            pace: Pace::default(),
            verdicts: frame.clusters.iter().map(Verdict::from_view).collect(),
            frame,
            frame_played_ms: 0.0,
            past_replay: PastReplay::default(),
            recording: None,
            advice: AdviceQueue::default(),
            told_story: None,
            current: shown,
            previous: None,
            saved: Vec::new(),
            unreadable: Vec::new(),
            since_save_ms: 0.0,
        }
    }

    /// The current run at its newest moment. `on_screen().run()` can differ during a replay.
    pub fn run(&self) -> &Run {
        self.current.run()
    }

    /// The run that the picture shows: the previous one while the current one is being replayed.
    pub fn on_screen(&self) -> &Session {
        self.previous.as_ref().unwrap_or(&self.current)
    }

    /// The saved runs of the current scenario.
    pub fn branches(&self) -> impl DoubleEndedIterator<Item = &StoredRun> {
        self.saved.iter().filter(|run| Rc::ptr_eq(&run.scenario, &self.current.scenario))
    }

    /// The saved runs of all other scenarios than the current one, grouped by scenario. The most
    /// recently shown scenario comes last.
    pub fn other_scenarios(&self) -> Vec<Vec<&StoredRun>> {
        let mut groups: Vec<Vec<&StoredRun>> = Vec::new();
        for run in
            self.saved.iter().filter(|run| !Rc::ptr_eq(&run.scenario, &self.current.scenario))
        {
            // Move the scenario's group to the end.
            let index =
                groups.iter().position(|group| Rc::ptr_eq(&group[0].scenario, &run.scenario));
            let mut group = index.map(|index| groups.remove(index)).unwrap_or_default();
            group.push(run);
            groups.push(group);
        }
        groups
    }

    pub fn saved(&self, number: u32) -> Option<&StoredRun> {
        self.saved.iter().find(|run| run.number == number)
    }

    /// The number of the most recently shown saved run for which `is_wanted` holds.
    pub(crate) fn find_last_saved(&self, is_wanted: impl Fn(&StoredRun) -> bool) -> Option<u32> {
        self.saved.iter().rfind(|run| is_wanted(run)).map(|run| run.number)
    }

    pub(crate) fn all_saved(&self) -> impl Iterator<Item = &StoredRun> {
        self.saved.iter()
    }

    /// The newest views of a run, if they are known.
    pub fn last_frame(&self, number: u32) -> Option<&Rc<Frame>> {
        if number == self.current.number {
            return self.current.timeline().newest();
        }
        self.saved(number)?.last_frame.as_ref()
    }

    /// Returns the existing `Rc` of an equal scenario, if any. Branches are recognized by pointer.
    pub(crate) fn intern_scenario(&self, scenario: Rc<Scenario>) -> Rc<Scenario> {
        let mut known = self.saved.iter().map(|run| &run.scenario).chain([&self.current.scenario]);
        known.find(|known| **known == scenario).cloned().unwrap_or(scenario)
    }

    /// Gives the saved runs of a lesson its present texts and solutions. A saved run holds those of
    /// the version that saved it. After a mere rewording, it would seem to be of another lesson.
    pub(crate) fn update_lesson_texts(&mut self, lesson: &Scenario) {
        let lesson = self.intern_scenario(Rc::new(lesson.clone()));
        for run in self.saved.iter_mut().filter(|run| run.scenario.id == lesson.id) {
            if scenario::can_continue_in(&lesson, &run.scenario, &run.record) {
                run.scenario = lesson.clone();
            }
        }
    }

    /// The current run in its saved form, including the inputs that are to be performed `next`.
    fn current_as_stored(&self, next: &[RunInput]) -> StoredRun {
        let Session { number, bookmarks, scenario, judged, .. } = &self.current;
        let mut record = judged.clone().unwrap_or_else(|| self.current.record().into_owned());
        let at = record.until;
        if judged.is_none() {
            record
                .inputs
                .extend(next.iter().map(|input| RecordedInput { at, action: input.clone() }));
        }
        let saved = SavedRun { scenario: (**scenario).clone(), record, viewed_at: None };
        StoredRun {
            number: *number,
            kind: RunKind::classify(scenario, &saved.record, bookmarks, self.current.is_viewed),
            notices: Vec::new(),
            scenario: scenario.clone(),
            bookmarks: bookmarks.clone(),
            keeps_names: self.current.keeps_names,
            // During a replay, the newest view is not that of the run's end.
            last_frame: if self.current.is_replaying() {
                None
            } else {
                self.current.timeline().newest().cloned()
            },
            file: saved.to_file().into(),
            record: saved.record,
        }
    }

    /// The journal of all runs, the current one first. It includes the inputs that are to be
    /// performed `next`, so that after a crash the page knows which input caused it.
    pub fn journal(&mut self, next: &[RunInput]) -> String {
        let current = self.current_as_stored(next);
        // Unreadable sections go before the saved runs, where they count as the oldest. As the
        // newest, one of them would take the place of the run that a new tab offers to continue.
        let sections =
            [JournalSection::from_run(&current)].into_iter().chain(self.unreadable.iter().cloned());
        let text = journal::join(sections.chain(self.saved.iter().map(JournalSection::from_run)));
        // The timer starts below zero, so that a larger journal is saved less often.
        self.since_save_ms = -(text.len() as f64 / SAVED_BYTES_PER_MS);
        text
    }

    /// Makes `session` the current run. The previous one is saved, unless it is untouched.
    pub fn show(&mut self, session: Session) {
        let previous = self.current_as_stored(&[]);
        if previous.kind != RunKind::Untouched {
            self.saved.push(previous);
        }
        self.put_on_screen(session);
    }

    /// Makes `session` the current run, and gives it a number if it has none.
    fn put_on_screen(&mut self, mut session: Session) {
        session.capture();
        session.serial = self.current.serial + 1;
        let replaced = std::mem::replace(&mut self.current, session);

        // The previous picture can stay during the replay only if it shows the same clusters.
        let previous = self.previous.take().unwrap_or(replaced);
        let is_alike = Rc::ptr_eq(&previous.scenario, &self.current.scenario)
            && previous.run().clusters().len() == self.current.run().clusters().len();
        self.previous = (is_alike && self.current.is_replaying()).then_some(previous);

        self.merge_duplicates();
        if self.current.number == UNNUMBERED {
            self.current.number = self.free_number();
        }
    }

    /// Makes `session` the current run, and saves the previous one even if it is untouched.
    pub(crate) fn show_keeping_previous(&mut self, session: Session) {
        self.saved.push(self.current_as_stored(&[]));
        self.put_on_screen(session);
    }

    /// Saves a copy of the current run under a new number.
    pub(crate) fn save_copy(&mut self) {
        self.saved.push(StoredRun { number: self.free_number(), ..self.current_as_stored(&[]) });
    }

    fn is_free(&self, number: u32) -> bool {
        number != UNNUMBERED && number != self.current.number && self.saved(number).is_none()
    }

    pub(crate) fn free_number(&self) -> u32 {
        (1..).find(|number| self.is_free(*number)).expect("there are more numbers than runs")
    }

    /// Makes `session` the current run under the previous one's number. That run is not saved.
    pub fn replace(&mut self, mut session: Session) {
        session.number = self.current.number;
        self.put_on_screen(session);
    }

    /// Adds the runs of a journal, and returns the number of its first. Runs of different tabs can
    /// have the same number, so some get a new one.
    pub fn add(&mut self, runs: Vec<StoredRun>) -> Option<u32> {
        let start = self.saved.len();
        for mut run in runs {
            run.scenario = self.intern_scenario(run.scenario);
            if !self.is_free(run.number) {
                run.number = self.free_number();
            }
            self.saved.push(run);
        }
        let first = self.saved.get(start)?.number;
        // The journal begins with the run that was shown last, but `saved` ends with that run.
        self.saved[start..].rotate_left(1);
        Some(first)
    }

    /// Makes the saved run with this number the current one, and begins to replay it.
    pub(crate) fn switch_to(&mut self, number: u32) {
        let Some(index) = self.saved.iter().position(|run| run.number == number) else { return };
        let StoredRun { scenario, record, bookmarks, keeps_names, kind, notices, .. } =
            self.saved.remove(index);
        let mut session = Session::open(scenario, record, AfterReplay::default());
        session.number = number;
        session.bookmarks = bookmarks;
        session.keeps_names = keeps_names;
        session.is_viewed = kind == RunKind::Viewed;
        session.notices = notices;
        self.show(session);
    }

    pub fn delete(&mut self, number: u32) {
        self.saved.retain(|run| run.number != number);
    }

    /// Merges each saved run that is an initial part of another run into that one. Then drops the
    /// oldest viewed runs if there are too many.
    fn merge_duplicates(&mut self) {
        let current = self.current.record().into_owned();
        let mut distinct: Vec<StoredRun> = Vec::new();
        for mut run in std::mem::take(&mut self.saved) {
            if run.is_prefix_of(&self.current.scenario, &current) {
                // If the current run contains an own run, it is no longer merely viewed.
                self.current.is_viewed &= run.kind != RunKind::Own;
                self.current.bookmarks.merge(run.bookmarks);
                continue;
            }
            // The run absorbs the earlier runs that it contains. That includes an equal run, so the
            // later of two stays, with its names for the bookmarks.
            while let Some(index) =
                distinct.iter().position(|shorter| shorter.is_prefix_of(&run.scenario, &run.record))
            {
                run.absorb(distinct.remove(index));
            }
            // The run itself may be contained in a longer one.
            let longer =
                distinct.iter_mut().find(|other| run.is_prefix_of(&other.scenario, &other.record));
            match longer {
                Some(longer) => longer.absorb(run),
                None => distinct.push(run),
            }
        }
        self.saved = distinct;
        self.drop_oldest_viewed();
    }

    /// Drops the oldest of the runs that are not the visitor's own, until [`MAX_VIEWED_RUNS`] are
    /// left. The saved runs are ordered oldest first.
    fn drop_oldest_viewed(&mut self) {
        let mut viewed_count = self.saved.iter().filter(|run| run.kind != RunKind::Own).count();
        self.saved.retain(|run| {
            let is_dropped = run.kind != RunKind::Own && viewed_count > MAX_VIEWED_RUNS;
            viewed_count -= usize::from(is_dropped);
            !is_dropped
        });
    }
}
