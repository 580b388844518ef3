//! Opens data in old formats: those of commit 55eb78a, and releases that used to be simulated as
//! others. Nothing writes these formats.
//!
//! Each converter produces text, so the current parser does all validation: `packed_link` and
//! `storage` produce run files of that commit, and `file` updates the keywords of such a file.
//! Start reading at `parse_with_migration`. The tables in these modules describe data that users
//! still hold, and must never change.

mod file;
mod behaviors;
mod packed_link;
mod phrases;
mod releases;
mod storage;

use commands::ParseError;
use sim::Release;
use text::{Lang, text};

use crate::bilingual::Text;
use crate::file_error::FileError;
pub(crate) use packed_link::decode_packed_link;
pub use releases::with_former_releases;
pub use storage::convert_to_journal;

/// The release that is no longer simulated, and its replacement.
const RETIRED_RELEASE: (&str, Release) = ("4.0.16", Release::V5_0_0Rc);

/// The replacement for a release that is no longer simulated, with the notice to show.
pub(crate) fn retired_release(name: &str) -> Option<(Release, Text)> {
    let (given, release) = RETIRED_RELEASE;
    if name.strip_prefix('v').unwrap_or(name) != given {
        return None;
    }
    let notice = |lang: Lang| text!(lang, "migration-release", given, known = release.name());
    Some((release, Text::from_fn(notice)))
}

/// Parses the file `name` with `parse`. If that fails, tries again after converting the text from
/// the old format. Also returns the notices to show, which are empty without a conversion.
pub(crate) fn parse_with_migration<T>(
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
    // If there is nothing to convert, the first error stands.
    let (updated, notices) = file::convert_to_current_format(text).ok_or(error)?;
    Ok((parse(&updated)?, notices))
}

/// The first line of a run file for a library scenario. The old formats had no revisions, so they
/// always mean the first.
fn library_scenario_line(id: &str) -> String {
    format!("scenario {id} revision 1\n")
}

/// The letter of a cluster in a run file.
fn cluster_letter(index: usize) -> Option<char> {
    "abcd".chars().nth(index)
}
