//! JSON as people paste it: cut at both ends, with comments, missing commas and braces, `...` in
//! place of what was left out, and other lines in between.
//!
//! A list of a million Regions is one value, so no value is held as a whole. What is open is kept
//! on a [`Tape`]; each element of a list is offered as soon as it ends, and leaves the tape when it
//! is taken.

use super::line::{self, Line};
use super::source::Source;
use crate::problem::Cause;

/// Values within values. What PD prints has at most eight levels.
const DEPTH: usize = 32;
/// Values on the tape, and bytes of their texts. A Region takes some sixty.
const NODES: usize = 1 << 18;
const TEXT: usize = 1 << 24;

/// The values that are being read, parents before their children.
#[derive(Default)]
pub(super) struct Tape {
    nodes: Vec<Node>,
    /// The names and texts of all of them, in the same order.
    text: Vec<u8>,
    /// The first damage whose cause is known, and its line.
    pub(super) damage: Option<(Cause, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Shape {
    Object,
    Array,
    /// In quotes.
    Text,
    /// A number, `true`, `false` or `null`.
    Word,
}

struct Node {
    shape: Shape,
    /// Whether its own end was read, and nothing is known to be missing in it.
    is_whole: bool,
    /// Whether its own beginning was read.
    has_beginning: bool,
    /// Whether it is an element of a list with the name `regions`.
    is_listed_region: bool,
    line: u32,
    /// Where its name begins in the text, and where its value begins and ends.
    name: u32,
    value: u32,
    value_end: u32,
    /// The node after its last descendant.
    next: u32,
    /// How many of its elements were taken from the tape.
    taken: u32,
}

/// A value on the tape.
#[derive(Clone, Copy)]
pub(super) struct Value<'a> {
    tape: &'a Tape,
    at: usize,
}

impl<'a> Value<'a> {
    fn node(self) -> &'a Node {
        &self.tape.nodes[self.at]
    }

    /// Whether nothing is around it.
    pub(super) fn is_outermost(self) -> bool {
        self.at == 0
    }

    /// The line in which it begins.
    pub(super) fn line(self) -> u64 {
        self.node().line.into()
    }

    /// Whether its own end was read, and nothing is known to be missing in it.
    pub(super) fn is_whole(self) -> bool {
        self.node().is_whole
    }

    /// Whether its own beginning was read.
    pub(super) fn has_beginning(self) -> bool {
        self.node().has_beginning
    }

    /// Whether it is an element of a list with the name `regions`.
    pub(super) fn is_listed_region(self) -> bool {
        self.node().is_listed_region
    }

    pub(super) fn is_array(self) -> bool {
        self.node().shape == Shape::Array
    }

    /// How many of its elements were taken.
    pub(super) fn taken(self) -> u32 {
        self.node().taken
    }

