//! Handles the controls of time: play and pause, moving on the timeline, and the scenario's steps.
//! The *cursor* is the shown moment if that is not the newest. An *incident* is a scenario with
//! steps that reproduce a failure.

use figure::page_parts::action_bar::SUGGESTION_BUTTON;
use scenario::RunInput;
use sim::Millis;

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::exercise::turn_start;
use crate::choices::notice::Notice;
use crate::messages::{Effect, SeekTarget, Update};
use crate::runs::clock::PlayMode;
use crate::runs::landmark::{ClusterEvent, Landmark, OutageId, moment_of_result};
use crate::runs::playback::{StepUnit, TimeDirection};

impl Model {
    /// Pauses, or else starts the clock or an incident's first step.
    pub(super) fn toggle_play(&mut self) -> Update {
        self.runs.playback.clock.end_quiet_stretch();
        if self.runs.playback.clock.is_playing() {
            return self.pause();
        }
        if self.state().is_between_told_steps() {
            return self.handle_play_between_steps();
        }
        // Before its first step an incident is a healthy cluster, in which nothing happens.
        let is_untouched = self.runs.run().record().inputs.is_empty();
        if is_untouched && self.runs.has_steps() && !self.state().activity().is_course() {
            return self.play_or_revisit_step(None);
        }
        self.play_freely();
        Update::redraw()
    }

    /// Starts or stops the clock, unless it is already in that state.
    pub(super) fn set_playing(&mut self, is_playing: bool) -> Update {
        if self.runs.playback.clock.is_playing() == is_playing {
            return Update::nothing();
        }
        self.toggle_play()
    }

    /// Stops the clock, brings the screen up to date, and saves the runs.
    pub fn pause(&mut self) -> Update {
        self.runs.playback.clock.mode = PlayMode::Paused;
        self.runs.playback.frame_goal = self.runs.run().now();
        if self.runs.is_live() {
            self.show_newest_view();
        }
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }

    /// Lets the clock run without a fixed end, and restarts the timers that pause it by themselves.
    pub(crate) fn play_freely(&mut self) {
        self.runs.pace.reset_idle_timer();
        self.runs.playback.clock.mode = PlayMode::Freely;
        // Pause at the solution, unless it was reached before and its elections are over.
        self.choices.exercise.pauses_when_solved =
            !self.state().is_solved() || self.runs.is_electing();
        self.runs.current.reset_quiet_timer();
        self.choices.notice.take_if(|notice| *notice == Notice::PausedWhileQuiet);
    }

    /// Queues all remaining steps. Each begins at the very moment at which the one before it ends,
    /// however long a frame takes. The clock stops after the last step, so that its text still
    /// matches the picture. If no step is left, the clock runs to the scenario's end.
    pub(crate) fn play_all(&mut self) -> Update {
        if self.runs.current.is_replaying() {
            return Update::nothing();
        }
        self.runs.playback.cursor = None;
        self.reset_focus_choices();
        let has_steps_left = self.runs.has_steps() && self.runs.run().story_end().is_none();
        let mode = if has_steps_left { PlayMode::UntilStepEnd } else { PlayMode::UntilScenarioEnd };
        self.runs.playback.clock.start(mode);
        let run = self.runs.run();
        let steps = run.scenario().steps.iter().enumerate();
        let remaining = steps
            .filter(|(index, step)| !step.optional && !run.is_step_started(*index))
            .map(|(index, _)| RunInput::StartStep(index))
            .collect();
        self.submit(InputSubmission::Inputs(remaining))
    }

    /// Moves the cursor on the timeline. Any move but the one to the newest moment pauses.
    pub(crate) fn seek(&mut self, target: SeekTarget) -> Update {
        let old_now = self.runs.run().now();
        let destination = match target {
            SeekTarget::SliderPosition(position) => {
                self.runs.current.timeline().time_at_position(position).unwrap_or(old_now)
            }
            SeekTarget::Moment(moment) => moment,
            SeekTarget::Newest => old_now,
            // The run on the screen is about to be replaced, and its landmarks with it.
            SeekTarget::Divergence
            | SeekTarget::Event(_)
            | SeekTarget::Outage(_)
            | SeekTarget::PreviousOutage
                if self.runs.previous.is_some() =>
            {
                return Update::nothing();
            }
            SeekTarget::Divergence => return self.visit_divergence(),
            SeekTarget::Event(event) => return self.visit_event(event),
            SeekTarget::Outage(outage) => return self.visit_outage(outage),
            SeekTarget::PreviousOutage => return self.visit_previous_outage(),
            SeekTarget::Step(unit @ StepUnit::Divergence, direction)
                if self.runs.recorded_moment(unit, direction).is_some() =>
            {
                return self.seek(SeekTarget::Divergence);
            }
            SeekTarget::Step(unit, direction) => self.reach_next_moment(unit, direction),
        };

        let stops_clock = target != SeekTarget::Newest && self.runs.playback.clock.is_playing();
        if stops_clock {
            self.runs.playback.clock.mode = PlayMode::Paused;
        }
        let now = self.runs.run().now();
        self.runs.playback.move_cursor(destination, now);
        self.select_frame();
        Update { redraw: true, effects: self.save_after_seek(stops_clock, now > old_now) }
    }

