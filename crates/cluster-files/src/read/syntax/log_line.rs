//! Splits a log line into its time, level, message and fields. Each is taken only from its own
//! place in the line, because messages and fields can quote any text, including other log lines.

use std::borrow::Cow;
use std::ops::Range;

use jiff::civil::{DateTime, date};

use crate::read::syntax::line::{split_pod_prefix, without_colours};
use crate::read::to_printable;

/// The maximum length of a quote. A fatal line can hold a whole stack trace.
const MAX_QUOTED_CHARS: usize = 400;

/// How many brackets are searched for the level. Collectors of logs add some before the time.
const MAX_HEADER_BRACKETS: usize = 8;

/// The fields in which TiDB logs a user's statement.
const SQL_FIELDS: [&str; 5] = ["sql", "SQL", "query", "prev_sql", "stmt"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LogLevel {
    BelowError,
    Error,
    Fatal,
}

/// A line of a log, or of a program's standard error.
pub(crate) struct LogLine<'a> {
    /// The line as the file has it.
    original: &'a str,
    /// The program's own words: without the wrapping of Kubernetes, and without a user's SQL.
    pub(crate) text: Cow<'a, str>,
    pub(crate) level: Option<LogLevel>,
    /// Where the name of the level ends in `text`, unless the line is JSON.
    pub(super) level_end: Option<usize>,
    /// Where the message begins in `text`. Only the unified log format and JSON have one.
    message_start: Option<usize>,
    /// In milliseconds since the Unix epoch.
    pub(crate) time_ms: Option<u64>,
}

impl<'a> LogLine<'a> {
    pub(crate) fn parse(original: &'a str) -> LogLine<'a> {
        let mut text = without_wrapping(original);
        for name in SQL_FIELDS {
            if let Some(statement) = find_field(&text, name) {
                text.to_mut().replace_range(statement, "");
            }
        }

        let mut line = LogLine {
            original,
            text,
            level: None,
            level_end: None,
            message_start: None,
            time_ms: None,
        };
        if is_json(&line.text) {
            line.level = line.field("level").and_then(LogLevel::from_name);
            line.message_start = find_field(&line.text, "message").map(|value| value.start);
            line.time_ms = line.field("time").and_then(parse_time_ms);
        } else if let Some((level, level_end)) = find_level(&line.text) {
            // `[TIME] [LEVEL] [SOURCE] [MESSAGE]`.
            let (header, rest) = line.text.split_at(level_end);
            let source = rest.strip_prefix("] [").and_then(|rest| rest.split_once("] ["));
            // TiFlash's old format is `TIME [ THREAD ] <Level> MESSAGE`.
            let old_message = if header.contains(" ] <") { rest.strip_prefix("> ") } else { None };
            let message = source.map(|(_source, message)| message).or(old_message);
            line.level = Some(level);
            line.level_end = Some(level_end);
            line.message_start = message.map(|message| line.text.len() - message.len());
            line.time_ms = parse_time_ms(header);
        } else if let Some(message) = message_after_source(&line.text) {
            line.message_start = Some(line.text.len() - message.len());
        }
        line
    }

    /// The rest of the line from the first word of its message on.
    pub(crate) fn message_and_fields(&self) -> Option<&str> {
        Some(self.text[self.message_start?..].trim_start_matches([' ', '\\', '"']))
    }

    /// The value of the field `err` or `error`, unless that says that there is no error.
    pub(crate) fn error_field(&self) -> Option<&str> {
        let value = self.field("err").or_else(|| self.field("error"))?;
        (!["", "null", "<nil>", "None"].contains(&value)).then_some(value)
    }

    pub(crate) fn field(&self, name: &str) -> Option<&str> {
        Some(&self.text[find_field(&self.text, name)?])
    }

    /// The line for a report, without anything that a terminal would interpret. A long line is
    /// shortened, but keeps the beginning of its error.
    pub(crate) fn quote(&self) -> String {
        let line = without_colours(self.original.trim());
        let quote = shorten(&line, MAX_QUOTED_CHARS);
        let half = MAX_QUOTED_CHARS / 2;
        let error = self.error_field().map(|error| shorten(error, half));
        to_printable(&match error {
            Some(error) if quote != line && !quote.contains(error.trim_end_matches('…')) => {
                format!("{} {error}", shorten(&line, half))
            }
            Some(_) | None => quote,
        })
    }
}

impl LogLevel {
    fn from_name(name: &str) -> Option<LogLevel> {
        let is_any = |names: &[&str]| names.iter().any(|known| name.eq_ignore_ascii_case(known));
        if is_any(&["info", "warn", "debug", "trace", "information", "warning"]) {
            Some(LogLevel::BelowError)
        } else if is_any(&["error", "erro", "dpanic", "crit", "critical"]) {
            Some(LogLevel::Error)
        } else {
            is_any(&["fatal", "panic"]).then_some(LogLevel::Fatal)
        }
    }
}

/// A line without the prefix of `kubectl logs`, the JSON that Docker puts around it, and colours.
fn without_wrapping(line: &str) -> Cow<'_, str> {
    let line = without_container_wrapping(line);
    if line.contains('\x1B') { without_colours(&line).into() } else { line }
}

