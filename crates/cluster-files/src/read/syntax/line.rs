//! Classifies a line of a file or paste by its beginning, to choose the parser for it.

use super::crash::{begins_panic, is_fatal};
use super::encoding::has_byte_order_mark;
use super::log_grammar::JSON_LINE_STARTS;
use super::log_line::{LogLine, find_bare_level, message_after_source};
use crate::read::ContentKind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LineKind {
    /// An empty line, or a Markdown code fence.
    Blank,
    /// JSON begins at this byte offset.
    Json(usize),
    /// A row of a table, or a line around one, as MySQL's client draws it.
    Row,
    /// A Region in a message of `tikv-ctl`, such as that of `bad-ssts`, begins at this byte offset.
    RegionInfo(usize),
    /// `...`, in place of lines that were left out.
    Ellipsis,
    /// Something else.
    Other(ContentKind),
}

/// How Rust prints TiKV's `RegionInfo`; kvproto's text follows.
const REGION_INFO: &[u8] = b"RegionInfo { region: ";

/// Classifies the rest of a line after a JSON value, by its next byte. It is either more JSON,
/// such as the end of the surrounding list, or a prompt, which is skipped like a blank line.
pub(crate) fn classify_after_value(next_byte: u8) -> LineKind {
    match next_byte {
        b' ' | b'\t' | b'\r' | b'\n' | b',' | b'{' | b'}' | b']' | b'"' => LineKind::Json(0),
        _ => LineKind::Blank,
    }
}

/// Classifies a line. `line` may be only its first kilobyte.
pub(crate) fn classify(line: &[u8]) -> LineKind {
    // Skip indentation, and Markdown's marks for quotes and inline code.
    let is_margin = |byte: &u8| byte.is_ascii_whitespace() || matches!(byte, b'>' | b'`');
    let start = line.iter().position(|byte| !is_margin(byte)).unwrap_or(line.len());
    let text = String::from_utf8_lossy(&line[start..]);
    let text = text.trim_end();
    if let Some(log) = log_kind(text) {
        return LineKind::Other(log);
    }

    let json = LineKind::Json(start);
    match text.as_bytes() {
        [] => LineKind::Blank,
        // PD's HTTP errors begin like a list of numbers.
        _ if is_http_error(text) => LineKind::Other(ContentKind::Text),
        _ if is_timestamped_json(text) => LineKind::Other(ContentKind::Stamped),
        // Rows and borders of a table, and the row headers that `\G` prints.
        [b'|', ..] => LineKind::Row,
        [b'-', b'-', ..] if text.contains(['+', '|']) => LineKind::Row,
        [b'+', b'-', ..] => LineKind::Row,
        [b'*', b'*', b'*', ..] if text.contains(". row *") => LineKind::Row,
        [b'{' | b'}' | b']' | b',', ..] => json,
        // A bracket begins a list, a section of TOML, or a prompt such as `[root@pd ~]#`.
        [b'[', rest @ ..] => match rest.trim_ascii_start() {
            [] | [b'{' | b'"' | b'[' | b']' | b'0'..=b'9', ..] => json,
            [..] if text.ends_with(']') => LineKind::Other(ContentKind::Toml),
            [..] => LineKind::Other(ContentKind::Text),
        },
        // A quoted key alone in its line, such as `"name":`, is YAML's.
        [b'"', rest @ ..] if !rest.ends_with(b"\":") => json,
        _ if text.starts_with("...") || text.starts_with('…') => LineKind::Ellipsis,
        // MySQL's client separates cells with tabs when its output is not a terminal.
        _ if text.contains('\t') => LineKind::Row,
        _ => find_embedded_value(line).unwrap_or_else(|| LineKind::Other(text_kind(text))),
    }
}

/// Whether a line begins as pd-ctl prints an error of PD. Old releases put a colon after it.
fn is_http_error(text: &str) -> bool {
    let mut rests = ["[404]", "[500]", "[503]"].iter().filter_map(|code| text.strip_prefix(code));
    rests.any(|rest| rest.starts_with([' ', ':']))
}

/// Whether this is a line of indented JSON with a timestamp before it.
fn is_timestamped_json(text: &str) -> bool {
    let is_time_char = |c: char| c.is_ascii_digit() || "-/:.+TZ[] ".contains(c);
    let rest = text.trim_start_matches(is_time_char);
    let time = &text[..text.len() - rest.len()];
    let is_json = rest == "{" || (rest.starts_with('"') && rest.contains("\": "));
    // A time of day has two colons.
    is_json && time.matches(':').count() >= 2
}

