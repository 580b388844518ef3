//! The Regions that nobody leads, as the stores themselves have them.

use std::sync::Arc;

use super::Cluster;
use super::invariants::holes;
use crate::base::ids::RegionId;
use crate::base::region::{Key, Region};
use crate::base::sorted::{Order, SortedSet};
use crate::pd::region_tree::RegionInfo;
use crate::tidb::clients::newest_regions;
use crate::tikv::raftstore::PeerFsm;

impl Cluster {
    /// The Regions that nobody leads, also those that PD has forgotten.
    pub fn leaderless(&self) -> impl Iterator<Item = Arc<Region>> {
        self.known_leaderless().chain(std::iter::once_with(|| self.forgotten_regions()).flatten())
    }

    /// Regions with keys that neither PD nor a running store knows: as the newest disk has them,
    /// or as they were at the start if all their disks are lost.
    fn forgotten_regions(&self) -> Vec<Arc<Region>> {
        let known = self.pd.regions().map(|info| &info.region).chain(self.held_regions());
        let mut gaps = holes(known.map(|region| (region.start.clone(), region.end.clone())));
        if gaps.is_empty() {
            return Vec::new();
        }
        let mut regions = newest_regions(&self.stores);
        regions.order_by_key(|region| std::cmp::Reverse(region.epoch.version));
        regions.extend(self.origin.setup.regions.iter().map(|at| Arc::new(at.region.clone())));
        regions.retain(|region| fill_gaps(&mut gaps, region));
        regions
    }

    /// The Regions that nobody leads, by ascending ID. Where every store of a Region has stopped,
    /// only PD still knows it, until another Region is led in its place.
    fn known_leaderless(&self) -> impl Iterator<Item = Arc<Region>> {
        let cached = self.pd.regions().map(RegionInfo::id);
        let ids = SortedSet::from_iter(self.region_ids().chain(cached));
        let leaderless = ids.into_iter().filter(|id| self.leader_of(*id).is_none());
        leaderless.filter_map(|id| self.any_region(id)).filter(|region| !self.is_replaced(region))
    }

    /// What the peers on running stores take for their region.
    fn held_regions(&self) -> impl Iterator<Item = &Arc<Region>> {
        let peers = self.stores.values().flat_map(|store| store.peers());
        peers.filter(|peer| peer.is_initialized()).map(PeerFsm::region)
    }

    /// A region as its leader has it, or else its most advanced peer, or else PD.
    fn any_region(&self, id: RegionId) -> Option<Arc<Region>> {
        let cached = || self.pd.region(id).map(|info| &info.region);
        self.newest_region(id).or_else(cached).cloned()
    }

    /// Whether no store has the region any more, and another one is led in its place.
    fn is_replaced(&self, old: &Region) -> bool {
        !self.has_peer(old.id) && self.has_leader_in(old)
    }

    /// Whether some region is led that has keys of this one.
    pub fn has_leader_in(&self, region: &Region) -> bool {
        let mut peers = self.stores.values().flat_map(|store| store.peers());
        peers.any(|peer| peer.is_leader() && peer.region().overlaps(region))
    }

    pub(super) fn has_peer(&self, region: RegionId) -> bool {
        self.stores.values().any(|store| store.peer(region).is_some())
    }
}

/// Takes a Region's keys out of sorted gaps. Returns whether it had any of them.
fn fill_gaps(gaps: &mut Vec<(Key, Key)>, region: &Region) -> bool {
    let is_before = |key: &Key, end: &Key| end.is_empty() || key < end;
    let first = gaps.partition_point(|(_, end)| !is_before(&region.start, end));
    let past = gaps.partition_point(|(start, _)| is_before(start, &region.end));
    if past <= first {
        return false;
    }
    let (start, end) = (gaps[first].0.clone(), gaps[past - 1].1.clone());
    let left = (start < region.start).then(|| (start, region.start.clone()));
    let has_right = !region.end.is_empty() && is_before(&region.end, &end);
    gaps.splice(first..past, left.into_iter().chain(has_right.then(|| (region.end.clone(), end))));
    true
}
