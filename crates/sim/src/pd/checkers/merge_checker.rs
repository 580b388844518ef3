//! The merge checker: a small region is merged into one of its neighbours.
//! PD: `pkg/schedule/checker/merge_checker.go`.
//!
//! Here it is off until `max-merge-region-size` is set; in PD that is 20 MiB by default, and 54
//! since 8.4. No region is hot.

use crate::base::sorted::SortedMap;

use crate::base::ids::{EventId, Millis, RegionId, SECOND};
use crate::base::region::Region;
use crate::base::store::StoreState;
use crate::pd::Pd;
use crate::pd::operators::operator::OperatorKind;
use crate::pd::records::region_tree::RegionInfo;
use crate::proto::event::{EventLog, OperatorName};
use crate::proto::message::ScheduleRequest;
use crate::proto::setting::ScheduleConfig;

/// A region larger than this is no merge target. PD: `maxTargetRegionFactor` times TiKV's
/// `region-max-size`.
const TARGET_MAX_MIB: u64 = 4 * REGION_MAX_MIB;
/// TiKV splits a region that is larger. TiKV: `region-max-size`, up to 8.3.
const REGION_MAX_MIB: u64 = 144;
/// The size of the parts of such a split. TiKV: `region-split-size`, up to 8.3.
const REGION_SPLIT_MIB: u64 = 96;
/// The assumed number of keys in a MiB. PD: `GetMaxMergeRegionKeys`; TiKV: `region-max-keys` and
/// `region-split-keys`, where they are not set.
const KEYS_PER_MIB: u64 = 10_000;

/// The merge checker's state, from which it counts `split-merge-interval`.
#[derive(Clone, Debug, Default)]
pub(in crate::pd) struct MergeChecker {
    /// When PD's leader was elected.
    since: Millis,
    /// When regions were split, or split off.
    split_at: SortedMap<RegionId, Millis>,
}

impl MergeChecker {
    /// The state of a PD leader that is elected at `now`.
    pub(in crate::pd) fn for_new_leader(now: Millis) -> MergeChecker {
        MergeChecker { since: now, split_at: SortedMap::new() }
    }

    /// Regions are about to be split. PD: `RecordRegionSplit`.
    pub(in crate::pd) fn note_split(
        &mut self,
        now: Millis,
        regions: impl Iterator<Item = RegionId>,
    ) {
        self.split_at.extend(regions.map(|region| (region, now)));
    }

    /// When the region may first be merged: `split-merge-interval` after its last split, and after
    /// PD's election.
    fn mergeable_at(&self, region: RegionId, config: &ScheduleConfig) -> Millis {
        let split = self.split_at.get(&region).copied().unwrap_or_default();
        self.since.max(split).after(config.split_merge_interval_ms)
    }

    /// Feeds the merge settings and split times into the run's fingerprint, a hash by which runs
    /// are compared. Settings at their defaults are left out; a size limit of 0 turns merging off.
    pub(in crate::pd) fn digest(&self, config: &ScheduleConfig, fold: &mut impl FnMut(u64)) {
        if config.max_merge_region_keys > 0 {
            fold(config.max_merge_region_keys);
        }
        if config.merge_schedule_limit != ScheduleConfig::default().merge_schedule_limit {
            fold(config.merge_schedule_limit);
        }
        // The shift keeps the two numbers of each pair apart in one word.
        if config.max_merge_region_mib > 0 {
            fold(config.max_merge_region_mib << 40 ^ config.split_merge_interval_ms);
            self.split_at.iter().for_each(|(region, time)| fold(region.0 << 40 ^ time.0));
        }
    }
}

/// The most keys that a region may have to be merged. PD: `GetMaxMergeRegionKeys`.
fn max_keys(config: &ScheduleConfig) -> u64 {
    match config.max_merge_region_keys {
        0 => config.max_merge_region_mib.saturating_mul(KEYS_PER_MIB),
        keys => keys,
    }
}

/// Whether a region is small enough to be merged. PD: `RegionInfo.NeedMerge`.
fn is_small(region: &RegionInfo, config: &ScheduleConfig) -> bool {
    region.approximate_size_mib <= config.max_merge_region_mib
        && region.approximate_keys <= max_keys(config)
}

/// Whether the merge is worthwhile, by size and by keys. The target must not be too large. Also,
/// TiKV splits a large result into parts, and the last part must not be small enough to be merged
/// again: 200 MiB would become 96 + 96 + 8, and the 8 MiB would start the cycle anew.
/// PD: `StoreConfig.{CheckRegionSize, CheckRegionKeys}`.
fn fit_together(source: &RegionInfo, target: &RegionInfo, config: &ScheduleConfig) -> bool {
    // One test serves both measures: `per_mib` is 1 for sizes, and the keys in a MiB for keys.
    let fits = |merged: u64, target: u64, per_mib: u64, merge_limit: u64| {
        let stays_whole = merged < REGION_MAX_MIB * per_mib;
        let last_part = merged % (REGION_SPLIT_MIB * per_mib);
        target <= TARGET_MAX_MIB * per_mib
            && (stays_whole || last_part == 0 || last_part > merge_limit)
    };
    let size = source.approximate_size_mib + target.approximate_size_mib;
    let keys = source.approximate_keys + target.approximate_keys;
    fits(size, target.approximate_size_mib, 1, config.max_merge_region_mib)
        && fits(keys, target.approximate_keys, KEYS_PER_MIB, max_keys(config))
}

