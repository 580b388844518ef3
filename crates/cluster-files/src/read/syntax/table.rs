//! Parses SQL results, line by line, in the three formats that clients print and export:
//!
//! - *drawn*: cells between `|`, with *borders* such as `+---+` from MySQL or `|---|` in Markdown;
//! - *separated*: CSV and the like;
//! - *vertical*: a line for each cell, as after `\G`.
//!
//! A table is *cut* if rows or cells may be missing. Rows and the end of a table are reported as
//! events. A row of an unknown table is reported without columns.

use csv_core::{ReadRecordResult, ReaderBuilder};
use jiff::civil::{DateTime, date};

use super::units;

/// Every useful result has one of these columns.
const ID_COLUMNS: [&str; 5] =
    ["STORE_ID", "REGION_ID", "TABLE_ID", "TIDB_TABLE_ID", "TIDB_PARTITION_ID"];
const SEPARATORS: [u8; 4] = *b"\t,;|";
/// How clients and exporters write NULL.
const NULLS: [&str; 6] = ["", "NULL", "\\N", "<null>", "(null)", "[NULL]"];
/// The longest record with line breaks in its cells, and the most cells in a row.
const MAX_RECORD_BYTES: usize = 1 << 16;
const MAX_CELLS: usize = 1 << 10;
/// How many more cells than columns a separated row may have and still be parsed.
const SPARE_CELLS: usize = 8;

/// A row: its cells by the names of the columns. A cell that was cut is missing.
#[derive(Clone, Copy)]
pub(crate) struct PrintedRow<'a> {
    pub(crate) columns: &'a [String],
    pub(crate) cells: &'a [&'a str],
}

impl<'a> PrintedRow<'a> {
    /// Whether there is a cell for each column.
    pub(crate) fn is_complete(self) -> bool {
        self.cells.len() >= self.columns.len()
    }

    fn position(self, name: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.eq_ignore_ascii_case(name))
    }

    pub(crate) fn has_column(self, name: &str) -> bool {
        self.position(name).is_some()
    }

    /// The cell in this column, which is empty for NULL. `None` if the column or cell is missing.
    pub(crate) fn cell(self, name: &str) -> Option<&'a str> {
        let cell = *self.cells.get(self.position(name)?)?;
        // In `LABEL`, JSON's `null` says that a store has no labels.
        let is_null = NULLS.contains(&cell) || cell == "null" && name != "LABEL";
        Some(if is_null { "" } else { cell })
    }

    /// A cell that is not NULL.
    pub(crate) fn get(self, name: &str) -> Option<&'a str> {
        self.cell(name).filter(|cell| !cell.is_empty())
    }

    /// A cell as a string that can be printed.
    pub(crate) fn string(self, name: &str) -> Option<String> {
        self.get(name).map(crate::read::to_printable)
    }

    /// A DATETIME in milliseconds since 1970, in its own time zone. Spreadsheets drop the seconds,
    /// and such a time is too coarse to tell whether a store is silent.
    pub(crate) fn datetime_ms(self, name: &str) -> Option<u64> {
        let cell = self.get(name).filter(|cell| cell.matches(':').count() == 2)?;
        let time: DateTime = cell.trim_end_matches('Z').parse().ok()?;
        time.duration_since(date(1970, 1, 1).into()).as_millis().try_into().ok()
    }

    pub(crate) fn number(self, name: &str) -> Option<u64> {
        units::parse_integer(self.get(name)?)
    }

    /// A boolean, which some exporters write as a word.
    pub(crate) fn flag(self, name: &str) -> Option<bool> {
        match self.get(name)? {
            "1" | "1.0" | "true" | "TRUE" => Some(true),
            "0" | "0.0" | "false" | "FALSE" => Some(false),
            _ => None,
        }
    }
}

