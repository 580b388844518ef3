//! What leads a newcomer through a live cluster: a verdict, a sentence, and what to do next. All of
//! it is derived from the cluster's state and events, so it holds after any order of actions.

mod allowed;
mod awaited;
mod bar;
mod choice;
mod fitting;
mod headline;
mod sentence;
mod suggestion;
mod verdict;
mod write;

pub use allowed::{Allowed, Kind};
pub use awaited::{Awaited, Highlight};
pub use bar::{Bar, Button};
pub use choice::{Choice, continues, stores_name, switch, written_region};
pub use fitting::{fitting, fitting_group};
pub use headline::{Judged, action_label, headline};
pub use sentence::Sentence;
pub use suggestion::Suggestion;
pub use verdict::{Health, Verdict, health_text};
pub use write::Write;
