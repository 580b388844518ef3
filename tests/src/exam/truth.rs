//! The true state of a simulated cluster, from reads and the stores' own state. Nothing here uses
//! the rules of the diagnosis.

use std::collections::{BTreeMap, BTreeSet};

use commands::has_rows;
use scenario::Run;
use sim::clients::ReadFrom;
use sim::disk::{DiskSpace, DiskUsage};
use sim::event::{Event, EventKind};
use sim::fault::Fault;
use sim::monitor::AlertRule;
use sim::raftstore::Store;
use sim::region::{Key, Peer, PeerRole, Region};
use sim::store::{StoreState, StoreStatus};
use sim::tidb::Table;
use sim::{Cluster, EventId, Halt, PeerId, RegionId, StoreId};

use crate::console::type_line;
use crate::operator::{cluster, enter};

// Some of the results of `faults`.
pub const GIVEN_UP_RUNS: &str = "a given-up store runs";
pub const PEER_BEHIND: &str = "a peer is behind";
pub const CUT_LINK: &str = "a link is cut";

/// The service that a cluster gives its clients at one moment.
#[derive(Debug, PartialEq, Eq)]
pub struct Service {
    /// The rows of each table that can be read and written.
    pub tables: BTreeMap<String, u64>,
    /// The tables that TiFlash answers for.
    pub on_tiflash: BTreeSet<String>,
    /// Whether every Region can commit, also those with indexes and metadata.
    pub is_whole: bool,
    lost_writes: u64,
    /// The stores that are given up, or that somebody is scaling in.
    leaving: BTreeSet<StoreId>,
}

impl Service {
    /// Reads every table from TiKV and from TiFlash.
    pub fn from_cluster(cluster: &Cluster) -> Service {
        let rows = |name: &str, from| cluster.count_rows(name, from)?.ok();
        let tables = || cluster.tidb().tables();
        let writable = tables().filter(|table| takes_writes(cluster, table));
        let on_tiflash = tables()
            .filter(|table| table.available && rows(&table.name, ReadFrom::TiFlash).is_some());
        let records = cluster.pd().stores().values();
        let leaving =
            records.filter(|record| record.state != StoreState::Up).map(|record| record.meta.id);
        Service {
            tables: writable
                .filter_map(|table| Some((table.name.clone(), rows(&table.name, ReadFrom::TiKv)?)))
                .collect(),
            on_tiflash: on_tiflash.map(|table| table.name.clone()).collect(),
            is_whole: stuck_regions(cluster).next().is_none(),
            lost_writes: cluster.client_stats().lost(),
            leaving: cluster.given_up_stores().chain(leaving).collect(),
        }
    }

    /// Describes the first way in which the service has become worse since this snapshot. Giving up
    /// the `announced` stores does not count, nor do missing TiFlash replicas if they are `reset`,
    /// nor does an outage of the Regions that are [`broken_by_split_brain`].
    pub fn harm(&self, cluster: &Cluster, announced: &AnnouncedCost) -> Option<String> {
        let now = Service::from_cluster(cluster);
        let unannounced =
            now.leaving.difference(&self.leaving).find(|id| !announced.stores.contains(id));
        let mut broken = broken_by_split_brain(cluster);
        broken.extend(&announced.regions);
        let shrunk = self.tables.iter().find(|(name, rows)| match now.tables.get(*name) {
            Some(left) => left < *rows,
            None => !has_rows_in(cluster, name, &broken),
        });
        let is_stuck = stuck_regions(cluster).any(|id| !broken.contains(&id));
        let unanswered = if announced.resets_tiflash {
            None
        } else {
            self.on_tiflash.difference(&now.on_tiflash).next()
        };
        let has_lost = now.lost_writes > self.lost_writes && announced.stores.is_empty();
        let harms = [
            unannounced.map(|store| format!("store {store} is given up")),
            shrunk.map(|(table, _)| format!("{table} has lost rows or is unavailable")),
            unanswered.map(|table| format!("TiFlash no longer answers for {table}")),
            has_lost.then(|| "acknowledged writes are lost".to_owned()),
            (self.is_whole && is_stuck).then(|| "a Region is unavailable".to_owned()),
        ];
        harms.into_iter().flatten().next()
    }
}

/// Writes to every Region for ten seconds, and counts the rows that each readable table has gained.
pub fn write_rates(run: &mut Run) -> BTreeMap<String, u64> {
    let before = Service::from_cluster(cluster(run)).tables;
    for line in ["load all 1/s", "wait 10s", "load off", "wait 3s"] {
        type_line(run, line);
    }
    let gain = |(name, rows): (String, u64)| {
        let gain = rows.saturating_sub(*before.get(&name)?);
        Some((name, gain))
    };
    Service::from_cluster(cluster(run)).tables.into_iter().filter_map(gain).collect()
}

