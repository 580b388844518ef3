//! The own lessons and courses in browser storage, each an *item*. The *open* item is the one that
//! the page edits. *Legacy* drafts are those of build 89ff3086, which become items.
//!
//! Each has a key of its own in `localStorage`, so tabs that work on different ones never meet. A
//! tab overwrites only the value that it has read. If another tab has changed that meanwhile, the
//! text gets a new key, and both versions stay.
//!
//! ```text
//! regionscope own 1 UNIX_MS
//! the lines of the form, if the lesson has one
//!
//! the file of the lesson or course
//! ```

use course::author::MAX_ID_CHARS;
use course::{Course, Handout, Lesson, stable_hash};
use scenario::Text;
use scenario::variant::split_mix64;
use sim::sorted::StableSort;
use text::{Lang, text};

use super::handed_out::HandedOutVersions;
use crate::messages::Effect;
use crate::runs::storage::StorageArea;

const KEY_PREFIX: &str = "regionscope.own.";
const HEADER: &str = "regionscope own";
const VERSION: &str = "1";
/// The keys of the two drafts that build 89ff3086 kept, the older first.
const LEGACY_KEYS: [&str; 2] = ["regionscope.lesson-draft-before", "regionscope.lesson-draft"];

/// A lesson, which may be an unfinished draft, or a course.
#[derive(Clone, Debug, Default)]
pub struct OwnItem {
    pub id: String,
    pub text: String,
    /// The editor's state beyond the text: see [`course::author::StoryDraft::to_stored`].
    /// Empty if the editor has never changed it.
    pub form: String,
    saved_ms: u64,
    /// The value of its key as this tab last read or wrote it.
    last_stored_value: Option<String>,
    /// Whether it has changes that the browser has not stored.
    is_changed: bool,
    /// The legacy key that still holds it, until the storage has room for its own key.
    legacy_key: Option<&'static str>,
}

impl OwnItem {
    /// Parses a stored value. `None` if a later version wrote it. A value without a header counts
    /// as all text, so that nothing is lost.
    fn parse(id: &str, value: String) -> Option<OwnItem> {
        let mut item = OwnItem { id: id.to_owned(), text: value.clone(), ..OwnItem::default() };
        if let Some(after_header) = value.strip_prefix(HEADER)
            && let Some((head, text)) = after_header.split_once("\n\n")
        {
            // The head is the version and the time on one line, and then the lines of the form.
            let (first_line, form) = head.split_once('\n').unwrap_or((head, ""));
            let (version, time) = first_line.trim().split_once(' ')?;
            if version != VERSION {
                return None;
            }
            item.text = text.to_owned();
            item.saved_ms = time.parse().unwrap_or_default();
            if !form.is_empty() {
                item.form = format!("{form}\n");
            }
        }
        Some(OwnItem { last_stored_value: Some(value), ..item })
    }

    /// Whether it would be lost with the tab. A legacy draft would not: its old key still has it.
    fn is_unsaved(&self) -> bool {
        self.is_changed && self.legacy_key.is_none()
    }

    pub fn is_course(&self) -> bool {
        Course::is_file(&self.text)
    }

    /// Whether it is a lesson, and not just a story.
    pub fn has_task(&self) -> bool {
        self.text.lines().any(|line| line.starts_with("exercise"))
    }

    /// Its title, or else its ID. A draft may not parse, so this only looks for the title's line.
    pub fn title(&self, lang: Lang) -> String {
        const MAX_TITLE_CHARS: usize = 100;
        // Only the file's head is searched, because steps, the exercise and a course's lessons
        // have `title` lines of their own.
        let is_in_head =
            |line: &&str| !["step", "exercise", "== lesson"].contains(&line.trim_end());
        let value_after = |prefix: &str| {
            let mut head = self.text.lines().take_while(is_in_head);
            head.find_map(|line| line.strip_prefix(prefix)).unwrap_or_default().trim().to_owned()
        };

        let title = if self.is_course() {
            Text::from_fn(|_| value_after("title "))
        } else {
            Text { en: value_after("title en "), zh: value_after("title zh ") }
        };
        match title.get(lang) {
            "" => self.id.clone(),
            title => title.replace('`', "").chars().take(MAX_TITLE_CHARS).collect(),
        }
    }

    /// The name under which it is saved.
    pub(super) fn file_name(&self) -> String {
        file_name(&self.id, if self.is_course() { ".txt" } else { ".scn" })
    }

    pub fn download(&self) -> Effect {
        Effect::Download { name: self.file_name(), kind: "text/plain", text: self.text.clone() }
    }
}

/// The name of a download. An ID has only letters, digits and `-`, so it needs no escaping.
pub(super) fn file_name(id: &str, ending: &str) -> String {
    format!("{}{ending}", id.chars().take(MAX_ID_CHARS).collect::<String>())
}

