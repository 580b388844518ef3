//! What a store holds, judged by PD's list of Regions. PD's `region_count` and `region store` are
//! no evidence: after an unsafe recovery, they can leave out every unchanged Region (pd#9657).

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::health::quorum::has_majority;
use sim::health::{Code, Diagnosis, Facts, LeaderState, RegionFacts};
use sim::region::Region;
use sim::store::{Engine, StoreStatus};

use crate::facts::given_up::GivenUpStores;
use crate::facts::{has_new_pd_leader, is_heard, regions_on};

/// A store may gain this many replicas by splits while its count and the Regions are saved.
const TOLERATED_UNCOUNTED: u64 = 2;

/// Whether a store is known to have no replica that a Region needs. In live-store-tombstone, no
/// listed Region has a peer on the store with the last copy, because its Regions are not listed.
pub fn is_known_empty(facts: &Facts<'_>, store: StoreId) -> bool {
    are_all_keys_led(facts) && regions_on(facts, &[store]).next().is_none()
}

/// Whether the whole list of Regions covers all keys, and every Region has a leader.
pub(crate) fn are_all_keys_led(facts: &Facts<'_>) -> bool {
    let is_led = |listed: &RegionFacts<'_>| match listed.leader {
        LeaderState::Elected(_) => true,
        // PD keeps showing the last leader of a Region that can no longer elect one.
        LeaderState::Reported(_) => has_majority(listed.region, |peer| facts.may_answer(peer)),
        LeaderState::Forced
        | LeaderState::None
        | LeaderState::Unreported
        | LeaderState::Unknown => false,
    };
    facts.knows_regions && facts.regions.iter().all(is_led)
}

/// The Tombstones that were not given up, and may have the last replicas of some Regions. Removing
/// their nodes would delete those.
pub(crate) fn tombstones_to_keep(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    diagnosis: &Diagnosis,
) -> BTreeSet<StoreId> {
    let losses = [Code::RegionUnreported, Code::NoMajority].map(|code| diagnosis.finding(code));
    let is_in_loss = |id: StoreId| losses.iter().flatten().any(|loss| loss.stores.contains(&id));
    // No finding has a Region whose majority depends on stores of unknown state.
    let is_in_doubt = |region: &Region| {
        has_majority(region, |peer| facts.may_answer(peer))
            && !has_majority(region, |peer| facts.is_running(peer.store) == Some(true))
    };
    let may_be_needed = |id: StoreId| {
        facts.engine(id) == Some(Engine::TiKv)
            && regions_on(facts, &[id]).any(|listed| is_in_doubt(listed.region))
    };

    let given_up = GivenUpStores::new(snapshot, facts.recovery.as_ref()).certain;
    let tombstones =
        snapshot.stores.values().filter(|store| store.status == Some(StoreStatus::Tombstone));
    let suspects = tombstones.map(|store| store.meta.id).filter(|id| !given_up.contains(id));
    suspects.filter(|id| is_in_loss(*id) || may_be_needed(*id)).collect()
}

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
