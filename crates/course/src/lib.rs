//! Training with scenarios: the course, drills, a learner's progress, the answers of a class, and
//! lessons made from a run.
//!
//! A [`Lesson`] or [`Drill`] is a scenario file with an exercise, and [`scenario::Run::attempt`]
//! judges it. This crate orders lessons into a [`Course`], chooses each learner's variant, records
//! [`Progress`], checks that a lesson works ([`check_lesson`]), and grades the answers that
//! learners hand in ([`class`]). Start reading at [`Lesson`].

pub mod author;
mod card;
mod check;
pub mod class;
mod course;
pub mod drill;
mod lesson;
mod outline;
mod progress;
mod replay;
mod verdict;

pub use card::Card;
pub use check::{Flaw, check};
pub use course::{Course, Handout};
pub use drill::{Debrief, Drill, Score};
pub use lesson::{Lesson, answer_file, answer_link, digest, learner_key, variant_of};
pub use outline::{Entry, Part, parts};
pub use progress::{LessonProgress, Progress, Status};
pub use scenario::HandIn;
pub use verdict::{flaw_of_cause, flaw_of_repair, shortcoming, warning};
