//! Runs the rule checker on one Region, for comparison with the real PD.

use crate::base::sorted::SortedMap;
use std::sync::Arc;

use super::checker::{CheckResult, check};
use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{Millis, PeerId, RegionId, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use crate::base::release::ReleaseBehaviors;
use crate::pd::operators::builder::build_steps;
use crate::pd::operators::cluster_info::ClusterInfo;
use crate::pd::operators::limits::StoreLimits;
use crate::pd::operators::steps::OpStep;
use crate::pd::placement::rules::RuleSet;
use crate::pd::records::region_tree::{RegionInfo, RegionTree};
use crate::pd::records::scheduler_config::Schedulers;
use crate::pd::records::stores::StoreTable;
use crate::proto::event::OperatorName;
use crate::proto::placement::Rule;
use crate::proto::setting::ScheduleConfig;

/// The state of PD that the rule checker decides by.
pub struct CheckerInput {
    pub now: Millis,
    pub behaviors: ReleaseBehaviors,
    pub stores: StoreTable,
    /// The size of each store's regions.
    pub held_mib: SortedMap<StoreId, u64>,
    /// The placement rules, of which one has to cover each key.
    pub rules: Vec<Rule>,
}

impl CheckerInput {
    /// The name and steps of the operator that PD makes next for the region; `None` unless the rule
    /// checker finds a repair that it can make now. A new peer has the id 1.
    pub fn next_operator(&self, info: &RegionInfo) -> Option<(OperatorName, Vec<OpStep>)> {
        // Store sizes are read from the region cache, so give each store one region of its size.
        let mut regions = RegionTree::default();
        for (store, mib) in &self.held_mib {
            let key = |id: u64| Key::new(&id.to_be_bytes());
            let peer = Peer { id: PeerId(store.0), store: *store, role: PeerRole::Voter };
            let region = Region {
                id: RegionId(store.0),
                start: key(store.0),
                end: key(store.0 + 1),
                epoch: RegionEpoch { version: 1, conf_ver: 1 },
                peers: vec![peer],
            };
            regions.put(RegionInfo::unreported(Arc::new(region), *mib));
        }

        // Store limits, schedulers and settings are at their defaults.
        let cluster = ClusterInfo {
            now: self.now,
            stores: &self.stores,
            regions: &regions,
            rules: &RuleSet::new(self.rules.clone()),
            limits: &StoreLimits::default(),
            behaviors: &BehaviorReader::new(self.behaviors),
            schedulers: &Schedulers::default(),
            config: &ScheduleConfig::default(),
        };
        match check(&cluster, info) {
            CheckResult::Repair(repair) => {
                Some((repair.name, build_steps(&cluster, info, repair.change, PeerId(1))?))
            }
            CheckResult::NothingToDo
            | CheckResult::Split(_)
            | CheckResult::Deferred(_)
            | CheckResult::Blocked(_) => None,
        }
    }
}
