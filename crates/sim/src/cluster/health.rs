//! The health check: what an operator should look at before a table's replicas are changed.
//!
//! It asks PD, every leader and nothing else, and changes nothing. Proposed for tikv#18440, where
//! a replica change met members that were left over from a recovery.

use std::sync::Arc;

use super::Cluster;
use super::invariants::holes;
use crate::base::ids::{RegionId, StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::base::sorted::SortedSet;
use crate::base::store::{DISCONNECTED_AFTER, StoreState, StoreStatus};
use crate::pd::region_tree::RegionInfo;
use crate::pd::stores::StoreRecord;
use crate::proto::health::{HealthIssue, Scope};
use crate::tidb::clients::newest_regions;
use crate::tikv::raftstore::{PeerFsm, Store};

impl Cluster {
    /// What speaks against changing a table's replicas now; empty if the table is healthy, `None`
    /// if there is no such table.
    pub fn health(&self, table: &str) -> Option<Vec<HealthIssue>> {
        Some(self.health_of(Scope::Table(self.tidb.table(table)?.id)))
    }

    /// Everything that is wrong within `scope`: first what concerns the whole cluster, then region
    /// by region in the order of their keys. Empty if it is healthy.
    pub fn health_of(&self, scope: Scope) -> Vec<HealthIssue> {
        if !self.pd.is_serving() {
            return vec![HealthIssue::PdSilent];
        }
        let regions = match scope {
            Scope::Table(table) => self.regions_of(table),
            Scope::Region(region) => self.any_region(region).into_iter().collect(),
            Scope::Store(store) => self.regions_with_member_on(store),
        };
        let mut issues = Vec::new();
        let stage = self.pd.recovery().stage();
        if stage.is_running() {
            issues.push(HealthIssue::RecoveryRuns(stage));
        }
        let records = self.pd.stores();
        match scope {
            Scope::Table(table) => {
                issues.extend(records.values().filter_map(|record| self.heartbeat_issue(record)));
                let is_covered = is_covered(table, &regions);
                issues.extend((!is_covered).then_some(HealthIssue::RowsWithoutRegion));
            }
            Scope::Region(_) => {}
            Scope::Store(id) => {
                issues.extend(records.get(&id).and_then(|record| self.heartbeat_issue(record)));
            }
        }
        self.add_stores_at_risk(&mut issues);
        let has_members = |store: &StoreId| regions.iter().any(|at| at.peer_on(*store).is_some());
        issues.extend(self.full_stores().filter(has_members).map(HealthIssue::DiskFull));
        let operators = regions.iter().filter_map(|region| self.pd.operator(region.id));
        issues.extend(operators.map(|operator| HealthIssue::OperatorUnderWay {
            region: operator.region,
            name: operator.name,
        }));
        regions.iter().for_each(|region| self.check_region(region, &mut issues));
        if let Scope::Store(store) = scope {
            issues.retain(|issue| issue.is_of(store));
            // As long as something is wrong there, they may have a reason to look it up.
            issues.extend(self.looked_up_in_vain(store).filter(|_| issues.is_empty()));
        }
        issues
    }

    /// PD counts on the store and does not hear it.
    fn heartbeat_issue(&self, record: &StoreRecord) -> Option<HealthIssue> {
        let silent_ms = record.last_heartbeat.map(|at| self.ctx.now.since(at));
        let is_silent = silent_ms.is_none_or(|ms| DISCONNECTED_AFTER < ms);
        let is_stale = record.state != StoreState::Tombstone && is_silent;
        is_stale.then_some(HealthIssue::HeartbeatStale { store: record.meta.id, silent_ms })
    }

    /// The first store that looks up the address of this one without end: they are restarted one
    /// after the other.
    fn looked_up_in_vain(&self, store: StoreId) -> Option<HealthIssue> {
        let looks_up = |by: &&Store| {
            by.is_running() && by.client().connections_to(store).any(|to| 0 < to.failures)
        };
        let by = self.stores.values().find(looks_up).map(Store::id)?;
        let is_known = self.pd.stores().contains_key(&store);
        (!is_known).then_some(HealthIssue::LookedUpInVain { by, store })
    }

    fn add_stores_at_risk(&self, issues: &mut Vec<HealthIssue>) {
        let is_offline = |record: &&StoreRecord| {
            record.state == StoreState::Offline
                && !record.physically_destroyed
                && self.stores.get(&record.meta.id).is_some_and(|store| store.is_running())
        };
        let mut offline = self.pd.stores().values().filter(is_offline).peekable();
        let recovers = || self.pd.recovery().stage().is_running();
        if offline.peek().is_some() && (recovers() || !self.missing_voters().is_empty()) {
            issues.extend(offline.map(|record| HealthIssue::OfflineStoreAtRisk(record.meta.id)));
        }
    }

    /// The regions that PD or a running store has in the range of the table's rows, by that range.
    fn regions_of(&self, table: TableId) -> Vec<Arc<Region>> {
        let (start, end) = rows_of(table);
        let holds =
            |region: &Region| region.start < end && (region.end.is_empty() || start < region.end);
        let known = self.pd.regions_in(&start, &end).map(|info| &info.region);
        self.newest_by_range(known.chain(self.held_regions().filter(|region| holds(region))))
    }

    /// The regions with a member on a store, by their range, wherever one is known.
    fn regions_with_member_on(&self, store: StoreId) -> Vec<Arc<Region>> {
        let has_member = |region: &Region| region.peers.iter().any(|peer| peer.store == store);
        let known = self.pd.regions().map(|info| &info.region).chain(self.held_regions());
        let mut regions = self.newest_by_range(known.filter(|region| has_member(region)));
        regions.retain(|region| has_member(region));
        regions
    }

    /// What the peers on running stores take for their region.
    fn held_regions(&self) -> impl Iterator<Item = &Arc<Region>> {
        let peers = self.stores.values().flat_map(|store| store.peers());
        peers.filter(|peer| peer.is_initialized()).map(PeerFsm::region)
    }

    fn newest_by_range<'a>(
        &self,
        found: impl Iterator<Item = &'a Arc<Region>>,
    ) -> Vec<Arc<Region>> {
        let mut by_range = SortedSet::new();
        by_range.extend(found.map(|region| (region.start.clone(), region.id)));
        let mut seen = SortedSet::new();
        let ids = by_range.into_iter().map(|(_, id)| id).filter(|id| seen.insert(*id));
        ids.filter_map(|id| self.any_region(id)).collect()
    }

    /// A region as its leader has it, or else its most advanced peer, or else PD.
    fn any_region(&self, id: RegionId) -> Option<Arc<Region>> {
        let cached = || self.pd.region(id).map(|info| &info.region);
        self.newest_region(id).or_else(cached).cloned()
    }

    fn check_region(&self, members: &Region, issues: &mut Vec<HealthIssue>) {
        let region = members.id;
        let leader = self.leader_of(region);
        // What PD loaded from its own storage, and no leader has reported since, is no knowledge.
        let info = self.pd.region(region).filter(|info| info.leader.is_some());
        if leader.is_none() {
            if info.is_none() && self.is_replaced(members) {
                return;
            }
            issues.push(self.no_leader(members));
        }
        match (info, leader) {
            (None, Some(leader)) if let Some(by) = self.refused_for(leader.region()) => {
                issues.push(HealthIssue::RefusedByPd { region, by });
            }
            (None, _) => issues.push(HealthIssue::UnknownToPd(region)),
            (Some(info), Some(leader)) if !agree(info, leader) => {
                issues.push(HealthIssue::Disagreement {
                    region,
                    pd: info.epoch(),
                    leader: leader.region().epoch,
                })
            }
            (Some(_), _) => {}
        }
        let peers = members.peers.iter();
        issues.extend(peers.filter_map(|peer| self.member_issue(info, region, *peer)));
    }

    /// The region, only read from PD's storage, for which PD takes the heartbeats of this one for
    /// stale. PD: `region.go:PreCheckPutRegion`.
    fn refused_for(&self, region: &Region) -> Option<RegionId> {
        let mut overlapping = self.pd.regions_in(&region.start, &region.end);
        let refuses = |info: &&RegionInfo| {
            info.leader.is_none() && region.epoch.version < info.epoch().version
        };
        overlapping.find(refuses).map(RegionInfo::id).filter(|by| !self.has_peer(*by))
    }

    /// Whether no store has the region any more, and another one is led in its place.
    fn is_replaced(&self, old: &Region) -> bool {
        !self.has_peer(old.id) && self.has_leader_in(old)
    }

    /// Whether some region is led that has keys of this one.
    pub(super) fn has_leader_in(&self, region: &Region) -> bool {
        let mut peers = self.stores.values().flat_map(|store| store.peers());
        peers.any(|peer| peer.is_leader() && peer.region().overlaps(region))
    }

    fn has_peer(&self, region: RegionId) -> bool {
        self.stores.values().any(|store| store.peer(region).is_some())
    }

    /// What is wrong with a member: the first of a store that is not Up, down, pending, since the
    /// fix for that one fixes the others.
    fn member_issue(
        &self,
        info: Option<&RegionInfo>,
        region: RegionId,
        peer: Peer,
    ) -> Option<HealthIssue> {
        let status = self.pd.stores().get(&peer.store).map(|record| record.status(self.ctx.now));
        if status != Some(StoreStatus::Up) {
            return Some(HealthIssue::StoreNotUp { region, peer, status });
        }
        let info = info?;
        if let Some((_, seconds)) = info.down_peers.iter().find(|(down, _)| down.id == peer.id) {
            return Some(HealthIssue::PeerDown { region, peer, seconds: *seconds });
        }
        info.is_pending(peer.id).then_some(HealthIssue::PeerPending { region, peer })
    }

    /// The issue of a region without leader: which voters do not run, and whether the rest are a
    /// majority.
    fn no_leader(&self, region: &Region) -> HealthIssue {
        let runs = |peer: &Peer| {
            let store = self.stores.get(&peer.store).filter(|store| store.is_running());
            let here = store.and_then(|store| store.peer(region.id));
            here.is_some_and(|here| here.id() == peer.id)
        };
        let has_quorum = |counts: fn(PeerRole) -> bool| {
            let half: Vec<&Peer> = region.peers.iter().filter(|peer| counts(peer.role)).collect();
            half.len() < 2 * half.iter().filter(|peer| runs(peer)).count()
        };
        let incoming = |role| matches!(role, PeerRole::Voter | PeerRole::IncomingVoter);
        let outgoing = |role| matches!(role, PeerRole::Voter | PeerRole::DemotingVoter);
        let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        HealthIssue::NoLeader {
            region: region.id,
            stopped: voters.filter(|peer| !runs(peer)).map(|peer| peer.store).collect(),
            quorum_lost: !has_quorum(incoming) || !has_quorum(outgoing),
        }
    }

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
        regions.sort_by_key(|region| std::cmp::Reverse(region.epoch.version));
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

    /// The stores whose voters do not answer, in regions that have lost their majority; empty where
    /// none has.
    pub(super) fn missing_voters(&self) -> SortedSet<StoreId> {
        let mut missing = SortedSet::new();
        for region in self.known_leaderless() {
            if let HealthIssue::NoLeader { stopped, quorum_lost: true, .. } =
                self.no_leader(&region)
            {
                missing.extend(stopped);
            }
        }
        missing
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

/// The keys of a table's rows.
fn rows_of(table: TableId) -> (Key, Key) {
    (Key::record_prefix(table), Key::table_prefix(TableId(table.0 + 1)))
}

/// Whether each row of the table belongs to one of these regions.
fn is_covered(table: TableId, regions: &[Arc<Region>]) -> bool {
    let (start, end) = rows_of(table);
    let holes = holes(regions.iter().map(|region| (region.start.clone(), region.end.clone())));
    holes.iter().all(|(from, to)| end <= *from || !to.is_empty() && *to <= start)
}

fn agree(info: &RegionInfo, leader: &PeerFsm) -> bool {
    info.epoch() == leader.region().epoch && info.region.peers == leader.region().peers
}
