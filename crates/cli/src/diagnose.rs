//! `regionscope diagnose`: what is wrong with a real cluster, why, and what to type.

use std::io::{self, Write};
use std::path::PathBuf;

use anyhow::{Result, anyhow};
use clap::{ArgGroup, Args};
use diagnosis::Report;
use diagnosis::before::{Gate, Intent, Safety};
use diagnosis::report::lines::{Line, Style};
use sim::diagnosis::Health;

use crate::snapshot::Connection;
use crate::source::Language;
use crate::terminal::{self, BOLD};
use crate::{Ending, input};

/// Lines do not get shorter than that, however narrow the terminal is.
const NARROWEST: usize = 20;

/// Where the cluster is read from, and what is asked.
#[derive(Args)]
#[command(group(ArgGroup::new("cluster").required(true).multiple(true).args(["files", "pd"])))]
pub(crate) struct Options {
    /// The output of pd-ctl and SQL, and logs: files in any order, folders, archives, or `-` for
    /// standard input
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    connection: Connection,
    /// Say whether this command is safe to run now. It is never run
    #[arg(long, value_name = "COMMAND")]
    before: Option<String>,
    /// The language of the texts
    #[arg(long, value_enum, default_value = "en")]
    lang: Language,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
}

/// Prints the diagnosis, or the answer about a command.
pub(crate) fn diagnose(options: &Options) -> Result<Ending> {
    let lang = options.lang.lang();
    let intent = options.before.as_deref().map(|line| Intent::parse(line, lang)).transpose();
    let intent = intent.map_err(|error| anyhow!("--before: {error}"))?;
    let (snapshot, unread) = input::read_with(&options.files, &options.connection)?;
    // Only the cluster's own release decides about a cure.
    let is_simulated = |it: &_| diagnosis::not_simulated(*it, lang).is_none();
    let releases =
        diagnosis::releases(&snapshot).into_iter().take(1).filter(is_simulated).collect();
    let report =
        Report::of(&snapshot, &diagnosis::Options { failed: None, releases, unread, lang });
    let gate = intent.map(|intent| Gate::of(&report, &intent));
    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer(
            &mut out,
            &diagnosis::report::json::diagnosis(&report, gate.as_ref()),
        )?;
        writeln!(out)?;
    } else if let Some(gate) = &gate {
        print(&mut out, &diagnosis::report::lines::gate(gate, &report))?;
    } else {
        print(&mut out, &diagnosis::report::lines::diagnosis(&report))?;
    }
    out.flush()?;
    Ok(match (gate.map(|gate| gate.safety), report.health) {
        (Some(Safety::Safe), _) | (None, Health::Healthy) => Ending::AsExpected,
        (Some(Safety::Unknown), _) | (None, Health::Unknown) => Ending::NotEnoughData,
        (Some(Safety::Unsafe), _) | (None, Health::Degraded | Health::Unavailable) => {
            Ending::NotAsExpected
        }
    })
}

/// Prints lines. Commands are not broken: they are there to be copied.
pub(crate) fn print(out: &mut impl Write, lines: &[Line]) -> io::Result<()> {
    for Line { indent, style, text } in lines {
        write!(out, "{:indent$}", "")?;
        match style {
            Style::Heading => {
                write!(out, "{BOLD}")?;
                print_wrapped(out, text, *indent)?;
                write!(out, "{BOLD:#}")?;
            }
            Style::Prose => print_wrapped(out, text, *indent)?,
            Style::Command => writeln!(out, "{text}")?,
        }
    }
    Ok(())
}

/// Prints a line that begins at a column. What does not fit on the terminal goes below, a little
/// to the right.
pub(crate) fn print_wrapped(out: &mut impl Write, line: &str, column: usize) -> io::Result<()> {
    let width = terminal::width().saturating_sub(column).max(NARROWEST);
    let lines = textwrap::wrap(line, textwrap::Options::new(width).subsequent_indent("  "));
    let lines: Vec<&str> = lines.iter().map(|line| &**line).collect();
    writeln!(out, "{}", lines.join(&format!("\n{}", " ".repeat(column))))
}
