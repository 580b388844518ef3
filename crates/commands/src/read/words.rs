//! The tokenizer of the console. [`Words`] is a cursor over the words of a line, which keep their
//! positions for errors. It parses common values: IDs, lists, durations ("spans") and sizes.
//!
//! A parameter `expected_key` is the text key that describes the expected input in an error.

use std::fmt;

use sim::disk::{GIB, TIB};
use sim::fault::Node;
use sim::ids::{DAY, HOUR, MINUTE, PdMemberId, RegionId, SECOND, StoreId};
use sim::limits::{MAX_COUNT, MAX_ID, MAX_SPAN_MS};
use sim::region::Key;
use sim::setting::RATIO_ONE;

use crate::nodes::NodeNames;
use crate::read::error::{Expected, ParseError, Problem};
use crate::read::shell;

/// The longest line, in characters.
pub(crate) const LONGEST_LINE: usize = 20_000;

/// Whether a character is invisible or changes the layout of its neighbours, so that a name which
/// contains it looks like another.
pub fn is_invisible(c: char) -> bool {
    let is_layout_mark = matches!(c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}');
    let is_zero_width = matches!(c, '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{fff9}'..='\u{fffb}');
    let is_tag = matches!(c, '\u{61c}' | '\u{180e}' | '\u{e0000}'..='\u{e007f}');
    c.is_control() || is_layout_mark || is_zero_width || is_tag
}

/// A word of a line, or of a definition that goes on over several lines.
#[derive(Clone, Copy, Debug)]
pub struct Word<'a> {
    pub text: &'a str,
    /// The number of its line, from 1.
    pub line: usize,
    /// In characters, from 1.
    pub column: usize,
}

impl Word<'_> {
    pub fn error(&self, problem: Problem) -> ParseError {
        ParseError { line: self.line, column: self.column, problem }
    }

    /// The error that this number is above `most`.
    pub(crate) fn too_large(&self, most: impl ToString) -> ParseError {
        self.error(Problem::TooLarge { number: self.text.to_owned(), most: most.to_string() })
    }

    /// The word as a shell hands it on: without the quotation marks around it.
    #[must_use]
    pub fn unquoted(self) -> Self {
        let is_quoted = |quote: &char| {
            self.text.len() > 1 && self.text.starts_with(*quote) && self.text.ends_with(*quote)
        };
        if !['"', '\''].iter().any(is_quoted) {
            return self;
        }
        let text = &self.text[1..self.text.len() - 1];
        Word { text, column: self.column + 1, ..self }
    }

    /// The error that something else should stand here.
    pub fn expected(&self, expected_key: impl Into<Expected>) -> ParseError {
        self.error(Problem::Expected {
            what: expected_key.into(),
            found: Some(self.text.to_owned()),
        })
    }
}

/// An argument as the shell hands it to a program.
#[derive(Clone, Debug)]
pub(crate) struct Argument {
    pub(crate) text: String,
    pub(crate) line: usize,
    pub(crate) column: usize,
}

impl Argument {
    pub(crate) fn word(&self) -> Word<'_> {
        Word { text: &self.text, line: self.line, column: self.column }
    }

    pub(crate) fn with_text(&self, text: &str) -> Argument {
        Argument { text: text.to_owned(), ..*self }
    }
}

/// Words yet to be read, first to last.
#[derive(Clone, Debug)]
pub struct Words<'a> {
    words: Vec<Word<'a>>,
    next: usize,
    /// The first line, with its quotation marks.
    text: &'a str,
    /// The number of the last line.
    end_line: usize,
    /// The column after the last character of the last line.
    end_column: usize,
    /// The names that may stand for the IDs of stores and of PD's members.
    names: Option<&'a NodeNames>,
}

