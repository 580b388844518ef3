//! The parts of the screen that follow from the runs and the choices.

pub(crate) mod focus;
pub(crate) mod guide;
pub(crate) mod narration;
pub(crate) mod panel;
pub(crate) mod picture;
pub(crate) mod side_texts;
pub(crate) mod why;
