//! Lays out the *map*, which is the whole of a large cluster. Each store has a *tile* within the
//! *frames* of its location labels, each table is a *strip* of its Regions above them, and one
//! Region is drawn on the tiles. A tile is one of the panel's columns.
//!
//! Start at [`compose`]. The places come from `arrangement/map.rs` and stay from picture to
//! picture, so a picture only takes time in proportion to the stores and the Regions.

mod strips;

use std::rc::Rc;

use sim::RegionId;
use sim::region::Key;
use sim::sorted::{SortedMap, StableSort};
use sim::store::StoreStatus;

use super::arrangement::{CardSharing, MapArrangement, MapLayout, MapRoom};
use super::columns::PanelStores;
use super::rows::RowSource;
use super::{
    Arrangement, Column, FaultBadge, PanelInput, PdActivity, Picture, PictureFocus, Row,
    ShownMessages, Size, decisions,
};
use crate::judgement::Health;
use crate::scene::{Layer, Omission, Scene};
use crate::state::cluster_view::{PdMember, RegionRow, StatusInPd};
use crate::state::participation::VoterCount;
use crate::{ClusterView, EntityRef};
use strips::StripSource;
pub use strips::{CellState, Strip, StripCell};

/// The layers that a map has no room for. It always has PD's members.
pub const LAYERS_HIDDEN_ON_MAP: [Layer; 3] = [Layer::Logs, Layer::Caches, Layer::Components];

/// One panel's part of a map.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterMap {
    pub layout: Rc<MapLayout>,
    /// One for each band of the layout.
    pub strips: Vec<Strip>,
    /// The member of PD at each place of the layout; `None` if this cluster lacks it.
    pub members: Vec<Option<PdMember>>,
    pub region: Option<MapRegion>,
    /// Whether a store is selected, so that the cells of its Regions are marked.
    pub has_selected_store: bool,
}

/// The Region that is drawn on the tiles.
#[derive(Clone, Debug, PartialEq)]
pub struct MapRegion {
    pub row: Row,
    /// The `db.name` of its table.
    pub table: Option<Rc<str>>,
    /// Its first row, and the first after it. `None` stands for an end of the table.
    pub rows_from: Option<i64>,
    pub rows_to: Option<i64>,
    /// Its voters, if too few of them work.
    pub lost_majority: Option<VoterCount>,
}

impl ClusterMap {
    /// How many Regions of all strips are in each state.
    pub fn counts(&self) -> SortedMap<CellState, usize> {
        let mut counts: SortedMap<CellState, usize> = SortedMap::new();
        for (state, count) in self.strips.iter().flat_map(|strip| &strip.counts) {
            *counts.entry(*state).or_default() += count;
        }
        counts
    }
}

impl MapRegion {
    fn new(row: &RegionRow, source: &RowSource<'_>) -> MapRegion {
        let row_of = |key: &Key| {
            let (first, end) = Key::row_range(row.table_id?);
            if *key <= first || *key >= end { None } else { key.row().map(u64::cast_signed) }
        };
        let has_majority = source.view.matrix.can_elect(row);
        MapRegion {
            row: source.row(&[row]),
            table: row.table.clone(),
            rows_from: row_of(&row.configuration.start),
            rows_to: row_of(&row.configuration.end),
            lost_majority: (!has_majority).then(|| row.voter_count()),
        }
    }
}

