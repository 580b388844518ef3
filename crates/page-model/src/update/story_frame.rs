//! Talks to the story page around this frame. `choices::story_frame` has the messages.

use crate::Model;
use crate::choices::screen::ScreenMsg;
use crate::choices::share::{Address, AddressMsg};
use crate::choices::story_frame::{AppMessage, StoryFrame, StoryMessage};
use crate::messages::{Effect, GuideMsg, Msg, Update};

impl Model {
    pub(crate) fn handle_story_message(&mut self, message: StoryMessage) -> Update {
        let Some(frame) = &mut self.choices.screen.story_frame else { return Update::nothing() };
        let mut effects = Vec::new();
        match message {
            StoryMessage::Size { size, bar_height, only_panel } => {
                frame.size = Some(size);
                frame.only_panel = only_panel;
                effects.push(Effect::SetBarHeight(bar_height));
            }
            StoryMessage::Open { query, fragment } => {
                // Start afresh: drop all that the reader has chosen or opened, but keep the size.
                *frame = StoryFrame {
                    size: frame.size,
                    only_panel: frame.only_panel,
                    ..StoryFrame::default()
                };
                let page = self.choices.share.page.clone();
                let address = Address { page, query, fragment };
                self.choices.viewing.reset_view();
                self.choices.opening_count += 1;
                self.choices.overlays.menu = None;
                self.select(None);
                self.choices.panel.close_why();
                effects = self.show_sheet(None).effects;
                effects.push(Effect::CloseDropdowns);
                effects.extend(self.handle_address(AddressMsg::Open(address)).effects);
            }
            StoryMessage::Play(panels) => {
                frame.has_answered = false;
                effects = self.play_story_step(panels);
            }
            StoryMessage::Skip => {
                if let Some(play) = &mut frame.play {
                    play.skip_to_end();
                    self.runs.current.pause_script_before(None);
                }
                self.runs.pace.hurry();
            }
            StoryMessage::Live { touched } => {
                frame.is_live = true;
                effects.push(Effect::Send(Msg::Guide(GuideMsg::Start)));
                let click = |name| Effect::SendNextTurn(ScreenMsg::EarlyClick(name).into());
                effects.extend(touched.into_iter().map(click));
            }
        }
        Update { redraw: true, effects }
    }

    /// The message to post to the story page now, if any: that a phase has begun, that the page's
    /// last request is drawn, or that the narration has changed.
    pub fn message_for_story(&mut self) -> Option<AppMessage> {
        let frame = self.choices.screen.story_frame.as_mut()?;
        if let Some(progress) = frame.unsent_progress.take() {
            return Some(progress);
        }

        let frame = self.choices.screen.story_frame.as_ref()?;
        let is_drawn = frame.size.is_some() && !self.wants_frames();
        let shows_step = self.shown.focus().step.is_some();
        let frame = self.choices.screen.story_frame.as_mut()?;
        if !frame.has_answered && is_drawn {
            frame.has_answered = true;
            return Some(AppMessage::Ready);
        }

        // The story page shows the step's own text. No narration replaces it until the reader has
        // acted and so has left the step.
        let keeps_step_text = shows_step && frame.last_narration.is_none();
        if !frame.is_live || keeps_step_text {
            return None;
        }
        let narration = Some(AppMessage::Narration {
            headline: self.shown.narration().headline.clone(),
            sentence: self.shown.narration().sentence.replace('`', ""),
        });
        if narration == frame.last_narration {
            return None;
        }
        frame.last_narration.clone_from(&narration);
        narration
    }
}
