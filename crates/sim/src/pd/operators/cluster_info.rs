//! The view of PD's state that the operator builder and the checkers work on.

use super::limits::StoreLimits;
use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{Millis, StoreId};
use crate::base::store::StoreState;
use crate::pd::placement::rules::RuleSet;
use crate::pd::records::region_tree::{RegionInfo, RegionTree};
use crate::pd::records::scheduler_config::Schedulers;
use crate::pd::records::store_load::Score;
use crate::pd::records::stores::{StoreRecord, StoreTable};
use crate::proto::setting::ScheduleConfig;

/// The state that PD consults when it decides about a region. PD: `CheckerCluster`.
pub(in crate::pd) struct ClusterInfo<'a> {
    pub(in crate::pd) now: Millis,
    pub(in crate::pd) stores: &'a StoreTable,
    pub(in crate::pd) regions: &'a RegionTree,
    pub(in crate::pd) rules: &'a RuleSet,
    pub(in crate::pd) limits: &'a StoreLimits,
    pub(in crate::pd) behaviors: &'a BehaviorReader,
    pub(in crate::pd) schedulers: &'a Schedulers,
    pub(in crate::pd) config: &'a ScheduleConfig,
}

impl ClusterInfo<'_> {
    pub(in crate::pd) fn region_score(&self, store: &StoreRecord) -> Score {
        store.region_score(self.regions.size_on(store.meta.id), self.config)
    }

    /// Whether leadership may be transferred to the store.
    /// PD: `builder.go:allowLeader`, `StoreStateFilter.Target`.
    pub(in crate::pd) fn allows_leader(&self, info: &RegionInfo, store: StoreId) -> bool {
        let Some(record) = self.stores.get(&store) else { return false };
        let is_in_service = record.state == StoreState::Up && !record.is_disconnected(self.now);
        if !is_in_service || self.schedulers.evicts(store) {
            return false;
        }
        let rules = self.rules.for_region(&info.region).unwrap_or_default();
        rules.iter().any(|rule| rule.role.allows_leader() && rule.admits(&record.meta))
    }
}
