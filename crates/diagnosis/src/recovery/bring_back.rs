//! Finds which failed stores to bring back: the smallest sets whose return gives every Region its
//! majority again, and how much each store would help alone.
//!
//! Each Region without a majority makes a *demand*: so many of these stores must return. The
//! smallest sets that meet all demands are found by a branch-and-bound search over bit sets.

use std::collections::BTreeMap;

use sim::StoreId;
use sim::sorted::StableSort;

use sim::health::quorum::VoterShortage;

/// How many of the smallest sets are listed.
const MAX_SETS: usize = 10;
/// How many demands are looked at before the search gives up: some seconds' work. With thirty
/// failed stores it takes less than a hundredth of this if Regions have three voters, and a third
/// if seven.
const MAX_EFFORT: usize = 100_000_000;

/// How the return of failed stores would help the Regions without a majority.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BringBack {
    /// Every smallest set of stores whose return gives each Region its majority again: the first
    /// ten, sorted.
    pub sets: Vec<Vec<StoreId>>,
    /// Why `sets` is empty although Regions lack their majority.
    pub no_set_reason: Option<NoSetReason>,
    /// Each store that can come back, and how many Regions would have a majority again if it alone
    /// did.
    pub regained_by_store: Vec<(StoreId, usize)>,
}

/// Why no set of stores can be named.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoSetReason {
    /// So many Regions stay without a majority even if every store comes back that can: they have
    /// too many voters on stores that are gone for good.
    StoresGoneForGood { regions: usize },
    /// There are too many stores and combinations to search.
    SearchTooLarge,
}

/// The distinct shortages of Regions, each with the number of Regions that have it. There are few,
/// however many Regions there are: most lie on the same stores as many others.
pub type ShortagePatterns = BTreeMap<Vec<VoterShortage>, usize>;

impl BringBack {
    /// Finds the stores to bring back for Regions with these shortages of voters. `returnable` are
    /// the failed stores that can come back, ascending.
    pub fn new(patterns: &ShortagePatterns, returnable: &[StoreId]) -> BringBack {
        // A store helps a Region alone if the Region lacks one voter, and has one on that store.
        let regained = |store: StoreId| {
            let helps =
                |shortage: &VoterShortage| shortage.missing == 1 && shortage.dead.contains(&store);
            let regained = patterns.iter().filter(|(shortages, _)| shortages.iter().all(helps));
            regained.map(|(_, regions)| regions).sum()
        };
        let regained_by_store = returnable.iter().map(|store| (*store, regained(*store))).collect();

        let (sets, no_set_reason) = match smallest_sets(patterns, returnable) {
            Ok(sets) => (sets, None),
            Err(reason) => (Vec::new(), Some(reason)),
        };
        BringBack { sets, no_set_reason, regained_by_store }
    }
}

/// The smallest sets of `returnable` stores that end all shortages, or why there are none.
fn smallest_sets(
    patterns: &ShortagePatterns,
    returnable: &[StoreId],
) -> Result<Vec<Vec<StoreId>>, NoSetReason> {
    if patterns.is_empty() {
        return Ok(Vec::new());
    }

    let hopeless_regions = count_hopeless_regions(patterns, returnable);
    if hopeless_regions > 0 {
        return Err(NoSetReason::StoresGoneForGood { regions: hopeless_regions });
    }

    // Only a store with a voter that some Region lacks can be part of a smallest set.
    let all_shortages: Vec<&VoterShortage> = patterns.keys().flatten().collect();
    let is_needed =
        |store: &&StoreId| all_shortages.iter().any(|shortage| shortage.dead.contains(store));
    let stores: Vec<StoreId> = returnable.iter().filter(is_needed).copied().collect();
    if stores.len() >= StoreSet::BITS as usize {
        return Err(NoSetReason::SearchTooLarge);
    }

    // Search with bit sets, in which bit `n` stands for `stores[n]`.
    let bit_of = |store: &StoreId| stores.binary_search(store).map_or(0, |index| 1 << index);
    let to_bits = |dead: &[StoreId]| dead.iter().map(bit_of).fold(0, |set, bit| set | bit);
    let demands = all_shortages
        .iter()
        .map(|shortage| Demand::new(to_bits(&shortage.dead), shortage.missing as u32));
    let mut search = SetSearch { effort_left: MAX_EFFORT };
    let sets = search.smallest_sets(&distinct(demands)).ok_or(NoSetReason::SearchTooLarge)?;

    let to_ids = |set: &StoreSet| {
        let members = stores.iter().enumerate().filter(|(index, _)| (set >> index) & 1 == 1);
        members.map(|(_, store)| *store).collect()
    };
    Ok(sets.iter().map(to_ids).collect())
}

/// Counts the Regions that lack more voters than they have on `returnable` stores. No set of
/// stores gives them their majority again.
fn count_hopeless_regions(patterns: &ShortagePatterns, returnable: &[StoreId]) -> usize {
    let can_return = |store: &&StoreId| returnable.binary_search(store).is_ok();
    let can_be_ended = |shortage: &VoterShortage| {
        shortage.dead.iter().filter(can_return).count() >= shortage.missing
    };
    let hopeless = patterns.iter().filter(|(shortages, _)| !shortages.iter().all(can_be_ended));
    hopeless.map(|(_, region_count)| region_count).sum()
}

/// A set of stores: bit `n` stands for the `n`th one.
type StoreSet = u64;

