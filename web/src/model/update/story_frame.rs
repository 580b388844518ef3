//! Talks to the story page around this frame. `choices::story_frame` lists the lines.

use figure::phases::{StepPhase, WorkNarrator};
use figure::staging::ShownPanels;
use scenario::RunInput;
use view::picture::Size;
use view::{ClusterView, Projector};

use crate::model::Model;
use crate::model::choices::screen::ScreenMsg;
use crate::model::choices::share::{Address, AddressMsg};
use crate::model::choices::story_frame::{StepPlay, StoryFrame};
use crate::model::messages::{Effect, GuideMsg, Msg, Update};

/// How long the line of a step's phase stays at least.
const PHASE_READING_MS: f64 = 1_500.0;

impl Model {
    /// Handles a line from the story page.
    pub(crate) fn handle_story_line(&mut self, line: &str) -> Update {
        let Some(frame) = &mut self.choices.screen.story_frame else { return Update::nothing() };
        let (command, arguments) = line.split_once(' ').unwrap_or((line, ""));
        let mut effects = Vec::new();
        match command {
            "size" => {
                let numbers: Vec<u32> =
                    arguments.split(' ').filter_map(|number| number.parse().ok()).collect();
                if let [width, height, font, bar] = numbers[..] {
                    frame.size = Some(Size { width, height, font });
                    effects.push(Effect::SetBarHeight(bar));
                }
            }
            "open" => {
                // Start afresh: drop all that the reader has chosen or opened, but keep the size.
                *frame = StoryFrame { size: frame.size, ..StoryFrame::default() };
                let (query, fragment) = arguments.split_once('#').unwrap_or((arguments, ""));
                let page = self.choices.share.page.clone();
                let address = Address { page, query: query.into(), fragment: fragment.into() };
                self.choices.viewing.reset_view();
                self.choices.opening_count += 1;
                self.choices.overlays.menu = None;
                self.select(None);
                self.choices.panel.close_why();
                effects = self.show_sheet(None).effects;
                effects.push(Effect::CloseDropdowns);
                effects.extend(self.handle_address(AddressMsg::Open(address)).effects);
            }
            "play" => {
                frame.has_answered = false;
                effects = self.play_story_step(ShownPanels::parse(arguments).unwrap_or_default());
            }
            "skip" => {
                if let Some(play) = &mut frame.play {
                    play.begun_count = play.phases.len();
                    play.reading_ms = 0.0;
                    self.runs.current.pause_script_before(None);
                }
                self.runs.pace.hurry();
            }
            "live" => {
                frame.is_live = true;
                effects.push(Effect::Send(Msg::Guide(GuideMsg::Start)));
                let click = |name: &str| {
                    Effect::SendNextTurn(ScreenMsg::EarlyClick(name.to_owned()).into())
                };
                effects.extend(arguments.split_whitespace().map(click));
            }
            _ => return Update::nothing(),
        }
        Update { redraw: true, effects }
    }

    /// Begins the story's next step, in the `panels` that the story page shows at its end.
    fn play_story_step(&mut self, panels: ShownPanels) -> Vec<Effect> {
        let Some(step) = self.runs.run().next_step() else { return Vec::new() };
        let scenario = self.runs.run().scenario();
        let phases = StepPhase::all_in(&scenario.steps[step]);
        // The story page never shows the frame's picture of the setup, so nothing of that may stay.
        if step == scenario.setup_steps().len() {
            self.choices.opening_count += 1;
        }

        self.runs.playback.cursor = None;
        self.runs.current.pause_script_before(phases.first().map(|phase| phase.line_number));
        if let Some(frame) = &mut self.choices.screen.story_frame {
            // The story page shows this frame when it gets `now`, also for a step without any
            // phase.
            let unsent_line = Some(now_line(0, phases.len(), ""));
            frame.play = Some(StepPlay {
                panels,
                phases,
                begun_count: 0,
                work: WorkNarrator::default(),
                reading_ms: 0.0,
                unsent_line,
            });
        }
        // An embedded cluster saves nothing, so the step is performed at once.
        let effects = self.perform_saved(RunInput::StartStep(step)).effects;
        self.play_freely();
        self.advance_step_play(0.0);
        effects
    }

    /// Whether the line of the playing step's phase has not stood long enough to be read.
    pub(super) fn is_reading_phase(&self) -> bool {
        let frame = self.choices.screen.story_frame.as_ref();
        frame.and_then(|frame| frame.play.as_ref()).is_some_and(|play| play.reading_ms > 0.0)
    }

