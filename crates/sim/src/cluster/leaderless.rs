//! Finds the Regions without a leader. It looks at the stores themselves, because PD's Region cache
//! may be outdated or empty.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::Cluster;
use super::invariants::holes;
use crate::base::ids::RegionId;
use crate::base::region::{Key, PeerRole, Region};
use crate::base::sorted::StableSort;
use crate::pd::records::region_tree::RegionInfo;
use crate::tidb::clients::newest_regions;
use crate::tikv::raftstore::PeerFsm;

impl Cluster {
    /// The Regions without a leader, including those that PD has forgotten.
    pub fn leaderless(&self) -> impl Iterator<Item = Arc<Region>> {
        self.known_leaderless().chain(std::iter::once_with(|| self.forgotten_regions()).flatten())
    }

    /// The Regions for the key ranges that neither PD nor any running store knows. They are
    /// reconstructed from the stores' disks, or from the setup if all their disks are lost.
    fn forgotten_regions(&self) -> Vec<Arc<Region>> {
        let known =
            self.pd.regions().map(|info| &info.region).chain(self.regions_on_running_stores());
        let mut gaps = holes(known.map(|region| (region.start.clone(), region.end.clone())));
        if gaps.is_empty() {
            return Vec::new();
        }

        // List the candidates from newest to oldest: those on disks by version, then the setup's.
        let mut regions = newest_regions(&self.stores);
        regions.stable_sort_by_key(|region| std::cmp::Reverse(region.epoch.version));
        regions.extend(
            self.origin.setup.regions.iter().map(|initial| Arc::new(initial.region.clone())),
        );
        // Keep each Region that covers keys which no newer Region has covered.
        regions.retain(|region| fill_gaps(&mut gaps, region));
        regions
    }

    /// The leaderless Regions that PD or a running store knows, by ascending ID. If all stores of a
    /// Region have stopped, it counts until another Region has a leader for its keys.
    fn known_leaderless(&self) -> impl Iterator<Item = Arc<Region>> {
        let mut ids = BTreeSet::new();
        ids.extend(self.region_ids());
        ids.extend(self.pd.regions().map(RegionInfo::id));
        let leaderless = ids.into_iter().filter(|id| self.leader_of(*id).is_none());
        leaderless
            .filter_map(|id| self.best_known_region(id))
            .filter(|region| !self.is_replaced(region))
    }

    /// The Region of each initialized peer on a running store.
    fn regions_on_running_stores(&self) -> impl Iterator<Item = &Arc<Region>> {
        let peers = self.stores.values().flat_map(|store| store.peers());
        peers.filter(|peer| peer.is_initialized()).map(PeerFsm::region)
    }

    /// A region as its leader has it, or else its most advanced peer, or else PD.
    fn best_known_region(&self, id: RegionId) -> Option<Arc<Region>> {
        let cached = || self.pd.region(id).map(|info| &info.region);
        self.newest_region(id).or_else(cached).cloned()
    }

    /// Whether no running store has the Region any more, and another Region leads its keys.
    fn is_replaced(&self, old: &Region) -> bool {
        !self.has_peer(old.id) && self.has_leader_in(old)
    }

    /// Whether a Region has only learners left, and other Regions have taken over its keys, as
    /// after a recovery that has not asked TiFlash (pd#5044). No client is sent to such a Region,
    /// so its lack of a leader is no outage. Its learners still keep new peers off their stores.
    pub fn is_left_over(&self, id: RegionId) -> bool {
        if self.pd.region(id).is_some() {
            return false;
        }
        let mut peers = self.stores.values().filter_map(|store| store.peer(id));
        if peers.any(|peer| peer.as_member().role != PeerRole::Learner) {
            return false;
        }
        // A Region without members has only uninitialized peers, and no keys yet.
        let Some(old) = self.newest_region(id).filter(|region| !region.peers.is_empty()) else {
            return false;
        };

        let mut gaps = vec![(old.start.clone(), old.end.clone())];
        for info in self.pd.regions_in(&old.start, &old.end) {
            // PD's record can be older than the learner, which may have applied a split first.
            let has_replaced_it =
                self.leader_of(info.id()).is_some_and(|leader| leader.region().overlaps(old));
            if has_replaced_it {
                fill_gaps(&mut gaps, &info.region);
            }
        }
        gaps.is_empty() || self.is_recreated(old)
    }

    /// Whether a recovery has given up every voter of `old`, and Regions on the disks of
    /// other voters hold all its keys. That stays true while those stores are stopped.
    fn is_recreated(&self, old: &Region) -> bool {
        let has_lost_all_voters = |region: &Region| {
            let mut voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
            voters.all(|voter| self.replaced_stores().any(|store| store == voter.store))
        };
        if !has_lost_all_voters(old) {
            return false;
        }
        let mut gaps = vec![(old.start.clone(), old.end.clone())];
        for region in self.stores.values().flat_map(|store| store.local_regions()) {
            // Compare IDs, because the epoch of a recreated Region starts over.
            if region.id > old.id && !has_lost_all_voters(&region) {
                fill_gaps(&mut gaps, &region);
            }
        }
        gaps.is_empty()
    }

    /// Whether any Region that overlaps `region` has a leader.
    pub fn has_leader_in(&self, region: &Region) -> bool {
        let mut peers = self.stores.values().flat_map(|store| store.peers());
        peers.any(|peer| peer.is_leader() && peer.region().overlaps(region))
    }

    pub(super) fn has_peer(&self, region: RegionId) -> bool {
        self.stores.values().any(|store| store.peer(region).is_some())
    }
}

/// Removes a Region's keys from `gaps`, a sorted list of key ranges. Returns whether the Region
/// covered any of them.
fn fill_gaps(gaps: &mut Vec<(Key, Key)>, region: &Region) -> bool {
    // An empty end is unbounded.
    let is_before = |key: &Key, end: &Key| end.is_empty() || key < end;
    // `gaps[first..past_last]` overlap the Region: they end after its start, and begin before its
    // end.
    let first = gaps.partition_point(|(_, end)| !is_before(&region.start, end));
    let past_last = gaps.partition_point(|(start, _)| is_before(start, &region.end));
    if first >= past_last {
        return false;
    }

    // Of the overlapping gaps, only the parts before and after the Region remain.
    let (start, _) = &gaps[first];
    let (_, end) = &gaps[past_last - 1];
    let mut remaining = Vec::new();
    if *start < region.start {
        remaining.push((start.clone(), region.start.clone()));
    }
    if !region.end.is_empty() && is_before(&region.end, end) {
        remaining.push((region.end.clone(), end.clone()));
    }
    gaps.splice(first..past_last, remaining);
    true
}
