//! Draws the stores' cards, with their address caches and notes.

pub(super) mod caches;
pub(super) mod stopped_notes;
pub(super) mod stores;
