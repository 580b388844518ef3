//! `SELECT … FROM information_schema.…`: the tables on stores, regions and TiFlash replicas, with
//! the columns and the rows that one asks for.

use sim::tidb::infoschema::InfoTable;

use crate::families::sql::statement::{Statement, literal, name};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, show};
use crate::grammar::syntax::{Syntax, sql};
use crate::grammar::when;
use crate::read::error::ParseError;
use crate::request::Request;
use crate::request::query::Query;
use crate::request::select::{Select, SqlComparison};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    sql("SELECT * FROM information_schema.tiflash_replica", "[WHERE …];", "command-info-tiflash"),
    sql("SELECT * FROM information_schema.tikv_region_peers", "[WHERE …];", "command-info-peers"),
    sql("SELECT * FROM information_schema.tikv_region_status", "[WHERE …];",
        "command-info-regions"),
    sql("SELECT * FROM information_schema.tikv_store_status", "[WHERE …];", "command-info-stores"),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Table], MenuGroup::Inspect, "command-info-tiflash", when::always, |ctx| {
        let (_, name) = ctx.table?.name.split_once('.')?;
        rows(InfoTable::TiflashReplica, "TABLE_NAME", name)
    }),
    offer(&[MenuKind::Table], MenuGroup::Inspect, "command-info-regions", when::always,
        |ctx| rows(InfoTable::TikvRegionStatus, "TABLE_ID", ctx.table?.id)),
    offer(&[MenuKind::Store], MenuGroup::Inspect, "command-info-stores", when::always,
        |ctx| rows(InfoTable::TikvStoreStatus, "STORE_ID", ctx.store()?)),
    offer(&[MenuKind::Store], MenuGroup::Inspect, "command-info-peers", when::always,
        |ctx| rows(InfoTable::TikvRegionPeers, "STORE_ID", ctx.store()?)),
    offer(&[MenuKind::Region], MenuGroup::Inspect, "command-info-peers", when::always,
        |ctx| rows(InfoTable::TikvRegionPeers, "REGION_ID", ctx.region()?)),
    offer(&[MenuKind::Region], MenuGroup::Inspect, "command-info-regions", when::always,
        |ctx| rows(InfoTable::TikvRegionStatus, "REGION_ID", ctx.region()?)),
    offer(&[MenuKind::Cluster], MenuGroup::Inspect, "command-info-tiflash", when::always,
        |_| show(Query::Select(Select::all(InfoTable::TiflashReplica)))),
    offer(&[MenuKind::Cluster], MenuGroup::Inspect, "command-info-stores", when::always,
        |_| show(Query::Select(Select::all(InfoTable::TikvStoreStatus)))),
    offer(&[MenuKind::Cluster], MenuGroup::Inspect, "command-info-regions", when::always,
        |_| show(Query::Select(Select::all(InfoTable::TikvRegionStatus)))),
    offer(&[MenuKind::Cluster], MenuGroup::Inspect, "command-info-peers", when::always,
        |_| show(Query::Select(Select::all(InfoTable::TikvRegionPeers)))),
];

/// Offers the rows of a table that have this value in a column.
fn rows(table: InfoTable, column: &str, value: impl ToString) -> Option<Request> {
    let column = table.column(column)?;
    show(Query::Select(Select::all(table).with(column, SqlComparison::Equal, value.to_string())))
}

/// The table that a statement reads, if it is one of these. Their names are known without the
/// database's as well, as after `USE information_schema`.
pub(crate) fn table_of(statement: &Statement<'_>) -> Option<InfoTable> {
    let (_, name) = statement.source_table()?;
    let bare = name.strip_prefix("information_schema.").unwrap_or(&name);
    InfoTable::ALL.into_iter().find(|table| table.name() == bare)
}

/// Parses the rest of a statement after `SELECT`. The caller has already found its `table`.
pub(crate) fn parse_select(
    statement: &mut Statement<'_>,
    table: InfoTable,
) -> Result<Select, ParseError> {
    let mut select = Select::all(table);
    select.distinct = statement.skip_keyword("distinct");
    if !statement.skip_keyword("*") {
        parse_select_list(statement, &mut select)?;
    }
    statement.expect_keyword("from")?;
    statement.token()?; // The table's name.

    if statement.skip_keyword("where") {
        parse_condition(statement, &mut select)?;
        while statement.skip_keyword("and") {
            parse_condition(statement, &mut select)?;
        }
    }

    if statement.skip_keyword("group") {
        check_group_by(statement, &select)?;
    }
    if statement.skip_keyword("order") {
        statement.expect_keyword("by")?;
        let column = parse_column(statement, table, "order clause")?;
        let is_descending = statement.skip_keyword("desc");
        if !is_descending {
            statement.skip_keyword("asc");
        }
        select.order = Some((column, is_descending));
    }
    if statement.skip_keyword("limit") {
        select.limit = Some(statement.count()?);
    }
    select.vertical = statement.skip_vertical();
    Ok(select)
}