#[derive(Debug, Default)]
pub struct OwnLessons {
    /// The most recently changed first.
    items: Vec<OwnItem>,
    /// The ID of the item that the page edits. [`Self::sync`] does not read it again.
    pub open_id: Option<String>,
    /// Whether the open item became a copy, because another tab had changed it too.
    pub is_forked: bool,
    /// The item that was removed last, to undo that.
    pub last_removed: Option<OwnItem>,
    /// Removed items whose keys are still in the storage.
    to_remove: Vec<OwnItem>,
    pub(super) handed_out: HandedOutVersions,
    /// A random number from the browser, which makes IDs unique among all authors.
    pub entropy: u64,
}

impl OwnLessons {
    pub fn items(&self) -> &[OwnItem] {
        &self.items
    }

    pub fn get(&self, id: &str) -> Option<&OwnItem> {
        self.items.iter().find(|item| item.id == id)
    }

    /// The lesson or course of an ID, or why there is none.
    pub(super) fn handout(&self, id: &str) -> Result<Handout, Text> {
        Handout::from_file_or_link(&self.get(id).ok_or_else(missing_item_error)?.text)
    }

    /// The lessons of all items, each as it is now and as it was handed out.
    pub(super) fn all_versions(&self) -> Vec<Lesson> {
        let mut lessons = Vec::new();
        for item in &self.items {
            if let Ok(handout) = Handout::from_file_or_link(&item.text) {
                lessons.extend_from_slice(handout.lessons());
            }
            lessons.extend(self.handed_out.lessons(&item.id));
        }
        lessons
    }

    /// The items that would be lost with the tab.
    pub fn unsaved(&self) -> impl Iterator<Item = &OwnItem> {
        self.items.iter().filter(|item| item.is_unsaved())
    }

    /// The ID of the open item, if a reload would find it.
    pub(super) fn stored_open_id(&self) -> Option<&str> {
        let item = self.get(self.open_id.as_deref()?)?;
        if item.last_stored_value.is_some() { Some(&item.id) } else { None }
    }

    pub(super) fn new_lesson_id(&mut self) -> String {
        self.new_id("lesson")
    }

    pub(super) fn new_story_id(&mut self) -> String {
        self.new_id("story")
    }

    pub(super) fn new_course_id(&mut self) -> String {
        self.new_id("course")
    }

    /// A new ID that begins with `kind`, and ends with 40 random bits.
    fn new_id(&mut self, kind: &str) -> String {
        self.entropy = split_mix64(self.entropy.wrapping_add(1));
        item_id(kind, self.entropy)
    }

    pub(super) fn set_open(&mut self, id: Option<String>) {
        self.open_id = id;
        self.is_forked = false;
    }

    /// Changes the open item, or adds it if it is new. It moves to the front, as the newest.
    pub(super) fn update_open_item(&mut self, text: String, form: String) {
        let Some(id) = self.open_id.clone() else { return };
        let index = self.items.iter().position(|item| item.id == id);
        // The value that was last read stays, to detect another tab's change when storing.
        let last_stored_value = index.and_then(|index| self.items.remove(index).last_stored_value);
        self.items.insert(
            0,
            OwnItem { id, text, form, last_stored_value, is_changed: true, ..OwnItem::default() },
        );
    }

    /// Adds a file unless an item has this text already, and returns the item's ID.
    pub(super) fn add(&mut self, text: String) -> String {
        if let Some(known) = self.items.iter().find(|item| is_copy_of(&text, &item.text)) {
            return known.id.clone();
        }
        let id = if Course::is_file(&text) { self.new_course_id() } else { self.new_lesson_id() };
        self.items
            .insert(0, OwnItem { id: id.clone(), text, is_changed: true, ..OwnItem::default() });
        id
    }

    pub fn remove(&mut self, id: &str) {
        let Some(index) = self.items.iter().position(|item| item.id == id) else { return };
        let item = self.items.remove(index);
        self.to_remove.push(item.clone());
        self.last_removed = Some(item);
    }

    /// Undoes the last removal.
    pub(crate) fn undo_remove(&mut self) {
        let Some(item) = self.last_removed.take() else { return };
        self.items.retain(|other| other.id != item.id);
        self.items.insert(0, OwnItem { is_changed: true, legacy_key: None, ..item });
    }

    /// Stores this tab's changes, and takes over those of other tabs.
    pub fn sync(&mut self, area: &impl StorageArea, unix_ms: u64) {
        for item in std::mem::take(&mut self.to_remove) {
            if let Some(legacy_key) = item.legacy_key {
                area.remove(legacy_key);
            }
            // An item that another tab has changed meanwhile stays.
            if area.get(&storage_key(&item.id)) == item.last_stored_value {
                area.remove(&storage_key(&item.id));
            }
        }

        self.read_items(area);
        self.read_legacy(area);

        // Items are ordered by their times of saving. So changed items are stored from the oldest
        // to the newest, each a millisecond later than any other item.
        let mut time = self.items.iter().map(|item| item.saved_ms).fold(unix_ms, u64::max);
        for index in (0..self.items.len()).rev() {
            if self.items[index].is_changed {
                time = time.saturating_add(1);
                self.store_item(index, area, time);
            }
        }
        self.items.stable_sort_by_key(|item| std::cmp::Reverse(item.saved_ms));

        self.handed_out.sync(area, |id| area.get(&storage_key(id)).is_some());
    }

