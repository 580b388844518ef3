//! Decides which repairs can work in a cluster. The narrator's advice and the filled button both
//! come from here, so they agree.

use sim::StoreId;
use sim::store::Engine;

use super::quick_action::usable_store_count;
use crate::ClusterView;
use crate::state::cluster_view::StoreView;

/// The repairs of stopped stores and cut links. Other faults get the cures of the diagnosis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repairs {
    /// The stopped stores that can come back with their data.
    pub startable_stores: Vec<StoreId>,
    /// Whether a Region lacks its majority whatever happens to the links and disks, because too
    /// many of its voters are on stores that nobody has started.
    pub needs_stopped_stores: bool,
    pub can_restore_links: bool,
    /// Whether a Region needs unsafe recovery, and a TiKV store survives.
    pub can_recover: bool,
}

impl Repairs {
    pub(super) fn from_view(view: &ClusterView) -> Repairs {
        let matrix = &view.matrix;
        let is_startable = |store: &&StoreView| store.can_start_with_data() && !store.is_gone();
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
            can_recover: !matrix.has_majorities() && usable_store_count(view, Engine::TiKv) > 0,
        }
    }
}
