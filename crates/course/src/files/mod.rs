//! The files and links that trainers and students hand each other: a [`Course`](crate::Course), a
//! student's [`Progress`](crate::Progress), and an answer, which is a [`Submission`]. Start at
//! [`FileKind`](crate::FileKind), which tells them apart.

mod address;
mod chat;
pub(crate) mod course;
pub(crate) mod file_kind;
pub(crate) mod line_ends;
pub mod platform_record;
pub(crate) mod progress;
pub(crate) mod submission;

pub use chat::{find_links_in_file, find_submissions};
pub use submission::Submission;
