//! A section of a scenario file as lines of text: the head, a step, the exercise, and so on.
//! *Prose* is a line such as `title en …`. The *script* is a step's commands, waits and checks.

use std::ops::Range;

use commands::words::is_invisible;
use text::Lang;

use super::prose::ProseName;

/// The keywords that begin a section.
const SECTION_KEYWORDS: [&str; 8] =
    ["step", "optional", "cause", "exercise", "solution", "mistake", "expect", "run"];

/// The keywords of the lines in a step that are not part of its script.
const OTHER_KEYWORDS: [&str; 15] = [
    "title", "text", "look", "say", "broken", "whole", "term", "ask", "choice", "if", "act",
    "result", "reality", "dial", "vary",
];

/// The lines from a section's keyword up to the next section, including the empty ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Section {
    pub(super) lines: Vec<String>,
    /// The texts that the author has changed since their translations were written.
    pub(super) outdated_translations: Vec<ProseName>,
}

/// The first word of a line.
pub(super) fn keyword(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default()
}

/// The word by which a scenario file names a language.
pub(super) fn language_word(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "en",
        Lang::Zh => "zh",
    }
}

/// Whether a line is neither empty nor a comment.
pub(super) fn is_content(line: &str) -> bool {
    !line.trim().is_empty() && !scenario::is_comment(line)
}

/// The line with a text; `None` if that is empty. The line has its keyword, so that no text can
/// become a command.
pub(super) fn prose_line(word: &str, lang: Lang, text: &str) -> Option<String> {
    let text = text.replace(is_forbidden_in_prose, " ");
    if text.trim().is_empty() {
        return None;
    }
    Some(format!("{word} {} {}", language_word(lang), text.trim()))
}

/// Whether a line below a step's keyword is part of the script. An indented comment is.
fn is_script(line: &str) -> bool {
    !line.trim().is_empty() && !line.starts_with('#') && !OTHER_KEYWORDS.contains(&keyword(line))
}

impl Section {
    /// A section with only its first line, and the empty line that ends it.
    pub(super) fn new(first_line: &str) -> Section {
        Section::from_lines(vec![first_line.to_owned(), String::new()])
    }

    pub(super) fn from_lines(lines: Vec<String>) -> Section {
        Section { lines, outdated_translations: Vec::new() }
    }

    /// Divides any text into sections. The first is the head, which may have no lines.
    pub(super) fn split(text: &str) -> Vec<Section> {
        let mut sections = Vec::new();
        let mut current = Section::default();
        for line in text.split('\n') {
            if SECTION_KEYWORDS.contains(&keyword(line)) {
                sections.push(std::mem::take(&mut current));
            }
            current.lines.push(line.to_owned());
        }
        sections.push(current);
        sections
    }

    pub(super) fn keyword(&self) -> &str {
        self.lines.first().map_or("", |line| keyword(line))
    }

    pub(super) fn all_lines(&self) -> Range<usize> {
        0..self.lines.len()
    }

    /// The index of the first line that begins with `word`.
    pub(super) fn find(&self, word: &str) -> Option<usize> {
        self.lines.iter().position(|line| keyword(line) == word)
    }

    /// The index after the last line that is not empty.
    pub(super) fn content_end(&self) -> usize {
        self.lines.iter().rposition(|line| !line.trim().is_empty()).map_or(0, |last| last + 1)
    }

    /// The index and the text of each `word` line in this language within `range`.
    fn find_prose(&self, range: Range<usize>, word: &str, lang: Lang) -> Vec<(usize, &str)> {
        let text_of = |index: usize| {
            let after_keyword = self.lines[index].trim_start().strip_prefix(word)?;
            let text = after_keyword.trim_start().strip_prefix(language_word(lang))?;
            Some((index, text.trim()))
        };
        range.filter_map(text_of).collect()
    }

    /// The texts of the `word` lines in this language within `range`.
    pub(super) fn prose(&self, range: Range<usize>, word: &str, lang: Lang) -> Vec<&str> {
        self.find_prose(range, word, lang).into_iter().map(|(_, text)| text).collect()
    }

    /// Replaces the `word` lines in this language within `range` by one for each of `texts`.
    pub(super) fn set_prose(
        &mut self,
        range: Range<usize>,
        word: &str,
        lang: Lang,
        texts: &[&str],
    ) {
        let old_lines = self.find_prose(range.clone(), word, lang);
        let old_indices: Vec<usize> = old_lines.into_iter().map(|(index, _)| index).collect();

        // New prose follows its translation, the title, or else the range's first line.
        let precedes =
            |index: &usize| [word, "title", "scenario"].contains(&keyword(&self.lines[*index]));
        let preceding = range.clone().rfind(precedes).unwrap_or(range.start);
        let position = old_indices.first().copied().unwrap_or((preceding + 1).min(range.end));

        let new_lines = texts.iter().filter_map(|text| prose_line(word, lang, text));
        self.replace_lines(&old_indices, position, new_lines.collect());
    }

    /// The lines of the script, without their indentation.
    pub(super) fn script(&self) -> Vec<String> {
        let lines = self.lines.iter().skip(1).filter(|line| is_script(line));
        lines.map(|line| line.trim().to_owned()).collect()
    }

    /// The comments that are not part of the script.
    pub(super) fn comments(&self) -> Vec<String> {
        self.lines.iter().filter(|line| line.starts_with('#')).cloned().collect()
    }

    /// Replaces the script. A line that would begin a section or be prose becomes a comment.
    pub(super) fn set_script(&mut self, script: &[String]) {
        let old_indices: Vec<usize> =
            (1..self.lines.len()).filter(|index| is_script(&self.lines[*index])).collect();
        let position = old_indices.first().copied().unwrap_or(self.content_end());

        let mut new_lines = Vec::new();
        for line in script.iter().map(|line| line.trim()).filter(|line| !line.is_empty()) {
            let word = keyword(line);
            let is_reserved = SECTION_KEYWORDS.contains(&word) || OTHER_KEYWORDS.contains(&word);
            new_lines.push(format!("    {}{line}", if is_reserved { "# " } else { "" }));
        }
        self.replace_lines(&old_indices, position, new_lines);
    }

    /// Whether the section has nothing but its keyword, its script and comments.
    pub(super) fn has_only_script(&self) -> bool {
        self.lines.iter().all(|line| !OTHER_KEYWORDS.contains(&keyword(line)))
    }

    /// Removes the lines at `old_indices`, none of which is before `position`, and inserts there.
    pub(super) fn replace_lines(
        &mut self,
        old_indices: &[usize],
        position: usize,
        new_lines: Vec<String>,
    ) {
        for index in old_indices.iter().rev() {
            self.lines.remove(*index);
        }
        self.lines.splice(position..position, new_lines);
    }
}

/// Whether the parser rejects a character in prose. Emoji and some scripts need the two joiners.
fn is_forbidden_in_prose(c: char) -> bool {
    is_invisible(c) && !matches!(c, '\u{200c}' | '\u{200d}')
}

/// Joins the lines of one text, as the parser does. Chinese has no spaces between its words.
pub(super) fn join_prose(lines: &[&str], lang: Lang) -> String {
    lines.join(if lang == Lang::Zh { "" } else { " " })
}
