//! The story's ID, which names its files and the address of its page. It follows the title until
//! the author chooses one.

use scenario::deal::CLUSTER_ID;
use scenario::{FINDING_ID_PREFIX, library};
use text::Lang;

use super::draft::StoryDraft;

/// The longest ID that the form writes. The name of a download has no room for more.
pub const MAX_ID_CHARS: usize = 40;

/// A story with this ID would replace the list of stories in the folder that `figure` writes.
const LIST_ID: &str = "index";

impl StoryDraft {
    /// Only the text view can give a draft this ID.
    pub fn has_id_of_list(&self) -> bool {
        self.id() == LIST_ID
    }

    pub(super) fn id(&self) -> &str {
        let line = self.head.find("scenario").map_or("", |index| &self.head.lines[index]);
        line.split_whitespace().nth(1).unwrap_or_default()
    }

    pub fn set_id(&mut self, id: &str) {
        self.set_setting("scenario", Some(id));
    }

    /// Makes an ID of what the author has typed. Without a letter or digit in that, the ID follows
    /// the title again.
    pub(super) fn choose_id(&mut self, typed: &str) {
        match id_from_words(typed) {
            Some(id) => {
                self.set_id(&id);
                self.freeze_id();
            }
            None => self.name_after_title(),
        }
    }

    /// Takes the ID from the title, now and whenever that changes.
    pub fn name_after_title(&mut self) {
        self.id_follows_title = true;
        let title = |lang| self.head.prose(self.head.all_lines(), "title", lang).join(" ");
        if let Some(id) = Lang::ALL.into_iter().find_map(|lang| id_from_words(&title(lang))) {
            self.set_id(&id);
        }
    }

    /// Leaves the ID as it is from now on, because others may rely on it.
    pub fn freeze_id(&mut self) {
        self.id_follows_title = false;
    }
}

/// Joins as many of the Latin words and numbers in `text` as fit. `None` if it has none.
fn id_from_words(text: &str) -> Option<String> {
    let text = text.to_lowercase().replace(['\'', '’'], "");
    let mut words =
        text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut id: String = words.next()?.chars().take(MAX_ID_CHARS).collect();
    for word in words {
        if id.len() + 1 + word.len() > MAX_ID_CHARS {
            break;
        }
        id = format!("{id}-{word}");
    }

    // The simulator treats these IDs specially.
    let is_taken = library::source_text(&id).is_some()
        || [LIST_ID, library::TOPOLOGY, CLUSTER_ID].contains(&id.as_str())
        || id.starts_with(FINDING_ID_PREFIX)
        || id.starts_with("drill-");
    if is_taken { id_from_words(&format!("story {id}")) } else { Some(id) }
}

#[cfg(test)]
mod tests {
    #[test]
    fn an_id_is_readable_and_is_none_of_the_librarys() {
        for (title, id) in [
            ("INC-2214: PD’s <b>night</b>", Some("inc-2214-pds-b-night-b")),
            (
                "A cluster without leaders after a cold start",
                Some("a-cluster-without-leaders-after-a-cold"),
            ),
            ("TiKV 18440", Some("story-tikv-18440")),
            (
                "Found a cluster without leaders at dawn",
                Some("story-found-a-cluster-without-leaders-at"),
            ),
            ("Index", Some("story-index")),
            ("我的故事", None),
        ] {
            assert_eq!(super::id_from_words(title).as_deref(), id);
        }
    }
}
