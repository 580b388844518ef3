//! Parses and prints SQL about tables, their Regions and TiFlash replicas, with TiDB's errors.
//! Keywords are case-insensitive, the final `;` is optional, and names may be in backquotes.

use std::cmp::Reverse;

use sim::clients::ReadFrom;
use sim::store::is_plain_label;
use sim::tidb::SYSTEM_SCHEMAS;
use sim::{Command, SplitPoints, TableCommand, TableScope, TiflashChange};

use crate::families::sql::statement::{Statement, name};
use crate::families::sql::{policies, select};
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run, show};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, sql};
use crate::grammar::when;
use crate::read::error::{ParseError, Problem};
use crate::read::words::Words;
use crate::request::invocation::Invocation;
use crate::request::query::Query;
use crate::request::select::Select;
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    sql("ALTER TABLE", "TABLE SET TIFLASH REPLICA COUNT;", "command-tiflash-replica"),
    sql("ALTER TABLE", "TABLE SET TIFLASH REPLICA COUNT LOCATION LABELS 'KEY',…;",
        "command-tiflash-labels"),
    sql("ALTER DATABASE", "NAME SET TIFLASH REPLICA COUNT;", "command-tiflash-database"),
    sql("CREATE DATABASE", "[IF NOT EXISTS] NAME;", "command-create-database"),
    sql("USE", "NAME;", "command-use"),
    sql("CREATE TABLE", "[IF NOT EXISTS] NAME;", "command-create-table"),
    sql("DROP TABLE", "[IF EXISTS] TABLE;", "command-drop-table"),
    sql("SPLIT TABLE", "TABLE BETWEEN (N) AND (N) REGIONS COUNT;", "command-split-table-evenly"),
    sql("SPLIT TABLE", "TABLE BY (N),…;", "command-split-table-by"),
    sql("SHOW TABLE", "TABLE REGIONS;", "command-table-regions"),
    sql("SELECT COUNT(*) FROM", "TABLE;", "command-count-tikv"),
    sql("SELECT /*+", "READ_FROM_STORAGE(TIFLASH[NAME]) */ count(*) from TABLE;",
        "command-count-tiflash"),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Cluster], MenuGroup::Table, "command-create-database", when::always, |_| {
        run(TableCommand::CreateDatabase { name: "shop".to_owned(), if_not_exists: false })
    }).edit(Slot::Name),
    offer(&[MenuKind::Cluster], MenuGroup::Table, "command-create-table", when::always, |ctx| {
        let table = ctx.cluster.unused_table_name();
        run(TableCommand::Create { table, if_not_exists: false })
    }).edit(Slot::Name),
    offer(&[MenuKind::Table], MenuGroup::Replicas, "menu-replicas-0", when::replica,
        |ctx| run(Command::SetTiflashReplica { table: ctx.table()?, count: 0 })),
    offer(&[MenuKind::Table], MenuGroup::Replicas, "menu-replicas-1", when::stores_for::<1>,
        |ctx| run(Command::SetTiflashReplica { table: ctx.table()?, count: 1 })),
    offer(&[MenuKind::Table], MenuGroup::Replicas, "menu-replicas-2", when::stores_for::<2>,
        |ctx| run(Command::SetTiflashReplica { table: ctx.table()?, count: 2 })),
    offer(&[MenuKind::Table], MenuGroup::Table, "command-drop-table", when::always,
        |ctx| run(TableCommand::Drop { table: ctx.table()?, if_exists: false })).dangerous(),
    offer(&[MenuKind::Table], MenuGroup::Ranges, "command-split-table-evenly", when::always, |ctx| {
        let points = SplitPoints::Between { lower: 0, upper: 10_000, regions: 4 };
        run(TableCommand::Split { table: ctx.table()?, at: points })
    }).edit_last(Slot::Number),
    offer(&[MenuKind::Table], MenuGroup::Ranges, "command-split-table-by", when::always, |ctx| {
        let points = SplitPoints::By(vec![1_000, 2_000]);
        run(TableCommand::Split { table: ctx.table()?, at: points })
    }).edit(Slot::Number),
    offer(&[MenuKind::Table], MenuGroup::Inspect, "command-count-tikv", when::always,
        |ctx| show(Query::CountRows { table: ctx.table()?, from: ReadFrom::TiKv })),
    offer(&[MenuKind::Table], MenuGroup::Inspect, "command-count-tiflash", when::always,
        |ctx| show(Query::CountRows { table: ctx.table()?, from: ReadFrom::TiFlash })),
    offer(&[MenuKind::Table], MenuGroup::Inspect, "command-table-regions", when::always,
        |ctx| show(Query::TableRegions { table: ctx.table()?, vertical: false })),
];

