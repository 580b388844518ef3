//! `regionscope contrast`: runs a scenario in two clusters, A and B, with different releases. It
//! prints both outcomes, and the *divergence*: the first event in which the clusters differ.

use std::borrow::Cow;
use std::io::{self, Write};

use anstyle::Style;
use anyhow::Result;
use clap::Args;
use scenario::{ClusterConfig, Divergence, Request, Run, SavedRun};
use serde::Serialize;
use sim::{EventId, EventKind, Millis, Release};
use view::Lang;
use view::export::summary::ClusterSummary;
use view::why::WhyGraph;
use view::words::clock::Elapsed;
use view::words::narration::{TableNames, describe, describe_fixed};

use crate::ExitReason;
use crate::report::{self, ExpectationResult, ReportFact};
use crate::source::{self, FinishedRun, Playback, ScenarioSource};
use crate::terminal::{self, BOLD};

/// What to run, under which two releases, and until when.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    /// The first release to compare [default: the scenario's first release, which in an incident
    /// has the bug]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_release)]
    a: Option<Release>,
    /// The second release to compare [default: the scenario's second release, which in an incident
    /// has the fix]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_release)]
    b: Option<Release>,
    /// Stop at this simulated time, such as 90s or 1h30m [default: the end of the scenario]
    #[arg(long, value_name = "TIME", value_parser = source::parse_time)]
    until: Option<Millis>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// The output of `--json`.
#[derive(Serialize)]
struct ContrastJson<'a> {
    scenario: &'a str,
    seed: u64,
    divergence: Option<DivergenceReport>,
    clusters: &'a [ClusterSummary],
    /// Deprecated name of `clusters`.
    worlds: &'a [ClusterSummary],
    expected: &'a [ExpectationResult],
}

/// The divergence of the two clusters, in words.
#[derive(Serialize)]
struct DivergenceReport {
    at_ms: u64,
    /// The event that happened in one cluster and not, or differently, in the other.
    event: String,
    /// The topic of the difference: `recovery`, `resolve`, `membership`, …
    topic: &'static str,
    /// The event in each cluster; `None` if nothing happened there.
    a: Option<String>,
    b: Option<String>,
    /// The chain of causes of the event, back to the command or failure that it follows from.
    because: Vec<String>,
}

/// Runs the scenario in both releases, and prints the outcomes and their first difference.
pub(crate) fn contrast(options: &Options) -> Result<ExitReason> {
    let mut saved = options.source.load()?;
    choose_releases(&mut saved, options);

    let FinishedRun { run, cut_short } = Playback::begin(saved, options.until)?.play_to_end(|_| {});
    let divergence = run.divergence().map(|divergence| describe_divergence(&run, divergence));
    let summaries: Vec<ClusterSummary> = run
        .clusters()
        .iter()
        .map(|simulated| ClusterSummary::new(&simulated.cluster, simulated.release))
        .collect();
    let expected = ExpectationResult::from_run(&run);

    let mut out = terminal::stdout();
    if options.json {
        let report = ContrastJson {
            scenario: &run.scenario().id,
            seed: run.seed(),
            divergence,
            clusters: &summaries,
            worlds: &summaries,
            expected: &expected,
        };
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print_outcome_table(&mut out, &summaries)?;
        print_divergence(&mut out, divergence.as_ref())?;
        ExpectationResult::print(&expected, &run, &mut out)?;
    }
    out.flush()?;
    // A run that was cut short has its own exit reason. Otherwise the `expect` lines decide.
    Ok(cut_short.unwrap_or(ExpectationResult::exit_reason(&expected)))
}

/// Gives the run exactly two clusters, A and B. The release of each comes from its option, or else
/// from the saved run, or else from the scenario.
fn choose_releases(saved: &mut SavedRun, options: &Options) {
    saved.record.keep_clusters(2);
    let [faulty, fixed] =
        saved.scenario.releases.comparison_pair().map(ClusterConfig::from_release);
    let mut recorded = std::mem::take(&mut saved.record.clusters).into_iter();
    let default_a = recorded.next().unwrap_or(faulty);
    let default_b = recorded.next().unwrap_or(fixed);
    saved.record.clusters = vec![
        options.a.map_or(default_a, ClusterConfig::from_release),
        options.b.map_or(default_b, ClusterConfig::from_release),
    ];
}

/// Describes the divergence for both clusters. The main event and its causes are those of cluster
/// A, or of cluster B if nothing happened in A.
fn describe_divergence(run: &Run, divergence: &Divergence) -> DivergenceReport {
    let Divergence { left: event_a, right: event_b, .. } = *divergence;
    let a = describe_side(run, 0, event_a, event_b);
    let b = describe_side(run, 1, event_b, event_a);
    let because = match (event_a, event_b) {
        (Some(event), _) => describe_causes(run, 0, event),
        (None, Some(event)) => describe_causes(run, 1, event),
        (None, None) => Vec::new(),
    };
    let event = a.as_ref().or(b.as_ref()).cloned().unwrap_or_default();
    DivergenceReport {
        at_ms: divergence.at.0,
        event,
        topic: divergence.topic.name(),
        a,
        b,
        because,
    }
}

