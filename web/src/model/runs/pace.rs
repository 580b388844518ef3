//! Adapts the speed to the events: slow motion for a write, a pause at each *highlight* (an event
//! worth seeing, such as an election), faster while the cluster works, and Skip for long waits.
//! Times of type `f64` are wall-clock milliseconds, and all others are simulated. A *presentation*
//! is a step of the tour or of a story page. A step is *hurried* if the visitor has asked to jump
//! to its end. The *hold* is a pause during which simulated time stands still.

use sim::ids::{MINUTE, SECOND};
use sim::{Millis, RegionId};
use view::guide::{Awaited, Highlight, TrackedWrite};

use super::clock::PlayMode;
use crate::model::Model;
use crate::model::choices::activity::Activity;

/// How long time stands still at a highlight, and how long a sentence stays at least.
const READING_MS: f64 = 2_500.0;
/// Time stops after this long without a click or a highlight.
const IDLE_TIMEOUT_MS: f64 = 120_000.0;
/// The speed while the cluster works.
const WORK_SPEED: f64 = 4.0;
/// The speed once that work has shown nothing new for [`ROUTINE_AFTER_MS`].
const ROUTINE_SPEED: f64 = 16.0;
/// How long work may go on without a new highlight before it counts as routine.
const ROUTINE_AFTER_MS: f64 = 5_000.0;
/// The speed of Skip when the end of the wait is not known, and must not be overrun by much.
const SKIP_SPEED: f64 = 120.0;
/// A lesson's step doubles its speed whenever it has shown nothing new for this long.
const DOUBLING_MS: f64 = 1_500.0;
/// The speed of a step that is skipped, and the highest of any other.
const HURRIED_SPEED: f64 = 4_000.0;
/// A step of the tour or a story begins at this speed.
const PRESENTATION_SPEED: f64 = 20.0;
/// Such a step doubles its speed after this long.
const PRESENTATION_DOUBLING_MS: f64 = 450.0;
/// Such a step stands still this long at a highlight: for its movement, and for PD's remark.
const PRESENTATION_HOLD_MS: f64 = 1_000.0;
/// The speed while an exercise's goals only have to keep holding.
const SETTLE_SPEED: f64 = 40.0;
/// The speed during the first [`WRITE_MS`] of a write. A message takes one to three milliseconds.
const WRITE_SPEED: f64 = 0.0008;
const WRITE_MS: u64 = 6;
/// The speed while the election timers of the opened Region run.
const ELECTION_SPEED: f64 = 2.0;
/// How long time stands still for a message of that election: the flight of its dot.
const VOTE_MS: f64 = 950.0;
/// How long the picture shows the log indexes that commit a write.
const WRITE_SHOWN_MS: u64 = 5 * SECOND;
/// Work without a timer is no longer awaited after this long: it may be stuck for good.
pub(crate) const MAX_OPEN_WAIT_MS: u64 = 5 * MINUTE;

#[derive(Default)]
pub(crate) struct Pace {
    /// The event that the clusters are waiting for next.
    pub(crate) awaited: Option<Awaited>,
    /// Whether the idle timer has stopped the clock.
    pub(crate) is_idle_paused: bool,
    /// Since when work without a timer has been going on.
    busy_since: Option<Millis>,
    /// Where Skip ends at the latest.
    skip_to: Option<Millis>,
    /// The wait that Skip ends with. `None` if it skips a fixed time.
    skipped_wait: Option<Awaited>,
    /// The highlights since the last action.
    seen_highlights: Vec<Highlight>,
    /// The last action's write in each cluster.
    writes: Vec<Option<TrackedWrite>>,
    /// Whether that write has to cross a slow link. In slow motion, it would seem to be stuck.
    pub(crate) is_write_delayed: bool,
    /// Whether the step that plays is to end as soon as possible.
    is_hurried: bool,
    /// How much longer time stands still. Once negative, it is the time since that pause ended.
    hold_ms: f64,
    /// How much longer the narrator's sentence has to stay.
    reading_ms: f64,
    /// The time since the visitor's last click or the last highlight.
    idle_ms: f64,
}

impl Pace {
    /// Resets the pacing after a command. `writes` has the command's write in each cluster, if any.
    /// With `should_pause`, time first stands still, as it does at a highlight.
    pub(crate) fn begin_action(&mut self, writes: Vec<Option<TrackedWrite>>, should_pause: bool) {
        let hold_ms = if should_pause { READING_MS } else { 0.0 };
        *self = Pace { writes, hold_ms, ..Pace::default() };
    }

    pub(crate) fn begin_reading(&mut self) {
        self.reading_ms = READING_MS;
    }

