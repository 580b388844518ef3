//! Time follows the events: slow for a write, a pause at each highlight, faster while the cluster
//! works, and a countdown for long waits. `f64` times are the viewer's, others are simulated.

use sim::ids::{MINUTE, SECOND};
use sim::traffic::{Content, Message};
use sim::{Millis, RegionId};
use view::guide::{Awaited, Highlight, Write};

use crate::model::Model;
use crate::model::clock::{AUTO, Playing};

/// How long time stands still at a highlight, and how long a sentence stays at least.
const READING_MS: f64 = 2_500.0;
/// Time stops after this long without a click or a highlight.
const IDLE_MS: f64 = 120_000.0;
/// The speed while the cluster works.
const WORK_SPEED: f64 = 4.0;
/// The speed once that work has shown nothing new for [`ROUTINE_AFTER_MS`].
const ROUTINE_SPEED: f64 = 16.0;
const ROUTINE_AFTER_MS: f64 = 5_000.0;
/// The speed of Skip when the end of the wait is not known, and must not be overrun by much.
const SKIP_SPEED: f64 = 120.0;
/// A lesson's step doubles its speed whenever it has shown nothing new for this long.
const DOUBLING_MS: f64 = 1_500.0;
/// The speed of a step that is skipped, and the highest of any other.
const HURRIED_SPEED: f64 = 4_000.0;
/// A step of the tour or a story begins at this speed, which doubles after [`BEAT_DOUBLING_MS`].
const BEAT_SPEED: f64 = 20.0;
const BEAT_DOUBLING_MS: f64 = 450.0;
/// Such a step stands still this long at a highlight: for its movement, and for PD's remark.
const BEAT_HOLD_MS: f64 = 1_000.0;
/// The speed while an exercise settles without the learner.
const SETTLE_SPEED: f64 = 40.0;
/// The speed during the first [`WRITE_MS`] of a write. A message takes one to three milliseconds.
const WRITE_SPEED: f64 = 0.0008;
const WRITE_MS: u64 = 6;
/// The speed while the election timers of the opened Region run.
const ELECTION_SPEED: f64 = 2.0;
/// How long time stands still for a message of that election: the flight of its dot.
const VOTE_MS: f64 = 950.0;
/// How long the sentence follows a write.
const WRITE_SHOWN_MS: u64 = 5 * SECOND;
/// Work without a timer is no longer awaited after this long: it may be stuck for good.
const PATIENCE_MS: u64 = 5 * MINUTE;

#[derive(Default)]
pub(crate) struct Pace {
    /// What happens next without any action.
    pub(crate) awaited: Option<Awaited>,
    /// Whether time stopped because nobody did anything.
    pub(crate) is_resting: bool,
    /// Since when work without a timer has been going on.
    busy_since: Option<Millis>,
    /// Where Skip ends at the latest.
    skip_to: Option<Millis>,
    /// The wait that Skip ends with. `None` if it skips a fixed time.
    skipped: Option<Awaited>,
    /// The highlights since the last action.
    seen: Vec<Highlight>,
    /// The last action's write in each cluster.
    writes: Vec<Option<Write>>,
    /// Whether the step that plays is to end as soon as possible.
    is_hurried: bool,
    hold_ms: f64,
    reading_ms: f64,
    idle_ms: f64,
}

impl Pace {
    /// Begins anew after a command, with a pause if the command itself caused a highlight.
    pub(super) fn begin_action(&mut self, writes: Vec<Option<Write>>, is_highlight: bool) {
        let hold_ms = if is_highlight { READING_MS } else { 0.0 };
        *self = Pace { writes, hold_ms, ..Pace::default() };
    }

    pub(super) fn begin_reading(&mut self) {
        self.reading_ms = READING_MS;
    }

    /// Whether the sentence may be replaced.
    pub(super) fn is_read(&self) -> bool {
        self.reading_ms <= 0.0 || self.skip_to.is_some() || self.writes.iter().any(Option::is_some)
    }

    /// Whether the clusters do something that is worth watching.
    pub(super) fn is_busy(&self) -> bool {
        self.awaited.is_some_and(|awaited| !awaited.is_long())
    }

    pub(crate) fn hurry(&mut self) {
        (self.is_hurried, self.hold_ms) = (true, 0.0);
    }

    pub(crate) fn write(&self, world: usize, now: Millis) -> Option<Write> {
        (*self.writes.get(world)?).filter(|write| now < write.at.after(WRITE_SHOWN_MS))
    }

