//! A tolerant parser for JSON as people paste it: cut at both ends, with comments, missing commas
//! and braces, `...` in place of omitted parts, and other lines in between.
//!
//! A list of a million Regions is one value, so no value is held as a whole. The values being read
//! are nodes on a flat [`Tape`]. Each list element is *offered* to a callback as soon as it ends.
//! If the callback *consumes* it, it is removed from the tape.

use super::line::{self, LineKind};
use super::source::ByteSource;
use crate::problem::DamageCause;

/// The deepest nesting. PD's output has at most eight levels.
const MAX_DEPTH: usize = 32;
/// The most values on the tape, and the most bytes of text. A Region has about sixty values.
const MAX_NODES: usize = 1 << 18;
const MAX_TEXT_BYTES: usize = 1 << 24;

/// The values that are being read, parents before their children.
#[derive(Default)]
pub(crate) struct Tape {
    nodes: Vec<TapeNode>,
    /// The member names and scalar values of the nodes, in the same order.
    text: Vec<u8>,
    /// The first damage whose cause is known, and its line.
    pub(crate) damage: Option<(DamageCause, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum JsonType {
    Object,
    Array,
    String,
    /// A number, `true`, `false` or `null`.
    Literal,
}

struct TapeNode {
    json_type: JsonType,
    /// Whether the value's end was read, and nothing is known to be missing inside it.
    is_complete: bool,
    /// False for an object whose opening brace was cut off.
    has_beginning: bool,
    /// Whether it is an element of a list with the name `regions`.
    is_listed_region: bool,
    line: u32,
    /// Offsets in the tape's text. The name ends where the value starts.
    name_start: u32,
    value_start: u32,
    value_end: u32,
    /// The index of the node after its last descendant.
    subtree_end: u32,
    /// How many of its elements were consumed, and so removed from the tape.
    consumed_count: u32,
}

/// A value on the tape.
#[derive(Clone, Copy)]
pub(crate) struct Value<'a> {
    tape: &'a Tape,
    index: usize,
}

impl<'a> Value<'a> {
    fn node(self) -> &'a TapeNode {
        &self.tape.nodes[self.index]
    }

    /// Whether this is a top-level value.
    pub(crate) fn is_outermost(self) -> bool {
        self.index == 0
    }

    /// The line in which it begins.
    pub(crate) fn line(self) -> u64 {
        self.node().line.into()
    }

    /// Whether the value's end was read, and nothing is known to be missing inside it.
    pub(crate) fn is_complete(self) -> bool {
        self.node().is_complete
    }

    /// False for an object whose opening brace was cut off.
    pub(crate) fn has_beginning(self) -> bool {
        self.node().has_beginning
    }

    /// Whether it is an element of a list with the name `regions`.
    pub(crate) fn is_listed_region(self) -> bool {
        self.node().is_listed_region
    }

    pub(crate) fn is_array(self) -> bool {
        self.node().json_type == JsonType::Array
    }

    /// How many of its elements were consumed, and so removed from the tape.
    pub(crate) fn consumed_count(self) -> u32 {
        self.node().consumed_count
    }

