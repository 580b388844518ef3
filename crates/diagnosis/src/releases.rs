//! The releases on which a recovery is simulated.

use cluster_snapshot::Snapshot;
use sim::Release;
use sim::release::OnlineRecovery;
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