/// Finds a value in the middle of a line: a Region in a message, or a JSON object after a prompt.
fn find_embedded_value(line: &[u8]) -> Option<LineKind> {
    let find = |text: &[u8]| line.windows(text.len()).position(|part| part == text);
    let region = find(REGION_INFO).map(|offset| LineKind::RegionInfo(offset + REGION_INFO.len()));
    region.or_else(|| find(b"{\"").map(LineKind::Json))
}

/// The program whose log this line is from, or `None` if it is not a log line. A log line has a
/// level in brackets, begins with a date or a source file, or is a JSON object that names its
/// caller.
fn log_kind(text: &str) -> Option<ContentKind> {
    if begins_panic(text) {
        return Some(ContentKind::Log);
    }

    let text = split_pod_prefix(text).map_or(text, |(_, rest)| rest);
    // Kubernetes wraps each line in JSON, and `log.format = "json"` makes each an object.
    let is_log_object = JSON_LINE_STARTS.iter().any(|prefix| text.starts_with(prefix));
    // Other JSON may quote a log level in its strings, and is still no log.
    if text.starts_with(['{', '"']) && !is_log_object {
        return None;
    }
    let has_caller = is_log_object && text.contains("\"caller");
    let levels = ["[DEBUG]", "[INFO]", "[WARN]", "[ERROR]", "[FATAL]", "[PANIC]"];
    let has_level = levels.iter().any(|level| text.contains(level))
        || find_bare_level(text).is_some()
        || is_fatal(&LogLine::parse(text));
    let has_source = has_caller || message_after_source(text).is_some();
    if !has_source && !has_level && !starts_with_date(text) {
        return None;
    }

    // Recognise TiFlash's client first, by the `pingcap.` that begins its messages. It logs
    // `<unknown>` as its source file, and would be taken for TiKV below.
    if text.contains("[\"pingcap.") {
        return Some(ContentKind::Log);
    }
    // The first source file in the line shows the program: TiKV is in Rust, PD and TiDB in Go. An
    // error text further on may quote source files of another program.
    let markers = [
        (".rs:", ContentKind::TikvLog),
        (".go:", ContentKind::PdLog),
        ("<unknown>", ContentKind::TikvLog),
    ];
    let positions =
        markers.into_iter().filter_map(|(marker, kind)| Some((text.find(marker)?, kind)));
    Some(positions.min().map_or(ContentKind::Log, |(_, kind)| kind))
}

/// Splits a line of `kubectl logs --prefix` into `POD/CONTAINER` and the rest.
pub(crate) fn split_pod_prefix(line: &str) -> Option<(&str, &str)> {
    line.strip_prefix("[pod/")?.split_once("] ")
}

/// Whether a line begins with a year and a month, such as `2025/05/`. TiFlash's old format has
/// `2025.05.`, as other files may have too.
fn starts_with_date(text: &str) -> bool {
    let pattern = text.bytes().take(8).map(|byte| if byte.is_ascii_digit() { b'0' } else { byte });
    pattern.clone().eq(*b"0000/00/") || (pattern.eq(*b"0000.00.") && text.contains(" ] <"))
}

/// Removes the ANSI escape codes that colour a prompt or a status of TiUP. Each runs from the
/// escape character to the next letter.
pub(crate) fn without_colours(line: &str) -> String {
    let mut parts = line.split('\x1B');
    let first = parts.next().unwrap_or_default().to_owned();
    let is_end = |c: char| c.is_ascii_alphabetic();
    parts.fold(first, |text, part| text + part.split_once(is_end).map_or("", |(_, rest)| rest))
}

/// Classifies a line without data: a message of tikv-ctl, YAML, TOML or prose.
fn text_kind(text: &str) -> ContentKind {
    let tikv_ctl_prefixes =
        ["removing stores [", "Debugger::", "corruption info:", "region state: "];
    if tikv_ctl_prefixes.iter().any(|prefix| text.starts_with(prefix)) {
        return ContentKind::TikvCtl;
    }

    let is_key = |key: &str| {
        let key = key.trim_matches('"');
        let is_key_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
        !key.is_empty() && key.chars().all(is_key_char)
    };
    // YAML has `key: value` or `key:`, possibly as a list item. TOML has `key = value`.
    let item = text.strip_prefix("- ").unwrap_or(text);
    let key_before = |separator: &str| item.split_once(separator).map(|(key, _)| key);
    // Reports for people, such as that of `systemctl status`, begin their labels with a capital.
    let is_label = item.starts_with(|c: char| c.is_ascii_uppercase());
    if !is_label && key_before(": ").or(item.strip_suffix(':')).is_some_and(is_key) {
        ContentKind::Yaml
    } else if key_before(" = ").is_some_and(is_key) {
        ContentKind::Toml
    } else {
        ContentKind::Text
    }
}

