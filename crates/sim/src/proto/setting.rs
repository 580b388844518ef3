//! The settings of PD that are plain values. PD: `pkg/schedule/config/config.go:ScheduleConfig`.

use crate::base::ids::HOUR;
use crate::base::store::DOWN_AFTER;
use crate::proto::config_error::ConfigError;

/// A ratio or a weight of 1. Both are kept in thousandths.
pub const RATIO_ONE: u64 = 1_000;

/// A setting and its new value: `pd-ctl config set …`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// `max-store-down-time`, in milliseconds: PD replaces the replicas of a store that has been
    /// silent for this long.
    MaxStoreDownTime(u64),
    /// `max-merge-region-size`, in MiB: PD merges regions up to this size into a neighbour; 0
    /// merges none.
    MaxMergeRegionSize(u64),
    /// `max-merge-region-keys`: PD merges no region with more keys; 0 stands for ten thousand per
    /// MiB of `max-merge-region-size`.
    MaxMergeRegionKeys(u64),
    /// `split-merge-interval`, in milliseconds: a region is not merged for this long after a split.
    SplitMergeInterval(u64),
    /// `merge-schedule-limit`: how many regions PD merges at a time; 0 merges none.
    MergeScheduleLimit(u64),
    /// `leader-schedule-limit`: how many leaders the schedulers transfer at a time.
    LeaderScheduleLimit(u64),
    /// `region-schedule-limit`: how many peers balance-region moves at a time.
    RegionScheduleLimit(u64),
    /// `replica-schedule-limit`: how many Regions the rule checker repairs at a time.
    ReplicaScheduleLimit(u64),
    /// `low-space-ratio`: in thousandths. PD avoids a store whose disk is fuller.
    LowSpaceRatio(u64),
    /// `high-space-ratio`: in thousandths. The default score formula, v2, does not read it.
    HighSpaceRatio(u64),
    /// `hot-region-schedule-limit`: only stored, because no Region is hot.
    HotRegionScheduleLimit(u64),
    /// `max-pending-peer-count`: only stored.
    MaxPendingPeerCount(u64),
    /// `max-snapshot-count`: only stored.
    MaxSnapshotCount(u64),
    /// `strictly-match-label`: PD refuses a store whose labels are not the location labels.
    StrictlyMatchLabel(bool),
}

/// The value of each [`Setting`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScheduleConfig {
    /// `max-store-down-time`.
    pub max_store_down_ms: u64,
    /// `max-merge-region-size`.
    pub max_merge_region_mib: u64,
    pub max_merge_region_keys: u64,
    /// `split-merge-interval`.
    pub split_merge_interval_ms: u64,
    pub merge_schedule_limit: u64,
    pub leader_schedule_limit: u64,
    pub region_schedule_limit: u64,
    pub replica_schedule_limit: u64,
    /// `low-space-ratio`, in thousandths.
    pub low_space_ratio: u64,
    /// `high-space-ratio`, in thousandths.
    pub high_space_ratio: u64,
    pub hot_region_schedule_limit: u64,
    pub max_pending_peer_count: u64,
    pub max_snapshot_count: u64,
    /// `strictly-match-label`, which PD lists under replication.
    pub strictly_match_label: bool,
}

/// PD's defaults, except for `max-merge-region-size` (20 MiB, and 54 since 8.4). Here it is 0, so
/// that no region is merged unless a user asks for it.
impl Default for ScheduleConfig {
    fn default() -> ScheduleConfig {
        ScheduleConfig {
            max_store_down_ms: DOWN_AFTER,
            max_merge_region_mib: 0,
            max_merge_region_keys: 0,
            split_merge_interval_ms: HOUR,
            merge_schedule_limit: 8,
            leader_schedule_limit: 4,
            region_schedule_limit: 2_048,
            replica_schedule_limit: 64,
            low_space_ratio: 800,
            high_space_ratio: 700,
            hot_region_schedule_limit: 4,
            max_pending_peer_count: 64,
            max_snapshot_count: 64,
            strictly_match_label: false,
        }
    }
}

impl ScheduleConfig {
    /// Checks the configuration that a setting leads to. PD: `ScheduleConfig.Validate`.
    pub(crate) fn check(mut self, setting: Setting) -> Result<(), ConfigError> {
        self.set(setting);
        if self.low_space_ratio > RATIO_ONE {
            Err(ConfigError::RatioOutOfRange("low-space-ratio"))
        } else if self.high_space_ratio > RATIO_ONE {
            Err(ConfigError::RatioOutOfRange("high-space-ratio"))
        } else if self.low_space_ratio <= self.high_space_ratio {
            Err(ConfigError::RatioOrder)
        } else {
            Ok(())
        }
    }

