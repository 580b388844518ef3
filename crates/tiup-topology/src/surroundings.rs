//! Recognizes a topology in a text, and separates it from what a copy has around it: prompts,
//! TiUP's notices, Markdown's fences and a mail's quotation marks.

/// A text with one of these keys is meant as a topology, or as a part of one.
const TELLING_KEYS: [&str; 7] = [
    "tikv_servers",
    "tiflash_servers",
    "pd_servers",
    "tidb_servers",
    "tso_servers",
    "server_configs",
    "pd_mode",
];

/// The characters before the text of a line, also in a quoted mail.
const MARGIN: [char; 2] = [' ', '>'];

/// Whether a text is meant as a topology. That includes a manifest of TiDB Operator, which
/// [`Topology::parse`](crate::Topology::parse) refuses with its reason.
pub fn is_topology(text: &str) -> bool {
    let is_telling = |key: &str| TELLING_KEYS.iter().any(|known| known.eq_ignore_ascii_case(key));
    keys_and_values(text).any(|(key, _)| is_telling(key)) || is_operator_manifest(text)
}

/// Whether a text has a resource of TiDB Operator, such as a `TidbCluster`.
pub(crate) fn is_operator_manifest(text: &str) -> bool {
    keys_and_values(text).any(|(key, value)| match key.trim_start_matches("- ") {
        "apiVersion" => value.contains("pingcap.com/"),
        "kind" => value == "TidbCluster",
        _ => false,
    })
}

/// The text before and after the first colon of each line, without quotation marks.
fn keys_and_values(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_decoration = |c: char| c.is_whitespace() || "\"'{>,".contains(c);
    let pairs = text.split(['\n', '\r']).filter_map(|line| line.split_once(':'));
    pairs.map(move |(key, value)| {
        (key.trim_matches(is_decoration), value.trim_matches(is_decoration))
    })
}

/// Empties the lines before and after the YAML. The other lines keep their numbers.
///
/// Only lines outside the first and the last line of YAML go, so no setting can go with them. A
/// prompt between two parts of a topology stays, and is reported as a mistake.
pub(crate) fn without_surroundings(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let mut lines: Vec<&str> = text.lines().collect();
    let first = lines.iter().position(|line| is_yaml(line));
    let last = lines.iter().rposition(|line| is_yaml(line));
    let (Some(first), Some(last)) = (first, last) else { return text };

    // A line that is indented below the last key belongs to it, such as the rest of a long value.
    let margin = margin_of(lines[first]);
    let is_outside = |line: &&str| {
        let is_comment = line.trim_start_matches(MARGIN).starts_with('#');
        margin_of(line).len() <= margin.len() && margin_of(line) != *line && !is_comment
    };
    if let Some(offset) = lines[last + 1..].iter().position(is_outside) {
        lines.truncate(last + 1 + offset);
    }
    lines[..first].fill("");

    // A quoted mail has the same `>` before each line, and a space unless the line is empty.
    if margin.contains('>') {
        for line in &mut lines {
            if let Some(rest) = line.strip_prefix(margin.trim_end()) {
                *line = rest.strip_prefix(' ').unwrap_or(rest);
            }
        }
    }
    lines.join("\n")
}

fn margin_of(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches(MARGIN).len()]
}

/// Whether a line has YAML's form. Prompts and TiUP's notices do not: before a colon, they have
/// several words or an `@`, as in `To update this component: tiup update cluster`.
fn is_yaml(line: &str) -> bool {
    let line = line.trim_start_matches(MARGIN).trim_start();
    if line.starts_with('#') {
        return false;
    }
    let is_key = |key: &str| {
        let key = key.trim_end().trim_matches(['"', '\'']);
        key.chars().all(|c| c.is_ascii_alphanumeric() || "_-.<".contains(c))
    };
    // A colon that is followed by a path belongs to a prompt: `C:\>` or `ops:~$`.
    let has_key = line
        .split_once(':')
        .is_some_and(|(key, value)| is_key(key) && !value.starts_with(['\\', '/', '~']));
    let has_collection = line.contains('{') || line.contains(": [") || line.starts_with([']', '}']);
    has_key || has_collection || line.starts_with("- ") || line.starts_with("---")
}
