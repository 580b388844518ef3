//! The text of a file that the user has chosen, or why it has none.

use scenario::{MAX_FILE_BYTES, Text};
use text::text;

/// The largest file that is read, in bytes. A download of all runs can exceed the limit for one.
pub(crate) const LARGEST_FILE: usize = 4 * MAX_FILE_BYTES;

pub(crate) type FileText = Result<String, FileProblem>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileProblem {
    TooLarge,
    /// The browser could not read it, as after it was moved.
    NotRead,
    UnknownEncoding,
}

impl From<FileProblem> for Text {
    fn from(problem: FileProblem) -> Text {
        Text::of(|lang| match problem {
            FileProblem::TooLarge => text!(lang, "file-too-large", limit = LARGEST_FILE >> 20),
            FileProblem::NotRead => text!(lang, "file-not-read"),
            FileProblem::UnknownEncoding => text!(lang, "file-unknown-encoding"),
        })
    }
}
