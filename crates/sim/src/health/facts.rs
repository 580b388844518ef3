//! The facts that the health rules read. They come from the simulation, or from the files of a real
//! cluster. `None` and `Unknown` mean that the input did not contain a fact.
//!
//! Files only show PD's view. The simulation also knows facts that PD has not noticed yet, such as
//! a process that has just stopped.

use std::borrow::Cow;

use super::log::LogMatch;
use super::losses::MessageLosses;
use crate::base::disk::{DiskSpace, DiskUsage};
use crate::base::ids::{MINUTE, PeerId, RegionId, StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use crate::base::release::ReleaseBehaviors;
use crate::base::sorted::{SortedMap, SortedSet};
use crate::base::store::{Engine, StoreMeta, StoreStatus};
use crate::pd::RuleSet;
use crate::proto::event::{OperatorName, RecoveryStage, RoutineWork};
use crate::proto::fault::Node;
use crate::proto::tiup::TiupRole;

/// The time within which a hibernating leader notices a change and reports it to PD. It pings its
/// peers only every five minutes, and reports within another minute.
/// TiKV: `fsm/peer.rs:on_check_peer_stale_state_tick`.
pub const HIBERNATED_REPORT_MS: u64 = 6 * MINUTE;

/// A cluster at one moment, as far as it is known.
#[derive(Clone, Debug)]
pub struct Facts<'a> {
    /// The behavior of the cluster's release.
    pub behaviors: Option<ReleaseBehaviors>,
    /// The current time, in milliseconds since the Unix epoch. Only logs are compared with it.
    pub now_ms: Option<u64>,
    pub is_pd_serving: Option<bool>,
    /// Whether PD is not serving only because of an orderly leader change, which stops no client.
    pub is_pd_handing_over: bool,
    /// The number of PD members that are up, and the total number.
    pub pd_members: Option<(usize, usize)>,
    /// Whether PD is known to have a leader although its members may be miscounted. TiUP also
    /// lists nodes that have never joined.
    pub has_pd_leader: bool,
    /// Whether PD's leader may be so new that its answers lack stores and Regions.
    pub is_pd_new: bool,
    /// The stores. Unless this is empty, an unlisted store is a Tombstone or unknown to PD.
    pub stores: SortedMap<StoreId, StoreFacts<'a>>,
    /// Whether it is certain which stores there are, which are alive, and which of them vote.
    pub knows_stores: bool,
    /// Whether the Tombstones are among the stores. `pd-ctl store` leaves them out.
    pub knows_tombstones: bool,
    /// The states that TiUP shows of nodes that are not Up, and not among the stores.
    pub node_states: SortedSet<StoreStatus>,
    /// The component of each node that TiUP shows as Down or N/A, unless the state of a store or of
    /// PD explains that. `None` stands for a role outside the database, such as Grafana.
    pub down_node_roles: Vec<Option<TiupRole>>,
    /// The stores that a real cluster's files show as given up for good, in ascending order.
    pub given_up_stores: Vec<StoreId>,
    /// The stores that were given up, and report to PD all the same.
    pub running_given_up_stores: Vec<StoreId>,
    /// The store of each node that TiUP still has although it was given up. `None` stands for a
    /// node whose Tombstone PD's list leaves out.
    pub deployed_given_up_nodes: Vec<Option<StoreId>>,
    /// The stores in service that advertise an address of another one.
    pub stores_sharing_addresses: Vec<StoreId>,
    /// The store of each node that is still deployed after its scale-in. `None` stands for a node
    /// whose Tombstone PD's list leaves out.
    pub nodes_to_prune: Vec<Option<StoreId>>,
    /// The stores that balancing does not fill, because nearly all Regions are empty.
    pub stores_left_empty: Vec<StoreId>,
    /// The stores that are Up in a real cluster's files, and that no placement rule can use.
    pub stores_without_rule: Vec<StoreId>,
    /// The stores on which routine work has not advanced since an earlier sample.
    pub stores_with_stuck_work: Vec<StoreId>,
    /// Whether only one of PD and TiUP lists a PD node that is not known to be down.
    pub do_pd_members_differ: bool,
    /// Whether PD has answered that it knows no Region.
    pub has_no_regions: bool,
    /// The Regions in the order of their keys, then those without a range.
    pub regions: Vec<RegionFacts<'a>>,
    /// Whether the Region list is complete, and includes down and pending peers.
    pub knows_regions: bool,
    /// Whether PD's Region list was read completely, and yet does not cover all keys.
    pub has_region_gaps: bool,
    /// Whether those gaps have outlasted an unsafe recovery by so long that no report will fill
    /// them.
    pub has_lasting_gaps: bool,
    /// The peers whose facts differ from the default.
    pub peers: SortedMap<PeerId, PeerFacts>,
    /// The tables and partitions in the order of their keys.
    pub tables: Vec<TableFacts>,
    /// The key ranges that hold the definitions of these tables, one for each keyspace.
    pub metadata_ranges: Vec<(Key, Key)>,
    /// Whether a table without [`TableFacts::tiflash_replicas`] wants none.
    pub knows_tiflash: bool,
    /// PD's placement rules, or the likeliest ones.
    pub rules: Cow<'a, RuleSet>,
    /// Whether [`Facts::rules`] are known to be PD's complete rules.
    pub knows_rules: bool,
    pub max_replicas: Option<u64>,
    /// Whether the setting `isolation-level` has a value, and the default rule has none.
    pub is_isolation_ignored: bool,
    /// Whether `max-replicas` or `location-labels` differs from the default rule.
    pub do_settings_disagree: bool,
    /// The table IDs of the TiFlash rules that no table asks for, ascending.
    pub leftover_tiflash_rules: Vec<TableId>,
    /// The settings that can stop PD from scheduling.
    pub scheduling: SchedulingFacts,
    pub recovery: Option<RecoveryFacts>,
    /// The links that are cut in at least one direction, each with its smaller end first.
    pub cut_links: SortedSet<(Node, Node)>,
    pub message_losses: MessageLosses,
    pub routine: RoutineFacts,
    /// The address lookups that are known to fail now.
    pub failed_lookups: Vec<FailedLookup>,
    /// Messages in logs and errors of tools; `None` if neither was read.
    pub log_matches: Option<&'a [LogMatch]>,
    /// Whether a log was read.
    pub knows_logs: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct StoreFacts<'a> {
    /// Its ID, engine, address and labels.
    pub meta: &'a StoreMeta,
    /// Its release, as PD shows it. All stores of a simulated cluster run the same one.
    pub version: Option<&'a str>,
    /// Whether it cannot hold a replica, as a TiFlash compute node.
    pub is_compute: bool,
    pub record: StoreRecordState,
    /// Whether PD has had a heartbeat within 20 s. An Offline store keeps its state when it dies.
    pub is_connected: Option<bool>,
    /// Milliseconds since its last heartbeat.
    pub silent_ms: Option<u64>,
    /// When its process started, in milliseconds since the Unix epoch.
    pub started_ms: Option<u64>,
    /// PD's `physically_destroyed`: it was deleted by force, which cannot be canceled.
    pub is_destroyed: bool,
    pub process: Option<ProcessState>,
    pub space: Option<SpaceState>,
    /// Whether its disk is past `low-space-ratio`. Its [`SpaceState`] can still be `Enough`,
    /// because PD makes an exception for a store with few Regions.
    pub is_past_space_ratio: bool,
    /// PD's `region_count`. Only files give it.
    pub region_count: Option<u64>,
    /// TiKV's measure of its disk's latency, from 1 to 100.
    pub slow_score: Option<u64>,
}

