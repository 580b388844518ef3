//! `| grep`, for fixed strings and their alternatives.

use std::fmt;

use crate::read::flags::Flags;
use crate::read::shell;
use crate::read::words::Words;

const MAX_PATTERN_BYTES: usize = 200;

/// A filter for the lines of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grep {
    /// Alternatives, separated by `|`. A dot matches any character.
    pattern: String,
    ignore_case: bool,
    invert: bool,
    /// `-c`: only the number of selected lines is printed.
    counts: bool,
    before: u16,
    after: u16,
}

impl Grep {
    /// Parses `grep …`. `None` for another program, and for unsupported flags or regular
    /// expressions.
    pub(crate) fn parse(program: &str) -> Option<Grep> {
        let mut words = Words::new(1, program);
        let name = words.next().filter(|name| ["grep", "egrep"].contains(&name.text))?;
        let flags = Flags::parse(&mut words, "-i -v -c -E -A= -B= -C= -e=").ok()?;
        let is_extended = name.text == "egrep" || flags.has("-E");
        let pattern = in_extended_syntax(pattern_argument(&flags)?, is_extended)?;

        // `-B` and `-A` default to `-C`, and that to no lines of context.
        let context_lines = |name| {
            flags.value(name).or(flags.value("-C")).map_or(Some(0), |word| word.text.parse().ok())
        };
        let before = context_lines("-B")?;
        let after = context_lines("-A")?;
        let [ignore_case, invert, counts] = ["-i", "-v", "-c"].map(|name| flags.has(name));

        let has_regex_syntax = pattern.contains(|c| "\\^$*+?[](){}".contains(c));
        let is_simple = pattern.len() <= MAX_PATTERN_BYTES && !has_regex_syntax;
        is_simple.then_some(Grep { pattern, ignore_case, invert, counts, before, after })
    }

    /// The pattern, for replacing names in it.
    pub fn pattern_mut(&mut self) -> &mut String {
        &mut self.pattern
    }

    /// Whether grep prints the line: it contains an alternative, or with `-v` none.
    fn selects(&self, line: &str) -> bool {
        let is_same = |(wanted, actual): (u8, &u8)| {
            let is_wildcard = wanted == b'.';
            is_wildcard
                || wanted == *actual
                || (self.ignore_case && wanted.eq_ignore_ascii_case(actual))
        };
        let occurs = |wanted: &str| {
            let is_here = |part: &[u8]| wanted.bytes().zip(part).all(is_same);
            wanted.is_empty() || line.as_bytes().windows(wanted.len()).any(is_here)
        };
        // `!=` flips the result for `-v`.
        self.pattern.split('|').any(occurs) != self.invert
    }

    /// The selected lines, with their context.
    pub(crate) fn filter(&self, lines: &[String]) -> Vec<String> {
        if self.counts {
            return vec![lines.iter().filter(|line| self.selects(line)).count().to_string()];
        }
        let has_context = self.before > 0 || self.after > 0;
        let mut shown = Vec::new();
        // The index after the last line that has been shown.
        let mut end = 0;
        for index in (0..lines.len()).filter(|index| self.selects(&lines[*index])) {
            let start = index.saturating_sub(self.before.into()).max(end);
            // grep separates groups of lines that are not adjacent.
            if has_context && end > 0 && start > end {
                shown.push("--".to_owned());
            }
            end = lines.len().min(index + 1 + usize::from(self.after));
            shown.extend_from_slice(&lines[start..end]);
        }
        shown
    }
}

/// grep's pattern: the value of `-e`, or else the only positional argument. `None` if there are
/// several patterns, or file names.
fn pattern_argument(flags: &Flags) -> Option<&str> {
    match (flags.value("-e"), flags.positional.as_slice()) {
        (Some(pattern), []) => {
            let is_only_pattern = flags.count("-e") == 1;
            is_only_pattern.then_some(pattern.text)
        }
        (None, [pattern]) => Some(pattern.text.as_str()),
        _ => None,
    }
}

/// Converts a pattern to extended syntax, in which `|` separates alternatives. Basic syntax writes
/// that as `\|`. Its bare `|` is a literal, which is not supported and gives `None`.
fn in_extended_syntax(pattern: &str, is_extended: bool) -> Option<String> {
    if is_extended {
        return Some(pattern.to_owned());
    }
    let has_literal_bar = pattern.replace("\\|", "").contains('|');
    if has_literal_bar { None } else { Some(pattern.replace("\\|", "|")) }
}

impl fmt::Display for Grep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flags = [
            (self.ignore_case, " -i"),
            (self.invert, " -v"),
            (self.counts, " -c"),
            (self.before > 0, &*format!(" -B {}", self.before)),
            (self.after > 0, &*format!(" -A {}", self.after)),
            (self.pattern.contains('|'), " -E"),
            // Without `-e`, such a pattern would be read as a flag.
            (self.pattern.starts_with('-'), " -e"),
        ];
        let flags: String =
            flags.iter().filter(|(is_on, _)| *is_on).map(|(_, flag)| *flag).collect();
        write!(f, "grep{flags} {}", shell::quoted_if_needed(&self.pattern))
    }
}
