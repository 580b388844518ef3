//! The layers that open by themselves, because they explain a fault.

use super::Layer;
use crate::ClusterView;
use crate::state::cluster_view::{SpaceState, StoreView};

/// The layers that a fault can open.
pub const FAULT_LAYERS: [Layer; 3] = [Layer::Caches, Layer::Disks, Layer::Components];

/// The layers that explain a fault which is in `views`, and was in none of the views `before`.
pub(super) fn layers_for_new_faults(views: &[&ClusterView], before: &[&ClusterView]) -> Vec<Layer> {
    let is_pd_troubled = |views: &[&ClusterView]| views.iter().any(|view| view.pd.is_troubled());

    let mut layers = Vec::new();
    if has_new_failing_lookup(views, before) {
        layers.push(Layer::Caches);
    }
    if has_new_full_disk(views, before) {
        layers.push(Layer::Disks);
    }
    if is_pd_troubled(views) && !is_pd_troubled(before) {
        layers.push(Layer::Components);
    }
    layers
}

/// Whether a lookup fails for a new reason. In tikv#18440, stores keep asking for the lost ones.
/// After an election, another leader asks for one of them, which is still the same fault.
fn has_new_failing_lookup(views: &[&ClusterView], before: &[&ClusterView]) -> bool {
    let earlier_lookups = || before.iter().flat_map(|view| view.matrix.refused_lookups());
    let were_lookups_failing = earlier_lookups().next().is_some();

    views.iter().flat_map(|view| view.matrix.refused_lookups()).any(|lookup| {
        let was_asked_for = earlier_lookups().any(|earlier| earlier.to == lookup.to);
        let was_gone =
            before.iter().any(|view| view.matrix.store(lookup.to).is_none_or(StoreView::is_gone));
        let is_known = was_asked_for || (were_lookups_failing && was_gone);
        !is_known
    })
}

fn has_new_full_disk(views: &[&ClusterView], before: &[&ClusterView]) -> bool {
    let is_full = |store: &StoreView| store.disk_space != SpaceState::Enough && !store.is_stopped();
    let was_full = |id| before.iter().any(|view| view.matrix.store(id).is_some_and(is_full));

    let mut stores = views.iter().flat_map(|view| view.matrix.stores.iter());
    stores.any(|store| is_full(store) && !was_full(store.id))
}
