//! Reads the output of `tiup cluster display`.

pub(super) mod display;
pub(super) mod tiup;
