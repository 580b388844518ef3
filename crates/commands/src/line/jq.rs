//! Parses jq filters on queries: pd-ctl's `--jq` flag, and `| jq`.

use crate::line::print::{jq_line, query_line};
use crate::read::error::Problem;
use crate::read::shell;
use crate::request::Request;
use crate::request::query::{Query, example_filter, has_jq_flag};

const FLAG: &str = "--jq";

/// If the line has `--jq`, returns the line without it, and the filter. Spaces replace the flag, so
/// that errors keep their columns.
pub(crate) fn split_off_filter(line: &str) -> Option<(String, String)> {
    let flag_start = line.find(" --jq")? + 1;
    let after_flag = &line[flag_start + FLAG.len()..];
    let value = after_flag.strip_prefix('=').or_else(|| after_flag.strip_prefix(' '))?;
    let value_start = line.len() - value.len();
    let (filter, value_length) = shell::first_word(value);
    let value_end = value_start + value_length;

    let blank = " ".repeat(line[flag_start..value_end].chars().count());
    Some((format!("{}{blank}{}", &line[..flag_start], &line[value_end..]), filter))
}

/// Attaches a `--jq` filter to a query. Fails if pd-ctl has no such flag for the request.
pub(crate) fn with_filter(request: Request, filter: String) -> Result<Request, Problem> {
    match request {
        Request::Query(query) if has_jq_flag(&query) => {
            Ok(Request::Query(Query::Jq { query: Box::new(query), filter }))
        }
        Request::Query(_) | Request::Command(_) | Request::Wait(_) => {
            Err(Problem::UnknownFlag(FLAG.to_owned()))
        }
    }
}

/// Pipes the query's answer into `program`. Fails unless that is jq, and the answer is JSON. A
/// second filter is appended to the first, since jq's own `|` feeds it the same values.
pub(crate) fn pipe_into_jq(query: Query, program: &str) -> Result<Query, Problem> {
    // If the pipe is refused, the error suggests the query without it.
    let unfiltered = Problem::NotModelled(query_line(&query));
    let (query, earlier_filter) = if let Query::Jq { query, filter } = query {
        (*query, Some(filter))
    } else {
        (query, None)
    };

    // Split the program into words, as the shell does.
    let mut rest = program;
    let mut words = std::iter::from_fn(|| {
        rest = rest.trim_start();
        let (word, length) = shell::first_word(rest);
        rest = &rest[length..];
        (length > 0).then_some(word)
    });
    let is_jq = words.next().is_some_and(|program| program == "jq");
    // The filter is jq's first argument that is not a flag.
    let (flags, operands): (Vec<_>, Vec<_>) = words.partition(|word| word.starts_with('-'));
    let filter = operands.into_iter().next();

    // PD answers in JSON, except for its metrics. `asks_pd` does not cover queries of its members.
    let is_json =
        query.asks_pd() && query != Query::PdMetrics || matches!(query, Query::Members(_));
    if !is_jq || !is_json {
        // Suggest a working `--jq` filter if the query has that flag.
        return Err(match example_filter(&query) {
            Some(filter) => Problem::NotModelled(jq_line(&query, filter)),
            None => unfiltered,
        });
    }
    // Without a filter, jq prints its input.
    let filter = filter.unwrap_or_else(|| ".".to_owned());
    let filter = match earlier_filter {
        // With `--slurp`, the filter gets all values at once, in an array.
        earlier if flags.iter().any(|flag| is_slurp(flag)) => {
            format!("[{}] | {filter}", earlier.as_deref().unwrap_or("."))
        }
        Some(earlier) => format!("{earlier} | {filter}"),
        None => filter,
    };
    Ok(Query::Jq { query: Box::new(query), filter })
}

/// Whether a flag of jq is `--slurp`, or has its letter, as `-cs` does.
fn is_slurp(flag: &str) -> bool {
    flag == "--slurp" || (!flag.starts_with("--") && flag.contains('s'))
}
