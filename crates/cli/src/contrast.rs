//! `regionscope contrast`: a scenario in two releases, both outcomes and the first difference.

use std::borrow::Cow;
use std::io::{self, Write};

use anstyle::Style;
use anyhow::Result;
use clap::Args;
use scenario::{Divergence, Request, Run};
use serde::Serialize;
use sim::{EventId, EventKind, Millis, Release};
use view::Lang;
use view::export::summary::WorldSummary;
use view::why::WhyGraph;
use view::words::clock::Elapsed;
use view::words::narration::{Names, describe, describe_fixed};

use crate::Ending;
use crate::report::{self, Expected, Fact};
use crate::source::{self, Playback, Played, Source};
use crate::terminal::{self, BOLD};

/// What to run, under which two releases, and until when.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: Source,
    /// The first release [default: the faulty release of the scenario]
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    a: Option<Release>,
    /// The second release [default: the fixed release of the scenario]
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    b: Option<Release>,
    /// When to stop, in simulated time, such as 90s or 1h30m [default: the end of the scenario]
    #[arg(long, value_name = "TIME", value_parser = source::moment)]
    until: Option<Millis>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct Report<'a> {
    scenario: &'a str,
    seed: u64,
    divergence: Option<Difference>,
    clusters: &'a [WorldSummary],
    /// Deprecated name of `clusters`.
    worlds: &'a [WorldSummary],
    expected: &'a [Expected],
}

/// The first difference between the worlds.
#[derive(Serialize)]
struct Difference {
    at_ms: u64,
    /// What happened in one world and not, or differently, in the other.
    event: String,
    /// What differs: `recovery`, `resolve`, `membership`, …
    topic: &'static str,
    /// What each world did, where it did anything.
    a: Option<String>,
    b: Option<String>,
    /// Why: the chain of causes of the event, from it to the command or failure it follows from.
    because: Vec<String>,
}

pub(crate) fn contrast(options: &Options) -> Result<Ending> {
    let mut saved = options.source.load()?;
    saved.record.keep_clusters(2);
    let [faulty, fixed] = saved.scenario.releases.compared().map(source::world);
    let mut worlds = saved.record.worlds.into_iter();
    let (a, b) = (worlds.next().unwrap_or(faulty), worlds.next().unwrap_or(fixed));
    saved.record.worlds =
        vec![options.a.map_or(a, source::world), options.b.map_or(b, source::world)];
    let Played { run, cut_short } = Playback::begin(saved, options.until)?.finish(|_| {});
    let divergence = run.divergence().map(|divergence| difference(&run, divergence));
    let worlds = run.worlds().iter().map(|world| WorldSummary::of(&world.cluster, world.release));
    let worlds: Vec<WorldSummary> = worlds.collect();
    let expected = Expected::of(&run);
    let mut out = terminal::stdout();
    if options.json {
        let (scenario, seed) = (run.scenario().id.as_str(), run.seed());
        let report = Report {
            scenario,
            seed,
            divergence,
            clusters: &worlds,
            worlds: &worlds,
            expected: &expected,
        };
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print_sides(&mut out, &worlds)?;
        print_difference(&mut out, divergence.as_ref())?;
        Expected::print(&expected, &run, &mut out)?;
    }
    out.flush()?;
    Ok(cut_short.unwrap_or(Expected::ending(&expected)))
}

fn difference(run: &Run, divergence: &Divergence) -> Difference {
    let (left, right) = (divergence.left, divergence.right);
    let (a, b) = (side(run, 0, left, right), side(run, 1, right, left));
    let because = match (divergence.left, divergence.right) {
        (Some(event), _) => reasons(run, 0, event),
        (None, Some(event)) => reasons(run, 1, event),
        (None, None) => Vec::new(),
    };
    let event = match (&a, &b) {
        (Some(a), _) => a.clone(),
        (None, Some(b)) => b.clone(),
        (None, None) => String::new(),
    };
    let (at_ms, topic) = (divergence.at.0, divergence.topic.name());
    Difference { at_ms, event, topic, a, b, because }
}

