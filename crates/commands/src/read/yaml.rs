//! The part of YAML that topology files use: maps and lists, indented or in brackets. Every scalar
//! is read as a string. Anchors, tags and multi-line strings are not supported.

use serde_json::{Map, Value};

use crate::read::shell;

const MAX_DEPTH: usize = 16;

/// Reads a document; `None` if it is not understood.
pub(crate) fn parse(text: &str) -> Option<Value> {
    // Drop the comments, and measure each line's indentation.
    let lines = text.lines().map(|line| shell::split_at(line, '#').map_or(line, |(line, _)| line));
    let lines = lines.map(|line| (line.len() - line.trim_start().len(), line.trim()));
    // A stack of each line's indentation and text, with the next line on top.
    let mut lines: Vec<_> =
        lines.filter(|(_, line)| !["", "---", "..."].contains(line)).rev().collect();
    let document = parse_block(&mut lines, 0)?;
    lines.is_empty().then_some(document)
}

/// Pops and parses the list, map or value that begins at the top of `lines`, a stack of
/// indentations and texts. `depth` limits the recursion.
fn parse_block(lines: &mut Vec<(usize, &str)>, depth: usize) -> Option<Value> {
    if depth >= MAX_DEPTH {
        return None;
    }
    let (indent, first) = *lines.last()?;

    if is_item(first) {
        return parse_list(lines, indent, depth);
    }

    // A line that is no `key: value` entry is a value of its own.
    if first.starts_with(['{', '[']) || split_entry(first).is_none() {
        let (_, line) = lines.pop()?;
        return parse_value(line, lines, depth);
    }
    parse_map(lines, indent, depth)
}

/// Whether a line, without its indentation, begins an item of a list.
fn is_item(line: &str) -> bool {
    line == "-" || line.starts_with("- ")
}

/// Pops and parses the list items with this `indent` from the top of the stack `lines`.
fn parse_list(lines: &mut Vec<(usize, &str)>, indent: usize, depth: usize) -> Option<Value> {
    let mut items = Vec::new();
    while let Some((_, line)) =
        lines.pop_if(|(line_indent, line)| *line_indent == indent && is_item(line))
    {
        // Put the item back without its dash, indented to where its text begins. It then lines up
        // with its further lines, and can be parsed like any other block.
        let item = line[1..].trim_start();
        let begins_below =
            item.is_empty() && lines.last().is_some_and(|(next_indent, _)| *next_indent > indent);
        if !begins_below {
            lines.push((indent + line.len() - item.len(), item));
        }
        items.push(parse_block(lines, depth + 1)?);
    }
    Some(items.into())
}

/// Pops and parses the `key: value` entries with this `indent` from the top of the stack `lines`.
fn parse_map(lines: &mut Vec<(usize, &str)>, indent: usize, depth: usize) -> Option<Value> {
    let mut map = Map::new();
    while let Some((_, line)) = lines.pop_if(|(line_indent, _)| *line_indent == indent) {
        let (key, value) = split_entry(line)?;
        // A key without a value takes the more indented lines below it as its value. The items of
        // a list may also have the same indentation as their key.
        let is_nested = |(line_indent, line): &(usize, &str)| {
            *line_indent > indent || (*line_indent == indent && is_item(line))
        };
        let value = if value.is_empty() && lines.last().is_some_and(is_nested) {
            parse_block(lines, depth + 1)?
        } else {
            parse_value(value, lines, depth)?
        };
        map.insert(key, value);
    }
    Some(map.into())
}

/// Parses the value that begins with `first`. While its brackets are open, it continues with the
/// top of the stack `lines`.
fn parse_value(first: &str, lines: &mut Vec<(usize, &str)>, depth: usize) -> Option<Value> {
    let mut text = first.to_owned();
    if first.starts_with(['{', '[']) {
        let mut nesting = OpenDelimiters::default();
        first.chars().for_each(|character| nesting.read(character));
        // An apostrophe in a plain scalar looks like an open quote, and must not swallow lines.
        while nesting.depth > 0 && nesting.quote.is_none() {
            let (_, line) = lines.pop()?;
            line.chars().for_each(|character| nesting.read(character));
            text.push(' ');
            text.push_str(line);
        }
    }
    parse_inline(&text, depth)
}

