//! Adapts the speed to the events: slow motion for a write, a pause at each highlight, faster while
//! the cluster works, and Skip for long waits. `runs::pace` has the state, and explains the terms.
//! Start at [`Model::simulated_ms_in_frame`].

use sim::RegionId;
use view::guide::{Awaited, Highlight};
use view::narrator::ClusterWork;

use crate::Model;
use crate::choices::activity::Activity;
use crate::runs::clock::PlayMode;
use crate::runs::pace::HURRIED_SPEED;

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
/// The speed while an exercise's goals only have to keep holding.
const SETTLE_SPEED: f64 = 40.0;
/// The speed of a write in slow motion. A message takes one to three milliseconds.
const WRITE_SPEED: f64 = 0.0008;
/// The speed while the election timers of the opened Region run.
const ELECTION_SPEED: f64 = 2.0;

/// How many events a cluster has had, and how many messages it has sent.
struct ActivityCounts {
    events: usize,
    messages: u64,
}

impl Model {
    /// Notes what the clusters are waiting for, such as an election or a store's timeout. That is
    /// looked for once in each frame of the run, and again after an action.
    pub(super) fn note_waits(&mut self) {
        let wants_waits = self.runs.is_live() && self.state().activity().shows_waits();
        let occasion = Some((self.runs.frame.clone(), wants_waits));
        if self.runs.pace.awaited_in == occasion {
            return;
        }
        let mut waits = Vec::new();
        if wants_waits {
            for (index, simulated) in self.runs.run().clusters().iter().enumerate() {
                let view = self.runs.cluster_view(index);
                waits.extend(Awaited::all(&simulated.cluster, view, self.runs.verdict(index)));
            }
        }
        self.runs.pace.awaited_in = occasion;
        self.runs.pace.set_waits(waits, self.runs.frame.at);
    }

    /// Notes a click: resets the idle timer, and restarts the clock if that timer had stopped it.
    pub(crate) fn note_user_activity(&mut self) {
        if self.runs.pace.is_idle_paused && self.runs.playback.cursor.is_none() {
            self.play_freely();
        }
        self.runs.pace.reset_idle_timer();
    }

    /// Skips the time until the current wait is over, or else a minute.
    pub(crate) fn skip_wait(&mut self) {
        if !self.runs.playback.clock.is_playing() {
            self.play_freely();
        }
        let is_in_exercise = self.state().is_in_exercise();
        self.runs.pace.begin_skip(self.runs.current.run().now(), is_in_exercise);
    }

    /// Whether Skip is on its way to a known deadline, which it reaches as fast as it can.
    pub fn is_jumping_to_deadline(&self) -> bool {
        let pace = &self.runs.pace;
        self.runs.is_live()
            && pace.skip_to.is_some()
            && pace.skipped_wait.and_then(Awaited::due).is_some()
    }

    /// How many simulated milliseconds pass in a frame that lasts `elapsed_ms`.
    pub(crate) fn simulated_ms_in_frame(&mut self, elapsed_ms: f64) -> u64 {
        let is_live = self.runs.is_live();
        // A hurried step of a lesson and a student's `wait` pass as fast as possible. So does a
        // story's step that has no time to spare.
        let is_hurried_step =
            is_live && self.state().is_lesson_step_playing() && self.is_lesson_hurried();
        if is_hurried_step || self.is_in_students_wait() || self.is_step_rushing() {
            return self.runs.playback.clock.advance_at_speed(elapsed_ms, HURRIED_SPEED);
        }
        let pace = &self.runs.pace;
        if self.state().is_presenting_step() {
            return self
                .runs
                .playback
                .clock
                .advance_at_speed(elapsed_ms, pace.presentation_speed());
        }

        // Skip jumps to a known deadline at once, and runs quickly towards an unknown end.
        if is_live && let Some(end) = pace.skip_to {
            let remaining_ms = end.since(self.runs.run().now());
            if self.is_jumping_to_deadline() {
                return remaining_ms;
            }
            return self
                .runs
                .playback
                .clock
                .advance_at_speed(elapsed_ms, SKIP_SPEED)
                .min(remaining_ms);
        }

        // At automatic speed the events decide, and otherwise the visitor's chosen speed does.
        let is_students_turn = self.state().is_in_exercise() && self.runs.run().is_idle();
        if self.runs.follows_events() && is_live {
            let speed = self.speed_for_events(is_students_turn);
            return self.runs.playback.clock.advance_at_speed(elapsed_ms, speed);
        }
        // While the student thinks, quiet stretches must not speed up by themselves.
        if is_students_turn && self.runs.playback.clock.mode == PlayMode::Freely {
            self.runs.playback.clock.end_quiet_stretch();
        }
        self.runs.playback.clock.advance(elapsed_ms)
    }

