//! The learners who use this browser, each with a progress of their own.
//!
//! A tab stores its changes, not its state: it reads what is stored, applies them, and writes what
//! differs. An older tab therefore brings back neither a name nor results that were reset.

use course::{Progress, learner_key};
use scenario::Text;
use sim::sorted::SortedMap;
use text::text;

use crate::model::storage::Area;

/// The name under which a new page opens.
const CURRENT: &str = "regionscope.learner";
/// With a learner's key after it: the text of that learner's progress file.
const PREFIX: &str = "regionscope.progress.";
/// A line for each attempt that has an owner: its mark, and `=` with a learner's key. An attempt
/// from before a reset has only its mark.
const OWNERS: &str = "regionscope.attempts";
/// The one progress that version 0.1.0 kept.
const LEGACY: &str = "regionscope.course";

/// A change that the browser has not stored yet. Learners are given by their keys.
#[derive(Clone, Debug)]
enum Change {
    Add(Progress),
    /// The attempts that have no owner yet are this learner's.
    Claim(Vec<u64>, String),
    Reset(String),
    /// What was done without a name belongs to this one.
    Name(String),
    /// New pages open under this name.
    Select(String),
}

/// What all tabs share.
#[derive(Clone, Debug, Default, PartialEq)]
struct Records {
    current: Option<String>,
    progress: SortedMap<String, Progress>,
    owners: SortedMap<u64, Option<String>>,
}

impl Records {
    fn apply(&mut self, change: Change) {
        match change {
            Change::Add(progress) if progress.is_empty() => {}
            Change::Add(progress) => {
                self.progress.entry(learner_key(&progress.learner)).or_default().merge(progress);
            }
            Change::Claim(attempts, key) => {
                for attempt in attempts {
                    self.owners.entry(attempt).or_insert_with(|| Some(key.clone()));
                }
            }
            Change::Reset(key) => {
                self.progress.remove(&key);
                self.hand_over(&key, None);
            }
            Change::Name(name) => {
                let mut named = Progress::of(&name);
                named.merge(self.progress.remove("").unwrap_or_default());
                self.apply(Change::Add(named));
                self.hand_over("", Some(learner_key(&name)));
            }
            Change::Select(name) => self.current = Some(name),
        }
    }

    fn hand_over(&mut self, from: &str, to: Option<String>) {
        for owner in self.owners.values_mut().filter(|owner| owner.as_deref() == Some(from)) {
            owner.clone_from(&to);
        }
    }

    /// The storage's keys and values for these records.
    fn entries(&self) -> SortedMap<String, String> {
        let progress = self.progress.iter().map(|(key, it)| (key_of(key), it.to_string()));
        let mut entries = SortedMap::from_iter(progress);
        if let Some(name) = &self.current {
            entries.insert(CURRENT.to_owned(), name.clone());
        }
        for (attempt, owner) in &self.owners {
            *entries.entry(OWNERS.to_owned()).or_default() += &match owner {
                Some(key) => format!("{attempt:x}={key}\n"),
                None => format!("{attempt:x}\n"),
            };
        }
        entries
    }
}

fn key_of(learner: &str) -> String {
    format!("{PREFIX}{learner}")
}

#[derive(Debug, Default)]
pub(crate) struct Learners {
    /// That of the learner who works in this tab.
    progress: Progress,
    records: Records,
    changes: Vec<Change>,
    /// Why the learner's changes are not stored.
    pub(crate) not_stored: Option<Text>,
    /// Says that stored progress was damaged, and that the rest of it is kept.
    pub(crate) mended: Option<Text>,
}

impl Learners {
    /// The progress and the name of the learner who works in this tab.
    pub(crate) fn progress(&self) -> &Progress {
        &self.progress
    }

    pub(crate) fn name(&self) -> &str {
        &self.progress.learner
    }

    /// The names of the others who have results here.
    pub(crate) fn others(&self) -> impl Iterator<Item = &str> {
        let names = self.records.progress.values().map(|progress| progress.learner.as_str());
        names.filter(|name| !name.is_empty() && !self.is_named(name))
    }

    pub(super) fn is_named(&self, name: &str) -> bool {
        learner_key(name) == self.key()
    }

    /// Whether an attempt is neither another learner's nor from before a reset.
    pub(crate) fn may_continue(&self, attempt: u64) -> bool {
        self.records.owners.get(&attempt).is_none_or(|owner| *owner == Some(self.key()))
    }

