//! The run on the screen and what was recorded of it. Pure: the page's timers decide when it works.

use sim::sorted::SortedSet;
use std::borrow::Cow;
use std::rc::Rc;

use scenario::{
    Divergence, Input, Issued, Outcome, Record, RecordedOutcome, Replay, Request, Run, RunInput,
    Saved, Scenario, Text,
};
use sim::event::OperatorName;
use sim::{Event, Knobs, Millis, RegionId, Release};
use tool_output::log::FoldedLog;
use view::state::cluster_view::{RegionRow, differing_rows};
use view::state::timeline::{Frame, Mark, MarkKind, Stretch};
use view::words::narration::{Failure, Importance, significance};
use view::{ClusterView, Projector, Timeline};

use super::clock::Playing;
use super::history::Bookmarks;

/// How far a world goes in one go, in simulated milliseconds: short enough that a frame of the
/// page can be kept.
const SLICE_MS: u64 = 500;
/// How much happens in each of its slices at most: of ten thousand regions a single millisecond can
/// be more than a frame's work.
const SLICE_ITEMS: usize = 150;
/// At least this often, in simulated milliseconds, a view is recorded.
const RECORD_EVERY_MS: u64 = 1_000;
/// In a quiet stretch views are this far apart, and ever further: what only repeats needs few.
const RECORD_QUIET_EVERY_MS: std::ops::RangeInclusive<u64> = 5_000..=600_000;
/// The playground is watched in real time, so its time line shortens only what is quiet for longer.
const TO_SCALE_MS: u64 = 60_000;
/// Of a quiet stretch there is a view each time it has grown by this part of its length.
const QUIET_PART: u64 = 16;

/// For so long after something notable a stretch is not quiet, in simulated milliseconds.
const AFTERMATH_MS: u64 = 5_000;

/// Play stops when for so long nothing has changed but what repeats, in simulated milliseconds.
const LONGEST_QUIET_MS: u64 = 30 * 60_000;

/// The knobs of one world, and the release they are of.
pub(crate) type WorldKnobs = (Option<Release>, Knobs);

/// A run, its recorded views and its marks.
pub(crate) struct Session {
    /// Its number among all runs, from 1; 0 until it has one.
    pub(crate) number: u32,
    pub(crate) bookmarks: Bookmarks,
    /// Whether it was opened from a link, and has had no input since.
    pub(super) is_viewed: bool,
    /// Notices of migration, until the run is shown.
    pub(super) notices: Vec<Text>,
    /// How the run ended when its link was made, until the replay has reached that moment.
    pub(super) outcome: Option<RecordedOutcome>,
    /// Shared with the other runs of this scenario.
    pub(super) scenario: Rc<Scenario>,
    run: Run,
    state: RunState,
    projectors: Vec<Projector>,
    timeline: Timeline,
    /// Whether the newest view was only recorded to be shown, and gives way to the next.
    is_passing: bool,
    logs: Vec<FoldedLog>,
    /// The notable events of each world, as indices.
    notable: Vec<Vec<usize>>,
    /// How many events of each world were looked at for that.
    noted: Vec<usize>,
    /// Which failures each world has had.
    failed: Vec<SortedSet<Failure>>,
    /// When something notable last happened.
    noticed_at: Millis,
    /// When a region's members, a store's state, an operator or a table's availability last
    /// changed, or play was pressed.
    changed_at: Millis,
    /// The operators since anything else has changed, by world. One that PD creates again after it
    /// timed out is no change.
    operators: SortedSet<(usize, RegionId, OperatorName)>,
    /// How many of the run's requests have a mark.
    marked: usize,
    has_diverged: bool,
}

/// Whether a run is where it was left.
enum RunState {
    /// It is, or has gone on from there.
    Ready,
    /// Its inputs are being performed again.
    Replaying(Replay, OnReady),
}

