//! `regionscope releases`: one question about a run, and how each release answers it.

use std::io::{self, Write};

use anyhow::Result;
use clap::Args;
use explore::{Aspect, Behaviors, Comparison, Fact, Group, Outcome, Question, Rerun, is_lts};
use serde_json::{Value, json};
use sim::Release;
use sim::ids::MINUTE;
use view::Lang;

use crate::Ending;
use crate::cores::Cores;
use crate::source::{self, Source};
use crate::terminal::{self, BOLD};

/// The version of the JSON of `releases` and `search`.
pub(crate) const FORMAT: u64 = 1;

/// The simulated hours from which a run takes minutes to play in every release.
const LONG_RUN_HOURS: u64 = 4;

/// The run to play, and the form of the result.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: Source,
    /// The release that you run, for advice on upgrades [default: the first of the scenario]
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    tikv: Option<Release>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Plays the run in every release, and prints the answer for the user's release first.
pub(crate) fn releases(options: &Options) -> Result<Ending> {
    let saved = options.source.load()?;
    let own = saved.record.worlds.first().and_then(|(release, _)| *release);
    let present = options.tikv.or(own).unwrap_or(saved.scenario.releases[0]);
    let scenario = saved.scenario.clone();
    let rerun = Rerun::of(saved);
    let hours = rerun.length().0 / (60 * MINUTE);
    if LONG_RUN_HOURS <= hours {
        terminal::print_note(&format!(
            "This will take long: each of {} releases has to play {hours} simulated hours. \
             Ctrl-C stops it, and a shorter run is answered sooner.",
            Release::ALL.len()
        ));
    }
    let comparison = Comparison::of(&rerun, &Cores::begin());
    let questions = comparison.questions(&scenario);
    let mut out = terminal::stdout();
    if options.json {
        let report = report(&scenario.id, &comparison, &questions[0], present);
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print_answer(&mut out, &questions[0], present)?;
        print_rows(&mut out, &questions[0], present)?;
        print_deciding(&mut out, &questions[0])?;
        if 1 < questions.len() {
            writeln!(out, "\n{BOLD}Other questions that releases answer differently{BOLD:#}")?;
        }
        for other in &questions[1..] {
            writeln!(out, "{}", wrapped(&other.text(Lang::En), "    ", "    "))?;
            writeln!(out, "{}", wrapped(&other.summary(present, Lang::En), "      ", "      "))?;
        }
    }
    out.flush()?;
    Ok(Ending::AsExpected)
}

fn print_answer(out: &mut impl Write, question: &Question<'_>, present: Release) -> io::Result<()> {
    let lang = Lang::En;
    writeln!(out, "{BOLD}{}{BOLD:#}", wrapped(&question.text(lang), "", ""))?;
    writeln!(out, "{}", wrapped(&question.summary(present, lang), "", ""))?;
    if question.advised(present).is_some() {
        writeln!(out, "{}", wrapped(lang.text("releases-no-repair"), "", ""))?;
    }
    if let Some((_, incident)) = question.taken_back() {
        writeln!(out, "To see that outage: regionscope contrast {incident}")?;
    }
    if let Some(common) = question.common(lang) {
        writeln!(out, "{}", wrapped(&common, "", ""))?;
    }
    Ok(())
}

/// A line for each bar, and then the releases that have no row.
fn print_rows(out: &mut impl Write, question: &Question<'_>, present: Release) -> io::Result<()> {
    let lang = Lang::En;
    let mut lines = Vec::new();
    for row in question.rows(&[present]) {
        for bar in &row.bars {
            let releases = if row.bars.len() == 1 { lang.list(&row.names) } else { bar.span(lang) };
            lines.push((releases, bar.answer));
        }
    }
    let width = lines.iter().map(|(releases, _)| releases.len()).max().unwrap_or(0);
    writeln!(out)?;
    for (releases, answer) in lines {
        writeln!(out, "    {releases:width$}  {} {}", answer.sign(), answer.text(lang))?;
    }

    writeln!(out, "\n{BOLD}Older releases, previews and branches{BOLD:#}")?;
    for (answer, mut releases) in question.by_answer() {
        releases.retain(|release| !is_lts(release));
        if !releases.is_empty() {
            let (sign, releases) = (answer.sign(), Comparison::ranges(&releases, lang));
            let line = format!("{sign} {}: {releases}", answer.text(lang));
            writeln!(out, "{}", wrapped(&line, "    ", "      "))?;
        }
    }
    Ok(())
}

