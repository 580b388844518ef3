//! Which failed stores to bring back first: the smallest sets whose return gives every Region its
//! majority again, and what each store alone would do.

use std::collections::BTreeMap;

use sim::StoreId;
use sim::sorted::Order;

use sim::health::quorum::Shortage;

const SETS: usize = 10;
/// How many demands are looked at before the search gives up: some seconds' work. With thirty
/// failed stores it takes less than a hundredth of this if Regions have three voters, and a third
/// if seven.
const EFFORT: usize = 100_000_000;

/// What the return of failed stores would do for the Regions without a majority.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BringBack {
    /// Every smallest set of stores whose return gives each Region its majority again: the first
    /// ten, sorted.
    pub sets: Vec<Vec<StoreId>>,
    pub without_set: Option<WithoutSet>,
    /// Each store that can come back, and how many Regions would have a majority again if it alone
    /// did.
    pub alone: Vec<(StoreId, usize)>,
}

/// Why no set of stores can be named.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WithoutSet {
    /// So many Regions stay without a majority even if every store comes back that can: they have
    /// too many voters on stores that are gone for good.
    Beyond { regions: usize },
    /// There are too many stores and combinations to search.
    TooMany,
}

/// The distinct shortages of Regions, each with the number of Regions that have it. There are few,
/// however many Regions there are: most lie on the same stores as many others.
pub type Patterns = BTreeMap<Vec<Shortage>, usize>;

impl BringBack {
    /// Works it out for Regions with these shortages. `returnable` are the failed stores that can
    /// come back, ascending.
    pub fn of(patterns: &Patterns, returnable: &[StoreId]) -> BringBack {
        let regained = |store: StoreId| {
            let helps = |lack: &Shortage| lack.missing == 1 && lack.dead.contains(&store);
            let regained = patterns.iter().filter(|(lacks, _)| lacks.iter().all(helps));
            regained.map(|(_, regions)| regions).sum()
        };
        let alone = returnable.iter().map(|store| (*store, regained(*store))).collect();
        let (sets, without_set) = match smallest_sets(patterns, returnable) {
            Ok(sets) => (sets, None),
            Err(reason) => (Vec::new(), Some(reason)),
        };
        BringBack { sets, without_set, alone }
    }
}

fn smallest_sets(
    patterns: &Patterns,
    returnable: &[StoreId],
) -> Result<Vec<Vec<StoreId>>, WithoutSet> {
    if patterns.is_empty() {
        return Ok(Vec::new());
    }
    let mut beyond = 0;
    let mut demands = Vec::new();
    for (lacks, regions) in patterns {
        let can_return = |store: &&StoreId| returnable.binary_search(store).is_ok();
        let has_enough =
            |lack: &Shortage| lack.missing <= lack.dead.iter().filter(can_return).count();
        if !lacks.iter().all(has_enough) {
            beyond += regions;
        }
        demands.extend(lacks);
    }
    if 0 < beyond {
        return Err(WithoutSet::Beyond { regions: beyond });
    }
    // Only stores that some Region lacks can be part of a smallest set.
    let lacked = |store: &&StoreId| demands.iter().any(|lack| lack.dead.contains(store));
    let stores: Vec<StoreId> = returnable.iter().filter(lacked).copied().collect();
    if StoreSet::BITS as usize <= stores.len() {
        return Err(WithoutSet::TooMany);
    }
    let bit = |store: &StoreId| stores.binary_search(store).map_or(0, |at| 1 << at);
    let set = |dead: &[StoreId]| dead.iter().map(bit).fold(0, |set, bit| set | bit);
    let demands = demands.iter().map(|lack| Demand::new(set(&lack.dead), lack.missing as u32));
    let found = Search { effort_left: EFFORT }.smallest_sets(&distinct(demands));
    let ids = |set: &StoreSet| {
        let stores = stores.iter().enumerate().filter(|(at, _)| set >> at & 1 == 1);
        stores.map(|(_, store)| *store).collect()
    };
    Ok(found.ok_or(WithoutSet::TooMany)?.iter().map(ids).collect())
}

/// A set of stores: bit `n` stands for the `n`th one.
type StoreSet = u64;

