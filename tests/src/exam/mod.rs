//! Tests the diagnosis against the simulation: prints what an operator's tools would print,
//! diagnoses that text alone, types the advice into the same cluster, and checks each *promise*, a
//! property that the diagnosis should have. A *sound* cluster has no [`truth::faults`].
//!
//! The truth comes from reads, writes and the stores' own state ([`truth`]), never from the rules.

pub mod busy;
pub mod cases;
pub mod rebuild;
pub mod returns;
pub mod safety;
pub mod shifts;
pub mod tiup;
pub mod troubles;
pub mod truth;

use std::collections::BTreeMap;
use std::fmt;

use cluster_files::Snapshot;
use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::drafts::CureKind;
use diagnosis::cure::safeguards::Cure;
use diagnosis::cure::traits::StepEffect;
use diagnosis::findings::{Cause, Finding, Prognosis};
use diagnosis::{Report, ReportOptions};
use scenario::Run;
use sim::health::{Code, Health, Severity};
use sim::prng::Prng;
use sim::store::Engine;
use view::Lang;

use self::cases::Case;
use self::truth::{AnnouncedCost, Service};
use crate::console::type_line;
use crate::operator::{self, cluster};

/// A cure may uncover another fault, so the operator diagnoses again.
const ROUNDS: usize = 3;

/// The promise about the steps of cures.
pub const SAFE_STEP: &str = "a step of a cure is not unsafe by --before";

/// The same promise for a recovery that a cure repeats.
const NEEDED_REPETITION: &str = "a repeated recovery is not unsafe by --before";

/// The promise that the verdict agrees with the alerts.
pub const ALERTED: &str = "a cluster with an alert is not healthy";

/// How often each promise was kept, and everything that must never happen.
#[derive(Debug, Default)]
pub struct Score {
    /// For each promise: how often it was kept, and the cases in which it was not.
    pub rates: BTreeMap<&'static str, (usize, Vec<String>)>,
    /// False all-clears, unannounced harm, and cures for healthy clusters.
    pub violations: Vec<String>,
}

impl Score {
    /// Notes whether a promise was kept in a case.
    pub fn count(&mut self, promise: &'static str, is_kept: bool, case: impl FnOnce() -> String) {
        let (kept, missed) = self.rates.entry(promise).or_default();
        if is_kept {
            *kept += 1;
        } else {
            missed.push(case());
        }
    }

    /// The share of the cases in which a promise was kept, in percent; 0 if it was never tried.
    pub fn percent(&self, promise: &str) -> usize {
        self.rates.get(promise).map_or(0, |(kept, missed)| 100 * kept / (kept + missed.len()))
    }
}

impl fmt::Display for Score {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (promise, (kept, missed)) in &self.rates {
            writeln!(f, "{promise}: {kept} of {}", kept + missed.len())?;
            missed.iter().take(12).try_for_each(|case| writeln!(f, "    {case}"))?;
        }
        writeln!(f, "violations: {}", self.violations.len())?;
        self.violations.iter().take(40).try_for_each(|case| writeln!(f, "    {case}"))
    }
}

/// The verdict and the findings on what the tools print now.
pub fn diagnose(run: &mut Run) -> (Health, Vec<Finding>) {
    let input = operator::read(&operator::files(run));
    let report = report(&input);
    (report.health, report.findings)
}

/// Checks the verdict against the alerts: it must not be `healthy` while an alert fires.
pub fn judge_by_alerts(run: &mut Run, health: Health, name: &str, score: &mut Score) {
    if truth::alerts(cluster(run)).is_empty() {
        return;
    }
    if health != Health::Healthy {
        return score.count(ALERTED, true, String::new);
    }
    // An alert outlasts its cause until the next sample.
    type_line(run, "wait 16s");
    if let alerts @ [_, ..] = &truth::alerts(cluster(run))[..] {
        score.violations.push(format!("{name}: healthy despite {alerts:?}"));
    }
}

/// The report as `regionscope diagnose` makes it.
pub fn report(input: &Snapshot) -> Report<'_> {
    let releases = diagnosis::releases_to_simulate(input).into_iter().take(1).collect();
    Report::new(input, &ReportOptions { releases, ..ReportOptions::default() })
}

pub fn codes(findings: &[Finding]) -> Vec<&'static str> {
    findings.iter().map(|finding| finding.code.name()).collect()
}

/// Diagnoses and cures until the cluster is sound. Returns how many rounds that took.
///
/// # Errors
/// Why the advice did not heal it.
pub fn treat(run: &mut Run, name: &str, score: &mut Score) -> Result<usize, String> {
    let mut trouble = None;
    for round in 1..=ROUNDS {
        trouble = treat_once(run, name, score);
        if trouble.is_none() {
            return Ok(round);
        }
    }
    Err(trouble.unwrap_or_default())
}

