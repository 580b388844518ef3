//! The static site: its pages, and the files that they load.

pub mod outline;
mod packed_lab;
mod pages;
mod plan_page;
mod questions;
mod story_page;

pub use pages::{rendered, single_file, write, write_stories};