    /// This value, and all values at any depth in it.
    pub(crate) fn subtree(self) -> impl Iterator<Item = Value<'a>> {
        let indexes = self.index..self.node().subtree_end as usize;
        indexes.map(move |index| Value { index, ..self })
    }

    /// The numbers, booleans and nulls at any depth in this value.
    pub(crate) fn literals(self) -> impl Iterator<Item = &'a str> {
        let literals = self.subtree().filter(|value| value.node().json_type == JsonType::Literal);
        literals.filter_map(|literal| str::from_utf8(literal.text()?).ok())
    }

    /// Converts to serde's JSON value, with control characters replaced. A number that is not a
    /// `u64` becomes `null`.
    pub(crate) fn to_json(self) -> serde_json::Value {
        let name =
            |child: Value<'_>| crate::read::to_printable(&String::from_utf8_lossy(child.name()));
        match self.node().json_type {
            JsonType::Object => {
                self.children().map(|child| (name(child), child.to_json())).collect()
            }
            JsonType::Array => self.children().map(Value::to_json).collect(),
            JsonType::String => self.string().into(),
            JsonType::Literal => match self.text() {
                Some(word @ (b"true" | b"false")) => (word == b"true").into(),
                Some(_) | None => self.number().into(),
            },
        }
    }

    /// How many objects a list has: those that were consumed, and those still on the tape.
    pub(crate) fn len(self) -> u64 {
        let is_container = |child: &Value<'_>| child.text().is_none();
        let remaining = self.children().filter(is_container);
        u64::from(self.node().consumed_count) + remaining.count() as u64
    }

    /// Its name in the object around it; empty if it has none.
    pub(crate) fn name(self) -> &'a [u8] {
        &self.tape.text[self.node().name_start as usize..self.node().value_start as usize]
    }

    /// The members or elements that have not been consumed.
    pub(crate) fn children(self) -> impl Iterator<Item = Value<'a>> {
        let end = self.node().subtree_end as usize;
        let mut index = self.index + 1;
        std::iter::from_fn(move || {
            if index >= end {
                return None;
            }
            let child = Value { tape: self.tape, index };
            // The next sibling follows the child's descendants.
            index = child.node().subtree_end as usize;
            Some(child)
        })
    }

    /// The member of an object with this name. `null`, and a string or number that was cut, count
    /// as absent.
    pub(crate) fn get(self, name: &str) -> Option<Value<'a>> {
        if self.node().json_type != JsonType::Object {
            return None;
        }
        let is_present = |child: &Value<'_>| match child.node().json_type {
            JsonType::Object | JsonType::Array => true,
            JsonType::String | JsonType::Literal => {
                child.is_complete() && child.text() != Some(b"null")
            }
        };
        self.children().find(|child| child.name() == name.as_bytes() && is_present(child))
    }

    /// The bytes of a string, without its quotes, or of a literal. `None` for an object or array.
    pub(crate) fn text(self) -> Option<&'a [u8]> {
        let TapeNode { json_type, value_start, value_end, .. } = self.node();
        let is_scalar = matches!(json_type, JsonType::String | JsonType::Literal);
        is_scalar.then(|| &self.tape.text[*value_start as usize..*value_end as usize])
    }

    /// A number, also one in quotes, or with the `.0` that some exporters add.
    pub(crate) fn number(self) -> Option<u64> {
        let text = std::str::from_utf8(self.text()?).ok()?;
        text.strip_suffix(".0").unwrap_or(text).parse().ok()
    }

    /// A string or literal, with control characters replaced.
    pub(crate) fn string(self) -> Option<String> {
        self.text().map(|text| crate::read::to_printable(&String::from_utf8_lossy(text)))
    }
}

/// Reads one top-level value. Each list element, each member whose name begins with a digit, and
/// the value itself are offered to `consume` as soon as they end. `consume` returns whether it used
/// the value.
///
/// Returns false if the value is deeper or larger than anything that PD prints. The rest of the
/// line is skipped then.
pub(crate) fn read(
    source: &mut ByteSource<'_>,
    tape: &mut Tape,
    consume: &mut dyn FnMut(Value<'_>) -> bool,
) -> bool {
    tape.nodes.clear();
    tape.text.clear();
    Parser { source, tape, open_nodes: Vec::new(), name_start: None, consume }.parse_value()
}

/// Appends to the tape's text, unless that is already longer than anything that PD prints.
fn append_within_limit(text: &mut Vec<u8>, part: &[u8]) {
    if text.len() <= MAX_TEXT_BYTES {
        text.extend_from_slice(part);
    }
}

struct Parser<'a, 'b> {
    source: &'a mut ByteSource<'b>,
    tape: &'a mut Tape,
    /// The objects and arrays that have not ended, the innermost last.
    open_nodes: Vec<usize>,
    /// Where a member's name starts in the tape's text, while its value is still to come.
    name_start: Option<u32>,
    consume: &'a mut dyn FnMut(Value<'_>) -> bool,
}

