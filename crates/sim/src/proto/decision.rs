//! The decisions in which releases act differently, for observers. The simulation never reads
//! them, and they are no part of its events or its fingerprint.
//!
//! Only the behaviors that decide an incident of the library are recorded. Each is recorded where
//! it takes effect, and only if another of its values would have done something else there. That is
//! narrower than what a [`BehaviorReader`] notes, which also counts a value that is merely read.

use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{Millis, RegionId, StoreId};
use crate::base::release::{BehaviorValue, ReleaseBehavior, ReleaseBehaviors};
use crate::proto::fault::Node;

/// The number of decisions kept of each behavior. In a larger cluster, the later ones are dropped.
const MAX_PER_BEHAVIOR: usize = 256;

/// Something that a store or PD did, and that another release would not have done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decision {
    /// When the actor first decided so about the subject.
    pub at: Millis,
    /// When it last did. Repeats are not noted once the record of the behavior is full.
    pub last_at: Millis,
    pub actor: Node,
    pub subject: DecisionSubject,
    pub choice: Choice,
    pub behavior: ReleaseBehavior,
    /// The value that decided, as [`ReleaseBehavior::get`] numbers it.
    pub value: usize,
    /// A bit for each value that would have acted otherwise.
    otherwise: u8,
}

/// What a decision is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecisionSubject {
    Region(RegionId),
    Store(StoreId),
}

/// What the actor did. Two values of a behavior act alike if they make the same choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// A force leader left a learner in its Region that PD's plan names as failed.
    KeptFailedLearner,
    RemovedFailedLearner,
    /// PD's plan did not name a learner that its running store no longer has.
    OmittedOrphan,
    NamedOrphan,
    /// A store goes on asking for the address of a store that PD does not know.
    RetriedUnknownStore,
    BlacklistedUnknownStore,
    /// It asked PD for all stores, and as a leader about its members on the unknown one.
    CheckedUnknownStore,
    /// It stopped asking, because none of its Regions has a member there.
    DroppedUnknownStore,
    /// A store goes on asking for the address of a Tombstone.
    RetriedTombstone,
    BlacklistedTombstone,
    /// Unsafe recovery went on waiting for a store's report after its timeout.
    WaitedPastTimeout,
    GaveUpAtTimeout,
    /// Unsafe recovery did not ask a TiFlash store for its report.
    SkippedTiflash,
    AskedTiflash,
    /// It then ordered that store to destroy learners.
    ClearedTiflash,
    /// A leader canceled the snapshot for the member on this store, because newer entries have
    /// left its cache.
    CanceledSnapshot(StoreId),
    KeptSnapshot(StoreId),
    /// A force leader had only to leave a joint state, and then kept its store from reporting.
    WithheldReport,
    Reported,
    /// A force leader did not commit what the voters have, because the learner on this store
    /// lacks it.
    WaitedForLearner(StoreId),
    CommittedWithoutLearner,
    /// PD's answer to `store delete`.
    AcceptedDeletion,
    RefusedDeletion,
    /// PD began to move a replica off a store that leaves, while a TiFlash learner is missing.
    MovedReplicaFirst,
    AddedLearnerFirst,
    /// PD made an Offline store a Tombstone while its Region cache had a hole.
    TookStoreForEmpty,
    AwaitedAllRegions,
    /// PD refused a leader's heartbeat because of a newer Region that it has read from storage.
    TrustedStorage,
    TrustedLeader,
}

impl Decision {
    /// Whether a cluster with these behaviors would have acted otherwise.
    pub fn differs_in(&self, behaviors: &ReleaseBehaviors) -> bool {
        self.otherwise & (1 << self.behavior.get(behaviors)) != 0
    }

    /// Whether `other` is the same actor's choice about the same subject, by the same behavior.
    pub fn answers_same_question(&self, other: &Decision) -> bool {
        (self.actor, self.subject, self.behavior) == (other.actor, other.subject, other.behavior)
    }

