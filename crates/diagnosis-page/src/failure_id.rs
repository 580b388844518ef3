//! Names a failure of the table "Which failures can the cluster survive?" in the page's HTML, so
//! that a click can open it in the playground.

use std::fmt;

use diagnosis::survival::{Failure, Survival};

/// Names a failure in a button's attribute `data-try`. All numbers are indexes.
#[derive(Clone, Copy)]
pub(crate) enum FailureId {
    /// The example of a row.
    Row(usize),
    /// The worst case of a red cell.
    Cell { row: usize, column: usize },
    /// A group of the widest level.
    Group(usize),
}

impl FailureId {
    /// Parses the text that `Display` writes.
    pub(crate) fn parse(text: &str) -> Option<FailureId> {
        match text.split(':').collect::<Vec<_>>()[..] {
            ["row", row] => Some(FailureId::Row(row.parse().ok()?)),
            ["cell", row, column] => {
                Some(FailureId::Cell { row: row.parse().ok()?, column: column.parse().ok()? })
            }
            ["group", group] => Some(FailureId::Group(group.parse().ok()?)),
            _ => None,
        }
    }

    pub(crate) fn failure(self, survival: &Survival) -> Option<Failure> {
        match self {
            FailureId::Row(row) => Some(survival.rows.get(row)?.example.clone()),
            FailureId::Cell { row, column } => {
                let (_, outcome) = *survival.rows.get(row)?.cells().get(column)?;
                Some(outcome.loss()?.failure.clone())
            }
            FailureId::Group(group) => {
                let level = survival.nodes.widest_level()?;
                let (name, _size) = survival.nodes.groups(&level).into_iter().nth(group)?;
                Some(survival.nodes.failure(&level, vec![name]))
            }
        }
    }
}

impl fmt::Display for FailureId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FailureId::Row(row) => write!(f, "row:{row}"),
            FailureId::Cell { row, column } => write!(f, "cell:{row}:{column}"),
            FailureId::Group(group) => write!(f, "group:{group}"),
        }
    }
}
