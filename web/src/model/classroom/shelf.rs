//! The own lessons and courses that the browser keeps.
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

use course::{Course, Handout, digest};
use scenario::Text;
use scenario::variant::mix;
use sim::sorted::Order;
use text::{Lang, text};

use crate::model::Effect;
use crate::model::storage::Area;

const PREFIX: &str = "regionscope.own.";
const MARK: &str = "regionscope own";
const VERSION: &str = "1";
/// The keys of the two drafts that version 0.1.0 kept, the older first.
const LEGACY: [&str; 2] = ["regionscope.lesson-draft-before", "regionscope.lesson-draft"];

/// A lesson, which may be an unfinished draft, or a course.
#[derive(Clone, Debug, Default)]
pub(crate) struct Item {
    pub(crate) id: String,
    pub(crate) text: String,
    /// See [`course::author::Draft::stored`]; empty if it has no form.
    pub(crate) form: String,
    saved_ms: u64,
    /// The value of its key as this tab last read or wrote it.
    seen: Option<String>,
    /// Whether it has changes that the browser has not stored.
    is_changed: bool,
    /// The key of version 0.1.0 that holds it until there is room for its own.
    legacy: Option<&'static str>,
}

impl Item {
    /// `None` if a later version wrote the value. A damaged value is all text.
    fn read(id: &str, value: String) -> Option<Item> {
        let mut item = Item { id: id.to_owned(), text: value.clone(), ..Item::default() };
        if let Some((head, text)) = value.strip_prefix(MARK).and_then(|it| it.split_once("\n\n")) {
            let (mark, form) = head.split_once('\n').unwrap_or((head, ""));
            let (version, time) = mark.trim().split_once(' ')?;
            if version != VERSION {
                return None;
            }
            (item.text, item.saved_ms) = (text.to_owned(), time.parse().unwrap_or_default());
            if !form.is_empty() {
                item.form = format!("{form}\n");
            }
        }
        Some(Item { seen: Some(value), ..item })
    }

    fn is_unsaved(&self) -> bool {
        self.is_changed && self.legacy.is_none()
    }

    pub(crate) fn is_course(&self) -> bool {
        Course::is_file(&self.text)
    }

    /// Its title, or else its ID. A draft may not parse, so this only looks for the line.
    pub(crate) fn title(&self, lang: Lang) -> String {
        let is_head = |line: &&str| !["step", "exercise", "== lesson"].contains(&line.trim_end());
        let after = |start: &str| {
            let mut head = self.text.lines().take_while(is_head);
            head.find_map(|line| line.strip_prefix(start)).unwrap_or_default().trim().to_owned()
        };
        let title = if self.is_course() {
            Text::of(|_| after("title "))
        } else {
            Text { en: after("title en "), zh: after("title zh ") }
        };
        match title.get(lang) {
            "" => self.id.clone(),
            title => title.replace('`', "").chars().take(100).collect(),
        }
    }

    pub(crate) fn download(&self) -> Effect {
        let name = file_name(&self.id, if self.is_course() { ".txt" } else { ".scn" });
        Effect::Save { name, kind: "text/plain", text: self.text.clone() }
    }
}

/// A name for a file that no file system objects to. IDs have only letters, digits and `-`.
pub(super) fn file_name(id: &str, ending: &str) -> String {
    format!("{}{ending}", id.chars().take(40).collect::<String>())
}

#[derive(Debug, Default)]
pub(crate) struct Shelf {
    /// The last changed first.
    items: Vec<Item>,
    /// The ID of the item that the page edits. [`Shelf::sync`] does not read it again.
    pub(crate) open: Option<String>,
    /// Whether the open item became a copy, because another tab had changed it too.
    pub(crate) is_forked: bool,
    /// The item that was removed last, to undo that.
    pub(crate) removed: Option<Item>,
    /// Removed items whose keys are still in the storage.
    to_remove: Vec<Item>,
    /// A random number from the browser, which makes IDs unique among all authors.
    pub(crate) entropy: u64,
}

impl Shelf {
    pub(crate) fn items(&self) -> &[Item] {
        &self.items
    }