/// Lays out a map for each input, with the places of the `previous` one.
pub(super) fn compose(
    previous: Option<&Rc<MapArrangement>>,
    inputs: &[PanelInput<'_>],
    mut scene: Scene,
    focus: &PictureFocus,
    size: Size,
) -> Picture {
    let views: Vec<&ClusterView> = inputs.iter().map(|input| input.view).collect();
    for layer in LAYERS_HIDDEN_ON_MAP {
        scene.layers = scene.layers.with(layer, false);
    }
    // A tile's gauge has no words, so a full disk keeps its badge.
    let for_badges = Scene { layers: scene.layers.with(Layer::Disks, false), ..scene.clone() };
    let stores: Vec<PanelStores> =
        views.iter().map(|view| PanelStores::new(view, &for_badges)).collect();

    let tables = strips::tables_in_order(&views, &scene);
    let mut rows = views.iter().flat_map(|view| view.matrix.rows.iter());
    let kept_lines = match previous {
        Some(previous) if views.len() > 1 => previous.room.decision_lines,
        Some(_) | None => 0,
    };
    let room = MapRoom {
        size,
        panel_count: views.len(),
        has_sides: scene.has_sides(views.len()),
        decision_lines: decisions::lines_to_reserve(&views, &scene).max(kept_lines),
        table_count: tables.len(),
        has_other_data: rows.any(|row| row.table_id.is_none()),
    };
    let sharing = CardSharing::new(&stores, &scene, focus, None);
    let arrangement = MapArrangement::arrange(previous, &sharing, room);
    let MapArrangement { grid, layout, .. } = &*arrangement;

    let tables_by_strip = strips::divide_tables(&tables, room.has_other_data, layout.strips.len());
    let drawn_region = choose_region(&views, &scene, focus);
    let selected_store = match focus.hovered.or(focus.selected) {
        Some(EntityRef::Store(store)) => Some(store),
        Some(_) | None => None,
    };
    let mut panels = super::empty_panels(inputs, &scene, grid, &arrangement.panel_layout);
    for (index, (panel, stores)) in panels.iter_mut().zip(&stores).enumerate() {
        let PanelInput { view, detail, .. } = inputs[index];
        let columns = stores.columns(&arrangement.cards);
        let rows = RowSource { view, detail, panel_index: index, columns: &columns, focus };
        let strips = StripSource {
            rows: &rows,
            span: layout.cells,
            em: grid.em,
            drawn_region,
            selected_store: selected_store.and_then(|store| stores.index_of(store)),
        };
        let member = |id| view.pd.members.iter().find(|member| member.id == id).cloned();
        let drawn_row = drawn_region.and_then(|region| view.matrix.row(region));
        panel.map = Some(ClusterMap {
            layout: layout.clone(),
            strips: tables_by_strip.iter().map(|tables| strips.strip(tables)).collect(),
            members: arrangement.members.iter().map(|placed| member(placed.id)).collect(),
            region: drawn_row.map(|row| MapRegion::new(row, &rows)),
            has_selected_store: strips.selected_store.is_some(),
        });

        panel.columns = columns.list;
        if view.pd.is_serving {
            add_status_badges(&mut panel.columns, &scene);
        }
        panel.pd_activity =
            PdActivity::for_scene(view, &scene, None, grid.is_side_by_side(), focus);
        panel.shown_messages = ShownMessages::for_map(&scene);
    }
    super::finish_picture(panels, inputs, scene, focus, Arrangement::Map(arrangement))
}

/// The Region to draw on the tiles: the selected one, or else the headline's, or else one that an
/// exercise is about, or else one that has lost its majority. In free play, a healthy cluster shows
/// the Region that the first experiments are about.
fn choose_region(views: &[&ClusterView], scene: &Scene, focus: &PictureFocus) -> Option<RegionId> {
    let wanted = [
        focus.selected.and_then(EntityRef::region),
        focus.headline_region,
        focus.replicas_to_fix.first().map(|(region, _)| *region),
    ];
    let exists = |region: &RegionId| views.iter().any(|view| view.matrix.row(*region).is_some());
    if let Some(region) = wanted.into_iter().flatten().find(exists) {
        return Some(region);
    }

    for view in views {
        let mut rows = view.matrix.rows.iter();
        if let Some(row) = rows.find(|row| scene.is_about(row) && !view.matrix.can_elect(row)) {
            return Some(row.region);
        }
    }
    let is_healthy = views.iter().all(|view| view.findings.health == Health::Healthy);
    if is_healthy && !scene.is_authored { views[0].first_written_region() } else { None }
}

/// Gives a badge to each store that is not Up in PD, because a map has no bar of PD to say so. That
/// a stopped store is Disconnected goes without saying.
fn add_status_badges(columns: &mut [Column], scene: &Scene) {
    if scene.omitted.includes(Omission::Pd) || scene.omitted.includes(Omission::Jargon) {
        return;
    }
    for column in columns {
        let status = match column.pd_status {
            None | Some(StatusInPd::Known(StoreStatus::Up)) => continue,
            Some(StatusInPd::Known(StoreStatus::Disconnected)) if !column.is_running => continue,
            Some(status) => status,
        };
        column.badges.push(FaultBadge::PdStatus(status));
        column.badges.stable_sort();
    }
}
