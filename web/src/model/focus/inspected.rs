//! Chooses a Region, a store and a table for the inspectors. Each tab needs a subject of its own
//! kind, whatever the subject of the focus is.

use scenario::{Query, Request};
use sim::RegionId;
use view::EntityRef;
use view::inspect::InspectorFocus;

use crate::model::Model;

impl Model {
    /// The Region, store and table that the inspectors show. Each follows the selected or hovered
    /// entity, and otherwise is the one that is most likely to be in trouble.
    pub(super) fn choose_inspected(&self) -> InspectorFocus {
        let view = self.cluster_view(0);
        let entity = self.selected.or(self.hovered);
        let region = self.inspected_region();

        // The default store is the one that has failed most often to look an address up.
        let failed_lookups = view.matrix.failed_lookups.iter();
        let most_failing =
            failed_lookups.max_by_key(|lookup| lookup.count).map(|lookup| lookup.from);
        let first_store = view.matrix.stores.first().map(|store| store.id);
        let store = entity.and_then(EntityRef::store).or(most_failing).or(first_store);

        let table = match entity {
            Some(EntityRef::Table(table)) => Some(table),
            Some(EntityRef::Region(_) | EntityRef::Peer(..)) => {
                region.and_then(|region| view.matrix.row(region)?.table_id)
            }
            Some(EntityRef::Store(_) | EntityRef::Pd) | None => None,
        };
        // The default table has a TiFlash replica, preferably one that is not ready.
        let with_tiflash = || view.tables.iter().filter(|table| table.wants_tiflash());
        let fallback =
            with_tiflash().find(|table| !table.is_tiflash_ready()).or(with_tiflash().next());
        InspectorFocus { region, store, table: table.or(fallback.map(|table| table.id)) }
    }

    /// The Region that the inspectors show. In order of preference, it is pinned, selected,
    /// hovered, enlarged, different between the clusters, queried by the scenario, unavailable, or
    /// simply the first.
    fn inspected_region(&self) -> Option<RegionId> {
        let region_of = |entity: Option<EntityRef>| entity.and_then(EntityRef::region);
        let pointed_at = region_of(self.selected).or(region_of(self.hovered));
        if let Some(region) =
            self.side_panel.pinned_region.or(pointed_at).or(self.focus.scene.region())
        {
            return Some(region);
        }

        let regions = || self.cluster_view(0).matrix.rows.iter().map(|row| row.region);
        let exists = |wanted: &RegionId| regions().any(|region| region == *wanted);
        let differs = |region: &RegionId| self.differing_regions.contains(region);
        let queried = self.queried_region().filter(exists);
        // Of several differing Regions, the one that the scenario is about comes first.
        if queried.as_ref().is_some_and(differs) {
            return queried;
        }
        let unavailable =
            || regions().find(|region| self.cluster_view(0).matrix.outages.contains_key(region));
        regions().find(differs).or(queried).or_else(unavailable).or_else(|| regions().next())
    }

    /// The first Region that a step of the scenario queries in PD.
    fn queried_region(&self) -> Option<RegionId> {
        let mut lines = self.run().scenario().steps.iter().flat_map(|step| &step.lines);
        lines.find_map(|line| match &line.request {
            Request::Query(Query::Region(region)) => Some(*region),
            Request::Query(_) | Request::Command(_) | Request::Wait(_) => None,
        })
    }
}
