//! The HTML that the static pages and the live page share: the drawing of a scene, and the
//! header, layout and controls around it.
//!
//! Start at `story.rs`. [`Story::from_scenario`] plays a scenario and records a [`PlayedStep`] (the
//! state of the clusters, with its texts) after each step. `step_view.rs` renders that as HTML,
//! `slides.rs` as a slide, and both use `drawing` to turn its scene into shapes and SVG.
//! `procedure` has the commands, waits and answers of a step, and `phases` the lines that say what
//! is running while it plays. `dial` draws the story at other values of its dial.

#![allow(clippy::wildcard_enum_match_arm, reason = "presentation picks a few variants of many")]

pub mod action_bar;
pub mod dial;
pub mod drawing;
mod earlier_step;
mod frame_heights;
pub mod header;
mod issue;
mod large_values;
pub mod step_play;
pub mod step_view;
pub mod phases;
pub mod procedure;
mod render;
pub mod screen;
pub mod slides;
pub mod small_scene;
pub mod stage_list;
pub mod staging;
pub mod story;
pub mod release_chart;
pub mod terms;

pub use drawing::spoken_value;
pub use frame_heights::FrameHeights;
pub use issue::{issue_label, issue_link};
pub use large_values::{grade_name, large_values, tab_value};
pub use render::render;
pub use staging::{release_label, release_label_in};
pub use story::{PlayedStep, ReleasePanel, Story, StoryTask, TriedCure};
