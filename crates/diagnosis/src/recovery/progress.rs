//! Reads the output of `pd-ctl unsafe remove-failed-stores show`: how far a real recovery has come,
//! and where it deviates from the *plan*, which predicts it from the cluster's other files. The
//! output is a list of *entries*, each with a time, a headline (`info`) and detail lines.

use std::collections::{BTreeMap, BTreeSet};

use sim::event::RecoveryStage as Stage;
use sim::health::RecoveryFacts;
use sim::ids::SECOND;
use sim::release::RecoveryTimeout;
use sim::sorted::StableSort;
use sim::store::StoreStatus;
use sim::{RegionId, StoreId};
use text::{Lang, short_list, text};

use super::failure::RecoveryFailure;
use crate::FailurePlan;
use cluster_snapshot::{RecoveryStage, Snapshot};

/// Stores send a heartbeat every 10 s, and report with the one after they have done what PD wants.
/// After 40 s, and since 8.5.7 after 60 s, PD asks again. PD: `storeRequestInterval`.
const USUAL_STAGE_S: u64 = 40;

/// The state of the latest recovery that PD shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryProgress {
    pub stage: Stage,
    /// The error that made it fail, in PD's words.
    pub error: Option<String>,
    /// The stores that PD gave up; none if it finds them itself.
    pub failed: BTreeSet<StoreId>,
    /// The stores that have not sent a heartbeat in this stage.
    pub unheard: Vec<StoreId>,
    /// The stores that have not yet carried out PD's plan for this stage.
    pub busy: Vec<StoreId>,
    /// For how many seconds the stage has lasted.
    pub lasted_s: u64,
    /// The Regions whose TiFlash replica was ahead of TiKV, and was destroyed.
    pub tiflash_ahead: Vec<RegionId>,
    /// Whether PD has marked stores as Tombstone since the files were saved: it does so with all
    /// that a command names, at once. PD: `RemoveFailedStores`.
    pub has_given_up: bool,
    /// The Regions outside tables that PD calls affected when it has ended.
    pub affected_meta: Vec<RegionId>,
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

impl RecoveryProgress {
    /// The latest recovery in the snapshot, compared with the plan; `None` if it shows none.
    pub fn from_snapshot(snapshot: &Snapshot) -> Option<RecoveryProgress> {
        let (mut progress, actions) = RecoveryProgress::parse(snapshot)?;
        progress.compare_with_plan(snapshot, &actions);
        Some(progress)
    }

    /// The latest recovery in the snapshot as PD describes it, without deviations from the plan.
    pub(super) fn as_shown(snapshot: &Snapshot) -> Option<RecoveryProgress> {
        RecoveryProgress::parse(snapshot).map(|(progress, _)| progress)
    }

    /// The latest recovery in the snapshot, as facts for the health rules.
    pub(crate) fn facts(snapshot: &Snapshot) -> Option<RecoveryFacts> {
        let (progress, actions) = RecoveryProgress::parse(snapshot)?;
        let begins_recovery =
            |entry: &&RecoveryStage| parse_stage(entry) == Some(Stage::CollectReport);
        let first_entry = snapshot.recovery.iter().rfind(begins_recovery);
        let started_s = first_entry.and_then(|entry| parse_time_s(&entry.time));
        let latest_s = snapshot.recovery.last().and_then(|entry| parse_time_s(&entry.time));
        let elapsed_ms = latest_s
            .zip(started_s)
            .map(|(latest_s, started_s)| latest_s.saturating_sub(started_s) * SECOND);

        let failure = RecoveryFailure::from_progress(&progress);
        Some(RecoveryFacts {
            blocking_stores: failure.map_or(Vec::new(), |failure| failure.stores()),
            stage: progress.stage,
            elapsed_ms,
            named_stores: progress.failed.into_iter().collect(),
            awaited_stores: [progress.unheard, progress.busy].concat(),
            destroyed_learner_regions: actions.destroyed.into_iter().collect(),
            // `facts::from_snapshot` adds the damage, which takes a pass over all Regions.
            affected_tables: Vec::new(),
            affects_metadata: false,
            has_created_empty_regions: false,
        })
    }

