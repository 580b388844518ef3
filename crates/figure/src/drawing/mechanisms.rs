//! Draws three causes of trouble into the close view of a Region, which the replicas' own states do
//! not show: a canceled snapshot, a blacklist between members, and the loss of all rows.
//!
//! Lengths are multiples of `em`, the text size. *Wordings* are alternative texts, longest first.

use sim::StoreId;
use text::{Lang, text};
use view::picture::{RegionDetail, RowMember};
use view::words::faults::texts;

use super::item::{Area, Color, Depth, Paint, Shape, Stroke};
use super::movement::point_on_curve;
use super::pen::{Font, ItemName, Pen};
use super::region_detail::{ReplicaLayout, replica_path};

/// The wordings of the warning below a member's role, if one of these causes concerns it.
pub(super) fn note(detail: &RegionDetail, member: &RowMember, lang: Lang) -> Option<Vec<String>> {
    let own_list = detail.blacklists.iter().filter(|(from, _)| *from == member.store);
    let blacklisted: Vec<String> = own_list.map(|(_, to)| to.to_string()).collect();
    if !blacklisted.is_empty() {
        let stores = lang.list(&blacklisted);
        return Some(vec![
            text!(lang, "picture-has-blacklisted", stores),
            text!(lang, "picture-blacklists", stores),
        ]);
    }
    if detail.blacklists.iter().any(|(_, to)| *to == member.store) {
        return Some(texts(&["picture-is-blacklisted", "picture-cache-blacklisted"], lang));
    }
    if detail.has_lost_rows && !member.state.is_unresponsive() {
        return Some(texts(&["picture-old-rows-lost", "picture-rows-lost"], lang));
    }
    None
}

/// Draws what happens between the members: their blacklists, and the snapshots that are canceled.
pub(super) fn draw(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout) {
    draw_blacklists(pen, detail, body);
    draw_canceled_snapshots(pen, detail, body);
}

/// Draws a broken arc from each member to those that it has blacklisted, and labels the longest.
fn draw_blacklists(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout) {
    // The left and the right card of each pair. Stores that blacklist each other share an arc.
    let mut arcs: Vec<(usize, usize)> = Vec::new();
    for &(from, to) in &detail.blacklists {
        let Some((from, to)) = column_of(detail, from).zip(column_of(detail, to)) else { continue };
        let arc = (from.min(to), from.max(to));
        if from != to && !arcs.contains(&arc) {
            arcs.push(arc);
        }
    }

    for &(left, right) in &arcs {
        let path = Shape::Curve(replica_path(pen.layout, body, pen.em, left, right));
        let paint = Paint::outline(Color::Broken, Stroke::Dotted);
        pen.add_shape(("blacklist", left as u64, right as u64), Depth::Line, path, paint);
    }
    if let Some(&longest) = arcs.iter().max_by_key(|(left, right)| right - left) {
        let wordings = [format!("✕ {}", pen.lang.text("picture-cache-blacklisted"))];
        draw_arc_label(pen, ("blacklist-label", 0, 0), &wordings, longest, body);
    }
}

/// Labels the arc from the leader to each member whose snapshots it has canceled.
fn draw_canceled_snapshots(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout) {
    let Some(leader) = detail.row.members.iter().find(|member| member.state.leads()) else {
        return;
    };
    for &(store, count) in &detail.canceled_snapshots {
        let Some(column) = column_of(detail, store) else { continue };
        let wordings = [
            text!(pen.lang, "picture-snapshot-canceled-times", count),
            text!(pen.lang, "picture-snapshot-canceled"),
        ];
        let arc = (leader.column, column);
        draw_arc_label(pen, ("canceled-snapshot", store.0, 0), &wordings, arc, body);
    }
}

fn column_of(detail: &RegionDetail, store: StoreId) -> Option<usize> {
    detail.row.members.iter().find(|member| member.store == store).map(|member| member.column)
}

/// Draws a pill on the arc between two columns, with the first of `wordings` that covers no other
/// text. Draws nothing if all do, or if a bubble has taken its place.
fn draw_arc_label(
    pen: &mut Pen<'_>,
    name: ItemName,
    wordings: &[String],
    (from, to): (usize, usize),
    body: ReplicaLayout,
) {
    if pen.panel.bubble.is_some() {
        return;
    }
    let em = pen.em;
    let (x, y) = point_on_curve(replica_path(pen.layout, body, em, from, to), 0.5);
    // The arc between neighbors may be a straight line, which leaves no room between them.
    let center = (x, y.min(body.symbol_y - body.radius - 0.8 * em));

    let font = Font::small(Color::Broken).bold();
    let has_room = |text: &&String| {
        let width = pen.text_width(text, font) + 0.9 * em;
        width <= pen.layout.content.width
            && !pen.has_text_in(Area::centered_at(center, width, 1.2 * em))
    };
    if let Some(text) = wordings.iter().find(has_room) {
        pen.draw_pill(name, text, center, font);
    }
}
