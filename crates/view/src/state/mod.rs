//! What a cluster looks like at one moment, and the record of those moments.

#![warn(clippy::wildcard_enum_match_arm, reason = "goals are checked against this state")]

pub mod affected;
pub mod branches;
pub mod cluster_view;
pub mod entity;
pub mod findings;
pub mod requests;
pub mod project;
pub mod replicas;
pub mod timeline;
pub mod marks;
pub mod links;
