//! Describes the simulated cluster as [`Facts`], the input of the health rules. Facts can also be
//! read from the files and logs of a real cluster. The simulation sees its state directly, so the
//! fields that only serve to interpret such files stay empty or false.
//!
//! Start reading at [`Cluster::facts`]. The other files tell transient states from faults.

mod range_changes;
mod routine;
mod startup;

use std::borrow::Cow;

use super::Cluster;
use crate::base::ids::{PeerId, RegionId, TableId};
use crate::base::region::{Key, Peer, Region};
use crate::base::sorted::{SortedSet, StableSort};
use crate::base::store::{Engine, StoreMeta};
use crate::health::recovery::RecoveryAssessment;
use crate::health::{
    Facts, FailedLookup, LeaderState, MessageLosses, PdMismatch, PeerFacts, ProcessState,
    RecoveryFacts, RegionFacts, RoutineFacts, SchedulingFacts, SpaceState, StoreFacts,
    StoreRecordState, TableFacts,
};
use crate::pd::records::region_tree::RegionInfo;
use crate::pd::records::store_load::is_low_space;
use crate::pd::unsafe_recovery::StoreProgress;
use crate::proto::command::Halt;
use crate::proto::fault::{Fault, Node};
use crate::proto::health::{HealthIssue, HealthScope};
use crate::tidb::Table;
use crate::tikv::raftstore::{PeerFsm, Store};

impl Cluster {
    /// The issues that make it unsafe to change a table's replicas now. Empty if the table is
    /// healthy; `None` if there is no such table.
    pub fn health(&self, table: &str) -> Option<Vec<HealthIssue>> {
        Some(self.health_of(HealthScope::Table(self.tidb.table(table)?.id)))
    }

    /// Everything that is wrong within `scope`: see [`Facts::issues`].
    pub fn health_of(&self, scope: HealthScope) -> Vec<HealthIssue> {
        self.facts().issues(scope)
    }

    /// The unsafe recovery that gives up every store that is stopped now.
    pub fn recovery_of_stopped(&self) -> RecoveryAssessment {
        let facts = self.facts();
        RecoveryAssessment::new(&facts, &facts.failed_stores())
    }

    /// The cluster's current state, for the health rules.
    pub fn facts(&self) -> Facts<'_> {
        let (regions, peers) = self.region_facts();
        let mut facts = self.facts_without_tables(regions, peers);

        facts.tables = self.tidb.tables().map(table_facts).collect();
        facts.tables.stable_sort_by_key(|table| table.id);
        // TiDB keeps the definitions of its tables under the prefix `m`.
        if !facts.tables.is_empty() {
            facts.metadata_ranges.push((Key::new(b"m"), Key::new(b"n")));
        }
        mark_tables_without_learner(&mut facts);

