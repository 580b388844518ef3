//! The tokens of a SQL statement, and the errors where one does not belong.
//!
//! TiDB accepts far more than the console reads. So an unexpected token makes a statement *unread*,
//! which says nothing about its validity. TiDB's syntax error is only for the places at which its
//! own grammar (`pkg/parser/parser.y`) has no alternative.

use crate::read::error::{ParseError, Problem};
use crate::read::words::{Word, Words, is_decimal, is_name, is_number};
use crate::request::{Request, refused_by_tool};

/// Marks and reserved words with which no statement can end.
const NEVER_LAST: [&str; 20] = [
    "(", ",", "=", "<", ">", "alter", "and", "between", "by", "create", "exists", "from", "in",
    "like", "limit", "select", "set", "show", "table", "where",
];

/// The characters that are tokens of their own, even without spaces around them.
const PUNCTUATION: [char; 10] = [';', '=', '(', ')', '[', ']', ',', '<', '>', '!'];

/// The tokens of a statement: words, and marks.
pub(crate) struct Statement<'a> {
    tokens: Vec<Word<'a>>,
    next: usize,
    /// The error for a statement that ends too early.
    end: ParseError,
    /// The first unknown column. It is reported only if the whole statement can be read, since an
    /// unread part, such as a join, may supply the column.
    unknown_column: Option<ParseError>,
    /// TiDB's error for the first value that it refuses.
    refusal: Option<String>,
    /// Finds the simulated statement that an error suggests in place of this one.
    find_nearest: fn(&Statement<'_>) -> String,
}

impl<'a> Statement<'a> {
    /// Splits the words of a line further at punctuation.
    pub(crate) fn new(
        words: &Words<'a>,
        find_nearest: fn(&Statement<'_>) -> String,
    ) -> Statement<'a> {
        let mut tokens = Vec::new();
        for word in words.rest() {
            push_tokens(word, &mut tokens);
        }

        // Prepare the error for a statement that ends too early. TiDB gives the column of its last
        // character, and quotes no text. `Problem::Empty` is a placeholder to get the position.
        let mut end = words.error_at_end(Problem::Empty);
        let column = end.column - 1;
        end.problem = Problem::SqlSyntax { column, near: String::new() };
        Statement { tokens, next: 0, end, unknown_column: None, refusal: None, find_nearest }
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

    /// Consumes a keyword in place of which TiDB may accept others.
    pub(crate) fn expect_keyword(&mut self, keyword: &str) -> Result<(), ParseError> {
        if self.skip_keyword(keyword) { Ok(()) } else { Err(self.unread()) }
    }

    /// Consumes a keyword that TiDB's grammar requires here.
    pub(crate) fn require_keyword(&mut self, keyword: &str) -> Result<(), ParseError> {
        if self.skip_keyword(keyword) { Ok(()) } else { Err(self.syntax_error()) }
    }

    /// The next token, unless the statement ends here.
    pub(crate) fn token(&mut self) -> Result<Word<'a>, ParseError> {
        if self.is_at_end() {
            return Err(self.unread());
        }
        self.next += 1;
        Ok(self.last_read())
    }

    /// Whether any token is this word.
    pub(crate) fn contains(&self, word: &str) -> bool {
        self.tokens.iter().any(|token| token.text.eq_ignore_ascii_case(word))
    }

    /// How many of the first words of `phrase` the statement begins with.
    pub(crate) fn leading_words_of(&self, phrase: &str) -> usize {
        let pairs = phrase.split(' ').zip(&self.tokens);
        pairs.take_while(|(word, token)| token.text.eq_ignore_ascii_case(word)).count()
    }

    /// Parses a whole number, at a place where TiDB takes no expression.
    pub(crate) fn count(&mut self) -> Result<u64, ParseError> {
        let text = self.tokens.get(self.next).map_or("", |token| token.text);
        // TiDB may read more than plain digits, such as the `?` of a prepared statement.
        if !text.starts_with(|c: char| c.is_ascii_digit() || c == '?') {
            return Err(self.syntax_error());
        }
        let count = text.parse().map_err(|_| self.unread())?;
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
        name(token.text).map(str::to_ascii_lowercase).ok_or_else(|| self.unread_at(token))
    }

