//! Recognises a new PD leader, whose empty cache must not be taken for the cluster's state.
//!
//! Such a leader shows the capacity `0B` for each store that has not reported to it, and the size 0
//! for each such Region. Dead stores and Regions without a majority stay so for good, so neither
//! sign alone shows that the leader is new. `tests/recorded/in-motion` has samples of a real PD.
//!
//! A store or Region is *unreported* while PD's leader has no report from it. A *sample* is one
//! export of PD's state: what is unreported in two samples is really silent, not just slow.

use std::collections::BTreeSet;

use sim::health::HIBERNATED_REPORT_MS;
use sim::health::quorum::has_majority;
use sim::ids::{MINUTE, SECOND};
use sim::region::Region;
use sim::store::{DISCONNECTED_AFTER, StoreStatus};
use sim::{RegionId, StoreId};

use crate::{Problem, Snapshot, Store};

/// The oldest heartbeat that a new leader may have of a running store. PD persists one every five
/// minutes, and the election and the next report take less than another minute.
/// PD: `store.go:storePersistInterval`.
const OLDEST_HEARTBEAT_MS: u64 = 6 * MINUTE;

/// Each Region with a leader reports within this time, which includes a margin.
const REGION_REPORT_MS: u64 = HIBERNATED_REPORT_MS + 10 * SECOND;

/// The stores and Regions that had not reported in an earlier sample, and its time.
pub(crate) struct EarlierSample {
    time_ms: u64,
    unreported_stores: BTreeSet<StoreId>,
    unreported_regions: BTreeSet<RegionId>,
}

impl EarlierSample {
    /// `None` if the time of the sample is unknown.
    pub(crate) fn from_snapshot(earlier: &Snapshot) -> Option<EarlierSample> {
        let stores = earlier.stores.values().filter(|store| store.is_unreported);
        Some(EarlierSample {
            time_ms: earlier.now_ms?,
            unreported_stores: stores.map(|store| store.meta.id).collect(),
            unreported_regions: earlier.unreported_regions.iter().copied().collect(),
        })
    }
}

/// The evidence from the Regions' missing reports about the age of PD's leader.
struct RegionReports {
    /// How many Regions have a majority on Up stores, and so should be able to report.
    with_majority: usize,
    /// How many of those are *late*: they have not reported, and may still do so.
    late: usize,
    /// Whether so many Regions are late that the leader must be new.
    are_many_late: bool,
    has_region_without_majority: bool,
    /// Whether no Region without a majority has reported.
    are_all_without_majority_unreported: bool,
}

impl RegionReports {
    /// Counts the Regions that are *late*: they have a majority on Up stores, so they can report to
    /// PD's leader, but have not done so yet. A Region that was also unreported in the `earlier`
    /// sample has had enough time, so it does not hint at a new leader and is not counted.
    fn new(snapshot: &Snapshot, earlier: Option<&EarlierSample>) -> RegionReports {
        let (with_majority, without_majority): (Vec<&Region>, Vec<&Region>) = snapshot
            .regions
            .iter()
            .partition(|region| has_majority(region, |peer| is_up(snapshot, peer.store)));
        let is_late = |id: &RegionId| {
            snapshot.unreported_regions.contains(id)
                && earlier.is_none_or(|sample| !sample.unreported_regions.contains(id))
        };
        let late: Vec<RegionId> =
            with_majority.iter().map(|region| region.id).filter(is_late).collect();
        let late_without_leader =
            late.iter().filter(|id| !snapshot.leaders.contains_key(id)).count();

        // A few late Regions prove nothing, because TiKV itself reports the size 0 for a while. It
        // takes over 10% of the Regions, or over 1% if PD does not know their leaders either.
        let total = with_majority.len();
        let are_many_late =
            late.len() > 1 && (10 * late.len() > total || 100 * late_without_leader > total);
        RegionReports {
            with_majority: total,
            late: late.len(),
            are_many_late,
            has_region_without_majority: !without_majority.is_empty(),
            are_all_without_majority_unreported: without_majority
                .iter()
                .all(|region| snapshot.unreported_regions.contains(&region.id)),
        }
    }

