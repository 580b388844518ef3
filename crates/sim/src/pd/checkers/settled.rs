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
#[derive(Clone, Debug)]
pub struct SettledPlacer {
    stores: Vec<StoreId>,
    engine: Engine,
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
            engine: rule.engine(),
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
        self.ids_of(&self.place_by(|store, _| preferences[store]))
    }

    /// Like [`Self::place`], with a `preference` for a store that may depend on the Region's other
    /// stores. All stores are given by their indexes in [`Self::stores`].
    pub fn place_by<P: Ord>(&self, preference: impl Fn(usize, &[usize]) -> P) -> Vec<usize> {
        let mut chosen = Vec::with_capacity(self.replica_count);
        while chosen.len() < self.replica_count
            && let Some((store, _)) = self.farthest_store(&chosen, &preference)
        {
            chosen.push(store);
        }
        // Only stores that lack a label can leave room for an improvement.
        while self.has_gaps_in_labels && self.improve(&mut chosen, &preference) {}
        chosen
    }

    /// The stores at these indexes in [`Self::stores`].
    pub fn ids_of(&self, indexes: &[usize]) -> Vec<StoreId> {
        indexes.iter().map(|index| self.stores[*index]).collect()
    }

    /// Whether a Region on these stores is lost with the `failed` ones. TiKV needs a majority of
    /// its replicas, and TiFlash any one.
    pub fn is_lost(&self, region: &[StoreId], failed: &[StoreId]) -> bool {
        let left = region.iter().filter(|store| !failed.contains(store)).count();
        match self.engine {
            Engine::TiKv => 2 * left <= region.len(),
            Engine::TiFlash => left == 0,
        }
    }

    /// Whether some settled Region would be lost with the `failed` stores.
    pub fn can_lose_region(&self, failed: &[StoreId]) -> bool {
        let is_failed = |store| i64::from(failed.contains(store));
        let worst = self.place(&self.stores.iter().map(is_failed).collect::<Vec<_>>());
        !worst.is_empty() && self.is_lost(&worst, failed)
    }

    /// The moves of one replica that PD's balancer may make in a Region on these stores, each from
    /// a store to another. They leave the replicas as far apart as they are. A Region that lacks
    /// replicas has none. PD: `RegionFit.Replace`, `NewRegionReplicatedFilter`.
    pub fn possible_moves(&self, region: &[StoreId]) -> Vec<(StoreId, StoreId)> {
        let all = 0..self.stores.len();
        let chosen: Vec<usize> =
            all.clone().filter(|store| region.contains(&self.stores[*store])).collect();
        if chosen.len() < self.replica_count {
            return Vec::new();
        }

        let mut moves = Vec::new();
        for &old in &chosen {
            let others: Vec<usize> = chosen.iter().copied().filter(|store| *store != old).collect();
            let old_distance = self.distance_from(&others, old);
            for new in all.clone().filter(|new| !chosen.contains(new)) {
                if self.distance_from(&others, new) >= old_distance {
                    moves.push((self.stores[old], self.stores[new]));
                }
            }
        }
        moves
    }

    /// The best store for one more replica, with the sum of its distances from the `others`.
    fn farthest_store<P: Ord>(
        &self,
        others: &[usize],
        preference: &impl Fn(usize, &[usize]) -> P,
    ) -> Option<(usize, u64)> {
        let candidates = (0..self.stores.len())
            .filter_map(|store| Some((store, self.distance_from(others, store)?)));
        candidates
            .max_by_key(|&(store, distance)| (distance, preference(store, others), Reverse(store)))
    }

    /// PD: `DistinctScore`. `None` if the store cannot join the `others`.
    fn distance_from(&self, others: &[usize], store: usize) -> Option<u64> {
        others.iter().map(|other| self.distances[*other][store]).sum()
    }

    /// Moves one replica to a store that is farther from the others. Returns whether there was such
    /// a move. PD: `fixBetterLocation`.
    fn improve<P: Ord>(
        &self,
        chosen: &mut Vec<usize>,
        preference: &impl Fn(usize, &[usize]) -> P,
    ) -> bool {
        for position in 0..chosen.len() {
            let old = chosen.remove(position);
            let old_distance = self.distance_from(chosen, old);
            match self.farthest_store(chosen, preference) {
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

/// Moves the leader to the front of a Region's `voters`, and counts it in `leaders`, which has a
/// number for each store. `region_count` is the number of earlier Regions.
pub fn choose_leader(voters: &mut [usize], region_count: usize, leaders: &mut [usize]) {
    if voters.is_empty() {
        return;
    }
    // Of the voters with the fewest leaders, the first leads. Without the rotation, a large
    // cluster would have nearly all its leaders in the first zones.
    voters.rotate_left(region_count % voters.len());
    voters.stable_sort_by_key(|store| leaders[*store]);
    leaders[voters[0]] += 1;
}

/// Places one settled Region after another, and keeps the replicas and the leaders even, as PD's
/// balancers would.
pub struct EvenLayout {
    placer: SettledPlacer,
    tiflash_stores: Vec<StoreId>,
    replicas: SortedMap<StoreId, i64>,
    /// A number for each store of the placer.
    leaders: Vec<usize>,
    region_count: usize,
}

impl EvenLayout {
    /// A layout for the stores of a setup, whose voters follow `rule`.
    pub fn new(setup: &Setup, rule: &Rule) -> EvenLayout {
        let placer = SettledPlacer::new(rule, &setup.usable_stores(Engine::TiKv));
        let tiflash_stores = setup.usable_stores(Engine::TiFlash);
        EvenLayout {
            tiflash_stores: tiflash_stores.iter().map(|store| store.id).collect(),
            replicas: setup.stores.iter().map(|store| (store.meta.id, 0)).collect(),
            leaders: vec![0; placer.stores().len()],
            placer,
            region_count: 0,
        }
    }

    /// The stores of the next Region's voters, the leader first.
    pub fn next_voters(&mut self) -> Vec<StoreId> {
        let preferences: Vec<i64> =
            self.placer.stores().iter().map(|store| -self.replicas[store]).collect();
        let mut voters = self.placer.place_by(|store, _| preferences[store]);
        choose_leader(&mut voters, self.region_count, &mut self.leaders);
        self.region_count += 1;

        let voters = self.placer.ids_of(&voters);
        self.count_replicas(&voters);
        voters
    }

    /// The stores of the next Region's TiFlash replicas. PD's `location-labels` do not apply to
    /// them: TiDB's rule has only the `LOCATION LABELS` of its table.
    pub fn next_learners(&mut self, count: u64) -> Vec<StoreId> {
        let mut learners = self.tiflash_stores.clone();
        learners.stable_sort_by_key(|store| self.replicas[store]);
        learners.truncate(count as usize);
        self.count_replicas(&learners);
        learners
    }

    fn count_replicas(&mut self, stores: &[StoreId]) {
        for store in stores {
            *self.replicas.get_mut(store).expect("it is a store of the setup") += 1;
        }
    }
}
