//! `regionscope releases`: plays a run in every release, and compares the outcomes.
//!
//! The result is put as *questions*, each about one kind of harm, which every release answers. A
//! *boundary* is a pair of releases between which the outcome changes, and its *deciding behaviors*
//! are the simulated differences between those releases that cause the change.

mod provisional;

use std::io::{self, Write};

use anyhow::Result;
use clap::Args;
use explore::{
    Comparison, HarmQuestion, OutcomeFact, ReleaseGroup, Rerun, RunOutcome, is_lts, known_release,
    unknown_release_text,
};
use scenario::{ClusterConfig, Scenario};
use serde_json::{Value, json};
use sim::ids::MINUTE;
use sim::{Millis, Release};
use view::Lang;

use crate::ExitReason;
use crate::comparison_output::{JSON_FORMAT, behaviors_json, fact_json, print_behaviors, wrapped};
use crate::source::{self, ScenarioSource};
use crate::terminal::{self, BOLD};
use provisional::ComparisonHost;

/// A run of this many simulated hours takes minutes to play in every release, and gets a warning.
const LONG_RUN_HOURS: u64 = 4;

/// The run to play, and the form of the result.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    /// Your cluster's current release. The report says which upgrade avoids the problem [default:
    /// the scenario's first release]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_named_release)]
    tikv: Option<(ClusterConfig, String)>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Plays the run in every release, and prints the answer for the user's release first.
pub(crate) fn releases(options: &Options) -> Result<ExitReason> {
    let saved = options.source.load()?;
    let mut scenario = saved.scenario.clone();
    let mut user_cluster = saved.record.clusters.first();
    let mut unknown_name = None;
    if let Some((cluster, name)) = &options.tikv {
        user_cluster = Some(cluster);
        scenario.versions.clear();
        if known_release(name).is_none() {
            unknown_name = Some(name.strip_prefix('v').unwrap_or(name));
        }
    }
    let user_release =
        user_cluster.and_then(|cluster| cluster.release).unwrap_or(scenario.releases[0]);
    // The answers take their names from the scenario: 7.5.6, although 7.5.5 is simulated.
    scenario.versions.splice(0..0, user_cluster.and_then(|cluster| cluster.version));

    // Warn before a long wait, and then play the run in all releases.
    let mut rerun = Rerun::from_saved(saved);
    rerun.own_release = user_release;
    let Millis(duration_ms) = rerun.min_duration();
    let hours = duration_ms / (60 * MINUTE);
    if hours >= LONG_RUN_HOURS {
        terminal::print_note(&format!(
            "This will take a long time: each of {} releases has to run for {hours} \
             simulated hours. Press Ctrl-C to stop. A shorter scenario finishes sooner.",
            Release::ALL.len()
        ));
    }
    let comparison = Comparison::from_rerun(&rerun, &ComparisonHost::new(&scenario, user_release));
    let questions = comparison.questions(&scenario);
    // There is always a first question. It gets the full answer, and the others a summary.
    let main_question = &questions[0];
    let other_questions = &questions[1..];

    let mut out = terminal::stdout();
    if options.json {
        let report =
            comparison_json(&scenario, &comparison, main_question, user_release, unknown_name);
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
    } else {
        print_answer(&mut out, main_question, user_release, unknown_name)?;
        print_release_table(&mut out, main_question, user_release)?;
        print_boundaries(&mut out, main_question)?;
        print_other_questions(&mut out, other_questions, user_release)?;
    }
    out.flush()?;
    Ok(ExitReason::AsExpected)
}

