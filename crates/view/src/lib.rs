//! Presents a simulated cluster as plain data and text, for both the page and the command line.
//! The crate only reads the cluster, and does not depend on a browser.
//!
//! [`Projector`] turns a cluster into a [`ClusterView`], which shares its unchanged parts with the
//! previous view, and [`Timeline`] stores those views. Most other modules derive one part of the
//! screen from a view, so start reading at [`state`]. All texts, in English and 简体中文, come from
//! the crate `text`.

#![allow(clippy::wildcard_enum_match_arm, reason = "presentation picks a few variants of many")]

pub mod export;
pub mod control;
pub mod words;
pub mod state;
pub mod guide;
pub mod inspect;
pub mod monitoring;
pub mod releases;
pub mod scene;
pub mod picture;
pub mod why;

pub use state::cluster_view::ClusterView;
pub use state::entity::EntityRef;
pub use state::project::Projector;
pub use state::timeline::Timeline;
pub use text::Lang;
