//! The faults of stores, which their badges show.

use sim::StoreId;
use sim::fault::{Fault, Links, Node};
use sim::sorted::StableSort;

/// A current fault of a store's machine or links, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StoreFault {
    /// The process was started, and serves nothing until it reaches PD.
    WaitsForPd,
    /// Its disk is not mounted.
    Unmounted,
    /// The process stalls.
    Paused,
    /// One of its links is cut.
    Cut,
    /// It applies no Raft entries.
    HeldApplier,
    /// Each write takes this many milliseconds longer.
    SlowDisk(u64),
    /// Messages on one of its links are delayed, dropped, duplicated or reordered.
    UnreliableLink,
    /// Its wall clock is off by this many milliseconds.
    ClockOff(i64),
}

impl StoreFault {
    /// The faults of one store, the worst first and without duplicates.
    pub fn all_on_store(store: StoreId, faults: &[Fault]) -> Vec<StoreFault> {
        let mut store_faults: Vec<StoreFault> =
            faults.iter().filter_map(|fault| fault_on_store(store, fault)).collect();
        store_faults.stable_sort();
        store_faults.dedup();
        store_faults
    }
}

/// The effect of an injected fault on `store`; `None` if it affects other stores.
fn fault_on_store(store: StoreId, fault: &Fault) -> Option<StoreFault> {
    let (target, store_fault) = match fault {
        Fault::Cut(links) => return involves_store(links, store).then_some(StoreFault::Cut),
        Fault::Delay(links, _) | Fault::MessageFaults(links, ..) => {
            return involves_store(links, store).then_some(StoreFault::UnreliableLink);
        }
        Fault::Stall(target) => (target, StoreFault::Paused),
        Fault::HeldApplier(target) => (target, StoreFault::HeldApplier),
        Fault::SlowDisk(target, ms) => (target, StoreFault::SlowDisk(*ms)),
        Fault::Unmounted(target) => (target, StoreFault::Unmounted),
        // A full disk shows in the store's disk space instead.
        Fault::FilledDisk(..) => return None,
        Fault::Clock(target, ms) => (target, StoreFault::ClockOff(*ms)),
    };
    (*target == store).then_some(store_fault)
}

fn involves_store(links: &Links, store: StoreId) -> bool {
    links.from.iter().chain(&links.to).any(|end| *end == Node::Store(store))
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::fault::{MessageFault, MessageFaults};

    #[test]
    fn a_store_bears_each_kind_of_mark_once_and_only_its_own() {
        let (a, b) = (StoreId(1), StoreId(2));
        let lossy = MessageFaults { message_fault: MessageFault::Drop, kind: None, region: None };
        let faults = [
            Fault::Delay(Links::between(&[a], &[b]), 50),
            Fault::MessageFaults(Links::one_way(&[b], &[a]), lossy, 10),
            Fault::SlowDisk(a, 30),
            Fault::Stall(b),
            Fault::Cut(Links::between(&[a], &[StoreId(3)])),
        ];
        let of = |store| StoreFault::all_on_store(store, &faults);
        assert_eq!(of(a), [StoreFault::Cut, StoreFault::SlowDisk(30), StoreFault::UnreliableLink]);
        assert_eq!(of(b), [StoreFault::Paused, StoreFault::UnreliableLink]);
        assert_eq!(of(StoreId(4)), []);
    }
}
