//! Errors in opening or creating a link, with messages in both languages.

use std::fmt;

use text::text;

use super::{MAX_LINK_CHARS, MAX_LINK_TEXT_BYTES};
use crate::bilingual::Text;
use crate::file_error::FileError;
use commands::words::is_invisible;

/// Why a link cannot be opened or made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The text does not begin with a link's version prefix.
    NotALink,
    /// The link has a newer version than this program knows.
    Newer(u64),
    /// The link holds a course, but a run was expected.
    Course,
    /// The link, or its decompressed text, exceeds the size limit.
    TooLong,
    /// The run does not fit into a link that could be opened.
    TooLargeToShare,
    /// Characters are missing or were changed.
    Damaged,
    /// The decoded text is not a valid run file.
    File(FileError),
}

impl LinkError {
    /// The message for the user. A parse error has the same wording in both languages.
    pub fn text(&self) -> Text {
        let characters = MAX_LINK_CHARS;
        let mib = MAX_LINK_TEXT_BYTES >> 20;
        Text::from_fn(|lang| match self {
            Self::NotALink => lang.text("link-not-a-link").to_owned(),
            Self::Newer(version) => text!(lang, "link-newer", version),
            Self::Course => lang.text("link-course").to_owned(),
            Self::TooLong => text!(lang, "link-too-long", characters, mib),
            Self::TooLargeToShare => text!(lang, "link-too-large-to-share", characters, mib),
            Self::Damaged => lang.text("link-damaged").to_owned(),
            Self::File(error) => error.to_string(),
        })
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().en)
    }
}

impl std::error::Error for LinkError {}

/// How much of an invalid value an error message repeats.
const MAX_QUOTED_CHARS: usize = 60;

/// Puts `text` in backquotes for an error message, shortened and with invisible characters escaped.
pub(super) fn quoted(text: &str) -> String {
    let mut out = String::from("`");
    for c in text.chars().take(MAX_QUOTED_CHARS) {
        if is_invisible(c) {
            out.push_str(&format!("\\u{{{:x}}}", u32::from(c)));
        } else {
            out.push(c);
        }
    }
    if text.chars().nth(MAX_QUOTED_CHARS).is_some() {
        out.push('…');
    }
    out + "`"
}
