//! Draws the row of boxes above PD's bar: TiDB, where applications connect, and PD's own members.
//! If the panel shows the data path, TiDB stands beside the rows instead.
//! Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use text::text;
use view::Lang;
use view::picture::{Band, Components, Span};
use view::scene::Omission;
use view::state::cluster_view::{MemberRole, PdMember};

use crate::drawing::canvas::item::{Area, Color, Depth, Paint, Stroke};
use crate::drawing::canvas::pen::{BOX_ROUNDING, Font, Pen};

/// The least room for TiDB above the application, in ems.
const MIN_GUTTER_WIDTH: f64 = 6.0;
const MIN_BODY_HEIGHT: f64 = 6.5;

/// The minimum height of a box with two lines of text, in ems.
const TWO_LINE_HEIGHT: f64 = 2.3;

/// The space between PD's members and the frame around them, in ems.
const FRAME_MARGIN: f64 = 0.2;

/// Draws TiDB on the left, and then PD's members. They keep their order through elections.
pub(crate) fn draw(pen: &mut Pen<'_>) {
    let Some(components) = &pen.panel.components else { return };
    let Pen { em, layout, .. } = *pen;
    let content = layout.content;
    let band =
        Band { top: layout.components.top + 0.2 * em, height: layout.components.height - 0.7 * em };

    let gap = (0.03 * content.width).min(0.8 * em);
    let left = if shows_data_path(pen) {
        layout.gutter.right()
    } else {
        draw_tidb_and_link(pen, components, band)
    };

    if pen.omits(Omission::PdMembers) {
        return;
    }

    // The members share the remaining width, but none gets more than a third of it.
    let slots = components.members.len().max(3) as f64;
    let margin = FRAME_MARGIN * em;
    let room = content.right() - left - 2.0 * margin;
    let width = ((room - (slots - 1.0) * gap) / slots).min(10.0 * em);
    for (index, member) in components.members.iter().enumerate() {
        let span = Span { left: left + margin + index as f64 * (width + gap), width };
        draw_member(pen, member, Area::new(span, band));
    }

    // TiDB's link ends at a frame around all members, because any of them may be the leader.
    let members_width = components.members.len() as f64 * (width + gap) - gap;
    let frame = Area::new(
        Span { left, width: members_width + 2.0 * margin },
        Band { top: band.top - margin, height: band.height + 2.0 * margin },
    );
    let paint = Paint::outline(Color::Dim, Stroke::Thin);
    pen.draw_rect(("pd-members", 0, 0), Depth::Zone, frame, BOX_ROUNDING + FRAME_MARGIN, paint);
}

/// Draws TiDB at the left end of `band`, with its link to PD. Returns where PD's members begin.
fn draw_tidb_and_link(pen: &mut Pen<'_>, components: &Components, band: Band) -> f64 {
    let em = pen.em;
    let content = pen.layout.content;
    let tidb = Span { left: content.left, width: (0.33 * content.width).min(15.0 * em) };
    draw_tidb(pen, components, Area::new(tidb, band));

    // Without its label, the link would read as the way of the rows. A narrow panel has no room for
    // the label, so it gets no link.
    if content.width < 36.0 * em || pen.omits(Omission::PdMembers) {
        return tidb.right() + em;
    }
    let link = Span { left: tidb.right(), width: 7.0 * em };
    draw_timestamp_link(pen, link, band.middle() + 0.3 * em);
    link.right()
}

/// Draws the link over which TiDB asks PD's leader for a timestamp before each transaction.
fn draw_timestamp_link(pen: &mut Pen<'_>, link: Span, y: f64) {
    let (color, key) = if pen.panel.has_timestamps {
        (Color::Soft, "picture-timestamps")
    } else {
        (Color::Broken, "picture-no-timestamps")
    };
    pen.draw_line(
        ("timestamps", 0, 0),
        (link.left, y),
        (link.right(), y),
        Paint::outline(color, Stroke::Dotted),
    );

    let above = (link.left + link.width / 2.0, y - 0.6 * pen.em);
    let label = [pen.lang.text(key)];
    pen.draw_first_fitting(("timestamps", 0, 1), &label, above, Font::small(color), link.width);
}

/// Draws TiDB's box. It is red and shows the error if clients get one.
pub(crate) fn draw_tidb(pen: &mut Pen<'_>, components: &Components, area: Area) {
    // The notes are alternative texts for the line below the name, longest first.
    let (paint, notes, note_color) = match components.error {
        None => (
            Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card),
            vec![text!(pen.lang, "picture-tidb-is"), text!(pen.lang, "picture-tidb-is-short")],
            Color::Soft,
        ),
        Some(error) => {
            let code = error.code();
            let in_full = format!("{code}: {}", error.message());
            let notes = vec![in_full, format!("ERROR {code}"), code.to_string()];
            (Paint::tinted(Color::Broken, Stroke::Thin), notes, Color::Broken)
        }
    };
    pen.draw_rect(("tidb", 0, 0), Depth::Card, area, BOX_ROUNDING, paint);
    draw_label(pen, ("tidb", 0), area, "TiDB", &notes, (Color::Ink, note_color));
}

