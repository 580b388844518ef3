//! The whole grammar: the tables of all families, in the order in which users see them.

use std::sync::LazyLock;

use crate::families::host::{self, tikv_ctl};
use crate::families::pd::{
    admin, config, config_queries, curl, members, operators, queries, recovery, rules, schedulers,
    store_config,
};
use crate::families::simulator::{
    clients, monitoring, network, precheck, stores, tikv_test, waits,
};
use crate::families::sql::{policies, select, tables};
use crate::families::{files, tiup};
use crate::grammar::menu_item::MenuItemSpec;
use crate::grammar::pattern::ArgPattern;
use crate::grammar::syntax::Syntax;
use crate::line::help_topic;

/// How each command is typed, in the order in which `help` lists them.
const SYNTAX: &[&[Syntax]] = &[
    stores::SYNTAX,
    tiup::SYNTAX,
    host::SYNTAX,
    files::SYNTAX,
    tikv_ctl::SYNTAX,
    network::SYNTAX,
    clients::SYNTAX,
    queries::SYNTAX,
    monitoring::SYNTAX,
    precheck::SYNTAX,
    help_topic::SYNTAX,
    config_queries::SYNTAX,
    members::SYNTAX,
    admin::SYNTAX,
    curl::SYNTAX,
    schedulers::SYNTAX,
    store_config::SYNTAX,
    operators::BY_IDS,
    operators::SYNTAX,
    config::SYNTAX,
    rules::SYNTAX,
    recovery::SYNTAX,
    tables::SYNTAX,
    policies::SYNTAX,
    select::SYNTAX,
    waits::SYNTAX,
    tikv_test::SYNTAX,
];

/// The items of all menus, in their order within a group.
pub(crate) const OFFERS: &[&[MenuItemSpec]] = &[
    stores::OFFERS,
    network::OFFERS,
    clients::OFFERS,
    members::OFFERS,
    admin::OFFERS,
    store_config::OFFERS,
    operators::OFFERS,
    config::OFFERS,
    recovery::OFFERS,
    precheck::OFFERS,
    queries::OFFERS,
    monitoring::OFFERS,
    help_topic::OFFERS,
    config_queries::OFFERS,
    schedulers::OFFERS,
    rules::OFFERS,
    tikv_ctl::OFFERS,
    tiup::OFFERS,
    host::OFFERS,
    tables::OFFERS,
    policies::OFFERS,
    select::OFFERS,
    waits::OFFERS,
];

/// How each command is typed, in the order in which `help` lists them.
pub fn syntaxes() -> impl Iterator<Item = &'static Syntax> {
    syntaxes_for("")
}

/// The whole grammar, including the commands that `help` does not list.
pub fn all_syntaxes() -> impl Iterator<Item = &'static Syntax> {
    SYNTAX.iter().flat_map(|table| table.iter())
}

/// The commands that `line` can mean.
pub(crate) fn syntaxes_for(line: &str) -> impl Iterator<Item = &'static Syntax> + use<> {
    all_syntaxes().filter(is_visible_for(line))
}

/// Returns a filter for the commands that `line` can mean. Those of `tikv-test` serve tests and old
/// saved runs, so they are hidden until that word is typed.
pub(crate) fn is_visible_for(line: &str) -> impl Fn(&&Syntax) -> bool + use<> {
    let wants_test = line.split_whitespace().next() == Some("tikv-test");
    move |syntax| wants_test || !syntax.words.starts_with("tikv-test")
}

/// The patterns of all rows, in the order of [`all_syntaxes`].
pub(crate) fn patterns() -> &'static [ArgPattern] {
    static PATTERNS: LazyLock<Vec<ArgPattern>> =
        LazyLock::new(|| all_syntaxes().map(ArgPattern::parse).collect());
    &PATTERNS
}
