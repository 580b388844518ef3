//! `regionscope releases`: plays a run in every release, and compares the outcomes.
//!
//! The result is put as *questions*, each about one kind of harm, which every release answers. A
//! *boundary* is a pair of releases between which the outcome changes, and its *deciding behaviors*
//! are the simulated differences between those releases that cause the change.

use std::io::{self, Write};

use anyhow::Result;
use clap::Args;
use explore::{Aspect, Behaviors, Comparison, Fact, Group, Outcome, Question, Rerun, is_lts};
use serde_json::{Value, json};
use sim::ids::MINUTE;
use sim::{Millis, Release};
use view::Lang;

use crate::Ending;
use crate::cores::Cores;
use crate::source::{self, Source};
use crate::terminal::{self, BOLD};

/// The version of the JSON format of `releases` and `search`.
pub(crate) const FORMAT: u64 = 1;

/// A run of this many simulated hours takes minutes to play in every release, and gets a warning.
const LONG_RUN_HOURS: u64 = 4;

/// The minimum width for wrapping text, however narrow the terminal is.
const MIN_TEXT_WIDTH: usize = 40;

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
    let recorded_release = saved.record.worlds.first().and_then(|config| config.release);
    let user_release = options.tikv.or(recorded_release).unwrap_or(saved.scenario.releases[0]);
    let scenario = saved.scenario.clone();

    let rerun = Rerun::of(saved);
    let Millis(duration_ms) = rerun.length();
    let hours = duration_ms / (60 * MINUTE);
    if hours >= LONG_RUN_HOURS {
        terminal::print_note(&format!(
            "This will take long: each of {} releases has to play {hours} simulated hours. \
             Ctrl-C stops it, and a shorter run is answered sooner.",
            Release::ALL.len()
        ));
    }
    let comparison = Comparison::of(&rerun, &Cores::begin());
    let questions = comparison.questions(&scenario);
    let (main_question, other_questions) = (&questions[0], &questions[1..]);

    let mut out = terminal::stdout();
    if options.json {
        let report = report(&scenario.id, &comparison, main_question, user_release);
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print_answer(&mut out, main_question, user_release)?;
        print_rows(&mut out, main_question, user_release)?;
        print_deciding(&mut out, main_question)?;
        if !other_questions.is_empty() {
            writeln!(out, "\n{BOLD}Other questions that releases answer differently{BOLD:#}")?;
        }
        for question in other_questions {
            writeln!(out, "{}", wrapped(&question.text(Lang::En), "    ", "    "))?;
            let summary = question.summary(user_release, Lang::En);
            writeln!(out, "{}", wrapped(&summary, "      ", "      "))?;
        }
    }
    out.flush()?;
    Ok(Ending::AsExpected)
}

