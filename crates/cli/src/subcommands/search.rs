//! `regionscope search`: tries random sequences of commands on a cluster, to find those after which
//! two releases end differently, or one loses availability or writes. Each such sequence is a
//! *finding*, and is saved as a scenario file.

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, Result, bail, ensure};
use clap::Args;
use clap_complete::engine::ArgValueCompleter;
use cluster_files::Reader;
use diagnosis::Report;
use explore::{Host, OutcomeFact, Search, SearchFinding, SearchGoal};
use scenario::{Releases, Scenario, library};
use serde_json::{Value, json};
use sim::ids::SECOND;
use sim::{Command, Millis, Release};
use view::Lang;

use crate::comparison_output::{JSON_FORMAT, behaviors_json, fact_json, print_behaviors, wrapped};
use crate::cores::ParallelHost;
use crate::terminal::{self, BOLD};
use crate::{ExitReason, help, input, output, source};

/// The time limit of a search if neither `--time` nor `--tries` is given.
const DEFAULT_TIME_MS: u64 = 30 * SECOND;

/// The cluster, the releases and the limits.
#[derive(Args)]
pub(crate) struct Options {
    /// The cluster to simulate. It can come from an incident, a scenario file, a link, or a real
    /// cluster's files (as for `diagnose`)
    #[arg(
        required = true,
        value_name = "SCENARIO",
        add = ArgValueCompleter::new(help::complete_scenario)
    )]
    cluster: Vec<String>,
    /// The release to test. With --b, the two releases are compared. Without --b, the search finds
    /// the fewest failures that make a table unavailable or lose a write. If you give neither flag,
    /// the releases come from the scenario or from the real cluster's files
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_release)]
    a: Option<Release>,
    /// The second release to compare
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_release)]
    b: Option<Release>,
    /// Stop after this much real time, such as 10s or 5m [default: 30s, or no limit with --tries]
    #[arg(long, value_name = "TIME", value_parser = parse_time_limit)]
    time: Option<Millis>,
    /// Stop after this number of tries. Each try plays one random sequence of failures
    #[arg(long, value_name = "N", value_parser = parse_tries)]
    tries: Option<u64>,
    /// The random seed of the search. The same seed and the same --tries give the same results
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Save each result as a scenario file in this folder [default: the current folder; with
    /// --json, no files are saved]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Parses a time limit, for clap. A bare number is seconds.
fn parse_time_limit(text: &str) -> Result<Millis, String> {
    let is_bare = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let with_unit = if is_bare { format!("{text}s") } else { text.to_owned() };
    let time = source::parse_time(&with_unit)?;
    if time == Millis::ZERO { Err("the time must be greater than 0".to_owned()) } else { Ok(time) }
}

/// Parses a number of tries, for clap.
fn parse_tries(text: &str) -> Result<u64, &'static str> {
    text.parse().ok().filter(|tries| *tries > 0).ok_or("give a whole number, at least 1")
}

/// Searches until a limit or Ctrl-C, and then prints and saves the findings.
pub(crate) fn search(options: &Options) -> Result<ExitReason> {
    let (cluster, prelude) = load_cluster(&options.cluster)?;
    // With two releases, from the options or else from the scenario, search for a difference
    // between them. With a single one, search for the failures that harm it.
    let goal = match (options.a, options.b, cluster.releases.pair()) {
        (Some(a), Some(b), _) | (None, None, Some([a, b])) => SearchGoal::Difference(a, b),
        (None, Some(b), _) => SearchGoal::Difference(cluster.releases[0], b),
        (a, None, _) => SearchGoal::Damage(a.unwrap_or(cluster.releases[0])),
    };
    let mut search = prepare_search(cluster, prelude, goal, options.seed)?;
    if let Some(folder) = &options.out {
        std::fs::create_dir_all(folder)
            .with_context(|| format!("cannot make {}", folder.display()))?;
    }

    run_until_limit(&mut search, options)?;

    // The findings are printed first, so that a folder that cannot be written does not lose them.
    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer_pretty(&mut out, &findings_json(&search, goal, options.seed))?;
        writeln!(out)?;
    } else {
        print_findings(&mut out, &search, goal)?;
    }
    out.flush()?;

    // Without `--out`, the files go into the current folder, and `--json` writes none.
    if options.out.is_some() || !options.json {
        let folder = options.out.clone().unwrap_or_default();
        for finding in search.found() {
            write_finding(finding, &folder)?;
        }
    }
    Ok(ExitReason::from_expectation(search.found().is_empty()))
}

