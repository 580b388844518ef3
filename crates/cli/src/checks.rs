//! Judges the `check` lines of a scenario, each at the moment when the line before it is done.

use std::collections::BTreeMap;

use scenario::{Claim, Condition, Issued, LineCheck, Origin, Request, Run, Wait};
use serde::Serialize;
use sim::Cluster;
use view::console::log;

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
            let (holds, found) = match &check.claim {
                Claim::Condition(condition @ Condition::Within(measure, _)) => {
                    (scenario::holds(condition, cluster), scenario::measured(measure, cluster))
                }
                Claim::Condition(condition) => (scenario::holds(condition, cluster), None),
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
                as_expected: holds == check.holds,
                found,
                expects_failure: expects_failure(check, &issued.request),
            }
        };
        self.0.get(&line).into_iter().flatten().map(verdict).collect()
    }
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
