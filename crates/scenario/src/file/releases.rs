//! The `releases` line of a scenario: one release, or two to compare.

use std::ops::Deref;
use std::{array, iter};

use commands::ParseError;
use commands::words::Words;
use sim::Release;

/// The text key of the error for an unknown release.
pub(super) const EXPECT_RELEASE: &str = "expect-listed-release";

/// One release, or the release with a bug and the release with its fix. A single release is stored
/// twice. Dereferences to a slice of one or two releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Releases([Release; 2]);

impl Releases {
    pub fn one(release: Release) -> Releases {
        Releases([release; 2])
    }

    /// Two releases to compare. The same release twice is a single release.
    pub fn two(faulty: Release, fixed: Release) -> Releases {
        Releases([faulty, fixed])
    }

    /// The release with the bug and the release with the fix, if there are two.
    pub fn pair(self) -> Option<[Release; 2]> {
        let Releases([faulty, fixed]) = self;
        (faulty != fixed).then_some([faulty, fixed])
    }

    /// Two releases for a user who asks for a comparison. A single release comes first, and is
    /// compared with the newest default release other than itself.
    pub fn comparison_pair(self) -> [Release; 2] {
        let Releases([first, _]) = self;
        let Releases([older, newer]) = Releases::default();
        self.pair().unwrap_or([first, if first == newer { older } else { newer }])
    }

    pub fn names(self) -> Vec<&'static str> {
        self.into_iter().map(Release::name).collect()
    }

    /// Parses `RELEASE [RELEASE]`.
    pub(super) fn parse(words: &mut Words<'_>) -> Result<Releases, ParseError> {
        let parse_release = |words: &mut Words<'_>| {
            let word = words.next_word(EXPECT_RELEASE)?;
            Release::from_name(word.text).ok_or_else(|| word.expected(EXPECT_RELEASE))
        };
        let first = parse_release(words)?;
        let second = if words.peek().is_some() { parse_release(words)? } else { first };
        Ok(Releases::two(first, second))
    }
}

/// The releases of a file that names none.
impl Default for Releases {
    fn default() -> Releases {
        Releases::two(Release::V8_5_2, Release::V8_5_8)
    }
}

impl Deref for Releases {
    type Target = [Release];

    fn deref(&self) -> &[Release] {
        if self.pair().is_some() { &self.0 } else { &self.0[..1] }
    }
}

impl IntoIterator for Releases {
    type Item = Release;
    type IntoIter = iter::Take<array::IntoIter<Release, 2>>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter().take(self.len())
    }
}
