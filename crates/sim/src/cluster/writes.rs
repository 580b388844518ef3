//! Whether writes work. The page, the condition `writable` and the judge of exercises all ask here,
//! and the health rules decide. They know nothing of DR Auto-Sync, whose rule is added here.

use super::Cluster;
use crate::base::ids::{RegionId, TableId};
use crate::base::region::Key;
use crate::base::sorted::SortedMap;
use crate::health::quorum::spans_commit_groups;
use crate::health::{Code, Diagnosis, Facts, LeaderState, gets_entries};
use crate::pd::records::region_tree::RegionInfo;
use crate::proto::event::RecoveryStage;
use crate::proto::request::ReadFrom;

impl Cluster {
    /// The Regions that take no writes, each with the finding that says why. The caller has to
    /// check that PD gives timestamps, which a write also needs. [`Code::StoreDown`] stands for a
    /// Region that has its majority, but waits for the other site of DR Auto-Sync.
    pub fn outages(&self) -> SortedMap<RegionId, Code> {
        self.outages_in(&Diagnosis::from_facts(&self.facts()))
    }

    /// Like [`Cluster::outages`], for a caller that has diagnosed [`Cluster::facts`] already.
    pub fn outages_in(&self, diagnosis: &Diagnosis) -> SortedMap<RegionId, Code> {
        let mut outages = diagnosis.outages();
        // PD forgets all Regions at the end of a recovery. Until a Region's leader has reported
        // again, clients that have lost their route cannot write to it.
        if self.pd.recovery().stage() == RecoveryStage::Finished {
            for region in self.clients.regions_without_route(&self.pd) {
                outages.entry(region).or_insert(Code::RegionUnreported);
            }
        }
        if self.stores().any(|store| store.replication_state() != 0) {
            let facts = self.facts_of_regions(self.pd.regions());
            for region in self.regions_awaiting_other_site(&facts) {
                outages.entry(region).or_insert(Code::StoreDown);
            }
        }
        outages
    }

    /// Whether every client can write every row of a table at this instant: none of its Regions has
    /// an outage, and even a client without cached routes finds their leaders.
    pub fn is_writable(&self, table: TableId) -> bool {
        // A read of all rows takes the same routes.
        if self.count_rows_of(table, ReadFrom::TiKv).is_err() {
            return false;
        }
        let (start, end) = Key::row_range(table);
        self.do_leaders_take_writes(self.pd.regions_in(&start, &end))
    }

    /// Whether none of these Regions has an outage. The cost does not grow with the other Regions.
    pub(super) fn do_leaders_take_writes<'a>(
        &'a self,
        regions: impl Iterator<Item = &'a RegionInfo>,
    ) -> bool {
        let facts = self.facts_of_regions(regions);
        Diagnosis::from_facts(&facts).outages().is_empty()
            && self.regions_awaiting_other_site(&facts).is_empty()
    }

    /// The Regions among the `facts` whose leader cannot commit, because group commit needs a voter
    /// at another site.
    fn regions_awaiting_other_site(&self, facts: &Facts<'_>) -> Vec<RegionId> {
        let mut regions = Vec::new();
        for listed in &facts.regions {
            let region = listed.region;
            let LeaderState::Elected(store) = listed.leader else { continue };
            let leader = self.store(store).and_then(|store| store.peer(region.id));
            let Some(leader) = leader.filter(|leader| leader.uses_group_commit()) else { continue };

            let confirms =
                |peer| !leader.is_paused_by_dr(peer) && gets_entries(facts, region, store, peer);
            if !spans_commit_groups(region, |peer| leader.commit_group(peer), confirms) {
                regions.push(region.id);
            }
        }
        regions
    }
}
