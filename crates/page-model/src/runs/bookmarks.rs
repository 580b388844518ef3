//! Named moments of a run.

use std::ops::Deref;

use sim::Millis;
use sim::sorted::StableSort;
use view::words::clock::Elapsed;

/// How long a name may be, in characters.
const MAX_NAME_CHARS: usize = 60;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BookmarkMsg {
    /// Add a bookmark at the shown moment, or remove the one that is there.
    Toggle,
    Rename(Millis, String),
    Remove(Millis),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bookmark {
    pub at: Millis,
    pub name: String,
}

/// The bookmarks of a run, by time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bookmarks(pub Vec<Bookmark>);

impl Bookmarks {
    /// Handles a message. A new bookmark is put at `shown_at`, and is named after that time.
    pub fn update(&mut self, msg: BookmarkMsg, shown_at: Millis) {
        let bookmarks = &mut self.0;
        match msg {
            BookmarkMsg::Toggle => {
                match bookmarks.binary_search_by_key(&shown_at, |bookmark| bookmark.at) {
                    Ok(index) => drop(bookmarks.remove(index)),
                    Err(index) => {
                        let name = Elapsed(shown_at).to_string();
                        bookmarks.insert(index, Bookmark { at: shown_at, name });
                    }
                }
            }
            BookmarkMsg::Rename(at, name) => {
                let name: String =
                    name.chars().filter(|c| !c.is_control()).take(MAX_NAME_CHARS).collect();
                if let Some(bookmark) = bookmarks.iter_mut().find(|bookmark| bookmark.at == at) {
                    bookmark.name = name;
                }
            }
            BookmarkMsg::Remove(at) => bookmarks.retain(|bookmark| bookmark.at != at),
        }
    }

    pub fn has(&self, moment: Millis) -> bool {
        self.iter().any(|bookmark| bookmark.at == moment)
    }

    /// The bookmarks up to `moment`, for a branch that ends there.
    pub fn until(&self, moment: Millis) -> Bookmarks {
        Bookmarks(self.iter().filter(|bookmark| bookmark.at <= moment).cloned().collect())
    }

    /// Adds the bookmarks of moments that have none yet.
    pub(crate) fn merge(&mut self, more: Bookmarks) {
        self.0.extend(more.0);
        self.0.stable_sort_by_key(|bookmark| bookmark.at);
        self.0.dedup_by_key(|bookmark| bookmark.at);
    }
}

impl Deref for Bookmarks {
    type Target = [Bookmark];

    fn deref(&self) -> &[Bookmark] {
        &self.0
    }
}
