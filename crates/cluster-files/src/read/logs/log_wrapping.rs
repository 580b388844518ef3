//! Joins the *rows* into which a terminal has wrapped a line of a log.
//!
//! A copy may lack the space at the end of a row. Outside quotes, the log's format shows where
//! spaces belong. Inside quotes, only the width does: a row that is too short has lost one. If the
//! file does not prove its width, `heartbeat` and `failed` may have been one word or two, and the
//! result cannot be trusted.
//!
//! A line is recognised by its *header*, `[TIME] [LEVEL]`. If a long prefix such as journald's has
//! pushed a part of the header into the next row, the rows are not joined, and the file is
//! reported.

use std::ops::Range;

use crate::read::syntax::line::is_command;
use crate::read::syntax::log_line::{LogLine, fits_time_pattern};

/// The longest line that is joined. TiKV logs its whole configuration in one.
pub(crate) const MAX_WRAPPED_BYTES: usize = 48 << 10;

/// How far into a line its header is looked for.
pub(crate) const MAX_HEADER_END: usize = 256;

/// A program that breaks lines between words leaves its rows shorter by up to this much.
const RAGGED_BYTES: usize = 40;

/// Joins the wrapped lines of one file. Widths are in bytes, as for `fold`.
#[derive(Default)]
pub(crate) struct LineJoiner {
    /// The number of characters in a row that was broken where no space could have been lost.
    proven_width: Option<usize>,
    /// Whether a broken row has ended with a space.
    keeps_spaces: bool,
    /// The narrowest row that ends within quotes, and was joined without a space.
    narrowest_assumed: Option<usize>,
    /// The widest row that was broken.
    widest_broken: usize,
    /// The widest line that had no further row.
    widest_unbroken: usize,
    /// Whether a line has several full rows, and no end.
    has_endless_line: bool,
    /// Whether a row has ended within a header.
    has_broken_header: bool,
}

/// The position in a line's brackets and quotes.
#[derive(Clone, Copy, Default)]
struct Nesting {
    depth: usize,
    is_quoted: bool,
    is_escaped: bool,
    /// How many of the outermost square brackets have ended, from the header on.
    closed: usize,
}

impl Nesting {
    fn after(mut self, row: &[u8]) -> Nesting {
        for byte in row {
            match byte {
                _ if self.is_escaped => self.is_escaped = false,
                b'\\' if self.is_quoted => self.is_escaped = true,
                b'"' => self.is_quoted = !self.is_quoted,
                _ if self.is_quoted => {}
                b'[' | b'{' => self.depth += 1,
                b']' | b'}' => {
                    self.depth = self.depth.saturating_sub(1);
                    self.closed += usize::from(self.depth == 0 && *byte == b']');
                }
                _ => {}
            }
        }
        self
    }

    fn is_open(self) -> bool {
        self.depth > 0 || self.is_quoted
    }

    /// Whether a `row` can be the rest of the line. Within brackets or quotes, that is any text,
    /// even one that reads like a command: PD's audit log names the paths of its API. Behind a
    /// closed bracket, it has to be the rest of `[TIME] [LEVEL] [SOURCE] [MESSAGE]`, or a field.
    fn is_continued_by(self, row: &[u8]) -> bool {
        let text = String::from_utf8_lossy(row);
        let opens_field =
            |rest: &str| rest.split(']').next().is_some_and(|field| field.contains('='));
        let opens_next_part = text.trim_start().strip_prefix('[').is_some_and(|rest| {
            (1..4).contains(&self.closed) || (self.closed > 0 && opens_field(rest))
        });
        let fits = self.is_open() || (opens_next_part && !is_prompt(&text));
        fits && !row.is_empty() && !begins_line(&text)
    }
}

/// Whether a row has the level with which each line of a log begins.
fn begins_line(row: &str) -> bool {
    let line = LogLine::parse(row);
    let is_first_word = || row.starts_with('[') && line.message_and_fields().is_some();
    (line.level.is_some() && (line.time_ms.is_some() || is_first_word()))
        || row.starts_with("{\"level\"")
}

/// Whether a row is a shell command. The rest of a wrapped message can mention a command too, but
/// then it has a closing quote or a field.
fn is_prompt(row: &str) -> bool {
    is_command(row) && !row.contains(['"', '='])
}

/// The position of the first header in `text`, which may span several rows.
fn find_header(text: &[u8]) -> Option<Range<usize>> {
    let text = &text[..text.len().min(MAX_HEADER_END)];
    let mut starts = (0..text.len()).filter(|start| text[*start] == b'[');
    starts.find_map(|start| Some(start..start + header_length(&text[start..])?))
}

/// The length of the header with which `text` begins. Spaces and line breaks are ignored, because
/// a break can be anywhere, and can have replaced a space.
fn header_length(text: &[u8]) -> Option<usize> {
    const BEFORE_LEVEL: &[u8] = b"[0000/00/0000:00:00.000+00:00][";
    let mut bytes = text.iter().enumerate().filter(|(_, byte)| !byte.is_ascii_whitespace());
    for expected in BEFORE_LEVEL {
        let (_, byte) = bytes.next()?;
        if !fits_time_pattern(*byte, *expected) {
            return None;
        }
    }
    let (index, after_level) = bytes.find(|(_, byte)| !byte.is_ascii_uppercase())?;
    (*after_level == b']').then_some(index + 1)
}

