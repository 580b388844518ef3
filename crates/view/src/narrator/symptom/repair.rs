//! Finds the event that has ended a symptom, or a part of it. The event has to concern a Region or
//! a store that had the symptom before the action, and has it no more.

use sim::event::RecoveryStage;
use sim::store::{Engine, StoreStatus};
use sim::{EventKind as E, RegionId, StoreId};

use super::extent::Extent;
use crate::ClusterView;
use crate::narrator::change::{ChangeKind, ObservedChange, RecentEvents};

pub(in crate::narrator) struct RepairSearch<'a> {
    pub(in crate::narrator) events: RecentEvents<'a>,
    /// The cluster when it had the symptom.
    pub(in crate::narrator) before: &'a ClusterView,
    pub(in crate::narrator) now: &'a ClusterView,
    /// The Regions that have lost the symptom between these two views.
    pub(in crate::narrator) regions: &'a [RegionId],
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

    /// The snapshot that has filled a new TiFlash learner, and the old learner that it replaced.
    pub(in crate::narrator) fn new_learner(&self) -> Option<ObservedChange> {
        self.events.find(&|kind| {
            let E::SnapshotApplied { region, store: new, .. } = *kind else { return None };
            if !self.regions.contains(&region)
                || self.now.matrix.store(new)?.engine != Engine::TiFlash
            {
                return None;
            }
            let members = &self.now.matrix.row(region)?.configuration;
            let mut change = ChangeKind::LearnerAdded(new);
            for (cell, old) in self.before.matrix.members(self.before.matrix.row(region)?) {
                if old.engine != Engine::TiFlash || members.peer(cell.member?.id).is_some() {
                    continue;
                }
                // PD replaces a learner on a Tombstone as soon as it has a free store (tikv#18458).
                if old.is_gone() && !self.before.matrix.has_member(region, new) {
                    return Some(ChangeKind::LostLearnerReplaced { old: old.id, new });
                }
                if cell.is_destroyed() {
                    change = ChangeKind::DeadLearnerReplaced(new);
                }
            }
            Some(change)
        })
    }

    /// Each such repair ends with an election, so the event that made it possible is preferred.
    fn for_writes(&self) -> Option<ObservedChange> {
        let had_blacklist =
            |id| self.before.matrix.harmful_blacklistings().any(|lookup| lookup.from == id);
        let is_member =
            |id| self.regions.iter().any(|region| self.now.matrix.has_member(*region, id));
        let has_lost_region = self.regions.iter().any(|id| self.now.matrix.row(*id).is_none());
        let cause = self.events.find(&|kind| match *kind {
            E::EmptyRegionCreated(_) if has_lost_region => Some(ChangeKind::RegionRecreated),
            E::ForceLeaderEntered { region, .. } if self.regions.contains(&region) => {
                Some(ChangeKind::LeaderForced)
            }
            E::StoreStarted(id) if had_blacklist(id) && is_member(id) => {
                if self
                    .before
                    .matrix
                    .harmful_blacklistings()
                    .all(|old| self.events.contains(&E::StoreStarted(old.from)))
                {
                    Some(ChangeKind::AllBlacklistsCleared)
                } else {
                    Some(ChangeKind::BlacklistCleared(id))
                }
            }
            _ => None,
        });
        cause.or_else(|| self.events.election(self.now.matrix.row(*self.regions.first()?)?))
    }
}
