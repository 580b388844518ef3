//! Variants of a scenario: `vary` lines declare names, and `{NAME}` stands for a name's value. The
//! variant number seeds the choice of values, so that students get different versions of a task.
//!
//! ```text
//! vary A,B,C from 1..9 in order
//! vary X from {A},{B},{C}
//! variant 17
//! ```
//!
//! Saved answers name their variant by its number, so the choice of values must never change.
//! Strings such as `"expect-variant"` are the text keys of error messages.

use std::borrow::Cow;

use commands::words::{Word, Words, number};
use commands::{ParseError, Problem};
use sim::sorted::StableSort;

use super::reader::{check_characters, check_file_text, duplicate_error};

/// The keyword of the lines that bind a drill's names on a user's cluster. Only `deal` reads them.
pub(crate) const ROLE: &str = "role";

/// The maximum number of values on one `vary` line.
const MAX_VALUES: usize = 10_000;
/// The maximum number of names in a file.
const MAX_NAMES: usize = 200;
/// Values can contain earlier ones, so without a limit they could grow exponentially.
const MAX_VALUE_BYTES: usize = 120;

/// Returns the text of a scenario file with a `variant` line that selects `variant`.
pub fn with_variant(text: &str, variant: u32) -> String {
    // Variant 0 is the default, and needs a line only to override an existing one.
    if variant == 0 && !text.lines().any(|line| starts_with_keyword("variant", line)) {
        return text.to_owned();
    }
    // The last `variant` line wins, and appending it keeps all line numbers.
    format!("{}\nvariant {variant}\n", text.trim_end())
}

/// Whether a scenario file has variants.
pub fn has_variants(text: &str) -> bool {
    text.lines().any(|line| starts_with_keyword("vary", line))
}

pub(crate) fn starts_with_keyword(keyword: &str, line: &str) -> bool {
    line.split_whitespace().next() == Some(keyword)
}

/// Substitutes the selected variant's values. Returns the new text and the variant number.
/// `vary`, `variant`, `role` and comment lines become empty, so that each line keeps its number.
pub(super) fn expand(text: &str) -> Result<(Cow<'_, str>, u32), ParseError> {
    let selected = selected_variant(text)?;
    let variant = selected.unwrap_or(0);
    if selected.is_none() && !has_variants(text) {
        return Ok((text.into(), variant));
    }

    // The random draws hash a counter. Starting it at `variant << 32` gives each variant its own
    // range of counter values, and so its own draws.
    let draw_counter = u64::from(variant) << 32;
    let mut bindings = VariantBindings { variant, draw_counter, bindings: Vec::new() };
    let mut expanded = String::new();
    for (line, line_number) in text.lines().zip(1..) {
        if !is_comment(line) {
            check_characters(line_number, line)?;
        }
        if starts_with_keyword("vary", line) {
            // The values of a declaration can refer to earlier names.
            bindings.declare(Words::new(line_number, &bindings.substitute(line)))?;
        } else if !starts_with_keyword("variant", line)
            && !starts_with_keyword(ROLE, line)
            && !is_comment(line)
        {
            expanded.push_str(&bindings.substitute(line));
        }
        expanded.push('\n');
        // Substitution can make the text grow beyond the size limit.
        check_file_text(&expanded)?;
    }
    Ok((expanded.into(), variant))
}

/// The number on the file's last `variant` line; `None` if there is no such line.
fn selected_variant(text: &str) -> Result<Option<u32>, ParseError> {
    let mut variant = None;
    for (line, line_number) in text.lines().zip(1..) {
        if starts_with_keyword("variant", line) {
            let mut words = Words::new(line_number, line);
            // Skip the keyword.
            words.next();
            variant = Some(parse_variant_number(&mut words)?);
            words.expect_end()?;
        }
    }
    Ok(variant)
}

/// Whether a line of a scenario file is a comment.
pub fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with('#')
}

/// Whether a word can be the name in `{NAME}`.
pub(super) fn is_name(word: &str) -> bool {
    let is_name_char = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
    word.starts_with(|c: char| c.is_ascii_uppercase()) && word.chars().all(is_name_char)
}

/// Parses a variant number.
pub(crate) fn parse_variant_number(words: &mut Words<'_>) -> Result<u32, ParseError> {
    let expected = "expect-variant";
    let word = words.next_word(expected)?;
    u32::try_from(number(word, word.text, expected)?).map_err(|_| word.expected(expected))
}

