//! The text of a file that the user has chosen, or why it has none.

use scenario::{MAX_FILE_BYTES, Text};
use text::text;

/// The largest file that is read, in bytes. A download of all runs can exceed the limit for one.
pub const MAX_READ_BYTES: usize = 4 * MAX_FILE_BYTES;

pub type FileText = Result<String, FileReadError>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileReadError {
    TooLarge,
    /// The browser could not read it, as after it was moved.
    NotRead,
    UnknownEncoding,
}

impl From<FileReadError> for Text {
    fn from(problem: FileReadError) -> Text {
        Text::from_fn(|lang| match problem {
            FileReadError::TooLarge => text!(lang, "file-too-large", limit = MAX_READ_BYTES >> 20),
            FileReadError::NotRead => text!(lang, "file-not-read"),
            FileReadError::UnknownEncoding => text!(lang, "file-unknown-encoding"),
        })
    }
}
