//! Whether PD's settings keep it from adding and removing replicas.

use sim::health::Facts;

/// A setting under which PD adds no missing replica, and removes no surplus one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepairsOff {
    /// `halt-scheduling` is set, which also stops all balancing.
    Halted,
    /// `replica-schedule-limit` is 0.
    LimitZero,
}

impl RepairsOff {
    /// `None` if no such setting is known.
    pub(crate) fn from_facts(facts: &Facts<'_>) -> Option<RepairsOff> {
        if facts.scheduling.is_halted == Some(true) {
            Some(RepairsOff::Halted)
        } else if facts.scheduling.replica_limit == Some(0) {
            Some(RepairsOff::LimitZero)
        } else {
            None
        }
    }
}
