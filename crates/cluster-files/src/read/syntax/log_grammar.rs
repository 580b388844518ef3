//! Checks one row of text against the grammar of TiDB's log formats. The unified format is
//!
//! ```text
//! line   = "[" time "] [" LEVEL "]" " [" source "]" " [" value "]" { " [" value "=" value "]" }
//! value  = a JSON string, or text without spaces and quotes
//! ```
//!
//! and a line of the JSON format is one object. A collector such as journald may put text around a
//! line. Anything that has the pieces of a line, and does not follow the grammar, was damaged.
//! TiKV RFC 0018, "Unified Log Format".

use serde::de::IgnoredAny;

use super::line::split_pod_prefix;
use super::log_line::{LogLine, fits_time_pattern, message_after_source, string_length};
use crate::problem::LogDamage;

/// The beginning of a line, up to its level. See [`fits_time_pattern`].
const HEADER: &[u8] = b"[0000/00/00 00:00:00.000 +00:00] [";

/// How a line of the JSON format begins, also as Kubernetes wraps it.
pub(crate) const JSON_LINE_STARTS: [&str; 4] = ["{\"log\"", "{\"level\"", "{\"time\"", "{\"ts\""];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowShape {
    Whole,
    /// It begins a line of a log, and ends too early.
    LacksEnd,
    /// It has the last fields of a line, without their beginning.
    LacksBeginning,
    /// A container runtime has split a long line here, and the next row goes on with it.
    Continued,
    Damaged(LogDamage),
    /// It has no piece of a line in these formats.
    Other,
}

impl RowShape {
    /// The shape of a `row`, which was parsed into `line`.
    pub(crate) fn from_row(row: &str, line: &LogLine<'_>) -> RowShape {
        let row = split_pod_prefix(row).map_or(row, |(_, rest)| rest);
        if is_split_by_runtime(row) {
            return RowShape::Continued;
        }
        if let Some(object) = json_line(row) {
            let shape = json_shape(object);
            // Kubernetes has a line of the unified format in its field `log`.
            if shape != RowShape::Whole || !object.starts_with("{\"log\"") {
                return shape;
            }
        }
        match json_line(&line.text) {
            Some(object) => json_shape(object),
            None => unified_shape(&line.text, line.level_end),
        }
    }
}

