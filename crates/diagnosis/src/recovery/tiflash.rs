//! Finds the tables whose TiFlash replicas need a *reset* after a recovery: the replica count is
//! set to 0, and later back.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::TableId;
use sim::health::RecoveryFacts;
use sim::region::{Peer, PeerRole};
use sim::store::Engine;

use crate::facts::table_ids::TableIds;
use crate::recovery::forecast::Forecast;
use crate::recovery::plan::FailurePlan;
use crate::recovery::simulation::TiflashRepair;

/// The tables to reset after the planned recovery.
#[derive(Default)]
pub(crate) struct TiflashResets {
    /// Tables that needed it in the simulation.
    pub(crate) simulated: BTreeSet<TableId>,
    /// Tables that the simulation does not cover. The worst case is assumed: without a reset, a
    /// destroyed learner stays a member for good (tikv#18440).
    pub(crate) assumed: BTreeSet<TableId>,
}

impl TiflashResets {
    /// Finds the tables to reset: by the `forecast` where it covers a table, and by assuming the
    /// worst elsewhere.
    pub(crate) fn new(
        snapshot: &Snapshot,
        plan: &FailurePlan,
        earlier: Option<&RecoveryFacts>,
        forecast: Option<&Forecast>,
    ) -> TiflashResets {
        // The forecast can rule a reset out only if the cluster's release is known, and PD lists
        // all stores that are gone: the simulation has no others.
        let is_covered = snapshot.release().is_some()
            && plan.gone_stores.iter().all(|store| snapshot.stores.contains_key(store));
        let replicated = tables_with_learners(snapshot);
        let mut resets = TiflashResets::default();
        for table in plan.tables.iter().filter(|table| replicated.contains(&table.id)) {
            let table_forecast = forecast.and_then(|forecast| forecast.tables.get(&table.id));
            let is_fully_simulated = is_covered
                && table_forecast.is_some_and(|table_forecast| !table_forecast.is_partial);
            match table_forecast.and_then(|table_forecast| table_forecast.tiflash) {
                Some(TiflashRepair::Reset | TiflashRepair::ResetAndWait) => {
                    resets.simulated.insert(table.id);
                }
                // The simulation shows that a reset is not needed, or would not help.
                Some(TiflashRepair::Nothing | TiflashRepair::Unknown) if is_fully_simulated => {}
                // Otherwise only a table with a Region that needs the recovery can be affected.
                Some(_) | None => {
                    if table.hit > 0 {
                        resets.assumed.insert(table.id);
                    }
                }
            }
        }

        if let Some(earlier) = earlier {
            resets.assume_after_failed_recovery(snapshot, earlier);
        }
        resets.assume_for_unidentified_tables(snapshot, &replicated);
        resets
    }

    /// Adds the tables whose learners an earlier recovery has destroyed already, which the forecast
    /// does not know of. No release removes those learners, and the next recovery overwrites PD's
    /// report of the earlier one, so no later diagnosis could find them.
    fn assume_after_failed_recovery(&mut self, snapshot: &Snapshot, earlier: &RecoveryFacts) {
        let ids = TableIds::from_snapshot(snapshot);
        let damaged_regions = snapshot
            .regions_with_ranges()
            .iter()
            .filter(|region| earlier.destroyed_learner_regions.contains(&region.id));
        self.assumed.extend(damaged_regions.flat_map(|region| ids.of_region(region)));
    }

    /// If some Regions cannot be matched to a named table, adds every table that may own them: one
    /// that asks for TiFlash replicas, but is not among the tables `with_learners`.
    ///
    /// An ID without a name may be a partition, whose learners are not under its table's ID. A
    /// Region without a known key range may belong to any table.
    fn assume_for_unidentified_tables(
        &mut self,
        snapshot: &Snapshot,
        with_learners: &BTreeSet<TableId>,
    ) {
        let is_unnamed = |id: &TableId| !snapshot.table_names.contains_key(id);
        let has_unnamed = self.simulated.union(&self.assumed).any(is_unnamed);
        if has_unnamed || snapshot.rangeless_region_count > 0 {
            let with_replicas = snapshot.tiflash_replicas.iter().filter(|(_, count)| **count > 0);
            let with_replicas: BTreeSet<TableId> = with_replicas.map(|(id, _)| *id).collect();
            self.assumed.extend(with_replicas.difference(with_learners));
        }
    }

    pub(crate) fn contains(&self, table: &TableId) -> bool {
        self.simulated.contains(table) || self.assumed.contains(table)
    }
}

/// The tables with a learner on TiFlash, or on an unlisted store, which may be TiFlash.
fn tables_with_learners(snapshot: &Snapshot) -> BTreeSet<TableId> {
    let ids = TableIds::from_snapshot(snapshot);
    let is_tiflash = |peer: &Peer| {
        peer.role == PeerRole::Learner
            && snapshot
                .stores
                .get(&peer.store)
                .is_none_or(|store| store.meta.engine == Engine::TiFlash)
    };
    let regions =
        snapshot.regions_with_ranges().iter().filter(|region| region.peers.iter().any(is_tiflash));
    regions.flat_map(|region| ids.of_region(region)).copied().collect()
}
