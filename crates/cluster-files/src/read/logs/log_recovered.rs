//! Finds the Regions that a log shows to be recovered. A demotion alone does not show that: it is
//! logged when it is proposed, and the recovery can still fail.

use std::collections::BTreeSet;

use sim::{RegionId, StoreId};

use super::log_details::leading_number;

/// How many demotions are kept for one file. Further Regions are not known to be recovered.
const MAX_DEMOTIONS: usize = 20_000;

/// The demotions in one log, each as a Region and the store of its failed voter.
#[derive(Default)]
pub(crate) struct Demotions {
    proposed: BTreeSet<(RegionId, StoreId)>,
    applied: BTreeSet<(RegionId, StoreId)>,
}

impl Demotions {
    pub(crate) fn propose(&mut self, region: RegionId, store: StoreId) {
        if self.proposed.len() + self.applied.len() < MAX_DEMOTIONS {
            self.proposed.insert((region, store));
        }
    }

    /// Reads PD's actions of the form `region 12 demotes peers { id:13 store_id:1 }, …`.
    pub(crate) fn propose_plan(&mut self, message: &str) {
        for action in message.split("region ").filter(|action| action.contains(" demotes peers ")) {
            let Some(region) = leading_number(action) else { continue };
            for store in action.split("store_id:").skip(1).filter_map(leading_number) {
                self.propose(RegionId(region), StoreId(store));
            }
        }
    }

    pub(crate) fn apply_in(&mut self, region: RegionId) {
        let of_region = (region, StoreId(0))..=(region, StoreId(u64::MAX));
        while let Some(&demotion) = self.proposed.range(of_region.clone()).next() {
            self.proposed.remove(&demotion);
            self.applied.insert(demotion);
        }
    }

    pub(crate) fn apply_all(&mut self) {
        self.applied.append(&mut self.proposed);
    }

    pub(crate) fn discard_proposed(&mut self) {
        self.proposed.clear();
    }

    /// The Regions that were recovered without a store, as the details of a log match.
    pub(crate) fn regions_without(&self, store: StoreId) -> Vec<String> {
        // After an interrupted recovery, a recovered Region's neighbor can still be lost. It must
        // not pass for the other half of a split.
        if !self.proposed.is_subset(&self.applied) {
            return Vec::new();
        }
        let on_store = self.applied.iter().filter(|(_, demoted)| *demoted == store);
        let ids: BTreeSet<String> = on_store.map(|(region, _)| region.to_string()).collect();
        ids.into_iter().collect()
    }
}

/// The Region for which PD's error `region is stale` refuses a recovered one. A report that is
/// merely late gets the same error, but has no higher `conf_ver` than PD's copy.
///
/// The line's absence proves nothing. PD never logs it for a refused heartbeat. It does so at the
/// debug level, when a member loads Regions or copies them from its leader.
/// PD v8.5.7: `core/region.go:CheckAndPutRegion`, `syncer/client.go`.
pub(crate) fn hiding_region(line: &str) -> Option<RegionId> {
    let (_, regions) = line.split_once("region is stale: region ")?;
    let (refused, origin) = regions.split_once(" origin id:")?;
    let conf_ver = |region: &str| leading_number(region.split_once("conf_ver:")?.1);
    if conf_ver(refused)? <= conf_ver(origin)? {
        return None;
    }
    leading_number(origin).map(RegionId)
}