/// Whether a line is SQL. `drop` needs its second word, because the simulator's `drop` drops
/// messages.
pub(crate) fn is_sql(words: &Words<'_>) -> bool {
    let mut words = words.rest();
    let mut next = || words.next().map_or("", |word| word.text.trim_end_matches(';'));
    let first = next();
    let second = next();

    let is_one_of =
        |word: &str, keywords: &[&str]| keywords.iter().any(|key| word.eq_ignore_ascii_case(key));
    let is_sql_drop = is_one_of(first, &["drop"]) && is_one_of(second, &["table", "placement"]);
    is_sql_drop || is_one_of(first, &["alter", "create", "select", "show", "split", "use"])
}

/// Reads one statement; `words` are all its words.
pub(crate) fn parse_statement(words: &mut Words<'_>) -> Result<Request, ParseError> {
    let mut statement = Statement::new(words, nearest_statement);
    let request = if statement.skip_keyword("alter") {
        parse_alter(&mut statement)?
    } else if statement.skip_keyword("create") {
        parse_create(&mut statement)?
    } else if statement.skip_keyword("drop") {
        parse_drop(&mut statement)?
    } else if statement.skip_keyword("use") {
        ok_command(TableCommand::Use(statement.name()?))?
    } else if statement.skip_keyword("split") {
        parse_split(&mut statement)?
    } else if statement.skip_keyword("show") {
        statement.expect_keyword("table")?;
        let table = statement.table()?;
        statement.expect_keyword("regions")?;
        let vertical = statement.skip_vertical();
        Request::Query(Query::TableRegions { table, vertical })
    } else {
        Request::Query(parse_select(&mut statement)?)
    };
    statement.finish(request)
}

/// Parses the rest of `ALTER PLACEMENT POLICY`, `ALTER DATABASE` or `ALTER TABLE`, after `ALTER`.
fn parse_alter(statement: &mut Statement<'_>) -> Result<Request, ParseError> {
    if statement.skip_keywords(POLICY)? {
        let if_exists = skip_if(statement, EXISTS)?;
        return ok_command(TableCommand::AlterPolicy {
            policy: policies::parse_policy(statement)?,
            if_exists,
        });
    }

    let scope = if statement.skip_keyword("database") || statement.skip_keyword("schema") {
        TableScope::Database(statement.name()?)
    } else {
        statement.expect_keyword("table")?;
        let table = statement.table()?;
        if statement.skip_keywords(POLICY)? {
            return policies::parse_table_policy(table, statement);
        }
        TableScope::Table(table)
    };

    let count = parse_replica_count(statement)?;
    // A saved run has the printed statement, so a label must not need escapes.
    let location_labels = parse_location_labels(statement, is_plain_label)?;
    ok_command(TiflashChange { scope, count, location_labels })
}

/// Parses `SET TIFLASH REPLICA COUNT`.
fn parse_replica_count(statement: &mut Statement<'_>) -> Result<u64, ParseError> {
    statement.expect_keyword("set")?;
    statement.expect_keyword("tiflash")?;
    statement.expect_keyword("replica")?;
    statement.count()
}

