//! A run with everything that is recorded of it: the views on its timeline, the timeline's markers,
//! and the folded logs. To *capture* is to record a view of each cluster. A stretch of time is
//! *quiet* if no notable event has happened for a while. All work is done in small slices, so that
//! the caller can keep to a frame's time budget.
//! A *moment* is one simulated millisecond. With many Regions, it may take several slices.

use std::borrow::Cow;
use std::rc::Rc;

use scenario::withdrawn::{Withdrawal, Withdrawals};
use scenario::{
    ClusterConfig, ConsoleOutcome, ExerciseStatus, IssuedRequest, RecordedInput, RecordedOutcome,
    Replay, Request, Run, RunInput, RunRecord, SavedRun, Scenario, Text,
};
use sim::event::OperatorName;
use sim::ids::SECOND;
use sim::sorted::SortedSet;
use sim::{Event, Millis, RegionId, Release};
use tool_output::log::FoldedLog;
use view::state::cluster_view::RegionRow;
use view::state::timeline::{Frame, MarkerKind, StretchKind, TimelineMarker};
use view::words::narration::{EventFailure, Importance, is_listed, significance};
use view::{ClusterView, Projector, Timeline};

use super::UNNUMBERED;
use super::actions::ActionHistory;
use super::bookmarks::Bookmarks;
use super::clock::PlayMode;
use super::comparison::{ClusterComparison, DivergencePlace};
use super::playback::StepUnit;
use super::repair::RepairHistory;

/// The most simulated time in one slice.
const SLICE_MS: u64 = 500;
/// The most scheduled items in one slice. With ten thousand Regions, a single simulated millisecond
/// can be more than a frame's work.
const SLICE_ITEMS: usize = 150;
/// The longest simulated time between two views, except in a quiet stretch.
const RECORD_EVERY_MS: u64 = 1_000;
/// The range of that time in a quiet stretch, where it grows: what only repeats needs few views.
const RECORD_QUIET_EVERY_MS: std::ops::RangeInclusive<u64> = 5_000..=600_000;
/// The playground is watched in real time, so its timeline compresses only a quiet stretch that is
/// longer than this.
const TO_SCALE_MS: u64 = 60_000;
/// In a quiet stretch, the time between two views is the stretch's length divided by this.
const QUIET_INTERVAL_DIVISOR: u64 = 16;

/// The simulated time after a notable event that does not count as quiet yet.
const AFTERMATH_MS: u64 = 5_000;

/// Play stops after this much simulated time without a lasting change.
const MAX_QUIET_PLAY_MS: u64 = 30 * 60_000;

/// The most simulated time in which a step forward looks for the next event or command.
const NEXT_EVENT_LIMIT_MS: u64 = 3_600_000;

/// A run, with its recorded views and markers.
pub struct Session {
    /// Its number among all runs, from 1; 0 until it has one.
    pub number: u32,
    /// Tells it from every other session of the page, even from one that it replaces under the same
    /// `number`.
    pub(crate) serial: u32,
    /// How often the editor has given its scenario other words.
    pub(crate) rewording_count: u32,
    pub bookmarks: Bookmarks,
    /// Whether the user has chosen "Keep my names" for sharing it.
    pub keeps_names: bool,
    /// Whether it was opened from a link, and has had no input since.
    pub(crate) is_viewed: bool,
    /// Notices of migration, until the run is shown.
    pub notices: Vec<Text>,
    /// How the run ended when its link was made, until the replay has reached that moment.
    pub(crate) recorded_outcome: Option<RecordedOutcome>,
    /// The part of the run that its debrief has judged. Only that part is stored, although the
    /// clock runs on, so that "Submit all answers" comes to the same verdict.
    pub(crate) judged: Option<RunRecord>,
    /// Shared with the other runs of this scenario.
    pub scenario: Rc<Scenario>,
    pub withdrawals: Withdrawals,
    run: Run,
    state: RunState,
    projectors: Vec<Projector>,
    timeline: Timeline,
    /// Whether the newest view was only recorded to be shown, and is replaced by the next.
    is_newest_temporary: bool,
    logs: Vec<FoldedLog>,
    /// For each cluster, the indices of the events that the list of events shows.
    listed: Vec<Vec<usize>>,
    notable_count: usize,
    /// For each cluster, how many events were scanned for notable ones.
    scanned_events: Vec<usize>,
    /// For each cluster, the failures that it has had.
    seen_failures: Vec<SortedSet<EventFailure>>,
    /// The moment of the last notable event.
    last_notable_at: Millis,
    /// When a Region's members, a store's state, an operator or a table's availability last
    /// changed, or Play was pressed.
    changed_at: Millis,
    /// The operators that were seen since anything else changed, by cluster index. One that PD
    /// creates again after it timed out is no change.
    seen_operators: SortedSet<(usize, RegionId, OperatorName)>,
    /// How many of the run's requests were scanned for markers.
    scanned_requests: usize,
    actions: ActionHistory,
    comparison: ClusterComparison,
    repair: RepairHistory,
}