impl Parser<'_, '_> {
    /// Parses tokens until the top-level value ends. Returns false if it exceeds a limit.
    fn parse_value(&mut self) -> bool {
        while let Some(byte) = self.source.peek() {
            match byte {
                // Commas and colons are treated as white space, so missing ones do no harm.
                b' ' | b'\t' | b'\r' | b'\n' | b',' | b':' => self.source.skip(),
                b'"' => self.parse_string(),
                b'{' => self.open_container(JsonType::Object),
                // A log line or a prompt may begin with a bracket, too.
                b'[' if self.source.is_at_line_start() && !self.is_json_line() => {
                    self.skip_non_json()
                }
                b'[' => self.open_container(JsonType::Array),
                b'}' => self.parse_closing_bracket(JsonType::Object),
                b']' => self.parse_closing_bracket(JsonType::Array),
                b'-' | b'0'..=b'9' | b't' | b'f' | b'n' => self.parse_literal(),
                _ => self.skip_non_json(),
            }

            // Nothing is open any more, so the top-level value has ended.
            if self.open_nodes.is_empty() && self.name_start.is_none() {
                return true;
            }
            let is_too_large =
                self.tape.nodes.len() > MAX_NODES || self.tape.text.len() > MAX_TEXT_BYTES;
            if is_too_large || self.open_nodes.len() > MAX_DEPTH {
                self.source.skip_line();
                return false;
            }
        }
        self.close_all();
        true
    }

    fn is_json_line(&mut self) -> bool {
        matches!(line::classify(self.source.peek_line()), LineKind::Json(_))
    }

    /// Closes all open objects and arrays as incomplete.
    fn close_all(&mut self) {
        while !self.open_nodes.is_empty() {
            self.close_innermost_as_incomplete();
        }
    }

    fn innermost_type(&self) -> Option<JsonType> {
        self.open_nodes.last().map(|index| self.tape.nodes[*index].json_type)
    }

    /// Adds a node and returns its index. Its value is the tape's text from `value_start` on, and
    /// it takes the pending member name, if there is one.
    fn push_node(&mut self, json_type: JsonType, value_start: u32, is_complete: bool) -> usize {
        let name_start = self.name_start.take().unwrap_or(value_start);
        let value_end = self.tape.text.len() as u32;
        let subtree_end = self.tape.nodes.len() as u32 + 1;
        let line = self.source.line().try_into().unwrap_or(u32::MAX);
        self.tape.nodes.push(TapeNode {
            json_type,
            is_complete,
            has_beginning: true,
            is_listed_region: false,
            line,
            name_start,
            value_start,
            value_end,
            subtree_end,
            consumed_count: 0,
        });
        self.tape.nodes.len() - 1
    }

    /// Adds a string or a literal, and offers it if it is the top-level value.
    fn push_scalar(&mut self, json_type: JsonType, value_start: u32, is_complete: bool) {
        let index = self.push_node(json_type, value_start, is_complete);
        if self.open_nodes.is_empty() {
            self.offer(index);
        }
    }

    /// Handles `{` or `[`: adds an object or array to the tape, and makes it the innermost one.
    fn open_container(&mut self, json_type: JsonType) {
        // Inside an object, a value needs a member name. If there is none, the object was cut, and
        // this bracket begins the next element of the list around it. Close the cut objects.
        if self.name_start.is_none() && self.innermost_type() == Some(JsonType::Object) {
            while self.innermost_type() == Some(JsonType::Object) {
                self.close_innermost_as_incomplete();
            }
            self.mark_incomplete();
        }

        // A container counts as complete until something turns out to be missing.
        let is_complete = true;
        let index = self.push_node(json_type, self.tape.text.len() as u32, is_complete);
        let parent = self.open_nodes.last().map(|parent| Value { tape: self.tape, index: *parent });
        self.tape.nodes[index].is_listed_region =
            parent.is_some_and(|list| list.name() == b"regions");
        self.open_nodes.push(index);
        self.source.skip();
    }

    /// Notes that something is missing in the innermost open object or array.
    fn mark_incomplete(&mut self) {
        if let Some(index) = self.open_nodes.last() {
            self.tape.nodes[*index].is_complete = false;
        }
    }

