//! Draws causes of trouble into the close view of a Region, which the replicas' own states do not
//! show: a canceled snapshot, an old learner that keeps a new one out, a blacklist between members,
//! and the loss of all rows.
//!
//! Lengths are multiples of `em`, the text size. *Wordings* are alternative texts, longest first.

use sim::StoreId;
use text::{Lang, text};
use view::picture::{RegionDetail, RowMember};
use view::words::faults::texts;

use super::region_detail::{ReplicaLayout, replica_path};
use crate::drawing::canvas::curve::point_on_curve;
use crate::drawing::canvas::item::{Area, Color, Depth, Glyph, Paint, Point, Shape, Stroke};
use crate::drawing::canvas::pen::{Font, ItemName, Pen};

/// The wordings of the warning below a member's role, if one of these causes concerns it.
pub(crate) fn note(detail: &RegionDetail, member: &RowMember, lang: Lang) -> Option<Vec<String>> {
    let own_list = detail.blacklists.iter().filter(|entry| entry.owner == member.store);
    let blacklisted: Vec<String> = own_list.map(|entry| entry.target.to_string()).collect();
    if !blacklisted.is_empty() {
        let stores = lang.list(&blacklisted);
        return Some(vec![
            text!(lang, "picture-has-blacklisted", stores),
            text!(lang, "picture-blacklists", stores),
            text!(lang, "picture-bans", stores = blacklisted.join(",")),
        ]);
    }
    if detail.blacklists.iter().any(|entry| entry.target == member.store) {
        return Some(texts(&["picture-is-blacklisted", "picture-cache-blacklisted"], lang));
    }
    let old_regions = old_regions_on(detail, member.store);
    if !old_regions.is_empty() {
        let count = old_regions.len();
        let named = text!(lang, "picture-of-regions", count, regions = lang.list(&old_regions));
        return Some(vec![named, text!(lang, "picture-in-the-way")]);
    }
    if detail.has_lost_rows && !member.state.is_unresponsive() {
        return Some(texts(&["picture-old-rows-lost", "picture-rows-lost"], lang));
    }
    None
}

/// The IDs of the lost Regions whose learners keep the member on `store` out.
pub(crate) fn old_regions_on(detail: &RegionDetail, store: StoreId) -> Vec<String> {
    let learners = detail.old_learners.iter().filter(|learner| learner.store == store);
    learners.map(|learner| learner.region.to_string()).collect()
}

/// Something that the leader cannot get to a member's store.
#[derive(Clone, Copy)]
pub(crate) enum FailedDelivery {
    /// So many snapshots were canceled.
    Snapshots(u64),
    NewLearner,
}

impl FailedDelivery {
    pub(crate) fn for_store(detail: &RegionDetail, store: StoreId) -> Option<FailedDelivery> {
        if detail.old_learners.iter().any(|learner| learner.store == store) {
            return Some(FailedDelivery::NewLearner);
        }
        let (_, count) =
            detail.canceled_snapshots.iter().find(|(receiver, _)| *receiver == store)?;
        Some(FailedDelivery::Snapshots(*count))
    }

    pub(crate) fn wordings(self, lang: Lang) -> [String; 2] {
        match self {
            FailedDelivery::Snapshots(count) => {
                [text!(lang, "picture-snapshots-canceled", count), text!(lang, "picture-snapshot")]
            }
            FailedDelivery::NewLearner => {
                [text!(lang, "picture-learner-refused"), text!(lang, "picture-new")]
            }
        }
    }
}

/// Draws what happens between the members: their blacklists, and the deliveries that fail.
pub(crate) fn draw(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout) {
    draw_blacklists(pen, detail, body);
    draw_failed_deliveries(pen, detail, body);
}

/// Draws a broken arc from each member to those that it has blacklisted, and labels the longest.
fn draw_blacklists(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout) {
    // The left and the right card of each pair. Stores that blacklist each other share an arc.
    let mut arcs: Vec<(usize, usize)> = Vec::new();
    for entry in &detail.blacklists {
        let columns = column_of(detail, entry.owner).zip(column_of(detail, entry.target));
        let Some((from, to)) = columns else { continue };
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
    if let Some(&(left, right)) = arcs.iter().max_by_key(|(left, right)| right - left) {
        let text = format!("✕ {}", pen.lang.text("picture-cache-blacklisted"));
        let (x, y) = point_on_curve(replica_path(pen.layout, body, pen.em, left, right), 0.5);
        // The arc between neighbors may be a straight line, which leaves no room between them.
        let y = y.min(body.symbol_y - body.radius - 0.8 * pen.em);
        // A lookup needs the room above the cards.
        let covers_lookup = pen.panel.lookup.is_some() && y < pen.layout.body.top + pen.em;
        if !covers_lookup {
            draw_label_if_free(pen, ("blacklist-label", 0, 0), &text, (x, y));
        }
    }
}

/// Draws each failed delivery as a struck-out symbol on the way from the leader, just before the
/// member's card.
fn draw_failed_deliveries(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout) {
    let em = pen.em;
    let Some(leader) = detail.row.members.iter().find(|member| member.state.leads()) else {
        return;
    };
    for member in detail.row.members.iter().filter(|member| member.column != leader.column) {
        let Some(delivery) = FailedDelivery::for_store(detail, member.store) else { continue };
        let store = member.store.0;
        let path = replica_path(pen.layout, body, em, leader.column, member.column);
        let cards_apart = leader.column.abs_diff(member.column);
        let (x, y) = point_on_curve(path, 1.0 - 0.5 / cards_apart as f64);

        let radius = (0.55 * body.radius).clamp(0.7 * em, em);
        let (glyph, size, color) = match delivery {
            FailedDelivery::Snapshots(_) => (Glyph::Square, 0.75 * radius, Color::Kv),
            FailedDelivery::NewLearner => (Glyph::Diamond, radius, Color::Flash),
        };
        let paint = Paint::tinted(color, Stroke::Thick);
        pen.draw_glyph(("delivery", store, 0), glyph, (x, y), size, paint);
        let paint = Paint::outline(Color::Broken, Stroke::Thick);
        pen.draw_glyph(("delivery", store, 1), Glyph::Slash, (x, y), radius, paint);

        // The label stands above the symbols. Above another card on the way, it would seem to be
        // about that store.
        let label_x = if cards_apart > 1 { pen.column_x(member.column) } else { x };
        let center = (label_x, (y - radius).min(body.symbol_y - body.radius) - 0.75 * em);
        for text in &delivery.wordings(pen.lang) {
            if draw_label_if_free(pen, ("delivery-label", store, 0), text, center) {
                break;
            }
        }
    }
}

fn column_of(detail: &RegionDetail, store: StoreId) -> Option<usize> {
    detail.row.members.iter().find(|member| member.store == store).map(|member| member.column)
}

/// Draws a red pill, unless it would cover another text. Returns whether it was drawn.
fn draw_label_if_free(pen: &mut Pen<'_>, name: ItemName, text: &str, center: Point) -> bool {
    let font = Font::small(Color::Broken).bold();
    let width = pen.text_width(text, font) + 0.9 * pen.em;
    let is_free = width <= pen.layout.content.width
        && !pen.has_text_in(Area::centered_at(center, width, 1.2 * pen.em));
    if is_free {
        pen.draw_pill(name, text, center, font);
    }
    is_free
}
