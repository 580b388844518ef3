//! The known bugs behind findings, and the releases that fix them. Which release has a bug follows
//! from the behaviors that the simulation gives it, so backports count. A release's *line* is its
//! minor version, such as 8.5.

use cluster_snapshot::Snapshot;
use sim::event::RecoveryStage;
use sim::health::RecoveryFacts;
use sim::release::{
    DetectedStores, EmptyStore, ForcedCommit, LearnersOnDemotion, MissingLearner, NotFound,
    OrphanedPeers, RecoveryTimeout, ResidualJoint, SnapshotCancel, StoreDeleteCheck, StoredRegions,
    TombstoneAnswer,
};
use sim::{Release, ReleaseBehaviors, Version};
use text::{Lang, text};

use crate::facts::recovery_account::RecoveryAccount;

/// A bug of TiKV or PD for which the library has an incident.
pub(crate) struct KnownBug {
    pub(crate) incident: &'static str,
    /// The upstream issue or fix; the incident's ID if there is none.
    issue: &'static str,
    /// Whether a release with these behaviors has the bug.
    is_present: fn(&ReleaseBehaviors) -> bool,
}

pub(crate) const DEAD_LEARNERS: KnownBug = KnownBug {
    incident: "tikv-18440",
    issue: "tikv#18440",
    is_present: |behaviors| {
        behaviors.learners_on_demotion == LearnersOnDemotion::Keep
            || behaviors.orphaned_peers == OrphanedPeers::Ignore
    },
};
/// 8.5.7 ends the lookups by a change that can leave a cluster without leaders, so it is no fix.
/// 8.5.8 takes that change back, and only logs less.
pub(crate) const LOOKUP_LOOP: KnownBug = KnownBug {
    incident: "tikv-17875",
    issue: "tikv#17875",
    is_present: |behaviors| behaviors.not_found != NotFound::Refresh,
};
pub(crate) const TOMBSTONE_LOOP: KnownBug = KnownBug {
    incident: "tikv-9590",
    issue: "tikv#9590",
    is_present: |behaviors| behaviors.tombstone == TombstoneAnswer::Retry,
};
pub(crate) const BLACKLIST: KnownBug = KnownBug {
    incident: "tikv-19980",
    issue: "tikv#19980",
    is_present: |behaviors| behaviors.not_found == NotFound::Blacklist,
};
pub(crate) const NO_TIMEOUT: KnownBug = KnownBug {
    incident: "pd-6107",
    issue: "pd#6107",
    is_present: |behaviors| behaviors.recovery_timeout == RecoveryTimeout::Ignored,
};
pub(crate) const FORCED_COMMIT: KnownBug = KnownBug {
    incident: "tikv-18197",
    issue: "tikv#18197",
    is_present: |behaviors| behaviors.forced_commit == ForcedCommit::AllPeers,
};
pub(crate) const NEVER_REPORTS: KnownBug = KnownBug {
    incident: "tikv-12644",
    issue: "tikv#12644",
    is_present: |behaviors| behaviors.residual_joint == ResidualJoint::NeverReports,
};
pub(crate) const SNAPSHOT_CANCELED: KnownBug = KnownBug {
    incident: "tikv-18872",
    issue: "tikv#18872",
    is_present: |behaviors| behaviors.snapshot_cancel == SnapshotCancel::WhenOutdated,
};
pub(crate) const DELETE_CHECK: KnownBug = KnownBug {
    incident: "pd-10350",
    issue: "pd#9919",
    is_present: |behaviors| behaviors.store_delete_check != StoreDeleteCheck::TikvStores,
};
pub(crate) const BEHIND_OFFLINE: KnownBug = KnownBug {
    incident: "pd-10924",
    issue: "pd#10924",
    is_present: |behaviors| behaviors.missing_learner == MissingLearner::AfterOfflinePeer,
};
pub(crate) const LIVE_TOMBSTONE: KnownBug = KnownBug {
    incident: "live-store-tombstone",
    issue: "live-store-tombstone",
    is_present: |behaviors| behaviors.empty_store != EmptyStore::ByCompleteCache,
};
pub(crate) const STORED_REGION: KnownBug = KnownBug {
    incident: "recovered-region-refused",
    issue: "recovered-region-refused",
    is_present: |behaviors| behaviors.stored_regions == StoredRegions::Binding,
};