    /// Whether a write is shown in slow motion.
    pub(crate) fn is_slowed(&self, now: Millis) -> bool {
        self.writes.iter().flatten().any(|write| now < write.at.after(WRITE_MS))
    }

    /// Chooses what to wait for. Skip ends when its own wait is over.
    pub(super) fn await_first(&mut self, mut all: Vec<Awaited>, now: Millis) {
        let is_open = |awaited: &Awaited| awaited.due().is_none() && *awaited != Awaited::Recovery;
        self.busy_since = all.iter().any(is_open).then(|| self.busy_since.unwrap_or(now));
        if self.busy_since.is_some_and(|since| since.after(PATIENCE_MS) <= now) {
            all.retain(|awaited| !is_open(awaited));
        }
        if self.skipped.is_some_and(|skipped| !all.contains(&skipped)) {
            (self.skip_to, self.skipped) = (None, None);
        }
        self.awaited = all.into_iter().min();
    }

    /// Somebody is there: time may pass for another while.
    pub(crate) fn attend(&mut self) {
        (self.idle_ms, self.is_resting) = (0.0, false);
    }

    /// Whether the view has to follow every frame.
    pub(crate) fn is_urgent(&self) -> bool {
        self.skip_to.is_some() || self.hold_ms == READING_MS || self.hold_ms == BEAT_HOLD_MS
    }

    /// Counts a frame of the viewer's time.
    pub(crate) fn pass(&mut self, ms: f64, now: Millis) {
        self.hold_ms -= ms;
        self.reading_ms -= ms;
        self.idle_ms += ms;
        self.skip_to = self.skip_to.filter(|end| now < *end);
    }
}

fn is_vote(message: &Message) -> bool {
    matches!(message.content, Content::RequestPreVote | Content::RequestVote | Content::Granted)
}

impl Model {
    /// Whether the events set the speed now. Steps of a scenario have their own.
    pub(crate) fn follows_events(&self) -> bool {
        self.playback.clock.speed == AUTO && self.playback.clock.playing == Playing::Freely
    }

    /// Whether a step of the tour or of a story around this frame is playing.
    pub(crate) fn is_in_beat(&self) -> bool {
        (self.is_story_player() || self.is_on_tour()) && !self.run().is_idle() && self.is_live()
    }

    /// Lets time pass again if it stopped because nobody did anything.
    pub(crate) fn wake(&mut self) {
        if self.guide.pace.is_resting && self.playback.cursor.is_none() {
            self.play_freely();
        }
        self.guide.pace.attend();
    }

    /// Whether time should stop because nobody does anything.
    pub(crate) fn is_unattended(&self) -> bool {
        self.follows_events() && IDLE_MS <= self.guide.pace.idle_ms
    }

    /// Skips what is awaited, or else a minute.
    pub(super) fn skip(&mut self) {
        if !self.playback.clock.is_playing() {
            self.play_freely();
        }
        let (now, is_task) = (self.run().now(), self.is_in_exercise());
        let pace = &mut self.guide.pace;
        let end = |awaited: Awaited| awaited.due().unwrap_or(now.after(PATIENCE_MS));
        // Store limits make PD pause between two moves, so that wait is over every few seconds.
        pace.skipped = pace.awaited.filter(|it| !is_task || *it != Awaited::Replicas);
        pace.skip_to = Some(pace.skipped.map_or(now.after(MINUTE), end));
        pace.hold_ms = 0.0;
        pace.attend();
    }

