//! `regionscope contrast`: runs a scenario in two clusters with different releases.
//!
//! The report begins with the answer, and a table of the values that differ. Then it says why: for
//! an incident of the library, what its fix changes; for any other run, the first difference in the
//! clusters' events. Each of these parts has a module. So has `--dial`, whose table replaces them.

mod answer;
mod dial;
mod divergence;
mod fix;
mod names;
mod table;

use std::io::{self, Write};

use anyhow::Result;
use clap::Args;
use scenario::{ClusterConfig, Run, SavedRun};
use serde::Serialize;
use sim::Millis;
use site::results::evidence::Evidence;
use view::Lang;
use view::export::summary::ClusterSummary;

use crate::ExitReason;
use crate::report::ExpectationResult;
use crate::source::{self, FinishedRun, ScenarioSource};
use crate::terminal::{self, BOLD};
use crate::wrap::fill;
use answer::LookupWatch;
use dial::DialReport;
use divergence::{DivergenceReport, describe_divergence};
use fix::DecidingFix;
use names::ClusterName;
use table::Row;

/// The width of the report in a pipe or a file.
const DEFAULT_WIDTH: usize = 80;

/// Only some kinds of events are compared, so the values can differ all the same.
const NO_DIVERGENCE: &str = "Replicas, stores, recovery, address lookups and scheduling behave \
                             the same in both releases.";

/// What to run, under which two releases, and until when.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    /// The first release to compare [default: the scenario's first release; for an incident, the
    /// one with the bug]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_typed_release)]
    a: Option<ClusterConfig>,
    /// The second release to compare [default: the scenario's second release; for an incident, the
    /// one with the fix. If the scenario has only one release, another recent release]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_typed_release)]
    b: Option<ClusterConfig>,
    /// Stop at this simulated time, such as 90s or 1h30m [default: the end of the scenario]
    #[arg(long, value_name = "TIME", value_parser = source::parse_time)]
    until: Option<Millis>,
    /// Also print the results that are equal, where and why the two simulations first differ, and
    /// each result that the scenario predicts
    #[arg(long)]
    full: bool,
    /// Some scenarios name one setting to vary. Simulate each value of that setting five times, and
    /// print which simulations run into the problem
    #[arg(long, conflicts_with_all = ["until", "full"])]
    dial: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// The output of `--json`.
#[derive(Serialize)]
struct ContrastJson<'a> {
    scenario: &'a str,
    seed: u64,
    divergence: Option<&'a DivergenceReport>,
    clusters: &'a [ClusterSummary],
    expected: &'a [ExpectationResult],
    #[serde(skip_serializing_if = "Option::is_none")]
    dial: Option<&'a DialReport>,
}

/// A finished run, and what the report says about it.
struct Contrast {
    run: Run,
    lookups: LookupWatch,
    summaries: [ClusterSummary; 2],
    divergence: Option<DivergenceReport>,
    expected: Vec<ExpectationResult>,
}

/// Runs the scenario in both releases, and prints how they differ.
pub(crate) fn contrast(options: &Options) -> Result<ExitReason> {
    let mut saved = options.source.load()?;
    // The dial of a single release has a single column. The JSON always has two clusters.
    let is_single = saved.record.clusters.len() < 2 && options.b.is_none() && !options.json;
    choose_releases(&mut saved, options);
    let mut dial = None;
    if options.dial {
        dial = DialReport::simulate(&saved, if is_single { 1 } else { 2 })?;
        if dial.is_none() {
            return Ok(ExitReason::NotEnoughData);
        }
    }

    let mut lookups = LookupWatch::default();
    let playback = options.source.begin_playback(saved, options.until)?;
    let FinishedRun { run, cut_short } = playback.play_to_end(|run| lookups.observe(run));
    let contrast = Contrast::new(run, lookups);

    let mut out = terminal::stdout();
    let width = terminal::known_width().unwrap_or(DEFAULT_WIDTH);
    if options.json {
        serde_json::to_writer_pretty(&mut out, &contrast.json(dial.as_ref()))?;
        writeln!(out)?;
    } else if let Some(dial) = &dial {
        dial.print(&mut out, &ClusterName::from_run(&contrast.run), width)?;
        ExpectationResult::print_unmet(&contrast.expected, width, &mut out)?;
    } else {
        contrast.print(&mut out, options.full, width)?;
    }
    out.flush()?;
    // A run that was cut short has its own exit reason. Otherwise the `expect` lines decide.
    Ok(cut_short.unwrap_or(ExpectationResult::exit_reason(&contrast.expected)))
}