/// Parses `LOCATION LABELS 'zone', 'host'`, if the statement has that clause.
fn parse_location_labels(
    statement: &mut Statement<'_>,
    is_supported: fn(&str) -> bool,
) -> Result<Vec<String>, ParseError> {
    let mut labels = Vec::new();
    let mut has_next = statement.skip_keywords(&["location", "labels"])?;
    while has_next {
        let label = statement.quoted_string()?;
        if !is_supported(&label) {
            return Err(statement.unread_at(statement.last_read()));
        }
        labels.push(label);
        has_next = statement.skip_keyword(",");
    }
    Ok(labels)
}

/// Parses an `ALTER TABLE … SET TIFLASH REPLICA` that is meant for a real cluster.
pub(crate) fn parse_real_tiflash_replica(words: &Words<'_>) -> Result<Invocation, ParseError> {
    let mut statement = Statement::new(words, nearest_statement);
    statement.expect_keyword("alter")?;
    statement.expect_keyword("table")?;
    let table = statement.table()?;
    let count = parse_replica_count(&mut statement)?;
    let location_labels = parse_location_labels(&mut statement, |_| true)?;
    statement.expect_end()?;
    Ok(Invocation::SetTiflashReplica { table, count, location_labels })
}

const POLICY: &[&str] = &["placement", "policy"];
const EXISTS: &[&str] = &["exists"];
const NOT_EXISTS: &[&str] = &["not", "exists"];

/// Consumes `IF` with its `condition`, and returns whether it was there. `IF` is a reserved word,
/// so it cannot be the name that follows.
fn skip_if(statement: &mut Statement<'_>, condition: &[&str]) -> Result<bool, ParseError> {
    if !statement.skip_keyword("if") {
        return Ok(false);
    }
    condition.iter().try_for_each(|keyword| statement.require_keyword(keyword))?;
    Ok(true)
}

/// Parses a policy, database or table after `CREATE`. Column definitions are ignored.
fn parse_create(statement: &mut Statement<'_>) -> Result<Request, ParseError> {
    let is_policy = statement.skip_keywords(POLICY)?;
    let is_database =
        !is_policy && (statement.skip_keyword("database") || statement.skip_keyword("schema"));
    if !is_policy && !is_database {
        statement.expect_keyword("table")?;
    }
    let if_not_exists = skip_if(statement, NOT_EXISTS)?;

    if is_policy {
        let policy = policies::parse_policy(statement)?;
        return ok_command(TableCommand::CreatePolicy { policy, if_not_exists });
    }
    if is_database {
        let name = statement.name()?;
        return ok_command(TableCommand::CreateDatabase { name, if_not_exists });
    }

    let table = statement.table()?;
    if statement.skip_keyword("(") {
        statement.skip_columns()?;
    }
    ok_command(TableCommand::Create { table, if_not_exists })
}

/// Parses a placement policy or a table after `DROP`.
fn parse_drop(statement: &mut Statement<'_>) -> Result<Request, ParseError> {
    let is_policy = statement.skip_keywords(POLICY)?;
    if !is_policy {
        statement.expect_keyword("table")?;
    }
    let if_exists = skip_if(statement, EXISTS)?;
    if is_policy {
        ok_command(TableCommand::DropPolicy { name: statement.name()?, if_exists })
    } else {
        ok_command(TableCommand::Drop { table: statement.table()?, if_exists })
    }
}

