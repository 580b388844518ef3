//! Decides whether a command may replace an existing file. A command replaces only its own kind of
//! output. If that was edited or is a learner's answer, the command also needs `--force`.

use std::fs;
use std::path::Path;

use anyhow::{Result, bail};

use crate::{output, terminal};

/// No output of RegionScope is larger, so a larger file is not read.
pub(crate) const MAX_OUTPUT_BYTES: u64 = 64 << 20;

/// The origin of an existing file, as far as its content shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// The command's own output, with no sign of a change.
    Own,
    /// The command's kind of output, changed since.
    Edited,
    /// A learner's answer to an exercise.
    Answer,
    /// Any other file. It is never replaced.
    Foreign,
}

/// Tells a file's origin from its content.
pub(crate) type Recognizer = fn(&[u8]) -> Origin;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Written {
    Created,
    Replaced,
}

/// The origin of the regular file at `path`; `None` if there is none.
pub(crate) fn origin(path: &Path, recognize: Recognizer) -> Option<Origin> {
    let metadata = fs::metadata(path).ok().filter(fs::Metadata::is_file)?;
    if metadata.len() > MAX_OUTPUT_BYTES {
        return Some(Origin::Foreign);
    }
    Some(fs::read(path).map_or(Origin::Foreign, |content| recognize(&content)))
}

/// Writes `content` to `path`. Fails if the [`Origin`] of a file there forbids replacing it.
pub(crate) fn write(
    path: &Path,
    content: &[u8],
    recognize: Recognizer,
    force: bool,
) -> Result<Written> {
    let refusal = match origin(path, recognize) {
        None | Some(Origin::Foreign) => {
            // This fails if anything exists at the path.
            output::create(path, |file| file.write_all(content))?;
            return Ok(Written::Created);
        }
        Some(Origin::Edited) if !force => "was edited since RegionScope wrote it",
        Some(Origin::Answer) if !force => "is a learner's answer",
        Some(Origin::Own | Origin::Edited | Origin::Answer) => {
            output::replace(path, |file| file.write_all(content))?;
            return Ok(Written::Replaced);
        }
    };
    bail!(
        "cannot write {}: it already exists, and {refusal}. Choose another name, or add --force to \
         replace it",
        path.display()
    )
}

/// Like [`write()`], and says on standard error if a file was replaced.
pub(crate) fn write_with_note(
    path: &Path,
    content: &[u8],
    recognize: Recognizer,
    force: bool,
) -> Result<()> {
    if write(path, content, recognize, force)? == Written::Replaced {
        terminal::print_note(&format!("Replaced {}", path.display()));
    }
    Ok(())
}

/// The offset of the last occurrence of `mark` in `content`.
pub(crate) fn find_last(content: &[u8], mark: &str) -> Option<usize> {
    content.windows(mark.len()).rposition(|bytes| bytes == mark.as_bytes())
}
