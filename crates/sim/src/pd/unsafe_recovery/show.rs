//! The output of `unsafe remove-failed-stores show`, in the wording of each release.

use crate::base::sorted::SortedMap;
use std::fmt::Display;

use super::{StoreProgress, UnsafeRecovery};
use crate::base::calendar::{UTC_OFFSET_MS, civil_date};
use crate::base::ids::{DAY, HOUR, MINUTE, Millis, SECOND, StoreId, WALL_CLOCK_START_MS};
use crate::base::region::Region;
use crate::base::release::{ShowWords, TiflashReports};
use crate::pd::operators::operator::format_go_duration;
use crate::proto::event::{RecoveryStage, StageOutput};
use crate::proto::message::{PeerReport, RecoveryPlan};

use super::error::RecoveryError;
use super::lost::Detection;

impl UnsafeRecovery {
    /// The entries that pd-ctl prints at `now`: one for each stage so far, then the progress.
    ///
    /// In the real PD, this request itself makes an overdue recovery time out. Here it changes
    /// nothing: the output anticipates the timeout, which the next store heartbeat triggers.
    pub fn show(&self, now: Millis) -> Vec<StageOutput> {
        if self.stage == RecoveryStage::Idle {
            let info = stage_info(self.stage, self.behaviors.for_display().show_words).to_owned();
            return vec![StageOutput { info, ..StageOutput::default() }];
        }
        let mut output = self.outputs.clone();
        if !self.stage.is_running() {
            return output;
        }

        // A running recovery ends the list with the progress of its round.
        if !self.is_overdue(now) || !self.ends_at_error() {
            output.push(self.report_status(now));
            return output;
        }

        // The recovery is overdue: show the stage that the timeout is going to lead to.
        let overdue = RecoveryError::Timeout { deadline: self.deadline };
        let error = Some(self.error.as_ref().unwrap_or(&overdue));
        if self.stage == RecoveryStage::ExitForceLeader {
            output.push(self.describe(RecoveryStage::Failed, error, now));
        } else {
            output.push(self.describe(RecoveryStage::ExitForceLeader, error, now));
            // In that new round no store has been sent its plan yet.
            let undispatched = self
                .recovery_stores
                .alive
                .iter()
                .map(|store| (*store, StoreProgress::NotDispatched));
            output.push(progress_entry(&undispatched.collect::<SortedMap<_, _>>(), now));
        }
        output
    }

    /// The entry that `show` prints for entering `stage`, with the current plans.
    /// PD: `changeStage`.
    pub(super) fn describe(
        &self,
        stage: RecoveryStage,
        error: Option<&RecoveryError>,
        now: Millis,
    ) -> StageOutput {
        let details = match stage {
            RecoveryStage::CollectReport => self.collect_lines(),
            RecoveryStage::ExitForceLeader => {
                error.map(|error| self.trigger_line(error)).into_iter().collect()
            }
            RecoveryStage::Finished => self.affected_lines(),
            RecoveryStage::Failed => self.failure_lines(now),
            RecoveryStage::Idle
            | RecoveryStage::TombstoneTiFlashLearner
            | RecoveryStage::ForceLeaderForCommitMerge
            | RecoveryStage::ForceLeader
            | RecoveryStage::DemoteFailedVoter
            | RecoveryStage::CreateEmptyRegion => Vec::new(),
        };
        let actions = self.plans.iter().map(|(store, plan)| (*store, action_lines(plan)));
        let actions: SortedMap<_, _> = actions.filter(|(_, lines)| !lines.is_empty()).collect();
        StageOutput { info: self.headline(stage, error), time: Some(now), actions, details }
    }

