//! `| grep`, for fixed strings and their alternatives.

use std::fmt;

use crate::flags::Flags;
use crate::shell;
use crate::words::Words;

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
    /// Reads `grep …`; `None` for another program, or for flags and patterns beyond these.
    pub(crate) fn read(program: &str) -> Option<Grep> {
        let mut words = Words::of(1, program);
        let name = words.next().filter(|name| ["grep", "egrep"].contains(&name.text))?;
        let flags = Flags::read(&mut words, "-i -v -c -E -A= -B= -C= -e=").ok()?;
        let pattern = match (flags.value("-e"), flags.positional.as_slice()) {
            (Some(one), []) if one.text.split(',').count() == flags.list("-e").len() => one.text,
            (None, [one]) => &one.text,
            _ => return None,
        };
        let pattern = match name.text == "egrep" || flags.has("-E") {
            true => pattern.to_owned(),
            false if pattern.replace("\\|", "").contains('|') => return None,
            false => pattern.replace("\\|", "|"),
        };
        let context = |name| {
            flags.value(name).or(flags.value("-C")).map_or(Some(0), |word| word.text.parse().ok())
        };
        let (before, after) = (context("-B")?, context("-A")?);
        let [ignore_case, invert, counts] = ["-i", "-v", "-c"].map(|name| flags.has(name));
        let is_simple = pattern.len() <= 200 && !pattern.contains(|c| "\\^$*+?[](){}".contains(c));
        is_simple.then_some(Grep { pattern, ignore_case, invert, counts, before, after })
    }

    fn selects(&self, line: &str) -> bool {
        let is_same = |(wanted, found): (u8, &u8)| {
            [b'.', *found].contains(&wanted)
                || self.ignore_case && wanted.eq_ignore_ascii_case(found)
        };
        let occurs = |wanted: &str| {
            let is_here = |part: &[u8]| wanted.bytes().zip(part).all(is_same);
            wanted.is_empty() || line.as_bytes().windows(wanted.len()).any(is_here)
        };
        self.pattern.split('|').any(occurs) != self.invert
    }

    /// The selected lines, with their context.
    pub(crate) fn filter(&self, lines: &[String]) -> Vec<String> {
        if self.counts {
            return vec![lines.iter().filter(|line| self.selects(line)).count().to_string()];
        }
        let (mut shown, mut next) = (Vec::new(), 0);
        for at in (0..lines.len()).filter(|at| self.selects(&lines[*at])) {
            let from = at.saturating_sub(self.before.into()).max(next);
            if 0 < next && next < from && (self.before, self.after) != (0, 0) {
                shown.push("--".to_owned());
            }
            next = lines.len().min(at + 1 + usize::from(self.after));
            shown.extend_from_slice(&lines[from..next]);
        }
        shown
    }
}

impl fmt::Display for Grep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flags = [
            (self.ignore_case, " -i"),
            (self.invert, " -v"),
            (self.counts, " -c"),
            (0 < self.before, &*format!(" -B {}", self.before)),
            (0 < self.after, &*format!(" -A {}", self.after)),
            (self.pattern.contains('|'), " -E"),
            (self.pattern.starts_with('-'), " -e"),
        ];
        let flags: String =
            flags.iter().filter(|(is_on, _)| *is_on).map(|(_, flag)| *flag).collect();
        write!(f, "grep{flags} {}", shell::argument(&self.pattern))
    }
}
