//! Chooses the stores of a *settled* Region: one whose replicas are as far apart as the location
//! labels allow, so that PD's rule checker leaves them where they are.
//!
//! PD adds one replica after another, each on one of the stores that are farthest from those so far
//! (`SelectStoreToAdd`). Among these it goes by the stores' load, so in a large cluster any of them
//! may be taken. Here, the caller's preference decides instead.
//!
//! If the labels form a tree, choosing one by one is exact: of all settled placements, it finds the
//! one with the highest total preference. What a store adds to PD's isolation score depends only
//! on how many replicas its zone, its rack and its host already have, and falls as they get more.
//! So no early choice can stand in the way of a better later one. Stores that lack a label break
//! the tree, because PD skips that label when it compares them.

use std::cmp::Reverse;

use super::strategy::is_isolated;
use crate::base::ids::StoreId;
use crate::base::location::has_gaps_in_labels;
use crate::base::sorted::{SortedMap, StableSort};
use crate::base::store::{Engine, StoreMeta};
use crate::proto::placement::Rule;
use crate::proto::setup::Setup;

/// Places the replicas of one rule. Inside, a store is named by its index in `stores`.
pub struct SettledPlacer {
    stores: Vec<StoreId>,
    /// The distance between each two stores; `None` if they cannot both have a replica of a Region.
    distances: Vec<Vec<Option<u64>>>,
    replica_count: usize,
    has_gaps_in_labels: bool,
}

impl SettledPlacer {
    /// A placer that uses those of the `stores` which the rule admits.
    pub fn new(rule: &Rule, stores: &[&StoreMeta]) -> SettledPlacer {
        let stores: Vec<&StoreMeta> =
            stores.iter().copied().filter(|store| rule.admits_new_peer(store)).collect();
        let distance = |store: &StoreMeta, other: &StoreMeta| {
            let are_apart = store.id != other.id && is_isolated(store, rule, &[other]);
            are_apart.then(|| store.distance(other, &rule.location_labels))
        };
        let row = |store: &&StoreMeta| stores.iter().map(|other| distance(store, other)).collect();
        SettledPlacer {
            distances: stores.iter().map(row).collect(),
            stores: stores.iter().map(|store| store.id).collect(),
            replica_count: rule.count as usize,
            has_gaps_in_labels: has_gaps_in_labels(&rule.location_labels, &stores),
        }
    }

    /// The stores that can get a replica.
    pub fn stores(&self) -> &[StoreId] {
        &self.stores
    }

    /// The stores of a settled Region. `preferences` has a number for each of [`Self::stores`]: of
    /// those that are equally far from the other replicas, the highest wins, and then the first.
    /// If there are not enough suitable stores, the Region has fewer replicas than the rule asks.
    pub fn place(&self, preferences: &[i64]) -> Vec<StoreId> {
        let mut chosen = Vec::with_capacity(self.replica_count);
        while chosen.len() < self.replica_count
            && let Some((store, _)) = self.farthest_store(&chosen, preferences)
        {
            chosen.push(store);
        }
        // Only stores that lack a label can leave room for an improvement.
        while self.has_gaps_in_labels && self.improve(&mut chosen, preferences) {}
        chosen.into_iter().map(|store| self.stores[store]).collect()
    }

    /// The best store for one more replica, with the sum of its distances from the `others`.
    fn farthest_store(&self, others: &[usize], preferences: &[i64]) -> Option<(usize, u64)> {
        let candidates = (0..self.stores.len())
            .filter_map(|store| Some((store, self.distance_from(others, store)?)));
        candidates.max_by_key(|&(store, distance)| (distance, preferences[store], Reverse(store)))
    }

    /// PD: `DistinctScore`. `None` if the store cannot join the `others`.
    fn distance_from(&self, others: &[usize], store: usize) -> Option<u64> {
        others.iter().map(|other| self.distances[*other][store]).sum()
    }