/// Draws the box of a PD member, with its name, role and zone.
fn draw_member(pen: &mut Pen<'_>, member: &PdMember, area: Area) {
    // The text colors are those of the name and of the note below it.
    let (paint, text_colors) = match member.role {
        MemberRole::Leader => (
            Paint::outline(Color::Ink, Stroke::Thick).with_fill(Color::Sunk),
            (Color::Ink, Color::Ink),
        ),
        MemberRole::Follower => (Paint::fill(Color::Sunk), (Color::Ink, Color::Soft)),
        MemberRole::Leaderless => {
            (Paint::tinted(Color::Warn, Stroke::Thin), (Color::Ink, Color::Warn))
        }
        MemberRole::Stopped => (Paint::stopped(), (Color::OnDark, Color::OnDark)),
    };
    let id = member.id.0;
    pen.draw_rect(("pd-member", id, 0), Depth::Card, area, BOX_ROUNDING, paint);

    // Connect the leader to PD's bar, since the bar shows what the leader knows.
    if member.role == MemberRole::Leader {
        let x = area.span.middle();
        let paint = Paint::outline(Color::Ink, Stroke::Thick);
        pen.draw_line(("pd-leads", 0, 0), (x, area.band.bottom()), (x, pen.layout.pd.top), paint);
    }

    // The note below the name is the role with the zone or, if that does not fit, the role alone.
    let role = role(member.role, pen.lang).to_owned();
    let mut notes = vec![role.clone()];
    if !member.zone.is_empty() {
        notes.insert(0, format!("{role} · {}", member.zone));
    }
    let name = pen.ellipsized(&member.name, Font::small(Color::Ink).bold(), area.span.width);
    draw_label(pen, ("pd-member", id), area, &name, &notes, text_colors);
}

/// Draws a box's name with the first of `notes` that fits: below it or, in a short box, beside it.
/// `part` and `id` identify the box.
fn draw_label(
    pen: &mut Pen<'_>,
    (part, id): (&'static str, u64),
    area: Area,
    name: &str,
    notes: &[String],
    (name_color, note_color): (Color, Color),
) {
    let em = pen.em;
    let (x, y) = area.center();
    let max_width = 0.9 * area.span.width;
    let name_font = Font::small(name_color).bold();
    if area.band.height < TWO_LINE_HEIGHT * em {
        let mut wordings: Vec<_> = notes.iter().map(|note| format!("{name} {note}")).collect();
        wordings.push(name.to_owned());
        pen.draw_first_fitting((part, id, 1), &wordings, (x, y), name_font, max_width);
        return;
    }

    // The name moves up only if a note fits below it.
    let note_font = Font::small(note_color);
    let has_note =
        pen.draw_first_fitting((part, id, 2), notes, (x, y + 0.55 * em), note_font, max_width);
    let name_y = if has_note { y - 0.52 * em } else { y };
    pen.draw_text((part, id, 1), name, (x, name_y), name_font);
}

pub(crate) fn role(role: MemberRole, lang: Lang) -> &'static str {
    lang.text(match role {
        MemberRole::Leader => "picture-pd-leader",
        MemberRole::Follower => "picture-pd-follower",
        MemberRole::Leaderless => "picture-pd-leaderless",
        MemberRole::Stopped => "picture-stopped",
    })
}

/// Describes TiDB and each PD member, for screen readers.
pub(crate) fn describe(components: &Components, lang: Lang) -> Vec<String> {
    let member = |member: &PdMember| format!("{}: {}", member.name, role(member.role, lang));
    let tidb = components.error.map_or("TiDB".to_owned(), |error| format!("TiDB: {error}"));
    [tidb].into_iter().chain(components.members.iter().map(member)).collect()
}

/// Whether the panel shows the data path. It then has no room for the tables' names.
pub(crate) fn shows_data_path(pen: &Pen<'_>) -> bool {
    let Pen { em, layout, panel, .. } = *pen;
    let has_room =
        layout.gutter.width >= MIN_GUTTER_WIDTH * em && layout.body.height >= MIN_BODY_HEIGHT * em;
    pen.picture.scene.shows_data_path
        && panel.components.is_some()
        && !panel.blocks.is_empty()
        && !pen.is_contrast()
        && has_room
}
