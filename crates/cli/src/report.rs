//! The final state of a cluster, as lines that `run` prints one below the other and `contrast` side
//! by side.

use std::collections::BTreeSet;
use std::io::{self, Write};

use scenario::Run;
use serde::Serialize;
use sim::event::RecoveryStage;
use view::Lang;
use view::export::summary::{TableSummary, WorldSummary};
use view::state::affected;
use view::words::clock::Elapsed;

use crate::Ending;
use crate::source::is_whole;
use crate::terminal::{BAD, BOLD, GOOD};

/// What is said of a cluster, and how that is: `unsafe recovery`, `Finished`.
pub(crate) type Fact = (String, String);

/// `TiKV 8.5.2`.
pub(crate) fn name(world: &WorldSummary) -> String {
    format!("TiKV {}", world.release.unwrap_or("with changed behavior"))
}

/// Prints how a world stands, a line a fact.
pub(crate) fn print(world: &WorldSummary, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "\n{BOLD}{}{BOLD:#}", name(world))?;
    let facts = facts(world);
    let widest = facts.iter().map(|(name, _)| name.chars().count()).max().unwrap_or(0);
    facts.iter().try_for_each(|(name, value)| writeln!(out, "  {name:<widest$}  {value}"))
}

/// How a world stands, the most important first.
pub(crate) fn facts(world: &WorldSummary) -> Vec<Fact> {
    let fact = |name: &str, value: String| (name.to_owned(), value);
    let leaderless = world.leaderless.iter().map(|(table, regions)| format!("{table} ({regions})"));
    let leaderless: Vec<String> = leaderless.collect();
    let leaderless =
        (!leaderless.is_empty()).then(|| fact("Regions without leader", leaderless.join(", ")));
    let mut facts = Vec::new();
    if !world.pd.gives_timestamps {
        let outage = "no timestamps from PD: reads and writes fail with ERROR 9001";
        facts.push(fact("TiDB", outage.to_owned()));
    }
    if !world.pd.stopped.is_empty() {
        facts.push(fact("stopped PD members", world.pd.stopped.join(", ")));
    }
    facts.extend(leaderless);
    // A hibernated leader that has lost its majority still counts as a leader.
    let mut others = world.unwritable.clone();
    others.retain(|table| !world.leaderless.contains_key(table));
    if world.pd.gives_timestamps && !others.is_empty() {
        facts.push(fact("cannot be written", others.join(", ")));
    }
    if let count @ 1.. = world.split_brain.len() {
        let regions = if count == 1 { "Region" } else { "Regions" };
        let cause = "replicas that were removed by force ran with their old data";
        facts.push(fact("split brain", format!("{count} {regions} had two leaders: {cause}")));
    }
    for (harm, tables) in affected::harms(&world.affected_tables, usize::MAX, Lang::En) {
        facts.push(fact(harm, tables));
    }
    let has_recovered = world.recovery.stage == RecoveryStage::Finished.name();
    let has_lost = world.affected_tables.iter().any(|table| 0 < table.lost_writes);
    // Where nobody has written, nothing shows what a recovery has cost.
    if has_recovered && !has_lost && !world.clients.is_empty() {
        facts.push(fact("lost writes", "none".to_owned()));
    }
    facts.push(fact("unsafe recovery", world.recovery.stage.to_owned()));
    facts.extend(world.tables.iter().map(|table| (table.name.clone(), replicas(table))));
    facts.push(fact("dead peers", dead_peers(world)));
    facts.push(fact("failed resolves", world.failed_resolves.to_string()));
    if !world.clients.is_empty() {
        facts.push(fact("clients", world.clients.clone()));
    }
    if let [first, rest @ ..] = world.invariants.broken.as_slice() {
        let more = if rest.is_empty() { String::new() } else { format!(" (+{})", rest.len()) };
        facts.push(fact("broken invariant", format!("{first}{more}: a defect of regionscope")));
    }
    facts
}

