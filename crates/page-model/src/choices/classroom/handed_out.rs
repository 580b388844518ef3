//! The versions of own lessons that were handed out. An answer is judged by the cluster and the
//! goals that its student got, so these versions have to outlast an edit of the lesson.
//!
//! Each version has a key of its own in `localStorage`, whose value is the lesson's file. A version
//! never changes, so tabs cannot conflict.

use course::Lesson;

use crate::runs::storage::StorageArea;

/// A key goes on with the item's ID, a dot, and the lesson's key.
const KEY_PREFIX: &str = "regionscope.handed-out.1.";

#[derive(Debug)]
struct Version {
    /// The ID of the own item that had this text.
    item_id: String,
    /// The [`Lesson::key`], which a change of words alone leaves as it is.
    lesson_key: String,
    file: String,
}

#[derive(Debug, Default)]
pub(super) struct HandedOutVersions {
    versions: Vec<Version>,
}

impl HandedOutVersions {
    /// Keeps `lesson` as a version of the item with this ID.
    pub(super) fn add(&mut self, item_id: &str, lesson: &Lesson) {
        let lesson_key = lesson.key();
        if !self.contains(item_id, &lesson_key) {
            let file = lesson.source().to_owned();
            self.versions.push(Version { item_id: item_id.to_owned(), lesson_key, file });
        }
    }

    pub(super) fn contains(&self, item_id: &str, lesson_key: &str) -> bool {
        self.versions
            .iter()
            .any(|version| version.item_id == item_id && version.lesson_key == lesson_key)
    }

    /// The versions of the item with this ID.
    pub(super) fn lessons(&self, item_id: &str) -> Vec<Lesson> {
        let versions = self.versions.iter().filter(|version| version.item_id == item_id);
        versions.filter_map(|version| Lesson::parse(&version.file).ok()).collect()
    }

    /// Reads the versions of other tabs, and writes those whose item is stored. The others are
    /// removed from the storage, but stay in this tab, because their item's removal can be undone.
    pub(super) fn sync(&mut self, area: &impl StorageArea, is_item_stored: impl Fn(&str) -> bool) {
        for key in area.keys() {
            if let Some(names) = key.strip_prefix(KEY_PREFIX)
                && let Some((item_id, lesson_key)) = names.split_once('.')
                && !self.contains(item_id, lesson_key)
                && let Some(file) = area.get(&key)
            {
                let item_id = item_id.to_owned();
                self.versions.push(Version { item_id, lesson_key: lesson_key.to_owned(), file });
            }
        }

        for Version { item_id, lesson_key, file } in &self.versions {
            let key = format!("{KEY_PREFIX}{item_id}.{lesson_key}");
            if !is_item_stored(item_id) {
                area.remove(&key);
            } else if area.get(&key).is_none() {
                area.set(&key, file);
            }
        }
    }
}