    /// Takes over another tab's change to the open item, unless this tab has changed it too.
    /// Returns whether the item was replaced.
    pub(super) fn reload_open_item(&mut self, area: &impl StorageArea) -> bool {
        let is_open = |item: &&mut OwnItem| self.open_id.as_ref() == Some(&item.id);
        let Some(item) = self.items.iter_mut().find(is_open) else { return false };
        let value = area.get(&storage_key(&item.id));
        let Some(stored) = value.and_then(|value| OwnItem::parse(&item.id, value)) else {
            return false;
        };
        let is_changed_elsewhere = stored.last_stored_value != item.last_stored_value;
        if item.is_changed || !is_changed_elsewhere {
            return false;
        }
        *item = stored;
        true
    }

    /// Reads the items from the storage again. Three kinds stay as this tab has them: unsaved
    /// items, legacy drafts that only their old key holds, and the open item.
    fn read_items(&mut self, area: &impl StorageArea) {
        let is_legacy_draft =
            |item: &OwnItem| item.legacy_key.is_some_and(|key| area.get(key).is_some());
        self.items.retain(|item| {
            item.is_unsaved() || is_legacy_draft(item) || self.open_id.as_ref() == Some(&item.id)
        });

        for key in area.keys() {
            let Some(id) = key.strip_prefix(KEY_PREFIX) else { continue };
            if self.get(id).is_none() {
                self.items.extend(area.get(&key).and_then(|value| OwnItem::parse(id, value)));
            }
        }
    }

    /// Turns the drafts of build 89ff3086 into items. A draft's old key is removed only once its
    /// item is stored.
    fn read_legacy(&mut self, area: &impl StorageArea) {
        for key in LEGACY_KEYS {
            let Some(text) = area.get(key) else { continue };
            // The ID follows from the text, so that two tabs make one item of it.
            let id = item_id("lesson", stable_hash(&text));
            let item = self.get(&id);
            let is_stored_as_item = item.is_some_and(|item| !item.is_changed);
            if text.trim().is_empty() || is_stored_as_item {
                area.remove(key);
            } else if item.is_none() {
                let item = OwnItem {
                    id,
                    text,
                    is_changed: true,
                    legacy_key: Some(key),
                    ..OwnItem::default()
                };
                self.items.insert(0, item);
            }
        }
    }

    /// Writes the item at `index` to the storage, with `time` as the time of saving.
    fn store_item(&mut self, index: usize, area: &impl StorageArea, time: u64) {
        // If another tab has changed the item since this one read it, both versions are kept.
        if let Some(stored) = area.get(&storage_key(&self.items[index].id))
            && self.items[index].last_stored_value.as_ref() != Some(&stored)
        {
            self.fork(index, stored);
        }

        let item = &mut self.items[index];
        let value = format!("{HEADER} {VERSION} {time}\n{}\n{}", item.form, item.text);
        item.saved_ms = time;
        if area.set(&storage_key(&item.id), &value) {
            item.last_stored_value = Some(value);
            item.is_changed = false;
            if let Some(legacy_key) = item.legacy_key.take() {
                area.remove(legacy_key);
            }
        }
    }

    /// Keeps both versions of an item that two tabs have changed. This tab's version, at `index`,
    /// gets a new ID, and the other tab's `stored` value becomes an item with the old one.
    fn fork(&mut self, index: usize, stored: String) {
        let is_course = self.items[index].is_course();
        let new_id = if is_course { self.new_course_id() } else { self.new_lesson_id() };
        let old_id = std::mem::replace(&mut self.items[index].id, new_id.clone());
        self.items[index].last_stored_value = None;
        if self.open_id.as_ref() == Some(&old_id) {
            self.open_id = Some(new_id);
            self.is_forked = true;
        }
        self.items.extend(OwnItem::parse(&old_id, stored));
    }
}

/// The error for an ID that this browser has no item for, as in an address from another browser.
pub(super) fn missing_item_error() -> Text {
    Text::from_fn(|lang| text!(lang, "own-missing"))
}

/// An item's ID: its `kind`, and the upper 40 of the `bits` as hexadecimal digits.
fn item_id(kind: &str, bits: u64) -> String {
    format!("{kind}-{:010x}", bits >> 24)
}

fn storage_key(id: &str) -> String {
    format!("{KEY_PREFIX}{id}")
}

/// Whether `copy` has nothing that the `own` file lacks. It may have other line endings, and one
/// that has travelled in a link has no comments.
pub(super) fn is_copy_of(copy: &str, own: &str) -> bool {
    let is_same = |text: &str| text.trim_end().lines().eq(copy.trim_end().lines());
    is_same(own) || is_same(&scenario::without_comments(own))
}