impl Contrast {
    fn new(run: Run, lookups: LookupWatch) -> Contrast {
        let summaries = [0, 1].map(|index| {
            let simulated = &run.clusters()[index];
            ClusterSummary::new(&simulated.cluster, simulated.release)
        });
        let divergence = run.divergence().map(|divergence| describe_divergence(&run, divergence));
        let expected = ExpectationResult::from_run(&run);
        Contrast { run, lookups, summaries, divergence, expected }
    }

    fn json<'a>(&'a self, dial: Option<&'a DialReport>) -> ContrastJson<'a> {
        ContrastJson {
            scenario: &self.run.scenario().id,
            seed: self.run.seed(),
            divergence: self.divergence.as_ref(),
            clusters: &self.summaries,
            expected: &self.expected,
            dial,
        }
    }

    fn print(&self, out: &mut impl Write, is_full: bool, width: usize) -> io::Result<()> {
        let names = ClusterName::from_run(&self.run);

        // How the run ends.
        for sentence in answer::sentences(&self.run, &self.lookups, &names) {
            writeln!(out, "{BOLD}{}{BOLD:#}", fill("", &sentence, width))?;
        }
        let mut rows = Row::from_summaries(&self.summaries);
        rows.retain(|row| is_full || row.is_essential());
        table::print(out, &rows, &names, width)?;

        // Why it ends so.
        let fix = DecidingFix::from_run(&self.run);
        if let Some(fix) = &fix {
            fix.print(out, &names, width)?;
        }
        match &self.divergence {
            Some(divergence) if is_full => divergence.print_full(out, &names, width)?,
            Some(divergence) if fix.is_none() => divergence.print(out, &names, width)?,
            None if fix.is_none() => writeln!(out, "\n{}", fill("", NO_DIVERGENCE, width))?,
            Some(_) | None => {}
        }

        if let Some(line) = evidence_line(&self.run) {
            writeln!(out, "\n{}", fill("", &line, width))?;
        }

        // Whether the scenario has expected that.
        if is_full {
            return ExpectationResult::print(&self.expected, &self.run, width, out);
        }
        ExpectationResult::print_unmet(&self.expected, width, out)?;
        let hint = "To see every check and why the releases differ, add --full.";
        let last_line = match ExpectationResult::summary(&self.expected, &self.run) {
            Some(summary) => format!("{summary} {hint}"),
            None => hint.to_owned(),
        };
        writeln!(out, "\n{}", fill("", &last_line, width))
    }
}

/// Says whether real programs showed the bug. `None` unless the run plays an incident of the
/// library, and nothing else.
fn evidence_line(run: &Run) -> Option<String> {
    if !source::has_only_required_steps(run) {
        return None;
    }
    Some(match Evidence::from_scenario(run.scenario())?.reproduction() {
        Some(claim) => {
            let timing = if claim.has_other_timing { ", with changed timing" } else { "" };
            let programs = claim.programs.get(Lang::En);
            format!("The bug was reproduced on a real cluster{timing}: {programs}.")
        }
        None => {
            "The bug is simulated only. We have not reproduced it on a real cluster.".to_owned()
        }
    })
}

/// Gives the run exactly two clusters, A and B. The release of each comes from its option, or else
/// from the saved run, or else from the scenario.
fn choose_releases(saved: &mut SavedRun, options: &Options) {
    saved.record.keep_clusters(2);
    let [faulty, fixed] =
        saved.scenario.releases.comparison_pair().map(ClusterConfig::from_release);
    let mut recorded = std::mem::take(&mut saved.record.clusters).into_iter();
    let default_a = recorded.next().unwrap_or(faulty);
    let default_b = recorded.next().unwrap_or(fixed);
    saved.record.clusters = vec![options.a.unwrap_or(default_a), options.b.unwrap_or(default_b)];
}
