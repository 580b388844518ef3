//! How much a store holds in PD's view, and the scores by which PD compares stores.
//! PD: `pkg/core/store.go`.

use super::stores::StoreRecord;
use crate::base::disk::{DiskSpace, GIB};
use crate::base::ids::{Millis, StoreId};
use crate::pd::Pd;
use crate::proto::setting::{RATIO_ONE, ScheduleConfig};

/// A store with fewer Regions is not low on space while more than [`INITIAL_MIN_MIB`] are
/// available. PD: `InitClusterRegionThreshold`.
const FEW_REGIONS: u64 = 100;
/// PD: `initialMinSpace`.
const INITIAL_MIN_MIB: u64 = 8 * GIB;
/// With less available space the Region score rises steeply, whatever `low-space-ratio` is.
const STEEP_BELOW_GIB: f64 = 50.0;
/// The amount that the steep part adds to the score of a disk without any space.
const FULL_SCORE: f64 = 1e10;
/// How much the available space weighs before the steep part.
const SPACE_WEIGHT: f64 = 256.0;

/// The counts that `pd-ctl store` shows for a store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StoreCounts {
    /// `region_count`.
    pub regions: u64,
    /// `region_size`.
    pub region_mib: u64,
    /// `leader_count`.
    pub leaders: u64,
    /// `leader_size`.
    pub leader_mib: u64,
}

/// A score, as the bits of a float that is not negative. Those have the order of the numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::pd) struct Score(u64);

impl Score {
    /// A score divided by a store's `weight`, which is in thousandths.
    fn weighted(score: f64, weight: u64) -> Score {
        /// Keeps a weight of 0 from causing a division by zero. PD: `minWeight`.
        const MIN_WEIGHT: f64 = 1e-6;
        let weight = (weight as f64 / RATIO_ONE as f64).max(MIN_WEIGHT);
        Score((score / weight).to_bits())
    }
}

/// Whether PD considers a disk low on space. `ratio` is `low-space-ratio` in thousandths, and
/// `regions` counts the store's Regions. PD: `IsLowSpace`.
pub fn is_low_space(space: DiskSpace, ratio: u64, regions: impl FnOnce() -> u64) -> bool {
    let DiskSpace { capacity_mib, available_mib, .. } = space;
    let is_below_ratio = available_mib.saturating_mul(RATIO_ONE)
        < capacity_mib.saturating_mul(RATIO_ONE.saturating_sub(ratio));
    // A store with few Regions is exempt while it has more than the initial minimum.
    is_below_ratio && (available_mib <= INITIAL_MIN_MIB || regions() >= FEW_REGIONS)
}

impl StoreRecord {
    /// Whether the rule checker gives the store no more peers.
    pub(in crate::pd) fn is_low_space(
        &self,
        regions: impl FnOnce() -> u64,
        config: &ScheduleConfig,
    ) -> bool {
        is_low_space(self.space, config.low_space_ratio, regions)
    }

    /// The leader score with so many leaders. PD: `LeaderScore`, for the policy "count".
    pub(in crate::pd) fn leader_score(&self, leaders: u64) -> Score {
        Score::weighted(leaders as f64, self.weights.leader)
    }

    /// The Region score if the store held `region_mib`. The score is that size, inflated as the
    /// free space shrinks: slowly at first, and steeply once less is free than the spare space that
    /// PD wants to keep. PD: `regionScoreV2`.
    pub(in crate::pd) fn region_score(&self, region_mib: u64, config: &ScheduleConfig) -> Score {
        let gib = |mib: u64| mib as f64 / GIB as f64;
        let DiskSpace { capacity_mib, used_mib, available_mib } = self.space;
        let size = region_mib as f64;
        let capacity = gib(capacity_mib);
        // PD smooths the reported free space over time. Here it is computed: the room for Regions,
        // less `region_mib`.
        let room_for_regions_mib = (available_mib + used_mib).min(capacity_mib);
        let available = gib(room_for_regions_mib.saturating_sub(region_mib));
        let spare = capacity * (RATIO_ONE - config.low_space_ratio) as f64 / RATIO_ONE as f64;
        let spare = spare.max(STEEP_BELOW_GIB);

        let score = if available >= capacity || capacity < 1.0 {
            // The disk is empty, or its capacity is not known yet.
            size
        } else if available > spare {
            // There is room above the spare space: the score grows slowly as it is used.
            let room = available - spare + 1.0;
            size * (1.0 + SPACE_WEIGHT * ln(capacity / room) / (capacity - room))
        } else {
            // The spare space is being used: the score rises steeply toward `FULL_SCORE`.
            size * (1.0 + SPACE_WEIGHT * ln(capacity) / capacity)
                + FULL_SCORE * (1.0 - available / spare)
        };
        Score::weighted(score, self.weights.region)
    }
}

