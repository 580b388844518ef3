//! How far a real recovery has come, and where it deviates from the *plan*, which predicts it from
//! the cluster's other files.

use std::collections::BTreeSet;
use std::ops::Deref;

use cluster_snapshot::Snapshot;
use sim::event::RecoveryStage as Stage;
use sim::release::RecoveryTimeout;
use sim::{RegionId, StoreId};
use text::{Lang, short_list, text};

use super::plan::FailurePlan;
use crate::facts::given_up::running_stores;
use crate::facts::recovery_account::{RecoveryAccount, RegionActions};

/// Stores send a heartbeat every 10 s, and report with the one after they have done what PD wants.
/// After 40 s, and since 8.5.7 after 60 s, PD asks again. PD: `storeRequestInterval`.
const USUAL_STAGE_S: u64 = 40;

/// PD's account of the latest recovery, with what the cluster's other files add to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryProgress {
    account: RecoveryAccount,
    /// The Regions whose TiFlash replica was ahead of TiKV, and was destroyed.
    pub tiflash_ahead: Vec<RegionId>,
    /// Whether PD has marked stores as Tombstone since the files were saved: it does so with all
    /// that a command names, at once. PD: `RemoveFailedStores`.
    pub has_given_up: bool,
    /// The differences from the plan.
    pub deviations: Vec<Deviation>,
}

/// A way in which a real recovery differs from the plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deviation {
    /// PD waits for dead stores, which the command did not name: it will fail.
    DeadStoresNotNamed(Vec<StoreId>),
    /// The same on a release that ignores the timeout: it waits for ever (pd#6107).
    Hangs(Vec<StoreId>),
    /// PD waits for longer than usual.
    Slow(Vec<StoreId>),
    /// These Regions got a force leader although they had a majority when the files were saved.
    UnexpectedForceLeader(Vec<RegionId>),
    /// These Regions have no majority, but got no force leader.
    MissingForceLeader(Vec<RegionId>),
}

impl Deref for RecoveryProgress {
    type Target = RecoveryAccount;

    fn deref(&self) -> &RecoveryAccount {
        &self.account
    }
}

impl RecoveryProgress {
    /// The latest recovery in the snapshot, compared with the plan; `None` if it shows none.
    pub fn from_snapshot(snapshot: &Snapshot) -> Option<RecoveryProgress> {
        let (account, actions) = RecoveryAccount::parse(snapshot)?;
        let mut progress = RecoveryProgress {
            account,
            tiflash_ahead: Vec::new(),
            has_given_up: false,
            deviations: Vec::new(),
        };
        progress.compare_with_plan(snapshot, &actions);
        Some(progress)
    }

    /// Compares PD's `actions` with the plan for the same stores, and records the deviations.
    fn compare_with_plan(&mut self, snapshot: &Snapshot, actions: &RegionActions) {
        // With `--auto-detect` no store is named, and the plan takes the silent ones.
        let named = if self.failed.is_empty() { None } else { Some(&self.failed) };
        let plan = FailurePlan::new(snapshot, named);
        let lost: BTreeSet<RegionId> =
            plan.majority_lost.iter().chain(&plan.all_voters_lost).copied().collect();
        let emptied: BTreeSet<RegionId> = plan.emptied.iter().copied().collect();
        let needs_force_leader = &lost - &emptied;
        // In a Region that needs a force leader, PD destroys a TiFlash peer that is ahead of TiKV.
        self.tiflash_ahead = (&actions.destroyed & &needs_force_leader).into_iter().collect();

        self.has_given_up = self.is_newer_than_store_list(snapshot);
        self.record_awaited_stores(snapshot);

        // Files that were saved after the recovery began do not show what was lost before, so the
        // force leaders cannot be compared with them. In such files, all named stores are gone, or
        // all Regions that got a force leader have a majority.
        let all_recovered = !actions.forced.is_empty() && actions.forced.is_disjoint(&lost);
        let are_files_newer = !snapshot.stores.is_empty() && (all_recovered || !self.has_given_up);
        if !are_files_newer {
            self.compare_force_leaders(snapshot, actions, &lost, &needs_force_leader);
        }
    }

    /// Whether the recovery began after the list of stores was saved. PD makes the named stores
    /// Tombstone at once, so a list that has one in service is older. The exception is a store that
    /// has registered again, after its Tombstone was erased.
    fn is_newer_than_store_list(&self, snapshot: &Snapshot) -> bool {
        // Each store's own heartbeat decides, because the files may mix an old list with a new one.
        let finished_ms_ago = RecoveryAccount::finished_ms_ago(snapshot);
        let has_reported_since = |id: &StoreId| {
            let heartbeat_ms = snapshot.stores.get(id).and_then(|store| store.last_heartbeat);
            match (heartbeat_ms, finished_ms_ago, snapshot.now_ms) {
                (Some(heartbeat_ms), Some(ago_ms), Some(now_ms)) => now_ms < heartbeat_ms + ago_ms,
                _ => false,
            }
        };
        let mut in_service = self.failed.clone();
        in_service.retain(|id| !snapshot.is_store_removed(*id) && !has_reported_since(id));
        if in_service.is_empty() {
            return false;
        }

        let running = running_stores(snapshot, RecoveryAccount::facts(snapshot).as_ref());
        in_service.iter().any(|store| !running.contains(store))
    }