/// An item that the parser has found. Only `Row` has usable cells.
pub(crate) enum TableEvent<'a> {
    Row(PrintedRow<'a>),
    /// A row with more cells than there are columns.
    Unreadable(PrintedRow<'a>),
    /// The table has ended. `header` has only the columns.
    End {
        header: PrintedRow<'a>,
        is_complete: bool,
        /// Whether a border or a count follows the last row. Without one, a table that was cut
        /// between two rows looks complete.
        has_closing_line: bool,
    },
}

type EventHandler<'a> = &'a mut dyn FnMut(TableEvent<'_>);

#[derive(Default)]
enum TableFormat {
    #[default]
    None,
    Drawn {
        /// The number of `+--` borders since the header or the last row.
        borders: u64,
        /// Whether there was any `+--` border.
        is_boxed: bool,
        /// Whether there was a `|--` border.
        is_markdown: bool,
    },
    Separated {
        separator: u8,
        csv: Box<csv_core::Reader>,
        /// Whether a space follows each comma.
        is_spaced: bool,
        /// The lines so far of a row that has a line break inside quotes.
        record: String,
    },
    /// The names and cells of the row so far.
    Vertical(Vec<(String, String)>),
}

/// The state of the table that is being read, if any.
#[derive(Default)]
pub(crate) struct TableParser {
    format: TableFormat,
    columns: Vec<String>,
    row_count: u64,
    is_cut: bool,
    /// Whether the last line that was not blank belonged to the table.
    owns_last_line: bool,
}

impl TableParser {
    /// Whether a line belongs to a separated or vertical table, although it may look like something
    /// else. Lines of drawn tables need no such test, as their `|` shows them. `head` is the
    /// beginning of the line, and `is_last` says that the input ends in it.
    pub(crate) fn claims_line(&mut self, head: &[u8], is_last: bool) -> bool {
        let first_byte = head.trim_ascii_start().first();
        let claims = match &self.format {
            // A quoted cell goes on in this line.
            TableFormat::Separated { record, .. } if !record.is_empty() => true,
            // A blank line does not interrupt the table.
            _ if first_byte.is_none() => return false,
            // JSON, or a log line.
            _ if matches!(first_byte, Some(b'{' | b'[')) => false,
            TableFormat::Vertical(_)
                if parse_vertical_cell(&String::from_utf8_lossy(head)).is_some() =>
            {
                true
            }
            // Another row, or the header of the next table.
            TableFormat::Separated { separator, .. } => {
                self.is_separated_row(head, *separator, is_last)
                    || parse_separated_header(head).is_some()
            }
            TableFormat::None | TableFormat::Drawn { .. } | TableFormat::Vertical(_) => {
                parse_separated_header(head).is_some()
            }
        };
        self.owns_last_line = claims;
        claims
    }

    /// Whether a line is a row of the open table, whose cells are separated by `separator`.
    fn is_separated_row(&self, head: &[u8], separator: u8, is_last: bool) -> bool {
        let cells = 1 + head.iter().filter(|byte| **byte == separator).count();
        if cells == self.columns.len() {
            return true;
        }

        // A line with too few cells may be a row that was cut, but only if it directly follows a
        // line of the table. It must also have a separator, or be the last line of the input.
        let may_be_cut_row = self.owns_last_line && (cells > 1 || is_last);
        if cells < self.columns.len() && !may_be_cut_row {
            return false;
        }
        // A command or a footer may contain the separator, too.
        let line = String::from_utf8_lossy(head);
        !super::line::is_command(&line) && parse_row_count(&line).is_none()
    }

    /// Whether a table is being read.
    pub(crate) fn is_open(&self) -> bool {
        !matches!(self.format, TableFormat::None)
    }

    /// Parses a line of a table in any format. `is_last` says that the input ends in the line.
    pub(crate) fn parse_line(&mut self, line: &str, is_last: bool, emit: EventHandler<'_>) {
        self.owns_last_line = true;
        if matches!(&self.format, TableFormat::Separated { record, .. } if !record.is_empty()) {
            // A quoted cell goes on in this line.
            return self.parse_separated_line(line, emit);
        }

        // First try the vertical and the drawn format. Ignore Markdown's quote marks.
        let trimmed = line.trim_start_matches(['>', ' ']).trim();
        if trimmed.starts_with("***") {
            return self.begin_vertical_row(trimmed, emit);
        }
        if let (TableFormat::Vertical(cells), Some((name, cell))) =
            (&mut self.format, parse_vertical_cell(line))
        {
            if cells.len() < MAX_CELLS {
                cells.push((name.to_owned(), cell.to_owned()));
            }
            return;
        }
        let is_border =
            trimmed.contains('-') && trimmed.bytes().all(|byte| b"-+|: ".contains(&byte));
        if is_border {
            return self.note_border(trimmed);
        }
        if let Some(drawn) = trimmed.strip_prefix('|') {
            return self.parse_drawn_line(drawn, emit);
        }
        self.parse_undrawn_line(line, is_last, emit);
    }

    /// Parses a line that is neither vertical nor drawn: the header of a separated table, one of
    /// its rows, or a line of an unknown table.
    fn parse_undrawn_line(&mut self, line: &str, is_last: bool, emit: EventHandler<'_>) {
        // In joined files, the header of an unknown result may directly follow another result.
        let is_unknown_header =
            !is_last && line.contains('\t') && line.split('\t').all(looks_like_column_name);
        if let Some((separator, columns)) = parse_separated_header(line.as_bytes()) {
            let csv = Box::new(ReaderBuilder::new().delimiter(separator).build());
            let is_spaced = line.contains(", ");
            let format =
                TableFormat::Separated { separator, csv, is_spaced, record: String::new() };
            self.begin(format, columns, emit);
            // If the input ends in the header, more columns and rows may have followed.
            self.is_cut = is_last;
        } else if is_unknown_header || !matches!(self.format, TableFormat::Separated { .. }) {
            // The line belongs to an unknown table, and is reported as a row without columns.
            self.end(None, emit);
            emit(TableEvent::Row(PrintedRow { columns: &[], cells: &[] }));
        } else {
            self.parse_separated_line(line, emit);
        }
    }

    /// Ends the table, if one is open. `row_count` is from the client's line `3 rows in set`.
    /// Without it, the format has to show whether the table is complete.
    pub(crate) fn end(&mut self, row_count: Option<u64>, emit: EventHandler<'_>) {
        self.end_vertical_row(emit);
        let has_end = match &self.format {
            TableFormat::None => return,
            TableFormat::Drawn { borders, is_boxed: true, .. } => self.has_bottom_border(*borders),
            // Without a box, nothing marks the end. A header alone may have been cut.
            TableFormat::Drawn { is_markdown, .. } => *is_markdown || self.row_count > 0,
            TableFormat::Separated { record, .. } => record.is_empty(),
            TableFormat::Vertical(_) => true,
        };
        // The client's row count is better evidence than the format, if there is one.
        let is_complete =
            !self.is_cut && row_count.map_or(has_end, |count| count == self.row_count);
        let has_closing_line =
            row_count.is_some() || matches!(self.format, TableFormat::Drawn { is_boxed: true, .. });
        let header = PrintedRow { columns: &self.columns, cells: &[] };
        emit(TableEvent::End { header, is_complete, has_closing_line });
        *self = TableParser::default();
    }

    /// Whether this many borders since the last row include the table's bottom border. Without a
    /// row, the first border is the one below the header.
    fn has_bottom_border(&self, borders: u64) -> bool {
        if self.row_count == 0 { borders > 1 } else { borders > 0 }
    }

    /// Ends the open table, if any, and begins one with these columns.
    fn begin(&mut self, format: TableFormat, columns: Vec<String>, emit: EventHandler<'_>) {
        self.end(None, emit);
        *self = TableParser { format, columns, owns_last_line: true, ..TableParser::default() };
    }

    /// Counts a row and emits it. A row with missing cells marks the table as cut.
    fn emit_row(&mut self, cells: &[&str], emit: EventHandler<'_>) {
        self.row_count += 1;
        let row = PrintedRow { columns: &self.columns, cells };
        self.is_cut |= !row.is_complete();
        // Surplus cells are harmless if they are empty.
        let is_too_long = cells.iter().skip(self.columns.len()).any(|cell| !cell.is_empty());
        emit(if is_too_long { TableEvent::Unreadable(row) } else { TableEvent::Row(row) });
    }

    /// Records a border of a drawn table, by which `end` tells whether the table is complete. A
    /// Markdown border that does not span all columns was cut, and is ignored.
    fn note_border(&mut self, line: &str) {
        if let TableFormat::Drawn { borders, is_boxed, is_markdown } = &mut self.format {
            let is_box = line.starts_with('+');
            *borders += u64::from(is_box);
            *is_boxed |= is_box;
            // A whole Markdown border has one `|` more than there are columns.
            *is_markdown |=
                !is_box && line.ends_with('|') && line.matches('|').count() > self.columns.len();
        }
    }

    /// Parses a header or a row of a drawn table. `line` begins after the first `|`.
    fn parse_drawn_line(&mut self, line: &str, emit: EventHandler<'_>) {
        let (cells, is_line_cut) = split_drawn_line(line, self.columns.len());
        if !is_line_cut && self.is_drawn_header(&cells) {
            // A new table begins. The border just above its header is its top, so it must not
            // count as the bottom border of the previous table.
            if let TableFormat::Drawn { borders, .. } = &mut self.format {
                *borders = borders.saturating_sub(1);
            }
            let format = TableFormat::Drawn { borders: 0, is_boxed: false, is_markdown: false };
            return self.begin(format, cells, emit);
        }

        let TableFormat::Drawn { borders, .. } = &mut self.format else {
            // No drawn table is open, so this row has no header. If a table without rows is open,
            // its "header" was really the rest of a drawn one whose beginning was cut.
            self.is_cut |= self.row_count == 0;
            self.end(None, emit);
            return emit(TableEvent::Row(PrintedRow { columns: &[], cells: &[] }));
        };
        *borders = 0;
        self.is_cut |= is_line_cut;
        self.emit_row(&cells.iter().map(String::as_str).collect::<Vec<_>>(), emit);
    }

    /// Whether the cells of a drawn line are a header. While a drawn table is open, they must look
    /// like known column names, as they could also be one of its rows.
    fn is_drawn_header(&self, cells: &[String]) -> bool {
        // No column name begins with a digit, and almost every row has an ID.
        if cells.iter().any(|cell| cell.starts_with(|c: char| c.is_ascii_digit())) {
            return false;
        }
        let is_in_table = match self.format {
            TableFormat::Drawn { borders, .. } => !self.has_bottom_border(borders),
            TableFormat::None | TableFormat::Separated { .. } | TableFormat::Vertical(_) => false,
        };
        !is_in_table
            || cells.iter().any(|cell| is_id_column(cell))
            || cells.iter().all(|cell| looks_like_column_name(cell))
    }

    /// Parses a row of a separated table. A row whose quoted cell has a line break is collected in
    /// `record` until it ends.
    fn parse_separated_line(&mut self, line: &str, emit: EventHandler<'_>) {
        let TableFormat::Separated { csv, record, is_spaced, .. } = &mut self.format else {
            return;
        };
        let is_continued = !record.is_empty();
        // A space before a quote would make it part of the cell.
        let line = &if *is_spaced { line.replace(", \"", ",\"") } else { line.to_owned() };
        record.extend([line.trim_end_matches('\r'), "\n"]);
        // While a quoted cell is open, skip parsing until a line has a quote that may close it.
        // Parsing the whole record again for each line would take quadratic time.
        if is_continued && !line.contains('"') && record.len() < MAX_RECORD_BYTES {
            return;
        }

        // The CSV parser writes the unquoted cells to `text`, and where each one ends to `ends`.
        let mut text = vec![0; record.len()];
        let mut ends = vec![0; self.columns.len() + SPARE_CELLS];
        csv.reset();
        let (result, bytes_read, _, cell_count) =
            csv.read_record(record.as_bytes(), &mut text, &mut ends);
        if result == ReadRecordResult::InputEmpty && record.len() < MAX_RECORD_BYTES {
            // A quote is still open.
            return;
        }
        let is_record = result == ReadRecordResult::Record && bytes_read == record.len();
        record.clear();
        if !is_record {
            // The record is too long, or has too many cells.
            self.row_count += 1;
            return emit(TableEvent::Unreadable(PrintedRow { columns: &self.columns, cells: &[] }));
        }

        let mut cells = split_at_ends(&text, &ends[..cell_count]);
        // Spreadsheets add unnamed columns and empty rows. A row that lacks only unnamed columns is
        // not cut, so pad it. An empty row is dropped.
        if self.columns.get(cell_count..).is_some_and(|rest| rest.iter().all(String::is_empty)) {
            cells.resize(self.columns.len(), "");
        }
        if cells.iter().any(|cell| !cell.is_empty()) {
            self.emit_row(&cells, emit);
        }
    }

    /// Handles a line such as `*** 2. row ***`. Row 1 begins a new table, and a skipped number
    /// means that the table is cut.
    fn begin_vertical_row(&mut self, line: &str, emit: EventHandler<'_>) {
        let number = line.trim_start_matches(['*', ' ']).split('.').next().unwrap_or_default();
        let number: Option<u64> = number.parse().ok();
        if number == Some(1) || !matches!(self.format, TableFormat::Vertical(_)) {
            self.begin(TableFormat::Vertical(Vec::new()), Vec::new(), emit);
        } else {
            self.end_vertical_row(emit);
        }
        self.is_cut |= number != Some(self.row_count + 1);
    }

    /// Emits the cells collected for a vertical row, if the table is vertical.
    fn end_vertical_row(&mut self, emit: EventHandler<'_>) {
        let TableFormat::Vertical(cells) = &mut self.format else { return };
        let (names, cells): (Vec<String>, Vec<String>) = std::mem::take(cells).into_iter().unzip();
        // The first row sets the columns. A later row may have fewer, and then is cut itself. If it
        // has other columns, an earlier row or this one was cut.
        if self.row_count == 0 || !self.columns.starts_with(&names) {
            self.is_cut |= self.row_count != 0;
            self.columns = names;
        }
        self.emit_row(&cells.iter().map(String::as_str).collect::<Vec<_>>(), emit);
    }
}

/// Splits the CSV parser's output into trimmed cells. `ends` has the offset after each cell.
fn split_at_ends<'a>(text: &'a [u8], ends: &[usize]) -> Vec<&'a str> {
    let cell = |index: usize| {
        let start = index.checked_sub(1).map_or(0, |before| ends[before]);
        str::from_utf8(&text[start..ends[index]]).unwrap_or_default().trim()
    };
    (0..ends.len()).map(cell).collect()
}

