//! `regionscope run`: plays a scenario in one release, and prints each command with its answer, and
//! the cluster's final state.

use std::io::{self, Write};

use anyhow::Result;
use clap::{Args, ValueEnum};
use scenario::{Origin, Run, is_unknown_release};
use serde::Serialize;
use sim::{Millis, Release, StoreId};
use tool_output::log::{self, LogFile, LogLine};
use view::Lang;
use view::export::summary::WorldSummary;

use crate::report::{self, Expected};
use crate::source::{self, Playback, Played, Source};
use crate::terminal::{self, BAD, WARNING};
use crate::transcript::{Exchange, Transcript};
use crate::{Ending, checks};

/// What to run, until when, and what to print.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: Source,
    /// The release of TiKV and PD [default: the faulty release of the scenario]
    #[arg(long, value_name = "RELEASE", value_parser = named_release)]
    tikv: Option<(Release, String)>,
    /// When to stop, in simulated time, such as 90s or 1h30m [default: the end of the scenario]
    #[arg(long, value_name = "TIME", value_parser = source::moment)]
    until: Option<Millis>,
    /// Also fail on an unexpected refusal, a `wait until` that was not reached, a broken
    /// invariant, or a release that is not known here
    #[arg(long)]
    strict: bool,
    /// Print the logs of TiKV, PD and TiDB, too
    #[arg(long)]
    log: bool,
    /// Print only the logs of these store IDs, `pd` or `tidb`
    #[arg(long, value_name = "STORE,…", value_delimiter = ',', value_parser = log_file)]
    log_of: Vec<LogFile>,
    /// Print only log lines of this level and above
    #[arg(long, value_name = "LEVEL")]
    log_level: Option<Level>,
    /// Print the metrics of the stores, too, in the format of Prometheus
    #[arg(long, conflicts_with = "json")]
    metrics: bool,
    /// Print the result as JSON
    #[arg(long, conflicts_with_all = ["log", "log_of", "log_level"])]
    json: bool,
}

/// A level of log lines.
#[derive(Clone, Copy, ValueEnum)]
enum Level {
    /// Everything
    Info,
    /// What is unusual, and what failed
    Warn,
    /// What failed
    Error,
    /// Why a process ended
    Fatal,
}

#[derive(Serialize)]
struct Report<'a> {
    scenario: &'a str,
    seed: u64,
    commands: Vec<Exchange>,
    #[serde(flatten)]
    world: WorldSummary,
    expected: &'a [Expected],
    failures: &'a [String],
}

pub(crate) fn run(options: &Options) -> Result<Ending> {
    let release = options.tikv.as_ref().map(|(release, _)| *release);
    let mut playback = Playback::begin(options.source.load_in(release)?, options.until)?;
    let transcript = Transcript::of(&mut playback.run);
    let Played { run, cut_short } = playback.finish(|_| {});
    let world = WorldSummary::of(&run.worlds()[0].cluster, run.worlds()[0].release);
    let expected = Expected::of(&run);
    let commands = transcript.take();

    let mut failures = failed_lines(&commands, options.strict);
    if options.strict {
        failures.extend(substitutions(&run, options));
        failures.extend(other_cluster_names(run.scenario()));
        let broken = world.invariants.broken.first();
        failures.extend(broken.map(|broken| format!("broken invariant: {broken}")));
        let is_checked =
            !expected.is_empty() || commands.iter().any(|exchange| !exchange.checks.is_empty());
        if has_checks(&run) && !is_checked {
            failures.push("no `expect` or `check` of the scenario applies to this run".to_owned());
        }
    }

    let mut out = terminal::stdout();
    if options.json {
        let (scenario, seed) = (run.scenario().id.as_str(), run.seed());
        let report =
            Report { scenario, seed, commands, world, expected: &expected, failures: &failures };
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print_events(&mut out, &run, commands, options)?;
        report::print(&world, &mut out)?;
        Expected::print(&expected, &run, &mut out)?;
        if !failures.is_empty() {
            writeln!(out, "\n{BAD}Failed{BAD:#}\n  {}", failures.join("\n  "))?;
        }
        if options.metrics {
            let text = tool_output::metrics::text(&run.worlds()[0].cluster, None, Lang::En);
            writeln!(out, "\n{}", text.unwrap_or_default())?;
        }
    }
    out.flush()?;

    if source::is_whole(&run)
        && let Some(warning) = checks::unexpected_outage(&run)
    {
        terminal::print_note(&warning);
    }
    let failed = (!failures.is_empty()).then_some(Ending::NotAsExpected);
    Ok(cut_short.or(failed).unwrap_or(Expected::ending(&expected)))
}

