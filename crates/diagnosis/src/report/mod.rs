//! The report on a real cluster. [`Report::new`] computes it once from a snapshot of the cluster's
//! files, and the submodules only present it: [`summary`] on one screen, [`lines`] in full,
//! [`json`] and [`plan_json`] as JSON, and [`script`] a cure as a Bash script. A *finding* is one
//! thing that the health rules found; a *fault* is a finding that is more than a note.
//!
//! `all_clear` decides whether the files are good enough for any good news.

pub(crate) mod all_clear;
mod columns;
mod description;
mod evidence_text;
pub mod json;
pub mod lines;
mod losses;
pub mod next_step;
mod problems;
mod replica_stages;
pub mod summary;
pub mod survival;
pub mod topology_json;
pub mod plan_json;
pub mod script;
mod script_results;
pub mod plan_report;

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::{MAX_AGE_MS, Problem, Snapshot};
use sim::health::{CheckSubject, Code, Diagnosis, Facts, Health, Severity};
use sim::ids::HOUR;
use sim::region::Peer;
use sim::{RegionId, Release, StoreId};
use text::{Lang, short_list, text};

use self::evidence_text::running_releases;
pub use self::problems::ReportProblem;
use crate::cure::commands::{PlannedCommand, StepTool};
use crate::cure::safeguards::{Cure, CureRefusal};
use crate::facts::given_up::GivenUpStores;
use crate::facts::last_copies::tombstones_to_keep;
use crate::facts::missing_input::MissingInput;
use crate::facts::tombstone_logs::{LogWithoutStop, TombstoneLogs, logged_stop};
use crate::findings::sample_diff::SampleDiff;
use crate::findings::stores::rebuild::RebuildOutlook;
use crate::findings::tiflash::stages::from_files::JudgedFiles;
use crate::findings::{CodeTraits, ExplainContext, Finding, outlook};
use crate::recovery::forecast::Forecast;
use crate::recovery::plan::{FailurePlan, MajorityVerdict};
use crate::recovery::steps::{draft_plan, start_cures};
use crate::recovery::tolerance::FailureLevel;
use crate::words::Wording;

/// The user's choices for a report.
#[derive(Clone, Debug, Default)]
pub struct ReportOptions {
    /// Exactly these stores count as failed. By default, those that PD does not hear from do.
    pub failed: Option<BTreeSet<StoreId>>,
    /// The releases on which a recovery is simulated. By default, the cluster's own and the latest.
    pub releases: Vec<Release>,
    /// Why some files could not be read.
    pub unread: Vec<String>,
    pub lang: Lang,
}

/// Everything that can be concluded from a cluster's files.
#[derive(Clone, Debug)]
pub struct Report<'a> {
    /// The parsed files.
    pub snapshot: &'a Snapshot,
    pub lang: Lang,
    pub health: Health,
    /// The reads, writes, queries and connections that fail, as clauses, the gravest first.
    pub losses: Vec<String>,
    /// The warnings about further keys for which PD knows no leader.
    pub leaderless: Vec<String>,
    has_lost_data: bool,
    pub(crate) tombstones_to_keep: BTreeSet<StoreId>,
    /// The given-up stores of which neither PD nor a log shows whether they run.
    stores_that_may_run: Vec<StoreId>,
    running_given_up_stores: Vec<StoreId>,
    logs_without_stop: Vec<LogWithoutStop>,
    /// Whether the files show all Regions, and of all stores whether they run.
    knows_stores_and_regions: bool,
    missing_input: MissingInput,
    /// The findings, the most important first.
    pub findings: Vec<Finding>,
    /// The subjects that the files do not cover.
    pub unchecked: Vec<UncheckedSubject>,
    /// The problems with the files themselves.
    pub problems: Vec<ReportProblem>,
    /// Whether a file could not be opened, or PD has failed to answer.
    has_unread_input: bool,
    /// The current time: see [`Report::note_age`].
    now_ms: Option<u64>,
    /// Whether a command is judged as of the files' own time, however old they are.
    pub judges_as_saved: bool,
    /// The consequences of the failed stores.
    pub plan: FailurePlan,
    /// The recovery, simulated on each release. Empty unless a majority is lost.
    pub forecasts: Vec<Forecast>,
    /// The unchecked steps of that recovery, from which the findings draft their cures.
    drafted_recovery: Vec<PlannedCommand>,
    /// That recovery, or what remains of it afterwards.
    pub(crate) recovery_cure: Result<Cure, CureRefusal>,
    /// The progress since an earlier sample: see [`Report::compare_with_earlier`].
    pub sample_diff: Option<SampleDiff>,
    /// The codes that do not count for [`Report::health_unless_muted`].
    pub muted: Vec<Code>,
}