    pub(crate) fn get(&self, id: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.id == id)
    }

    /// The lesson or course of an ID, or why there is none.
    pub(super) fn handout(&self, id: &str) -> Result<Handout, Text> {
        Handout::read(&self.get(id).ok_or_else(missing)?.text)
    }

    /// The items that would be lost with the tab.
    pub(crate) fn unsaved(&self) -> impl Iterator<Item = &Item> {
        self.items.iter().filter(|item| item.is_unsaved())
    }

    /// The ID of the open item, if a reload would find it.
    pub(super) fn stored_open(&self) -> Option<&str> {
        let item = self.get(self.open.as_deref()?)?;
        if item.seen.is_some() { Some(&item.id) } else { None }
    }

    pub(super) fn new_id(&mut self, is_course: bool) -> String {
        self.entropy = mix(self.entropy.wrapping_add(1));
        format!("{}-{:010x}", if is_course { "course" } else { "lesson" }, self.entropy >> 24)
    }

    pub(super) fn set_open(&mut self, id: Option<String>) {
        (self.open, self.is_forked) = (id, false);
    }

    /// Changes the open item, or adds it if it is new.
    pub(super) fn write(&mut self, text: String, form: String) {
        let Some(id) = self.open.clone() else { return };
        let at = self.items.iter().position(|item| item.id == id);
        let seen = at.and_then(|at| self.items.remove(at).seen);
        self.items.insert(0, Item { id, text, form, seen, is_changed: true, ..Item::default() });
    }

    /// Adds a file unless the shelf has it already, and returns its ID.
    pub(super) fn add(&mut self, text: String) -> String {
        if let Some(known) = self.items.iter().find(|item| is_same_text(&item.text, &text)) {
            return known.id.clone();
        }
        let id = self.new_id(Course::is_file(&text));
        self.items.insert(0, Item { id: id.clone(), text, is_changed: true, ..Item::default() });
        id
    }

    pub(crate) fn remove(&mut self, id: &str) {
        let Some(at) = self.items.iter().position(|item| item.id == id) else { return };
        let item = self.items.remove(at);
        self.to_remove.push(item.clone());
        self.removed = Some(item);
    }

    /// Undoes the last removal.
    pub(crate) fn restore(&mut self) {
        let Some(item) = self.removed.take() else { return };
        self.items.retain(|other| other.id != item.id);
        self.items.insert(0, Item { is_changed: true, legacy: None, ..item });
    }

    /// Stores this tab's changes, and takes over those of other tabs.
    pub(crate) fn sync(&mut self, area: &impl Area, unix_ms: u64) {
        for item in std::mem::take(&mut self.to_remove) {
            item.legacy.into_iter().for_each(|legacy| area.remove(legacy));
            if area.get(&key(&item.id)) == item.seen {
                area.remove(&key(&item.id));
            }
        }
        self.read(area);
        self.read_legacy(area);
        let mut time = self.items.iter().map(|item| item.saved_ms).fold(unix_ms, u64::max);
        for at in (0..self.items.len()).rev() {
            if self.items[at].is_changed {
                time = time.saturating_add(1);
                self.store(at, area, time);
            }
        }
        self.items.order_by_key(|item| std::cmp::Reverse(item.saved_ms));
    }

    /// Takes over another tab's change to the open item, and returns whether there was one.
    pub(super) fn read_open(&mut self, area: &impl Area) -> bool {
        let is_open = |item: &&mut Item| self.open.as_ref() == Some(&item.id);
        let Some(item) = self.items.iter_mut().find(is_open) else { return false };
        match area.get(&key(&item.id)).and_then(|value| Item::read(&item.id, value)) {
            Some(stored) if !item.is_changed && stored.seen != item.seen => {
                *item = stored;
                true
            }
            Some(_) | None => false,
        }
    }

    fn read(&mut self, area: &impl Area) {
        // An item that has left the storage while it is open is stored again with its next change.
        let awaits_room = |item: &Item| item.legacy.is_some_and(|key| area.get(key).is_some());
        self.items.retain(|item| {
            item.is_unsaved() || awaits_room(item) || self.open.as_ref() == Some(&item.id)
        });
        for key in area.keys() {
            let Some(id) = key.strip_prefix(PREFIX) else { continue };
            if self.get(id).is_none() {
                self.items.extend(area.get(&key).and_then(|value| Item::read(id, value)));
            }
        }
    }

    fn read_legacy(&mut self, area: &impl Area) {
        for key in LEGACY {
            let Some(text) = area.get(key) else { continue };
            // The ID follows from the text, so that two tabs make one item of it.
            let id = format!("lesson-{:010x}", digest(&text) >> 24);
            match self.get(&id) {
                _ if text.trim().is_empty() => area.remove(key),
                Some(item) if !item.is_changed => area.remove(key),
                Some(_) => {}
                None => {
                    let legacy = Some(key);
                    let item = Item { id, text, is_changed: true, legacy, ..Item::default() };
                    self.items.insert(0, item);
                }
            }
        }
    }

    fn store(&mut self, at: usize, area: &impl Area, time: u64) {
        let stored = area.get(&key(&self.items[at].id));
        if stored.is_some() && stored != self.items[at].seen {
            let copy = self.new_id(self.items[at].is_course());
            let id = std::mem::replace(&mut self.items[at].id, copy.clone());
            self.items[at].seen = None;
            if self.open.as_ref() == Some(&id) {
                (self.open, self.is_forked) = (Some(copy), true);
            }
            self.items.extend(stored.and_then(|value| Item::read(&id, value)));
        }
        let item = &mut self.items[at];
        let value = format!("{MARK} {VERSION} {time}\n{}\n{}", item.form, item.text);
        item.saved_ms = time;
        if area.set(&key(&item.id), &value) {
            (item.seen, item.is_changed) = (Some(value), false);
            item.legacy.take().into_iter().for_each(|legacy| area.remove(legacy));
        }
    }
}

/// Says that an address names an item of another browser.
pub(super) fn missing() -> Text {
    Text::of(|lang| text!(lang, "own-missing"))
}

fn key(id: &str) -> String {
    format!("{PREFIX}{id}")
}

/// Whether two files differ at most in their line endings.
pub(super) fn is_same_text(one: &str, other: &str) -> bool {
    one.trim_end().lines().eq(other.trim_end().lines())
}
