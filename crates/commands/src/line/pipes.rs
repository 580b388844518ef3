//! The programs that an answer can be piped into: jq first, and then filters of lines.

use crate::line::jq;
use crate::read::error::Problem;
use crate::read::shell;
use crate::request::Request;
use crate::request::filter::LineFilter;
use crate::request::query::Query;

const MOST_FILTERS: usize = 8;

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
