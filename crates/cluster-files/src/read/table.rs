//! The results of SQL queries as clients print and export them: drawn with lines, in Markdown, with
//! a separator between the cells, or with a line for each cell after `\G`.

use csv_core::{ReadRecordResult, ReaderBuilder};
use jiff::civil::{DateTime, date};

use super::units;

/// Every result of use has one of these columns.
const KEYS: [&str; 5] = ["STORE_ID", "REGION_ID", "TABLE_ID", "TIDB_TABLE_ID", "TIDB_PARTITION_ID"];
const SEPARATORS: [u8; 4] = *b"\t,;|";
/// How clients and exporters write NULL.
const NULLS: [&str; 6] = ["", "NULL", "\\N", "<null>", "(null)", "[NULL]"];
/// The longest record with line breaks in its cells, and the most cells in a row.
const RECORD: usize = 1 << 16;
const CELLS: usize = 1 << 10;

/// A row: its cells by the names of the columns. A cell that was cut is missing.
#[derive(Clone, Copy)]
pub(super) struct PrintedRow<'a> {
    pub(super) columns: &'a [String],
    pub(super) cells: &'a [&'a str],
}

impl<'a> PrintedRow<'a> {
    /// Whether there is a cell for each column.
    pub(super) fn is_whole(self) -> bool {
        self.columns.len() <= self.cells.len()
    }

    fn position(self, name: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.eq_ignore_ascii_case(name))
    }

    pub(super) fn has(self, name: &str) -> bool {
        self.position(name).is_some()
    }

    /// A cell, which is empty for NULL.
    pub(super) fn cell(self, name: &str) -> Option<&'a str> {
        let cell = *self.cells.get(self.position(name)?)?;
        // In `LABEL`, JSON's `null` says that a store has no labels.
        let is_null = NULLS.contains(&cell) || cell == "null" && name != "LABEL";
        Some(if is_null { "" } else { cell })
    }

    /// A cell that is not NULL.
    pub(super) fn get(self, name: &str) -> Option<&'a str> {
        self.cell(name).filter(|cell| !cell.is_empty())
    }

    /// A cell as a string that can be printed.
    pub(super) fn string(self, name: &str) -> Option<String> {
        self.get(name).map(super::printable)
    }

    /// A DATETIME in milliseconds since 1970, in its own time zone. Spreadsheets drop the seconds,
    /// and such a time is too coarse to tell whether a store is silent.
    pub(super) fn millis(self, name: &str) -> Option<u64> {
        let cell = self.get(name).filter(|cell| cell.matches(':').count() == 2)?;
        let time: DateTime = cell.trim_end_matches('Z').parse().ok()?;
        time.duration_since(date(1970, 1, 1).into()).as_millis().try_into().ok()
    }

    pub(super) fn number(self, name: &str) -> Option<u64> {
        units::integer(self.get(name)?)
    }

    /// A truth value, which some exporters write as a word.
    pub(super) fn flag(self, name: &str) -> Option<bool> {
        match self.get(name)? {
            "1" | "1.0" | "true" | "TRUE" => Some(true),
            "0" | "0.0" | "false" | "FALSE" => Some(false),
            _ => None,
        }
    }
}

