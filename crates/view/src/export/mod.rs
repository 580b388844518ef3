//! A run in the formats of other tools: a Mermaid sequence diagram, an ITF trace and a log
//! for ShiViz.
//!
//! Names that users choose (zones, tables, addresses) are escaped for each format, and characters
//! without a shape are left out, so that no name can change the file.

#![warn(clippy::wildcard_enum_match_arm, reason = "other programs read these formats")]

pub mod share;
pub mod summary;
pub mod itf;
pub mod mermaid;
pub mod participants;
pub mod shiviz;

/// Longer names are cut, in characters.
const LONGEST_NAME: usize = 120;

/// A name on one line, without invisible characters and those that change the direction of text,
/// cut if it is too long.
pub fn plain(name: &str) -> String {
    let is_shaped = |c: &char| {
        let turns = matches!(c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}');
        let hides = matches!(c, '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{fff9}'..='\u{fffb}');
        !(c.is_control() || turns || hides || matches!(c, '\u{61c}' | '\u{180e}'))
    };
    let mut plain: String = name
        .chars()
        .map(|c| if c == '\n' || c == '\t' { ' ' } else { c })
        .filter(is_shaped)
        .take(LONGEST_NAME + 1)
        .collect();
    if let Some((end, _)) = plain.char_indices().nth(LONGEST_NAME) {
        plain.truncate(end);
        plain.push('…');
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_keep_what_can_be_seen_and_nothing_else() {
        assert_eq!(plain("dc1 <b> 停"), "dc1 <b> 停");
        assert_eq!(plain("a\u{202e}b\nc\0\u{7}\u{200b}\u{feff}"), "ab c");
        let long = plain(&"停".repeat(500));
        assert_eq!(long.chars().count(), LONGEST_NAME + 1);
        assert!(long.ends_with('…'));
    }
}