    /// The `info` line of a stage's entry.
    fn headline(&self, stage: RecoveryStage, error: Option<&RecoveryError>) -> String {
        let words = self.behaviors.for_display().show_words;
        let info = stage_info(stage, words);
        match (stage, words) {
            (RecoveryStage::CollectReport, ShowWords::OneString) => {
                format!("{info}: {}", self.failed_stores_line())
            }
            (RecoveryStage::Failed, _) => {
                let error = error.expect("a recovery fails only with an error");
                format!("{info}: {}", error_text(error, words))
            }
            (_, _) => info.to_owned(),
        }
    }

    /// The line that names the error which led to the ExitForceLeader stage.
    fn trigger_line(&self, error: &RecoveryError) -> String {
        let text = error_text(error, self.behaviors.for_display().show_words);
        if self.explains_failures() { format!("triggered by error: {text}") } else { text }
    }

    /// Whether `show` labels the error, and lists the stores that a failed recovery waited for.
    /// Both came with pd#5045, the change that also collects TiFlash's reports.
    fn explains_failures(&self) -> bool {
        self.behaviors.for_display().tiflash_reports == TiflashReports::Collected
    }

    /// The details of the CollectReport stage: the failed stores and the command's options.
    fn collect_lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        match self.behaviors.for_display().show_words {
            // These releases name the stores in the headline.
            ShowWords::OneString => {}
            ShowWords::Details | ShowWords::Capitals | ShowWords::CreatedRegions => {
                lines.push(self.failed_stores_line());
            }
        }
        if self.options.disable_paranoid_check {
            lines.push("paranoid check disabled".to_owned());
        }
        if let Some(seconds) = self.options.plan_timeout_s {
            let timeout = format_go_duration(seconds.saturating_mul(SECOND));
            lines.push(format!("plan execution timeout {timeout}"));
        }
        lines
    }

    fn failed_stores_line(&self) -> String {
        let failed = match self.behaviors.for_display().show_words {
            ShowWords::OneString | ShowWords::Details => "failed",
            ShowWords::Capitals | ShowWords::CreatedRegions => "Failed",
        };
        match self.recovery_stores.detection {
            Detection::Named => {
                format!("{failed} stores {}", comma_separated(&self.recovery_stores.named_failed))
            }
            Detection::Auto => format!("auto detect mode with no specified {failed} stores"),
        }
    }

    /// The summary of affected tables and created regions. PD: `getAffectedTableDigest`.
    fn affected_lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let meta_regions = &self.affected.meta_regions;
        if !meta_regions.is_empty() {
            lines.push(format!("affected meta regions: {}", comma_separated(meta_regions)));
        }
        let tables = &self.affected.tables;
        if !tables.is_empty() {
            lines.push(format!("affected table ids: {}", comma_separated(tables)));
        }
        if self.behaviors.for_display().show_words != ShowWords::CreatedRegions {
            return lines;
        }
        if self.created.is_empty() {
            lines.push("no newly created empty regions".to_owned());
        } else {
            lines.push(format!("newly created empty regions: {}", comma_separated(&self.created)));
        }
        lines
    }

    /// The details of the Failed stage: what was changed, and which reports are missing, if any.
    fn failure_lines(&self, now: Millis) -> Vec<String> {
        let mut lines = self.affected_lines();
        if self.explains_failures() && self.reports.len() != self.recovery_stores.alive.len() {
            lines.extend(self.report_status(now).details);
        }
        lines
    }

    /// How far the round has come. PD: `getReportStatus`.
    fn report_status(&self, now: Millis) -> StageOutput {
        progress_entry(&self.progress().collect::<SortedMap<_, _>>(), now)
    }
}

