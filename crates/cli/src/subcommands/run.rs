//! `regionscope run`: plays a scenario in one release, and prints each *exchange* (a command with
//! its answer) and the cluster's final state.

use std::io::{self, Write};

use anyhow::Result;
use clap::{Args, ValueEnum};
use scenario::withdrawn::Withdrawals;
use scenario::{ClusterConfig, Run, Scenario, is_unknown_release};
use serde::Serialize;
use sim::invariants::holes;
use sim::{Millis, Release, StoreId};
use tool_output::log::{self, LogFile, LogLine};
use view::Lang;
use view::export::summary::ClusterSummary;

use crate::report::{self, ExpectationResult};
use crate::soundness::{cluster_name_failures, failed_lines};
use crate::source::{self, FinishedRun, ScenarioSource};
use crate::terminal::{self, BAD, WARNING};
use crate::transcript::{Exchange, Transcript};
use crate::{ExitReason, checks};

/// What to run, until when, and what to print.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    /// The release of TiKV and PD to simulate [default: the scenario's first release; for an
    /// incident, the one with the bug]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_named_release)]
    tikv: Option<(ClusterConfig, String)>,
    /// Stop at this simulated time, such as 90s or 1h30m [default: the end of the scenario]
    #[arg(long, value_name = "TIME", value_parser = source::parse_time)]
    until: Option<Millis>,
    /// Also exit with 1 on a warning. A warning is printed when the cluster unexpectedly rejects a
    /// command, a `wait until` step times out, a self-check of the simulator fails, or the release
    /// is unknown
    #[arg(long)]
    strict: bool,
    /// Also print the logs of TiKV, PD and TiDB
    #[arg(long)]
    log: bool,
    /// Also print the logs, but only those of these nodes: store IDs, `pd` or `tidb`
    #[arg(long, value_name = "STORE,…", value_delimiter = ',', value_parser = parse_log_file)]
    log_of: Vec<LogFile>,
    /// Also print the logs, but only the lines of this level and above
    #[arg(long, value_name = "LEVEL")]
    log_level: Option<Level>,
    /// Also print the stores' metrics, in the text format of Prometheus
    #[arg(long, conflicts_with = "json")]
    metrics: bool,
    /// Print the result as JSON
    #[arg(long, conflicts_with_all = ["log", "log_of", "log_level"])]
    json: bool,
}

/// A level of log lines.
#[derive(Clone, Copy, ValueEnum)]
enum Level {
    /// All log lines
    Info,
    /// Warnings, errors and fatal errors
    Warn,
    /// Errors and fatal errors
    Error,
    /// Only the errors that ended a process
    Fatal,
}

/// The output of `--json`.
#[derive(Serialize)]
struct RunJson<'a> {
    scenario: &'a str,
    seed: u64,
    commands: Vec<Exchange>,
    #[serde(flatten)]
    world: ClusterSummary,
    expected: &'a [ExpectationResult],
    failures: &'a [String],
}

