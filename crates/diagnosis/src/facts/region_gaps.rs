//! *Gaps* are keys that no listed Region covers. Tells a gap in PD from a list that was filtered.

use cluster_snapshot::{Problem, Snapshot, Store};
use sim::StoreId;
use sim::ids::MINUTE;
use sim::region::Key;
use sim::store::{Engine, StoreStatus};

use super::recovery_account::RecoveryAccount;
use super::store_contents::{UndercountedStores, replica_counts};

/// After this time, every leader has reported to PD. A hibernating one takes up to six minutes.
const REPORTS_DUE_MS: u64 = 10 * MINUTE;

/// Whether the files are complete, except that the Regions do not cover all keys.
pub(crate) fn has_only_gaps(snapshot: &Snapshot) -> bool {
    let is_gap_or_harmless =
        |problem: &Problem| matches!(problem, Problem::Gaps { .. }) || !problem.may_hide_failures();
    !snapshot.is_complete() && snapshot.problems.iter().all(is_gap_or_harmless)
}

/// Whether PD itself has no Region for some keys, long after an unsafe recovery has finished.
pub(crate) fn has_lasting_gaps(snapshot: &Snapshot) -> bool {
    let is_overdue = RecoveryAccount::finished_ms_ago(snapshot) >= Some(REPORTS_DUE_MS);
    is_overdue && has_only_gaps(snapshot) && seems_unfiltered(snapshot)
}

/// Whether two samples each have PD's whole list of Regions, and the same keys are missing in both.
pub(crate) fn have_same_gaps(earlier: &Snapshot, later: &Snapshot) -> bool {
    let is_whole = |snapshot| has_only_gaps(snapshot) && seems_unfiltered(snapshot);
    is_whole(earlier) && is_whole(later) && gaps(earlier) == gaps(later)
}

/// Tells a gap in PD from a list of Regions that was filtered, as by `pd-ctl region store 1`.
pub(crate) fn seems_unfiltered(snapshot: &Snapshot) -> bool {
    if UndercountedStores::from_snapshot(snapshot).ids().is_empty() {
        return lists_all_counted_peers(snapshot);
    }
    // Even a filtered list can reach counts that are too low. It gives itself away by a store
    // that is in all its Regions, while another TiKV store is not.
    let listed = replica_counts(&snapshot.regions);
    let is_in_all = |id: &StoreId| listed.get(id) == Some(&(snapshot.regions.len() as u64));
    let mut up_tikv = snapshot
        .stores
        .values()
        .filter(|store| store.meta.engine == Engine::TiKv && store.status == Some(StoreStatus::Up));
    !listed.keys().any(is_in_all) || up_tikv.all(|store| is_in_all(&store.meta.id))
}

/// Whether the Regions have as many peers as PD counts on its Up stores.
fn lists_all_counted_peers(snapshot: &Snapshot) -> bool {
    let is_up = |store: &&Store| store.status == Some(StoreStatus::Up);
    let mut counted = 0_u64;
    for store in snapshot.stores.values().filter(is_up) {
        let Some(count) = store.region_count else { return false };
        counted = counted.saturating_add(count);
    }
    let peers = snapshot.regions.iter().flat_map(|region| &region.peers);
    let listed = peers.filter_map(|peer| snapshot.stores.get(&peer.store)).filter(is_up).count();
    // Regions split and move while the two lists are saved, so allow for one in a hundred.
    counted - counted / 100 <= listed as u64
}

/// The first key of each gap, and the first key after it.
pub(crate) fn gaps(snapshot: &Snapshot) -> Vec<(Key, Key)> {
    // An empty key is unbounded, so a complete list begins and ends with one.
    let unbounded = Key::default();
    let regions = snapshot.regions_with_ranges();
    let ends = [&unbounded].into_iter().chain(regions.iter().map(|region| &region.end));
    let next_starts = regions.iter().map(|region| &region.start).chain([&unbounded]);
    let gaps = ends.zip(next_starts).filter(|(start, end)| start != end);
    gaps.map(|(start, end)| (start.clone(), end.clone())).collect()
}
