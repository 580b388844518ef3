//! Lines up the cells of a table for a terminal.

use unicode_width::UnicodeWidthStr;

/// One line for each row, with the cells padded so that the columns line up.
pub(super) fn aligned(rows: &[Vec<String>]) -> Vec<String> {
    let widest = |column: usize| rows.iter().map(|row| row[column].width()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..rows.first().map_or(0, Vec::len)).map(widest).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths);
        let cells =
            cells.map(|(cell, widest)| format!("{cell}{}", " ".repeat(widest - cell.width())));
        cells.collect::<Vec<_>>().join("   ").trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}
