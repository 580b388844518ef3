//! Chooses the narrator's subject among key ranges, which draw only the Regions of one table.
//!
//! If TiKV 5 is cut off and has led only Regions of other tables, a headline about the whole
//! cluster would tell of elections that nobody can see. The narrator then speaks of a Region that
//! is drawn, as in a close-up, and the others get the line on trouble elsewhere.

use sim::RegionId;
use sim::region::Key;

use super::NarratedCluster;
use crate::state::cluster_view::RegionRow;

/// The `clusters`, with a Region of their key ranges as the subject if all call for the same one.
pub(super) fn with_drawn_subject<'a>(clusters: &[NarratedCluster<'a>]) -> Vec<NarratedCluster<'a>> {
    let mut clusters = clusters.to_vec();
    if let Some(region) = clusters.first().and_then(drawn_subject)
        && clusters.iter().all(|cluster| drawn_subject(cluster) == Some(region))
    {
        for cluster in &mut clusters {
            cluster.open_region = Some(region);
        }
    }
    clusters
}

/// Whether a Region has rows of the table whose key ranges are shown. True of every Region at the
/// other distances.
pub(super) fn is_in_shown_ranges(cluster: &NarratedCluster<'_>, row: &RegionRow) -> bool {
    let Some(table) = cluster.ranges_table else { return true };
    let (start, end) = Key::row_range(table);
    row.configuration.overlaps_range(&start, &end)
}

/// The Region to speak of, if Regions of other tables are disturbed and at most one of this table.
fn drawn_subject(cluster: &NarratedCluster<'_>) -> Option<RegionId> {
    cluster.ranges_table?;
    let rows = cluster.view.matrix.rows.iter();
    let mut others = rows.clone().filter(|row| !is_in_shown_ranges(cluster, row));
    if !others.any(|row| is_disturbed(cluster, row)) {
        return None;
    }

    let mut drawn = rows.filter(|row| is_in_shown_ranges(cluster, row));
    let mut disturbed = drawn.clone().filter(|row| is_disturbed(cluster, row));
    match (disturbed.next(), disturbed.next()) {
        (None, _) => Some(drawn.next()?.region),
        (Some(only), None) => Some(only.region),
        (Some(_), Some(_)) => None,
    }
}

/// Whether a Region takes no writes, took none before the last action, or has lost its leader
/// since. That stays true after its election, so the subject does not change during an episode.
fn is_disturbed(cluster: &NarratedCluster<'_>, row: &RegionRow) -> bool {
    if cluster.view.matrix.outages.contains_key(&row.region) {
        return true;
    }
    let Some(before) = cluster.view_before_action else { return false };
    let earlier_leader = before.matrix.row(row.region).and_then(|earlier| earlier.leader);
    before.matrix.outages.contains_key(&row.region)
        || earlier_leader
            .and_then(|store| row.replica_on(store))
            .is_some_and(|replica| !replica.is_working())
}