    /// The time from the end of the latest recovery to the stores' latest heartbeat. `None` if the
    /// recovery has not finished, or PD's time zone is unknown.
    pub(crate) fn finished_ms_ago(snapshot: &Snapshot) -> Option<u64> {
        let last = snapshot.recovery.last()?;
        if parse_stage(last) != Some(Stage::Finished) {
            return None;
        }
        let local_s =
            parse_time_s(&last.time)?.checked_sub(parse_time_s("1970-01-01 00:00:00")?)?;
        let finished_s = local_s.checked_add_signed(-i64::from(snapshot.pd_utc_offset_s?))?;
        snapshot.now_ms?.checked_sub(finished_s * SECOND)
    }

    /// Parses the latest recovery, without comparing it with the plan. Also returns PD's orders to
    /// the stores.
    fn parse(snapshot: &Snapshot) -> Option<(RecoveryProgress, RegionActions)> {
        // Every recovery begins by collecting reports.
        let begins_recovery =
            |entry: &RecoveryStage| parse_stage(entry) == Some(Stage::CollectReport);
        // If that entry was not pasted, all entries are taken as one recovery.
        let start = snapshot.recovery.iter().rposition(begins_recovery).unwrap_or(0);
        let entries = &snapshot.recovery[start..];

        // The current stage is that of the last entry that begins one. A later entry may only
        // report which stores PD waits for.
        let (current_stage, stage_entry) =
            entries.iter().rev().find_map(|entry| Some((parse_stage(entry)?, entry)))?;
        let last = entries.last()?;
        let lasted_s = match (parse_time_s(&stage_entry.time), parse_time_s(&last.time)) {
            (Some(from), Some(to)) => to.saturating_sub(from),
            _ => 0, // Without both times, the stage is not reported as slow.
        };

        let actions =
            RegionActions::parse(entries.iter().flat_map(|entry| entry.actions.values().flatten()));
        let progress = RecoveryProgress {
            stage: current_stage,
            error: entries.iter().find_map(parse_error),
            failed: parse_failed_stores(&entries[0]),
            unheard: stores_in_line(&last.details, "not dispatched plan"),
            busy: stores_in_line(&last.details, "not reported to PD"),
            lasted_s,
            // `compare_with_plan` fills in these two and the deviations.
            tiflash_ahead: Vec::new(),
            has_given_up: false,
            affected_meta: sorted_ids(last, "affected meta regions")
                .into_iter()
                .map(RegionId)
                .collect(),
            deviations: Vec::new(),
        };
        Some((progress, actions))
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

        let is_gone = |store: &StoreId| {
            let store = snapshot.stores.get(store);
            store.is_none_or(|store| store.status == Some(StoreStatus::Tombstone))
        };
        // PD makes named stores Tombstone at once, so files that show one as alive are older.
        self.has_given_up = self.failed.iter().any(|store| !is_gone(store));
        self.record_awaited_stores(snapshot);

        // Files that were saved after the recovery began do not show what was lost before, so the
        // force leaders cannot be compared with them. In such files, all named stores are gone, or
        // all Regions that got a force leader have a majority.
        let all_recovered = !actions.forced.is_empty() && actions.forced.is_disjoint(&lost);
        let are_files_newer =
            !snapshot.stores.is_empty() && (all_recovered || self.failed.iter().all(is_gone));
        if !are_files_newer {
            self.compare_force_leaders(snapshot, actions, &lost, &needs_force_leader);
        }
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
            Stage::ExitForceLeader => text!(lang, "progress-stopping", error),
            Stage::Finished => lang.text("progress-finished").to_owned(),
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

/// The orders that PD gave the stores during a recovery.
#[derive(Default)]
struct RegionActions {
    /// The Regions that got a force leader.
    forced: BTreeSet<RegionId>,
    /// The Regions of which a peer was destroyed.
    destroyed: BTreeSet<RegionId>,
    /// Whether the end of some line is missing, so that the sets may be incomplete.
    is_truncated: bool,
}

impl RegionActions {
    /// Collects the Regions from PD's lines of actions.
    fn parse<'a>(lines: impl Iterator<Item = &'a String>) -> RegionActions {
        let mut actions = RegionActions::default();
        for line in lines {
            let regions = trailing_numbers(line).into_iter().map(RegionId);
            if line.starts_with("force leader on regions") {
                actions.forced.extend(regions);
            } else if line.starts_with("tombstone the peer of region") {
                actions.destroyed.extend(regions);
            }
            actions.is_truncated |= line.ends_with('…');
        }
        actions
    }
}

/// The stage that an entry begins, whatever the release. PD: `changeStage`.
fn parse_stage(entry: &RecoveryStage) -> Option<Stage> {
    // People often paste only the details of this stage, without its headline.
    if entry.info.is_empty() && entry.details.iter().any(|line| line.contains(" demotes peers ")) {
        return Some(Stage::DemoteFailedVoter);
    }
    let info = entry.info.to_ascii_lowercase();
    let stages = BTreeMap::from([
        ("no on-going recovery", Stage::Idle),
        ("unsafe recovery enters collect report", Stage::CollectReport),
        ("unsafe recovery enters tombstone tiflash learner", Stage::TombstoneTiFlashLearner),
        ("unsafe recovery enters force leader for commit merge", Stage::ForceLeaderForCommitMerge),
        ("unsafe recovery enters force leader stage", Stage::ForceLeader),
        ("unsafe recovery enters demote failed voter", Stage::DemoteFailedVoter),
        ("unsafe recovery enters create empty region", Stage::CreateEmptyRegion),
        ("unsafe recovery enters exit force leader", Stage::ExitForceLeader),
        ("unsafe recovery finished", Stage::Finished),
        ("unsafe recovery failed", Stage::Failed),
    ]);
    stages.into_iter().find(|(prefix, _)| info.starts_with(prefix)).map(|(_, stage)| stage)
}

/// The error that an entry reports, in PD's words.
fn parse_error(entry: &RecoveryStage) -> Option<String> {
    // When PD exits the force leaders because of an error, the first detail line is that error.
    // Before 6.1.0, the line has no prefix.
    if parse_stage(entry) == Some(Stage::ExitForceLeader)
        && let Some(error) = entry.details.first()
    {
        return Some(error.trim_start_matches("triggered by error: ").to_owned());
    }

    // Otherwise look for a line of the form `... error: <error>` or `... failed: <error>`.
    for line in entry.details.iter().chain([&entry.info]) {
        let Some((label, error)) = line.split_once(": ") else { continue };
        if label.ends_with("error") || label.to_ascii_lowercase().ends_with("failed") {
            return Some(error.to_owned());
        }
    }
    None
}

/// The failed stores that a recovery's first entry names.
fn parse_failed_stores(entry: &RecoveryStage) -> BTreeSet<StoreId> {
    let lines = entry.details.iter().chain([&entry.info]);
    let lines = lines.filter(|line| line.to_ascii_lowercase().contains("failed stores "));
    lines.flat_map(|line| trailing_numbers(line)).map(StoreId).collect()
}

/// The IDs at the end of the entry's detail lines that begin with `prefix`, in any case.
pub(crate) fn sorted_ids(entry: &RecoveryStage, prefix: &str) -> Vec<u64> {
    let lines = entry.details.iter().filter(|line| line.to_ascii_lowercase().starts_with(prefix));
    let mut ids: Vec<u64> = lines.flat_map(|line| trailing_numbers(line)).collect();
    ids.stable_sort();
    ids
}

/// The stores at the end of the lines that contain `phrase`.
fn stores_in_line(details: &[String], phrase: &str) -> Vec<StoreId> {
    let lines = details.iter().filter(|line| line.contains(phrase));
    lines.flat_map(|line| trailing_numbers(line)).map(StoreId).collect()
}

/// The numbers at the end of a line, such as `34, 44`. A number that is cut off by `…` is left out.
fn trailing_numbers(line: &str) -> Vec<u64> {
    let is_list_char = |c: char| c.is_ascii_digit() || ", …".contains(c);
    let begin = line.trim_end_matches(is_list_char).len();
    line[begin..].split(", ").filter_map(|number| number.trim().parse().ok()).collect()
}

/// Parses a time such as `2026-12-17 10:45:07.924` into seconds. Only differences are meaningful.
fn parse_time_s(text: &str) -> Option<u64> {
    // jiff's parser would add ten kilobytes to the page's download.
    let two_digits_at = |offset: usize| text.get(offset..offset + 2)?.parse().ok();
    let year = text.get(..4)?.parse().ok()?;
    let (month, day) = (two_digits_at(5)?, two_digits_at(8)?);
    let (hour, minute, second) = (two_digits_at(11)?, two_digits_at(14)?, two_digits_at(17)?);

    let date = jiff::civil::Date::new(year, month, day).ok()?;
    let moment = date.to_datetime(jiff::civil::Time::new(hour, minute, second, 0).ok()?);
    u64::try_from(moment.duration_since(jiff::civil::DateTime::MIN).as_secs()).ok()
}
