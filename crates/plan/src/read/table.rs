//! Tables as MySQL's client prints them: drawn with lines, with tabs between the cells, or with a
//! line for each cell after `\G`.

use jiff::civil::{DateTime, date};

/// The table that is being read.
#[derive(Default)]
pub(super) struct Table {
    columns: Vec<String>,
    /// The cells of a row that has a line for each.
    stacked: Vec<String>,
    is_stacked: bool,
    /// Whether the next cell is the first of its row.
    begins: bool,
}

/// A row: its cells by the names of the columns. A cell that was cut is missing.
pub(super) struct PrintedRow<'a> {
    columns: &'a [String],
    cells: Vec<&'a str>,
}

impl<'a> PrintedRow<'a> {
    /// Whether there is a cell for each column.
    pub(super) fn is_whole(&self) -> bool {
        self.columns.len() <= self.cells.len()
    }

    /// A cell that is not NULL, by one of the names that its column has in different tables.
    pub(super) fn get(&self, names: &[&str]) -> Option<&'a str> {
        let is_named = |column: &String| names.iter().any(|name| column.eq_ignore_ascii_case(name));
        let at = self.columns.iter().position(is_named)?;
        self.cells.get(at).copied().filter(|cell| !matches!(*cell, "NULL" | ""))
    }

    /// A cell as a string that can be printed.
    pub(super) fn string(&self, names: &[&str]) -> Option<String> {
        self.get(names).map(super::printable)
    }

    /// A cell without the quoting that a spreadsheet adds to text with quotes.
    pub(super) fn unquoted(&self, names: &[&str]) -> Option<String> {
        let cell = self.get(names)?;
        let inner = cell.strip_prefix('"').and_then(|cell| cell.strip_suffix('"'));
        Some(inner.map_or_else(|| cell.to_owned(), |inner| inner.replace("\"\"", "\"")))
    }

    /// A DATETIME in milliseconds since 1970, in its own time zone. Spreadsheets drop the seconds,
    /// and such a time is too coarse to tell whether a store is silent.
    pub(super) fn millis(&self, names: &[&str]) -> Option<u64> {
        let cell = self.get(names).filter(|cell| cell.matches(':').count() == 2)?;
        let since = cell.parse::<DateTime>().ok()?.duration_since(date(1970, 1, 1).into());
        since.as_millis().try_into().ok()
    }

    /// A number.
    pub(super) fn number(&self, names: &[&str]) -> Option<u64> {
        self.get(names)?.parse().ok()
    }
}

impl Table {
    /// Whether the next line may be a cell of a row that has a line for each.
    pub(super) fn is_stacked(&self) -> bool {
        self.is_stacked
    }

    /// Whether this line is such a cell.
    pub(super) fn is_stacked_cell(&self, line: &[u8]) -> bool {
        self.is_stacked
            && String::from_utf8_lossy(line)
                .split_once(": ")
                .is_some_and(|(column, _)| is_name(column.trim_start()))
    }

    /// Takes in a line; the row that ends with it, if one does.
    pub(super) fn line<'a>(&'a mut self, line: &'a str) -> Option<PrintedRow<'a>> {
        let line = line.trim();
        if line.starts_with("***") {
            let has_row = self.is_stacked && !self.begins;
            (self.is_stacked, self.begins) = (true, true);
            return has_row.then(|| self.stack());
        }
        if self.is_stacked {
            let cell = line.split_once(':').filter(|(column, _)| is_name(column));
            let Some((column, cell)) = cell else { return self.end() };
            if std::mem::take(&mut self.begins) {
                self.columns.clear();
                self.stacked.clear();
            }
            self.columns.push(column.to_owned());
            self.stacked.push(cell.trim().to_owned());
            return None;
        }
        if line.starts_with("+-") {
            return None;
        }
        let cells: Vec<&str> = match line.strip_prefix('|') {
            // What follows the last line of a row was cut.
            Some(drawn) => {
                let whole = drawn.rsplit_once('|').map(|(cells, _)| cells.split('|'));
                whole.into_iter().flatten().map(str::trim).collect()
            }
            None => line.split('\t').map(str::trim).collect(),
        };
        let is_cut = line.strip_prefix('|').is_some_and(|drawn| !drawn.ends_with('|'));
        let has_number = cells.iter().any(|cell| cell.starts_with(|c: char| c.is_ascii_digit()));
        // Every table of use has ids, and so a number in each row but the names of the columns.
        if !is_cut && !has_number {
            self.columns = cells.into_iter().map(str::to_owned).collect();
            return None;
        }
        Some(PrintedRow { columns: &self.columns, cells })
    }

    /// The last row, where it has a line for each cell.
    pub(super) fn end(&mut self) -> Option<PrintedRow<'_>> {
        let has_row = self.is_stacked && !self.begins;
        self.is_stacked = false;
        has_row.then(|| self.stack())
    }

    fn stack(&self) -> PrintedRow<'_> {
        PrintedRow {
            columns: &self.columns,
            cells: self.stacked.iter().map(String::as_str).collect(),
        }
    }
}

fn is_name(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_alphabetic() || byte == b'_')
}
