//! A log in which repetitions of a line are folded into one entry.
//!
//! Events are identified by their index in the run's list of events. A query with `event_count`
//! sees the log as it was after that many events, so the timeline can go back.

use sim::sorted::{SortedMap, StableSort};

use sim::event::ResolveVerdict;
use sim::message::GetStoreError;
use sim::{Event, EventKind as E, Millis, ReleaseBehaviors, StoreId};

use super::{Level, LogFile, LogLine, lines};

/// A log line, together with its repetitions, if any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RepeatedLine {
    /// The first event, as an index into the run's events.
    pub first: usize,
    /// The index of the newest event.
    pub last: usize,
    pub count: u64,
    pub first_at: Millis,
    /// When the newest line was printed.
    pub last_at: Millis,
    pub file: LogFile,
    pub level: Level,
}

impl RepeatedLine {
    /// Milliseconds between two repeats, on average; `None` without a repeat.
    pub fn interval_ms(&self) -> Option<u64> {
        if self.count <= 1 {
            return None;
        }
        Some(self.last_at.since(self.first_at) / (self.count - 1))
    }
}

/// The entries of a log. It reads each event once, in order, and can show the log as it was at any
/// earlier event.
#[derive(Clone, Debug, Default)]
pub struct FoldedLog {
    entries: Vec<FoldedEntry>,
    /// For each event that can repeat, the position of its entry in `entries`.
    entry_by_key: SortedMap<FoldKey, usize>,
    /// The indices of the events that have log lines.
    printed: Vec<usize>,
    /// How many events have been read.
    read: usize,
}

#[derive(Clone, Debug)]
struct FoldedEntry {
    /// The index and time of the first event.
    first: (usize, Millis),
    /// The later events that print the same line, in order.
    repeats: Vec<(usize, Millis)>,
    file: LogFile,
    level: Level,
}

impl FoldedEntry {
    /// The entry as it was after `event_count` events, which must include its first event.
    fn as_of(&self, event_count: usize) -> RepeatedLine {
        let repeat_count = self.repeats.partition_point(|(index, _)| *index < event_count);
        let repeats = &self.repeats[..repeat_count];
        let (first, first_at) = self.first;
        let (last, last_at) = *repeats.last().unwrap_or(&self.first);
        RepeatedLine {
            first,
            last,
            count: 1 + repeats.len() as u64,
            first_at,
            last_at,
            file: self.file,
            level: self.level,
        }
    }
}

impl FoldedLog {
    /// Adds the events that are new since the last call. `events` is the run's whole list.
    pub fn read(&mut self, events: &[Event], behaviors: &ReleaseBehaviors) {
        for (index, event) in events.iter().enumerate().skip(self.read) {
            self.add_event(index, event, behaviors);
        }
        self.read = events.len();
    }

    /// Counts the event as a repetition of an existing entry, or starts a new entry for it.
    fn add_event(&mut self, index: usize, event: &Event, behaviors: &ReleaseBehaviors) {
        let key = FoldKey::from_event(&event.kind);
        if let Some(position) = key.as_ref().and_then(|key| self.entry_by_key.get(key)) {
            self.entries[*position].repeats.push((index, event.at));
            self.printed.push(index);
            return;
        }

        // An event with several lines is represented by its last one.
        let Some(line) = lines(event, behaviors).pop() else {
            return;
        };
        if let Some(key) = key {
            self.entry_by_key.insert(key, self.entries.len());
        }
        self.printed.push(index);
        let LogLine { file, level, .. } = line;
        self.entries.push(FoldedEntry {
            first: (index, event.at),
            repeats: Vec::new(),
            file,
            level,
        });
    }

    /// How many of the first `event_count` events have log lines. While this number stays the same,
    /// so do the entries.
    pub fn printed(&self, event_count: usize) -> usize {
        self.printed.partition_point(|index| *index < event_count)
    }