/// A sentence for each TiUP command that names another cluster than the first one does.
pub(crate) fn other_cluster_names(scenario: &scenario::Scenario) -> Vec<String> {
    let first = scenario.cluster_name.as_deref().unwrap_or_default();
    let names = scenario.other_cluster_names().into_iter();
    names
        .map(|(line, name)| {
            format!("line {line}: the cluster is called {first} before, not {name}")
        })
        .collect()
}

/// The checks that were not met and, if `strict`, the requests that failed unexpectedly.
pub(crate) fn failed_lines(commands: &[Exchange], strict: bool) -> Vec<String> {
    let mut failures = Vec::new();
    for exchange @ Exchange { command, answer, checks, origin, .. } in commands {
        if strict && exchange.fails_unexpectedly() {
            let answer = answer.lines().next().unwrap_or_default();
            failures.push(match origin {
                Origin::Step { line, .. } => format!("line {line}: {command}: {answer}"),
                Origin::Console => format!("{command}: {answer}"),
            });
        }
        let unmet = checks.iter().filter(|check| !check.as_expected);
        failures.extend(unmet.map(|unmet| format!("line {}: {}", unmet.line, unmet.check)));
    }
    failures
}

/// A failure for each unknown release in whose place this run has simulated another.
fn substitutions(run: &Run, options: &Options) -> Vec<String> {
    let failure =
        |name: &str| format!("{name} is not known here, so this run proves nothing of it");
    let mut failures = Vec::new();
    if let Some((_, name)) = options.tikv.as_ref().filter(|(_, name)| is_unknown_release(name)) {
        failures.push(failure(name));
    }
    let scenario = run.scenario();
    for (number, name) in &scenario.unknown_releases {
        let mut lines = scenario.steps.iter().flat_map(|step| &step.lines);
        let is_upgrade = lines.any(|line| line.number == *number);
        let is_first =
            options.tikv.is_none() && Release::from_name(name) == run.record().worlds[0].0;
        if is_upgrade || is_first {
            failures.push(format!("line {number}: {}", failure(name)));
        }
    }
    failures
}

/// Reads a release for clap, and keeps the name that was asked for.
fn named_release(name: &str) -> Result<(Release, String), String> {
    Ok((source::release(name)?, name.to_owned()))
}

fn has_checks(run: &Run) -> bool {
    let mut lines = run.scenario().steps.iter().flat_map(|step| &step.lines);
    !run.scenario().expectations.is_empty() || lines.any(|line| !line.checks.is_empty())
}

/// Prints the commands and their answers, interleaved with the log lines that were asked for.
fn print_events(
    out: &mut impl Write,
    run: &Run,
    exchanges: Vec<Exchange>,
    options: &Options,
) -> io::Result<()> {
    let cluster = &run.worlds()[0].cluster;
    let knobs = cluster.knobs();
    let mut exchanges = exchanges.into_iter().peekable();
    let mut step = None;
    let events = if options.wants_log() { cluster.events() } else { &[] };
    for event in events {
        while let Some(exchange) = exchanges.next_if(|typed| typed.at_ms <= event.at.0) {
            exchange.print(out, run, &mut step)?;
        }
        for line in log::lines(event, &knobs).into_iter().filter(|line| options.wants(line)) {
            print_line(out, &line.by_clock_of(cluster))?;
        }
    }
    exchanges.try_for_each(|exchange| exchange.print(out, run, &mut step))
}

impl Options {
    fn wants_log(&self) -> bool {
        self.log || !self.log_of.is_empty() || self.log_level.is_some()
    }

    fn wants(&self, line: &LogLine) -> bool {
        let least = match self.log_level {
            None | Some(Level::Info) => log::Level::Info,
            Some(Level::Warn) => log::Level::Warn,
            Some(Level::Error) => log::Level::Error,
            Some(Level::Fatal) => log::Level::Fatal,
        };
        least <= line.level && (self.log_of.is_empty() || self.log_of.contains(&line.file))
    }
}

fn print_line(out: &mut impl Write, line: &LogLine) -> io::Result<()> {
    let file = line.file.to_string();
    match line.level {
        log::Level::Info => writeln!(out, "{file:<10}{line}"),
        log::Level::Warn => writeln!(out, "{WARNING}{file:<10}{line}{WARNING:#}"),
        log::Level::Error | log::Level::Fatal => writeln!(out, "{BAD}{file:<10}{line}{BAD:#}"),
    }
}

/// Reads `502`, `pd` or `tidb` for clap.
fn log_file(name: &str) -> Result<LogFile, String> {
    match name {
        "pd" => Ok(LogFile::Pd),
        "tidb" => Ok(LogFile::TiDb),
        _ => name
            .parse()
            .map(|store| LogFile::Store(StoreId(store)))
            .map_err(|_| "expected a store ID, `pd` or `tidb`".to_owned()),
    }
}