/// The entry that says which stores have reported in this round.
fn progress_entry(progress: &SortedMap<StoreId, StoreProgress>, now: Millis) -> StageOutput {
    let stores_with = |wanted: StoreProgress| {
        comma_separated(
            progress.iter().filter(|(_, state)| **state == wanted).map(|(store, _)| store),
        )
    };
    let total = progress.len();
    let reported = progress.values().filter(|state| **state == StoreProgress::Reported).count();
    if reported == total {
        let info = format!("Collected reports from all {total} alive stores");
        return StageOutput { info, time: Some(now), ..StageOutput::default() };
    }
    let details = vec![
        format!(
            "Stores that have not dispatched plan: {}",
            stores_with(StoreProgress::NotDispatched)
        ),
        format!("Stores that have reported to PD: {}", stores_with(StoreProgress::Reported)),
        format!("Stores that have not reported to PD: {}", stores_with(StoreProgress::Dispatched)),
    ];
    StageOutput {
        info: format!("Collecting reports from alive stores({reported}/{total})"),
        time: Some(now),
        actions: SortedMap::new(),
        details,
    }
}

impl ShowWords {
    /// The last stage of a recovery that has succeeded.
    pub fn finished(self) -> &'static str {
        match self {
            ShowWords::OneString | ShowWords::Details => "Unsafe recovery finished",
            ShowWords::Capitals | ShowWords::CreatedRegions => "Unsafe recovery Finished",
        }
    }
}

/// The fixed part of a stage's headline. PD: `changeStage`.
fn stage_info(stage: RecoveryStage, words: ShowWords) -> &'static str {
    use ShowWords::{Capitals, CreatedRegions, Details, OneString};
    match (stage, words) {
        (RecoveryStage::Idle, _) => "No on-going recovery.",
        (RecoveryStage::CollectReport, _) => "Unsafe recovery enters collect report stage",
        (RecoveryStage::TombstoneTiFlashLearner, _) => {
            "Unsafe recovery enters tombstone TiFlash learner stage"
        }
        (RecoveryStage::ForceLeaderForCommitMerge, _) => {
            "Unsafe recovery enters force leader for commit merge stage"
        }
        (RecoveryStage::ForceLeader, _) => "Unsafe recovery enters force leader stage",
        (RecoveryStage::DemoteFailedVoter, OneString | Details) => {
            "Unsafe recovery enters demote failed voter stage"
        }
        (RecoveryStage::DemoteFailedVoter, Capitals | CreatedRegions) => {
            "Unsafe recovery enters demote Failed voter stage"
        }
        (RecoveryStage::CreateEmptyRegion, _) => "Unsafe recovery enters create empty region stage",
        (RecoveryStage::ExitForceLeader, _) => "Unsafe recovery enters exit force leader stage",
        (RecoveryStage::Finished, words) => words.finished(),
        (RecoveryStage::Failed, OneString | Details) => "Unsafe recovery failed",
        (RecoveryStage::Failed, Capitals | CreatedRegions) => "Unsafe recovery Failed",
    }
}

/// The error in the release's wording. [`RecoveryError`] itself prints that of 7.5.
fn error_text(error: &RecoveryError, words: ShowWords) -> String {
    match (error, words) {
        (RecoveryError::FailedStoreHeard(store), ShowWords::OneString | ShowWords::Details) => {
            format!("Receive heartbeat from failed store {store}")
        }
        (_, _) => error.to_string(),
    }
}

/// The lines that describe one store's plan; none for an empty plan.
fn action_lines(plan: &RecoveryPlan) -> Vec<String> {
    let leaders = plan.force_leader.iter().map(|plan| {
        format!("force leader on regions: {}", comma_separated(&plan.enter_force_leaders))
    });
    let demotes = plan.demotes.iter().map(|demote| {
        let peers = demote.failed_voters.iter().map(|peer| format!("{{ {peer} }}"));
        format!("region {} demotes peers {}", demote.region, comma_separated(peers))
    });
    let tombstones =
        plan.tombstones.iter().map(|region| format!("tombstone the peer of region {region}"));
    // PD makes the text readable inside JSON: it replaces angle brackets, which JSON escapes.
    let creates = plan.creates.iter().map(|region| {
        let text = region_text(region).replace('<', "{ ").replace('>', "}");
        format!("create region {}: {text}", region.id)
    });
    leaders.chain(demotes).chain(tombstones).chain(creates).collect()
}

