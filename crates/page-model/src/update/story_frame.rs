//! Talks to the story page around this frame. `choices::story_frame` lists the lines.

use figure::story::staging::ShownPanels;
use view::picture::Size;

use crate::Model;
use crate::choices::screen::ScreenMsg;
use crate::choices::share::{Address, AddressMsg};
use crate::choices::story_frame::StoryFrame;
use crate::messages::{Effect, GuideMsg, Msg, Update};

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
                if let [width, height, font, bar, ..] = numbers[..] {
                    frame.size = Some(Size { width, height, font });
                    frame.only_panel = numbers.get(4).map(|index| *index as usize);
                    effects.push(Effect::SetBarHeight(bar));
                }
            }
            "open" => {
                // Start afresh: drop all that the reader has chosen or opened, but keep the size.
                *frame = StoryFrame {
                    size: frame.size,
                    only_panel: frame.only_panel,
                    ..StoryFrame::default()
                };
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
                    play.skip_to_end();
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

    /// The line to post to the story page now, if any: `now` when a phase has begun, `ready` once
    /// that page's last request is drawn, or `say` when the narration has changed.
    pub fn line_for_story(&mut self) -> Option<String> {
        let frame = self.choices.screen.story_frame.as_mut()?;
        if let Some(line) = frame.unsent_line.take() {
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