    /// Saves the run if a move of the cursor has stopped the clock or extended the run. The added
    /// time may also have advanced a lesson, or solved its exercise.
    fn save_after_seek(&mut self, has_stopped_clock: bool, has_extended_run: bool) -> Vec<Effect> {
        let mut effects = Vec::new();
        // A reload has to find the shown moment in the stored run, which lags behind a running
        // clock.
        if has_stopped_clock || has_extended_run {
            effects.push(self.persist_runs());
        }
        if has_extended_run {
            effects.extend(self.sync_lesson());
            if self.state().is_solved() {
                effects.extend(self.announce_solved());
            }
        }
        effects
    }

    /// Shows the moment at which the clusters begin to differ, if they do.
    fn visit_divergence(&mut self) -> Update {
        let Some(place) = self.runs.current.divergence() else { return Update::nothing() };
        let mut update = self.visit(Landmark::Divergence(place.cause), place.at);
        // The comparison of all releases may have scrolled the headline out of view.
        update.effects.push(Effect::ScrollToPicture);
        update
    }

    /// Shows an event in its cluster.
    fn visit_event(&mut self, event: ClusterEvent) -> Update {
        let Some(moment) = event.first_shown_at(&self.runs.current) else {
            return Update::nothing();
        };
        self.choices.viewing.single_cluster = event.cluster;
        self.visit(Landmark::Event(event), moment)
    }

    /// Shows the beginning of an outage, or the present if it lasts. The picture keeps its subject.
    fn visit_outage(&mut self, id: OutageId) -> Update {
        let session = &self.runs.current;
        let Some((outage, _)) = id.in_session(session) else { return Update::nothing() };
        let moment = match outage.end {
            Some(_) => {
                let mut times = session.timeline().frames().iter().map(|frame| frame.at);
                times.find(|at| *at >= outage.start).unwrap_or(outage.start)
            }
            None => session.run().now(),
        };
        let update = self.seek(SeekTarget::Moment(moment));
        self.runs.playback.visited = Some(Landmark::Outage(id));
        update
    }

    /// Goes back through the timeline's outages, and from the first one to the last.
    fn visit_previous_outage(&mut self) -> Update {
        let outages = &self.shown.track().outages;
        let visited = self.runs.playback.visited;
        let earlier_count = outages
            .iter()
            .position(|outage| visited == Some(Landmark::Outage(outage.id)))
            .unwrap_or_else(|| {
                outages.partition_point(|outage| outage.id.start <= self.runs.shown_at())
            });
        match outages[..earlier_count].last().or(outages.last()) {
            Some(outage) => self.visit_outage(outage.id),
            None => Update::nothing(),
        }
    }

    /// Moves the focus to a step or an event, which is shown at `moment`.
    fn visit(&mut self, landmark: Landmark, moment: Millis) -> Update {
        // The landmark belongs to the current run.
        self.drop_previous_run();
        let update = self.seek(SeekTarget::Moment(moment));
        self.runs.playback.visited = Some(landmark);
        self.reset_focus_choices();
        update
    }

    /// Returns the moment that is one `unit` away from the shown one. A step forward from the
    /// newest moment simulates up to there, except during the steps of a lesson.
    fn reach_next_moment(&mut self, unit: StepUnit, direction: TimeDirection) -> Millis {
        if let Some(moment) = self.runs.recorded_moment(unit, direction) {
            return moment;
        }

        // Nothing is recorded in that direction.
        if direction == TimeDirection::Back {
            return self.runs.shown_at();
        }
        let is_at_newest =
            self.runs.shown_at() >= self.runs.run().now() && !self.runs.current.is_replaying();
        if is_at_newest
            && !self.state().is_between_lesson_steps()
            && !self.state().is_lesson_step_playing()
        {
            self.runs.current.advance_by(unit);
            self.report_limit();
        }
        self.runs.run().now()
    }

    /// Plays the scenario's step at `index`, or else the next one. For a step that was played
    /// already, the cursor goes to its result. If no step is left, this clicks the action bar's
    /// suggested button instead.
    pub(super) fn play_or_revisit_step(&mut self, index: Option<usize>) -> Update {
        if let Some(index) = index
            && self.runs.run().scenario().steps.get(index).is_some_and(|step| step.optional)
        {
            return self.play_optional_step(index);
        }

        // A step that was played already is not played again: show its last moment.
        if let Some(index) = index.or_else(|| self.runs.next_played_step())
            && let Some(end) = moment_of_result(self.runs.run(), index)
        {
            return self.visit(Landmark::Step(index), end);
        }

        let Some(index) = index.or_else(|| self.runs.run().next_step()) else {
            return self.click_button(SUGGESTION_BUTTON, None);
        };
        self.runs.playback.cursor = None;
        self.reset_focus_choices();
        self.runs.playback.clock.start(PlayMode::UntilStepEnd);
        self.submit(InputSubmission::Inputs(vec![RunInput::StartStep(index)]))
    }

    /// Plays an optional step, such as a repair to try. After the scenario's other steps, it starts
    /// a branch where the exercise begins, so that each optional step finds the same state.
    fn play_optional_step(&mut self, index: usize) -> Update {
        // Optional steps are not available while the other steps are still playing.
        if turn_start(self.runs.run()).is_none() {
            return Update::nothing();
        }
        self.reset_focus_choices();
        self.runs.playback.clock.start(PlayMode::UntilStepEnd);
        self.choices.exercise.pauses_when_solved = true;
        let inputs = vec![RunInput::StartStep(index)];
        if self.runs.has_steps() || self.runs.run().scenario().exercise.is_some() {
            self.branch_from_turn_start(inputs)
        } else {
            self.submit(InputSubmission::Inputs(inputs))
        }
    }
}