/// PD's record of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreRecordState {
    /// The store's `state_name`.
    Status(StoreStatus),
    /// PD lists no record. Unless [`Facts::knows_tombstones`], the store may also be a Tombstone.
    Missing,
    /// Its state was not given.
    Unknown,
}

/// The state of a store's process, which only the simulation knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessState {
    Running,
    /// It replicates logs, and applies none.
    NotApplying,
    /// It is stalled, as after SIGSTOP.
    Paused,
    /// It was started, and has not reached PD yet.
    WaitingForPd,
    /// It does not exist.
    Stopped,
}

/// The free space on a store's disk, by its effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpaceState {
    /// Neither PD nor TiKV restricts the store for lack of space.
    Enough,
    /// The disk is past `low-space-ratio`, so PD places no replica there.
    Low,
    /// TiKV refuses writes.
    Full,
}

#[derive(Clone, Copy, Debug)]
pub struct RegionFacts<'a> {
    /// Its newest known range and members.
    pub region: &'a Region,
    pub has_range: bool,
    pub leader: LeaderState,
    /// How PD's copy differs from the leader's. Only the simulation knows both.
    pub pd_mismatch: Option<PdMismatch<'a>>,
    pub has_operator: bool,
    /// That operator, if the simulation has it. A real PD has many more kinds.
    pub operator: Option<OperatorName>,
}