    /// The store that was decided about, if there is one.
    pub fn store(&self) -> Option<StoreId> {
        match (self.choice, self.subject) {
            (
                Choice::WaitedForLearner(store)
                | Choice::CanceledSnapshot(store)
                | Choice::KeptSnapshot(store),
                _,
            )
            | (_, DecisionSubject::Store(store)) => Some(store),
            (_, DecisionSubject::Region(_)) => None,
        }
    }
}

/// The first decisions of a run, oldest first. One that an actor repeats is kept once.
#[derive(Clone, Debug)]
pub(crate) struct DecisionLog {
    decisions: Vec<Decision>,
    /// The number of decisions of each behavior.
    counts: [usize; ReleaseBehavior::ALL.len()],
}

impl Default for DecisionLog {
    fn default() -> DecisionLog {
        DecisionLog { decisions: Vec::new(), counts: [0; ReleaseBehavior::ALL.len()] }
    }
}

impl DecisionLog {
    pub(crate) fn all(&self) -> &[Decision] {
        &self.decisions
    }

    /// Records what `actor` does now, unless all values of the behavior would do the same.
    /// `choose` gives the choice of each value, and must change nothing.
    pub(crate) fn record<B: BehaviorValue>(
        &mut self,
        at: Millis,
        behaviors: &BehaviorReader,
        actor: Node,
        subject: DecisionSubject,
        choose: impl Fn(B) -> Choice,
    ) {
        let value = B::BEHAVIOR.get(&behaviors.for_display());
        self.record_value(at, B::BEHAVIOR, value, actor, subject, &|index| choose(B::ALL[index]));
    }

    /// The part of `record` that is not generic, so that the page downloads it only once.
    fn record_value(
        &mut self,
        at: Millis,
        behavior: ReleaseBehavior,
        value: usize,
        actor: Node,
        subject: DecisionSubject,
        choose: &dyn Fn(usize) -> Choice,
    ) {
        let count = &mut self.counts[behavior as usize];
        if *count == MAX_PER_BEHAVIOR {
            return;
        }
        let choice = choose(value);
        let is_same = |known: &&mut Decision| {
            known.choice == choice
                && known.subject == subject
                && known.actor == actor
                && known.value == value
        };
        if let Some(known) = self.decisions.iter_mut().find(is_same) {
            known.last_at = at;
            return;
        }

        let mut otherwise = 0;
        for other in 0..behavior.values() {
            if other != value && choose(other) != choice {
                otherwise |= 1 << other;
            }
        }
        if otherwise != 0 {
            *count += 1;
            self.decisions.push(Decision {
                at,
                last_at: at,
                actor,
                subject,
                choice,
                behavior,
                value,
                otherwise,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::release::{Release, TombstoneAnswer};

    /// Lets store 1 of 5.4.3 hear that `store` is a Tombstone.
    fn hear_of_tombstone(log: &mut DecisionLog, at: u64, store: u64) {
        let behaviors = BehaviorReader::new(Release::V5_4_3.behaviors());
        let subject = DecisionSubject::Store(StoreId(store));
        log.record(Millis(at), &behaviors, StoreId(1).into(), subject, |answer| match answer {
            TombstoneAnswer::Retry => Choice::RetriedTombstone,
            TombstoneAnswer::RemovedText | TombstoneAnswer::Typed => Choice::BlacklistedTombstone,
        });
    }

    #[test]
    fn a_decision_differs_only_in_values_that_choose_otherwise() {
        let mut log = DecisionLog::default();
        hear_of_tombstone(&mut log, 5, 4);
        let releases = [Release::V5_0_0Rc, Release::V5_4_3, Release::V8_5_8];
        let differs = releases.map(|release| log.all()[0].differs_in(&release.behaviors()));
        assert_eq!(differs, [true, false, false]);
    }

    #[test]
    fn only_the_first_decisions_are_kept() {
        let mut log = DecisionLog::default();
        hear_of_tombstone(&mut log, 5, 4);
        hear_of_tombstone(&mut log, 10, 4);
        assert!(matches!(log.all(), [Decision { at: Millis(5), last_at: Millis(10), .. }]));

        for store in 5..1_000 {
            hear_of_tombstone(&mut log, 15, store);
        }
        assert_eq!(log.all().len(), MAX_PER_BEHAVIOR);
    }
}
