//! The cells of a class's table, for the page, the terminal and CSV.

use csv_core::{QuoteStyle, Terminator, WriterBuilder};
use text::Lang;

use super::{Assessment, Row, Table};

/// The number of columns, without the replay.
pub const COLUMNS: usize = 9;

/// The headings of [`Row::cells`].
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

impl Row {
    /// The result in a few words, which also tell an assisted solution from the learner's own.
    pub fn result_text(&self, lang: Lang) -> &'static str {
        if self.is_assisted { lang.text("class-assisted") } else { self.result.text(lang) }
    }

    pub fn cells(&self, lang: Lang) -> [String; COLUMNS] {
        let is_read = self.result != Assessment::Unreadable;
        let is_checked = self.result != Assessment::NotChecked;
        let count = |count: usize| if is_read { count.to_string() } else { String::new() };
        let harms = Vec::from_iter(self.harms.iter().map(|harm| harm.get(lang)));
        let reason = self.reason.get(lang);
        [
            self.number.to_string(),
            self.name.clone(),
            self.exercise.get(lang).to_owned(),
            self.result_text(lang).to_owned(),
            if is_checked { count(self.commands.len()) } else { String::new() },
            count(self.hints),
            self.duplicate_of.map(|first| first.to_string()).unwrap_or_default(),
            harms.join("; "),
            match self.line {
                line if !is_read && line != 0 => {
                    text::text!(lang, "class-bad-line", line, problem = reason)
                }
                _ if harms.contains(&reason) => String::new(),
                _ => reason.to_owned(),
            },
        ]
    }
}

impl Table {
    /// The table as CSV, with the commands and the replay in two more columns. `page` is the
    /// address to which `#` and a link are appended.
    pub fn csv(&self, lang: Lang, page: &str) -> String {
        let more = ["class-typed", "class-replay"].map(|key| lang.text(key).to_owned());
        let mut records = vec![Vec::from_iter(headings(lang).into_iter().chain(more))];
        for row in &self.rows {
            let mut cells = Vec::from(row.cells(lang));
            // A spreadsheet also turns names such as `007` and `3-1` into numbers and dates.
            if cells[1].starts_with(char::is_numeric) {
                cells[1].insert(0, '\'');
            }
            cells.push(row.commands.join("\n"));
            cells
                .push(row.replay.as_ref().map(|link| format!("{page}#{link}")).unwrap_or_default());
            records.push(cells.into_iter().map(defused).collect());
        }
        // Excel reads a file without the byte order mark in the system's code page.
        records.iter().fold("\u{feff}".to_owned(), |csv, record| csv + &line(record))
    }
}

/// One record of a CSV file.
fn line(cells: &[String]) -> String {
    let mut writer = WriterBuilder::new()
        .terminator(Terminator::CRLF)
        .quote_style(QuoteStyle::NonNumeric)
        .build();
    // At worst each byte is doubled, and each cell has two quotes and a separator.
    let mut bytes = vec![0; cells.iter().map(|cell| 2 * cell.len() + 4).sum()];
    let mut end = 0;
    for (index, cell) in cells.iter().enumerate() {
        if index != 0 {
            end += writer.delimiter(&mut bytes[end..]).1;
        }
        end += writer.field(cell.as_bytes(), &mut bytes[end..]).2;
    }
    end += writer.terminator(&mut bytes[end..]).1;
    String::from_utf8_lossy(&bytes[..end]).into_owned()
}

/// A cell that no spreadsheet takes for a formula.
fn defused(cell: String) -> String {
    let is_formula = cell.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    if is_formula { format!("'{cell}") } else { cell }
}
