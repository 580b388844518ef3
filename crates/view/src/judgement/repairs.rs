//! Decides which repairs can work in a cluster. The narrator's advice and the filled button both
//! come from here, so they agree.

use sim::StoreId;
use sim::store::Engine;

use crate::ClusterView;
use crate::state::cluster_view::{RegionRow, StatusInPd, StoreView};

/// The repairs of stopped stores and cut links. Other faults get the cures of the diagnosis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repairs {
    /// The stopped stores that can come back with their data, and that no recovery has replaced.
    pub startable_stores: Vec<StoreId>,
    /// Whether some Region has too many voters on stopped stores to form a majority.
    pub needs_stopped_stores: bool,
    pub can_restore_links: bool,
    /// The store of a leader whose log entries are dropped on one of its links.
    pub leader_losing_entries: Option<StoreId>,
    /// Whether a Region needs unsafe recovery, PD would accept it now, and it can finish.
    pub can_recover: bool,
}

impl Repairs {
    /// The startable stores whose voters would help a Region: no link to a running voter is cut.
    pub(crate) fn voters_to_start(&self, row: &RegionRow, view: &ClusterView) -> Vec<StoreId> {
        let is_behind_cut = |id: StoreId| {
            let working = row.voters().filter(|voter| voter.is_working());
            working
                .filter_map(|voter| view.matrix.link_fault(id, voter.store))
                .any(|fault| fault.blocks(row.region))
        };
        let stores = row.voters().map(|voter| voter.store);
        stores.filter(|id| self.startable_stores.contains(id) && !is_behind_cut(*id)).collect()
    }

    pub(crate) fn from_view(view: &ClusterView) -> Repairs {
        let matrix = &view.matrix;
        // A store of which PD has lost the record registers again, which helps if it has a voter.
        let has_voter =
            |id: StoreId| matrix.rows.iter().any(|row| row.voters().any(|voter| voter.store == id));
        let is_startable = |store: &&StoreView| {
            store.is_safe_to_start() && (!store.is_gone() || has_voter(store.id))
        };

        let is_started = |id: StoreId| {
            matrix.store(id).is_some_and(|store| !store.is_stopped() || store.waits_for_pd())
        };
        let mut without_majority = matrix.rows.iter().filter(|row| !matrix.can_elect(row));
        let needs_stopped_stores =
            without_majority.any(|row| !row.has_majority(|voter| is_started(voter.store)));

        Repairs {
            startable_stores: matrix
                .stores
                .iter()
                .filter(is_startable)
                .map(|store| store.id)
                .collect(),
            needs_stopped_stores,
            can_restore_links: matrix.has_cut_link(),
            leader_losing_entries: matrix
                .rows
                .iter()
                .find(|row| row.replicas().any(|replica| replica.are_entries_dropped))
                .and_then(|row| row.leader),
            can_recover: needs_stopped_stores && is_recovery_possible(view),
        }
    }
}

/// Whether PD would accept an unsafe recovery of the stopped stores, and would get the reports that
/// it needs: those of all other stores, of which at least one has to be TiKV.
fn is_recovery_possible(view: &ClusterView) -> bool {
    let recovery = &view.pd.recovery;
    let stores = || view.matrix.stores.iter();
    let can_name_stores = recovery.can_auto_detect
        || stores().any(|store| store.is_stopped() && store.pd_status != StatusInPd::Unknown);
    let is_accepted =
        recovery.is_offered && can_name_stores && view.pd.is_serving && !view.is_recovering();

    let has_survivor = stores()
        .any(|store| store.engine == Engine::TiKv && !store.is_stopped() && !store.is_gone());
    is_accepted && has_survivor && view.matrix.store_unreachable_for_pd().is_none()
}
