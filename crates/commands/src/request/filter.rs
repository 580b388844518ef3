//! [`LineFilter`]: the programs that filter the lines of an answer, such as `head` and `sort`.

use std::fmt;

use sim::sorted::StableSort;

use crate::read::words::Words;
use crate::request::grep::Grep;

/// The number of lines that `head` and `tail` print by default.
const DEFAULT_LINE_COUNT: usize = 10;

/// A program that reads lines and prints lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineFilter {
    /// `grep`.
    Grep(Grep),
    /// `head -n N`.
    Head(usize),
    /// `tail -n N`.
    Tail(usize),
    /// `wc -l`.
    Count,
    /// `sort`, by bytes as in the C locale.
    Sort,
    /// `uniq`, or with `-c` how often each line repeats.
    Uniq {
        /// `-c`.
        counts: bool,
    },
}

impl LineFilter {
    /// Parses one program of a pipeline. `None` for an unsupported program or flag.
    pub(crate) fn parse(program: &str) -> Option<LineFilter> {
        let words: Vec<&str> = Words::new(1, program).rest().map(|word| word.text).collect();
        // The argument of `head` or `tail`: none, `-n 5`, `-n5` or `-5`.
        let line_count = || match words[1..] {
            [] => Some(DEFAULT_LINE_COUNT),
            ["-n", count] => parse_line_count(count),
            [flag] => parse_line_count(flag.strip_prefix("-n").or(flag.strip_prefix('-'))?),
            _ => None,
        };
        match words[..] {
            ["head", ..] => line_count().map(LineFilter::Head),
            ["tail", ..] => line_count().map(LineFilter::Tail),
            ["wc", "-l"] => Some(LineFilter::Count),
            ["sort"] => Some(LineFilter::Sort),
            ["uniq"] => Some(LineFilter::Uniq { counts: false }),
            ["uniq", "-c"] => Some(LineFilter::Uniq { counts: true }),
            _ => Grep::parse(program).map(LineFilter::Grep),
        }
    }

    /// The program's output for these lines of input.
    fn apply(&self, mut lines: Vec<String>) -> Vec<String> {
        match self {
            LineFilter::Grep(grep) => return grep.filter(&lines),
            LineFilter::Count => return vec![lines.len().to_string()],
            LineFilter::Head(count) => lines.truncate(*count),
            LineFilter::Tail(count) => drop(lines.drain(..lines.len().saturating_sub(*count))),
            LineFilter::Sort => lines.stable_sort(),
            LineFilter::Uniq { counts: false } => lines.dedup(),
            LineFilter::Uniq { counts: true } => {
                let runs = lines.chunk_by(|a, b| a == b);
                // `uniq -c` right-aligns each count in seven columns.
                return runs.map(|run| format!("{:>7} {}", run.len(), run[0])).collect();
            }
        }
        lines
    }

    /// Passes `text` through all filters in turn. An error message of jq is returned unfiltered,
    /// because it would not go through the pipe.
    pub fn apply_all(filters: &[LineFilter], text: &str) -> String {
        if filters.is_empty() || text.lines().any(|line| line.starts_with("jq: ")) {
            return text.to_owned();
        }
        let lines = text.lines().map(str::to_owned).collect();
        filters.iter().fold(lines, |lines, filter| filter.apply(lines)).join("\n")
    }
}

/// Parses a number of lines. Rejects `+N`, which means something else to head and tail.
fn parse_line_count(text: &str) -> Option<usize> {
    if text.starts_with('+') { None } else { text.parse().ok() }
}

impl fmt::Display for LineFilter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LineFilter::Grep(grep) => grep.fmt(f),
            LineFilter::Head(count) => write!(f, "head -n {count}"),
            LineFilter::Tail(count) => write!(f, "tail -n {count}"),
            LineFilter::Count => f.write_str("wc -l"),
            LineFilter::Sort => f.write_str("sort"),
            LineFilter::Uniq { counts: false } => f.write_str("uniq"),
            LineFilter::Uniq { counts: true } => f.write_str("uniq -c"),
        }
    }
}