/// Describes what the cluster with `cluster_index` (0 or 1) did at the divergence. Usually that is
/// its own `event`, if it has one. But if the other cluster's `other_event` shows the bug that
/// leaves a dead learner behind, the text says how this cluster's release avoids that bug.
fn describe_side(
    run: &Run,
    cluster_index: usize,
    event: Option<EventId>,
    other_event: Option<EventId>,
) -> Option<String> {
    if let Some(EventId(other_index)) = other_event {
        let other = &run.clusters()[1 - cluster_index].cluster.events()[other_index as usize];
        let behaviors = run.clusters()[cluster_index].cluster.behaviors();
        if let Some(description) = describe_fixed(&other.kind, &behaviors, Lang::En) {
            return Some(description);
        }
    }
    event.map(|event| describe_event(run, cluster_index, event))
}

/// The chain of causes of an event as sentences, without the event itself.
fn describe_causes(run: &Run, cluster_index: usize, event: EventId) -> Vec<String> {
    let events = run.clusters()[cluster_index].cluster.events();
    let chain = WhyGraph::new(events, event).chain(events);
    chain.into_iter().skip(1).map(|cause| describe_event(run, cluster_index, cause)).collect()
}

/// Describes an event in a sentence. A command is shown as it is typed.
fn describe_event(run: &Run, cluster_index: usize, EventId(event_index): EventId) -> String {
    let cluster = &run.clusters()[cluster_index].cluster;
    let event = &cluster.events()[event_index as usize];
    if let EventKind::Commanded(command) = &event.kind {
        return run.scenario().with_cluster_name(Request::Command(command.clone()));
    }
    describe(event, &TableNames::from_cluster(cluster), Lang::En).text
}

/// Prints both outcomes side by side as a table. The header and the rows that differ are bold.
/// Values are wrapped to fit the terminal.
fn print_outcome_table(out: &mut impl Write, summaries: &[ClusterSummary]) -> io::Result<()> {
    let [left, right] = summaries else { unreachable!("two worlds were run") };
    let rows = table_rows(left, right);

    // The two value columns share the width that the names leave. A's is no wider than it needs.
    let widest = |column: fn(&[String; 3]) -> &String| {
        rows.iter().map(|row| column(row).chars().count()).max().unwrap_or(0)
    };
    let name_width = widest(|[name, ..]| name);
    let free_width = terminal::width().saturating_sub(name_width + 2 * GAP.len());
    let max_value_width = (free_width / 2).max(MIN_COLUMN_WIDTH);
    let a_width = widest(|[_, a, _]| a).min(max_value_width);

    for (index, [name, a, b]) in rows.iter().enumerate() {
        let is_header = index == 0;
        let style = if is_header || a != b { BOLD } else { Style::new() };
        let a_lines = textwrap::wrap(a, a_width);
        let b_lines = textwrap::wrap(b, max_value_width);
        for line in 0..a_lines.len().max(b_lines.len()) {
            let name = if line == 0 { name } else { "" };
            let (a, b) = (cell_line(&a_lines, line), cell_line(&b_lines, line));
            writeln!(out, "{name:<name_width$}{GAP}{style}{a:<a_width$}{GAP}{b}{style:#}")?;
        }
    }
    Ok(())
}

/// One line of a wrapped cell; empty if the cell has fewer lines.
fn cell_line<'a>(lines: &'a [Cow<'a, str>], line: usize) -> &'a str {
    lines.get(line).map_or("", AsRef::as_ref)
}

const GAP: &str = "  ";
/// The narrowest column in which a word still fits.
const MIN_COLUMN_WIDTH: usize = 16;

/// The rows of the table: a header with the clusters' names, and then the name of each fact with
/// its value in both clusters. A dash stands for a fact that only the other cluster has.
fn table_rows(left: &ClusterSummary, right: &ClusterSummary) -> Vec<[String; 3]> {
    let left_facts = report::facts(left);
    let right_facts = report::facts(right);
    let value = |facts: &[ReportFact], name: &str| {
        let fact = facts.iter().find(|(fact_name, _)| fact_name == name);
        fact.map_or("–".to_owned(), |(_, value)| value.clone())
    };
    let is_in_left = |name: &str| left_facts.iter().any(|(left_name, _)| left_name == name);
    let only_right = right_facts.iter().filter(|(name, _)| !is_in_left(name));

    let mut rows =
        vec![[String::new(), report::cluster_heading(left), report::cluster_heading(right)]];
    for (name, _) in left_facts.iter().chain(only_right) {
        rows.push([name.clone(), value(&left_facts, name), value(&right_facts, name)]);
    }
    rows
}

/// Prints when the clusters diverge, what each did then, and the causes.
fn print_divergence(out: &mut impl Write, divergence: Option<&DivergenceReport>) -> io::Result<()> {
    let Some(divergence) = divergence else {
        writeln!(out, "\nThe clusters do not differ.")?;
        return Ok(());
    };

    let DivergenceReport { at_ms, topic, .. } = divergence;
    let at = Elapsed(Millis(*at_ms));
    writeln!(out, "\n{BOLD}The clusters diverge at {at}{BOLD:#} ({at_ms} ms), in: {topic}")?;
    let or_nothing =
        |text: &Option<String>| text.clone().unwrap_or_else(|| "nothing then".to_string());
    writeln!(out, "  A  {}", or_nothing(&divergence.a))?;
    writeln!(out, "  B  {}", or_nothing(&divergence.b))?;
    for cause in &divergence.because {
        writeln!(out, "     because: {cause}")?;
    }
    Ok(())
}
