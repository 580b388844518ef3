//! A real cluster as PD described it at one moment.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use sim::disk::DiskSpace;
use sim::placement::Rule;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{StoreMeta, StoreStatus};
use sim::{PeerId, RegionId, StoreId, TableId};

use crate::{Problem, Sighting};

/// PD's default, where neither a rule nor a Region tells.
const MAX_REPLICAS: u64 = 3;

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
    /// The IDs of members of PD that were added and have never started. They have no address, and
    /// count for the majority all the same.
    pub unstarted_pd_members: BTreeSet<u64>,
    /// Whether only TiUP's rows gave the members, and one of them leads.
    pub shows_pd_leader: bool,
    /// The nodes that TiUP does not show as Up, by their IDs, unless PD's list of stores was given.
    pub nodes: BTreeMap<String, StoreStatus>,
    /// The nodes that TiUP lists as Tombstone. Its commands still connect to their machines.
    pub tombstone_nodes: BTreeSet<String>,
    /// The name that TiUP knows the cluster by.
    pub cluster_name: Option<String>,
    /// The latest heartbeat of a store, in Unix milliseconds, if its time zone is known.
    pub now_ms: Option<u64>,
    /// The Regions in the order of their keys. None overlaps another: of those that did, the one
    /// with the newer epoch is left, as in PD. At the end stand those of which only the members
    /// were given; their keys are empty, and so is [`Snapshot::with_ranges`] without them.
    pub regions: Vec<Region>,
    /// How many Regions at the end have no range, since it was not given.
    pub without_range: usize,
    /// The peer that leads each Region, as PD last heard.
    pub leaders: SortedMap<RegionId, PeerId>,
    /// The Regions whose `approximate_size` is 0. A new leader of PD shows that until a Region
    /// reports, and knows none of its down and pending peers until then.
    pub unreported: SortedSet<RegionId>,
    /// Peers that their leader has not heard from for some time.
    pub down_peers: SortedSet<PeerId>,
    /// For how many seconds each of them has been down, where that was given.
    pub down_seconds: SortedMap<PeerId, u64>,
    /// Peers that wait for a snapshot: they lack data.
    pub pending_peers: SortedSet<PeerId>,
    /// Peers that vote and keep the log, but no data.
    pub witnesses: SortedSet<PeerId>,
    /// Whether some keys are those of tables in keyspaces. See [`Snapshot::table_of`].
    pub has_keyspaces: bool,
    /// The keyspace of all tables, if they are in one.
    pub keyspace: Option<u32>,
    /// The names of tables, such as `shop.orders`. That of a partition follows a blank.
    pub table_names: BTreeMap<TableId, String>,
    /// The databases whose names contain a dot. Other names of tables split at their first dot.
    pub dotted_databases: BTreeMap<TableId, String>,
    /// The names of partitions alone, such as `p0`. Each has an id like a table.
    pub partitions: BTreeMap<TableId, String>,
    /// How many TiFlash replicas each table shall have.
    pub tiflash_replicas: BTreeMap<TableId, u64>,
    /// The `LOCATION LABELS` of the tables that have any.
    pub tiflash_labels: BTreeMap<TableId, Vec<String>>,
    /// Whether an uncut result of `information_schema.tiflash_replica` was read.
    pub has_tiflash_replicas: bool,
    /// What that result says of each table, by the row's `TABLE_ID`.
    pub tiflash_progress: BTreeMap<TableId, TiflashProgress>,
    pub rules: Vec<Rule>,
    /// Whether an uncut list of rules was read whose voter rules cover all keys.
    pub has_all_rules: bool,
    pub config: Config,
    /// What `scheduler show` printed.
    pub schedulers: Option<BTreeSet<String>>,
    /// The stores of the evict-leader scheduler; empty if there is no such scheduler.
    pub evicted: Option<BTreeSet<StoreId>>,
    /// The name of each running operator, such as `replace-rule-offline-peer`.
    pub operators: Option<BTreeMap<RegionId, String>>,
    /// The modeled messages in the logs, and the errors of tools, sorted.
    pub sightings: Vec<Sighting>,
    pub logs_read: usize,
    /// How far the logs of replicas are, as `tikv-ctl` printed on their stores.
    pub logs: BTreeMap<(RegionId, StoreId), LogPosition>,
    /// What `unsafe remove-failed-stores show` printed, stage by stage.
    pub recovery: Vec<RecoveryStage>,
    /// What is missing or wrong in what was read, the most important first.
    pub problems: Vec<Problem>,
}

/// A store as PD shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Store {
    /// Its id, address, engine and labels.
    pub meta: StoreMeta,
    /// PD's `state_name`; `None` if it was not given, and so nobody knows whether the store lives.
    pub status: Option<StoreStatus>,
    /// The release that it runs, such as `8.5.2`; empty if it was not given.
    pub version: String,
    /// When PD last heard from it, in milliseconds since the Unix epoch. SQL prints no time
    /// zone, so only differences between stores are meaningful.
    pub last_heartbeat: Option<u64>,
    /// PD's `physically_destroyed`: it was deleted by force, which cannot be cancelled.
    pub is_destroyed: bool,
    /// How many Regions have a peer on it, as it reported.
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
    /// Whether its labels were given, or that it has none.
    pub has_labels: bool,
    /// Its disk. SQL has no used size, so the size of its Regions stands in.
    pub space: Option<DiskSpace>,
    /// When its process started, in Unix milliseconds, if the time zone is known.
    pub started_ms: Option<u64>,
    /// TiKV's measure of its disk's latency, from 1 to 100.
    pub slow_score: Option<u64>,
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
            is_unreported: false,
            is_busy: false,
        }
    }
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

/// How far a replica's log is: what PD compares to choose who becomes the leader by force.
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
    /// What each store was told to do.
    pub actions: BTreeMap<StoreId, Vec<String>>,
    /// What else there is to say, such as `Failed stores 4, 7`.
    pub details: Vec<String>,
}

impl Snapshot {
    pub fn with_ranges(&self) -> &[Region] {
        &self.regions[..self.regions.len() - self.without_range]
    }

    /// How many voters a Region shall have: as PD's own rule says, or else as most Regions have.
    pub fn max_replicas(&self) -> u64 {
        let rule = self.rules.iter().find(|rule| rule.name() == ("pd", "default"));
        let mut counts: BTreeMap<u64, usize> = BTreeMap::new();
        // A thousand of them tell it.
        for region in self.regions.iter().step_by(1 + self.regions.len() / 1_000) {
            let votes =
                |peer: &&Peer| matches!(peer.role, PeerRole::Voter | PeerRole::IncomingVoter);
            *counts.entry(region.peers.iter().filter(votes).count() as u64).or_default() += 1;
        }
        let most = || counts.iter().max_by_key(|(_, regions)| **regions).map(|(voters, _)| *voters);
        rule.map(|rule| rule.count).or_else(most).filter(|count| 0 < *count).unwrap_or(MAX_REPLICAS)
    }

    /// Whether every store and every Region is there. Where it is not, harm may be where nobody
    /// looked.
    pub fn is_complete(&self) -> bool {
        !self.problems.iter().any(Problem::hides_harm)
    }
}
