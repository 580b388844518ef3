//! Reports the end of a run: the cluster's final state, and whether the scenario's `expect` lines
//! hold. The state is a list of *facts*, which `run` prints for one cluster and `contrast` for two.

use std::collections::BTreeSet;
use std::io::{self, Write};

use scenario::Run;
use serde::Serialize;
use sim::event::RecoveryStage;
use view::Lang;
use view::export::summary::{ClusterSummary, TableSummary};
use view::state::affected;
use view::words::clock::Elapsed;

use crate::ExitReason;
use crate::source::has_played_whole_scenario;
use crate::terminal::{BAD, BOLD, GOOD};
use crate::wrap::{fill, wrap};

/// The name and the value of one line of the report, such as `unsafe recovery` and `Finished`.
pub(crate) type ReportFact = (String, String);

/// The name of the fact that reports a defect of the simulation.
pub(crate) const BROKEN_INVARIANT: &str = "broken invariant";

/// Prints a cluster's heading, such as `TiKV 8.5.2`, a line for each of its facts, and its outages.
pub(crate) fn print_facts(summary: &ClusterSummary, out: &mut impl Write) -> io::Result<()> {
    let release = summary.release.as_deref().unwrap_or("with changed behavior");
    writeln!(out, "\n{BOLD}TiKV {release}{BOLD:#}")?;
    let facts = facts(summary);
    let name_width = facts.iter().map(|(name, _)| name.chars().count()).max().unwrap_or(0);
    for (name, value) in &facts {
        writeln!(out, "  {name:<name_width$}  {value}")?;
    }

    if !summary.write_outages.is_empty() {
        writeln!(out, "\n{BOLD}{}{BOLD:#}", Lang::En.text("cost-heading"))?;
    }
    for outage in &summary.write_outages {
        writeln!(out, "  {}", outage.text)?;
    }
    Ok(())
}

/// The facts about a cluster's state, the most important first.
pub(crate) fn facts(summary: &ClusterSummary) -> Vec<ReportFact> {
    let mut facts = outage_facts(summary);

    // Damage to the data.
    let split_brain_count = summary.split_brain.len();
    if split_brain_count > 0 {
        let regions = if split_brain_count == 1 { "Region" } else { "Regions" };
        let cause = "replicas that unsafe recovery had removed ran with their old data";
        let value = format!("{split_brain_count} {regions} had two leaders: {cause}");
        facts.push(fact("split brain", value));
    }
    let max_tables = usize::MAX;
    for (harm, tables) in affected::describe_harms(&summary.affected_tables, max_tables, Lang::En) {
        facts.push(fact(harm, tables));
    }
    // "No lost writes" means something only if a recovery has finished, and there were clients.
    let has_recovered = summary.recovery.stage == RecoveryStage::Finished.name();
    let has_lost_writes = summary.affected_tables.iter().any(|table| table.lost_writes > 0);
    if has_recovered && !has_lost_writes && !summary.clients.is_empty() {
        facts.push(fact("lost writes", "none".to_owned()));
    }

    // The general state.
    facts.push(fact("unsafe recovery", summary.recovery.stage.to_owned()));
    facts.extend(
        summary.tables.iter().map(|table| (table.name.clone(), describe_tiflash_replicas(table))),
    );
    facts.push(fact("dead peers", describe_dead_peers(summary)));
    facts.push(fact("failed address lookups", summary.failed_resolves.to_string()));
    if !summary.clients.is_empty() {
        facts.push(fact("clients", summary.clients.clone()));
    }
    // Only the first broken invariant is named, and the others are counted.
    if let [first, rest @ ..] = summary.invariants.broken.as_slice() {
        let more = if rest.is_empty() { String::new() } else { format!(" (+{})", rest.len()) };
        facts.push(fact(BROKEN_INVARIANT, format!("{first}{more}: a defect of regionscope")));
    }
    facts
}

