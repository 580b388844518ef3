//! Turns a YAML document into a tree whose nodes know their lines.
//!
//! The library `granit-parser` reads the syntax. This module collects its events, and resolves
//! aliases and merge keys (`<<`) as Go's YAML library does for TiUP. Every scalar stays text, so
//! that the rack `010` keeps its name.

use std::collections::BTreeSet;

use granit_parser::{Event, Parser, ScalarStyle, ScanError, StrInput};
use sim::sorted::SortedMap;
use text::{Lang, text};

const MAX_DEPTH: usize = 32;

/// The most memory that a document may take. A few lines of aliases can stand for gigabytes.
const MAX_BYTES: usize = 32 << 20;

/// The estimated size of a node without its text.
const NODE_BYTES: usize = 64;

const EMPTY_DOCUMENT: Node = Node { line: 1, value: Value::Empty };

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The line of its key, or else the line on which it begins, from 1.
    pub line: usize,
    pub value: Value,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A key without a value.
    Empty,
    Scalar {
        text: String,
        /// Whether quotation marks or the tag `!!str` make it a string, whatever it looks like.
        is_string: bool,
    },
    List(Vec<Node>),
    Map(Vec<(String, Node)>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct YamlError {
    pub line: usize,
    pub cause: YamlCause,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum YamlCause {
    /// The library's own message.
    Syntax(String),
    Tab,
    /// U+00A0, as copied from a web page or a chat.
    NoBreakSpace,
    DuplicateKey(String),
    /// A key is a list or a map, or a merge key names something other than maps.
    BadKey,
    SecondDocument,
    TooDeep,
    TooLarge,
}

impl YamlCause {
    pub fn text(&self, lang: Lang) -> String {
        match self {
            YamlCause::Syntax(message) => text!(lang, "yaml-syntax", message),
            YamlCause::Tab => text!(lang, "yaml-tab"),
            YamlCause::NoBreakSpace => text!(lang, "yaml-no-break-space"),
            YamlCause::DuplicateKey(key) => text!(lang, "yaml-duplicate-key", key),
            YamlCause::BadKey => text!(lang, "yaml-bad-key"),
            YamlCause::SecondDocument => text!(lang, "yaml-second-document"),
            YamlCause::TooDeep => text!(lang, "yaml-too-deep", most = MAX_DEPTH),
            YamlCause::TooLarge => text!(lang, "yaml-too-large", most = MAX_BYTES >> 20),
        }
    }
}

impl Node {
    /// The value of a key, if this is a map that has it and the value is not null.
    pub fn get(&self, key: &str) -> Option<&Node> {
        let (_, node) = self.entries().iter().find(|(other, _)| other == key)?;
        (!node.is_null()).then_some(node)
    }

    /// The keys and values of a map. Other nodes have none.
    pub(crate) fn entries(&self) -> &[(String, Node)] {
        if let Value::Map(entries) = &self.value { entries } else { &[] }
    }

    /// The text of a scalar.
    pub fn text(&self) -> Option<&str> {
        match &self.value {
            Value::Scalar { text, .. } => Some(text),
            Value::Empty | Value::List(_) | Value::Map(_) => None,
        }
    }

    pub fn is_null(&self) -> bool {
        match &self.value {
            Value::Empty => true,
            Value::Scalar { text, is_string } => {
                !is_string && ["null", "Null", "NULL"].contains(&text.as_str())
            }
            Value::List(_) | Value::Map(_) => false,
        }
    }

    /// Whether it is more than null, `[]` or `{}`.
    pub(crate) fn has_content(&self) -> bool {
        match &self.value {
            Value::Empty | Value::Scalar { .. } => !self.is_null(),
            Value::List(items) => !items.is_empty(),
            Value::Map(entries) => !entries.is_empty(),
        }
    }

    /// Whether two nodes are equal apart from their lines and quotation marks.
    pub(crate) fn has_same_value(&self, other: &Node) -> bool {
        match (&self.value, &other.value) {
            (Value::List(own), Value::List(others)) => {
                own.len() == others.len()
                    && own.iter().zip(others).all(|(own, other)| own.has_same_value(other))
            }
            (Value::Map(own), Value::Map(others)) => {
                let is_same = |(own, other): (&(String, Node), &(String, Node))| {
                    own.0 == other.0 && own.1.has_same_value(&other.1)
                };
                own.len() == others.len() && own.iter().zip(others).all(is_same)
            }
            (Value::Scalar { text: own, .. }, Value::Scalar { text: other, .. }) => own == other,
            _ => self.is_null() && other.is_null(),
        }
    }
}

/// Reads the first document of a text.
///
/// # Errors
/// The first mistake, with its line.
pub fn parse(text: &str) -> Result<Node, YamlError> {
    let document = TreeBuilder::new(text).next_document()?;
    Ok(document.unwrap_or(EMPTY_DOCUMENT))
}

/// Reads a text that may have only one document with content.
pub(crate) fn parse_single(text: &str) -> Result<Node, YamlError> {
    let mut builder = TreeBuilder::new(text);
    let mut found = None;
    while let Some(document) = builder.next_document()? {
        let line = document.line;
        if !document.is_null() && found.replace(document).is_some() {
            return Err(YamlError { line, cause: YamlCause::SecondDocument });
        }
    }
    Ok(found.unwrap_or(EMPTY_DOCUMENT))
}

struct TreeBuilder<'a> {
    text: &'a str,
    parser: Parser<'a, StrInput<'a>>,
    /// The nodes that have an anchor, by the parser's number for it.
    anchors: SortedMap<usize, Node>,
    used_bytes: usize,
}

impl<'a> TreeBuilder<'a> {
    fn new(text: &'a str) -> TreeBuilder<'a> {
        let parser = Parser::new_from_str(text);
        TreeBuilder { text, parser, anchors: SortedMap::new(), used_bytes: 0 }
    }

    fn next_event(&mut self) -> Result<(Event<'a>, usize), YamlError> {
        match self.parser.next_event() {
            Some(Ok((event, span))) => Ok((event, span.start.line())),
            Some(Err(error)) => Err(syntax_error(&error, self.text)),
            None => Ok((Event::stream_end(), 1)),
        }
    }

    fn next_document(&mut self) -> Result<Option<Node>, YamlError> {
        let root = self.next_node(0)?;
        // The parser finds some mistakes only when it looks for the document's end.
        self.next_event()?;
        Ok(root)
    }

    /// The next node; `None` at the end of the list, map or document that is being read.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the library may add events")]
    fn next_node(&mut self, depth: usize) -> Result<Option<Node>, YamlError> {
        let (event, line) = self.next_event()?;
        self.spend(NODE_BYTES, depth, line)?;
        let (value, anchor) = match event {
            Event::SequenceEnd { .. }
            | Event::MappingEnd { .. }
            | Event::DocumentEnd { .. }
            | Event::StreamEnd { .. } => return Ok(None),
            Event::Alias { anchor_id, .. } => {
                // An alias within its own anchor's node would have no end.
                let too_deep = YamlError { line, cause: YamlCause::TooDeep };
                let node = self.anchors.get(&anchor_id).cloned().ok_or(too_deep)?;
                self.spend_on_copy(&node, depth, line)?;
                return Ok(Some(node));
            }
            Event::Scalar { value, style, anchor_id, tag, .. } => {
                let is_string = !matches!(style, ScalarStyle::Plain { .. })
                    || tag.is_some_and(|tag| tag.is_yaml_core_schema_tag("str"));
                let is_empty = !is_string && (value.is_empty() || value == "~");
                let text = value.into_owned();
                (if is_empty { Value::Empty } else { Value::Scalar { text, is_string } }, anchor_id)
            }
            Event::SequenceStart { anchor_id, .. } => (self.read_list(depth)?, anchor_id),
            Event::MappingStart { anchor_id, .. } => (self.read_map(depth)?, anchor_id),
            // The starts of the stream and of a document are no nodes.
            _ => return self.next_node(depth),
        };

        let node = Node { line, value };
        // The parser numbers anchors from 1.
        if anchor > 0 {
            self.spend_on_copy(&node, depth, line)?;
            self.anchors.insert(anchor, node.clone());
        }
        Ok(Some(node))
    }

    fn read_list(&mut self, depth: usize) -> Result<Value, YamlError> {
        let mut items = Vec::new();
        while let Some(item) = self.next_node(depth + 1)? {
            items.push(item);
        }
        Ok(Value::List(items))
    }

    fn read_map(&mut self, depth: usize) -> Result<Value, YamlError> {
        let mut entries = Vec::new();
        let mut keys = BTreeSet::new();
        let mut merged = Vec::new();
        while let Some(key) = self.next_node(depth + 1)?
            && let Some(value) = self.next_node(depth + 1)?
        {
            let error = |cause| YamlError { line: key.line, cause };
            let name = key.text().ok_or(error(YamlCause::BadKey))?;
            if name == "<<" {
                merged.extend(merged_entries(value).ok_or(error(YamlCause::BadKey))?);
            } else if keys.insert(name.to_owned()) {
                entries.push((name.to_owned(), Node { line: key.line, ..value }));
            } else {
                return Err(error(YamlCause::DuplicateKey(name.to_owned())));
            }
        }

        // The map's own keys win over merged ones, and an earlier merged one over a later.
        entries.extend(merged.into_iter().filter(|(key, _)| keys.insert(key.clone())));
        Ok(Value::Map(entries))
    }

    /// Counts a copy of `node` at this depth against the limits.
    fn spend_on_copy(&mut self, node: &Node, depth: usize, line: usize) -> Result<(), YamlError> {
        self.spend(NODE_BYTES + node.text().map_or(0, str::len), depth, line)?;
        match &node.value {
            Value::Empty | Value::Scalar { .. } => {}
            Value::List(items) => {
                for item in items {
                    self.spend_on_copy(item, depth + 1, line)?;
                }
            }
            Value::Map(entries) => {
                for (key, value) in entries {
                    self.spend(key.len(), depth, line)?;
                    self.spend_on_copy(value, depth + 1, line)?;
                }
            }
        }
        Ok(())
    }

    fn spend(&mut self, bytes: usize, depth: usize, line: usize) -> Result<(), YamlError> {
        self.used_bytes += bytes;
        if depth > MAX_DEPTH {
            return Err(YamlError { line, cause: YamlCause::TooDeep });
        }
        if self.used_bytes > MAX_BYTES {
            return Err(YamlError { line, cause: YamlCause::TooLarge });
        }
        Ok(())
    }
}

/// The entries that a merge key stands for. Its value is a map, or a list of maps.
fn merged_entries(node: Node) -> Option<Vec<(String, Node)>> {
    match node.value {
        Value::Map(entries) => Some(entries),
        Value::List(maps) => {
            let entries: Option<Vec<_>> = maps.into_iter().map(merged_entries).collect();
            Some(entries?.concat())
        }
        Value::Empty | Value::Scalar { .. } => None,
    }
}

fn syntax_error(error: &ScanError, text: &str) -> YamlError {
    let line = error.marker().line();
    // For a tab, the library may point at the value in the line before it.
    let is_indented_with_tab = |line: &str| line.trim_start_matches(' ').starts_with('\t');
    if error.info().contains("tab")
        && let Some(offset) =
            text.lines().skip(line.saturating_sub(1)).position(is_indented_with_tab)
    {
        return YamlError { line: line + offset, cause: YamlCause::Tab };
    }
    // YAML takes such a space for a letter, and fails only at a later line.
    let has_no_break_space =
        |line: &str| line.split('#').next().is_some_and(|code| code.contains('\u{a0}'));
    if let Some(index) = text.lines().take(line).position(has_no_break_space) {
        return YamlError { line: index + 1, cause: YamlCause::NoBreakSpace };
    }
    YamlError { line, cause: YamlCause::Syntax(error.info()) }
}