/// Parses the rest of `SPLIT TABLE t BY …` or `SPLIT TABLE t BETWEEN …`, after `SPLIT`.
fn parse_split(statement: &mut Statement<'_>) -> Result<Request, ParseError> {
    // SQL cannot split a Region by its ID, but pd-ctl can.
    if statement.skip_keyword("region") {
        let keyword = statement.last_read();
        let region = statement.count().map_or("REGION".to_owned(), |id| id.to_string());
        let near = vec![format!("pd-ctl operator add split-region {region}")];
        return Err(keyword.error(Problem::NoCommand { word: "split region".to_owned(), near }));
    }

    statement.expect_keyword("table")?;
    let table = statement.table()?;
    if statement.skip_keyword("by") {
        let mut rows = vec![statement.row_handle("value")?];
        while statement.skip_keyword(",") {
            rows.push(statement.row_handle("value")?);
        }
        return ok_command(TableCommand::Split { table, at: SplitPoints::By(rows) });
    }
    statement.expect_keyword("between")?;
    let lower = statement.row_handle("lower value")?;
    statement.require_keyword("and")?;
    let upper = statement.row_handle("upper value")?;
    statement.require_keyword("regions")?;
    let regions = statement.count()?;
    ok_command(TableCommand::Split { table, at: SplitPoints::Between { lower, upper, regions } })
}

/// The text of a statement about a table.
pub(crate) fn line(command: &TableCommand) -> String {
    match command {
        TableCommand::Use(name) => format!("USE {name};"),
        TableCommand::Create { table, if_not_exists } => {
            format!("CREATE TABLE {}{table};", if_not_exists_clause(*if_not_exists))
        }
        TableCommand::Drop { table, if_exists } => {
            format!("DROP TABLE {}{table};", if_exists_clause(*if_exists))
        }
        TableCommand::Split { table, at: SplitPoints::Between { lower, upper, regions } } => {
            format!("SPLIT TABLE {table} BETWEEN ({lower}) AND ({upper}) REGIONS {regions};")
        }
        TableCommand::Split { table, at: SplitPoints::By(rows) } => {
            let rows: Vec<String> = rows.iter().map(|row| format!("({row})")).collect();
            format!("SPLIT TABLE {table} BY {};", rows.join(","))
        }
        TableCommand::CreateDatabase { name, if_not_exists } => {
            format!("CREATE DATABASE {}{name};", if_not_exists_clause(*if_not_exists))
        }
        TableCommand::CreatePolicy { policy, if_not_exists } => {
            let condition = if_not_exists_clause(*if_not_exists);
            format!("CREATE PLACEMENT POLICY {condition}{} {policy};", policy.name)
        }
        TableCommand::AlterPolicy { policy, if_exists } => {
            let condition = if_exists_clause(*if_exists);
            format!("ALTER PLACEMENT POLICY {condition}{} {policy};", policy.name)
        }
        TableCommand::DropPolicy { name, if_exists } => {
            format!("DROP PLACEMENT POLICY {}{name};", if_exists_clause(*if_exists))
        }
        TableCommand::Place { table, policy } => {
            let policy = policy.as_deref().unwrap_or("DEFAULT");
            format!("ALTER TABLE {table} PLACEMENT POLICY = {policy};")
        }
    }
}

/// The text of `ALTER … SET TIFLASH REPLICA`.
pub(crate) fn set_tiflash_replica(change: &TiflashChange) -> String {
    let TiflashChange { scope, count, location_labels } = change;
    let keyword = match scope {
        TableScope::Table(_) => "TABLE",
        TableScope::Database(_) => "DATABASE",
    };
    let labels = if location_labels.is_empty() {
        String::new()
    } else {
        format!(" LOCATION LABELS '{}'", location_labels.join("', '"))
    };
    format!("ALTER {keyword} {} SET TIFLASH REPLICA {count}{labels};", scope.name())
}

fn if_not_exists_clause(has_clause: bool) -> &'static str {
    if has_clause { "IF NOT EXISTS " } else { "" }
}

fn if_exists_clause(has_clause: bool) -> &'static str {
    if has_clause { "IF EXISTS " } else { "" }
}

/// The text of a query that counts rows.
pub(crate) fn count_rows(table: &str, from: ReadFrom) -> String {
    let name = table.split_once('.').map_or(table, |(_, name)| name);
    let hint = match from {
        ReadFrom::TiKv => String::new(),
        ReadFrom::TiFlash => format!("/*+ READ_FROM_STORAGE(TIFLASH[{name}]) */ "),
    };
    format!("SELECT {hint}COUNT(*) FROM {table};")
}