    /// Notes something that the learner has done.
    pub(crate) fn note(&mut self, done: impl FnOnce(&mut Progress)) {
        let mut progress = Progress::of(self.name());
        done(&mut progress);
        self.change(Change::Add(progress));
    }

    /// Makes the attempts that have no owner this learner's.
    pub(crate) fn claim(&mut self, attempts: Vec<u64>) {
        self.change(Change::Claim(attempts, self.key()));
    }

    /// Goes on as another learner. A first name takes over what was done without one.
    pub(super) fn select(&mut self, name: &str) {
        let progress = Progress::of(name);
        let is_new = !self.records.progress.contains_key(&learner_key(name));
        if self.name().is_empty() && is_new {
            self.change(Change::Name(progress.learner.clone()));
        }
        self.progress = progress;
        self.change(Change::Select(self.name().to_owned()));
    }

    /// Forgets the learner's results and attempts. The name stays.
    pub(super) fn reset(&mut self) {
        self.change(Change::Reset(self.key()));
    }

    /// Reads the storage, and goes on as the learner who was last selected in any tab.
    pub(crate) fn open(&mut self, area: &impl Area) {
        self.sync(area);
        if let Some(name) = self.records.current.clone() {
            self.continue_as(&name);
        }
    }

    /// Goes on as a learner in this tab alone.
    pub(super) fn continue_as(&mut self, name: &str) {
        self.progress = Progress::of(name);
        self.refresh();
    }

    /// Stores this tab's changes, and takes over the results of other tabs.
    pub(crate) fn sync(&mut self, area: &impl Area) {
        let (mut records, mut read) = (Records::default(), Vec::new());
        // Progress that a later version wrote is never replaced.
        let mut newer = SortedMap::new();
        records.current = area.get(CURRENT);
        records.owners = area.get(OWNERS).unwrap_or_default().lines().filter_map(owner).collect();
        for key in area.keys().into_iter().filter(|key| key.starts_with(PREFIX) || key == LEGACY) {
            match self.salvage(&area.get(&key).unwrap_or_default()) {
                Ok(mut progress) => {
                    match key.strip_prefix(PREFIX) {
                        // The damaged line may be the one with the name.
                        Some(own) if learner_key(&progress.learner) != own => {
                            progress.learner = own.to_owned();
                        }
                        Some(_) => {}
                        None => _ = records.current.get_or_insert(progress.learner.clone()),
                    }
                    records.apply(Change::Add(progress));
                    read.push(key);
                }
                Err(why) => _ = newer.insert(key, why),
            }
        }
        self.changes.iter().for_each(|change| records.apply(change.clone()));

        let (entries, mut refusal) = (records.entries(), None);
        for (key, value) in &entries {
            if let Some(why) = newer.get(key) {
                refusal = Some(why.clone());
            } else if area.get(key).as_ref() != Some(value) && !area.set(key, value) {
                refusal = Some(Text::of(|lang| text!(lang, "overview-not-stored")));
            }
        }
        if refusal.is_none() {
            read.iter().filter(|key| !entries.contains_key(*key)).for_each(|key| area.remove(key));
            self.changes.clear();
        }
        self.not_stored = if self.changes.is_empty() { None } else { refusal };
        self.records = records;
        self.refresh();
    }

    fn salvage(&mut self, stored: &str) -> Result<Progress, Text> {
        let (progress, damage) = Progress::salvage(stored)?;
        if damage.is_some() && !stored.is_empty() {
            self.mended = Some(Text::of(|lang| text!(lang, "overview-mended")));
        }
        Ok(progress)
    }

    fn key(&self) -> String {
        learner_key(self.name())
    }

    fn change(&mut self, change: Change) {
        self.records.apply(change.clone());
        self.changes.push(change);
        self.refresh();
    }

    fn refresh(&mut self) {
        let results = self.records.progress.get(&self.key()).cloned().unwrap_or_default();
        self.progress = Progress::of(self.name());
        self.progress.merge(results);
    }
}

/// Reads a line of [`OWNERS`].
fn owner(line: &str) -> Option<(u64, Option<String>)> {
    let (attempt, key) = match line.split_once('=') {
        Some((attempt, key)) => (attempt, Some(key.to_owned())),
        None => (line, None),
    };
    Some((u64::from_str_radix(attempt, 16).ok()?, key))
}