impl KnownBug {
    /// The bug, if the cluster's release is known to have it.
    pub(crate) fn if_affects(&'static self, snapshot: &Snapshot) -> Option<&'static KnownBug> {
        self.is_in_release(snapshot.release()?).then_some(self)
    }

    pub(crate) fn is_in_release(&self, release: Release) -> bool {
        (self.is_present)(&release.behaviors())
    }

    /// The first later release of the cluster's line without the bug.
    pub(crate) fn fixed_in_line(&self, snapshot: &Snapshot) -> Option<Release> {
        self.fixed_releases_in_line(snapshot).next()
    }

    /// The release to upgrade to for the fix: the newest of the cluster's line, since earlier ones
    /// with the fix can have other bugs. Changing lines is a big step during an outage, so the
    /// latest release is advised only if the line has no fix.
    pub(crate) fn upgrade_target(&self, snapshot: &Snapshot) -> Option<Release> {
        let newest_of_line = self
            .fixed_releases_in_line(snapshot)
            .find(|release| release.newest_of_line() == Some(*release));
        if newest_of_line.is_some() {
            return newest_of_line;
        }
        let latest = Release::latest();
        if self.is_in_release(latest) { None } else { Some(latest) }
    }

    /// A sentence on which release fixes the bug; `None` unless the cluster's release is known to
    /// have it.
    pub(crate) fn fix_text(&self, snapshot: &Snapshot, lang: Lang) -> Option<String> {
        let current = snapshot.release().filter(|release| self.is_in_release(*release))?;
        let issue = self.issue;
        if let Some(fixed) = self.fixed_in_line(snapshot) {
            return Some(text!(lang, "bug-fixed", issue, fixed));
        }
        // The cluster's line has no fix. Name the first release of a later line that has one.
        let Some(fixed) = self.fixed_releases_after(current).next() else {
            return Some(text!(lang, "bug-open", issue));
        };
        let line = release_line(snapshot.release_name(current));
        Some(text!(lang, "bug-fixed-elsewhere", issue, line, fixed))
    }

    /// The later releases of the cluster's line without the bug; none unless the cluster's release
    /// is known to have it.
    fn fixed_releases_in_line<'a>(
        &'a self,
        snapshot: &'a Snapshot,
    ) -> impl Iterator<Item = Release> + 'a {
        let current = snapshot.release().filter(|release| self.is_in_release(*release));
        current.into_iter().flat_map(move |current| {
            self.fixed_releases_after(current).filter(move |release| {
                release_line(release.name()) == release_line(snapshot.release_name(current))
            })
        })
    }

    /// The releases after `current` that have long-term support and do not have the bug.
    fn fixed_releases_after(&self, current: Release) -> impl Iterator<Item = Release> {
        let later = Release::ALL.into_iter().filter(move |release| *release > current);
        later.filter(|release| !release.is_interim() && !self.is_in_release(*release))
    }
}

/// The line of a version: `8.5` for `8.5.2`.
fn release_line(name: &str) -> String {
    Version::parse(name).map_or_else(|| name.to_owned(), Version::line_name)
}

/// The known bug that has made the `latest` recovery go wrong, and would do so again. `None` if
/// there was no recovery, or no bug of the cluster's release fits its course.
pub(crate) fn bug_in_recovery(
    snapshot: &Snapshot,
    latest: Option<&RecoveryFacts>,
) -> Option<&'static KnownBug> {
    let recovery = latest?;
    if matches!(recovery.stage, RecoveryStage::Idle | RecoveryStage::Finished) {
        return None;
    }
    // A running or failed recovery can have met tikv#18197 only if it has destroyed TiFlash
    // learners that were ahead.
    if recovery.destroyed_learner_regions.is_empty() {
        None
    } else {
        FORCED_COMMIT.if_affects(snapshot)
    }
}

/// Whether the recovery in the files has failed because `--auto-detect` of 6.3 and 6.4 does not
/// tell TiKV which stores have failed (pd#5753, fixed by pd#5754).
pub(crate) fn auto_detect_fails(snapshot: &Snapshot) -> bool {
    // A recovery that names no store was started with `--auto-detect`.
    let has_failed = |recovery: RecoveryFacts| {
        recovery.stage == RecoveryStage::Failed && recovery.named_stores.is_empty()
    };
    let has_bug = snapshot
        .release()
        .is_some_and(|release| release.behaviors().detected_stores == DetectedStores::Withheld);
    has_bug && RecoveryAccount::facts(snapshot).is_some_and(has_failed)
}
