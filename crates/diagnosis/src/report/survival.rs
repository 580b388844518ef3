//! Prints the table "Which failures can the cluster survive?": as a part of a running cluster's
//! plan, and as the whole answer for a topology.

use text::{Lang, short_list, text};

use super::Report;
use super::columns::aligned;
use super::lines::{BODY_INDENT, Line, LineStyle, Lines, NO_INDENT};
use crate::survival::{
    Advice, Component, Outcome, ReplicationSettings, Survival, SurvivalRow, TopologyCheck,
    TopologyInput, shell_word,
};
use crate::words::{join_sentences, sentence};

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

/// Adds the table of a running cluster, with its worst cases and the `notes` below it.
pub(super) fn add_table(lines: &mut Lines, survival: &Survival, notes: &[String], lang: Lang) {
    add_cells(lines, survival, lang);
    for row in &survival.rows {
        add_row_details(lines, survival, row, None, lang);
    }
    add_notes(lines, &unknown_causes(survival, lang), lang);
    add_notes(lines, notes, lang);
}

/// Adds the table's heading and the verdicts of its cells. Their details would make it too wide.
fn add_cells(lines: &mut Lines, survival: &Survival, lang: Lang) {
    let mut headings = vec![text!(lang, "survival-if")];
    headings.extend(survival.columns().into_iter().map(|column| column.name().to_owned()));
    let mut rows = vec![headings];
    for row in &survival.rows {
        let mut texts = vec![row.title(lang)];
        for (column, outcome) in row.cells() {
            let cell = survival.cell_text(column, outcome, &row.level, lang);
            texts.push(format!("{} {}", cell.mark, cell.verdict));
        }
        rows.push(texts);
    }

    add_heading(lines, &lang.text("survival-heading").to_uppercase());
    for line in aligned(&rows) {
        // Wrapping would break the columns.
        lines.add(BODY_INDENT, LineStyle::Command, line);
    }
}

/// Adds a sentence for each red cell of a row. The `advice` follows that of TiKV.
fn add_row_details(
    lines: &mut Lines,
    survival: &Survival,
    row: &SurvivalRow,
    advice: Option<&str>,
    lang: Lang,
) {
    if row.losses().next().is_none() {
        return;
    }
    lines.blank();
    lines.add(BODY_INDENT, LineStyle::Heading, row.title(lang));
    for loss in row.losses() {
        let mut detail = survival.loss_sentence(loss, lang);
        if let (Component::Tikv, Some(advice)) = (loss.component, advice) {
            detail = join_sentences(&detail, advice, lang);
        }
        lines.add(BODY_INDENT, LineStyle::Prose, format!("✕ {detail}"));
    }
}

/// Why cells are not known. A sentence that holds for several rows is given once.
fn unknown_causes(survival: &Survival, lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    for row in &survival.rows {
        for (column, outcome) in row.cells() {
            let Outcome::Unknown(cause) = outcome else { continue };
            let (component, cause) = (column.name(), cause.text(&row.level, lang));
            let sentence = text!(lang, "survival-unknown-because", component, cause);
            if !sentences.contains(&sentence) {
                sentences.push(sentence);
            }
        }
    }
    sentences
}

fn add_notes(lines: &mut Lines, notes: &[String], lang: Lang) {
    if !notes.is_empty() {
        lines.blank();
    }
    for note in notes {
        lines.add(BODY_INDENT, LineStyle::Prose, sentence(note, lang));
    }
}

fn add_heading(lines: &mut Lines, heading: &str) {
    lines.blank();
    lines.add(NO_INDENT, LineStyle::Heading, heading);
}

/// The output of `regionscope plan` for a topology, in two parts. The second has the advice, which
/// takes longer to find.
pub struct TopologyReport<'a> {
    pub input: TopologyInput<'a>,
    pub check: &'a TopologyCheck,
    /// The settings before those of `--set` were applied.
    pub original: &'a ReplicationSettings,
    pub lang: Lang,
}

impl TopologyReport<'_> {
    /// The answer, the settings that it is about, and the table.
    pub fn table_lines(&self) -> Vec<Line> {
        let TopologyReport { input, check, lang, .. } = *self;
        let mut lines = Lines::default();
        lines.add(NO_INDENT, LineStyle::Heading, check.survival.headline(lang));
        for sentence in check.survival.sentences_below_headline(lang) {
            lines.add(NO_INDENT, LineStyle::Prose, sentence);
        }

        lines.blank();
        let facts = [&input.file.name, &check.node_counts(lang), check.release.name()];
        lines.add(NO_INDENT, LineStyle::Prose, facts.join(" · "));
        lines.add(NO_INDENT, LineStyle::Prose, lang.text("topology-is-plan"));

        self.add_settings(&mut lines);
        add_cells(&mut lines, &check.survival, lang);
        lines.lines
    }

    fn add_settings(&self, lines: &mut Lines) {
        let TopologyReport { input, check, original, lang } = *self;
        let settings = ReplicationSettings::from_topology(&check.topology);
        let shown = |value: String| if value.is_empty() { "–".to_owned() } else { value };
        let mut rows = Vec::new();
        let values = settings.values().into_iter().zip(original.values());
        for (name, (value, old)) in ReplicationSettings::NAMES.into_iter().zip(values) {
            let change = if value == old {
                String::new()
            } else {
                text!(lang, "settings-set-by-flag", value = shown(old))
            };
            rows.push(vec![name.to_owned(), shown(value), change]);
        }

        add_heading(lines, &input.settings_heading(settings.values() != original.values(), lang));
        for line in aligned(&rows) {
            lines.add(BODY_INDENT, LineStyle::Command, line);
        }
        for note in input.settings_notes(lang) {
            lines.add(BODY_INDENT, LineStyle::Prose, note);
        }
    }

    /// The worst cases with their `advice`, the notes, and what is not judged.
    pub fn detail_lines(&self, advice: &[Option<Advice>]) -> Vec<Line> {
        let TopologyReport { check, lang, .. } = *self;
        let mut lines = Lines::default();
        for (row, advice) in check.survival.rows.iter().zip(advice) {
            let advice = advice.as_ref().map(|advice| self.advice_with_flags(advice, row));
            add_row_details(&mut lines, &check.survival, row, advice.as_deref(), lang);
        }
        add_notes(&mut lines, &unknown_causes(&check.survival, lang), lang);
        add_notes(&mut lines, &check.notes(lang), lang);

        let lists = [
            (lang.text("topology-refused"), check.refusal_texts(lang)),
            (lang.text("survival-unjudged"), check.unjudged_texts(lang)),
        ];
        for (heading, entries) in lists.into_iter().filter(|(_, entries)| !entries.is_empty()) {
            add_heading(&mut lines, heading);
            for entry in entries {
                lines.bullet(BODY_INDENT, &sentence(&entry, lang));
            }
        }
        lines.lines
    }

    /// The advice for a row, with the flags of `plan` that try it.
    fn advice_with_flags(&self, advice: &Advice, row: &SurvivalRow) -> String {
        let TopologyReport { check, original, lang, .. } = *self;
        let text = check.advice_text(advice, row, lang);
        let Advice::Change(change) = advice else { return text };

        let mut flags = Vec::new();
        let values = change.settings.values().into_iter().zip(original.values());
        for (name, (value, old)) in ReplicationSettings::NAMES.into_iter().zip(values) {
            if value != old {
                flags.push(format!("--set {name}={}", shell_word(&value)));
            }
        }
        if flags.is_empty() {
            return text;
        }
        join_sentences(&text, &text!(lang, "survival-try-flags", flags = flags.join(" ")), lang)
    }
}
