//! The faults of stores and the flags of Regions, which badges, filters and the heatmap show.

use sim::StoreId;
use sim::fault::{Fault, Links, Node};
use sim::sorted::Order;

/// A current fault of a store's machine or links, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StoreMark {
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
    Disturbed,
    /// Its wall clock is off by this many milliseconds.
    ClockOff(i64),
}

impl StoreMark {
    /// The faults of one store, the worst first and without duplicates.
    pub fn of(store: StoreId, faults: &[Fault]) -> Vec<StoreMark> {
        let mut store_faults: Vec<StoreMark> =
            faults.iter().filter_map(|fault| mark(store, fault)).collect();
        store_faults.order();
        store_faults.dedup();
        store_faults
    }
}

/// The effect of an injected fault on `store`; `None` if it affects other stores.
fn mark(store: StoreId, fault: &Fault) -> Option<StoreMark> {
    let (target, store_fault) = match fault {
        Fault::Cut(links) => return touches(links, store).then_some(StoreMark::Cut),
        Fault::Delay(links, _) | Fault::MessageFaults(links, ..) => {
            return touches(links, store).then_some(StoreMark::Disturbed);
        }
        Fault::Stall(target) => (target, StoreMark::Paused),
        Fault::HeldApplier(target) => (target, StoreMark::HeldApplier),
        Fault::SlowDisk(target, ms) => (target, StoreMark::SlowDisk(*ms)),
        Fault::Unmounted(target) => (target, StoreMark::Unmounted),
        // A full disk shows in the store's disk space instead.
        Fault::FilledDisk(..) => return None,
        Fault::Clock(target, ms) => (target, StoreMark::ClockOff(*ms)),
    };
    (*target == store).then_some(store_fault)
}

fn touches(links: &Links, store: StoreId) -> bool {
    links.from.iter().chain(&links.to).any(|end| *end == Node::Store(store))
}

/// A notable fact about a Region, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// No peer leads it.
    Leaderless,
    /// A member will never answer.
    Dead,
    /// It lacks a TiFlash replica.
    Short,
    /// The leader has not heard from a member for ten minutes.
    Down,
    /// A member can only catch up through a snapshot.
    Pending,
    /// PD's cache has other members, or another leader, than the leader's configuration.
    Misbelieved,
    /// It is being merged into another.
    Merging,
    /// It is being split.
    Splitting,
    /// Its configuration is joint.
    Joint,
    /// It has a learner.
    Learner,
}

impl State {
    pub const ALL: [State; 10] = [
        State::Leaderless,
        State::Dead,
        State::Short,
        State::Down,
        State::Pending,
        State::Misbelieved,
        State::Merging,
        State::Splitting,
        State::Joint,
        State::Learner,
    ];

    /// The word for it in a filter.
    pub fn name(self) -> &'static str {
        match self {
            State::Leaderless => "leaderless",
            State::Dead => "dead",
            State::Short => "missing",
            State::Down => "down",
            State::Pending => "pending",
            State::Misbelieved => "misbelieved",
            State::Merging => "merging",
            State::Splitting => "splitting",
            State::Joint => "joint",
            State::Learner => "learner",
        }
    }
}

/// A set of Region flags, one bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct States(u16);

impl States {
    /// Adds `flag` if `is_set`.
    #[must_use]
    pub fn with(self, flag: State, is_set: bool) -> States {
        States(self.0 | u16::from(is_set) << flag as u16)
    }

    pub fn has(self, flag: State) -> bool {
        self.0 >> flag as u16 & 1 == 1
    }

    /// The worst flag. Having a learner is not a problem, so that flag does not count.
    pub fn worst(self) -> Option<State> {
        State::ALL.into_iter().find(|flag| *flag != State::Learner && self.has(*flag))
    }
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
        let of = |store| StoreMark::of(store, &faults);
        assert_eq!(of(a), [StoreMark::Cut, StoreMark::SlowDisk(30), StoreMark::Disturbed]);
        assert_eq!(of(b), [StoreMark::Paused, StoreMark::Disturbed]);
        assert_eq!(of(StoreId(4)), []);
    }

    #[test]
    fn the_worst_of_several_states_is_the_gravest_and_a_learner_is_no_trouble() {
        let learner = States::default().with(State::Learner, true);
        assert_eq!(learner.worst(), None);
        let both = learner.with(State::Joint, true).with(State::Dead, true);
        assert_eq!(both.with(State::Leaderless, false).worst(), Some(State::Dead));
        assert!(both.has(State::Joint) && !both.has(State::Down));
    }
}
