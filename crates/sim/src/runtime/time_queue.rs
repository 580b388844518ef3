//! A queue that yields its items in order of time. Items with the same time keep their order.
//!
//! Most items are messages that arrive within milliseconds, and a tree would add and remove an
//! entry for nearly each of them. So time is divided into *windows*. The current window has a list
//! for each millisecond. A later window has one unsorted list, which is spread over those lists
//! when its first item is due.

use std::collections::{BTreeMap, VecDeque};

use crate::base::ids::Millis;

/// A set of the milliseconds in a window, with a bit for each.
type MillisecondSet = u128;

const WINDOW_MS: u64 = MillisecondSet::BITS as u64;

/// An emptied list keeps memory for at most this many items, so that a burst does not hold on to
/// its memory for the rest of the run.
const KEPT_CAPACITY: usize = 512;

#[derive(Debug)]
pub(super) struct TimeQueue<T> {
    /// The start of the current window.
    current_start: Millis,
    /// The items for each millisecond of the current window.
    current: Vec<VecDeque<T>>,
    /// The lists of `current` that are not empty.
    occupied: MillisecondSet,
    /// The later windows that have items, by their start.
    later: BTreeMap<Millis, LaterWindow<T>>,
}

#[derive(Debug)]
struct LaterWindow<T> {
    /// The earliest time among the items.
    first_due: Millis,
    /// In the order in which they were pushed.
    items: Vec<(Millis, T)>,
}

impl<T> Default for TimeQueue<T> {
    fn default() -> Self {
        TimeQueue {
            current_start: Millis::ZERO,
            current: (0..WINDOW_MS).map(|_| VecDeque::new()).collect(),
            occupied: 0,
            later: BTreeMap::new(),
        }
    }
}

impl<T> TimeQueue<T> {
    /// Adds an item. `at` must not be earlier than the time of the last item that was popped.
    pub(super) fn push(&mut self, at: Millis, item: T) {
        assert!(at >= self.current_start, "an item is scheduled in the past");
        let offset = at.0 % WINDOW_MS;
        let start = Millis(at.0 - offset);
        if start == self.current_start {
            self.current[offset as usize].push_back(item);
            self.occupied |= 1 << offset;
            return;
        }

        let new_window = || LaterWindow { first_due: at, items: Vec::new() };
        let window = self.later.entry(start).or_insert_with(new_window);
        window.first_due = window.first_due.min(at);
        window.items.push((at, item));
    }

    pub(super) fn next_due_time(&self) -> Option<Millis> {
        if self.occupied != 0 {
            return Some(self.current_start.after(self.occupied.trailing_zeros().into()));
        }
        self.later.first_key_value().map(|(_, window)| window.first_due)
    }

    /// Removes the next item and returns it with its time, if it is due by `until`.
    pub(super) fn pop(&mut self, until: Millis) -> Option<(Millis, T)> {
        let at = self.next_due_time()?;
        if at > until {
            return None;
        }
        if self.occupied == 0 {
            self.begin_next_window();
        }

        let offset = at.0 % WINDOW_MS;
        let list = &mut self.current[offset as usize];
        let item = list.pop_front().expect("an occupied list has an item");
        if list.is_empty() {
            list.shrink_to(KEPT_CAPACITY);
            self.occupied &= !(1 << offset);
        }
        Some((at, item))
    }

    fn begin_next_window(&mut self) {
        let (start, window) = self.later.pop_first().expect("an item is due");
        self.current_start = start;
        for (at, item) in window.items {
            self.push(at, item);
        }
    }

    /// Removes the items that `keep` rejects.
    pub(super) fn retain(&mut self, keep: impl Fn(&T) -> bool) {
        for (offset, list) in self.current.iter_mut().enumerate() {
            list.retain(&keep);
            if list.is_empty() {
                self.occupied &= !(1 << offset);
            }
        }
        self.later.retain(|_, window| {
            window.items.retain(|(_, item)| keep(item));
            let Some(first_due) = window.items.iter().map(|(at, _)| *at).min() else {
                return false;
            };
            window.first_due = first_due;
            true
        });
    }

    /// All items, in no particular order.
    pub(super) fn items(&self) -> impl Iterator<Item = &T> {
        let later = self.later.values().flat_map(|window| &window.items);
        self.current.iter().flatten().chain(later.map(|(_, item)| item))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::base::prng::Prng;

    #[test]
    fn it_yields_the_same_as_a_set_that_is_sorted_by_time_and_arrival() {
        let mut prng = Prng::new(1);
        let mut queue = TimeQueue::default();
        let mut expected = BTreeSet::new();
        let mut now = Millis::ZERO;
        for item in 0..5_000 {
            let longest_delay = if prng.once_in(2) { 3 } else { 20 * WINDOW_MS };
            let at = now.after(prng.between(0, longest_delay));
            queue.push(at, item);
            expected.insert((at, item));
            if prng.once_in(50) {
                queue.retain(|item| item % 3 == 0);
                expected.retain(|(_, item)| item % 3 == 0);
            }

            if prng.once_in(4) {
                now = now.after(prng.between(0, 2 * WINDOW_MS));
                while expected.first().is_some_and(|(at, _)| *at <= now) {
                    assert_eq!(queue.pop(now), expected.pop_first());
                }
                assert_eq!(queue.pop(now), None);
            }
            assert_eq!(queue.next_due_time(), expected.first().map(|(at, _)| *at));
            assert_eq!(queue.items().count(), expected.len());
        }
    }
}