    /// Whether the narrator's sentence may be replaced. During a Skip or a write, it does not wait
    /// for its reading time.
    pub(crate) fn is_sentence_read(&self) -> bool {
        self.reading_ms <= 0.0 || self.skip_to.is_some() || self.writes.iter().any(Option::is_some)
    }

    /// Whether the clusters do something that is worth watching.
    pub(crate) fn is_busy(&self) -> bool {
        self.awaited.is_some_and(|awaited| !awaited.is_long())
    }

    /// The wait that a Skip is running towards.
    pub(crate) fn skipped_wait(&self) -> Option<Awaited> {
        self.skip_to.and(self.skipped_wait)
    }

    /// Lets the step that is playing end as soon as possible.
    pub(crate) fn hurry(&mut self) {
        self.is_hurried = true;
        self.hold_ms = 0.0;
    }

    /// The last action's write in a cluster.
    pub(crate) fn tracked_write(&self, cluster: usize) -> Option<TrackedWrite> {
        *self.writes.get(cluster)?
    }

    /// Whether the last action has written a row so recently that the picture still shows it.
    pub(crate) fn is_showing_write(&self, now: Millis) -> bool {
        self.tracked_write(0).is_some_and(|write| now < write.at.after(WRITE_SHOWN_MS))
    }

    /// Whether a write is shown in slow motion.
    pub(crate) fn is_in_slow_motion(&self, now: Millis) -> bool {
        !self.is_write_delayed
            && self.writes.iter().flatten().any(|write| now < write.at.after(WRITE_MS))
    }

    /// Chooses which of the clusters' `waits` the page shows: the first in the order of `Awaited`.
    /// Also ends a Skip if the wait that it skips is over.
    pub(crate) fn set_waits(&mut self, mut waits: Vec<Awaited>, now: Millis) {
        // A wait without a deadline may be stuck for good. It is no longer shown once such waits
        // have lasted for `MAX_OPEN_WAIT_MS`. An unsafe recovery is shown however long it takes.
        let is_open_ended = |wait: &Awaited| wait.due().is_none() && *wait != Awaited::Recovery;
        if !waits.iter().any(is_open_ended) {
            self.busy_since = None;
        } else if now >= self.busy_since.get_or_insert(now).after(MAX_OPEN_WAIT_MS) {
            waits.retain(|wait| !is_open_ended(wait));
        }

        if self.skipped_wait.is_some_and(|skipped| !waits.contains(&skipped)) {
            self.skip_to = None;
            self.skipped_wait = None;
        }
        self.awaited = waits.into_iter().min();
    }

    /// Resets the idle timer that pauses an unattended simulation.
    pub(crate) fn reset_idle_timer(&mut self) {
        self.idle_ms = 0.0;
        self.is_idle_paused = false;
    }

    /// Whether the screen needs a new view in this frame: during a Skip, or as a pause begins.
    pub(crate) fn needs_view_now(&self) -> bool {
        self.skip_to.is_some() || self.hold_ms == READING_MS || self.hold_ms == PRESENTATION_HOLD_MS
    }

    /// Advances the timers by a frame of `elapsed_ms`, and ends a Skip that has reached its end.
    pub(crate) fn advance_timers(&mut self, elapsed_ms: f64, now: Millis) {
        self.hold_ms -= elapsed_ms;
        self.reading_ms -= elapsed_ms;
        self.idle_ms += elapsed_ms;
        self.skip_to = self.skip_to.filter(|end| now < *end);
    }

    /// Starts to skip the current wait, up to its deadline if it has one. Without a wait, skips a
    /// minute.
    fn begin_skip(&mut self, now: Millis, is_in_exercise: bool) {
        // In an exercise, a wait for replicas is skipped by the minute, too. Store limits make PD
        // pause between two moves, which ends that wait every few seconds, so a learner would have
        // to click again and again.
        self.skipped_wait =
            self.awaited.filter(|wait| !is_in_exercise || *wait != Awaited::Replicas);
        self.skip_to = Some(match self.skipped_wait {
            Some(wait) => wait.due().unwrap_or(now.after(MAX_OPEN_WAIT_MS)),
            None => now.after(MINUTE),
        });
        self.hold_ms = 0.0;
        self.reset_idle_timer();
    }

    /// The speed of a step of the tour or a story. It grows exponentially after each pause.
    fn presentation_speed(&self) -> f64 {
        if self.is_hurried {
            return HURRIED_SPEED;
        }
        if self.hold_ms > 0.0 {
            return 0.0;
        }
        // `hold_ms` keeps falling after the pause, so its negative is the time since the pause.
        let since_pause_ms = -self.hold_ms;
        (PRESENTATION_SPEED * (since_pause_ms / PRESENTATION_DOUBLING_MS).exp2()).min(HURRIED_SPEED)
    }

