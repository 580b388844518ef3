//! Draws the stores' cards, with their address caches and notes.

pub(super) mod cache_labels;
pub(super) mod caches;
pub(super) mod stopped_notes;
pub(super) mod store_labels;
pub(super) mod stores;
