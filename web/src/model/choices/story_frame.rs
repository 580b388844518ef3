//! The app in an iframe over a story's static scene. The story page (`story-live.js`) drives it
//! with these lines:
//!
//! | Line | Meaning |
//! |---|---|
//! | `size WIDTH HEIGHT FONT BAR` | Draw in the story's format, above a bar of this height |
//! | `open ADDRESS` | Go to the end of a step |
//! | `play` | Play the next step, and stop at its end |
//! | `skip` | End that step at once |
//! | `live [TARGET@CLUSTER …]` | The reader takes over, and has touched these parts already |
//!
//! The app answers `loaded` once it listens, and `ready` when it has drawn what was asked for.
//! While the reader has taken over, it sends `say` with the narrator's lines, and `back` to return.

use scenario::RunInput;
use view::picture::Size;

use super::screen::ScreenMsg;
use super::share::{Address, AddressMsg};
use crate::model::shown::guide::GuideMsg;
use crate::model::{Effect, Model, Msg, Update};

/// The state of the conversation with the story page.
#[derive(Debug, Default)]
pub(crate) struct StoryFrame {
    /// The size of the story's scene, once the story has sent it.
    pub(crate) size: Option<Size>,
    /// Whether the reader has taken over.
    pub(crate) is_live: bool,
    /// Whether the story has got its answer to the last request.
    has_answered: bool,
    /// The `say` line that was sent last.
    last_say_line: String,
}

impl Model {
    /// Handles a line from the story page. The module's documentation lists them.
    pub(crate) fn handle_story_line(&mut self, line: &str) -> Update {
        let Some(frame) = &mut self.screen.story_frame else { return Update::nothing() };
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
                let page = self.share.page.clone();
                let address = Address { page, query: query.into(), fragment: fragment.into() };
                self.viewing.overrides = Default::default();
                self.pictures.forget_arrangement();
                self.overlays.menu = None;
                self.side_panel.close_why();
                return self.handle_address(AddressMsg::Open(address));
            }
            "play" => {
                frame.has_answered = false;
                if let Some(step) = self.run().next_step() {
                    self.playback.cursor = None;
                    // An embedded cluster saves nothing, so the step is performed at once.
                    effects = self.perform_saved(RunInput::StartStep(step)).effects;
                    self.play_freely();
                }
            }
            "skip" => self.guide.pace.hurry(),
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

    /// The line to post to the story page now, if any: `ready` once its last request is drawn, or
    /// `say` when the narration has changed.
    pub(crate) fn line_for_story(&mut self) -> Option<String> {
        let frame = self.screen.story_frame.as_ref()?;
        let is_drawn = frame.size.is_some() && !self.wants_frames();
        let shows_step = self.focus.step.is_some();
        let frame = self.screen.story_frame.as_mut()?;
        if !frame.has_answered && is_drawn {
            frame.has_answered = true;
            return Some("ready".to_owned());
        }

        // The story shows the step's own text. No `say` replaces it until the reader has acted and
        // so has left the step.
        let keeps_step_text = shows_step && frame.last_say_line.is_empty();
        if !frame.is_live || keeps_step_text {
            return None;
        }
        let line =
            format!("say\n{}\n{}", self.guide.headline, self.guide.sentence.replace('`', ""));
        if line == frame.last_say_line {
            return None;
        }
        frame.last_say_line.clone_from(&line);
        Some(line)
    }
}
