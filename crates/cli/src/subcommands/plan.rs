//! `regionscope plan`: predicts what `unsafe remove-failed-stores` would do to a real cluster, or
//! what the cluster of a topology would survive.

use std::io::{self, Write};
use std::path::PathBuf;

use anyhow::{Result, anyhow, ensure};
use clap::{ArgGroup, Args};
use cluster_files::{Reader, Snapshot, to_printable};
use diagnosis::report::lines::{self, Line, LineStyle, PrintedCures};
use diagnosis::report::plan_json::PlanJson;
use diagnosis::report::plan_report::advice;
use diagnosis::report::survival::TopologyReport;
use diagnosis::report::topology_json::TopologyJson;
use diagnosis::survival::{ReplicationSettings, TopologyCheck, TopologyInput};
use diagnosis::{MajorityVerdict, Report};
use sim::{Release, StoreId};
use text::text;
use view::Lang;

use crate::diagnosis_output::print_lines;
use crate::pd::PdConnection;
use crate::source::{self, Language};
use crate::{ExitReason, input, output, terminal, topology_files};

/// What is known of the cluster, and which stores have failed.
#[derive(Args)]
#[command(group(ArgGroup::new("cluster").required(true).multiple(true).args(["files", "pd"])))]
pub(crate) struct Options {
    /// Files with the output of `pd-ctl store` and `pd-ctl region`, and any other files that
    /// `diagnose` reads, in any order. Folders work too, and `-` reads standard input. If you give
    /// only a TiUP topology, the plan shows which failures that cluster would survive
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    connection: PdConnection,
    /// Treat exactly the stores with these IDs as failed [default: the stores that no longer send
    /// heartbeats to PD]
    #[arg(long, value_name = "STORE,…", value_delimiter = ',', value_parser = parse_store_id)]
    failed: Option<Vec<StoreId>>,
    /// The releases of TiKV and PD in which to simulate the recovery [default: the release that the
    /// stores run, and the latest release]
    #[arg(
        long,
        value_name = "RELEASE,…",
        value_delimiter = ',',
        value_parser = source::parse_release
    )]
    tikv: Vec<Release>,
    /// Check a TiUP topology file with a different value of PD's `max-replicas`, `location-labels`
    /// or `isolation-level`. Can be repeated
    #[arg(long, value_name = "NAME=VALUE", value_parser = parse_setting)]
    set: Vec<(String, String)>,
    /// The language of the output
    #[arg(long, value_enum, default_value = "en")]
    lang: Language,
    /// Save the input in a new file with its addresses, keys and names masked, for example for a
    /// support ticket
    #[arg(long, value_name = "FILE")]
    save_masked: Option<PathBuf>,
    /// Print the plan as JSON
    #[arg(long)]
    json: bool,
}

/// Reads the cluster, and prints its recovery plan. The exit code says whether any Region has lost
/// its majority.
pub(crate) fn plan(options: &Options) -> Result<ExitReason> {
    let lang = options.lang.lang();
    // `unread` has a message for each input that could not be read.
    let (snapshot, unread) =
        input::read_cluster(Reader::default(), &options.files, Some(&options.connection))?;
    if unread.is_empty()
        && let Some(input) = topology_files::only_topology(&snapshot, lang)?
    {
        return plan_topology(input, options);
    }
    ensure!(
        options.set.is_empty(),
        "--set needs a topology, without the stores and Regions of a running cluster"
    );
    topology_files::note_unused(&snapshot, lang);
    if let Some(path) = &options.save_masked {
        output::create(path, |file| write_masked(&snapshot, file, lang))?;
    }

    let failed = options.failed.as_ref().map(|failed| failed.iter().copied().collect());
    let report_options =
        diagnosis::ReportOptions { failed, releases: options.tikv.clone(), unread, lang };
    let mut report = Report::new(&snapshot, &report_options);
    report.note_age(input::now_ms());

    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer(&mut out, &PlanJson::from_report(&report))?;
        writeln!(out)?;
    } else {
        print_lines(&mut out, &lines::plan(&report))?;
        if advice::is_followed_by_findings(&report) {
            print_lines(&mut out, &lines::findings(&report, PrintedCures::All))?;
        }
    }
    out.flush()?;

    Ok(match report.plan_verdict() {
        MajorityVerdict::NoMajorityLost => ExitReason::AsExpected,
        MajorityVerdict::NotEnoughData => ExitReason::NotEnoughData,
        MajorityVerdict::MajorityLost => ExitReason::NotAsExpected,
    })
}

/// Prints what the cluster of a topology would survive. That is no verdict on a running cluster, so
/// the exit code is 0 whatever the table says.
fn plan_topology(input: TopologyInput<'_>, options: &Options) -> Result<ExitReason> {
    ensure!(
        options.failed.is_none() && options.save_masked.is_none() && options.tikv.is_empty(),
        "--failed, --tikv and --save-masked need the files of a running cluster, not a topology"
    );
    let lang = options.lang.lang();
    let refuse = |message: String| anyhow!(to_printable(&message));
    let mut topology = input.topology(lang).map_err(refuse)?;
    let original = ReplicationSettings::from_topology(&topology);
    let mut settings = original.clone();
    for (name, value) in &options.set {
        settings.set(name, value, lang).map_err(refuse)?;
    }
    settings.apply_to(&mut topology, lang).map_err(refuse)?;
    let check = TopologyCheck::from_file(topology);
    let report = TopologyReport { input, check: &check, original: &original, lang };

    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer(&mut out, &TopologyJson::from_report(&report))?;
        writeln!(out)?;
    } else {
        // For a large cluster, the advice takes seconds. The table need not wait for it.
        print_lines(&mut out, &report.table_lines())?;
        out.flush()?;
        print_lines(&mut out, &report.detail_lines(&check.advice()))?;
        if let Some(argument) = topology_files::shell_argument(input.file) {
            let text = text!(lang, "topology-try-console", file = argument);
            writeln!(out)?;
            print_lines(&mut out, &[Line { indent: 0, style: LineStyle::Command, text }])?;
        }
    }
    out.flush()?;
    Ok(ExitReason::AsExpected)
}

/// Writes the snapshot with its addresses, keys and names masked, for a support ticket. The first
/// line is a comment that says so, which the parser skips.
fn write_masked(snapshot: &Snapshot, mut file: &mut dyn Write, lang: Lang) -> io::Result<()> {
    writeln!(file, "# {}", lang.text("plan-masked"))?;
    cluster_files::write(&snapshot.clone().masked(), &mut file)
}

/// Splits `NAME=VALUE`, for clap.
fn parse_setting(text: &str) -> Result<(String, String), String> {
    let (name, value) =
        text.split_once('=').ok_or("expected NAME=VALUE, such as max-replicas=5")?;
    Ok((name.trim().to_owned(), value.to_owned()))
}

/// Parses a store's ID, for clap.
fn parse_store_id(text: &str) -> Result<StoreId, String> {
    text.trim().parse().map(StoreId).map_err(|_| "expected a store ID".to_owned())
}
