//! The state of playback: the clock, the cursor on the timeline, and when the next view of the
//! simulation is due. Times of type `f64` are wall-clock milliseconds; [`Millis`] is simulated.
//! A *view* is the recorded state of a cluster, and a *frame* has the views of all clusters.

use figure::drawing::MOVEMENT_MS;
use sim::Millis;
use sim::ids::SECOND;
use view::state::timeline::{Frame, MarkerKind};

use super::clock::{Clock, PlayMode};
use super::landmark::Landmark;
use super::session::Session;

/// A cluster with more Regions than this is large: a new view in each frame would leave no time to
/// react to the mouse.
const LARGE_CLUSTER_REGIONS: usize = 500;
/// The time between two views of a large cluster, for each thousand Regions.
const VIEW_INTERVAL_PER_1000_REGIONS_MS: f64 = 40.0;
/// The shortest time between two views of a running cluster. Messages move without new views.
pub(crate) const MIN_VIEW_INTERVAL_MS: f64 = 80.0;
/// The time between two views during a fast-forward or a long replay, which drawing would slow
/// down.
pub(crate) const FAST_VIEW_INTERVAL_MS: f64 = 250.0;
/// Scrubbing, which is dragging the timeline, ends when the cursor has not moved for this long.
const SCRUB_REST_MS: f64 = 100.0;
/// That rest also has to last this many frames. If one slow frame ended a drag, catching up would
/// make the next frame slow, too.
const SCRUB_REST_FRAMES: f64 = 3.0;

/// Whether time passes, how fast, and which moment is shown.
#[derive(Default)]
pub struct Playback {
    pub clock: Clock,
    /// The shown moment; `None` for the newest.
    pub cursor: Option<Millis>,
    /// Whether the visitor's last input was a drag on the timeline.
    pub(crate) is_scrubbed: bool,
    /// How much longer the cursor has to rest before scrubbing counts as ended.
    scrub_rest_ms: f64,
    /// The step or event that the cursor was sent to. The moment alone cannot tell, because several
    /// can share it.
    pub(crate) visited: Option<Landmark>,
    /// The unit by which the step buttons move.
    pub step_unit: StepUnit,
    /// The moment up to which the current frame simulates.
    pub(crate) frame_goal: Millis,
    /// The time since the screen last got a new view.
    pub(crate) since_view_ms: f64,
    /// The number of notable events at that time.
    seen_events: usize,
    /// Set by each slice of a replay, and cleared once the replay's end is drawn and saved.
    pub(crate) is_replay_end_pending: bool,
    /// The time that all animation frames have taken together.
    pub(crate) wall_ms: f64,
    /// The part of that time in which the clock was running.
    pub(crate) played_ms: f64,
}

impl Playback {
    /// Whether the visitor is dragging the timeline. Expensive updates wait until that ends.
    pub fn is_scrubbing(&self) -> bool {
        self.scrub_rest_ms > 0.0
    }

    /// Notes an input of the visitor. A drag on the timeline begins or prolongs scrubbing, and any
    /// other input ends it.
    pub(crate) fn note_input(&mut self, is_drag: bool) {
        self.is_scrubbed = is_drag;
        self.scrub_rest_ms = if is_drag { SCRUB_REST_MS } else { 0.0 };
    }

    /// Advances the timers that also run during a pause, by an animation frame of `elapsed_ms`.
    pub(crate) fn advance_timers(&mut self, elapsed_ms: f64) {
        self.wall_ms += elapsed_ms;
        self.since_view_ms += elapsed_ms;
        self.scrub_rest_ms -= elapsed_ms.min(SCRUB_REST_MS / SCRUB_REST_FRAMES);
    }

    /// Shows the newest moment, `now`, of a run that has replaced another.
    pub(crate) fn forget_run(&mut self, now: Millis) {
        self.cursor = None;
        self.visited = None;
        self.frame_goal = now;
        self.since_view_ms = 0.0;
        self.clock.end_quiet_stretch();
    }

    /// Puts the cursor at `moment`, or removes it if that is not before the newest moment, `now`.
    pub(crate) fn move_cursor(&mut self, moment: Millis, now: Millis) {
        self.visited = None;
        self.cursor = if moment < now { Some(moment) } else { None };
    }

    /// Plays the recorded part of a run: moves the cursor from `from` on by `simulated_ms`.
    pub(crate) fn play_back(&mut self, from: Millis, simulated_ms: u64, session: &Session) {
        let to = from.after(simulated_ms);
        // A stop on the timeline is a notable event, after which time no longer speeds up.
        if session.timeline().next_stop(from).is_some_and(|stop| stop <= to) {
            self.clock.end_quiet_stretch();
        }
        self.frame_goal = session.run().now();
        self.move_cursor(to, self.frame_goal);
    }

    /// Whether the clock runs freely, and no faster than real time.
    pub(crate) fn is_slow(&self) -> bool {
        self.clock.mode == PlayMode::Freely && self.clock.last_speed <= 1.0
    }