/// Whether a run has caught up with its record.
enum RunState {
    Ready,
    /// Its recorded inputs are being performed again.
    Replaying(Replay, AfterReplay),
}

/// The actions to take as soon as a replay has ended.
#[derive(Clone, Debug, Default)]
pub struct AfterReplay {
    pub(crate) inputs: Vec<RunInput>,
    /// The moment to show; `None` for the newest.
    pub(crate) show_at: Option<Millis>,
}

/// The clusters that a scenario compares: one for each of its releases.
pub(crate) fn compared_clusters(scenario: &Scenario) -> Vec<ClusterConfig> {
    scenario.releases.into_iter().map(ClusterConfig::from_release).collect()
}

impl Session {
    /// Opens the run of a record. Call [`Session::capture`] for its first view, and
    /// `Session::replay_slice` until it has caught up with the record.
    pub fn open(scenario: Rc<Scenario>, record: RunRecord, on_ready: AfterReplay) -> Session {
        let cluster_count = record.clusters.len();
        // A run without inputs or elapsed time has nothing to replay.
        let is_new =
            record.until == Millis::ZERO && record.inputs.is_empty() && on_ready.inputs.is_empty();
        let (run, replay) = Replay::begin((*scenario).clone(), record)
            .expect("a scenario and its record are checked when they are read");
        Session {
            number: UNNUMBERED,
            serial: 0,
            rewording_count: 0,
            bookmarks: Bookmarks::default(),
            keeps_names: false,
            is_viewed: false,
            notices: Vec::new(),
            recorded_outcome: None,
            judged: None,
            withdrawals: Withdrawals::from_scenario(&scenario),
            scenario,
            run,
            state: if is_new { RunState::Ready } else { RunState::Replaying(replay, on_ready) },
            projectors: vec![Projector::default(); cluster_count],
            timeline: Timeline::default(),
            is_newest_temporary: false,
            logs: vec![FoldedLog::default(); cluster_count],
            listed: vec![Vec::new(); cluster_count],
            notable_count: 0,
            scanned_events: vec![0; cluster_count],
            seen_failures: vec![SortedSet::new(); cluster_count],
            last_notable_at: Millis::ZERO,
            changed_at: Millis::ZERO,
            seen_operators: SortedSet::new(),
            scanned_requests: 0,
            actions: ActionHistory::default(),
            comparison: ClusterComparison::default(),
            repair: RepairHistory::default(),
        }
    }