    /// Lets `elapsed_ms` pass for the line of the playing step. Once that is read and the script
    /// has reached the next phase, executes that phase's commands, and shows them with its line.
    pub(super) fn advance_step_play(&mut self, elapsed_ms: f64) {
        let frame = self.choices.screen.story_frame.as_mut();
        let Some(play) = frame.and_then(|frame| frame.play.as_mut()) else { return };
        play.reading_ms -= elapsed_ms;
        if play.reading_ms > 0.0 || !self.runs.run().is_script_paused() {
            return;
        }

        let phase = &play.phases[play.begun_count];
        play.begun_count += 1;
        let next_phase = play.phases.get(play.begun_count);
        self.runs.current.pause_script_before(next_phase.map(|next| next.line_number));

        // The frame on the screen does not have the stores that the phase has just added.
        let run = self.runs.run();
        let view = Projector::default().project(&run.clusters()[0].cluster);
        let line = phase.line(run, &view, self.choices.lang);
        let is_wait = phase.is_wait();
        play.work = WorkNarrator::default();
        self.show_phase_line(&line);
        self.show_newest_view();
        if is_wait {
            // The scene of a step's first phase has not been derived yet.
            self.refresh();
            self.tell_cluster_work();
        }
    }

    /// Lets the line of the playing step say what the clusters do in the view that is shown.
    pub(super) fn tell_cluster_work(&mut self) {
        let frame = self.choices.screen.story_frame.as_mut();
        let Some(play) = frame.and_then(|frame| frame.play.as_mut()) else { return };
        let Some(phase) = play.phases[..play.begun_count].last() else { return };
        if self.runs.pace.is_hurried || self.runs.run().is_idle() {
            return;
        }

        let focus = self.shown.focus();
        let views: Vec<&ClusterView> =
            focus.panels.iter().map(|cluster| self.runs.cluster_view(*cluster)).collect();
        if play.work.follow(&views, &focus.scene) {
            let line = phase.waiting_line(play.work.told(), self.choices.lang);
            self.show_phase_line(&line);
        }
    }

    /// Sends a line of the playing step to the story page, and stops time while it is read.
    fn show_phase_line(&mut self, line: &str) {
        let frame = self.choices.screen.story_frame.as_mut();
        let Some(play) = frame.and_then(|frame| frame.play.as_mut()) else { return };
        play.unsent_line = Some(now_line(play.begun_count, play.phases.len(), line));
        play.reading_ms = PHASE_READING_MS;

        // After this hold, the step's speed begins low again.
        self.runs.pace.hold_ms = PHASE_READING_MS;
        self.has_undrawn_work = true;
    }

    /// Lets the picture show the result of the story's step, which has ended.
    pub(super) fn end_story_step(&mut self) {
        if let Some(frame) = &mut self.choices.screen.story_frame {
            frame.play = None;
        }
    }

    /// The line to post to the story page now, if any: `now` when a phase has begun, `ready` once
    /// that page's last request is drawn, or `say` when the narration has changed.
    pub(crate) fn line_for_story(&mut self) -> Option<String> {
        let frame = self.choices.screen.story_frame.as_mut()?;
        if let Some(line) = frame.play.as_mut().and_then(|play| play.unsent_line.take()) {
            return Some(line);
        }

        let frame = self.choices.screen.story_frame.as_ref()?;
        let is_drawn = frame.size.is_some() && !self.wants_frames();
        let shows_step = self.shown.focus().step.is_some();
        let frame = self.choices.screen.story_frame.as_mut()?;
        if !frame.has_answered && is_drawn {
            frame.has_answered = true;
            return Some("ready".to_owned());
        }

        // The story page shows the step's own text. No `say` replaces it until the reader has acted
        // and so has left the step.
        let keeps_step_text = shows_step && frame.last_say_line.is_empty();
        if !frame.is_live || keeps_step_text {
            return None;
        }
        let line = format!(
            "say\n{}\n{}",
            self.shown.narration().headline,
            self.shown.narration().sentence.replace('`', "")
        );
        if line == frame.last_say_line {
            return None;
        }
        frame.last_say_line.clone_from(&line);
        Some(line)
    }
}

fn now_line(phase_number: usize, phase_count: usize, text: &str) -> String {
    format!("now\n{phase_number}\n{phase_count}\n{text}")
}
