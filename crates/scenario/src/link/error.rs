//! What is wrong with a link, in both languages. Nothing of such a link is opened.

use std::fmt;

use text::text;

use super::{MAX_LINK_CHARS, MAX_LINK_TEXT_BYTES};
use crate::file::{FileError, Text};
use commands::words::is_invisible;

/// Why a link cannot be opened or made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// It does not begin as a link does.
    NotALink,
    /// It is of a version that this edition does not know.
    Newer(u64),
    /// It holds a course, where a run is wanted.
    Course,
    /// It is longer than a link may be, or its text is.
    TooLong,
    /// The run does not fit into a link that could be opened.
    TooLargeToShare,
    /// Characters are missing or were changed.
    Damaged,
    /// Its text is not that of a run.
    File(FileError),
}

impl LinkError {
    /// What is wrong. What the grammar says of a line is in its own words.
    pub fn text(&self) -> Text {
        let (characters, mib) = (MAX_LINK_CHARS, MAX_LINK_TEXT_BYTES >> 20);
        Text::of(|lang| match self {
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

/// How much of a wrong text an error repeats, in characters.
const QUOTED: usize = 60;

/// A text in backquotes: shortened, and what has no shape by its number.
pub(super) fn quoted(text: &str) -> String {
    let mut out = String::from("`");
    for c in text.chars().take(QUOTED) {
        match is_invisible(c) {
            true => out.push_str(&format!("\\u{{{:x}}}", u32::from(c))),
            false => out.push(c),
        }
    }
    if text.chars().nth(QUOTED).is_some() {
        out.push('…');
    }
    out + "`"
}