/// Prints each of the further questions with a summary of its answer; nothing if there are none.
fn print_other_questions(
    out: &mut impl Write,
    questions: &[HarmQuestion<'_>],
    user_release: Release,
) -> io::Result<()> {
    if !questions.is_empty() {
        writeln!(out, "\n{BOLD}Other differences between releases{BOLD:#}")?;
    }
    for question in questions {
        writeln!(out, "{}", wrapped(&question.text(Lang::En), "    ", "    "))?;
        let summary = question.summary(user_release, Lang::En);
        writeln!(out, "{}", wrapped(&summary, "      ", "      "))?;
    }
    Ok(())
}

/// Prints the question, its answer for the user's release, and notes: on the advised upgrade, on a
/// reverted fix, and on what happens in every release. `unknown_name` is the release that the user
/// has typed, if `user_release` is only a substitute for it.
fn print_answer(
    out: &mut impl Write,
    question: &HarmQuestion<'_>,
    user_release: Release,
    unknown_name: Option<&str>,
) -> io::Result<()> {
    let lang = Lang::En;
    writeln!(out, "{BOLD}{}{BOLD:#}", wrapped(&question.text(lang), "", ""))?;
    if let Some(name) = unknown_name {
        writeln!(out, "{}", unknown_release_text(name, lang))?;
        writeln!(out, "\nThe closest simulated release is {user_release}.")?;
    }
    writeln!(out, "{}", wrapped(&question.summary(user_release, lang), "", ""))?;
    // Advice to upgrade comes with the caveat that an upgrade may not repair existing damage.
    if question.advised_upgrade(user_release).is_some() {
        writeln!(out, "{}", wrapped(lang.text("releases-no-repair"), "", ""))?;
    }
    if let Some((_, incident)) = question.reverted_fix() {
        writeln!(out, "To see that outage: regionscope contrast {incident}")?;
    }
    if let Some(common) = question.common_facts_sentence(lang) {
        writeln!(out, "{}", wrapped(&common, "", ""))?;
    }
    Ok(())
}

/// Prints the answers of the LTS releases, with a line for each span of releases that answer alike.
/// The other releases follow, grouped by answer.
fn print_release_table(
    out: &mut impl Write,
    question: &HarmQuestion<'_>,
    user_release: Release,
) -> io::Result<()> {
    let lang = Lang::En;
    let mut lines = Vec::new();
    for row in question.rows(&[user_release]) {
        for bar in &row.bars {
            // A row is a series of releases, and a bar is a span of them with the same answer. If
            // the whole row has one answer, name the series instead of the span.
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
    for (answer, mut releases) in question.releases_by_answer() {
        releases.retain(|release| !is_lts(release));
        if !releases.is_empty() {
            let ranges = Comparison::format_ranges(&releases, lang);
            let line = format!("{} {}: {ranges}", answer.sign(), answer.text(lang));
            writeln!(out, "{}", wrapped(&line, "    ", "      "))?;
        }
    }
    Ok(())
}

/// Prints each boundary at which the question's answer changes, with its deciding behaviors.
fn print_boundaries(out: &mut impl Write, question: &HarmQuestion<'_>) -> io::Result<()> {
    for boundary in question.deciding_boundaries() {
        writeln!(out, "\n{BOLD}{}{BOLD:#}", boundary.title())?;
        for clause in question.describe_change(boundary, Lang::En) {
            writeln!(out, "{}", wrapped(&clause, "    ", "      "))?;
        }
        print_behaviors(out, &boundary.behaviors, boundary.from, boundary.to)?;
    }
    Ok(())
}

/// The output of `--json`: the releases grouped by outcome, the boundaries, and the upgrades that
/// help the user's release.
fn comparison_json(
    scenario: &Scenario,
    comparison: &Comparison,
    question: &HarmQuestion<'_>,
    user_release: Release,
    unknown_name: Option<&str>,
) -> Value {
    let common_facts = comparison.common_facts();
    let is_common = |fact: &OutcomeFact| common_facts.contains(fact);
    let groups = comparison.groups.iter().map(|group| group_json(group, is_common));
    let boundaries = comparison.boundaries.iter().map(|boundary| {
        json!({
            "from": boundary.from.name(),
            "to": boundary.to.name(),
            "facts": boundary.facts.iter().map(fact_json).collect::<Vec<_>>(),
            "behaviors": behaviors_json(&boundary.behaviors, boundary.from, boundary.to),
            "together": boundary.behaviors.are_together,
        })
    });
    json!({
        "format": JSON_FORMAT,
        "scenario": scenario.id,
        "groups": groups.collect::<Vec<_>>(),
        "boundaries": boundaries.collect::<Vec<_>>(),
        "release": unknown_name.map_or_else(|| scenario.release_name(user_release), str::to_owned),
        "simulated_release": user_release.name(),
        "is_known": unknown_name.is_none(),
        "upgrades": release_names(&comparison.helpful_upgrades(user_release)),
        "question": question.text(Lang::En),
        "advised": question.advised_upgrade(user_release).map(Release::last_patch),
    })
}

/// A group of releases with the same outcome, as JSON. The group is "affected" if it has a harm
/// that is not common to all releases.
fn group_json(group: &ReleaseGroup, is_common: impl Fn(&OutcomeFact) -> bool) -> Value {
    let mut facts = Vec::new();
    let mut is_affected = false;
    for outcome_fact in group.outcome.facts().into_iter().flatten() {
        let mut entry = fact_json(outcome_fact);
        entry["by_luck"] = group.seed_dependent_facts.contains(outcome_fact).into();
        facts.push(entry);
        is_affected |= outcome_fact.is_harm() && !is_common(outcome_fact);
    }

    // A run is not applicable to releases that lack one of its commands.
    let unsupported_command = match &group.outcome {
        RunOutcome::NotApplicable(command) => Some(command),
        RunOutcome::Ends(_) => None,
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