/// What is to be done as soon as a run is ready.
#[derive(Clone, Debug, Default)]
pub(crate) struct OnReady {
    pub(crate) inputs: Vec<RunInput>,
    /// The moment to look at; `None` for the newest.
    pub(crate) look_at: Option<Millis>,
}

pub(crate) fn contrasted(scenario: &Scenario) -> Vec<WorldKnobs> {
    scenario.releases.into_iter().map(|release| (Some(release), release.knobs())).collect()
}

impl Session {
    /// The run of a record, to be replayed by [`Session::replay`]. Its first view is still to be
    /// recorded.
    pub(crate) fn open(scenario: Rc<Scenario>, record: Record, on_ready: OnReady) -> Session {
        let worlds = record.worlds.len();
        let is_new =
            record.until == Millis::ZERO && record.inputs.is_empty() && on_ready.inputs.is_empty();
        let (run, replay) = Replay::begin((*scenario).clone(), record)
            .expect("a scenario and its record are checked when they are read");
        Session {
            number: 0,
            bookmarks: Bookmarks::default(),
            is_viewed: false,
            notices: Vec::new(),
            outcome: None,
            scenario,
            run,
            state: if is_new { RunState::Ready } else { RunState::Replaying(replay, on_ready) },
            projectors: vec![Projector::default(); worlds],
            timeline: Timeline::default(),
            is_passing: false,
            logs: vec![FoldedLog::default(); worlds],
            notable: vec![Vec::new(); worlds],
            noted: vec![0; worlds],
            failed: vec![SortedSet::new(); worlds],
            noticed_at: Millis::ZERO,
            changed_at: Millis::ZERO,
            operators: SortedSet::new(),
            marked: 0,
            has_diverged: false,
        }
    }