/// Splits a drawn line, which begins after its first `|`, into trimmed cells. Also returns whether
/// the line was cut, which text after its last `|` shows.
fn split_drawn_line(line: &str, column_count: usize) -> (Vec<String>, bool) {
    // Markdown escapes a `|` in a cell. Hide those while splitting.
    let line = line.replace("\\|", "\0");
    let (complete, rest) = line.rsplit_once('|').unwrap_or(("", &line));
    let mut cells: Vec<&str> = complete.split('|').collect();
    // MySQL's client does not escape a `|` in a cell, which gives too many cells here. It pads the
    // real separators with spaces, so split at those instead if that gives the right number.
    if cells.len() > column_count && complete.split(" | ").count() == column_count {
        cells = complete.split(" | ").collect();
    }
    let cells = cells.iter().map(|cell| cell.trim().replace('\0', "|")).collect();
    (cells, !rest.is_empty())
}

/// The number in `3 rows in set`, or 0 for `Empty set`.
pub(crate) fn parse_row_count(line: &str) -> Option<u64> {
    let line = line.trim();
    if line.starts_with("Empty set") {
        return Some(0);
    }
    let (count, rest) = line.split_once(' ')?;
    let is_footer = rest.starts_with("rows in set") || rest.starts_with("row in set");
    if is_footer { count.parse().ok() } else { None }
}

