//! `alerts` and `metrics`, which stand in for the monitoring of a real cluster.

use crate::grammar::menu_item::{MenuGroup::Inspect, MenuItemSpec, MenuKind, offer, show};
use crate::grammar::syntax::{Syntax, other};
use crate::grammar::when;
use crate::request::ok_query;
use crate::request::query::Query;

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("alerts", "", "command-alerts", |words| {
        words.expect_end()?;
        ok_query(Query::Alerts)
    }),
    other("metrics pd", "", "command-metrics-pd", |words| {
        words.expect_end()?;
        ok_query(Query::PdMetrics)
    }),
    other("metrics", "[store STORE]", "command-metrics", |words| {
        let mut store = None;
        if !words.is_empty() {
            words.expect_word("store", "expect-metrics")?;
            store = Some(words.store()?);
        }
        words.expect_end()?;
        ok_query(Query::Metrics(store))
    }),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Store], Inspect, "menu-metrics-store", when::running,
        |ctx| show(Query::Metrics(ctx.store()))),
    offer(&[MenuKind::Pd], Inspect, "command-metrics-pd", when::always, |_| show(Query::PdMetrics)),
    offer(&[MenuKind::Cluster], Inspect, "command-alerts", when::always, |_| show(Query::Alerts)),
    offer(&[MenuKind::Cluster], Inspect, "command-metrics", when::always,
        |_| show(Query::Metrics(None))),
];