/// The neighbour that a region is merged into.
enum MergeTarget {
    Now(RegionId),
    /// No neighbour may be a target before this time.
    Later(Millis),
}

impl Pd {
    /// Queues the neighbours of a changed region for a check: they may now be merged into it.
    pub(in crate::pd) fn recheck_neighbours(
        &mut self,
        now: Millis,
        region: &Region,
        cause: Option<EventId>,
    ) {
        // A limit of 0 turns merging off.
        if self.config.max_merge_region_mib > 0 {
            let [before, after] = self.regions.neighbours(region);
            for neighbour in before.into_iter().chain(after) {
                self.patrol.queue_check(now, neighbour.id(), cause);
            }
        }
    }

    /// Starts merging a region that needs no repair, if it is small. Returns the step to send.
    /// PD: `merge_checker.go:Check`.
    pub(in crate::pd) fn merge_if_small(
        &mut self,
        now: Millis,
        region: RegionId,
        events: &mut EventLog,
    ) -> Option<ScheduleRequest> {
        let info = self.regions.get(region)?;
        let is_merging_on = self.config.max_merge_region_mib > 0;
        if !is_merging_on || !is_small(info, &self.config) {
            return None;
        }

        // A region that was just split is not merged for an hour (`split-merge-interval`).
        let mergeable_at = self.merge_checker.mergeable_at(region, &self.config);
        if now < mergeable_at {
            self.patrol.recheck_at(region, mergeable_at);
            return None;
        }
        let target = match self.merge_target(now, info)? {
            MergeTarget::Now(target) => target,
            MergeTarget::Later(mergeable_at) => {
                self.patrol.recheck_at(region, mergeable_at);
                return None;
            }
        };

        // At `merge-schedule-limit`, try again in a second. Both operators of a merge count toward
        // the limit. PD: `checker_controller.go:CheckRegion`.
        if !self.is_below_schedule_limit(OperatorKind::Merge, self.config.merge_schedule_limit) {
            self.patrol.recheck_at(region, now.after(SECOND));
            return None;
        }

        let causes: Vec<EventId> = self.check_cause(region, events).into_iter().collect();
        self.start_merge(now, [region, target], OperatorName::MergeRegion, &causes, events);
        self.push_operator(now, region, events)
    }

    /// Chooses the neighbour that `source` merges into: the smaller one, or on a tie the one after
    /// it. `Later` if the suitable neighbours were split too recently; `None` if none is suitable.
    fn merge_target(&self, now: Millis, source: &RegionInfo) -> Option<MergeTarget> {
        let [before, after] = self.regions.neighbours(&source.region);
        let allowed = |target: &&RegionInfo| self.may_merge(now, source, target);
        let candidates = || after.filter(allowed).into_iter().chain(before.filter(allowed));
        let mergeable_at =
            |target: &RegionInfo| self.merge_checker.mergeable_at(target.id(), &self.config);

        let ready = candidates().filter(|target| mergeable_at(target) <= now);
        let Some(target) = ready.min_by_key(|target| target.approximate_size_mib) else {
            return candidates().map(mergeable_at).min().map(MergeTarget::Later);
        };
        fit_together(source, target, &self.config).then_some(MergeTarget::Now(target.id()))
    }

    /// Whether `target` is idle and healthy, has the same rules as `source`, and can receive it.
    /// PD: `checkTarget`, `AllowMerge`, `checkPeerStore`.
    fn may_merge(&self, now: Millis, source: &RegionInfo, target: &RegionInfo) -> bool {
        // The range after the merge, which must contain no boundary of a rule.
        let last = if source.region.start < target.region.start { target } else { source };
        let merged = Region {
            start: source.region.start.clone().min(target.region.start.clone()),
            end: last.region.end.clone(),
            ..Region::clone(&source.region)
        };
        // The source's peers first move to the target's stores. None may move to a store that is
        // being removed.
        let can_move_peers = target.region.peers.iter().all(|peer| {
            let record = self.stores.get(&peer.store);
            let is_up = record.is_some_and(|record| record.state == StoreState::Up);
            is_up || source.region.peer_on(peer.store).is_some()
        });
        self.operators.get(target.id()).is_none()
            && self.rules.split_keys(&merged).is_empty()
            && can_move_peers
            && self.check_merge(now, source.id(), target.id()).is_ok()
    }
}
