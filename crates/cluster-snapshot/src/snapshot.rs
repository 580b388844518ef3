//! A real cluster as PD described it at one moment.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use sim::disk::DiskSpace;
use sim::ids::MINUTE;
use sim::placement::{DEFAULT_MAX_REPLICAS, Rule};
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{PeerId, RegionId, StoreId, TableId};

use crate::planned_nodes::PlannedNodes;
use crate::topology::Topology;
use crate::topology_files::TopologyFiles;
use crate::{LogMatch, PartialList, Problem};

/// Evidence that is older than this does not show the present state of a cluster.
pub const MAX_AGE_MS: u64 = 10 * MINUTE;

/// How many Regions are enough to tell the usual number of voters.
const SAMPLED_REGIONS: usize = 1_000;

/// A real cluster as PD described it at one moment, as far as it was given.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The stores that PD has a record of, Tombstones too.
    pub stores: BTreeMap<StoreId, Store>,
    /// Whether the Tombstones were listed, which `pd-ctl store` leaves out.
    pub has_tombstones: bool,
    /// PD's own members by TiUP's node ID, and whether each is Up. Empty if they were not given.
    /// TiUP's rows count only if PD has not listed its members itself.
    pub pd_members: BTreeMap<String, bool>,
    /// The members of PD that were listed without their health, as `pd-ctl member` does.
    pub listed_pd_members: BTreeSet<String>,
    /// The ID of each member of PD by its address, unless the files give several.
    pub pd_member_ids: BTreeMap<String, u64>,
    /// The IDs of members of PD that were added and have never started. They have no address, and
    /// count for the majority all the same.
    pub unstarted_pd_members: BTreeSet<u64>,
    /// The IDs of the members of PD that have the same client address, by that address. PD checks a
    /// member's health at its address, so the answer proves only that one of them runs.
    pub shared_pd_addresses: BTreeMap<String, BTreeSet<u64>>,
    /// Whether only TiUP's rows gave the members, and one of them leads.
    pub shows_pd_leader: bool,
    /// Whether the members are from a display that looks whole, but lacks its command line. TiUP
    /// counts only the rows that it prints, so nothing else would show a filter such as `-N`.
    pub are_pd_members_assumed: bool,
    /// Whether a file shows that PD serves HTTPS. Masked files do not keep it.
    pub pd_uses_tls: bool,
    /// The releases that PD's members run, from `pd-ctl member`.
    pub pd_versions: BTreeSet<String>,
    pub topology: Topology,
    /// TiUP's topology files. Masking removes them.
    pub topology_files: TopologyFiles,
    /// The machines and labels of nodes, from the topology file that is used. Masking keeps them,
    /// with placeholders.
    pub planned_nodes: PlannedNodes,
    /// The nodes that TiUP does not show as Up, by their IDs, unless PD's list of stores was given.
    pub nodes: BTreeMap<String, StoreStatus>,
    /// The nodes that TiUP lists as Tombstone. Its commands still connect to their machines.
    pub tombstone_nodes: BTreeSet<String>,
    /// The name that TiUP knows the cluster by.
    pub cluster_name: Option<String>,
    /// The latest heartbeat of a store, in Unix milliseconds, if its time zone is known.
    pub now_ms: Option<u64>,
    /// How many seconds PD's time zone is ahead of UTC. The times of a recovery have no zone.
    pub pd_utc_offset_s: Option<i32>,
    /// The Regions in the order of their keys. None overlaps another: of those that did, the one
    /// with the newer epoch is kept, as in PD. Regions of which only the peers were given come
    /// last, with empty keys. [`Snapshot::regions_with_ranges`] leaves them out.
    pub regions: Vec<Region>,
    /// Whether PD's list of all Regions was read, and is empty.
    pub has_empty_region_list: bool,
    /// How many Regions at the end have no range, since it was not given.
    pub rangeless_region_count: usize,
    /// The peer that leads each Region, as PD last heard.
    pub leaders: SortedMap<RegionId, PeerId>,
    /// The Regions whose `approximate_size` is 0. A new leader of PD shows that until a Region
    /// reports, and knows none of its down and pending peers until then.
    pub unreported_regions: SortedSet<RegionId>,
    /// The `approximate_size` of the other Regions, where it was given.
    pub region_sizes_mib: SortedMap<RegionId, u64>,
    /// Peers that their leader has not heard from for some time.
    pub down_peers: SortedSet<PeerId>,
    /// For how many seconds each of them has been down, where that was given.
    pub down_seconds: SortedMap<PeerId, u64>,
    /// Peers that have not answered their leader yet, or need a snapshot.
    pub pending_peers: SortedSet<PeerId>,
    /// Peers that vote and keep the log, but no data.
    pub witnesses: SortedSet<PeerId>,
    /// Whether some keys are those of tables in keyspaces. See [`Snapshot::table_of`].
    pub has_keyspaces: bool,
    /// The keyspace of all tables, if they are in one.
    pub keyspace: Option<u32>,
    /// The names of tables, such as `shop.orders`, and of partitions, such as `shop.orders p0`.
    pub table_names: BTreeMap<TableId, String>,
    /// The database of each table, if its name has a dot. Other names split at their first dot.
    pub dotted_databases: BTreeMap<TableId, String>,
    /// The names of partitions alone, such as `p0`. Each has an ID like a table.
    pub partitions: BTreeMap<TableId, String>,
    /// How many TiFlash replicas each table is configured to have.
    pub tiflash_replicas: BTreeMap<TableId, u64>,
    /// Those of these tables that TiDB has not listed, and whose count is that of PD's rule.
    pub tiflash_tables_from_rules: BTreeSet<TableId>,
    /// The `LOCATION LABELS` of the tables that have any.
    pub tiflash_labels: BTreeMap<TableId, Vec<String>>,
    /// Whether a result of `information_schema.tiflash_replica` is known to have all its rows.
    pub has_tiflash_replicas: bool,
    /// The progress of each table in that result, by the row's `TABLE_ID`.
    pub tiflash_progress: BTreeMap<TableId, TiflashProgress>,
    pub rules: Vec<Rule>,
    /// Whether an uncut list of rules was read whose voter rules cover all keys.
    pub has_all_rules: bool,
    /// The users' rule groups whose index and `override` no file gives. They count as 0 and false.
    pub assumed_rule_groups: BTreeSet<String>,
    pub config: Config,
    /// The output of `scheduler show`.
    pub schedulers: Option<BTreeSet<String>>,
    /// The stores of the evict-leader scheduler; empty if there is no such scheduler.
    pub evicted_stores: Option<BTreeSet<StoreId>>,
    /// The output of `scheduler show --status paused`.
    pub paused_schedulers: Option<BTreeSet<String>>,
    /// The stores in the configuration of the evict-slow-store scheduler.
    pub slow_evicted_stores: Option<BTreeSet<StoreId>>,
    /// The name of each running operator, such as `replace-rule-offline-peer`.
    pub operators: Option<BTreeMap<RegionId, String>>,
    /// The modeled messages in the logs, and the errors of tools, sorted.
    pub log_matches: Vec<LogMatch>,
    /// The last error in each log of a store, sorted. Masking removes them.
    pub last_errors: Vec<LastError>,
    /// The files that have a log, also those without a match. Masked files do not keep them.
    pub log_paths: BTreeSet<String>,
    /// How many files had log lines of TiKV, PD or TiDB.
    pub logs_read: usize,
    /// How many of those have no line of TiKV.
    pub pd_or_tidb_logs: usize,
    /// How many other logs were read, such as TiFlash's.
    pub other_logs_read: usize,
    /// How many logs have no unexplained error, and none of the modeled messages at their end.
    pub quiet_logs: usize,
    /// The logs that end over [`MAX_AGE_MS`] before PD's answers, sorted.
    pub old_logs: Vec<String>,
    /// How many of the files with lines of TiKV belong to such a log.
    pub old_tikv_logs: usize,
    /// The position of each replica's Raft log, as `tikv-ctl` printed it on its store.
    pub log_positions: BTreeMap<(RegionId, StoreId), LogPosition>,
    /// The output of `unsafe remove-failed-stores show`, stage by stage.
    pub recovery: Vec<RecoveryStage>,
    pub partial_lists: BTreeSet<PartialList>,
    /// The gaps and errors in the input that was read, the most important first.
    pub problems: Vec<Problem>,
}

