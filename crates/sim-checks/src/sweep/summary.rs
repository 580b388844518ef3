//! Counts the anomalies of many random runs. One that is no known limit of TiKV or PD is a failure.

use sim::sorted::{SortedMap, SortedSet};
use std::fmt;

use sim::{Release, ReleaseBehaviors};

use super::anomaly::{Anomaly, SweepFinding};
use super::limits::{KnownLimit, known_limit};

/// The anomalies of all runs under one release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    release: Release,
    runs: u64,
    /// The number of runs without an anomaly.
    clean_runs: u64,
    counts: SortedMap<Anomaly, FindingCount>,
}

/// One finding over all runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingCount {
    pub runs: u64,
    /// The lowest seed with this anomaly.
    pub first_seed: u64,
    /// The details of that seed's finding.
    pub details: String,
}

impl Summary {
    pub fn new(release: Release) -> Summary {
        Summary { release, runs: 0, clean_runs: 0, counts: SortedMap::new() }
    }

    /// Counts one run, and each of its anomalies once. Seeds may come in any order.
    pub fn count(&mut self, seed: u64, findings: &[SweepFinding]) {
        self.runs += 1;
        self.clean_runs += u64::from(findings.is_empty());
        let mut counted = Vec::new();
        for SweepFinding { anomaly, details } in findings {
            if counted.contains(anomaly) {
                continue;
            }
            counted.push(*anomaly);
            let new = || FindingCount { runs: 0, first_seed: seed, details: details.clone() };
            let count = self.counts.entry(*anomaly).or_insert_with(new);
            count.runs += 1;
            if seed < count.first_seed {
                count.first_seed = seed;
                count.details.clone_from(details);
            }
        }
    }

    /// Every finding, with how often it was made.
    pub fn counts(&self) -> impl Iterator<Item = (Anomaly, &FindingCount)> {
        self.counts.iter().map(|(anomaly, count)| (*anomaly, count))
    }

    /// The number of runs with this anomaly.
    pub fn runs_with(&self, anomaly: Anomaly) -> u64 {
        self.counts.get(&anomaly).map_or(0, |count| count.runs)
    }

    /// The findings that are no known limit of this release, with the first seed of each.
    pub fn failures(&self) -> impl Iterator<Item = (Anomaly, &FindingCount)> {
        self.counts().filter(|(anomaly, _)| self.limit(*anomaly).is_none())
    }

    fn limit(&self, anomaly: Anomaly) -> Option<&'static KnownLimit> {
        let behaviors: ReleaseBehaviors = self.release.behaviors();
        known_limit(anomaly, &behaviors)
    }
}

/// The releases whose counts are put side by side: the one with the incident, the last with a
/// blacklist that takes live stores, and the one with the fixes.
pub const TABLED: [Release; 3] = [Release::V8_5_2, Release::V8_5_7, Release::V8_5_8];

/// The counts of several releases, for the same seeds, as a Markdown table. Failures are in bold.
pub fn table(summaries: &[Summary]) -> String {
    let row = |first: &str, cells: Vec<String>| format!("| {first} | {} |\n", cells.join(" | "));
    let seeds = summaries.first().map_or(0, |summary| summary.runs);
    let head = summaries.iter().map(|summary| summary.release.to_string()).collect();
    let mut out = row(&format!("Of {seeds} seeds"), head);
    out += &row("---", summaries.iter().map(|_| "---".to_owned()).collect()).replace(' ', "");
    let clean = summaries.iter().map(|summary| summary.clean_runs.to_string()).collect();
    out += &row("without an anomaly", clean);

    let findings: SortedSet<Anomaly> =
        summaries.iter().flat_map(|summary| summary.counts.keys().copied()).collect();
    for anomaly in findings {
        let cell = |summary: &Summary| {
            let count = summary.runs_with(anomaly);
            let is_failure = count > 0 && summary.limit(anomaly).is_none();
            if is_failure { format!("**{count}**") } else { count.to_string() }
        };
        out += &row(anomaly.name(), summaries.iter().map(cell).collect());
    }
    out
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (runs, clean) = (self.runs, self.clean_runs);
        writeln!(f, "{runs} seeds under {}, {clean} of them without an anomaly", self.release)?;
        for (anomaly, count) in self.counts() {
            let FindingCount { runs, first_seed: first, details } = count;
            let name = anomaly.name();
            match self.limit(anomaly) {
                Some(limit) => {
                    writeln!(f, "  {name:<42}{runs:>6}  first seed {first}: {details}")?;
                    let (evidence, source) = (limit.evidence.name(), limit.source);
                    writeln!(f, "    a known limit, {evidence} ({source}): {}", limit.sentence)?;
                }
                None => {
                    writeln!(f, "  {name:<42}{runs:>6}  FAILURE, first seed {first}: {details}")?;
                }
            }
        }
        Ok(())
    }
}
