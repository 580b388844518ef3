//! The releases on which a recovery is simulated, and the supported upgrades between releases.

use cluster_snapshot::Snapshot;
use sim::release::OnlineRecovery;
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
