//! The state from which the speed follows the events: slow motion for a write, a pause at each
//! *highlight* (an event worth seeing, such as an election), and Skip for long waits. Times of type
//! `f64` are wall-clock milliseconds, and all others are simulated. A *presentation* is a step of
//! the tour or of a story page. A step is *hurried* if the visitor has asked to jump to its end.
//! The *hold* is a pause during which simulated time stands still.

use std::rc::Rc;

use sim::Millis;
use sim::ids::{MINUTE, SECOND};
use view::guide::{Awaited, Highlight};
use view::narrator::TrackedWrite;
use view::state::timeline::Frame;

use super::Runs;

/// How long time stands still at a highlight, and how long a sentence stays at least.
pub(crate) const READING_MS: f64 = 2_500.0;
/// Time stops after this long without a click or a highlight.
const IDLE_TIMEOUT_MS: f64 = 120_000.0;
/// The speed of a step that is skipped, and the highest of any other.
pub(crate) const HURRIED_SPEED: f64 = 4_000.0;
/// A step of the tour or a story begins at this speed.
const PRESENTATION_SPEED: f64 = 20.0;
/// Such a step doubles its speed after this long.
const PRESENTATION_DOUBLING_MS: f64 = 450.0;
/// Such a step stands still this long at a highlight: for its movement, and for PD's remark.
pub(crate) const PRESENTATION_HOLD_MS: f64 = 1_000.0;
/// How long a write is shown in slow motion.
const WRITE_MS: u64 = 6;
/// How long time stands still for a vote in the enlarged Region: the flight of its dot.
const VOTE_MS: f64 = 950.0;
/// How long the picture shows the log indexes that commit a write.
const WRITE_SHOWN_MS: u64 = 5 * SECOND;
/// Work without a timer is no longer awaited after this long: it may be stuck for good.
pub(crate) const MAX_OPEN_WAIT_MS: u64 = 5 * MINUTE;

#[derive(Default)]
pub struct Pace {
    /// The event that the clusters are waiting for next.
    pub awaited: Option<Awaited>,
    /// Whether the idle timer has stopped the clock.
    pub is_idle_paused: bool,
    /// Since when work without a timer has been going on.
    busy_since: Option<Millis>,
    /// Where Skip ends at the latest.
    pub(crate) skip_to: Option<Millis>,
    /// The wait that Skip ends with. `None` if it skips a fixed time.
    pub(crate) skipped_wait: Option<Awaited>,
    /// The highlights since the last action.
    seen_highlights: Vec<Highlight>,
    /// The last action's write in each cluster.
    writes: Vec<Option<TrackedWrite>>,
    /// Whether that write has to cross a slow link. In slow motion, it would seem to be stuck.
    pub(crate) is_write_delayed: bool,
    /// Whether the step that plays is to end as soon as possible.
    pub(crate) is_hurried: bool,
    /// How much longer time stands still. Once negative, it is the time since that pause ended.
    pub(crate) hold_ms: f64,
    /// The number of actions, highlights and ends of a Skip. Each needs new words at once.
    pub(crate) news_count: u32,
    /// The frame in which `awaited` was looked for, and whether waits were wanted then.
    pub(crate) awaited_in: Option<(Rc<Frame>, bool)>,
    /// The time since the visitor's last click or the last highlight.
    pub(crate) idle_ms: f64,
}

impl Pace {
    /// Resets the pacing after a command. `writes` has the command's write in each cluster, if any.
    /// With `should_pause`, time first stands still, as it does at a highlight.
    pub(crate) fn begin_action(&mut self, writes: Vec<Option<TrackedWrite>>, should_pause: bool) {
        let hold_ms = if should_pause { READING_MS } else { 0.0 };
        *self = Pace { writes, hold_ms, news_count: self.news_count + 1, ..Pace::default() };
    }

    /// Whether a Skip or a write is under way, whose stages follow each other too quickly to wait
    /// until each has been read.
    pub(crate) fn is_rushing(&self) -> bool {
        self.skip_to.is_some() || self.writes.iter().any(Option::is_some)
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
    pub fn is_in_slow_motion(&self, now: Millis) -> bool {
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
            if self.skip_to.take().is_some() {
                self.news_count += 1;
            }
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
        self.idle_ms += elapsed_ms;
        self.skip_to = self.skip_to.filter(|end| now < *end);
    }

    /// Starts to skip the current wait, up to its deadline if it has one. Without a wait, skips a
    /// minute.
    pub(crate) fn begin_skip(&mut self, now: Millis, is_in_exercise: bool) {
        // In an exercise, a wait for replicas is skipped by the minute, too. Store limits make PD
        // pause between two moves, which ends that wait every few seconds, so a student would have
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
    pub(crate) fn presentation_speed(&self) -> f64 {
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
    pub(crate) fn pause_at(&mut self, highlight: Highlight, is_presenting: bool) -> bool {
        let is_repeated = self.seen_highlights.contains(&highlight);
        let is_too_minor = is_presenting && !highlight.is_major_change();
        if is_repeated || is_too_minor {
            return false;
        }

        self.seen_highlights.push(highlight);
        self.hold_ms = if is_presenting { PRESENTATION_HOLD_MS } else { READING_MS };
        self.news_count += 1;
        self.idle_ms = 0.0;
        true
    }

    /// Pauses for a vote in the opened Region, so that its message can be followed.
    pub(crate) fn pause_at_vote(&mut self) {
        // The result deserves a pause too, even if another Region has elected a leader before.
        self.seen_highlights.retain(|seen| *seen != Highlight::Election);
        self.hold_ms = VOTE_MS;
    }
}

impl Runs {
    pub fn follows_events(&self) -> bool {
        self.playback.clock.follows_events()
    }

    /// Whether the idle timer has run out, so that the clock should stop.
    pub(crate) fn is_unattended(&self) -> bool {
        self.follows_events() && self.pace.idle_ms >= IDLE_TIMEOUT_MS
    }
}
