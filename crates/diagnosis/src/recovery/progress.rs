//! How far a recovery is that PD carries out now, and where it departs from the plan.
//! `unsafe remove-failed-stores show` prints its course.

use std::collections::{BTreeMap, BTreeSet};

use sim::event::RecoveryStage as Stage;
use sim::health::RecoveryFacts;
use sim::ids::SECOND;
use sim::release::RecoveryTimeout;
use sim::sorted::Order;
use sim::store::StoreStatus;
use sim::{RegionId, StoreId, TableId};
use text::{Lang, list, text};

use crate::Plan;
use cluster_files::{RecoveryStage, Snapshot};

/// Stores send a heartbeat every 10 s, and report with the one after they have done what PD wants.
/// After 40 s, and since 8.5.7 after 60 s, PD asks again. PD: `storeRequestInterval`.
const USUAL_S: u64 = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    pub stage: Stage,
    /// What made it fail, in PD's words.
    pub error: Option<String>,
    /// The stores that PD gave up; none if it finds them itself.
    pub failed: BTreeSet<StoreId>,
    /// The stores that have not sent a heartbeat in this stage.
    pub unheard: Vec<StoreId>,
    /// The stores that have not yet done what PD wants in this stage.
    pub busy: Vec<StoreId>,
    /// For how many seconds the stage has lasted.
    pub lasted_s: u64,
    /// The Regions whose TiFlash replica was ahead of TiKV, and was destroyed.
    pub tiflash_ahead: Vec<RegionId>,
    /// Whether PD has marked stores as Tombstone since the files were saved: it does so with all
    /// that a command names, at once. PD: `RemoveFailedStores`.
    pub has_given_up: bool,
    /// The tables that PD calls affected when it has finished. It leaves out those in the middle of
    /// an emptied range.
    pub affected: Vec<TableId>,
    /// The Regions outside tables that PD calls affected then.
    pub affected_meta: Vec<RegionId>,
    /// Where it departs from what the files lead to expect.
    pub departures: Vec<Departure>,
}

/// Where a recovery departs from the plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Departure {
    /// PD waits for dead stores, which the command did not name: it will fail.
    Overlooked(Vec<StoreId>),
    /// The same on a release that ignores the timeout: it waits for ever (pd#6107).
    Hangs(Vec<StoreId>),
    /// PD waits for longer than usual.
    Slow(Vec<StoreId>),
    /// Regions got a leader by force that had a majority when the files were written.
    Unexpected(Vec<RegionId>),
    /// Regions have no majority, and got no leader.
    NotLed(Vec<RegionId>),
}

impl Progress {
    /// How far the recovery is that `show` printed last; `None` if nothing of one was read.
    pub fn of(snapshot: &Snapshot) -> Option<Progress> {
        let (mut progress, actions) = Progress::parse(snapshot)?;
        progress.compare(snapshot, &actions);
        Some(progress)
    }

    /// PD's account of the recovery, for the rules of the diagnosis.
    pub(crate) fn facts(snapshot: &Snapshot) -> Option<RecoveryFacts> {
        let (shown, actions) = Progress::parse(snapshot)?;
        let is_first = |entry: &&RecoveryStage| stage(entry) == Some(Stage::CollectReport);
        let begun = snapshot.recovery.iter().rfind(is_first).and_then(|it| moment_s(&it.time));
        let now = snapshot.recovery.last().and_then(|entry| moment_s(&entry.time));
        Some(RecoveryFacts {
            stage: shown.stage,
            lasted_ms: now.zip(begun).map(|(now, begun)| now.saturating_sub(begun) * SECOND),
            named: shown.failed.into_iter().collect(),
            awaited: [shown.unheard, shown.busy].concat(),
            destroyed: actions.destroyed.into_iter().collect(),
            affected: shown.affected,
        })
    }