/// The facts about unavailable parts of the cluster: PD, Regions and tables.
fn outage_facts(summary: &ClusterSummary) -> Vec<ReportFact> {
    let mut facts = Vec::new();
    if !summary.pd.gives_timestamps {
        let outage = "no timestamps from PD: reads and writes fail with ERROR 9001";
        facts.push(fact("TiDB", outage.to_owned()));
    }
    if !summary.pd.stopped.is_empty() {
        facts.push(fact("stopped PD members", summary.pd.stopped.join(", ")));
    }

    let leaderless: Vec<String> =
        summary.leaderless.iter().map(|(table, regions)| format!("{regions} in {table}")).collect();
    if !leaderless.is_empty() {
        facts.push(fact("Regions without leader", leaderless.join(", ")));
    }

    // A table can be unwritable although all its Regions have leaders: a hibernated leader that has
    // lost its majority still counts as one.
    let mut unwritable = summary.unwritable.clone();
    unwritable.retain(|table| !summary.leaderless.contains_key(table));
    // Without timestamps no table can be written, which the first fact has said already.
    if summary.pd.gives_timestamps && !unwritable.is_empty() {
        facts.push(fact("cannot be written", unwritable.join(", ")));
    }
    facts
}

fn fact(name: &str, value: String) -> ReportFact {
    (name.to_owned(), value)
}

/// Describes a table's TiFlash replicas: their number, whether they are available, and any change
/// of their number that is held back.
fn describe_tiflash_replicas(table: &TableSummary) -> String {
    let count = table.replica_count;
    let replicas = if count == 1 { "replica" } else { "replicas" };
    let progress = table.progress;
    let state = if table.available && table.live_replicas < count {
        format!(
            "according to TiDB's outdated status, but one Region has only {} working",
            table.live_replicas
        )
    } else if table.available {
        "available".to_owned()
    } else if table.available_in_tidb {
        format!("incomplete: AVAILABLE is 1, but PROGRESS is {progress:.2}")
    } else {
        format!("NOT available, progress {progress:.2}")
    };
    let held = table.held.map_or(String::new(), |target| format!("; change to {target} held back"));
    format!("{count} TiFlash {replicas} {state}{held}")
}

/// The number of dead peers and their stores. They are not listed: a large cluster has thousands.
fn describe_dead_peers(summary: &ClusterSummary) -> String {
    let dead = &summary.dead_peers;
    let stores: BTreeSet<u64> = dead.iter().map(|peer| peer.store).collect();
    let stores: Vec<String> = stores.iter().map(u64::to_string).collect();
    match stores.len() {
        0 => "none".to_owned(),
        1 => format!("{} (on store {})", dead.len(), stores[0]),
        _ => format!("{} (on stores {})", dead.len(), stores.join(", ")),
    }
}

/// A scenario's `expect` lines for one release, with their results.
#[derive(Serialize)]
pub(crate) struct ExpectationResult {
    release: &'static str,
    text: String,
    checks: Vec<ConditionResult>,
}

/// One expected condition, and whether it was met.
#[derive(Serialize)]
struct ConditionResult {
    condition: String,
    as_expected: bool,
}

impl ExpectationResult {
    /// The expectations for each cluster whose release has any. Empty unless the run has played the
    /// unchanged scenario to its end, because only then do they apply.
    pub(crate) fn from_run(run: &Run) -> Vec<ExpectationResult> {
        if !has_played_whole_scenario(run) {
            return Vec::new();
        }
        let mut all = Vec::new();
        for cluster_index in 0..run.clusters().len() {
            let Some((expectation, results)) = run.expectation(cluster_index) else { continue };
            let checks = expectation.checks.iter().zip(results).map(|(check, as_expected)| {
                ConditionResult { condition: check.to_string(), as_expected }
            });
            all.push(ExpectationResult {
                release: expectation.release.name(),
                text: expectation.text.get(Lang::En).to_owned(),
                checks: checks.collect(),
            });
        }
        all
    }

