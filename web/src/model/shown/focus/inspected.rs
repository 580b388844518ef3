//! Chooses a Region, a store and a table for the inspectors. Each tab needs a subject of its own
//! kind, whatever the subject of the focus is.

use scenario::{Query, Request};
use sim::{RegionId, StoreId};
use view::EntityRef;
use view::inspect::InspectorFocus;
use view::state::cluster_view::RegionRow;
use view::why::Question;

use crate::model::Model;

impl Model {
    /// The Region, store and table that the inspectors show. Each is the subject or belongs to it,
    /// or else is the one in the scene that is most likely to be in trouble.
    pub(super) fn choose_inspected(&self) -> InspectorFocus {
        let view = self.focused_view();
        let entity = self.focus.subject;
        let region = self.inspected_region();

        let failed_lookups = view.matrix.failed_lookups.iter();
        let most_failing =
            failed_lookups.max_by_key(|lookup| lookup.count).map(|lookup| lookup.from);
        let first_store = view.matrix.stores.first().map(|store| store.id);
        let in_scene = self.focus.scene.stores.first().copied();
        let store = entity
            .and_then(EntityRef::store)
            .or(in_scene)
            .or_else(|| self.store_of_last_action())
            .or(most_failing)
            .or(first_store);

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

    /// The store that the visitor's last action was about, if it was about one.
    pub(crate) fn store_of_last_action(&self) -> Option<StoreId> {
        let action = self.guide.last_action.as_ref()?;
        self.focus.clusters.clone().find_map(|cluster| {
            let command = Question::Event((*action.first_events.get(cluster)?)?);
            command.subject(self.events_so_far(cluster))?.store()
        })
    }

    /// The Region that is pinned, selected or enlarged. Otherwise one of the scene that differs
    /// between the clusters, is queried by the scenario, is unavailable, or simply comes first.
    fn inspected_region(&self) -> Option<RegionId> {
        let scene = &self.focus.scene;
        let of_subject = self.focus.subject.and_then(EntityRef::region);
        if let Some(region) = self.side_panel.pinned_region.or(of_subject).or(scene.region()) {
            return Some(region);
        }

        let is_in_focus = |row: &RegionRow| match self.focus.subject {
            Some(EntityRef::Table(table)) => row.table_id == Some(table),
            Some(_) | None => scene.is_about(row),
        };
        let rows = &self.focused_view().matrix.rows;
        let regions = || rows.iter().filter(|row| is_in_focus(row)).map(|row| row.region);
        let exists = |wanted: &RegionId| regions().any(|region| region == *wanted);
        let differs = |region: &RegionId| self.differing_regions.contains(region);
        let queried = self.queried_region().filter(exists);
        // Of several differing Regions, the one that the scenario is about comes first.
        if queried.as_ref().is_some_and(differs) {
            return queried;
        }
        let unavailable =
            || regions().find(|region| self.focused_view().matrix.outages.contains_key(region));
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