    /// Parses `db.table` or `table`, in lower case: TiDB compares names without case.
    pub(crate) fn table(&mut self) -> Result<String, ParseError> {
        let Some(token) = self.tokens.get(self.next).copied() else {
            return Err(self.unread());
        };
        let parts: Option<Vec<&str>> = token.text.split('.').map(name).collect();
        let table = match parts.as_deref() {
            Some([schema, table]) => format!("{schema}.{table}").to_ascii_lowercase(),
            Some([table]) => table.to_ascii_lowercase(),
            Some(_) | None => return Err(self.unread()),
        };
        self.next += 1;
        Ok(table)
    }

    /// Skips a list of column definitions, whose `(` has been consumed, up to its matching `)`.
    pub(crate) fn skip_columns(&mut self) -> Result<(), ParseError> {
        let mut open_parentheses = 1;
        while open_parentheses > 0 {
            if self.is_at_end() {
                // A parenthesis in a string, as in `COMMENT 'a (b'`, needs no closing one.
                let quoted = self.tokens.iter().find(|token| token.text.contains(['\'', '"', '`']));
                return Err(
                    quoted.map_or_else(|| self.syntax_error(), |token| self.unread_at(*token))
                );
            }
            match self.token()?.text {
                "(" => open_parentheses += 1,
                ")" => open_parentheses -= 1,
                _ => {}
            }
        }
        Ok(())
    }

    /// Parses a split point of `SPLIT TABLE`, such as `(7)` or `(-7)`. That is a row's handle, its
    /// key, which is one integer in all simulated tables. `which` names the point in TiDB's error.
    pub(crate) fn row_handle(&mut self, which: &str) -> Result<i64, ParseError> {
        self.expect_keyword("(")?;
        let mut values = Vec::new();
        while !self.skip_keyword(")") {
            if !values.is_empty() {
                self.expect_keyword(",")?;
            }
            let token = self.token()?;
            if !is_number(token.text.strip_prefix('-').unwrap_or(token.text)) {
                return Err(self.unread_at(token));
            }
            values.push(token.text);
        }

        let refusal = match values[..] {
            [value] => match value.parse() {
                Ok(row) => return Ok(row),
                Err(_) => format!("ERROR 1690 (22003): constant {value} overflows bigint"),
            },
            _ => format!("ERROR 1105 (HY000): Split table region {which} count should be 1"),
        };
        self.refusal.get_or_insert(refusal);
        // `finish` discards the command, so any row will do.
        Ok(0)
    }

    /// Consumes `\G`, which asks for vertical output, and returns whether it was there.
    pub(crate) fn skip_vertical(&mut self) -> bool {
        self.skip_keyword("\\G")
    }

    /// Fails if more than a final `\G` and semicolons is left.
    pub(crate) fn expect_end(&mut self) -> Result<(), ParseError> {
        self.skip_vertical();
        while self.skip_keyword(";") {}
        if self.next < self.tokens.len() { Err(self.unread()) } else { Ok(()) }
    }

    /// Ends a statement that was read as `request`. Fails if it goes on, or if a column is unknown.
    pub(crate) fn finish(mut self, request: Request) -> Result<Request, ParseError> {
        self.expect_end()?;
        if let Some(error) = self.unknown_column {
            return Err(error);
        }
        let Some(answer) = &self.refusal else { return Ok(request) };
        // A printed statement always ends with one semicolon, by which it is known to be SQL.
        let line = format!("{};", join_tokens(&self.tokens).trim_end_matches([';', ' ']));
        Ok(refused_by_tool(line, answer))
    }

    /// Whether nothing but the statement's terminator is left.
    fn is_at_end(&self) -> bool {
        self.tokens[self.next..].iter().all(|token| token.text == ";")
    }