    /// The record of the whole run, including the inputs that a replay has yet to perform.
    pub fn record(&self) -> Cow<'_, RunRecord> {
        let RunState::Replaying(replay, on_ready) = &self.state else {
            return Cow::Borrowed(self.run.record());
        };
        let mut record = self.run.record().clone();
        record.until = replay.until();
        record.inputs.extend(replay.inputs().cloned());
        let queued = on_ready.inputs.iter().cloned();
        record.inputs.extend(queued.map(|action| RecordedInput { at: replay.until(), action }));
        Cow::Owned(record)
    }

    /// The withdrawn story and cures that this run plays.
    pub fn played_withdrawals(&self) -> Vec<Withdrawal> {
        self.withdrawals.played_in(self.run.record())
    }

    /// The run as it is stored and shared, with the timeline's `cursor`.
    pub(crate) fn to_saved_run(&self, cursor: Option<Millis>) -> SavedRun {
        let record = self.record().into_owned();
        // A cursor at the end of the run is the default, and is not stored.
        let viewed_at = cursor.filter(|at| *at < record.until);
        SavedRun { scenario: (*self.scenario).clone(), record, viewed_at }
    }

    /// The branch that has the first `inputs` of a record and ends at `until`.
    pub fn branch(
        &self,
        record: &RunRecord,
        inputs: usize,
        until: Millis,
        on_ready: AfterReplay,
    ) -> Session {
        let mut record = record.clone();
        record.inputs.truncate(inputs);
        record.until = until;
        let bookmarks = self.bookmarks.until(until);
        let keeps_names = self.keeps_names;
        Session { bookmarks, keeps_names, ..Session::open(self.scenario.clone(), record, on_ready) }
    }

    /// Whether Share replaces the names of its hosts, labels, tables and cluster.
    pub(crate) fn is_shared_renamed(&self) -> bool {
        !self.keeps_names && self.scenario.has_replaceable_names()
    }

    /// How much of the replay is done, in percent; `None` once the run is ready.
    pub fn replay_percent(&self) -> Option<u64> {
        match &self.state {
            RunState::Ready => None,
            RunState::Replaying(replay, _) => {
                let Millis(replayed_ms) = self.run.now();
                let Millis(total_ms) = replay.until();
                Some(100 * replayed_ms / total_ms.max(1))
            }
        }
    }

    pub fn is_replaying(&self) -> bool {
        self.replay_percent().is_some()
    }

    /// During a replay, queues the input for the replay's end. Otherwise gives it back.
    pub(crate) fn queue_if_replaying(&mut self, input: RunInput) -> Option<RunInput> {
        match &mut self.state {
            RunState::Ready => Some(input),
            RunState::Replaying(_, on_ready) => {
                on_ready.inputs.push(input);
                None
            }
        }
    }

    /// Has the running replay end with `moment` on the screen.
    pub(crate) fn show_after_replay(&mut self, moment: Option<Millis>) {
        if let RunState::Replaying(replay, on_ready) = &mut self.state {
            on_ready.show_at = moment.filter(|moment| *moment < replay.until());
        }
    }

    /// Replays one more slice. Returns `None` until the replay has ended, and then what to do next.
    pub(crate) fn replay_slice(&mut self) -> Option<AfterReplay> {
        let RunState::Replaying(replay, on_ready) = &mut self.state else {
            return Some(AfterReplay::default());
        };
        let old_input_count = self.run.record().inputs.len();
        let Some(until) = replay.perform_due_inputs(&mut self.run) else {
            // The replay has reached the record's end.
            let on_ready = std::mem::take(on_ready);
            self.state = RunState::Ready;
            self.capture();
            return Some(on_ready);
        };
        // The result of each input gets a view.
        let has_performed_input = self.run.record().inputs.len() > old_input_count;
        if has_performed_input {
            self.capture();
        }
        self.advance_slice(until, PlayMode::Freely);
        None
    }

    /// Simulates one slice towards `goal`. Returns whether there is more to do. With
    /// [`PlayMode::UntilStepEnd`], it stops as soon as no step or wait is in progress.
    pub fn work_slice(&mut self, goal: Millis, playing: PlayMode) -> bool {
        let is_moment_complete = self.advance_slice(goal, playing);
        !is_moment_complete || (self.can_advance_to(goal) && !self.has_step_ended(playing))
    }

    /// Simulates one slice of the step in progress, and records no views. That is much faster, and
    /// suits a part of the run that nobody can go back to.
    pub(crate) fn skip_slice(&mut self) {
        let until = self.run.now().after(SLICE_MS);
        let mut item_budget = SLICE_ITEMS;
        while self.can_advance_to(until) && !self.run.is_idle() {
            self.run.advance_bounded(until, &mut item_budget);
            if self.run.is_mid_moment() {
                return;
            }
        }
    }

    /// Whether the clock only runs until the end of a step or wait, and that end is reached.
    fn has_step_ended(&self, playing: PlayMode) -> bool {
        playing == PlayMode::UntilStepEnd && self.run.is_idle()
    }

    /// Whether `goal` is ahead, and neither a limit nor a paused script stops the clock.
    pub(crate) fn can_advance_to(&self, goal: Millis) -> bool {
        self.run.now() < goal && self.run.limit().is_none() && !self.run.is_script_paused()
    }

    /// Simulates one slice, up to `goal` at most, and captures each notable event. Returns `false`
    /// if the slice has ended in the middle of a simulated millisecond.
    fn advance_slice(&mut self, goal: Millis, playing: PlayMode) -> bool {
        let now = self.run.now();
        let step_end = self.last_moment_of_step_wait().filter(|end| *end > now);
        let until = goal.min(now.after(SLICE_MS)).min(step_end.unwrap_or(goal)).max(now);
        let began_mid_moment = self.run.is_mid_moment();
        let mut item_budget = SLICE_ITEMS;
        while self.can_advance_to(until) && !self.has_step_ended(playing) {
            self.run.advance_bounded(until, &mut item_budget);
            if self.run.is_mid_moment() {
                return false;
            }
            if self.scan_events() {
                self.capture();
            }
            // After a millisecond that took several slices, give the caller a chance to draw.
            if began_mid_moment {
                break;
            }
        }
        if step_end == Some(self.run.now()) || self.is_capture_due() {
            self.capture();
        }
        true
    }

    /// The millisecond before a step's wait ends. A view is recorded there for revisiting the step,
    /// because the view at the end itself already includes the next step's commands.
    fn last_moment_of_step_wait(&self) -> Option<Millis> {
        let wait = self.run.active_wait()?;
        let is_of_step = self.run.issued()[wait.request_index].origin.step().is_some();
        is_of_step.then(|| Millis(wait.deadline.0.saturating_sub(1)))
    }

    /// Performs an input now. If it is a request, returns its index among the run's requests.
    pub(crate) fn perform(&mut self, input: RunInput) -> Option<usize> {
        let issued = self.run.perform(input);
        self.capture();
        issued
    }

    /// See [`Run::reword`].
    pub(crate) fn reword(&mut self, scenario: Scenario) {
        self.scenario = Rc::new(scenario.clone());
        self.run.reword(scenario);
        self.rewording_count += 1;
    }

    /// See [`Run::pause_script_before`].
    pub(crate) fn pause_script_before(&mut self, line_number: Option<usize>) {
        self.run.pause_script_before(line_number);
        self.capture();
    }

    pub(crate) fn set_exercise_status(&mut self, status: Option<ExerciseStatus>) {
        self.run.set_exercise_status(status);
    }

    /// Simulates on from the newest moment by one unit. Failures, divergences and bookmarks can
    /// only be reached in the recorded part, so for those nothing happens.
    pub(crate) fn advance_by(&mut self, unit: StepUnit) {
        let limit = self.run.now().after(NEXT_EVENT_LIMIT_MS);
        match unit {
            StepUnit::Event => {
                self.run.finish_partial_moment();
                let mut is_notable = self.scan_events();
                while self.can_advance_to(limit) && !is_notable {
                    self.run.advance_to_event(limit);
                    is_notable = self.scan_events();
                }
            }
            StepUnit::Second => {
                let goal = self.run.now().after(SECOND);
                while self.work_slice(goal, PlayMode::Freely) {}
            }
            // Only a step or wait in progress issues further requests by itself.
            StepUnit::Command => {
                let request_count = self.run.issued().len();
                while !self.run.is_idle()
                    && self.run.issued().len() == request_count
                    && self.can_advance_to(limit)
                {
                    self.work_slice(limit, PlayMode::UntilStepEnd);
                }
            }
            StepUnit::Failure | StepUnit::Divergence | StepUnit::Bookmark => return,
        }
        self.capture();
    }

    /// The number of notable events in all clusters together.
    pub(crate) fn notable_count(&self) -> usize {
        self.notable_count
    }

    /// Records the present view of each cluster on the timeline, and all that follows from it.
    pub fn capture(&mut self) {
        self.run.finish_partial_moment();
        self.scan_events();
        let views: Vec<ClusterView> = self
            .projectors
            .iter_mut()
            .zip(self.run.clusters())
            .map(|(projector, simulated)| projector.project(&simulated.cluster))
            .collect();
        self.note_changes(&views);

        // A temporary view was recorded only to be shown, and this one replaces it.
        if std::mem::take(&mut self.is_newest_temporary) {
            self.timeline.drop_newest();
        }
        let stretch = self.stretch_kind();
        self.timeline.record(self.run.now(), views, stretch);

        for (log, simulated) in self.logs.iter_mut().zip(self.run.clusters()) {
            log.read(simulated.cluster.events(), &simulated.cluster.behaviors());
        }
        self.mark_commands();
        self.actions.update(&self.run);
        self.compare_clusters();
        self.repair.observe(&self.run);
    }

    /// How the timeline draws the time up to now. It compresses quiet stretches. The playground and
    /// the tour, which have a warm-up, are watched in real time, so there only long ones count.
    fn stretch_kind(&self) -> StretchKind {
        let has_warm_up = self.run.scenario().warm_up_end().is_some();
        let is_to_scale = has_warm_up && self.run.now() <= self.last_notable_at.after(TO_SCALE_MS);
        if self.is_quiet() && !is_to_scale { StretchKind::Quiet } else { StretchKind::Eventful }
    }

    /// Sets `changed_at` to now if the new `views` show a lasting change (of members, stores or
    /// tables) or a new operator. Free play stops when there has been neither for a long time.
    fn note_changes(&mut self, views: &[ClusterView]) {
        // PD creates an operator again after it has timed out, so an operator counts only once
        // between two lasting changes.
        let old_views = self.timeline.newest().map_or(&[][..], |frame| &frame.clusters);
        let mut is_changed = old_views.iter().zip(views).any(|(old, new)| has_changed(old, new));
        if is_changed {
            self.seen_operators.clear();
        }
        for (cluster, view) in views.iter().enumerate() {
            for operator in view.pd.operators.iter() {
                is_changed |= self.seen_operators.insert((cluster, operator.region, operator.name));
            }
        }
        if is_changed {
            self.changed_at = self.run.now();
        }
    }

    fn is_quiet(&self) -> bool {
        self.run.now() > self.last_notable_at.after(AFTERMATH_MS)
    }

    /// The moment at which free play stops, unless something changes first. It never stops during a
    /// step or a wait.
    pub(crate) fn play_until(&self) -> Millis {
        if self.run.is_idle() { self.changed_at.after(MAX_QUIET_PLAY_MS) } else { Millis(u64::MAX) }
    }

    /// Restarts the timer that stops free play when nothing changes.
    pub(crate) fn reset_quiet_timer(&mut self) {
        self.changed_at = self.run.now();
    }

    /// Scans the new events for notable ones and for failures. Returns whether one was notable.
    fn scan_events(&mut self) -> bool {
        let old_count = self.notable_count();
        for cluster in 0..self.scanned_events.len() {
            let event_count = self.events(cluster).len();
            for index in self.scanned_events[cluster]..event_count {
                let event = &self.run.clusters()[cluster].cluster.events()[index];
                if is_listed(event) {
                    self.listed[cluster].push(index);
                }
                if is_notable(event) {
                    self.notable_count += 1;
                    self.last_notable_at = self.last_notable_at.max(event.at);
                    self.timeline.add_stop(event.at);
                }
                self.mark_failure(cluster, index);
            }
            self.scanned_events[cluster] = event_count;
        }
        self.notable_count() > old_count
    }

    /// Adds a marker if the cluster's event at `index` is a new failure. One that several clusters
    /// have at the same moment gets a single marker.
    fn mark_failure(&mut self, cluster: usize, index: usize) {
        let events = |cluster: usize| self.run.clusters()[cluster].cluster.events();
        let event = &events(cluster)[index];
        // A failure that can repeat, such as a failed address lookup, gets a marker only the first
        // time. A `Single` failure does not repeat, and always gets one.
        let is_new = match significance(&event.kind).failure {
            None => false,
            Some(EventFailure::Single) => true,
            Some(failure) => self.seen_failures[cluster].insert(failure),
        };
        let is_same = |(other_cluster, other_index): (usize, usize)| {
            let other = &events(other_cluster)[other_index];
            other.at == event.at && other.kind == event.kind
        };
        let is_marked_already =
            || self.timeline.markers_at(event.at).filter_map(|marker| marker.event).any(is_same);
        if is_new && !is_marked_already() {
            self.timeline.add_marker(TimelineMarker {
                at: event.at,
                kind: MarkerKind::Failure,
                label: String::new(),
                event: Some((cluster, index)),
            });
        }
    }

    /// The indices of the listed events among a cluster's first `event_count` events.
    pub fn listed(&self, cluster: usize, event_count: usize) -> &[usize] {
        let listed = &self.listed[cluster];
        &listed[..listed.partition_point(|index| *index < event_count)]
    }

    /// Makes sure that the newest view shows the present. In a quiet stretch such an extra view is
    /// temporary, so that the timeline does not grow with every frame.
    pub(crate) fn capture_to_show(&mut self) {
        let is_shown = |newest: &Rc<Frame>| newest.at == self.run.now();
        if self.run.is_mid_moment() || !self.timeline.newest().is_some_and(is_shown) {
            let is_due = self.is_capture_due();
            self.capture();
            let shows_divergence = self.diverged_at() == Some(self.run.now());
            self.is_newest_temporary = self.is_quiet() && !is_due && !shows_divergence;
        }
    }

    /// Whether a new view is due. Temporary views, which the next one replaces, do not count. In a
    /// quiet stretch the interval grows with the stretch's length.
    fn is_capture_due(&self) -> bool {
        let now = self.run.now();
        let interval_ms = if self.is_quiet() {
            (now.since(self.last_notable_at) / QUIET_INTERVAL_DIVISOR)
                .clamp(*RECORD_QUIET_EVERY_MS.start(), *RECORD_QUIET_EVERY_MS.end())
        } else {
            RECORD_EVERY_MS
        };
        // Skip the newest view if it is temporary.
        let temporary_views = usize::from(self.is_newest_temporary);
        let last_permanent = self.timeline.frames().iter().rev().nth(temporary_views);
        now.since(last_permanent.map_or(Millis::ZERO, |frame| frame.at)) >= interval_ms
    }

    /// Adds timeline markers for the new commands.
    fn mark_commands(&mut self) {
        let issued = self.run.issued();
        for IssuedRequest { at, request, outcomes, .. } in &issued[self.scanned_requests..] {
            if let Request::Command(_) = request {
                let is_refused = outcomes
                    .iter()
                    .flatten()
                    .any(|outcome| matches!(outcome, ConsoleOutcome::Refused(_)));
                let kind = if is_refused { MarkerKind::Refusal } else { MarkerKind::Command };
                self.timeline.add_marker(TimelineMarker {
                    at: *at,
                    kind,
                    label: self.run.command_text(request),
                    event: None,
                });
            }
        }
        self.scanned_requests = issued.len();
    }

    /// Compares the clusters of the newest frame, and marks their divergence once it is known.
    fn compare_clusters(&mut self) {
        let was_marked = self.comparison.final_divergence().is_some();
        self.comparison.observe(&self.run, self.timeline.newest().expect("it was just recorded"));
        if !was_marked && let Some(place) = self.comparison.final_divergence() {
            let kind = MarkerKind::Divergence;
            self.timeline.add_marker(TimelineMarker {
                at: place.began_at,
                kind,
                label: String::new(),
                event: None,
            });
        }
    }

    pub fn log(&self, cluster: usize) -> &FoldedLog {
        &self.logs[cluster]
    }

    pub fn events(&self, cluster: usize) -> &[Event] {
        self.run.clusters()[cluster].cluster.events()
    }

    pub fn run(&self) -> &Run {
        &self.run
    }

    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    pub fn actions(&self) -> &ActionHistory {
        &self.actions
    }

    pub fn repair(&self) -> &RepairHistory {
        &self.repair
    }

    pub fn comparison(&self) -> &ClusterComparison {
        &self.comparison
    }

    pub fn divergence(&self) -> Option<DivergencePlace> {
        self.comparison.divergence()
    }

    pub fn diverged_at(&self) -> Option<Millis> {
        Some(self.divergence()?.at)
    }

    /// The release of each cluster; `None` for a mixture of behaviors.
    pub fn releases(&self) -> Vec<Option<Release>> {
        self.run.clusters().iter().map(|simulated| simulated.release).collect()
    }

    /// The release and the behaviors of each cluster.
    pub fn behaviors(&self) -> Vec<ClusterConfig> {
        self.run.clusters().iter().map(|simulated| simulated.config()).collect()
    }

    /// Whether the clusters are exactly those that the scenario compares. This is asked in every
    /// frame of the tour, so it allocates nothing.
    pub(crate) fn has_scenario_releases(&self) -> bool {
        let clusters = self.run.clusters().iter();
        let releases = self.scenario.releases.into_iter();
        clusters.map(|simulated| simulated.config()).eq(releases.map(ClusterConfig::from_release))
    }
}