    /// Pauses at a highlight of a kind that the current action has not shown yet. A presentation
    /// pauses only where something moves. Returns whether a pause begins.
    fn pause_at(&mut self, highlight: Highlight, is_presenting: bool) -> bool {
        let is_repeated = self.seen_highlights.contains(&highlight);
        let is_too_minor = is_presenting && !highlight.is_major_change();
        if is_repeated || is_too_minor {
            return false;
        }

        self.seen_highlights.push(highlight);
        self.hold_ms = if is_presenting { PRESENTATION_HOLD_MS } else { READING_MS };
        // The highlight's sentence replaces the current one at once.
        self.reading_ms = 0.0;
        self.idle_ms = 0.0;
        true
    }

    /// Pauses for a vote in the opened Region, so that its message can be followed.
    fn pause_at_vote(&mut self) {
        // The result deserves a pause too, even if another Region has elected a leader before.
        self.seen_highlights.retain(|seen| *seen != Highlight::Election);
        self.hold_ms = VOTE_MS;
    }
}

/// How many events a cluster has had, and how many messages it has sent.
struct ActivityCounts {
    events: usize,
    messages: u64,
}

impl Model {
    pub(crate) fn follows_events(&self) -> bool {
        self.playback.clock.follows_events()
    }

    /// Whether a step of the tour or of a story is playing.
    pub(crate) fn is_presenting_step(&self) -> bool {
        !self.run().is_idle() && self.is_live() && self.activity().is_presentation()
    }

    /// Notes a click: resets the idle timer, and restarts the clock if that timer had stopped it.
    pub(crate) fn note_user_activity(&mut self) {
        if self.guide.pace.is_idle_paused && self.playback.cursor.is_none() {
            self.play_freely();
        }
        self.guide.pace.reset_idle_timer();
    }

    /// Whether the idle timer has run out, so that the clock should stop.
    pub(crate) fn is_unattended(&self) -> bool {
        self.follows_events() && self.guide.pace.idle_ms >= IDLE_TIMEOUT_MS
    }

    /// Skips the time until the current wait is over, or else a minute.
    pub(crate) fn skip_wait(&mut self) {
        if !self.playback.clock.is_playing() {
            self.play_freely();
        }
        self.guide.pace.begin_skip(self.run().now(), self.is_in_exercise());
    }

    /// How many simulated milliseconds pass in a frame that lasts `elapsed_ms`.
    pub(crate) fn simulated_ms_in_frame(&mut self, elapsed_ms: f64) -> u64 {
        let is_live = self.is_live();
        // A hurried step of a lesson and a learner's `wait` pass as fast as possible.
        let is_hurried_step = is_live && self.is_lesson_step_playing() && self.is_lesson_hurried();
        if is_hurried_step || self.is_in_learners_wait() {
            return self.playback.clock.advance_at_speed(elapsed_ms, HURRIED_SPEED);
        }
        let pace = &self.guide.pace;
        if self.is_presenting_step() {
            return self.playback.clock.advance_at_speed(elapsed_ms, pace.presentation_speed());
        }

        // Skip jumps to a known deadline at once, and runs quickly towards an unknown end.
        if is_live && let Some(end) = pace.skip_to {
            let remaining_ms = end.since(self.run().now());
            if pace.skipped_wait.and_then(Awaited::due).is_some() {
                return remaining_ms;
            }
            return self.playback.clock.advance_at_speed(elapsed_ms, SKIP_SPEED).min(remaining_ms);
        }

        // At automatic speed the events decide, and otherwise the visitor's chosen speed does.
        let is_learners_turn = self.is_in_exercise() && self.run().is_idle();
        if self.follows_events() && is_live {
            let speed = self.speed_for_events(is_learners_turn);
            return self.playback.clock.advance_at_speed(elapsed_ms, speed);
        }
        // While the learner thinks, quiet stretches must not speed up by themselves.
        if is_learners_turn && self.playback.clock.mode == PlayMode::Freely {
            self.playback.clock.end_quiet_stretch();
        }
        self.playback.clock.advance(elapsed_ms)
    }

    /// The speed that suits what the clusters are doing. `is_learners_turn` means that an exercise
    /// is waiting for the learner's next command.
    fn speed_for_events(&self, is_learners_turn: bool) -> f64 {
        let pace = &self.guide.pace;
        let is_working = pace.is_busy() || !self.run().is_idle();
        if pace.hold_ms > 0.0 {
            // Time stands still at a highlight.
            0.0
        } else if pace.is_in_slow_motion(self.run().now()) {
            WRITE_SPEED
        } else if is_learners_turn && self.is_settling() {
            SETTLE_SPEED
        } else if is_learners_turn || !is_working {
            // Real time: the learner is thinking, or there is nothing to watch.
            1.0
        } else if self.watched_election().is_some() {
            ELECTION_SPEED
        } else if self.is_lesson_step_playing() {
            // The longer the step has shown no highlight, the faster it plays.
            (WORK_SPEED * (pace.idle_ms / DOUBLING_MS).exp2()).min(HURRIED_SPEED)
        } else if pace.idle_ms < ROUTINE_AFTER_MS {
            WORK_SPEED
        } else {
            ROUTINE_SPEED
        }
    }