    /// The command's result: as expected only if every condition was met.
    pub(crate) fn exit_reason(all: &[ExpectationResult]) -> ExitReason {
        let mut checks = all.iter().flat_map(|expected| &expected.checks);
        ExitReason::from_expectation(checks.all(|check| check.as_expected))
    }

    /// Prints each expectation with its results, or a note that they did not apply to this run.
    pub(crate) fn print(
        all: &[ExpectationResult],
        run: &Run,
        width: usize,
        out: &mut impl Write,
    ) -> io::Result<()> {
        if let Some(note) = unchecked_note(run) {
            writeln!(out, "\n{}", fill("", &note, width))?;
        }
        for expected in all {
            expected.print_checks(expected.checks.iter(), width, out)?;
        }
        Ok(())
    }

    /// Prints only the conditions that were not met, each below its expectation.
    pub(crate) fn print_unmet(
        all: &[ExpectationResult],
        width: usize,
        out: &mut impl Write,
    ) -> io::Result<()> {
        for expected in all {
            if expected.checks.iter().any(|check| !check.as_expected) {
                let unmet = expected.checks.iter().filter(|check| !check.as_expected);
                expected.print_checks(unmet, width, out)?;
            }
        }
        Ok(())
    }

    /// A sentence that says whether the conditions were met, or that they did not apply.
    /// `None` if the scenario expects nothing of these releases.
    pub(crate) fn summary(all: &[ExpectationResult], run: &Run) -> Option<String> {
        let checks: Vec<_> = all.iter().flat_map(|expected| &expected.checks).collect();
        let unmet_count = checks.iter().filter(|check| !check.as_expected).count();
        Some(match (checks.len(), unmet_count) {
            (0, _) => return unchecked_note(run),
            (_, 0) => "This is the outcome that the scenario expects.".to_owned(),
            (1, _) => "The scenario expects another outcome.".to_owned(),
            (count, _) => {
                format!("The scenario expects another outcome in {unmet_count} of {count} checks.")
            }
        })
    }

    fn print_checks<'a>(
        &self,
        checks: impl Iterator<Item = &'a ConditionResult>,
        width: usize,
        out: &mut impl Write,
    ) -> io::Result<()> {
        let heading = format!("{BOLD}Expected of {}{BOLD:#}  {}", self.release, self.text);
        writeln!(out, "\n{}", wrap(&heading, width).join("\n"))?;
        for ConditionResult { condition, as_expected } in checks {
            let result = if *as_expected {
                format!("  {GOOD}as expected{GOOD:#}      ")
            } else {
                format!("  {BAD}NOT as expected{BAD:#}  ")
            };
            writeln!(out, "{}", fill(&result, condition, width))?;
        }
        Ok(())
    }
}

/// The note that a scenario's `expect` lines do not apply to this run, if that is so.
fn unchecked_note(run: &Run) -> Option<String> {
    let scenario = run.scenario();
    if has_played_whole_scenario(run) || scenario.expectations.is_empty() {
        return None;
    }
    let end = Elapsed(scenario.end);
    Some(format!(
        "The scenario's expectations were not checked, because they apply only at its end, {end}."
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_is_called_not_available_only_if_tidb_says_so() {
        let line = |available_in_tidb| {
            let (name, held) = ("test.t".to_owned(), None);
            let (replica_count, available, progress) = (2, false, 0.5);
            describe_tiflash_replicas(&TableSummary {
                name,
                replica_count,
                held,
                available,
                available_in_tidb,
                progress,
                live_replicas: 1,
            })
        };
        assert_eq!(
            line(true),
            "2 TiFlash replicas incomplete: AVAILABLE is 1, but PROGRESS is 0.50"
        );
        assert_eq!(line(false), "2 TiFlash replicas NOT available, progress 0.50");
    }
}
