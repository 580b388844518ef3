//! Lays out the view *Messages*. PD and the stores have a *lane* each, time runs downwards, and a
//! row has one arrow or decision. A narrow panel lists the same rows without lanes.
//!
//! The rows come from [`crate::sequence`]. Lengths are in *ems*, multiples of the font size.

use std::ops::Range;
use std::rc::Rc;

use sim::fault::Node;
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{RegionId, StoreId};

use super::{Band, Grid, Picture, Size, Span};
use crate::sequence::{Arrow, RowItem, Sequence, SequenceRow, SequenceStore};

/// The most arrows in a panel. With the row of the routine messages, that makes twelve.
const MAX_ARROWS: usize = 11;

/// The size of a panel that has room for all arrows, and for long labels. The text shrinks for it.
const WANTED_WIDTH: f64 = 38.0;
const WANTED_HEIGHT: f64 = 29.0;

pub(super) const PADDING: f64 = 0.55;
pub(super) const HEAD_HEIGHT: f64 = 1.6;
pub(super) const NAMES_HEIGHT: f64 = 1.7;
/// The height of the lines above and below the arrows, which are buttons.
const BUTTONS_HEIGHT: f64 = 1.7;
/// The least and the greatest height of an arrow's row, and those of a list's item.
const ARROW_HEIGHT: Range<f64> = 1.75..2.3;
const ITEM_HEIGHT: Range<f64> = 2.35..2.6;

/// The room for the times, left of the lanes.
const TIME_WIDTH: f64 = 3.4;
const LANE_WIDTH: Range<f64> = 3.7..15.0;
/// In less room than this, the lanes would leave too little for a label.
const MIN_WIDTH_OF_LANES: f64 = 23.0;

/// One panel's part of a picture of messages.
#[derive(Clone, Debug, PartialEq)]
pub struct SequencePanel {
    pub region: RegionId,
    /// `None` while the messages are being recorded.
    pub page: Option<SequencePage>,
}

/// The rows of a sequence that a panel has room for, and their places.
#[derive(Clone, Debug, PartialEq)]
pub struct SequencePage {
    pub sequence: Rc<Sequence>,
    /// The panel's index in the sequence's sides.
    pub side: usize,
    /// The indices of the shown rows. They are the same in all panels.
    pub rows: Range<usize>,
    /// Empty in a list.
    pub lanes: Vec<Lane>,
    /// The names of the lanes.
    pub names: Band,
    /// The line that leads to the earlier messages.
    pub earlier: Band,
    pub first_row: Band,
    /// The line of the routine messages, and of the later ones.
    pub footer: Band,
}

/// PD, a store, or the stopped stores of one zone.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// Empty for PD.
    pub stores: Vec<StoreId>,
    /// From long to short.
    pub names: Vec<String>,
    pub engine: Option<Engine>,
    pub is_stopped: bool,
    pub span: Span,
}

impl SequencePage {
    /// The panel's items, each with its place and that place's index from the top. Between lanes,
    /// a row stays empty where only another panel has an item.
    pub fn items(&self) -> Vec<(usize, Band, &RowItem)> {
        let mut items = Vec::new();
        for (index, row) in self.sequence.rows[self.rows.clone()].iter().enumerate() {
            let Some(item) = &row[self.side] else { continue };
            let place = if self.lanes.is_empty() { items.len() } else { index };
            let top = self.first_row.top + place as f64 * self.first_row.height;
            items.push((place, Band { top, ..self.first_row }, item));
        }
        items
    }

    /// The panel's arrows, each with the index of its place.
    pub fn arrows(&self) -> Vec<(usize, &Arrow)> {
        let items = self.items().into_iter();
        items.filter_map(|(place, _, item)| Some((place, item.arrow()?))).collect()
    }

    /// The number of the panel's messages before the shown rows.
    pub fn earlier_count(&self) -> usize {
        self.sequence.sides[self.side].earlier
            + self.count_in(&self.sequence.rows[..self.rows.start])
    }

    pub fn later_count(&self) -> usize {
        self.count_in(&self.sequence.rows[self.rows.end..])
    }