    fn is_lesson_hurried(&self) -> bool {
        self.classroom.lesson().is_some_and(|lesson| lesson.is_hurried)
    }

    /// Whether a learner's `wait` is running. It passes at once, or the next command would be typed
    /// into the middle of it.
    fn is_in_learners_wait(&self) -> bool {
        let run = self.run();
        let is_typed = run
            .active_wait()
            .is_some_and(|wait| run.issued()[wait.request_index].origin.step().is_none());
        is_typed && self.activity().is_course() && self.is_live()
    }

    /// The Region that the picture shows enlarged, if it is about to elect a leader.
    fn watched_election(&self) -> Option<RegionId> {
        let region = self.focus.scene.region()?;
        let is_electing = self.frame.clusters.iter().any(|view| {
            let row = view.matrix.row(region);
            row.is_some_and(|row| !view.matrix.accepts_writes(row) && view.matrix.can_elect(row))
        });
        is_electing.then_some(region)
    }

    /// Whether simulated time stops briefly at highlights. `is_presenting` means that a step of the
    /// tour or of a story is playing.
    fn pauses_at_highlights(&self, is_presenting: bool) -> bool {
        // Skip, a hurried step and a `wait` that a learner has typed all fast-forward.
        let pace = &self.guide.pace;
        let is_fast_forwarding = pace.skip_to.is_some()
            || pace.is_hurried
            || self.is_lesson_hurried()
            || self.is_in_learners_wait();

        // A pause would reveal events of a hidden cluster, or distract from the tour's texts.
        let activity = self.activity();
        let is_between_tour_steps = matches!(activity, Activity::Tour) && !is_presenting;
        !is_fast_forwarding && !activity.hides_cluster() && !is_between_tour_steps
    }

    /// Simulates to the next moment at which something is due, and ends the frame there if that is
    /// a new highlight, or a vote in the enlarged Region. Returns whether there is more to do.
    pub(crate) fn work_to_highlight(&mut self, playing: PlayMode) -> bool {
        let goal = self.playback.frame_goal;
        let is_presenting = self.is_presenting_step();
        if !self.pauses_at_highlights(is_presenting) {
            return self.runs.current.work_slice(goal, playing);
        }

        // Remember how far each cluster's events and messages go, to look only at the new ones.
        let start = self.run().now();
        let clusters = || self.run().clusters().iter().map(|simulated| &simulated.cluster);
        let old_counts: Vec<ActivityCounts> = clusters()
            .map(|cluster| ActivityCounts {
                events: cluster.events().len(),
                messages: cluster.traffic().total(),
            })
            .collect();
        // A presentation does not pause for single votes.
        let election = if is_presenting { None } else { self.watched_election() };

        // Simulate only to the next scheduled item, but by at least a millisecond.
        let next_due = clusters().filter_map(|cluster| cluster.next_due()).min();
        let stop = next_due.map_or(goal, |due| due.max(start.after(1)).min(goal));
        let is_unfinished = self.runs.current.work_slice(stop, playing);

        if self.pause_at_new_activity(&old_counts, election, is_presenting) {
            self.playback.frame_goal = stop;
        }
        let now = self.run().now();
        let has_advanced = now > start;
        is_unfinished || (has_advanced && now < self.playback.frame_goal)
    }

    /// Begins a hold if the clusters have had a new highlight since `old_counts`, or have sent a
    /// vote for the Region whose `election` is watched. Returns whether a hold begins.
    fn pause_at_new_activity(
        &mut self,
        old_counts: &[ActivityCounts],
        election: Option<RegionId>,
        is_presenting: bool,
    ) -> bool {
        let run = self.runs.current.run();
        let clusters = || run.clusters().iter().map(|simulated| &simulated.cluster).zip(old_counts);

        let mut new_messages =
            clusters().flat_map(|(cluster, old)| cluster.traffic().since(old.messages));
        let has_vote = election.is_some()
            && new_messages.any(|message| message.region == election && message.content.is_vote());
        if has_vote {
            self.guide.pace.pause_at_vote();
        }

        let mut has_highlight = false;
        let new_events = clusters().flat_map(|(cluster, old)| &cluster.events()[old.events..]);
        for highlight in new_events.filter_map(|event| Highlight::from_event(&event.kind)) {
            has_highlight |= self.guide.pace.pause_at(highlight, is_presenting);
        }
        has_vote || has_highlight
    }
}
