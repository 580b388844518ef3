//! Why a scenario file or a run file is rejected, in any format.

use std::fmt;

use commands::ParseError;

/// The maximum file size, which is enough for about twenty thousand Regions.
pub const MAX_FILE_BYTES: usize = 8 << 20;

/// A parse error, with the name of the scenario file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileError {
    pub file: String,
    pub error: ParseError,
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ParseError { line, column, problem } = &self.error;
        write!(f, "{}:{line}:{column}: {problem}", self.file)
    }
}

impl std::error::Error for FileError {}
