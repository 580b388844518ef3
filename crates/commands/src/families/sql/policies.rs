//! SQL about placement policies: on which stores the replicas of a table are.

use sim::TableCommand;
use sim::policy::{PlacementPolicy, PolicyOption};

use crate::families::sql::statement::Statement;
use crate::grammar::menu_item::{MenuGroup, MenuItemSpec, MenuKind, offer, run};
use crate::grammar::pattern::Slot;
use crate::grammar::syntax::{Syntax, sql};
use crate::grammar::when;
use crate::read::error::ParseError;
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    sql("CREATE PLACEMENT POLICY", "NAME VALUE…;", "command-create-policy"),
    sql("ALTER PLACEMENT POLICY", "NAME VALUE…;", "command-alter-policy"),
    sql("DROP PLACEMENT POLICY", "NAME;", "command-drop-policy"),
    sql("ALTER TABLE", "TABLE PLACEMENT POLICY = NAME;", "command-place-table"),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Cluster], MenuGroup::Table, "command-create-policy", when::always,
        |_| run(TableCommand::CreatePolicy { policy: example(), if_not_exists: false }))
        .edit(Slot::Name),
    offer(&[MenuKind::Cluster], MenuGroup::Table, "command-alter-policy", when::always,
        |_| run(TableCommand::AlterPolicy { policy: example(), if_exists: false }))
        .edit(Slot::Name),
    offer(&[MenuKind::Cluster], MenuGroup::Table, "command-drop-policy", when::always,
        |_| run(TableCommand::DropPolicy { name: example().name, if_exists: false }))
        .edit(Slot::Name),
    offer(&[MenuKind::Table], MenuGroup::Replicas, "command-place-table", when::always, |ctx| {
        run(TableCommand::Place { table: ctx.table()?, policy: Some(example().name) })
    }).edit(Slot::Name),
];

fn example() -> PlacementPolicy {
    let options = vec![(PolicyOption::Constraints, "[+zone=z1]".to_owned())];
    PlacementPolicy { name: "p1".to_owned(), options }
}

/// Parses a policy's name and options. At least one option is required, and one after each comma.
pub(crate) fn parse_policy(statement: &mut Statement<'_>) -> Result<PlacementPolicy, ParseError> {
    let name = statement.name()?;
    let mut options = Vec::new();
    let next_option = |statement: &mut Statement<'_>| {
        PolicyOption::ALL.into_iter().find(|option| statement.skip_keyword(option.name()))
    };
    let mut needs_option = true;
    while let Some(option) = next_option(statement) {
        // Both the `=` and the comma are optional.
        statement.skip_keyword("=");
        let value = if option.is_number() {
            statement.count()?.to_string()
        } else {
            statement.quoted_string()?
        };
        options.push((option, value));
        needs_option = statement.skip_keyword(",");
    }

    if needs_option {
        return Err(statement.unread());
    }
    Ok(PlacementPolicy { name, options })
}

/// Parses the policy name after `ALTER TABLE t PLACEMENT POLICY`. `DEFAULT` removes the table's
/// policy.
pub(crate) fn parse_table_policy(
    table: String,
    statement: &mut Statement<'_>,
) -> Result<Request, ParseError> {
    statement.skip_keyword("=");
    let name = statement.name()?;
    let policy = if name == "default" { None } else { Some(name) };
    ok_command(TableCommand::Place { table, policy })
}
