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
use diagnosis::report::survival::{TopologyJson, topology_lines};
use diagnosis::survival::TopologyCheck;
use diagnosis::{MajorityVerdict, Report};
use sim::{Release, StoreId};
use text::text;
use tiup_topology::TopologyFile;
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
    /// `diagnose` reads, in any order. Folders work too, and `-` reads standard input. For a
    /// TiUP topology alone, the plan says which failures that cluster would survive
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
        && let Some(file) = topology_files::only_topology(&snapshot, lang)?
    {
        return plan_topology(file, options);
    }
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
fn plan_topology(file: &TopologyFile, options: &Options) -> Result<ExitReason> {
    ensure!(
        options.failed.is_none() && options.save_masked.is_none() && options.tikv.is_empty(),
        "--failed, --tikv and --save-masked need the files of a running cluster, not a topology"
    );
    let lang = options.lang.lang();
    let topology = file.content.clone();
    let topology =
        topology.map_err(|error| anyhow!(to_printable(&error.text(&file.name, lang))))?;
    let check = TopologyCheck::from_file(topology);

    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer(&mut out, &TopologyJson::from_check(&check, lang))?;
        writeln!(out)?;
    } else {
        print_lines(&mut out, &topology_lines(&check, &file.name, lang))?;
        if let Some(argument) = topology_files::shell_argument(file) {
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

/// Parses a store's ID, for clap.
fn parse_store_id(text: &str) -> Result<StoreId, String> {
    text.trim().parse().map(StoreId).map_err(|_| "expected a store ID".to_owned())
}
