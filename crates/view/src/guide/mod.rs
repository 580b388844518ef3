//! What leads a newcomer through a live cluster: a verdict, a narrator, and what to do next. All of
//! it is derived from the cluster's state and events, so it holds after any order of actions.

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