/// Whether Docker or containerd has marked a row as a part of a line. They split lines at 16 KiB,
/// which the configuration that TiKV logs at its start can exceed.
fn is_split_by_runtime(row: &str) -> bool {
    let is_of_docker = row.starts_with(r#"{"log""#) && !row.contains(r#"\n","stream""#);
    let is_of_containerd = row.split(' ').nth(2) == Some("P");
    row.len() > 16 * 1024 && (is_of_docker || is_of_containerd)
}

/// The row from its first brace on, if a line of the JSON format begins there.
fn json_line(row: &str) -> Option<&str> {
    let start = row.find('{')?;
    let (prefix, object) = row.split_at(start);
    let is_within_line = prefix.contains('"') || prefix.contains("] [");
    let begins_line = JSON_LINE_STARTS.iter().any(|first_key| object.starts_with(first_key));
    (begins_line && !is_within_line).then_some(object)
}

fn json_shape(text: &str) -> RowShape {
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
    match values.next() {
        Some(Ok(_)) if text[values.byte_offset()..].contains("{\"") => {
            RowShape::Damaged(LogDamage::Joined)
        }
        Some(Ok(_)) => RowShape::Whole,
        Some(Err(error)) if error.is_eof() => RowShape::LacksEnd,
        Some(Err(_)) | None => RowShape::Damaged(altered_by(text)),
    }
}

/// `level_end` is the position after the name of the line's level, if it has one.
fn unified_shape(text: &str, level_end: Option<usize>) -> RowShape {
    let header_and_items = level_end.and_then(|end| {
        let (before_level, _level) = text[..end].rsplit_once('[')?;
        Some((before_level, text[end..].strip_prefix(']')?))
    });
    match header_and_items {
        // RocksDB's own log has a thread directly before the level, and free text after it.
        Some((before_level, _)) if before_level.ends_with(']') => RowShape::Other,
        Some((before_level, _)) if before_level.contains(']') && !before_level.contains('[') => {
            RowShape::LacksBeginning
        }
        Some((_, items)) => items_shape(items),
        // People also copy a line from its source file on.
        None if message_after_source(text).is_some() => items_shape(text),
        None if ends_in_header(text) => RowShape::LacksEnd,
        // A whole header without a level is within a string of another format.
        None if ends_like_line(text) && !has_header(text) => RowShape::LacksBeginning,
        None => RowShape::Other,
    }
}

/// The shape of a line, from the text after its level. An *item* is one pair of brackets.
fn items_shape(items: &str) -> RowShape {
    let mut rest = items.trim();
    let mut has_source = false;
    let mut has_message = false;
    while let Some(content) = rest.strip_prefix('[') {
        if has_header(rest.get(..HEADER.len()).unwrap_or_default()) {
            return RowShape::Damaged(LogDamage::Joined);
        }
        match item_length(content) {
            Ok(length) => {
                has_message |= has_source;
                has_source |= is_source(&content[..length]);
                rest = content[length + 1..].trim_start_matches(' ');
            }
            Err(ItemError::Unfinished) => return RowShape::LacksEnd,
            // Other programs use the same header, and go on in their own way.
            Err(ItemError::Invalid) if !has_source => return RowShape::Other,
            Err(ItemError::Invalid) => return RowShape::Damaged(altered_by(content)),
        }
    }

    if has_header(rest) {
        RowShape::Damaged(LogDamage::Joined)
    } else if has_source && rest.trim_start().starts_with('[') {
        // Something other than a space separates the items.
        RowShape::Damaged(LogDamage::Altered)
    } else if has_message {
        RowShape::Whole
    } else if rest.is_empty() {
        RowShape::LacksEnd
    } else {
        RowShape::Other
    }
}

enum ItemError {
    Unfinished,
    Invalid,
}

/// The number of bytes before the bracket that closes an item. `content` follows its opening one.
fn item_length(content: &str) -> Result<usize, ItemError> {
    let bytes = content.as_bytes();
    // A forum turns an address into a link in brackets, which hides nothing.
    let mut inner_brackets = 0;
    let mut index = 0;
    while let Some(byte) = bytes.get(index) {
        let begins_value = index == 0 || bytes[index - 1] == b'=';
        match byte {
            b']' if inner_brackets == 0 => return Ok(index),
            b']' => inner_brackets -= 1,
            b'[' => inner_brackets += 1,
            b'"' if begins_value => {
                index += 1 + string_length(&content[index + 1..]);
                if bytes.get(index + 1).is_some_and(|next| !matches!(next, b']' | b'=')) {
                    return Err(ItemError::Invalid);
                }
            }
            b' ' if has_time_value(content) => {}
            b'"' | b' ' => return Err(ItemError::Invalid),
            _ => {}
        }
        index += 1;
    }
    Err(ItemError::Unfinished)
}

/// Whether an item is a field whose value is a time. Go's logger leaves its spaces unquoted.
fn has_time_value(content: &str) -> bool {
    let Some((name, value)) = content.split_once('=') else { return false };
    !name.contains(' ') && value.starts_with(|c: char| c.is_ascii_digit())
}

/// Whether an item names the place in the program that has written the line.
fn is_source(item: &str) -> bool {
    item.contains("unknown")
        || [".rs:", ".go:", ".cpp:", ".h:"].iter().any(|end| item.contains(end))
}

/// The name for characters that the grammar does not allow in this `text`.
fn altered_by(text: &str) -> LogDamage {
    if text.contains(['“', '”', '„']) { LogDamage::CurlyQuotes } else { LogDamage::Altered }
}

fn fits_header(text: &[u8]) -> bool {
    fits_time_pattern(text, HEADER)
}

fn has_header(text: &str) -> bool {
    text.as_bytes().windows(HEADER.len()).any(fits_header)
}

/// Whether a row cannot go on with a string that the row before it has left open: its first quote
/// does not end an item.
pub(crate) fn breaks_open_string(row: &str) -> bool {
    let from_quote = &row[string_length(row)..];
    !from_quote.is_empty() && !from_quote.starts_with("\"]")
}

pub(crate) fn has_time_of_day(row: &str) -> bool {
    const TIME: &[u8] = b"00:00:00";
    row.as_bytes().windows(TIME.len()).any(|window| fits_time_pattern(window, TIME))
}

/// Whether a row ends between the year of a line's time and the end of its level.
fn ends_in_header(text: &str) -> bool {
    const YEAR_LENGTH: usize = "[0000/".len();
    let text = text.trim_end().trim_end_matches(|c: char| c.is_ascii_uppercase());
    let mut endings = text.match_indices('[').map(|(start, _)| &text.as_bytes()[start..]);
    endings.any(|end| (YEAR_LENGTH..=HEADER.len()).contains(&end.len()) && fits_header(end))
}

/// Whether a row ends with the message or the fields of a line, in either format.
fn ends_like_line(text: &str) -> bool {
    let text = text.trim_end();
    if text.ends_with(']') {
        return has_field(text) || text.contains("] [\"");
    }
    let has_key = [r#""message":"#, r#""time":"#].iter().any(|key| text.contains(key));
    text.ends_with('}') && has_key && !text.contains("{\"")
}

/// Whether a row has `[name=` at its beginning, or after another item.
fn has_field(text: &str) -> bool {
    let text = text.trim_start_matches([' ', '>']);
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "_-.".contains(c))
    };
    let later_items = text.split("] [").skip(1);
    let mut items = text.strip_prefix('[').into_iter().chain(later_items);
    items.any(|item| item.split_once('=').is_some_and(|(name, _)| is_name(name)))
}

