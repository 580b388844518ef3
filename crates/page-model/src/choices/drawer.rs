//! The drawer below the picture, which holds wide output: the console, the log or the monitoring.
//! It is folded to the console's prompt until it is used.

use super::screen::LayoutMode;
use super::state::State;

/// The ID of the drawer's element.
pub const DRAWER_ID: &str = "drawer";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrawerTab {
    Console,
    Log,
    Monitoring,
}

impl DrawerTab {
    /// The word for the tab in a link.
    pub(crate) fn name(self) -> &'static str {
        match self {
            DrawerTab::Console => "console",
            DrawerTab::Log => "log",
            DrawerTab::Monitoring => "monitoring",
        }
    }

    pub(crate) fn from_name(name: &str) -> Option<DrawerTab> {
        let tabs = [DrawerTab::Console, DrawerTab::Log, DrawerTab::Monitoring];
        tabs.into_iter().find(|tab| tab.name() == name)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrawerMsg {
    Open(DrawerTab),
    Fold,
    ToggleSize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Drawer {
    /// `None` while the drawer is folded.
    pub tab: Option<DrawerTab>,
    /// Whether the drawer takes the picture's place. In a drill, the console takes that of the log
    /// and the monitoring.
    pub is_large: bool,
}

impl State<'_> {
    pub fn has_drawer(self) -> bool {
        self.choices.mode == LayoutMode::Lab || self.activity().is_course()
    }

    /// Whether the log is on the screen. Without a picture, it always is.
    pub(crate) fn shows_log(self) -> bool {
        let is_in_drawer = self.has_drawer() && self.choices.drawer.tab == Some(DrawerTab::Log);
        is_in_drawer || self.activity().hides_cluster()
    }
}
