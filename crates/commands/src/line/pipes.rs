//! The programs that an answer can be piped into: jq first, and then filters of lines.

use std::fmt;

use sim::sorted::StableSort;

use crate::error::Problem;
use crate::grep::Grep;
use crate::request::{Query, Request};
use crate::words::Words;
use crate::{jq, shell};

const MOST_FILTERS: usize = 8;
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
    fn parse(program: &str) -> Option<LineFilter> {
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

/// Attaches `programs`, the pipeline after a request's first `|`, to its query. jq is supported
/// only before any line filter.
pub(crate) fn pipe_into(request: Request, programs: &str) -> Result<Request, Problem> {
    let (mut query, mut filters) = match request {
        // The command of `ssh` may have pipes of its own.
        Request::Query(Query::Piped(query, filters)) => (*query, filters),
        Request::Query(query) => (query, Vec::new()),
        Request::Command(_) | Request::Wait(_) => {
            return Err(Problem::NotModelled(request.to_string()));
        }
    };

    // Take the programs from left to right. `rest` is `None` after the last one.
    let mut rest = Some(programs);
    while let Some(text) = rest {
        let (program, later_programs) = match shell::split_at(text, '|') {
            Some((first, later)) => (first.trim(), Some(later)),
            None => (text.trim(), None),
        };
        rest = later_programs;

        if let Some(filter) = LineFilter::parse(program) {
            filters.push(filter);
        } else if ["less", "more", "cat"].contains(&program) {
            // A pager changes nothing.
        } else if filters.is_empty() {
            // Any other program has to be jq.
            query = jq::pipe_into_jq(query, program)?;
        } else {
            // The error suggests the part of the pipeline that is supported.
            return Err(Problem::NotModelled(with_filters(query, filters).to_string()));
        }
        if filters.len() > MOST_FILTERS {
            return Err(Problem::Limit { what: "limit-filters", most: MOST_FILTERS });
        }
    }
    Ok(with_filters(query, filters))
}

fn with_filters(query: Query, filters: Vec<LineFilter>) -> Request {
    Request::Query(if filters.is_empty() { query } else { Query::Piped(Box::new(query), filters) })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn filtered(programs: &str) -> Option<String> {
        let Ok(Request::Query(Query::Piped(_, filters))) =
            pipe_into(Request::Query(Query::Faults), programs)
        else {
            return None;
        };
        Some(LineFilter::apply_all(&filters, "a1\nb\nb\nA2\na3\n"))
    }

    #[test]
    fn lines_are_filtered_as_by_the_real_programs() {
        let cases = [
            ("grep -iA1 a.", "a1\nb\n--\nA2\na3"),
            ("grep -v 'a\\|b'", "A2"),
            ("grep -c -A1 a", "2"),
            ("wc -l", "5"),
            ("grep x | wc -l", "0"),
            ("head -2|less", "a1\nb"),
            ("head -n 3 | tail -n1", "b"),
            ("tail | uniq", "a1\nb\nA2\na3"),
            ("grep -v a | sort | uniq -c", "      1 A2\n      2 b"),
        ];
        for (programs, expected) in cases {
            assert_eq!(filtered(programs).as_deref(), Some(expected), "{programs}");
        }
        for other in ["grep '^a'", "tail -n +2", "head -n -1", "tail -f", "wc", "sort | awk 1", ""]
        {
            assert_eq!(filtered(other), None, "{other}");
        }
    }

    #[test]
    fn an_error_of_jq_is_not_counted() {
        let error = "1\njq: error: cannot index";
        assert_eq!(LineFilter::apply_all(&[LineFilter::Count], error), error);
    }
}
