//! What a run looks like, as plain data and in words: the page and the command line draw from
//! here. It knows the cluster and no browser; it changes nothing.
//!
//! [`Projector`] turns a cluster into a [`ClusterView`], part by part shared with the one before.
//! [`Timeline`] keeps those views. Everything that is said on the screen, in English and 简体中文,
//! comes from the crate `text`; the log and the answers of the real
//! tools are in the tools' own format, from [`tool_output`].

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
