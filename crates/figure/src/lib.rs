//! The HTML and SVG that the static pages and the live page share. The crate has three folders,
//! each of which uses only those before it:
//!
//! 1. [`drawing`] turns a picture into shapes and SVG.
//! 2. [`page_parts`] has the header, the layout and the controls around a drawing.
//! 3. [`story`] plays a scenario, and renders its steps as HTML and as slides.

#![allow(clippy::wildcard_enum_match_arm, reason = "presentation picks a few variants of many")]

pub mod drawing;
pub mod page_parts;
pub mod story;

pub use drawing::spoken_value;
pub use page_parts::graded_value::{grade_name, tab_value};
pub use page_parts::issue::{issue_label, issue_link};
pub use page_parts::render::render;
pub use story::fix_picture::FixPicture;
pub use story::frame_heights::FrameHeights;
pub use story::large_values::large_values;
pub use story::staging::{release_label, release_label_in};
pub use story::{PlayedStep, ReleasePanel, Story, StoryTask, TriedCure};
