//! [`Request`], the parsed form of a console line, and how it is printed. Printing round-trips:
//! `parse(&request.to_string())` is `request`.

use std::fmt;

use sim::command::InvalidCommand;
use sim::{Command, Millis, Refusal, StoreId};
use text::{Lang, text};

pub use crate::queries::Query;
pub use crate::waits::{Condition, DEFAULT_LIMIT_MS, Wait};

use crate::error::ParseError;
use crate::words::List;
use crate::{clients, network, pd, queries, stores, tables, tiup};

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
    /// Whether it is typed like this on a real cluster. The simulator's own commands are not.
    pub fn is_real(&self) -> bool {
        crate::is_real(&self.to_string())
    }

    /// Whether the real tool refuses its arguments, so that it has no output to filter.
    pub(crate) fn is_invalid(&self) -> bool {
        matches!(self, Request::Command(Command::Invalid(_)))
    }
}

/// Wraps a command as a parser's successful result.
pub(crate) fn ok_command(command: impl Into<Command>) -> Result<Request, ParseError> {
    Ok(Request::Command(command.into()))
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

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Command(command) => f.write_str(&command_line(command)),
            Request::Query(query) => f.write_str(&queries::line(query)),
            Request::Wait(wait) => wait.fmt(f),
        }
    }
}

/// Prints a command as it is typed. This is not `Display`, because `sim` does not know the grammar.
fn command_line(command: &Command) -> String {
    match command {
        Command::StopStores(stores) => stores::stop(stores),
        Command::StartStores(stores) => stores::start(stores),
        Command::AddStores(stores) => stores::add(stores),
        Command::LoseDisk(store) => stores::lose_disk(*store),
        Command::Machine(command) => stores::line(command, None),
        Command::Cut(links) => network::cut(links),
        Command::Delay { links, by_ms } => network::delay(links, *by_ms),
        Command::SetMessageFaults { links, message_faults, percent } => {
            network::message_faults(links, *message_faults, *percent)
        }
        Command::Heal(links) => network::heal(links.as_ref()),
        Command::SetLoad { tables, writes_per_minute } => {
            clients::line("load", tables, *writes_per_minute)
        }
        Command::SetReads { tables, reads_per_minute } => {
            clients::line("read", tables, *reads_per_minute)
        }
        Command::SetQueries { tables, queries_per_minute } => {
            clients::line("query", tables, *queries_per_minute)
        }
        Command::SetTiflashReplica { table, count } => tables::set_tiflash_replica(table, *count),
        Command::Table(command) => tables::line(command),
        Command::Pd(command) => pd::line(command),
        Command::Tiup(command) => tiup::line(command),
        Command::File(command) => crate::files::line(command),
        // This command cannot be typed: release behaviors are chosen from a list on the page, and
        // saved runs store them in a line of their own. So print only a comment.
        Command::SetBehaviors(_) => "# behavior".to_owned(),
        Command::TikvTest(action) => crate::tikv_test::line(action),
        Command::Invalid(command) => command.line.clone(),
    }
}

/// A sentence about a command that was carried out. It describes the effect of a fault, and quotes
/// any other command.
pub fn describe_command(command: &Command, lang: Lang) -> String {
    match command {
        Command::StopStores(stores) => text!(lang, "store-stopped", stores = List(stores)),
        Command::StartStores(stores) => text!(lang, "store-started", stores = List(stores)),
        Command::AddStores(stores) => {
            let ids: Vec<StoreId> = stores.iter().map(|meta| meta.id).collect();
            let engine = stores.first().map_or("", |meta| meta.engine.name());
            text!(lang, "store-added", stores = List(&ids), engine)
        }
        Command::LoseDisk(store) => text!(lang, "disk-lost", store),
        Command::Machine(command) => stores::describe(command, lang),
        Command::Cut(links) => text!(lang, "links-cut", links),
        Command::Delay { links, by_ms } => network::describe_delay(links, *by_ms, lang),
        Command::SetMessageFaults { links, message_faults, percent } => {
            network::describe_message_faults(links, *message_faults, *percent, lang)
        }
        Command::Heal(None) => lang.text("all-healed").to_owned(),
        Command::Heal(Some(links)) => text!(lang, "links-healed", links),
        Command::SetLoad { writes_per_minute: 0, .. } => lang.text("writes-stopped").to_owned(),
        Command::SetLoad { .. } => lang.text("writes-started").to_owned(),
        Command::SetReads { reads_per_minute: 0, .. } => lang.text("reads-stopped").to_owned(),
        Command::SetReads { .. } => lang.text("reads-started").to_owned(),
        Command::SetQueries { queries_per_minute: 0, .. } => {
            lang.text("queries-stopped").to_owned()
        }
        Command::SetQueries { .. } => lang.text("queries-started").to_owned(),
        Command::Pd(pd_command) => {
            pd::describe(pd_command, lang).unwrap_or_else(|| quote_command(command, lang))
        }
        Command::SetBehaviors(_) => lang.text("behavior-changed").to_owned(),
        Command::SetTiflashReplica { .. }
        | Command::Table(_)
        | Command::Tiup(_)
        | Command::File(_) => quote_command(command, lang),
        Command::TikvTest(_) | Command::Invalid(_) => quote_command(command, lang),
    }
}

fn quote_command(command: &Command, lang: Lang) -> String {
    text!(lang, "command-ran", command = command_line(command))
}
