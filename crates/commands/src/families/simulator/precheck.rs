//! `precheck`, which lists the reasons against changing a table's replicas now.

use crate::grammar::menu_item::{MenuGroup::Inspect, MenuItemSpec, MenuKind, offer, show};
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::read::words::table_name;
use crate::request::ok_query;
use crate::request::query::Query;

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("precheck", "TABLE", "command-precheck", |words| {
        let table = table_name(words.next_word("expect-table")?)?;
        words.expect_end()?;
        ok_query(Query::Precheck(table))
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Table], Inspect, "command-precheck", when::always,
        |ctx| show(Query::Precheck(ctx.table()?))),
];
