//! Finds the stores that *take part* in a scene. Outside its map, a large cluster draws only those.

use sim::StoreId;
use sim::sorted::SortedSet;

use super::PictureFocus;
use super::region_detail::region_in_panel;
use crate::scene::{Scene, SceneSubject};
use crate::state::cluster_view::CellRole;
use crate::{ClusterView, EntityRef};

/// The number of stores that are drawn as examples if none takes part.
const EXAMPLE_COUNT: usize = 3;

/// The stores that the scene or the visitor names, those of a close-up's Region, and the two ends
/// of a failing lookup.
pub(super) fn find(
    views: &[&ClusterView],
    scene: &Scene,
    focus: &PictureFocus,
) -> SortedSet<StoreId> {
    let mut stores = SortedSet::new();
    for view in views {
        let matrix = &view.matrix;
        let selected = focus.selected.and_then(EntityRef::store);
        let named = matrix.stores.iter().filter(|store| {
            scene.stores.contains(&store.id) || selected == Some(store.id) || scene.uses_host(store)
        });
        stores.extend(named.map(|store| store.id));

        let region = scene.region().map(|region| region_in_panel(region, view, views));
        if let Some(row) = region.and_then(|region| matrix.row(region)) {
            // A store that has only the tombstone of a former replica takes no part.
            let cells = row.occupied_cells.iter().filter(|&&index| {
                let cell = &row.cells[index];
                cell.role != CellRole::Tombstone || cell.in_pd.is_some()
            });
            stores.extend(cells.map(|&index| matrix.stores[index].id));
            let to_fix = focus.replicas_to_fix.iter().filter(|(region, _)| *region == row.region);
            stores.extend(to_fix.map(|(_, store)| *store));
        }
        if scene.subject == SceneSubject::Lookups
            && let Some(lookup) = matrix.main_failing_lookup()
        {
            stores.extend([lookup.from, lookup.to]);
        }
    }

    if stores.is_empty() {
        stores.extend(views[0].matrix.stores.iter().take(EXAMPLE_COUNT).map(|store| store.id));
    }
    stores
}