    /// Whether some panel has an item that another lacks. The equal arrows are then pale.
    pub fn shows_differences(&self) -> bool {
        self.sequence.rows[self.rows.clone()].iter().flatten().flatten().any(RowItem::differs)
    }

    /// The x of the lane of a sender, receiver or decider of the shown rows.
    pub fn lane_x(&self, node: Node) -> f64 {
        let is_its_lane = |lane: &&Lane| match node {
            Node::Pd => lane.stores.is_empty(),
            Node::Store(store) => lane.stores.contains(&store),
        };
        self.lanes.iter().find(is_its_lane).expect("each node of a row has a lane").span.middle()
    }

    fn count_in(&self, rows: &[SequenceRow]) -> usize {
        rows.iter()
            .filter_map(|row| row[self.side].as_ref()?.arrow())
            .map(|arrow| arrow.messages.len())
            .sum()
    }
}

impl Picture {
    /// Whether the arrow in this `row` of a cluster's panel stands in the picture's lower half.
    pub fn is_row_in_lower_half(&self, cluster: usize, row: usize) -> bool {
        self.panels.iter().zip(&self.grid.corners).any(|(panel, (_, panel_top))| {
            let page = panel.sequence.as_ref().and_then(|sequence| sequence.page.as_ref());
            panel.cluster == cluster
                && page.is_some_and(|page| {
                    let y = page.first_row.middle() + row as f64 * page.first_row.height;
                    panel_top + y > self.grid.height / 2.0
                })
        })
    }
}

/// Turns the picture of a Region from close by into that of its messages. The panels keep their
/// headings and colors. Without `shares_lanes`, each stopped store has a lane of its own.
pub(super) fn replace_panels(
    picture: &mut Picture,
    region: RegionId,
    sequence: Option<&Rc<Sequence>>,
    size: Size,
    shares_lanes: bool,
) {
    let grid = grid_for(picture, size);
    let em = grid.em;
    let (_, height) = grid.panel_size;
    let padding = if grid.is_side_by_side() { PADDING * em } else { 1.0 };
    let content = content_of(&grid);
    let head = Band { top: padding, height: HEAD_HEIGHT * em };
    let body = head.next_below(height - padding - head.bottom());

    for panel in &mut picture.panels {
        let page = sequence
            .and_then(|sequence| lay_out(sequence, panel.cluster, content, body, em, shares_lanes));
        panel.sequence = Some(SequencePanel { region, page });
        panel.layout.content = content;
        panel.layout.head = head;
        panel.layout.body = body;
        panel.layout.decisions = Band { top: height, height: 0.0 };
        panel.decisions.clear();
        panel.parts.clear();
        panel.messages.clear();
    }
    picture.grid = grid;
}

/// The width of a panel without its margins.
pub(super) fn content_of(grid: &Grid) -> Span {
    let (width, _) = grid.panel_size;
    // A panel without a background needs room only for the outline of the selected row.
    let margin = if grid.is_side_by_side() { 1.4 * PADDING * grid.em } else { 0.4 * grid.em };
    Span { left: margin, width: width - 2.0 * margin }
}

fn grid_for(picture: &Picture, size: Size) -> Grid {
    let panel_count = picture.panels.len();
    let mut grid = Grid::new(size, panel_count, WANTED_WIDTH).for_scene(&picture.scene);
    // No width is enough for this grid, so it has the smallest text.
    let smallest_em = Grid::new(size, panel_count, f64::MAX).em;
    let (_, height) = grid.panel_size;
    grid.em = grid.em.min(height / WANTED_HEIGHT).max(smallest_em);
    grid
}