/// The kind of a file whose first bytes show that it is not text. `None` for text.
pub(crate) fn binary_kind(head: &[u8]) -> Option<ContentKind> {
    // zstd, xz, bzip2, 7z, rar.
    const COMPRESSED: [&[u8]; 5] =
        [b"\x28\xB5\x2F\xFD", b"\xFD7zXZ", b"BZh", b"7z\xBC\xAF", b"Rar!"];
    if COMPRESSED.iter().any(|magic| head.starts_with(magic)) {
        return Some(ContentKind::Compressed);
    }
    // The container of `.xls` and `.doc`. Later office formats are zip files.
    if head.starts_with(b"\xD0\xCF\x11\xE0") {
        return Some(ContentKind::Office);
    }
    // These begin with a line of text, and can have metadata in UTF-16.
    if head.starts_with(b"%PDF-") || head.starts_with(b"\x89PNG") {
        return Some(ContentKind::Binary);
    }

    // Text has no bytes from 1 to 8. Zeros alone may be garbled text, which has to be named.
    let first_line = head.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let is_binary =
        first_line.iter().any(|byte| *byte <= 8) && head.iter().any(|byte| (1..=8).contains(byte));
    (is_binary && !has_byte_order_mark(head)).then_some(ContentKind::Binary)
}

/// Whether a line is a prompt, or a command of a tool or of SQL. `»` is pd-ctl's prompt, `]> `
/// ends that of MariaDB's client, and `]# ` and `]$ ` end those of a shell.
pub(crate) fn is_command(line: &str) -> bool {
    let line = line.trim_start().to_ascii_lowercase();
    let prefixes = ["»", "$ ", "select ", "mysql ", "curl ", "tikv-ctl ", "./tikv-ctl "];
    let fragments = ["pd-ctl", "tiup ctl", "/pd/api/", "mysql>", "]> ", "> select", "]# ", "]$ "];
    // A command that was typed at pd-ctl's own prompt is often copied without it.
    let bare_commands = [
        "scheduler show",
        "scheduler config",
        "operator show",
        "config show",
        "config placement-rules",
        "store check",
        "region check",
        "unsafe remove-failed-stores",
    ];
    prefixes.iter().chain(&bare_commands).any(|text| line.starts_with(text))
        || fragments.iter().any(|text| line.contains(text))
        || matches!(line.trim_end(), "select" | "$")
}

#[cfg(test)]
mod tests {
    use super::{ContentKind, LineKind, classify};

    #[test]
    fn the_beginning_of_a_line_says_what_it_is() {
        for (line, expected) in [
            ("  {", LineKind::Json(2)),
            ("`    \"region 1 demotes", LineKind::Json(5)),
            ("\"stores\": [", LineKind::Json(0)),
            ("[", LineKind::Json(0)),
            ("region.json:{\"count\":3", LineKind::Json(12)),
            ("[root@pd ~]# pd-ctl region", LineKind::Other(ContentKind::Text)),
            (
                "[2024/11/19 18:13:27.752 +08:00] [WARN] [client.rs:138]",
                LineKind::Other(ContentKind::TikvLog),
            ),
            (
                "411 [2023/01/19 10:20:02.052 +00:00] [INFO] [region.go:703]",
                LineKind::Other(ContentKind::PdLog),
            ),
            (
                "2018/07/30 19:50:17.875 INFO store.rs:1006: [region 7]",
                LineKind::Other(ContentKind::TikvLog),
            ),
            (
                "{\"log\":\"[2019/11/19 17:28:00.699] [INFO] [a.go:1]",
                LineKind::Other(ContentKind::PdLog),
            ),
            ("> > ```", LineKind::Blank),
            ("| REGION_ID |", LineKind::Row),
            (" .....3 lines", LineKind::Ellipsis),
            ("\"44\":", LineKind::Other(ContentKind::Yaml)),
            ("- host: 10.0.1.1", LineKind::Other(ContentKind::Yaml)),
            ("   Active: active (running)", LineKind::Other(ContentKind::Text)),
            ("max-replicas = 3", LineKind::Other(ContentKind::Toml)),
            ("» store", LineKind::Other(ContentKind::Text)),
        ] {
            assert_eq!(classify(line.as_bytes()), expected, "{line}");
        }
    }
}