/// A store as PD shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Store {
    /// Its ID, address, engine and labels.
    pub meta: StoreMeta,
    /// PD's `state_name`. `None` if it is unknown, and with it whether the store is alive.
    pub status: Option<StoreStatus>,
    /// The release that it runs, such as `8.5.2`; empty if it was not given.
    pub version: String,
    /// When PD last heard from it, in milliseconds since the Unix epoch. SQL prints no time
    /// zone, so only differences between stores are meaningful.
    pub last_heartbeat: Option<u64>,
    /// PD's `physically_destroyed`: it was deleted by force, which cannot be cancelled.
    pub is_destroyed: bool,
    /// How many Regions have a peer on it, as PD counts them. That can be far too few (pd#9657).
    pub region_count: Option<u64>,
    /// How many of them it leads.
    pub leader_count: Option<u64>,
    /// PD's `peer_address`, at which TiFlash answers other stores and tikv-ctl.
    pub peer_address: Option<String>,
    /// TiUP's node ID, from `tiup cluster display`.
    pub node: Option<String>,
    /// Whether its `engine` is neither TiKV nor TiFlash with storage, such as `tiflash_compute`.
    /// Its engine counts as TiFlash then.
    pub is_compute: bool,
    /// Whether its labels are known, even if there are none.
    pub has_labels: bool,
    /// Its disk. SQL has no used size, so the size of its Regions stands in.
    pub space: Option<DiskSpace>,
    /// When its process started, in Unix milliseconds, if the time zone is known.
    pub started_ms: Option<u64>,
    /// TiKV's measure of its disk's latency, from 1 to 100.
    pub slow_score: Option<u64>,
    /// Its `region_weight` in percent, unless that is the default of 1.
    pub region_weight_percent: Option<u64>,
    /// Whether it has not reported to PD's present leader, which then shows the capacity `0B`.
    pub is_unreported: bool,
    /// PD's `is_busy`: it is catching up on its logs after a start, or is overloaded.
    pub is_busy: bool,
}

