//! Faults of the stores' machines: stalled processes, slow disks, paused applying and skewed
//! clocks. A stall and paused applying end with the store's process; `heal` ends all of them.

use crate::base::sorted::{SortedMap, StableSort};

use crate::base::ids::{Millis, StoreId};
use crate::proto::fault::Fault;
use crate::runtime::event_queue::Scheduled;

#[derive(Debug, Default)]
pub(crate) struct Machines {
    stalls: SortedMap<StoreId, Stall>,
    /// Milliseconds that each write to disk and each apply takes.
    slow_disks: SortedMap<StoreId, u64>,
    /// The stores whose applying is paused, ascending.
    apply_paused_stores: Vec<StoreId>,
    /// The history of each store's clock offset: from when on, and how many milliseconds.
    clock_offsets: SortedMap<StoreId, Vec<(Millis, i64)>>,
}

/// A process that gets no CPU time, as after SIGSTOP or on a frozen virtual machine.
#[derive(Debug)]
struct Stall {
    since: Millis,
    /// The queue items that came due during the stall, in order.
    held: Vec<Scheduled>,
}

impl Machines {
    pub(crate) fn stall(&mut self, store: StoreId, now: Millis) {
        self.stalls.entry(store).or_insert(Stall { since: now, held: Vec::new() });
    }

    /// Ends a store's stall. Returns when it began, and the queue items that have waited.
    pub(crate) fn end_stall(&mut self, store: StoreId) -> Option<(Millis, Vec<Scheduled>)> {
        self.stalls.remove(&store).map(|stall| (stall.since, stall.held))
    }

    pub(crate) fn is_stalled(&self, store: StoreId) -> bool {
        !self.stalls.is_empty() && self.stalls.contains_key(&store)
    }

    /// The queue items that wait for any stalled store.
    pub(crate) fn held_items(&self) -> impl Iterator<Item = &Scheduled> {
        self.stalls.values().flat_map(|stall| &stall.held)
    }

    pub(crate) fn stalled_stores(&self) -> Vec<StoreId> {
        self.stalls.keys().copied().collect()
    }

    /// Holds a queue item back if its store is stalled. Otherwise returns it, to be dispatched.
    pub(crate) fn hold_if_stalled(&mut self, item: Scheduled) -> Option<Scheduled> {
        // A fast path, since every item of the queue comes through here.
        if self.stalls.is_empty() {
            return Some(item);
        }
        match item.store().and_then(|store| self.stalls.get_mut(&store)) {
            Some(stall) => {
                stall.held.push(item);
                None
            }
            None => Some(item),
        }
    }

    /// Makes each write and each apply of the store take `ms` longer; 0 removes the delay.
    pub(crate) fn set_disk_delay(&mut self, store: StoreId, ms: u64) {
        match ms {
            0 => self.slow_disks.remove(&store),
            _ => self.slow_disks.insert(store, ms),
        };
    }

    /// Milliseconds that a write to the store's disk takes.
    pub(crate) fn disk_delay_ms(&self, store: StoreId) -> u64 {
        if self.slow_disks.is_empty() {
            return 0;
        }
        self.slow_disks.get(&store).copied().unwrap_or(0)
    }

    /// Pauses or resumes the applying of committed entries on a store.
    pub(crate) fn set_apply_paused(&mut self, store: StoreId, is_paused: bool) {
        self.apply_paused_stores.retain(|other| *other != store);
        if is_paused {
            self.apply_paused_stores.push(store);
            self.apply_paused_stores.stable_sort();
        }
    }

    pub(crate) fn is_apply_paused(&self, store: StoreId) -> bool {
        self.apply_paused_stores.contains(&store)
    }

    pub(crate) fn apply_paused_stores(&self) -> Vec<StoreId> {
        self.apply_paused_stores.clone()
    }

    /// Sets the offset of the store's wall clock from `now` on.
    pub(crate) fn set_clock_offset(&mut self, store: StoreId, offset_ms: i64, now: Millis) {
        self.clock_offsets.entry(store).or_default().push((now, offset_ms));
    }

