//! The known bugs behind findings, and the releases that fix them. Which release has a bug follows
//! from the behaviors that the simulation gives it, so backports count.

use sim::event::RecoveryStage;
use sim::health::RecoveryFacts;
use sim::release::{
    DetectedStores, EmptyStore, ForcedCommit, LearnersOnDemotion, MissingLearner, NotFound,
    OrphanedPeers, RecoveryTimeout, ResidualJoint, SnapshotCancel, StoreDeleteCheck, StoredRegions,
    TiflashReports, TombstoneAnswer,
};
use sim::store::Engine;
use sim::{Knobs, Release};
use text::{Lang, text};

use crate::Progress;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::Task;
use crate::releases::LATEST;
use cluster_files::Snapshot;

/// A bug that an incident of the library tells.
pub(crate) struct Bug {
    pub(crate) incident: &'static str,
    /// The upstream issue; the incident's ID if there is none.
    issue: &'static str,
    is_in: fn(&Knobs) -> bool,
}

pub(crate) const DEAD_LEARNERS: Bug = Bug {
    incident: "tikv-18440",
    issue: "tikv#18440",
    is_in: |knobs| {
        knobs.learners_on_demotion == LearnersOnDemotion::Keep
            || knobs.orphaned_peers == OrphanedPeers::Ignore
    },
};
/// 8.5.7 ends the lookups by a change that can leave a cluster without leaders, so it is no fix.
/// 8.5.8 takes that change back, and only logs less.
pub(crate) const LOOKUP_LOOP: Bug = Bug {
    incident: "tikv-17875",
    issue: "tikv#17875",
    is_in: |knobs| knobs.not_found != NotFound::Refresh,
};
pub(crate) const TOMBSTONE_LOOP: Bug = Bug {
    incident: "tikv-9590",
    issue: "tikv#9590",
    is_in: |knobs| knobs.tombstone == TombstoneAnswer::Retry,
};
pub(crate) const BLACKLIST: Bug = Bug {
    incident: "tikv-19980",
    issue: "tikv#19980",
    is_in: |knobs| knobs.not_found == NotFound::Blacklist,
};
pub(crate) const NO_TIMEOUT: Bug = Bug {
    incident: "pd-6107",
    issue: "pd#6107",
    is_in: |knobs| knobs.recovery_timeout == RecoveryTimeout::Ignored,
};
pub(crate) const FORCED_COMMIT: Bug = Bug {
    incident: "tikv-18197",
    issue: "tikv#18197",
    is_in: |knobs| knobs.forced_commit == ForcedCommit::AllPeers,
};
pub(crate) const NEVER_REPORTS: Bug = Bug {
    incident: "tikv-12644",
    issue: "tikv#12644",
    is_in: |knobs| knobs.residual_joint == ResidualJoint::NeverReports,
};
pub(crate) const TIFLASH_SKIPPED: Bug = Bug {
    incident: "pd-5044",
    issue: "pd#5044",
    is_in: |knobs| knobs.tiflash_reports == TiflashReports::Skipped,
};
pub(crate) const SNAPSHOTS: Bug = Bug {
    incident: "tikv-18872",
    issue: "tikv#18872",
    is_in: |knobs| knobs.snapshot_cancel == SnapshotCancel::WhenOutdated,
};
pub(crate) const DELETE_CHECK: Bug = Bug {
    incident: "pd-10350",
    issue: "pd#10350",
    is_in: |knobs| knobs.store_delete_check != StoreDeleteCheck::TikvStores,
};
pub(crate) const BEHIND_OFFLINE: Bug = Bug {
    incident: "pd-10924",
    issue: "pd#10924",
    is_in: |knobs| knobs.missing_learner == MissingLearner::AfterOfflinePeer,
};
pub(crate) const LIVE_TOMBSTONE: Bug = Bug {
    incident: "live-store-tombstone",
    issue: "live-store-tombstone",
    is_in: |knobs| knobs.empty_store == EmptyStore::ByCache,
};
pub(crate) const STORED_REGION: Bug = Bug {
    incident: "recovered-region-refused",
    issue: "recovered-region-refused",
    is_in: |knobs| knobs.stored_regions == StoredRegions::Binding,
};

