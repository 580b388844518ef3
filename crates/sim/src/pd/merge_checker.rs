//! The merge checker: a small region is merged into one of its neighbours.
//! PD: `pkg/schedule/checker/merge_checker.go`.
//!
//! Here it is off until `max-merge-region-size` is set; in PD that is 20 MiB by default, and 54
//! since 8.4. No region is hot.

use crate::base::sorted::SortedMap;

use super::Pd;
use super::operator::OperatorKind;
use super::region_tree::RegionInfo;
use crate::base::ids::{EventId, Millis, RegionId, SECOND};
use crate::base::region::Region;
use crate::base::store::StoreState;
use crate::proto::event::{EventLog, OperatorName};
use crate::proto::message::Schedule;
use crate::proto::setting::ScheduleConfig;

/// A region takes in no more once it is as large as this. PD: `maxTargetRegionFactor` times
/// TiKV's `region-max-size`.
const TARGET_MAX_MIB: u64 = 4 * REGION_MAX_MIB;
/// What is larger is split by size. TiKV: `region-max-size`, up to 8.3.
const REGION_MAX_MIB: u64 = 144;
/// Into parts of this size. TiKV: `region-split-size`, up to 8.3.
const REGION_SPLIT_MIB: u64 = 96;
/// As many keys are taken for a MiB. PD: `GetMaxMergeRegionKeys`; TiKV: `region-max-keys` and
/// `region-split-keys`, where they are not set.
const KEYS_PER_MIB: u64 = 10_000;

/// What the checker remembers.
#[derive(Clone, Debug, Default)]
pub(super) struct Merging {
    /// When PD's leader began.
    since: Millis,
    /// When regions were split, or split off.
    split_at: SortedMap<RegionId, Millis>,
}

impl Merging {
    /// What another leader of PD begins with.
    pub(super) fn of_new_leader(now: Millis) -> Merging {
        Merging { since: now, split_at: SortedMap::new() }
    }

    /// Regions are about to be split. PD: `RecordRegionSplit`.
    pub(super) fn note_split(&mut self, now: Millis, regions: impl Iterator<Item = RegionId>) {
        self.split_at.extend(regions.map(|region| (region, now)));
    }

    /// When the region has rested since it was split, and PD since its start.
    fn rested_at(&self, region: RegionId, config: &ScheduleConfig) -> Millis {
        let split = self.split_at.get(&region).copied().unwrap_or_default();
        self.since.max(split).after(config.split_merge_interval_ms)
    }

    /// Folds what decides its future, if it does anything.
    pub(super) fn digest(&self, config: &ScheduleConfig, fold: &mut impl FnMut(u64)) {
        if 0 < config.max_merge_region_keys {
            fold(config.max_merge_region_keys);
        }
        if config.merge_schedule_limit != ScheduleConfig::default().merge_schedule_limit {
            fold(config.merge_schedule_limit);
        }
        if 0 < config.max_merge_region_mib {
            fold(config.max_merge_region_mib << 40 ^ config.split_merge_interval_ms);
            self.split_at.iter().for_each(|(region, at)| fold(region.0 << 40 ^ at.0));
        }
    }
}

/// PD: `GetMaxMergeRegionKeys`.
fn max_keys(config: &ScheduleConfig) -> u64 {
    match config.max_merge_region_keys {
        0 => config.max_merge_region_mib.saturating_mul(KEYS_PER_MIB),
        keys => keys,
    }
}

/// Whether a region is to be merged at all. PD: `RegionInfo.NeedMerge`.
fn is_small(region: &RegionInfo, config: &ScheduleConfig) -> bool {
    region.approximate_size_mib <= config.max_merge_region_mib
        && region.approximate_keys <= max_keys(config)
}

/// Whether both together are small enough, and would not fall apart again.
/// PD: `StoreConfig.{CheckRegionSize, CheckRegionKeys}`.
fn fit_together(source: &RegionInfo, target: &RegionInfo, config: &ScheduleConfig) -> bool {
    let fits = |both: u64, target: u64, unit: u64, small: u64| {
        let rest = both % (REGION_SPLIT_MIB * unit);
        target <= TARGET_MAX_MIB * unit
            && (both < REGION_MAX_MIB * unit || rest == 0 || small < rest)
    };
    let size = source.approximate_size_mib + target.approximate_size_mib;
    let keys = source.approximate_keys + target.approximate_keys;
    fits(size, target.approximate_size_mib, 1, config.max_merge_region_mib)
        && fits(keys, target.approximate_keys, KEYS_PER_MIB, max_keys(config))
}