    /// How many simulated milliseconds pass in a frame.
    pub(crate) fn time_of_frame(&mut self, ms: f64) -> u64 {
        let (pace, now) = (&self.guide.pace, self.run().now());
        let is_stepping = self.is_in_step() && self.is_live();
        if is_stepping && self.classroom.sitting().is_some_and(|it| it.is_hurried)
            || self.is_in_own_wait()
        {
            return self.playback.clock.pass_at(ms, HURRIED_SPEED);
        }
        if self.is_in_beat() {
            let speed = match pace.hold_ms {
                _ if pace.is_hurried => HURRIED_SPEED,
                ..=0.0 => BEAT_SPEED * (-pace.hold_ms / BEAT_DOUBLING_MS).exp2(),
                _ => 0.0,
            };
            return self.playback.clock.pass_at(ms, speed.min(HURRIED_SPEED));
        }
        if let Some(end) = pace.skip_to.filter(|_| self.is_live()) {
            return match pace.skipped.and_then(Awaited::due) {
                Some(_) => end.since(now),
                None => self.playback.clock.pass_at(ms, SKIP_SPEED).min(end.since(now)),
            };
        }
        let is_learner = self.is_in_exercise() && self.run().is_idle();
        if !self.follows_events() || !self.is_live() {
            if is_learner && self.playback.clock.playing == Playing::Freely {
                // Quiet stretches must not speed up by themselves.
                self.playback.clock.notice();
            }
            return self.playback.clock.pass(ms);
        }
        let is_working = pace.is_busy() || !self.run().is_idle();
        let speed = if 0.0 < pace.hold_ms {
            0.0
        } else if pace.is_slowed(now) {
            WRITE_SPEED
        } else if is_learner && self.is_settling() {
            SETTLE_SPEED
        } else if is_learner || !is_working {
            1.0
        } else if self.watched_election().is_some() {
            ELECTION_SPEED
        } else if is_stepping {
            (WORK_SPEED * (pace.idle_ms / DOUBLING_MS).exp2()).min(HURRIED_SPEED)
        } else if pace.idle_ms < ROUTINE_AFTER_MS {
            WORK_SPEED
        } else {
            ROUTINE_SPEED
        };
        self.playback.clock.pass_at(ms, speed)
    }

    /// Whether a learner's `wait` is running. It passes at once, or the next command would be typed
    /// into the middle of it.
    fn is_in_own_wait(&self) -> bool {
        let run = self.run();
        let is_own =
            run.waiting().is_some_and(|it| run.issued()[it.issued].origin.step().is_none());
        is_own && self.is_in_course() && self.is_live()
    }

    /// The opened Region, if it is about to elect a leader.
    fn watched_election(&self) -> Option<RegionId> {
        self.viewing.scene.region().filter(|region| {
            self.frame.worlds.iter().map(|view| &view.matrix).any(|matrix| {
                let row = matrix.row(*region);
                row.is_some_and(|row| !matrix.accepts_writes(row) && matrix.can_elect(row))
            })
        })
    }

    /// Simulates to the next moment at which something is due, and ends the frame there if that is
    /// a new highlight, or a vote in the opened Region. Returns whether there is more to do.
    pub(crate) fn work_to_highlight(&mut self, playing: Playing) -> bool {
        let goal = self.playback.goal;
        let is_hurried =
            self.classroom.sitting().is_some_and(|it| it.is_hurried) || self.is_in_own_wait();
        let is_in_beat = self.is_in_beat();
        // Between two steps of the tour, nothing must take the eye from its words.
        let is_calm = self.is_concealed() || self.is_on_tour() && !is_in_beat;
        if self.guide.pace.skip_to.is_some() || self.guide.pace.is_hurried || is_hurried || is_calm
        {
            return self.runs.shown.work(goal, playing);
        }
        let (now, worlds) = (self.run().now(), self.run().worlds());
        let read = Vec::from_iter(worlds.iter().map(|world| world.cluster.events().len()));
        let sent = Vec::from_iter(worlds.iter().map(|world| world.cluster.traffic().total()));
        let election = if is_in_beat { None } else { self.watched_election() };
        let due = worlds.iter().filter_map(|world| world.cluster.next_due()).min();
        let next = due.map_or(goal, |due| due.max(now.after(1)).min(goal));
        let is_unfinished = self.runs.shown.work(next, playing);
        let (session, pace) = (&self.runs.shown, &mut self.guide.pace);
        let worlds = session.run().worlds().iter().zip(sent);
        let mut messages = worlds.flat_map(|(world, sent)| world.cluster.traffic().since(sent));
        if election.is_some() && messages.any(|it| it.region == election && is_vote(it)) {
            // Its result deserves a pause, even if another Region has elected a leader before.
            pace.seen.retain(|seen| *seen != Highlight::Election);
            pace.hold_ms = VOTE_MS;
            self.playback.goal = next;
        }
        let events = read.iter().enumerate().flat_map(|(at, read)| &session.events(at)[*read..]);
        for highlight in events.filter_map(|event| Highlight::of(&event.kind)) {
            if !pace.seen.contains(&highlight) && (!is_in_beat || highlight.is_movement()) {
                pace.seen.push(highlight);
                let hold_ms = if is_in_beat { BEAT_HOLD_MS } else { READING_MS };
                (pace.hold_ms, pace.reading_ms, pace.idle_ms) = (hold_ms, 0.0, 0.0);
                self.playback.goal = next;
            }
        }
        is_unfinished || now < self.run().now() && self.run().now() < self.playback.goal
    }
}
