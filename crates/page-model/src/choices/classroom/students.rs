//! The students who use this browser, each with their own progress. A student's *key* is the
//! normalized name, and is empty for an anonymous one. An *attempt* is a run of a lesson or drill;
//! its *owner* is the only student who may continue it.
//!
//! A tab stores its changes, not its state: it reads browser storage, applies the changes, and
//! writes what differs. An older tab therefore brings back neither a name nor results that were
//! reset.

use course::{Progress, student_key};
use scenario::Text;
use sim::sorted::SortedMap;
use text::text;

use crate::runs::storage::StorageArea;

/// The storage key of the name under which a new page opens.
const CURRENT_STUDENT_KEY: &str = "regionscope.learner";
/// The storage key of a student's progress file is this prefix and the student's key.
const PROGRESS_KEY_PREFIX: &str = "regionscope.progress.";
/// The storage key of the attempts' owners. Each line has an attempt's ID, and `=` with a student's
/// key. An attempt from before a reset has only its ID.
const OWNERS_KEY: &str = "regionscope.attempts";
/// The storage key of the hints that were taken. Each line has their number, the exercise's key,
/// and the student's key.
const HINTS_KEY: &str = "regionscope.hints.1";
/// The storage key of the single progress that build 89ff3086 kept.
const LEGACY_KEY: &str = "regionscope.course";

/// A change that the browser has not stored yet. Students are given by their keys.
#[derive(Clone, Debug)]
enum StudentChange {
    /// Merge these results into their student's progress.
    AddProgress(Progress),
    /// Make this student the owner of those of these attempts that have none yet.
    ClaimAttempts(Vec<u64>, String),
    /// Raise the number of hints that a student has taken in an exercise.
    TakeHints { student: String, exercise: String, count: usize },
    /// Delete this student's progress and hints. Nobody may continue their attempts.
    Reset(String),
    /// Give the anonymous student's progress and attempts to the student of this name.
    NameAnonymous(String),
    /// New pages open under this name.
    Select(String),
}

/// The data that all tabs share through browser storage.
#[derive(Clone, Debug, Default, PartialEq)]
struct StudentRecords {
    /// The name under which a new page opens.
    current: Option<String>,
    /// Each student's progress, by key.
    progress: SortedMap<String, Progress>,
    /// The owner's key, by the attempt's ID. `None` for an attempt from before a reset.
    owners: SortedMap<u64, Option<String>>,
    /// The number of hints that were taken, by the student's key and then the exercise's.
    hints: SortedMap<String, SortedMap<String, usize>>,
}

/// The key of the student who has not given a name.
const ANONYMOUS: &str = "";

impl StudentRecords {
    /// Applies one change to the students' progress, the attempts' owners, or the current name.
    fn apply(&mut self, change: StudentChange) {
        match change {
            // A student without results gets no record.
            StudentChange::AddProgress(progress) if progress.is_empty() => {}
            StudentChange::AddProgress(progress) => {
                self.progress.entry(student_key(&progress.student)).or_default().merge(progress);
            }
            StudentChange::ClaimAttempts(attempts, key) => {
                for attempt in attempts {
                    self.owners.entry(attempt).or_insert_with(|| Some(key.clone()));
                }
            }
            StudentChange::TakeHints { student, exercise, count } => {
                let taken = self.hints.entry(student).or_default().entry(exercise).or_default();
                *taken = count.max(*taken);
            }
            StudentChange::Reset(key) => {
                // The empty entry makes the next write replace the stored hints.
                if let Some(hints) = self.hints.get_mut(&key) {
                    hints.clear();
                }
                self.progress.remove(&key);
                self.transfer_attempts(&key, None);
            }
            StudentChange::NameAnonymous(name) => {
                let mut named = Progress::new(&name);
                named.merge(self.progress.remove(ANONYMOUS).unwrap_or_default());
                self.apply(StudentChange::AddProgress(named));
                self.transfer_attempts(ANONYMOUS, Some(student_key(&name)));
                for (exercise, count) in self.hints.remove(ANONYMOUS).unwrap_or_default() {
                    let student = student_key(&name);
                    self.apply(StudentChange::TakeHints { student, exercise, count });
                }
            }
            StudentChange::Select(name) => self.current = Some(name),
        }
    }

    /// Gives the attempts of the student `from` to the student `to`, or else to nobody.
    fn transfer_attempts(&mut self, from: &str, to: Option<String>) {
        for owner in self.owners.values_mut().filter(|owner| owner.as_deref() == Some(from)) {
            owner.clone_from(&to);
        }
    }

