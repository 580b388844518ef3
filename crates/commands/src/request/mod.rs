//! The parsed form of a line, as data. Start at [`Request`]: a line is a [`Command`] of the
//! simulation, a [`Query`] or a [`Wait`]. A line that is meant for a real cluster is an
//! [`Invocation`](invocation::Invocation).
//!
//! Parts such as a condition or a filter print themselves. A whole request is printed in
//! `line::print`, because that needs all families.

pub(crate) mod filter;
pub(crate) mod grep;
pub(crate) mod invocation;
pub(crate) mod measure;
pub(crate) mod query;
pub(crate) mod select;
pub(crate) mod wait;

use sim::command::InvalidCommand;
use sim::{Command, Millis, Refusal};

use crate::read::error::ParseError;
use crate::request::query::Query;
use crate::request::wait::Wait;

/// One line of what people type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Changes the cluster.
    Command(Command),
    /// Looks at the cluster and changes nothing.
    Query(Query),
    /// Lets simulated time pass.
    Wait(Wait),
}

/// The result of a request in one of the compared clusters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsoleOutcome {
    /// The command was carried out.
    Done,
    /// The command was refused, and the cluster is unchanged.
    Refused(Refusal),
    /// The request was a query, which changes nothing.
    Asked,
    /// The wait ended at this time, and its condition holds.
    Reached(Millis),
    /// The wait ended at this time, and its condition does not hold.
    NotReached(Millis),
}

impl Request {
    /// Whether the real tool refuses its arguments, so that it has no output to filter.
    pub(crate) fn is_invalid(&self) -> bool {
        matches!(self, Request::Command(Command::Invalid(_)))
    }
}

/// Wraps a command as a parser's successful result.
pub(crate) fn ok_command(command: impl Into<Command>) -> Result<Request, ParseError> {
    Ok(Request::Command(command.into()))
}

/// Wraps a query as a parser's successful result.
pub(crate) fn ok_query(query: Query) -> Result<Request, ParseError> {
    Ok(Request::Query(query))
}

/// A command whose arguments the tool refuses with `answer`, before it asks PD. Saved runs hold
/// `line`, so it must have no abbreviations.
pub(crate) fn refused_by_tool(line: String, answer: &str) -> Request {
    let command = InvalidCommand { line, answer: answer.to_owned(), asks_pd: false };
    Request::Command(Command::Invalid(Box::new(command)))
}

/// Like [`refused_by_tool`], for arguments that pd-ctl passes on and PD refuses.
pub(crate) fn refused_by_pd(line: String, answer: String) -> Request {
    Request::Command(Command::Invalid(Box::new(InvalidCommand { line, answer, asks_pd: true })))
}
