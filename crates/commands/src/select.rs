//! `SELECT … FROM information_schema.…`: the tables on stores, regions and TiFlash replicas, with
//! the columns and the rows that one asks for.

use std::fmt;

use sim::tidb::infoschema::InfoTable;

use crate::error::{ParseError, Problem};
use crate::menu::{Group, Menu, Offer, look, offer, when};
use crate::request::{Query, Request};
use crate::statement::{Statement, is_decimal, name};
use crate::syntax::{Syntax, sql};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    sql("SELECT * FROM information_schema.tiflash_replica", "[WHERE …];", "command-info-tiflash"),
    sql("SELECT * FROM information_schema.tikv_region_peers", "[WHERE …];", "command-info-peers"),
    sql("SELECT * FROM information_schema.tikv_region_status", "[WHERE …];",
        "command-info-regions"),
    sql("SELECT * FROM information_schema.tikv_store_status", "[WHERE …];", "command-info-stores"),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[Offer] = &[
    offer(&[Menu::Table], Group::Look, "command-info-tiflash", when::always, |ctx| {
        let (_, name) = ctx.table?.name.split_once('.')?;
        rows(InfoTable::TiflashReplica, "TABLE_NAME", name)
    }),
    offer(&[Menu::Table], Group::Look, "command-info-regions", when::always,
        |ctx| rows(InfoTable::TikvRegionStatus, "TABLE_ID", ctx.table?.id)),
    offer(&[Menu::Store], Group::Look, "command-info-stores", when::always,
        |ctx| rows(InfoTable::TikvStoreStatus, "STORE_ID", ctx.store()?)),
    offer(&[Menu::Store], Group::Look, "command-info-peers", when::always,
        |ctx| rows(InfoTable::TikvRegionPeers, "STORE_ID", ctx.store()?)),
    offer(&[Menu::Region], Group::Look, "command-info-peers", when::always,
        |ctx| rows(InfoTable::TikvRegionPeers, "REGION_ID", ctx.region()?)),
    offer(&[Menu::Region], Group::Look, "command-info-regions", when::always,
        |ctx| rows(InfoTable::TikvRegionStatus, "REGION_ID", ctx.region()?)),
    offer(&[Menu::Cluster], Group::Look, "command-info-tiflash", when::always,
        |_| look(Query::Select(Select::all(InfoTable::TiflashReplica)))),
    offer(&[Menu::Cluster], Group::Look, "command-info-stores", when::always,
        |_| look(Query::Select(Select::all(InfoTable::TikvStoreStatus)))),
    offer(&[Menu::Cluster], Group::Look, "command-info-regions", when::always,
        |_| look(Query::Select(Select::all(InfoTable::TikvRegionStatus)))),
    offer(&[Menu::Cluster], Group::Look, "command-info-peers", when::always,
        |_| look(Query::Select(Select::all(InfoTable::TikvRegionPeers)))),
];

/// Offers the rows of a table that have this value in a column.
fn rows(table: InfoTable, column: &str, value: impl ToString) -> Option<Request> {
    let column = table.column(column)?;
    look(Query::Select(Select::all(table).with(column, Comparison::Equal, value.to_string())))
}

/// A `SELECT` on one table of `information_schema`. Columns are identified by their index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Select {
    pub table: InfoTable,
    /// The columns; none for `*`.
    pub columns: Vec<usize>,
    /// `COUNT(*)` after them: how many rows have these values.
    pub count: bool,
    /// `DISTINCT`: equal rows are one.
    pub distinct: bool,
    /// `WHERE`: rows for which all of these hold.
    pub conditions: Vec<(usize, Comparison, String)>,
    /// `ORDER BY`: a column, and whether the largest comes first.
    pub order: Option<(usize, bool)>,
    pub limit: Option<u64>,
    /// `\G`: print each column on its own line.
    pub vertical: bool,
}