fn without_container_wrapping(line: &str) -> Cow<'_, str> {
    let line = split_pod_prefix(line).map_or(line, |(_, rest)| rest);
    if is_json(line)
        && let Some(value) = find_field(line, "log")
    {
        let escaped = &line[value];
        // A pasted line may have been cut in the middle of an escape.
        return serde_json::from_str(&format!("\"{escaped}\"")).map_or(escaped.into(), Cow::Owned);
    }
    line.into()
}

/// Whether a line is a JSON object, perhaps after a prefix such as a file name.
fn is_json(line: &str) -> bool {
    line.split_once('"').is_some_and(|(before, _)| before.ends_with('{') && !before.contains("] ["))
}

/// The level of a line that is not JSON, and the position after its name.
fn find_level(line: &str) -> Option<(LogLevel, usize)> {
    let whole_level = find_bare_level(line).or_else(|| find_bracketed_level(line));
    let (level, end) = whole_level.or_else(|| find_cut_fatal_level(line))?;

    // A level directly before a time is a collector's. The program's own follows that time.
    let next_bracket = line[end..].strip_prefix("] [").and_then(|rest| rest.split_once(']'));
    if next_bracket.is_some_and(|(content, _)| parse_time_ms(content).is_some())
        && let Some((own_level, length)) = find_bracketed_level(&line[end..])
    {
        return Some((own_level, end + length));
    }
    Some((level, end))
}

/// The message of a line that was copied from its source file on: `[server.go:12] [MESSAGE]`.
pub(crate) fn message_after_source(line: &str) -> Option<&str> {
    let (source, message) = line.trim_start().strip_prefix('[')?.split_once("] [")?;
    let (file, number) = source.split_once(':')?;
    let is_source_file = [".rs", ".go", ".cpp"].iter().any(|ending| file.ends_with(ending));
    (is_source_file && number.parse::<u32>().is_ok()).then_some(message)
}

/// Finds the level in the format of TiKV before 3.0: `TIME INFO store.rs:1006: MESSAGE`.
pub(crate) fn find_bare_level(line: &str) -> Option<(LogLevel, usize)> {
    let after_time = line.trim_start_matches(|c: char| c.is_ascii_digit() || "/:. ".contains(c));
    let (name, rest) = after_time.split_once(' ')?;
    let level = LogLevel::from_name(name)?;
    let (source, _message) = rest.split_once(' ')?;
    source.contains(".rs:").then_some((level, line.len() - rest.len()))
}

