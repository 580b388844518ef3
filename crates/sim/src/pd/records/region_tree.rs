//! PD's cache of regions, by id and by range. Region heartbeats fill it, and the newest epoch wins.
//! PD: `pkg/core/region.go`, `region_tree.go`.

use crate::base::sorted::{SortedMap, Values};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::Arc;

use crate::base::ids::{Millis, PeerId, RegionId, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use crate::proto::message::{RegionHeartbeat, RegionReplication};

/// A region as its last accepted heartbeat described it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionInfo {
    /// Range, epoch and members.
    pub region: Arc<Region>,
    /// Its leader. `None` until a leader has reported: PD then leaves the region alone.
    pub leader: Option<Peer>,
    /// The leader's term; 0 before the first report.
    pub term: u64,
    /// Members the leader has not heard from for ten minutes, and for how many seconds.
    pub down_peers: Vec<(Peer, u64)>,
    /// Members that only a snapshot can help.
    pub pending_peers: Vec<Peer>,
    pub approximate_size_mib: u64,
    pub approximate_keys: u64,
    /// Its DR Auto-Sync status, as its leader reports it.
    pub replication: Option<RegionReplication>,
    /// Whether it was created anew by unsafe recovery, so that its small epoch is no sign of age.
    pub recreated: bool,
    /// Whether a new PD leader has only read it from its storage.
    pub is_stored: bool,
    /// Whether any leader's heartbeat replaces such a region, whatever its version. See
    /// [`StoredRegions`](crate::release::StoredRegions).
    pub replaceable: bool,
    /// Whether another region's heartbeat has been refused because of this one.
    pub has_refused: bool,
    pub last_heartbeat: Millis,
}

impl RegionInfo {
    /// A region as PD loads it from its own storage: nobody has reported for it yet.
    pub(in crate::pd) fn unreported(region: Arc<Region>, approximate_size_mib: u64) -> RegionInfo {
        RegionInfo {
            recreated: is_recreated(&region),
            region,
            leader: None,
            term: 0,
            down_peers: Vec::new(),
            pending_peers: Vec::new(),
            approximate_size_mib,
            approximate_keys: 0,
            replication: None,
            is_stored: false,
            replaceable: false,
            has_refused: false,
            last_heartbeat: Millis::ZERO,
        }
    }

    /// A region as its leader reported it at `now`.
    pub(in crate::pd) fn reported(heartbeat: RegionHeartbeat, now: Millis) -> RegionInfo {
        RegionInfo {
            recreated: is_recreated(&heartbeat.region),
            region: heartbeat.region,
            leader: Some(heartbeat.leader),
            term: heartbeat.term,
            down_peers: heartbeat.down_peers,
            pending_peers: heartbeat.pending_peers,
            approximate_size_mib: heartbeat.approximate_size_mib,
            approximate_keys: heartbeat.approximate_keys,
            replication: heartbeat.replication,
            is_stored: false,
            replaceable: false,
            has_refused: false,
            last_heartbeat: now,
        }
    }

    pub fn id(&self) -> RegionId {
        self.region.id
    }

    pub fn epoch(&self) -> RegionEpoch {
        self.region.epoch
    }

    pub fn is_down(&self, peer: PeerId) -> bool {
        self.down_peers.iter().any(|(down, _)| down.id == peer)
    }

    pub fn is_pending(&self, peer: PeerId) -> bool {
        self.pending_peers.iter().any(|pending| pending.id == peer)
    }

    pub fn is_leader(&self, peer: PeerId) -> bool {
        self.leader.is_some_and(|leader| leader.id == peer)
    }

    /// The possible transfers of its leader, as pairs of the leader's store and the store of a
    /// healthy voter. A region in a joint state has none.
    fn leader_transfers(&self) -> impl Iterator<Item = (StoreId, StoreId)> {
        let leader = if self.region.in_joint_state() { None } else { self.leader };
        let healthy_voters = self.region.peers.iter().filter(|peer| {
            peer.role == PeerRole::Voter && !self.is_down(peer.id) && !self.is_pending(peer.id)
        });
        healthy_voters.filter_map(move |voter| Some((leader?.store, voter.store)))
    }
}

