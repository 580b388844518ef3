//! Which stores a simulated cluster has given up. The invariants, the cures and the judge of
//! exercises all read this record.
//!
//! A store is *replaced* once an unsafe recovery has gone on without it. It is *given up* once it
//! is replaced or has been a Tombstone.

use std::ops::Range;

use super::Cluster;
use crate::base::ids::{EventId, StoreId};
use crate::base::sorted::SortedSet;
use crate::base::store::StoreStatus;
use crate::pd::Pd;
use crate::proto::command::{Command, PdCommand};
use crate::proto::event::EventKind;

#[derive(Debug, Default)]
pub(super) struct GiveUpHistory {
    /// Stores that were Tombstones at some time, even if their record was erased since, and the
    /// replaced stores, whether PD knew them or not.
    all: SortedSet<StoreId>,
    /// Stores that a recovery went on without: other replicas have taken the place of theirs.
    replaced: SortedSet<StoreId>,
    /// Each time that a recovery gave up a store as failed, with the event at which it did.
    failed: Vec<(StoreId, EventId)>,
    /// The stores that `--auto-detect` takes as failed. PD does not make them Tombstones, so they
    /// are given up only when the recovery changes a peer.
    detected: Vec<StoreId>,
}

impl GiveUpHistory {
    /// Records that `tikv-ctl unsafe-recover` has taken this store's peers out of their Regions.
    pub(super) fn record_removed_by_tikv_ctl(&mut self, store: StoreId, command: EventId) {
        self.record_replaced(store);
        self.failed.push((store, command));
    }

    fn record_replaced(&mut self, store: StoreId) {
        self.all.insert(store);
        self.replaced.insert(store);
    }

    pub(super) fn contains(&self, store: StoreId) -> bool {
        self.all.contains(&store)
    }
}

impl Cluster {
    /// The stores that were ever marked as Tombstone, or left out of an unsafe recovery. Their
    /// peers may have been replaced, so they should not be started again.
    pub fn given_up_stores(&self) -> impl Iterator<Item = StoreId> {
        self.given_up.all.iter().copied()
    }

    /// The given-up stores whose peers an unsafe recovery has replaced.
    pub fn replaced_stores(&self) -> impl Iterator<Item = StoreId> {
        self.given_up.replaced.iter().copied()
    }

    /// Whether an unsafe recovery has given up `store` as failed at one of these events: by its
    /// name, by `--auto-detect`, or with tikv-ctl. An ordinary scale-in does not count.
    pub fn has_recovery_given_up(&self, store: StoreId, events: Range<EventId>) -> bool {
        self.given_up.failed.iter().any(|(failed, at)| *failed == store && events.contains(at))
    }

    /// Updates the record with the events since the last check of the invariants.
    pub(super) fn record_given_up_stores(&mut self) {
        let given_up = &mut self.given_up;
        for (index, event) in self.ctx.events.all().iter().enumerate().skip(self.checked_events) {
            let at = EventId(index as u64);
            if let EventKind::StoreStatusChanged { store, to: StoreStatus::Tombstone, .. } =
                event.kind
            {
                given_up.all.insert(store);
            }

            if let EventKind::Commanded(Command::Pd(command)) = &event.kind
                && let PdCommand::RemoveFailedStores { stores, auto_detect, .. } = command
            {
                given_up.detected.clear();
                if *auto_detect {
                    given_up.detected = absent_from_recovery(&self.pd, self.stores.keys());
                } else {
                    given_up.failed.extend(stores.iter().map(|store| (*store, at)));
                }
            }

            if let EventKind::RecoveryStage { stage, .. } = event.kind
                && stage.changes_peers()
            {
                for store in absent_from_recovery(&self.pd, self.stores.keys()) {
                    given_up.record_replaced(store);
                }
                given_up.failed.extend(given_up.detected.drain(..).map(|store| (store, at)));
            }

            // The stores that really have the keys of an empty Region may only be cut off.
            if let EventKind::EmptyRegionCreated(empty) = &event.kind {
                let stores = given_up.replaced.iter().filter_map(|id| self.stores.get(id));
                let peers = stores.flat_map(|store| store.peers());
                let old_peers = peers.filter(|peer| peer.region().overlaps(empty));
                self.ctx.client_stats.record_abandoned(old_peers.map(|peer| peer.id()));
            }
        }
    }
}

/// Those of `stores` that the recovery asks for no report, including any that PD does not know.
fn absent_from_recovery<'a>(pd: &Pd, stores: impl Iterator<Item = &'a StoreId>) -> Vec<StoreId> {
    let reporting: SortedSet<StoreId> = pd.recovery().progress().map(|(store, _)| store).collect();
    stores.copied().filter(|store| !reporting.contains(store)).collect()
}