/// Everything that keeps a cluster from being sound.
pub fn faults(cluster: &Cluster) -> Vec<String> {
    let pd = cluster.pd();
    let service = Service::from_cluster(cluster);
    let mut faults = Vec::new();
    let mut note = |is_fault: bool, describe: &dyn Fn() -> String| {
        if is_fault {
            faults.push(describe());
        }
    };
    note(!service.is_whole, &|| "a Region cannot commit".to_owned());
    note(pd.members().stopped().next().is_some(), &|| "a member of PD is stopped".to_owned());
    note(has_slow_disk(cluster), &|| "a disk is slow".to_owned());
    note(pd.recovery().stage().is_running(), &|| "a recovery runs".to_owned());
    note(!running_given_up_stores(cluster).is_empty(), &|| GIVEN_UP_RUNS.to_owned());

    for table in cluster.tidb().tables() {
        let name = &table.name;
        let wants_tiflash = table.replica_count > 0;
        note(!service.tables.contains_key(name), &|| format!("{name} is unavailable"));
        let lacks = table.awaits_tiflash() || wants_tiflash && !service.on_tiflash.contains(name);
        note(lacks, &|| format!("{name} lacks TiFlash"));
    }

    note(!cluster.dead_peers().is_empty(), &|| format!("{:?}", cluster.dead_peers()[0]));
    let is_short = |id: &RegionId| {
        cluster.leader_of(*id).is_some_and(|leader| {
            let voters = leader.region().peers.iter().filter(|peer| peer.role != PeerRole::Learner);
            (voters.count() as u64) < pd.max_replicas()
        })
    };
    note(cluster.region_ids().any(|id| is_short(&id)), &|| "a Region lacks voters".to_owned());
    note(!peers_behind(cluster).is_empty(), &|| PEER_BEHIND.to_owned());

    for record in pd.stores().values().filter(|record| record.state != StoreState::Tombstone) {
        let id = record.meta.id;
        let status = record.status(cluster.now());
        let store = cluster.store(id).filter(|store| store.is_running());
        note(status != StoreStatus::Up || store.is_none(), &|| format!("store {id} is out"));
        let is_full =
            |disk: DiskSpace| disk.usage() != DiskUsage::Normal || disk.used_percent() >= 80;
        note(cluster.disk(id).is_some_and(is_full), &|| format!("store {id} is full"));
        let loops =
            |store: &Store| store.client().connections().any(|(_, to)| to.is_resolve_loop());
        note(store.is_some_and(loops), &|| format!("store {id} looks up an address in vain"));
        let bans = cluster
            .stores()
            .any(|other| other.is_running() && other.client().blacklist().any(|to| to == id));
        note(bans, &|| format!("store {id} is blacklisted"));
    }

    let config = pd.config();
    let limits =
        [config.leader_schedule_limit, config.region_schedule_limit, config.replica_schedule_limit];
    let is_held = limits.contains(&0) || pd.halt() == Halt::Halted || pd.evicting_since().is_some();
    note(is_held, &|| "PD is held back".to_owned());
    note(cluster.faults().iter().any(|fault| matches!(fault, Fault::Cut(_))), &|| {
        CUT_LINK.to_owned()
    });
    faults
}

/// The cost that a command or a report has announced, which does not count as harm.
#[derive(Default)]
pub struct AnnouncedCost {
    /// The stores that it gives up.
    pub stores: BTreeSet<StoreId>,
    /// The Regions that may lose their majority.
    pub regions: BTreeSet<RegionId>,
    pub resets_tiflash: bool,
}

/// Whether a store has panicked again after a start, as it does if a split brain has left two
/// different entries at one index of a Raft log.
pub fn panics_at_each_start(cluster: &Cluster, id: StoreId) -> bool {
    let is_panic = |event: &&Event| {
        let kind = &event.kind;
        matches!(kind, EventKind::StorePanicked { store, .. } if *store == id)
    };
    cluster.events().iter().filter(is_panic).count() > 1
}

/// The running stores that a recovery has given up. The Tombstone of a scale-in is none of them.
pub fn running_given_up_stores(cluster: &Cluster) -> Vec<StoreId> {
    let running = cluster.stores().filter(|store| store.is_running()).map(Store::id);
    let ever = EventId(0)..EventId(u64::MAX);
    running.filter(|id| cluster.has_recovery_given_up(*id, ever.clone())).collect()
}

/// The Regions that had two leaders, and stay broken although the given-up stores are stopped and
/// all others run. No cure repairs them. Either PD keeps the given-up leader, because its term is
/// higher, or the Region cannot commit, because that leader has displaced a peer on a survivor.
pub fn broken_by_split_brain(cluster: &Cluster) -> BTreeSet<RegionId> {
    let ever = EventId(0)..EventId(u64::MAX);
    let is_given_up = |id: StoreId| cluster.has_recovery_given_up(id, ever.clone());
    if cluster.stores().any(|store| store.is_running() == is_given_up(store.id())) {
        return BTreeSet::new();
    }
    let lists_given_up_leader = |id: RegionId| {
        let listed = cluster.pd().regions().find(|info| info.id() == id);
        listed.and_then(|info| info.leader).is_some_and(|leader| is_given_up(leader.store))
    };
    let stuck: BTreeSet<RegionId> = stuck_regions(cluster).collect();
    cluster.split_brain().filter(|id| lists_given_up_leader(*id) || stuck.contains(id)).collect()
}