    /// The storage's keys and values for these records: a progress file for each student, the
    /// current name, the attempts' owners, and the hints.
    fn storage_entries(&self) -> SortedMap<String, String> {
        let mut entries: SortedMap<String, String> = self
            .progress
            .iter()
            .map(|(key, progress)| (progress_storage_key(key), progress.to_string()))
            .collect();
        if let Some(name) = &self.current {
            entries.insert(CURRENT_STUDENT_KEY.to_owned(), name.clone());
        }
        for (attempt, owner) in &self.owners {
            let line = match owner {
                Some(key) => format!("{attempt:x}={key}\n"),
                None => format!("{attempt:x}\n"),
            };
            entries.entry(OWNERS_KEY.to_owned()).or_default().push_str(&line);
        }
        for (student, hints) in &self.hints {
            let lines =
                hints.iter().map(|(exercise, count)| format!("{count} {exercise} {student}\n"));
            entries.entry(HINTS_KEY.to_owned()).or_default().extend(lines);
        }
        entries
    }
}

fn progress_storage_key(student: &str) -> String {
    format!("{PROGRESS_KEY_PREFIX}{student}")
}

#[derive(Debug, Default)]
pub struct Students {
    /// The progress of the student who works in this tab.
    progress: Progress,
    records: StudentRecords,
    unsaved_changes: Vec<StudentChange>,
    /// Why the student's changes are not stored.
    pub storage_error: Option<Text>,
    /// The notice that stored progress was damaged, and that the rest of it is kept.
    pub damage_notice: Option<Text>,
}

impl Students {
    /// The progress and the name of the student who works in this tab.
    pub fn progress(&self) -> &Progress {
        &self.progress
    }

    pub fn name(&self) -> &str {
        &self.progress.student
    }

    /// The names of the others who have results here.
    pub fn other_names(&self) -> impl Iterator<Item = &str> {
        let names = self.records.progress.values().map(|progress| progress.student.as_str());
        names.filter(|name| !name.is_empty() && !self.is_named(name))
    }

    pub(super) fn is_named(&self, name: &str) -> bool {
        student_key(name) == self.key()
    }

    /// Whether no student of this name has results here.
    pub(super) fn is_new_name(&self, name: &str) -> bool {
        !self.records.progress.contains_key(&student_key(name))
    }

    /// Whether an attempt is neither another student's nor from before a reset.
    pub(crate) fn may_continue(&self, attempt: u64) -> bool {
        self.records.owners.get(&attempt).is_none_or(|owner| *owner == Some(self.key()))
    }

    /// Records new results of this tab's student. `record` enters them into an empty progress.
    pub(crate) fn update_progress(&mut self, record: impl FnOnce(&mut Progress)) {
        let mut progress = Progress::new(self.name());
        record(&mut progress);
        self.apply_change(StudentChange::AddProgress(progress));
    }

    /// The number of hints that this tab's student has taken in the exercise with this key.
    pub(super) fn hints_taken(&self, exercise: &str) -> usize {
        let hints = self.records.hints.get(&self.key());
        hints.and_then(|hints| hints.get(exercise)).copied().unwrap_or_default()
    }

    pub(super) fn record_hints(&mut self, exercise: String, count: usize) {
        self.apply_change(StudentChange::TakeHints { student: self.key(), exercise, count });
    }

    /// Makes the attempts that have no owner this student's.
    pub(crate) fn claim(&mut self, attempts: Vec<u64>) {
        self.apply_change(StudentChange::ClaimAttempts(attempts, self.key()));
    }

    /// Continues as the student of this name, also in pages that open later. If the tab's student
    /// was anonymous and the name is new, it takes over the anonymous results.
    pub(super) fn select(&mut self, name: &str) {
        let progress = Progress::new(name);
        if self.name().is_empty() && self.is_new_name(name) {
            self.apply_change(StudentChange::NameAnonymous(progress.student.clone()));
        }
        self.progress = progress;
        self.apply_change(StudentChange::Select(self.name().to_owned()));
    }

    /// Forgets the student's results and attempts. The name stays.
    pub(super) fn reset(&mut self) {
        self.apply_change(StudentChange::Reset(self.key()));
    }

    /// Reads the storage, and continues as the student who was last selected in any tab.
    pub fn load(&mut self, area: &impl StorageArea) {
        self.sync(area);
        if let Some(name) = self.records.current.clone() {
            self.continue_as(&name);
        }
    }

    /// Continues as a student in this tab alone.
    pub(super) fn continue_as(&mut self, name: &str) {
        self.progress = Progress::new(name);
        self.reload_own_progress();
    }

    /// Stores this tab's changes, and takes over the results of other tabs.
    pub fn sync(&mut self, area: &impl StorageArea) {
        let mut stored = self.read_storage(area);
        for change in &self.unsaved_changes {
            stored.records.apply(change.clone());
        }

        let error = stored.write(area).err();
        if error.is_none() {
            self.unsaved_changes.clear();
        }
        // A failed write is worth a warning only if this tab has changes that it would lose.
        self.storage_error = if self.unsaved_changes.is_empty() { None } else { error };
        self.records = stored.records;
        self.reload_own_progress();
    }

