//! The layout of runs in the browser's storage.
//!
//! All tabs share `localStorage`. Each run is one entry there, under a hash of its text. A tab
//! writes the runs that it changed, and removes the entries that these replace. Two tabs that
//! continue the same run therefore write different keys, without locks or tab IDs.
//!
//! `sessionStorage` belongs to one tab. It holds the run on the screen, any run that is not in
//! `localStorage`, and the address that the tab has opened.
//!
//! The page passes its runs as a *journal*: one text with a section for each run, the current one
//! first. *Legacy* values are those of earlier versions, which kept all runs under one key.

use std::hash::{DefaultHasher, Hash, Hasher};

use sim::sorted::{SortedSet, StableSort};

use super::RunKind;
use super::journal::{self, JournalSection};

/// How the page that stored the runs has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PreviousExit {
    /// The page was left, or loaded again.
    Left,
    /// The page crashed, so many times in a row.
    Crashed(u32),
    /// Its tab was closed: this is a new one.
    TabClosed,
}

/// Prefix of the shared entries. A value is the time of saving on one line, then the run.
const RUN_PREFIX: &str = "regionscope.v2.run.";
const TAB_RUNS: &str = "regionscope.v2.tab";
const TAB_ADDRESS: &str = "regionscope.v2.address";
/// Written and removed at once, to see whether the browser accepts writes.
const PROBE: &str = "regionscope";
/// Earlier versions kept all runs under this key, in either area.
const LEGACY_RUNS: &str = "regionscope.run";

/// `localStorage` or `sessionStorage`. A denied area is empty and refuses every write.
pub trait StorageArea {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the value was stored.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
}

/// One tab's access to the stored runs.
pub struct RunStorage<A> {
    /// `localStorage`.
    shared: A,
    /// `sessionStorage`.
    tab: A,
    /// The shared entries that this tab has read or written. It removes no others.
    known_keys: SortedSet<String>,
    /// The shared legacy value as it was read, until its runs have entries of their own.
    legacy: Option<String>,
}

impl<A: StorageArea> RunStorage<A> {
    pub fn new(shared: A, tab: A) -> Self {
        RunStorage { shared, tab, known_keys: SortedSet::new(), legacy: None }
    }

    /// Returns the journal of all stored runs, which begins with this tab's run or else the newest,
    /// and whether this tab was reloaded or is a new one.
    pub fn load(&mut self) -> (String, PreviousExit) {
        let keys = self.shared.keys().into_iter();
        self.known_keys = keys.filter(|key| key.starts_with(RUN_PREFIX)).collect();
        self.legacy = self.shared.get(LEGACY_RUNS);

        // The shared entries, oldest first.
        let values: Vec<_> =
            self.known_keys.iter().filter_map(|key| self.shared.get(key)).collect();
        let mut entries: Vec<_> = values.iter().map(|value| split_time(value)).collect();
        entries.stable_sort();

        // Only a tab that was reloaded or left has runs in its own storage.
        let tab_runs = self.tab.get(TAB_RUNS).or_else(|| self.tab.get(LEGACY_RUNS));
        let tab_runs = tab_runs.filter(|text| !text.is_empty());
        let previous_exit =
            if tab_runs.is_some() { PreviousExit::Left } else { PreviousExit::TabClosed };

        // The order is: this tab's runs or else the newest entry, the legacy value, and the other
        // entries. The tab's run is usually among the entries too, so duplicates are dropped.
        let pop_newest_entry = || entries.pop().map(|(_, text)| text);
        let first = tab_runs.as_deref().or_else(pop_newest_entry);
        let texts = first.into_iter().chain(self.legacy.as_deref());
        let texts = texts.chain(entries.into_iter().map(|(_, text)| text));
        let mut seen_keys = SortedSet::new();
        let sections =
            texts.flat_map(journal::split).filter(|run| seen_keys.insert(storage_key(run)));
        (journal::join(sections), previous_exit)
    }

    /// Stores a journal. Returns whether all of the user's work in it will outlast the tab.
    pub fn save(&mut self, journal: &str, unix_ms: u64) -> bool {
        let runs = journal::split(journal).into_iter();
        let runs: Vec<(String, JournalSection)> =
            runs.map(|run| (storage_key(&run), run)).collect();
        let is_shared_saved = self.save_shared(&runs, unix_ms);
        // `known_keys` now lists the runs that `localStorage` has.
        let are_own_runs_saved = runs
            .iter()
            .all(|(key, run)| run.kind() != RunKind::Own || self.known_keys.contains(key));

        // The tab keeps its current run, and each run that `localStorage` does not have.
        let mut tab_runs = Vec::new();
        for (index, (key, run)) in runs.into_iter().enumerate() {
            let is_current = index == 0;
            if is_current || !self.known_keys.contains(&key) {
                tab_runs.push(run);
            }
        }
        if self.tab.set(TAB_RUNS, &journal::join(tab_runs.into_iter())) {
            self.tab.remove(LEGACY_RUNS);
        } else if is_shared_saved {
            // The tab's copy could not be updated. Remove it, or a reload would prefer it to the
            // newer shared entry.
            self.tab.remove(TAB_RUNS);
            self.tab.remove(LEGACY_RUNS);
        }
        are_own_runs_saved
    }

