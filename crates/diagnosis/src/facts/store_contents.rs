//! What a store holds, judged by PD's list of Regions. PD's `region_count` and `region store` are
//! no evidence: after an unsafe recovery, they can leave out every unchanged Region (pd#9657).

use std::collections::BTreeMap;

use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::region::Region;
use sim::store::StoreStatus;

use crate::facts::{has_new_pd_leader, is_heard};

/// A store may gain this many replicas by splits while its count and the Regions are saved.
const TOLERATED_UNCOUNTED: u64 = 2;

/// How many of the `regions` have a peer on each store.
pub(crate) fn replica_counts<'a>(
    regions: impl IntoIterator<Item = &'a Region>,
) -> BTreeMap<StoreId, u64> {
    let mut counts = BTreeMap::new();
    for peer in regions.into_iter().flat_map(|region| &region.peers) {
        *counts.entry(peer.store).or_default() += 1;
    }
    counts
}

/// The running stores whose `region_count` is far below the list of Regions.
#[derive(Default)]
pub(crate) struct UndercountedStores {
    /// How many Regions list each of them.
    listed: BTreeMap<StoreId, u64>,
}

impl UndercountedStores {
    /// Finds the stores whose count lacks at least a third of their Regions.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> UndercountedStores {
        // A new leader of PD may count a Region only once it has reported (pd#4953).
        if has_new_pd_leader(snapshot) {
            return UndercountedStores::default();
        }
        let has_reported = |region: &&Region| !snapshot.unreported_regions.contains(&region.id);
        let reported = replica_counts(snapshot.regions.iter().filter(has_reported));
        let replicas = replica_counts(&snapshot.regions);

        let mut stores = UndercountedStores::default();
        let mut total_uncounted = 0;
        let mut total_surplus = 0_u64;
        for (id, store) in &snapshot.stores {
            // A Tombstone keeps its last count, whatever becomes of its Regions.
            if store.status == Some(StoreStatus::Tombstone) {
                continue;
            }
            let Some(counted) = store.region_count else { continue };
            let listed = replicas.get(id).copied().unwrap_or(0);
            let uncounted = reported.get(id).copied().unwrap_or(0).saturating_sub(counted);
            let is_running = is_heard(snapshot, store) == Some(true);
            if uncounted > TOLERATED_UNCOUNTED && 3 * uncounted >= listed && is_running {
                stores.listed.insert(*id, listed);
                total_uncounted += uncounted;
            }
            total_surplus = total_surplus.saturating_add(counted.saturating_sub(listed));
        }

        // Replicas that moved while the files were saved still count for their old stores.
        if total_surplus > total_uncounted / 2 { UndercountedStores::default() } else { stores }
    }

    pub(crate) fn ids(&self) -> Vec<StoreId> {
        self.listed.keys().copied().collect()
    }

    /// How many replicas any store has: PD's count, unless that is far too low.
    pub(crate) fn corrected_count(&self, store: &Store) -> Option<u64> {
        self.listed.get(&store.meta.id).copied().or(store.region_count)
    }
}
