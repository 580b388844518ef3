//! Evaluates the conditions of `wait until` against a cluster, without changing it.

use std::sync::Arc;

use sim::clients::RequestKind;
use sim::event::RecoveryStage;
use sim::fault::Fault;
use sim::pd::records::stores::StoreRecord;
use sim::raftstore::Store;
use sim::region::{Key, Peer, PeerRole, Region};
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{Cluster, Event, EventKind, Millis, RegionId, StoreId, TableId};

use crate::request::measure::ClusterMeasure;
use crate::request::wait::{Condition, Wait};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConditionStatus {
    Holds,
    /// It does not hold, but may come to.
    NotYet,
    /// It does not hold, and waiting will not change that.
    Never,
}

impl ConditionStatus {
    fn from_bool(holds: bool) -> ConditionStatus {
        if holds { ConditionStatus::Holds } else { ConditionStatus::NotYet }
    }
}

/// Whether the condition of `wait` holds now. A wait for a duration always holds, because the
/// caller keeps track of the time.
pub fn wait_status(wait: &Wait, cluster: &Cluster) -> ConditionStatus {
    match wait {
        Wait::For(_) => ConditionStatus::Holds,
        Wait::Until { condition, .. } => condition_status(condition, cluster),
    }
}

/// Whether a condition holds now, may come to hold, or never will.
fn condition_status(condition: &Condition, cluster: &Cluster) -> ConditionStatus {
    match condition {
        Condition::RecoveryFinished => recovery_finished(cluster.pd().recovery().stage()),
        Condition::Available(table) => available_status(cluster, table),
        Condition::NoLearners(table) => no_learners_status(cluster, table),
        Condition::Disconnected(stores) => {
            all_records(cluster, stores, StoreRecord::is_disconnected)
        }
        Condition::Down(stores) => all_records(cluster, stores, StoreRecord::is_down),
        Condition::Running(stores) => {
            let runs = |id: &StoreId| cluster.store(*id).is_some_and(Store::is_running);
            ConditionStatus::from_bool(stores.iter().all(runs))
        }
        Condition::Writable(table) => match cluster.tidb().table(table) {
            Some(table) => ConditionStatus::from_bool(cluster.is_writable(table.id)),
            None => ConditionStatus::Never,
        },
        Condition::PdHasLeader => ConditionStatus::from_bool(cluster.pd().is_serving()),
        Condition::PdMembersRun(members) => ConditionStatus::from_bool(
            members.iter().all(|id| cluster.pd().members().is_running(*id)),
        ),
        Condition::Alert(rule) => ConditionStatus::from_bool(
            cluster.monitor().firing_alerts().any(|alert| alert.rule == *rule),
        ),
        Condition::SplitBrain => ConditionStatus::from_bool(cluster.split_brain().next().is_some()),
        Condition::TiupFinished if cluster.tiup().has_failed() => ConditionStatus::Never,
        Condition::TiupFinished => ConditionStatus::from_bool(!cluster.tiup().is_busy()),
        Condition::Within(measure, bound) => ConditionStatus::from_bool(
            measure_value(measure, cluster).is_some_and(|value| bound.contains(value)),
        ),
        Condition::Healthy(table) => match cluster.health(table) {
            Some(faults) => ConditionStatus::from_bool(faults.is_empty()),
            None => ConditionStatus::Never,
        },
        Condition::RecoveryFailed => recovery_failed(cluster.pd().recovery().stage()),
        Condition::AllLed => ConditionStatus::from_bool(cluster.leaderless().next().is_none()),
        Condition::StoreIs { store, state } => {
            let record = cluster.pd().stores().get(store);
            ConditionStatus::from_bool(record.map(|record| record.state) == *state)
        }
        Condition::Blacklisted { by, store } => {
            let by = cluster.store(*by);
            ConditionStatus::from_bool(
                by.is_some_and(|by| by.client().blacklist().any(|dead| dead == *store)),
            )
        }
        Condition::DeadPeers { at_least } => {
            ConditionStatus::from_bool(cluster.dead_peers().len() as u64 >= *at_least)
        }
        Condition::FailedResolves { at_least } => {
            ConditionStatus::from_bool(cluster.failed_resolves() >= *at_least)
        }
        Condition::OrphanedResolveLoops { at_least } => {
            ConditionStatus::from_bool(cluster.orphaned_resolve_loops().len() as u64 >= *at_least)
        }
    }
}

