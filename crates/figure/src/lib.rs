//! The HTML that the static pages and the live page share: the picture of a cluster, its verdict,
//! and the parts around them.
//!
//! [`Story::tell`] plays a scenario and keeps a [`Moment`] after each step, which [`moment`] draws.

pub mod action_bar;
pub mod drawing;
mod goals;
pub mod header;
pub mod moment;
mod render;
pub mod screen;
pub mod story;
pub mod terms;
pub mod verdict;

pub use moment::release;
pub use render::render;
pub use story::{Cure, Half, Moment, Story, Task};
