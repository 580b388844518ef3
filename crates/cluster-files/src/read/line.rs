//! What a line of a paste is, by how it begins.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Line {
    /// Nothing, or a fence of Markdown.
    Blank,
    /// JSON begins after so many bytes.
    Json(usize),
    /// A row of a table, or a line around one, as MySQL's client draws it.
    Row,
    /// A Region in a message of `tikv-ctl`, such as that of `bad-ssts`, after so many bytes.
    RegionInfo(usize),
    /// `...`, in place of lines that were left out.
    LeftOut,
    /// Something else.
    Other(Kind),
}

/// What is recognised, but says nothing of stores and Regions that could be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    Empty,
    /// Prompts, prose, and whatever else.
    Text,
    /// JSON of another kind.
    Json,
    /// A table without a column that is of use.
    Table,
    /// YAML, such as a topology file of `tiup` or what TiDB Operator shows.
    Yaml,
    Toml,
    /// What `tikv-ctl` prints, but for the Regions of a store.
    TikvCtl,
    /// A log of TiKV in the format of 2.x.
    TikvLog,
    /// A log of PD or TiDB in the format of 2.x.
    PdLog,
    /// Another log, such as one of TiFlash.
    Log,
    /// A file that is compressed with anything but gzip or zip.
    Compressed,
    /// Other bytes that are no text.
    Binary,
    /// `Empty set` or `[]`, without the command that printed it.
    EmptyAnswer,
    /// JSON with a time before each line, as some terminals record it.
    Stamped,
    /// A masked file of a later release.
    NewerFormat,
    /// The answer of `pd-ctl store limit`.
    StoreLimits,
}

impl Kind {
    /// Whether it explains why a file is of no use, however few of its lines are of this kind.
    pub(super) fn names_a_cause(self) -> bool {
        matches!(self, Kind::Stamped | Kind::NewerFormat)
    }
}

/// How Rust prints TiKV's `RegionInfo`; kvproto's text follows.
const REGION_INFO: &[u8] = b"RegionInfo { region: ";

/// What follows a value on its line: another one, what ends the list around both, or a prompt.
pub(super) fn rest(next: u8) -> Line {
    match next {
        b' ' | b'\t' | b'\r' | b'\n' | b',' | b'{' | b'}' | b']' | b'"' => Line::Json(0),
        _ => Line::Blank,
    }
}

/// What a line is, by its first kilobyte.
pub(super) fn kind(line: &[u8]) -> Line {
    // Quoted lines, and code in a line of Markdown.
    let is_margin = |byte: &u8| byte.is_ascii_whitespace() || matches!(byte, b'>' | b'`');
    let begin = line.iter().position(|byte| !is_margin(byte)).unwrap_or(line.len());
    let text = String::from_utf8_lossy(&line[begin..]);
    let text = text.trim_end();
    if let Some(log) = log(text) {
        return Line::Other(log);
    }
    let json = Line::Json(begin);
    match text.as_bytes() {
        [] => Line::Blank,
        _ if ["[404] ", "[500] ", "[503] "].iter().any(|it| text.starts_with(it)) => {
            Line::Other(Kind::Text)
        }
        _ if is_stamped(text) => Line::Other(Kind::Stamped),
        [b'|', ..] => Line::Row,
        [b'-', b'-', ..] if text.contains(['+', '|']) => Line::Row,
        [b'+', b'-', ..] => Line::Row,
        [b'*', b'*', b'*', ..] if text.contains(". row *") => Line::Row,
        [b'{' | b'}' | b']' | b',', ..] => json,
        // A list, and not a prompt such as `[root@pd ~]#` or a section of TOML.
        [b'[', rest @ ..] => match rest.trim_ascii_start() {
            [] | [b'{' | b'"' | b'[' | b']' | b'0'..=b'9', ..] => json,
            [..] if text.ends_with(']') => Line::Other(Kind::Toml),
            [..] => Line::Other(Kind::Text),
        },
        [b'"', rest @ ..] if !rest.ends_with(b"\":") => json,
        _ if text.starts_with("...") || text.starts_with('…') => Line::LeftOut,
        _ if text.contains('\t') => Line::Row,
        _ => within(line).unwrap_or_else(|| Line::Other(words(text))),
    }
}

/// Whether a line of indented JSON follows a time.
fn is_stamped(text: &str) -> bool {
    let is_of_time = |c: char| c.is_ascii_digit() || "-/:.+TZ[] ".contains(c);
    let rest = text.trim_start_matches(is_of_time);
    let time = &text[..text.len() - rest.len()];
    let is_json = rest == "{" || rest.starts_with('"') && rest.contains("\": ");
    is_json && 2 <= time.matches(':').count()
}

/// What begins after other words: a Region in a message, or an object after a prompt.
fn within(line: &[u8]) -> Option<Line> {
    let find = |text: &[u8]| line.windows(text.len()).position(|part| part == text);
    let region = find(REGION_INFO).map(|at| Line::RegionInfo(at + REGION_INFO.len()));
    region.or_else(|| find(b"{\"").map(Line::Json))
}