    /// The numbers and other words at any depth in it.
    pub(super) fn words(self) -> impl Iterator<Item = &'a str> {
        let all = (self.at..self.node().next as usize).map(move |at| Value { at, ..self });
        let words = all.filter(|value| value.node().shape == Shape::Word);
        words.filter_map(|word| str::from_utf8(word.text()?).ok())
    }

    /// A copy for serde, whose texts can be printed.
    pub(super) fn to_json(self) -> serde_json::Value {
        let name = |child: Value<'_>| super::printable(&String::from_utf8_lossy(child.name()));
        match self.node().shape {
            Shape::Object => self.children().map(|child| (name(child), child.to_json())).collect(),
            Shape::Array => self.children().map(Value::to_json).collect(),
            Shape::Text => self.string().into(),
            Shape::Word => match self.text() {
                Some(word @ (b"true" | b"false")) => (word == b"true").into(),
                Some(_) | None => self.number().into(),
            },
        }
    }

    /// How many objects a list has: those that were taken, and those still there.
    pub(super) fn len(self) -> u64 {
        let left = self.children().filter(|child| child.text().is_none());
        u64::from(self.node().taken) + left.count() as u64
    }

    /// Its name in the object around it; empty if it has none.
    pub(super) fn name(self) -> &'a [u8] {
        &self.tape.text[self.node().name as usize..self.node().value as usize]
    }

    /// What is inside, except what was taken.
    pub(super) fn children(self) -> impl Iterator<Item = Value<'a>> {
        let end = self.node().next as usize;
        let mut at = self.at + 1;
        std::iter::from_fn(move || {
            let child = Value { tape: self.tape, at };
            (at < end).then(|| at = child.node().next as usize)?;
            Some(child)
        })
    }

    /// A member of an object. `null` and a text or number that was cut are as good as absent.
    pub(super) fn get(self, name: &str) -> Option<Value<'a>> {
        let is_there = |child: &Value<'_>| match child.node().shape {
            Shape::Object | Shape::Array => true,
            Shape::Text | Shape::Word => child.is_whole() && child.text() != Some(b"null"),
        };
        let mut children = self.children().filter(|_| self.node().shape == Shape::Object);
        children.find(|child| child.name() == name.as_bytes() && is_there(child))
    }

    /// A text without its quotes, or a word.
    pub(super) fn text(self) -> Option<&'a [u8]> {
        let Node { shape, value, value_end, .. } = self.node();
        let is_scalar = matches!(shape, Shape::Text | Shape::Word);
        is_scalar.then(|| &self.tape.text[*value as usize..*value_end as usize])
    }

    /// A number, also one in quotes.
    pub(super) fn number(self) -> Option<u64> {
        std::str::from_utf8(self.text()?).ok()?.parse().ok()
    }

    /// A text as a string that can be printed.
    pub(super) fn string(self) -> Option<String> {
        self.text().map(|text| super::printable(&String::from_utf8_lossy(text)))
    }
}

/// Reads one value and what is left open by it. Each element of a list, each member with a number
/// for a name, and the value itself are offered to `take` as soon as they end.
///
/// Returns whether it could be read: what is deeper or larger than anything that PD prints is left
/// out, to the end of its line.
pub(super) fn read(
    source: &mut Source<'_>,
    tape: &mut Tape,
    take: &mut dyn FnMut(Value<'_>) -> bool,
) -> bool {
    tape.nodes.clear();
    tape.text.clear();
    Parser { source, tape, open: Vec::new(), name: None, take }.value()
}

/// Adds to a text, unless it is longer than any that PD prints.
fn add(text: &mut Vec<u8>, part: &[u8]) {
    if text.len() <= TEXT {
        text.extend_from_slice(part);
    }
}

struct Parser<'a, 'b> {
    source: &'a mut Source<'b>,
    tape: &'a mut Tape,
    /// The objects and arrays that have not ended, the innermost last.
    open: Vec<usize>,
    /// Where the name begins of the member whose value comes next.
    name: Option<u32>,
    take: &'a mut dyn FnMut(Value<'_>) -> bool,
}

impl Parser<'_, '_> {
    fn value(&mut self) -> bool {
        while let Some(byte) = self.source.peek() {
            match byte {
                b' ' | b'\t' | b'\r' | b'\n' | b',' | b':' => self.source.skip(),
                b'"' => self.text(),
                b'{' => self.begin(Shape::Object),
                b'[' if self.source.is_at_line_start() && !self.is_json() => self.other(),
                b'[' => self.begin(Shape::Array),
                b'}' => self.end(Shape::Object),
                b']' => self.end(Shape::Array),
                b'-' | b'0'..=b'9' | b't' | b'f' | b'n' => self.word(),
                _ => self.other(),
            }
            if self.open.is_empty() && self.name.is_none() {
                return true;
            }
            let is_too_large = NODES < self.tape.nodes.len() || TEXT < self.tape.text.len();
            if is_too_large || DEPTH < self.open.len() {
                self.source.skip_line();
                return false;
            }
        }
        self.close_all();
        true
    }

    fn is_json(&mut self) -> bool {
        matches!(line::kind(self.source.rest_of_line()), Line::Json(_))
    }

