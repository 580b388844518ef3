//! Recognises a new leader of PD, whose empty memory must not be taken for the cluster's state.
//!
//! Such a leader shows the capacity `0B` for each store that has not reported to it, and the size 0
//! for each such Region. Dead stores and Regions without a majority stay so for good, so neither
//! sign alone shows that the leader is new. `tests/recorded/in-motion` has samples of a real PD.

use std::collections::BTreeSet;

use sim::health::quorum::has_majority;
use sim::ids::{MINUTE, SECOND};
use sim::region::Region;
use sim::store::{DISCONNECTED_AFTER, StoreStatus};
use sim::{RegionId, StoreId};

use crate::{Problem, Snapshot, Store};

/// The oldest heartbeat that a new leader may have of a living store. PD stores one every five
/// minutes, and the election and the next report take less than another.
/// PD: `store.go:storePersistInterval`.
const OLDEST_HEARTBEAT_MS: u64 = 6 * MINUTE;

/// Each Region with a leader reports within a minute.
const REGION_REPORT_MS: u64 = 70 * SECOND;

/// The stores and Regions that had not reported in an earlier sample, and its time.
pub(super) struct Silence {
    at_ms: u64,
    stores: BTreeSet<StoreId>,
    regions: BTreeSet<RegionId>,
}

impl Silence {
    pub(super) fn of(earlier: &Snapshot) -> Option<Silence> {
        let stores = earlier.stores.values().filter(|store| store.is_unreported);
        Some(Silence {
            at_ms: earlier.now_ms?,
            stores: stores.map(|store| store.meta.id).collect(),
            regions: earlier.unreported.iter().copied().collect(),
        })
    }
}

/// Takes back the state of each store that may only not have reported yet. Returns the problem, if
/// PD's leader may be new.
pub(super) fn doubt(snapshot: &mut Snapshot, earlier: Option<&Silence>) -> Option<Problem> {
    // An earlier sample counts once a report was due in between.
    let at_least = |ms: u64| earlier.filter(|it| snapshot.now_ms >= Some(it.at_ms + ms));
    let (of_stores, of_regions) = (at_least(DISCONNECTED_AFTER), at_least(REGION_REPORT_MS));
    let is_awaited = |store: &&Store| {
        store.is_unreported && of_stores.is_none_or(|it| !it.stores.contains(&store.meta.id))
    };
    let is_up = |id| snapshot.stores.get(&id).is_some_and(|it| it.status == Some(StoreStatus::Up));

    // A Region with its majority on Up stores would have reported to an older leader. TiKV also
    // reports the size 0 for a while, so it takes more than a few.
    let (able, unable): (Vec<&Region>, Vec<&Region>) =
        snapshot.regions.iter().partition(|it| has_majority(it, |peer| is_up(peer.store)));
    let is_late = |id: &RegionId| {
        snapshot.unreported.contains(id) && of_regions.is_none_or(|it| !it.regions.contains(id))
    };
    let late = Vec::from_iter(able.iter().map(|region| region.id).filter(is_late));
    let leaderless = late.iter().filter(|id| !snapshot.leaders.contains_key(id)).count();
    let are_regions_late =
        late.len() > 1 && (10 * late.len() > able.len() || 100 * leaderless > able.len());
    let mut awaited = snapshot.stores.values().filter(is_awaited);
    // A store that has just been added has no report either, and no replicas.
    let is_new = are_regions_late
        || awaited.any(|it| is_up(it.meta.id) && it.region_count.is_some_and(|count| count > 0));

    // If the others have reported and these Regions never did, the leader has had time to hear
    // their stores. A member that leads again still has the old sizes, and proves nothing.
    let is_settled = !is_new
        && 2 * late.len() < able.len()
        && !unable.is_empty()
        && unable.iter().all(|region| snapshot.unreported.contains(&region.id));
    let latest = snapshot.stores.values().filter_map(|store| store.last_heartbeat).max();
    let may_run = |store: &&Store| {
        let age = latest.zip(store.last_heartbeat).map(|(now, then)| now - then);
        // A masked file has the store as this function left it.
        matches!(store.status, Some(StoreStatus::Disconnected) | None)
            && !is_settled
            && age.map_or(is_new, |ms| ms <= OLDEST_HEARTBEAT_MS)
    };
    // Late Regions show a new leader even where the stores' capacities do not, as when a store
    // reports while PD writes its answer. With few stores Up, no Region is able, and none late.
    let has_no_report = !unable.is_empty() && snapshot.unreported.len() == snapshot.regions.len();
    let is_unheard = |store: &&Store| {
        is_awaited(store) || (are_regions_late || has_no_report) && of_stores.is_none()
    };
    let doubtful = snapshot.stores.values().filter(is_unheard).filter(may_run);
    let stores = Vec::from_iter(doubtful.map(|store| store.meta.id));
    for store in snapshot.stores.values_mut().filter(|it| stores.contains(&it.meta.id)) {
        store.status = None;
    }
    (is_new || !stores.is_empty()).then_some(Problem::NewLeader { stores, regions: late.len() })
}