/// `None` if the sequence has no side for `cluster`.
fn lay_out(
    sequence: &Rc<Sequence>,
    cluster: usize,
    content: Span,
    body: Band,
    em: f64,
    shares_lanes: bool,
) -> Option<SequencePage> {
    let side = sequence.side_of(cluster)?;
    let page_with = |names_height: f64, row_heights: Range<f64>| {
        let names = Band { top: body.top, height: names_height * em };
        let earlier = names.next_below(BUTTONS_HEIGHT * em);
        let free = body.bottom() - earlier.bottom() - BUTTONS_HEIGHT * em;
        let capacity = ((free / em / row_heights.start) as usize).clamp(1, MAX_ARROWS);
        let first_row = earlier.next_below((free / capacity as f64).min(row_heights.end * em));
        let footer_top = first_row.top + capacity as f64 * first_row.height;
        let footer = Band { top: footer_top, height: BUTTONS_HEIGHT * em };
        let rows = sequence.page(capacity);
        SequencePage {
            sequence: sequence.clone(),
            side,
            rows,
            lanes: Vec::new(),
            names,
            earlier,
            first_row,
            footer,
        }
    };

    // The lanes of all rows stay in their places while the rows move up. If those are too many,
    // the lanes of the shown rows may still fit.
    let page = page_with(NAMES_HEIGHT, ARROW_HEIGHT);
    for rows in [&sequence.rows[..], &sequence.rows[page.rows.clone()]] {
        let lanes = placed_lanes(sequence, rows, cluster, content, em, shares_lanes);
        if !lanes.is_empty() {
            return Some(SequencePage { lanes, ..page });
        }
    }
    Some(page_with(0.0, ITEM_HEIGHT))
}

/// The lanes that these rows need, right of the times. Empty if they do not fit into `content`.
pub(super) fn placed_lanes(
    sequence: &Sequence,
    rows: &[SequenceRow],
    cluster: usize,
    content: Span,
    em: f64,
    shares_lanes: bool,
) -> Vec<Lane> {
    let time_width = TIME_WIDTH * em;
    let room = Span { left: content.left + time_width, width: content.width - time_width };
    let mut lanes = lanes_for(sequence, rows, cluster, shares_lanes);
    let lane_width = (room.width / lanes.len() as f64).min(LANE_WIDTH.end * em);
    if room.width < MIN_WIDTH_OF_LANES * em || lane_width < LANE_WIDTH.start * em {
        return Vec::new();
    }
    for (index, lane) in lanes.iter_mut().enumerate() {
        lane.span = Span { left: room.left + index as f64 * lane_width, width: lane_width };
    }
    lanes
}

/// The lanes that these rows need, without their places. PD has the first. Only an excerpt goes
/// without it, because its rows never change.
fn lanes_for(
    sequence: &Sequence,
    rows: &[SequenceRow],
    cluster: usize,
    shares_lanes: bool,
) -> Vec<Lane> {
    let items = || rows.iter().flatten().flatten();
    let nodes: SortedSet<Node> = items().flat_map(RowItem::nodes).collect();
    let has_acted = |store: &SequenceStore| items().any(|item| item.is_act_of(store.id.into()));
    // Stores that are stopped everywhere, and only fail to receive, need not be told apart.
    let may_share = |store: &SequenceStore| {
        let is_stopped = store.stopped_in.len() == sequence.sides.len();
        shares_lanes && !store.zone.is_empty() && is_stopped && !has_acted(store)
    };
    let stores: Vec<&SequenceStore> =
        sequence.stores.iter().filter(|store| nodes.contains(&Node::Store(store.id))).collect();

    let span = Span::default();
    let pd = Lane {
        stores: Vec::new(),
        names: vec!["PD".to_owned()],
        engine: None,
        is_stopped: false,
        span,
    };
    let mut lanes = Vec::new();
    if !sequence.is_excerpt || nodes.contains(&Node::Pd) {
        lanes.push(pd);
    }
    for group in stores.chunk_by(|a, b| a.zone == b.zone && may_share(a) && may_share(b)) {
        let ids: Vec<StoreId> = group.iter().map(|store| store.id).collect();
        let listed = commands::words::List(&ids).to_string();
        let (names, engine) = match group {
            [only] => (vec![only.name.clone(), listed], only.engine),
            _ => {
                (vec![format!("{}: {listed}", group[0].zone), listed, group[0].zone.clone()], None)
            }
        };
        let is_stopped = group[0].stopped_in.contains(&cluster);
        lanes.push(Lane { stores: ids, names, engine, is_stopped, span });
    }
    lanes
}
