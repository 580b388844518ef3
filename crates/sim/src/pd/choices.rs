//! Records PD's [decisions](crate::decision) about stores and Regions. Those of an unsafe recovery
//! are recorded by its controller.

use super::Pd;
use super::checkers::checker::{CheckResult, Repair, check};
use super::operators::cluster_info::ClusterInfo;
use super::records::region_tree::RegionInfo;
use super::records::store_deletion::{StoreDeletionMode, deletion_error};
use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{Millis, StoreId};
use crate::base::release::{
    EmptyStore, MissingLearner, ReleaseBehaviors, StoreDeleteCheck, StoredRegions,
};
use crate::base::store::StoreState;
use crate::proto::decision::{Choice, DecisionSubject};
use crate::proto::event::{EventLog, OperatorName};
use crate::proto::fault::Node;

impl Pd {
    /// Records the answer to `store delete`. It has to be called before the store is set Offline.
    pub(crate) fn record_deletion(&self, now: Millis, store: StoreId, events: &mut EventLog) {
        let stores = self.registered_stores();
        let choose = |check: StoreDeleteCheck| {
            let (mode, max_replicas) = (StoreDeletionMode::Drain, self.max_replicas());
            match deletion_error(&stores, store, mode, max_replicas, |engine| check.counts(engine))
            {
                Some(_) => Choice::RefusedDeletion,
                None => Choice::AcceptedDeletion,
            }
        };
        let subject = DecisionSubject::Store(store);
        events.decisions.record(now, &self.behaviors, Node::Pd, subject, choose);
    }

    /// Records whether PD takes an Offline store for empty, if only an incomplete cache says so.
    pub(super) fn record_emptiness(&self, now: Millis, store: StoreId, events: &mut EventLog) {
        if self.regions.count_on(store) > 0 || !self.regions.has_hole() {
            return;
        }
        let subject = DecisionSubject::Store(store);
        events.decisions.record(now, &self.behaviors, Node::Pd, subject, |empty| match empty {
            EmptyStore::ByCache | EmptyStore::ByCachedSize => Choice::TookStoreForEmpty,
            EmptyStore::ByCompleteCache => Choice::AwaitedAllRegions,
        });
    }

    /// Records whom PD believes, if only Regions from its storage contradict a leader's report.
    pub(super) fn record_trust(&self, now: Millis, report: &RegionInfo, events: &mut EventLog) {
        if !self.regions.is_stale_only_by_storage(report) {
            return;
        }
        let subject = DecisionSubject::Region(report.id());
        events.decisions.record(now, &self.behaviors, Node::Pd, subject, |stored| match stored {
            StoredRegions::Binding => Choice::TrustedStorage,
            StoredRegions::Replaceable => Choice::TrustedLeader,
        });
    }

    /// Records which repair PD starts first in a Region that has a replica to move, and lacks a
    /// TiFlash learner.
    pub(super) fn record_repair_order(
        &self,
        now: Millis,
        info: &RegionInfo,
        repair: Repair,
        events: &mut EventLog,
    ) {
        let is_leaving =
            |store| self.stores.get(&store).is_some_and(|record| record.state != StoreState::Up);
        let is_move_or_addition =
            matches!(repair.name, OperatorName::ReplaceRuleOfflinePeer | OperatorName::AddRulePeer);
        if !is_move_or_addition || !info.region.peers.iter().any(|peer| is_leaving(peer.store)) {
            return;
        }

        // The rule checker gets a reader of its own, so that the run does not come to depend on
        // what another release would read.
        let choose = |missing_learner: MissingLearner| {
            let behaviors = ReleaseBehaviors { missing_learner, ..self.behaviors.for_display() };
            let behaviors = &BehaviorReader::new(behaviors);
            let result = check(&ClusterInfo { behaviors, ..self.cluster_info(now) }, info);
            if let CheckResult::Repair(Repair { name: OperatorName::AddRulePeer, .. }) = result {
                Choice::AddedLearnerFirst
            } else {
                Choice::MovedReplicaFirst
            }
        };
        let subject = DecisionSubject::Region(info.id());
        events.decisions.record(now, &self.behaviors, Node::Pd, subject, choose);
    }
}