    /// Handles `}` or `]`: closes the innermost value of that type. Values that are still open
    /// inside it are incomplete. A bracket that matches nothing is ignored.
    fn parse_closing_bracket(&mut self, json_type: JsonType) {
        self.source.skip();
        if self.open_nodes.iter().any(|index| self.tape.nodes[*index].json_type == json_type) {
            while self.innermost_type() != Some(json_type) {
                self.close_innermost_as_incomplete();
            }
            self.close_innermost();
        }
    }

    /// Closes the innermost open value, whose closing bracket is missing, and offers it.
    fn close_innermost_as_incomplete(&mut self) {
        self.mark_incomplete();
        self.close_innermost();
    }

    /// Closes the innermost open value and offers it.
    fn close_innermost(&mut self) {
        let Some(index) = self.open_nodes.pop() else { return };
        self.name_start = None;
        self.tape.nodes[index].subtree_end = self.tape.nodes.len() as u32;
        self.offer(index);
    }

    /// Offers a finished value to the callback, and removes it from the tape if it is consumed.
    /// Members of an object are not offered, since the callback needs them to recognise the object.
    /// The exception is a member named by an ID, which is an entry of a map.
    fn offer(&mut self, index: usize) {
        let value = Value { tape: self.tape, index };
        let is_member = self.innermost_type().is_some_and(|parent| parent != JsonType::Array);
        let is_keyed_by_id = value.name().first().is_some_and(u8::is_ascii_digit);
        if is_member && !is_keyed_by_id {
            return;
        }

        let is_consumed = (self.consume)(value);
        if is_consumed {
            self.tape.text.truncate(self.tape.nodes[index].name_start as usize);
            self.tape.nodes.truncate(index);
            if let Some(parent) = self.open_nodes.last() {
                self.tape.nodes[*parent].consumed_count += 1;
            }
        }
    }

    /// Parses a quoted string, which is either the name of a member or a value.
    fn parse_string(&mut self) {
        let start = self.tape.text.len() as u32;
        let has_end = self.copy_quoted_text();
        if !has_end && !self.open_nodes.is_empty() && self.is_wrapped() {
            self.note_damage(DamageCause::Wrapped);
        }

        let is_name = match self.innermost_type() {
            Some(JsonType::Object) => self.name_start.is_none(),
            Some(JsonType::Array) => false,
            // At the top level, a colon shows a member whose object was cut: `"stores": [`.
            Some(JsonType::String | JsonType::Literal) | None => {
                self.source.take_while(|byte| byte == b' ', |_| {});
                self.source.peek() == Some(b':')
            }
        };
        if !is_name {
            return self.push_scalar(JsonType::String, start, has_end);
        }

        // A member name at the top level belongs to an object whose opening brace was cut off, so
        // open that object now.
        if self.open_nodes.is_empty() {
            let is_complete = true;
            let index = self.push_node(JsonType::Object, start, is_complete);
            self.tape.nodes[index].has_beginning = false;
            self.open_nodes.push(index);
        }
        self.name_start = Some(start);
    }

    /// Copies a quoted string to the tape, with its escapes resolved. Returns false if the line
    /// ends before the closing quote.
    fn copy_quoted_text(&mut self) -> bool {
        self.source.skip();
        loop {
            let text = &mut self.tape.text;
            self.source.take_while(
                |byte| byte != b'"' && byte != b'\\',
                |part| append_within_limit(text, part),
            );
            match self.source.peek() {
                Some(b'"') => {
                    self.source.skip();
                    return true;
                }
                Some(b'\\') => self.parse_escape(),
                Some(_) | None => return false,
            }
        }
    }

    /// Whether an unterminated string ends in the next line, as when a terminal wraps long lines.
    fn is_wrapped(&mut self) -> bool {
        let next_line = self.source.peek_next_line();
        let quote = next_line.iter().position(|byte| *byte == b'"');
        // A closing quote is followed by JSON's punctuation or the end of the line.
        quote.is_some_and(|quote| {
            matches!(next_line.get(quote + 1), None | Some(b':' | b',' | b'}' | b']' | b'\r'))
        })
    }