    /// Whether PD's leader has had time to hear from every running store: most Regions with a
    /// majority have reported to it, while those without a majority have not. If the latter do have
    /// a size, the leader may be a former one that still has its old cache, and then the reports of
    /// the other Regions may be old, too.
    fn show_settled_leader(&self) -> bool {
        2 * self.late < self.with_majority
            && self.has_region_without_majority
            && self.are_all_without_majority_unreported
    }
}

fn is_up(snapshot: &Snapshot, store: StoreId) -> bool {
    snapshot.stores.get(&store).is_some_and(|store| store.status == Some(StoreStatus::Up))
}

/// Resets the status to unknown for each Disconnected store that may only have had no time to
/// report to a new PD leader. Returns the problem if the leader may be new.
pub(crate) fn discard_doubtful_states(
    snapshot: &mut Snapshot,
    earlier: Option<&EarlierSample>,
) -> Option<Problem> {
    // A report that is missing from both samples proves silence only if it was due between them.
    // Stores and Regions report at different intervals.
    let sample_older_than =
        |ms: u64| earlier.filter(|sample| snapshot.now_ms >= Some(sample.time_ms + ms));
    let store_sample = sample_older_than(DISCONNECTED_AFTER);
    let reports = RegionReports::new(snapshot, sample_older_than(REGION_REPORT_MS));
    // An awaited store has not reported yet, and no earlier sample shows that it never will.
    let is_awaited = |store: &Store| {
        store.is_unreported
            && store_sample.is_none_or(|sample| !sample.unreported_stores.contains(&store.meta.id))
    };

    // The leader is new if many Regions are late, or if an Up store has not reported to it yet.
    // Ignore a store without replicas, which may just have been added.
    let has_awaited_up_store = snapshot.stores.values().any(|store| {
        let has_replicas = store.region_count.is_some_and(|count| count > 0);
        is_awaited(store) && is_up(snapshot, store.meta.id) && has_replicas
    });
    let is_leader_new = reports.are_many_late || has_awaited_up_store;
    if !is_leader_new && reports.show_settled_leader() {
        return None;
    }

    // Usually only awaited stores are in doubt. But a store may lose its `0B` by reporting while PD
    // writes its answer, so doubt all stores if the Regions show a new leader: many are late, or
    // none has reported. (With few stores Up, no Region has a majority, so none counts as late.)
    let has_no_report = reports.has_region_without_majority
        && snapshot.unreported_regions.len() == snapshot.regions.len();
    let doubts_all_stores = (reports.are_many_late || has_no_report) && store_sample.is_none();
    let is_in_doubt = |store: &Store| doubts_all_stores || is_awaited(store);

    let doubtful_stores = reset_statuses(snapshot, is_leader_new, is_in_doubt);
    (is_leader_new || !doubtful_stores.is_empty())
        .then_some(Problem::NewLeader { stores: doubtful_stores, regions: reports.late })
}

/// Resets the status to unknown for each Disconnected store that `is_in_doubt` and may be running.
/// Returns the IDs of those stores.
fn reset_statuses(
    snapshot: &mut Snapshot,
    is_leader_new: bool,
    is_in_doubt: impl Fn(&Store) -> bool,
) -> Vec<StoreId> {
    let latest_heartbeat = snapshot.stores.values().filter_map(|store| store.last_heartbeat).max();
    let mut reset_stores = Vec::new();
    for store in snapshot.stores.values_mut() {
        // In a masked (anonymised) file, the status was already reset before the file was written.
        let seems_disconnected = matches!(store.status, Some(StoreStatus::Disconnected) | None);
        // A store with a recent enough heartbeat may be running. Without a heartbeat time, assume
        // so only if PD's leader is known to be new.
        let age_ms = latest_heartbeat.zip(store.last_heartbeat).map(|(now, then)| now - then);
        let may_be_running = age_ms.map_or(is_leader_new, |ms| ms <= OLDEST_HEARTBEAT_MS);
        if seems_disconnected && may_be_running && is_in_doubt(store) {
            store.status = None;
            reset_stores.push(store.meta.id);
        }
    }
    reset_stores
}
