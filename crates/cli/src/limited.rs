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

/// The next line with its line break, so that a command from a pipe runs before the next arrives.
/// `None` at the end of `input`. Fails at the limit.
///
/// Text in UTF-16 or GBK is read to its end instead. In UTF-16, the byte of a line feed also occurs
/// inside characters, and a single line of GBK can pass for UTF-8.
pub(crate) fn read_next_lines(input: &mut impl BufRead) -> io::Result<Option<String>> {
    let arrived = input.fill_buf()?;
    if arrived.is_empty() {
        return Ok(None);
    }
    // An error without a length is only a character whose rest has not arrived yet.
    if str::from_utf8(arrived).is_err_and(|error| error.error_len().is_some()) {
        return decode(&read(input)?).map(Some);
    }

    let mut line = Vec::new();
    input.take(MAX_READ_BYTES).read_until(b'\n', &mut line)?;
    check_length(line.len(), "a line")?;
    decode(&line).map(Some)
}

/// Decodes UTF-8, UTF-16 or GBK.
pub(crate) fn decode(bytes: &[u8]) -> io::Result<String> {
    let advice = "the encoding is unknown, or changes in the middle; save the text as UTF-8";
    cluster_files::decode(bytes).ok_or_else(|| io::Error::other(advice))
}

fn check_length(length: usize, subject: &str) -> io::Result<()> {
    if length <= MAX_TEXT_BYTES + BOM_BYTES {
        return Ok(());
    }
    Err(io::Error::other(format!("{subject} is larger than {} MiB", MAX_TEXT_BYTES >> 20)))
}