    /// The token after `FROM` and the table's name in lower case. Consumes nothing.
    pub(crate) fn source_table(&self) -> Option<(Word<'a>, String)> {
        let from = self.tokens.iter().position(|token| token.text.eq_ignore_ascii_case("from"))?;
        let token = self.tokens.get(from + 1).copied()?;
        let parts: Option<Vec<&str>> = token.text.split('.').map(name).collect();
        Some((token, parts?.join(".").to_ascii_lowercase()))
    }

    /// Notes a word that TiDB takes for an unknown column. [`Statement::finish`] reports it.
    /// Fails if the word may be something else, such as `NULL`.
    pub(crate) fn note_unknown_column(
        &mut self,
        token: Word<'a>,
        clause: &'static str,
    ) -> Result<(), ParseError> {
        let Some(column) = name(token.text).filter(|name| !is_constant(name)) else {
            return Err(self.unread_at(token));
        };
        let problem = Problem::UnknownColumn { column: column.to_owned(), clause };
        self.unknown_column.get_or_insert(token.error(problem));
        Ok(())
    }

    /// Parses a string in quotation marks, which may contain punctuation and spaces.
    pub(crate) fn quoted_string(&mut self) -> Result<String, ParseError> {
        let first = self.token()?;
        let quote = first.text.chars().next().filter(|quote| ['"', '\''].contains(quote));
        let quote = quote.ok_or_else(|| self.unread_at(first))?;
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

    /// The error for a next token that the console does not read, or for a missing one.
    pub(crate) fn unread(&self) -> ParseError {
        if !self.is_at_end() {
            return self.unread_at(self.tokens[self.next]);
        }
        // Some statements may end earlier than the console expects, such as `ALTER TABLE t`.
        let last = self.tokens[self.next.saturating_sub(1)];
        if NEVER_LAST.iter().any(|word| last.text.eq_ignore_ascii_case(word)) {
            self.syntax_error()
        } else {
            self.unread_at(last)
        }
    }

    /// The error for a `token` that the console does not read.
    pub(crate) fn unread_at(&self, token: Word<'a>) -> ParseError {
        let nearest = (self.find_nearest)(self);
        token.error(Problem::UnreadSql { word: token.text.to_owned(), nearest })
    }

    /// TiDB's ERROR 1064 for the next token. It quotes the statement from that token on, and gives
    /// the column at which the token ends.
    fn syntax_error(&self) -> ParseError {
        // A comment may stand anywhere, and the console does not know where it ends.
        let has_comment =
            |token: &&Word<'a>| ["/*", "--", "#"].iter().any(|mark| token.text.contains(mark));
        if let Some(comment) = self.tokens.iter().find(has_comment) {
            return self.unread_at(*comment);
        }

        let Some(token) = self.tokens.get(self.next) else {
            return self.end.clone();
        };
        let column = token.column + token.text.chars().count() - 1;
        token.error(Problem::SqlSyntax { column, near: join_tokens(&self.tokens[self.next..]) })
    }
}

/// Joins tokens, and restores the spaces between them from their columns.
fn join_tokens(tokens: &[Word<'_>]) -> String {
    let mut text = String::new();
    let mut column = tokens.first().map_or(0, |token| token.column);
    for token in tokens {
        text.extend(std::iter::repeat_n(' ', token.column - column));
        text.push_str(token.text);
        column = token.column + token.text.chars().count();
    }
    text
}

/// Whether TiDB may read a bare word as a value: a number, or a keyword such as `CURRENT_DATE`.
fn is_constant(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    word.starts_with(|c: char| c.is_ascii_digit())
        || ["null", "true", "false", "default"].contains(&word.as_str())
        || ["current_", "localtime", "utc_"].iter().any(|start| word.starts_with(start))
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

/// The value of a number, or of a text in quotation marks.
pub(crate) fn literal(text: &str) -> Option<&str> {
    if is_decimal(text) {
        return Some(text);
    }
    ['\'', '"']
        .into_iter()
        .find_map(|quote| text.strip_prefix(quote).and_then(|rest| rest.strip_suffix(quote)))
}