/// A subject that could not be checked, mostly because its file is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UncheckedSubject {
    pub subject: CheckSubject,
    /// Whether the cluster cannot be called healthy without it.
    pub is_essential: bool,
}

impl<'a> Report<'a> {
    /// Applies the health rules to a snapshot, explains their findings, and plans the recovery.
    pub fn new(snapshot: &'a Snapshot, options: &ReportOptions) -> Report<'a> {
        let lang = options.lang;

        // Plan the unsafe recovery first, since the findings offer its steps as a cure. The steps
        // follow the first forecast, which by default is that of the cluster's own release.
        let plan = FailurePlan::new(snapshot, options.failed.as_ref());
        let forecasts = simulate_on_releases(snapshot, &plan, options);
        let facts = crate::facts::from_snapshot(snapshot);
        let draft = draft_plan(snapshot, &facts, &plan, forecasts.first());
        let drafted_recovery = draft.steps.clone();
        let recovery_cure = Cure::check(draft, snapshot, &facts);

        // Find the faults, and explain each with its causes and cures.
        let diagnosis = Diagnosis::from_facts(&facts);
        let files = JudgedFiles { snapshot, facts: &facts, diagnosis: &diagnosis };
        let context = ExplainContext {
            snapshot,
            facts: &facts,
            diagnosis: &diagnosis,
            plan: &plan,
            recovery_steps: &drafted_recovery,
            forecast: forecasts.first(),
            courses: &[],
            replica_stages: &files.replica_stages(),
            lang,
        };
        let findings = context.explain_all();

        // Note what the files lack.
        let logs_without_stop =
            TombstoneLogs::new(snapshot, facts.recovery.as_ref()).logs_without_stop();
        let mut problems = problems::find_problems(snapshot, options, &plan, &diagnosis);
        problems.extend(logs_without_stop.iter().cloned().map(ReportProblem::NoLoggedStop));
        let missing_input = MissingInput::new(snapshot, &facts);

        let mut report = Report {
            snapshot,
            lang,
            health: diagnosis.health,
            losses: losses::describe_losses(context),
            findings,
            unchecked: unchecked_subjects(snapshot, &diagnosis, missing_input),
            leaderless: losses::describe_leaderless(context),
            has_lost_data: context.has_lost_data(),
            tombstones_to_keep: tombstones_to_keep(snapshot, &facts, &diagnosis),
            stores_that_may_run: stores_that_may_run(snapshot, &facts, &logs_without_stop),
            running_given_up_stores: facts.running_given_up_stores.clone(),
            logs_without_stop,
            knows_stores_and_regions: facts.knows_stores
                && facts.knows_regions
                && facts.stores.values().all(|store| store.is_running().is_some()),
            missing_input,
            problems,
            has_unread_input: !options.unread.is_empty(),
            now_ms: None,
            judges_as_saved: false,
            plan,
            forecasts,
            drafted_recovery,
            recovery_cure,
            sample_diff: None,
            muted: Vec::new(),
        };
        report.health = report.verdict_for(diagnosis.health);
        report
    }

    /// How the full report words causes and evidence.
    pub fn wording(&self) -> Wording<'a> {
        Wording::full(self.snapshot, self.lang)
    }

    /// The problems with the files, in a sentence or two each.
    pub fn problem_texts(&self) -> Vec<String> {
        self.problems.iter().map(|problem| problem.text(self.lang)).collect()
    }

    /// The steps of the unsafe recovery, or what remains of them after it.
    pub fn recovery_steps(&self) -> &[PlannedCommand] {
        self.recovery_cure.as_ref().map_or(&[], |cure| &cure.steps)
    }