/// What a world did. If the other one left a learner behind, what this one does with the learner.
fn side(run: &Run, world: usize, own: Option<EventId>, others: Option<EventId>) -> Option<String> {
    let other = others.map(|event| &run.worlds()[1 - world].cluster.events()[event.0 as usize]);
    let knobs = run.worlds()[world].cluster.knobs();
    let fixed = other.and_then(|other| describe_fixed(&other.kind, &knobs, Lang::En));
    fixed.or_else(|| own.map(|event| sentence(run, world, event)))
}

fn reasons(run: &Run, world: usize, event: EventId) -> Vec<String> {
    let events = run.worlds()[world].cluster.events();
    let chain = WhyGraph::of(events, event).chain(events);
    chain.into_iter().skip(1).map(|cause| sentence(run, world, cause)).collect()
}

/// The event as a sentence; a command as it is typed.
fn sentence(run: &Run, world: usize, event: EventId) -> String {
    let cluster = &run.worlds()[world].cluster;
    let event = &cluster.events()[event.0 as usize];
    if let EventKind::Commanded(command) = &event.kind {
        return Request::Command(command.clone()).to_string();
    }
    describe(event, &Names::of_cluster(cluster), Lang::En).text
}

/// Prints both outcomes beside each other; where they differ, in bold letters. A narrow terminal
/// gets narrow columns.
fn print_sides(out: &mut impl Write, worlds: &[WorldSummary]) -> io::Result<()> {
    let [left, right] = worlds else { unreachable!("two worlds were run") };
    let rows = rows(left, right);
    let widest = |column: fn(&[String; 3]) -> &String| {
        rows.iter().map(|row| column(row).chars().count()).max().unwrap_or(0)
    };
    let name = widest(|[name, ..]| name);
    let room = terminal::width().saturating_sub(name + 2 * GAP.len()) / 2;
    let side = widest(|[_, a, _]| a).min(room.max(NARROWEST));
    for (index, [fact, a, b]) in rows.iter().enumerate() {
        let style = if index == 0 || a != b { BOLD } else { Style::new() };
        let (a, b) = (textwrap::wrap(a, side), textwrap::wrap(b, room.max(NARROWEST)));
        for line in 0..a.len().max(b.len()) {
            let fact = if line == 0 { fact } else { "" };
            let (a, b) = (cell(&a, line), cell(&b, line));
            writeln!(out, "{fact:<name$}{GAP}{style}{a:<side$}{GAP}{b}{style:#}")?;
        }
    }
    Ok(())
}

/// A line of a cell; cells that have fewer are empty below.
fn cell<'a>(lines: &'a [Cow<'a, str>], line: usize) -> &'a str {
    lines.get(line).map_or("", AsRef::as_ref)
}

const GAP: &str = "  ";
/// A column in which a word still fits.
const NARROWEST: usize = 16;

/// What is said of either cluster: its name, and how it is in each.
fn rows(left: &WorldSummary, right: &WorldSummary) -> Vec<[String; 3]> {
    let (a, b) = (report::facts(left), report::facts(right));
    let value = |facts: &[Fact], name: &str| {
        let fact = facts.iter().find(|(known, _)| known == name);
        fact.map_or("–".to_owned(), |(_, value)| value.clone())
    };
    let mut rows = vec![[String::new(), report::name(left), report::name(right)]];
    let only_right = b.iter().filter(|(name, _)| a.iter().all(|(known, _)| known != name));
    for (name, _) in a.iter().chain(only_right) {
        rows.push([name.clone(), value(&a, name), value(&b, name)]);
    }
    rows
}

fn print_difference(out: &mut impl Write, difference: Option<&Difference>) -> io::Result<()> {
    let Some(difference) = difference else {
        writeln!(out, "\nThe clusters do not differ.")?;
        return Ok(());
    };
    let Difference { at_ms, topic, .. } = difference;
    let at = Elapsed(Millis(*at_ms));
    writeln!(out, "\n{BOLD}The clusters diverge at {at}{BOLD:#} ({at_ms} ms), in: {topic}")?;
    let side = |text: &Option<String>| text.clone().unwrap_or_else(|| "nothing then".to_string());
    writeln!(out, "  A  {}", side(&difference.a))?;
    writeln!(out, "  B  {}", side(&difference.b))?;
    for cause in &difference.because {
        writeln!(out, "     because: {cause}")?;
    }
    Ok(())
}