/// Parses `BY COLUMN,…` after `GROUP`. It is supported only with `COUNT(*)`, and must list exactly
/// the selected columns, so there is nothing to record in `select`.
fn check_group_by(statement: &mut Statement<'_>, select: &Select) -> Result<(), ParseError> {
    statement.expect_keyword("by")?;
    let mut grouped = vec![parse_column(statement, select.table, "group statement")?];
    while statement.skip_keyword(",") {
        grouped.push(parse_column(statement, select.table, "group statement")?);
    }

    let is_selected = |column: &usize| select.columns.contains(column);
    let groups_by_selection =
        select.columns.len() == grouped.len() && grouped.iter().all(is_selected);
    if !select.count || !groups_by_selection {
        return Err(statement.unread_at(statement.last_read()));
    }
    Ok(())
}

/// Parses the selected columns into `select`. `COUNT(*)` may only come last.
fn parse_select_list(statement: &mut Statement<'_>, select: &mut Select) -> Result<(), ParseError> {
    loop {
        if statement.skip_keyword("count") {
            for mark in ["(", "*", ")"] {
                statement.expect_keyword(mark)?;
            }
            select.count = true;
            return Ok(());
        }
        select.columns.push(parse_column(statement, select.table, "field list")?);
        if !statement.skip_keyword(",") {
            return Ok(());
        }
    }
}

const WHERE_CLAUSE: &str = "where clause";

/// Parses a column's name, and returns its index. `clause` names the place in TiDB's error.
fn parse_column(
    statement: &mut Statement<'_>,
    table: InfoTable,
    clause: &'static str,
) -> Result<usize, ParseError> {
    let token = statement.token()?;
    if let Some(column) = name(token.text).and_then(|name| table.column(name)) {
        return Ok(column);
    }
    let is_function_call = statement.skip_keyword("(");
    if is_function_call {
        return Err(statement.unread_at(token));
    }
    statement.note_unknown_column(token, clause)?;
    // The statement will be discarded, so any column will do.
    Ok(0)
}

/// Parses the value that a column is compared with. TiDB takes a bare word for another column.
fn parse_value(statement: &mut Statement<'_>, table: InfoTable) -> Result<String, ParseError> {
    let token = statement.token()?;
    if let Some(value) = literal(token.text) {
        return Ok(value.to_owned());
    }
    if name(token.text).is_some_and(|name| table.column(name).is_some()) {
        return Err(statement.unread_at(token));
    }
    statement.note_unknown_column(token, WHERE_CLAUSE)?;
    Ok(String::new())
}

/// Parses `column = value` or another comparison, and adds it to `select`. The values of `IN` are
/// joined with commas.
fn parse_condition(statement: &mut Statement<'_>, select: &mut Select) -> Result<(), ParseError> {
    let column = parse_column(statement, select.table, WHERE_CLAUSE)?;
    let comparison = parse_comparison(statement)?;
    let mut value = String::new();
    if comparison == SqlComparison::In {
        statement.expect_keyword("(")?;
        value = parse_value(statement, select.table)?;
        while statement.skip_keyword(",") {
            value += ",";
            value += &parse_value(statement, select.table)?;
        }
        statement.expect_keyword(")")?;
    } else {
        value += &parse_value(statement, select.table)?;
    }
    select.conditions.push((column, comparison, value));
    Ok(())
}

/// Parses a comparison operator. Those with two characters are two tokens.
fn parse_comparison(statement: &mut Statement<'_>) -> Result<SqlComparison, ParseError> {
    let token = statement.token()?;
    let skip_equals_sign = |statement: &mut Statement<'_>| statement.skip_keyword("=");
    Ok(match token.text.to_ascii_lowercase().as_str() {
        "=" => SqlComparison::Equal,
        "!" if skip_equals_sign(statement) => SqlComparison::NotEqual,
        "<" if statement.skip_keyword(">") => SqlComparison::NotEqual,
        "<" if skip_equals_sign(statement) => SqlComparison::AtMost,
        "<" => SqlComparison::Less,
        ">" if skip_equals_sign(statement) => SqlComparison::AtLeast,
        ">" => SqlComparison::Greater,
        "like" => SqlComparison::Like,
        "in" => SqlComparison::In,
        _ => return Err(statement.unread_at(token)),
    })
}