    /// Says why the plan's recovery, or a start in its place, is not offered.
    pub(crate) fn withheld_cures(&self) -> Vec<String> {
        let starts = start_cures(self.snapshot, &self.plan);
        let cures = starts.iter().chain([&self.recovery_cure]);
        let reasons = cures.filter_map(|cure| cure.as_ref().err()?.text(self.lang));
        reasons.collect::<BTreeSet<_>>().into_iter().map(str::to_owned).collect()
    }

    /// Whether TiUP's list contradicts PD's own answers about PD's members.
    fn is_pd_disputed(&self) -> bool {
        self.problems.iter().any(|problem| matches!(problem, ReportProblem::DisputedPdNodes(_)))
    }

    /// Gives the report the current time, in milliseconds since the Unix epoch. It then says if the
    /// files are old, and old files allow no command.
    pub fn note_age(&mut self, now_ms: u64) {
        self.now_ms = Some(now_ms);
        if self.is_over_an_hour_old() {
            self.problems.push(ReportProblem::Old);
        }
    }

    fn age_ms(&self) -> Option<u64> {
        Some(self.now_ms?.saturating_sub(self.snapshot.now_ms?))
    }

    pub(crate) fn is_over_an_hour_old(&self) -> bool {
        self.age_ms() > Some(HOUR)
    }

    /// Adds the progress since an `earlier` sample, and explains the findings anew in its light. It
    /// settles whether scale-ins, repairs and other findings end by themselves.
    pub fn compare_with_earlier(&mut self, earlier: &Snapshot) {
        let Report { snapshot, lang, .. } = *self;
        self.sample_diff = SampleDiff::between(earlier, snapshot, lang);
        let Some(diff) = &mut self.sample_diff else {
            return self.problems.push(ReportProblem::SamplesIncomparable);
        };

        // A learner that is pending in both samples is not just being moved.
        let mut facts = crate::facts::from_snapshot(snapshot);
        let mut earlier_facts = crate::facts::from_snapshot(earlier);
        if diff.is_conclusive() {
            facts.routine.lagging_peers.retain(|id| !earlier.pending_peers.contains(id));
            earlier_facts.routine.lagging_peers.retain(|id| !snapshot.pending_peers.contains(id));
        }

        let mut diagnosis = Diagnosis::from_facts(&facts);
        diff.allow_for_moves(&diagnosis, lang);
        facts.stores_with_stuck_work = diff.unreported_stuck_stores(earlier, snapshot, &diagnosis);
        // A recovery halts scheduling by design.
        if !facts.stores_with_stuck_work.is_empty() && !facts.is_recovering() {
            diagnosis = Diagnosis::from_facts(&facts);
        }

        // Saving the Regions again would not help. The verdict stays unknown: without a finished
        // recovery, the files do not show whether some store still serves these keys.
        if diff.do_gaps_last && !facts.has_lasting_gaps {
            facts.has_lasting_gaps = true;
            self.problems
                .retain(|problem| !matches!(problem, ReportProblem::InFiles(Problem::Gaps { .. })));
            self.problems.push(ReportProblem::SameGaps);
            self.missing_input = MissingInput::new(snapshot, &facts);
        }

        let earlier_diagnosis = Diagnosis::from_facts(&earlier_facts);
        let earlier_files =
            JudgedFiles { snapshot: earlier, facts: &earlier_facts, diagnosis: &earlier_diagnosis };
        let files = JudgedFiles { snapshot, facts: &facts, diagnosis: &diagnosis };
        let context = ExplainContext {
            snapshot,
            facts: &facts,
            diagnosis: &diagnosis,
            plan: &self.plan,
            recovery_steps: &self.drafted_recovery,
            forecast: self.forecasts.first(),
            courses: &[],
            replica_stages: &files.replica_stages_since(earlier_files, diff.elapsed_ms),
            lang,
        };
        let courses = outlook::courses(context, diff, earlier, &earlier_diagnosis);
        self.findings = ExplainContext { courses: &courses, ..context }.explain_all();
        diff.withdraw_estimates(&self.findings, lang);
        self.health = self.health.max(diagnosis.health);
    }