    /// The whole run, with what is still to be done in it.
    pub(crate) fn record(&self) -> Cow<'_, Record> {
        let RunState::Replaying(replay, on_ready) = &self.state else {
            return Cow::Borrowed(self.run.record());
        };
        let mut record = self.run.record().clone();
        record.until = replay.until();
        record.inputs.extend(replay.inputs().cloned());
        let given = on_ready.inputs.iter().cloned();
        record.inputs.extend(given.map(|action| Input { at: replay.until(), action }));
        Cow::Owned(record)
    }

    /// The run as it is kept and shared, with the moment that is looked at.
    pub(super) fn saved(&self, cursor: Option<Millis>) -> Saved {
        let record = self.record().into_owned();
        let looked_at = cursor.filter(|at| *at < record.until);
        Saved { scenario: (*self.scenario).clone(), record, looked_at }
    }

    /// The branch that has the first `inputs` of a record and ends at `until`.
    pub(super) fn branch(
        &self,
        record: &Record,
        inputs: usize,
        until: Millis,
        on_ready: OnReady,
    ) -> Session {
        let mut record = record.clone();
        record.inputs.truncate(inputs);
        record.until = until;
        let bookmarks = self.bookmarks.until(until);
        Session { bookmarks, ..Session::open(self.scenario.clone(), record, on_ready) }
    }

    /// How much of the replay is done, in percent; `None` once the run is ready.
    pub(crate) fn replayed(&self) -> Option<u64> {
        match &self.state {
            RunState::Ready => None,
            RunState::Replaying(replay, _) => {
                Some(100 * self.run.now().0 / replay.until().0.max(1))
            }
        }
    }

    pub(crate) fn is_replaying(&self) -> bool {
        self.replayed().is_some()
    }

    /// Has an input performed at the end of the replay. Returns it if there is none.
    pub(super) fn defer(&mut self, input: RunInput) -> Option<RunInput> {
        match &mut self.state {
            RunState::Ready => Some(input),
            RunState::Replaying(_, on_ready) => {
                on_ready.inputs.push(input);
                None
            }
        }
    }

    /// Goes on with the replay by a slice. When the run is ready, returns what is to be done then.
    pub(super) fn replay(&mut self) -> Option<OnReady> {
        let RunState::Replaying(replay, on_ready) = &mut self.state else {
            return Some(OnReady::default());
        };
        let inputs = self.run.record().inputs.len();
        let Some(until) = replay.next(&mut self.run) else {
            let on_ready = std::mem::take(on_ready);
            self.state = RunState::Ready;
            self.capture();
            return Some(on_ready);
        };
        if inputs < self.run.record().inputs.len() {
            self.capture();
        }
        self.advance_slice(until, Playing::Freely);
        None
    }

    /// Goes a slice towards `goal`. Returns whether there is more to do. A step stops where its
    /// last line is done.
    pub(crate) fn work(&mut self, goal: Millis, playing: Playing) -> bool {
        let is_done = self.advance_slice(goal, playing);
        !is_done || self.can_advance_to(goal) && !(playing == Playing::Step && self.run.is_idle())
    }

    /// Whether `goal` is ahead, and no limit has stopped the clock.
    pub(super) fn can_advance_to(&self, goal: Millis) -> bool {
        self.run.now() < goal && self.run.limit().is_none()
    }

    /// Goes a slice on, to `goal` at most, and records each moment at which something notable
    /// happens. Returns whether the slice is done.
    fn advance_slice(&mut self, goal: Millis, playing: Playing) -> bool {
        let now = self.run.now();
        let until = goal.min(now.after(SLICE_MS)).max(now);
        let was_under_way = self.run.is_under_way();
        let mut left = SLICE_ITEMS;
        while self.can_advance_to(until) && !(playing == Playing::Step && self.run.is_idle()) {
            self.run.advance_bounded(until, &mut left);
            if self.run.is_under_way() {
                return false;
            }
            if self.note_events() {
                self.capture();
            }
            // After a moment that took several slices one may want to look.
            if was_under_way {
                break;
            }
        }
        self.capture_if_due();
        true
    }

    /// Performs an input now. Returns the place of what was issued.
    pub(crate) fn perform(&mut self, input: RunInput) -> Option<usize> {
        let issued = self.run.perform(input);
        self.capture();
        issued
    }

    /// Goes on to the next notable event, by `limit_ms` at most.
    pub(crate) fn go_to_next_event(&mut self, limit_ms: u64) {
        let limit = self.run.now().after(limit_ms);
        self.run.settle();
        let mut is_noticed = self.note_events();
        while self.can_advance_to(limit) && !is_noticed {
            self.run.advance_to_event(limit);
            is_noticed = self.note_events();
        }
        self.capture();
    }

    /// How many notable events all worlds have had together.
    pub(crate) fn noticed(&self) -> usize {
        self.notable.iter().map(Vec::len).sum()
    }

    /// Records what the worlds look like now.
    pub(crate) fn capture(&mut self) {
        self.run.settle();
        self.note_events();
        let worlds: Vec<ClusterView> = self
            .projectors
            .iter_mut()
            .zip(self.run.worlds())
            .map(|(projector, world)| projector.project(&world.cluster))
            .collect();
        let now = self.run.now();
        let before = self.timeline.newest().map_or(&[][..], |frame| &frame.worlds);
        let mut is_changed = before.iter().zip(&worlds).any(|(then, now)| has_changed(then, now));
        if is_changed {
            self.operators.clear();
        }
        for (world, view) in worlds.iter().enumerate() {
            for operator in view.pd.operators.iter() {
                is_changed |= self.operators.insert((world, operator.region, operator.name));
            }
        }
        if is_changed {
            self.changed_at = now;
        }
        if std::mem::take(&mut self.is_passing) {
            self.timeline.drop_newest();
        }
        let is_to_scale =
            self.run.scenario().warm_up().is_some() && now <= self.noticed_at.after(TO_SCALE_MS);
        let stretch =
            if self.is_quiet() && !is_to_scale { Stretch::Quiet } else { Stretch::Eventful };
        self.timeline.record(now, worlds, stretch);
        for (log, world) in self.logs.iter_mut().zip(self.run.worlds()) {
            log.read(world.cluster.events(), &world.cluster.knobs());
        }
        self.mark();
    }

    fn is_quiet(&self) -> bool {
        self.noticed_at.after(AFTERMATH_MS) < self.run.now()
    }

    /// Up to where play goes unless something changes before.
    pub(super) fn play_until(&self) -> Millis {
        match self.run.is_idle() {
            true => self.changed_at.after(LONGEST_QUIET_MS),
            false => Millis(u64::MAX),
        }
    }

    /// Lets play go on from here, although nothing has changed for long.
    pub(super) fn play_on(&mut self) {
        self.changed_at = self.run.now();
    }

    /// Notes which of the new events matter, and whether any does.
    fn note_events(&mut self) -> bool {
        let before = self.noticed();
        for world in 0..self.noted.len() {
            let upto = self.events(world).len();
            for index in self.noted[world]..upto {
                let event = &self.run.worlds()[world].cluster.events()[index];
                if is_notable(event) {
                    self.notable[world].push(index);
                    self.noticed_at = self.noticed_at.max(event.at);
                    self.timeline.stop(event.at);
                }
                self.mark_failure(world, index);
            }
            self.noted[world] = upto;
        }
        before < self.noticed()
    }

    /// Marks the event if it is a failure; one that several worlds have at once is marked once.
    fn mark_failure(&mut self, world: usize, index: usize) {
        let events = |world: usize| self.run.worlds()[world].cluster.events();
        let event = &events(world)[index];
        let is_new = match significance(&event.kind).failure {
            None => false,
            Some(Failure::Single) => true,
            Some(failure) => self.failed[world].insert(failure),
        };
        let is_same = |(other, index): (usize, usize)| {
            let other = &events(other)[index];
            (other.at, &other.kind) == (event.at, &event.kind)
        };
        let (at, kind) = (event.at, MarkKind::Failure);
        if is_new && !self.timeline.marks_at(at).filter_map(|mark| mark.event).any(is_same) {
            let event = Some((world, index));
            self.timeline.mark(Mark { at, kind, label: String::new(), event });
        }
    }

    /// The notable ones of a world's first `upto` events.
    pub(crate) fn notable(&self, world: usize, upto: usize) -> &[usize] {
        let notable = &self.notable[world];
        &notable[..notable.partition_point(|index| *index < upto)]
    }

    /// Records a view if the last one is old.
    fn capture_if_due(&mut self) {
        if self.is_capture_due() {
            self.capture();
        }
    }

    /// Records a view that is shown now.
    pub(super) fn capture_to_show(&mut self) {
        let is_shown = |newest: &Rc<Frame>| newest.at == self.run.now();
        if self.run.is_under_way() || !self.timeline.newest().is_some_and(is_shown) {
            let is_due = self.is_capture_due();
            self.capture();
            self.is_passing = self.is_quiet() && !is_due;
        }
    }

    fn is_capture_due(&self) -> bool {
        let now = self.run.now();
        let every = match self.is_quiet() {
            true => (now.since(self.noticed_at) / QUIET_PART)
                .clamp(*RECORD_QUIET_EVERY_MS.start(), *RECORD_QUIET_EVERY_MS.end()),
            false => RECORD_EVERY_MS,
        };
        let lasting = self.timeline.frames().iter().rev().nth(usize::from(self.is_passing));
        every <= now.since(lasting.map_or(Millis::ZERO, |frame| frame.at))
    }

    /// Marks the commands and the divergence that came since the last time.
    fn mark(&mut self) {
        let issued = self.run.issued();
        for Issued { at, request, outcomes, .. } in &issued[self.marked..] {
            if let Request::Command(_) = request {
                let is_refused =
                    outcomes.iter().flatten().any(|o| matches!(o, Outcome::Refused(_)));
                let kind = if is_refused { MarkKind::Refusal } else { MarkKind::Command };
                let (label, event) = (request.to_string(), None);
                self.timeline.mark(Mark { at: *at, kind, label, event });
            }
        }
        self.marked = issued.len();
        if let Some(at) = self.first_seen_to_differ() {
            let kind = MarkKind::Divergence;
            self.timeline.mark(Mark { at, kind, label: String::new(), event: None });
            self.has_diverged = true;
        }
    }

    /// The newest moment, if it is the first at which the worlds look different. What parts them
    /// may be an event that changes nothing on the screen.
    fn first_seen_to_differ(&self) -> Option<Millis> {
        let (left, right, _) = self.run.first_divergence().filter(|_| !self.has_diverged)?;
        let Frame { at, worlds, .. } = &**self.timeline.newest()?;
        let differing = differing_rows(&worlds[left].matrix, &worlds[right].matrix);
        (!differing.is_empty()).then_some(*at)
    }

    pub(crate) fn log(&self, world: usize) -> &FoldedLog {
        &self.logs[world]
    }

    pub(crate) fn events(&self, world: usize) -> &[Event] {
        self.run.worlds()[world].cluster.events()
    }

    pub(crate) fn run(&self) -> &Run {
        &self.run
    }

    pub(crate) fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// When the worlds part, for who looks at them; if nothing is to be seen, when they do.
    pub(crate) fn diverged_at(&self) -> Option<Millis> {
        let mut marks = self.timeline.marks().iter();
        let mark = marks.find(|mark| mark.kind == MarkKind::Divergence).map(|mark| mark.at);
        mark.or_else(|| Some(self.first_divergence()?.2.at))
    }

    /// Which two worlds first part, and how.
    pub(crate) fn first_divergence(&self) -> Option<(usize, usize, &Divergence)> {
        self.run.first_divergence()
    }

    /// The release of each world; `None` for a mixture of behaviors.
    pub(crate) fn releases(&self) -> Vec<Option<Release>> {
        self.run.worlds().iter().map(|world| world.release).collect()
    }

    pub(crate) fn knobs(&self) -> Vec<WorldKnobs> {
        self.run.worlds().iter().map(|world| (world.release, world.cluster.knobs())).collect()
    }
}

