//! Random runs, for `cargo xtask sweep`: `--seeds N [--from S] [--tikv RELEASE]`. Prints its
//! progress, the count of each anomaly, and for each failure a minimal scenario that reproduces it.
//! A failure is an anomaly that is no known limit of TiKV or PD; it makes the exit status 1.
//!
//! `--table FILE` runs the seeds under three releases, and writes the counts side by side between
//! two markers in the file, which is `FIDELITY.md`.

#![expect(clippy::print_stdout, reason = "a sweep prints what it found")]

use std::cell::Cell;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context, Result, bail};
use sim::Release;
use sim_checks::sweep::RandomPlan;
use sim_checks::sweep::anomaly::SweepFinding;
use sim_checks::sweep::convergence::SweepRun;
use sim_checks::sweep::limits::known_limit;
use sim_checks::sweep::shrink::{as_scenario, shrink};
use sim_checks::sweep::summary::{Summary, TABLED, table};

/// How many runs run at a time.
const THREADS: usize = 2;
/// After how many runs the count so far is printed.
const REPORTED_EVERY: u64 = 250;

thread_local! {
    /// The seed that this thread is running, for the message if the simulation itself panics.
    static SEED: Cell<u64> = const { Cell::new(0) };
}

/// What to run.
struct Options {
    seeds: u64,
    from: u64,
    release: Release,
    /// Print a short scenario for each anomaly, known limits too.
    scripts: bool,
    /// Where the counts of several releases are written.
    table: Option<String>,
}

/// The markers around the counts in a file.
const BEGIN: &str = "<!-- Written by cargo xtask sweep --table FIDELITY.md. -->\n\n";
const END: &str = "\n<!-- End of the counts. -->";

fn main() -> ExitCode {
    std::panic::set_hook(Box::new(|panic| eprintln!("seed {}: {panic}", SEED.get())));
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match parse_options(&arguments) {
        Ok(Options { table: Some(file), seeds, from, .. }) => {
            write_table(&file, seeds, from).unwrap_or_else(|error| fail(&error))
        }
        Ok(options) => run(&options),
        Err(error) => fail(&error),
    }
}

fn fail(error: &anyhow::Error) -> ExitCode {
    eprintln!("sweep: {error:#}");
    ExitCode::FAILURE
}

/// Sweeps each tabled release, and replaces the counts between the markers in `file`.
fn write_table(file: &str, seeds: u64, from: u64) -> Result<ExitCode> {
    let text = std::fs::read_to_string(file).with_context(|| format!("{file} cannot be read"))?;
    let no_markers = || format!("{file} does not mark where the counts belong");
    let (before, rest) = text.split_once(BEGIN).with_context(no_markers)?;
    let (_, after) = rest.split_once(END).with_context(no_markers)?;

    let summaries = TABLED.map(|release| {
        let options = Options { seeds, from, release, scripts: false, table: None };
        sweep(&options)
    });
    let counts = table(&summaries);
    print!("{counts}");
    std::fs::write(file, format!("{before}{BEGIN}{counts}{END}{after}"))
        .with_context(|| format!("{file} cannot be written"))?;
    Ok(verdict(&summaries))
}

/// Failure if anything was found that is no known limit.
fn verdict(summaries: &[Summary]) -> ExitCode {
    let has_failure = summaries.iter().any(|summary| summary.failures().next().is_some());
    if has_failure { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

fn parse_options(arguments: &[String]) -> Result<Options> {
    const DEFAULT_RELEASE: Release = Release::V8_5_8;
    let mut options =
        Options { seeds: 1_000, from: 0, release: DEFAULT_RELEASE, scripts: false, table: None };
    let mut words = arguments.iter();
    while let Some(word) = words.next() {
        if word == "--scripts" {
            options.scripts = true;
            continue;
        }
        let value = words.next().with_context(|| format!("{word} wants a value"))?;
        let number = || value.parse().with_context(|| format!("{word} {value} is no number"));
        match word.as_str() {
            "--seeds" => options.seeds = number()?,
            "--from" => options.from = number()?,
            "--table" => options.table = Some(value.clone()),
            "--tikv" => {
                let known = || Release::ALL.map(Release::name).join(", ");
                let release = Release::from_name(value);
                options.release = release
                    .with_context(|| format!("no release {value}; there are {}", known()))?;
            }
            _ => bail!("{word} is none of --seeds, --from, --tikv, --scripts, --table"),
        }
    }

    if options.table.is_some() && (options.scripts || options.release != DEFAULT_RELEASE) {
        bail!("--table tries {} and prints no scripts", TABLED.map(Release::name).join(", "));
    }
    Ok(options)
}

/// Sweeps one release, and prints the summary and a shrunk scenario for each failure.
fn run(options: &Options) -> ExitCode {
    let summary = sweep(options);
    print!("{summary}");
    let printed: Vec<_> =
        if options.scripts { summary.counts().collect() } else { summary.failures().collect() };
    for (anomaly, count) in printed {
        let plan = RandomPlan::for_release(count.first_seed, options.release);
        println!("\n# {}, made as short as could be:", anomaly.name());
        println!("{}", as_scenario(&shrink(&plan, anomaly), anomaly));
    }
    verdict(&[summary])
}

/// Whether this is no known limit of the release.
fn fails(finding: &SweepFinding, release: Release) -> bool {
    known_limit(finding.anomaly, &release.behaviors()).is_none()
}

/// Runs all seeds on several threads, printing failures and progress as they come.
fn sweep(options: &Options) -> Summary {
    let next = AtomicU64::new(options.from);
    let end = options.from + options.seeds;
    let summary = Mutex::new((0_u64, Summary::new(options.release)));
    std::thread::scope(|scope| {
        for _ in 0..THREADS {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= end {
                        return;
                    }
                    SEED.set(seed);
                    let findings =
                        SweepRun::from_plan(&RandomPlan::for_release(seed, options.release))
                            .findings;
                    for failure in findings.iter().filter(|finding| fails(finding, options.release))
                    {
                        eprintln!("seed {seed}: {failure}");
                    }

                    let mut guard = summary.lock().expect("no thread panics with it");
                    let (finished, summary) = &mut *guard;
                    *finished += 1;
                    summary.count(seed, &findings);
                    if finished.is_multiple_of(REPORTED_EVERY) {
                        eprintln!("{finished} of {}", options.seeds);
                    }
                }
            });
        }
    });
    let (_, summary) = summary.into_inner().expect("no thread panics with it");
    summary
}
