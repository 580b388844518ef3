//! The metrics that the simulated Prometheus collects in one scrape.

use super::{Alert, DurationMetric};
use crate::base::ids::{MINUTE, Millis, PdMemberId, StoreId};
use crate::base::sorted::SortedMap;
use crate::base::store::{Engine, SLOW_SCORE, StoreStatus};
use crate::cluster::Cluster;
use crate::pd::records::region_check::RegionCounts;
use crate::runtime::meters::Counter;
use crate::tikv::raft_client::FailureType;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sample {
    pub at: Millis,
    /// The gauges of PD's leader. Without a leader, nobody exports them.
    pub pd: Option<PdSample>,
    /// The 99th percentiles of the last minute, in milliseconds.
    pub percentiles: SortedMap<DurationMetric, u64>,
    /// The statements that failed in the last minute, by error code.
    pub failures: SortedMap<u64, u64>,
    /// The firing and the pending alerts, most severe first.
    pub alerts: Vec<Alert>,
    pub(super) counters: SortedMap<Counter, u64>,
}

/// The gauges that PD's leader exports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PdSample {
    /// `pd_regions_status`.
    pub regions: RegionCounts,
    /// The leaders that PD knows on each TiKV store that is no Tombstone.
    pub leaders: SortedMap<StoreId, u64>,
    stores: [u64; AbnormalStore::ALL.len()],
    /// The member that exports them.
    pub(super) member: Option<PdMemberId>,
    /// `storage_size`.
    pub(super) used_mib: u64,
    /// `storage_capacity`.
    pub(super) capacity_mib: u64,
}

/// A `type` of the gauge `pd_cluster_status` that counts stores in trouble or on their way out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AbnormalStore {
    /// Silent for more than 20 s, but not yet unhealthy.
    Disconnected,
    /// Silent for more than 10 minutes, but not yet Down.
    Unhealthy,
    /// Silent for `max-store-down-time`.
    Down,
    /// Beyond `low-space-ratio`.
    LowSpace,
    /// Connected, with a slow score of 80 or more.
    Slow,
    /// Being removed.
    Offline,
    /// Removed.
    Tombstone,
}

impl AbnormalStore {
    pub const ALL: [AbnormalStore; 7] = [
        AbnormalStore::Disconnected,
        AbnormalStore::Unhealthy,
        AbnormalStore::Down,
        AbnormalStore::LowSpace,
        AbnormalStore::Slow,
        AbnormalStore::Offline,
        AbnormalStore::Tombstone,
    ];
}

impl PdSample {
    pub fn stores(&self, kind: AbnormalStore) -> u64 {
        self.stores[kind as usize]
    }
}

impl Cluster {
    /// Collects the metrics for the time `at`, without alerts. `at` may be later than the clock,
    /// but nothing happens in between.
    pub(super) fn take_sample(
        &self,
        at: Millis,
        percentiles: SortedMap<DurationMetric, u64>,
    ) -> Sample {
        let mut sample = Sample {
            at,
            pd: self.pd.is_serving().then(|| self.pd_sample(at)),
            percentiles,
            failures: SortedMap::new(),
            alerts: Vec::new(),
            counters: self.counters(),
        };
        // Failures are shown per minute, not as totals.
        for counter in sample.counters.keys() {
            if let Counter::Failure(code) = counter {
                let count = self.monitor.increase(&sample, *counter, MINUTE);
                sample.failures.insert(*code, count);
            }
        }
        sample
    }

    /// All counters: those of the meters, the clients' errors, and the stores' unreachable reports.
    fn counters(&self) -> SortedMap<Counter, u64> {
        let mut counters = self.ctx.meters.counters.clone();
        let mut add = |counter, count| *counters.entry(counter).or_default() += count;
        for (_, error, count) in self.client_stats().errors() {
            add(Counter::Failure(error.code()), count);
        }
        for (_, error, count) in self.client_stats().queries_refused() {
            add(Counter::Failure(error.code()), count);
        }
        for store in self.stores().filter(|store| store.meta().engine == Engine::TiKv) {
            for (kind, target, count) in store.client().metrics().failures() {
                if kind == FailureType::Unreachable {
                    add(Counter::Unreachable(target), count);
                }
            }
        }
        counters
    }

    /// The gauges that PD exports at the time `at`: stores by state, leaders and storage.
    /// PD: `pkg/statistics/store_collection.go:observeStoreStatus`.
    fn pd_sample(&self, at: Millis) -> PdSample {
        let mut sample = PdSample {
            regions: self.pd.region_counts(),
            leaders: SortedMap::new(),
            stores: Default::default(),
            member: self.pd.leader(),
            used_mib: 0,
            capacity_mib: 0,
        };

        for (id, record) in self.pd.stores() {
            // Count the store under its abnormal state, if it has one.
            let status = record.status(at);
            let kind = match status {
                StoreStatus::Up if self.slow_score(*id) >= SLOW_SCORE => Some(AbnormalStore::Slow),
                StoreStatus::Up => None,
                StoreStatus::Disconnected if record.is_unhealthy(at) => {
                    Some(AbnormalStore::Unhealthy)
                }
                StoreStatus::Disconnected => Some(AbnormalStore::Disconnected),
                StoreStatus::Down => Some(AbnormalStore::Down),
                StoreStatus::Offline => Some(AbnormalStore::Offline),
                StoreStatus::Tombstone => Some(AbnormalStore::Tombstone),
            };
            if let Some(kind) = kind {
                sample.stores[kind as usize] += 1;
            }

            // Add its space and leaders, unless it is a Tombstone and thus no longer in the
            // cluster.
            if status == StoreStatus::Tombstone {
                continue;
            }
            // A Down store does not count as low on space, because its last report is too old.
            if status != StoreStatus::Down && self.pd.is_low_space(*id) {
                sample.stores[AbnormalStore::LowSpace as usize] += 1;
            }
            sample.used_mib += record.space.used_mib;
            sample.capacity_mib += record.space.capacity_mib;
            if record.meta.engine == Engine::TiKv {
                sample.leaders.insert(*id, self.pd.leader_count(*id));
            }
        }
        sample
    }
}
