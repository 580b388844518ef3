//! Finds the event that has ended a symptom, or a part of it. The event has to concern a Region or
//! a store that had the symptom before the action, and has it no more.

use sim::event::RecoveryStage;
use sim::store::{Engine, StoreStatus};
use sim::{EventKind as E, RegionId, StoreId};

use super::extent::Extent;
use crate::ClusterView;
use crate::judgement::{Cause, Explanation, Subject};
use crate::narrator::change::{ChangeKind, ObservedChange, RecentEvents};

pub(super) struct RepairSearch<'a> {
    pub(super) events: RecentEvents<'a>,
    /// The cluster when it had the symptom.
    pub(super) before: &'a ClusterView,
    pub(super) now: &'a ClusterView,
    /// The Regions that have lost the symptom between these two views.
    pub(super) regions: &'a [RegionId],
}

impl RepairSearch<'_> {
    /// The repair of a symptom that had the extent `earlier`.
    pub(super) fn find(&self, earlier: &Extent) -> Option<ObservedChange> {
        match earlier {
            Extent::Tiflash { .. } | Extent::NoTiflashReplica => self.new_learner(),
            Extent::UnavailableRegions(_) => self.for_writes(),
            _ => self.events.find(&|kind| self.recognize(earlier, kind)),
        }
    }

    fn recognize(&self, earlier: &Extent, kind: &E) -> Option<ChangeKind> {
        Some(match (earlier, kind) {
            (Extent::WrongRecords(_), E::LeaderKnown { region, .. })
                if self.regions.contains(region) =>
            {
                ChangeKind::ReportAccepted(*region)
            }
            (Extent::Lookups { targets, .. }, E::StoreRegistered(id)) if targets.contains(id) => {
                ChangeKind::Registered(*id)
            }
            (Extent::Lookups { asking, stopped, .. }, E::StoreStarted(id))
                if asking.contains(id) || stopped.contains(id) =>
            {
                ChangeKind::LookupsEndedByRestart
            }
            (
                Extent::RecoveryRunning | Extent::RecoveryFailed,
                E::RecoveryStage { stage: RecoveryStage::Finished, .. },
            ) => ChangeKind::RecoveryFinished,
            (
                Extent::OfflineStore(id),
                E::StoreStatusChanged { store, from: StoreStatus::Offline, to },
            ) if store == id => match to {
                StoreStatus::Tombstone => ChangeKind::StoreEmptied(*id),
                _ => ChangeKind::ScaleInCanceled,
            },
            (Extent::LaggingReplicas(lagging), E::SnapshotApplied { region, store, .. })
                if lagging.contains(&(*region, *store)) =>
            {
                self.snapshot_change(*region, *store)?
            }
            (Extent::LaggingReplicas(lagging), E::MembershipChanged { region, before, .. }) => {
                let (_, store) = lagging.iter().find(|(id, store)| {
                    *id == region.id
                        && before.peer_on(*store).is_some()
                        && region.peer_on(*store).is_none()
                })?;
                ChangeKind::ReplicaRemoved(*store)
            }
            _ => return None,
        })
    }

    /// In tikv#18872, only new writes cancel a snapshot. None commits while the majority needs the
    /// very store that waits for it, which is why stopping another voter helps.
    fn snapshot_change(&self, region: RegionId, store: StoreId) -> Option<ChangeKind> {
        let row = self.now.matrix.row(region)?;
        let could_write = self.now.is_written(region)
            && row.has_majority(|voter| voter.is_working() && voter.store != store);
        Some(if could_write {
            ChangeKind::SnapshotArrived(store)
        } else {
            ChangeKind::SnapshotSpared(store)
        })
    }

    /// The snapshot that has filled a new TiFlash learner.
    fn new_learner(&self) -> Option<ObservedChange> {
        self.events.find(&|kind| {
            let E::SnapshotApplied { region, store, .. } = *kind else { return None };
            let is_on_tiflash = self.now.matrix.store(store)?.engine == Engine::TiFlash;
            (is_on_tiflash && self.regions.contains(&region))
                .then_some(ChangeKind::LearnerAdded(store))
        })
    }

    /// Each such repair ends with an election, so the event that made it possible is preferred.
    fn for_writes(&self) -> Option<ObservedChange> {
        let causes = Explanation::all_causes(self.before, Subject::Cluster);
        let had_blacklist = |id| {
            causes
                .iter()
                .any(|cause| matches!(cause, Cause::Blacklisted { from, .. } if *from == id))
        };
        let is_member =
            |id| self.regions.iter().any(|region| self.now.matrix.has_member(*region, id));
        let has_lost_region = self.regions.iter().any(|id| self.now.matrix.row(*id).is_none());
        let cause = self.events.find(&|kind| match *kind {
            E::EmptyRegionCreated(_) if has_lost_region => Some(ChangeKind::RegionRecreated),
            E::ForceLeaderEntered { region, .. } if self.regions.contains(&region) => {
                Some(ChangeKind::LeaderForced)
            }
            E::StoreStarted(id) if had_blacklist(id) && is_member(id) => {
                Some(ChangeKind::BlacklistCleared)
            }
            _ => None,
        });
        cause.or_else(|| self.events.election(self.now.matrix.row(*self.regions.first()?)?))
    }
}
