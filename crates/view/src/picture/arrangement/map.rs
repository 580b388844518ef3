//! Arranges a map from top to bottom: the strips of the tables, their legend, the frames with the
//! tiles, and the notes on the stores and on PD. Lengths are in *ems*, multiples of the font size.
//!
//! The arrangement depends on no state of the cluster, so it is only made when the room changes, or
//! a node or a table is added.

use std::rc::Rc;

use sim::PdMemberId;

use super::cards::card_per_store;
use super::frames::Location;
use super::packing::Packing;
use super::sharing::CardSharing;
use super::tiles::{TileDetail, TileSearch};
use crate::picture::columns::Card;
use crate::picture::layout::{Band, LayoutRect, OptionalBands, Span};
use crate::picture::{Column, Grid, PanelLayout, Size};
use crate::scene::Scene;

/// The panel widths in ems to try. More ems mean smaller text.
const WANTED_WIDTHS: [f64; 8] = [64.0, 72.0, 80.0, 88.0, 96.0, 106.0, 116.0, f64::INFINITY];

/// The height of a strip with two lines of text, and with one.
const TALL_STRIP_HEIGHT: f64 = 2.4;
const STRIP_HEIGHT: f64 = 1.4;

/// The share of a panel's height that the strips may take.
const STRIPS_SHARE: f64 = 0.27;

/// The height of a line of notes.
const NOTE_HEIGHT: f64 = 1.45;

/// In a narrower panel, two notes do not share a line.
const WIDE_PANEL: f64 = 48.0;

/// The places of a map's parts in pixels, relative to its panel's corner.
#[derive(Clone, Debug, PartialEq)]
pub struct MapLayout {
    pub strips: Vec<Band>,
    /// The width that the cells of a strip may take. The tables' names are left of it.
    pub cells: Span,
    /// The counts of the Regions in trouble.
    pub legend: LayoutRect,
    /// The link to the Region that is drawn on the map.
    pub region_link: LayoutRect,
    pub tile_detail: TileDetail,
    pub packing: Packing,
    /// The stores' faults in words.
    pub store_notes: LayoutRect,
    /// What PD is doing.
    pub pd_note: LayoutRect,
}

/// The facts besides the nodes for which a map is arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::picture) struct MapRoom {
    pub(in crate::picture) size: Size,
    pub(in crate::picture) panel_count: usize,
    pub(in crate::picture) has_sides: bool,
    pub(in crate::picture) decision_lines: usize,
    pub(in crate::picture) table_count: usize,
    /// Whether some Regions are outside all tables.
    pub(in crate::picture) has_other_data: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MapArrangement {
    pub(in crate::picture) room: MapRoom,
    /// The card of each tile.
    pub(in crate::picture) cards: Vec<Card>,
    store_locations: Vec<Location>,
    /// The members of PD, in the order of their places.
    pub(in crate::picture) members: Vec<PlacedMember>,
    pub(in crate::picture) grid: Grid,
    pub(in crate::picture) panel_layout: PanelLayout,
    pub(in crate::picture) layout: Rc<MapLayout>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::picture) struct PlacedMember {
    pub(in crate::picture) id: PdMemberId,
    name_length: usize,
    location: Location,
}

impl MapArrangement {
    /// The `previous` arrangement if it has a place for every node, and otherwise a new one. Nodes
    /// that do not exist at this moment of the run keep their places.
    pub(in crate::picture) fn arrange(
        previous: Option<&Rc<MapArrangement>>,
        sharing: &CardSharing<'_>,
        room: MapRoom,
    ) -> Rc<MapArrangement> {
        let locations =
            sharing.stores.iter().map(|store| Location::new(&store.groups, store.host()));
        let mut stores: Vec<_> = card_per_store(sharing).into_iter().zip(locations).collect();
        let mut members = members_of_all_panels(sharing);
        let Some(previous) = previous else {
            return Rc::new(MapArrangement::new(stores, members, room, sharing.scene));
        };

        let old_stores = || previous.cards.iter().zip(&previous.store_locations);
        let exists = |card: &Card| sharing.states_of(card.stores[0]).next().is_some();
        let remaining = old_stores().filter(|(card, _)| exists(card));
        if previous.room == room
            && remaining.eq(stores.iter().map(|(card, location)| (card, location)))
            && members.iter().all(|member| previous.members.contains(member))
        {
            return previous.clone();
        }

        // An absent store keeps its position among the others, so that it returns to it.
        for (index, (card, location)) in old_stores().enumerate() {
            if !exists(card) {
                stores.insert(index.min(stores.len()), (card.clone(), location.clone()));
            }
        }
        for old in &previous.members {
            if members.iter().all(|member| member.id != old.id) {
                members.push(old.clone());
            }
        }
        Rc::new(MapArrangement::new(stores, members, room, sharing.scene))
    }

