//! What is known of the library's stories without playing them, from tables beside this crate's
//! `Cargo.toml`: their [`sides`] in every release, their [`dial_marks`], and the [`evidence`] from
//! real programs.

pub mod dial_marks;
pub mod evidence;
pub mod sides;
