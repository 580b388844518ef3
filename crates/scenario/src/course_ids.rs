//! The IDs of the library's lessons and drills, which `build.rs` takes from their files' names.

/// The IDs of the lessons, sorted.
pub const LESSONS: &[&str] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The IDs of the kinds of drill, sorted.
pub const DRILLS: &[&str] = include!(concat!(env!("OUT_DIR"), "/drills.rs"));