impl<'a> Words<'a> {
    /// Rejects a line that is too long or contains invisible characters.
    pub fn check_line(line: usize, text: &str) -> Result<(), ParseError> {
        for (index, c) in text.chars().enumerate() {
            let problem = if index >= LONGEST_LINE {
                // A pasted file has become one `echo`, although its own lines may be short.
                let what =
                    if text.starts_with("echo ") { "limit-simulated-file" } else { "limit-line" };
                Problem::Limit { what, most: LONGEST_LINE }
            } else if is_invisible(c) && c != '\t' && c != '\r' {
                Problem::Invisible(c)
            } else {
                continue;
            };
            return Err(ParseError { line, column: index + 1, problem });
        }
        Ok(())
    }

    /// Splits `text` at whitespace. `line` is its line number.
    pub fn new(line: usize, text: &'a str) -> Words<'a> {
        let mut words =
            Words { words: Vec::new(), next: 0, text, end_line: line, end_column: 1, names: None };
        words.extend(line, text);
        words
    }

    pub(crate) fn with_names(self, names: &'a NodeNames) -> Words<'a> {
        Words { names: Some(names), ..self }
    }

    /// Takes the quotation marks around words away, as a shell does.
    pub fn unquote(&mut self) {
        self.words.iter_mut().for_each(|word| *word = word.unquoted());
    }

    /// Reduces `sudo /usr/local/bin/pd-ctl` to the program's name.
    pub(crate) fn strip_path(&mut self) {
        // Skip `sudo` only if a command follows it directly, and not one of its own flags.
        if self.rest().nth(1).is_some_and(|word| !word.text.starts_with('-')) {
            self.skip("sudo");
        }
        self.strip_directory();
    }

    /// Reduces the next word, a path, to its last part.
    pub(crate) fn strip_directory(&mut self) {
        if let Some(word) = self.words.get_mut(self.next) {
            word.text = word.text.rsplit('/').find(|name| !name.is_empty()).unwrap_or(word.text);
        }
    }

    /// Removes these flags wherever they stand, and returns their values.
    pub(crate) fn take_flags(
        &mut self,
        names: &[&str],
        expected_key: &'static str,
    ) -> Result<Vec<Word<'a>>, ParseError> {
        let mut values = Vec::new();
        let mut remaining = Vec::new();
        while let Some(word) = self.next() {
            match split_flag(word.text).filter(|(name, _)| names.contains(name)) {
                // The value is the next word.
                Some((_, "")) => values.push(self.next_word(expected_key)?),
                Some((_, attached)) => {
                    let text = attached.strip_prefix('=').unwrap_or(attached);
                    values.push(Word { text, ..word }.unquoted());
                }
                None => remaining.push(word),
            }
        }
        self.words = remaining;
        self.next = 0;
        Ok(values)
    }

    /// Consumes all remaining words, and groups them as a shell does: by quotation marks and
    /// `<(echo …)`.
    pub(crate) fn shell_arguments(&mut self) -> Vec<Argument> {
        let unread_columns: Vec<usize> = self.rest().map(|word| word.column).collect();
        self.next = self.words.len();

        // The words were split at every space, even inside quotes. So split the original line
        // again as a shell would, and keep the arguments that begin at an unread word.
        let mut arguments: Vec<Argument> = Vec::new();
        let mut rest = self.text;
        let mut column = 1;
        while let Some(next) = rest.chars().next() {
            let (text, length) = shell::first_word(rest);
            // A word whose quotation marks were removed begins one column later.
            let is_unread = [column, column + 1]
                .iter()
                .any(|start| unread_columns.binary_search(start).is_ok());
            if length > 0 && is_unread {
                // The content after `<(echo` belongs to the same argument.
                match arguments.last_mut().filter(|last| last.text.ends_with(shell::INLINE_FILE)) {
                    Some(inline_file) => inline_file.text += &format!(" {text}"),
                    None => arguments.push(Argument { text, line: self.end_line, column }),
                }
            }

            // A space or a pipe is a word of length 0, and is skipped.
            let (consumed, remainder) = rest.split_at(length.max(next.len_utf8()));
            rest = remainder;
            column += consumed.chars().count();
        }
        arguments
    }

    /// Appends the words of a continuation line.
    pub fn extend(&mut self, line: usize, text: &'a str) {
        let mut rest = text.trim_end();
        self.end_line = line;
        self.end_column = rest.chars().count() + 1;
        let mut column = 1;
        while let Some(start) = rest.find(|c: char| !c.is_whitespace()) {
            column += rest[..start].chars().count();
            rest = &rest[start..];
            let length = rest.find(char::is_whitespace).unwrap_or(rest.len());
            self.words.push(Word { text: &rest[..length], line, column });
            column += rest[..length].chars().count();
            rest = &rest[length..];
        }
    }

    /// The next word, without consuming it.
    pub fn peek(&self) -> Option<Word<'a>> {
        self.words.get(self.next).copied()
    }