#[cfg(test)]
mod tests {
    use super::RowShape::{Damaged, LacksBeginning, LacksEnd, Other, Whole};
    use super::{LogDamage, LogLine, RowShape};

    fn shape(row: &str) -> RowShape {
        let row = row.replace("HEAD", "[2025/05/06 10:00:00.000 +08:00] [INFO]");
        RowShape::from_row(&row, &LogLine::parse(&row))
    }

    #[test]
    fn a_row_has_the_shape_that_the_grammar_gives_it() {
        for (row, expected) in [
            (r#"HEAD [a.rs:1] ["a \"b\" ]"] ["raft id"=1] [err=]"#, Whole),
            (r#"May 06 10:00:00 h run.sh[7]: HEAD [raft] [a.go:1] [done]"#, Whole),
            (r#"{"log":"HEAD [a.rs:1] [\"a b\"]\n","stream":"stderr"}"#, Whole),
            ("HEAD [a.go:1] [saved] [] [last=0001/01/01 00:00:00.000 +00:00]", Whole),
            (r#"{"level":"INFO","message":"a"}"#, Whole),
            (r#"HEAD [a.rs:1] ["a b"] [store_id=5"#, LacksEnd),
            ("HEAD [a.rs:1]", LacksEnd),
            ("> [2025/05/06 10:0", LacksEnd),
            (r#"{"level":"INFO","mess"#, LacksEnd),
            (r#"> t failed"] [err="x"]"#, LacksBeginning),
            (r#"ver.rs:9] ["a b"]"#, LacksBeginning),
            (r#"ler":"a.rs:1","message":"a"}"#, LacksBeginning),
            (r#"0 +08:00] [INFO] [a.rs:1] ["a b"]"#, LacksBeginning),
            ("HEAD [a.rs:1] [a] HEAD [a.rs:1] [b]", Damaged(LogDamage::Joined)),
            (r"HEAD [a.rs:1] [a]\nHEAD [a.rs:1] [b]", Damaged(LogDamage::Joined)),
            ("HEAD [a.rs:1] [“a b”]", Damaged(LogDamage::CurlyQuotes)),
            ("HEAD [a.rs:1] [&quot;a b&quot;]", Damaged(LogDamage::Altered)),
            (r#"HEAD [a.rs:1] [""a b""]"#, Damaged(LogDamage::Altered)),
            ("HEAD\u{a0}[a.rs:1]\u{a0}[a]", Damaged(LogDamage::Altered)),
            ("[2025/05/06 10:00:00.000 +08:00][5][INFO] [db/a.cc:1] [JOB 5] Flushing", Other),
            ("HEAD [main] started in 2 s", Other),
            ("[root@pd ~] [main]$ tail tikv.log", Other),
            ("goroutine 1 [running]:", Other),
            ("insert into t values ('[a] [b=1]');", Other),
        ] {
            assert_eq!(shape(row), expected, "{row}");
        }
    }
}
