//! Lays out the third distance, *Key ranges*. The rows of one table run from left to right. PD and
//! each store have a *lane*, with a *bar* for each Region over the range that they believe it has.
//! So a missed split, a stale record and a gap need no rule of their own.
//!
//! Start at [`add_to_panels`]. `lanes.rs` chooses the stores, and `bars.rs` judges each bar. Beside
//! this folder, `range_axis.rs` cuts the rows into parts, and `range_grade.rs` judges a Region.
//! Lengths are in *ems*, multiples of the font size.

mod bars;
mod lanes;

use std::rc::Rc;

use sim::fault::Node;
use sim::region::Key;
use sim::{RegionId, StoreId, TableId};

use super::arrangement::{CardArrangement, CardSharing, RangeArrangement};
use super::columns::{Card, PanelColumns, PanelStores, UndrawnStore};
use super::range_axis::{CutLabel, HiddenParts, RowAxis};
use super::range_grade::grade_of;
use super::rows::RowSource;
use super::{Band, HiddenRegions, Panel, PanelInput, PanelLayout, PictureFocus, Row, Span};
use crate::scene::{Grade, Scene, ZoomLevel};
use crate::{ClusterView, EntityRef};
use bars::BarSource;
pub use bars::{BarNote, RangeBar};
use lanes::LaneChoice;

/// The heights of a lane with the gap below it: the least, one with two lines of text, the most.
const MIN_LANE_HEIGHT: f64 = 1.3;
const ROOMY_LANE_HEIGHT: f64 = 2.4;
const MAX_LANE_HEIGHT: f64 = 3.3;

/// The height of PD's lane, as a multiple of a store's. Its bars have more to say.
const PD_LANE_FACTOR: f64 = 1.15;

/// The heights of the axis, of the gap for PD's remark, and of the line that counts what is hidden.
const AXIS_HEIGHT: f64 = 1.3;
const REMARK_HEIGHT: f64 = 1.6;
const FOOTER_HEIGHT: f64 = 1.35;

/// The room above the table's name in which a lesson's label can point at it.
const POINTER_HEIGHT: f64 = 2.25;

/// More parts than this are hard to follow, however wide the picture is.
const MAX_PARTS: usize = 16;

/// One panel's part of a picture of key ranges.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyRanges {
    /// The table, with its `db.name`.
    pub table: (TableId, Rc<str>),
    /// The table after it, if the cluster has several.
    pub next_table: Option<(TableId, Rc<str>)>,
    /// The width that the parts share equally.
    pub span: Span,
    /// The cuts from left to right, including both ends.
    pub cuts: Vec<CutLabel>,
    pub pd_bars: Vec<RangeBar>,
    /// The lane of each of the panel's columns.
    pub lanes: Vec<StoreLane>,
    /// The Regions that have rows in the window.
    pub regions: Vec<Row>,
    pub hidden_parts: Option<HiddenParts>,
    pub hidden_stores: HiddenStores,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StoreLane {
    /// Its place, with the gap that separates it from its neighbors.
    pub band: Band,
    pub bars: Vec<RangeBar>,
    /// All stores of its zone, including those without a lane.
    pub zone_stores: Vec<StoreId>,
}

/// The stores that have no lane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HiddenStores {
    pub count: usize,
    /// Whether one of them has a replica in the window, and only lacks the room.
    pub has_replica_in_window: bool,
    /// How many of them are stopped or have a fault, and still belong to the cluster.
    pub faulty: usize,
}

/// The inputs of the key ranges, most of which were computed for the cards.
pub(super) struct RangeInputs<'a> {
    pub(super) panels: &'a [PanelInput<'a>],
    pub(super) stores: &'a [PanelStores<'a>],
    pub(super) sharing: &'a CardSharing<'a>,
    pub(super) cards: &'a CardArrangement,
    pub(super) scene: &'a Scene,
    pub(super) focus: &'a PictureFocus,
}

impl KeyRanges {
    /// The place of some parts of the window.
    pub fn span_of(&self, parts: &std::ops::Range<usize>) -> Span {
        let part_width = self.span.width / (self.cuts.len() - 1) as f64;
        Span {
            left: self.span.left + parts.start as f64 * part_width,
            width: parts.len() as f64 * part_width,
        }
    }
}