    /// The offset, in milliseconds, that the store's wall clock had at the time `at`.
    pub(crate) fn clock_offset_ms(&self, store: StoreId, at: Millis) -> i64 {
        let history = self.clock_offsets.get(&store).into_iter().flatten();
        history.take_while(|(from, _)| *from <= at).last().map_or(0, |(_, offset)| *offset)
    }

    /// Ends all slow disks and skewed clocks. The cluster ends stalls and paused applying itself,
    /// because it has to resume the work that has waited.
    pub(crate) fn reset_disks_and_clocks(&mut self, now: Millis) {
        self.slow_disks.clear();
        for history in self.clock_offsets.values_mut().filter(|history| is_skewed(history)) {
            history.push((now, 0));
        }
    }

    /// Every fault of a machine, by kind and then by ascending store.
    pub(crate) fn faults(&self) -> Vec<Fault> {
        let stalls = self.stalls.keys().map(|store| Fault::Stall(*store));
        let appliers = self.apply_paused_stores.iter().map(|store| Fault::HeldApplier(*store));
        let disks = self.slow_disks.iter().map(|(store, ms)| Fault::SlowDisk(*store, *ms));
        let clocks = self.clock_offsets.iter().filter(|(_, history)| is_skewed(history));
        let clocks = clocks.map(|(store, history)| {
            Fault::Clock(*store, history.last().map_or(0, |(_, offset)| *offset))
        });
        stalls.chain(appliers).chain(disks).chain(clocks).collect()
    }

    /// Passes the stalls, slow disks and paused applying to `fold`, for the run's fingerprint.
    pub(crate) fn digest(&self, fold: &mut impl FnMut(u64)) {
        for (store, stall) in &self.stalls {
            [store.0, stall.since.0, stall.held.len() as u64].into_iter().for_each(&mut *fold);
        }
        for (store, ms) in &self.slow_disks {
            [store.0, *ms].into_iter().for_each(&mut *fold);
        }
        self.apply_paused_stores.iter().for_each(|store| fold(store.0));
    }
}

/// Whether the latest offset in a clock's history is not zero.
fn is_skewed(history: &[(Millis, i64)]) -> bool {
    history.last().is_some_and(|(_, offset)| *offset != 0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runtime::event_queue::Incarnation;

    const STORE: StoreId = StoreId(5);

    #[test]
    fn what_would_happen_at_a_stalled_store_waits_in_order() {
        let mut machines = Machines::default();
        let tick = |incarnation| Scheduled::StoreTick(Incarnation { store: STORE, incarnation });
        machines.stall(STORE, Millis(7));
        assert!(
            machines.hold_if_stalled(tick(1)).is_none()
                && machines.hold_if_stalled(tick(2)).is_none()
        );
        assert!(
            machines
                .hold_if_stalled(Scheduled::StoreTick(Incarnation {
                    store: StoreId(6),
                    incarnation: 1
                }))
                .is_some()
        );
        assert!(machines.hold_if_stalled(Scheduled::TidbPoll).is_some());
        let (since, held) = machines.end_stall(STORE).expect("it stalled");
        assert_eq!(since, Millis(7));
        let incarnations: Vec<u64> = held
            .iter()
            .filter_map(|item| {
                if let Scheduled::StoreTick(incarnation) = item {
                    Some(incarnation.incarnation)
                } else {
                    None
                }
            })
            .collect();
        assert_eq!(incarnations, [1, 2]);
        assert!(machines.hold_if_stalled(tick(3)).is_some());
    }

    #[test]
    fn a_clock_is_off_from_when_it_was_set() {
        let mut machines = Machines::default();
        machines.set_clock_offset(STORE, -30_000, Millis(100));
        assert_eq!(machines.clock_offset_ms(STORE, Millis(99)), 0);
        assert_eq!(machines.clock_offset_ms(STORE, Millis(100)), -30_000);
        machines.reset_disks_and_clocks(Millis(200));
        assert_eq!(machines.clock_offset_ms(STORE, Millis(150)), -30_000);
        assert_eq!(machines.clock_offset_ms(STORE, Millis(200)), 0);
        assert!(machines.faults().is_empty());
    }
}
