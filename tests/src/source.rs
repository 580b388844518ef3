//! Scans Rust source for the tidiness tests: finds comments, literals and the extent of functions.
//! It is not a parser, and ignores syntax that is rare in our own sources.

use std::ops::Range;

/// `source` with everything in comments and literals replaced by spaces. All characters keep their
/// positions, so that a match in the result can be looked up in `source`.
pub fn code_only(source: &str) -> String {
    let characters: Vec<char> = source.chars().collect();
    let mut code = characters.clone();
    let mut index = 0;
    while index < characters.len() {
        let Some(end) = text_end(&characters, index) else {
            index += 1;
            continue;
        };
        for character in &mut code[index..end] {
            if *character != '\n' {
                *character = ' ';
            }
        }
        index = end;
    }
    code.into_iter().collect()
}

/// The string literals of `source` without their quotes, in order; escapes are left as they are.
pub fn string_literals(source: &str) -> Vec<String> {
    let characters: Vec<char> = source.chars().collect();
    let mut literals = Vec::new();
    let mut index = 0;
    while index < characters.len() {
        let Some(end) = text_end(&characters, index) else {
            index += 1;
            continue;
        };
        if characters[index] == '"' {
            literals
                .push(characters[index + 1..end.saturating_sub(1).max(index + 1)].iter().collect());
        }
        index = end;
    }
    literals
}

/// Where the comment or literal that starts at `index` ends; None where none starts there.
fn text_end(characters: &[char], index: usize) -> Option<usize> {
    let rest = &characters[index..];
    let length = match rest {
        ['/', '/', ..] => rest.iter().position(|c| *c == '\n').unwrap_or(rest.len()),
        ['/', '*', ..] => {
            let close = rest.windows(2).skip(2).position(|pair| pair == ['*', '/']);
            close.map_or(rest.len(), |inside| inside + 4)
        }
        ['"', ..] => string_length(rest),
        ['\'', '\\', ..] => {
            rest.iter().skip(3).position(|c| *c == '\'').map_or(2, |offset| offset + 4)
        }
        ['\'', _, '\'', ..] => 3,
        ['r', '"' | '#', ..] if !is_word_before(characters, index) => raw_string_length(rest)?,
        _ => return None,
    };
    Some(index + length)
}

/// Whether the character at `index` continues an identifier. The `b` of `br"…"` does not count.
fn is_word_before(characters: &[char], index: usize) -> bool {
    let before = index.checked_sub(1).map(|index| characters[index]);
    before.is_some_and(|c| c != 'b' && (c.is_alphanumeric() || c == '_'))
}

fn string_length(rest: &[char]) -> usize {
    let mut index = 1;
    while index < rest.len() && rest[index] != '"' {
        index += if rest[index] == '\\' { 2 } else { 1 };
    }
    (index + 1).min(rest.len())
}

/// The length of a raw string; None for a raw identifier such as `r#type`.
fn raw_string_length(rest: &[char]) -> Option<usize> {
    let hashes = rest[1..].iter().take_while(|c| **c == '#').count();
    if rest.get(1 + hashes) != Some(&'"') {
        return None;
    }
    let body = 2 + hashes;
    let closes = |index: &usize| {
        rest[*index] == '"' && rest[index + 1..].iter().take_while(|c| **c == '#').count() >= hashes
    };
    Some((body..rest.len()).find(closes).map_or(rest.len(), |quote| quote + 1 + hashes))
}

/// A function with a body.
pub struct Function {
    pub name: String,
    /// Its range in the characters of the source.
    pub characters: Range<usize>,
}

/// The functions of `code`, which is what [`code_only`] returns, in order; nested ones too.
pub fn functions(code: &str) -> Vec<Function> {
    let characters: Vec<char> = code.chars().collect();
    let mut functions = Vec::new();
    for start in starts_of_word(&characters, "fn") {
        let name = characters[start + 2..].iter().skip_while(|c| c.is_whitespace());
        let name: String = name.take_while(|c| c.is_alphanumeric() || **c == '_').collect();
        // A type such as `fn(u64) -> u64` has no name, and a trait's method may have no body.
        if !name.is_empty()
            && let Some(end) = body_end(&characters, start)
        {
            functions.push(Function { name, characters: start..end });
        }
    }
    functions
}

/// The positions at which `word` occurs as a whole word.
fn starts_of_word(characters: &[char], word: &str) -> Vec<usize> {
    let word: Vec<char> = word.chars().collect();
    let is_part = |c: Option<&char>| c.is_some_and(|c| c.is_alphanumeric() || *c == '_');
    let stands_alone = |index: &usize| {
        let before = index.checked_sub(1).and_then(|before| characters.get(before));
        !is_part(before) && !is_part(characters.get(index + word.len()))
    };
    let matches = characters.windows(word.len()).enumerate().filter(|(_, window)| *window == word);
    matches.map(|(index, _)| index).filter(stands_alone).collect()
}

/// Where the body of the function that starts at `start` closes; None where it has none.
fn body_end(characters: &[char], start: usize) -> Option<usize> {
    let mut brackets = 0_usize;
    let mut braces = 0_usize;
    for (index, character) in characters.iter().enumerate().skip(start) {
        match character {
            '(' | '[' => brackets += 1,
            ')' | ']' => brackets = brackets.checked_sub(1)?,
            ';' if braces == 0 && brackets == 0 => return None,
            '{' => braces += 1,
            '}' => {
                braces = braces.checked_sub(1)?;
                if braces == 0 {
                    return Some(index);
                }
            }
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{code_only, functions, string_literals};

    #[test]
    fn comments_and_literals_become_spaces_of_the_same_length() {
        let source = "a(\"b // {\", 'c', '\\n') // d\n/* e\n */ f::<'g>(r#\"h\"i\"#)";
        let code = code_only(source);
        assert_eq!(code.chars().count(), source.chars().count());
        assert_eq!(code.split_whitespace().collect::<String>(), "a(,,)f::<'g>()");
        assert_eq!(code.lines().count(), 3);
    }

    #[test]
    fn string_literals_are_found_outside_comments_only() {
        assert_eq!(
            string_literals("class=\"a b\" // \"c\"\n+ \"\" + \"d\\\"\""),
            ["a b", "", "d\\\""]
        );
    }

    #[test]
    fn functions_reach_from_signature_to_closing_brace() {
        let code =
            "trait T { fn none(&self) -> [u8; 2]; }\nfn two() {\n}\nfn three(f: fn()) {\n{}\n}";
        let found = functions(code);
        let bodies: Vec<_> =
            found.iter().map(|f| (f.name.as_str(), &code[f.characters.clone()])).collect();
        assert_eq!(bodies, [("two", "fn two() {\n"), ("three", "fn three(f: fn()) {\n{}\n")]);
    }
}