    /// Reads the records of all students from browser storage, including the progress that build
    /// 89ff3086 kept.
    fn read_storage(&mut self, area: &impl StorageArea) -> StoredRecords {
        let mut stored = StoredRecords::default();
        let records = &mut stored.records;
        records.current = area.get(CURRENT_STUDENT_KEY);
        records.owners =
            area.get(OWNERS_KEY).unwrap_or_default().lines().filter_map(parse_owner_line).collect();
        for change in area.get(HINTS_KEY).unwrap_or_default().lines().filter_map(parse_hints_line) {
            records.apply(change);
        }

        let is_progress_key =
            |key: &String| key.starts_with(PROGRESS_KEY_PREFIX) || key == LEGACY_KEY;
        for key in area.keys().into_iter().filter(is_progress_key) {
            let mut progress = match self.salvage(&area.get(&key).unwrap_or_default()) {
                Ok(progress) => progress,
                Err(error) => {
                    // A later version wrote this file. Note it, so that it is not overwritten.
                    stored.too_new.insert(key, error);
                    continue;
                }
            };
            match key.strip_prefix(PROGRESS_KEY_PREFIX) {
                // The file's line with the name is damaged, so the storage key supplies the name.
                Some(student) if student_key(&progress.student) != student_key(student) => {
                    progress.student = student.to_owned();
                }
                // The progress of build 89ff3086 names the current student, if none was selected.
                None if records.current.is_none() => {
                    records.current = Some(progress.student.clone());
                }
                Some(_) | None => {}
            }
            records.apply(StudentChange::AddProgress(progress));
            stored.progress_keys.push(key);
        }
        stored
    }

    /// Parses a stored progress, and sets a notice if damaged lines had to be dropped. Fails only
    /// if a later version wrote it.
    fn salvage(&mut self, stored: &str) -> Result<Progress, Text> {
        let (progress, damage) = Progress::parse_lenient(stored)?;
        if damage.is_some() && !stored.is_empty() {
            self.damage_notice = Some(Text::from_fn(|lang| text!(lang, "overview-mended")));
        }
        Ok(progress)
    }

    fn key(&self) -> String {
        student_key(self.name())
    }

    /// Applies a change in this tab, and queues it for the next [`Self::sync`].
    fn apply_change(&mut self, change: StudentChange) {
        self.records.apply(change.clone());
        self.unsaved_changes.push(change);
        self.reload_own_progress();
    }

    /// Takes the progress of this tab's student from the records, under the name as it was typed.
    fn reload_own_progress(&mut self) {
        let results = self.records.progress.get(&self.key()).cloned().unwrap_or_default();
        self.progress = Progress::new(self.name());
        self.progress.merge(results);
    }
}

/// The records as they were read from browser storage, with what is needed to write them back.
#[derive(Default)]
struct StoredRecords {
    records: StudentRecords,
    /// The storage keys of the progress files that were read.
    progress_keys: Vec<String>,
    /// The storage keys of the progress files that a later version wrote, each with its error.
    too_new: SortedMap<String, Text>,
}

impl StoredRecords {
    /// Writes the entries that differ from the storage. If all are written, removes the progress
    /// files that the records no longer have. Otherwise returns why one was not written.
    fn write(&self, area: &impl StorageArea) -> Result<(), Text> {
        let entries = self.records.storage_entries();
        let mut result = Ok(());
        for (key, value) in &entries {
            if let Some(error) = self.too_new.get(key) {
                // Progress that a later version wrote is never replaced.
                result = Err(error.clone());
            } else if area.get(key).as_ref() != Some(value) && !area.set(key, value) {
                result = Err(Text::from_fn(|lang| text!(lang, "overview-not-stored")));
            }
        }
        result?;

        for key in self.progress_keys.iter().filter(|key| !entries.contains_key(*key)) {
            area.remove(key);
        }
        Ok(())
    }
}

/// Parses a line of [`OWNERS_KEY`] into an attempt's ID and its owner's key.
fn parse_owner_line(line: &str) -> Option<(u64, Option<String>)> {
    let (attempt, key) = match line.split_once('=') {
        Some((attempt, key)) => (attempt, Some(student_key(key))),
        None => (line, None),
    };
    Some((u64::from_str_radix(attempt, 16).ok()?, key))
}

/// Parses a line of [`HINTS_KEY`].
fn parse_hints_line(line: &str) -> Option<StudentChange> {
    let (count, keys) = line.split_once(' ')?;
    let (exercise, student) = keys.split_once(' ')?;
    let count = count.parse().ok()?;
    Some(StudentChange::TakeHints {
        student: student_key(student),
        exercise: exercise.into(),
        count,
    })
}