/// Whether anything was done in a run, or any time has passed since it was opened.
pub(super) fn is_begun(scenario: &Scenario, record: &Record) -> bool {
    match scenario.warm_up() {
        // The playground runs by itself, so watching it is no work to be saved.
        Some(_) => 1 < record.inputs.len(),
        None => scenario.opens_at() < record.until || !record.inputs.is_empty(),
    }
}

/// Whether members of regions, states of stores or the availability of tables differ.
/// Writes of clients and lookups of addresses repeat for ever, and make no difference.
fn has_changed(before: &ClusterView, now: &ClusterView) -> bool {
    let stores = |view: &ClusterView| -> Vec<_> {
        view.matrix.lanes.iter().map(|lane| (lane.store, lane.process, lane.standing)).collect()
    };
    let tables = |view: &ClusterView| -> Vec<_> {
        view.tables.iter().map(|table| (table.id, table.available)).collect()
    };
    let has_members = |(a, b): (&Rc<RegionRow>, &Rc<RegionRow>)| {
        let members =
            |row: &RegionRow| row.cells.iter().map(|cell| cell.member).collect::<Vec<_>>();
        Rc::ptr_eq(a, b) || a.region == b.region && members(a) == members(b)
    };
    let (rows, rows_now) = (&before.matrix.rows, &now.matrix.rows);
    stores(before) != stores(now)
        || tables(before) != tables(now)
        || rows.len() != rows_now.len()
        || !rows.iter().zip(rows_now.iter()).all(has_members)
}

fn is_notable(event: &Event) -> bool {
    Importance::Notable <= significance(&event.kind).importance
}
