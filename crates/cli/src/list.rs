//! `regionscope list`: prints the library's incidents and clusters, and the simulated releases.

use std::io::Write;

use anyhow::Result;
use clap::Args;
use scenario::{Scenario, library};
use serde::Serialize;
use sim::Release;
use textwrap::Options as Wrap;
use view::Lang;

use crate::Ending;
use crate::terminal::{self, BOLD, HEADING};

/// Text is wrapped at this width even on a wider terminal, as longer lines are hard to read.
const MAX_TEXT_WIDTH: usize = 100;

/// How to print it.
#[derive(Args)]
pub(crate) struct Options {
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct Report {
    incidents: Vec<Listed>,
    clusters: Vec<Listed>,
    releases: Vec<&'static str>,
}

/// A scenario of the library.
#[derive(Serialize)]
struct Listed {
    id: String,
    title: String,
    opening: String,
    /// The release with the bug, and the one with the fix.
    releases: Vec<&'static str>,
}

impl Listed {
    fn of(scenario: Scenario) -> Listed {
        let Scenario { title, opening, releases, id, .. } = scenario;
        let [title, opening] = [title, opening].map(|text| text.get(Lang::En).to_owned());
        Listed { id, title, opening, releases: releases.names() }
    }
}

/// Prints the incidents, the clusters and the releases.
pub(crate) fn list(options: &Options) -> Result<Ending> {
    let clusters = library::clusters().map(|(id, _)| id);
    let report = Report {
        incidents: library::ids().filter_map(library::load).map(Listed::of).collect(),
        clusters: clusters.filter_map(library::load).map(Listed::of).collect(),
        releases: Release::ALL.map(Release::name).to_vec(),
    };

    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print(&mut out, &report)?;
    }
    out.flush()?;
    Ok(Ending::AsExpected)
}

/// Prints the list as text, with a section each for incidents, clusters and releases.
fn print(out: &mut impl Write, report: &Report) -> Result<()> {
    let width = terminal::width().min(MAX_TEXT_WIDTH);
    let wrap = || Wrap::new(width).initial_indent("    ").subsequent_indent("    ");

    writeln!(out, "{HEADING}Incidents{HEADING:#}")?;
    for Listed { id, title, opening, releases } in &report.incidents {
        writeln!(out, "  {BOLD}{id}{BOLD:#}  {title}")?;
        writeln!(out, "{}", textwrap::fill(opening, wrap()))?;
        writeln!(out, "    {}", releases.join(" against "))?;
    }

    writeln!(out, "\n{HEADING}Clusters in which nothing has happened{HEADING:#}")?;
    for Listed { id, title, .. } in &report.clusters {
        writeln!(out, "  {BOLD}{id}{BOLD:#}  {title}")?;
    }

    writeln!(out, "\n{HEADING}Releases{HEADING:#}")?;
    let releases = Release::ALL.map(Release::range).join("  ");
    let wrap = Wrap::new(width).initial_indent("  ").subsequent_indent("  ");
    writeln!(out, "{}", textwrap::fill(&releases, &wrap))?;
    let note = "Only PD has tags for 26.3. TiKV is simulated as its master branch of May 2026.";
    writeln!(out, "{}", textwrap::fill(note, wrap))?;

    writeln!(out, "\n{HEADING}Try{HEADING:#}\n  regionscope contrast tikv-18440")?;
    Ok(())
}
