//! Saves what a draft knows beyond its text. For each step, that is whether its title, its sentence
//! and its view follow the simulation, and the outcome that its own words were written for. Further
//! lines say that the ID follows the title, and which translations are outdated: by the index of
//! their section, the text's occurrence, and its keyword.
//!
//! ```text
//! story 2
//! step false true true Unavailable · 3 Regions have no majority
//! id follows
//! translation 1 0 title
//! ```
//!
//! `story 1` has only the `step` lines. Releases up to 0.14.0 stored a lesson's form instead: see
//! `old_form`. Such a draft opens from its text, with all words as the author's own.

use super::prose::{PROSE_KEYWORDS, ProseName};
use super::{DraftStep, StoryDraft};

const HEADER: &str = "story 2";
const FIRST_HEADER: &str = "story 1";
const ID_LINE: &str = "id follows";

impl StoryDraft {
    /// The lines to store beside the text. None of them is empty.
    pub fn to_stored(&self) -> String {
        let mut out = format!("{HEADER}\n");
        for step in &self.steps {
            let DraftStep {
                follows_title,
                follows_sentence,
                follows_view,
                outcome_when_written,
                ..
            } = step;
            out += &format!(
                "step {follows_title} {follows_sentence} {follows_view} {outcome_when_written}\n"
            );
        }

        if self.id_follows_title {
            out += &format!("{ID_LINE}\n");
        }
        for (index, section) in self.sections().enumerate() {
            for ProseName { keyword, occurrence } in &section.outdated_translations {
                out += &format!("translation {index} {occurrence} {keyword}\n");
            }
        }
        out
    }

    /// Reads the lines of [`StoryDraft::to_stored`] into the draft of the same text.
    pub fn restore(&mut self, stored: &str) {
        if !matches!(stored.lines().next(), Some(HEADER | FIRST_HEADER)) {
            return;
        }
        let step_lines = stored.lines().filter_map(|line| line.strip_prefix("step "));
        for (step, line) in self.steps.iter_mut().zip(step_lines) {
            let fields: Vec<&str> = line.splitn(4, ' ').collect();
            if let [title, sentence, view, outcome] = fields[..] {
                step.follows_title = title == "true";
                step.follows_sentence = sentence == "true";
                step.follows_view = view == "true";
                step.outcome_when_written = outcome.to_owned();
            }
        }

        self.id_follows_title = stored.lines().any(|line| line == ID_LINE);
        for (index, name) in stored.lines().filter_map(parse_translation_line) {
            if let Some(section) = self.sections_mut().nth(index) {
                section.outdated_translations.push(name);
            }
        }
    }
}

/// The index of the section, and the name of the text.
fn parse_translation_line(line: &str) -> Option<(usize, ProseName)> {
    let fields: Vec<&str> = line.splitn(4, ' ').collect();
    let ["translation", index, occurrence, word] = fields[..] else { return None };
    let keyword = PROSE_KEYWORDS.into_iter().find(|keyword| *keyword == word)?;
    Some((index.parse().ok()?, ProseName { keyword, occurrence: occurrence.parse().ok()? }))
}