fn replicas(table: &TableSummary) -> String {
    let count = table.replica_count;
    let replicas = if count == 1 { "replica" } else { "replicas" };
    let progress = table.progress;
    let state = if table.available {
        "available".to_owned()
    } else if table.available_in_tidb {
        format!("incomplete: AVAILABLE is 1, but PROGRESS is {progress:.2}")
    } else {
        format!("NOT available, progress {progress:.2}")
    };
    let held = table.held.map_or(String::new(), |to| format!("; change to {to} held back"));
    format!("{count} TiFlash {replicas} {state}{held}")
}

/// How many there are, and where: a large cluster has thousands.
fn dead_peers(world: &WorldSummary) -> String {
    let dead = &world.dead_peers;
    let stores: BTreeSet<u64> = dead.iter().map(|dead| dead.store).collect();
    let stores: Vec<String> = stores.iter().map(u64::to_string).collect();
    match stores.len() {
        0 => "none".to_owned(),
        1 => format!("{}, on store {}", dead.len(), stores[0]),
        _ => format!("{}, on stores {}", dead.len(), stores.join(", ")),
    }
}

/// What a scenario expects of a world's release, and what came of it.
#[derive(Serialize)]
pub(crate) struct Expected {
    release: &'static str,
    text: String,
    checks: Vec<Checked>,
}

#[derive(Serialize)]
struct Checked {
    condition: String,
    as_expected: bool,
}

impl Expected {
    /// Of each world that the scenario says something of. Nothing where the run was not taken to
    /// the scenario's end, or not as it is written: then nothing is expected.
    pub(crate) fn of(run: &Run) -> Vec<Expected> {
        let worlds = 0..if is_whole(run) { run.worlds().len() } else { 0 };
        let expected = worlds.filter_map(|world| run.expectation(world));
        expected
            .map(|(expected, met)| Expected {
                release: expected.release.name(),
                text: expected.text.get(Lang::En).to_owned(),
                checks: expected
                    .checks
                    .iter()
                    .zip(met)
                    .map(|(check, met)| Checked { condition: check.to_string(), as_expected: met })
                    .collect(),
            })
            .collect()
    }

    /// Whether everything came as expected.
    pub(crate) fn ending(all: &[Expected]) -> Ending {
        let mut checks = all.iter().flat_map(|expected| &expected.checks);
        Ending::of(checks.all(|check| check.as_expected))
    }

    /// Prints all of them; or why there are none.
    pub(crate) fn print(all: &[Expected], run: &Run, out: &mut impl Write) -> io::Result<()> {
        let scenario = run.scenario();
        if !is_whole(run) && !scenario.expectations.is_empty() {
            let end = Elapsed(scenario.end);
            writeln!(
                out,
                "\nWhat the scenario expects was not checked: that applies at its end, {end}."
            )?;
        }
        for Expected { release, text, checks } in all {
            writeln!(out, "\n{BOLD}Expected of {release}{BOLD:#}  {text}")?;
            for Checked { condition, as_expected } in checks {
                match as_expected {
                    true => writeln!(out, "  {GOOD}as expected{GOOD:#}      {condition}")?,
                    false => writeln!(out, "  {BAD}NOT as expected{BAD:#}  {condition}")?,
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_is_called_not_available_only_if_tidb_says_so() {
        let line = |available_in_tidb| {
            let (name, held) = ("test.t".to_owned(), None);
            let (replica_count, available, progress) = (2, false, 0.5);
            replicas(&TableSummary {
                name,
                replica_count,
                held,
                available,
                available_in_tidb,
                progress,
            })
        };
        assert_eq!(
            line(true),
            "2 TiFlash replicas incomplete: AVAILABLE is 1, but PROGRESS is 0.50"
        );
        assert_eq!(line(false), "2 TiFlash replicas NOT available, progress 0.50");
    }
}
