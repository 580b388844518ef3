//! Breaks the prose of a report into lines, without breaking what a reader may copy: a command in
//! backticks, an address, a link or a finding's code.

use std::borrow::Cow;

use textwrap::core::{Word, display_width};
use textwrap::{Options, WordSeparator, WordSplitter};

/// The Chinese marks that never begin a line, and those that never end one.
const CLOSING_MARKS: &str = "，。、；：！？）”";
const OPENING_MARKS: &str = "（“";

/// The words that an ID follows.
const NUMBERED_NOUNS: [&str; 5] = ["TiKV", "TiFlash", "store", "Region", "table"];

/// The lines of `text`, all but the first indented by two spaces. A word that is wider than `width`
/// stays whole.
pub(crate) fn wrap(text: &str, width: usize) -> Vec<Cow<'_, str>> {
    textwrap::wrap(text, options(width).subsequent_indent("  "))
}

/// The lines of `text`, for a cell of a table.
pub(crate) fn wrap_unindented(text: &str, width: usize) -> Vec<Cow<'_, str>> {
    textwrap::wrap(text, options(width))
}

/// `prefix`, and then `text` in lines that all begin in the same column.
pub(crate) fn fill(prefix: &str, text: &str, width: usize) -> String {
    let indent = " ".repeat(display_width(prefix));
    textwrap::fill(text, options(width).initial_indent(prefix).subsequent_indent(&indent))
}

fn options<'a>(width: usize) -> Options<'a> {
    Options::new(width)
        .word_separator(WordSeparator::Custom(find_words))
        .word_splitter(WordSplitter::NoHyphenation)
        .break_words(false)
}

/// Splits a line at the places where it may be broken.
fn find_words(line: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    let mut words = Vec::new();
    let mut start = 0;
    let mut previous = None;
    let mut is_in_code = false;
    for (index, next) in line.char_indices() {
        // A number stays with its noun, as in "11 min" and "TiKV 2".
        let word = line[start..index].trim_end();
        let is_at_number = word.parse::<u64>().is_ok()
            || (NUMBERED_NOUNS.contains(&word) && next.is_ascii_digit());
        let may_break = previous.is_some_and(|previous| may_break_between(previous, next));
        if may_break && !is_in_code && !is_at_number {
            words.push(Word::from(&line[start..index]));
            start = index;
        }
        // A quoted log line can have a backtick that nothing closes.
        if next == '`' {
            is_in_code = !is_in_code && line[index + 1..].contains('`');
        }
        previous = Some(next);
    }
    words.push(Word::from(&line[start..]));
    Box::new(words.into_iter())
}

/// Whether a line may end after a space, or beside a Chinese character, which needs no space.
fn may_break_between(previous: char, next: char) -> bool {
    if next == ' ' || CLOSING_MARKS.contains(next) || OPENING_MARKS.contains(previous) {
        return false;
    }
    let is_wide = |c: char| display_width(c.encode_utf8(&mut [0; 4])) > 1;
    previous == ' ' || is_wide(previous) || is_wide(next)
}

#[cfg(test)]
mod tests {
    use super::wrap;

    #[test]
    fn commands_codes_and_links_stay_whole() {
        let text = "See [no-majority] and `--cure no-majority:2`. Read https://example.com/a-b/c";
        assert_eq!(
            wrap(text, 12),
            [
                "See",
                "  [no-majority]",
                "  and",
                "  `--cure no-majority:2`.",
                "  Read",
                "  https://example.com/a-b/c"
            ]
        );
        assert_eq!(wrap("silent for 11 min", 14), ["silent for", "  11 min"]);
        assert_eq!(wrap("start TiKV 2 now", 11), ["start", "  TiKV 2", "  now"]);
        assert_eq!(wrap("a lone ` does no harm", 12), ["a lone `", "  does no", "  harm"]);
    }

    #[test]
    fn chinese_fills_its_lines_and_begins_none_with_a_comma() {
        assert_eq!(
            wrap("启动 store 1，就不会丢失数据", 14),
            ["启动 store 1，", "  就不会丢失数", "  据"]
        );
        assert_eq!(wrap("请启动它，再诊断", 8), ["请启动", "  它，再", "  诊断"]);
    }
}
