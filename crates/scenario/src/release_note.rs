//! What is said of a release that the table of behaviors does not name itself.

use sim::Release;
use sim::release::Likeness;
use text::text;

use crate::file::Text;
use crate::migration::retired_release;

/// The release that is simulated for a name in an address or a flag. Show its [`release_note`].
pub fn release_named(name: &str) -> Option<Release> {
    Release::from_name(name).or_else(|| Some(retired_release(name)?.0))
}

/// `8.5.3 behaves like 8.5.2`, or that the release is newer than what is known here. Nothing for
/// one that is in the table, or that cannot be simulated.
pub fn release_note(name: &str) -> Option<Text> {
    if let Some((_, notice)) = retired_release(name) {
        return Some(notice);
    }
    let (release, likeness) = Release::closest(name)?;
    let given = name.strip_prefix('v').unwrap_or(name);
    if given == release.name() {
        return None;
    }
    Some(Text::of(|lang| match likeness {
        Likeness::Same => text!(lang, "release-same", given, known = release.name()),
        Likeness::Newer => text!(lang, "release-newer", given, known = release.name()),
        Likeness::NotRecorded => text!(lang, "release-not-recorded", given, known = release.name()),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_that_stands_for_another_is_named() {
        let note = |name| release_note(name).map(|text| text.en);
        assert_eq!(note("8.5.3").as_deref(), Some("8.5.3 behaves like 8.5.2."));
        assert_eq!(
            note("v8.5.9").as_deref(),
            Some("8.5.9 is newer than the releases known here. It is simulated as 8.5.8.")
        );
        let other_line = note("8.3.0").expect("8.1.1 stands for it");
        assert!(other_line.ends_with("simulated as 8.1.1."), "{other_line}");
        assert_eq!((note("8.5.2"), note("v8.5.2"), note("8.5")), (None, None, None));
    }
}
