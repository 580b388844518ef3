//! Draws into PD's bar why it has no record of a Region, in place of the Region's members.
//!
//! Lengths are multiples of `em`, the text size. *Wordings* are alternative texts, longest first.

use sim::RegionId;
use text::text;
use view::picture::RegionDetail;
use view::state::missing_record::MissingRecord;

use super::pd::place_without_overlap;
use crate::drawing::canvas::item::{Area, Color, Depth, Paint, Stroke};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::close_view::region_detail::ReplicaLayout;

/// Draws the `reason` into `room`, which is as high as an entry of PD's list.
pub(crate) fn draw(pen: &mut Pen<'_>, detail: &RegionDetail, reason: MissingRecord, room: Area) {
    match reason {
        MissingRecord::Unreported => draw_wait(pen, detail, room),
        MissingRecord::RejectedFor(stored) => draw_rejection(pen, detail, stored, room),
    }
}

fn draw_wait(pen: &mut Pen<'_>, detail: &RegionDetail, room: Area) {
    let lang = pen.lang;
    let wordings = [
        text!(lang, "picture-pd-unreported", region = detail.row.regions[0]),
        text!(lang, "picture-pd-unreported-medium"),
        text!(lang, "picture-pd-unreported-short"),
        text!(lang, "picture-no-record"),
    ];
    let font = Font::small(Color::Warn).bold();
    let text = pen.fitting_or_ellipsized(&wordings, font, room.span.width - 0.6 * pen.em);
    pen.draw_text(("unreported", 0, 0), &text, room.center(), font);
}

/// Draws the `stored` Region that is in the way, and beside it the report that PD rejects, with a
/// line to the leader that sends it.
fn draw_rejection(pen: &mut Pen<'_>, detail: &RegionDetail, stored: RegionId, room: Area) {
    let Pen { em, lang, .. } = *pen;
    let font = Font::small(Color::Broken).bold();
    let gap = 0.25 * em;
    let box_width = |text: &str| pen.text_width(text, font) + 0.8 * em;

    let rejected = text!(lang, "picture-pd-rejected");
    let rejected_short = text!(lang, "picture-pd-rejected-short");
    let newer = text!(lang, "picture-pd-stored-short", region = stored);
    let wordings = [
        [text!(lang, "picture-pd-stored", region = stored), rejected.clone()],
        [text!(lang, "picture-pd-stored-medium", region = stored), rejected.clone()],
        [newer.clone(), rejected],
        [newer, rejected_short.clone()],
        [stored.to_string(), rejected_short],
    ];
    let fits = |[record, report]: &&[String; 2]| {
        box_width(record) + box_width(report) + 3.0 * gap <= room.span.width
    };
    let [record, report] = wordings.iter().find(fits).unwrap_or(&wordings[wordings.len() - 1]);

    // The report stands as near to its sender as it can, and the record on its left.
    let leader = detail.row.members.iter().find(|member| member.state.leads());
    let leader_x = leader.map_or(room.span.middle(), |leader| pen.column_x(leader.column));
    let preferred = [(room.span.left, box_width(record)), (leader_x, box_width(report))];
    let spans = place_without_overlap(&preferred, room.span, gap);

    // Like a stale entry of PD's list, the record is dashed: no store has its Region.
    let boxes = [
        (record, Paint::tinted(Color::Broken, Stroke::Dashed)),
        (report, Paint::outline(Color::Broken, Stroke::Thin)),
    ];
    for (index, (text, paint)) in boxes.into_iter().enumerate() {
        let area = Area::new(spans[index], room.band);
        pen.draw_rect(("rejection", index as u64, 0), Depth::Mark, area, 0.4, paint);
        pen.draw_text(("rejection", index as u64, 1), text, area.center(), font);
    }

    let body = ReplicaLayout::new(pen);
    let from = (leader_x, body.symbol_y - body.radius - 0.2 * em);
    let to_x = leader_x.max(spans[1].left + em).min(spans[1].right() - em);
    let paint = Paint::outline(Color::Broken, Stroke::Dotted);
    pen.draw_line(("rejection", 2, 0), from, (to_x, pen.layout.pd.bottom()), paint);
}