    /// The cluster's health if the muted findings and their consequences are ignored.
    pub fn health_unless_muted(&self) -> Health {
        if self.muted.is_empty() {
            return self.health;
        }
        let severities = self
            .findings
            .iter()
            .filter(|finding| !self.is_muted(finding))
            .map(|finding| finding.code.severity());
        // Muting can only improve the health, which is ordered from best to worst.
        self.health.min(match severities.max() {
            Some(Severity::Unavailable) => Health::Unavailable,
            Some(Severity::Degraded) => Health::Degraded,
            Some(Severity::Note) | None => self.verdict_for(Health::Healthy),
        })
    }

    /// Whether a finding is muted, by its own code or by that of its cause. An outage is muted only
    /// by its own code.
    pub fn is_muted(&self, finding: &Finding) -> bool {
        let is_outage = finding.code.severity() == Severity::Unavailable;
        self.muted.contains(&finding.code)
            || (!is_outage && finding.follows_from.is_some_and(|cause| self.muted.contains(&cause)))
    }

    /// Whether a finding says that this peer will never answer although its store runs.
    pub fn is_dead_on_living_store(&self, region: RegionId, peer: Peer) -> bool {
        let Report { snapshot, plan, findings, .. } = self;
        let is_behind =
            snapshot.down_peers.contains(&peer.id) || snapshot.pending_peers.contains(&peer.id);
        let mut dead_peer_findings = findings
            .iter()
            .filter(|finding| matches!(finding.code, Code::DeadLearner | Code::DeadPeer));
        let names_peer = |finding: &Finding| {
            finding.stores.contains(&peer.store) && finding.regions.binary_search(&region).is_ok()
        };
        // A store that is gone does not run, so its peers do not count here.
        is_behind && !plan.gone_stores.contains(&peer.store) && dead_peer_findings.any(names_peer)
    }

    /// The time of the latest heartbeat in the files, in UTC, to the second.
    pub fn time(&self) -> Option<jiff::Timestamp> {
        jiff::Timestamp::from_second(i64::try_from(self.snapshot.now_ms? / 1_000).ok()?).ok()
    }

    /// Phrases for the time of the files and for the releases in them, as far as those are known,
    /// and for the number of logs.
    pub fn origin(&self) -> Vec<String> {
        let mut parts = Vec::new();
        if let Some(time) = self.time() {
            let time = time.to_string().replace('T', " ").replace('Z', " UTC");
            parts.push(if self.is_over_an_hour_old() {
                text!(self.lang, "diagnosis-as-of-old", time)
            } else if self.age_ms() > Some(MAX_AGE_MS) {
                text!(self.lang, "diagnosis-as-of-minutes-ago", time)
            } else {
                text!(self.lang, "diagnosis-as-of", time)
            });
        }
        parts.push(running_releases(self.snapshot, self.lang));
        let Snapshot { logs_read, other_logs_read, quiet_logs, .. } = *self.snapshot;
        match logs_read + other_logs_read {
            0 => {}
            count if count == quiet_logs => {
                parts.push(text!(self.lang, "diagnosis-quiet-logs", count))
            }
            count => parts.push(text!(self.lang, "diagnosis-logs", count)),
        }
        parts.retain(|part| !part.is_empty());
        parts
    }

    /// The verdict in one line, with what users have lost. Without a loss, it names a finding.
    pub fn headline(&self) -> String {
        let lang = self.lang;
        let name = self.headline_finding().map(|finding| self.name_in_headline(finding));
        let losses = self.losses.iter().cloned();
        let losses = losses.reduce(|first, next| text!(lang, "advice-and", first, next));
        let finding = losses.or(name).unwrap_or_default();
        let verdict = match self.health {
            Health::Healthy if self.has_lost_data => text!(lang, "diagnosis-healthy-now"),
            Health::Healthy => text!(lang, "diagnosis-healthy"),
            Health::Unknown if self.awaits_new_pd_leader() => text!(lang, "diagnosis-new-leader"),
            Health::Unknown if self.is_pd_disputed() => text!(lang, "diagnosis-unknown-disputed"),
            Health::Unknown => text!(lang, "diagnosis-unknown"),
            Health::Degraded => text!(lang, "diagnosis-degraded", finding),
            Health::Unavailable => text!(lang, "diagnosis-unavailable", finding),
        };
        if self.has_lost_data { text!(lang, "diagnosis-after-loss", verdict) } else { verdict }
    }