/// How a value is compared with what stands in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// `=`
    Equal,
    /// `!=` or `<>`
    NotEqual,
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    Greater,
    /// `>=`
    AtLeast,
    /// `LIKE`, where `%` is any text
    Like,
    /// `IN`: one of several, between commas
    In,
}

impl Comparison {
    fn sign(self) -> &'static str {
        match self {
            Comparison::Equal => "=",
            Comparison::NotEqual => "!=",
            Comparison::Less => "<",
            Comparison::AtMost => "<=",
            Comparison::Greater => ">",
            Comparison::AtLeast => ">=",
            Comparison::Like => "LIKE",
            Comparison::In => "IN",
        }
    }
}

impl Select {
    pub fn all(table: InfoTable) -> Select {
        Select {
            table,
            columns: Vec::new(),
            count: false,
            distinct: false,
            conditions: Vec::new(),
            order: None,
            limit: None,
            vertical: false,
        }
    }

    /// The same, but only rows for which this holds too.
    pub fn with(mut self, column: usize, comparison: Comparison, value: String) -> Select {
        self.conditions.push((column, comparison, value));
        self
    }

    fn name(&self, column: usize) -> &'static str {
        let (name, _is_numeric) = self.table.columns()[column];
        name
    }

    fn names(&self, columns: &[usize]) -> String {
        let names: Vec<&str> = columns.iter().map(|column| self.name(*column)).collect();
        names.join(", ")
    }

    /// A value as it is written beside this column.
    fn literal(&self, column: usize, value: &str) -> String {
        let (_, is_numeric) = self.table.columns()[column];
        let quote = if is_numeric && is_decimal(value) { "" } else { "'" };
        format!("{quote}{value}{quote}")
    }
}

impl fmt::Display for Select {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let distinct = if self.distinct { "DISTINCT " } else { "" };
        let items = match (self.columns.is_empty(), self.count) {
            (true, true) => "COUNT(*)".to_owned(),
            (true, false) => "*".to_owned(),
            (false, true) => format!("{}, COUNT(*)", self.names(&self.columns)),
            (false, false) => self.names(&self.columns),
        };
        write!(f, "SELECT {distinct}{items} FROM information_schema.{}", self.table.name())?;

        for (index, (column, comparison, value)) in self.conditions.iter().enumerate() {
            let word = if index == 0 { "WHERE" } else { "AND" };
            let value = match comparison {
                Comparison::In => {
                    let values: Vec<String> =
                        value.split(',').map(|value| self.literal(*column, value)).collect();
                    format!("({})", values.join(", "))
                }
                Comparison::Like => format!("'{value}'"),
                Comparison::Equal
                | Comparison::NotEqual
                | Comparison::Less
                | Comparison::AtMost
                | Comparison::Greater
                | Comparison::AtLeast => self.literal(*column, value),
            };
            write!(f, " {word} {} {} {value}", self.name(*column), comparison.sign())?;
        }

        if self.count && !self.columns.is_empty() {
            write!(f, " GROUP BY {}", self.names(&self.columns))?;
        }
        if let Some((column, is_descending)) = self.order {
            write!(
                f,
                " ORDER BY {}{}",
                self.name(column),
                if is_descending { " DESC" } else { "" }
            )?;
        }
        if let Some(limit) = self.limit {
            write!(f, " LIMIT {limit}")?;
        }
        f.write_str(if self.vertical { "\\G" } else { ";" })
    }
}

/// The table that a statement reads, if it is one of these. Their names are known without the
/// database's as well, as after `USE information_schema`.
pub(crate) fn table_of(statement: &Statement<'_>) -> Option<InfoTable> {
    let (_, name) = statement.source()?;
    let bare = name.strip_prefix("information_schema.").unwrap_or(&name);
    InfoTable::ALL.into_iter().find(|table| table.name() == bare)
}