/// The leader of a Region, as far as it is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderState {
    Elected(StoreId),
    /// A force leader of unsafe recovery, which accepts no writes.
    Forced,
    None,
    /// The peer on this store sent the last heartbeat. It may have died since.
    Reported(StoreId),
    /// PD has had no heartbeat since it loaded the Region from its storage.
    Unreported,
    /// The leader was not given.
    Unknown,
}

/// How PD's copy of a Region differs from the truth.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdMismatch<'a> {
    /// PD has had no heartbeat of it.
    Unreported,
    /// PD rejects its heartbeats as stale, because of this Region, which no store has any more.
    RefusedFor(RegionId),
    /// PD has another epoch, or other members.
    Outdated(&'a RegionEpoch),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PeerFacts {
    /// For how many seconds its leader has not heard from it; 0 if only "down" was given.
    pub down_s: Option<u64>,
    /// Whether it has not answered its leader yet, or needs a snapshot.
    pub is_pending: bool,
    /// Whether it votes and keeps the log, but no data.
    pub is_witness: bool,
    /// Whether it has been added, and has no data yet.
    pub is_empty: bool,
    /// Whether its store is known to run without it.
    pub is_absent: bool,
    /// Whether its store is known to have destroyed it, and so refuses its ID permanently.
    pub is_destroyed: bool,
    /// Whether a finding puts it in doubt, so that no command may rely on it. No rule reads this.
    pub is_in_doubt: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableFacts {
    pub id: TableId,
    pub start: Key,
    /// The first key of its rows, which follow its indexes.
    pub rows_start: Key,
    /// The first key after it.
    pub end: Key,
    pub tiflash_replicas: Option<u64>,
    /// Whether TiDB shows AVAILABLE 1 and PROGRESS 1, and holds back no change.
    pub is_tiflash_ready: Option<bool>,
}

/// The transient effects of routine work and of a run's first elections. Of these, files show only
/// lagging peers. The rules report them as notes. `precheck` still counts them as issues.
#[derive(Clone, Debug, Default)]
pub struct RoutineFacts {
    /// Work that is under way, or still shows in PD's records.
    pub work: Option<RoutineWork>,
    /// The Regions that are about to have a leader, each with its store.
    pub incoming_leaders: SortedMap<RegionId, StoreId>,
    /// The Regions that are too new for PD to have heard of them.
    pub new_regions: SortedSet<RegionId>,
    /// The members that are empty or pending only because they or their leaders are new.
    pub lagging_peers: SortedSet<PeerId>,
}

/// The settings that can stop PD from scheduling.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SchedulingFacts {
    /// `leader-schedule-limit`.
    pub leader_limit: Option<u64>,
    /// `region-schedule-limit`.
    pub region_limit: Option<u64>,
    /// `replica-schedule-limit`.
    pub replica_limit: Option<u64>,
    /// `halt-scheduling`.
    pub is_halted: Option<bool>,
    /// Whether there is an evict-leader scheduler.
    pub has_evict_leader: Option<bool>,
    /// The stores whose leaders that scheduler is known to evict.
    pub evicted_stores: Vec<StoreId>,
    /// The names of the balance schedulers that PD is known to lack.
    pub missing_balancers: Vec<&'static str>,
    /// The names of the schedulers that are known to be paused.
    pub paused_schedulers: Vec<String>,
    /// The stores that PD is known to keep leaders off because it has found them slow.
    pub slow_evicted_stores: Vec<StoreId>,
}

