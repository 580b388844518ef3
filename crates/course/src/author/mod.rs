//! The story that an author edits. A [`StoryDraft`] is the text of a scenario file, divided into
//! sections, and the editor's form reads and replaces single lines of it. So the form and the text
//! cannot disagree, and what the form has no field for, such as the cluster, stays as it is. A
//! lesson is a story with a task.
//!
//! Start at `draft`. `from_run` makes a draft of a run. `step`, `task`, `closing`, `prose` and `id`
//! edit its parts, `translation` tracks outdated translations, and `note_fix` drops what an edit
//! has outdated. `renumber` makes its store IDs vary between students, and `stored` saves what the
//! text does not say.

mod closing;
mod cluster_name;
mod draft;
mod from_run;
mod goals;
mod id;
mod look;
mod note_fix;
mod old_form;
mod outcome;
mod prose;
mod renumber;
mod section;
mod step;
mod stored;
mod task;
mod translation;

pub use closing::{ClosingKind, ClosingSection};
pub use draft::{DraftField, MAX_FORM_STEPS, SectionId, StoryDraft};
pub use goals::OfferedGoals;
pub use id::MAX_ID_CHARS;
pub use look::{look_for_scene, stores_to_highlight};
pub use note_fix::NoteFix;
pub use old_form::lesson_from_old_form;
pub use outcome::describe_outcome;
pub use prose::{OtherText, ProseId, ProseName};
pub use step::{DraftStep, StepResult};