    /// Whether the screen, which shows `frame`, should get a new view of the simulation now.
    /// `is_urgent` asks for one in each frame. `is_animating` means that a movement in the picture
    /// needs the frames.
    pub(crate) fn is_view_due(
        &self,
        session: &Session,
        frame: &Frame,
        is_urgent: bool,
        is_animating: bool,
        min_interval_ms: f64,
    ) -> bool {
        // During a pause, a view takes no time away from the simulation.
        if !self.clock.is_playing() {
            return true;
        }
        let run = session.run();

        // A large cluster gets views the more rarely, the more Regions it has.
        if is_large(frame) {
            let regions = frame.clusters[0].matrix.rows.len() as f64;
            let interval_ms = VIEW_INTERVAL_PER_1000_REGIONS_MS * regions / 1_000.0;
            if self.since_view_ms < interval_ms || run.is_mid_moment() {
                return false;
            }
        }

        // An open exercise begins when the story ends, and the next command then goes to the first
        // cluster only. That is decided by the shown moment, which must not lag behind.
        let has_story_ended = run.story_end().is_some_and(|end| frame.at < end);
        if is_urgent || has_story_ended {
            return true;
        }
        // During a movement the view stays, so that the texts match the picture.
        let is_in_movement = is_animating && self.since_view_ms < MOVEMENT_MS;
        if self.since_view_ms < min_interval_ms || is_in_movement {
            return false;
        }

        // At any speed but real time, each view is due. In real time, a view is due only with a new
        // second on the clock or a new notable event.
        let second = |Millis(ms): Millis| ms / SECOND;
        let is_real_time = self.clock.last_speed == 1.0;
        !is_real_time
            || second(frame.at) != second(run.now())
            || self.seen_events != session.notable_count()
    }

    /// Restarts the interval between views, because the screen gets a new one of `session`.
    pub(crate) fn note_view(&mut self, session: &Session) {
        self.since_view_ms = 0.0;
        self.seen_events = session.notable_count();
    }

    /// Ends a frame of a replay. Returns whether the replay's progress should be drawn now.
    pub(crate) fn end_replay_frame(&mut self) -> bool {
        let is_view_due = self.since_view_ms >= FAST_VIEW_INTERVAL_MS;
        if is_view_due {
            self.since_view_ms = 0.0;
        }
        is_view_due
    }
}

/// Whether the cluster has too many Regions for a new view in every frame.
pub fn is_large(frame: &Frame) -> bool {
    frame.clusters[0].matrix.rows.len() > LARGE_CLUSTER_REGIONS
}

/// The recorded moment that is one `unit` before or after `from`, if there is one.
pub fn recorded_moment(
    session: &Session,
    from: Millis,
    unit: StepUnit,
    direction: TimeDirection,
) -> Option<Millis> {
    let timeline = session.timeline();
    let find_marker = |is_wanted: fn(MarkerKind) -> bool| match direction {
        TimeDirection::Back => timeline.previous_marker(from, is_wanted),
        TimeDirection::Forward => timeline.next_marker(from, is_wanted),
    };
    let is_at_start = from == Millis::ZERO;
    let mut bookmarks = session.bookmarks.iter().map(|bookmark| bookmark.at);
    match (unit, direction) {
        (StepUnit::Event, TimeDirection::Back) => {
            // Before the first notable event, a step back leads to the beginning of the run.
            let start = if is_at_start { None } else { Some(Millis::ZERO) };
            timeline.previous_stop(from).or(start)
        }
        (StepUnit::Event, TimeDirection::Forward) => timeline.next_stop(from),
        (StepUnit::Second, TimeDirection::Back) if is_at_start => None,
        (StepUnit::Second, TimeDirection::Back) => {
            let Millis(from_ms) = from;
            Some(Millis(from_ms.saturating_sub(SECOND)))
        }
        (StepUnit::Second, TimeDirection::Forward) => {
            Some(from.after(SECOND)).filter(|to| *to < session.run().now())
        }
        (StepUnit::Command, _) => find_marker(|kind| match kind {
            MarkerKind::Command | MarkerKind::Refusal => true,
            MarkerKind::Failure | MarkerKind::Divergence => false,
        }),
        (StepUnit::Failure, _) => find_marker(|kind| match kind {
            MarkerKind::Failure | MarkerKind::Refusal => true,
            MarkerKind::Command | MarkerKind::Divergence => false,
        }),
        (StepUnit::Divergence, _) => find_marker(|kind| kind == MarkerKind::Divergence),
        (StepUnit::Bookmark, TimeDirection::Back) => bookmarks.rfind(|moment| *moment < from),
        (StepUnit::Bookmark, TimeDirection::Forward) => bookmarks.find(|moment| *moment > from),
    }
}

/// The size of a step on the timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StepUnit {
    /// To where something notable happened.
    #[default]
    Event,
    /// By a second.
    Second,
    Command,
    /// To where something failed.
    Failure,
    /// To where the clusters begin to differ.
    Divergence,
    Bookmark,
}

impl StepUnit {
    /// All of them, in the order of the list.
    pub const ALL: [StepUnit; 6] = [
        StepUnit::Event,
        StepUnit::Second,
        StepUnit::Command,
        StepUnit::Failure,
        StepUnit::Divergence,
        StepUnit::Bookmark,
    ];
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeDirection {
    Back,
    /// Towards the newest moment, and beyond it.
    Forward,
}