fn print_deciding(out: &mut impl Write, question: &Question<'_>) -> io::Result<()> {
    for boundary in question.deciding() {
        writeln!(out, "\n{BOLD}{}{BOLD:#}", boundary.title())?;
        for clause in question.describe_change(boundary, Lang::En) {
            writeln!(out, "{}", wrapped(&clause, "    ", "      "))?;
        }
        print_behaviors(out, &boundary.behaviors, boundary.from, boundary.to)?;
    }
    Ok(())
}

/// The deciding behaviors under their heading.
pub(crate) fn print_behaviors(
    out: &mut impl Write,
    behaviors: &Behaviors,
    from: Release,
    to: Release,
) -> io::Result<()> {
    writeln!(out, "    {}", behaviors.heading(Lang::En))?;
    let changes = behaviors.changes(from, to, Lang::En);
    changes.iter().try_for_each(|change| writeln!(out, "{}", wrapped(change, "    - ", "      ")))
}

/// A text in lines that fit the terminal.
pub(crate) fn wrapped(text: &str, first: &str, others: &str) -> String {
    let options = textwrap::Options::new(terminal::width().max(40)).break_words(false);
    let options = options.word_splitter(textwrap::WordSplitter::NoHyphenation);
    textwrap::fill(text, options.initial_indent(first).subsequent_indent(others))
}

fn report(id: &str, comparison: &Comparison, question: &Question<'_>, present: Release) -> Value {
    let common = comparison.common();
    let names =
        |releases: &[Release]| Vec::from_iter(releases.iter().map(|release| release.name()));
    let group = |group: &Group| {
        let facts = group.outcome.facts().into_iter().flatten().map(|it| {
            let mut fact = fact(it);
            fact["by_luck"] = group.by_luck.contains(it).into();
            fact
        });
        let lacks = match &group.outcome {
            Outcome::NotApplicable(command) => Some(command),
            Outcome::Ends(_) => None,
        };
        let mut own = group.outcome.facts().into_iter().flatten();
        let is_affected = own.any(|fact| fact.is_harm() && !common.contains(fact));
        json!({
            "releases": names(&group.releases),
            "outcome": {
                "applicable": lacks.is_none(),
                "lacks": lacks,
                "affected": is_affected,
                "facts": Vec::from_iter(facts),
            },
        })
    };
    let boundaries = comparison.boundaries.iter().map(|it| {
        json!({
            "from": it.from.name(),
            "to": it.to.name(),
            "facts": Vec::from_iter(it.facts.iter().map(fact)),
            "behaviors": behaviors(&it.behaviors, it.from, it.to),
            "together": it.behaviors.are_together,
        })
    });
    json!({
        "format": FORMAT,
        "scenario": id,
        "groups": Vec::from_iter(comparison.groups.iter().map(group)),
        "boundaries": Vec::from_iter(boundaries),
        "release": present.name(),
        "upgrades": names(&comparison.upgrades(present)),
        "question": question.text(Lang::En),
        "advised": question.advised(present).map(Release::last_patch),
    })
}

pub(crate) fn fact(fact: &Fact) -> Value {
    let subject = (!fact.subject.is_empty()).then_some(&fact.subject);
    let (kind, text) = (fact.aspect.name(), fact.text(Lang::En));
    // Programs know `subject` as a table or a command, and as `null` for dead members.
    let (subject, store) =
        if fact.aspect == Aspect::DeadMembers { (None, subject) } else { (subject, None) };
    let store = store.and_then(|id| id.parse::<u64>().ok());
    json!({ "kind": kind, "subject": subject, "store": store, "text": text })
}

/// The deciding behaviors as JSON, under the names that run files have for them.
pub(crate) fn behaviors(behaviors: &Behaviors, from: Release, to: Release) -> Value {
    let changes = behaviors.knobs.iter().zip(behaviors.changes(from, to, Lang::En));
    let behavior = |(knob, text): (&sim::release::Knob, String)| {
        let pull_request = Behaviors::pull_request(*knob, from, to);
        json!({ "name": knob.field(), "pull_request": pull_request, "text": text })
    };
    changes.map(behavior).collect()
}
