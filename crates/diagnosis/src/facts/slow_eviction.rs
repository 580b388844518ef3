//! PD's own eviction of leaders from a slow store. It outlasts the high slow score: PD ends it only
//! at the score 1, and in recent releases after `recovery-duration`. PD: `evict_slow_store.go`.

use cluster_snapshot::{LogMatch, LogMessage, Snapshot};
use sim::StoreId;
use sim::health::log::QUIET_MS;
use sim::store::StoreStatus;

pub(crate) const SCHEDULER: &str = "evict-slow-store-scheduler";

/// Only PD's log names the store that this scheduler evicts.
const TREND_SCHEDULER: &str = "evict-slow-trend-scheduler";

/// The stores in service that the scheduler's configuration or PD's log shows as evicted.
pub(crate) fn evicted_stores(snapshot: &Snapshot) -> Vec<StoreId> {
    let mut stores = snapshot.slow_evicted_stores.clone().unwrap_or_default();
    let needs_log = match &snapshot.schedulers {
        Some(names) => is_unchecked(snapshot) || names.contains(TREND_SCHEDULER),
        None => snapshot.slow_evicted_stores.is_none(),
    };
    if needs_log {
        stores.extend(
            snapshot.log_matches.iter().filter_map(|lines| lasting_eviction(snapshot, lines)),
        );
    }

    let may_be_in_service = |id: &StoreId| match snapshot.stores.get(id) {
        Some(store) => store.status != Some(StoreStatus::Tombstone),
        None => snapshot.stores.is_empty(),
    };
    stores.into_iter().filter(may_be_in_service).collect()
}

/// The store whose eviction was logged, unless it leads Regions again. The end of the eviction may
/// be in the log of another member of PD.
fn lasting_eviction(snapshot: &Snapshot, lines: &LogMatch) -> Option<StoreId> {
    let (LogMessage::EvictedAsSlow(id) | LogMessage::SlowNetwork(id)) = lines.message else {
        return None;
    };
    let leads = snapshot.stores.get(&id).is_some_and(|store| store.leader_count > Some(0));
    // A store with a slow network may keep its leaders, so only a current log shows the end.
    let is_log_current =
        lines.log_end_ms.map(|end| end.saturating_add(QUIET_MS)) >= snapshot.now_ms;
    let is_paused = lines.message == LogMessage::SlowNetwork(id) && is_log_current;
    if !leads || is_paused || lines.is_fresh(snapshot.now_ms) { Some(id) } else { None }
}

/// Whether PD runs the scheduler, and the files lack the list of its stores.
pub(crate) fn is_unchecked(snapshot: &Snapshot) -> bool {
    snapshot.slow_evicted_stores.is_none()
        && snapshot.schedulers.as_ref().is_some_and(|names| names.contains(SCHEDULER))
}
