//! Draws one Region on the tiles of a map, with the symbols and lines of its close view.

use text::text;
use view::EntityRef;
use view::picture::{ClickTarget, ClusterMap, MapRegion, Row, RowMember, TileDetail};
use view::state::links::LinkFault;

use super::tiles::TileParts;
use crate::drawing::canvas::curve::{lerp_points, part_of_curve, point_on_curve};
use crate::drawing::canvas::item::{
    Area, Color, ControlRole, Depth, Glyph, Paint, Point, Shape, Stroke,
};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::replicas::{replica_labels, replica_symbols};

/// How far a line's control point lies above its middle, as a share of its width.
const LINE_BEND: f64 = 0.1;

/// The distance that a line keeps from a text, in ems.
const TEXT_MARGIN: f64 = 0.2;

pub(super) fn draw(pen: &mut Pen<'_>, map: &ClusterMap) {
    let Some(region) = &map.region else { return };
    let row = &region.row;
    let symbol_of =
        |pen: &Pen<'_>, member: &RowMember| TileParts::new(pen, map, member.column).symbol;

    // The lines begin at the leader. Without one, they begin at a voter that could become it.
    let leader = row.members.iter().find(|member| member.state.leads());
    let is_live_voter = |member: &&RowMember| !member.is_learner && !member.state.is_unresponsive();
    let hub = leader.or_else(|| row.members.iter().find(is_live_voter)).or(row.members.first());
    let Some(hub) = hub else { return };
    let hub_symbol = symbol_of(pen, hub);
    let texts = pen.text_areas();

    for member in &row.members {
        let symbol = symbol_of(pen, member);
        let part = pen.panel.replica_part(row, member.column);
        pen.draw_part(part, |pen| draw_replica(pen, map, row, member, symbol));
        // A learner only ever hears from a leader.
        let is_linked = !member.state.is_stray() && (leader.is_some() || !member.is_learner);
        if member.column != hub.column && is_linked {
            let pieces = pieces_between_texts(line_between(hub_symbol, symbol), &texts, pen.em);
            let paint = line_paint(row, member, leader.is_some());
            pen.draw_detail(part, |pen| {
                for (index, piece) in (0..).zip(pieces) {
                    let name = ("map-line", member.store.0, index);
                    pen.add_shape(name, Depth::Line, Shape::Curve(piece), paint);
                }
            });
        }
    }
    // Among smaller tiles, the label would hide other stores.
    if map.layout.tile_detail == TileDetail::Replicas {
        draw_lost_majority(pen, region, hub_symbol);
    }
}

fn draw_replica(pen: &mut Pen<'_>, map: &ClusterMap, row: &Row, member: &RowMember, symbol: Area) {
    let region = row.regions[0];
    let radius = 0.48 * symbol.band.height;
    let opacity = 1.0;
    replica_symbols::draw(pen, region.0, member, symbol.center(), radius, opacity);
    if row.columns_to_fix.contains(&member.column) {
        let name = ("wanted", region.0, member.store.0);
        let paint = Paint::outline(Color::Ink, Stroke::Dotted);
        pen.draw_glyph(name, Glyph::Circle, symbol.center(), 1.2 * radius, paint);
    }

    // On a bare tile, the replica's button would cover the store's.
    if map.layout.tile_detail > TileDetail::Bare {
        let target = ClickTarget::Entity(EntityRef::Peer(region, member.store));
        let label = replica_labels::describe_member(row, member, &pen.panel.columns, pen.lang);
        pen.add_control(ControlRole::Replica(member.state), target, label, symbol);
    }
}

/// The curve from the edge of one symbol to that of another. A stopped replica is translucent, so a
/// line to its center would show through.
fn line_between(from: Area, to: Area) -> [Point; 3] {
    let [_, via, _] = path_between(from.center(), to.center());
    let edge = |symbol: Area| {
        let ((x, y), (via_x, via_y)) = (symbol.center(), via);
        let share = 0.4 * symbol.band.height / (via_x - x).hypot(via_y - y);
        lerp_points((x, y), via, share.min(1.0))
    };
    [edge(from), via, edge(to)]
}

/// Interrupts a curve where it would cross one of the `texts`, such as the name on a tile.
fn pieces_between_texts(curve: [Point; 3], texts: &[Area], em: f64) -> Vec<[Point; 3]> {
    let [(from_x, from_y), _, (to_x, to_y)] = curve;
    let margin = TEXT_MARGIN * em;
    let step_count = (((to_x - from_x).hypot(to_y - from_y) / margin) as usize).max(1);
    let shares: Vec<f64> = (0..=step_count).map(|step| step as f64 / step_count as f64).collect();
    let is_on_text = |share: &f64| {
        let around = Area::centered_at(point_on_curve(curve, *share), 2.0 * margin, 2.0 * margin);
        texts.iter().any(|text| text.overlaps(around))
    };

    let mut pieces = Vec::new();
    for stretch in shares.split(is_on_text) {
        if let [start, .., end] = *stretch {
            pieces.push(part_of_curve(curve, start, end));
        }
    }
    pieces
}

/// The paint of the line to a member. It is dotted if that member does not take part as it should.
fn line_paint(row: &Row, member: &RowMember, has_leader: bool) -> Paint {
    let is_cut = member.link_fault.is_some_and(LinkFault::is_blocking);
    let is_missed = member.state.is_unresponsive() || member.participation.is_out_of_reach();
    if member.is_harmful || ((is_cut || is_missed) && !row.accepts_writes) {
        Paint::outline(Color::Broken, Stroke::Dotted)
    } else if is_missed || member.link_fault.is_some() {
        Paint::outline(Color::Warn, Stroke::Dotted)
    } else {
        Paint::outline(if has_leader { Color::Kv } else { Color::Dim }, Stroke::Thin)
    }
}

/// Says above a replica that its Region has no majority, unless that would cover another text.
fn draw_lost_majority(pen: &mut Pen<'_>, region: &MapRegion, symbol: Area) {
    let Some(voters) = region.lost_majority else { return };
    let em = pen.em;
    let text = text!(pen.lang, "map-no-majority", working = voters.working, total = voters.total);
    let font = Font::small(Color::Broken).bold();

    let width = pen.text_width(&text, font) + 0.9 * em;
    let room = pen.layout.content.inset(width / 2.0);
    let x = symbol.span.middle().min(room.right()).max(room.left);
    let center = (x, symbol.band.top - 0.75 * em);
    if !pen.has_text_in(Area::centered_at(center, width, 1.3 * em)) {
        pen.draw_pill(("no-majority", 0, 0), &text, center, font);
    }
}

/// The center of the place that each tile has for a replica's symbol.
pub(crate) fn symbol_places(pen: &Pen<'_>, map: &ClusterMap) -> Vec<Point> {
    (0..pen.panel.columns.len())
        .map(|index| TileParts::new(pen, map, index).symbol.center())
        .collect()
}

/// The curve between two replicas, along which their messages fly. It is bent, so that the lines to
/// tiles in one row do not cover each other.
pub(crate) fn path_between(from: Point, to: Point) -> [Point; 3] {
    let ((from_x, from_y), (to_x, to_y)) = (from, to);
    let lift = LINE_BEND * (to_x - from_x).abs();
    [from, (f64::midpoint(from_x, to_x), f64::midpoint(from_y, to_y) - lift), to]
}
