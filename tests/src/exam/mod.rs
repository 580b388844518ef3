//! The simulation examines the diagnosis. It prints what an operator's tools would print, has that
//! text alone diagnosed, types the advice into the same cluster, and checks each promise.
//!
//! The truth comes from reads, writes and the stores' own state ([`truth`]), never from the rules.

pub mod busy;
pub mod cases;
pub mod gate;
pub mod truth;

use std::collections::BTreeMap;
use std::fmt;

use cluster_files::Snapshot;
use diagnosis::before::{Gate, Intent, Safety};
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::Task;
use diagnosis::findings::{Cure, Finding, Prognosis};
use diagnosis::{Options, Report};
use scenario::Run;
use sim::health::{Code, Health, Severity};
use sim::prng::Prng;
use sim::store::Engine;
use view::Lang;

use self::cases::Case;
use self::truth::Service;
use crate::console::type_line;
use crate::operator::{self, cluster};

/// A cure may uncover another fault, so the operator diagnoses again.
const ROUNDS: usize = 3;

/// The promise about the steps of cures.
pub const SAFE_STEP: &str = "a step of a cure is not unsafe by --before";

/// The promise of the second judge.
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
        *kept += usize::from(is_kept);
        missed.extend((!is_kept).then(case));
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

/// The second judge: the verdict on this moment must not be `healthy` while an alert fires.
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
    let releases = diagnosis::releases(input).into_iter().take(1).collect();
    Report::of(input, &Options { releases, ..Options::default() })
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

/// Follows one diagnosis, and checks the promises that hold at any moment: no cure for a sound
/// cluster, and no harm that was not announced. Returns what is wrong afterwards.
pub fn treat_once(run: &mut Run, name: &str, score: &mut Score) -> Option<String> {
    let before = Service::of(cluster(run));
    let is_sound = truth::faults(cluster(run)).is_empty();
    let (health, findings) = diagnose(run);
    judge_by_alerts(run, health, name, score);
    let mut cures: Vec<&Cure> = Vec::new();
    for cure in findings.iter().filter_map(|finding| choose(run, finding)) {
        // Two findings can have one cure, and one that gives up stores outdates the others.
        let is_next = cures.iter().all(|it| it.steps != cure.steps && it.gives_up.is_empty());
        cures.extend(is_next.then_some(cure));
    }
    let steps = || cures.iter().flat_map(|cure| &cure.steps);
    let change = steps().find(|step| changes(step));
    if is_sound {
        score.violations.extend(change.map(|it| format!("{name}: {it:?} for a sound cluster")));
        return None;
    }
    let errors =
        Vec::from_iter(cures.iter().filter_map(|cure| follow(run, cure, name, score).err()));
    let advice = format!("{:?} {errors:?}", codes(&findings));
    let faults = settle(run);
    let announced = cures.iter().flat_map(|cure| &cure.gives_up).copied().collect();
    let is_reset = steps().any(|step| matches!(step, PlannedCommand::RemoveTiflashReplicas(_)));
    let harm = before.harm(cluster(run), &announced, is_reset).filter(|_| change.is_some());
    score.violations.extend(harm.map(|harm| format!("{name}: {harm} after {advice}")));
    (!faults.is_empty()).then(|| format!("{advice} leave {faults:?}"))
}

/// Types a cure. Before each step that `--before` knows, it asks in the state that the earlier
/// steps have left: a step may be unsafe only if the cure says what it gives up.
fn follow(run: &mut Run, cure: &Cure, name: &str, score: &mut Score) -> Result<(), String> {
    for step in &cure.steps {
        // These notes say that Regions, or queries on TiFlash, are unavailable meanwhile. Lost
        // nodes leave before their replacements come, since TiUP cannot scale out beside them.
        let is_announced = matches!(
            step.task(),
            Some(
                Task::Restart(_)
                    | Task::Stop(_)
                    | Task::Upgrade(_)
                    | Task::Remove { .. }
                    | Task::Reload(Engine::TiFlash, _)
            )
        );
        if let (Ok(intent), false) = (Intent::parse(&step.command(), Lang::En), is_announced) {
            let input = operator::read(&operator::files(run));
            let gate = Gate::of(&report(&input), &intent);
            score.count(SAFE_STEP, gate.safety != Safety::Unsafe, || {
                format!("{name}: {}: {}", gate.command, gate.reasons[0].text)
            });
        }
        operator::follow(run, std::slice::from_ref(step))?;
    }
    Ok(())
}

/// Starts some work, diagnoses while it is under way, and checks that a finding ends by itself if
/// it says so.
pub fn wait_out(case: &Case, mut run: Run, prng: &mut Prng, score: &mut Score) {
    let work = case.work(prng);
    work.split("; ").for_each(|line| drop(type_line(&mut run, line)));
    let (_, findings) = diagnose(&mut run);
    let is_promised =
        |it: &&Finding| it.prognosis == Prognosis::ByItself && it.code.severity() != Severity::Note;
    let promised: Vec<Code> = findings.iter().filter(is_promised).map(|it| it.code).collect();
    if promised.is_empty() {
        return;
    }
    settle(&mut run);
    let (_, later) = diagnose(&mut run);
    let left = later.iter().find(|finding| promised.contains(&finding.code));
    score.count("a finding ends by itself if it says so", left.is_none(), || {
        format!("{}: {work}: {:?} stays, in {:?}", case.name, left.map(|it| it.code), codes(&later))
    });
}

/// The cure that an operator takes, who knows which disks are lost.
fn choose<'a>(run: &Run, finding: &'a Finding) -> Option<&'a Cure> {
    let is_lost = |id: &_| cluster(run).store(*id).is_none_or(|store| store.has_lost_disk());
    let starts_lost = |step: &PlannedCommand| {
        let Some(Task::Start(stores)) = step.task() else { return false };
        stores.iter().any(is_lost)
    };
    // That step only says in words what the next cure does.
    let is_summary = |cure: &Cure| matches!(cure.steps[..], [PlannedCommand::RecoverAgain(_)]);
    finding.cures.iter().find(|cure| !cure.steps.iter().any(starts_lost) && !is_summary(cure))
}

pub fn changes(step: &PlannedCommand) -> bool {
    use PlannedCommand::{CheckMount, CheckTable, FindRegion, Save, ShowOperators};
    step.until().is_none()
        && !matches!(step, Save(_) | ShowOperators | CheckTable(_) | CheckMount | FindRegion(_))
        && !matches!(step.task(), Some(Task::Display | Task::CheckTopology))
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