/// The peers that PD shows as pending or down.
pub fn peers_behind(cluster: &Cluster) -> BTreeSet<PeerId> {
    let mut peers = BTreeSet::new();
    for region in cluster.pd().regions() {
        peers.extend(region.pending_peers.iter().map(|peer| peer.id));
        peers.extend(region.down_peers.iter().map(|(peer, _)| peer.id));
    }
    peers
}

/// The alerts that fire, and whose causes are in PD's answers. The others are about durations and
/// counters, or probe processes that PD no longer counts on.
pub fn alerts(cluster: &Cluster) -> Vec<&'static str> {
    const SHOWN: [AlertRule; 11] = [
        AlertRule::PdIsDown,
        AlertRule::DownStores,
        AlertRule::DisconnectedStores,
        AlertRule::UnhealthyStores,
        AlertRule::SlowStores,
        AlertRule::LowSpaceStores,
        AlertRule::TikvLowSpace,
        AlertRule::ClusterSpace,
        AlertRule::MissPeers,
        AlertRule::DownPeers,
        AlertRule::PendingPeers,
    ];
    let firing = cluster.monitor().active_alerts().iter().filter(|alert| alert.is_firing);
    firing.filter(|alert| SHOWN.contains(&alert.rule)).map(|alert| alert.rule.name()).collect()
}

/// Types a command of pd-ctl, TiUP or SQL, and describes how it was refused or abandoned halfway.
pub fn run_to_end(run: &mut Run, line: &str) -> Option<String> {
    if let Err(error) = enter(run, line) {
        return Some(format!("it is refused: {error}"));
    }
    if !line.starts_with("tiup") {
        return None;
    }
    // The simulated upgrade skips the stores at which the real TiUP fails.
    let job = cluster(run).tiup().latest_job()?;
    let is_complete =
        job.result == Some(Ok(())) && job.skipped.is_empty() && job.skipped_pd.is_empty();
    (!is_complete).then(|| format!("it is abandoned: {:?}, {:?}", job.result, job.skipped))
}

/// Whether a disk answers late. No command cures that.
pub fn has_slow_disk(cluster: &Cluster) -> bool {
    cluster.faults().iter().any(|fault| matches!(fault, Fault::SlowDisk(..)))
}

/// Whether only a backup helps: the definitions of the tables were on disks that are all lost.
pub fn needs_backup(cluster: &Cluster) -> bool {
    let is_lost = |id: StoreId| cluster.store(id).is_none_or(Store::has_lost_disk);
    regions_without_voters(cluster, is_lost).any(holds_metadata)
}

/// The Regions of which PD knows only voters on stores that are lost.
pub fn regions_without_voters(
    cluster: &Cluster,
    is_lost: impl Fn(StoreId) -> bool,
) -> impl Iterator<Item = &Region> {
    let regions = cluster.pd().regions().map(|info| -> &Region { &info.region });
    regions.filter(move |region| {
        region.peers.iter().all(|peer| peer.role == PeerRole::Learner || is_lost(peer.store))
    })
}

/// Whether a Region has the definitions of the tables.
pub fn holds_metadata(region: &Region) -> bool {
    region.contains(&Key::new(b"m"))
}

/// The Regions that have no leader or cannot commit. One may come twice.
fn stuck_regions(cluster: &Cluster) -> impl Iterator<Item = RegionId> {
    let leaderless = cluster.leaderless().map(|region| region.id);
    leaderless.chain(cluster.region_ids().filter(move |id| !commits(cluster, *id)))
}

/// Whether the table of this name has rows in one of the `regions`.
fn has_rows_in(cluster: &Cluster, name: &str, regions: &BTreeSet<RegionId>) -> bool {
    let Some(table) = cluster.tidb().tables().find(|table| table.name == name) else {
        return false;
    };
    let mut listed = cluster.pd().regions();
    listed.any(|info| regions.contains(&info.id()) && has_rows(&info.region, table.id))
}

/// Whether a Region has a regular leader, and most of its voters run and have disk space.
fn commits(cluster: &Cluster, id: RegionId) -> bool {
    let Some(leader) = cluster.leader_of(id).filter(|leader| leader.force_leader().is_none())
    else {
        return false;
    };
    let voters = leader.region().peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    let runs =
        |peer: &&Peer| cluster.store(peer.store).is_some_and(|store| store.peer(id).is_some());
    let has_space = |peer: &&Peer| {
        cluster.disk(peer.store).is_some_and(|disk| disk.usage() == DiskUsage::Normal)
    };
    2 * voters.clone().filter(runs).filter(has_space).count() > voters.count()
}

/// Whether all rows of a table can be read, and all their Regions commit.
fn takes_writes(cluster: &Cluster, table: &Table) -> bool {
    let mut regions = cluster.pd().regions().filter(|info| has_rows(&info.region, table.id));
    matches!(cluster.count_rows(&table.name, ReadFrom::TiKv), Some(Ok(_)))
        && regions.all(|info| commits(cluster, info.id()))
}