    /// PD's account alone, not yet compared with the plan.
    fn parse(snapshot: &Snapshot) -> Option<(Progress, Actions)> {
        let begins = |entry: &RecoveryStage| stage(entry) == Some(Stage::CollectReport);
        let all = &snapshot.recovery;
        let first = all.iter().rposition(begins).unwrap_or(0);
        let course = &all[first..];
        let (now, entry) = course.iter().rev().find_map(|entry| Some((stage(entry)?, entry)))?;
        let last = course.last()?;
        let stores = |what| course.last().map_or_else(Vec::new, |entry| ids(&entry.details, what));
        let begun = moment_s(&entry.time);
        let lasted_s =
            moment_s(&last.time).zip(begun).map_or(0, |(to, from)| to.saturating_sub(from));
        let error = course.iter().find_map(|entry| {
            // Up to 6.2 PD gives the error alone.
            if let (Some(Stage::ExitForceLeader), Some(error)) =
                (stage(entry), entry.details.first())
            {
                return Some(error.trim_start_matches("triggered by error: ").to_owned());
            }
            let lines = entry.details.iter().chain([&entry.info]);
            let error = |line: &String| {
                let (before, error) = line.split_once(": ")?;
                let is_error =
                    before.ends_with("error") || before.to_ascii_lowercase().ends_with("failed");
                is_error.then(|| error.to_owned())
            };
            lines.filter_map(error).next()
        });
        let named = |text: &String| {
            text.to_ascii_lowercase().contains("failed stores ").then(|| numbers(text))
        };
        let lines = course[0].details.iter().chain([&course[0].info]);
        let failed = lines.filter_map(named).flatten().map(StoreId).collect();
        let affected = |what: &str| {
            let is_affected = |line: &&String| line.to_ascii_lowercase().starts_with(what);
            let mut ids: Vec<u64> =
                last.details.iter().filter(is_affected).flat_map(|line| numbers(line)).collect();
            ids.order();
            ids
        };
        let actions = Actions::of(course.iter().flat_map(|entry| entry.actions.values().flatten()));
        let progress = Progress {
            stage: now,
            error,
            failed,
            unheard: stores("not dispatched plan"),
            busy: stores("not reported to PD"),
            lasted_s,
            tiflash_ahead: Vec::new(),
            has_given_up: false,
            affected: affected("affected table ids").into_iter().map(TableId).collect(),
            affected_meta: affected("affected meta regions").into_iter().map(RegionId).collect(),
            departures: Vec::new(),
        };
        Some((progress, actions))
    }

    /// Looks where the files said something else.
    fn compare(&mut self, snapshot: &Snapshot, actions: &Actions) {
        let plan = Plan::of(snapshot, (!self.failed.is_empty()).then_some(&self.failed));
        let dead = snapshot.unheard();
        let (overlooked, slow): (Vec<StoreId>, Vec<StoreId>) =
            self.unheard.iter().partition(|store| dead.contains(store));
        let slow: Vec<StoreId> = slow.into_iter().chain(self.busy.iter().copied()).collect();
        let is_slow = USUAL_S < self.lasted_s && self.stage.is_running();
        let lost: BTreeSet<RegionId> =
            plan.majority_lost.iter().chain(&plan.all_voters_lost).copied().collect();
        let emptied: BTreeSet<RegionId> = plan.emptied.iter().copied().collect();
        let known: BTreeSet<RegionId> = snapshot.regions.iter().map(|region| region.id).collect();
        self.tiflash_ahead = (&actions.destroyed & &(&lost - &emptied)).into_iter().collect();
        // Files were saved later, and do not tell what was lost before, if all stores that were
        // named are Tombstone, or all Regions that got a leader by force have their majority.
        let is_gone = |store: &StoreId| {
            let store = snapshot.stores.get(store);
            store.is_none_or(|store| store.status == Some(StoreStatus::Tombstone))
        };
        let is_led = !actions.forced.is_empty() && actions.forced.is_disjoint(&lost);
        let is_later = !snapshot.stores.is_empty() && (is_led || self.failed.iter().all(is_gone));
        self.has_given_up = self.failed.iter().any(|store| !is_gone(store));
        let unexpected = (&(&actions.forced & &known) - &lost).into_iter();
        let unexpected = unexpected.filter(|_| !is_later).collect();
        let was_forced =
            Stage::ForceLeader < self.stage && self.error.is_none() && !actions.is_cut && !is_later;
        let not_led = &(&lost - &emptied) - &actions.forced;
        let not_led = not_led.into_iter().filter(|_| was_forced).collect();
        let waits = match snapshot.release().map(|release| release.knobs().recovery_timeout) {
            Some(RecoveryTimeout::Ignored) => Departure::Hangs,
            Some(RecoveryTimeout::Kept) | None => Departure::Overlooked,
        };
        let departures = [
            some(overlooked).map(waits),
            (is_slow && !slow.is_empty()).then_some(Departure::Slow(slow)),
            some(unexpected).map(Departure::Unexpected),
            some(not_led).map(Departure::NotLed),
        ];
        self.departures = departures.into_iter().flatten().collect();
    }

