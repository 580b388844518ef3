//! Judges the `check` lines of a scenario, each at the moment when the line before it is done, and
//! tells what a scenario has not reckoned with.

use std::collections::BTreeMap;

use scenario::story::Health;
use scenario::{Bound, Claim, Condition, Issued, LineCheck, Measure, Origin, Request, Run, Wait};
use scenario::{FIRST_ELECTIONS, holds, measured, revision};
use serde::Serialize;
use sim::Cluster;
use tool_output::log;
use view::guide::{self, Verdict};
use view::{Lang, Projector};

/// PD moves no leader between two stores whose leader counts differ by this or less: it takes
/// `leaderTolerantSizeRatio`, which is 5, from the one, and adds it to the other.
const TOLERATED_LEADERS: u64 = 10;

/// The checks that apply to a run's first cluster, by the number of the line that they follow.
pub(crate) struct Checks(BTreeMap<usize, Vec<LineCheck>>);

#[derive(Clone, Debug, Serialize)]
pub(crate) struct CheckResult {
    pub(crate) line: usize,
    pub(crate) check: String,
    pub(crate) as_expected: bool,
    /// The number that the check compared, if it is about one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) found: Option<u64>,
    /// Whether the check says that the command is refused, or that the wait is in vain.
    #[serde(skip)]
    pub(crate) expects_failure: bool,
}

impl Checks {
    pub(crate) fn of(run: &Run) -> Checks {
        let (release, _) = run.record().worlds[0];
        let applies = |check: &&LineCheck| {
            check.releases.is_empty() || release.is_some_and(|of| check.releases.contains(&of))
        };
        let lines = run.scenario().steps.iter().flat_map(|step| &step.lines);
        let checks =
            lines.map(|line| (line.number, line.checks.iter().filter(applies).cloned().collect()));
        Checks(checks.collect())
    }

    /// Judges the checks after a request that has just been answered.
    pub(crate) fn judge(
        &self,
        issued: &Issued,
        answer: &str,
        failed: bool,
        cluster: &Cluster,
    ) -> Vec<CheckResult> {
        let Origin::Step { line, .. } = issued.origin else { return Vec::new() };
        let verdict = |check: &LineCheck| {
            let (is_so, found) = match &check.claim {
                Claim::Condition(condition @ Condition::Within(measure, _)) => {
                    (holds(condition, cluster), measured(measure, cluster))
                }
                Claim::Condition(condition) => (holds(condition, cluster), None),
                Claim::Refused(text) => (failed && contains(answer, text), None),
                Claim::Answer(text) => (contains(answer, text), None),
                Claim::Log(file, text) => {
                    let knobs = cluster.knobs();
                    let lines = cluster.events().iter().flat_map(|event| log::lines(event, &knobs));
                    let mut lines = lines.filter(|line| line.file == *file);
                    (lines.any(|line| contains(&line.without_time(), text)), None)
                }
            };
            CheckResult {
                line: check.number,
                check: check.to_string(),
                as_expected: is_so == check.holds,
                found,
                expects_failure: expects_failure(check, &issued.request),
            }
        };
        self.0.get(&line).into_iter().flatten().map(verdict).collect()
    }
}

/// The reasons why a wait has not reached its condition, in sentences.
pub(crate) fn obstacles(condition: &Condition, cluster: &Cluster) -> Vec<String> {
    let mut sentences = Vec::new();
    let leaders = |store| measured(&Measure::Leaders(store), cluster).unwrap_or(0);
    if let Condition::Within(measure, _) = condition {
        sentences.extend(measured(measure, cluster).map(|found| format!("Found {found}")));
    }
    let verdict = Verdict::of(&Projector::default().project(cluster));
    if verdict.health != guide::Health::Healthy {
        sentences.push(format!("State of the cluster: {}", verdict.finding(Lang::En)));
    }
    if let Condition::Within(Measure::Leaders(store), Bound::AtLeast(_)) = condition
        && cluster.store(*store).is_some_and(|store| store.is_running())
        && let Some(most) = cluster.stores().map(|store| leaders(store.id())).max()
        && most <= leaders(*store) + TOLERATED_LEADERS
    {
        sentences.push(format!(
            "PD balances leaders only between stores whose counts differ by more than \
             {TOLERATED_LEADERS}, and no store has more than {most}"
        ));
    }
    sentences
}

/// A warning if a run has ended with tables that cannot be written, and its file does not say so.
pub(crate) fn unexpected_outage(run: &Run) -> Option<String> {
    let (scenario, cluster) = (run.scenario(), &run.worlds()[0].cluster);
    // The library's failures are meant, and so is one that a reader is asked to repair.
    if revision::of(scenario).is_some() || scenario.exercise.is_some() {
        return None;
    }
    let steps = Vec::from_iter(scenario.steps.iter().filter(|step| !step.optional));
    let mut outcomes = steps.last()?.looks.iter().filter_map(|look| look.outcome.as_ref());
    if outcomes.any(|(health, _)| *health == Health::Broken) || run.now() < FIRST_ELECTIONS {
        return None;
    }

    // The last word on availability counts: an outage in the middle may have been meant to end.
    let mut claims = Vec::new();
    for check in steps.iter().flat_map(|step| &step.lines).flat_map(|line| &line.checks) {
        if let Claim::Condition(condition) = &check.claim {
            claims.push((condition, check.holds));
        }
    }
    let expected = run.expectation(0).into_iter().flat_map(|(expected, _)| &expected.checks);
    claims.extend(expected.map(|check| (&check.condition, check.holds)));
    let last = claims.into_iter().rfind(|(condition, _)| {
        matches!(condition, Condition::Writable(_) | Condition::AllLed | Condition::PdHasLeader)
    });
    if last.is_some_and(|(_, is_available)| !is_available) {
        return None;
    }

    let mut tables = Vec::from_iter(cluster.tidb().tables().map(|table| table.name.clone()));
    tables.retain(|table| !holds(&Condition::Writable(table.clone()), cluster));
    let first = tables.first()?;
    Some(format!(
        "warning: the scenario ends in an outage: {} cannot be written. If that is intended, end \
         it with `check not writable {first}`",
        tables.join(", ")
    ))
}

fn expects_failure(check: &LineCheck, request: &Request) -> bool {
    match (&check.claim, request) {
        (Claim::Refused(_), _) => check.holds,
        (Claim::Condition(denied), Request::Wait(Wait::Until { condition, .. })) => {
            !check.holds && denied == condition
        }
        _ => false,
    }
}

/// Ignores the layout of tables and JSON: each run of white space counts as one space.
fn contains(text: &str, part: &str) -> bool {
    text.split_whitespace().collect::<Vec<_>>().join(" ").contains(part)
}