impl Bug {
    /// The bug, if the cluster's release is known to have it.
    pub(crate) fn if_in(&'static self, snapshot: &Snapshot) -> Option<&'static Bug> {
        snapshot.release().is_some_and(|release| (self.is_in)(&release.knobs())).then_some(self)
    }

    pub(crate) fn is_in_release(&self, release: Release) -> bool {
        (self.is_in)(&release.knobs())
    }

    /// The first later release of the cluster's line without the bug.
    pub(crate) fn fixed_in_line(&self, snapshot: &Snapshot) -> Option<Release> {
        self.later_in_line(snapshot).next()
    }

    /// The upgrade to the newest release of the line, if that has the fix. Earlier ones with the
    /// fix can have other bugs. Another line is no step for an outage, so it is taken only if this
    /// one has no fix.
    pub(crate) fn upgrade_to(&self, snapshot: &Snapshot) -> Option<Release> {
        let latest = Some(LATEST).filter(|latest| !(self.is_in)(&latest.knobs()));
        let newest = self.later_in_line(snapshot).find(|it| it.newest_of_line() == Some(*it));
        newest.or(latest)
    }

    /// The step of that upgrade.
    pub(crate) fn upgrade(&self, snapshot: &Snapshot) -> Option<PlannedCommand> {
        Some(Task::Upgrade(self.upgrade_to(snapshot)?).on(snapshot))
    }

    /// Where the bug is fixed; `None` unless the cluster's release is known to have it.
    pub(crate) fn text(&self, snapshot: &Snapshot, lang: Lang) -> Option<String> {
        let own = snapshot.release().filter(|release| (self.is_in)(&release.knobs()))?;
        let issue = self.issue;
        let elsewhere = || self.later(own).next();
        Some(match (self.fixed_in_line(snapshot), elsewhere()) {
            (Some(fixed), _) => text!(lang, "bug-fixed", issue, fixed),
            (None, Some(fixed)) => {
                let line = line(snapshot.name_of(own));
                text!(lang, "bug-fixed-elsewhere", issue, line, fixed)
            }
            (None, None) => text!(lang, "bug-open", issue),
        })
    }

    fn later_in_line<'a>(&'a self, snapshot: &'a Snapshot) -> impl Iterator<Item = Release> + 'a {
        let own = snapshot.release().filter(|release| (self.is_in)(&release.knobs()));
        own.into_iter().flat_map(move |own| {
            self.later(own).filter(move |it| line(it.name()) == line(snapshot.name_of(own)))
        })
    }

    /// The later releases with long-term support that do not have the bug.
    fn later(&self, own: Release) -> impl Iterator<Item = Release> {
        let later = Release::ALL.into_iter().filter(move |it| own < *it && *it <= LATEST);
        later.filter(|release| !release.is_interim() && !(self.is_in)(&release.knobs()))
    }
}

/// `8.5` of `8.5.2`.
fn line(version: &str) -> &str {
    version.match_indices('.').nth(1).map_or(version, |(at, _)| &version[..at])
}

/// The bug that has made the latest recovery fail or hang, and would do so again.
pub(crate) fn of_recovery(
    snapshot: &Snapshot,
    latest: Option<&RecoveryFacts>,
) -> Option<&'static Bug> {
    let shown = latest.filter(|shown| shown.stage != RecoveryStage::Idle)?;
    if shown.stage == RecoveryStage::Finished {
        let has_tiflash = snapshot.stores.values().any(|it| it.meta.engine == Engine::TiFlash);
        return TIFLASH_SKIPPED.if_in(snapshot).filter(|_| has_tiflash);
    }
    FORCED_COMMIT.if_in(snapshot).filter(|_| !shown.destroyed.is_empty())
}

/// Whether the recovery in the files has failed because `--auto-detect` of 6.3 and 6.4 does not
/// tell TiKV which stores have failed (pd#5753, fixed by pd#5754).
pub(crate) fn auto_detect_fails(snapshot: &Snapshot) -> bool {
    let has_failed = |it: RecoveryFacts| it.stage == RecoveryStage::Failed && it.named.is_empty();
    snapshot.release().is_some_and(|it| it.knobs().detected_stores == DetectedStores::Withheld)
        && Progress::facts(snapshot).is_some_and(has_failed)
}
