//! The tokens of a SQL statement, and TiDB's errors where one does not belong.

use crate::error::{ParseError, Problem};
use crate::pd::is_number;
use crate::words::{Word, Words, is_name, number};

/// The characters that are tokens of their own, even without spaces around them.
const PUNCTUATION: [char; 10] = [';', '=', '(', ')', '[', ']', ',', '<', '>', '!'];

/// The tokens of a statement: words, and marks.
pub(crate) struct Statement<'a> {
    tokens: Vec<Word<'a>>,
    next: usize,
    /// The error for a statement that ends too early.
    end: ParseError,
}

impl<'a> Statement<'a> {
    /// Splits the words of a line further at punctuation.
    pub(crate) fn new(words: &Words<'a>) -> Statement<'a> {
        let mut tokens = Vec::new();
        for word in words.rest() {
            push_tokens(word, &mut tokens);
        }

        // Prepare the error for a statement that ends too early. TiDB gives the column of its last
        // character, and quotes no text. `Problem::Empty` is a placeholder to get the position.
        let mut end = words.error_at_end(Problem::Empty);
        let column = end.column - 1;
        end.problem = Problem::SqlSyntax { column, near: String::new() };
        Statement { tokens, next: 0, end }
    }

    /// Consumes the next token if it is this keyword, and returns whether it was.
    pub(crate) fn skip_keyword(&mut self, keyword: &str) -> bool {
        let is_next = self
            .tokens
            .get(self.next)
            .is_some_and(|token| token.text.eq_ignore_ascii_case(keyword));
        self.next += usize::from(is_next);
        is_next
    }

    pub(crate) fn expect_keyword(&mut self, keyword: &str) -> Result<(), ParseError> {
        if self.skip_keyword(keyword) { Ok(()) } else { Err(self.syntax_error()) }
    }

    /// The next token, whatever it is.
    pub(crate) fn token(&mut self) -> Result<Word<'a>, ParseError> {
        let token = self.tokens.get(self.next).copied().ok_or_else(|| self.syntax_error())?;
        self.next += 1;
        Ok(token)
    }

    /// The syntax error for `token`, which has already been consumed.
    pub(crate) fn syntax_error_at(&self, token: Word<'a>) -> ParseError {
        let tokens = self.tokens.clone();
        let next = tokens.iter().position(|other| other.column == token.column).unwrap_or_default();
        Statement { tokens, next, end: self.end.clone() }.syntax_error()
    }

    /// Parses a whole number. Anything else is TiDB's syntax error.
    pub(crate) fn count(&mut self) -> Result<u64, ParseError> {
        let Some(token) = self.tokens.get(self.next).copied() else {
            return Err(self.syntax_error());
        };
        let count = number(token, token.text, "a count").map_err(|_| self.syntax_error())?;
        self.next += 1;
        Ok(count)
    }

    /// Consumes a phrase such as `IF NOT EXISTS`, and returns whether it was there. Fails if only
    /// its beginning is.
    pub(crate) fn skip_keywords(&mut self, keywords: &[&str]) -> Result<bool, ParseError> {
        let is_begun = self.skip_keyword(keywords[0]);
        if is_begun {
            keywords[1..].iter().try_for_each(|keyword| self.expect_keyword(keyword))?;
        }
        Ok(is_begun)
    }

    /// The name of something that is no table, in lower case.
    pub(crate) fn name(&mut self) -> Result<String, ParseError> {
        let token = self.token()?;
        name(token.text).map(str::to_ascii_lowercase).ok_or_else(|| self.syntax_error_at(token))
    }

    /// Parses `db.table` or `table`, in lower case: TiDB compares names without case.
    pub(crate) fn table(&mut self) -> Result<String, ParseError> {
        let Some(token) = self.tokens.get(self.next).copied() else {
            return Err(self.syntax_error());
        };
        let parts: Option<Vec<&str>> = token.text.split('.').map(name).collect();
        let table = match parts.as_deref() {
            Some([schema, table]) => format!("{schema}.{table}").to_ascii_lowercase(),
            Some([table]) => table.to_ascii_lowercase(),
            Some(_) | None => return Err(self.syntax_error()),
        };
        self.next += 1;
        Ok(table)
    }

