//! `regionscope precheck`: checks whether the TiFlash replicas of a table can be changed safely, at
//! the end of a scenario or at a given time in it.

use std::io::Write;

use anyhow::{Result, anyhow};
use clap::Args;
use scenario::ClusterConfig;
use sim::{Cluster, Millis};
use tool_output::answer::Precheck;
use view::Lang;

use crate::ExitReason;
use crate::progress::ProgressLine;
use crate::source::{self, FinishedRun, Playback, ScenarioSource};
use crate::terminal;

/// What to check, and when.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    /// The table to check, as DATABASE.TABLE, such as tpcc.stock
    table: String,
    /// The release of TiKV and PD to simulate [default: the scenario's first release; for an
    /// incident, the one with the bug]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_typed_release)]
    tikv: Option<ClusterConfig>,
    /// Check the table at this simulated time, such as 90s or 1h30m [default: the end of the
    /// scenario]
    #[arg(long, value_name = "TIME", value_parser = source::parse_time)]
    at: Option<Millis>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Plays the scenario, checks the table, and prints the result with advice.
pub(crate) fn precheck(options: &Options) -> Result<ExitReason> {
    let Options { source, table, tikv, at, json } = options;
    let saved = source.load_single_cluster(*tikv)?;
    let FinishedRun { run, cut_short } = Playback::begin(saved, *at)?.play_to_end(|_| {});

    let cluster = &run.clusters()[0].cluster;
    let mut precheck = Precheck::new(cluster, table, Lang::En)
        .map_err(|_| anyhow!("there is no table {table}; {}", list_tables(cluster)))?;
    let mut progress = ProgressLine::new();
    view::guide::add_advice(&mut precheck, cluster, || progress.show_advice_search());
    // Dropping the progress line erases it, before the result is printed.
    drop(progress);

    let mut out = terminal::stdout();
    if *json {
        serde_json::to_writer_pretty(&mut out, &precheck)?;
        writeln!(out)?;
    } else {
        writeln!(out, "{}", precheck.text(Lang::En))?;
    }
    out.flush()?;
    // A run that a limit has cut short has its own exit reason, in place of the verdict.
    Ok(cut_short.unwrap_or(ExitReason::from_expectation(precheck.healthy)))
}

fn list_tables(cluster: &Cluster) -> String {
    let names: Vec<&str> = cluster.tidb().tables().map(|table| table.name.as_str()).collect();
    format!("there are: {}", names.join(", "))
}