/// Whether unsafe recovery has created this region. Such a region has version 1 and conf_ver 1. So
/// does a cluster's very first region, but that one covers all keys.
/// PD: `region.go:isRegionRecreated`.
fn is_recreated(region: &Region) -> bool {
    let first = RegionEpoch { version: 1, conf_ver: 1 };
    region.epoch == first && !(region.start.is_empty() && region.end.is_empty())
}

/// The changes that a heartbeat has made to the cache.
#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::pd) struct RegionChange {
    /// PD did not know the region, or knew an older epoch of it.
    pub(in crate::pd) meta: bool,
    /// Another peer leads.
    pub(in crate::pd) leader: bool,
    /// The list of down or pending members differs.
    pub(in crate::pd) health: bool,
    /// Members that were not down before.
    pub(in crate::pd) newly_down: Vec<Peer>,
    /// Regions that were dropped because this one covers their range with a newer version.
    pub(in crate::pd) evicted: Vec<RegionId>,
}

impl RegionChange {
    /// Whether the region should be checked against its rules again.
    pub(in crate::pd) fn needs_check(&self) -> bool {
        self.meta || self.leader || self.health
    }
}

/// The number and size of the regions that list a member on a store.
#[derive(Clone, Copy, Debug, Default)]
struct StoreTotals {
    regions: u64,
    mib: u64,
}

/// The cache. Ranges in it never overlap.
#[derive(Clone, Debug, Default)]
pub(in crate::pd) struct RegionTree {
    by_id: SortedMap<RegionId, RegionInfo>,
    by_start: BTreeMap<Key, RegionId>,
    totals: SortedMap<StoreId, StoreTotals>,
    /// The regions that each store leads. The sets are B-trees, because a stopped store moves
    /// thousands of leaders in no particular order.
    leaders_on: SortedMap<StoreId, BTreeSet<RegionId>>,
    /// The regions whose leader can move between a pair of stores, so that leader balancing need
    /// not scan all leaders. See [`RegionInfo::leader_transfers`].
    by_transfer: SortedMap<(StoreId, StoreId), BTreeSet<RegionId>>,
}

impl RegionTree {
    pub(in crate::pd) fn get(&self, id: RegionId) -> Option<&RegionInfo> {
        self.by_id.get(&id)
    }

