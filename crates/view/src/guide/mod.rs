//! Guides a newcomer through free play, where the user acts on a live cluster without a script.
//!
//! The [`ActionBar`] and the menus offer [`QuickAction`]s, each of which takes one click, and
//! [`Suggestion`] picks the one to try next. [`Awaited`] and [`Highlight`] tell the page when to
//! let time run and when to pause. All are derived from the cluster's state and events, so they
//! hold after any order of actions. An [`Advisor`] tries repairs in a copy of the cluster.
//! Start reading at `quick_action.rs`.

mod advice;
mod allowed;
mod awaited;
mod bar;
mod click_target;
mod groups;
mod lose_for_good;
mod quick_action;
mod cures;
mod context_menu;
mod experiment;
mod suggestion;
mod trial;

pub use advice::{CommandListing, Remedy, TrialResult};
pub use allowed::{ActionKind, AllowedActions};
pub use awaited::{Awaited, Highlight};
pub use bar::{ActionBar, BarButton};
pub use click_target::click_target_for;
pub use context_menu::{range_actions, store_group_actions, top_actions};
pub use cures::CureCache;
pub use experiment::{Experiment, ExperimentKind, layer_for_experiment};
pub use quick_action::{
    QuickAction, continues_action, restore_links, toggle_stores, written_region,
};
pub use suggestion::Suggestion;
pub use trial::{Advice, Advisor, add_advice};
