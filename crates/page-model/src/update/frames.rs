//! The work of one animation frame. The app sends `Msg::Frame` for [`Model::begin_frame`], calls
//! [`Model::work_slice`] until the frame's time budget is spent, and then calls
//! [`Model::end_frame`]. The run is "idle" when no step or wait is in progress. A *view* is the
//! recorded state of a cluster that the screen shows, and *scrubbing* is dragging the timeline.
//! The *cursor* is the shown moment if that is not the newest, and the *frame goal* is the
//! simulated time that this frame tries to reach.

use crate::Model;
use crate::choices::activity::Activity;
use crate::choices::notice::Notice;
use crate::choices::state::State;
use crate::messages::Update;
use crate::runs::advice::EndedSearch;
use crate::runs::clock::{MAX_FRAME_MS, PlayMode};
use crate::runs::playback::{FAST_VIEW_INTERVAL_MS, MIN_VIEW_INTERVAL_MS, is_large};
use crate::shown::picture::SceneFrame;

/// How often the runs are saved while time passes, in wall-clock milliseconds.
const SAVE_INTERVAL_MS: f64 = 3_000.0;

/// How long the page sleeps between frames while the simulation is no faster than real time. The
/// dot of a message starts at most this late.
const IDLE_DELAY_MS: f64 = 85.0;

impl Model {
    /// Whether the current run is being replayed, an earlier moment of it, its renamed copy, or the
    /// editor's story.
    pub fn is_replaying(&self) -> bool {
        self.runs.current.is_replaying()
            || self.is_replaying_past()
            || self.is_renamed_page_loading()
            || self.is_editor_playing()
    }

    pub fn wants_frames(&self) -> bool {
        self.has_work() || self.shown.picture().is_moving()
    }

    /// How long the page may sleep before its next frame, in milliseconds. It may sleep while time
    /// passes slowly and the browser animates all that moves. `None` if it needs every frame.
    pub fn idle_delay_ms(&self) -> Option<f64> {
        let run = self.runs.run();
        // A step, a wait or a clicked action is in progress, or the pace needs a view now.
        let is_acting =
            !run.is_idle() || self.choices.action.is_pending() || self.runs.pace.needs_view_now();
        // The newest moment is shown, its millisecond is fully simulated, and the cluster is small.
        let is_calm = self.is_at_rest()
            && self.runs.is_live()
            && !run.is_mid_moment()
            && !is_large(&self.runs.frame);
        (self.runs.playback.is_slow() && is_calm && !is_acting).then_some(IDLE_DELAY_MS)
    }

    /// Whether no movement, replay, scrub or search for advice is under way. While the clock runs,
    /// movements that the browser plays by itself do not count: the Raft logs never stop moving.
    pub fn is_at_rest(&self) -> bool {
        let is_playing = self.runs.playback.clock.is_playing();
        let is_moving = if is_playing {
            self.shown.picture().needs_frames()
        } else {
            self.shown.picture().is_moving()
        };
        !is_moving && !self.has_unfinished_work()
    }

    pub fn has_work(&self) -> bool {
        self.runs.playback.clock.is_playing() || self.has_unfinished_work()
    }

    fn has_unfinished_work(&self) -> bool {
        self.is_replaying()
            || self.runs.is_recording_behind()
            || self.runs.advice.is_searching()
            || self.runs.playback.is_scrubbing()
    }

