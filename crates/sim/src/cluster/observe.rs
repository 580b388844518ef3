//! The simulated cluster as [`Facts`] for the health rules. Every fact is known.

use std::borrow::Cow;

use super::Cluster;
use crate::base::ids::{PeerId, RegionId};
use crate::base::region::{Key, Peer, Region};
use crate::base::sorted::{Order, SortedMap, SortedSet};
use crate::base::store::StoreMeta;
use crate::health::recovery::Recovery;
use crate::health::{
    Facts, InPd, Leader, Lookup, PeerFacts, Process, Record, RecoveryFacts, RegionFacts,
    Scheduling, Space, StoreFacts, TableFacts,
};
use crate::pd::region_tree::RegionInfo;
use crate::pd::store_load::is_low_space;
use crate::pd::unsafe_recovery::StoreProgress;
use crate::proto::command::Halt;
use crate::proto::fault::{Fault, Node};
use crate::proto::health::{HealthIssue, Scope};
use crate::tidb::Table;
use crate::tikv::raftstore::{PeerFsm, Store};

impl Cluster {
    /// What speaks against changing a table's replicas now; empty if the table is healthy, `None`
    /// if there is no such table.
    pub fn health(&self, table: &str) -> Option<Vec<HealthIssue>> {
        Some(self.health_of(Scope::Table(self.tidb.table(table)?.id)))
    }

    /// Everything that is wrong within `scope`: see [`Facts::issues`].
    pub fn health_of(&self, scope: Scope) -> Vec<HealthIssue> {
        self.facts().issues(scope)
    }

    /// The unsafe recovery that gives up every store that is stopped now.
    pub fn recovery_of_stopped(&self) -> Recovery {
        let facts = self.facts();
        Recovery::of(&facts, &facts.failed_stores())
    }