impl Store {
    /// A store of which nothing more is known.
    pub fn new(meta: StoreMeta) -> Store {
        Store {
            meta,
            status: None,
            version: String::new(),
            last_heartbeat: None,
            is_destroyed: false,
            region_count: None,
            leader_count: None,
            peer_address: None,
            node: None,
            is_compute: false,
            has_labels: false,
            space: None,
            started_ms: None,
            slow_score: None,
            region_weight_percent: None,
            is_unreported: false,
            is_busy: false,
        }
    }
}

/// The last error in the log of a store, if no successful start follows it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LastError {
    pub file: String,
    /// The engine that has written the log.
    pub engine: Engine,
    pub quote: String,
}

/// A row of `information_schema.tiflash_replica`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct TiflashProgress {
    /// `AVAILABLE`.
    pub is_available: bool,
    /// `PROGRESS`, from 0 to 10,000.
    pub progress_bp: u64,
}

/// The settings of PD that a diagnosis uses. `None` means not given, never PD's default. Masked
/// files have these field names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Config {
    /// `max-replicas`.
    pub max_replicas: Option<u64>,
    /// `location-labels`.
    pub location_labels: Option<Vec<String>>,
    /// `isolation-level`.
    pub isolation_level: Option<String>,
    /// `enable-placement-rules`.
    pub has_placement_rules: Option<bool>,
    /// `leader-schedule-limit`.
    pub leader_schedule_limit: Option<u64>,
    /// `region-schedule-limit`.
    pub region_schedule_limit: Option<u64>,
    /// `replica-schedule-limit`.
    pub replica_schedule_limit: Option<u64>,
    /// `low-space-ratio`, in thousandths.
    pub low_space_ratio: Option<u64>,
    /// `max-store-down-time`.
    pub max_store_down_ms: Option<u64>,
    /// `halt-scheduling`. PD omits it where it is off.
    pub is_halted: Option<bool>,
    /// Whether `replication-mode` is `dr-auto-sync`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub is_dr_auto_sync: Option<bool>,
}

/// The position of a replica's Raft log, which PD compares to choose a force leader.
/// PD: `isRaftStale`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogPosition {
    /// The term of the peer.
    pub term: u64,
    /// The last entry.
    pub last_index: u64,
    /// The last entry that is known to be committed.
    pub commit: u64,
    /// The last entry that was applied.
    pub applied: u64,
}

/// A stage of the recovery, in PD's words. PD: `StageOutput`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct RecoveryStage {
    /// Which stage, such as `Unsafe recovery enters force leader stage`.
    pub info: String,
    /// When it began.
    pub time: String,
    /// The actions that each store was told to take.
    pub actions: BTreeMap<StoreId, Vec<String>>,
    /// Further lines, such as `Failed stores 4, 7`.
    pub details: Vec<String>,
}

impl Snapshot {
    /// The Regions whose key ranges are known, in the order of their keys.
    pub fn regions_with_ranges(&self) -> &[Region] {
        &self.regions[..self.regions.len() - self.rangeless_region_count]
    }

    /// How many voters a Region should have: the count in PD's default rule, or else the most
    /// common number in a sample of the Regions.
    pub fn max_replicas(&self) -> u64 {
        let default_rule = self.rules.iter().find(|rule| rule.name() == ("pd", "default"));
        let count = default_rule.map(|rule| rule.count).or_else(|| self.usual_voter_count());
        count.filter(|count| *count > 0).unwrap_or(DEFAULT_MAX_REPLICAS)
    }

    /// The most common number of voters in a sample of the Regions. `None` without any Region.
    fn usual_voter_count(&self) -> Option<u64> {
        let is_voter =
            |peer: &&Peer| matches!(peer.role, PeerRole::Voter | PeerRole::IncomingVoter);
        let mut regions_by_voters: BTreeMap<u64, usize> = BTreeMap::new();
        // Sample at even intervals across the key space.
        for region in self.regions.iter().step_by(1 + self.regions.len() / SAMPLED_REGIONS) {
            let voters = region.peers.iter().filter(is_voter).count() as u64;
            *regions_by_voters.entry(voters).or_default() += 1;
        }
        let (voters, _) = regions_by_voters.iter().max_by_key(|(_, regions)| **regions)?;
        Some(*voters)
    }

    /// How many members of PD have no address of their own, but count for the majority: those that
    /// never started, and all but one of those that share an address.
    pub fn hidden_pd_member_count(&self) -> usize {
        let sharing = self.shared_pd_addresses.values().map(|ids| ids.len().saturating_sub(1));
        self.unstarted_pd_members.len() + sharing.sum::<usize>()
    }

    /// Whether the files have a part of the list, and not all of it.
    pub fn is_partial(&self, list: PartialList) -> bool {
        self.partial_lists.contains(&list)
    }

    /// Whether every store and every Region is known. If not, the missing part may hide harm.
    pub fn is_complete(&self) -> bool {
        !self.problems.iter().any(Problem::may_hide_failures)
    }
}