/// Whether anything was done in a run, or any time has passed since it was opened.
pub(crate) fn is_begun(scenario: &Scenario, record: &RunRecord) -> bool {
    match scenario.warm_up_end() {
        // The playground runs by itself, so only an input beyond its warm-up counts.
        Some(_) => record.inputs.len() > 1,
        None => record.until > scenario.opens_at() || !record.inputs.is_empty(),
    }
}

/// Whether two views differ in the members of Regions, the states of stores or the availability of
/// tables. Clients' writes and address lookups repeat for ever, and do not count.
fn has_changed(old: &ClusterView, new: &ClusterView) -> bool {
    let stores = |view: &ClusterView| -> Vec<_> {
        view.matrix.stores.iter().map(|store| (store.id, store.process, store.pd_status)).collect()
    };
    let tables = |view: &ClusterView| -> Vec<_> {
        view.tables.iter().map(|table| (table.id, table.available)).collect()
    };
    let members =
        |row: &RegionRow| -> Vec<_> { row.cells.iter().map(|cell| cell.member).collect() };
    // A row that two views share by pointer is unchanged, and needs no comparison.
    let has_same_members = |(old, new): (&Rc<RegionRow>, &Rc<RegionRow>)| {
        Rc::ptr_eq(old, new) || (old.region == new.region && members(old) == members(new))
    };
    stores(old) != stores(new)
        || tables(old) != tables(new)
        || old.matrix.rows.len() != new.matrix.rows.len()
        || !old.matrix.rows.iter().zip(new.matrix.rows.iter()).all(has_same_members)
}

fn is_notable(event: &Event) -> bool {
    significance(&event.kind).importance >= Importance::Notable
}
