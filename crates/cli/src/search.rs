//! `regionscope search`: tries sequences on a cluster until two releases end differently, or until
//! one loses availability or writes.

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, Result, bail, ensure};
use clap::Args;
use clap_complete::engine::ArgValueCompleter;
use cluster_files::Reader;
use diagnosis::Report;
use explore::{Fact, Finding, Goal, Host, Search};
use scenario::{Releases, Scenario, library};
use serde_json::{Value, json};
use sim::ids::SECOND;
use sim::{Command, Millis, Release};
use view::Lang;

use crate::cores::Cores;
use crate::releases::{self, wrapped};
use crate::terminal::{self, BOLD};
use crate::{Ending, help, input, output, source};

/// The time of a search that has no other limit.
const USUAL_TIME_MS: u64 = 30 * SECOND;

/// The cluster, the releases and the limits.
#[derive(Args)]
pub(crate) struct Options {
    /// An incident, a scenario file or a link, of which the cluster counts; or the files of a real
    /// cluster, as for `diagnose`
    #[arg(required = true, value_name = "SCENARIO", add = ArgValueCompleter::new(help::scenarios))]
    cluster: Vec<String>,
    /// The first release. Without --b, search for the fewest failures that harm it [default: the
    /// releases of the scenario, or that of the real cluster]
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    a: Option<Release>,
    /// The release to compare it with
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    b: Option<Release>,
    /// Stop after this time, such as 10s or 5m [default: 30s, unless --tries is given]
    #[arg(long, value_name = "TIME", value_parser = time)]
    time: Option<Millis>,
    /// Stop after so many tries
    #[arg(long, value_name = "N", value_parser = tries)]
    tries: Option<u64>,
    /// The seed. The same seed and --tries give the same findings
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// The folder for the scenario of each finding [default: the current one; none with --json]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Reads a time for clap. A bare number is seconds.
fn time(text: &str) -> Result<Millis, String> {
    let is_bare = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let time = source::moment(&if is_bare { format!("{text}s") } else { text.to_owned() })?;
    if time == Millis::ZERO { Err("a search needs some time".to_owned()) } else { Ok(time) }
}

/// Reads a number of tries for clap.
fn tries(text: &str) -> Result<u64, &'static str> {
    text.parse().ok().filter(|tries| 0 < *tries).ok_or("give a whole number, at least 1")
}

/// Searches until a limit or Ctrl-C, and prints what there is by then.
pub(crate) fn search(options: &Options) -> Result<Ending> {
    let (cluster, state) = load(&options.cluster)?;
    let goal = match (options.a, options.b, cluster.releases.pair()) {
        (Some(a), Some(b), _) | (None, None, Some([a, b])) => Goal::Difference(a, b),
        (None, Some(b), _) => Goal::Difference(cluster.releases[0], b),
        (a, None, _) => Goal::Damage(a.unwrap_or(cluster.releases[0])),
    };
    let (regions, stores) = (cluster.setup.regions.len(), cluster.setup.stores.len());
    if cluster.setup.tables.is_empty() {
        terminal::print_note("The cluster has no table, so no table can be harmed");
    }
    let search = match state {
        Some(commands) => Search::reduced(cluster, commands, goal, options.seed),
        None => Search::new(cluster, goal, options.seed),
    };
    let mut search =
        search.map_err(scenario::Problem::Setup).context("the cluster cannot be simulated")?;
    if let Some(kinds) = search.kinds() {
        terminal::print_note(&format!(
            "The cluster is reduced to its distinct kinds of Region: {kinds} of {regions} Regions, \
             on all {stores} stores. A kind is a set of roles, engines and zones. Empty Regions \
             fill the gaps, and PD does not balance Regions"
        ));
    }
    let before = Fact::texts(search.harms_before(), Lang::En);
    if !before.is_empty() {
        terminal::print_note(&format!("Without any further failure: {}", before.join("; ")));
    }
    let folder = options.out.clone().or((!options.json).then(PathBuf::new));
    if let Some(folder) = &options.out {
        std::fs::create_dir_all(folder)
            .with_context(|| format!("cannot make {}", folder.display()))?;
    }

    let mut cores = Cores::begin();
    let usual = options.tries.is_none().then_some(USUAL_TIME_MS);
    cores.limit_ms = options.time.map(|time| time.0).or(usual);
    // The first Ctrl-C ends the search, and a second one the program.
    let sigint = signal_hook::consts::SIGINT;
    signal_hook::flag::register_conditional_default(sigint, Arc::clone(&cores.is_interrupted))?;
    signal_hook::flag::register(sigint, Arc::clone(&cores.is_interrupted))?;
    let most = options.tries.unwrap_or(u64::MAX);
    while search.tries() < most && !cores.is_over() {
        search.round(most, &cores);
    }
    drop(cores);

    // The findings are printed first, so that a folder that cannot be written does not lose them.
    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer_pretty(&mut out, &report(&search, goal, options.seed))?;
        writeln!(out)?;
    } else {
        print(&mut out, &search, goal)?;
    }
    out.flush()?;
    if let Some(folder) = folder {
        search.found().iter().try_for_each(|finding| write(finding, &folder))?;
    }
    Ok(Ending::of(search.found().is_empty()))
}