/// Sets up the search, and prints notes on what limits it. A real cluster has a `prelude`, the
/// commands that bring it into its state, and is reduced to fewer Regions.
fn prepare_search(
    cluster: Scenario,
    prelude: Option<Vec<Command>>,
    goal: SearchGoal,
    seed: u64,
) -> Result<Search> {
    let regions = cluster.setup.regions.len();
    let stores = cluster.setup.stores.len();
    if cluster.setup.tables.is_empty() {
        terminal::print_note("The cluster has no table, so no table can be harmed");
    }

    let search = match prelude {
        Some(commands) => Search::on_reduced_cluster(cluster, commands, goal, seed),
        None => Search::new(cluster, goal, seed),
    };
    let search =
        search.map_err(scenario::Problem::Setup).context("the cluster cannot be simulated")?;

    // `kinds` is the number of Regions that a reduced cluster keeps; `None` if it is not reduced.
    if let Some(kinds) = search.kinds() {
        terminal::print_note(&format!(
            "The search uses one Region of each kind: {kinds} of {regions} Regions, on all \
             {stores} stores. Regions are of the same kind if their replicas have the same \
             roles, engines and zones. Empty Regions fill the gaps, and PD does not balance \
             Regions"
        ));
    }
    // Report the harms that the cluster has before the search adds any failure.
    let harms = OutcomeFact::clauses(search.baseline_harms(), Lang::En);
    if !harms.is_empty() {
        terminal::print_note(&format!("Without any further failure: {}", harms.join("; ")));
    }
    Ok(search)
}

/// Runs the search on all cores until its time or its tries are used up, or Ctrl-C is pressed.
fn run_until_limit(search: &mut Search, options: &Options) -> io::Result<()> {
    let mut host = ParallelHost::new();
    host.limit_ms = match (options.time, options.tries) {
        (Some(Millis(time_ms)), _) => Some(time_ms),
        // With only `--tries`, there is no time limit, so that the findings are repeatable.
        (None, Some(_)) => None,
        (None, None) => Some(DEFAULT_TIME_MS),
    };

    // The first Ctrl-C ends the search, and a second one the program.
    let sigint = signal_hook::consts::SIGINT;
    signal_hook::flag::register_conditional_default(sigint, Arc::clone(&host.is_interrupted))?;
    signal_hook::flag::register(sigint, Arc::clone(&host.is_interrupted))?;

    let max_tries = options.tries.unwrap_or(u64::MAX);
    while search.tries() < max_tries && !host.should_stop() {
        search.run_round(max_tries, &host);
    }
    Ok(())
}

/// Loads the cluster to search, from one scenario or from the files of a real cluster. Only a real
/// cluster comes with commands, which bring the simulation into its state.
fn load_cluster(names: &[String]) -> Result<(Scenario, Option<Vec<Command>>)> {
    match names {
        [name] if !is_real_cluster_input(name) => Ok((source::open(name)?.saved.scenario, None)),
        _ if !names.iter().any(|name| is_real_cluster_input(name)) => {
            bail!("a search takes one scenario at a time")
        }
        _ => load_real_cluster(&names.iter().map(PathBuf::from).collect::<Vec<_>>()),
    }
}

/// Whether an argument names data of a real cluster: a folder, or a file that is not a scenario.
fn is_real_cluster_input(name: &str) -> bool {
    // A scenario of the library wins over a file or folder of the same name.
    if library::source_text(name).is_some() {
        return false;
    }
    let has_own_format = |text: String| !course::FileKind::from_text(&text).may_be_cluster_data();
    let is_scenario =
        || name.ends_with(".scn") || source::read_file_text(name).is_ok_and(has_own_format);
    let path = Path::new(name);
    path.is_dir() || (path.is_file() && !is_scenario())
}

