//! The app in a frame over a story's scene. `story-live.js` drives it with these lines:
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

use super::guide::GuideMsg;
use super::share::Address;
use super::{AddressMsg, Effect, Model, Msg, ScreenMsg, Update};

#[derive(Debug, Default)]
pub(crate) struct StoryFrame {
    /// The format of the story's scene, once the story has told it.
    pub(super) size: Option<Size>,
    /// Whether the reader has taken over.
    pub(super) is_live: bool,
    /// Whether the story has got its answer to the last request.
    has_answered: bool,
    /// The narrator's words that the story shows.
    said: String,
}

impl Model {
    pub(super) fn use_story_line(&mut self, line: &str) -> Update {
        let Some(frame) = &mut self.screen.story_frame else { return Update::nothing() };
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        let mut effects = Vec::new();
        match word {
            "size" => {
                let numbers: Vec<u32> = rest.split(' ').filter_map(|it| it.parse().ok()).collect();
                if let [width, height, font, bar] = numbers[..] {
                    frame.size = Some(Size { width, height, font });
                    effects.push(Effect::SetBarHeight(bar));
                }
            }
            "open" => {
                *frame = StoryFrame { size: frame.size, ..StoryFrame::default() };
                let (query, fragment) = rest.split_once('#').unwrap_or((rest, ""));
                let page = self.share.page.clone();
                let address = Address { page, query: query.into(), fragment: fragment.into() };
                self.viewing.choice = Default::default();
                self.overlays.menu = None;
                self.side.close_answer();
                return self.use_address(AddressMsg::Open(address));
            }
            "play" => {
                frame.has_answered = false;
                if let Some(step) = self.run().next_step() {
                    self.playback.cursor = None;
                    effects = self.carry_out(RunInput::StartStep(step)).effects;
                    self.play_freely();
                }
            }
            "skip" => self.guide.pace.hurry(),
            "live" => {
                frame.is_live = true;
                effects.push(Effect::Then(Msg::Guide(GuideMsg::Start)));
                let click =
                    |name: &str| Effect::Later(ScreenMsg::EarlyClick(name.to_owned()).into());
                effects.extend(rest.split_whitespace().map(click));
            }
            _ => return Update::nothing(),
        }
        Update { redraw: true, effects }
    }

    /// Whether the app only plays a story's steps, and stands still between them.
    pub(crate) fn is_story_player(&self) -> bool {
        self.screen.story_frame.as_ref().is_some_and(|frame| !frame.is_live)
    }

    /// The line that the story is waiting for, if there is one now.
    pub(crate) fn line_for_story(&mut self) -> Option<String> {
        let frame = self.screen.story_frame.as_ref()?;
        let is_drawn = frame.size.is_some() && !self.wants_frames();
        let is_free = self.staged().is_none();
        let frame = self.screen.story_frame.as_mut()?;
        if !frame.has_answered && is_drawn {
            frame.has_answered = true;
            return Some("ready".to_owned());
        }
        // Until the reader acts, the step's own words hold.
        if !frame.is_live || !is_free && frame.said.is_empty() {
            return None;
        }
        let line =
            format!("say\n{}\n{}", self.guide.headline, self.guide.sentence.replace('`', ""));
        (std::mem::replace(&mut frame.said, line.clone()) != line).then_some(line)
    }
}