    /// Passes the schedule limits, `low-space-ratio` and `strictly-match-label` to `fold`, for the
    /// cluster's fingerprint. Default values add nothing.
    pub(crate) fn digest_limits(&self, fold: &mut impl FnMut(u64)) {
        let limits = |config: &ScheduleConfig| {
            [
                config.leader_schedule_limit,
                config.region_schedule_limit,
                config.replica_schedule_limit,
                config.low_space_ratio,
            ]
        };
        if self.strictly_match_label {
            fold(1);
        }
        if limits(self) != limits(&ScheduleConfig::default()) {
            limits(self).into_iter().for_each(fold);
        }
    }

    /// Every setting, with its current value.
    pub fn settings(&self) -> Vec<Setting> {
        vec![
            Setting::MaxStoreDownTime(self.max_store_down_ms),
            Setting::MaxMergeRegionSize(self.max_merge_region_mib),
            Setting::MaxMergeRegionKeys(self.max_merge_region_keys),
            Setting::SplitMergeInterval(self.split_merge_interval_ms),
            Setting::MergeScheduleLimit(self.merge_schedule_limit),
            Setting::LeaderScheduleLimit(self.leader_schedule_limit),
            Setting::RegionScheduleLimit(self.region_schedule_limit),
            Setting::ReplicaScheduleLimit(self.replica_schedule_limit),
            Setting::LowSpaceRatio(self.low_space_ratio),
            Setting::HighSpaceRatio(self.high_space_ratio),
            Setting::HotRegionScheduleLimit(self.hot_region_schedule_limit),
            Setting::MaxPendingPeerCount(self.max_pending_peer_count),
            Setting::MaxSnapshotCount(self.max_snapshot_count),
            Setting::StrictlyMatchLabel(self.strictly_match_label),
        ]
    }

    pub(crate) fn set(&mut self, setting: Setting) {
        match setting {
            Setting::MaxStoreDownTime(ms) => self.max_store_down_ms = ms,
            Setting::MaxMergeRegionSize(mib) => self.max_merge_region_mib = mib,
            Setting::MaxMergeRegionKeys(keys) => self.max_merge_region_keys = keys,
            Setting::SplitMergeInterval(ms) => self.split_merge_interval_ms = ms,
            Setting::MergeScheduleLimit(limit) => self.merge_schedule_limit = limit,
            Setting::LeaderScheduleLimit(limit) => self.leader_schedule_limit = limit,
            Setting::RegionScheduleLimit(limit) => self.region_schedule_limit = limit,
            Setting::ReplicaScheduleLimit(limit) => self.replica_schedule_limit = limit,
            Setting::LowSpaceRatio(ratio) => self.low_space_ratio = ratio,
            Setting::HighSpaceRatio(ratio) => self.high_space_ratio = ratio,
            Setting::HotRegionScheduleLimit(limit) => self.hot_region_schedule_limit = limit,
            Setting::MaxPendingPeerCount(count) => self.max_pending_peer_count = count,
            Setting::MaxSnapshotCount(count) => self.max_snapshot_count = count,
            Setting::StrictlyMatchLabel(is_strict) => self.strictly_match_label = is_strict,
        }
    }
}

/// The change that `pd-ctl store label` makes to the labels in PD's record of a store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabelChange {
    /// Adds or changes these labels. An empty value deletes one.
    Merge(Vec<(String, String)>),
    /// `--rewrite`: replaces all labels.
    Rewrite(Vec<(String, String)>),
    /// `--delete`: deletes the label with this key.
    Delete(String),
}

/// A scheduler, without its arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SchedulerKind {
    /// Balances the numbers of leaders.
    BalanceLeader,
    /// Balances the Region scores.
    BalanceRegion,
    /// Takes all leaders off some stores.
    EvictLeader,
}

impl SchedulerKind {
    pub const ALL: [SchedulerKind; 3] =
        [SchedulerKind::BalanceLeader, SchedulerKind::BalanceRegion, SchedulerKind::EvictLeader];

    /// PD's name.
    pub fn name(self) -> &'static str {
        match self {
            SchedulerKind::BalanceLeader => "balance-leader-scheduler",
            SchedulerKind::BalanceRegion => "balance-region-scheduler",
            SchedulerKind::EvictLeader => "evict-leader-scheduler",
        }
    }
}