/// At least `count` of the `stores` have to come back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Demand {
    stores: StoreSet,
    count: u32,
}

impl Demand {
    fn new(stores: StoreSet, count: u32) -> Demand {
        Demand { stores, count }
    }

    /// The rest of the demand once the stores `back` are chosen to return, and the stores `away`
    /// not to. `None` if it is met.
    fn remaining_after(self, back: StoreSet, away: StoreSet) -> Option<Demand> {
        let count = self.count.checked_sub((self.stores & back).count_ones())?;
        (count > 0).then_some(Demand { stores: self.stores & !back & !away, count })
    }

    /// The rest of the demand if the `stores` return; `None` if that meets it.
    fn if_back(self, stores: StoreSet) -> Option<Demand> {
        self.remaining_after(stores, 0)
    }

    /// The rest of the demand if the `stores` stay away.
    fn if_away(self, stores: StoreSet) -> Option<Demand> {
        self.remaining_after(0, stores)
    }
}

fn distinct(demands: impl Iterator<Item = Demand>) -> Vec<Demand> {
    let mut demands: Vec<Demand> = demands.collect();
    demands.stable_sort();
    demands.dedup();
    demands
}

/// The search for the smallest sets that meet every demand. Its methods return `None` when the
/// effort is used up.
struct SetSearch {
    effort_left: usize,
}

impl SetSearch {
    /// Finds the smallest number of stores that can meet the demands, and lists the first sets of
    /// that size. `None` if the search runs out of effort.
    fn smallest_sets(&mut self, demands: &[Demand]) -> Option<Vec<StoreSet>> {
        let mut size = 0;
        while !self.can_meet(demands, size)? {
            size += 1;
        }
        let mut sets = Vec::new();
        let no_stores = 0;
        let first_index = 0;
        self.collect_sets(demands, no_stores, first_index, size, &mut sets)?;
        Some(sets)
    }

    /// Adds to `sets` each way to meet the demands by extending `chosen` with `more` stores, from
    /// the store with the index `next` on. `None` if the search runs out of effort.
    fn collect_sets(
        &mut self,
        demands: &[Demand],
        chosen: StoreSet,
        next: u32,
        more: u32,
        sets: &mut Vec<StoreSet>,
    ) -> Option<()> {
        if sets.len() >= MAX_SETS || !self.can_meet(demands, more)? {
            return Some(());
        }
        if demands.is_empty() {
            sets.push(chosen);
            return Some(());
        }

        // Try with the next store, then without it, so that the sets come out sorted.
        let store = 1 << next;
        if more > 0 {
            let rest = distinct(demands.iter().filter_map(|demand| demand.if_back(store)));
            self.collect_sets(&rest, chosen | store, next + 1, more - 1, sets)?;
        }
        let rest = distinct(demands.iter().filter_map(|demand| demand.if_away(store)));
        self.collect_sets(&rest, chosen, next + 1, more, sets)
    }

    /// Whether the return of at most `budget` stores can meet the demands. `None` if the search
    /// runs out of effort, which counts the demands that it has looked at.
    fn can_meet(&mut self, demands: &[Demand], budget: u32) -> Option<bool> {
        self.effort_left = self.effort_left.checked_sub(1 + demands.len())?;
        if demands.is_empty() {
            return Some(true);
        }

        // A demand is tight if it needs all of its stores, which forces them to return.
        let is_tight = |demand: &&Demand| demand.stores.count_ones() <= demand.count;
        let forced = demands.iter().filter(is_tight).fold(0, |set, demand| set | demand.stores);
        let is_impossible = demands.iter().any(|demand| demand.stores.count_ones() < demand.count);
        if is_impossible || lower_bound(demands).max(forced.count_ones()) > budget {
            return Some(false);
        }
        if forced != 0 {
            let rest = distinct(demands.iter().filter_map(|demand| demand.if_back(forced)));
            return self.can_meet(&rest, budget - forced.count_ones());
        }

        // Otherwise branch: the most demanded store either returns or stays away.
        let store = most_demanded_store(demands);
        let if_back = distinct(demands.iter().filter_map(|demand| demand.if_back(store)));
        if self.can_meet(&if_back, budget - 1)? {
            return Some(true);
        }
        let if_away = distinct(demands.iter().filter_map(|demand| demand.if_away(store)));
        self.can_meet(&if_away, budget)
    }
}

/// A lower bound on how many stores have to return. If demands share no store, no store can serve
/// two of them, so their counts add up.
fn lower_bound(demands: &[Demand]) -> u32 {
    let mut taken = 0;
    let mut count = 0;
    for demand in demands {
        if demand.stores & taken == 0 {
            taken |= demand.stores;
            count += demand.count;
        }
    }
    count
}

/// The store that occurs in the most demands, as a set of one. The lowest index wins a tie.
fn most_demanded_store(demands: &[Demand]) -> StoreSet {
    let mut demanded = [0; StoreSet::BITS as usize];
    for demand in demands {
        // Visit each set bit, lowest first.
        let mut rest = demand.stores;
        while rest != 0 {
            demanded[rest.trailing_zeros() as usize] += 1;
            rest &= rest - 1; // Clears the lowest set bit.
        }
    }
    let winner =
        (0..StoreSet::BITS).max_by_key(|index| (demanded[*index as usize], u32::MAX - index));
    1 << winner.unwrap_or_default()
}
