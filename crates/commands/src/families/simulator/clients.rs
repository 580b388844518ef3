//! Clients that write to tables, read from them, and query TiFlash.

use sim::Command;
use sim::limits::MAX_PER_MINUTE;

use crate::grammar::menu_item::{MenuGroup::Table, MenuItemSpec, MenuKind, offer, run};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::words::{Word, Words, digits, table_name};
use crate::request::ok_command;

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("load", "TABLE,…|all RATE|off", "command-load", |words| {
        let (tables, writes_per_minute) =
            parse_tables_and_rate("expect-load", words)?;
        ok_command(Command::SetLoad { tables, writes_per_minute })
    }),
    other("read", "TABLE,…|all RATE|off", "command-read", |words| {
        let (tables, reads_per_minute) =
            parse_tables_and_rate("expect-read", words)?;
        ok_command(Command::SetReads { tables, reads_per_minute })
    }),
    other("query", "TABLE,…|all RATE|off", "command-query", |words| {
        let (tables, queries_per_minute) =
            parse_tables_and_rate("expect-query", words)?;
        ok_command(Command::SetQueries { tables, queries_per_minute })
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Cluster], Table, "menu-load-all", when::always,
        |_| run(Command::SetLoad { tables: vec![], writes_per_minute: 60 })).edit(Slot::Rate),
    offer(&[MenuKind::Cluster], Table, "menu-load-off", when::always,
        |_| run(Command::SetLoad { tables: vec![], writes_per_minute: 0 })),
    offer(&[MenuKind::Cluster], Table, "menu-read-all", when::always,
        |_| run(Command::SetReads { tables: vec![], reads_per_minute: 60 })).edit(Slot::Rate),
    offer(&[MenuKind::Cluster], Table, "menu-read-off", when::always,
        |_| run(Command::SetReads { tables: vec![], reads_per_minute: 0 })),
    offer(&[MenuKind::Cluster], Table, "menu-query-all", when::always,
        |_| run(Command::SetQueries { tables: vec![], queries_per_minute: 30 })).edit(Slot::Rate),
    offer(&[MenuKind::Cluster], Table, "menu-query-off", when::always,
        |_| run(Command::SetQueries { tables: vec![], queries_per_minute: 0 })),
    offer(&[MenuKind::Table], Table, "command-load", when::always,
        |ctx| run(Command::SetLoad { tables: vec![ctx.table()?], writes_per_minute: 60 }))
        .edit(Slot::Rate),
    offer(&[MenuKind::Table], Table, "menu-load-off", when::always,
        |ctx| run(Command::SetLoad { tables: vec![ctx.table()?], writes_per_minute: 0 })),
    offer(&[MenuKind::Table], Table, "command-read", when::always,
        |ctx| run(Command::SetReads { tables: vec![ctx.table()?], reads_per_minute: 60 }))
        .edit(Slot::Rate),
    offer(&[MenuKind::Table], Table, "menu-read-off", when::always,
        |ctx| run(Command::SetReads { tables: vec![ctx.table()?], reads_per_minute: 0 })),
    offer(&[MenuKind::Table], Table, "command-query", when::replica,
        |ctx| run(Command::SetQueries { tables: vec![ctx.table()?], queries_per_minute: 30 }))
        .edit(Slot::Rate),
    offer(&[MenuKind::Table], Table, "menu-query-off", when::replica,
        |ctx| run(Command::SetQueries { tables: vec![ctx.table()?], queries_per_minute: 0 })),
];

/// Parses `TABLES RATE`, `all RATE` or `off` into tables and a rate per minute. An empty list means
/// all tables. `expected_key` is the text key that says what was expected.
fn parse_tables_and_rate(
    expected_key: &'static str,
    words: &mut Words<'_>,
) -> Result<(Vec<String>, u64), ParseError> {
    let word = words.next_word(expected_key)?;
    let clients = match word.text {
        "off" => (Vec::new(), 0),
        "all" => (Vec::new(), parse_rate(words)?),
        _ => (parse_tables(word)?, parse_rate(words)?),
    };
    words.expect_end()?;
    Ok(clients)
}

/// Parses a comma-separated list of distinct table names.
fn parse_tables(word: Word<'_>) -> Result<Vec<String>, ParseError> {
    let mut tables = Vec::new();
    let mut column = word.column;
    for part in word.text.split(',') {
        let part_word = Word { text: part, column, ..word };
        let table = table_name(part_word)?;
        if tables.contains(&table) {
            return Err(part_word.error(Problem::Twice(format!("table {table}"))));
        }
        tables.push(table);
        column += part.chars().count() + 1;
    }
    Ok(tables)
}

/// Parses `1/s`, `60/min` or `off` into requests per minute.
fn parse_rate(words: &mut Words<'_>) -> Result<u64, ParseError> {
    let expected_key = "expect-rate";
    let word = words.next_word(expected_key)?;
    let (amount, per_minute_factor) = match word.text.split_once('/') {
        Some((amount, "s")) => (amount, 60),
        Some((amount, "min")) => (amount, 1),
        None if word.text == "off" => return Ok(0),
        Some(_) | None => return Err(word.expected(expected_key)),
    };
    digits(word, amount, expected_key)?
        .and_then(|amount| amount.checked_mul(per_minute_factor))
        .ok_or_else(|| word.too_large(format!("{MAX_PER_MINUTE}/min")))
}

/// Prints a `load`, `read` or `query` command. No `tables` means all.
pub(crate) fn line(verb: &str, tables: &[String], per_minute: u64) -> String {
    let rate = match per_minute {
        0 => "off".to_owned(),
        whole if whole.is_multiple_of(60) => format!("{}/s", whole / 60),
        slow => format!("{slow}/min"),
    };
    match (tables, per_minute) {
        ([], 0) => format!("{verb} off"),
        ([], _) => format!("{verb} all {rate}"),
        (tables, _) => format!("{verb} {} {rate}", tables.join(",")),
    }
}