/// The cluster to search. A real one comes with the commands that complete its state.
fn load(names: &[String]) -> Result<(Scenario, Option<Vec<Command>>)> {
    let is_real = |name: &String| {
        let is_scenario = |text: String| {
            let mut lines = text.lines().map(|line| line.trim_start_matches('\u{feff}').trim());
            lines.any(|line| line.starts_with("scenario "))
        };
        let path = Path::new(name);
        let is_other_file =
            || !name.ends_with(".scn") && !source::file_text(name).is_ok_and(is_scenario);
        library::text(name).is_none() && (path.is_dir() || path.is_file() && is_other_file())
    };
    match names {
        [name] if !is_real(name) => Ok((source::open(name)?.saved.scenario, None)),
        _ if !names.iter().any(is_real) => bail!("a search takes one scenario at a time"),
        _ => real_cluster(&Vec::from_iter(names.iter().map(PathBuf::from))),
    }
}

fn real_cluster(files: &[PathBuf]) -> Result<(Scenario, Option<Vec<Command>>)> {
    let (snapshot, unread) = input::read(Reader::default(), files, None)?;
    ensure!(unread.is_empty(), "cannot read {}", unread.join("\n"));
    let report = Report::of(&snapshot, &diagnosis::Options::default());
    let (setup, commands) = real_cluster::start(&report).context(
        "a search needs a scenario, or all stores and all Regions of a cluster without keyspaces. \
         `regionscope diagnose` says what these files lack",
    )?;
    let release = diagnosis::releases(&snapshot).first().copied().unwrap_or(Release::V8_5_8);
    Ok((Scenario::of_setup("cluster", setup, Releases::one(release)), Some(commands)))
}

/// Writes a finding under the first name that is free, or that has this very finding already.
fn write(finding: &Finding, folder: &Path) -> Result<()> {
    let id = &finding.scenario.id;
    let content = format!("# Found by regionscope search\n{}", finding.scenario);
    let is_same = |path: &Path| std::fs::read_to_string(path).is_ok_and(|old| old == content);
    let (mut path, mut number) = (folder.join(format!("{id}.scn")), 1);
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

fn print(out: &mut impl Write, search: &Search, goal: Goal) -> io::Result<()> {
    for (number, finding) in (1..).zip(search.found()) {
        let title = format!("{number}. {}", finding.scenario.opening.en);
        writeln!(out, "{BOLD}{}{BOLD:#}", wrapped(&title, "", "   "))?;
        match finding.spared {
            Some(it) => releases::print_behaviors(out, &finding.behaviors, finding.release, it)?,
            None => {
                writeln!(out, "    The fewest failures that were found: {}", finding.failures())?
            }
        }
        writeln!(out)?;
        finding.actions.iter().try_for_each(|action| writeln!(out, "        {action}"))?;
        writeln!(out)?;
    }
    let tries = search.tries();
    let what = match goal {
        Goal::Difference(a, b) => format!("{a} against {b}"),
        Goal::Damage(release) => release.to_string(),
    };
    match search.found().len() {
        0 if matches!(goal, Goal::Difference(a, b) if a.knobs() == b.knobs()) => writeln!(
            out,
            "{what}: nothing in {tries} tries. RegionScope simulates both with the same behaviors, \
             so it cannot tell how they differ."
        ),
        0 => {
            writeln!(out, "{what}: nothing in {tries} tries. More tries may still find something.")
        }
        count => writeln!(out, "{what}: {count} found in {tries} tries."),
    }
}

fn report(search: &Search, goal: Goal, seed: u64) -> Value {
    let found = search.found().iter().map(|it| {
        let spared = it.spared.unwrap_or(it.release);
        json!({
            "fact": releases::fact(&it.fact),
            "release": it.release.name(),
            "spared": it.spared.map(Release::name),
            "behaviors": releases::behaviors(&it.behaviors, it.release, spared),
            "together": it.behaviors.are_together,
            "failures": it.failures(),
            "try": it.found_in,
            "scenario": it.scenario.to_string(),
        })
    });
    let searched = match goal {
        Goal::Difference(a, b) => vec![a.name(), b.name()],
        Goal::Damage(release) => vec![release.name()],
    };
    json!({
        "format": releases::FORMAT,
        "releases": searched,
        "seed": seed,
        "tries": search.tries(),
        "found": Vec::from_iter(found),
    })
}