/// The neighbour that takes a region in.
enum MergeTarget {
    Now(RegionId),
    /// None before this moment.
    Later(Millis),
}

impl Pd {
    /// Something about a region has changed: a neighbour may now be merged into it.
    pub(super) fn mark_neighbours(&mut self, now: Millis, region: &Region, cause: Option<EventId>) {
        if 0 < self.config.max_merge_region_mib {
            let [before, after] = self.regions.neighbours(region);
            let both: Vec<RegionId> = before.into_iter().chain(after).map(RegionInfo::id).collect();
            both.into_iter().for_each(|near| self.patrol.mark(now, near, cause));
        }
    }

    /// Merges a region with which nothing else is to be done, if it is small.
    /// PD: `merge_checker.go:Check`.
    pub(super) fn merge_if_small(
        &mut self,
        now: Millis,
        region: RegionId,
        events: &mut EventLog,
    ) -> Option<Schedule> {
        let info = self.regions.get(region)?;
        if self.config.max_merge_region_mib == 0 || !is_small(info, &self.config) {
            return None;
        }
        // A region that was just split is not merged for an hour (`split-merge-interval`).
        let rested = self.merging.rested_at(region, &self.config);
        if now < rested {
            self.patrol.wait(region, rested);
            return None;
        }
        let target = match self.merge_target(now, info)? {
            MergeTarget::Now(target) => target,
            MergeTarget::Later(rested) => {
                self.patrol.wait(region, rested);
                return None;
            }
        };
        // Both operators of a merge count. PD: `checker_controller.go:CheckRegion`.
        let operators = self.operators.iter().filter(|o| o.kind == OperatorKind::Merge).count();
        if self.config.merge_schedule_limit <= operators as u64 {
            self.patrol.wait(region, now.after(SECOND));
            return None;
        }
        let causes: Vec<EventId> = self.occasion(region, events).into_iter().collect();
        self.start_merge(now, [region, target], OperatorName::MergeRegion, &causes, events);
        self.push(now, region, events)
    }

    /// The smaller of the neighbours that may take it in; of two alike the one after it. One that
    /// was split recently takes nothing in. `None` if waiting does not help.
    fn merge_target(&self, now: Millis, source: &RegionInfo) -> Option<MergeTarget> {
        let [before, after] = self.regions.neighbours(&source.region);
        let allowed = |near: &&RegionInfo| self.may_merge(now, source, near);
        let both = || after.filter(allowed).into_iter().chain(before.filter(allowed));
        let rested_at = |near: &RegionInfo| self.merging.rested_at(near.id(), &self.config);
        let rested = both().filter(|near| rested_at(near) <= now);
        match rested.min_by_key(|near| near.approximate_size_mib) {
            Some(near) => {
                fit_together(source, near, &self.config).then_some(MergeTarget::Now(near.id()))
            }
            None => both().map(rested_at).min().map(MergeTarget::Later),
        }
    }

    /// PD: `checkTarget`, `AllowMerge`, `checkPeerStore`.
    fn may_merge(&self, now: Millis, source: &RegionInfo, target: &RegionInfo) -> bool {
        let both = Region {
            start: source.region.start.clone().min(target.region.start.clone()),
            end: match source.region.start < target.region.start {
                true => target.region.end.clone(),
                false => source.region.end.clone(),
            },
            ..Region::clone(&source.region)
        };
        // The source's peers move to the target's stores first. None of these may be on its way
        // out.
        let brings_none_to_leaving_store = target.region.peers.iter().all(|peer| {
            let stays = self.stores.get(&peer.store).is_some_and(|s| s.state == StoreState::Up);
            stays || source.region.peer_on(peer.store).is_some()
        });
        self.operators.get(target.id()).is_none()
            && self.rules.edges_inside(&both).is_empty()
            && brings_none_to_leaving_store
            && self.check_merge(now, source.id(), target.id()).is_ok()
    }
}