    /// Ends what has no end of its own.
    fn close_all(&mut self) {
        while !self.open.is_empty() {
            self.close(false);
        }
    }

    fn shape(&self) -> Option<Shape> {
        self.open.last().map(|at| self.tape.nodes[*at].shape)
    }

    /// Adds a value whose text goes from `value` to the end of the tape's. What comes before, from
    /// `self.name` on, is its name.
    fn push(&mut self, shape: Shape, value: u32, is_whole: bool) -> usize {
        let name = self.name.take().unwrap_or(value);
        let value_end = self.tape.text.len() as u32;
        let next = self.tape.nodes.len() as u32 + 1;
        let line = self.source.line().try_into().unwrap_or(u32::MAX);
        self.tape.nodes.push(Node {
            shape,
            is_whole,
            has_beginning: true,
            is_listed_region: false,
            line,
            name,
            value,
            value_end,
            next,
            taken: 0,
        });
        self.tape.nodes.len() - 1
    }

    /// Adds a text, a number or a word.
    fn push_scalar(&mut self, shape: Shape, value: u32, is_whole: bool) {
        let at = self.push(shape, value, is_whole);
        if self.open.is_empty() {
            self.offer(at);
        }
    }

    fn begin(&mut self, shape: Shape) {
        // A member without a name: the object before was cut, and another one begins.
        if self.name.is_none() && self.shape() == Some(Shape::Object) {
            while self.shape() == Some(Shape::Object) {
                self.close(false);
            }
            self.leave_out();
        }
        let at = self.push(shape, self.tape.text.len() as u32, true);
        let list = self.open.last().map(|at| Value { tape: self.tape, at: *at });
        self.tape.nodes[at].is_listed_region = list.is_some_and(|list| list.name() == b"regions");
        self.open.push(at);
        self.source.skip();
    }

    /// Notes that something is missing in what is open.
    fn leave_out(&mut self) {
        if let Some(at) = self.open.last() {
            self.tape.nodes[*at].is_whole = false;
        }
    }

    /// Ends the innermost value of this shape, and those inside it that have no end of their own.
    fn end(&mut self, shape: Shape) {
        self.source.skip();
        if self.open.iter().any(|at| self.tape.nodes[*at].shape == shape) {
            while self.shape() != Some(shape) {
                self.close(false);
            }
            self.close(true);
        }
    }

    /// Ends the innermost value, and offers it.
    fn close(&mut self, has_end: bool) {
        let Some(at) = self.open.pop() else { return };
        self.name = None;
        self.tape.nodes[at].next = self.tape.nodes.len() as u32;
        self.tape.nodes[at].is_whole &= has_end;
        self.offer(at);
    }

    fn offer(&mut self, at: usize) {
        let value = Value { tape: self.tape, at };
        let is_element = self.shape().is_none_or(|shape| shape == Shape::Array);
        if !is_element && !value.name().first().is_some_and(u8::is_ascii_digit) {
            return;
        }
        if (self.take)(value) {
            self.tape.text.truncate(self.tape.nodes[at].name as usize);
            self.tape.nodes.truncate(at);
            if let Some(list) = self.open.last() {
                self.tape.nodes[*list].taken += 1;
            }
        }
    }

    /// A text in quotes: the name of a member, or a value. One that does not end in its line was
    /// cut there.
    fn text(&mut self) {
        self.source.skip();
        let begin = self.tape.text.len() as u32;
        let mut has_end = false;
        loop {
            let text = &mut self.tape.text;
            self.source.take_while(|byte| byte != b'"' && byte != b'\\', |part| add(text, part));
            match self.source.peek() {
                Some(b'"') => {
                    self.source.skip();
                    has_end = true;
                    break;
                }
                Some(b'\\') => self.escape(),
                Some(_) | None => break,
            }
        }
        if !has_end && !self.open.is_empty() && self.is_wrapped() {
            self.note(Cause::Wrapped);
        }
        let is_name = match self.shape() {
            Some(Shape::Object) => self.name.is_none(),
            Some(Shape::Array) => false,
            // The beginning was cut: `"stores": [`.
            Some(Shape::Text | Shape::Word) | None => {
                self.source.take_while(|byte| byte == b' ', |_| {});
                self.source.peek() == Some(b':')
            }
        };
        if !is_name {
            return self.push_scalar(Shape::Text, begin, has_end);
        }
        if self.open.is_empty() {
            let at = self.push(Shape::Object, begin, true);
            self.tape.nodes[at].has_beginning = false;
            self.open.push(at);
        }
        self.name = Some(begin);
    }