/// Logs have a level in brackets, or begin with a date. Whose they are is told by the source files.
fn log(text: &str) -> Option<Kind> {
    // Kubernetes wraps each line in JSON, and `log.format = "json"` makes each an object.
    let is_object = ["{\"log\"", "{\"level\"", "{\"time\""].iter().any(|it| text.starts_with(it));
    if text.starts_with(['{', '"']) && !is_object {
        return None;
    }
    let has_caller = is_object && text.contains("\"caller");
    let has_level = ["[DEBUG]", "[INFO]", "[WARN]", "[ERROR]", "[FATAL]"];
    let is_date = |text: &str| {
        let shape =
            text.bytes().take(8).map(|byte| if byte.is_ascii_digit() { b'0' } else { byte });
        shape.eq(*b"0000/00/")
    };
    if !has_caller && !has_level.iter().any(|level| text.contains(level)) && !is_date(text) {
        return None;
    }
    // TiKV's lines without a source file; those of TiFlash's client begin with its name.
    if text.contains("[\"pingcap.") {
        return Some(Kind::Log);
    }
    let source = [(".rs:", Kind::TikvLog), (".go:", Kind::PdLog), ("<unknown>", Kind::TikvLog)];
    // An error further on may name the source files of another program.
    let found = source.into_iter().filter_map(|(mark, kind)| Some((text.find(mark)?, kind))).min();
    Some(found.map_or(Kind::Log, |(_, kind)| kind))
}

/// A line without the codes that colour a prompt, or a status of TiUP.
pub(super) fn without_colours(line: &str) -> String {
    let mut parts = line.split('\x1B');
    let first = parts.next().unwrap_or_default().to_owned();
    let is_end = |c: char| c.is_ascii_alphabetic();
    parts.fold(first, |text, part| text + part.split_once(is_end).map_or("", |(_, rest)| rest))
}

/// Whether a line is a tool's error. PD's 404 and 412 are answers: the release lacks the feature,
/// or it is switched off.
pub(super) fn is_error(line: &str) -> bool {
    let line = line.trim_start();
    let begins = ["Failed", "Error", "ERROR ", "curl: (", "[5"];
    (begins.iter().any(|begin| line.starts_with(begin)) || line.contains("command not found"))
        && !line.contains("[404]")
        && !line.contains("[412]")
}

/// Tells configuration from prose.
fn words(text: &str) -> Kind {
    let of_tikv_ctl = ["removing stores [", "Debugger::", "corruption info:", "region state: "];
    if of_tikv_ctl.iter().any(|begin| text.starts_with(begin)) {
        return Kind::TikvCtl;
    }
    let is_name = |name: &str| {
        let name = name.trim_matches('"');
        let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
        !name.is_empty() && name.chars().all(is_part)
    };
    let item = text.strip_prefix("- ").unwrap_or(text);
    let [yaml, toml] = [": ", " = "].map(|mark| item.split_once(mark).map(|(name, _)| name));
    match (yaml.or(item.strip_suffix(':')), toml) {
        (Some(name), _) if is_name(name) => Kind::Yaml,
        (_, Some(name)) if is_name(name) => Kind::Toml,
        (Some(_) | None, _) => Kind::Text,
    }
}

/// What a whole file is, where its first bytes tell that it is no text.
pub(super) fn no_text(head: &[u8]) -> Option<Kind> {
    // zstd, xz, bzip2, 7z, rar.
    const COMPRESSED: [&[u8]; 5] =
        [b"\x28\xB5\x2F\xFD", b"\xFD7zXZ", b"BZh", b"7z\xBC\xAF", b"Rar!"];
    if COMPRESSED.iter().any(|magic| head.starts_with(magic)) {
        return Some(Kind::Compressed);
    }
    let head = head.split(|byte| *byte == b'\n').next().unwrap_or_default();
    head.contains(&0).then_some(Kind::Binary)
}

#[cfg(test)]
mod tests {
    use super::{Kind, Line, kind};

    #[test]
    fn the_beginning_of_a_line_says_what_it_is() {
        for (line, expected) in [
            ("  {", Line::Json(2)),
            ("`    \"region 1 demotes", Line::Json(5)),
            ("\"stores\": [", Line::Json(0)),
            ("[", Line::Json(0)),
            ("region.json:{\"count\":3", Line::Json(12)),
            ("[root@pd ~]# pd-ctl region", Line::Other(Kind::Text)),
            ("[2024/11/19 18:13:27.752 +08:00] [WARN] [client.rs:138]", Line::Other(Kind::TikvLog)),
            (
                "411 [2023/01/19 10:20:02.052 +00:00] [INFO] [region.go:703]",
                Line::Other(Kind::PdLog),
            ),
            ("2018/07/30 19:50:17.875 INFO store.rs:1006: [region 7]", Line::Other(Kind::TikvLog)),
            ("{\"log\":\"[2019/11/19 17:28:00.699] [INFO] [a.go:1]", Line::Other(Kind::PdLog)),
            ("> > ```", Line::Blank),
            ("| REGION_ID |", Line::Row),
            (" .....3 lines", Line::LeftOut),
            ("\"44\":", Line::Other(Kind::Yaml)),
            ("- host: 10.0.1.1", Line::Other(Kind::Yaml)),
            ("max-replicas = 3", Line::Other(Kind::Toml)),
            ("» store", Line::Other(Kind::Text)),
        ] {
            assert_eq!(kind(line.as_bytes()), expected, "{line}");
        }
    }
}
