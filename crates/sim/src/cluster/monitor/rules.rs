//! The alert rules that the simulated metrics support. Their names, levels and thresholds are those
//! of "TiDB Cluster Alert Rules" in TiDB's documentation. A *breach* is a node, or the whole
//! cluster, for which a rule's condition holds now.
//!
//! The real rule files differ from the documentation: PD 8.5.7 writes `tikv_nums` for `store_nums`
//! in two names, and TiDB writes `tidb_tikvclient_backoff_seconds_count` in lowercase. The level of
//! `PD_cluster_slow_tikv_nums` is that of PD's rule file.
//!
//! `TiKV_raft_log_lag` and `PD_no_store_for_making_replica` are left out, as are the rules about
//! things that are not simulated, such as CPU, memory and RocksDB.

use std::sync::Arc;

use super::{AbnormalStore, DurationMetric, PdSample, Sample};
use crate::base::ids::{MINUTE, SECOND, StoreId};
use crate::base::sorted::SortedSet;
use crate::base::store::{Engine, StoreMeta};
use crate::cluster::Cluster;
use crate::pd::records::region_check::RegionCheck;
use crate::proto::tiup::{NodeSelector, node_id};
use crate::runtime::meters::Counter;

/// The span over which the rules on counters look back.
const LOOKBACK_MS: u64 = 10 * MINUTE;

/// The label `level` of a rule, most severe first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AlertLevel {
    /// A service or a node has failed.
    Emergency,
    /// The service is impaired.
    Critical,
    /// Something needs attention.
    Warning,
}

impl AlertLevel {
    /// The label's value.
    pub fn name(self) -> &'static str {
        match self {
            AlertLevel::Emergency => "emergency",
            AlertLevel::Critical => "critical",
            AlertLevel::Warning => "warning",
        }
    }
}

/// The value of a rule's expression, with its unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AlertValue {
    /// A probe has failed, which needs no number.
    Failed,
    /// A number of stores, Regions or events.
    Count(u64),
    /// A duration in milliseconds.
    Duration(u64),
    /// A share of a disk.
    Percent(u64),
}

