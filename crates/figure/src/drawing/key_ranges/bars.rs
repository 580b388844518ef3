//! Draws one bar of a lane: a box over its rows, with its replica's symbol and its label.

use sim::fault::Node;
use sim::store::Engine;
use view::EntityRef;
use view::picture::{Band, BarNote, ClickTarget, KeyRanges, RangeBar, Span};
use view::scene::Grade;

use super::{TWO_LINES, inset, words};
use crate::drawing::canvas::item::{Area, Color, ControlRole, Depth, Paint, Stroke};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::replicas::replica_symbols;

/// The gap between two bars, in ems.
const GAP: f64 = 0.2;

/// Draws a bar of `holder` into its `lane`, which `is_dark` if the store is stopped.
pub(super) fn draw(
    pen: &mut Pen<'_>,
    ranges: &KeyRanges,
    bar: &RangeBar,
    holder: Node,
    lane: Band,
    is_dark: bool,
) {
    let em = pen.em;
    let parts = ranges.span_of(&bar.parts);
    let span = Span { left: parts.left + GAP * em / 2.0, width: parts.width - GAP * em };
    let band = inset(lane, (0.11 * lane.height - 0.07 * em).min(0.3 * em));
    let area = Area::new(span, band);

    let holder_id = match holder {
        Node::Store(store) => store.0,
        Node::Pd => 0,
    };
    let key = item_key(bar, holder_id, parts);
    let (color, paint) = style(bar, is_dark);
    pen.draw_rect(("bar", key, holder_id), Depth::Line, area, 0.4, paint);

    let mut room = Span { left: span.left + 0.1 * em, width: span.width - 0.2 * em };
    if !is_dark && let Some(member) = bar.member {
        let radius = (0.4 * band.height).min(0.68 * em).min(0.15 * span.width);
        let symbol_width = 2.0 * radius + (0.04 * span.width).min(0.5 * em);
        let center = (span.left + symbol_width - radius, band.middle());
        replica_symbols::draw(pen, key, &member, center, radius, 1.0);
        room = Span { left: span.left + symbol_width, width: span.width - symbol_width };
    }
    draw_label(pen, bar, key, Area::new(room, band), span.middle(), Font::small(color).bold());
    add_control(pen, ranges, bar, Area::new(parts, lane), holder);
}

/// The number that identifies a bar from one drawing to the next. It includes the bar's `place`, so
/// that a bar whose range changes fades and does not move.
fn item_key(bar: &RangeBar, holder_id: u64, place: Span) -> u64 {
    let region_id = bar.region.map_or(0, |region| region.0);
    ((place.left as u64) << 52) ^ ((place.width as u64) << 40) ^ (holder_id << 20) ^ region_id
}

/// The color of a bar's text, and its box's paint. Only a broken bar has both fill and outline.
fn style(bar: &RangeBar, is_dark: bool) -> (Color, Paint) {
    let engine = bar.member.map_or(Engine::TiKv, |member| member.engine);
    let color = replica_symbols::engine_color(engine);
    match bar.grade {
        _ if is_dark => (Color::OnDark, Paint::outline(Color::OnDark, Stroke::Thin)),
        _ if bar.region.is_none() => (Color::Broken, Paint::outline(Color::Broken, Stroke::Dashed)),
        _ if bar.note == Some(BarNote::Dead) => {
            let color = if bar.grade == Grade::Broken { Color::Broken } else { Color::Soft };
            (color, Paint::outline(color, Stroke::Dashed))
        }
        _ if bar.note == Some(BarNote::LeftOver) => {
            (Color::Soft, Paint::outline(Color::Dim, Stroke::Thin))
        }
        Grade::Broken => (Color::Broken, Paint::tinted(Color::Broken, Stroke::Thin)),
        Grade::AtRisk => (Color::Warn, Paint::fill(Color::WarnTint)),
        Grade::Good | Grade::Neutral => (color, Paint::fill(color.tint())),
    }
}

/// Draws the bar's name and its note into `room`, as near to `middle` as the symbol allows. They
/// take two lines if one is too short and the bar is high enough. A name gets shorter before the
/// note is left out.
fn draw_label(pen: &mut Pen<'_>, bar: &RangeBar, key: u64, room: Area, middle: f64, font: Font) {
    let em = pen.em;
    let margin = (0.035 * room.span.width).min(0.3 * em);
    let max_width = room.span.width - 2.0 * margin;
    let names = words::bar_names(bar, pen.lang);
    let notes = words::bar_notes(bar, pen.lang);
    let fitting =
        |wordings: &[String]| pen.first_fitting(wordings, font, max_width).map(str::to_owned);

    let mut joined = Vec::new();
    for name in &names {
        joined.extend(notes.iter().map(|note| format!("{name} · {note}")));
    }
    let one_line = fitting(&joined);
    let is_whole = one_line.as_ref() == joined.first();
    let name = fitting(&names).unwrap_or_else(|| names[names.len() - 1].clone());
    let lines = match fitting(&notes) {
        Some(note) if !is_whole && room.band.height >= 0.93 * TWO_LINES * em => vec![name, note],
        Some(_) | None => vec![one_line.unwrap_or(name)],
    };

    let mut y = room.band.middle() - (lines.len() - 1) as f64 * 0.46 * em;
    for (index, line) in (0..).zip(&lines) {
        let x = middle.max(room.span.left + pen.text_width(line, font) / 2.0 + margin);
        pen.draw_text(("bar-label", key, index), line, (x, y), font);
        y += 0.92 * em;
    }
}

/// PD's bar opens the menu of its Region, and a store's bar that of its replica. A Region that the
/// cluster no longer has offers neither.
fn add_control(pen: &mut Pen<'_>, ranges: &KeyRanges, bar: &RangeBar, area: Area, holder: Node) {
    let Some(region) = bar.region else { return };
    let (role, entity) = match bar.member {
        Some(member) => (ControlRole::Replica(member.state), EntityRef::Peer(region, member.store)),
        None if holder == Node::Pd && ranges.regions.iter().any(|row| row.regions[0] == region) => {
            (ControlRole::Button, EntityRef::Region(region))
        }
        None => return,
    };
    let target = ClickTarget::Entity(entity);
    // The large value's label may lead to the same Region.
    if !pen.has_control(&target) {
        pen.add_control(
            role,
            target,
            words::describe_bar(ranges, bar, &pen.panel.columns, pen.lang),
            area,
        );
    }
}
