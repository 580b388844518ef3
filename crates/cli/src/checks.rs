//! Evaluates the `check` lines of a scenario, each as soon as the line before it is done. Also
//! explains failures that the scenario does not expect: a wait that times out, or a final outage.

use std::collections::BTreeMap;

use figure::story::line_checks;
use scenario::story::StatedHealth;
use scenario::{
    Bound, Claim, ClusterMeasure, Condition, IssuedRequest, LineCheck, RequestOrigin, Run,
};
use scenario::{FIRST_ELECTIONS, Step, holds, measure_value, revision};
use serde::Serialize;
use sim::{Cluster, StoreId};
use view::judgement::{Health, Verdict};
use view::{Lang, Projector};

/// PD moves no leader between two stores whose leader counts differ by this or less: it subtracts
/// `leaderTolerantSizeRatio`, which is 5, from the source store, and adds it to the target.
const TOLERATED_LEADERS: u64 = 10;

/// The checks that apply to a run's first cluster, by the number of the line that they follow.
pub(crate) struct LineChecks(BTreeMap<usize, Vec<LineCheck>>);

/// The result of one `check` line.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct CheckResult {
    pub(crate) line: usize,
    pub(crate) check: String,
    pub(crate) as_expected: bool,
    /// The number that the check compared, if it is about one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) found: Option<u64>,
    /// Whether the check expects the command to be refused, or the wait to time out.
    #[serde(skip)]
    pub(crate) expects_failure: bool,
}

impl LineChecks {
    /// Collects the scenario's checks, except those that are limited to other releases.
    pub(crate) fn from_run(run: &Run) -> LineChecks {
        let release = run.record().clusters[0].release;
        let applies = |check: &&LineCheck| line_checks::applies_to(check, release);

        let mut by_line = BTreeMap::new();
        for line in run.scenario().steps.iter().flat_map(|step| &step.lines) {
            by_line.insert(line.line_number, line.checks.iter().filter(applies).cloned().collect());
        }
        LineChecks(by_line)
    }

    /// Evaluates the checks that follow a request, which has just got this `answer`. A request that
    /// was typed, and is not a line of a step, has no checks.
    pub(crate) fn evaluate_after(
        &self,
        issued: &IssuedRequest,
        answer: &str,
        has_failed: bool,
        cluster: &Cluster,
    ) -> Vec<CheckResult> {
        let RequestOrigin::Step { line, .. } = issued.origin else { return Vec::new() };
        let LineChecks(by_line) = self;
        let Some(checks) = by_line.get(&line) else { return Vec::new() };

        let evaluate = |check: &LineCheck| {
            // The result of a check on a number also shows that number.
            let measured_value = match &check.claim {
                Claim::Condition(Condition::Within(measure, _)) => measure_value(measure, cluster),
                Claim::Condition(_) | Claim::Refused(_) | Claim::Answer(_) | Claim::Log(..) => None,
            };
            CheckResult {
                line: check.line_number,
                check: check.to_string(),
                as_expected: line_checks::is_met(check, answer, has_failed, cluster),
                found: measured_value,
                expects_failure: line_checks::expects_failure(check, &issued.request),
            }
        };
        checks.iter().map(evaluate).collect()
    }
}

/// Sentences that explain why a wait timed out before `condition` held.
pub(crate) fn explain_timeout(condition: &Condition, cluster: &Cluster) -> Vec<String> {
    let mut sentences = Vec::new();
    if let Condition::Within(measure, _) = condition
        && let Some(value) = measure_value(measure, cluster)
    {
        sentences.push(format!("Found {value}"));
    }

    let verdict = Verdict::from_view(&Projector::default().project(cluster));
    if verdict.health != Health::Healthy {
        sentences.push(format!("State of the cluster: {}", verdict.finding_text(Lang::En)));
    }

    if let Condition::Within(ClusterMeasure::Leaders(store), Bound::AtLeast(_)) = condition {
        sentences.extend(explain_leader_balance(*store, cluster));
    }
    sentences
}

/// Explains why a running store gets no more leaders: no other store is far enough ahead of it for
/// PD to move one. `None` if the store does not run, or PD would move a leader to it.
fn explain_leader_balance(store: StoreId, cluster: &Cluster) -> Option<String> {
    if !cluster.store(store)?.is_running() {
        return None;
    }
    let leader_count = |store| measure_value(&ClusterMeasure::Leaders(store), cluster).unwrap_or(0);
    let max_leaders = cluster.stores().map(|other| leader_count(other.id())).max()?;
    if max_leaders > leader_count(store) + TOLERATED_LEADERS {
        return None;
    }
    Some(format!(
        "PD balances leaders only between stores whose counts differ by more than \
         {TOLERATED_LEADERS}, and no store has more than {max_leaders}"
    ))
}

/// A warning if the run ends with tables that cannot be written, and its scenario does not say that
/// this is intended.
pub(crate) fn unexpected_outage(run: &Run) -> Option<String> {
    // An outage is intended in the library's scenarios, and in one that a reader has to repair.
    let scenario = run.scenario();
    let is_in_library = revision::number_of(scenario).is_some();
    if is_in_library || scenario.exercise.is_some() {
        return None;
    }

    // Any other scenario can announce its outage, in its last step's outcome or in a check.
    let steps: Vec<&Step> = scenario.steps.iter().filter(|step| !step.optional).collect();
    let mut final_outcomes = steps.last()?.scenes.iter().filter_map(|spec| spec.outcome.as_ref());
    let states_broken = final_outcomes.any(|(health, _)| *health == StatedHealth::Broken);
    // A run that ends before the first elections is no outage either: no table is writable yet.
    if states_broken || run.now() < FIRST_ELECTIONS || claims_outage(run, &steps) {
        return None;
    }

    let cluster = &run.clusters()[0].cluster;
    let mut unwritable: Vec<_> = cluster.tidb().tables().map(|table| table.name.clone()).collect();
    unwritable.retain(|table| !holds(&Condition::Writable(table.clone()), cluster));
    let first = unwritable.first()?;
    Some(format!(
        "warning: the scenario ends in an outage: {} cannot be written. If that is intended, end \
         it with `check not writable {first}`",
        unwritable.join(", ")
    ))
}

/// Whether the last `check` or `expect` line about availability claims an outage. Only the last one
/// counts, because an outage in the middle of the scenario may be meant to end.
fn claims_outage(run: &Run, steps: &[&Step]) -> bool {
    let mut claims = Vec::new();
    for check in steps.iter().flat_map(|step| &step.lines).flat_map(|line| &line.checks) {
        if let Claim::Condition(condition) = &check.claim {
            claims.push((condition, check.holds));
        }
    }
    // The `expect` lines of the first cluster come last, since they describe the end of the run.
    if let Some((expectation, _)) = run.expectation(0) {
        claims.extend(expectation.checks.iter().map(|check| (&check.condition, check.holds)));
    }

    let last_claim = claims.into_iter().rfind(|(condition, _)| {
        matches!(condition, Condition::Writable(_) | Condition::AllLed | Condition::PdHasLeader)
    });
    last_claim.is_some_and(|(_, is_available)| !is_available)
}
