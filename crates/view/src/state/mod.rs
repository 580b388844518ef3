//! The state of a simulated cluster as plain data, and the recording of that state over time.
//!
//! Start with [`cluster_view::ClusterView`], which describes one cluster at one moment.
//! [`project::Projector`] builds it from a `Cluster`, and [`timeline::Timeline`] records the views
//! so that the user can go back in time. The other modules define parts of a view, or summarize it.

#![warn(clippy::wildcard_enum_match_arm, reason = "goals are checked against this state")]

pub mod affected;
pub mod blacklists;
pub mod branches;
pub mod cluster_view;
pub mod entity;
pub mod findings;
pub mod write_counts;
pub mod project;
pub mod replicas;
pub mod timeline;
pub mod write_bars;
pub mod flags;
pub mod groups;
pub mod held_ranges;
pub mod links;
pub mod luck;
pub mod missing_record;
mod obstacles;
pub mod participation;
mod service;
