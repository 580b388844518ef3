//! The texts of a draft, wherever they stand. The form has fields of their own for the usual ones,
//! and lists all *other texts*, so that it hides nothing that readers see.

use text::Lang;

use super::draft::{SectionId, StoryDraft};
use super::section::{Section, is_content, join_prose, keyword, language_word, prose_line};

/// The keywords of the lines that have a text.
pub(super) const PROSE_KEYWORDS: [&str; 15] = [
    "title",
    "opening",
    "text",
    "say",
    "broken",
    "whole",
    "ask",
    "choice",
    "act",
    "result",
    "reality",
    "hint",
    "dial label",
    "dial say",
    "dial caption",
];

/// Names a text within its section, in both languages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProseName {
    pub keyword: &'static str,
    /// The number of the section's earlier texts with this keyword.
    pub(super) occurrence: usize,
}

/// Names a text of a draft in one language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProseId {
    pub section: SectionId,
    pub name: ProseName,
    pub lang: Lang,
}

/// A text that the form has no field of its own for.
pub struct OtherText {
    pub id: ProseId,
    /// The release whose picture has the text, if each release has a `look` line.
    pub release: Option<String>,
}

/// The lines of one text and of its translation.
struct ProseBlock {
    name: ProseName,
    /// The index of the last line before it that is not prose, such as its `look` line.
    owner: usize,
    /// The index and the language of each line.
    lines: Vec<(usize, Lang)>,
}

impl ProseBlock {
    fn lines_in(&self, lang: Lang) -> Vec<usize> {
        self.lines.iter().filter(|(_, other)| *other == lang).map(|(index, _)| *index).collect()
    }

    /// Whether a further line with its keyword belongs to it, as the parser decides.
    fn is_continued_by(&self, lang: Lang, owner: usize) -> bool {
        match self.name.keyword {
            "choice" | "hint" => owner == self.owner && self.lines_in(lang).is_empty(),
            "say" | "broken" | "whole" | "text" => owner == self.owner,
            _ => true,
        }
    }
}

/// The keyword, the language and the text of a line of prose.
pub(super) fn parse_prose(line: &str) -> Option<(&'static str, Lang, &str)> {
    for word in PROSE_KEYWORDS {
        let Some(rest) = strip_words(line, word) else { continue };
        for lang in Lang::ALL {
            if let Some(text) = strip_words(rest, language_word(lang)) {
                return Some((word, lang, text.trim()));
            }
        }
    }
    None
}

/// The rest of `line`, if it begins with all of these `words`.
fn strip_words<'a>(line: &'a str, words: &str) -> Option<&'a str> {
    let mut rest = line;
    for word in words.split(' ') {
        if keyword(rest) != word {
            return None;
        }
        rest = &rest.trim_start()[word.len()..];
    }
    Some(rest)
}

impl Section {
    fn prose_blocks(&self) -> Vec<ProseBlock> {
        let mut blocks: Vec<ProseBlock> = Vec::new();
        let mut owner = 0;
        for (index, line) in self.lines.iter().enumerate() {
            let Some((keyword, lang, _)) = parse_prose(line) else {
                if is_content(line) {
                    owner = index;
                }
                continue;
            };
            match blocks.iter_mut().rfind(|block| block.name.keyword == keyword) {
                Some(last) if last.is_continued_by(lang, owner) => last.lines.push((index, lang)),
                last => {
                    let occurrence = last.map_or(0, |last| last.name.occurrence + 1);
                    let name = ProseName { keyword, occurrence };
                    blocks.push(ProseBlock { name, owner, lines: vec![(index, lang)] });
                }
            }
        }
        blocks
    }

    pub(super) fn prose_names(&self) -> Vec<ProseName> {
        self.prose_blocks().into_iter().map(|block| block.name).collect()
    }

    /// The indices of the lines that have a text in this language.
    fn lines_of_prose(&self, name: ProseName, lang: Lang) -> Vec<usize> {
        let block = self.prose_blocks().into_iter().find(|block| block.name == name);
        block.map(|block| block.lines_in(lang)).unwrap_or_default()
    }

    pub(super) fn named_prose(&self, name: ProseName, lang: Lang) -> String {
        let indices = self.lines_of_prose(name, lang).into_iter();
        let parsed = indices.filter_map(|index| parse_prose(&self.lines[index]));
        join_prose(&parsed.map(|(.., text)| text).collect::<Vec<_>>(), lang)
    }

    /// Replaces a text that exists in this language. An empty `text` removes it.
    pub(super) fn set_named_prose(&mut self, name: ProseName, lang: Lang, text: &str) {
        let old_indices = self.lines_of_prose(name, lang);
        if let Some(&position) = old_indices.first() {
            let new_lines = prose_line(name.keyword, lang, text).into_iter().collect();
            self.replace_lines(&old_indices, position, new_lines);
        }
    }
}

impl StoryDraft {
    /// The texts of a section in `lang` that the form has no field of its own for.
    pub fn other_texts(&self, id: SectionId, lang: Lang) -> Vec<OtherText> {
        let Some(section) = self.section_at(id) else { return Vec::new() };
        let mut texts = Vec::new();
        for block in section.prose_blocks() {
            let has_own_field = lang == self.lang && has_own_field(id, section, &block);
            if has_own_field || block.lines_in(lang).is_empty() {
                continue;
            }
            let is_of_look = matches!(block.name.keyword, "say" | "broken" | "whole");
            let release = if is_of_look { look_release(&section.lines[block.owner]) } else { None };
            texts.push(OtherText { id: ProseId { section: id, name: block.name, lang }, release });
        }
        texts
    }
}

/// Whether a [`DraftField`](super::DraftField) other than `Prose` has this text.
fn has_own_field(id: SectionId, section: &Section, block: &ProseBlock) -> bool {
    let ProseName { keyword, occurrence } = block.name;
    match id {
        SectionId::Head => matches!(keyword, "title" | "opening"),
        SectionId::Step(_) => {
            matches!(keyword, "title" | "text") || (keyword == "say" && occurrence == 0)
        }
        SectionId::Tail(_) => {
            let is_unconditional = section.find("when").is_none_or(|when| block.owner < when);
            section.keyword() == "exercise"
                && (keyword == "title" || (keyword == "hint" && is_unconditional))
        }
    }
}

/// The release that a `look` line names, as it is written.
pub(super) fn look_release(line: &str) -> Option<String> {
    let rest = strip_words(line, "look")?;
    let name = keyword(strip_words(rest, "only").unwrap_or(rest));
    sim::Release::from_name(name).map(|_| name.to_owned())
}