/// The separator and the column names, if the line is the header of a separated table with a known
/// ID column.
fn parse_separated_header(line: &[u8]) -> Option<(u8, Vec<String>)> {
    let is_allowed = |byte: &u8| byte.is_ascii_graphic() || byte.is_ascii_whitespace();
    // A colon shows a member of JSON, and a leading `|` a drawn table.
    if line.contains(&b':') || !line.iter().all(is_allowed) || line.starts_with(b"|") {
        return None;
    }

    let line = str::from_utf8(line).ok()?.trim_end_matches('\r');
    let separator = SEPARATORS.into_iter().find(|byte| line.trim().as_bytes().contains(byte))?;
    let columns = || line.split(char::from(separator)).map(|name| name.trim().trim_matches('"'));
    // A number or a command among the cells shows that the line is no header.
    let is_header = columns().any(is_id_column)
        && columns().count() <= MAX_CELLS
        && !columns().any(|name| name.parse::<u64>().is_ok() || super::line::is_command(name));
    is_header.then(|| (separator, columns().map(str::to_owned).collect()))
}

/// The column name and the cell in a line such as `STORE_ID: 4` of a vertical table.
fn parse_vertical_cell(line: &str) -> Option<(&str, &str)> {
    let (name, cell) = line.split_once(':')?;
    let name = name.trim_start();
    let is_name_byte = |byte: u8| byte.is_ascii_alphanumeric() || b"_()*".contains(&byte);
    let is_name = name.starts_with(char::is_alphabetic) && name.bytes().all(is_name_byte);
    is_name.then(|| (name, cell.trim()))
}

fn is_id_column(name: &str) -> bool {
    ID_COLUMNS.iter().any(|key| key.eq_ignore_ascii_case(name))
}

/// Whether a cell looks like a column of `information_schema`, and not like a value.
fn looks_like_column_name(cell: &str) -> bool {
    let cell = cell.trim();
    !NULLS.contains(&cell) && cell.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_')
}