    /// A finding's name. The commonest one would say too little without its stores.
    fn name_in_headline(&self, finding: &Finding) -> String {
        let Report { snapshot, lang, .. } = *self;
        let is_plain_silence =
            finding.code == Code::StoreDown && finding.specific_summary.is_none();
        match finding.stores[..] {
            [id] if is_plain_silence => {
                text!(lang, "summary-store-down", store = snapshot.describe_store(id, lang))
            }
            [_, _, ..] if is_plain_silence => {
                text!(lang, "summary-stores-down", count = finding.stores.len())
            }
            _ => finding.summary(lang).to_owned(),
        }
    }

    /// The finding that the first line names: an outage, even if it follows from another finding,
    /// or else the most important one.
    fn headline_finding(&self) -> Option<&Finding> {
        if self.health < Health::Degraded || !self.losses.is_empty() {
            return None;
        }
        let is_outage = |finding: &&Finding| finding.code.severity() == Severity::Unavailable;
        self.findings.iter().find(is_outage).or(self.findings.first())
    }

    /// Whether there is no verdict until the cluster has reported to PD's new leader.
    fn awaits_new_pd_leader(&self) -> bool {
        self.health == Health::Unknown
            && self.findings.iter().any(|finding| finding.code == Code::PdLeaderNew)
    }

    /// The commands whose output a verdict needs, and the files lack.
    pub fn missing_commands(&self) -> Vec<&'static str> {
        let missing = self.unchecked.iter().filter(|unchecked| unchecked.is_essential);
        missing.map(|unchecked| unchecked.command()).collect()
    }

    /// The files that could not be read whole.
    fn damaged_files(&self) -> Vec<&str> {
        let files = self.snapshot.problems.iter().filter_map(Problem::damaged_file);
        files.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// The warning for the first lines, if there are Tombstones whose data has to be kept.
    pub fn keep_data_warning(&self) -> Option<String> {
        let Report { snapshot, lang, .. } = *self;
        let stores: Vec<_> = self.tombstones_to_keep.iter().copied().collect();
        (!stores.is_empty()).then(|| {
            text!(lang, "diagnosis-keep-data", stores = snapshot.describe_stores(&stores, lang))
        })
    }

    /// Says that given-up stores may still run unseen, and how to find out.
    pub fn may_still_run_notice(&self) -> Option<String> {
        let count = self.stores_that_may_run.len();
        let stores = short_list(self.lang, &self.stores_that_may_run);
        (count > 0).then(|| text!(self.lang, "diagnosis-may-still-run", count, stores))
    }

    /// The first cure of each finding that calls for action, the most urgent first.
    pub(crate) fn first_cures(&self) -> Vec<(&Finding, &Cure)> {
        let errors = self.findings.iter().filter(|finding| finding.code == Code::ToolError);
        let findings = self.faults().chain(errors).filter(|finding| !self.is_muted(finding));
        let mut cures: Vec<_> =
            findings.filter_map(|finding| Some((finding, finding.recommended_cure()?))).collect();

        // Bringing a store, a link or a disk back protects the data, so TiFlash replicas wait.
        let position =
            |test: fn(Code) -> bool| cures.iter().position(|(finding, _)| test(finding.code));
        let tiflash = position(|code| matches!(code, Code::DeadLearner | Code::TiflashMissing));
        let restoring = position(|code| CodeTraits::from_code(code).cure_restores);
        if let (Some(tiflash), Some(restoring)) = (tiflash, restoring)
            && tiflash < restoring
        {
            cures[tiflash..=restoring].rotate_right(1);
        }
        cures
    }

    /// The cost of further failures; empty if the files do not tell.
    pub fn tolerance(&self) -> Vec<FailureLevel> {
        if !self.knows_survival() {
            return Vec::new();
        }
        self.plan.tolerance(self.snapshot)
    }

    /// The warning against an unsafe recovery, if someone might think of one although every Region
    /// is known to have its majority: requests fail, or Regions keep members that are gone.
    pub fn needless_recovery_warning(&self) -> Option<&'static str> {
        let keeps_dead_voters = |outlook: &RebuildOutlook| {
            let is_blocked = !outlook.causes().is_empty();
            is_blocked && outlook.regions_at_risk > 0
        };
        let keeps_dead_members = |finding: &Finding| {
            matches!(finding.code, Code::DeadPeer | Code::DeadLearner)
                || finding.rebuild.as_ref().is_some_and(keeps_dead_voters)
        };
        if self.losses.is_empty() && !self.faults().any(keeps_dead_members) {
            return None;
        }

        let keeps_majorities = self.faults().any(|finding| !finding.regions.is_empty())
            && self.plan_verdict() == MajorityVerdict::NoMajorityLost;
        if !keeps_majorities {
            None
        } else if self.losses.is_empty() {
            Some(self.lang.text("diagnosis-has-majority"))
        } else {
            // Beside an outage, the majorities would read as good news.
            Some(self.lang.text("summary-no-recovery"))
        }
    }

    /// The findings that are more than notes.
    pub fn faults(&self) -> impl Iterator<Item = &Finding> + Clone {
        self.findings.iter().filter(|finding| finding.code.severity() > Severity::Note)
    }
}