pub fn holds(condition: &Condition, cluster: &Cluster) -> bool {
    condition_status(condition, cluster) == ConditionStatus::Holds
}

/// The value of a measure. `None` if its store or table does not exist.
pub fn measure_value(measure: &ClusterMeasure, cluster: &Cluster) -> Option<u64> {
    Some(match measure {
        ClusterMeasure::Leaders(store) => {
            let leads = |id: &RegionId| {
                cluster.leader_of(*id).is_some_and(|leader| leader.store() == *store)
            };
            cluster.store(*store)?.peers().map(|peer| peer.region_id()).filter(leads).count() as u64
        }
        ClusterMeasure::Regions(store) => {
            // This only checks that the store exists.
            cluster.store(*store)?;
            let regions = all_regions(cluster);
            regions.filter(|region| region.peer_on(*store).is_some()).count() as u64
        }
        // The progress is kept in basis points, and the measure is in percent.
        ClusterMeasure::Progress(table) => cluster.tidb().table(table)?.progress_bp / 100,
        ClusterMeasure::TiflashReplicas(table) => cluster.tidb().table(table)?.replica_count,
        ClusterMeasure::SlowLeaders => {
            let mut count = 0;
            for fault in cluster.faults() {
                if let Fault::SlowDisk(store, _) = fault {
                    count += measure_value(&ClusterMeasure::Leaders(store), cluster).unwrap_or(0);
                }
            }
            count
        }
        ClusterMeasure::Disk(store) => cluster.disk(*store)?.used_percent(),
        ClusterMeasure::FailedWrites => cluster.client_stats().given_up(RequestKind::Write),
        ClusterMeasure::Errors(code) => {
            let errors = cluster.client_stats().errors();
            errors.filter(|(_, error, _)| error.code() == *code).map(|(.., count)| count).sum()
        }
        ClusterMeasure::PdMembers => cluster.pd().members().running().count() as u64,
        ClusterMeasure::LostWrites => cluster.client_stats().lost(),
        ClusterMeasure::Replicas(table) => {
            fewest_distinct(cluster, table, |store| Some(store.id()))?
        }
        ClusterMeasure::Zones(table) => fewest_distinct(cluster, table, |store| {
            cluster.pd().stores().get(&store.id())?.meta.labels.get("zone").cloned()
        })?,
        ClusterMeasure::Starts(store) => {
            cluster.store(*store)?;
            let is_start = |event: &&Event| event.kind == EventKind::StoreStarted(*store);
            cluster.events().iter().filter(is_start).count() as u64
        }
        ClusterMeasure::Operators => cluster.pd().operators().count() as u64,
        ClusterMeasure::EvictedStores => cluster.pd().evicted_stores().count() as u64,
    })
}

/// Every Region: as its leader has it, followed by those without a leader.
fn all_regions(cluster: &Cluster) -> impl Iterator<Item = Arc<Region>> {
    let leaders = cluster.region_ids().filter_map(move |id| cluster.leader_of(id));
    leaders.map(|leader| leader.region().clone()).chain(cluster.leaderless())
}

/// For each Region of the table, counts the distinct values of `key` (such as the zone) among the
/// stores of its running voters. Returns the smallest count, or `None` if the table does not exist.
fn fewest_distinct<K: Ord>(
    cluster: &Cluster,
    table: &str,
    key: impl Fn(&Store) -> Option<K>,
) -> Option<u64> {
    let table = cluster.tidb().table(table)?.id;
    let counts = all_regions(cluster).filter(|region| has_rows(region, table)).map(|region| {
        let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        let stores = voters.filter_map(|voter| {
            let store = cluster.store(voter.store).filter(|store| store.is_running())?;
            // The store must hold this very peer, and not an earlier or later one of the Region.
            let peer = store.peer(region.id)?;
            (peer.id() == voter.id).then_some(store)
        });
        stores.filter_map(&key).collect::<SortedSet<K>>().len() as u64
    });
    Some(counts.min().unwrap_or(0))
}

/// The fewest voters that any Region has, without the dead ones.
pub fn live_voters(cluster: &Cluster) -> u64 {
    let is_voter = |peer: &Peer| peer.role != PeerRole::Learner;
    all_regions(cluster).map(|region| count_live(cluster, &region, is_voter)).min().unwrap_or(0)
}

