//! The layout of runs in the browser's storage.
//!
//! All tabs share `localStorage`. Each run is one entry there, under a hash of its text. A tab
//! writes the runs that it changed, and removes the entries that these replace. Two tabs that
//! continue the same run therefore write different keys, without locks or tab IDs.
//!
//! `sessionStorage` belongs to one tab. It holds the run on the screen, any run that is not in
//! `localStorage`, and the address that the tab has opened.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use sim::sorted::Order;

use super::Ended;
use super::journal::{self, Section};
use super::runs::RunKind;

/// Prefix of the shared entries. A value is the time of saving on one line, then the run.
const RUN_PREFIX: &str = "regionscope.v2.run.";
const TAB_RUNS: &str = "regionscope.v2.tab";
const TAB_ADDRESS: &str = "regionscope.v2.address";
/// Written and removed at once, to see whether the browser accepts writes.
const PROBE: &str = "regionscope";
/// Earlier versions kept all runs under this key, in either area.
const LEGACY_RUNS: &str = "regionscope.run";

/// `localStorage` or `sessionStorage`. A denied area is empty and refuses every write.
pub(crate) trait Area {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the value was stored.
    fn set(&self, key: &str, value: &str) -> bool;
    fn remove(&self, key: &str);
}

/// One tab's access to the stored runs.
pub(crate) struct RunStorage<A> {
    shared: A,
    tab: A,
    /// The shared entries that this tab has read or written. It removes no others.
    known: BTreeSet<String>,
    /// The shared legacy value as it was read, until its runs have entries of their own.
    legacy: Option<String>,
}

impl<A: Area> RunStorage<A> {
    pub(crate) fn new(shared: A, tab: A) -> Self {
        RunStorage { shared, tab, known: BTreeSet::new(), legacy: None }
    }

    /// The journal of all stored runs. It begins with this tab's run, or else with the newest.
    pub(crate) fn load(&mut self) -> (String, Ended) {
        let keys = self.shared.keys().into_iter();
        self.known = keys.filter(|key| key.starts_with(RUN_PREFIX)).collect();
        self.legacy = self.shared.get(LEGACY_RUNS);
        let values: Vec<_> = self.known.iter().filter_map(|key| self.shared.get(key)).collect();
        let mut entries: Vec<_> = values.iter().map(|value| split_time(value)).collect();
        entries.order();

        let own = self.tab.get(TAB_RUNS).or_else(|| self.tab.get(LEGACY_RUNS));
        let own = own.filter(|text| !text.is_empty());
        let ended = if own.is_some() { Ended::Left } else { Ended::Closed };
        let first = own.as_deref().or_else(|| entries.pop().map(|(_, text)| text));
        let texts = first.into_iter().chain(self.legacy.as_deref());
        let texts = texts.chain(entries.into_iter().map(|(_, text)| text));
        let mut seen = BTreeSet::new();
        let sections = texts.flat_map(journal::split).filter(|run| seen.insert(key_of(run)));
        (journal::join(sections), ended)
    }

    /// Stores a journal. Returns whether all of the user's work in it will outlast the tab.
    pub(crate) fn save(&mut self, journal: &str, unix_ms: u64) -> bool {
        let runs = journal::split(journal).into_iter();
        let runs: Vec<(String, Section)> = runs.map(|run| (key_of(&run), run)).collect();
        let is_shared = self.save_shared(&runs, unix_ms);
        let is_safe =
            runs.iter().all(|(key, run)| run.kind() != RunKind::Own || self.known.contains(key));

        let own = runs.into_iter().enumerate();
        let own = own.filter(|(index, (key, _))| *index == 0 || !self.known.contains(key));
        if self.tab.set(TAB_RUNS, &journal::join(own.map(|(_, (_, run))| run))) {
            self.tab.remove(LEGACY_RUNS);
        } else if is_shared {
            // A reload must not prefer an outdated copy to the shared one.
            self.tab.remove(TAB_RUNS);
            self.tab.remove(LEGACY_RUNS);
        }
        is_safe
    }

    /// Brings the shared entries up to date, or leaves them as they were and returns `false`.
    fn save_shared(&mut self, runs: &[(String, Section)], unix_ms: u64) -> bool {
        let (mut wanted, mut added) = (BTreeSet::new(), Vec::new());
        for (index, (key, run)) in runs.iter().enumerate() {
            if run.kind() == RunKind::Untouched {
                continue;
            }
            wanted.insert(key.clone());
            // Another tab may have removed the run that is on the screen here.
            if index == 0 && self.shared.get(key).is_none() {
                self.known.remove(key);
            }
            if index == 0 || !self.known.contains(key) {
                // The times preserve the journal's order: the newest run, then oldest first.
                let age = (runs.len() - index) % runs.len();
                let time = unix_ms.saturating_sub(age as u64);
                added.push((key.as_str(), Some(format!("{time}\n{run}"))));
            }
        }
        // A tab of an earlier version may have written the legacy value again since it was read.
        let is_migrated = self.legacy.is_some() && self.legacy == self.shared.get(LEGACY_RUNS);
        let removed = self.known.difference(&wanted).map(String::as_str);
        let removed = removed.chain(is_migrated.then_some(LEGACY_RUNS)).map(|key| (key, None));
        // Removals make room in a full storage. But they come first only if they can be undone,
        // which is not so where the browser refuses every write.
        let is_saved = apply_all(&self.shared, added.iter().cloned().chain(removed.clone()))
            || is_writable(&self.shared) && apply_all(&self.shared, removed.chain(added));
        if is_saved {
            (self.known, self.legacy) = (wanted, None);
        }
        is_saved
    }

    /// Removes a run at the user's request, even if nothing can be written.
    pub(crate) fn discard(&mut self, run: &Section) {
        let key = key_of(run);
        self.shared.remove(&key);
        self.known.remove(&key);
    }

    /// Notes that the tab's run already contains what this address asks for.
    pub(crate) fn set_applied(&self, address: &str) {
        self.tab.set(TAB_ADDRESS, address);
    }

    /// Whether the tab has a stored run, and this is the address that it opened last.
    pub(crate) fn is_applied(&self, address: &str) -> bool {
        self.tab.get(TAB_RUNS).is_some() && self.tab.get(TAB_ADDRESS).as_deref() == Some(address)
    }
}

fn is_writable(area: &impl Area) -> bool {
    apply_all(area, [(PROBE, Some(String::new())), (PROBE, None)].into_iter())
}

/// Sets or removes each key. If one write fails, undoes the others and returns `false`.
fn apply_all<'a>(
    area: &impl Area,
    changes: impl Iterator<Item = (&'a str, Option<String>)>,
) -> bool {
    let apply = |key: &str, value: Option<String>| match value {
        Some(value) => area.set(key, &value),
        None => {
            area.remove(key);
            true
        }
    };
    let mut undo = Vec::new();
    for (key, value) in changes {
        let before = area.get(key);
        if !apply(key, value) {
            for (key, before) in undo.into_iter().rev() {
                apply(key, before);
            }
            return false;
        }
        undo.push((key, before));
    }
    true
}

/// The hash may differ between builds: an entry then moves to its new key with the next save.
fn key_of(run: &Section) -> String {
    let mut hasher = DefaultHasher::new();
    run.body.hash(&mut hasher);
    format!("{RUN_PREFIX}{:016x}", hasher.finish())
}

/// The time and the text of a shared entry. A damaged one is all text.
fn split_time(value: &str) -> (u64, &str) {
    let parts = value.split_once('\n').and_then(|(time, text)| Some((time.parse().ok()?, text)));
    parts.unwrap_or((0, value))
}