        self.add_first_elections(&mut facts);
        self.add_routine_work(&mut facts);
        facts
    }

    /// The part of [`Cluster::facts`] that decides whether the leaders of some Regions take writes.
    /// Its cost does not grow with the other Regions and tables.
    pub(super) fn facts_of_regions<'a>(
        &'a self,
        infos: impl Iterator<Item = &'a RegionInfo>,
    ) -> Facts<'a> {
        let mut regions = Vec::new();
        let mut members = Vec::new();
        for info in infos {
            let peers: Vec<_> = self.stores().filter_map(|store| store.peer(info.id())).collect();
            regions.push(self.describe_region(&peers, Some(info), &mut members));
        }
        self.facts_without_tables(regions, members)
    }

    /// Adds PD, the stores and the network to the facts of some Regions and their members.
    fn facts_without_tables<'a>(
        &'a self,
        mut regions: Vec<RegionFacts<'a>>,
        mut peers: Vec<(PeerId, PeerFacts)>,
    ) -> Facts<'a> {
        // A merged Region is gone, even if some stores have yet to apply the merge.
        if peers.iter().any(|(_, peer)| peer.is_absent) {
            regions.retain(|listed| !self.is_merged_away(listed.region));
        }
        peers.stable_sort_by_key(|(peer, _)| *peer);

        let members = self.pd.members();
        Facts {
            behaviors: Some(self.behaviors()),
            is_pd_serving: Some(self.pd.is_serving()),
            // Only during an orderly change of its leader does PD give timestamps without serving.
            is_pd_handing_over: self.pd.gives_timestamps() && !self.pd.is_serving(),
            pd_members: Some((members.running().count(), members.all().count())),
            stores: self
                .stores
                .values()
                .map(|store| (store.id(), self.store_facts(store)))
                .collect(),
            regions,
            metadata_ranges: Vec::new(),
            peers: peers.into_iter().collect(),
            tables: Vec::new(),
            rules: Cow::Borrowed(self.pd.rule_set()),
            max_replicas: Some(self.pd.max_replicas()),
            scheduling: self.scheduling_facts(),
            recovery: Some(self.recovery_facts()),
            cut_links: self.cut_link_ends(),
            message_losses: self.message_losses(),
            routine: RoutineFacts::default(),
            failed_lookups: self.stores.values().flat_map(failed_lookups).collect(),

            // All lists are complete, and no evidence has to come from logs.
            knows_stores: true,
            knows_tombstones: true,
            knows_regions: true,
            knows_tiflash: true,
            knows_rules: true,
            knows_logs: true,
            log_matches: Some(&[]),

            // Only for a real cluster's files. `now_ms` dates log lines, and `has_pd_leader`
            // overrides a wrong count of PD's members.
            now_ms: None,
            has_pd_leader: false,
            is_pd_new: false,
            node_states: SortedSet::new(),
            down_node_roles: Vec::new(),
            given_up_stores: Vec::new(),
            running_given_up_stores: Vec::new(),
            deployed_given_up_nodes: Vec::new(),
            stores_sharing_addresses: Vec::new(),
            nodes_to_prune: Vec::new(),
            do_settings_disagree: false,
            leftover_tiflash_rules: Vec::new(),
            stores_left_empty: Vec::new(),
            stores_without_rule: Vec::new(),
            stores_with_stuck_work: Vec::new(),
            do_pd_members_differ: false,
            has_no_regions: false,
            has_region_gaps: false,
            has_lasting_gaps: false,
            is_isolation_ignored: false,
        }
    }

    /// A store's metadata as PD records it, including labels that were set with pd-ctl. Without a
    /// record, the store's own configuration.
    pub fn store_meta<'a>(&'a self, store: &'a Store) -> &'a StoreMeta {
        self.pd.stores().get(&store.id()).map_or(store.meta(), |record| &record.meta)
    }

    pub fn space(&self, store: &Store) -> SpaceState {
        let disk = self.ctx.disks.space(store.id(), store.used_mib());
        SpaceState::from_disk(disk, store.meta().engine, self.pd.is_low_space(store.id()))
    }

    /// Combines PD's record of a store with the true state of its process and disk.
    fn store_facts<'a>(&'a self, store: &'a Store) -> StoreFacts<'a> {
        let id = store.id();
        let now = self.ctx.now;
        let record = self.pd.stores().get(&id);
        let process = self.process_state(store);
        let disk = self.ctx.disks.space(id, store.used_mib());
        // PD does not call a store with few Regions low on space. This fact is about the ratio
        // alone, so pass a Region count for which that exception never applies.
        let region_count = || u64::MAX;
        let is_past_space_ratio =
            is_low_space(disk, self.pd.config().low_space_ratio, region_count);
        StoreFacts {
            meta: self.store_meta(store),
            record: record.map_or(StoreRecordState::Missing, |record| {
                StoreRecordState::Status(record.status(now))
            }),
            is_connected: Some(record.is_some_and(|record| !record.is_disconnected(now))),
            silent_ms: record.and_then(|record| record.last_heartbeat).map(|time| now.since(time)),
            is_destroyed: record.is_some_and(|record| record.physically_destroyed),
            process: Some(process),
            space: Some(self.space(store)),
            is_past_space_ratio,
            slow_score: Some(self.slow_score(id)),
            // Only a real cluster's files give these.
            is_compute: false,
            started_ms: None,
            region_count: None,
            version: None,
        }
    }

    fn process_state(&self, store: &Store) -> ProcessState {
        if !store.is_running() {
            if store.waits_for_pd() { ProcessState::WaitingForPd } else { ProcessState::Stopped }
        } else if self.is_paused(store.id()) {
            ProcessState::Paused
        } else if self.ctx.machines.is_apply_paused(store.id()) {
            ProcessState::NotApplying
        } else {
            ProcessState::Running
        }
    }

    /// The facts of every Region that a running store or PD knows, in key order. The list has the
    /// facts of the members, but only of those about which there is something to report.
    fn region_facts(&self) -> (Vec<RegionFacts<'_>>, Vec<(PeerId, PeerFacts)>) {
        // Describe the Regions that have running peers. Sorting groups the peers by Region.
        let mut running: Vec<&PeerFsm> = self.stores.values().flat_map(Store::peers).collect();
        running.stable_sort_by_key(|peer| peer.region_id());
        let mut regions = Vec::new();
        let mut members = Vec::new();
        for peers in running.chunk_by(|a, b| a.region_id() == b.region_id()) {
            let id = peers[0].region_id();
            let info = self.pd.region(id);
            if info.is_some() || !self.is_left_over(id) {
                regions.push(self.describe_region(peers, info, &mut members));
            }
        }

        // Add the Regions that only PD knows. Skip obsolete ones: old records that PD has loaded
        // from its storage, and whose keys another Region with a leader has taken over.
        for info in self.pd.regions() {
            let has_running_peer =
                running.binary_search_by_key(&info.id(), |peer| peer.region_id()).is_ok();
            // A record has no leader until a heartbeat of the Region confirms it.
            let is_obsolete = || info.leader.is_none() && self.has_leader_in(&info.region);
            if !has_running_peer && !is_obsolete() {
                regions.push(self.describe_region(&[], Some(info), &mut members));
            }
        }

        // Regions that have only uninitialized peers have no range yet, and come last.
        regions
            .stable_sort_by_key(|facts| (!facts.has_range, &facts.region.start, facts.region.id));
        (regions, members)
    }

    /// The facts of one Region, from its running `peers` and PD's record `info`. Also appends the
    /// facts of its members to `members`, except for members with nothing to report.
    fn describe_region<'a>(
        &self,
        peers: &[&'a PeerFsm],
        info: Option<&'a RegionInfo>,
        members: &mut Vec<(PeerId, PeerFacts)>,
    ) -> RegionFacts<'a> {
        let leaders = peers.iter().copied().filter(|peer| peer.is_leader());
        let leader = leaders.max_by_key(|peer| peer.term());
        let region = best_region_copy(leader, peers, info);

        // PD's record has a leader only once a heartbeat has reported the Region. A record without
        // one was merely loaded from PD's storage.
        let reported = info.filter(|info| info.leader.is_some());
        let operator = self.pd.operator(region.id).map(|operator| operator.name);
        let is_changing = operator.is_some() && leader.is_some();
        for member in &region.peers {
            let facts = self.peer_facts(region, *member, peers, reported, is_changing);
            if facts != PeerFacts::default() {
                members.push((member.id, facts));
            }
        }

        RegionFacts {
            region,
            has_range: !region.peers.is_empty(),
            leader: match leader {
                Some(leader) if leader.force_leader().is_some() => LeaderState::Forced,
                Some(leader) => LeaderState::Elected(leader.store()),
                None => LeaderState::None,
            },
            pd_mismatch: self.pd_mismatch(region, reported, leader.is_some()),
            has_operator: operator.is_some(),
            operator,
        }
    }

    /// The facts of one member, from the Region's `running` peers and PD's `info`. `is_changing`
    /// says whether the Region's leader is executing an operator.
    fn peer_facts(
        &self,
        region: &Region,
        member: Peer,
        running: &[&PeerFsm],
        info: Option<&RegionInfo>,
        is_changing: bool,
    ) -> PeerFacts {
        let peer = running.iter().find(|peer| peer.id() == member.id);
        // A member is absent only if its store runs without it: a stopped one may still have it.
        let store_without_peer = match peer {
            Some(_) => None,
            None => self.stores.get(&member.store).filter(|store| store.is_running()),
        };
        let awaits_split = store_without_peer.is_some() && self.awaits_split(region, member);
        let is_absent = store_without_peer.is_some() && !awaits_split;
        let is_destroyed = store_without_peer.is_some_and(|store| {
            store.peer(region.id).is_none() && store.tombstone_of(region.id) == Some(member.id)
        });
        // An operator adds the member first. Its store creates the peer with the first message.
        let is_being_added = is_absent && is_changing && !is_destroyed;

        let down =
            info.and_then(|info| info.down_peers.iter().find(|(down, _)| down.id == member.id));
        PeerFacts {
            down_s: down.map(|(_, seconds)| *seconds),
            is_pending: info.is_some_and(|info| info.is_pending(member.id)),
            is_empty: awaits_split
                || is_being_added
                || peer.is_some_and(|peer| !peer.is_initialized()),
            is_absent,
            is_destroyed,
            // The simulation has no witnesses, and no doubt about its own state.
            is_witness: false,
            is_in_doubt: false,
        }
    }

    /// How PD's copy `info` differs from the true `region`, if it does. An outdated copy counts
    /// only if the Region has a leader, because only a leader sends the heartbeats that update it.
    fn pd_mismatch<'a>(
        &self,
        region: &Region,
        info: Option<&'a RegionInfo>,
        has_leader: bool,
    ) -> Option<PdMismatch<'a>> {
        let Some(info) = info else {
            if has_leader && let Some(blocker) = self.region_blocking_heartbeats(region) {
                return Some(PdMismatch::RefusedFor(blocker));
            }
            return Some(PdMismatch::Unreported);
        };
        let agrees = info.epoch() == region.epoch && info.region.peers == region.peers;
        (has_leader && !agrees).then_some(PdMismatch::Outdated(&info.region.epoch))
    }

    /// The obsolete Region because of which PD rejects the heartbeats of `region` as stale, if
    /// there is one. PD: `region.go:PreCheckPutRegion`.
    fn region_blocking_heartbeats(&self, region: &Region) -> Option<RegionId> {
        // PD rejects a heartbeat if it knows an overlapping Region with a higher version. A record
        // without a leader was loaded from PD's storage, and no heartbeat has confirmed it.
        let mut overlapping = self.pd.regions_in(&region.start, &region.end);
        let blocker = overlapping
            .find(|info| info.leader.is_none() && info.epoch().version > region.epoch.version)?;
        let is_obsolete = !self.has_peer(blocker.id());
        is_obsolete.then_some(blocker.id())
    }

    /// The settings of PD that can stop it from scheduling.
    fn scheduling_facts(&self) -> SchedulingFacts {
        let config = self.pd.config();
        SchedulingFacts {
            leader_limit: Some(config.leader_schedule_limit),
            region_limit: Some(config.region_schedule_limit),
            replica_limit: Some(config.replica_schedule_limit),
            is_halted: Some(self.pd.halt() == Halt::Halted),
            has_evict_leader: Some(self.pd.evicting_since().is_some()),
            evicted_stores: self.pd.evicted_stores().collect(),
            // These findings are only for a real cluster's files.
            missing_balancers: Vec::new(),
            paused_schedulers: Vec::new(),
            slow_evicted_stores: Vec::new(),
        }
    }

    /// The stage of PD's unsafe recovery, and the stores whose reports it waits for.
    fn recovery_facts(&self) -> RecoveryFacts {
        let recovery = self.pd.recovery();
        let awaited =
            recovery.progress().filter(|(_, progress)| *progress != StoreProgress::Reported);
        RecoveryFacts {
            stage: recovery.stage(),
            awaited_stores: awaited.map(|(store, _)| store).collect(),
            // The rest is only filled in from a real cluster's files. In the simulation, PD's
            // records show which stores can be named.
            elapsed_ms: None,
            named_stores: Vec::new(),
            destroyed_learner_regions: Vec::new(),
            affected_tables: Vec::new(),
            blocking_stores: Vec::new(),
            affects_metadata: false,
            has_created_empty_regions: false,
        }
    }

    /// The messages that never arrive although their link is not cut.
    pub fn message_losses(&self) -> MessageLosses {
        let mut missing_addresses = SortedSet::new();
        for FailedLookup { by, target, is_blacklisted } in self.stores().flat_map(failed_lookups) {
            // A retry can succeed at any moment, unless PD has no record of its target.
            let is_lasting = is_blacklisted || !self.pd.stores().contains_key(&target);
            if is_lasting && self.store(target).is_some_and(Store::is_running) {
                missing_addresses.insert((by, target));
            }
        }
        MessageLosses { total_drops: self.ctx.network.total_drops(), missing_addresses }
    }

    /// The links that are cut in at least one direction, each with its smaller end first.
    fn cut_link_ends(&self) -> SortedSet<(Node, Node)> {
        let mut cuts = SortedSet::new();
        for fault in self.ctx.network.faults() {
            if let Fault::Cut(links) = fault {
                cuts.extend(links.directed_pairs().map(|(a, b)| (a.min(b), a.max(b))));
            }
        }
        cuts
    }
}