    /// Begins a frame, `elapsed_ms` after the last: sets the moment up to which it simulates.
    pub(super) fn begin_frame(&mut self, elapsed_ms: f64) -> Update {
        self.runs.since_save_ms += elapsed_ms;
        self.runs.playback.advance_timers(elapsed_ms);
        self.editor_runs.advance_timer(elapsed_ms);
        let now = self.runs.run().now();
        // Simulated time passes neither during a replay nor during a pause.
        if self.is_replaying() || !self.runs.playback.clock.is_playing() {
            self.runs.playback.frame_goal = now;
            return Update::nothing();
        }

        let played_ms = elapsed_ms.min(MAX_FRAME_MS);
        self.advance_step_play(played_ms);
        if self.is_held_by_line() {
            self.runs.pace.advance_timers(played_ms, now);
            self.runs.playback.frame_goal = now;
            return Update::nothing();
        }

        // Lessons and stories stand still between their steps, unless recorded time is played back.
        let shows_newest = self.runs.playback.cursor.is_none();
        let has_story_step_ended =
            matches!(self.state().activity(), Activity::Story) && self.runs.run().is_idle();
        if shows_newest && (self.state().is_between_lesson_steps() || has_story_step_ended) {
            self.end_story_step();
            return self.pause();
        }
        if self.state().is_between_told_steps() {
            return self.pause();
        }

        self.runs.playback.played_ms += played_ms;
        self.runs.pace.advance_timers(played_ms, now);
        // If a clicked action has more commands due, they are issued before more time passes.
        if let Some(update) = self.continue_action() {
            self.runs.playback.frame_goal = now;
            return update;
        }

        let simulated_ms = self.simulated_ms_in_frame(elapsed_ms);
        // While an earlier moment is shown, the recorded views are played back instead.
        if let Some(cursor) = self.runs.playback.cursor {
            self.runs.playback.play_back(cursor, simulated_ms, &self.runs.current);
            self.select_frame();
            // The Raft logs would flicker, unless this frame's work replays up to the new moment.
            self.update_past_replay();
            return Update::redraw();
        }
        self.runs.playback.frame_goal = now.after(simulated_ms);
        self.stop_where_due()
    }

    /// Pauses if the clock's play mode has reached its end, and otherwise keeps the frame's goal
    /// from passing that end.
    fn stop_where_due(&mut self) -> Update {
        let now = self.runs.run().now();
        let is_idle = self.runs.run().is_idle();
        let scenario_end = self.runs.run().scenario().end;
        match self.runs.playback.clock.mode {
            PlayMode::Paused => {}
            // Play on after the step if an exercise only needs more time to count as solved.
            PlayMode::UntilStepEnd if is_idle && self.state().is_settling() => self.play_freely(),
            // A task's clock runs on after the student's wait, since a goal may be met just later.
            PlayMode::UntilStepEnd if is_idle && self.is_working_on_task() => self.play_freely(),
            PlayMode::UntilStepEnd if is_idle => return self.pause(),
            PlayMode::UntilStepEnd => {}
            PlayMode::UntilScenarioEnd if now < scenario_end => {
                self.runs.playback.frame_goal = self.runs.playback.frame_goal.min(scenario_end);
            }
            // The scenario's end is reached, but a step or wait in progress finishes first.
            PlayMode::UntilScenarioEnd if is_idle => return self.pause(),
            PlayMode::UntilScenarioEnd => {}
            // The idle timer has run out: the visitor has done nothing for a long time.
            PlayMode::Freely if self.runs.is_unattended() => {
                self.runs.pace.is_idle_paused = true;
                return self.pause();
            }
            // At automatic speed the idle timer above is the only limit. At a fixed speed, play
            // stops once nothing has changed for a long time.
            PlayMode::Freely if self.runs.follows_events() => {}
            PlayMode::Freely if now >= self.runs.current.play_until() => {
                self.choices.notice = Some(Notice::PausedWhileQuiet);
                return self.pause();
            }
            PlayMode::Freely => {
                self.runs.playback.frame_goal =
                    self.runs.playback.frame_goal.min(self.runs.current.play_until());
            }
        }
        Update::nothing()
    }

    /// Whether a task is still unsolved, and its last request is the student's own.
    fn is_working_on_task(&self) -> bool {
        let last_request = self.runs.run().issued().last();
        let is_own = last_request.is_some_and(|issued| issued.origin.step().is_none());
        is_own && self.state().is_in_task() && !self.state().is_solved()
    }

