//! The stripe above PD's bar: TiDB, where applications connect, and PD's own members.

use sim::sorted::Order;
use text::text;
use view::Lang;
use view::picture::{Band, Components, Span};
use view::state::cluster_view::{MemberRole, PdMember};

use super::item::{Area, Color, Depth, Paint, Stroke};
use super::pen::{Font, Pen};

/// From this height on, in ems, a box has a second line.
const TWO_LINES: f64 = 2.3;

pub(super) fn draw(pen: &mut Pen<'_>) {
    let Some(components) = &pen.panel.components else { return };
    let (em, content, stripe) = (pen.em, pen.layout.content, pen.layout.components);
    let band = Band { top: stripe.top, height: stripe.height - 0.5 * em };

    // TiDB stands on the left. The members share the rest, with the leader next to TiDB.
    let tidb = Span { left: content.left, width: (0.33 * content.width).min(15.0 * em) };
    let gap = (0.03 * content.width).min(0.8 * em);
    let is_roomy = 44.0 * em <= content.width && TWO_LINES * em <= band.height;
    let link = if is_roomy { 7.0 * em } else { 1.5 * gap };
    let first = tidb.right() + link;
    let count = components.members.len().max(3) as f64;
    let width = ((content.right() - first - (count - 1.0) * gap) / count).min(10.0 * em);
    draw_tidb(pen, components, Area::new(tidb, band));
    let mut members = Vec::from_iter(&components.members);
    members.order_by_key(|member| member.role != MemberRole::Leader);
    for (at, member) in members.into_iter().enumerate() {
        let span = Span { left: first + at as f64 * (width + gap), width };
        draw_member(pen, member, Area::new(span, band));
    }

    // TiDB asks the leader for a timestamp before each transaction.
    let (color, stroke) = match pen.panel.has_timestamps {
        true => (Color::Soft, Stroke::Thin),
        false => (Color::Broken, Stroke::Dotted),
    };
    let y = band.middle();
    pen.line(("timestamps", 0, 0), (tidb.right(), y), (first, y), Paint::line(color, stroke));
    let key = if pen.panel.has_timestamps { "picture-timestamps" } else { "picture-no-timestamps" };
    let at = (tidb.right() + link / 2.0, y - 0.6 * em);
    pen.write_fitting(("timestamps", 0, 1), &[pen.lang.text(key)], at, Font::small(color), link);
}

fn draw_tidb(pen: &mut Pen<'_>, components: &Components, area: Area) {
    let lang = pen.lang;
    let Some(error) = components.error else {
        let paint = Paint::line(Color::Line, Stroke::Thin).over(Color::Paper);
        pen.rect(("tidb", 0, 0), Depth::Card, area, 0.65, paint);
        let notes = [text!(lang, "picture-tidb-is"), text!(lang, "picture-tidb-is-short")];
        return label(pen, ("tidb", 0), area, "TiDB", &notes, (Color::Ink, Color::Soft));
    };
    pen.rect(("tidb", 0, 0), Depth::Card, area, 0.65, Paint::tinted(Color::Broken, Stroke::Thin));
    let code = error.code();
    let notes = [format!("{code}: {}", error.message()), format!("ERROR {code}"), code.to_string()];
    label(pen, ("tidb", 0), area, "TiDB", &notes, (Color::Ink, Color::Broken));
}

fn draw_member(pen: &mut Pen<'_>, member: &PdMember, area: Area) {
    let (paint, colors) = match member.role {
        MemberRole::Leader => {
            (Paint::line(Color::Ink, Stroke::Thick).over(Color::Sunk), (Color::Ink, Color::Ink))
        }
        MemberRole::Follower => (Paint::fill(Color::Sunk), (Color::Ink, Color::Soft)),
        MemberRole::Leaderless => {
            (Paint::tinted(Color::Warn, Stroke::Thin), (Color::Ink, Color::Warn))
        }
        MemberRole::Stopped => (Paint::fill(Color::Dark), (Color::OnDark, Color::OnDark)),
    };
    let id = member.id.0;
    pen.rect(("pd-member", id, 0), Depth::Card, area, 0.65, paint);
    if member.role == MemberRole::Leader {
        // The bar shows what the leader knows.
        let (x, bar) = (area.span.middle(), pen.layout.pd.top);
        let paint = Paint::line(Color::Ink, Stroke::Thick);
        pen.line(("pd-leads", 0, 0), (x, area.band.bottom()), (x, bar), paint);
    }
    let role = role(member.role, pen.lang).to_owned();
    let mut notes = vec![role.clone()];
    if !member.zone.is_empty() {
        notes.insert(0, format!("{role} · {}", member.zone));
    }
    label(pen, ("pd-member", id), area, &member.id.name(), &notes, colors);
}

/// Writes a name into a box, with the first note that fits below it or, in a low box, beside it.
fn label(
    pen: &mut Pen<'_>,
    (part, id): (&'static str, u64),
    area: Area,
    name: &str,
    notes: &[String],
    (name_color, note_color): (Color, Color),
) {
    let (em, (x, y), room) = (pen.em, area.center(), 0.9 * area.span.width);
    let (bold, small) = (Font::small(name_color).bold(), Font::small(note_color));
    if area.band.height < TWO_LINES * em {
        let lines = notes.iter().map(|note| format!("{name} {note}")).chain([name.to_owned()]);
        pen.write_fitting((part, id, 1), &Vec::from_iter(lines), (x, y), bold, room);
    } else if pen.write_fitting((part, id, 2), notes, (x, y + 0.55 * em), small, room) {
        pen.write((part, id, 1), name, (x, y - 0.52 * em), bold);
    } else {
        pen.write((part, id, 1), name, (x, y), bold);
    }
}

fn role(role: MemberRole, lang: Lang) -> &'static str {
    lang.text(match role {
        MemberRole::Leader => "picture-pd-leader",
        MemberRole::Follower => "picture-pd-follower",
        MemberRole::Leaderless => "picture-pd-leaderless",
        MemberRole::Stopped => "picture-stopped",
    })
}

/// The stripe in words, for screen readers.
pub(super) fn in_full(components: &Components, lang: Lang) -> Vec<String> {
    let member = |member: &PdMember| format!("{}: {}", member.id.name(), role(member.role, lang));
    let tidb = components.error.map_or("TiDB".to_owned(), |error| format!("TiDB: {error}"));
    [tidb].into_iter().chain(components.members.iter().map(member)).collect()
}