/// The most trustworthy copy of a Region's metadata: that of its `leader`, or else of the newest of
/// its running `peers`, or else PD's record `info`.
fn best_region_copy<'a>(
    leader: Option<&'a PeerFsm>,
    peers: &[&'a PeerFsm],
    info: Option<&'a RegionInfo>,
) -> &'a Region {
    let best_peer = leader.or(peers.iter().copied().max_by_key(|peer| peer.region().epoch));
    let on_store = best_peer.map(|peer| &**peer.region());
    // An uninitialized peer knows no members yet, so its copy is the last resort.
    let initialized = on_store.filter(|region| !region.peers.is_empty());
    let at_pd = info.map(|info| &*info.region);
    initialized.or(at_pd).or(on_store).expect("a store or PD has the Region")
}

fn table_facts(table: &Table) -> TableFacts {
    TableFacts {
        tiflash_replicas: Some(table.replica_count.max(table.held_replica_count.unwrap_or(0))),
        is_tiflash_ready: Some(!table.awaits_tiflash()),
        ..TableFacts::new(table.id)
    }
}

/// Marks a table's TiFlash replica as not ready if one of its Regions has no member on TiFlash.
/// TiDB itself calls the replica ready until it next polls the progress.
fn mark_tables_without_learner(facts: &mut Facts<'_>) {
    let mut without_learner: SortedSet<TableId> = SortedSet::new();
    for listed in &facts.regions {
        let mut peers = listed.region.peers.iter();
        if !peers.any(|peer| facts.engine(peer.store) == Some(Engine::TiFlash)) {
            without_learner.extend(facts.tiflash_tables_of(listed).map(|table| table.id));
        }
    }
    for table in facts.tables.iter_mut().filter(|table| without_learner.contains(&table.id)) {
        table.is_tiflash_ready = Some(false);
    }
}

/// The stores whose address `store` keeps failing to look up at PD, and those that it has
/// blacklisted, which means that it no longer tries to connect to them.
fn failed_lookups(store: &Store) -> Vec<FailedLookup> {
    if !store.is_running() {
        return Vec::new();
    }
    let by = store.id();
    let loops = store.client().connections().filter(|(_, task)| task.is_resolve_loop());
    let retried =
        loops.map(|(id, _)| FailedLookup { by, target: id.target, is_blacklisted: false });
    let blacklist = store.client().blacklist();
    let blacklisted = blacklist.map(|target| FailedLookup { by, target, is_blacklisted: true });
    retried.chain(blacklisted).collect()
}