    /// The stage in a sentence.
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

    /// All of it in words, a sentence a line, the most important first.
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let stage = self.stage_text(lang);
        let waits: Vec<StoreId> = self.unheard.iter().chain(&self.busy).copied().collect();
        // The usual duration would reassure where the wait is for dead stores.
        let is_stuck = self
            .departures
            .iter()
            .any(|one| matches!(one, Departure::Hangs(_) | Departure::Overlooked(_)));
        let waits = (self.stage.is_running() && !is_stuck && !waits.is_empty())
            .then(|| text!(lang, "progress-waits", stores = list(lang, &waits)));
        let ahead = (!self.tiflash_ahead.is_empty()).then(|| {
            text!(lang, "progress-tiflash-ahead", regions = list(lang, &self.tiflash_ahead))
        });
        let departures = self.departures.iter().map(|departure| departure.text(lang));
        let meta = (!self.affected_meta.is_empty())
            .then(|| text!(lang, "progress-meta", regions = list(lang, &self.affected_meta)));
        let is_over = self.has_given_up && !self.stage.is_running();
        let save_again = is_over.then(|| lang.text("progress-save-again").to_owned());
        let lines = std::iter::once(stage).chain(departures).chain(waits).chain(ahead);
        lines.chain(meta).chain(save_again).collect()
    }
}

impl Departure {
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Departure::Overlooked(stores) => {
                text!(lang, "progress-overlooked", stores = list(lang, stores))
            }
            Departure::Hangs(stores) => text!(lang, "progress-hangs", stores = list(lang, stores)),
            Departure::Slow(stores) => text!(lang, "progress-slow", stores = list(lang, stores)),
            Departure::Unexpected(regions) => {
                text!(lang, "progress-unexpected", regions = list(lang, regions))
            }
            Departure::NotLed(regions) => {
                text!(lang, "progress-not-led", regions = list(lang, regions))
            }
        }
    }
}

/// What PD told the stores to do with Regions.
#[derive(Default)]
struct Actions {
    forced: BTreeSet<RegionId>,
    destroyed: BTreeSet<RegionId>,
    /// The end of some line is missing.
    is_cut: bool,
}

impl Actions {
    fn of<'a>(lines: impl Iterator<Item = &'a String>) -> Actions {
        let mut actions = Actions::default();
        for line in lines {
            let regions = numbers(line).into_iter().map(RegionId);
            if line.starts_with("force leader on regions") {
                actions.forced.extend(regions);
            } else if line.starts_with("tombstone the peer of region") {
                actions.destroyed.extend(regions);
            }
            actions.is_cut |= line.ends_with('…');
        }
        actions
    }
}

/// The stage that an entry begins, whatever the release. PD: `changeStage`.
fn stage(entry: &RecoveryStage) -> Option<Stage> {
    // Of this one people often paste the middle alone.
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
    stages.into_iter().find(|(begins, _)| info.starts_with(begins)).map(|(_, stage)| stage)
}

/// The stores of the line that says `what`.
fn ids(details: &[String], what: &str) -> Vec<StoreId> {
    let lines = details.iter().filter(|line| line.contains(what));
    lines.flat_map(|line| numbers(line)).map(StoreId).collect()
}

/// The numbers at the end of a line, such as `34, 44`. One that is cut is none.
fn numbers(line: &str) -> Vec<u64> {
    let is_list = |c: char| c.is_ascii_digit() || ", …".contains(c);
    let begin = line.trim_end_matches(is_list).len();
    line[begin..].split(", ").filter_map(|number| number.trim().parse().ok()).collect()
}

/// A moment such as `2026-12-17 10:45:07.924` in seconds. Only differences are meaningful.
fn moment_s(text: &str) -> Option<u64> {
    // jiff's parser would add ten kilobytes to the page's download.
    let field = |at: usize| text.get(at..at + 2)?.parse().ok();
    let day = jiff::civil::Date::new(text.get(..4)?.parse().ok()?, field(5)?, field(8)?).ok()?;
    let moment =
        day.to_datetime(jiff::civil::Time::new(field(11)?, field(14)?, field(17)?, 0).ok()?);
    u64::try_from(moment.duration_since(jiff::civil::DateTime::MIN).as_secs()).ok()
}

fn some<T>(items: Vec<T>) -> Option<Vec<T>> {
    (!items.is_empty()).then_some(items)
}
