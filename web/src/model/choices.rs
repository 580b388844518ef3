//! The visitor's choices.

pub(crate) mod action;
pub(crate) mod activity;
pub(crate) mod build_forms;
pub(crate) mod classroom;
pub(crate) mod console;
pub(crate) mod difference_search;
pub(crate) mod drawer;
pub(crate) mod exercise;
pub(crate) mod file;
pub(crate) mod filter;
pub(crate) mod menu;
pub(crate) mod overlays;
pub(crate) mod palette;
pub(crate) mod palette_match;
pub(crate) mod panel;
pub(crate) mod release_comparison;
pub(crate) mod screen;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod sheet;
pub(crate) mod story_frame;
pub(crate) mod tour;
pub(crate) mod viewing;