impl LineJoiner {
    /// Notes whether the row at the beginning of `text` ends within a header.
    pub(crate) fn check_header(&mut self, text: &[u8]) {
        let Some(row_end) = text.iter().position(|byte| *byte == b'\n') else { return };
        self.has_broken_header |= find_header(text).is_some_and(|header| header.contains(&row_end));
    }

    /// If the line at the beginning of `text` is wrapped, returns it whole, with its number of
    /// rows.
    pub(crate) fn join(&mut self, text: &[u8]) -> Option<(String, usize)> {
        let mut rest = text.split(|byte| *byte == b'\n');
        let mut next_row = || rest.next().map(|row| row.strip_suffix(b"\r").unwrap_or(row));
        let (first, second) = (next_row()?, next_row().unwrap_or_default());

        // Nearly every line is followed by another that begins with its year.
        let is_whole = second.is_empty() || begins_like(first, second) || first.contains(&0x1B);
        if is_whole || !begins_line(&String::from_utf8_lossy(first)) {
            self.widest_unbroken = self.widest_unbroken.max(first.len());
            return None;
        }

        // A prefix such as `[pod/tikv-0/tikv]` has brackets too.
        let (prefix, own_text) =
            first.split_at(find_header(first).map_or(0, |header| header.start));
        let mut nesting = Nesting { closed: 0, ..Nesting::default().after(prefix) }.after(own_text);

        // Each row, with the position at its end.
        let mut rows = vec![(first, nesting)];
        let mut candidate = Some(second);
        while let Some(row) = candidate.filter(|row| nesting.is_continued_by(row)) {
            nesting = nesting.after(row);
            rows.push((row, nesting));
            candidate = next_row();
        }

        let (_, broken) = rows.split_last()?;
        let has_full_rows = broken.len() > 1 && broken[1].0.len() == first.len();
        self.has_endless_line |= has_full_rows && nesting.is_open();

        // A message with line breaks of its own, such as a stack trace, has rows of any width.
        let widest = rows.iter().map(|(row, _)| row.len()).max()?;
        let is_even = broken.iter().all(|(row, _)| row.len() + RAGGED_BYTES >= widest);
        if broken.is_empty() || !is_even {
            self.widest_unbroken = self.widest_unbroken.max(first.len());
            return None;
        }
        if nesting.is_open() {
            return None;
        }
        Some((self.join_rows(&rows), rows.len()))
    }

    fn join_rows(&mut self, rows: &[(&[u8], Nesting)]) -> String {
        // Learn from all breaks first, since a later one may explain an earlier one.
        let breaks = || rows.iter().zip(&rows[1..]).map(|(row, (next, _))| (row.0, row.1, *next));
        for (row, nesting, next) in breaks() {
            self.widest_broken = self.widest_broken.max(row.len());
            self.keeps_spaces |= row.ends_with(b" ");
            let is_in_word = !nesting.is_quoted && nesting.depth > 0;
            if is_in_word || next.starts_with(b" ") {
                let width = String::from_utf8_lossy(row).chars().count();
                self.proven_width = self.proven_width.max(Some(width));
            }
        }

        let mut line = rows[0].0.to_vec();
        for (row, nesting, next) in breaks() {
            let has_space = row.ends_with(b" ") || next.starts_with(b" ");
            let is_short = Some(row.len()) < self.proven_width;
            if !has_space && (!nesting.is_open() || (nesting.is_quoted && is_short)) {
                line.push(b' ');
            } else if !has_space && nesting.is_quoted {
                self.narrowest_assumed =
                    self.narrowest_assumed.into_iter().chain([row.len()]).min();
            }
            line.extend(next);
        }
        String::from_utf8_lossy(&line).into_owned()
    }

    /// Whether the file is wrapped, and may not have been joined as it was written.
    pub(crate) fn is_in_doubt(&self) -> bool {
        let is_too_narrow = |width: usize| self.proven_width.is_none_or(|proven| width < proven);
        let may_lack_spaces =
            !self.keeps_spaces && self.narrowest_assumed.is_some_and(is_too_narrow);
        // A terminal would have wrapped the longer lines too.
        let has_longer_lines = self.widest_unbroken > self.widest_broken + RAGGED_BYTES;
        let is_wrapped = self.widest_broken > 0 && !has_longer_lines;
        self.has_broken_header || (is_wrapped && (may_lack_spaces || self.has_endless_line))
    }
}

/// Whether two rows begin with the same `[2025/05/`, or whatever else precedes each line.
fn begins_like(row: &[u8], other: &[u8]) -> bool {
    const COMPARED_BYTES: usize = 9;
    row.get(..COMPARED_BYTES).is_some_and(|start| other.starts_with(start))
}
