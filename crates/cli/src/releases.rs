//! `regionscope releases`: one run in every release, and the releases grouped by how it ends.

use std::io::{self, Write};

use anyhow::Result;
use clap::Args;
use explore::{Behaviors, Comparison, Fact, Group, Outcome, Rerun};
use serde_json::{Value, json};
use sim::Release;
use view::Lang;

use crate::Ending;
use crate::cores::Cores;
use crate::source::{self, Source};
use crate::terminal::{self, BOLD};

/// The version of the JSON of `releases` and `search`.
pub(crate) const FORMAT: u64 = 1;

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

/// Prints the groups, the boundaries between them, and the upgrades that help.
pub(crate) fn releases(options: &Options) -> Result<Ending> {
    let saved = options.source.load()?;
    let own = saved.record.worlds.first().and_then(|(release, _)| *release);
    let present = options.tikv.or(own).unwrap_or(saved.scenario.releases[0]);
    let id = saved.scenario.id.clone();
    let comparison = Comparison::of(&Rerun::of(saved), &Cores::begin());
    let mut out = terminal::stdout();
    if options.json {
        serde_json::to_writer_pretty(&mut out, &report(&id, &comparison, present))?;
        writeln!(out)?;
    } else {
        print(&mut out, &comparison, present)?;
    }
    out.flush()?;
    Ok(Ending::AsExpected)
}

fn print(out: &mut impl Write, comparison: &Comparison, present: Release) -> io::Result<()> {
    let lang = Lang::En;
    // The harm of all releases is often the worst, and the groups leave it out.
    let common = comparison.describe_common(lang);
    if !common.is_empty() {
        writeln!(out, "{BOLD}{}{BOLD:#}", lang.text("releases-common"))?;
        common.iter().try_for_each(|it| writeln!(out, "{}", wrapped(it, "    ", "      ")))?;
        writeln!(out)?;
    }
    for group in &comparison.groups {
        let sign = figure::strip::sign(comparison.standing(group));
        let ranges = Comparison::ranges(&group.releases, lang);
        writeln!(out, "{BOLD}{}{BOLD:#}", wrapped(&format!("{sign} {ranges}"), "", "  "))?;
        for clause in comparison.describe(group, lang) {
            writeln!(out, "{}", wrapped(&clause, "    ", "      "))?;
        }
    }
    for boundary in &comparison.boundaries {
        let (from, to) = (boundary.from, boundary.to);
        writeln!(out, "\n{BOLD}{}{BOLD:#}", boundary.title())?;
        for clause in comparison.describe_change(boundary, lang) {
            writeln!(out, "{}", wrapped(&clause, "    ", "      "))?;
        }
        print_behaviors(out, &boundary.behaviors, from, to)?;
    }
    if let Some(advice) = comparison.advice(present, lang) {
        writeln!(out, "\n{}", wrapped(&advice, "", ""))?;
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
    changes.iter().try_for_each(|it| writeln!(out, "{}", wrapped(it, "    - ", "      ")))
}

/// A text in lines that fit the terminal.
pub(crate) fn wrapped(text: &str, first: &str, others: &str) -> String {
    let options = textwrap::Options::new(terminal::width().max(40)).break_words(false);
    let options = options.word_splitter(textwrap::WordSplitter::NoHyphenation);
    textwrap::fill(text, options.initial_indent(first).subsequent_indent(others))
}

fn report(id: &str, comparison: &Comparison, present: Release) -> Value {
    let names = |releases: &[Release]| Vec::from_iter(releases.iter().map(|it| it.name()));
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
        json!({
            "releases": names(&group.releases),
            "outcome": {
                "applicable": lacks.is_none(),
                "lacks": lacks,
                "affected": comparison.standing(group).is_affected(),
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
    })
}

pub(crate) fn fact(fact: &Fact) -> Value {
    let subject = (!fact.subject.is_empty()).then_some(&fact.subject);
    json!({ "kind": fact.aspect.name(), "subject": subject, "text": fact.text(Lang::En) })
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