/// What a line of a table brings. Only `Row` has cells.
pub(super) enum Event<'a> {
    Row(PrintedRow<'a>),
    /// A row with more cells than there are columns.
    Unreadable(PrintedRow<'a>),
    End {
        header: PrintedRow<'a>,
        is_whole: bool,
    },
}

type Take<'a> = &'a mut dyn FnMut(Event<'_>);

#[derive(Default)]
enum Form {
    #[default]
    None,
    /// Between `|`. `rules` counts the lines of `+--` since the last row, `is_boxed` says that
    /// there was any, and `is_markdown` that there was a line of `|--`.
    Drawn { rules: u64, is_boxed: bool, is_markdown: bool },
    /// `is_spaced` says that a space follows each comma. `record` is the beginning of a row with a
    /// line break inside quotes.
    Separated { separator: u8, csv: Box<csv_core::Reader>, is_spaced: bool, record: String },
    /// The names and cells of the row so far.
    Stacked(Vec<(String, String)>),
}

/// The table that is being read.
#[derive(Default)]
pub(super) struct Table {
    form: Form,
    columns: Vec<String>,
    rows: u64,
    is_cut: bool,
    /// Whether the last line that was not blank belonged to the table.
    is_current: bool,
}

impl Table {
    /// Whether a line that begins like this is a header or a row, whatever else it looks like.
    /// `is_last` says that the input ends in it.
    pub(super) fn claims(&mut self, head: &[u8], is_last: bool) -> bool {
        let first = head.trim_ascii_start().first();
        let claims = match &self.form {
            Form::Separated { record, .. } if !record.is_empty() => true,
            _ if first.is_none() => return false,
            _ if matches!(first, Some(b'{' | b'[')) => false,
            Form::Stacked(_) if stacked_cell(&String::from_utf8_lossy(head)).is_some() => true,
            Form::Separated { separator, .. } => {
                let separators = head.iter().filter(|byte| *byte == separator).count();
                let is_row = self.columns.len() <= separators + 1
                    || self.is_current && (0 < separators || is_last);
                let is_other = || {
                    let line = String::from_utf8_lossy(head);
                    super::origin::is_command(&line) || row_count(&line).is_some()
                };
                is_row && (separators + 1 == self.columns.len() || !is_other())
                    || separated_header(head).is_some()
            }
            Form::None | Form::Drawn { .. } | Form::Stacked(_) => separated_header(head).is_some(),
        };
        self.is_current = claims;
        claims
    }

    /// Whether a table is being read.
    pub(super) fn is_open(&self) -> bool {
        !matches!(self.form, Form::None)
    }

    /// Takes in a line of a table.
    pub(super) fn line(&mut self, line: &str, is_last: bool, take: Take<'_>) {
        self.is_current = true;
        let bare = line.trim_start_matches(['>', ' ']).trim();
        let is_open = matches!(&self.form, Form::Separated { record, .. } if !record.is_empty());
        if is_open {
            return self.separated(line, take);
        }
        if bare.starts_with("***") {
            return self.next_stacked(bare, take);
        }
        if let (Form::Stacked(cells), Some((name, cell))) = (&mut self.form, stacked_cell(line)) {
            cells.extend((cells.len() < CELLS).then(|| (name.to_owned(), cell.to_owned())));
            return;
        }
        if bare.contains('-') && bare.bytes().all(|byte| b"-+|: ".contains(&byte)) {
            return self.rule(bare);
        }
        if let Some(drawn) = bare.strip_prefix('|') {
            return self.drawn(drawn, take);
        }
        // Joined files have no line between two results, of which the second may be of no use.
        let is_other_header = !is_last && line.contains('\t') && line.split('\t').all(is_heading);
        if let Some((separator, columns)) = separated_header(line.as_bytes()) {
            let csv = Box::new(ReaderBuilder::new().delimiter(separator).build());
            self.begin(
                Form::Separated {
                    separator,
                    csv,
                    is_spaced: line.contains(", "),
                    record: String::new(),
                },
                columns,
                take,
            );
            // More columns, and so rows, may have followed.
            self.is_cut = is_last;
        } else if is_other_header || !matches!(self.form, Form::Separated { .. }) {
            self.end(None, take);
            take(Event::Row(PrintedRow { columns: &[], cells: &[] }));
        } else {
            self.separated(line, take);
        }
    }

    /// Ends the table. `count` is from the client's line `3 rows in set`.
    pub(super) fn end(&mut self, count: Option<u64>, take: Take<'_>) {
        self.end_stacked_row(take);
        let has_end = match &self.form {
            Form::None => return,
            Form::Drawn { rules, is_boxed: true, .. } => u64::from(self.rows == 0) < *rules,
            Form::Drawn { is_markdown, .. } => *is_markdown || 0 < self.rows,
            Form::Separated { record, .. } => record.is_empty(),
            Form::Stacked(_) => true,
        };
        let is_whole = !self.is_cut && count.map_or(has_end, |count| count == self.rows);
        take(Event::End { header: PrintedRow { columns: &self.columns, cells: &[] }, is_whole });
        *self = Table::default();
    }

    fn begin(&mut self, form: Form, columns: Vec<String>, take: Take<'_>) {
        self.end(None, take);
        *self = Table { form, columns, is_current: true, ..Table::default() };
    }

    fn row(&mut self, cells: &[&str], take: Take<'_>) {
        self.rows += 1;
        let row = PrintedRow { columns: &self.columns, cells };
        self.is_cut |= !row.is_whole();
        let is_too_long = cells.iter().skip(self.columns.len()).any(|cell| !cell.is_empty());
        take(if is_too_long { Event::Unreadable(row) } else { Event::Row(row) });
    }

    fn rule(&mut self, line: &str) {
        if let Form::Drawn { rules, is_boxed, is_markdown } = &mut self.form {
            let is_box = line.starts_with('+');
            *rules += u64::from(is_box);
            *is_boxed |= is_box;
            *is_markdown |=
                !is_box && line.ends_with('|') && line.matches('|').count() > self.columns.len();
        }
    }

    /// A line after its first `|`.
    fn drawn(&mut self, line: &str, take: Take<'_>) {
        // Markdown escapes a `|` in a cell, and MySQL's client pads only those between cells.
        let line = line.replace("\\|", "\0");
        let (whole, cut) = line.rsplit_once('|').unwrap_or(("", &line));
        let mut cells: Vec<&str> = whole.split('|').collect();
        if self.columns.len() < cells.len() && whole.split(" | ").count() == self.columns.len() {
            cells = whole.split(" | ").collect();
        }
        let cells: Vec<String> = cells.iter().map(|it| it.trim().replace('\0', "|")).collect();
        let is_name = |cell: &String| !cell.starts_with(|c: char| c.is_ascii_digit());
        let is_closed = match self.form {
            Form::Drawn { rules, .. } => u64::from(self.rows == 0) < rules,
            Form::None | Form::Separated { .. } | Form::Stacked(_) => true,
        };
        let is_header = cut.is_empty()
            && cells.iter().all(is_name)
            && (is_closed
                || cells.iter().any(|it| is_key(it))
                || cells.iter().all(|it| is_heading(it)));
        if is_header {
            // The last rule is the top of this table, and not the bottom of the one before.
            if let Form::Drawn { rules, .. } = &mut self.form {
                *rules = rules.saturating_sub(1);
            }
            let form = Form::Drawn { rules: 0, is_boxed: false, is_markdown: false };
            return self.begin(form, cells, take);
        }
        let Form::Drawn { rules, .. } = &mut self.form else {
            // What looked like a header with `|` for a separator was the rest of a drawn one.
            self.is_cut |= self.rows == 0;
            self.end(None, take);
            return take(Event::Row(PrintedRow { columns: &[], cells: &[] }));
        };
        *rules = 0;
        self.is_cut |= !cut.is_empty();
        self.row(&cells.iter().map(String::as_str).collect::<Vec<_>>(), take);
    }

    fn separated(&mut self, line: &str, take: Take<'_>) {
        let Form::Separated { csv, record, is_spaced, .. } = &mut self.form else { return };
        let is_continued = !record.is_empty();
        // A space before a quote would make it part of the cell.
        let line = &if *is_spaced { line.replace(", \"", ",\"") } else { line.to_owned() };
        record.extend([line.trim_end_matches('\r'), "\n"]);
        // Only a quote can close a cell, and parsing for each line would take quadratic time.
        if is_continued && !line.contains('"') && record.len() < RECORD {
            return;
        }
        let (mut text, mut ends) = (vec![0; record.len()], vec![0; self.columns.len() + 8]);
        csv.reset();
        let (result, read, _, count) = csv.read_record(record.as_bytes(), &mut text, &mut ends);
        if result == ReadRecordResult::InputEmpty && record.len() < RECORD {
            return;
        }
        let is_record = result == ReadRecordResult::Record && read == record.len();
        record.clear();
        if !is_record {
            self.rows += 1;
            return take(Event::Unreadable(PrintedRow { columns: &self.columns, cells: &[] }));
        }
        let cell = |at: usize| {
            let from = at.checked_sub(1).map_or(0, |before| ends[before]);
            str::from_utf8(&text[from..ends[at]]).unwrap_or_default().trim()
        };
        let mut cells: Vec<&str> = (0..count).map(cell).collect();
        // Spreadsheets add rows and columns without content.
        if self.columns.get(count..).is_some_and(|rest| rest.iter().all(String::is_empty)) {
            cells.resize(self.columns.len(), "");
        }
        if cells.iter().any(|cell| !cell.is_empty()) {
            self.row(&cells, take);
        }
    }

    /// `*** 2. row ***`.
    fn next_stacked(&mut self, line: &str, take: Take<'_>) {
        let number = line.trim_start_matches(['*', ' ']).split('.').next().unwrap_or_default();
        let number: Option<u64> = number.parse().ok();
        if number == Some(1) || !matches!(self.form, Form::Stacked(_)) {
            self.begin(Form::Stacked(Vec::new()), Vec::new(), take);
        } else {
            self.end_stacked_row(take);
        }
        self.is_cut |= number != Some(self.rows + 1);
    }

    fn end_stacked_row(&mut self, take: Take<'_>) {
        let Form::Stacked(cells) = &mut self.form else { return };
        let (names, cells): (Vec<String>, Vec<String>) = std::mem::take(cells).into_iter().unzip();
        if self.rows == 0 || !self.columns.starts_with(&names) {
            self.is_cut |= self.rows != 0;
            self.columns = names;
        }
        self.row(&cells.iter().map(String::as_str).collect::<Vec<_>>(), take);
    }
}

/// The number in `3 rows in set` or `Empty set`.
pub(super) fn row_count(line: &str) -> Option<u64> {
    let line = line.trim();
    if line.starts_with("Empty set") {
        return Some(0);
    }
    let (count, rest) = line.split_once(' ')?;
    count.parse().ok().filter(|_| rest.starts_with("rows in set") || rest.starts_with("row in set"))
}

/// The separator and the columns, if the line is the header of a result that is of use.
fn separated_header(line: &[u8]) -> Option<(u8, Vec<String>)> {
    let is_allowed = |byte: &u8| byte.is_ascii_graphic() || byte.is_ascii_whitespace();
    // Members of JSON have colons.
    if line.contains(&b':') || !line.iter().all(is_allowed) || line.starts_with(b"|") {
        return None;
    }
    let line = str::from_utf8(line).ok()?.trim_end_matches('\r');
    let separator = SEPARATORS.into_iter().find(|it| line.trim().as_bytes().contains(it))?;
    let columns = || line.split(char::from(separator)).map(|name| name.trim().trim_matches('"'));
    let is_header = columns().any(is_key)
        && columns().count() <= CELLS
        && !columns().any(|name| name.parse::<u64>().is_ok() || super::origin::is_command(name));
    is_header.then(|| (separator, columns().map(str::to_owned).collect()))
}

fn stacked_cell(line: &str) -> Option<(&str, &str)> {
    let (name, cell) = line.split_once(':')?;
    let name = name.trim_start();
    let is_part = |byte: u8| byte.is_ascii_alphanumeric() || b"_()*".contains(&byte);
    let is_name = name.starts_with(char::is_alphabetic) && name.bytes().all(is_part);
    is_name.then(|| (name, cell.trim()))
}

fn is_key(name: &str) -> bool {
    KEYS.iter().any(|key| key.eq_ignore_ascii_case(name))
}

/// Whether a cell looks like a column of `information_schema`, and not like a value.
fn is_heading(cell: &str) -> bool {
    let cell = cell.trim();
    !NULLS.contains(&cell) && cell.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_')
}
