//! Decides whether a log is whole, from the shapes of its rows.
//!
//! `tail -c` cuts the first line of a log, and a copy of a growing file can end within a line. That
//! is no damage: the log only begins later, or ends earlier. A stack trace may span several rows.
//! Any other row that breaks the grammar may have had a fault, or the end of one. Nothing is
//! repaired, because a wrong repair would pass for a whole log.

use std::collections::BTreeMap;

use super::log_errors::is_crash_trace;
use super::log_heartbeats::FAILED_HEARTBEAT;
use crate::problem::LogDamage;
use crate::read::syntax::log_grammar::RowShape;
use crate::read::syntax::log_line::LogLine;

/// Messages that can decide a verdict, each with a text that its line always has. A line that was
/// cut between two fields follows the grammar, so only that text shows the cut.
const REQUIRED_TEXTS: [(&str, &str); 5] = [
    (FAILED_HEARTBEAT, "err"),
    ("resolve store address failed", "err"),
    ("wait connect timeout", "store_id"),
    ("tombstone peer receives a stale message", "region_id"),
    ("canceled generating snap", "region_id"),
];

/// The words that announce a stack trace, as a field's name or in a message.
const TRACE_WORDS: [&str; 4] = ["backtrace", "stack=", "Stack trace", "errorVerbose"];

/// The damage in one log so far.
#[derive(Default)]
pub(crate) struct LogIntegrity {
    /// The first row with each kind of damage.
    pub(crate) damage: BTreeMap<LogDamage, u64>,
    /// The latest time at which a line may have been lost.
    lost_until_ms: Option<u64>,
    /// The time of the last line that had one.
    time_ms: Option<u64>,
    /// Whether a row of the log has come since the file's beginning, or since a command.
    has_begun: bool,
    /// Whether the last row was [`RowShape::Continued`].
    is_within_line: bool,
    unfinished: Option<UnfinishedLine>,
}

/// A line without its end. Only the next rows tell whether it is the last line, or has a trace.
struct UnfinishedLine {
    row: u64,
    has_trace: bool,
}

impl LogIntegrity {
    /// Takes the next row of the log, which has this `number` in its file.
    pub(crate) fn add_row(&mut self, mut shape: RowShape, line: &LogLine<'_>, number: u64) {
        let continues_line = self.is_within_line && line.level.is_none();
        self.is_within_line = shape == RowShape::Continued;
        if continues_line {
            return;
        }
        if shape == RowShape::Whole && lacks_required_text(line) {
            shape = RowShape::LacksEnd;
        }
        if matches!(shape, RowShape::LacksBeginning | RowShape::Other) {
            return self.add_row_without_header(shape, &line.text, number);
        }

        if let Some(unfinished) = self.unfinished.take() {
            self.note(LogDamage::Broken, unfinished.row);
        }
        self.has_begun = true;
        self.time_ms = line.time_ms.or(self.time_ms);
        if let RowShape::Damaged(damage) = shape {
            self.note(damage, number);
        } else if shape == RowShape::LacksEnd {
            self.unfinished =
                Some(UnfinishedLine { row: number, has_trace: has_trace(&line.text) });
        }
    }

    fn add_row_without_header(&mut self, shape: RowShape, row: &str, number: u64) {
        let ends_line = row.trim_end().ends_with(']');
        if let Some(unfinished) = &mut self.unfinished {
            unfinished.has_trace |= has_trace(row);
            let first_row = unfinished.row;
            // A frame of a trace can end with a bracket too, but does not close a string.
            if unfinished.has_trace && ends_line && row.contains("\"]") {
                self.unfinished = None;
            } else if !unfinished.has_trace && (ends_line || shape == RowShape::LacksBeginning) {
                self.note(LogDamage::Broken, first_row);
            }
        } else if shape == RowShape::LacksBeginning {
            if self.has_begun {
                self.note(LogDamage::Broken, number);
            }
            self.has_begun = true;
        }
    }

    /// Notes a command between the rows. It ends one excerpt, and may begin another.
    pub(crate) fn add_command(&mut self) {
        self.unfinished = None;
        self.has_begun = false;
    }

    fn note(&mut self, damage: LogDamage, row: u64) {
        self.damage.entry(damage).or_insert(row);
        // One row may have many lines, whose times are unknown.
        let time_ms = if damage == LogDamage::Joined { None } else { self.time_ms };
        self.lost_until_ms = self.lost_until_ms.max(time_ms.or(Some(u64::MAX)));
    }

    /// The time up to which the lines of a damaged log prove nothing; `None` if the log is whole.
    pub(crate) fn unreliable_until_ms(&self) -> Option<u64> {
        let lost_until_ms = self.lost_until_ms?;
        // Beside other damage, an unfinished last line is probably damaged too.
        let unfinished_ms = self.unfinished.as_ref().and(self.time_ms);
        Some(lost_until_ms.max(unfinished_ms.unwrap_or(0)))
    }
}

fn lacks_required_text(line: &LogLine<'_>) -> bool {
    let Some(message) = line.message_and_fields() else { return false };
    let lacks = |(start, required): &(&str, &str)| {
        message.starts_with(start) && !line.text.contains(required)
    };
    REQUIRED_TEXTS.iter().any(lacks)
}

fn has_trace(row: &str) -> bool {
    is_crash_trace(row) || TRACE_WORDS.iter().any(|word| row.contains(word))
}