/// The subjects that further output would cover. A list that the files have whole is not among
/// them, even if something else keeps the rules from relying on it.
fn unchecked_subjects(
    snapshot: &Snapshot,
    diagnosis: &Diagnosis,
    missing: MissingInput,
) -> Vec<UncheckedSubject> {
    // A PD that is not bootstrapped has no stores and no Regions to ask for.
    if diagnosis.finding(Code::PdNotBootstrapped).is_some() {
        return Vec::new();
    }
    let mut subjects: BTreeMap<CheckSubject, bool> = diagnosis.unchecked.iter().copied().collect();
    if missing.needs_stores {
        subjects.insert(CheckSubject::Stores, true);
    } else if missing.awaits_reports {
        subjects.remove(&CheckSubject::Stores);
    }
    if missing.needs_members {
        // PD may be unable to answer, so its list of stores is asked for first.
        subjects.insert(CheckSubject::PdMembers, !missing.needs_stores);
    }
    if !snapshot.old_logs.is_empty() {
        subjects.insert(CheckSubject::Logs, false);
    }
    if may_lack_tiflash_rows(snapshot) {
        // The same query may give the same rows again, but the placement rules name every table
        // whose TiFlash replicas PD keeps.
        let was_essential = subjects.insert(CheckSubject::Tiflash, false) == Some(true);
        if was_essential {
            subjects.insert(CheckSubject::Placement, true);
        }
    }
    if snapshot.config.is_dr_auto_sync == Some(true) {
        subjects.insert(CheckSubject::DrAutoSync, false);
    }
    if !missing.needs_regions {
        subjects.remove(&CheckSubject::Regions);
    }
    subjects
        .into_iter()
        .map(|(subject, is_essential)| UncheckedSubject { subject, is_essential })
        .collect()
}

/// Whether the files have rows of `tiflash_replica`, but do not show that those are all.
fn may_lack_tiflash_rows(snapshot: &Snapshot) -> bool {
    let mut tables = snapshot.tiflash_replicas.keys();
    !snapshot.has_tiflash_replicas
        && tables.any(|table| !snapshot.tiflash_tables_from_rules.contains(table))
}

/// The given-up stores of which neither PD nor a log shows whether they run.
fn stores_that_may_run(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    logs_without_stop: &[LogWithoutStop],
) -> Vec<StoreId> {
    let mut stores = GivenUpStores::new(snapshot, facts.recovery.as_ref()).removed();
    stores.retain(|id| {
        !facts.running_given_up_stores.contains(id)
            && logged_stop(snapshot, *id).is_none()
            && logs_without_stop.iter().all(|log| log.stores != [*id])
    });
    stores
}

