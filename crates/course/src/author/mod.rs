//! The story that an author edits. A [`StoryDraft`] is the text of a scenario file, divided into
//! sections, and the editor's form reads and replaces single lines of it. So the form and the text
//! cannot disagree, and what the form has no field for stays as it is. A lesson is a story with a
//! task.
//!
//! Start at `draft`. `from_run` makes a draft of a run, `step` and `task` edit its parts,
//! `renumber` makes its store IDs vary between students, and `stored` saves what the text does not
//! say.

mod draft;
mod from_run;
mod goals;
mod look;
mod old_form;
mod outcome;
mod renumber;
mod section;
mod step;
mod stored;
mod task;

pub use draft::{DraftField, MAX_FORM_STEPS, StoryDraft};
pub use goals::OfferedGoals;
pub use look::{look_for_scene, stores_to_highlight};
pub use old_form::lesson_from_old_form;
pub use outcome::describe_outcome;
pub use step::{DraftStep, StepResult};
