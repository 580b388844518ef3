//! The *sheets*: modal panels that lie over the page, one at a time.

use super::{Effect, Model, Update};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sheet {
    /// The list of keyboard shortcuts.
    Keys,
    /// The branches, bookmarks and saved runs.
    History,
    /// The forms that change the cluster.
    Build,
}

impl Model {
    /// Opens a sheet in place of the open one. `None` closes it.
    pub(crate) fn show_sheet(&mut self, sheet: Option<Sheet>) -> Update {
        if self.sheet == sheet {
            return Update::nothing();
        }
        let effects = if sheet.is_none() { vec![Effect::CloseSheet] } else { Vec::new() };
        self.sheet = sheet;
        if sheet == Some(Sheet::Build) {
            self.begin_forms();
        }
        Update { redraw: true, effects }
    }
}
