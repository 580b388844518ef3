//! How a cluster reads its release behaviors, and which other values would have given the same run.
//!
//! Most runs depend on few of the behaviors in which releases differ. So code never just reads a
//! value: it passes its decision to [`BehaviorReader::decide`], which tries the other values too.
//! Values that have always agreed stay in [`EquivalentBehaviors`], and a comparison of releases
//! need not simulate them. Decide as late and as narrowly as possible: each disagreement costs a
//! run.

use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};

use crate::base::release::{BehaviorValue, ReleaseBehavior, ReleaseBehaviors};

/// A set of one behavior's values, with a bit for each.
type ValueSet = u8;

/// The release behaviors of a cluster. Its parts have clones, which share the record of decisions.
#[derive(Clone, Debug)]
pub struct BehaviorReader {
    behaviors: ReleaseBehaviors,
    /// For each behavior, the values that would have decided something differently.
    differing: Arc<[AtomicU8]>,
}

/// All sets of behaviors with which a run would have gone the same way, except for displayed text.
#[derive(Clone, Debug)]
pub struct EquivalentBehaviors {
    differing: Vec<ValueSet>,
}

impl EquivalentBehaviors {
    /// Whether a run with `behaviors` would have made the same decisions.
    pub fn contains(&self, behaviors: &ReleaseBehaviors) -> bool {
        let mut by_behavior = ReleaseBehavior::ALL.iter().zip(&self.differing);
        by_behavior.all(|(behavior, differing)| differing & (1 << behavior.get(behaviors)) == 0)
    }
}

impl BehaviorReader {
    pub fn new(behaviors: ReleaseBehaviors) -> BehaviorReader {
        BehaviorReader {
            behaviors,
            differing: ReleaseBehavior::ALL.iter().map(|_| AtomicU8::new(0)).collect(),
        }
    }

    /// Decides by the cluster's value of a behavior. `decision` must change nothing, because it
    /// is also called with the other values.
    pub fn decide<B: BehaviorValue, R: PartialEq>(&self, decision: impl Fn(B) -> R) -> R {
        const { assert!(B::ALL.len() <= ValueSet::BITS as usize) };
        let own_index = B::BEHAVIOR.get(&self.behaviors);
        let result = decision(B::ALL[own_index]);
        let differing = &self.differing[B::BEHAVIOR as usize];

        // Mark each other value that would have decided differently. One that is already marked
        // need not be tried again.
        let marked = differing.load(Ordering::Relaxed);
        for (index, other) in B::ALL.iter().enumerate() {
            let is_marked = marked & (1 << index) != 0;
            if index != own_index && !is_marked && decision(*other) != result {
                differing.fetch_or(1 << index, Ordering::Relaxed);
            }
        }
        result
    }

    /// Whether the cluster's behavior has this value.
    pub(crate) fn is<B: BehaviorValue>(&self, value: B) -> bool {
        self.decide(|actual: B| actual == value)
    }

    /// The value itself, for a place where every value acts differently.
    pub(crate) fn read<B: BehaviorValue>(&self) -> B {
        self.decide(|actual| actual)
    }

    /// The behaviors, for display only: the course of a run must not depend on this result.
    pub(crate) fn for_display(&self) -> ReleaseBehaviors {
        self.behaviors
    }

    /// The behaviors that would have made the same decisions so far.
    pub fn equivalent(&self) -> EquivalentBehaviors {
        let differing = self.differing.iter().map(|values| values.load(Ordering::Relaxed));
        EquivalentBehaviors { differing: differing.collect() }
    }
}

/// The record of decisions is not part of a cluster's state.
impl PartialEq for BehaviorReader {
    fn eq(&self, other: &BehaviorReader) -> bool {
        self.behaviors == other.behaviors
    }
}

impl Eq for BehaviorReader {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::release::{RaftQueue, Release};

    #[test]
    fn a_value_differs_once_it_would_have_decided_otherwise() {
        let reader = BehaviorReader::new(Release::V8_5_2.behaviors());
        let alike = || {
            let releases = [Release::V5_0_0Rc, Release::V7_5_4, Release::V8_5_8];
            releases.map(|release| reader.equivalent().contains(&release.behaviors()))
        };
        let has_room = |queued| reader.clone().decide(|it: RaftQueue| queued < it.capacity());
        assert!(has_room(10));
        assert_eq!(alike(), [true, true, true]);
        assert!(has_room(5_000));
        assert_eq!(alike(), [false, true, true]);
        assert!(has_room(9_000) && has_room(10));
        assert_eq!(alike(), [false, false, true]);
    }
}
