//! The releases that stand for a real cluster in the model, and the supported upgrades.

use std::cmp::Ordering;

use cluster_snapshot::Snapshot;
use sim::release::{OnlineRecovery, ReleaseMatch};
use sim::{Release, Version};
use text::{Lang, text};

/// The releases that a plan is made for: the cluster's own, if it is known, and the latest.
pub fn releases_to_simulate(snapshot: &Snapshot) -> Vec<Release> {
    let latest = Release::latest();
    match snapshot.release() {
        Some(current) if current != latest => vec![current, latest],
        Some(_) | None => vec![latest],
    }
}

/// Why the recovery cannot be simulated on a release; `None` if it can.
pub fn not_simulated_reason(release: Release, lang: Lang) -> Option<String> {
    let is_simulated = release.behaviors().online_recovery == OnlineRecovery::Staged;
    (!is_simulated).then(|| text!(lang, "plan-too-old", release = release.name()))
}

/// Whether the model has only a neighbor of the release with this name, or nothing like it.
pub(crate) fn is_approximated(name: &str) -> bool {
    !matches!(Release::closest(name), Some((_, ReleaseMatch::Same)))
}

/// The first version in the files that may be PD's, and that the model only approximates. That of
/// the stores counts too, since it selects the model's release.
pub(crate) fn approximated_pd(snapshot: &Snapshot) -> Option<&str> {
    let members = snapshot.pd_versions.iter().map(String::as_str);
    let mut versions =
        snapshot.version().into_iter().chain(members).chain(snapshot.topology.version.as_deref());
    versions.find(|name| is_approximated(name))
}

/// Compares two names by semantic versioning: 9.0.0-beta.2 is older than 9.0.0-beta.10, and both
/// are older than 9.0.0. A name that is no version comes first. TiUP: `upgrade.go:versionCompare`.
pub(crate) fn compare_versions(a: &str, b: &str) -> Ordering {
    let key = |name| {
        let parts = pre_release(name);
        (Version::parse(name), parts.is_empty(), parts)
    };
    key(a).cmp(&key(b))
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum PreReleasePart<'a> {
    Number(u64),
    Word(&'a str),
}

/// The parts of a suffix such as `-beta.1`. A build's own suffix, after `+`, does not count.
fn pre_release(name: &str) -> Vec<PreReleasePart<'_>> {
    let name = name.split_once('+').map_or(name, |(name, _build)| name);
    let Some((_, suffix)) = name.split_once('-') else { return Vec::new() };
    let parts = suffix.split('.');
    parts
        .map(|part| part.parse().map_or(PreReleasePart::Word(part), PreReleasePart::Number))
        .collect()
}

/// The line of releases through which an upgrade has to go; `None` if PingCAP's guide covers the
/// direct one. "Upgrade TiDB Using TiUP" starts at 4.0 up to its edition for 8.3. Those for 8.4 and
/// 8.5 name only the LTS lines from 6.1 on, and the releases after 8.1.
pub(crate) fn intermediate_line(current: Version, target: Version) -> Option<(u32, u32)> {
    const OLDEST: (u32, u32) = (4, 0);
    const LTS_LINES: [(u32, u32); 5] = [(6, 1), (6, 5), (7, 1), (7, 5), (8, 1)];
    if current.line() < OLDEST {
        return Some(OLDEST);
    }
    if target.line() < (8, 4) || LTS_LINES.contains(&current.line()) {
        return None;
    }
    LTS_LINES.into_iter().find(|line| *line > current.line())
}