/// Reads a real cluster's files. Returns a scenario with its stores and Regions, and the commands
/// that bring the simulation into its state.
fn load_real_cluster(files: &[PathBuf]) -> Result<(Scenario, Option<Vec<Command>>)> {
    let (snapshot, unread) = input::read_cluster(Reader::default(), files, None)?;
    ensure!(unread.is_empty(), "cannot read {}", unread.join("\n"));

    let report = Report::new(&snapshot, &diagnosis::ReportOptions::default());
    let (setup, commands) = real_cluster::initial_state(&report).context(
        "a search needs a scenario, or all stores and all Regions of a cluster without keyspaces. \
         `regionscope diagnose` says what these files lack",
    )?;
    let suggested = diagnosis::releases_to_simulate(&snapshot);
    let release = suggested.first().copied().unwrap_or_else(Release::latest);
    Ok((Scenario::from_setup("cluster", setup, Releases::one(release)), Some(commands)))
}

/// Writes a finding as a scenario file, and appends a number to its name if that is taken. A file
/// that already has the same content is reused.
fn write_finding(finding: &SearchFinding, folder: &Path) -> Result<()> {
    let id = &finding.scenario.id;
    let content = format!("# Found by regionscope search\n{}", finding.scenario);
    let is_same = |path: &Path| {
        let old = std::fs::File::open(path).and_then(crate::limited::read);
        old.is_ok_and(|old| old == content.as_bytes())
    };

    let mut path = folder.join(format!("{id}.scn"));
    let mut number = 1;
    while path.symlink_metadata().is_ok() && !is_same(&path) {
        number += 1;
        path = folder.join(format!("{id}-{number}.scn"));
    }

    if !is_same(&path) {
        output::create(&path, |file| file.write_all(content.as_bytes()))?;
    }
    terminal::print_note(&format!("Wrote {0}. `regionscope run {0}` plays it", path.display()));
    Ok(())
}

/// Prints each finding with its cause and its commands, and then a summary of the search.
fn print_findings(out: &mut impl Write, search: &Search, goal: SearchGoal) -> io::Result<()> {
    for (number, finding) in (1..).zip(search.found()) {
        let title = format!("{number}. {}", finding.scenario.opening.en);
        writeln!(out, "{BOLD}{}{BOLD:#}", wrapped(&title, "", "   "))?;
        // A difference between two releases is explained by behaviors. A search in one release has
        // no unaffected release, and reports how few failures suffice.
        if let Some(unaffected) = finding.unaffected_release {
            print_behaviors(out, &finding.behaviors, finding.release, unaffected)?;
        } else {
            writeln!(out, "    The fewest failures that were found: {}", finding.failure_count())?;
        }
        writeln!(out)?;
        for action in &finding.actions {
            writeln!(out, "        {action}")?;
        }
        writeln!(out)?;
    }

    let tries = search.tries();
    let label = match goal {
        SearchGoal::Difference(a, b) => format!("{a} against {b}"),
        SearchGoal::Damage(release) => release.to_string(),
    };
    match search.found().len() {
        0 if matches!(goal, SearchGoal::Difference(a, b) if a.behaviors() == b.behaviors()) => {
            writeln!(
                out,
                "{label}: nothing found in {tries} tries. RegionScope simulates both \
                 releases in the same way, so it cannot find a difference."
            )
        }
        0 => {
            writeln!(
                out,
                "{label}: nothing found in {tries} tries. More tries may still find something."
            )
        }
        count => writeln!(out, "{label}: {count} found in {tries} tries."),
    }
}

/// The output of `--json`.
fn findings_json(search: &Search, goal: SearchGoal, seed: u64) -> Value {
    let findings = search.found().iter().map(|finding| {
        // If only one release was searched, the behaviors are described for that one alone.
        let other_release = finding.unaffected_release.unwrap_or(finding.release);
        json!({
            "fact": fact_json(&finding.fact),
            "release": finding.release.name(),
            "spared": finding.unaffected_release.map(Release::name),
            "behaviors":
                behaviors_json(&finding.behaviors, finding.release, other_release),
            "together": finding.behaviors.are_together,
            "failures": finding.failure_count(),
            "try": finding.try_number,
            "scenario": finding.scenario.to_string(),
        })
    });
    let searched = match goal {
        SearchGoal::Difference(a, b) => vec![a.name(), b.name()],
        SearchGoal::Damage(release) => vec![release.name()],
    };
    json!({
        "format": JSON_FORMAT,
        "releases": searched,
        "seed": seed,
        "tries": search.tries(),
        "found": findings.collect::<Vec<_>>(),
    })
}