/// Simulates the plan's recovery on the releases that the user chose, or else on the default ones.
fn simulate_on_releases(
    snapshot: &Snapshot,
    plan: &FailurePlan,
    options: &ReportOptions,
) -> Vec<Forecast> {
    let releases = if options.releases.is_empty() {
        crate::releases::releases_to_simulate(snapshot)
    } else {
        options.releases.clone()
    };
    releases.into_iter().filter_map(|release| Forecast::simulate(snapshot, plan, release)).collect()
}

impl UncheckedSubject {
    /// The subject's name, translated.
    pub fn text(self, snapshot: &Snapshot, lang: Lang) -> String {
        if let Some(text) = self.old_logs_text(snapshot, lang) {
            return text;
        }
        let name = lang.text(match self.subject {
            CheckSubject::Stores => "subject-stores",
            CheckSubject::Regions => "subject-regions",
            CheckSubject::Tiflash if may_lack_tiflash_rows(snapshot) => "subject-tiflash-rows",
            CheckSubject::Tiflash => "subject-tiflash",
            CheckSubject::Placement => "subject-placement",
            CheckSubject::Disks => "subject-disks",
            CheckSubject::Limits => "subject-limits",
            CheckSubject::Schedulers => "subject-schedulers",
            CheckSubject::PdMembers => "subject-pd-members",
            CheckSubject::Logs => "subject-logs",
            CheckSubject::DrAutoSync => "subject-dr-auto-sync",
        });
        name.to_owned()
    }

    /// The words for the subject `Logs`, if logs were given that end too early.
    fn old_logs_text(self, snapshot: &Snapshot, lang: Lang) -> Option<String> {
        if self.subject != CheckSubject::Logs || snapshot.old_logs.is_empty() {
            return None;
        }
        Some(text!(lang, "subject-old-logs", files = short_list(lang, &snapshot.old_logs)))
    }

    /// The subject in a word or two, for a list. If the files have a part of it, the words say
    /// which part is missing.
    pub(crate) fn short_text(self, snapshot: &Snapshot, lang: Lang) -> String {
        if let Some(text) = self.old_logs_text(snapshot, lang) {
            return text;
        }
        let has_logs = snapshot.logs_read + snapshot.other_logs_read > 0;
        let name = lang.text(match self.subject {
            CheckSubject::Stores if !snapshot.stores.is_empty() => "short-subject-all-stores",
            CheckSubject::Regions if !snapshot.regions.is_empty() => "short-subject-all-regions",
            CheckSubject::Tiflash if may_lack_tiflash_rows(snapshot) => {
                "short-subject-tiflash-rows"
            }
            CheckSubject::Logs if has_logs => "short-subject-tikv-logs",
            CheckSubject::Stores => "short-subject-stores",
            CheckSubject::Regions => "short-subject-regions",
            CheckSubject::Tiflash => "short-subject-tiflash",
            CheckSubject::Placement => "short-subject-placement",
            CheckSubject::Disks => "subject-disks",
            CheckSubject::Limits => "short-subject-limits",
            CheckSubject::Schedulers => "short-subject-schedulers",
            CheckSubject::PdMembers => "short-subject-pd-members",
            CheckSubject::Logs => "short-subject-logs",
            CheckSubject::DrAutoSync => "short-subject-dr-auto-sync",
        });
        name.to_owned()
    }

    /// Where its command is typed.
    pub fn tool(self) -> StepTool {
        if self.subject == CheckSubject::Tiflash { StepTool::Sql } else { StepTool::Shell }
    }

    /// The command that prints the missing information.
    pub fn command(self) -> &'static str {
        match self.subject {
            CheckSubject::Stores | CheckSubject::Disks => {
                "pd-ctl store --state Up,Offline,Tombstone"
            }
            CheckSubject::Regions => "pd-ctl region",
            CheckSubject::Tiflash => "SELECT * FROM information_schema.tiflash_replica;",
            CheckSubject::Placement => "pd-ctl config placement-rules show",
            CheckSubject::Limits => "pd-ctl config show",
            CheckSubject::Schedulers => "pd-ctl scheduler show",
            CheckSubject::PdMembers => "pd-ctl health",
            CheckSubject::Logs => "tail -n 10000 tikv.log",
            CheckSubject::DrAutoSync => {
                "curl http://PD_HOST:2379/pd/api/v1/replication_mode/status"
            }
        }
    }
}