/// Finds the first level in square or angle brackets, unless it is within a string.
fn find_bracketed_level(line: &str) -> Option<(LogLevel, usize)> {
    let mut brackets = line.match_indices(['[', '<']).take(MAX_HEADER_BRACKETS);
    let (level, end) = brackets.find_map(|(start, _)| {
        let end = start + line[start..].find([']', '>'])?;
        Some((LogLevel::from_name(&line[start + 1..end])?, end))
    })?;

    // An export as CSV puts the whole line in quotes, together with its time.
    let header = &line[..end];
    let is_in_string = header.trim_start_matches('\'').contains('\'')
        || header.rsplit_once('"').is_some_and(|(_, quoted)| parse_time_ms(quoted).is_none());
    (!is_in_string).then_some((level, end))
}

/// Finds the level of a line that ends within `FATAL`, as when the crash has cut its own line.
fn find_cut_fatal_level(line: &str) -> Option<(LogLevel, usize)> {
    let line = line.trim_end();
    let (header, level) = line.split_once("] [")?;
    let is_fatal = !level.is_empty() && "FATAL".starts_with(level);
    (is_fatal && parse_time_ms(header).is_some()).then_some((LogLevel::Fatal, line.len()))
}

/// The position of the value of `[name=value]` or `"name":value`, without its quotes. Text within
/// a string is skipped.
fn find_field(line: &str, name: &str) -> Option<Range<usize>> {
    // `contains` is much faster than the search below, and few lines pass it.
    if !line.contains(name) {
        return None;
    }
    let mut rest = line;
    let value = loop {
        let (opening, after) = rest[rest.find(['[', '"'])?..].split_at(1);
        let separator = if opening == "[" { "=" } else { "\":" };
        if let Some(value) = after.strip_prefix(name).and_then(|end| end.strip_prefix(separator)) {
            break value.trim_start();
        }
        rest = if opening == "[" { after } else { after.get(string_length(after) + 1..)? };
    };

    let (value, length) = match value.strip_prefix('"') {
        Some(string) => (string, string_length(string)),
        None => (value, value.find([']', ',', '}']).unwrap_or(value.len())),
    };
    let start = line.len() - value.len();
    Some(start..start + length)
}

/// The number of bytes before the quote that closes a string, or all if the string was cut.
pub(super) fn string_length(text: &str) -> usize {
    let mut is_escaped = false;
    for (index, byte) in text.bytes().enumerate() {
        if byte == b'"' && !is_escaped {
            return index;
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    text.len()
}

fn shorten(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Whether a text fits a pattern, as far as both go. In the pattern, `0` is any digit and `+` is
/// either sign.
pub(crate) fn fits_time_pattern(text: &[u8], pattern: &[u8]) -> bool {
    text.iter().zip(pattern).all(|(byte, expected)| match expected {
        b'0' => byte.is_ascii_digit(),
        b'+' => matches!(byte, b'+' | b'-'),
        _ => byte == expected,
    })
}

/// Parses the first time like `2025/05/06 10:04:41.004 +08:00` in a line to Unix milliseconds.
fn parse_time_ms(line: &str) -> Option<u64> {
    const PATTERN: &[u8] = b"0000/00/00 00:00:00.000 +00:00";
    let mut windows = line.as_bytes().windows(PATTERN.len());
    let text = windows.find(|window| fits_time_pattern(window, PATTERN))?;

    // The positions below are those in `PATTERN`.
    let digits = |from: usize, to: usize| {
        text[from..to].iter().fold(0_i16, |sum, digit| sum * 10 + i16::from(digit - b'0'))
    };
    let year = digits(0, 4);
    let [month, day, hour, minute, second] =
        [5, 8, 11, 14, 17].map(|start| digits(start, start + 2) as i8);
    let millis = i64::from(digits(20, 23));
    let zone_sign = if text[24] == b'-' { -1 } else { 1 };
    let zone_seconds = zone_sign * i64::from(digits(25, 27) * 60 + digits(28, 30)) * 60;

    let local = DateTime::new(year, month, day, hour, minute, second, 0).ok()?;
    let seconds = local.duration_since(date(1970, 1, 1).into()).as_secs() - zone_seconds;
    (seconds * 1_000 + millis).try_into().ok()
}
