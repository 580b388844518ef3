//! Leaves out the Regions of which `tikv_region_peers` may have lost some rows. Judged by its
//! remaining peers, such a Region could seem to have lost its leader or its majority.

use std::collections::BTreeSet;

use sim::placement::DEFAULT_MAX_REPLICAS;
use sim::region::{PeerRole, Region};
use sim::{PeerId, RegionId};

use crate::problem::ListKind;
use crate::{Problem, Snapshot};

/// If rows may be missing, drops those of the Regions `from_rows` that have too few voters. The
/// problem with the rows already rules out an all-clear, and asks for the whole result.
pub(crate) fn drop_short_regions(snapshot: &mut Snapshot, from_rows: &BTreeSet<RegionId>) {
    let Some(expected) = expected_voters(snapshot) else { return };
    let is_short = |region: &Region| {
        let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        let count = voters.count() as u64;
        // A placement rule may ask for more voters than usual, but hardly for an even number.
        let is_one_short = count > expected && count.is_multiple_of(2);
        from_rows.contains(&region.id) && (count < expected || is_one_short)
    };

    let rangeless = &snapshot.regions[snapshot.regions_with_ranges().len()..];
    snapshot.rangeless_region_count = rangeless.iter().filter(|region| !is_short(region)).count();
    let dropped: Vec<Region> = snapshot.regions.extract_if(.., |region| is_short(region)).collect();

    let peers: BTreeSet<PeerId> =
        dropped.iter().flat_map(|region| &region.peers).map(|peer| peer.id).collect();
    snapshot.leaders.retain(|_, peer| !peers.contains(peer));
    snapshot.down_seconds.retain(|peer, _| !peers.contains(peer));
    snapshot.down_peers.retain(|peer| !peers.contains(peer));
    snapshot.pending_peers.retain(|peer| !peers.contains(peer));
}

/// How many voters a Region with all its rows has. `None` if no row can be missing, or if there is
/// no list of stores by which to judge a majority.
fn expected_voters(snapshot: &Snapshot) -> Option<u64> {
    let lacks_rows = snapshot.problems.iter().any(|problem| {
        matches!(problem, Problem::MissingRows { .. }) || problem.is_cut_in(ListKind::Regions)
    });
    let may_lack_rows = lacks_rows || snapshot.problems.contains(&Problem::UncheckedRows);
    if !may_lack_rows || snapshot.stores.is_empty() {
        return None;
    }

    // A filter, or a limit on rows sorted by store, shortens most Regions, and so the usual count.
    let least = if lacks_rows { DEFAULT_MAX_REPLICAS } else { 1 };
    Some(snapshot.config.max_replicas.unwrap_or_else(|| snapshot.max_replicas().max(least)))
}
