//! The *sheets*: modal panels that lie over the page, one at a time.

use crate::model::{Effect, Model, Update};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SheetKind {
    /// The list of keyboard shortcuts.
    Shortcuts,
    /// The branches, bookmarks and saved runs.
    History,
    /// The forms that change the cluster.
    Build,
}

impl Model {
    /// Opens a sheet in place of the open one. `None` closes it.
    pub(crate) fn show_sheet(&mut self, sheet: Option<SheetKind>) -> Update {
        if self.sheet == sheet {
            return Update::nothing();
        }
        let effects = if sheet.is_none() { vec![Effect::CloseSheet] } else { Vec::new() };
        self.sheet = sheet;
        if sheet == Some(SheetKind::Build) {
            self.reset_forms();
        }
        Update { redraw: true, effects }
    }
}
