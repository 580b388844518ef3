//! Reads input up to a limit, so that a huge or endless one is refused before it fills the memory.

use std::io::{self, BufRead, Read};

use scenario::MAX_FILE_BYTES;

/// The limit for a text. It is twice that of a scenario, because the text may be in UTF-16.
const MAX_TEXT_BYTES: usize = 2 * MAX_FILE_BYTES;

/// The limit, a byte order mark and one more character, which shows that the input is too long.
const MAX_READ_BYTES: u64 = MAX_TEXT_BYTES as u64 + 4;

/// The length of a byte order mark in UTF-16, which does not count towards the limit.
const BOM_BYTES: usize = 2;

/// Reads `input` to its end, or fails at the limit.
pub(crate) fn read(input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    input.take(MAX_READ_BYTES).read_to_end(&mut bytes)?;
    check_length(bytes.len(), "it")?;
    Ok(bytes)
}

/// The next line without its line break; `None` at the end of `input`. Fails at the limit.
pub(crate) fn read_line(input: &mut impl BufRead) -> io::Result<Option<String>> {
    let mut bytes = Vec::new();
    input.take(MAX_READ_BYTES).read_until(b'\n', &mut bytes)?;
    check_length(bytes.len(), "a line")?;
    bytes.as_slice().lines().next().transpose()
}

fn check_length(length: usize, subject: &str) -> io::Result<()> {
    if length <= MAX_TEXT_BYTES + BOM_BYTES {
        return Ok(());
    }
    Err(io::Error::other(format!("{subject} is larger than {} MiB", MAX_TEXT_BYTES >> 20)))
}