/// Plays the scenario, and prints the transcript, the final state, the expectations and failures.
pub(crate) fn run(options: &Options) -> Result<ExitReason> {
    let release = options.tikv.as_ref().map(|(release, _)| *release);
    let saved = source::with_single_cluster(options.source.load_without_warnings()?, release);
    let mut playback = options.source.begin_playback(saved, options.until)?;
    let transcript = Transcript::attach(&mut playback.run);
    let FinishedRun { run, cut_short } = playback.play_to_end(|_| {});
    let simulated = &run.clusters()[0];
    let summary = ClusterSummary::new(&simulated.cluster, simulated.release);
    let expected = ExpectationResult::from_run(&run);
    let commands = transcript.take();

    let mut failures = failed_lines(&commands, options.strict);
    if options.strict {
        failures.extend(strict_failures(&run, options, &summary, &expected, &commands));
    }

    let mut out = terminal::stdout();
    if options.json {
        let report = RunJson {
            scenario: &run.scenario().id,
            seed: run.seed(),
            commands,
            world: summary,
            expected: &expected,
            failures: &failures,
        };
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print_transcript(&mut out, &run, commands, options)?;
        report::print_facts(&summary, &mut out)?;
        ExpectationResult::print(&expected, &run, terminal::width(), &mut out)?;
        if !failures.is_empty() {
            writeln!(out, "\n{BAD}Failed{BAD:#}\n  {}", failures.join("\n  "))?;
        }
        if options.metrics {
            let only_store = None;
            let text =
                tool_output::answer::store_metrics::text(&simulated.cluster, only_store, Lang::En);
            writeln!(out, "\n{}", text.unwrap_or_default())?;
        }
    }
    out.flush()?;

    if options.until.is_none() && !run.is_idle() {
        terminal::print_note(
            "The run was saved in the middle of a wait, so commands may remain. To continue \
             it, give a later time with --until",
        );
    }
    if source::has_played_whole_scenario(&run)
        && let Some(warning) = checks::unexpected_outage(&run)
    {
        terminal::print_note(&warning);
    }
    if options.strict {
        warn_of_missing_keys(run.scenario());
    }
    warn_of_played_withdrawals(&run);

    // A run that a limit has cut short has its own exit reason, in place of the verdict.
    Ok(match cut_short {
        Some(reason) => reason,
        None if !failures.is_empty() => ExitReason::NotAsExpected,
        None => ExpectationResult::exit_reason(&expected),
    })
}

/// Warns if the `region` lines leave keys out. That is no failure: small lessons do it on purpose.
fn warn_of_missing_keys(scenario: &Scenario) {
    let regions = scenario.setup.regions.iter().map(|setup| &setup.region);
    let holes = holes(regions.map(|region| (region.start.clone(), region.end.clone())));
    if let Some((start, end)) = holes.first() {
        terminal::print_note(&format!(
            "No Region has the keys {start}..{end}. A real cluster has one for every key, \
             so `diagnose` cannot check this cluster, and an unsafe recovery would add \
             empty Regions"
        ));
    }
}

/// Warns of a withdrawn story, and of each withdrawn cure that the run has reached. This comes
/// last, because the transcript would push it off the screen.
fn warn_of_played_withdrawals(run: &Run) {
    let is_reached = |step| run.issued().iter().any(|issued| issued.origin.step() == Some(step));
    let withdrawals = Withdrawals::from_scenario(run.scenario());
    let played = withdrawals.all().filter(|withdrawal| withdrawal.step.is_none_or(is_reached));
    source::warn_of_withdrawn(run.scenario(), played);
}

/// The failures of the run as a whole that only `--strict` reports: an unknown release, differing
/// cluster names, a faulty dial, a broken invariant, or checks of which none applied.
fn strict_failures(
    run: &Run,
    options: &Options,
    summary: &ClusterSummary,
    expected: &[ExpectationResult],
    commands: &[Exchange],
) -> Vec<String> {
    let mut failures = unknown_release_failures(run, options);
    failures.extend(cluster_name_failures(run.scenario()));
    if let Some(mistake) = &run.scenario().dial_mistake {
        failures.push(format!("line {}: the dial has a mistake", mistake.error.line));
    }
    if let Some(violation) = summary.invariants.broken.first() {
        failures.push(format!("broken invariant: {violation}"));
    }

    // All checks may be limited to other releases. The run must not look as if it had passed them.
    let is_checked =
        !expected.is_empty() || commands.iter().any(|exchange| !exchange.checks.is_empty());
    if has_checks(run) && !is_checked {
        failures.push("no `expect` or `check` of the scenario applies to this run".to_owned());
    }
    failures
}

