//! Plays a step for the story page around this frame. [`StepPlay`] chooses the lines and their
//! times. This module pauses the script and the clock for them.

use figure::story::staging::ShownPanels;
use figure::story::step_play::{LineContext, StepPlay};
use scenario::RunInput;
use view::ClusterView;
use view::guide::Highlight;
use view::scene::SceneSubject;

use crate::Model;
use crate::choices::story_frame::AppMessage;
use crate::messages::Effect;
use crate::runs::pace::PRESENTATION_HOLD_MS;

impl Model {
    /// Begins the story's next step, in the `panels` that the story page shows at its end.
    pub(super) fn play_story_step(&mut self, panels: ShownPanels) -> Vec<Effect> {
        let Some(step) = self.runs.run().next_step() else { return Vec::new() };
        let scenario = self.runs.run().scenario();
        let play = StepPlay::new(scenario, step, panels);
        // The story page never shows the frame's picture of the setup, so nothing of that may stay.
        if step == scenario.setup_steps().len() {
            self.choices.opening_count += 1;
        }

        self.runs.playback.cursor = None;
        self.runs.current.pause_script_before(play.next_pause());
        if let Some(frame) = &mut self.choices.screen.story_frame {
            // The story page shows this frame when it gets progress, also for a step without any
            // phase. It keeps its opening picture until the frame has caught up with that.
            if !play.begins_before_opening() {
                frame.unsent_progress = Some(progress(&play, ""));
            }
            frame.play = Some(play);
        }
        // An embedded cluster saves nothing, so the step is performed at once.
        let effects = self.perform_saved(RunInput::StartStep(step)).effects;
        self.play_freely();
        self.advance_step_play(0.0);
        effects
    }

    /// Whether the playing step stands still until its line has been read.
    pub(super) fn is_held_by_line(&self) -> bool {
        let Some(play) = self.choices.screen.step_play() else { return false };
        play.hold_ms() > 0.0 || (play.is_reading() && self.runs.run().is_idle())
    }

    /// See [`StepPlay::is_rushing`].
    pub(super) fn is_step_rushing(&self) -> bool {
        self.choices.screen.step_play().is_some_and(StepPlay::is_rushing)
    }

    /// Whether the playing step needs a view in this frame, to keep its line true.
    pub(super) fn does_line_need_view(&self) -> bool {
        let frame = self.choices.screen.story_frame.as_ref();
        frame.is_some_and(|frame| frame.is_line_outdated) || self.is_step_rushing()
    }

    /// Whether the playing step goes on at a highlight, because it lacks the time for a pause, or
    /// does not draw the event.
    pub(super) fn does_step_pass_over(&self, highlight: Highlight) -> bool {
        let Some(play) = self.choices.screen.step_play() else { return false };
        let is_undrawn = highlight == Highlight::StoreNotFound
            && self.shown.focus().scene.subject != SceneSubject::Lookups;
        is_undrawn
            || play.is_reading()
            || play.is_rushing()
            || play.spare_ms() < PRESENTATION_HOLD_MS
    }

    /// Lets `elapsed_ms` pass for the line of the playing step. Once that is read and the script
    /// has reached the next phase, executes that phase's commands, and shows them with its line.
    pub(super) fn advance_step_play(&mut self, elapsed_ms: f64) {
        let Some(frame) = &mut self.choices.screen.story_frame else { return };
        let Some(play) = &mut frame.play else { return };
        play.advance(elapsed_ms);
        if play.is_reading() || !self.runs.run().is_script_paused() {
            return;
        }

        play.begin_phase();
        if play.has_just_passed_opening() {
            // The frame is shown from now on, without a transition from what it drew while hidden.
            frame.unsent_progress = Some(progress(play, ""));
            self.choices.opening_count += 1;
        }
        self.runs.current.pause_script_before(play.next_pause());
        self.show_newest_view();
        // The scene of a step's first phase has not been derived yet.
        self.refresh();
        self.needs_redraw = true;
        self.update_line(StepPlay::tell_phase);
        self.tell_cluster_work();
    }

    /// Lets the line of the playing step say what the clusters do in the view that is shown.
    pub(super) fn tell_cluster_work(&mut self) {
        if !self.runs.pace.is_hurried && !self.runs.run().is_idle() {
            self.update_line(StepPlay::tell_work);
        }
    }

    /// Sends the line that `choose` returns to the story page, and stops time while it is read.
    fn update_line(&mut self, choose: fn(&mut StepPlay, &LineContext<'_>) -> Option<String>) {
        let Some(frame) = &mut self.choices.screen.story_frame else { return };
        let Some(play) = &mut frame.play else { return };
        frame.is_line_outdated = false;

        let focus = self.shown.focus();
        let views: Vec<&ClusterView> =
            focus.panels.iter().map(|cluster| self.runs.cluster_view(*cluster)).collect();
        let lang = self.choices.lang;
        let context =
            LineContext { run: self.runs.run(), views: &views, scene: &focus.scene, lang };
        let Some(line) = choose(play, &context) else { return };

        frame.unsent_progress = Some(progress(play, &line));
        self.needs_redraw = true;
        if play.is_reading() {
            // After this hold, the step's speed begins low again.
            self.runs.pace.hold_ms = play.hold_ms();
        }
    }

    /// Lets the picture show the result of the story's step, which has ended.
    pub(super) fn end_story_step(&mut self) {
        if let Some(frame) = &mut self.choices.screen.story_frame {
            frame.play = None;
            frame.is_line_outdated = false;
            frame.unsent_progress = None;
        }
    }
}

fn progress(play: &StepPlay, line: &str) -> AppMessage {
    AppMessage::Progress {
        begun_count: play.begun_count(),
        phase_count: play.phase_count(),
        line: if play.is_silent { String::new() } else { line.to_owned() },
    }
}