/// An unsafe recovery, as PD shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryFacts {
    pub stage: RecoveryStage,
    /// How long it has been running.
    pub elapsed_ms: Option<u64>,
    /// The stores that the command named; none with `--auto-detect`.
    pub named_stores: Vec<StoreId>,
    /// The stores whose reports PD waits for.
    pub awaited_stores: Vec<StoreId>,
    /// The stores that have made it fail: they did not report in time, or ran although the command
    /// named them.
    pub blocking_stores: Vec<StoreId>,
    /// The Regions of which it has destroyed a TiFlash learner, ascending.
    pub destroyed_learner_regions: Vec<RegionId>,
    /// The tables with Regions that got a leader by force, or were created empty.
    pub affected_tables: Vec<TableId>,
    /// Whether the same holds for a Region of TiDB's metadata.
    pub affects_metadata: bool,
    pub has_created_empty_regions: bool,
}

/// A store's failing attempts to get the address of another store from PD.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedLookup {
    /// The store that asks.
    pub by: StoreId,
    /// The store whose address it needs.
    pub target: StoreId,
    /// Whether it has given up until its next restart.
    pub is_blacklisted: bool,
}

impl SpaceState {
    /// Classifies a disk. `is_low` is PD's verdict on it. A TiFlash store never counts as `Full`,
    /// because it keeps replicating on a full disk.
    pub fn from_disk(disk: DiskSpace, engine: Engine, is_low: bool) -> SpaceState {
        let is_full = disk.usage() != DiskUsage::Normal;
        match engine {
            Engine::TiKv if is_full => SpaceState::Full,
            Engine::TiKv | Engine::TiFlash if is_full || is_low => SpaceState::Low,
            Engine::TiKv | Engine::TiFlash => SpaceState::Enough,
        }
    }
}

impl StoreFacts<'_> {
    /// PD's `state_name`, if there is a record and it was given.
    pub fn status(&self) -> Option<StoreStatus> {
        match self.record {
            StoreRecordState::Status(status) => Some(status),
            StoreRecordState::Missing | StoreRecordState::Unknown => None,
        }
    }

    /// Whether the store is a Tombstone, or PD has no record of it.
    pub fn is_removed(&self) -> bool {
        matches!(
            self.record,
            StoreRecordState::Missing | StoreRecordState::Status(StoreStatus::Tombstone)
        )
    }

    /// Whether the store is still in service, but PD gets no heartbeats from it.
    pub fn is_silent(&self) -> bool {
        !self.is_removed() && self.is_connected == Some(false)
    }

    /// Whether its peers run: by its process if that is known, else by PD's record.
    pub fn is_running(&self) -> Option<bool> {
        match self.process {
            Some(ProcessState::Running | ProcessState::NotApplying | ProcessState::Paused) => {
                Some(true)
            }
            Some(ProcessState::WaitingForPd | ProcessState::Stopped) => Some(false),
            // Files do not show the process. A store that PD has given up counts as stopped.
            None if self.is_removed() || self.is_destroyed => Some(false),
            None => self.is_connected,
        }
    }

    /// Whether the store started so shortly before `now_ms` that PD may still show its peers as
    /// down.
    pub fn has_just_started(&self, now_ms: Option<u64>) -> bool {
        let (Some(now), Some(started)) = (now_ms, self.started_ms) else { return false };
        now.saturating_sub(started) <= HIBERNATED_REPORT_MS
    }

    /// Whether it runs, and PD shows it as Up.
    pub fn is_up(&self) -> bool {
        self.status() == Some(StoreStatus::Up) && self.is_running() == Some(true)
    }
}

impl PeerFacts {
    /// Whether its leader reports it as down or pending.
    pub fn is_behind(self) -> bool {
        self.down_s.is_some() || self.is_pending
    }
}

impl TableFacts {
    /// A table outside any keyspace, of which only the ID is known.
    pub fn new(id: TableId) -> TableFacts {
        TableFacts {
            id,
            start: Key::table_prefix(id),
            rows_start: Key::record_prefix(id),
            end: Key::table_prefix(TableId(id.0.wrapping_add(1))),
            tiflash_replicas: None,
            is_tiflash_ready: None,
        }
    }

    /// Whether a Region holds some of the table's rows. Indexes do not count: they have no TiFlash
    /// replica.
    pub fn has_rows_in(&self, region: &Region) -> bool {
        region.start < self.end && (region.end.is_empty() || self.rows_start < region.end)
    }
}

impl<'a> Facts<'a> {
    /// PD's record of a store. `Unknown` if the input lists no stores at all.
    pub fn store_record(&self, store: StoreId) -> StoreRecordState {
        match self.stores.get(&store) {
            Some(store) => store.record,
            None if self.stores.is_empty() => StoreRecordState::Unknown,
            None => StoreRecordState::Missing,
        }
    }

