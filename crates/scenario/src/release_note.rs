//! Handles release names that are not in the simulator's table of behaviors: which release is
//! simulated in their place, and the notice that tells the user.

use sim::release::ReleaseMatch;
use sim::tiup::{TiupAction, TiupCommand};
use sim::{Command, Release, Version};
use text::text;

use crate::Request;
use crate::bilingual::Text;
use crate::migration::retired_release;

/// The release that is simulated for a name in an address or a flag. Show its [`release_note`].
pub fn release_named(name: &str) -> Option<Release> {
    Release::from_name(name).or_else(|| retired_release(name).map(|(replacement, _)| replacement))
}

/// The notice that another release is simulated for `name`, such as `8.5.3 behaves like 8.5.2`.
/// `None` if the release is in the table, or cannot be simulated at all.
pub fn release_note(name: &str) -> Option<Text> {
    if let Some((_, notice)) = retired_release(name) {
        return Some(notice);
    }

    let (release, likeness) = Release::closest(name)?;
    let given = name.strip_prefix('v').unwrap_or(name);
    if given == release.name() {
        return None;
    }

    Some(Text::from_fn(|lang| match likeness {
        ReleaseMatch::Same => text!(lang, "release-same", given, known = release.name()),
        ReleaseMatch::Newer => text!(lang, "release-newer", given, known = release.name()),
        ReleaseMatch::NotRecorded => {
            text!(lang, "release-not-recorded", given, known = release.name())
        }
    }))
}

/// The request with the simulated release in place of an upgrade's typed version.
pub(crate) fn with_simulated_release(request: &Request) -> Request {
    let mut request = request.clone();
    if let Request::Command(Command::Tiup(TiupCommand { action, .. })) = &mut request
        && let TiupAction::Upgrade(target, _) = action
    {
        // Old files of tikv-9590 upgrade to 5.0.0, which its revisions and answers have as 5.4.3.
        let release = if target.version == "5.0.0" { Release::V5_4_3 } else { target.release };
        *target = release.into();
    }
    request
}

/// The last minor version of each major version that was released.
const LAST_MINORS: [(u32, u32); 4] = [(5, 4), (6, 6), (7, 6), (8, 5)];

/// Whether the release that is simulated for `name` is only a guess, because the name is newer than
/// the table, a special build, or of a series that does not exist. A release between the LTS series
/// is not unknown: it has a documented stand-in.
pub fn is_unknown_release(name: &str) -> bool {
    match Release::closest(name) {
        None | Some((_, ReleaseMatch::Same)) => false,
        Some((_, ReleaseMatch::Newer)) => true,
        Some((_, ReleaseMatch::NotRecorded)) => {
            // Anything but `MAJOR.MINOR.PATCH` is a special build.
            let Some(version) = Version::parse_plain(name) else { return true };
            // The name is plausible if its series, such as 7.3, has been released.
            let has_series = |(major, last_minor): &(u32, u32)| {
                version.major == *major && version.minor <= *last_minor
            };
            let is_released = LAST_MINORS.iter().any(has_series);
            !is_released && retired_release(name).is_none()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_releases_of_which_nothing_is_known_are_unknown() {
        for name in ["8.6.0", "99.1.1", "v8.5.9", "7.5.6-hotfix"] {
            assert!(is_unknown_release(name), "{name}");
        }
        for name in ["8.5.2", "8.5.3", "8.3.0", "5.1.1", "proposed", "9.0.0-beta.2", "--force"] {
            assert!(!is_unknown_release(name), "{name}");
        }
    }

    #[test]
    fn a_release_that_stands_for_another_is_named() {
        let note = |name| release_note(name).map(|text| text.en);
        assert_eq!(note("8.5.3").as_deref(), Some("8.5.3 behaves like 8.5.2."));
        assert_eq!(
            note("v8.5.9").as_deref(),
            Some("8.5.9 is newer than the releases known here. It is simulated as 8.5.8.")
        );
        let other_line = note("8.4.0").expect("8.3.0 stands for it");
        assert!(other_line.ends_with("simulated as 8.3.0."), "{other_line}");
        assert_eq!((note("8.5.2"), note("v8.5.2"), note("8.5")), (None, None, None));
    }
}
