//! Variants of a scenario: `vary` lines declare names, and `{NAME}` stands for a name's value.
//!
//! ```text
//! vary A,B,C from 1..9 in order
//! vary X from {A},{B},{C}
//! variant 17
//! ```
//!
//! Saved answers name their variant by its number, so the choice of values must never change.

use std::borrow::Cow;

use commands::words::{Word, Words, number};
use commands::{ParseError, Problem};
use sim::sorted::Order;

use super::reader::{check_line, check_whole, twice};

/// The most values of one `vary` line, and the most names of a file.
const MOST_VALUES: usize = 10_000;
const MOST_NAMES: usize = 200;
/// The longest value, in bytes. Values can contain earlier ones, and must not grow without end.
const LONGEST_VALUE: usize = 120;

/// The text of a scenario file that selects one of its variants.
pub fn with_variant(text: &str, variant: u32) -> String {
    if variant == 0 && !text.lines().any(|line| is_line_of("variant", line)) {
        return text.to_owned();
    }
    // The last `variant` line counts, and at the end it moves no other line.
    format!("{}\nvariant {variant}\n", text.trim_end())
}

/// Whether a scenario file has variants.
pub fn varies(text: &str) -> bool {
    text.lines().any(|line| is_line_of("vary", line))
}

fn is_line_of(keyword: &str, line: &str) -> bool {
    line.split_whitespace().next() == Some(keyword)
}

/// The text with the values of its variant, and that variant. Each line keeps its number.
pub(super) fn expand(text: &str) -> Result<(Cow<'_, str>, u32), ParseError> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut variant = None;
    for (line, number) in text.lines().zip(1..).filter(|(line, _)| is_line_of("variant", line)) {
        let mut words = Words::of(number, line);
        words.next();
        variant = Some(read_number(&mut words)?);
        words.finish()?;
    }
    if variant.is_none() && !varies(text) {
        return Ok((text.into(), 0));
    }
    let variant = variant.unwrap_or(0);
    let mut values = Values { variant, draws: u64::from(variant) << 32, named: Vec::new() };
    let mut expanded = String::new();
    for (line, number) in text.lines().zip(1..) {
        if !is_comment(line) {
            check_line(number, line)?;
        }
        if is_line_of("vary", line) {
            values.declare(Words::of(number, &values.fill(line)))?;
        } else if !is_line_of("variant", line) && !is_comment(line) {
            expanded.push_str(&values.fill(line));
        }
        expanded.push('\n');
        check_whole(&expanded)?;
    }
    Ok((expanded.into(), variant))
}

fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with('#')
}

pub(crate) fn read_number(words: &mut Words<'_>) -> Result<u32, ParseError> {
    let what = "expect-variant";
    let word = words.word(what)?;
    u32::try_from(number(word, word.text, what)?).map_err(|_| word.expected(what))
}

/// The names that have been declared so far.
struct Values {
    variant: u32,
    /// The input of the latest draw.
    draws: u64,
    named: Vec<(String, String)>,
}

impl Values {
    /// `vary NAMES from VALUES [in order|in a row]`
    fn declare(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        words.next();
        let list = words.word("expect-vary-names")?;
        let names: Vec<&str> = list.text.split(',').collect();
        words.keyword("from", "vary A,B from 1..9")?;
        let from = words.word("expect-vary-values")?;
        let offered = values(from)?;
        let is_ordered = words.skip("in");
        let is_row = is_ordered && words.skip("a");
        if is_ordered {
            words.keyword(if is_row { "row" } else { "order" }, "vary A,B from 1..9 in order")?;
        }
        words.finish()?;
        if offered.len() < names.len() {
            return Err(from.expected("expect-vary-enough"));
        }
        let mut places = if is_row {
            let first = self.choose(1, offered.len() - names.len() + 1)[0];
            (first..first + names.len()).collect()
        } else {
            self.choose(names.len(), offered.len())
        };
        if is_ordered {
            places.order();
        }
        for (text, place) in names.into_iter().zip(places) {
            let is_part = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
            if !text.starts_with(|c: char| c.is_ascii_uppercase()) || !text.chars().all(is_part) {
                return Err(list.expected("expect-vary-names"));
            }
            if self.get(text).is_some() {
                return Err(twice(Word { text, ..list }));
            }
            if self.named.len() == MOST_NAMES {
                return Err(list.error(Problem::Limit { what: "limit-vary", most: MOST_NAMES }));
            }
            self.named.push((text.to_owned(), offered[place].clone()));
        }
        Ok(())
    }

    /// Different places below `of`: the first ones in variant 0, else the start of a shuffle.
    fn choose(&mut self, count: usize, of: usize) -> Vec<usize> {
        let mut places: Vec<usize> = (0..of).collect();
        for at in (0..count).filter(|_| self.variant != 0) {
            self.draws += 1;
            places.swap(at, at + (mix(self.draws) % (of - at) as u64) as usize);
        }
        places.truncate(count);
        places
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.named.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// Replaces each declared `{NAME}`. Other braces stay, since commands can contain JSON.
    fn fill(&self, line: &str) -> String {
        let mut parts = line.split('{');
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            match part.split_once('}').and_then(|(name, rest)| Some([self.get(name)?, rest])) {
                Some(replaced) => filled.extend(replaced),
                None => filled.extend(["{", part]),
            }
        }
        filled
    }
}

/// `1..9`, which includes both ends, or words separated by commas.
fn values(word: Word<'_>) -> Result<Vec<String>, ParseError> {
    let what = "expect-vary-values";
    let mut values = Vec::new();
    for part in word.text.split(',') {
        match part.split_once("..") {
            Some((first, last)) => {
                let range = number(word, first, what)?..=number(word, last, what)?;
                values.extend(range.take(MOST_VALUES + 1).map(|value| value.to_string()));
            }
            None if (1..=LONGEST_VALUE).contains(&part.len()) => values.push(part.to_owned()),
            None => return Err(word.expected(what)),
        }
        if MOST_VALUES < values.len() {
            return Err(word.error(Problem::Limit { what: "limit-vary-values", most: MOST_VALUES }));
        }
    }
    Ok(values)
}

/// Spreads neighbouring numbers over all 64 bits: the output function of SplitMix64.
pub fn mix(number: u64) -> u64 {
    let mut bits = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    bits = (bits ^ bits >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ bits >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ bits >> 31
}