    /// Whether a store runs. An unlisted store does not; `None` if that is not known.
    pub fn is_running(&self, store: StoreId) -> Option<bool> {
        match self.stores.get(&store) {
            Some(store) => store.is_running(),
            None if self.stores.is_empty() => None,
            None => Some(false),
        }
    }

    /// The engine of a store that is listed.
    pub fn engine(&self, store: StoreId) -> Option<Engine> {
        self.stores.get(&store).map(|store| store.meta.engine)
    }

    pub fn peer_facts(&self, peer: PeerId) -> PeerFacts {
        self.peers.get(&peer).copied().unwrap_or_default()
    }

    /// Whether a peer may be able to answer its leader: it is not known to be on a stopped store,
    /// missing from its store, destroyed, or down.
    pub fn may_answer(&self, peer: Peer) -> bool {
        let facts = self.peer_facts(peer.id);
        // Files do not show processes, so they rely on the leader's report that a peer is down.
        // That report lags behind, so it is ignored where the state of the process is known.
        let knows_process =
            || self.stores.get(&peer.store).is_some_and(|store| store.process.is_some());
        let is_known_down = || facts.down_s.is_some() && !knows_process();
        self.is_running(peer.store) != Some(false)
            && !facts.is_absent
            && !facts.is_destroyed
            && !is_known_down()
    }

    /// Whether a peer is a TiFlash learner that can serve queries.
    pub fn serves_tiflash(&self, peer: Peer) -> bool {
        let facts = self.peer_facts(peer.id);
        peer.role == PeerRole::Learner
            && self.engine(peer.store) == Some(Engine::TiFlash)
            && self.may_answer(peer)
            && facts.down_s.is_none()
            && !facts.is_pending
            && !facts.is_empty
    }

    /// The tables that overlap a Region. There can be several, because PD merges small tables.
    pub fn tables_of(&self, facts: &RegionFacts<'_>) -> &[TableFacts] {
        if !facts.has_range {
            return &[];
        }
        let Region { start, end, .. } = facts.region;
        // The tables are in key order: skip those that end before the Region starts.
        let first = self.tables.partition_point(|table| table.end <= *start);
        let rest = &self.tables[first..];
        // Most Regions lie in one table, so a linear scan is cheaper than a second binary search.
        let count = rest.iter().take_while(|table| end.is_empty() || table.start < *end).count();
        &rest[..count]
    }

    /// The tables with rows in a Region that want a TiFlash replica, or may want one.
    pub fn tiflash_tables_of<'s>(
        &'s self,
        facts: &'s RegionFacts<'_>,
    ) -> impl Iterator<Item = &'s TableFacts> + Clone {
        self.tables_of(facts).iter().filter(|table| {
            // A table without a known count may want a replica, unless the input is known to list
            // every table that does.
            let may_want_replica = match table.tiflash_replicas {
                Some(count) => count > 0,
                None => !self.knows_tiflash,
            };
            table.has_rows_in(facts.region) && may_want_replica
        })
    }

    /// The stores of an engine that PD may give new peers, if a rule admits them and their disks
    /// have room.
    pub fn target_stores(&self, engine: Engine) -> impl Iterator<Item = &StoreFacts<'a>> {
        self.up_stores(engine).filter(|store| !store.meta.has_special_use())
    }

    /// The stores of an engine that are Up, and can hold replicas.
    pub fn up_stores(&self, engine: Engine) -> impl Iterator<Item = &StoreFacts<'a>> {
        let stores = self.stores.values();
        stores
            .filter(move |store| store.meta.engine == engine && !store.is_compute && store.is_up())
    }

    /// Whether unsafe recovery is known to be running.
    pub fn is_recovering(&self) -> bool {
        self.recovery.as_ref().is_some_and(|recovery| recovery.stage.is_running())
    }

    /// Whether the link between two stores is known to pass no message of a Region.
    pub fn is_cut(&self, region: RegionId, a: StoreId, b: StoreId) -> bool {
        let (first, second) = (a.min(b), a.max(b));
        self.cut_links.contains(&(Node::Store(first), Node::Store(second)))
            || self.message_losses.blocks(region, a, b)
    }
}
