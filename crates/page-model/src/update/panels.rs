//! Handles the side panel, *Why?*, the drawer and the sheets.

use crate::Model;
use crate::choices::drawer::{DRAWER_ID, Drawer, DrawerMsg, DrawerTab};
use crate::choices::panel::{NARRATOR_WHY_ID, PanelTab, SidePanelMsg};
use crate::choices::screen::LayoutMode;
use crate::choices::sheet::SheetKind;
use crate::choices::viewing::WhyTopic;
use crate::messages::{Effect, Update};
use crate::runs::advice::WhyQuestion;

/// The ID of the picture's element.
pub(super) const PICTURE_ID: &str = "worlds";

impl Model {
    /// Handles the side panel's tabs and buttons, and the questions of *Why?*.
    pub(crate) fn handle_side_panel(&mut self, msg: SidePanelMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            SidePanelMsg::Open(tab) => self.choices.panel.choose(PanelTab::Inspector(tab)),
            SidePanelMsg::OpenSteps => self.choices.panel.choose(PanelTab::Steps),
            SidePanelMsg::OpenWhy => {
                self.reveal_why(PICTURE_ID.into());
            }
            SidePanelMsg::ToggleTool(tool) => {
                if !self.choices.panel.open_tools.remove(&tool) {
                    self.choices.panel.open_tools.insert(tool);
                }
            }
            SidePanelMsg::TogglePin => {
                self.choices.panel.pinned = !self.choices.panel.pinned;
                self.choices.panel.pinned_region = if self.choices.panel.pinned {
                    self.shown.focus().inspected.region
                } else {
                    None
                };
            }
            SidePanelMsg::AskWhy(asked, opener) => {
                self.ask_why(asked);
                effects.push(self.reveal_why(opener));
            }
            SidePanelMsg::AskNarrator => {
                self.choices.viewing.why_topic = WhyTopic::Headline;
                effects.push(self.reveal_why(NARRATOR_WHY_ID.into()));
            }
            SidePanelMsg::CloseWhy => effects.extend(self.choices.panel.close_why()),
        }
        Update { redraw: true, effects }
    }

    /// Shows the answer to *Why?*, which is a tab in the lab and a card elsewhere. Returns the
    /// effect that gives it the keyboard's focus.
    fn reveal_why(&mut self, opener: String) -> Effect {
        self.choices.panel.open_why(opener);
        Effect::Focus(
            if self.choices.mode == LayoutMode::Lab { "sheet" } else { "why-close" }.to_owned(),
        )
    }

    /// Opens *Why?* for a question in the picture, to which the keyboard's focus will return.
    pub(crate) fn open_why(&mut self, asked: WhyQuestion) -> Update {
        self.handle_side_panel(SidePanelMsg::AskWhy(asked, PICTURE_ID.into()))
    }

    /// Takes up the question of a *Why?* button, and moves the focus to its subject.
    pub(crate) fn ask_why(&mut self, asked: WhyQuestion) {
        if asked.cluster >= self.runs.frame.clusters.len() {
            return;
        }
        self.choices.viewing.why_topic = WhyTopic::Asked(asked);
        if let Some(subject) = asked.question.subject(self.runs.events_so_far(asked.cluster)) {
            self.bring_into_focus(subject);
        }
    }

    /// Lets the lab's tab explain the headline again. Elsewhere, this closes the card, which takes
    /// room from the picture.
    pub(crate) fn forget_question(&mut self) {
        self.choices.viewing.why_topic = WhyTopic::Headline;
        if self.choices.mode != LayoutMode::Lab {
            self.choices.panel.close_why();
        }
    }

    pub(crate) fn handle_drawer(&mut self, msg: DrawerMsg) -> Update {
        let mut update = Update::redraw();
        match msg {
            DrawerMsg::Open(tab) => self.choices.drawer.tab = Some(tab),
            DrawerMsg::ToggleSize => self.choices.drawer.is_large = !self.choices.drawer.is_large,
            DrawerMsg::Fold => {
                self.choices.drawer = Drawer::default();
                // The button that had the focus disappears.
                update.effects.push(Effect::Focus(DRAWER_ID.into()));
            }
        }
        update
    }

    /// Opens the drawer for an answer, if the page has a console.
    pub(crate) fn reveal_console(&mut self) {
        if self.state().has_console() {
            self.choices.drawer.tab = Some(DrawerTab::Console);
        }
    }

    /// Opens a sheet in place of the open one. `None` closes it.
    pub fn show_sheet(&mut self, sheet: Option<SheetKind>) -> Update {
        if self.choices.sheet == sheet {
            return Update::nothing();
        }
        let effects = if sheet.is_none() { vec![Effect::CloseSheet] } else { Vec::new() };
        self.choices.sheet = sheet;
        Update { redraw: true, effects }
    }
}
