//! Decides whether a command may replace an existing file. A command replaces only its own kind of
//! output. If that was edited, or is an answer to an exercise, the command also needs `--force`.

use std::fs;
use std::path::Path;

use anyhow::{Result, bail};

use crate::{output, terminal};

/// No output of RegionScope is larger, so a larger file is not read.
pub(crate) const MAX_OUTPUT_BYTES: u64 = 64 << 20;

/// The origin of an existing file, as far as its content shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileOrigin {
    /// The command's own output, with no sign of a change.
    Own,
    /// The command's kind of output, without a checksum that matches.
    Edited,
    /// A student's answer to an exercise.
    Answer,
    /// Any other file. It is never replaced.
    Foreign,
}

/// Tells a file's origin from its content.
pub(crate) type Recognizer = fn(&[u8]) -> FileOrigin;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum WriteOutcome {
    Created,
    Replaced,
}

/// The origin of the regular file at `path`; `None` if there is none.
pub(crate) fn origin(path: &Path, recognize: Recognizer) -> Option<FileOrigin> {
    let metadata = fs::metadata(path).ok().filter(fs::Metadata::is_file)?;
    if metadata.len() > MAX_OUTPUT_BYTES {
        return Some(FileOrigin::Foreign);
    }
    let Ok(content) = fs::read(path) else { return Some(FileOrigin::Foreign) };
    let origin = recognize(&content);
    if origin != FileOrigin::Own
        && let Some(restored) = restore_line_feeds(&content)
    {
        return Some(recognize(&restored));
    }
    Some(origin)
}

/// Converts CRLF back to LF, so that Git's `core.autocrlf` does not count as an edit. `None` if the
/// content has no CRLF, or is not text.
pub(crate) fn restore_line_feeds(content: &[u8]) -> Option<Vec<u8>> {
    let text = str::from_utf8(content).ok()?;
    text.contains("\r\n").then(|| text.replace("\r\n", "\n").into_bytes())
}

/// Says what writing to `path` would do. Fails if the [`FileOrigin`] of a file there forbids it.
pub(crate) fn check(path: &Path, recognize: Recognizer, force: bool) -> Result<WriteOutcome> {
    let name = path.display();
    let refusal = match origin(path, recognize) {
        None => return Ok(WriteOutcome::Created),
        Some(FileOrigin::Foreign) => bail!(
            "cannot write {name}: it already exists, and is not a file that this command replaces. \
             Move it away, or choose another name"
        ),
        Some(FileOrigin::Edited) if !force => {
            "was edited, or has no checksum that would show whether it was"
        }
        Some(FileOrigin::Answer) if !force => "is a student's answer",
        Some(FileOrigin::Own | FileOrigin::Edited | FileOrigin::Answer) => {
            return Ok(WriteOutcome::Replaced);
        }
    };
    bail!(
        "cannot write {name}: it already exists, and {refusal}. Choose another name, or add \
         --force to replace it"
    )
}

/// Writes `content` to `path`, unless [`check`] forbids it.
pub(crate) fn write(
    path: &Path,
    content: &[u8],
    recognize: Recognizer,
    force: bool,
) -> Result<WriteOutcome> {
    let written = check(path, recognize, force)?;
    match written {
        // This fails if anything exists at the path by now.
        WriteOutcome::Created => output::create(path, |file| file.write_all(content))?,
        WriteOutcome::Replaced => output::replace(path, |file| file.write_all(content))?,
    }
    Ok(written)
}

/// Like [`write()`], and says on standard error if a file was replaced.
pub(crate) fn write_with_note(
    path: &Path,
    content: &[u8],
    recognize: Recognizer,
    force: bool,
) -> Result<()> {
    if write(path, content, recognize, force)? == WriteOutcome::Replaced {
        terminal::print_note(&format!("Replaced {}", path.display()));
    }
    Ok(())
}

/// The offset of the last occurrence of `mark` in `content`.
pub(crate) fn find_last(content: &[u8], mark: &str) -> Option<usize> {
    content.windows(mark.len()).rposition(|bytes| bytes == mark.as_bytes())
}
