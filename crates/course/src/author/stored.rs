//! Saves what a draft knows beyond its text: for each step, whether its title, its sentence and its
//! view follow the simulation, and the outcome that its own words were written for.
//!
//! ```text
//! story 1
//! step false true true Unavailable · 3 Regions have no majority
//! ```
//!
//! Releases up to 0.14.0 stored a lesson's form instead: see `old_form`. Such a draft opens from
//! its text, with all words as the author's own.

use super::{DraftStep, StoryDraft};

const HEADER: &str = "story 1";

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
        out
    }

    /// Reads the lines of [`StoryDraft::to_stored`] into the draft of the same text.
    pub fn restore(&mut self, stored: &str) {
        if stored.lines().next() != Some(HEADER) {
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
    }
}