    /// Brings `localStorage` up to date with the journal's `runs`, each with its key. If that
    /// fails, leaves it as it was and returns `false`.
    fn save_shared(&mut self, runs: &[(String, JournalSection)], unix_ms: u64) -> bool {
        let (writes, wanted_keys) = self.plan_writes(runs, unix_ms);
        let removals = plan_removals(&self.known_keys, &wanted_keys, self.may_remove_legacy());

        // If the storage is full, try again with the removals first, which make room. That is safe
        // only if they can be undone, and so not where the browser refuses every write.
        let mut is_saved = apply_all(&self.shared, writes.iter().chain(&removals).cloned());
        if !is_saved && is_writable(&self.shared) {
            is_saved = apply_all(&self.shared, removals.into_iter().chain(writes));
        }
        if is_saved {
            self.known_keys = wanted_keys;
            self.legacy = None;
        }
        is_saved
    }

    /// Returns the writes that `localStorage` needs for the journal's `runs`, and the keys of all
    /// the entries that this tab has afterwards. The current run, which is the first, is always
    /// written, and any other only if it is new.
    fn plan_writes<'a>(
        &mut self,
        runs: &'a [(String, JournalSection)],
        unix_ms: u64,
    ) -> (Vec<Change<'a>>, SortedSet<String>) {
        let mut wanted_keys = SortedSet::new();
        let mut writes = Vec::new();
        for (index, (key, run)) in runs.iter().enumerate() {
            // An untouched run is just a scenario of the library, and is not worth an entry.
            if run.kind() == RunKind::Untouched {
                continue;
            }
            wanted_keys.insert(key.clone());
            let is_current = index == 0;
            // Another tab may have removed the run that is on the screen here.
            if is_current && self.shared.get(key).is_none() {
                self.known_keys.remove(key);
            }
            if is_current || !self.known_keys.contains(key) {
                // Entries are loaded in the order of their times. The current run gets the present
                // time, and the others a few milliseconds less, rising in the journal's order.
                let age_ms = if is_current { 0 } else { runs.len() - index };
                let time = unix_ms.saturating_sub(age_ms as u64);
                writes.push((key.as_str(), Some(format!("{time}\n{run}"))));
            }
        }
        (writes, wanted_keys)
    }

    /// Whether the legacy value is still the one whose runs this tab has read. A tab of an earlier
    /// version may have written it again since.
    fn may_remove_legacy(&self) -> bool {
        self.legacy.is_some() && self.legacy == self.shared.get(LEGACY_RUNS)
    }

    /// Removes a run at the user's request, even if nothing can be written.
    pub fn discard(&mut self, run: &JournalSection) {
        let key = storage_key(run);
        self.shared.remove(&key);
        self.known_keys.remove(&key);
    }

    /// Notes that the tab's run already contains what this address asks for.
    pub fn set_applied(&self, address: &str) {
        self.tab.set(TAB_ADDRESS, address);
    }

    /// Whether the tab has a stored run, and this is the address that it opened last.
    pub fn is_applied(&self, address: &str) -> bool {
        self.tab.get(TAB_RUNS).is_some() && self.tab.get(TAB_ADDRESS).as_deref() == Some(address)
    }
}

/// A storage key with its new value. `None` removes the key.
type Change<'a> = (&'a str, Option<String>);

/// The changes that remove the `known` keys that are no longer `wanted`, and optionally the legacy
/// value.
fn plan_removals<'a>(
    known: &'a SortedSet<String>,
    wanted: &'a SortedSet<String>,
    removes_legacy: bool,
) -> Vec<Change<'a>> {
    let mut removals: Vec<Change<'a>> =
        known.difference(wanted).map(|key| (key.as_str(), None)).collect();
    if removes_legacy {
        removals.push((LEGACY_RUNS, None));
    }
    removals
}

fn is_writable(area: &impl StorageArea) -> bool {
    apply_all(area, [(PROBE, Some(String::new())), (PROBE, None)].into_iter())
}

/// Sets each key to its value, or removes it for `None`. If one write fails, undoes the earlier
/// changes and returns `false`.
fn apply_all<'a>(area: &impl StorageArea, changes: impl Iterator<Item = Change<'a>>) -> bool {
    let apply = |key: &str, value: Option<String>| match value {
        Some(value) => area.set(key, &value),
        None => {
            area.remove(key);
            true
        }
    };

    let mut undo = Vec::new();
    for (key, value) in changes {
        let old_value = area.get(key);
        if !apply(key, value) {
            for (key, old_value) in undo.into_iter().rev() {
                apply(key, old_value);
            }
            return false;
        }
        undo.push((key, old_value));
    }
    true
}

/// The key of a run's shared entry, made from a hash of its text. The hash may differ between
/// builds: an entry then moves to its new key with the next save.
fn storage_key(run: &JournalSection) -> String {
    let mut hasher = DefaultHasher::new();
    run.body.hash(&mut hasher);
    format!("{RUN_PREFIX}{:016x}", hasher.finish())
}

/// The time and the text of a shared entry. A damaged one is all text.
fn split_time(value: &str) -> (u64, &str) {
    let parts = value.split_once('\n').and_then(|(time, text)| Some((time.parse().ok()?, text)));
    parts.unwrap_or((0, value))
}
