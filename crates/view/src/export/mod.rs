//! Exports a run in the formats of other tools: a Mermaid sequence diagram, an ITF trace, a log for
//! ShiViz, and a JSON summary. Each format has its own module.
//!
//! Names that users choose (zones, tables, addresses) are escaped for each format, and invisible
//! characters are removed, so that no name can change the structure of the file.

#![warn(clippy::wildcard_enum_match_arm, reason = "other programs read these formats")]

pub mod share;
pub mod summary;
pub mod itf;
pub mod mermaid;
mod participants;
pub mod shiviz;

use commands::words::is_invisible;

/// The most characters of a name that are exported.
const MAX_NAME_CHARS: usize = 120;

/// Makes a text safe to export: puts it on one line, and removes invisible characters.
pub fn sanitize_text(text: &str) -> String {
    text.chars()
        .map(|c| if c == '\n' || c == '\t' { ' ' } else { c })
        .filter(|c| !is_invisible(*c))
        .collect()
}

/// Like [`sanitize_text`], but truncates the name with `…` if it is too long.
pub fn sanitize_name(name: &str) -> String {
    let mut sanitized = sanitize_text(name);
    if let Some((end, _)) = sanitized.char_indices().nth(MAX_NAME_CHARS) {
        sanitized.truncate(end);
        sanitized.push('…');
    }
    sanitized
}

/// Like [`sanitize_text`], with a single space between two words.
fn sanitize_sentence(text: &str) -> String {
    text.split_whitespace().map(sanitize_text).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_keep_what_can_be_seen_and_nothing_else() {
        assert_eq!(sanitize_name("dc1 <b> 停"), "dc1 <b> 停");
        assert_eq!(sanitize_name("a\u{202e}b\nc\0\u{7}\u{200b}\u{feff}"), "ab c");
        let long = sanitize_name(&"停".repeat(500));
        assert_eq!(long.chars().count(), MAX_NAME_CHARS + 1);
        assert!(long.ends_with('…'));
    }
}
