//! A translation is *outdated* once the author has changed the text that it translates.

use text::Lang;

use super::draft::{SectionId, StoryDraft};
use super::section::Section;

impl Section {
    /// Marks the translations that have stayed as in `before`, while their text in `lang` has
    /// changed. A translation that the author has changed is up to date.
    pub(super) fn track_translations(&mut self, before: &Section, lang: Lang) {
        self.outdated_translations.clone_from(&before.outdated_translations);
        if self.lines == before.lines {
            return;
        }
        let translated = lang.other();
        for name in self.prose_names() {
            let has_changed = |lang| self.named_prose(name, lang) != before.named_prose(name, lang);
            let is_outdated = !has_changed(translated)
                && (has_changed(lang) || before.outdated_translations.contains(&name));
            self.outdated_translations.retain(|other| *other != name);
            if is_outdated && !self.named_prose(name, translated).is_empty() {
                self.outdated_translations.push(name);
            }
        }
    }
}

impl StoryDraft {
    /// The language that the form has no fields of its own for.
    pub fn translation_lang(&self) -> Lang {
        self.lang.other()
    }

    /// Marks the translations in the head and the tail that an edit of `before` has outdated.
    pub(super) fn track_translations_outside_steps(&mut self, before: &StoryDraft) {
        self.head.track_translations(&before.head, self.lang);

        // A section is recognized by its first line, and by its place among those with that line.
        let mut old_sections: Vec<&Section> = before.tail.iter().collect();
        for section in &mut self.tail {
            let position = old_sections.iter().position(|old| old.lines[0] == section.lines[0]);
            if let Some(position) = position {
                section.track_translations(old_sections.remove(position), self.lang);
            }
        }
    }

    /// The translations in a section whose text has changed since.
    pub fn outdated_translations(&self, id: SectionId) -> Vec<String> {
        let Some(section) = self.section_at(id) else { return Vec::new() };
        let names = section.outdated_translations.iter();
        let texts = names.map(|name| section.named_prose(*name, self.translation_lang()));
        texts.filter(|text| !text.is_empty()).collect()
    }
}
