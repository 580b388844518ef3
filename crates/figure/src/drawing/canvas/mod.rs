//! The tools with which every part is drawn: the pen, the shapes that it makes, and their output as
//! SVG.

pub(super) mod curve;
pub(super) mod item;
pub(super) mod pen;
pub(super) mod svg;
