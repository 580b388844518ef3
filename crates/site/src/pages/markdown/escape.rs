//! Writes text as Markdown that shows this text, in CommonMark and in the dialects of GitHub,
//! MkDocs, mdBook, Hugo and Docusaurus.
//!
//! Special characters become numeric entities, because MkDocs accepts a backslash before only some
//! of them.

use figure::page_parts::terms::{TextPart, split_code};

/// One line of text. Its parts in paired backticks stay code, and nothing else is markup.
pub(super) fn inline_text(text: &str) -> String {
    let mut markdown = String::new();
    for part in split_code(text) {
        match part {
            TextPart::Plain(plain) => markdown += &escape_plain(plain),
            // Markdown has no empty code span.
            TextPart::Code(code) if code.trim().is_empty() => {
                markdown += &escape_plain(&format!("`{code}`"));
            }
            // Two backticks in a row would not end a span, so adjacent spans become one.
            TextPart::Code(code) if markdown.ends_with('`') => {
                markdown.insert_str(markdown.len() - 1, code);
            }
            TextPart::Code(code) => markdown += &format!("`{code}`"),
        }
    }
    markdown
}

/// A fenced block, with a fence that `code` does not contain.
pub(super) fn code_block(code: &str) -> String {
    let fence = "`".repeat((longest_backtick_run(code) + 1).max(3));
    format!("{fence}text\n{code}\n{fence}")
}

/// Code within a line. It may contain backticks, as SQL does.
pub(super) fn code_span(code: &str) -> String {
    let fence = "`".repeat(longest_backtick_run(code) + 1);
    let padding = if code.contains('`') { " " } else { "" };
    format!("{fence}{padding}{code}{padding}{fence}")
}

fn longest_backtick_run(code: &str) -> usize {
    code.split(|character| character != '`').map(str::len).max().unwrap_or(0)
}

fn escape_plain(text: &str) -> String {
    let mut escaped = String::new();
    for (index, character) in text.char_indices() {
        if is_literal(&text[..index], character, &text[index + character.len_utf8()..]) {
            escaped.push(character);
        } else {
            escaped += &format!("&#{};", u32::from(character));
        }
    }
    escaped
}

/// Whether a character means only itself between `before` and `after`. Dialects give a meaning to
/// nearly all punctuation, so only that of ordinary prose is kept, for a readable file.
fn is_literal(before: &str, character: char, after: &str) -> bool {
    let follows_word = before.ends_with(char::is_alphanumeric);
    let follows_list_number =
        !before.is_empty() && before.bytes().all(|byte| byte.is_ascii_digit());
    match character {
        ',' | ';' | '(' | '%' => true,
        ')' => !follows_list_number,
        // Three dots become an ellipsis, and `www.` begins a link.
        '.' => !follows_list_number && !before.ends_with('.') && !before.ends_with("www"),
        // These begin the blocks of some extensions.
        '?' | '!' | '/' => !before.is_empty(),
        // Elsewhere, a colon may belong to a link, an emoji or a directive.
        ':' => follows_word && (after.is_empty() || after.starts_with(' ')),
        '-' | '_' | '\'' => follows_word && after.starts_with(char::is_alphanumeric),
        // Docusaurus runs a paragraph that begins with `import` or `export` as JavaScript.
        ' ' => !matches!(before, "import" | "export"),
        _ => !character.is_ascii_punctuation() && !character.is_ascii_control(),
    }
}

#[cfg(test)]
mod tests {
    use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

    use super::*;

    /// The text that a reader sees, with code in backticks. Panics at any other markup.
    fn rendered(markdown: &str) -> String {
        let parts = Parser::new_ext(markdown, Options::all()).map(|event| match event {
            Event::Text(text) => text.to_string(),
            Event::Code(code) => format!("`{code}`"),
            Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) => String::new(),
            markup => panic!("{markdown} has {markup:?}"),
        });
        parts.collect()
    }

    #[test]
    fn no_punctuation_becomes_markup() {
        for mark in ('!'..='~').filter(char::is_ascii_punctuation) {
            for pattern in ["M a", "MMM", "1M a", "MaM", "a MMbMM c", "a M", "[a](M) <b> &lt;"] {
                let text = pattern.replace('M', &mark.to_string());
                assert_eq!(rendered(&inline_text(&text)), text);
            }
        }
    }

    #[test]
    fn prose_and_code_stay_as_they_are() {
        let text = "Don't go on: is leader_count 0 (see `pd-ctl <id> *`) on tikv-4? 是。";
        assert_eq!(inline_text(text), text);
        assert_eq!(inline_text("`a``<b>` `c"), "`a<b>` &#96;c");
    }

    #[test]
    fn the_markup_of_other_dialects_is_escaped() {
        assert_eq!(inline_text("import {a}"), "import&#32;&#123;a&#125;");
        assert_eq!(inline_text("!!! :tip www.a"), "&#33;!! &#58;tip www&#46;a");
    }

    #[test]
    fn code_cannot_close_its_fence() {
        assert_eq!(rendered(&code_span("DROP TABLE `<b>`")), "`DROP TABLE `<b>``");
        assert_eq!(code_block("```"), "````text\n```\n````");
    }
}