/// A failure for each release that RegionScope does not know, and for which this run has simulated
/// a known one instead.
fn unknown_release_failures(run: &Run, options: &Options) -> Vec<String> {
    let failure = |name: &str| {
        format!(
            "{name} is not a release that RegionScope knows, so this run proves nothing about it"
        )
    };
    let mut failures = Vec::new();
    if let Some((_, name)) = &options.tikv
        && is_unknown_release(name)
    {
        failures.push(failure(name));
    }

    // An unknown release in the scenario file matters only if the run has used it: a step upgrades
    // to it (the name is then on a step's line), or the run began in it.
    let scenario = run.scenario();
    let initial_release = run.record().clusters[0].release;
    for (line_number, name) in &scenario.unknown_releases {
        let mut step_lines = scenario.steps.iter().flat_map(|step| &step.lines);
        let is_upgrade = step_lines.any(|line| line.line_number == *line_number);
        let is_initial = options.tikv.is_none() && Release::from_name(name) == initial_release;
        if is_upgrade || is_initial {
            failures.push(format!("line {line_number}: {}", failure(name)));
        }
    }
    failures
}

/// Whether the run's scenario has any `expect` or `check` line.
fn has_checks(run: &Run) -> bool {
    let mut lines = run.scenario().steps.iter().flat_map(|step| &step.lines);
    !run.scenario().expectations.is_empty() || lines.any(|line| !line.checks.is_empty())
}

/// Prints the commands with their answers and the requested log lines, in the order of time.
fn print_transcript(
    out: &mut impl Write,
    run: &Run,
    exchanges: Vec<Exchange>,
    options: &Options,
) -> io::Result<()> {
    let cluster = &run.clusters()[0].cluster;
    let mut exchanges = exchanges.into_iter().peekable();
    let mut last_step = None;
    if options.wants_log() {
        for line in log::all_lines(cluster).filter(|line| options.wants_line(line)) {
            // The commands up to the time of a line come before it.
            let Millis(line_ms) = line.at;
            while let Some(exchange) = exchanges.next_if(|exchange| exchange.at_ms <= line_ms) {
                exchange.print(out, run, &mut last_step)?;
            }
            print_log_line(out, &line.with_clock_skew(cluster))?;
        }
    }
    // Then the commands after the last line, which are all of them if no log is wanted.
    exchanges.try_for_each(|exchange| exchange.print(out, run, &mut last_step))
}

impl Options {
    fn wants_log(&self) -> bool {
        self.log || !self.log_of.is_empty() || self.log_level.is_some()
    }

    /// Whether a log line passes the filters `--log-level` and `--log-of`.
    fn wants_line(&self, line: &LogLine) -> bool {
        let min_level = match self.log_level {
            None | Some(Level::Info) => log::Level::Info,
            Some(Level::Warn) => log::Level::Warn,
            Some(Level::Error) => log::Level::Error,
            Some(Level::Fatal) => log::Level::Fatal,
        };
        line.level >= min_level && (self.log_of.is_empty() || self.log_of.contains(&line.file))
    }
}

/// Prints a log line after the name of its log file, in the color of its level.
fn print_log_line(out: &mut impl Write, line: &LogLine) -> io::Result<()> {
    let file = line.file.to_string();
    match line.level {
        log::Level::Info => writeln!(out, "{file:<10}{line}"),
        log::Level::Warn => writeln!(out, "{WARNING}{file:<10}{line}{WARNING:#}"),
        log::Level::Error | log::Level::Fatal => writeln!(out, "{BAD}{file:<10}{line}{BAD:#}"),
    }
}

/// Parses the owner of a log, for clap: a store's ID, `pd` or `tidb`.
fn parse_log_file(name: &str) -> Result<LogFile, String> {
    match name {
        "pd" => Ok(LogFile::Pd),
        "tidb" => Ok(LogFile::TiDb),
        _ => name
            .parse()
            .map(|store| LogFile::Store(StoreId(store)))
            .map_err(|_| "expected a store ID, `pd` or `tidb`".to_owned()),
    }
}