/// Gives each panel its key ranges, and lanes in place of its cards. Does nothing at another
/// distance.
pub(super) fn add_to_panels(
    panels: &mut [Panel],
    inputs: &RangeInputs<'_>,
    previous: Option<&RangeArrangement>,
) -> Option<RangeArrangement> {
    let RangeInputs { scene, focus, sharing, cards, .. } = *inputs;
    let grid = &cards.grid;
    let views: Vec<&ClusterView> = inputs.panels.iter().map(|input| input.view).collect();
    let table = scene.table_of_ranges(&views)?;
    let previous = previous.filter(|previous| previous.zoom == scene.zoom);

    // From top to bottom: the axis, PD, and as many lanes as fit.
    let mut layout = panels[0].layout.clone();
    let around_lanes = (AXIS_HEIGHT + REMARK_HEIGHT + FOOTER_HEIGHT) * grid.em;
    let padding = layout.head.top;
    let mut top = layout.head.bottom();
    if scene.marks_menus && !grid.is_low() {
        top += POINTER_HEIGHT * grid.em;
    }
    let room = layout.decisions.top - padding - top - around_lanes;
    let fitting_lanes = |height: f64| (room / grid.em / height - PD_LANE_FACTOR) as usize;

    // From left to right: the zones, the stores' names, and as many parts as fit.
    let has_zones = sharing.stores.iter().any(|store| !store.zone.is_empty());
    let span = divide_width(&mut layout, has_zones, grid.em);
    let axis = RowAxis::for_table(table.id, &views);
    let mut size = (span.width / grid.em / min_part_width(&axis, &views)) as usize;
    // In a large cluster, each part may be on other stores, and all of those need a lane.
    if sharing.is_large && sharing.stores.len() > fitting_lanes(MIN_LANE_HEIGHT) {
        let replicas = views[0].matrix.max_replicas + table.replica_count;
        size = size.min(fitting_lanes(MIN_LANE_HEIGHT) / replicas.max(1) as usize);
    }
    let pinned = focus.selected.and_then(EntityRef::region).or(focus.headline_region);
    let window = choose_window(&axis, size.clamp(1, MAX_PARTS), pinned, previous, inputs);

    let sources: Vec<BarSource> = views.iter().map(|view| BarSource::new(view, &window)).collect();
    let mut subjects = scene.stores.clone();
    subjects.extend(focus.selected.and_then(EntityRef::store));
    let choice = LaneChoice {
        stores: &sharing.stores,
        panels: &sources,
        subjects,
        shares_lanes: !sharing.is_large,
        roomy_count: fitting_lanes(ROOMY_LANE_HEIGHT),
        max_count: fitting_lanes(MIN_LANE_HEIGHT).max(1),
    };
    let in_same_room = previous.filter(|previous| previous.grid == *grid);
    let lanes = choice.arrange(in_same_room.map_or(&[][..], |previous| previous.lanes.as_slice()));
    let lane_height = (room / (lanes.len() as f64 + PD_LANE_FACTOR)).min(MAX_LANE_HEIGHT * grid.em);
    stack_bands(&mut layout, top, lanes.len(), lane_height, grid.em);

    let lane_cards: Vec<Card> =
        lanes.iter().map(|lane| cards.card_for(lane.clone(), sharing)).collect();
    for (index, (panel, source)) in panels.iter_mut().zip(&sources).enumerate() {
        let view = source.view;
        let columns = inputs.stores[index].columns(&lane_cards);
        let regions = rows_in_window(index, &columns, source, inputs);
        let hidden_stores = count_hidden_stores(inputs.stores[index].undrawn(&columns), source);
        panel.columns = columns.list;
        let mut panel_lanes = Vec::new();
        let mut band = Band { top: layout.body.top, height: lane_height };
        for column in &panel.columns {
            let in_zone = view.matrix.stores.iter().filter(|store| store.zone == column.zone);
            panel_lanes.push(StoreLane {
                band,
                bars: source.bars(Node::Store(column.stores[0]), &regions),
                zone_stores: in_zone.map(|store| store.id).collect(),
            });
            band = band.next_below(lane_height);
        }

        let after_table = view.tables.iter().skip_while(|other| other.id != table.id).nth(1);
        let next_table = after_table.or(view.tables.first()).filter(|next| next.id != table.id);
        panel.layout = layout.clone();
        panel.hidden_regions = count_other_regions(source, &axis);
        panel.key_ranges = Some(KeyRanges {
            table: (table.id, table.name.clone()),
            next_table: next_table.map(|next| (next.id, next.name.clone())),
            span,
            cuts: axis.labels(&window),
            pd_bars: source.bars(Node::Pd, &regions),
            lanes: panel_lanes,
            regions,
            hidden_parts: axis.hidden_parts(&window, view),
            hidden_stores,
        });
    }
    Some(RangeArrangement { zoom: scene.zoom, grid: grid.clone(), pinned, window, lanes })
}

/// Sets the gutter, which holds the zones' names and the stores' names and switches. Returns the
/// width that remains for the parts.
fn divide_width(layout: &mut PanelLayout, has_zones: bool, em: f64) -> Span {
    let content = layout.content;
    let (zone_names, store_names) = match content.width / em {
        38.0.. => (3.0, 10.2),
        24.0.. => (2.2, 7.1),
        _ => (0.25, 4.5),
    };
    layout.zone_padding = if has_zones { zone_names * em } else { 0.0 };
    layout.gutter = Span { left: content.left, width: layout.zone_padding + store_names * em };
    let right = content.right() - if has_zones { 0.4 * em } else { 0.15 * em };
    Span { left: layout.gutter.right(), width: right - layout.gutter.right() }
}