/// Parses a value on one line: `[…]`, `{…}` or a scalar.
fn parse_inline(text: &str, depth: usize) -> Option<Value> {
    if depth >= MAX_DEPTH {
        return None;
    }
    // A map or list behind an anchor or a tag would otherwise be misread as a string.
    if text.starts_with(['&', '!']) && text.ends_with(['}', ']']) {
        return None;
    }
    if let Some(list) = text.strip_prefix('[') {
        return split_items(list.strip_suffix(']')?)
            .map(|item| parse_inline(item, depth + 1))
            .collect();
    }
    let Some(map) = text.strip_prefix('{') else { return Some(scalar(text).into()) };
    let parse_entry = |item| {
        split_entry(item).and_then(|(key, value)| Some((key, parse_inline(value, depth + 1)?)))
    };
    split_items(map.strip_suffix('}')?).map(parse_entry).collect()
}

/// The brackets and the quotation mark that are open at some point of a text.
#[derive(Default)]
struct OpenDelimiters {
    depth: i32,
    quote: Option<char>,
}

impl OpenDelimiters {
    fn read(&mut self, character: char) {
        match (self.quote, character) {
            (None, '"' | '\'') => self.quote = Some(character),
            (None, '[' | '{') => self.depth += 1,
            (None, ']' | '}') => self.depth -= 1,
            _ if self.quote == Some(character) => self.quote = None,
            _ => {}
        }
    }
}

/// Splits at the commas outside of brackets and quotes.
fn split_items(text: &str) -> impl Iterator<Item = &str> {
    let mut nesting = OpenDelimiters::default();
    let parts = text.split(move |character| {
        nesting.read(character);
        character == ',' && nesting.depth == 0 && nesting.quote.is_none()
    });
    parts.map(str::trim).filter(|part| !part.is_empty())
}

fn split_entry(text: &str) -> Option<(String, &str)> {
    // After a quoted key, the colon needs no space, as in JSON.
    for quote in ['"', '\''] {
        if let Some((key, rest)) = text.strip_prefix(quote).and_then(|rest| rest.split_once(quote))
            && let Some(value) = rest.trim_start().strip_prefix(':')
        {
            return Some((key.to_owned(), value.trim()));
        }
    }
    let (key, value) = text.split_once(": ").or_else(|| Some((text.strip_suffix(':')?, "")))?;
    Some((scalar(key), value.trim()))
}

fn scalar(text: &str) -> String {
    text.trim().trim_matches(['"', '\'']).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compact_keys_lone_dashes_and_brackets_over_several_lines_are_read() {
        let expected = serde_json::json!({"a": [{"b": "1"}], "c": "2"});
        for list in [r#"[{"b":"1"}]"#, "\n  -\n    b: 1", "[\n  { # first\n  b: 1 },\n]"] {
            assert_eq!(
                parse(&format!("---\na: {list}\nc: 2\n...")).as_ref(),
                Some(&expected),
                "{list}"
            );
        }
    }

    #[test]
    fn indented_and_bracketed_forms_are_the_same() {
        let indented = "a: # nodes\n- b: 1\n  c:\n    d: \"x,y\"\n-   b: 2\ne:\n  - f";
        let expected =
            serde_json::json!({"a": [{"b": "1", "c": {"d": "x,y"}}, {"b": "2"}], "e": ["f"]});
        assert_eq!(parse(indented).as_ref(), Some(&expected));
        assert_eq!(parse("{a: [{b: 1, c: {d: 'x,y'}}, {b: 2}], e: [f]}"), Some(expected));
        for wrong in ["", "a: [1", "a: 1\n  b: 2", &format!("{}a", "- ".repeat(9_000))] {
            assert_eq!(parse(wrong), None);
        }
    }
}
