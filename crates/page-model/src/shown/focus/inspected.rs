//! Chooses a Region, a store and a table for the inspectors. Each tab needs a subject of its own
//! kind, whatever the subject of the focus is.

use scenario::{Query, Request, Scenario};
use sim::RegionId;
use view::EntityRef;
use view::inspect::InspectorFocus;
use view::state::cluster_view::RegionRow;

use super::Focus;
use crate::choices::state::State;
use crate::runs::comparison::differing_regions;

/// The Region, store and table that the inspectors show. Each is the subject or belongs to it,
/// or else is the one in the scene that is most likely to be in trouble.
pub(super) fn choose_inspected(state: State<'_>, focus: &Focus) -> InspectorFocus {
    let view = focus.first_view(state.runs);
    let entity = focus.subject;
    let region = inspected_region(state, focus);

    let failed_lookups = view.matrix.failed_lookups.iter();
    let most_failing = failed_lookups.max_by_key(|lookup| lookup.count).map(|lookup| lookup.from);
    let first_store = view.matrix.stores.first().map(|store| store.id);
    let in_scene = focus.scene.stores.first().copied();
    let store = entity
        .and_then(EntityRef::store)
        .or(in_scene)
        .or_else(|| state.runs.store_of_last_action(focus.clusters.clone()))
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
    let fallback = with_tiflash().find(|table| !table.is_tiflash_ready()).or(with_tiflash().next());
    InspectorFocus { region, store, table: table.or(fallback.map(|table| table.id)) }
}

/// The Region that is pinned, selected or enlarged. Otherwise one of the scene that differs
/// between the clusters, is queried by the scenario, is unavailable, or simply comes first.
fn inspected_region(state: State<'_>, focus: &Focus) -> Option<RegionId> {
    let scene = &focus.scene;
    let of_subject = focus.subject.and_then(EntityRef::region);
    if let Some(region) = state.choices.panel.pinned_region.or(of_subject).or(scene.region()) {
        return Some(region);
    }

    let view = focus.first_view(state.runs);
    let is_in_focus = |row: &RegionRow| match focus.subject {
        Some(EntityRef::Table(table)) => row.table_id == Some(table),
        Some(_) | None => scene.is_about(row),
    };
    let rows = &view.matrix.rows;
    let regions = || rows.iter().filter(|row| is_in_focus(row)).map(|row| row.region);
    let exists = |wanted: &RegionId| regions().any(|region| region == *wanted);
    let differing = differing_regions(&state.runs.frame);
    let differs = |region: &RegionId| differing.contains(region);
    let queried = queried_region(state.runs.run().scenario()).filter(exists);
    // Of several differing Regions, the one that the scenario is about comes first.
    if queried.as_ref().is_some_and(differs) {
        return queried;
    }
    let unavailable = || regions().find(|region| view.matrix.outages.contains_key(region));
    regions().find(differs).or(queried).or_else(unavailable).or_else(|| regions().next())
}

/// The first Region that a step of the scenario queries in PD.
fn queried_region(scenario: &Scenario) -> Option<RegionId> {
    let mut lines = scenario.steps.iter().flat_map(|step| &step.lines);
    lines.find_map(|line| match &line.request {
        Request::Query(Query::Region(region)) => Some(*region),
        Request::Query(_) | Request::Command(_) | Request::Wait(_) => None,
    })
}