/// The fewest TiFlash replicas that a Region of the table has, without the dead ones. TiDB's
/// `PROGRESS` does not tell that, because it can be stale or count dead replicas.
pub fn live_tiflash_replicas(cluster: &Cluster, table: TableId) -> u64 {
    let is_on_tiflash = |peer: &Peer| {
        let store = cluster.store(peer.store);
        store.is_some_and(|store| cluster.store_meta(store).engine == Engine::TiFlash)
    };
    let regions = all_regions(cluster).filter(|region| has_rows(region, table));
    regions.map(|region| count_live(cluster, &region, is_on_tiflash)).min().unwrap_or(0)
}

fn count_live(cluster: &Cluster, region: &Region, is_counted: impl Fn(&Peer) -> bool) -> u64 {
    let members = region.peers.iter().filter(|peer| is_counted(peer));
    members.filter(|peer| cluster.dead_reason(region.id, **peer).is_none()).count() as u64
}

/// Whether unsafe recovery has failed. One that has finished or was not started never will.
fn recovery_failed(stage: RecoveryStage) -> ConditionStatus {
    if stage == RecoveryStage::Failed {
        return ConditionStatus::Holds;
    }
    match recovery_finished(stage) {
        ConditionStatus::Holds | ConditionStatus::Never => ConditionStatus::Never,
        // The recovery is still running.
        ConditionStatus::NotYet => ConditionStatus::NotYet,
    }
}

/// Whether unsafe recovery has finished. One that has failed or was not started never will.
fn recovery_finished(stage: RecoveryStage) -> ConditionStatus {
    match stage {
        RecoveryStage::Finished => ConditionStatus::Holds,
        RecoveryStage::Idle | RecoveryStage::Failed => ConditionStatus::Never,
        RecoveryStage::CollectReport
        | RecoveryStage::TombstoneTiFlashLearner
        | RecoveryStage::ForceLeaderForCommitMerge
        | RecoveryStage::ForceLeader
        | RecoveryStage::DemoteFailedVoter
        | RecoveryStage::CreateEmptyRegion
        | RecoveryStage::ExitForceLeader => ConditionStatus::NotYet,
    }
}

/// Holds if the table's TiFlash replica is available, and its progress is 100%.
fn available_status(cluster: &Cluster, table: &str) -> ConditionStatus {
    match cluster.tidb().table(table) {
        Some(table) => ConditionStatus::from_bool(table.available && table.progress_bp == 10_000),
        None => ConditionStatus::Never,
    }
}

/// Holds if no Region of the table has a learner. Asks the leaders and not PD, whose cache is empty
/// after a recovery. A Region without a leader cannot be asked, so the condition does not hold yet.
fn no_learners_status(cluster: &Cluster, table: &str) -> ConditionStatus {
    let Some(table) = cluster.tidb().table(table).map(|table| table.id) else {
        return ConditionStatus::Never;
    };
    let has_no_learners = cluster.region_ids().all(|id| has_no_learner(cluster, id, table));
    ConditionStatus::from_bool(
        has_no_learners && !cluster.leaderless().any(|region| has_rows(&region, table)),
    )
}

/// Whether the Region has a leader, and either holds no rows of the table or has no peer that is or
/// is becoming a learner.
fn has_no_learner(cluster: &Cluster, id: RegionId, table: TableId) -> bool {
    use sim::region::PeerRole::{DemotingVoter, IncomingVoter, Learner, Voter};
    let Some(leader) = cluster.leader_of(id) else {
        return false;
    };
    let region = leader.region();
    !has_rows(region, table)
        || region.peers.iter().all(|peer| match peer.role {
            Learner | DemotingVoter => false,
            Voter | IncomingVoter => true,
        })
}

/// Whether a part of the range of a table's rows is in a Region.
pub fn has_rows(region: &Region, table: TableId) -> bool {
    region.contains(&Key::record_prefix(table))
        || (Key::record_prefix(table) <= region.start && region.start.table() == Some(table))
}

/// Holds if `predicate` is true of PD's record of each store. Never holds if a store has no record.
fn all_records(
    cluster: &Cluster,
    stores: &[StoreId],
    predicate: fn(&StoreRecord, Millis) -> bool,
) -> ConditionStatus {
    let now = cluster.now();
    let records: Option<Vec<_>> =
        stores.iter().map(|store| cluster.pd().stores().get(store)).collect();
    match records {
        Some(records) => {
            ConditionStatus::from_bool(records.iter().all(|record| predicate(record, now)))
        }
        None => ConditionStatus::Never,
    }
}
