//! Training with scenarios: the course, drills, a student's progress, the answers of a class, and
//! lessons made from a run. From the bottom up:
//!
//! 1. A [`Lesson`] is a scenario file with an exercise, which [`scenario::Run::attempt`] judges.
//!    `verdict` says why an attempt fails, and [`check_lesson`] checks that a lesson works.
//! 2. [`author`] makes a story or a lesson from a run, and [`drill`] hides a fault for the student
//!    to find.
//! 3. [`files`] has what people hand each other: a [`Course`], [`Progress`], and answers.
//! 4. [`class`] grades those answers, and a [`Score`] says whether a student passes the course.
//!
//! Start reading at [`Lesson`].

pub mod author;
mod card;
mod check;
pub mod class;
pub mod drill;
pub mod files;
pub mod hidden;
mod lesson;
mod named_stores;
mod next_deal;
mod outline;
mod replay;
mod score;
mod verdict;

pub use card::{CardCommand, CommandCard};
pub use check::{LessonFlaw, check_lesson, ensure_goals, has_goal};
pub use drill::{Debrief, Drill, RepairScore};
pub use files::course::{Course, Handout};
pub use files::file_kind::{ALL_RUNS_HEADER, FileKind, open_link_or_explain};
pub use files::line_ends::with_line_feeds;
pub use files::progress::{LessonProgress, Progress, ProgressStatus};
pub use lesson::{
    Lesson, answer_file, answer_link, is_drill, stable_hash, student_key, variant_for_name,
};
pub use next_deal::NextDeal;
pub use outline::{CoursePart, OutlineEntry, built_in_parts};
pub use replay::{ANSWER_BUDGET, settled_run};
pub use scenario::HandIn;
pub use score::{CourseResult, DEFAULT_PASS_MARK, Score, ScoredExercise};
pub use verdict::{diagnosis_failure, failure_reason, repair_failure, repair_warning};
