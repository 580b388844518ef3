//! `--jq`, or a pipe to jq: what jq makes of an answer in JSON.

use crate::error::Problem;
use crate::request::{Query, Request};
use crate::shell;

const FLAG: &str = "--jq";

/// The line without `--jq` and its filter, if it has one. Spaces take their place, so that columns
/// stay as they were.
pub(crate) fn split(line: &str) -> Option<(String, String)> {
    let at = line.find(" --jq").map(|at| at + 1)?;
    let after = &line[at + FLAG.len()..];
    let value = after.strip_prefix('=').or_else(|| after.strip_prefix(' '))?;
    let start = line.len() - value.len();
    let (filter, length) = shell::word(value);
    let end = start + length;
    let blank = " ".repeat(line[at..end].chars().count());
    Some((format!("{}{blank}{}", &line[..at], &line[end..]), filter))
}

/// The question whose answer goes through a filter.
pub(crate) fn filtered(request: Request, filter: String) -> Result<Request, Problem> {
    match request {
        Request::Query(query) if example(&query).is_some() => {
            Ok(Request::Query(Query::Jq { query: Box::new(query), filter }))
        }
        Request::Query(_) | Request::Command(_) | Request::Wait(_) => {
            Err(Problem::UnknownFlag(FLAG.to_owned()))
        }
    }
}

/// The text of a filtered question.
pub(crate) fn line(query: &Query, filter: &str) -> String {
    let how = if example(query).is_some() { "--jq=" } else { "| jq " };
    format!("{} {how}{}", crate::queries::line(query), shell::quoted(filter))
}

/// The question whose answer a shell hands on to `program`, which has to be jq.
pub(crate) fn piped(query: Query, program: &str) -> Result<Query, Problem> {
    let unfiltered = Problem::NotModelled(crate::queries::line(&query));
    if let Query::Jq { .. } = query {
        return Err(unfiltered);
    }
    let mut rest = program;
    let mut words = std::iter::from_fn(|| {
        rest = rest.trim_start();
        let (word, length) = shell::word(rest);
        rest = &rest[length..];
        (0 < length).then_some(word)
    });
    let is_jq = words.next().is_some_and(|program| program == "jq");
    let filter = words.find(|word| is_jq && !word.starts_with('-'));
    let is_json =
        query.asks_pd() && query != Query::PdMetrics || matches!(query, Query::Members(_));
    if !is_jq || !is_json {
        return Err(
            example(&query).map_or(unfiltered, |filter| Problem::NotModelled(line(&query, filter)))
        );
    }
    let filter = filter.unwrap_or_else(|| ".".to_owned());
    Ok(Query::Jq { query: Box::new(query), filter })
}

/// A filter for the answer to a question to which pd-ctl has the flag: it prints stores or regions.
fn example(query: &Query) -> Option<&'static str> {
    if let Query::Stores(_) | Query::StoresShown(_) = query {
        return Some(".stores[].store.address");
    }
    if let Query::Store(_) = query {
        return Some(".store.address");
    }
    if let Query::Region(_) = query {
        return Some(".peers");
    }
    let has_regions = matches!(
        query,
        Query::Regions | Query::RegionsWith(_) | Query::RegionsByKey | Query::TopRegions(..)
    );
    has_regions.then_some(".regions[].id")
}