    /// Does a slice of the frame's work: a replay if one is under way, or else the simulation and
    /// then the search for advice. Returns whether there is more to do.
    pub fn work_slice(&mut self) -> bool {
        if self.is_renamed_page_loading() {
            return self.work_on_renamed_page();
        }
        if self.is_editor_playing() {
            return self.work_on_editor();
        }
        if self.runs.current.is_replaying() {
            self.runs.playback.is_replay_end_pending = true;
            self.echo_lesson_steps();
            return self.replay_slice();
        }
        // Time waits for the recording of the messages, which would otherwise never catch up.
        if self.runs.is_recording_behind() {
            self.runs.record_slice();
            return true;
        }
        if self.is_replaying_past() {
            // While the visitor drags the timeline, the next move would throw the replay away.
            return !self.runs.playback.is_scrubbing() && self.work_on_past_replay();
        }
        let has_more = self.simulate_slice();
        // The frame may end here, and its messages have to be recorded by then.
        self.runs.record_slice();
        has_more
    }

    /// Simulates a slice towards the frame's goal. Returns whether the frame has more to do.
    fn simulate_slice(&mut self) -> bool {
        let old_event_count = self.runs.current.notable_count();
        let was_presenting = self.state().is_presenting_step();
        let has_more = self.advance_simulation(was_presenting);
        self.choices.console.report_end_of_wait(self.runs.current.run(), self.choices.lang);

        let has_step_ended = was_presenting && self.runs.run().is_idle();
        if has_step_ended {
            // The view of this very moment decides which clusters the step shows.
            self.runs.current.capture();
        }

        // End the frame here if a write is to be shown in slow motion, a phase of a story's step
        // has begun, or a step is over.
        let has_written = self.echo_lesson_steps();
        self.advance_step_play(0.0);
        let is_reading = self.is_held_by_line();
        if has_written || is_reading || self.state().is_between_lesson_steps() || has_step_ended {
            self.runs.playback.frame_goal = self.runs.run().now();
            return self.work_on_advice();
        }

        // A notable event ends the speed-up of a stretch in which nothing happened.
        if self.runs.current.notable_count() > old_event_count {
            self.runs.playback.clock.end_quiet_stretch();
        }
        // Building the view of a large cluster is slow, so the rest of the frame is left for it.
        if self.runs.playback.clock.is_playing() && is_large(&self.runs.frame) && self.is_view_due()
        {
            return false;
        }
        has_more || self.work_on_advice()
    }

    /// Advances the clusters by one slice. Returns whether the frame's goal is still ahead.
    /// `is_presenting` means that a step of the tour or of a story is playing.
    fn advance_simulation(&mut self, is_presenting: bool) -> bool {
        // Stop at the very moment at which a wait ends: the next command of an action is due then,
        // or the end of a step.
        let stops_when_idle = self.choices.action.is_pending()
            || self.state().is_lesson_step_playing()
            || is_presenting;
        let play_mode =
            if stops_when_idle { PlayMode::UntilStepEnd } else { self.runs.playback.clock.mode };

        // At automatic speed, a small cluster also stops at each event that is worth seeing.
        if self.runs.follows_events() && !is_large(&self.runs.frame) {
            self.work_to_highlight(play_mode)
        } else {
            self.runs.current.work_slice(self.runs.playback.frame_goal, play_mode)
        }
    }

    /// Does a slice of the search for advice. Returns whether there is more to do.
    fn work_on_advice(&mut self) -> bool {
        if let Some(ended) = self.runs.advice.work_slice() {
            if let EndedSearch::Request(search) = ended {
                self.choices.console.show_advice(&search, self.choices.lang);
            }
            self.needs_redraw = true;
        }
        self.runs.advice.is_searching()
    }

    /// Ends a frame: shows its result, and updates the lesson and the release comparison. Simulated
    /// time that the frame did not reach is dropped.
    pub fn end_frame(&mut self) -> Update {
        let mut update = self.show_frame();
        let mut effects = self.sync_lesson();
        effects.extend(self.sync_editor());
        self.refresh();
        effects.extend(self.sync_comparison());
        effects.extend(self.sync_told_address());
        update.redraw |= std::mem::take(&mut self.needs_redraw) || !effects.is_empty();
        update.effects.extend(effects);
        update
    }

