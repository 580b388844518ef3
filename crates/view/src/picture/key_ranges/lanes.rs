//! Decides which stores get a lane. All panels have the same lanes, in the order of the stores.
//!
//! A store gets a lane if it has rows in the window, or if the scene or the visitor points at it.
//! It keeps that lane when it loses its rows. Where height is short, stopped stores with the same
//! bars share a lane, and the stores that still do not fit are only counted.

use sim::StoreId;

use super::bars::BarSource;
use crate::state::cluster_view::StoreView;

/// The facts that decide about the lanes.
pub(super) struct LaneChoice<'a> {
    /// The stores of all panels, in their order.
    pub(super) stores: &'a [&'a StoreView],
    pub(super) panels: &'a [BarSource<'a>],
    /// The stores that the scene names, or that are selected.
    pub(super) subjects: Vec<StoreId>,
    /// Whether stores may share a lane. In a large cluster, each goes by its own name.
    pub(super) shares_lanes: bool,
    /// How many lanes fit with two lines of text each, and how many fit at all.
    pub(super) roomy_count: usize,
    pub(super) max_count: usize,
}

impl LaneChoice<'_> {
    /// The stores of each lane. The `previous` lanes stay, as far as they can.
    pub(super) fn arrange(&self, previous: &[Vec<StoreId>]) -> Vec<Vec<StoreId>> {
        let previous_lane = |id: StoreId| previous.iter().position(|lane| lane.contains(&id));
        let is_kept = |id: StoreId| self.subjects.contains(&id) || previous_lane(id).is_some();
        let mut wanted = self.stores.to_vec();
        wanted.retain(|store| {
            is_kept(store.id) || self.panels.iter().any(|panel| panel.has_replica_on(store.id))
        });

        // Lanes that are on the screen merge only if nothing else helps.
        let is_crowded =
            wanted.len() > if previous.is_empty() { self.roomy_count } else { self.max_count };
        let mut lanes: Vec<Vec<StoreId>> = Vec::new();
        for (index, store) in wanted.iter().enumerate() {
            let joins_last = index > 0 && {
                let neighbor = wanted[index - 1];
                let lane = previous_lane(store.id);
                let has_shared = lane.is_some() && lane == previous_lane(neighbor.id);
                (is_crowded || has_shared) && self.can_share(neighbor, store)
            };
            match lanes.last_mut() {
                Some(last) if joins_last => last.push(store.id),
                Some(_) | None => lanes.push(vec![store.id]),
            }
        }

        while lanes.len() > self.max_count {
            let new = lanes.iter().rposition(|lane| !is_kept(lane[0]));
            let other = lanes.iter().rposition(|lane| !self.subjects.contains(&lane[0]));
            lanes.remove(new.or(other).unwrap_or(self.max_count));
        }
        lanes
    }

    fn can_share(&self, first: &StoreView, second: &StoreView) -> bool {
        let ids = [first.id, second.id];
        let are_alike = |panel: &BarSource<'_>| {
            let is_stopped = |id| panel.view.matrix.store(id).is_some_and(StoreView::is_stopped);
            ids.into_iter().all(is_stopped) && panel.have_same_bars(first.id, second.id)
        };
        self.shares_lanes
            && first.zone == second.zone
            && first.engine == second.engine
            && self.subjects.contains(&first.id) == self.subjects.contains(&second.id)
            && self.panels.iter().all(are_alike)
    }
}