    /// Records a deviation for the Regions that got a force leader although the plan does not count
    /// them as `lost`, and one for those that need a force leader but got none.
    fn compare_force_leaders(
        &mut self,
        snapshot: &Snapshot,
        actions: &RegionActions,
        lost: &BTreeSet<RegionId>,
        needs_force_leader: &BTreeSet<RegionId>,
    ) {
        // The plan says nothing about a Region that is missing from the files.
        let known: BTreeSet<RegionId> = snapshot.regions.iter().map(|region| region.id).collect();
        let unexpected = &(&actions.forced & &known) - lost;
        if !unexpected.is_empty() {
            self.deviations
                .push(Deviation::UnexpectedForceLeader(unexpected.into_iter().collect()));
        }

        // A force leader counts as missing only once PD's list of them is complete.
        let knows_all_force_leaders =
            self.stage > Stage::ForceLeader && self.error.is_none() && !actions.is_truncated;
        let missing = needs_force_leader - &actions.forced;
        if knows_all_force_leaders && !missing.is_empty() {
            self.deviations.push(Deviation::MissingForceLeader(missing.into_iter().collect()));
        }
    }

    /// Records a deviation if PD waits for dead stores, or unusually long for live ones.
    fn record_awaited_stores(&mut self, snapshot: &Snapshot) {
        let silent = snapshot.silent_stores();
        let (dead, mut slow): (Vec<StoreId>, Vec<StoreId>) =
            self.unheard.iter().partition(|store| silent.contains(store));
        if !dead.is_empty() {
            let timeout = snapshot.release().map(|release| release.behaviors().recovery_timeout);
            self.deviations.push(match timeout {
                Some(RecoveryTimeout::Ignored) => Deviation::Hangs(dead),
                Some(RecoveryTimeout::Kept) | None => Deviation::DeadStoresNotNamed(dead),
            });
        }

        slow.extend(&self.busy);
        if self.lasted_s > USUAL_STAGE_S && self.stage.is_running() && !slow.is_empty() {
            self.deviations.push(Deviation::Slow(slow));
        }
    }

    /// Describes the current stage in a sentence.
    pub fn stage_text(&self, lang: Lang) -> String {
        let error = self.error.as_deref().unwrap_or_default();
        // PD follows these words with the deadline as Go prints a time. PD: `checkTimeout`.
        let has_timed_out = error.to_ascii_lowercase().starts_with("exceeds timeout");
        match self.stage {
            Stage::Idle => lang.text("progress-idle").to_owned(),
            Stage::CollectReport => lang.text("progress-collect").to_owned(),
            Stage::TombstoneTiFlashLearner => lang.text("progress-tombstone").to_owned(),
            Stage::ForceLeaderForCommitMerge | Stage::ForceLeader => {
                lang.text("progress-force-leader").to_owned()
            }
            Stage::DemoteFailedVoter => lang.text("progress-demote").to_owned(),
            Stage::CreateEmptyRegion => lang.text("progress-create").to_owned(),
            Stage::ExitForceLeader if self.error.is_none() => lang.text("progress-exit").to_owned(),
            Stage::ExitForceLeader if has_timed_out => text!(lang, "progress-stopping-late"),
            Stage::ExitForceLeader => text!(lang, "progress-stopping", error),
            Stage::Finished => lang.text("progress-finished").to_owned(),
            Stage::Failed if has_timed_out => text!(lang, "progress-timed-out"),
            Stage::Failed => text!(lang, "progress-failed", error),
        }
    }

    /// Describes the recovery, one sentence a line, the most important first.
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let mut lines = vec![self.stage_text(lang)];
        lines.extend(self.deviations.iter().map(|deviation| deviation.text(lang)));

        // The sentence about awaited stores says how long the wait usually takes. Leave it out if
        // PD waits for dead stores, which will never answer.
        let awaited: Vec<StoreId> = self.unheard.iter().chain(&self.busy).copied().collect();
        let is_stuck = self.deviations.iter().any(|deviation| {
            matches!(deviation, Deviation::Hangs(_) | Deviation::DeadStoresNotNamed(_))
        });
        if self.stage.is_running() && !is_stuck && !awaited.is_empty() {
            lines.push(text!(lang, "progress-waits", stores = short_list(lang, &awaited)));
        }

        if !self.tiflash_ahead.is_empty() {
            let regions = short_list(lang, &self.tiflash_ahead);
            lines.push(text!(lang, "progress-tiflash-ahead", regions));
        }
        if !self.affected_meta.is_empty() {
            lines.push(text!(
                lang,
                "progress-meta",
                regions = short_list(lang, &self.affected_meta)
            ));
        }
        // The other files are from before the recovery, and so out of date once it has ended.
        if self.has_given_up && !self.stage.is_running() {
            lines.push(lang.text("progress-save-again").to_owned());
        }
        lines
    }
}

impl Deviation {
    /// The sentence that the operator reads.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Deviation::DeadStoresNotNamed(stores) => {
                text!(lang, "progress-overlooked", stores = short_list(lang, stores))
            }
            Deviation::Hangs(stores) => {
                text!(lang, "progress-hangs", stores = short_list(lang, stores))
            }
            Deviation::Slow(stores) => {
                text!(lang, "progress-slow", stores = short_list(lang, stores))
            }
            Deviation::UnexpectedForceLeader(regions) => {
                text!(lang, "progress-unexpected", regions = short_list(lang, regions))
            }
            Deviation::MissingForceLeader(regions) => {
                text!(lang, "progress-not-led", regions = short_list(lang, regions))
            }
        }
    }
}
