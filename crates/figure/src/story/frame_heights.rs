//! The height of a frame that embeds a story.
//!
//! A runbook needs as much as its longest step. No browser is at hand to measure that, so it is
//! estimated generously, from the lengths in the site's `runbook.css`. All lengths are in pixels.

use text::Lang;

use super::procedure::rows::{answer_rows, wrap_line};
use super::procedure::{ProcedureLine, ShownAnswer};
use crate::drawing::wrap;
use crate::{PlayedStep, Story};

/// The controls and the label above a step, the margins of its sentence and its procedure, and its
/// padding.
const AROUND_STEP: usize = 56 + 18 + 13 + 10 + 12;

/// The height of a row of a procedure, and the width of a character in it.
const ROW_HEIGHT: usize = 20;
const CHARACTER_WIDTH: f64 = 7.85;

/// The space between the lines of a procedure.
const LINE_GAP: usize = 6;

/// The heights that fit every step of a story, in both languages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrameHeights {
    /// In a column of 640 px or more.
    pub wide: usize,
    /// In a narrower column, down to 320 px.
    pub narrow: usize,
}

/// The layout of a runbook at the smallest width of a wide or a narrow frame.
struct RunbookLayout {
    /// The width of the text.
    width: f64,
    /// The height of the scene, and of the links if they have a row of their own.
    fixed_height: usize,
}

const WIDE: RunbookLayout = RunbookLayout { width: 616.0, fixed_height: 296 };
const NARROW: RunbookLayout = RunbookLayout { width: 296.0, fixed_height: 340 + 38 };

impl FrameHeights {
    /// The heights of a live cluster, and of a story whose scene fills the frame.
    pub const USUAL: FrameHeights = FrameHeights { wide: 420, narrow: 760 };

    /// The heights of a talk with commands. It shows a long list of them in parts.
    const TALK: FrameHeights = FrameHeights { wide: 530, ..FrameHeights::USUAL };

    pub fn from_story(story: &Story) -> FrameHeights {
        if story.is_talk() && story.has_commands() {
            return FrameHeights::TALK;
        }
        if !story.is_runbook() {
            return FrameHeights::USUAL;
        }
        FrameHeights { wide: WIDE.story_height(story), narrow: NARROW.story_height(story) }
    }
}

impl RunbookLayout {
    fn story_height(&self, story: &Story) -> usize {
        /// A short procedure still leaves room for the live cluster's bar.
        const MIN_PROCEDURE: usize = 50;

        let mut highest = 0;
        for lang in Lang::ALL {
            // Every step keeps the room of the longest heading, so that the scene stays in place.
            let mut heading = 0;
            let mut procedure = MIN_PROCEDURE;
            for step in &story.steps {
                heading = heading.max(self.heading_height(step, lang));
                procedure = procedure.max(self.procedure_height(step, lang));
            }
            highest = highest.max(AROUND_STEP + self.fixed_height + heading + procedure);
        }
        highest.next_multiple_of(10)
    }

    fn heading_height(&self, step: &PlayedStep, lang: Lang) -> usize {
        let title = 25 * self.row_count(step.title.get(lang), 21.0, 0.0);
        let sentence = 20 * self.row_count(&step.sentence(lang), 15.0, 0.0);
        title + sentence
    }

    fn procedure_height(&self, step: &PlayedStep, lang: Lang) -> usize {
        let lines = step.procedure.lines(lang).iter();
        lines.map(|line| self.line_height(line, lang) + LINE_GAP).sum()
    }

    fn line_height(&self, line: &ProcedureLine, lang: Lang) -> usize {
        // A command's box has 12 px of vertical padding. Its sides and the Copy button take 78 px.
        let command = |typed: &str| 12 + ROW_HEIGHT * wrap_line(typed, self.characters(78.0)).len();
        let note = |text: &str| ROW_HEIGHT * self.row_count(text, 13.0, 20.0);
        let answer_height = |answer: &Option<ShownAnswer>| match answer {
            None => 0,
            Some(answer) if answer.is_folded() => 4 + 24,
            // One more pixel for each row covers the gaps between a table's wrapped columns.
            Some(answer) => 4 + (ROW_HEIGHT + 1) * answer_rows(answer, self.characters(20.0)).len(),
        };
        match line {
            ProcedureLine::Command { typed, answer } => command(typed) + answer_height(answer),
            ProcedureLine::Demonstration { label, command: shown, answer } => {
                note(label) + command(shown) + answer_height(answer)
            }
            ProcedureLine::Simulated { sentence, answer } => note(sentence) + answer_height(answer),
            ProcedureLine::Manual(typed) => note(lang.text("story-not-simulated")) + command(typed),
            ProcedureLine::Wait(sentence) => 5 + ROW_HEIGHT * self.row_count(sentence, 14.0, 31.0),
            ProcedureLine::Instruction(sentence) => note(sentence),
        }
    }

    /// The rows that a text takes beside `margins`. It is measured as bold to allow for wide fonts.
    fn row_count(&self, text: &str, font_size: f64, margins: f64) -> usize {
        let is_bold = true;
        wrap(text, 0.95 * (self.width - margins) / font_size, is_bold).len().max(1)
    }

    /// The monospace characters that fit into a row beside `margins`.
    fn characters(&self, margins: f64) -> usize {
        ((self.width - margins) / CHARACTER_WIDTH) as usize
    }
}