/// Prints the question, its answer for the user's release, and notes: on the advised upgrade, on a
/// reverted fix, and on what happens in every release.
fn print_answer(
    out: &mut impl Write,
    question: &Question<'_>,
    user_release: Release,
) -> io::Result<()> {
    let lang = Lang::En;
    writeln!(out, "{BOLD}{}{BOLD:#}", wrapped(&question.text(lang), "", ""))?;
    writeln!(out, "{}", wrapped(&question.summary(user_release, lang), "", ""))?;
    if question.advised(user_release).is_some() {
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

/// Prints the answers of the LTS releases, with a line for each span of releases that answer alike.
/// The other releases follow, grouped by answer.
fn print_rows(
    out: &mut impl Write,
    question: &Question<'_>,
    user_release: Release,
) -> io::Result<()> {
    let lang = Lang::En;
    let mut lines = Vec::new();
    for row in question.rows(&[user_release]) {
        for bar in &row.bars {
            // A row with a single answer is named as a whole.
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
            let ranges = Comparison::ranges(&releases, lang);
            let line = format!("{} {}: {ranges}", answer.sign(), answer.text(lang));
            writeln!(out, "{}", wrapped(&line, "    ", "      "))?;
        }
    }
    Ok(())
}

/// Prints each boundary at which the question's answer changes, with its deciding behaviors.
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

/// Prints a heading, and how each deciding behavior changes between the releases `from` and `to`.
pub(crate) fn print_behaviors(
    out: &mut impl Write,
    behaviors: &Behaviors,
    from: Release,
    to: Release,
) -> io::Result<()> {
    writeln!(out, "    {}", behaviors.heading(Lang::En))?;
    for change in behaviors.changes(from, to, Lang::En) {
        writeln!(out, "{}", wrapped(&change, "    - ", "      "))?;
    }
    Ok(())
}

/// Wraps a text to the terminal's width, without breaking any word.
pub(crate) fn wrapped(text: &str, first_indent: &str, other_indent: &str) -> String {
    let options = textwrap::Options::new(terminal::width().max(MIN_TEXT_WIDTH))
        .break_words(false)
        .word_splitter(textwrap::WordSplitter::NoHyphenation)
        .initial_indent(first_indent)
        .subsequent_indent(other_indent);
    textwrap::fill(text, options)
}

/// The output of `--json`: the releases grouped by outcome, the boundaries, and the upgrades that
/// help the user's release.
fn report(
    scenario_id: &str,
    comparison: &Comparison,
    question: &Question<'_>,
    user_release: Release,
) -> Value {
    let common_facts = comparison.common();
    let is_common = |fact: &Fact| common_facts.contains(fact);
    let groups = comparison.groups.iter().map(|group| group_json(group, is_common));
    let boundaries = comparison.boundaries.iter().map(|boundary| {
        json!({
            "from": boundary.from.name(),
            "to": boundary.to.name(),
            "facts": Vec::from_iter(boundary.facts.iter().map(fact)),
            "behaviors": behaviors(&boundary.behaviors, boundary.from, boundary.to),
            "together": boundary.behaviors.are_together,
        })
    });
    json!({
        "format": FORMAT,
        "scenario": scenario_id,
        "groups": Vec::from_iter(groups),
        "boundaries": Vec::from_iter(boundaries),
        "release": user_release.name(),
        "upgrades": release_names(&comparison.upgrades(user_release)),
        "question": question.text(Lang::En),
        "advised": question.advised(user_release).map(Release::last_patch),
    })
}

/// A group of releases with the same outcome, as JSON. The group is "affected" if it has a harm
/// that is not common to all releases.
fn group_json(group: &Group, is_common: impl Fn(&Fact) -> bool) -> Value {
    let mut facts = Vec::new();
    let mut is_affected = false;
    for outcome_fact in group.outcome.facts().into_iter().flatten() {
        let mut entry = fact(outcome_fact);
        entry["by_luck"] = group.by_luck.contains(outcome_fact).into();
        facts.push(entry);
        is_affected |= outcome_fact.is_harm() && !is_common(outcome_fact);
    }

    let unsupported_command = match &group.outcome {
        Outcome::NotApplicable(command) => Some(command),
        Outcome::Ends(_) => None,
    };
    json!({
        "releases": release_names(&group.releases),
        "outcome": {
            "applicable": unsupported_command.is_none(),
            "lacks": unsupported_command,
            "affected": is_affected,
            "facts": facts,
        },
    })
}

fn release_names(releases: &[Release]) -> Vec<&'static str> {
    releases.iter().map(|release| release.name()).collect()
}

/// One fact of a run's outcome, as JSON.
pub(crate) fn fact(fact: &Fact) -> Value {
    // The subject of dead members is a store's ID. It goes into `store`, because programs that read
    // this JSON expect `subject` to be a table or a command, and `null` for dead members.
    let (subject, store) = if fact.aspect == Aspect::DeadMembers {
        (None, fact.subject.parse::<u64>().ok())
    } else {
        ((!fact.subject.is_empty()).then_some(&fact.subject), None)
    };
    let text = fact.text(Lang::En);
    json!({ "kind": fact.aspect.name(), "subject": subject, "store": store, "text": text })
}

/// The deciding behaviors as JSON, under the names that run files have for them.
pub(crate) fn behaviors(behaviors: &Behaviors, from: Release, to: Release) -> Value {
    let changes = behaviors.knobs.iter().zip(behaviors.changes(from, to, Lang::En));
    let behavior_json = |(knob, text): (&sim::release::Knob, String)| {
        let pull_request = Behaviors::pull_request(*knob, from, to);
        json!({ "name": knob.field(), "pull_request": pull_request, "text": text })
    };
    changes.map(behavior_json).collect()
}