fn comma_separated<T: Display>(items: impl IntoIterator<Item = T>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

/// A region as protobuf's compact text, its keys in hexadecimal; zero fields are left out.
/// PD: `core.RegionToHexMeta`.
pub(super) fn region_text(region: &Region) -> String {
    let mut fields = vec![format!("id:{}", region.id)];
    for (name, key) in [("start_key", &region.start), ("end_key", &region.end)] {
        if !key.is_empty() {
            fields.push(format!("{name}:\"{key}\""));
        }
    }
    let epoch = [("conf_ver", region.epoch.conf_ver), ("version", region.epoch.version)];
    fields.push(format!("region_epoch:<{}>", number_fields(&epoch)));
    fields.extend(region.peers.iter().map(|peer| format!("peers:<{peer} >")));
    fields.join(" ")
}

/// A peer's report as protobuf's compact text.
pub(super) fn peer_report_text(report: &PeerReport) -> String {
    let hard_state = number_fields(&[("term", report.term), ("commit", report.commit)]);
    let last_index = number_fields(&[("last_index", report.last_index)]);
    let mut text = format!(
        "raft_state:<hard_state:<{hard_state}> {last_index}> region_state:<region:<{} > > ",
        region_text(&report.region)
    );
    for (name, is_set) in
        [("is_force_leader", report.is_force_leader), ("has_commit_merge", report.has_commit_merge)]
    {
        if is_set {
            text.push_str(&format!("{name}:true "));
        }
    }
    text + &number_fields(&[("applied_index", report.applied)])
}

/// Fields as protobuf's compact text has them: a space after each, zeros left out.
fn number_fields(fields: &[(&str, u64)]) -> String {
    let nonzero = fields.iter().filter(|(_, value)| *value != 0);
    nonzero.map(|(name, value)| format!("{name}:{value} ")).collect()
}

/// A time as Go prints it: local wall clock, zone, and the monotonic clock, which here counts from
/// the start of the run.
pub(super) fn go_time_text(time: Millis) -> String {
    let wall_ms = WALL_CLOCK_START_MS + time.0 + UTC_OFFSET_MS;
    let (year, month, day) = civil_date(wall_ms / DAY);
    let ms_of_day = wall_ms % DAY;
    // Go prints the fraction of a second without trailing zeros.
    let fraction = match ms_of_day % SECOND {
        0 => String::new(),
        ms => format!(".{ms:03}").trim_end_matches('0').to_owned(),
    };
    format!(
        "{year}-{month:02}-{day:02} {:02}:{:02}:{:02}{fraction} +0800 CST m=+{}.{:03}000000",
        ms_of_day / HOUR,
        ms_of_day / MINUTE % 60,
        ms_of_day / SECOND % 60,
        time.0 / SECOND,
        time.0 % SECOND
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::{PeerId, RegionId};
    use crate::base::region::{Key, Peer, PeerRole, RegionEpoch};

    #[test]
    fn a_moment_prints_as_in_go() {
        let text = go_time_text(Millis(600_500));
        assert_eq!(text, "2025-05-06 10:10:00.5 +0800 CST m=+600.500000000");
        let next_year = go_time_text(Millis(300 * DAY));
        assert!(next_year.starts_with("2026-03-02 10:00:00 +0800"), "{next_year}");
    }

    #[test]
    fn a_created_region_prints_as_in_pd() {
        let region = Region {
            id: RegionId(1),
            start: Key::new(b"z"),
            end: Key::default(),
            epoch: RegionEpoch { version: 1, conf_ver: 1 },
            peers: vec![Peer { id: PeerId(2), store: StoreId(5), role: PeerRole::Voter }],
        };
        let plan = RecoveryPlan { creates: vec![region], ..RecoveryPlan::default() };
        assert_eq!(
            action_lines(&plan),
            ["create region 1: id:1 start_key:\"7A\" region_epoch:{ conf_ver:1 version:1 } \
                 peers:{ id:2 store_id:5 }"]
        );
    }
}