/// The width in which a bar still has its symbol and its Region's ID, and each cut its label.
fn min_part_width(axis: &RowAxis, views: &[&ClusterView]) -> f64 {
    const SYMBOL_AND_MARGINS: f64 = 1.6;
    const DIGIT_WIDTH: f64 = 0.52;
    let rows = views.iter().flat_map(|view| view.matrix.rows.iter());
    let drawn = rows.filter(|row| !axis.parts_of(&row.configuration).is_empty());
    let highest_id = drawn.map(|row| row.region.0).max();
    let highest_row = axis.keys[axis.part_count() - 1].row();
    let width = |number: Option<u64>| number.unwrap_or(0).to_string().len() as f64 * DIGIT_WIDTH;
    // The label of the first or last cut stands beside it, and so takes more room than the others.
    (SYMBOL_AND_MARGINS + width(highest_id)).max(1.5 * width(highest_row) + 0.3)
}

/// The `size` parts to show. The `previous` window stays until it gets a new cut, merges take too
/// many of its cuts, or another Region is `pinned` that it lacks.
fn choose_window(
    axis: &RowAxis,
    size: usize,
    pinned: Option<RegionId>,
    previous: Option<&RangeArrangement>,
    inputs: &RangeInputs<'_>,
) -> RowAxis {
    let Some(previous) = previous else {
        let ZoomLevel::KeyRanges { table: Some(table), from_row: Some(row) } = inputs.scene.zoom
        else {
            return axis.window(axis.start(), size);
        };
        return axis.window(&Key::record(table, row.cast_unsigned()), size);
    };

    let window = &previous.window;
    if pinned != previous.pinned
        && let Some(row) = pinned.and_then(|region| inputs.panels[0].view.matrix.row(region))
        && window.parts_of(&row.configuration).is_empty()
        && !axis.parts_of(&row.configuration).is_empty()
    {
        return axis.window(&row.configuration.start, size);
    }
    let can_stay = previous.grid == inputs.cards.grid
        && window.part_count() <= size
        && !axis.has_new_cut_in(window)
        && !axis.has_merged_away(window, size);
    if can_stay { window.clone() } else { axis.window(window.start(), size) }
}

/// Places the axis, PD's lane, the stores' lanes and the footer, from `top` down.
fn stack_bands(layout: &mut PanelLayout, top: f64, lane_count: usize, lane_height: f64, em: f64) {
    layout.pd_caption = Band { top, height: AXIS_HEIGHT * em };
    layout.pd = layout.pd_caption.next_below(PD_LANE_FACTOR * lane_height);
    layout.pd_gap = layout.pd.next_below(REMARK_HEIGHT * em);
    layout.body = layout.pd_gap.next_below(lane_count as f64 * lane_height);
    layout.footer = layout.body.next_below(FOOTER_HEIGHT * em);

    let left = layout.content.left + layout.zone_padding;
    let zone_margin = layout.zone_padding.min(0.25 * em);
    layout.cards =
        vec![Span { left, width: layout.content.right() - zone_margin - left }; lane_count];
}

/// The rows of the Regions in the window of the panel with this `index`. They have only the members
/// whose stores have a lane.
fn rows_in_window(
    index: usize,
    columns: &PanelColumns,
    source: &BarSource<'_>,
    inputs: &RangeInputs<'_>,
) -> Vec<Row> {
    let PanelInput { view, detail, .. } = inputs.panels[index];
    let row_source = RowSource { view, detail, panel_index: index, columns, focus: inputs.focus };
    let mut rows: Vec<Row> = source.regions.iter().map(|&row| row_source.row(&[row])).collect();
    for row in &mut rows {
        row.members.retain(|member| member.column < columns.list.len());
    }
    rows
}

/// Counts the Regions outside the window. Only those outside the table count as broken, because the
/// hidden parts tell the table's own faults.
fn count_other_regions(source: &BarSource<'_>, axis: &RowAxis) -> Option<HiddenRegions> {
    let matrix = &source.view.matrix;
    let regions = matrix.rows.len() - source.regions.len();
    let outside = matrix.rows.iter().filter(|row| axis.parts_of(&row.configuration).is_empty());
    let broken = outside.filter(|row| grade_of(row, source.view) == Grade::Broken).count();
    (regions > 0).then_some(HiddenRegions { regions, broken, at_risk: 0 })
}

fn count_hidden_stores(mut stores: Vec<UndrawnStore>, source: &BarSource<'_>) -> HiddenStores {
    stores.retain(|store| !store.is_destroyed);
    HiddenStores {
        count: stores.len(),
        has_replica_in_window: stores.iter().any(|store| source.has_replica_on(store.id)),
        faulty: stores.iter().filter(|store| store.is_faulty).count(),
    }
}
