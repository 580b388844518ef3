//! Presents a simulated cluster as plain data and text, for both the page and the command line.
//! The crate only reads the cluster, and does not depend on a browser. Each of its modules uses
//! only those before it:
//!
//! 1. [`state`] has a cluster at one moment, as a [`ClusterView`]. Start reading there.
//! 2. [`words`] names states and events, and [`releases`] has the chart of all releases.
//! 3. [`judgement`] decides how healthy the cluster is, what fails, and what can repair it.
//! 4. [`scene`] selects what a picture shows, [`sequence`] folds a Region's messages into rows,
//!    and [`picture`] lays both out.
//! 5. [`why`] traces an event back to its cause.
//! 6. [`guide`] offers the quick actions of free play, and [`control`] the full menus.
//! 7. [`narrator`] tells what has happened since the user's last action.
//! 8. [`inspect`], [`monitoring`] and [`export`] have the inspectors, the charts and the files.
//!
//! All texts, in English and 简体中文, come from the crate `text`.

#![allow(clippy::wildcard_enum_match_arm, reason = "presentation picks a few variants of many")]

pub mod state;
pub mod words;
pub mod releases;
pub mod judgement;
pub mod scene;
pub mod sequence;
pub mod picture;
pub mod why;
pub mod guide;
pub mod control;
pub mod narrator;
pub mod inspect;
pub mod monitoring;
pub mod export;

pub use state::cluster_view::ClusterView;
pub use state::entity::EntityRef;
pub use state::project::Projector;
pub use state::timeline::Timeline;
pub use text::Lang;
