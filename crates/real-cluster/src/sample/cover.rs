//! Chooses the stores of few settled Regions so that they *cover* a placement rule: every two
//! stores that can share a Region do, and each store leads one.
//!
//! The choice is greedy. For 30 stores in three zones it takes about 115 Regions, where the best
//! possible is 100.

use std::cmp::Reverse;

use sim::StoreId;
use sim::pd::checkers::settled::{SettledPlacer, choose_leader};
use sim::placement::Rule;
use sim::store::StoreMeta;

/// The Regions so far. Inside, a store is named by its index among those of the placer.
#[derive(Clone)]
pub(super) struct CoveringRegions {
    placer: SettledPlacer,
    /// The `add_…` methods stop at this number of Regions.
    limit: usize,
    /// The stores of each Region, the leader first.
    regions: Vec<Vec<StoreId>>,
    replicas: Vec<usize>,
    leaders: Vec<usize>,
    /// For each two stores, whether they share a Region.
    have_met: Vec<Vec<bool>>,
}

impl CoveringRegions {
    pub(super) fn new(rule: &Rule, stores: &[&StoreMeta], limit: usize) -> CoveringRegions {
        let placer = SettledPlacer::new(rule, stores);
        let count = placer.stores().len();
        CoveringRegions {
            placer,
            limit,
            regions: Vec::new(),
            replicas: vec![0; count],
            leaders: vec![0; count],
            have_met: vec![vec![false; count]; count],
        }
    }

    pub(super) fn placer(&self) -> &SettledPlacer {
        &self.placer
    }

    pub(super) fn regions(&self) -> &[Vec<StoreId>] {
        &self.regions
    }

    /// Adds a Region that is lost with the `failed` stores, if there can be one and is none yet.
    pub(super) fn add_worst_case(&mut self, failed: &[StoreId]) {
        let is_lost = |region: &Vec<StoreId>| self.placer.is_lost(region, failed);
        if self.is_full() || self.regions.iter().any(is_lost) {
            return;
        }
        let region = self.choose(&|store| failed.contains(&self.placer.stores()[store]));
        if is_lost(&self.placer.ids_of(&region)) {
            self.push(region);
        }
    }

    /// Adds a Region with as few replicas on the `failed` stores as PD allows.
    pub(super) fn add_best_case(&mut self, failed: &[StoreId]) {
        if !self.is_full() {
            self.push(self.choose(&|store| !failed.contains(&self.placer.stores()[store])));
        }
    }

    /// Adds Regions until each store leads one, and shares one with each store that it can.
    pub(super) fn add_pairs(&mut self) {
        let mut unfinished: Vec<usize> = (0..self.replicas.len()).collect();
        while !self.is_full()
            && let Some(&next) = unfinished
                .iter()
                .min_by_key(|&&store| (self.leaders[store] > 0, self.replicas[store]))
        {
            // If the best Region for a store brings no two stores together, then no Region does.
            let region = self.choose(&|store| store == next);
            let has_new_pair = region.iter().any(|store| self.count_new(*store, &region) > 0);
            if has_new_pair || self.leaders[next] == 0 {
                self.push(region);
            } else {
                unfinished.retain(|store| *store != next);
            }
        }
    }

    /// A copy with `count` Regions. The further ones go to the emptiest stores.
    pub(super) fn filled_to(&self, count: usize) -> CoveringRegions {
        let mut filled = self.clone();
        while filled.regions.len() < count {
            filled.push(filled.choose(&|_| false));
        }
        filled
    }

    fn is_full(&self) -> bool {
        self.regions.len() >= self.limit
    }

    /// The stores of a settled Region. The preferred ones come first, then those that are new to
    /// the most others of the Region, and then the emptiest.
    fn choose(&self, is_preferred: &dyn Fn(usize) -> bool) -> Vec<usize> {
        self.placer.place_by(|store, others| {
            (is_preferred(store), self.count_new(store, others), Reverse(self.replicas[store]))
        })
    }

    /// How many of the `others` share no Region with `store` yet.
    fn count_new(&self, store: usize, others: &[usize]) -> usize {
        others.iter().filter(|&&other| other != store && !self.have_met[store][other]).count()
    }

    fn push(&mut self, mut region: Vec<usize>) {
        for &store in &region {
            self.replicas[store] += 1;
            for &other in &region {
                self.have_met[store][other] = true;
            }
        }
        choose_leader(&mut region, self.regions.len(), &mut self.leaders);
        self.regions.push(self.placer.ids_of(&region));
    }
}
