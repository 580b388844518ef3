//! `regionscope list`: prints the library's incidents and clusters, and the simulated releases.
//! With `--tikv`, it says which incidents affect that release.

mod affected;

use std::io::Write;

use anyhow::Result;
use clap::Args;
use explore::ReleaseReport;
use scenario::{Scenario, library};
use serde::Serialize;
use sim::Release;
use textwrap::Options as Wrap;
use view::Lang;

use crate::ExitReason;
use crate::terminal::{self, BOLD, HEADING};

/// Text is wrapped at this width even on a wider terminal, as longer lines are hard to read.
const MAX_TEXT_WIDTH: usize = 100;

/// The flags of `regionscope list`.
#[derive(Args)]
pub(crate) struct Options {
    /// Show which built-in incidents can happen in this release, and which upgrades fix them
    #[arg(long, value_name = "RELEASE", value_parser = affected::parse_name)]
    tikv: Option<String>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct ListJson {
    incidents: Vec<ListedScenario>,
    clusters: Vec<ListedScenario>,
    releases: Vec<&'static str>,
    #[serde(flatten)]
    summary: Option<affected::SummaryJson>,
}

/// A scenario of the library.
#[derive(Serialize)]
struct ListedScenario {
    id: String,
    title: String,
    opening: String,
    /// The release with the bug, and the one with the fix.
    releases: Vec<&'static str>,
    #[serde(flatten)]
    answer: Option<affected::AnswerJson>,
}

impl ListedScenario {
    fn from_scenario(scenario: Scenario) -> ListedScenario {
        let Scenario { title, opening, releases, id, .. } = scenario;
        let [title, opening] = [title, opening].map(|text| text.get(Lang::En).to_owned());
        ListedScenario { id, title, opening, releases: releases.names(), answer: None }
    }
}

/// Prints the incidents, the clusters and the releases.
pub(crate) fn list(options: &Options) -> Result<ExitReason> {
    let clusters = library::cluster_titles().map(|(id, _)| id);
    let release_report = options.tikv.as_deref().map(ReleaseReport::new);
    let mut report = ListJson {
        incidents: library::incident_ids()
            .filter_map(library::load)
            .map(ListedScenario::from_scenario)
            .collect(),
        clusters: clusters.filter_map(library::load).map(ListedScenario::from_scenario).collect(),
        releases: Release::ALL.map(Release::name).to_vec(),
        summary: release_report.as_ref().map(affected::SummaryJson::new),
    };
    if let Some(release_report) = &release_report {
        for incident in &mut report.incidents {
            incident.answer = release_report.incident(&incident.id).map(affected::AnswerJson::new);
        }
    }

    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else if let Some(release_report) = &release_report {
        affected::print_report(&mut out, release_report)?;
    } else {
        print_list(&mut out, &report)?;
    }
    out.flush()?;
    Ok(ExitReason::AsExpected)
}

/// Prints the list as text, with a section each for incidents, clusters and releases.
fn print_list(out: &mut impl Write, report: &ListJson) -> Result<()> {
    let width = terminal::width().min(MAX_TEXT_WIDTH);
    let wrap = || Wrap::new(width).initial_indent("    ").subsequent_indent("    ");

    writeln!(out, "{HEADING}Incidents{HEADING:#}")?;
    for ListedScenario { id, title, opening, releases, .. } in &report.incidents {
        writeln!(out, "  {BOLD}{id}{BOLD:#}  {title}")?;
        writeln!(out, "{}", textwrap::fill(opening, wrap()))?;
        writeln!(out, "    {}", releases.join(" against "))?;
    }

    writeln!(out, "\n{HEADING}Clusters without an incident{HEADING:#}")?;
    for ListedScenario { id, title, .. } in &report.clusters {
        writeln!(out, "  {BOLD}{id}{BOLD:#}  {title}")?;
    }

    writeln!(out, "\n{HEADING}Releases{HEADING:#}")?;
    let releases = Release::ALL.map(Release::range).join("  ");
    let wrap = Wrap::new(width).initial_indent("  ").subsequent_indent("  ");
    writeln!(out, "{}", textwrap::fill(&releases, &wrap))?;
    let note = "Only PD has tags for 26.3 and 26.9. TiKV is simulated as its master branch of that \
        time. The release \"master\" is the state of August 2026.";
    writeln!(out, "{}", textwrap::fill(note, wrap))?;

    writeln!(out, "\n{HEADING}Try{HEADING:#}\n  regionscope contrast tikv-18440")?;
    writeln!(out, "  regionscope list --tikv 7.5.6")?;
    Ok(())
}
