//! Draws the tiles of a map. From top to bottom, a tile has its replicas, its name and its switch,
//! as far as its [`TileDetail`] goes. Its paint always shows its store's state.

use sim::store::Engine;
use text::text;
use view::EntityRef;
use view::picture::{Band, ClusterMap, Column, Part, Presence, Span, TileDetail};
use view::scene::{Grade, Layer};

use crate::drawing::canvas::item::{
    Area, Color, DOT_PITCH, DOTS_PER_LINE, Depth, Glyph, Paint, Point, Stroke, grade_sign,
};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::cards::stores::{self, card_id};
use crate::drawing::replicas::replica_symbols::DIMMED_OPACITY;

/// A store with more replicas shows their number.
const MAX_DOTS: usize = 2 * DOTS_PER_LINE;

/// The heights of the lines of the switch and of the name, in ems.
const SWITCH_HEIGHT: f64 = 1.65;
const NAME_HEIGHT: f64 = 1.2;

/// The width of the place for a symbol beside a switch or a name, in ems.
const SLOT_WIDTH: f64 = 1.3;

/// The places within a tile. A part that its detail lacks has no height.
pub(super) struct TileParts {
    tile: Area,
    /// The room for the replicas, or for the badge of a fault.
    body: Area,
    name: Area,
    switch: Area,
    /// The square in which the Region that is drawn on the map has its replica.
    pub(super) symbol: Area,
}

impl TileParts {
    pub(super) fn new(pen: &Pen<'_>, map: &ClusterMap, index: usize) -> TileParts {
        let em = pen.em;
        let detail = map.layout.tile_detail;
        let tile = Area::from(map.layout.packing.tiles[index]);
        let Area { span, band } = tile;
        let nothing = Area::new(span, Band { top: band.bottom(), height: 0.0 });
        let slot_in = |line: Band| {
            let side = (SLOT_WIDTH - 0.2) * em;
            Area::centered_at((span.left + 0.55 * SLOT_WIDTH * em, line.middle()), side, side)
        };

        let mut parts =
            TileParts { tile, body: nothing, name: nothing, switch: nothing, symbol: tile };
        if detail == TileDetail::Bare {
            let side = 0.9 * band.height;
            parts.symbol = Area::centered_at(tile.center(), side, side);
        } else if detail == TileDetail::Name {
            let left = span.left + SLOT_WIDTH * em;
            parts.name = Area::new(Span { left, width: span.right() - left - 0.1 * em }, band);
            parts.symbol = slot_in(band);
        } else {
            let height = SWITCH_HEIGHT * em;
            let switch = Band { top: band.bottom() - height, height };
            let name = Band { top: switch.top - NAME_HEIGHT * em, height: NAME_HEIGHT * em };
            parts.switch = Area::new(span.inset(0.9 * SLOT_WIDTH * em), switch);
            parts.name = Area::new(span.inset(0.1 * em), name);
            parts.symbol = slot_in(switch);
        }

        if detail == TileDetail::Replicas {
            let top = band.top + 0.25 * em;
            parts.body = Area::new(span, Band { top, height: parts.name.band.top - top });
            if pen.panel.columns[index].badges.is_empty() {
                let side = parts.body.band.height.min(2.5 * em);
                parts.symbol = Area::centered_at(parts.body.center(), side, side);
            }
        }
        parts
    }
}

pub(super) fn draw(pen: &mut Pen<'_>, map: &ClusterMap) {
    let panel = pen.panel;
    let has_dimmed = panel.columns.iter().any(|column| column.is_dimmed);
    for (index, column) in panel.columns.iter().enumerate() {
        if pen.omits_card(column) {
            continue;
        }
        let is_outlined = has_dimmed && !column.is_dimmed;
        pen.draw_part(Part::Card(index), |pen| draw_tile(pen, map, index, is_outlined));
    }
}