/// The names that have been declared so far, with their values in one variant.
struct VariantBindings {
    variant: u32,
    /// The input of the latest pseudo-random draw. Its high 32 bits start as the variant number.
    draw_counter: u64,
    /// Each name with its value.
    bindings: Vec<(String, String)>,
}

impl VariantBindings {
    /// Parses `vary NAMES from VALUES [in order|in a row]`, and binds each name to a different one
    /// of the values. `in order` keeps the order of VALUES; `in a row` takes adjacent ones.
    fn declare(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        // Skip the keyword.
        words.next();
        let names_word = words.next_word("expect-vary-names")?;
        let names: Vec<&str> = names_word.text.split(',').collect();
        words.expect_keywords("from", "vary A,B from 1..9")?;
        let values_word = words.next_word("expect-vary-values")?;
        let candidates = parse_values(values_word)?;

        // Both `in order` and `in a row` keep the order of the values.
        let is_ordered = words.skip("in");
        let is_adjacent = is_ordered && words.skip("a");
        if is_ordered {
            words.expect_keywords(
                if is_adjacent { "row" } else { "order" },
                "vary A,B from 1..9 in order",
            )?;
        }
        words.expect_end()?;
        if candidates.len() < names.len() {
            return Err(values_word.expected("expect-vary-enough"));
        }

        // Choose the index of each name's value.
        let mut indices = if is_adjacent {
            let possible_starts = candidates.len() - names.len() + 1;
            let first = self.choose_indices(1, possible_starts)[0];
            (first..first + names.len()).collect()
        } else {
            self.choose_indices(names.len(), candidates.len())
        };
        if is_ordered {
            indices.stable_sort();
        }

        for (name, index) in names.into_iter().zip(indices) {
            self.bind(name, &candidates[index], names_word)?;
        }
        Ok(())
    }

    /// Binds a name, which must be new and in capitals, to a value. Errors are reported at
    /// `names_word`, the list that contains the name.
    fn bind(&mut self, name: &str, value: &str, names_word: Word<'_>) -> Result<(), ParseError> {
        if !is_name(name) {
            return Err(names_word.expected("expect-vary-names"));
        }
        if self.get(name).is_some() {
            return Err(duplicate_error(Word { text: name, ..names_word }));
        }
        if self.bindings.len() == MAX_NAMES {
            return Err(names_word.error(Problem::Limit { what: "limit-vary", most: MAX_NAMES }));
        }
        self.bindings.push((name.to_owned(), value.to_owned()));
        Ok(())
    }

    /// Chooses `count` distinct indices below `len`. Variant 0 takes the first ones; any other
    /// variant takes the start of a Fisher-Yates shuffle.
    fn choose_indices(&mut self, count: usize, len: usize) -> Vec<usize> {
        let mut indices: Vec<usize> = (0..len).collect();
        if self.variant != 0 {
            for index in 0..count {
                self.draw_counter += 1;
                let offset = split_mix64(self.draw_counter) % (len - index) as u64;
                indices.swap(index, index + offset as usize);
            }
        }
        indices.truncate(count);
        indices
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.bindings.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// Replaces each declared `{NAME}`. Other braces stay, since commands can contain JSON.
    fn substitute(&self, line: &str) -> String {
        let mut parts = line.split('{');
        let mut result = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            if let Some((name, rest)) = part.split_once('}')
                && let Some(value) = self.get(name)
            {
                result.extend([value, rest]);
            } else {
                result.extend(["{", part]);
            }
        }
        result
    }
}

/// Parses a comma-separated list of words and inclusive ranges, such as `1..9`, into its values.
fn parse_values(word: Word<'_>) -> Result<Vec<String>, ParseError> {
    let expected = "expect-vary-values";
    let mut values = Vec::new();
    for part in word.text.split(',') {
        match part.split_once("..") {
            Some((first, last)) => {
                let range = number(word, first, expected)?..=number(word, last, expected)?;
                // One value beyond the limit is enough to reject a huge range below.
                values.extend(range.take(MAX_VALUES + 1).map(|value| value.to_string()));
            }
            None if (1..=MAX_VALUE_BYTES).contains(&part.len()) => values.push(part.to_owned()),
            None => return Err(word.expected(expected)),
        }
        if values.len() > MAX_VALUES {
            return Err(word.error(Problem::Limit { what: "limit-vary-values", most: MAX_VALUES }));
        }
    }
    Ok(values)
}

/// The output function of SplitMix64, which spreads neighboring numbers over all 64 bits.
pub fn split_mix64(number: u64) -> u64 {
    let mut bits = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    bits = (bits ^ bits >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ bits >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ bits >> 31
}
