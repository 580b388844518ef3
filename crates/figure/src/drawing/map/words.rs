//! The words of a map, for its notes, its tooltips and screen readers. *Wordings* are alternative
//! texts, longest first.

use sim::sorted::{SortedMap, StableSort};
use text::text;
use view::Lang;
use view::picture::{
    CellState, ClusterMap, Column, FaultBadge, MapRegion, Panel, Presence, Strip, StripCell,
    fault_badge,
};
use view::scene::Grade;
use view::state::cluster_view::short_table_name;

use crate::drawing::pd_bar::pd_labels;
use crate::drawing::replicas::replica_labels;
use crate::drawing::table_labels;

/// More stores with the same fault are counted, and not named.
const MAX_NAMED_STORES: usize = 8;

/// The state of one Region.
fn state(state: CellState, lang: Lang) -> &'static str {
    lang.text(match state {
        CellState::Healthy => "map-healthy",
        CellState::LacksReplica => "map-lacks-replica",
        CellState::RowsLost => "map-rows-lost",
        CellState::DeadMember => "map-dead-member",
        CellState::NoWrites => "map-no-writes",
    })
}

/// The state of a number of Regions, such as "16 take no writes".
pub(super) fn counted_state(state: CellState, count: usize, lang: Lang) -> String {
    match state {
        CellState::Healthy => text!(lang, "map-count-healthy", count),
        CellState::LacksReplica => text!(lang, "map-count-lacks-replica", count),
        CellState::RowsLost => text!(lang, "map-count-rows-lost", count),
        CellState::DeadMember => text!(lang, "map-count-dead-member", count),
        CellState::NoWrites => text!(lang, "map-count-no-writes", count),
    }
}

pub(super) fn describe_cell(cell: &StripCell, table: &str, lang: Lang) -> String {
    let StripCell { region, region_count: count, .. } = *cell;
    if count == 1 {
        return text!(lang, "map-cell", region, table, state = state(cell.state, lang));
    }
    let state = counted_state(cell.state, cell.count_in_state, lang);
    text!(lang, "map-cell-of-several", count, table, state, region)
}

/// A strip's tables, with their status and the states of their Regions.
pub(super) fn describe_strip(strip: &Strip, lang: Lang) -> String {
    let mut facts = vec![text!(lang, "picture-verdict-regions", count = strip.region_count())];
    for (state, count) in strip.counts.iter().rev() {
        facts.push(counted_state(*state, *count, lang));
    }
    let shows_losses = true;
    let status = table_labels::table_status(&strip.tables, shows_losses, lang);
    facts.extend(status.into_iter().map(|mut line| line.wordings.swap_remove(0)));
    format!("{}: {}", table_labels::table_name(&strip.tables, lang), lang.list(&facts))
}

/// The wordings that say which Region is drawn on the map, and which rows it has.
pub(super) fn drawn_region(drawn: &MapRegion, lang: Lang) -> Vec<String> {
    let region = drawn.row.regions[0];
    let mut wordings = Vec::new();
    if let Some(table) = drawn.table.as_deref().map(short_table_name) {
        let rows = match (drawn.rows_from, drawn.rows_to) {
            _ if drawn.row.is_index => text!(lang, "map-index"),
            (Some(from), Some(to)) => text!(lang, "ranges-from-to", from, to),
            (Some(from), None) => text!(lang, "ranges-from-on", from),
            (None, Some(to)) => text!(lang, "map-rows-before", to),
            (None, None) => text!(lang, "map-all-rows"),
        };
        wordings.push(text!(lang, "map-region", region, table, rows));
        wordings.push(text!(lang, "map-region-short", region, rows));
    }
    wordings.push(format!("Region {region}"));
    wordings
}

/// The stores that have one fault.
pub(super) struct StoreNote {
    pub(super) grade: Grade,
    pub(super) wordings: Vec<String>,
}

/// A note for each kind of fault, and one on the stopped stores. Those on amber faults come last.
pub(super) fn store_notes(panel: &Panel, lang: Lang) -> Vec<StoreNote> {
    // The stopped stores have the key `None`.
    let mut by_fault: SortedMap<Option<FaultBadge>, Vec<&Column>> = SortedMap::new();
    for column in panel.columns.iter().filter(|column| column.presence == Presence::Deployed) {
        if !column.is_running && !column.has_lost_machine() {
            by_fault.entry(None).or_default().push(column);
        }
        if let Some(worst) = column.badges.first() {
            by_fault.entry(Some(*worst)).or_default().push(column);
        }
    }

    let note = |(badge, columns): (Option<FaultBadge>, Vec<&Column>)| {
        let (grade, state) = match badge {
            Some(badge) => (badge.grade(), fault_badge(badge, panel.hosts.naming(lang)).remove(0)),
            None => (Grade::Neutral, text!(lang, "picture-stopped")),
        };
        let mut subjects = Vec::new();
        if columns.len() <= MAX_NAMED_STORES {
            let names: Vec<String> = columns.iter().map(|column| column.name()).collect();
            subjects.push(lang.list(&names));
        }
        if columns.len() > 1 {
            subjects.push(text!(lang, "picture-stores", count = columns.len()));
        }
        let with_state = |stores: &String| text!(lang, "picture-state-of", stores, state);
        StoreNote { grade, wordings: subjects.iter().map(with_state).collect() }
    };
    let mut notes: Vec<StoreNote> = by_fault.into_iter().map(note).collect();
    notes.stable_sort_by_key(|note| match note.grade {
        Grade::Broken => 0,
        Grade::Neutral => 1,
        Grade::AtRisk | Grade::Good => 2,
    });
    notes
}

/// The sentences that describe a map to screen readers.
pub(crate) fn describe(panel: &Panel, map: &ClusterMap, lang: Lang) -> Vec<String> {
    let mut sentences: Vec<String> =
        map.strips.iter().map(|strip| describe_strip(strip, lang)).collect();
    sentences.extend(store_notes(panel, lang).into_iter().map(|mut note| note.wordings.remove(0)));
    if panel.pd_activity.is_some() {
        sentences.push(pd_labels::describe_pd(panel, lang));
    }
    if let Some(region) = &map.region {
        sentences.push(replica_labels::describe_row(&region.row, &panel.columns, lang));
    }
    sentences
}