    /// Whether the text that has no end in this line ends in the next one.
    fn is_wrapped(&mut self) -> bool {
        let next = self.source.next_line();
        let end = next.iter().position(|byte| *byte == b'"');
        end.is_some_and(|end| {
            matches!(next.get(end + 1), None | Some(b':' | b',' | b'}' | b']' | b'\r'))
        })
    }

    fn note(&mut self, cause: Cause) {
        self.tape.damage.get_or_insert((cause, self.source.line()));
    }

    fn escape(&mut self) {
        self.source.skip();
        let escaped = self.source.peek();
        let plain = match escaped {
            Some(b'n') => b'\n',
            Some(b't') => b'\t',
            Some(b'r') => b'\r',
            Some(b'u') => {
                self.source.skip();
                return self.unicode();
            }
            Some(b'\n') | None => return,
            Some(byte) => byte,
        };
        add(&mut self.tape.text, &[plain]);
        self.source.skip();
    }

    /// The four digits after `\u`.
    fn unicode(&mut self) {
        let mut code = 0;
        for _ in 0..4 {
            let digit = self.source.peek().and_then(|byte| char::from(byte).to_digit(16));
            let Some(digit) = digit else { break };
            code = code * 16 + digit;
            self.source.skip();
        }
        let char = char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER);
        add(&mut self.tape.text, char.encode_utf8(&mut [0; 4]).as_bytes());
    }

    /// A number, `true`, `false` or `null`.
    fn word(&mut self) {
        let is_line = self.source.is_at_line_start();
        let begin = self.tape.text.len();
        let text = &mut self.tape.text;
        self.source.take_while(
            |byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'+' | b'.'),
            |part| add(text, part),
        );
        let word = &text[begin..];
        let is_number = !word.first().is_some_and(u8::is_ascii_alphabetic);
        let is_json = is_number || matches!(word, b"true" | b"false" | b"null");
        if !is_json || self.name.is_none() && self.shape() == Some(Shape::Object) {
            self.tape.text.truncate(begin);
            // The rest of a number from the line before.
            if is_line && is_number && matches!(self.source.peek(), Some(b',' | b'}')) {
                self.note(Cause::Wrapped);
            }
            match is_line && !is_json {
                true => self.source.skip_line(),
                false => self.leave_out(),
            }
            return;
        }
        // What ends with the input may have gone on.
        let has_end = self.source.peek().is_some();
        self.push_scalar(Shape::Word, begin as u32, has_end);
    }

    /// Something that is no JSON: a comment, `...`, or a line of something else.
    fn other(&mut self) {
        if self.source.skip_colour() {
            return;
        }
        if self.source.is_next(b"#") || self.source.is_next(b"//") {
            return self.source.skip_line();
        }
        if self.source.is_next(b"...") || self.source.is_next("…".as_bytes()) {
            self.leave_out();
            return self.source.skip_line();
        }
        let is_curly = self.source.is_next("“".as_bytes());
        if is_curly {
            self.note(Cause::CurlyQuotes);
        }
        if is_curly || !self.source.is_at_line_start() {
            self.leave_out();
            return self.source.skip();
        }
        match line::kind(self.source.rest_of_line()) {
            // What was open has no end.
            Line::Row | Line::RegionInfo(_) => self.close_all(),
            Line::Other(_) => self.source.skip_line(),
            Line::Blank | Line::Json(_) | Line::LeftOut => self.source.skip(),
        }
    }
}
