//! Readers for the formats of commit 55eb78a, and for releases that were simulated as others.
//! Nothing writes these formats.
//!
//! Each reader converts text to text, so the current parser does all validation: `packed_link` and
//! `storage` produce run files of that commit, and `file` updates the words of such a file. The
//! tables in these modules describe data that users hold, and must never change.

mod file;
mod knobs;
mod packed_link;
mod phrases;
mod releases;
mod storage;

use commands::ParseError;
use sim::Release;
use text::{Lang, text};

use crate::file::{FileError, Text};
pub(crate) use packed_link::unpack;
pub use releases::with_former_releases;
pub use storage::journal;

/// The release that is no longer simulated, and its replacement.
const RETIRED_RELEASE: (&str, Release) = ("4.0.16", Release::V5_0_0Rc);

/// The replacement for a release that is no longer simulated, with the notice to show.
pub(crate) fn retired_release(name: &str) -> Option<(Release, Text)> {
    let (given, release) = RETIRED_RELEASE;
    let notice = |lang: Lang| text!(lang, "migration-release", given, known = release.name());
    (name.strip_prefix('v').unwrap_or(name) == given).then(|| (release, Text::of(notice)))
}

/// Parses a file as it is and, if that fails, in updated words. Also returns the notices to show.
pub(crate) fn read<T>(
    name: &str,
    text: &str,
    parse: impl Fn(&str) -> Result<T, ParseError>,
) -> Result<(T, Vec<Text>), FileError> {
    let parse =
        |text: &str| parse(text).map_err(|error| FileError { file: name.to_owned(), error });
    let error = match parse(text) {
        Ok(parsed) => return Ok((parsed, Vec::new())),
        Err(error) => error,
    };
    let (updated, notices) = file::update(text).ok_or(error)?;
    Ok((parse(&updated)?, notices))
}

/// The head of a run file for a library scenario, which that commit named by its ID alone.
fn library_scenario(id: &str) -> String {
    format!("scenario {id} revision 1\n")
}

/// The letter of a cluster in a run file.
fn cluster_letter(index: usize) -> Option<char> {
    "abcd".chars().nth(index)
}
