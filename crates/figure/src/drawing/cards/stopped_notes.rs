//! Says on the dark card of a stopped store what keeps it from simply returning: PD has refused its
//! start, or its replica needs a snapshot. Only the close view of a Region has room for that.

use sim::store::StoreStatus;
use view::judgement::ReplicaState;
use view::picture::{Band, Column, Part, RegionDetail, Span};
use view::scene::Omission;
use view::state::cluster_view::StatusInPd;

use super::stores::card_id;
use crate::drawing::canvas::item::{Area, Color, Depth, Paint, Stroke};
use crate::drawing::canvas::pen::{Font, Pen, equal_ranges};

/// The distance between the lines of a note, in ems.
const LINE_HEIGHT: f64 = 1.05;

pub(crate) fn draw(pen: &mut Pen<'_>, detail: &RegionDetail) {
    // Neighbors share one note, because on a phone each would be wider than its card.
    let columns = &pen.panel.columns;
    for (first, last) in equal_ranges(columns, refusal_color) {
        if let Some(color) = refusal_color(&columns[first]) {
            let cards = pen.layout.cards[first].through(pen.layout.cards[last]);
            let weight = pen.shared_weight((first..=last).map(Part::Card));
            pen.with_weight(weight, |pen| {
                draw_note(pen, card_id(&columns[first]), cards, &["picture-start-refused"], color);
            });
        }
    }

    if pen.omits(Omission::Jargon) {
        return;
    }
    for (index, column, card) in pen.cards().filter(|(_, column, _)| !column.is_lost_zone) {
        let is_subject = pen.picture.scene.is_authored && !column.is_dimmed;
        if is_subject && refusal_color(column).is_none() && needs_snapshot(detail, index) {
            let keys = ["picture-needs-snapshot", "picture-needs-snapshot-short"];
            pen.draw_part(Part::Card(index), |pen| {
                draw_note(pen, card_id(column), card, &keys, Color::Warn);
            });
        }
    }
}

/// The color of a card's note that PD has refused its start. `None` if it has no such note.
fn refusal_color(column: &Column) -> Option<Color> {
    if !column.is_start_refused || !column.is_dark() || column.is_lost_zone {
        return None;
    }
    // Nothing is lost with a store that was emptied before it became a Tombstone.
    let is_tombstone = column.pd_status == Some(StatusInPd::Known(StoreStatus::Tombstone));
    Some(if is_tombstone && column.replicas == 0 { Color::Soft } else { Color::Broken })
}

/// Whether the log of a stopped member in this column ends before its leader's begins.
fn needs_snapshot(detail: &RegionDetail, column: usize) -> bool {
    let members = &detail.row.members;
    let leader = members.iter().find(|member| member.state == ReplicaState::Leader);
    let Some(leaders_log) = leader.and_then(|leader| leader.log) else { return false };
    members.iter().any(|member| {
        member.column == column
            && member.state == ReplicaState::Stopped
            && member.log.is_some_and(|log| log.last_index + 1 < leaders_log.first_index)
    })
}

/// Draws the first text that fits into a box below the replica's symbol. In a low card, the box
/// covers that symbol.
fn draw_note(pen: &mut Pen<'_>, id: u64, card: Span, keys: &[&'static str], color: Color) {
    let Pen { em, layout, lang, .. } = *pen;
    let font = Font::small(color).bold();
    // On a phone, a single word may be a little wider than the card.
    let max_width = (card.width - em).max(3.3 * em);
    let max_lines = ((0.4 * layout.body.height / em) as usize).max(2);
    let fitting =
        keys.iter().find_map(|key| pen.wrapped(lang.text(key), font, max_width, max_lines));
    let Some(lines) = fitting else { return };

    let width = lines.iter().map(|line| pen.text_width(line, font)).fold(0.0, f64::max) + 0.5 * em;
    let height = (lines.len() as f64 * LINE_HEIGHT + 0.2) * em;
    let left = (card.middle() - width / 2.0).min(layout.content.right() - width);
    let span = Span { left: left.max(layout.content.left), width };
    let band = Band { top: layout.body.bottom() - height - 0.1 * em, height };
    let paint = Paint::tinted(color, Stroke::Thin);
    pen.draw_rect(("stopped-note", id, 0), Depth::Label, Area::new(span, band), 0.4, paint);
    for (number, line) in (1_u64..).zip(&lines) {
        let y = band.top + (0.1 + (number as f64 - 0.5) * LINE_HEIGHT) * em;
        pen.draw_text(("stopped-note", id, number), line, (span.middle(), y), font);
    }
}