    #[expect(clippy::should_implement_trait, reason = "an iterator's `skip` would hide ours")]
    pub fn next(&mut self) -> Option<Word<'a>> {
        let word = self.peek()?;
        self.next += 1;
        Some(word)
    }

    /// Replaces the unread word with this `index` by the `texts`, which get its position.
    pub(crate) fn replace(&mut self, index: usize, texts: &[&'a str]) {
        let index = self.next + index;
        let word = self.words[index];
        self.words.splice(index..=index, texts.iter().map(|text| Word { text, ..word }));
    }

    pub(crate) fn rest_mut(&mut self) -> &mut [Word<'a>] {
        &mut self.words[self.next..]
    }

    pub fn rest(&self) -> impl Iterator<Item = Word<'a>> {
        self.words[self.next..].iter().copied()
    }

    pub fn is_empty(&self) -> bool {
        self.peek().is_none()
    }

    /// Consumes the next word if it is `text`, and returns whether it was.
    pub fn skip(&mut self, text: &str) -> bool {
        let is_next = self.peek().is_some_and(|word| word.text == text);
        self.next += usize::from(is_next);
        is_next
    }

    /// The error that `problem` is after the last word.
    pub fn error_at_end(&self, problem: Problem) -> ParseError {
        ParseError { line: self.end_line, column: self.end_column, problem }
    }

    /// The error that `expected_key` should stand next.
    pub fn expected(&self, expected_key: impl Into<Expected>) -> ParseError {
        match self.peek() {
            Some(word) => word.expected(expected_key),
            None => self.error_at_end(Problem::Expected { what: expected_key.into(), found: None }),
        }
    }

    /// Consumes the next word, or fails at the end of the line.
    pub fn next_word(&mut self, expected_key: &'static str) -> Result<Word<'a>, ParseError> {
        self.next().ok_or_else(|| self.expected(expected_key))
    }

    /// Consumes the words of `text`, or fails with an error that shows `example`.
    pub fn expect_keywords(&mut self, text: &str, example: &str) -> Result<(), ParseError> {
        for word in text.split(' ') {
            if !self.skip(word) {
                let words = vec![text.to_owned()];
                return Err(self.expected(Expected::OneOf(words, example.to_owned())));
            }
        }
        Ok(())
    }

    /// Consumes the next word, which must be `text`.
    pub fn expect_word(
        &mut self,
        text: &str,
        expected_key: impl Into<Expected>,
    ) -> Result<(), ParseError> {
        if self.skip(text) { Ok(()) } else { Err(self.expected(expected_key)) }
    }

    /// Fails if any word is left.
    pub fn expect_end(&self) -> Result<(), ParseError> {
        if self.is_empty() { Ok(()) } else { Err(self.expected("expect-end")) }
    }

    /// `502`.
    pub fn store(&mut self) -> Result<StoreId, ParseError> {
        let expected_key = "expect-store";
        let word = self.next_word(expected_key)?;
        store_id(self.names, word, word.text, expected_key)
    }

    /// `52973`.
    pub fn region(&mut self) -> Result<RegionId, ParseError> {
        let expected_key = "expect-region";
        let word = self.next_word(expected_key)?;
        id(word, word.text, expected_key).map(RegionId)
    }

    /// Parses a whole number.
    pub fn count(&mut self, expected_key: &'static str) -> Result<u64, ParseError> {
        let word = self.next_word(expected_key)?;
        number(word, word.text, expected_key)
    }

    /// Parses a whole number of at most `MAX_COUNT`, so that sums cannot overflow.
    pub fn quantity(&mut self, expected_key: &'static str) -> Result<u64, ParseError> {
        let word = self.next_word(expected_key)?;
        number_up_to(MAX_COUNT, word, word.text, expected_key)
    }

    /// Parses a list such as `1,2,9,502`: at least one store, and none twice.
    pub fn stores(&mut self) -> Result<Vec<StoreId>, ParseError> {
        let (names, expected_key) = (self.names, "expect-stores");
        self.comma_list(expected_key, |word, part| {
            let store = store_id(names, word, part, expected_key)?;
            Ok((store, format!("store {store}")))
        })
    }

    /// Parses a list of PD's members such as `1,3`, with none twice.
    pub fn pd_members(&mut self) -> Result<Vec<PdMemberId>, ParseError> {
        let (names, expected_key) = (self.names, "expect-pd-members");
        self.comma_list(expected_key, |word, part| {
            let known = PdMemberId::possible().find(|member| member.to_string() == part);
            let known = known.or_else(|| names?.member(part));
            Ok((known.ok_or_else(|| word.expected(expected_key))?, format!("pd {part}")))
        })
    }

    /// Parses a list of stores that may include PD, such as `1,2,pd`.
    pub fn nodes(&mut self) -> Result<Vec<Node>, ParseError> {
        let (names, expected_key) = (self.names, "expect-nodes");
        self.comma_list(expected_key, |word, part| match part {
            "pd" => Ok((Node::Pd, "pd".to_owned())),
            _ => {
                let store = store_id(names, word, part, expected_key)?;
                Ok((Node::Store(store), format!("store {store}")))
            }
        })
    }

    /// Like [`Words::nodes`], but if the cluster is known, `all` stands for its stores and PD,
    /// without those in `excluded`.
    pub(crate) fn nodes_or_all_besides(
        &mut self,
        excluded: &[Node],
    ) -> Result<Vec<Node>, ParseError> {
        let Some(names) = self.names else { return self.nodes() };
        if !self.skip("all") {
            return self.nodes();
        }
        let all = names.store_ids().map(Node::Store).chain([Node::Pd]);
        Ok(all.filter(|node| !excluded.contains(node)).collect())
    }

    /// Parses the next word as a comma-separated list without duplicates. `read` parses an item,
    /// and also returns its name for the error about a duplicate.
    fn comma_list<T: PartialEq>(
        &mut self,
        expected_key: &'static str,
        read: impl Fn(Word<'_>, &str) -> Result<(T, String), ParseError>,
    ) -> Result<Vec<T>, ParseError> {
        let word = self.next_word(expected_key)?;
        let mut items = Vec::new();
        let mut column = word.column;
        for part in word.text.split(',') {
            // An error about an empty item quotes the whole list.
            let text = if part.is_empty() { word.text } else { part };
            let part_word = Word { text, column, ..word };
            let (item, name) = read(part_word, part)?;
            if items.contains(&item) {
                return Err(part_word.error(Problem::Twice(name)));
            }
            items.push(item);
            column += part.chars().count() + 1;
        }
        Ok(items)
    }

    /// Parses a key range, `HEX..HEX`. An end that is left out is unbounded.
    pub fn keys(&mut self) -> Result<(Key, Key), ParseError> {
        let expected_key = "expect-key-range";
        let word = self.next_word(expected_key)?;
        let ends = word.text.split_once("..");
        let ends = ends.and_then(|(start, end)| Some((Key::from_hex(start)?, Key::from_hex(end)?)));
        ends.ok_or_else(|| word.expected(expected_key))
    }

    /// Parses a duration such as `500ms`, `60s`, `30d` or `1h30m`, into milliseconds.
    pub fn span(&mut self) -> Result<u64, ParseError> {
        let word = self.next_word(SPAN)?;
        parse_span(word, word.text)
    }

    /// Parses a size such as `512MiB`, `100GiB` or `2TiB`, into MiB.
    pub fn size(&mut self) -> Result<u64, ParseError> {
        let expected_key = "expect-disk-size";
        let word = self.next_word(expected_key)?;
        let amount_and_unit =
            SIZE_UNITS.iter().find_map(|(name, mib)| Some((word.text.strip_suffix(name)?, mib)));
        let (amount, unit) = amount_and_unit.ok_or_else(|| word.expected(expected_key))?;
        Ok(number_up_to(MAX_COUNT / unit, word, amount, expected_key)? * unit)
    }

    /// Parses a duration that may have a `-` in front, in milliseconds.
    pub fn signed_span(&mut self) -> Result<i64, ParseError> {
        let word = self.next_word(SPAN)?;
        let (sign, text) = match word.text.strip_prefix('-') {
            Some(rest) => (-1, rest),
            None => (1, word.text),
        };
        // The longest span is far from overflow.
        Ok(sign * parse_span(word, text)?.cast_signed())
    }
}

/// Parses `text`, which is `word` or a part of it, as a duration such as `1h30m`, in milliseconds.
fn parse_span(word: Word<'_>, text: &str) -> Result<u64, ParseError> {
    if text.is_empty() {
        return Err(word.expected(SPAN));
    }

    let mut rest = text;
    let mut total: u64 = 0;
    while !rest.is_empty() {
        // Split off the next amount and its unit.
        let length = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
        let (amount, unit) = rest.split_at(length);
        let unit_length = unit.find(|c: char| c.is_ascii_digit()).unwrap_or(unit.len());
        let unit_ms = match &unit[..unit_length] {
            "ms" => 1,
            "s" => SECOND,
            "m" => MINUTE,
            "h" => HOUR,
            "d" => DAY,
            _ => return Err(word.expected(SPAN)),
        };

        // Add this part, and fail if the total overflows or exceeds the longest span.
        total = digits(word, amount, SPAN)?
            .and_then(|amount| amount.checked_mul(unit_ms))
            .and_then(|part| total.checked_add(part))
            .filter(|total| *total <= MAX_SPAN_MS)
            .ok_or_else(|| word.too_large(Span(MAX_SPAN_MS)))?;
        rest = &unit[unit_length..];
    }
    Ok(total)
}

const SPAN: &str = "expect-span";

/// Reads `text`, which is `word` or a part of it, as a whole number.
pub fn number(word: Word<'_>, text: &str, expected_key: &'static str) -> Result<u64, ParseError> {
    number_up_to(u64::MAX, word, text, expected_key)
}

/// Reads a whole number that is at most `most`.
pub(crate) fn number_up_to(
    most: u64,
    word: Word<'_>,
    text: &str,
    expected_key: &'static str,
) -> Result<u64, ParseError> {
    let number = digits(word, text, expected_key)?.filter(|number| *number <= most);
    number.ok_or_else(|| Word { text, ..word }.too_large(most))
}

/// Parses `text`, which is `word` or a part of it, as decimal digits. Returns `None` if their value
/// has more than 64 bits.
pub(crate) fn digits(
    word: Word<'_>,
    text: &str,
    expected_key: &'static str,
) -> Result<Option<u64>, ParseError> {
    if text.is_empty() || !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(word.expected(expected_key));
    }
    Ok(text.parse().ok())
}