    /// Moves one replica to a store that is farther from the others. Returns whether there was such
    /// a move. PD: `fixBetterLocation`.
    fn improve(&self, chosen: &mut Vec<usize>, preferences: &[i64]) -> bool {
        for position in 0..chosen.len() {
            let old = chosen.remove(position);
            let old_distance = self.distance_from(chosen, old);
            match self.farthest_store(chosen, preferences) {
                Some((new, distance)) if Some(distance) > old_distance => {
                    chosen.insert(position, new);
                    return true;
                }
                Some(_) | None => chosen.insert(position, old),
            }
        }
        false
    }
}

/// Places one settled Region after another, and keeps the replicas and the leaders even, as PD's
/// balancers would.
pub struct EvenLayout {
    placer: SettledPlacer,
    tiflash_stores: Vec<StoreId>,
    replicas: SortedMap<StoreId, i64>,
    leaders: SortedMap<StoreId, i64>,
    region_count: usize,
}

impl EvenLayout {
    /// A layout for the stores of a setup, whose voters follow `rule`.
    pub fn new(setup: &Setup, rule: &Rule) -> EvenLayout {
        let zeros = || setup.stores.iter().map(|store| (store.meta.id, 0)).collect();
        let tiflash_stores = setup.usable_stores(Engine::TiFlash);
        EvenLayout {
            placer: SettledPlacer::new(rule, &setup.usable_stores(Engine::TiKv)),
            tiflash_stores: tiflash_stores.iter().map(|store| store.id).collect(),
            replicas: zeros(),
            leaders: zeros(),
            region_count: 0,
        }
    }

    /// The stores of the next Region's voters, the leader first.
    pub fn next_voters(&mut self) -> Vec<StoreId> {
        self.next_voters_preferring(&|_| false)
    }

    /// Like [`Self::next_voters`], with as many voters on the preferred stores as PD would allow.
    pub fn next_voters_preferring(
        &mut self,
        is_preferred: &dyn Fn(StoreId) -> bool,
    ) -> Vec<StoreId> {
        let preferences: Vec<i64> = self
            .placer
            .stores()
            .iter()
            .map(|store| self.preference(*store, is_preferred))
            .collect();
        let mut voters = self.placer.place(&preferences);
        self.count_replicas(&voters);

        // Of the voters with the fewest leaders, the first leads. Without the rotation, a large
        // cluster would have nearly all its leaders in the first zones.
        let rotation = self.region_count % voters.len().max(1);
        voters.rotate_left(rotation);
        self.region_count += 1;
        voters.stable_sort_by_key(|store| self.leaders[store]);
        if let Some(count) = voters.first().and_then(|leader| self.leaders.get_mut(leader)) {
            *count += 1;
        }
        voters
    }

    /// The stores of the next Region's TiFlash replicas. PD's `location-labels` do not apply to
    /// them: TiDB's rule has only the `LOCATION LABELS` of its table.
    pub fn next_learners(&mut self, count: u64) -> Vec<StoreId> {
        self.next_learners_preferring(count, &|_| false)
    }

    /// Like [`Self::next_learners`], with the preferred stores first.
    pub fn next_learners_preferring(
        &mut self,
        count: u64,
        is_preferred: &dyn Fn(StoreId) -> bool,
    ) -> Vec<StoreId> {
        let mut learners = self.tiflash_stores.clone();
        learners.stable_sort_by_key(|store| Reverse(self.preference(*store, is_preferred)));
        learners.truncate(count as usize);
        self.count_replicas(&learners);
        learners
    }

    /// The preferred stores come first whatever their load, and then the emptier ones.
    fn preference(&self, store: StoreId, is_preferred: &dyn Fn(StoreId) -> bool) -> i64 {
        let bonus = if is_preferred(store) { i64::MAX } else { 0 };
        bonus - self.replicas[&store]
    }

    fn count_replicas(&mut self, stores: &[StoreId]) {
        for store in stores {
            *self.replicas.get_mut(store).expect("it is a store of the setup") += 1;
        }
    }
}
