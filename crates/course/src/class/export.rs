//! Formats the table of a class's graded answers, for the page, the terminal and CSV.

use csv_core::{QuoteStyle, Terminator, WriterBuilder};
use text::Lang;

use super::{Assessment, ResultRow, ResultsTable};

/// The number of columns, without the replay.
pub const COLUMNS: usize = 9;

/// The index of the column with the student's name.
const NAME_COLUMN: usize = 1;

/// The column headings, in the order of [`ResultRow::cells`].
pub fn headings(lang: Lang) -> [String; COLUMNS] {
    [
        "class-number",
        "class-name",
        "class-exercise",
        "class-result",
        "class-commands",
        "class-hints",
        "class-duplicate",
        "class-harm",
        "class-remark",
    ]
    .map(|key| lang.text(key).to_owned())
}

impl ResultRow {
    /// The verdict's label, which also tells an assisted solution from the student's own.
    pub fn result_text(&self, lang: Lang) -> &'static str {
        if self.is_assisted { lang.text("class-assisted") } else { self.result.text(lang) }
    }

    /// The text of each column. A count that is unknown, because the answer could not be opened or
    /// replayed, is left empty.
    pub fn cells(&self, lang: Lang) -> [String; COLUMNS] {
        let has_run = self.grade().is_some();
        let is_replayed = has_run && self.result != Assessment::NotChecked;
        let harms: Vec<&str> = self.harms.iter().map(|harm| harm.get(lang)).collect();

        let reason = self.reason.get(lang);
        let remark = if self.result == Assessment::Unreadable && self.line != 0 {
            text::text!(lang, "class-bad-line", line = self.line, problem = reason)
        } else if harms.contains(&reason) {
            // The harm column already says it.
            String::new()
        } else {
            reason.to_owned()
        };

        [
            self.number.to_string(),
            self.name.clone(),
            self.exercise.get(lang).to_owned(),
            self.result_text(lang).to_owned(),
            if is_replayed { self.commands.len().to_string() } else { String::new() },
            if has_run { self.hints.to_string() } else { String::new() },
            self.duplicate_of.map(|first| first.to_string()).unwrap_or_default(),
            harms.join("; "),
            format!("{} {remark}", self.warning.get(lang)).trim().to_owned(),
        ]
    }
}

impl ResultsTable {
    /// The table as CSV, with the commands and the replay in two more columns. `page` is the
    /// address to which `#` and a link are appended.
    pub fn to_csv(&self, lang: Lang, page: &str) -> String {
        let extra_headings = ["class-typed", "class-replay"].map(|key| lang.text(key).to_owned());
        let mut records =
            vec![headings(lang).into_iter().chain(extra_headings).collect::<Vec<_>>()];
        for row in &self.rows {
            let mut cells = Vec::from(row.cells(lang));
            let replay_url = row.replay_link.as_ref().map(|link| format!("{page}#{link}"));
            cells.push(row.commands.join("\n"));
            cells.push(replay_url.unwrap_or_default());
            records.push(cells);
        }
        to_csv_file(records, NAME_COLUMN)
    }
}

/// Formats records so that a spreadsheet takes the students' text as text.
pub(super) fn to_csv_file(records: Vec<Vec<String>>, name_column: usize) -> String {
    // Excel reads a file without the byte order mark in the system's code page.
    let mut csv = "\u{feff}".to_owned();
    for mut cells in records {
        // The apostrophe stops a spreadsheet from turning names such as `007` and `3-1` into
        // numbers and dates.
        if cells[name_column].starts_with(char::is_numeric) {
            cells[name_column].insert(0, '\'');
        }
        csv += &csv_line(&cells.iter().map(|cell| escape_formulas(cell)).collect::<Vec<_>>());
    }
    csv
}

/// Formats one record of a CSV file, with its line ending.
fn csv_line(cells: &[String]) -> String {
    let mut writer = WriterBuilder::new()
        .terminator(Terminator::CRLF)
        .quote_style(QuoteStyle::NonNumeric)
        .build();

    // At worst each byte is doubled, and each cell has two quotes and a separator.
    let mut bytes = vec![0; cells.iter().map(|cell| 2 * cell.len() + 4).sum()];
    let mut len = 0;
    for (index, cell) in cells.iter().enumerate() {
        if index != 0 {
            let (_, written) = writer.delimiter(&mut bytes[len..]);
            len += written;
        }
        let (_, _, written) = writer.field(cell.as_bytes(), &mut bytes[len..]);
        len += written;
    }
    let (_, written) = writer.terminator(&mut bytes[len..]);
    String::from_utf8_lossy(&bytes[..len + written]).into_owned()
}

/// Puts an apostrophe before each part of a cell that a spreadsheet could take for a formula.
/// A spreadsheet that expects semicolons or tabs as separators ignores our quotes, and splits the
/// cell at those characters and at line breaks.
fn escape_formulas(cell: &str) -> String {
    let mut escaped = String::new();
    for part in cell.split_inclusive([';', '\t', '\r', '\n']) {
        let content = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        if content.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']) {
            escaped.push('\'');
        }
        escaped.push_str(part);
    }
    escaped
}