/// Parses `text`, a part of `word`, as a store's ID, or as its name among `names`.
fn store_id(
    names: Option<&NodeNames>,
    word: Word<'_>,
    text: &str,
    expected_key: &'static str,
) -> Result<StoreId, ParseError> {
    id(word, text, expected_key)
        .map(StoreId)
        .or_else(|error| names.and_then(|names| names.store(text)).ok_or(error))
}

/// Parses the ID of a store, Region, peer or table. 0 is refused, because PD counts from 1 and Raft
/// takes 0 for "no peer". The upper limit is there because TiDB keeps IDs in signed numbers.
pub fn id(word: Word<'_>, text: &str, expected_key: &'static str) -> Result<u64, ParseError> {
    match number_up_to(MAX_ID, word, text, expected_key)? {
        0 => Err(word.expected(expected_key)),
        id => Ok(id),
    }
}

/// Splits a flag into its name and the attached rest: `--node` and `=X`, or `-N` and `X`. `None` if
/// the text is not a flag.
pub(crate) fn split_flag(text: &str) -> Option<(&str, &str)> {
    let length = match text.strip_prefix('-')?.chars().next()? {
        '-' => text.find('=').unwrap_or(text.len()),
        letter => 1 + letter.len_utf8(),
    };
    Some(text.split_at(length))
}

