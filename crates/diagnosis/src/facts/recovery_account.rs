//! Reads PD's *account* of an unsafe recovery: the output of `unsafe remove-failed-stores show`.
//! It is a list of *entries*, each with a time, a headline (`info`) and detail lines.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::{RecoveryStage, Snapshot};
use sim::event::RecoveryStage as Stage;
use sim::health::RecoveryFacts;
use sim::ids::SECOND;
use sim::sorted::StableSort;
use sim::{RegionId, StoreId};

use crate::facts::recovery_failure::RecoveryFailure;

/// The state of the latest recovery that PD shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryAccount {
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
    /// The Regions outside tables that PD calls affected when it has ended.
    pub affected_meta: Vec<RegionId>,
}

impl RecoveryAccount {
    /// The latest recovery in the snapshot as PD describes it.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> Option<RecoveryAccount> {
        RecoveryAccount::parse(snapshot).map(|(account, _)| account)
    }

    /// The latest recovery in the snapshot, as facts for the health rules.
    pub(crate) fn facts(snapshot: &Snapshot) -> Option<RecoveryFacts> {
        let (account, actions) = RecoveryAccount::parse(snapshot)?;
        let begins_recovery =
            |entry: &&RecoveryStage| parse_stage(entry) == Some(Stage::CollectReport);
        let first_entry = snapshot.recovery.iter().rfind(begins_recovery);
        let started_s = first_entry.and_then(|entry| parse_time_s(&entry.time));
        let latest_s = snapshot.recovery.last().and_then(|entry| parse_time_s(&entry.time));
        let elapsed_ms = latest_s
            .zip(started_s)
            .map(|(latest_s, started_s)| latest_s.saturating_sub(started_s) * SECOND);

        let failure = RecoveryFailure::from_account(&account);
        Some(RecoveryFacts {
            blocking_stores: failure.map_or(Vec::new(), |failure| failure.stores()),
            stage: account.stage,
            elapsed_ms,
            named_stores: account.failed.into_iter().collect(),
            awaited_stores: [account.unheard, account.busy].concat(),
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

    /// Parses the latest recovery. Also returns PD's orders to the stores.
    pub(crate) fn parse(snapshot: &Snapshot) -> Option<(RecoveryAccount, RegionActions)> {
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
        let account = RecoveryAccount {
            stage: current_stage,
            error: entries.iter().find_map(parse_error),
            failed: parse_failed_stores(&entries[0]),
            unheard: stores_in_line(&last.details, "not dispatched plan"),
            busy: stores_in_line(&last.details, "not reported to PD"),
            lasted_s,
            affected_meta: sorted_ids(last, "affected meta regions")
                .into_iter()
                .map(RegionId)
                .collect(),
        };
        Some((account, actions))
    }
}

/// The orders that PD gave the stores during a recovery.
#[derive(Default)]
pub(crate) struct RegionActions {
    /// The Regions that got a force leader.
    pub(crate) forced: BTreeSet<RegionId>,
    /// The Regions of which a peer was destroyed.
    pub(crate) destroyed: BTreeSet<RegionId>,
    /// Whether the end of some line is missing, so that the sets may be incomplete.
    pub(crate) is_truncated: bool,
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
