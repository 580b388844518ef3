//! `regionscope precheck`: checks whether the TiFlash replicas of a table can be changed safely, at
//! the end of a scenario or at a given time in it.

use std::io::Write;

use anyhow::{Result, anyhow};
use clap::Args;
use sim::{Cluster, Millis, Release};
use tool_output::answer::Precheck;
use view::Lang;

use crate::Ending;
use crate::progress::Progress;
use crate::source::{self, Playback, Played, Source};
use crate::terminal;

/// What to check, and when.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: Source,
    /// The table with its database, such as tpcc.stock
    table: String,
    /// The release of TiKV and PD [default: the faulty release of the scenario]
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    tikv: Option<Release>,
    /// When to check, in simulated time, such as 90s or 1h30m [default: the end of the scenario]
    #[arg(long, value_name = "TIME", value_parser = source::moment)]
    at: Option<Millis>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Plays the scenario, checks the table, and prints the result with advice.
pub(crate) fn precheck(options: &Options) -> Result<Ending> {
    let Options { source, table, tikv, at, json } = options;
    let saved = source.load_in(*tikv)?;
    let Played { run, cut_short } = Playback::begin(saved, *at)?.finish(|_| {});

    let cluster = &run.worlds()[0].cluster;
    let mut precheck = Precheck::of(cluster, table, Lang::En)
        .map_err(|_| anyhow!("there is no table {table}; {}", tables(cluster)))?;
    let mut progress = Progress::begin();
    precheck.advise(cluster, || progress.of_search());
    drop(progress);

    let mut out = terminal::stdout();
    if *json {
        serde_json::to_writer_pretty(&mut out, &precheck)?;
        writeln!(out)?;
    } else {
        writeln!(out, "{}", precheck.text(Lang::En))?;
    }
    out.flush()?;
    Ok(cut_short.unwrap_or(Ending::of(precheck.healthy)))
}

fn tables(cluster: &Cluster) -> String {
    let names: Vec<&str> = cluster.tidb().tables().map(|table| table.name.as_str()).collect();
    format!("there are: {}", names.join(", "))
}
