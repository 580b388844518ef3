//! Reads text without knowing any command: words, flags, a shell's quoting, JSON and YAML.
//!
//! Start at [`words::Words`], the cursor that the parsers take. Each word keeps its position, so
//! that an [`error::ParseError`] can point at it.

pub(crate) mod error;
pub(crate) mod flags;
pub(crate) mod json;
pub(crate) mod shell;
pub(crate) mod suggest;
pub mod words;
pub(crate) mod yaml;