    pub fn facts(&self) -> Facts<'_> {
        let (regions, peers) = self.region_facts();
        let mut tables: Vec<TableFacts> = self.tidb.tables().map(table_facts).collect();
        tables.order_by_key(|table| table.id);
        let members = self.pd.members();
        Facts {
            knobs: Some(self.knobs()),
            now_ms: None,
            is_pd_serving: Some(self.pd.is_serving()),
            is_pd_handing_over: self.pd.gives_timestamps() && !self.pd.is_serving(),
            pd_members: Some((members.running().count(), members.all().count())),
            has_pd_leader: false,
            is_pd_new: false,
            stores: self
                .stores
                .values()
                .map(|store| (store.id(), self.store_facts(store)))
                .collect(),
            knows_stores: true,
            knows_tombstones: true,
            node_states: SortedSet::new(),
            regions,
            knows_regions: true,
            has_only_gaps: false,
            definitions: Vec::from_iter(tables.first().map(|_| (Key::new(b"m"), Key::new(b"n")))),
            peers,
            tables,
            knows_tiflash: true,
            rules: Cow::Borrowed(self.pd.rule_set()),
            knows_rules: true,
            max_replicas: Some(self.pd.max_replicas()),
            is_isolation_ignored: false,
            scheduling: self.scheduling(),
            recovery: Some(self.recovery_facts()),
            cuts: self.cuts(),
            lookups: self.stores.values().flat_map(lookups).collect(),
            sightings: Some(&[]),
            knows_logs: true,
        }
    }

    /// A store as PD has it on record, with the labels that were set with pd-ctl. Without a record,
    /// it is as the store was configured.
    pub fn store_meta<'a>(&'a self, store: &'a Store) -> &'a StoreMeta {
        self.pd.stores().get(&store.id()).map_or(store.meta(), |record| &record.meta)
    }

    pub fn space(&self, store: &Store) -> Space {
        let disk = self.ctx.disks.space(store.id(), store.used_mib());
        Space::of(disk, store.meta().engine, self.pd.is_low_space(store.id()))
    }

    fn store_facts<'a>(&'a self, store: &'a Store) -> StoreFacts<'a> {
        let (id, now) = (store.id(), self.ctx.now);
        let record = self.pd.stores().get(&id);
        let process = match store.is_running() {
            true if self.is_paused(id) => Process::Paused,
            true if self.ctx.machines.is_applier_held(id) => Process::NotApplying,
            true => Process::Running,
            false if store.waits_for_pd() => Process::WaitingForPd,
            false => Process::Stopped,
        };
        let disk = self.ctx.disks.space(id, store.used_mib());
        StoreFacts {
            meta: self.store_meta(store),
            is_compute: false,
            record: record.map_or(Record::Missing, |record| Record::Status(record.status(now))),
            is_heard: Some(record.is_some_and(|record| !record.is_disconnected(now))),
            silent_ms: record.and_then(|record| record.last_heartbeat).map(|at| now.since(at)),
            started_ms: None,
            is_destroyed: record.is_some_and(|record| record.physically_destroyed),
            process: Some(process),
            space: Some(self.space(store)),
            is_past_space_ratio: is_low_space(disk, self.pd.config().low_space_ratio, || u64::MAX),
            region_count: None,
            slow_score: Some(self.slow_score(id)),
            version: None,
        }
    }

    /// Every Region that PD or a running store has, unless another one is led in its place.
    fn region_facts(&self) -> (Vec<RegionFacts<'_>>, SortedMap<PeerId, PeerFacts>) {
        let mut running: Vec<&PeerFsm> = self.stores.values().flat_map(Store::peers).collect();
        running.order_by_key(|peer| peer.region_id());
        let held = running.chunk_by(|a, b| a.region_id() == b.region_id());
        let is_held = |id: RegionId| running.binary_search_by_key(&id, |it| it.region_id()).is_ok();
        let only_in_pd = self.pd.regions().filter(|info| {
            !is_held(info.id()) && (info.leader.is_some() || !self.has_leader_in(&info.region))
        });
        let all = held.map(|peers| (peers, self.pd.region(peers[0].region_id())));
        let (mut regions, mut marks) = (Vec::new(), Vec::new());
        for (peers, info) in all.chain(only_in_pd.map(|info| (&[][..], Some(info)))) {
            let leader =
                peers.iter().filter(|it| it.is_leader()).max_by_key(|it| it.term()).copied();
            let newest = leader.or(peers.iter().copied().max_by_key(|peer| peer.region().epoch));
            let own = newest.map(|peer| &**peer.region());
            let with_members = own.filter(|region| !region.peers.is_empty());
            let region = with_members.or(info.map(|info| &*info.region)).or(own);
            let region = region.expect("a store or PD has the Region");
            // What PD loaded from its storage, and no leader has reported since, is no knowledge.
            let info = info.filter(|info| info.leader.is_some());
            let operator = self.pd.operator(region.id).map(|operator| operator.name);
            let is_changing = operator.is_some() && leader.is_some();
            for member in &region.peers {
                let facts = self.peer_facts(region.id, *member, peers, info, is_changing);
                marks.extend((facts != PeerFacts::default()).then_some((member.id, facts)));
            }
            regions.push(RegionFacts {
                region,
                has_range: !region.peers.is_empty(),
                leader: match leader {
                    Some(leader) if leader.force_leader().is_some() => Leader::Forced,
                    Some(leader) => Leader::Elected(leader.store()),
                    None => Leader::None,
                },
                in_pd: self.in_pd(region, info, leader.is_some()),
                has_operator: operator.is_some(),
                operator,
            });
        }
        regions.order_by_key(|it| (!it.has_range, &it.region.start, it.region.id));
        marks.order_by_key(|(peer, _)| *peer);
        (regions, marks.into_iter().collect())
    }

    fn peer_facts(
        &self,
        region: RegionId,
        member: Peer,
        running: &[&PeerFsm],
        info: Option<&RegionInfo>,
        is_changing: bool,
    ) -> PeerFacts {
        let here = running.iter().find(|peer| peer.id() == member.id);
        let store = || self.stores.get(&member.store).filter(|store| store.is_running());
        let lacking = here.is_none().then(store).flatten();
        let down = info.and_then(|info| info.down_peers.iter().find(|(it, _)| it.id == member.id));
        let is_destroyed = lacking.is_some_and(|store| {
            store.peer(region).is_none() && store.tombstone_of(region) == Some(member.id)
        });
        // An operator adds a member first, and its store makes the peer with the first message.
        let is_coming = lacking.is_some() && is_changing && !is_destroyed;
        PeerFacts {
            down_s: down.map(|(_, seconds)| *seconds),
            is_pending: info.is_some_and(|info| info.is_pending(member.id)),
            is_witness: false,
            is_empty: is_coming || here.is_some_and(|peer| !peer.is_initialized()),
            is_absent: lacking.is_some(),
            is_destroyed,
            is_in_doubt: false,
        }
    }

    fn in_pd<'a>(
        &self,
        region: &Region,
        info: Option<&'a RegionInfo>,
        is_led: bool,
    ) -> Option<InPd<'a>> {
        let Some(info) = info else {
            let refused = is_led.then(|| self.refused_for(region)).flatten();
            return Some(refused.map_or(InPd::Unreported, InPd::RefusedFor));
        };
        let agrees = info.epoch() == region.epoch && info.region.peers == region.peers;
        (is_led && !agrees).then_some(InPd::Outdated(&info.region.epoch))
    }

    /// The Region, only read from PD's storage, for which PD takes the heartbeats of this one for
    /// stale. PD: `region.go:PreCheckPutRegion`.
    fn refused_for(&self, region: &Region) -> Option<RegionId> {
        let mut overlapping = self.pd.regions_in(&region.start, &region.end);
        let refuses = |info: &&RegionInfo| {
            info.leader.is_none() && region.epoch.version < info.epoch().version
        };
        overlapping.find(refuses).map(RegionInfo::id).filter(|by| !self.has_peer(*by))
    }

    fn scheduling(&self) -> Scheduling {
        let config = self.pd.config();
        Scheduling {
            leader_limit: Some(config.leader_schedule_limit),
            region_limit: Some(config.region_schedule_limit),
            replica_limit: Some(config.replica_schedule_limit),
            is_halted: Some(self.pd.halt() == Halt::Halted),
            evicts: Some(self.pd.evicting_since().is_some()),
            evicted: self.pd.evicted_stores().collect(),
        }
    }

    fn recovery_facts(&self) -> RecoveryFacts {
        let recovery = self.pd.recovery();
        let awaited = recovery.progress().filter(|(_, at)| *at != StoreProgress::Reported);
        RecoveryFacts {
            stage: recovery.stage(),
            lasted_ms: None,
            // The records of the simulation tell which stores can be named.
            named: Vec::new(),
            awaited: awaited.map(|(store, _)| store).collect(),
            destroyed: Vec::new(),
            affected: Vec::new(),
        }
    }

    fn cuts(&self) -> SortedSet<(Node, Node)> {
        let mut cuts = SortedSet::new();
        for fault in self.ctx.network.faults() {
            if let Fault::Cut(links) = fault {
                cuts.extend(links.ways().map(|(a, b)| (a.min(b), a.max(b))));
            }
        }
        cuts
    }
}

fn table_facts(table: &Table) -> TableFacts {
    TableFacts {
        tiflash_replicas: Some(table.replica_count.max(table.held.unwrap_or(0))),
        is_tiflash_ready: Some(!table.awaits_tiflash()),
        ..TableFacts::of(table.id)
    }
}

fn lookups(store: &Store) -> Vec<Lookup> {
    if !store.is_running() {
        return Vec::new();
    }
    let lookup = |target, is_blacklisted| Lookup { by: store.id(), target, is_blacklisted };
    let loops = store.client().connections().filter(|(_, task)| task.is_resolve_loop());
    let loops = loops.map(|(id, _)| lookup(id.target, false));
    loops.chain(store.client().blacklist().map(|target| lookup(target, true))).collect()
}