/// Of the stores in a set, so many have to come back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Demand {
    of: StoreSet,
    count: u32,
}

impl Demand {
    fn new(of: StoreSet, count: u32) -> Demand {
        Demand { of, count }
    }

    /// What is left of it once it is settled of some stores that they come back, and of others that
    /// they stay away. `None` if it is met.
    fn after(self, back: StoreSet, away: StoreSet) -> Option<Demand> {
        let count = self.count.checked_sub((self.of & back).count_ones())?;
        (0 < count).then_some(Demand { of: self.of & !back & !away, count })
    }
}

fn distinct(demands: impl Iterator<Item = Demand>) -> Vec<Demand> {
    let mut demands: Vec<Demand> = demands.collect();
    demands.order();
    demands.dedup();
    demands
}

/// The search for the smallest sets that meet every demand. It answers `None` when it gives up.
struct Search {
    effort_left: usize,
}

impl Search {
    /// The first ones, in the order of their stores.
    fn smallest_sets(&mut self, demands: &[Demand]) -> Option<Vec<StoreSet>> {
        let mut size = 0;
        while !self.can_meet(demands, size)? {
            size += 1;
        }
        let mut found = Vec::new();
        self.list(demands, 0, 0, size, &mut found)?;
        Some(found)
    }

    /// Adds the sets that complete `back` by `more` stores from the `next`th one on. Those with a
    /// store come before those without it, which is the order of their ids.
    fn list(
        &mut self,
        demands: &[Demand],
        back: StoreSet,
        next: u32,
        more: u32,
        found: &mut Vec<StoreSet>,
    ) -> Option<()> {
        if SETS <= found.len() || !self.can_meet(demands, more)? {
            return Some(());
        }
        if demands.is_empty() {
            found.push(back);
            return Some(());
        }
        let store = 1 << next;
        if 0 < more {
            let rest = distinct(demands.iter().filter_map(|demand| demand.after(store, 0)));
            self.list(&rest, back | store, next + 1, more - 1, found)?;
        }
        let rest = distinct(demands.iter().filter_map(|demand| demand.after(0, store)));
        self.list(&rest, back, next + 1, more, found)
    }

    /// Whether the return of at most `most` stores can meet the demands.
    fn can_meet(&mut self, demands: &[Demand], most: u32) -> Option<bool> {
        self.effort_left = self.effort_left.checked_sub(1 + demands.len())?;
        if demands.is_empty() {
            return Some(true);
        }
        // Where no store may stay away, all have to come back.
        let is_tight = |demand: &&Demand| demand.of.count_ones() <= demand.count;
        let forced = demands.iter().filter(is_tight).fold(0, |set, demand| set | demand.of);
        if demands.iter().any(|demand| demand.of.count_ones() < demand.count)
            || most < at_least(demands).max(forced.count_ones())
        {
            return Some(false);
        }
        if forced != 0 {
            let rest = distinct(demands.iter().filter_map(|demand| demand.after(forced, 0)));
            return self.can_meet(&rest, most - forced.count_ones());
        }
        let store = most_wanted(demands);
        let back = distinct(demands.iter().filter_map(|demand| demand.after(store, 0)));
        if self.can_meet(&back, most - 1)? {
            return Some(true);
        }
        let away = distinct(demands.iter().filter_map(|demand| demand.after(0, store)));
        self.can_meet(&away, most)
    }
}

/// How many stores have to come back at least: those of demands that have no store in common.
fn at_least(demands: &[Demand]) -> u32 {
    let (mut taken, mut count) = (0, 0);
    for demand in demands {
        if demand.of & taken == 0 {
            taken |= demand.of;
            count += demand.count;
        }
    }
    count
}

/// The store in the most demands.
fn most_wanted(demands: &[Demand]) -> StoreSet {
    let mut demanded = [0; StoreSet::BITS as usize];
    for demand in demands {
        let mut rest = demand.of;
        while rest != 0 {
            demanded[rest.trailing_zeros() as usize] += 1;
            rest &= rest - 1;
        }
    }
    let most = (0..StoreSet::BITS).max_by_key(|at| (demanded[*at as usize], u32::MAX - at));
    1 << most.unwrap_or_default()
}
