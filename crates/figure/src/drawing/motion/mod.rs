//! Draws the things that move: messages in flight, and the change from one drawing to the next.

pub(super) mod clear_path;
pub(super) mod messages;
pub(super) mod movement;
