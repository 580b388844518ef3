//! The figure that tells an incident: one picture of tables and stores, one sentence about it, step
//! by step.
//!
//! [`Story::tell`] plays a scenario in both of its releases and keeps what there is to see after
//! each step. [`moment`](figure::moment) draws one such [`Moment`], [`marks`] explains its marks.

pub mod figure;
mod goals;
pub mod marks;
pub mod picture;
mod render;
pub mod story;
pub mod terms;

pub use render::render;
pub use story::{Cure, Half, Moment, Story, Task};