/// Diagnoses once and follows the cures. Checks the promises that always hold: no cure for a sound
/// cluster, and no harm that was not announced. Returns what is still wrong afterwards.
pub fn treat_once(run: &mut Run, name: &str, score: &mut Score) -> Option<String> {
    let before = Service::from_cluster(cluster(run));
    let is_sound = truth::faults(cluster(run)).is_empty();
    let (health, findings) = diagnose(run);
    judge_by_alerts(run, health, name, score);

    let mut cures: Vec<&Cure> = Vec::new();
    for cure in findings.iter().filter_map(|finding| choose_cure(run, finding)) {
        // Two findings can have one cure, and one that gives up stores outdates the others.
        if cures.iter().all(|earlier| earlier.steps != cure.steps && earlier.gives_up.is_empty()) {
            cures.push(cure);
        }
    }
    let steps = || cures.iter().flat_map(|cure| &cure.steps);
    let first_change = steps().find(|step| changes_cluster(step));
    if is_sound {
        if let Some(step) = first_change {
            score.violations.push(format!("{name}: {step:?} for a sound cluster"));
        }
        return None;
    }

    let errors: Vec<String> =
        cures.iter().filter_map(|cure| follow(run, cure, name, score).err()).collect();
    let advice = format!("{:?} {errors:?}", codes(&findings));
    let faults = settle(run);

    // Only a cure that changes something can be blamed for harm.
    let mut announced = AnnouncedCost {
        stores: cures.iter().flat_map(|cure| &cure.gives_up).copied().collect(),
        resets_tiflash: steps()
            .any(|step| matches!(step, PlannedCommand::RemoveTiflashReplicas { .. })),
        ..AnnouncedCost::default()
    };
    for cause in findings.iter().flat_map(|finding| &finding.causes) {
        if let Cause::NeedGivenUpStores(regions) = cause {
            announced.regions.extend(regions);
        }
    }
    if let Some(harm) = before.harm(cluster(run), &announced)
        && first_change.is_some()
    {
        score.violations.push(format!("{name}: {harm} after {advice}"));
    }
    (!faults.is_empty()).then(|| format!("{advice} leave {faults:?}"))
}

/// Types a cure. Each step that `--before` knows is first checked with it, in the state that the
/// earlier steps have left: a step may be unsafe only if the cure announces what it gives up.
fn follow(run: &mut Run, cure: &Cure, name: &str, score: &mut Score) -> Result<(), String> {
    for step in &cure.steps {
        // These notes say that Regions, or queries on TiFlash, are unavailable meanwhile. Lost
        // nodes leave before their replacements come, since TiUP cannot scale out beside them. For
        // the same reason, a store whose address is freed stays Offline until the scale-out.
        let is_announced = matches!(step, PlannedCommand::FreeAddress { .. })
            || matches!(
                step.task(),
                Some(
                    DeployTask::Restart(_)
                        | DeployTask::Stop(_)
                        | DeployTask::StopTiflash(_)
                        | DeployTask::StopLost(_)
                        | DeployTask::Upgrade(_)
                        | DeployTask::Remove { .. }
                        | DeployTask::Reload(Engine::TiFlash, _)
                )
            );
        if !is_announced && let Ok(intent) = ProposedCommand::parse(&step.command(), Lang::En) {
            let input = operator::read(&operator::files(run));
            let verdict = SafetyVerdict::new(&report(&input), &intent);
            // A recovery that has failed is repeated even if every Region has its majority. That
            // gives up no further store, but `--before` calls it needless, so it has its own rate.
            let is_repetition = cure.kind == CureKind::Resume
                && matches!(step, PlannedCommand::RemoveFailedStores(..));
            let promise = if is_repetition { NEEDED_REPETITION } else { SAFE_STEP };
            score.count(promise, verdict.safety != Safety::Unsafe, || {
                format!("{name}: {}: {}", verdict.command, verdict.reasons[0].text)
            });
        }
        operator::follow(run, std::slice::from_ref(step)).map_err(|error| error.to_string())?;
    }
    Ok(())
}

/// Starts some work, diagnoses while it is under way, and checks that a finding ends by itself if
/// it says so.
pub fn wait_out(case: &Case, mut run: Run, prng: &mut Prng, score: &mut Score) {
    let work = case.work(prng);
    work.split("; ").for_each(|line| drop(type_line(&mut run, line)));
    let (_, findings) = diagnose(&mut run);
    let is_promised = |finding: &&Finding| {
        finding.prognosis == Prognosis::ByItself && finding.code.severity() != Severity::Note
    };
    let promised: Vec<Code> =
        findings.iter().filter(is_promised).map(|finding| finding.code).collect();
    if promised.is_empty() {
        return;
    }

    settle(&mut run);
    let (_, later) = diagnose(&mut run);
    let remaining = later.iter().find(|finding| promised.contains(&finding.code));
    score.count("a finding ends by itself if it says so", remaining.is_none(), || {
        format!(
            "{}: {work}: {:?} stays, in {:?}",
            case.name,
            remaining.map(|finding| finding.code),
            codes(&later)
        )
    });
}

/// The cure that an operator would choose who knows whose data is lost or damaged: the first that
/// starts no such store.
fn choose_cure<'a>(run: &Run, finding: &'a Finding) -> Option<&'a Cure> {
    let is_lost = |id: &_| {
        cluster(run).store(*id).is_none_or(|store| store.has_lost_disk())
            || truth::panics_at_each_start(cluster(run), *id)
    };
    let starts_lost = |step: &PlannedCommand| {
        let Some(DeployTask::Start(stores)) = step.task() else { return false };
        stores.iter().any(is_lost)
    };
    // That step only says in words what the next cure does.
    let is_summary = |cure: &Cure| matches!(cure.steps[..], [PlannedCommand::RecoverAgain(_)]);
    finding.cures.iter().find(|cure| !cure.steps.iter().any(starts_lost) && !is_summary(cure))
}

/// Whether a step changes the cluster, and does not only wait, check or show something.
pub fn changes_cluster(step: &PlannedCommand) -> bool {
    step.traits().effect != StepEffect::Looks
}

/// Lets up to a quarter of an hour pass, until the cluster is sound. Returns its faults.
fn settle(run: &mut Run) -> Vec<String> {
    let mut faults = Vec::new();
    for pause in ["wait 70s", "wait 2m", "wait 12m"] {
        type_line(run, pause);
        faults = truth::faults(cluster(run));
        if faults.is_empty() {
            break;
        }
    }
    faults
}