/// Draws a tile. It `is_outlined` if the scene singles its store out.
fn draw_tile(pen: &mut Pen<'_>, map: &ClusterMap, index: usize, is_outlined: bool) {
    let column = &pen.panel.columns[index];
    let detail = map.layout.tile_detail;
    let parts = TileParts::new(pen, map, index);
    let rounding = (0.18 * parts.tile.band.height / pen.em).min(0.5);
    let paint = tile_paint(column, is_outlined);
    pen.draw_rect(("card", card_id(column), 0), Depth::Card, parts.tile, rounding, paint);
    if column.presence == Presence::Absent {
        return;
    }

    draw_name(pen, index, &parts);
    let has_switch = detail >= TileDetail::Switch && column.presence == Presence::Deployed;
    let height = parts.tile.band.height - if has_switch { parts.switch.band.height } else { 0.0 };
    let above_switch = Area::new(parts.tile.span, Band { height, ..parts.tile.band });
    stores::add_store_button(pen, column, above_switch);
    if column.presence != Presence::Deployed {
        return;
    }
    if has_switch {
        stores::draw_switch(pen, column, parts.switch.center(), parts.switch.span);
    }
    if pen.picture.scene.layers.has(Layer::Disks) {
        draw_gauge(pen, index, parts.tile);
    }

    let mut members = map.region.iter().flat_map(|region| &region.row.members);
    let has_symbol = members.any(|member| member.column == index);
    if detail < TileDetail::Replicas {
        draw_sign(pen, column, &parts, has_symbol);
        if column.is_running && column.badges.is_empty() && !has_symbol {
            draw_engine(pen, column, parts.symbol);
        }
    } else if !column.badges.is_empty() {
        stores::draw_fault_badge(pen, column, parts.body.span, parts.body.band.middle());
    } else if !has_symbol {
        draw_replicas(pen, index, parts.body, map.region.is_some());
    }
}

fn tile_paint(column: &Column, is_outlined: bool) -> Paint {
    match column.badges.first().map(|badge| badge.grade()) {
        _ if column.presence != Presence::Deployed => Paint::outline(Color::Dim, Stroke::Dashed),
        // In the dark theme, only a strong outline sets a small black tile apart from the others.
        _ if !column.is_running => {
            Paint::outline(Color::OnDark, Stroke::Thick).with_fill(Color::Dark)
        }
        Some(Grade::Broken) => Paint::tinted(Color::Broken, Stroke::Thick),
        Some(_) => Paint::outline(Color::Warn, Stroke::Thin).with_fill(Color::WarnGround),
        None if is_outlined => Paint::outline(Color::Ink, Stroke::Thick).with_fill(Color::Card),
        None => Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card),
    }
}

/// Draws a store's name, shortened if it must be. A bare tile has it only while it is selected.
fn draw_name(pen: &mut Pen<'_>, index: usize, parts: &TileParts) {
    let column = &pen.panel.columns[index];
    let id = card_id(column);
    if parts.name.band.height == 0.0 {
        if pen.picture.selected == Some(EntityRef::Store(column.stores[0])) {
            let above = (parts.tile.span.middle(), parts.tile.band.top - 0.8 * pen.em);
            let font = Font::small(Color::Ink).bold();
            let name = pen.shortened_name(&column.name(), font, pen.layout.content.width - pen.em);
            pen.draw_pill(("selected-name", id, 0), &name, above, font);
        }
        return;
    }

    let font = Font::small(stores::text_color(pen, index)).bold();
    let width = parts.name.span.width;
    let mut name = column.name();
    if pen.text_width(&name, font) > width {
        // Of "TiKV 6 (10.0.1.6)", the engine and the ID are the part that all texts use.
        let full = if column.has_own_name() { name } else { column.engine_and_id() };
        name = shortened_node_name(pen, &full, font, width);
    }
    pen.draw_text(("name", id, 0), &name, parts.name.center(), font);
}

/// A node's name, shortened to `max_width`. It keeps a short first word, as in `flash…a1`, because
/// that often is all that tells it from the name of another kind of node.
pub(super) fn shortened_node_name(pen: &Pen<'_>, name: &str, font: Font, max_width: f64) -> String {
    let shortened = pen.shortened_name(name, font, max_width);
    let Some((kind, _)) = name.split_once('-') else { return shortened };
    let kind_width = pen.text_width(kind, font);
    if !shortened.starts_with('…') || kind_width > 0.55 * max_width {
        return shortened;
    }
    format!("{kind}{}", pen.shortened_name(name, font, max_width - kind_width))
}

