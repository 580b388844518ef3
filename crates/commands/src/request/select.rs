//! [`Select`]: the columns and rows that a query asks of a table of `information_schema`.

use std::fmt;

use sim::tidb::infoschema::InfoTable;

use crate::read::words::is_decimal;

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
    pub conditions: Vec<(usize, SqlComparison, String)>,
    /// `ORDER BY`: a column, and whether the largest comes first.
    pub order: Option<(usize, bool)>,
    pub limit: Option<u64>,
    /// `\G`: print each column on its own line.
    pub vertical: bool,
}

/// How a value is compared with what stands in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SqlComparison {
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

impl SqlComparison {
    fn sign(self) -> &'static str {
        match self {
            SqlComparison::Equal => "=",
            SqlComparison::NotEqual => "!=",
            SqlComparison::Less => "<",
            SqlComparison::AtMost => "<=",
            SqlComparison::Greater => ">",
            SqlComparison::AtLeast => ">=",
            SqlComparison::Like => "LIKE",
            SqlComparison::In => "IN",
        }
    }
}

impl Select {
    /// `SELECT * FROM` the table, without any clause.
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
    pub fn with(mut self, column: usize, comparison: SqlComparison, value: String) -> Select {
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

    /// The right-hand side of a condition as SQL. For `IN`, `value` is a comma-separated list.
    fn operand(&self, column: usize, comparison: SqlComparison, value: &str) -> String {
        match comparison {
            SqlComparison::In => {
                let values: Vec<String> =
                    value.split(',').map(|value| self.literal(column, value)).collect();
                format!("({})", values.join(", "))
            }
            SqlComparison::Like => format!("'{value}'"),
            SqlComparison::Equal
            | SqlComparison::NotEqual
            | SqlComparison::Less
            | SqlComparison::AtMost
            | SqlComparison::Greater
            | SqlComparison::AtLeast => self.literal(column, value),
        }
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
            let operand = self.operand(*column, *comparison, value);
            write!(f, " {word} {} {} {operand}", self.name(*column), comparison.sign())?;
        }

        // A count beside columns is always grouped by those columns.
        if self.count && !self.columns.is_empty() {
            write!(f, " GROUP BY {}", self.names(&self.columns))?;
        }
        if let Some((column, is_descending)) = self.order {
            let direction = if is_descending { " DESC" } else { "" };
            write!(f, " ORDER BY {}{direction}", self.name(column))?;
        }
        if let Some(limit) = self.limit {
            write!(f, " LIMIT {limit}")?;
        }
        f.write_str(if self.vertical { "\\G" } else { ";" })
    }
}