    /// The speed that suits what the clusters are doing. `is_students_turn` means that an exercise
    /// is waiting for the student's next command.
    fn speed_for_events(&self, is_students_turn: bool) -> f64 {
        let pace = &self.runs.pace;
        let is_working = pace.is_busy() || !self.runs.run().is_idle();
        if pace.hold_ms > 0.0 {
            // Time stands still at a highlight.
            0.0
        } else if pace.is_in_slow_motion(self.runs.run().now()) {
            WRITE_SPEED
        } else if is_students_turn && self.state().is_settling() {
            SETTLE_SPEED
        } else if is_students_turn || !is_working {
            // Real time: the student is thinking, or there is nothing to watch.
            1.0
        } else if self.watched_election().is_some() {
            ELECTION_SPEED
        } else if self.state().is_lesson_step_playing() {
            // The longer the step has shown no highlight, the faster it plays.
            (WORK_SPEED * (pace.idle_ms / DOUBLING_MS).exp2()).min(HURRIED_SPEED)
        } else if pace.idle_ms < ROUTINE_AFTER_MS {
            WORK_SPEED
        } else {
            ROUTINE_SPEED
        }
    }

    fn is_lesson_hurried(&self) -> bool {
        self.choices.classroom.lesson().is_some_and(|lesson| lesson.is_hurried)
    }

    /// Whether a student's `wait` is running. It passes at once, or the next command would be typed
    /// into the middle of it.
    fn is_in_students_wait(&self) -> bool {
        let run = self.runs.run();
        let is_typed = run
            .active_wait()
            .is_some_and(|wait| run.issued()[wait.request_index].origin.step().is_none());
        is_typed && self.state().activity().is_course() && self.runs.is_live()
    }

    /// The Region that the picture shows enlarged, if it is about to elect a leader.
    fn watched_election(&self) -> Option<RegionId> {
        let region = self.shown.focus().scene.region()?;
        let is_electing = self.runs.frame.clusters.iter().any(|view| {
            let row = view.matrix.row(region);
            row.is_some_and(|row| !view.matrix.accepts_writes(row) && view.matrix.can_elect(row))
        });
        is_electing.then_some(region)
    }

    /// Whether simulated time stops briefly at highlights. `is_presenting` means that a step of the
    /// tour or of a story is playing.
    fn pauses_at_highlights(&self, is_presenting: bool) -> bool {
        // Skip, a hurried step and a `wait` that a student has typed all run without pauses.
        let pace = &self.runs.pace;
        let is_skipping = pace.skip_to.is_some()
            || pace.is_hurried
            || self.is_lesson_hurried()
            || self.is_in_students_wait();

        // A pause would reveal events of a hidden cluster, or distract from the tour's texts.
        let activity = self.state().activity();
        let is_between_tour_steps = matches!(activity, Activity::Tour) && !is_presenting;
        !is_skipping && !activity.hides_cluster() && !is_between_tour_steps
    }

    /// Simulates to the next moment at which something is due, and ends the frame there if that is
    /// a new highlight, or a vote in the enlarged Region. Returns whether there is more to do.
    pub(crate) fn work_to_highlight(&mut self, playing: PlayMode) -> bool {
        let goal = self.runs.playback.frame_goal;
        let is_presenting = self.state().is_presenting_step();
        if !self.pauses_at_highlights(is_presenting) {
            return self.runs.current.work_slice(goal, playing);
        }

        // Remember how far each cluster's events and messages go, to look only at the new ones.
        let start = self.runs.run().now();
        let clusters = || self.runs.run().clusters().iter().map(|simulated| &simulated.cluster);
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
            self.runs.playback.frame_goal = stop;
        }
        let now = self.runs.run().now();
        let has_advanced = now > start;
        is_unfinished || (has_advanced && now < self.runs.playback.frame_goal)
    }

    /// Begins a hold if the clusters have had a new highlight since `old_counts`, or have sent a
    /// vote for the Region whose `election` is watched. Returns whether the frame ends here.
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
            self.runs.pace.pause_at_vote();
        }

        let mut has_highlight = false;
        let mut new_events = clusters().flat_map(|(cluster, old)| &cluster.events()[old.events..]);
        for highlight in new_events.clone().filter_map(|event| Highlight::from_event(&event.kind)) {
            if !self.does_step_pass_over(highlight) {
                has_highlight |= self.runs.pace.pause_at(highlight, is_presenting);
            }
        }

        // At any speed, a story's step has to see each stage of the work that its lines tell.
        let scene = &self.shown.focus().scene;
        if let Some(frame) = &mut self.choices.screen.story_frame
            && frame.play.is_some()
            && new_events.any(|event| ClusterWork::may_begin_with(&event.kind, scene))
        {
            frame.is_line_outdated = true;
            return true;
        }
        has_vote || has_highlight
    }
}
