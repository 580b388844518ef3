//! Breaks a procedure into *rows* of text for SVG, which does not wrap. Widths are counted in the
//! characters of a monospace font.

use text::{Lang, text};

use super::{AnswerBlock, ProcedureLine, ShownAnswer};
use crate::drawing::{RowKind, TextRow};

/// The indentation of the rows that continue a line.
const INDENT: &str = "    ";

/// The space between two columns of a table.
const COLUMN_GAP: usize = 2;

/// The number of rows that are shown of a folded answer.
const FOLDED_ROWS: usize = 3;

/// The rows of one line of a procedure, each at most `width` wide.
pub(crate) fn line_rows(line: &ProcedureLine, width: usize, lang: Lang) -> Vec<TextRow> {
    let rows_of = |kind: RowKind, text: &str| -> Vec<TextRow> {
        wrap_line(text, width).into_iter().map(|text| TextRow { kind, text }).collect()
    };
    let rows_of_answer = |answer: &Option<ShownAnswer>| match answer {
        Some(answer) => folded_answer_rows(answer, width, lang),
        None => Vec::new(),
    };
    match line {
        ProcedureLine::Command { typed, answer } => {
            [rows_of(RowKind::Command, typed), rows_of_answer(answer)].concat()
        }
        ProcedureLine::Demonstration { label, command, answer } => {
            let note = rows_of(RowKind::Note, label);
            [note, rows_of(RowKind::Command, command), rows_of_answer(answer)].concat()
        }
        ProcedureLine::Simulated { sentence, answer } => {
            [rows_of(RowKind::Note, sentence), rows_of_answer(answer)].concat()
        }
        ProcedureLine::Manual(typed) => {
            let note = rows_of(RowKind::Note, lang.text("story-not-simulated"));
            [note, rows_of(RowKind::Command, typed)].concat()
        }
        ProcedureLine::Wait(sentence) => rows_of(RowKind::Wait, sentence),
        ProcedureLine::Instruction(sentence) => rows_of(RowKind::Note, sentence),
    }
}

/// The rows of an answer. Of a long one, only the beginning and a note of its length.
fn folded_answer_rows(answer: &ShownAnswer, width: usize, lang: Lang) -> Vec<TextRow> {
    let blocks = answer.blocks.iter().flat_map(|block| split_table(block, width)).collect();
    let texts = answer_rows(&ShownAnswer { blocks }, width).into_iter();
    let mut rows: Vec<TextRow> =
        texts.map(|text| TextRow { kind: RowKind::Answer, text }).collect();
    if answer.is_folded() {
        rows.truncate(FOLDED_ROWS);
        let note = text!(lang, "story-long-answer", count = answer.line_count());
        rows.push(TextRow { kind: RowKind::Note, text: format!("… {note}") });
    }
    rows
}

/// Splits a table that is wider than `width` into several. Each begins with the first column, which
/// says what its rows are about.
fn split_table(block: &AnswerBlock, width: usize) -> Vec<AnswerBlock> {
    let Some((first, others)) = block.columns.split_first() else { return Vec::new() };
    let mut parts = Vec::new();
    let mut columns = vec![first.clone()];
    for column in others {
        let left: usize = columns.iter().map(|column| column_width(column) + COLUMN_GAP).sum();
        if columns.len() > 1 && left + column_width(column) > width {
            parts.push(AnswerBlock { columns });
            columns = vec![first.clone()];
        }
        columns.push(column.clone());
    }
    parts.push(AnswerBlock { columns });
    parts
}

fn column_width(column: &[String]) -> usize {
    column.iter().map(|cell| text_width(cell)).max().unwrap_or(0)
}

/// All rows of an answer, each at most `width` wide.
pub fn answer_rows(answer: &ShownAnswer, width: usize) -> Vec<String> {
    let lines = answer.blocks.iter().flat_map(|block| table_lines(block, width));
    lines.flat_map(|line| wrap_line(line.trim_end(), width)).collect()
}

/// The lines of a table. The columns that do not fit into `width` continue below the others.
fn table_lines(block: &AnswerBlock, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut left = 0;
    for column in &block.columns {
        let column_width = column_width(column);
        if lines.is_empty() || left + column_width > width {
            lines.resize(lines.len() + column.len(), String::new());
            left = 0;
        }
        let top = lines.len() - column.len();
        for (line, cell) in lines[top..].iter_mut().zip(column) {
            let padding = " ".repeat(left - text_width(line));
            line.extend([padding.as_str(), cell.as_str()]);
        }
        left += column_width + COLUMN_GAP;
    }
    lines
}

/// Breaks a line after spaces, and within a word that is wider than a row. Nothing is left out.
pub(crate) fn wrap_line(line: &str, width: usize) -> Vec<String> {
    let mut rows = Vec::new();
    let mut row = String::new();
    for word in line.split_inclusive(' ') {
        let word_width = text_width(word.trim_end());
        let fits_next_row = INDENT.len() + word_width <= width;
        if text_width(&row) + word_width > width && fits_next_row {
            rows.push(std::mem::replace(&mut row, INDENT.to_owned()));
        }
        for character in word.chars() {
            if character != ' ' && text_width(&row) + character_width(character) > width {
                rows.push(std::mem::replace(&mut row, INDENT.to_owned()));
            }
            row.push(character);
        }
    }
    rows.push(row);
    rows
}

fn text_width(text: &str) -> usize {
    text.chars().map(character_width).sum()
}

/// A Chinese character takes the room of two letters.
fn character_width(character: char) -> usize {
    if character.is_ascii() { 1 } else { 2 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_breaks_between_words_unless_a_word_is_too_wide() {
        assert_eq!(wrap_line("pd-ctl store delete 4", 12), ["pd-ctl store ", "    delete 4"]);
        assert_eq!(wrap_line("curl abcdefghijkl", 10), ["curl abcde", "    fghijk", "    l"]);
    }

    #[test]
    fn on_a_slide_each_part_of_a_wide_table_has_the_first_column() {
        let columns = [["ID", "1"], ["STATE", "Up"], ["ZONE", "z1"]];
        let columns = columns.map(|cells| cells.map(String::from).to_vec()).to_vec();
        let answer = ShownAnswer { blocks: vec![AnswerBlock { columns }] };

        let rows = folded_answer_rows(&answer, 10, Lang::En);

        let texts: Vec<&str> = rows.iter().map(|row| row.text.as_str()).collect();
        assert_eq!(texts, ["ID  STATE", "1   Up", "ID  ZONE", "1   z1"]);
    }

    #[test]
    fn a_wide_table_continues_below_itself() {
        let columns = [["ID", "1"], ["STATE", "Up"], ["ZONE", "z1"]];
        let columns = columns.map(|cells| cells.map(String::from).to_vec()).to_vec();
        assert_eq!(
            table_lines(&AnswerBlock { columns }, 10),
            ["ID  STATE", "1   Up", "ZONE", "z1"]
        );
    }
}