    fn note_damage(&mut self, cause: DamageCause) {
        self.tape.damage.get_or_insert((cause, self.source.line()));
    }

    /// Copies the character that a backslash escape stands for to the tape.
    fn parse_escape(&mut self) {
        self.source.skip();
        let escaped = self.source.peek();
        let plain = match escaped {
            Some(b'n') => b'\n',
            Some(b't') => b'\t',
            Some(b'r') => b'\r',
            Some(b'u') => {
                self.source.skip();
                return self.parse_unicode_escape();
            }
            // The string was cut after the backslash.
            Some(b'\n') | None => return,
            Some(byte) => byte,
        };
        append_within_limit(&mut self.tape.text, &[plain]);
        self.source.skip();
    }

    /// Parses the four hexadecimal digits after `\u`, and copies their character to the tape.
    fn parse_unicode_escape(&mut self) {
        let mut code = 0;
        for _ in 0..4 {
            let digit = self.source.peek().and_then(|byte| char::from(byte).to_digit(16));
            let Some(digit) = digit else { break };
            code = code * 16 + digit;
            self.source.skip();
        }
        let char = char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER);
        append_within_limit(&mut self.tape.text, char.encode_utf8(&mut [0; 4]).as_bytes());
    }

    /// Parses a number, `true`, `false` or `null`. Any other word is discarded.
    fn parse_literal(&mut self) {
        let starts_line = self.source.is_at_line_start();
        let start = self.tape.text.len();
        let text = &mut self.tape.text;
        self.source.take_while(
            |byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'+' | b'.'),
            |part| append_within_limit(text, part),
        );

        let word = &text[start..];
        let is_number = !word.first().is_some_and(u8::is_ascii_alphabetic);
        let is_json = is_number || matches!(word, b"true" | b"false" | b"null");
        // A literal cannot stand where a member's name is due.
        let expects_name =
            self.name_start.is_none() && self.innermost_type() == Some(JsonType::Object);
        if is_json && !expects_name {
            // A number at the very end of the input may have lost digits.
            let has_end = self.source.peek().is_some();
            return self.push_scalar(JsonType::Literal, start as u32, has_end);
        }

        // Discard the word. Digits at the start of a line, where no value is due, are the rest of a
        // number that the terminal wrapped.
        self.tape.text.truncate(start);
        if starts_line && is_number && matches!(self.source.peek(), Some(b',' | b'}')) {
            self.note_damage(DamageCause::Wrapped);
        }
        // A line of prose between members can be skipped without loss. Any other stray word may be
        // what is left of a member.
        if starts_line && !is_json {
            self.source.skip_line();
        } else {
            self.mark_incomplete();
        }
    }

    /// Skips input that is not JSON: a colour code, a comment, `...`, or a line of something else.
    /// The open value is marked incomplete if data may have been lost.
    fn skip_non_json(&mut self) {
        if self.source.skip_colour() {
            return;
        }
        if self.source.is_next(b"#") || self.source.is_next(b"//") {
            return self.source.skip_line();
        }
        if self.source.is_next(b"...") || self.source.is_next("…".as_bytes()) {
            self.mark_incomplete();
            return self.source.skip_line();
        }

        // A curly quote, or a stray character in the middle of a line, means damaged JSON. Skip one
        // byte and try again.
        let is_curly_quote = self.source.is_next("“".as_bytes());
        if is_curly_quote {
            self.note_damage(DamageCause::CurlyQuotes);
        }
        if is_curly_quote || !self.source.is_at_line_start() {
            self.mark_incomplete();
            return self.source.skip();
        }

        match line::classify(self.source.peek_line()) {
            // Another answer begins, so the open values were cut.
            LineKind::Row | LineKind::RegionInfo(_) => self.close_all(),
            // Skip a whole line of prose or of a log.
            LineKind::Other(_) => self.source.skip_line(),
            // JSON may follow in this line, so skip only one byte.
            LineKind::Blank | LineKind::Json(_) | LineKind::Ellipsis => self.source.skip(),
        }
    }
}