    /// All regions by ascending id.
    pub(in crate::pd) fn iter(&self) -> Values<'_, RegionId, RegionInfo> {
        self.by_id.values()
    }

    /// Whether some key belongs to no region that PD knows of. PD: `GetRangeHoles`.
    pub(in crate::pd) fn has_hole(&self) -> bool {
        let first = Key::default();
        // Where the next region has to start. `None` after a region with an empty end key, which
        // reaches to the end of the key space.
        let mut next = Some(&first);
        for (start, id) in &self.by_start {
            if next != Some(start) {
                return true;
            }
            next = Some(&self.by_id[id].region.end).filter(|end| !end.is_empty());
        }
        next.is_some()
    }

    /// The number of regions that list a member on `store`. PD: `GetStoreRegionCount`.
    pub(in crate::pd) fn count_on(&self, store: StoreId) -> u64 {
        self.totals.get(&store).map_or(0, |held| held.regions)
    }

    /// Their size in MiB. PD: `GetStoreRegionSize`.
    pub(in crate::pd) fn size_on(&self, store: StoreId) -> u64 {
        self.totals.get(&store).map_or(0, |held| held.mib)
    }

    pub(in crate::pd) fn leaders_on(&self, store: StoreId) -> &BTreeSet<RegionId> {
        const NONE: &BTreeSet<RegionId> = &BTreeSet::new();
        self.leaders_on.get(&store).unwrap_or(NONE)
    }

    /// The regions that `from` leads, with a healthy voter on `to` and without a joint state.
    pub(in crate::pd) fn transferable(&self, from: StoreId, to: StoreId) -> &BTreeSet<RegionId> {
        const NONE: &BTreeSet<RegionId> = &BTreeSet::new();
        self.by_transfer.get(&(from, to)).unwrap_or(NONE)
    }

    /// The regions that overlap `start`..`end`, in key order. An empty `end` is unbounded.
    pub(in crate::pd) fn in_range<'a>(
        &'a self,
        start: &'a Key,
        end: &'a Key,
    ) -> impl Iterator<Item = &'a RegionInfo> + 'a {
        // The last region that starts at or before `start` may reach into the range.
        let before = self.by_start.range(..=start).next_back();
        let after = self.by_start.range((Bound::Excluded(start), Bound::Unbounded));
        before
            .into_iter()
            .chain(after)
            .map(|(_, id)| &self.by_id[id])
            .skip_while(|info| !info.region.end.is_empty() && info.region.end <= *start)
            .take_while(|info| end.is_empty() || info.region.start < *end)
    }

    /// The previous and the next region, each only if it is directly adjacent.
    /// PD: `GetAdjacentRegions`.
    pub(in crate::pd) fn neighbours(&self, region: &Region) -> [Option<&RegionInfo>; 2] {
        let previous = self.by_start.range(..&region.start).next_back();
        let previous = previous.and_then(|(_, id)| self.by_id.get(id));
        let next = if region.end.is_empty() { None } else { self.by_start.get(&region.end) };
        let next = next.and_then(|id| self.by_id.get(id));
        [previous.filter(|info| info.region.end == region.start), next]
    }

    /// Caches a reported region, and drops those that it overlaps. Returns what has changed, or
    /// `None` if the report is stale. PD: `region.go:PreCheckPutRegion`.
    pub(in crate::pd) fn put(&mut self, info: RegionInfo) -> Option<RegionChange> {
        let overlapped = self.overlapped(&info.region);
        let cached = self.by_id.get(&info.id());
        // A cached region that is `replaceable` was only loaded from storage. It cannot refuse a
        // leader's heartbeat, only another region that is being loaded (and so has no leader).
        let can_refuse = |cached: &RegionInfo| !cached.replaceable || info.leader.is_none();
        // Unsafe recovery creates regions with the smallest epoch. They replace regions that are
        // lost for good, so PD lets them in.
        if self.is_stale(&info, cached, &overlapped, &can_refuse) && !info.recreated {
            return None;
        }

        let mut change = differences(cached, &info);
        for id in &overlapped {
            self.forget(*id);
        }
        change.evicted = overlapped;
        self.update_leader_indexes(&info);

        // The index by range and the stores' totals change only with the metadata or the size.
        let is_resized = |old: &RegionInfo| old.approximate_size_mib != info.approximate_size_mib;
        if change.meta || self.by_id.get(&info.id()).is_some_and(is_resized) {
            self.remove_from_ranges_and_totals(info.id());
            self.add_to_ranges_and_totals(&info);
        }
        self.by_id.insert(info.id(), info);
        Some(change)
    }

    /// Whether a report is older than a region from PD's storage, and than no other.
    pub(in crate::pd) fn is_stale_only_by_storage(&self, info: &RegionInfo) -> bool {
        let overlapped = self.overlapped(&info.region);
        let cached = self.by_id.get(&info.id());
        !info.recreated
            && self.is_stale(info, cached, &overlapped, &|cached| cached.is_stored)
            && !self.is_stale(info, cached, &overlapped, &|cached| !cached.is_stored)
    }

    /// Whether a report is older than `origin`, the same region in the cache (by version, conf_ver
    /// or term), or than a region that it overlaps (by version only). That happens if a heartbeat
    /// arrives late, or if a leader has not learned that its region was split or merged away.
    fn is_stale(
        &self,
        info: &RegionInfo,
        origin: Option<&RegionInfo>,
        overlapped: &[RegionId],
        can_refuse: &dyn Fn(&RegionInfo) -> bool,
    ) -> bool {
        let epoch = info.epoch();
        if let Some(origin) = origin
            && can_refuse(origin)
        {
            // Term 0 means that no leader has reported the region, so there is none to compare.
            let has_older_term = info.term > 0 && info.term < origin.term;
            let cached = origin.epoch();
            let has_older_epoch =
                epoch.version < cached.version || epoch.conf_ver < cached.conf_ver;
            if has_older_term || has_older_epoch {
                return true;
            }
        }
        let mut others = overlapped.iter().map(|id| &self.by_id[id]);
        others.any(|other| can_refuse(other) && epoch.version < other.epoch().version)
    }

    /// Finds the cached region to blame for refusing the heartbeat of `reported`: one that overlaps
    /// it, has a newer version, and was only loaded from storage (it has no leader). Each such
    /// region is returned only the first time, so that the refusal is announced once.
    pub(in crate::pd) fn first_refusal(&mut self, reported: &Region) -> Option<RegionId> {
        let is_in_the_way = |id: &RegionId| {
            let cached = &self.by_id[id];
            cached.leader.is_none() && reported.epoch.version < cached.epoch().version
        };
        let id = self.overlapped(reported).into_iter().find(is_in_the_way)?;
        let cached = self.by_id.get_mut(&id)?;
        if cached.has_refused {
            return None;
        }
        cached.has_refused = true;
        Some(id)
    }

    /// Forgets one region. PD: `RemoveRegionIfExist`.
    pub(in crate::pd) fn forget(&mut self, id: RegionId) {
        self.remove_from_leader_indexes(id);
        self.remove_from_ranges_and_totals(id);
        self.by_id.remove(&id);
    }

    /// Forgets everything. PD: `ResetRegionCache`.
    pub(in crate::pd) fn clear(&mut self) {
        *self = RegionTree::default();
    }

    /// Other regions whose range overlaps `region`.
    fn overlapped(&self, region: &Region) -> Vec<RegionId> {
        // Fast path: most heartbeats repeat the cached range, which overlaps no other in the cache.
        if self.by_id.get(&region.id).is_some_and(|cached| {
            cached.region.start == region.start && cached.region.end == region.end
        }) {
            return Vec::new();
        }
        self.in_range(&region.start, &region.end)
            .map(RegionInfo::id)
            .filter(|id| *id != region.id)
            .collect()
    }

    /// Updates `leaders_on` and `by_transfer` for a new report, before it replaces the cached one.
    fn update_leader_indexes(&mut self, info: &RegionInfo) {
        let id = info.id();
        // Most heartbeats change neither.
        let is_unchanged = self.by_id.get(&id).is_some_and(|cached| {
            cached.leader == info.leader && cached.leader_transfers().eq(info.leader_transfers())
        });
        if is_unchanged {
            return;
        }

        self.remove_from_leader_indexes(id);
        if let Some(leader) = info.leader {
            self.leaders_on.entry(leader.store).or_default().insert(id);
        }
        for transfer in info.leader_transfers() {
            self.by_transfer.entry(transfer).or_default().insert(id);
        }
    }

    fn remove_from_leader_indexes(&mut self, id: RegionId) {
        let Some(cached) = self.by_id.get(&id) else { return };
        if let Some(leader) = cached.leader {
            self.leaders_on.entry(leader.store).or_default().remove(&id);
        }
        for transfer in cached.leader_transfers() {
            self.by_transfer.entry(transfer).or_default().remove(&id);
        }
    }

    fn add_to_ranges_and_totals(&mut self, info: &RegionInfo) {
        for peer in &info.region.peers {
            let totals = self.totals.entry(peer.store).or_default();
            totals.regions += 1;
            totals.mib += info.approximate_size_mib;
        }
        let displaced = self.by_start.insert(info.region.start.clone(), info.id());
        assert!(displaced.is_none(), "region {} starts where {displaced:?} does", info.id());
    }

    fn remove_from_ranges_and_totals(&mut self, id: RegionId) {
        let Some(info) = self.by_id.get(&id) else {
            return;
        };
        self.by_start.remove(&info.region.start);
        for peer in &info.region.peers {
            let totals = self.totals.get_mut(&peer.store).expect("counted when it was inserted");
            assert!(totals.regions > 0, "store {} holds no region", peer.store);
            totals.regions -= 1;
            totals.mib -= info.approximate_size_mib;
        }
    }
}

