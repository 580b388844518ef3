//! A shell's processing of a line before a command sees it: quotation marks, pipes and comments.

/// Begins a file that is given in place.
pub(crate) const INLINE_FILE: &str = "<(echo";

/// The first word of `text` without its quoting, and its length in bytes with the quoting. An
/// unquoted space or pipe ends it.
pub(crate) fn first_word(text: &str) -> (String, usize) {
    let mut word = String::new();
    let mut open_quote = None;
    let mut characters = text.char_indices();
    while let Some((offset, character)) = characters.next() {
        match (open_quote, character) {
            (None, '\'' | '"') => open_quote = Some(character),
            (Some(quote), _) if quote == character => open_quote = None,
            (None, _) if character.is_whitespace() || character == '|' => return (word, offset),
            // Within double quotes, a backslash escapes only these characters.
            (Some('"'), '\\') if !text[offset + 1..].starts_with(['"', '\\', '$', '`']) => {
                word.push('\\')
            }
            // Otherwise it escapes the next character, except within single quotes.
            (None | Some('"'), '\\') => word.extend(characters.next().map(|(_, next)| next)),
            _ => word.push(character),
        }
    }
    (word, text.len())
}

/// Quotes a text, so that a shell reads it as one word.
pub(crate) fn quoted(text: &str) -> String {
    if !text.contains('\'') {
        return format!("'{text}'");
    }
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

/// Quotes a text only if it is empty or has special characters.
pub(crate) fn quoted_if_needed(text: &str) -> String {
    let is_plain = text.chars().all(|c| c.is_alphanumeric() || "-_.,:/".contains(c));
    if is_plain && !text.is_empty() { text.to_owned() } else { quoted(text) }
}

/// Whether a line ends inside quotation marks.
pub(crate) fn ends_inside_quotes(line: &str) -> bool {
    // A marker after the line is found only if all quotation marks before it are closed.
    split_at(&format!("{line} \0"), '\0').is_none()
}

/// Splits a line at the first `mark` that begins a word, and is not in quotation marks. A `|` also
/// splits in the middle of a word, because it ends that word.
pub(crate) fn split_at(line: &str, mark: char) -> Option<(&str, &str)> {
    let mut offset = 0;
    while let Some(next) = line[offset..].chars().next() {
        if next == mark {
            return Some((&line[..offset], &line[offset + mark.len_utf8()..]));
        }
        // Skip a whole word with its quoted parts, or else one space or pipe.
        let (_, word_length) = first_word(&line[offset..]);
        offset += word_length.max(next.len_utf8());
    }
    None
}

/// The offset of the first place where a shell does more than pass words to a program: it ends the
/// command, redirects it, or substitutes the output of another.
pub(crate) fn find_operator(line: &str) -> Option<usize> {
    let mut open_quote = None;
    let mut characters = line.char_indices();
    while let Some((offset, character)) = characters.next() {
        match (open_quote, character) {
            (None, ';' | '&' | '|' | '<' | '>') => return Some(offset),
            // Double quotes do not prevent a substitution.
            (None | Some('"'), '`') => return Some(offset),
            (None | Some('"'), '$') if line[offset..].starts_with("$(") => return Some(offset),
            (None, '\'' | '"') => open_quote = Some(character),
            (Some(quote), _) if quote == character => open_quote = None,
            (None | Some('"'), '\\') => _ = characters.next(),
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_in_words_and_in_quotation_marks_are_no_marks() {
        assert_eq!(split_at("store|grep 'a|b'", '|'), Some(("store", "grep 'a|b'")));
        assert_eq!(split_at("region --jq=\"a | \\\"b|c\\\" | d\"", '|'), None);
        assert_eq!(split_at("store 4#5 # the \"last", '#'), Some(("store 4#5 ", " the \"last")));
    }
}