    /// Arranges a map with the largest text at which its tiles say as much as they can.
    fn new(
        stores: Vec<(Card, Location)>,
        members: Vec<PlacedMember>,
        room: MapRoom,
        scene: &Scene,
    ) -> MapArrangement {
        let (cards, store_locations): (Vec<Card>, Vec<Location>) = stores.into_iter().unzip();
        let name_length = |card| Column::from_card(card, scene).name().chars().count();
        let search = TileSearch::new(
            &store_locations.iter().collect::<Vec<_>>(),
            &members.iter().map(|member| &member.location).collect::<Vec<_>>(),
            cards.iter().map(name_length).max().unwrap_or(0),
            members.iter().map(|member| member.name_length).max().unwrap_or(0),
        );

        let grid_for = |width| Grid::new(room.size, room.panel_count, width).for_scene(scene);
        let mut grids = WANTED_WIDTHS.map(grid_for).to_vec();
        grids.dedup();
        let attempts = grids.into_iter().map(|grid| Attempt::new(grid, &search, room, scene));
        let Attempt { grid, panel_layout, layout, .. } =
            attempts.min_by_key(|attempt| attempt.rank).expect("some size of text is tried");
        let layout = Rc::new(layout);
        MapArrangement { room, cards, store_locations, members, grid, panel_layout, layout }
    }
}

fn members_of_all_panels(sharing: &CardSharing<'_>) -> Vec<PlacedMember> {
    let mut members: Vec<PlacedMember> = Vec::new();
    for member in sharing.panels.iter().flat_map(|panel| panel.view.pd.members.iter()) {
        if members.iter().all(|known| known.id != member.id) {
            members.push(PlacedMember {
                id: member.id,
                name_length: member.name.chars().count(),
                location: Location::new(&member.groups, ""),
            });
        }
    }
    members
}

/// A map for one size of the text.
struct Attempt {
    /// See `ChosenTiles::rank`.
    rank: usize,
    grid: Grid,
    panel_layout: PanelLayout,
    layout: MapLayout,
}

impl Attempt {
    fn new(grid: Grid, search: &TileSearch<'_>, room: MapRoom, scene: &Scene) -> Attempt {
        let em = grid.em;
        let decision_lines = room.decision_lines;
        let bands = OptionalBands { has_badges: false, has_lookup: false, decision_lines };
        let mut panel = PanelLayout::new(&grid, scene, &[], bands);
        let content = panel.content;
        let padding = panel.head.top;
        let is_wide = content.width >= WIDE_PANEL * em;
        let shares_lines = is_wide || grid.is_low();

        // Above the frames.
        let strips = strip_bands(&grid, room, panel.head.bottom());
        let names_width = if is_wide { 8.0 * em } else { 5.6 * em };
        let cells = Span { left: content.left + names_width, width: content.width - names_width };
        let strips_bottom = strips.last().map_or(panel.head.bottom(), |strip| strip.bottom());
        let below_strips = if is_wide { cells } else { content };
        let [legend, region_link] = note_places(below_strips, strips_bottom, shares_lines, em);

        // The frames take what the notes and the footer leave.
        let frames_top = region_link.band.bottom() + 0.2 * em;
        let note_lines = if shares_lines { 2.0 } else { 3.0 };
        let frames_bottom = panel.decisions.top - padding - (note_lines * NOTE_HEIGHT + 0.1) * em;
        let tiles = search.choose(content.width / em, (frames_bottom - frames_top) / em);
        let packing = tiles.packing.into_pixels(em, (content.left, frames_top));

        panel.gutter.width = 0.0;
        panel.cards = packing.tiles.iter().map(|tile| tile.span).collect();
        panel.body = Band { top: frames_top, height: packing.height };
        let [store_notes, pd_note] =
            note_places(content, panel.body.bottom() + 0.1 * em, shares_lines, em);
        panel.footer = pd_note.band.next_below(NOTE_HEIGHT * em);
        let layout = MapLayout {
            strips,
            cells,
            legend,
            region_link,
            tile_detail: tiles.detail,
            packing,
            store_notes,
            pd_note,
        };
        Attempt { rank: tiles.rank, grid, panel_layout: panel, layout }
    }
}

/// A band for each table and one for the other data, as far as they fit. The tables that get none
/// share the last.
fn strip_bands(grid: &Grid, room: MapRoom, top: f64) -> Vec<Band> {
    let (_, panel_height) = grid.panel_size;
    let available = STRIPS_SHARE * panel_height / grid.em;
    let other_count = usize::from(room.has_other_data);
    let max_count = ((available / STRIP_HEIGHT) as usize).max(1);
    let count = (room.table_count + other_count).min(max_count);
    let tall_height =
        room.table_count as f64 * TALL_STRIP_HEIGHT + other_count as f64 * STRIP_HEIGHT;
    let tall_count = if tall_height <= available && !grid.is_low() { room.table_count } else { 0 };

    let mut bands = Vec::new();
    let mut band = Band { top, height: 0.0 };
    for index in 0..count {
        let height = if index < tall_count { TALL_STRIP_HEIGHT } else { STRIP_HEIGHT };
        band = band.next_below(height * grid.em);
        bands.push(band);
    }
    bands
}

/// The places of two notes: beside each other if they share a line, and else one above the other.
fn note_places(span: Span, top: f64, shares_line: bool, em: f64) -> [LayoutRect; 2] {
    let band = Band { top, height: NOTE_HEIGHT * em };
    if !shares_line {
        return [
            LayoutRect { span, band },
            LayoutRect { span, band: band.next_below(band.height) },
        ];
    }
    let left = Span { left: span.left, width: 0.5 * span.width };
    let right = Span { left: left.right(), ..left };
    [LayoutRect { span: left, band }, LayoutRect { span: right, band }]
}