/// Compares a heartbeat with `origin`, the cached region if there is one: PD persists and rechecks
/// only what has changed. The caller fills in `evicted`. PD: `region.go:GenerateRegionGuideFunc`.
fn differences(origin: Option<&RegionInfo>, info: &RegionInfo) -> RegionChange {
    let Some(origin) = origin else {
        return RegionChange {
            meta: true,
            leader: info.leader.is_some(),
            health: false,
            newly_down: info.down_peers.iter().map(|(peer, _)| *peer).collect(),
            evicted: Vec::new(),
        };
    };
    let newly_down: Vec<Peer> = info
        .down_peers
        .iter()
        .map(|(peer, _)| *peer)
        .filter(|peer| !origin.is_down(peer.id))
        .collect();
    let still_down = info.down_peers.len() - newly_down.len();
    let some_recovered = still_down < origin.down_peers.len();
    RegionChange {
        meta: origin.region != info.region,
        leader: origin.leader.map(|peer| peer.id) != info.leader.map(|peer| peer.id),
        health: !newly_down.is_empty()
            || some_recovered
            || origin.pending_peers != info.pending_peers,
        newly_down,
        evicted: Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pd::testing::{heartbeat, key, region};

    fn reported(region: Region, term: u64) -> RegionInfo {
        RegionInfo::reported(heartbeat(&region, term), Millis::ZERO)
    }

    #[test]
    fn the_index_of_transfers_follows_leaders_and_health() {
        let mut tree = RegionTree::default();
        let mut info = reported(region(1, "a", "b", &[(11, 1), (12, 2), (13, 3), (14, 501)]), 1);
        let targets = |tree: &RegionTree, from: u64| -> Vec<u64> {
            let is_target = |to: &u64| !tree.transferable(StoreId(from), StoreId(*to)).is_empty();
            [1, 2, 3, 501].into_iter().filter(|to| *to != from).filter(is_target).collect()
        };
        tree.put(info.clone());
        assert_eq!(targets(&tree, 1), [2, 3]);

        info.pending_peers.push(info.region.peers[2]);
        tree.put(info.clone());
        assert_eq!(targets(&tree, 1), [2]);

        info.leader = Some(info.region.peers[1]);
        tree.put(info);
        assert_eq!((targets(&tree, 1), targets(&tree, 2)), (vec![], vec![1]));

        tree.forget(RegionId(1));
        assert!(targets(&tree, 2).is_empty());
    }

    #[test]
    fn a_heartbeat_with_an_older_epoch_or_term_is_stale() {
        let mut tree = RegionTree::default();
        let mut newer = region(1, "a", "b", &[(11, 1)]);
        newer.epoch = RegionEpoch { version: 3, conf_ver: 5 };
        assert!(tree.put(reported(newer.clone(), 7)).expect("new").meta);
        for epoch in [(2, 5), (3, 4), (4, 4)] {
            let mut older = newer.clone();
            older.epoch = RegionEpoch { version: epoch.0, conf_ver: epoch.1 };
            assert_eq!(tree.put(reported(older, 9)), None, "{epoch:?}");
        }
        assert_eq!(tree.put(reported(newer.clone(), 6)), None);
        assert!(!tree.put(reported(newer, 8)).expect("a newer term").needs_check());
    }

    #[test]
    fn a_newer_region_evicts_what_it_overlaps_and_an_older_one_is_refused() {
        let mut tree = RegionTree::default();
        tree.put(reported(region(1, "a", "c", &[(11, 1), (12, 2)]), 5)).expect("new");
        tree.put(reported(region(2, "c", "e", &[(21, 1)]), 5)).expect("new");
        let mut old = region(3, "b", "d", &[(31, 3)]);
        old.epoch.version = 1;
        assert_eq!(tree.put(reported(old.clone(), 9)), None);
        old.epoch.version = 9;
        let change = tree.put(reported(old, 9)).expect("newer");
        assert_eq!(change.evicted, [RegionId(1), RegionId(2)]);
        assert_eq!([1, 2, 3].map(|id| tree.count_on(StoreId(id))), [0, 0, 1]);
    }

    #[test]
    fn a_recreated_region_passes_in_spite_of_its_small_epoch() {
        let mut tree = RegionTree::default();
        tree.put(reported(region(1, "a", "c", &[(11, 1)]), 9)).expect("new");
        let mut recreated = region(2, "a", "b", &[(21, 2)]);
        recreated.epoch = RegionEpoch { version: 1, conf_ver: 1 };
        let change = tree.put(reported(recreated, 6)).expect("recreated");
        assert_eq!(change.evicted, [RegionId(1)]);
    }

    #[test]
    fn a_range_query_starts_with_the_region_that_contains_its_start() {
        let mut tree = RegionTree::default();
        for (id, start, end) in [(1, "", "b"), (2, "b", "d"), (3, "d", "f"), (4, "f", "")] {
            tree.put(reported(region(id, start, end, &[(id * 10, 1)]), 5)).expect("new");
        }
        let ids = |start, end| -> Vec<u64> {
            tree.in_range(&key(start), &key(end)).map(|info| info.id().0).collect()
        };
        assert_eq!(ids("c", "e"), [2, 3]);
        assert_eq!(ids("b", "d"), [2]);
        assert_eq!(ids("e", ""), [3, 4]);
        assert_eq!(ids("", "b"), [1]);
    }
}
