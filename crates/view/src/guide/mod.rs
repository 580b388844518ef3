//! Guides a newcomer through free play, where the user acts on a live cluster without a script.
//!
//! [`Verdict`] judges the cluster's health, and [`Narration`] puts it into words. The action bar
//! and the menus offer quick actions, each of which takes one click, and [`Suggestion`] picks the
//! one to try next. [`Awaited`] and [`Highlight`] tell the page when to let time run and when to
//! pause. All are derived from the cluster's state and events, so they hold after any order of
//! actions. Start reading at `verdict.rs`.

mod allowed;
mod awaited;
mod bar;
mod choice;
mod cures;
mod fitting;
mod label;
mod narrator;
mod sentence;
mod suggestion;
mod verdict;
mod write;

pub use allowed::{Allowed, Kind};
pub use awaited::{Awaited, Highlight};
pub use bar::{Bar, Button};
pub use choice::{Choice, continues, restore_links, stores_name, switch, written_region};
pub use cures::Cures;
pub use fitting::{fitting, fitting_group};
pub use label::action_label;
pub use narrator::{Action, Narrated, Narration};
pub use sentence::Sentence;
pub use suggestion::Suggestion;
pub use verdict::{Health, Verdict, health_text};
pub use write::Write;