/// Draws a sign for a fault that a tile has no room to name, so that color is not its only mark.
fn draw_sign(pen: &mut Pen<'_>, column: &Column, parts: &TileParts, has_symbol: bool) {
    let has_switch = parts.switch.band.height > 0.0;
    let (sign, color) = match column.badges.first() {
        _ if column.is_dark() && !has_switch => (grade_sign(Grade::Broken), Color::OnDark),
        Some(badge) if column.is_dark() => (grade_sign(badge.grade()), Color::OnDark),
        Some(badge) => (grade_sign(badge.grade()), badge.grade().into()),
        None => return,
    };
    // Beside a switch, the sign and the symbol have a side each. Elsewhere they share one place.
    let (symbol_x, y) = parts.symbol.center();
    let x = if has_switch { 2.0 * parts.tile.span.middle() - symbol_x } else { symbol_x };
    if (has_switch || !has_symbol) && parts.tile.band.height >= 0.95 * pen.em {
        let name = ("sign", card_id(column), 1);
        pen.draw_text(name, &sign.to_string(), (x, y), Font::small(color).bold());
    }
}

/// Marks a tile of TiFlash that has no room for its replicas with one small diamond. A colored tile
/// would read as a fault.
fn draw_engine(pen: &mut Pen<'_>, column: &Column, area: Area) {
    if column.engine == Some(Engine::TiFlash) {
        let radius = (0.25 * area.band.height).min(0.3 * pen.em);
        let name = ("engine", card_id(column), 0);
        let paint = Paint::tinted(Color::Flash, Stroke::Thin);
        pen.draw_glyph(name, Glyph::Diamond, area.center(), radius, paint);
    }
}

/// Draws a dot for each of a store's replicas, or their number. The dots of its leaders are filled.
/// They are dimmed while a Region is drawn among them.
fn draw_replicas(pen: &mut Pen<'_>, index: usize, body: Area, is_dimmed: bool) {
    let column = &pen.panel.columns[index];
    if column.replicas > MAX_DOTS || pen.picture.scene.layers.has(Layer::Counts) {
        draw_counts(pen, index, body);
        return;
    }

    let (color, is_diamond) = match column.engine {
        Some(Engine::TiFlash) => (Color::Flash, true),
        Some(Engine::TiKv) | None => (Color::Kv, false),
    };
    let (filled, hollow) = if column.is_dark() {
        (0, Paint::outline(Color::OnDark, Stroke::Thin))
    } else {
        let filled = if is_diamond { column.replicas } else { column.leaders };
        (filled, Paint::tinted(color, Stroke::Thin))
    };
    let fitting_radius = (body.span.width - 0.6 * pen.em) / (DOTS_PER_LINE as f64 * DOT_PITCH);
    let radius = fitting_radius.min(body.band.height / (2.0 * DOT_PITCH)).min(0.36 * pen.em);
    let kinds = [(0, filled, Paint::fill(color)), (filled, column.replicas, hollow)];
    for (kind, (first, end, paint)) in (0..).zip(kinds) {
        if first < end {
            let glyph = Glyph::Dots { first, end, is_diamond };
            let name = ("dots", card_id(column), kind);
            let item = pen.draw_glyph(name, glyph, body.center(), radius, paint);
            item.opacity = if is_dimmed { DIMMED_OPACITY } else { 0.8 };
        }
    }
}

/// Draws the number of a store's replicas and, if there is room, that of its leaders.
fn draw_counts(pen: &mut Pen<'_>, index: usize, body: Area) {
    let Pen { em, lang, .. } = *pen;
    let column = &pen.panel.columns[index];
    let Column { replicas, leaders, .. } = *column;
    let color = if column.engine == Some(Engine::TiFlash) { Color::Flash } else { Color::Soft };
    let font = Font::small(pen.color_on_card(index, color));
    let mut draw_line = |line: u64, wordings: &[String], position: Point| {
        let name = ("count", card_id(column), line);
        pen.draw_first_fitting(name, wordings, position, font, body.span.width - 0.2 * em);
    };

    let (x, y) = body.center();
    let replica_wordings =
        [text!(lang, "picture-replicas", count = replicas), replicas.to_string()];
    if body.band.height >= 2.0 * em && column.engine == Some(Engine::TiKv) {
        draw_line(0, &replica_wordings, (x, y - 0.5 * em));
        let wordings = [text!(lang, "picture-leaders", count = leaders), leaders.to_string()];
        draw_line(1, &wordings, (x, y + 0.5 * em));
    } else {
        draw_line(0, &replica_wordings, (x, y));
    }
}

/// Draws the used share of a store's disk along the top of its tile.
fn draw_gauge(pen: &mut Pen<'_>, index: usize, tile: Area) {
    let height = (0.15 * tile.band.height).min(0.18 * pen.em);
    let band = Band { top: tile.band.top + 0.6 * height, height };
    let track = Area::new(tile.span.inset(0.12 * tile.span.width), band);
    stores::draw_disk_gauge(pen, index, track);
}
