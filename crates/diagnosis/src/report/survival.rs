//! Prints the table "What does it survive?": as a part of a running cluster's plan, and as the
//! whole answer for a topology.

use serde::Serialize;
use text::{Lang, short_list, text};

use super::Report;
use super::columns::aligned;
use super::lines::{BODY_INDENT, Line, LineStyle, Lines, NO_INDENT};
use super::plan_json::{FORMAT, ToleranceJson};
use crate::survival::{Survival, TopologyCheck};
use crate::words::sentence;

impl Report<'_> {
    /// The table of further failures that the cluster would survive, with its notes. `None` unless
    /// every Region is known to have its majority.
    pub fn survival(&self) -> Option<(Survival, Vec<String>)> {
        let Report { snapshot, plan, lang, .. } = self;
        if !self.knows_survival() {
            return None;
        }
        let survival = Survival::from_running_cluster(snapshot, plan);
        let mut notes = Vec::new();
        if !plan.with_down_voter.is_empty() {
            let regions = short_list(*lang, &plan.with_down_voter);
            notes.push(text!(*lang, "report-down-voters", regions));
        }
        if !plan.with_pending_voter.is_empty() {
            let regions = short_list(*lang, &plan.with_pending_voter);
            notes.push(text!(*lang, "report-pending-voters", regions));
        }
        notes.extend(survival.notes(*lang));
        if let Some(file) = snapshot.topology_files.chosen()
            && let Err(error) = &file.content
        {
            notes.push(error.text(&file.name, *lang));
        }
        Some((survival, notes))
    }
}

/// Adds the table with its heading, and the notes below it.
pub(super) fn add_table(lines: &mut Lines, survival: &Survival, notes: &[String], lang: Lang) {
    let mut rows = vec![survival.headings(lang).into_iter().map(str::to_owned).collect()];
    for row in &survival.rows {
        rows.push([vec![row.title(lang)], survival.cell_texts(row, lang)].concat());
    }
    add_heading(lines, lang.text("survival-heading"));
    for line in aligned(&rows) {
        // Wrapping would break the columns.
        lines.add(BODY_INDENT, LineStyle::Command, line);
    }
    if !notes.is_empty() {
        lines.blank();
    }
    for note in notes {
        lines.add(BODY_INDENT, LineStyle::Prose, sentence(note, lang));
    }
}

fn add_heading(lines: &mut Lines, heading: &str) {
    lines.blank();
    lines.add(NO_INDENT, LineStyle::Heading, heading.to_uppercase());
}

/// The output of `regionscope plan` for the topology in the file `name`.
pub fn topology_lines(check: &TopologyCheck, name: &str, lang: Lang) -> Vec<Line> {
    let mut lines = Lines::default();
    lines.add(NO_INDENT, LineStyle::Heading, check.survival.headline(lang));
    if let Some(limit) = check.survival.limit(lang) {
        lines.add(NO_INDENT, LineStyle::Prose, limit);
    }
    lines.add(NO_INDENT, LineStyle::Prose, lang.text("topology-is-plan"));
    lines.blank();
    let facts = [vec![name.to_owned()], check.facts(lang)].concat();
    lines.add(NO_INDENT, LineStyle::Prose, facts.join(" · "));

    add_table(&mut lines, &check.survival, &check.notes(lang), lang);
    let lists = [
        (lang.text("topology-refused"), check.refusal_texts(lang)),
        (lang.text("topology-unsimulated"), check.unsimulated_texts(lang)),
    ];
    for (heading, entries) in lists.into_iter().filter(|(_, entries)| !entries.is_empty()) {
        // These headings name a flag, so they keep their case.
        lines.blank();
        lines.add(NO_INDENT, LineStyle::Heading, heading);
        for entry in entries {
            lines.add(BODY_INDENT, LineStyle::Prose, entry);
        }
    }
    lines.lines
}

/// The output of `regionscope plan --json` for a topology.
#[derive(Serialize)]
pub struct TopologyJson {
    format: u32,
    verdict: &'static str,
    headline: String,
    /// Its counts are of example Regions.
    tolerance: Vec<ToleranceJson>,
    notes: Vec<String>,
    refused_by_tiup: Vec<String>,
    not_simulated: Vec<String>,
}

impl TopologyJson {
    pub fn from_check(check: &TopologyCheck, lang: Lang) -> TopologyJson {
        let unsimulated = check.unsimulated_settings().into_iter();
        TopologyJson {
            format: FORMAT,
            verdict: "topology",
            headline: check.survival.headline(lang),
            tolerance: check.tolerance().into_iter().map(ToleranceJson::from_level).collect(),
            notes: check.notes(lang),
            refused_by_tiup: check.refusal_texts(lang),
            not_simulated: unsimulated.map(|setting| setting.name.clone()).collect(),
        }
    }
}
