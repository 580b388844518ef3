//! `regionscope list --tikv`: which incidents affect a release, as text and as JSON.

use std::io::{self, Write};

use explore::{AffectedStatus, IncidentAnswer, ReleaseReport, UpgradeEffect, known_release};
use scenario::Scenario;
use serde::Serialize;
use sim::{Release, Version};
use view::Lang;

use crate::comparison_output::wrapped;
use crate::terminal::{BAD, BOLD, DIM, GOOD};

/// Accepts any version for clap, because one that cannot be simulated has an answer, too.
pub(super) fn parse_name(name: &str) -> Result<String, &'static str> {
    if Version::parse(name).is_none() && known_release(name).is_none() {
        return Err("give a whole version number, such as 7.5.6");
    }
    Ok(name.to_owned())
}

/// The fields that `--tikv` adds to the list.
#[derive(Serialize)]
pub(super) struct SummaryJson {
    release: String,
    /// The number of incidents. It is `null` for an unknown release, where 0 would read as safe.
    affected: Option<usize>,
    upgrades: Vec<UpgradeJson>,
}

#[derive(Serialize)]
struct UpgradeJson {
    release: &'static str,
    fixes: Vec<&'static str>,
    brings: Vec<&'static str>,
}

/// The fields that `--tikv` adds to each incident.
#[derive(Serialize)]
pub(super) struct AnswerJson {
    answer: &'static str,
    fixed_in: Option<&'static str>,
    other_incidents: Vec<&'static str>,
}

impl SummaryJson {
    pub(super) fn new(report: &ReleaseReport) -> SummaryJson {
        let upgrade_json = |upgrade: &UpgradeEffect| UpgradeJson {
            release: upgrade.target.last_patch(),
            fixes: ids(&upgrade.fixes),
            brings: ids(&upgrade.brings),
        };
        SummaryJson {
            release: report.name.clone(),
            affected: report.release.map(|_| report.count(AffectedStatus::Affected)),
            upgrades: report.upgrades.iter().map(upgrade_json).collect(),
        }
    }
}

impl AnswerJson {
    pub(super) fn new(answer: &IncidentAnswer) -> AnswerJson {
        AnswerJson {
            answer: answer.status.name(),
            fixed_in: answer.fixed_in.map(Release::name),
            other_incidents: ids(&answer.other_incidents),
        }
    }
}

fn ids(stories: &[&'static Scenario]) -> Vec<&'static str> {
    stories.iter().map(|story| story.id.as_str()).collect()
}

/// Prints the summary, and then each incident's answer, beginning with the affected ones.
pub(super) fn print_report(out: &mut impl Write, report: &ReleaseReport) -> io::Result<()> {
    let lang = Lang::En;
    writeln!(out, "{BOLD}{}{BOLD:#}", report.headline(lang))?;
    if report.release.is_none() {
        return writeln!(out, "To see the simulated releases: regionscope list");
    }
    for sentence in report.details(lang) {
        writeln!(out, "{}", wrapped(&sentence, "", ""))?;
    }

    for (status, style) in [
        (AffectedStatus::Affected, BAD),
        (AffectedStatus::NotKnown, DIM),
        (AffectedStatus::NotAffected, GOOD),
    ] {
        if report.count(status) > 0 {
            writeln!(out, "\n{style}{} {}{style:#}", status.sign(), status.text(lang))?;
        }
        for answer in report.incidents.iter().filter(|answer| answer.status == status) {
            print_incident(out, answer)?;
        }
    }
    writeln!(out, "\n{}", wrapped(lang.text("affected-caveat"), "", ""))
}

fn print_incident(out: &mut impl Write, answer: &IncidentAnswer) -> io::Result<()> {
    let lang = Lang::En;
    writeln!(out, "  {BOLD}{}{BOLD:#}  {}", answer.story.id, answer.story.title.get(lang))?;

    let mut notes: Vec<String> = answer.fix_text(lang).into_iter().collect();
    if !answer.other_incidents.is_empty() {
        let others = ids(&answer.other_incidents).join(", ");
        notes.push(format!("{} {others}", lang.text("affected-other-bugs-short")));
    }
    if !notes.is_empty() {
        writeln!(out, "    {}.", notes.join(". "))?;
    }
    Ok(())
}
