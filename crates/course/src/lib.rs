//! Training with scenarios: the course, drills, a student's progress, the answers of a class, and
//! lessons made from a run.
//!
//! A [`Lesson`] or [`Drill`] is a scenario file with an exercise, and [`scenario::Run::attempt`]
//! judges it. This crate orders lessons into a [`Course`], chooses each student's variant, records
//! [`Progress`], checks that a lesson works ([`check_lesson`]), and grades the answers that
//! students hand in ([`class`]). Start reading at [`Lesson`].

pub mod author;
mod card;
mod check;
pub mod class;
mod course;
pub mod drill;
mod file_kind;
pub mod hidden;
mod lesson;
mod line_ends;
mod outline;
mod progress;
mod replay;
mod verdict;

pub use card::{CardCommand, CommandCard};
pub use check::{LessonFlaw, check_lesson};
pub use course::{Course, Handout};
pub use drill::{Debrief, Drill, RepairScore};
pub use file_kind::{ALL_RUNS_HEADER, FileKind, open_link_or_explain};
pub use lesson::{Lesson, answer_file, answer_link, stable_hash, student_key, variant_for_name};
pub use line_ends::with_line_feeds;
pub use outline::{CoursePart, OutlineEntry, built_in_parts};
pub use progress::{LessonProgress, Progress, ProgressStatus};
pub use scenario::HandIn;
pub use verdict::{diagnosis_failure, failure_reason, repair_failure, repair_warning};