    /// Advances the picture by `wall_ms`, and returns what to draw. Without `has_motion`, one still
    /// picture follows another.
    pub fn draw_scene(&mut self, wall_ms: f64, has_motion: bool) -> SceneFrame {
        let state = State { runs: &self.runs, choices: &self.choices };
        self.shown.draw(state, wall_ms, has_motion)
    }

    /// Shows the state that the frame has reached, if a new view is due. Pauses at a limit of the
    /// run or when the exercise is solved, and saves the runs from time to time. During a replay,
    /// only its progress is drawn.
    fn show_frame(&mut self) -> Update {
        self.runs.playback.frame_goal = self.runs.run().now();
        if self.runs.current.is_replaying() {
            return self.show_replay_progress();
        }

        let is_playing = self.runs.playback.clock.is_playing();
        // The simulation advances only while its newest moment is shown.
        if self.runs.playback.cursor.is_none() {
            if self.is_view_due() {
                self.show_newest_view();
                self.tell_cluster_work();
            }
            if is_playing && self.report_limit() {
                return self.pause();
            }
            if let Some(update) = self.pause_if_solved() {
                return update;
            }
        }

        // Save regularly during play, and once when a replay has ended.
        let has_replay_ended = std::mem::take(&mut self.runs.playback.is_replay_end_pending);
        let is_save_due = is_playing && self.runs.since_save_ms >= SAVE_INTERVAL_MS;
        let effects =
            if is_save_due || has_replay_ended { vec![self.persist_runs()] } else { Vec::new() };
        Update { redraw: has_replay_ended, effects }
    }

    /// Shows how far the replay of the current run has come, at intervals. The previous run, which
    /// stays on the screen during a short replay, gives way at the first of them.
    fn show_replay_progress(&mut self) -> Update {
        let redraw = self.runs.playback.end_replay_frame();
        if redraw {
            self.drop_previous_run();
            self.select_frame();
        }
        Update { redraw, effects: Vec::new() }
    }

    /// Pauses if the exercise has just been solved. Steps and elections
    /// that are in progress finish first.
    fn pause_if_solved(&mut self) -> Option<Update> {
        let may_pause =
            self.runs.playback.clock.mode == PlayMode::Freely || self.runs.run().is_idle();
        if !may_pause || !self.choices.exercise.pauses_when_solved || !self.state().is_solved() {
            return None;
        }

        // The check for elections reads the shown view, so that view has to be up to date.
        self.show_newest_view();
        if self.runs.is_electing() {
            return None;
        }
        self.choices.exercise.pauses_when_solved = false;
        let mut update = self.pause();
        update.effects.extend(self.announce_solved());
        Some(update)
    }

    fn is_view_due(&self) -> bool {
        let is_urgent = self.runs.pace.needs_view_now() || self.does_line_need_view();
        let is_animating = self.shown.picture().needs_frames();
        let interval_ms = if self.state().is_fast_forwarding() {
            FAST_VIEW_INTERVAL_MS
        } else {
            MIN_VIEW_INTERVAL_MS
        };
        self.runs.playback.is_view_due(
            &self.runs.current,
            &self.runs.frame,
            is_urgent,
            is_animating,
            interval_ms,
        )
    }

    /// Records a view of the simulation's present state, and shows it.
    pub(super) fn show_newest_view(&mut self) {
        self.runs.playback.note_view(&self.runs.current);
        self.runs.current.capture_to_show();
        self.select_frame();
    }

    /// Shows a notice if the run has reached a limit. Returns whether it has.
    pub(super) fn report_limit(&mut self) -> bool {
        let Some(limit) = self.runs.run().limit() else { return false };
        self.choices.notice = Some(Notice::Limit(limit));
        true
    }

    /// Selects the frame at the timeline's cursor, or else the newest one.
    pub(super) fn select_frame(&mut self) {
        // The cursor belongs to the current run.
        if self.runs.playback.cursor.is_some() {
            self.drop_previous_run();
        }
        self.runs.select_frame();
    }
}
