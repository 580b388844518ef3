//! Decides whether a log is whole, from the shapes of its rows.
//!
//! `tail -c` cuts the first line of a log, and a copy of a growing file can end within a line. That
//! is no damage: the log only begins later, or ends earlier. A stack trace may span several rows.
//! Any other row that breaks the grammar may have had a fault, or the end of one. Nothing is
//! repaired, because a wrong repair would pass for a whole log.
//!
//! A *line* is one entry that a program has logged, and a *row* is one line of the file's text.
//! A *gap* is a row that someone has put between two lines, such as `... 5000 lines omitted ...`.

use std::collections::BTreeMap;

use super::log_errors::is_crash_trace;
use super::log_heartbeats::FAILED_HEARTBEAT;
use crate::problem::LogDamage;
use crate::read::syntax::crash::is_fatal;
use crate::read::syntax::log_grammar::{RowShape, breaks_open_string, has_time_of_day};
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
    /// Whether the last line is complete, and announces no stack trace.
    is_between_lines: bool,
    /// The first unknown row since the last line. It is a gap only if another line follows.
    unknown_row: Option<u64>,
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
        let may_have_trace = is_fatal(line) || has_trace(&line.text);
        if matches!(shape, RowShape::LacksBeginning | RowShape::Other) {
            // A line in another format may go on for any number of rows, too.
            if may_have_trace || line.level.is_some() {
                self.is_between_lines = false;
            }
            return self.add_row_without_header(shape, &line.text, number);
        }

        self.note_next_line();
        self.is_between_lines = shape == RowShape::Whole && !may_have_trace;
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
            if shape == RowShape::LacksBeginning && breaks_open_string(row) {
                // The row is the end of another line.
                self.note(LogDamage::Broken, first_row);
            } else if unfinished.has_trace && ends_line && row.contains("\"]") {
                // A frame of a trace can end with a bracket too, but does not close a string.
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

    /// Notes a row that is neither a piece of a line, nor any other input that the reader knows.
    pub(crate) fn add_unknown_row(&mut self, row: &str, number: u64) {
        // systemd and gRPC write lines of their own between those of a node, each with its time.
        if self.is_between_lines && !has_time_of_day(row) {
            self.unknown_row.get_or_insert(number);
        }
    }

    /// Notes a row that begins with `...`.
    pub(crate) fn add_ellipsis(&mut self, row: &str, number: u64) {
        // Go shortens a long stack trace with `...additional frames elided...`.
        if self.has_begun && !row.contains("frames elided") {
            self.unknown_row.get_or_insert(number);
        }
    }

    /// Notes that another line follows, in this file or in the next piece of a rotated log.
    pub(crate) fn note_next_line(&mut self) {
        if let Some(unfinished) = self.unfinished.take() {
            self.note(LogDamage::Broken, unfinished.row);
        }
        // Unlike `note`, this distrusts no line: those before a gap are intact.
        if let Some(row) = self.unknown_row.take() {
            self.damage.entry(LogDamage::Broken).or_insert(row);
        }
    }

    /// Notes a command between the rows. It ends one excerpt, and may begin another.
    pub(crate) fn add_command(&mut self) {
        self.unfinished = None;
        self.unknown_row = None;
        self.is_between_lines = false;
        self.has_begun = false;
    }

    fn note(&mut self, damage: LogDamage, row: u64) {
        self.damage.entry(damage).or_insert(row);
        // One row may have many lines, whose times are unknown.
        let time_ms = if damage == LogDamage::Joined { None } else { self.time_ms };
        self.lost_until_ms = self.lost_until_ms.max(time_ms.or(Some(u64::MAX)));
    }

    /// The time up to which the lines of a damaged log prove nothing; `None` if no line is in
    /// doubt, as when the only damage is a gap.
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
