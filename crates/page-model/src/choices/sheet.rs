//! The *sheets*: modal panels that lie over the page, one at a time.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SheetKind {
    /// The list of keyboard shortcuts.
    Shortcuts,
    /// The branches, bookmarks and saved runs.
    History,
}