/// Parses the rest of a statement after `SELECT`. The caller has already found its `table`.
pub(crate) fn read(statement: &mut Statement<'_>, table: InfoTable) -> Result<Select, ParseError> {
    let mut select = Select::all(table);
    select.distinct = statement.keyword("distinct");
    if !statement.keyword("*") {
        items(statement, &mut select)?;
    }
    statement.demand("from")?;
    statement.token()?;

    if statement.keyword("where") {
        condition(statement, &mut select)?;
        while statement.keyword("and") {
            condition(statement, &mut select)?;
        }
    }

    // `GROUP BY` is supported only with `COUNT(*)`, and must list exactly the selected columns.
    if statement.keyword("group") {
        statement.demand("by")?;
        let mut grouped = vec![column(statement, table)?];
        while statement.keyword(",") {
            grouped.push(column(statement, table)?);
        }
        let is_selected = |column: &usize| select.columns.contains(column);
        if !select.count
            || select.columns.len() != grouped.len()
            || !grouped.iter().all(is_selected)
        {
            return Err(statement.last_read().expected("expect-group-columns"));
        }
    }

    if statement.keyword("order") {
        statement.demand("by")?;
        let by = column(statement, table)?;
        let is_descending = statement.keyword("desc");
        if !is_descending {
            statement.keyword("asc");
        }
        select.order = Some((by, is_descending));
    }
    if statement.keyword("limit") {
        select.limit = Some(statement.count()?);
    }
    select.vertical = statement.vertical();
    Ok(select)
}

/// Parses the selected columns into `select`. `COUNT(*)` may only come last.
fn items(statement: &mut Statement<'_>, select: &mut Select) -> Result<(), ParseError> {
    loop {
        if statement.keyword("count") {
            for mark in ["(", "*", ")"] {
                statement.demand(mark)?;
            }
            select.count = true;
            return Ok(());
        }
        select.columns.push(column(statement, select.table)?);
        if !statement.keyword(",") {
            return Ok(());
        }
    }
}

/// Parses a column's name, and returns its index. A function call is a syntax error.
fn column(statement: &mut Statement<'_>, table: InfoTable) -> Result<usize, ParseError> {
    let token = statement.token()?;
    let named = name(token.text).ok_or_else(|| statement.syntax_error_at(token))?;
    let column = table.column(named);
    column.ok_or_else(|| match statement.keyword("(") {
        true => statement.syntax_error_at(token),
        false => token.error(Problem::UnknownColumn(named.to_owned())),
    })
}

/// Parses `column = value` or another comparison, and adds it to `select`. The values of `IN` are
/// joined with commas.
fn condition(statement: &mut Statement<'_>, select: &mut Select) -> Result<(), ParseError> {
    let column = column(statement, select.table)?;
    let comparison = comparison(statement)?;
    let mut value = String::new();
    if comparison == Comparison::In {
        statement.demand("(")?;
        value = statement.value()?;
        while statement.keyword(",") {
            value += ",";
            value += &statement.value()?;
        }
        statement.demand(")")?;
    } else {
        value += &statement.value()?;
    }
    select.conditions.push((column, comparison, value));
    Ok(())
}

/// Parses a comparison operator. Those with two characters are two tokens.
fn comparison(statement: &mut Statement<'_>) -> Result<Comparison, ParseError> {
    let token = statement.token()?;
    let is_equal = |statement: &mut Statement<'_>| statement.keyword("=");
    Ok(match token.text.to_ascii_lowercase().as_str() {
        "=" => Comparison::Equal,
        "!" if is_equal(statement) => Comparison::NotEqual,
        "<" if statement.keyword(">") => Comparison::NotEqual,
        "<" if is_equal(statement) => Comparison::AtMost,
        "<" => Comparison::Less,
        ">" if is_equal(statement) => Comparison::AtLeast,
        ">" => Comparison::Greater,
        "like" => Comparison::Like,
        "in" => Comparison::In,
        _ => return Err(statement.syntax_error_at(token)),
    })
}