    /// The newest `limit` entries that pass `is_wanted`, in the order they began. An entry is as
    /// new as its last repetition.
    pub fn newest_entries(
        &self,
        event_count: usize,
        limit: usize,
        is_wanted: impl Fn(&RepeatedLine) -> bool,
    ) -> Vec<RepeatedLine> {
        let begun_count = self
            .entries
            .partition_point(|FoldedEntry { first: (index, _), .. }| *index < event_count);
        let mut candidates: Vec<RepeatedLine> = Vec::new();
        let mut single_count = 0;
        for entry in self.entries[..begun_count].iter().rev() {
            // After `limit` single lines, older ones are out. An older entry that repeats may still
            // be among the newest.
            let is_single = entry.repeats.is_empty();
            if is_single && single_count == limit {
                continue;
            }
            let group = entry.as_of(event_count);
            if is_wanted(&group) {
                single_count += usize::from(is_single);
                candidates.push(group);
            }
        }

        candidates.stable_sort_by_key(|group| std::cmp::Reverse(group.last));
        candidates.truncate(limit);
        candidates.stable_sort_by_key(|group| group.first);
        candidates
    }
}

/// Events with equal keys are folded. The first store prints the line, the second is its target.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FoldKey {
    ResolvedFromCache(StoreId, StoreId),
    PdRequestFailed(StoreId, StoreId, GetStoreError),
    ResolveFailed(StoreId, StoreId, GetStoreError, ResolveVerdict),
    ConnectTimedOut(StoreId, StoreId),
    ConnectionAborted(StoreId, StoreId),
    Unreachable(StoreId, StoreId),
    HeartbeatRefused(StoreId, bool),
}

impl FoldKey {
    /// The key of an event, or `None` if it is never folded.
    fn from_event(kind: &E) -> Option<FoldKey> {
        Some(match kind {
            // A quiet retry prints nothing, so it is no repeat of the warning.
            E::ResolveFailed { verdict: ResolveVerdict::RetryQuiet, .. } => return None,
            E::ResolveFailed { store, target, error, verdict, .. } => {
                FoldKey::ResolveFailed(*store, *target, *error, *verdict)
            }
            E::Resolved { store, target, cached: true, .. } => {
                FoldKey::ResolvedFromCache(*store, *target)
            }
            E::PdRequestFailed { store, target, error, .. } => {
                FoldKey::PdRequestFailed(*store, *target, *error)
            }
            E::ConnectTimedOut { store, target, .. } => FoldKey::ConnectTimedOut(*store, *target),
            E::ConnectionAborted { store, target, .. } => {
                FoldKey::ConnectionAborted(*store, *target)
            }
            E::UnreachableBroadcast { store, unreachable } => {
                FoldKey::Unreachable(*store, *unreachable)
            }
            E::StoreHeartbeatRefused { store, is_tombstone } => {
                FoldKey::HeartbeatRefused(*store, *is_tombstone)
            }
            // Every other event changes the cluster, so its line does not simply repeat.
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use sim::Release;

    use super::*;

    fn failure(at: u64, store: u64) -> Event {
        let kind = E::ResolveFailed {
            store: StoreId(store),
            target: StoreId(502),
            conn: 0,
            error: GetStoreError::NotFound,
            verdict: ResolveVerdict::RetryLoud,
            attempt: 1,
        };
        Event::new(Millis(at), kind, Vec::new())
    }

    #[test]
    fn repeats_are_folded_by_store() {
        let events = [(0, 5), (1, 6), (5_000, 5), (5_001, 6), (10_000, 5)];
        let events = events.map(|(at, store)| failure(at, store));
        let mut book = FoldedLog::default();
        book.read(&events, &Release::V8_5_2.behaviors());
        let groups = book.newest_entries(5, 10, |_| true);
        assert_eq!(groups.len(), 2);
        assert_eq!((groups[0].count, groups[0].interval_ms()), (3, Some(5_000)));
        assert_eq!(book.printed(5), 5);
    }

    #[test]
    fn the_log_of_then_is_what_a_book_read_then_would_show() {
        let events: Vec<Event> = (0..8).map(|n| failure(n * 5_000, 5 + n % 2)).collect();
        let behaviors = Release::V8_5_2.behaviors();
        let (mut whole, mut then) = (FoldedLog::default(), FoldedLog::default());
        whole.read(&events, &behaviors);
        then.read(&events[..3], &behaviors);
        assert_eq!(whole.newest_entries(3, 9, |_| true), then.newest_entries(3, 9, |_| true));
        assert_eq!(whole.printed(3), then.printed(3));
    }
}