pub(crate) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Digits with decimal points, which need no quotes.
pub(crate) fn is_decimal(text: &str) -> bool {
    is_number(&text.replace('.', ""))
}

/// Whether a text is a name that TiDB reads without quotes: `pkg/parser/misc.go:isIdentChar`.
pub(crate) fn is_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '$' || !c.is_ascii();
    !text.is_empty() && text.chars().all(is_allowed)
}

/// Parses a word as `db.name`, in lower case, because TiDB compares names without case.
pub fn table_name(word: Word<'_>) -> Result<String, ParseError> {
    match word.text.split_once('.') {
        Some((schema, name)) if is_name(schema) && is_name(name) => {
            Ok(word.text.to_ascii_lowercase())
        }
        Some(_) | None => Err(word.expected("expect-table")),
    }
}

/// Ids as the tools take them: separated by commas alone.
pub struct List<'a, T>(pub &'a [T]);

impl<T: fmt::Display> fmt::Display for List<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, id) in self.0.iter().enumerate() {
            let comma = if i == 0 { "" } else { "," };
            write!(f, "{comma}{id}")?;
        }
        Ok(())
    }
}

const SIZE_UNITS: [(&str, u64); 3] = [("TiB", TIB), ("GiB", GIB), ("MiB", 1)];

/// A number of MiB in the largest unit that divides it.
pub struct Size(pub u64);