macro_rules! rules {
    ($($rule:ident: $level:ident, $name:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum AlertRule { $(#[doc = concat!("`", $name, "`.")] $rule),* }

        impl AlertRule {
            /// All rules, most severe first.
            pub const ALL: &[AlertRule] = &[$(AlertRule::$rule),*];

            /// Its name in the documentation.
            pub fn name(self) -> &'static str {
                match self { $(AlertRule::$rule => $name),* }
            }

            pub fn level(self) -> AlertLevel {
                match self { $(AlertRule::$rule => AlertLevel::$level),* }
            }
        }
    };
}

rules! {
    TikvIsDown: Emergency, "TiKV_server_is_down";
    TiflashIsDown: Emergency, "TiFlash_server_is_down";
    PdIsDown: Emergency, "PD_server_is_down";
    DownStores: Emergency, "PD_cluster_down_store_nums";
    RegionErrors: Emergency, "TiDB_tikvclient_region_err_total";
    MissPeers: Critical, "PD_miss_peer_region_count";
    SlowStores: Critical, "PD_cluster_slow_tikv_nums";
    Unreachable: Critical, "TiKV_server_report_failure_msg_total";
    WriteDuration: Critical, "TiKV_async_request_write_duration_seconds";
    AppendDuration: Critical, "TiKV_raft_append_log_duration_secs";
    ApplyDuration: Critical, "TiKV_raft_apply_log_duration_secs";
    DisconnectedStores: Warning, "PD_cluster_lost_connect_store_nums";
    UnhealthyStores: Warning, "PD_cluster_unhealthy_tikv_nums";
    LowSpaceStores: Warning, "PD_cluster_low_space";
    DownPeers: Warning, "PD_down_peer_region_nums";
    PendingPeers: Warning, "PD_pending_peer_region_count";
    LeaderChange: Warning, "PD_leader_change";
    ClusterSpace: Warning, "TiKV_space_used_more_than_80%";
    TikvLowSpace: Warning, "TiKV_low_space";
    LeaderDrops: Warning, "TiKV_leader_drops";
    QueryDuration: Warning, "TiDB_query_duration";
    Backoffs: Warning, "TiDB_tikvclient_backoff_seconds_count";
}

/// The nodes for which a rule's condition holds, or one entry without a node for the cluster.
type Breaches = Vec<(Option<String>, AlertValue)>;

impl AlertRule {
    /// Evaluates the rule's expression on a new sample.
    pub(super) fn breaches(self, cluster: &Cluster, sample: &Sample) -> Breaches {
        let stores = |kind| sample.pd.as_ref().map_or(0, |pd| pd.stores(kind));
        let regions = |check| sample.pd.as_ref().map_or(0, |pd| pd.regions.get(check));
        match self {
            AlertRule::TikvIsDown => failed_probes(cluster, Engine::TiKv),
            AlertRule::TiflashIsDown => failed_probes(cluster, Engine::TiFlash),
            AlertRule::PdIsDown => {
                // Prometheus probes a node for as long as TiUP lists it, even if PD does not.
                let members = cluster.pd.members();
                let gone = members.lost().filter(|node| !members.is_reachable(*node));
                let down = members.stopped().chain(gone);
                down.map(|member| (Some(cluster.pd_address(member)), AlertValue::Failed)).collect()
            }
            AlertRule::LeaderChange => breach_if_above(1, recent_pd_leaders(cluster, sample)),
            AlertRule::SlowStores => breach_if_above(0, stores(AbnormalStore::Slow)),
            AlertRule::DownStores => breach_if_above(0, stores(AbnormalStore::Down)),
            AlertRule::DisconnectedStores => {
                breach_if_above(0, stores(AbnormalStore::Disconnected))
            }
            AlertRule::UnhealthyStores => breach_if_above(0, stores(AbnormalStore::Unhealthy)),
            AlertRule::LowSpaceStores => breach_if_above(0, stores(AbnormalStore::LowSpace)),
            AlertRule::MissPeers => breach_if_above(100, regions(RegionCheck::MissPeer)),
            AlertRule::PendingPeers => breach_if_above(100, regions(RegionCheck::PendingPeer)),
            AlertRule::DownPeers => breach_if_above(0, regions(RegionCheck::DownPeer)),
            AlertRule::ClusterSpace => cluster_space(sample),
            AlertRule::TikvLowSpace => low_space(cluster),
            AlertRule::LeaderDrops => leader_drops(cluster, sample),
            AlertRule::WriteDuration => slow_stores(cluster, sample, DurationMetric::Write),
            AlertRule::AppendDuration => slow_stores(cluster, sample, DurationMetric::Append),
            AlertRule::ApplyDuration => slow_stores(cluster, sample, DurationMetric::Apply),
            AlertRule::QueryDuration => match slow_percentile(sample, DurationMetric::Statement) {
                Some(reading) => vec![(None, reading)],
                None => Vec::new(),
            },
            AlertRule::RegionErrors => {
                let is_selected = |counter| matches!(counter, Counter::RegionError(_));
                breach_if_above(6_000, largest_increase(cluster, sample, is_selected))
            }
            AlertRule::Backoffs => {
                let is_selected = |counter| matches!(counter, Counter::Backoff(_));
                breach_if_above(10, largest_increase(cluster, sample, is_selected))
            }
            AlertRule::Unreachable => unreachable_stores(cluster, sample),
        }
    }
}

/// A breach for the whole cluster if `count` exceeds `threshold`.
fn breach_if_above(threshold: u64, count: u64) -> Breaches {
    if count > threshold { vec![(None, AlertValue::Count(count))] } else { Vec::new() }
}

fn instance_label(store: &StoreMeta) -> Option<String> {
    Some(node_id(store.engine, &store.address))
}

/// The deployed stores of an engine that fail the probe of their port. Only a stopped process fails
/// it: the kernel accepts connections for a paused one, and network faults do not affect the
/// monitor.
fn failed_probes(cluster: &Cluster, engine: Engine) -> Breaches {
    let mut breaches = Vec::new();
    // Skip the costly listing of TiUP's nodes in the common case.
    if cluster.stores().all(|store| store.is_running() || store.meta().engine != engine) {
        return breaches;
    }
    for node in cluster.tiup_nodes(&NodeSelector::All) {
        if node.engine == engine && !cluster.stores[&node.id].is_running() {
            breaches.push((instance_label(node), AlertValue::Failed));
        }
    }
    breaches
}

/// The number of PD's members that have led in the last ten minutes.
fn recent_pd_leaders(cluster: &Cluster, sample: &Sample) -> u64 {
    let mut leaders = SortedSet::new();
    let earlier = cluster
        .monitor
        .samples()
        .rev()
        .take_while(|earlier| sample.at.since(earlier.at) < LOOKBACK_MS);
    for sample in earlier.map(Arc::as_ref).chain([sample]) {
        if let Some(member) = sample.pd.as_ref().and_then(|pd| pd.member) {
            leaders.insert(member);
        }
    }
    leaders.len() as u64
}

/// A breach if the stores' own data takes more than 80% of all disks. Other files do not count.
fn cluster_space(sample: &Sample) -> Breaches {
    let Some(pd) = &sample.pd else { return Vec::new() };
    if pd.capacity_mib == 0 || pd.used_mib * 100 <= pd.capacity_mib * 80 {
        return Vec::new();
    }
    vec![(None, AlertValue::Percent(pd.used_mib * 100 / pd.capacity_mib))]
}

/// The running TiKV stores with less than 20% of their disks available.
fn low_space(cluster: &Cluster) -> Breaches {
    let mut breaches = Vec::new();
    for store in cluster.stores() {
        if !store.is_running() || store.meta().engine != Engine::TiKv {
            continue;
        }
        let space = cluster.ctx.disks.space(store.id(), store.used_mib());
        let is_below_one_fifth = space.available_mib * 5 < space.capacity_mib;
        if is_below_one_fifth {
            let available = space.available_mib * 100 / space.capacity_mib;
            breaches.push((instance_label(store.meta()), AlertValue::Percent(available)));
        }
    }
    breaches
}

/// The running stores that have lost more than ten leaders in 30 s. This uses PD's counts instead
/// of the stores' own, which would need a visit to every peer.
fn leader_drops(cluster: &Cluster, sample: &Sample) -> Breaches {
    let mut breaches = Vec::new();
    let before = cluster.monitor.earlier_sample(30 * SECOND).and_then(|sample| sample.pd.as_ref());
    let (Some(before), Some(now)) = (before, &sample.pd) else { return breaches };
    for store in cluster.stores().filter(|store| store.is_running()) {
        let leaders = |pd: &PdSample| pd.leaders.get(&store.id()).copied().unwrap_or(0);
        let dropped = leaders(before).saturating_sub(leaders(now));
        if dropped > 10 {
            breaches.push((instance_label(store.meta()), AlertValue::Count(dropped)));
        }
    }
    breaches
}

/// The 99th percentile, if it is above one second.
fn slow_percentile(sample: &Sample, timing: DurationMetric) -> Option<AlertValue> {
    let ms = *sample.percentiles.get(&timing)?;
    (ms > SECOND).then_some(AlertValue::Duration(ms))
}

/// The TiKV stores on which the 99th percentile of a duration exceeds one second. TiFlash is left
/// out, because its metrics have other names.
fn slow_stores(
    cluster: &Cluster,
    sample: &Sample,
    timing: fn(StoreId) -> DurationMetric,
) -> Breaches {
    let mut breaches = Vec::new();
    for store in cluster.stores().filter(|store| store.meta().engine == Engine::TiKv) {
        if let Some(reading) = slow_percentile(sample, timing(store.id())) {
            breaches.push((instance_label(store.meta()), reading));
        }
    }
    breaches
}

/// The largest increase of any selected counter. Prometheus compares each counter with the
/// threshold, not their sum.
fn largest_increase(cluster: &Cluster, sample: &Sample, is_selected: fn(Counter) -> bool) -> u64 {
    let counters = sample.counters.keys().filter(|counter| is_selected(**counter));
    counters
        .map(|counter| cluster.monitor.increase(sample, *counter, LOOKBACK_MS))
        .max()
        .unwrap_or(0)
}

/// The stores to which more than ten messages a second could not be sent.
fn unreachable_stores(cluster: &Cluster, sample: &Sample) -> Breaches {
    let mut breaches = Vec::new();
    for store in cluster.stores() {
        let count = cluster.monitor.increase(sample, Counter::Unreachable(store.id()), LOOKBACK_MS);
        // The threshold is an average over the whole look-back span.
        let max_per_second = 10;
        if count > max_per_second * LOOKBACK_MS / SECOND {
            let per_second = count * SECOND / LOOKBACK_MS;
            breaches.push((instance_label(store.meta()), AlertValue::Count(per_second)));
        }
    }
    breaches
}
