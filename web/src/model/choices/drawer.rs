//! The drawer below the picture, which holds wide output: the console, the log or the monitoring.
//! It is folded to the console's prompt until it is used.

use super::screen::LayoutMode;
use crate::model::{Effect, Model, Update};

/// The ID of the drawer's element.
pub(crate) const DRAWER_ID: &str = "drawer";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DrawerTab {
    Console,
    Log,
    Monitoring,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DrawerMsg {
    Open(DrawerTab),
    Fold,
    ToggleSize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Drawer {
    /// `None` while the drawer is folded.
    pub(crate) tab: Option<DrawerTab>,
    /// Whether the drawer takes the picture's place. In a drill, the console takes that of the log
    /// and the monitoring.
    pub(crate) is_large: bool,
}

impl Model {
    pub(crate) fn handle_drawer(&mut self, msg: DrawerMsg) -> Update {
        let mut update = Update::redraw();
        match msg {
            DrawerMsg::Open(tab) => self.drawer.tab = Some(tab),
            DrawerMsg::ToggleSize => self.drawer.is_large = !self.drawer.is_large,
            DrawerMsg::Fold => {
                self.drawer = Drawer::default();
                // The button that had the focus disappears.
                update.effects.push(Effect::Focus(DRAWER_ID.into()));
            }
        }
        update
    }

    pub(crate) fn has_drawer(&self) -> bool {
        self.mode == LayoutMode::Lab || self.activity().is_course()
    }

    /// Opens the drawer for an answer, if the page has a console.
    pub(crate) fn reveal_console(&mut self) {
        if self.has_console() {
            self.drawer.tab = Some(DrawerTab::Console);
        }
    }

    /// Whether the log is on the screen. Without a picture, it always is.
    pub(crate) fn shows_log(&self) -> bool {
        let is_in_drawer = self.has_drawer() && self.drawer.tab == Some(DrawerTab::Log);
        is_in_drawer || self.activity().hides_cluster()
    }
}