impl fmt::Display for Size {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let unit = SIZE_UNITS.into_iter().find(|(_, mib)| self.0.is_multiple_of(*mib));
        let (name, mib) = unit.expect("1 divides every number");
        write!(f, "{}{name}", self.0 / mib)
    }
}

/// A ratio or a weight in thousandths, written as a decimal number.
pub struct Thousandths(pub u64);

impl Thousandths {
    /// Parses a decimal number with at most three decimal places, into thousandths.
    pub(crate) fn read(word: Word<'_>) -> Result<u64, ParseError> {
        const MAX_WHOLE_PART: u64 = 1_000_000;
        let expected_key = "expect-decimal";
        let (whole, fraction) = word.text.split_once('.').unwrap_or((word.text, ""));
        // Pad the fraction to three digits, so that `.5` reads as 500.
        let fraction = format!("{:0<3}", fraction.trim_end_matches('0'));
        if fraction.len() > 3 {
            return Err(word.expected(expected_key));
        }

        let whole = number_up_to(MAX_WHOLE_PART, word, whole, expected_key)?;
        Ok(whole * RATIO_ONE + number(word, &fraction, expected_key)?)
    }
}

impl fmt::Display for Thousandths {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:03}", self.0 / RATIO_ONE, self.0 % RATIO_ONE);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}

/// A span of milliseconds in the largest unit that divides it: `90s`, `2h`, `30d`, `1500ms`.
pub struct Span(pub u64);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            0 => f.write_str("0s"),
            ms if ms.is_multiple_of(DAY) => write!(f, "{}d", ms / DAY),
            ms if ms.is_multiple_of(HOUR) => write!(f, "{}h", ms / HOUR),
            ms if ms.is_multiple_of(MINUTE) => write!(f, "{}m", ms / MINUTE),
            ms if ms.is_multiple_of(SECOND) => write!(f, "{}s", ms / SECOND),
            ms => write!(f, "{ms}ms"),
        }
    }
}
