//! Follows each Region that clients write to from an outage until a write succeeds again. The end
//! of an outage is only good news if a write confirms it: after an unsafe recovery, a Region has a
//! leader for a few seconds before PD forgets its route, and no client gets through in between.
//! A Region whose majority needs a voter that lacks its snapshot waits in the same way, although
//! the health rules see no outage there.

use sim::clients::{RequestKind, RequestOutcome};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Cluster, Millis, RegionId};

use crate::state::cluster_view::{RegionRow, ReplicaMatrix};
use crate::state::write_counts::written_tables;

#[derive(Clone, Debug, Default)]
pub(super) struct FirstWrites {
    /// The number of writes that each Region had answered when it was last seen in an outage.
    answered_in_outage: SortedMap<RegionId, u64>,
    /// The moment of the last update. A story is updated only at the end of each step, so an
    /// outage can begin and a new leader be elected in between.
    updated_at: Millis,
}

impl FirstWrites {
    /// Returns the Regions whose outage is over, and that have answered no write since.
    pub(super) fn update(
        &mut self,
        cluster: &Cluster,
        matrix: &ReplicaMatrix,
    ) -> SortedSet<RegionId> {
        let mut waiting = SortedSet::new();
        let has_timestamps = cluster.pd().gives_timestamps();
        let is_held_up = |row: &RegionRow| row.voter_awaiting_snapshot().is_some();
        let updated_at = std::mem::replace(&mut self.updated_at, cluster.now());
        let lasting_outage = |region: Option<RegionId>| {
            cluster.write_outages(region).last().filter(|outage| outage.end.is_none())
        };
        let has_outage =
            !has_timestamps || !matrix.outages.is_empty() || lasting_outage(None).is_some();
        if !has_outage
            && self.answered_in_outage.is_empty()
            && !matrix.rows.iter().any(|row| is_held_up(row))
        {
            return waiting;
        }

        let earlier = std::mem::take(&mut self.answered_in_outage);
        let tables = written_tables(cluster);
        let stats = cluster.client_stats();
        for row in matrix.rows.iter() {
            if !row.table_id.is_some_and(|table| tables.contains(&table)) {
                continue;
            }
            let region = row.region;
            let answered =
                stats.total_of_region(region, RequestKind::Write, RequestOutcome::Answered);
            let has_unseen_outage =
                lasting_outage(Some(region)).is_some_and(|outage| outage.start >= updated_at);
            if !has_timestamps || matrix.outages.contains_key(&region) {
                self.answered_in_outage.insert(region, answered);
            } else if is_held_up(row)
                || has_unseen_outage
                || earlier.get(&region) == Some(&answered)
            {
                self.answered_in_outage.insert(region, answered);
                waiting.insert(region);
            }
        }
        waiting
    }
}
