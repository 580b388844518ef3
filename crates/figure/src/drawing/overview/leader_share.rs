//! Shows who leads in a row of several Regions. A store's symbol has a filled sector for its share
//! of the leaders, so the sectors of a row add up to one leader's filled circle.

use text::text;
use view::picture::{Column, Row, RowMember, Span};

use crate::drawing::canvas::item::{Color, Glyph, Paint, Point};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::pd_bar::pd_records;
use crate::drawing::replicas::replica_labels::leads_some;
use crate::drawing::replicas::replica_symbols;

/// A share of the symbol's outer radius. The sector stays clear of the outline, unlike the half
/// circle of a replica in a joint state.
const SECTOR_RADIUS: f64 = 0.58;

/// Draws a member's sector, if it has one, into its symbol of this outer `radius`.
pub(crate) fn draw(
    pen: &mut Pen<'_>,
    row: &Row,
    member: &RowMember,
    center: Point,
    radius: f64,
    opacity: f64,
) {
    // A contrast has no room for the legend, and a story compares releases, not their elections.
    let is_unexplained = pen.is_contrast() && pen.picture.scene.is_authored;
    if leads_some(member) && !is_unexplained {
        let name = ("leads", row.regions[0].0, member.store.0);
        let paint = Paint::fill(Color::Kv);
        pen.draw_glyph(name, sector(row, member), center, SECTOR_RADIUS * radius, paint).opacity =
            opacity;
    }
}

fn sector(row: &Row, member: &RowMember) -> Glyph {
    Glyph::Sector(member.leader_count as f64 / row.regions.len() as f64)
}

/// Draws a legend for the panel's first sector above the first cards. In the gutter, it would read
/// as a part of the verdict. It is left out in a contrast, and where PD's lines could cross it.
pub(crate) fn draw_legend(pen: &mut Pen<'_>) {
    let Pen { em, layout, panel, lang, .. } = *pen;
    if panel.pd_activity.is_some() || panel.lookup.is_some() || pen.is_contrast() {
        return;
    }
    let mut members =
        panel.rows().flat_map(|row| row.members.iter().map(move |member| (row, member)));
    let Some((row, member)) = members.find(|(_, member)| leads_some(member)) else { return };

    let text =
        text!(lang, "picture-leads-share", count = member.leader_count, all = row.regions.len());
    let font = Font::small(Color::Soft).align_left();
    let left = layout.gutter.right() + 0.3 * em;
    let right = left + 1.3 * em + pen.text_width(&text, font);
    let has_line_from_pd = |(_, column, card): (usize, &Column, Span)| {
        pd_records::is_highlighted(pen, column) && card.left < right
    };
    if right > layout.content.right() || pen.cards().any(has_line_from_pd) {
        return;
    }

    let radius = 0.55 * em;
    // The zones' backgrounds reach into the bottom of the gap.
    let y = layout.pd_gap.middle() - 0.1 * em;
    let center = (left + 0.5 * em, y);
    // No Region has this ID, so the symbol's keys are its own.
    replica_symbols::draw(pen, u64::MAX, member, center, radius, 1.0);
    let paint = Paint::fill(Color::Kv);
    pen.draw_glyph(
        ("share-legend", 0, 0),
        sector(row, member),
        center,
        SECTOR_RADIUS * radius,
        paint,
    );

    pen.draw_text(("share-legend", 0, 1), &text, (left + 1.3 * em, y), font);
}
