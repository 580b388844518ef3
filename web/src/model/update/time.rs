//! Handles the controls of time: play and pause, moving on the timeline, and the scenario's steps.

use figure::action_bar::SUGGESTION;
use scenario::RunInput;
use sim::Millis;

use crate::model::clock::Playing;
use crate::model::exercise::turn_start;
use crate::model::playback::recorded_moment;
use crate::model::refresh::Derived;
use crate::model::{Model, Notice, Seek, Submission, Unit, Update, Way};

impl Model {
    /// Handles the Play button: pauses, or else starts the clock or an incident's first step.
    pub(super) fn toggle_play(&mut self) -> Update {
        self.playback.clock.notice();
        if self.playback.clock.is_playing() {
            return self.pause();
        }
        // Before its first step an incident is a healthy cluster, in which nothing happens.
        let is_untouched = self.run().record().inputs.is_empty();
        if is_untouched && self.has_steps() && !self.activity().is_course() {
            return self.step(None);
        }
        self.play_freely();
        Update::redraw()
    }

    /// Stops the clock, brings the screen up to date, and saves the runs.
    pub(crate) fn pause(&mut self) -> Update {
        self.playback.clock.playing = Playing::Paused;
        self.playback.goal = self.run().now();
        if self.is_live() {
            self.see_newest();
            self.invalidate(Derived::Guide);
        }
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// Lets the clock run without a fixed end.
    pub(crate) fn play_freely(&mut self) {
        self.guide.pace.attend();
        self.playback.clock.playing = Playing::Freely;
        self.exercise.is_awaited = !self.is_solved() || self.is_electing();
        self.runs.shown.play_on();
        self.notice.take_if(|notice| *notice == Notice::Quiet);
    }

    /// Starts the clock, so that the visitor sees what a command leads to. In an incident in the
    /// lab, the steps decide when time passes, except for a write in slow motion.
    pub(super) fn show_effect(&mut self) {
        let is_write = self.guide.pace.is_slowed(self.run().now());
        if self.runs_by_itself() || self.is_in_exercise() || !self.has_steps() || is_write {
            self.play_freely();
        }
    }

    /// Queues all remaining steps. Each begins at the very moment at which the one before it ends,
    /// however long a frame takes.
    pub(crate) fn play_all(&mut self) -> Update {
        if self.runs.shown.is_replaying() {
            return Update::nothing();
        }
        self.playback.cursor = None;
        self.playback.clock.start(Playing::Through);
        let run = self.run();
        let steps = run.scenario().steps.iter().enumerate();
        let remaining = steps
            .filter(|(index, step)| !step.optional && !run.is_started(*index))
            .map(|(index, _)| RunInput::StartStep(index))
            .collect();
        self.submit(Submission::Inputs(remaining))
    }

    /// Moves the cursor on the timeline. Any move but the one to the newest moment pauses.
    pub(crate) fn seek(&mut self, seek: Seek) -> Update {
        let old_now = self.run().now();
        let destination = match seek {
            Seek::Place(place) => self.runs.shown.timeline().at_place(place).unwrap_or(old_now),
            Seek::Moment(moment) => moment,
            Seek::Now => old_now,
            Seek::Divergence => self.runs.shown.diverged_at().unwrap_or(self.shown_at()),
            Seek::Go(unit, direction) => self.reach_next_moment(unit, direction),
        };
        if seek != Seek::Now {
            self.playback.clock.playing = Playing::Paused;
        }
        let now = self.run().now();
        self.playback.move_cursor(destination, now);
        self.look();

        // A step forward from the newest moment has extended the run.
        let mut effects = Vec::new();
        if now > old_now {
            effects.push(self.kept());
            if self.is_solved() {
                effects.extend(self.note_solved());
            }
        }
        Update { redraw: true, effects }
    }

    /// Returns the moment that is one `unit` away from the shown one. A step forward from the
    /// newest moment simulates up to there, except during the steps of a lesson.
    fn reach_next_moment(&mut self, unit: Unit, direction: Way) -> Millis {
        if let Some(moment) = self.recorded(unit, direction) {
            return moment;
        }
        if direction == Way::Back {
            return self.shown_at();
        }
        let is_at_newest = self.shown_at() >= self.run().now() && !self.runs.shown.is_replaying();
        if is_at_newest && !self.is_between_steps() && !self.is_in_step() {
            self.runs.shown.advance_by(unit);
            self.report_limit();
        }
        self.run().now()
    }

    /// The recorded moment that is one `unit` away from the shown one, if there is one.
    pub(crate) fn recorded(&self, unit: Unit, direction: Way) -> Option<Millis> {
        recorded_moment(&self.runs.shown, self.shown_at(), unit, direction)
    }

    /// Plays the scenario's step at `index`, or else the next one. For a step that was played
    /// already, the cursor goes to its result. After the last step, this follows the suggestion.
    pub(super) fn step(&mut self, index: Option<usize>) -> Update {
        if let Some(index) = index
            && self.run().scenario().steps.get(index).is_some_and(|step| step.optional)
        {
            return self.play_optional_step(index);
        }

        let revisited = index.or_else(|| self.next_done());
        if let Some(end) = revisited.and_then(|index| self.run().last_moment(index)) {
            let update = self.seek(Seek::Moment(end));
            self.playback.step = revisited;
            return update;
        }

        let Some(index) = index.or_else(|| self.run().next_step()) else {
            return self.click_button(SUGGESTION, None);
        };
        self.playback.cursor = None;
        self.playback.clock.start(Playing::Step);
        self.submit(Submission::Inputs(vec![RunInput::StartStep(index)]))
    }

    /// Plays a step that is only there to be tried. After a story it starts where the exercise
    /// does, so that each such step finds the cluster in the same state.
    fn play_optional_step(&mut self, index: usize) -> Update {
        if turn_start(self.run()).is_none() {
            return Update::nothing();
        }
        self.playback.clock.start(Playing::Step);
        self.exercise.is_awaited = true;
        let inputs = vec![RunInput::StartStep(index)];
        if self.has_steps() || self.run().scenario().exercise.is_some() {
            self.go_on_from_turn(inputs)
        } else {
            self.submit(Submission::Inputs(inputs))
        }
    }

    /// While an earlier moment is shown: the next step to end after it, if it was played already.
    pub(crate) fn next_done(&self) -> Option<usize> {
        let cursor = self.playback.cursor?;
        let run = self.run();
        let shown_step = self.shown_step();
        let ends_later = |index: &usize| {
            let Some(end) = run.last_moment(*index) else { return false };
            Some(*index) > shown_step || Some(*index) == shown_step && cursor < end
        };
        let steps = run.scenario().steps.iter().enumerate();
        steps.filter(|(_, step)| !step.optional).map(|(index, _)| index).find(ends_later)
    }
}