    /// Skips a list of column definitions, whose `(` has been consumed, up to its matching `)`.
    pub(crate) fn skip_columns(&mut self) -> Result<(), ParseError> {
        let mut open_parentheses = 1;
        while open_parentheses > 0 {
            match self.token()?.text {
                "(" => open_parentheses += 1,
                ")" => open_parentheses -= 1,
                ";" => {
                    // Step back, so that the error points at the `;`.
                    self.next -= 1;
                    return Err(self.syntax_error());
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Parses a split point of `SPLIT TABLE`, such as `(7)` or `(-7)`. That is a row's handle, its
    /// key, which is one integer in all simulated tables. `which` names the point in TiDB's error.
    pub(crate) fn row_handle(&mut self, which: &'static str) -> Result<i64, ParseError> {
        self.expect_keyword("(")?;
        let token = self.token()?;
        // TiDB wants exactly one value: neither none, nor (below) several.
        if token.text == ")" {
            return Err(token.error(Problem::SplitValues(which)));
        }

        let digits = token.text.strip_prefix('-').unwrap_or(token.text);
        let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        if !is_number {
            return Err(self.syntax_error_at(token));
        }
        let too_large = |_| token.error(Problem::OutOfRange(token.text.to_owned()));
        let row = token.text.parse().map_err(too_large)?;

        if self.skip_keyword(",") {
            return Err(token.error(Problem::SplitValues(which)));
        }
        self.expect_keyword(")")?;
        Ok(row)
    }

    /// Consumes `\G`, which asks for vertical output, and returns whether it was there.
    pub(crate) fn skip_vertical(&mut self) -> bool {
        self.skip_keyword("\\G")
    }

    /// Consumes a final `\G` and semicolons, and fails if anything else is left.
    pub(crate) fn expect_end(&mut self) -> Result<(), ParseError> {
        self.skip_vertical();
        while self.skip_keyword(";") {}
        if self.next < self.tokens.len() { Err(self.syntax_error()) } else { Ok(()) }
    }

    /// The token after `FROM` and the table's name in lower case. Consumes nothing.
    pub(crate) fn source_table(&self) -> Option<(Word<'a>, String)> {
        let from = self.tokens.iter().position(|token| token.text.eq_ignore_ascii_case("from"))?;
        let token = self.tokens.get(from + 1).copied()?;
        let parts: Option<Vec<&str>> = token.text.split('.').map(name).collect();
        Some((token, parts?.join(".").to_ascii_lowercase()))
    }

    /// Parses a number, or a text in quotation marks. TiDB takes any other word for a column,
    /// so that gives its error about an unknown column.
    pub(crate) fn value(&mut self) -> Result<String, ParseError> {
        let token = self.token()?;
        let value = unquoted(token.text).or_else(|| is_decimal(token.text).then_some(token.text));
        match value {
            Some(value) => Ok(value.to_owned()),
            None if name(token.text).is_some() => {
                Err(token.error(Problem::UnknownColumn(token.text.to_owned())))
            }
            None => Err(self.syntax_error_at(token)),
        }
    }

    /// Parses a string in quotation marks, which may contain punctuation and spaces.
    pub(crate) fn quoted_string(&mut self) -> Result<String, ParseError> {
        let first = self.token()?;
        let quote = first.text.chars().next().filter(|quote| ['"', '\''].contains(quote));
        let quote = quote.ok_or_else(|| self.syntax_error_at(first))?;
        let mut text = String::new();
        let mut column = first.column;
        let mut token = first;
        // Join the tokens up to the closing quote, and restore the spaces from their columns.
        loop {
            text.extend(std::iter::repeat_n(' ', token.column - column));
            text.push_str(token.text);
            column = token.column + token.text.chars().count();
            if text.len() > 1 && text.ends_with(quote) {
                return Ok(text[1..text.len() - 1].to_owned());
            }
            token = self.token()?;
        }
    }

    pub(crate) fn last_read(&self) -> Word<'a> {
        self.tokens[self.next - 1]
    }

    /// TiDB's ERROR 1064 for the next token. It quotes the statement from that token on, and gives
    /// the column at which the token ends.
    pub(crate) fn syntax_error(&self) -> ParseError {
        let Some(token) = self.tokens.get(self.next) else {
            return self.end.clone();
        };

        // Join the remaining tokens, and restore the spaces from their columns.
        let mut near = String::new();
        let mut column = token.column;
        for token in &self.tokens[self.next..] {
            near.extend(std::iter::repeat_n(' ', token.column - column));
            near.push_str(token.text);
            column = token.column + token.text.chars().count();
        }
        let column = token.column + token.text.chars().count() - 1;
        token.error(Problem::SqlSyntax { column, near })
    }
}

/// Splits a word into tokens, each with its own column: `t(1);` gives `t`, `(`, `1`, `)` and `;`.
fn push_tokens<'a>(word: Word<'a>, tokens: &mut Vec<Word<'a>>) {
    let mut column = word.column;
    for part in word.text.split_inclusive(PUNCTUATION) {
        let name = part.trim_end_matches(PUNCTUATION);
        let (name, punctuation) = part.split_at(name.len());
        // `\G`, which asks for vertical output, needs no space before it either.
        let (name, vertical) = name.split_at(name.find('\\').unwrap_or(name.len()));
        for text in [name, vertical, punctuation] {
            if !text.is_empty() {
                tokens.push(Word { text, column, ..word });
            }
            column += text.chars().count();
        }
    }
}

/// A name without its back-quotes, if it is one.
pub(crate) fn name(text: &str) -> Option<&str> {
    let bare = text.strip_prefix('`').and_then(|rest| rest.strip_suffix('`')).unwrap_or(text);
    is_name(bare).then_some(bare)
}

/// Digits with decimal points, which need no quotes.
pub(crate) fn is_decimal(text: &str) -> bool {
    is_number(&text.replace('.', ""))
}

fn unquoted(text: &str) -> Option<&str> {
    ['\'', '"']
        .into_iter()
        .find_map(|quote| text.strip_prefix(quote).and_then(|rest| rest.strip_suffix(quote)))
}