/// The natural logarithm of a number from 1 on. `f64::ln` may differ between platforms, and a run
/// must not.
fn ln(x: f64) -> f64 {
    // Write x as 2^doublings * rest, with rest between 1 and 2. Then, with z as below,
    // ln(rest) = 2 * (z + z^3/3 + z^5/5 + ...), of which twelve terms are summed.
    let doublings = (x as u64).max(1).ilog2();
    let rest = x / (1_u64 << doublings) as f64;
    let z = (rest - 1.0) / (rest + 1.0);
    let series = (0..12).rfold(0.0, |sum, n| sum * (z * z) + 1.0 / f64::from(2 * n + 1));
    f64::from(doublings) * std::f64::consts::LN_2 + 2.0 * z * series
}

impl Pd {
    /// The counts that PD shows for a store. After a PD election, old releases show 0 until a
    /// Region heartbeat names the store.
    pub fn store_counts(&self, store: StoreId) -> StoreCounts {
        if self.uncounted.contains(&store) {
            return StoreCounts::default();
        }
        let led = self.regions.leaders_on(store);
        let infos = led.iter().filter_map(|region| self.regions.get(*region));
        StoreCounts {
            regions: self.regions.count_on(store),
            region_mib: self.regions.size_on(store),
            leaders: self.leader_count(store),
            leader_mib: infos.map(|info| info.approximate_size_mib).sum(),
        }
    }

    /// The `leader_count` of [`Pd::store_counts`], without a visit to each Region.
    pub(crate) fn leader_count(&self, store: StoreId) -> u64 {
        let count = self.regions.leaders_on(store).len() as u64;
        if self.uncounted.contains(&store) { 0 } else { count }
    }

    /// Whether PD takes the store for low on space, by its last heartbeat.
    pub fn is_low_space(&self, store: StoreId) -> bool {
        let regions = || self.regions.count_on(store);
        self.stores.get(&store).is_some_and(|record| record.is_low_space(regions, &self.config))
    }

    /// The store's `region_score`, rounded down.
    pub fn region_score(&self, store: StoreId) -> u64 {
        let Some(record) = self.stores.get(&store) else { return 0 };
        f64::from_bits(record.region_score(self.regions.size_on(store), &self.config).0) as u64
    }

    /// Records the space in a store heartbeat. When a store is no longer low on space, all Regions
    /// are rechecked, since repairs may have waited for it.
    pub(in crate::pd) fn update_space(&mut self, now: Millis, store: StoreId, space: DiskSpace) {
        let record = self.stores.get_mut(&store).expect("its heartbeat was accepted");
        // A store with few Regions may be exempt from being low on space. Pass a count that rules
        // out the exemption, so that only the old space decides.
        let was_low = record.space != space && record.is_low_space(|| FEW_REGIONS, &self.config);
        record.space = space;
        if was_low && !self.is_low_space(store) {
            self.recheck_all_regions(now, None);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pd::testing::store_table;

    #[test]
    fn the_logarithm_is_that_of_the_standard_library() {
        for x in [1.0_f64, 1.25, 1.999, 2.0, 1_024.0, 4e9] {
            assert!((ln(x) - x.ln()).abs() < 1e-12, "{x}");
        }
    }

    #[test]
    fn equal_disks_are_ordered_by_the_size_of_their_regions() {
        let mut store = store_table(&[1], &[])[&StoreId(1)].clone();
        store.space = DiskSpace::new(1_024 * GIB, 0, 0);
        let score = |mib| store.region_score(mib, &ScheduleConfig::default());
        assert!((0..1_100 * GIB).step_by(997).all(|mib| score(mib) < score(mib + 1)));
    }
}
