//! The table of `regionscope contrast`: the final values of two clusters, side by side.

use std::borrow::Cow;
use std::io::{self, Write};

use anstyle::Style;
use textwrap::core::display_width;
use view::export::summary::ClusterSummary;

use super::names::{ClusterName, line_prefixes};
use crate::report::{self, ReportFact};
use crate::terminal::BOLD;
use crate::wrap::{fill, wrap_unindented};

const GAP: &str = "  ";

/// The narrowest column in which a value is still easy to read.
const MIN_COLUMN_WIDTH: usize = 16;

/// The value of a fact that only the other cluster has.
const ABSENT: &str = "–";

/// A fact, with its value in both clusters.
pub(super) struct Row {
    pub(super) name: String,
    pub(super) values: [String; 2],
}

impl Row {
    /// A row for each fact that either cluster has.
    pub(super) fn from_summaries([first, second]: &[ClusterSummary; 2]) -> Vec<Row> {
        let facts = [first, second].map(report::facts);
        let value = |facts: &[ReportFact], name: &str| {
            let fact = facts.iter().find(|(fact_name, _)| fact_name == name);
            fact.map_or(ABSENT.to_owned(), |(_, value)| value.clone())
        };

        let mut rows: Vec<Row> = Vec::new();
        for (name, _) in facts.iter().flatten() {
            if rows.iter().all(|row| row.name != *name) {
                let values = facts.each_ref().map(|facts| value(facts, name));
                rows.push(Row { name: name.clone(), values });
            }
        }
        rows
    }

    /// Whether the short report shows the row. A broken invariant puts every other result in doubt,
    /// so it is shown even if both clusters have it.
    pub(super) fn is_essential(&self) -> bool {
        self.differs() || self.name == report::BROKEN_INVARIANT
    }

    fn differs(&self) -> bool {
        // Only a cluster whose recovery has finished says that it has lost no writes.
        let [first, second] =
            self.values.each_ref().map(|value| if value == ABSENT { "none" } else { value });
        first != second
    }
}

/// Prints the rows within `width` columns, and nothing if there are none. Where some rows are the
/// same in both clusters, the others are bold.
pub(super) fn print(
    out: &mut impl Write,
    rows: &[Row],
    names: &[ClusterName; 2],
    width: usize,
) -> io::Result<()> {
    if rows.is_empty() {
        return Ok(());
    }
    writeln!(out)?;

    let name_width = rows.iter().map(|row| display_width(&row.name)).max().unwrap_or(0);
    let free_width = width.saturating_sub(name_width + 2 * GAP.len());
    if free_width < 2 * MIN_COLUMN_WIDTH {
        return print_stacked(out, rows, names, width);
    }

    // Each column gets half of the free width, and whatever the other does not need.
    let header =
        Row { name: String::new(), values: names.each_ref().map(|name| name.label.clone()) };
    let [first_needs, second_needs] = [0, 1].map(|column| {
        let widths = rows.iter().chain([&header]).map(|row| display_width(&row.values[column]));
        widths.max().unwrap_or(0)
    });
    let first_width = first_needs.min(free_width - second_needs.min(free_width / 2));
    let widths = [name_width, first_width, free_width - first_width];

    print_row(out, &header, widths, BOLD)?;
    let do_all_differ = rows.iter().all(Row::differs);
    for row in rows {
        let style = if row.differs() && !do_all_differ { BOLD } else { Style::new() };
        print_row(out, row, widths, style)?;
    }
    Ok(())
}

fn print_row(out: &mut impl Write, row: &Row, widths: [usize; 3], style: Style) -> io::Result<()> {
    let [name_width, first_width, second_width] = widths;
    let first_lines = wrap_unindented(&row.values[0], first_width);
    let second_lines = wrap_unindented(&row.values[1], second_width);
    for index in 0..first_lines.len().max(second_lines.len()) {
        let name = if index == 0 { row.name.as_str() } else { "" };
        let first = cell_line(&first_lines, index);
        let second = cell_line(&second_lines, index);
        let values = format!("{first:<first_width$}{GAP}{second}");
        writeln!(out, "{name:<name_width$}{GAP}{style}{}{style:#}", values.trim_end())?;
    }
    Ok(())
}

/// One line of a wrapped cell; empty if the cell has fewer lines.
fn cell_line<'a>(lines: &'a [Cow<'a, str>], index: usize) -> &'a str {
    lines.get(index).map_or("", AsRef::as_ref)
}

/// Prints each row's two values one below the other, for a terminal too narrow for columns.
fn print_stacked(
    out: &mut impl Write,
    rows: &[Row],
    names: &[ClusterName; 2],
    width: usize,
) -> io::Result<()> {
    for row in rows {
        writeln!(out, "{}", row.name)?;
        for (prefix, value) in line_prefixes(names).iter().zip(&row.values) {
            writeln!(out, "{}", fill(prefix, value, width))?;
        }
    }
    Ok(())
}