/// Parses a `SELECT`. Only `information_schema`'s cluster tables and `COUNT(*)` of a user's table
/// are simulated.
fn parse_select(statement: &mut Statement<'_>) -> Result<Query, ParseError> {
    statement.expect_keyword("select")?;
    // `/*+` begins an optimizer hint.
    if statement.skip_keyword("/*+") {
        return parse_hinted_count(statement);
    }
    // `table_of` recognises the simulated tables of `information_schema`.
    if let Some(table) = select::table_of(statement) {
        return select::parse_select(statement, table).map(Query::Select);
    }
    // Of any other table, only `COUNT(*)` is simulated.
    if !statement.skip_keyword("count")
        && let Some((token, source)) = statement.source_table()
    {
        return Err(token.error(Problem::NotModelled(nearest_query(&source))));
    }
    let table = parse_counted_table(statement)?;
    Ok(Query::CountRows { table, from: ReadFrom::TiKv })
}

/// Parses `(*) FROM t` after `SELECT COUNT`, and returns the table.
fn parse_counted_table(statement: &mut Statement<'_>) -> Result<String, ParseError> {
    statement.expect_keyword("(")?;
    if !statement.skip_keyword("*") {
        statement.expect_keyword("1")?;
    }
    statement.expect_keyword(")")?;
    statement.expect_keyword("from")?;
    statement.table()
}

/// Parses the rest of a count after `SELECT /*+`. The only supported hint chooses the engine from
/// which the counted table is read.
fn parse_hinted_count(statement: &mut Statement<'_>) -> Result<Query, ParseError> {
    statement.expect_keyword("read_from_storage")?;
    statement.expect_keyword("(")?;
    let from = if statement.skip_keyword("tikv") {
        ReadFrom::TiKv
    } else {
        statement.expect_keyword("tiflash")?;
        ReadFrom::TiFlash
    };
    statement.expect_keyword("[")?;
    let hinted = statement.token()?;
    for word in ["]", ")", "*/", "count"] {
        statement.expect_keyword(word)?;
    }
    let table = parse_counted_table(statement)?;

    // The hint has to name the counted table, without its database.
    let bare_name = table.rsplit('.').next().unwrap_or_default();
    if !name(hinted.text).is_some_and(|hinted| bare_name.eq_ignore_ascii_case(hinted)) {
        return Err(hinted.expected("expect-hinted-table"));
    }
    Ok(Query::CountRows { table, from })
}

/// The simulated statement that comes nearest to one that the console cannot read.
fn nearest_statement(statement: &Statement<'_>) -> String {
    if statement.leading_words_of("select") > 0 {
        if let Some(table) = select::table_of(statement) {
            return Select::all(table).to_string();
        }
        if let Some((_, source)) = statement.source_table() {
            return nearest_query(&source);
        }
    }

    // Take the row that begins most alike. All rows of `ALTER TABLE` do, so other words count too.
    let likeness = |syntax: &Syntax| {
        let shared_words = syntax.arguments.split(' ').filter(|word| statement.contains(word));
        (statement.leading_words_of(syntax.words), shared_words.count())
    };
    let rows = SYNTAX.iter().chain(policies::SYNTAX);
    let nearest = rows.min_by_key(|syntax| Reverse(likeness(syntax)));
    nearest.expect("the grammar has statements").usage()
}

/// The simulated query that comes nearest to one on `source`, which is none of the simulated tables
/// of `information_schema`.
fn nearest_query(source: &str) -> String {
    let is_user_table =
        source.split_once('.').is_none_or(|(schema, _)| !SYSTEM_SCHEMAS.contains(&schema));
    if is_user_table {
        format!("SELECT COUNT(*) FROM {source};")
    } else {
        "SELECT * FROM information_schema.tikv_store_status;".to_owned()
    }
}
