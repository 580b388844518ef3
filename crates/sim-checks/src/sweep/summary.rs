//! What many runs found, counted by name.

use sim::sorted::{SortedMap, SortedSet};
use std::fmt;

use sim::{Knobs, Release};

use super::anomaly::{Anomaly, Found};
use super::limits::{KnownLimit, known};

/// What runs under one release found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    release: Release,
    runs: u64,
    whole: u64,
    counts: SortedMap<Anomaly, FindingCount>,
}

/// One finding over all runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingCount {
    pub runs: u64,
    /// The first seed that did.
    pub first: u64,
    /// What that seed found.
    pub what: String,
}

impl Summary {
    pub fn new(release: Release) -> Summary {
        Summary { release, runs: 0, whole: 0, counts: SortedMap::new() }
    }

    /// Counts one run. Seeds may come in any order.
    pub fn count(&mut self, seed: u64, found: &[Found]) {
        self.runs += 1;
        self.whole += u64::from(found.is_empty());
        let mut counted = Vec::new();
        for Found { finding, what } in found {
            if counted.contains(finding) {
                continue;
            }
            counted.push(*finding);
            let new = || FindingCount { runs: 0, first: seed, what: what.clone() };
            let count = self.counts.entry(*finding).or_insert_with(new);
            count.runs += 1;
            if seed < count.first {
                (count.first, count.what) = (seed, what.clone());
            }
        }
    }

    /// Every finding, with how often it was made.
    pub fn counts(&self) -> impl Iterator<Item = (Anomaly, &FindingCount)> {
        self.counts.iter().map(|(finding, count)| (*finding, count))
    }

    /// In how many runs this was found.
    pub fn trials_with(&self, finding: Anomaly) -> u64 {
        self.counts.get(&finding).map_or(0, |count| count.runs)
    }

    /// The findings that are no known limit of this release, with the first seed of each.
    pub fn failures(&self) -> impl Iterator<Item = (Anomaly, &FindingCount)> {
        self.counts().filter(|(finding, _)| self.limit(*finding).is_none())
    }

    fn limit(&self, finding: Anomaly) -> Option<&'static KnownLimit> {
        let knobs: Knobs = self.release.knobs();
        known(finding, &knobs)
    }
}

/// The releases whose counts are put side by side: the one with the incident, the last with a
/// blacklist that takes live stores, and the one with the fixes.
pub const TABLED: [Release; 3] = [Release::V8_5_2, Release::V8_5_7, Release::V8_5_8];

/// The counts of several releases side by side, as a table in Markdown: what is no known limit of a
/// release is in bold. All have tried the same seeds.
pub fn table(summaries: &[Summary]) -> String {
    let row = |first: &str, cells: Vec<String>| format!("| {first} | {} |\n", cells.join(" | "));
    let seeds = summaries.first().map_or(0, |summary| summary.runs);
    let head = summaries.iter().map(|summary| summary.release.to_string()).collect();
    let mut out = row(&format!("Of {seeds} seeds"), head);
    out += &row("---", summaries.iter().map(|_| "---".to_owned()).collect()).replace(' ', "");
    let whole = summaries.iter().map(|summary| summary.whole.to_string()).collect();
    out += &row("without a finding", whole);
    let findings: SortedSet<Anomaly> =
        summaries.iter().flat_map(|summary| summary.counts.keys().copied()).collect();
    for finding in findings {
        let cell = |summary: &Summary| {
            let count = summary.trials_with(finding);
            match count == 0 || summary.limit(finding).is_some() {
                true => count.to_string(),
                false => format!("**{count}**"),
            }
        };
        out += &row(finding.name(), summaries.iter().map(cell).collect());
    }
    out
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (runs, whole) = (self.runs, self.whole);
        writeln!(f, "{runs} seeds under {}, {whole} of them without a finding", self.release)?;
        for (finding, count) in self.counts() {
            let FindingCount { runs, first, what } = count;
            let name = finding.name();
            match self.limit(finding) {
                Some(limit) => {
                    writeln!(f, "  {name:<42}{runs:>6}  first seed {first}: {what}")?;
                    let (evidence, source) = (limit.evidence.name(), limit.source);
                    writeln!(f, "    a known limit, {evidence} ({source}): {}", limit.sentence)?;
                }
                None => {
                    writeln!(f, "  {name:<42}{runs:>6}  FAILURE, first seed {first}: {what}")?;
                }
            }
        }
        Ok(())
    }
}
