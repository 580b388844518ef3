//! PD's bar: its name, its list of a Region's members, and its one remark.

use sim::store::Engine;
use text::text;
use view::EntityRef;
use view::picture::{Listed, Listing, Opened, PdActivity, Span, Target};
use view::scene::Subject;

use super::item::{Area, Color, Depth, Exit, Paint, Point, Role, Stroke};
use super::marks::engine_color;
use super::pen::{Font, Pen};
use super::{lists, opened, records, words};

/// The width of the name `PD` within the bar, in ems.
const NAME_WIDTH: f64 = 2.3;

pub(super) fn draw(pen: &mut Pen<'_>) {
    let (layout, lang, scene) = (pen.layout, pen.lang, &pen.picture.scene);
    let is_silent = pen.panel.pd == Some(PdActivity::Silent);
    // Two lists need the gutter for their names.
    let left = if scene.has_two_lists() { layout.content.left } else { layout.gutter.right() };
    let bar = Area::new(Span { left, width: layout.content.right() - left }, layout.pd);
    let ground = match pen.is_contrast() {
        _ if is_silent => Paint::fill(Color::Dark),
        true => Paint::line(Color::Line, Stroke::Thin).over(Color::Paper),
        false => Paint::fill(Color::Sunk),
    };
    pen.rect(("pd", 0, 0), Depth::Card, bar, 0.65, ground);
    let label = words::pd_in_full(pen.panel, lang);
    pen.control(Role::Button, Target::Entity(EntityRef::Pd), label, bar);

    let room = name(pen, bar.span, is_silent);
    if is_silent {
        let (at, font) = ((room.middle(), layout.pd.middle()), Font::small(Color::OnDark).bold());
        pen.write(("pd-silent", 0, 0), lang.text("picture-pd-silent"), at, font);
        return;
    }
    match &pen.panel.opened {
        Some(opened) if scene.has_two_lists() => lists::draw(pen, opened, room),
        Some(opened) => members(pen, opened, room),
        None if scene.subject == Subject::Lookups => records::addresses(pen, room),
        None => records::states(pen, room),
    }
    remark(pen);
}

/// Writes PD's name and, where there is room, what its list is. Returns the rest of the `bar`.
fn name(pen: &mut Pen<'_>, bar: Span, is_silent: bool) -> Span {
    let (em, layout, lang) = (pen.em, pen.layout, pen.lang);
    let (font, soft) = (Font::normal(Color::Ink).bold(), Font::small(Color::Soft).at_start());
    let (left, y) = (layout.content.left, layout.pd.middle());
    let is_about_lookups = pen.picture.scene.subject == Subject::Lookups;
    let [is, does] = if is_about_lookups {
        [text!(lang, "picture-pd-knows"), text!(lang, "picture-pd-addresses")]
    } else {
        [text!(lang, "picture-pd-is"), text!(lang, "picture-pd-lists")]
    };
    if !pen.is_contrast() && layout.head.height > 0.0 {
        // A line above the bar.
        let y = layout.head.top + 0.55 * em;
        pen.write(("pd", 0, 1), "PD", (left, y), font.at_start());
        pen.write(("pd", 0, 2), &format!("{is} {does}"), (left + 1.6 * em, y), soft);
    } else if bar.left == left {
        let font = if is_silent { Font::normal(Color::OnDark).bold() } else { font };
        pen.write(("pd", 0, 1), "PD", (left + 0.55 * em, y), font.at_start());
        return Span { left: left + NAME_WIDTH * em, width: bar.width - NAME_WIDTH * em };
    } else if pen.panel.opened.is_some() || is_about_lookups {
        // Two lines in the gutter.
        pen.write(("pd", 0, 1), "PD", (left, y - 0.55 * em), font.at_start());
        pen.write(("pd", 0, 2), &is, (left + 1.6 * em, y - 0.52 * em), soft);
        pen.write(("pd", 0, 3), &does, (left, y + 0.6 * em), soft);
    } else {
        pen.write(("pd", 0, 1), "PD", (bar.left - 0.5 * em, y), font.at_end());
    }
    bar
}

/// Places boxes of these widths as near to their wanted middles as they can be without overlap.
pub(super) fn spread(wanted: &[(f64, f64)], room: Span, gap: f64) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    for (middle, width) in wanted {
        let free = spans.last().map_or(room.left, |before| before.right()) + gap;
        spans.push(Span { left: (middle - width / 2.0).max(free), width: *width });
    }
    let mut limit = room.right() - gap;
    for span in spans.iter_mut().rev() {
        span.left = span.left.min(limit - span.width);
        limit = span.left - gap;
    }
    spans
}

/// An entry of the list, or the count of quiet entries in a folded zone.
enum Entry<'a> {
    Member(&'a Listed),
    Quiet(usize, usize),
}

fn members(pen: &mut Pen<'_>, opened: &Opened, room: Span) {
    // The voters of a lost zone stay listed in every release, so a tight bar only counts them.
    let mut sides = pen.picture.panels.iter().filter_map(|panel| panel.opened.as_ref());
    let has_room = sides.all(|side| side.list.len() as f64 * 2.9 * pen.em <= room.width);
    let mut entries = Vec::new();
    for listed in opened.list.chunk_by(|a, b| a.column == b.column) {
        let column = listed[0].column;
        let card = &pen.panel.columns[column];
        let is_folded = card.stores.len() > 1 && !(card.is_lost_zone && has_room);
        let is_quiet = |it: &&Listed| is_folded && (it.engine == Engine::TiKv || listed.len() > 4);
        let count =
            listed.iter().filter(is_quiet).filter(|it| it.listing != Listing::StruckOut).count();
        if count > 0 {
            entries.push(Entry::Quiet(column, count));
        }
        entries.extend(listed.iter().filter(|it| !is_quiet(it)).map(Entry::Member));
    }

    let (em, bold) = (pen.em, Font::normal(Color::Ink).bold());
    let share = room.width / entries.len().max(1) as f64;
    let bold = if share < 3.0 * em { Font::small(Color::Ink).bold() } else { bold };
    let gap = (0.08 * share).min(0.3 * em);
    let wanted = |entry: &Entry<'_>| match entry {
        Entry::Member(listed) => {
            let words = pen.width(&listed.store.to_string(), bold);
            let card = pen.layout.cards[listed.column].width;
            let width = (4.0 * em).min(0.7 * card).max(words + 0.9 * em).min(share - gap);
            // A struck-out entry makes way for its successor.
            let is_replaced =
                listed.listing == Listing::StruckOut && opened.replaced == Some(listed.store);
            if pen.panel.columns[listed.column].is_lost_zone {
                return (pen.x(listed.column), width.min(words + 1.1 * em));
            }
            if is_replaced {
                let narrow = width.min(words + 0.9 * em);
                return (pen.x(listed.column) - f64::midpoint(width, narrow) - gap, narrow);
            }
            (pen.x(listed.column), width)
        }
        Entry::Quiet(column, _) if pen.panel.columns[*column].is_running => {
            (pen.x(*column), 1.4 * em)
        }
        Entry::Quiet(column, _) => (pen.layout.cards[*column].left, 1.4 * em),
    };
    let spans = spread(&entries.iter().map(wanted).collect::<Vec<_>>(), room, gap);
    let (y, height) = (pen.layout.pd.middle(), (0.74 * pen.layout.pd.height).max(1.4 * em));
    for (entry, span) in entries.iter().zip(spans) {
        match entry {
            Entry::Quiet(column, count) => {
                let name = ("quiet", pen.panel.columns[*column].stores[0].0, 0);
                let (words, color) = if pen.panel.columns[*column].is_running {
                    (format!("×{count}"), Color::Kv)
                } else {
                    (format!("+{count}"), Color::Soft)
                };
                pen.write(name, &words, (span.middle(), y), Font::small(color));
            }
            Entry::Member(listed) => {
                member(
                    pen,
                    opened,
                    listed,
                    Area::around((span.middle(), y), span.width, height),
                    bold,
                );
            }
        }
    }
}

fn member(pen: &mut Pen<'_>, opened: &Opened, listed: &Listed, area: Area, mut font: Font) {
    let (store, column) = (listed.store.0, &pen.panel.columns[listed.column]);
    let engine = engine_color(listed.engine);
    let is_harmless =
        !column.is_running && listed.engine == Engine::TiKv && opened.row.accepts_writes;
    let (paint, color) = match listed.listing {
        Listing::Right => (Paint::fill(engine.tint()), engine),
        Listing::Stale if is_harmless => (Paint::line(Color::Dim, Stroke::Dashed), Color::Soft),
        Listing::Stale => (Paint::tinted(Color::Broken, Stroke::Dashed), Color::Broken),
        Listing::Unlisted => (Paint::line(Color::Warn, Stroke::Dashed), Color::Warn),
        Listing::StruckOut => (Paint::line(Color::Dim, Stroke::Thin), Color::Soft),
    };
    font.color = color;
    let part = if listed.listing == Listing::StruckOut { "unlisted" } else { "listed" };
    pen.rect((part, store, 0), Depth::Mark, area, 0.4, paint).exit = Exit::StrikeOut;
    let words =
        if listed.listing == Listing::Unlisted { format!("{store}?") } else { store.to_string() };
    pen.write((part, store, 1), &words, area.center(), font).exit = Exit::StrikeOut;
    let (x, y) = area.center();
    if listed.listing == Listing::StruckOut {
        strike_out(pen, store, (x, y), pen.width(&words, font));
    }

    // A stale entry points at the empty place, and a renewed one at the new replica.
    let pointer = if listed.listing == Listing::Stale && column.is_running {
        Paint::line(Color::Broken, Stroke::Dotted)
    } else if listed.listing == Listing::Right && opened.replaced == Some(listed.store) {
        Paint::line(Color::Whole, Stroke::Thick)
    } else {
        return;
    };
    let body = opened::Body::of(pen);
    let end = (pen.x(listed.column), body.mark_y - body.radius - 0.2 * pen.em);
    pen.line(("pointer", store, 0), (x, area.band.bottom()), end, pointer);
}

/// A line through the words of a store's entry, which have this middle and width.
pub(super) fn strike_out(pen: &mut Pen<'_>, store: u64, (x, y): Point, width: f64) {
    let (half, paint) = (width / 2.0 + 0.25 * pen.em, Paint::line(Color::Soft, Stroke::Thin));
    pen.line(("struck", store, 0), (x - half, y), (x + half, y), paint).depth = Depth::Label;
}

/// The middle of the line in which PD's remark stands.
pub(super) fn remark_y(pen: &Pen<'_>) -> f64 {
    let lane = pen.layout.lane;
    lane.top + (0.5 * lane.height).min(1.25 * pen.em)
}

/// PD's one remark, as a bubble that hangs from its bar.
fn remark(pen: &mut Pen<'_>) {
    let (em, layout) = (pen.em, pen.layout);
    let Some(activity) = pen.panel.pd else { return };
    if pen.panel.lookup.is_some() {
        return;
    }
    let (color, wordings) = words::activity(activity, pen.lang);
    let (left, right, y) = (layout.gutter.right(), layout.content.right(), remark_y(pen));
    let font = Font::small(color).bold();
    let room = right - left - em;
    let shortest = || pen.clipped(&wordings[wordings.len() - 1], font, room);
    let words = pen.fitting(&wordings, font, room).map_or_else(shortest, str::to_owned);

    // A remark on one replica stands at its column, and left of the line that points at it.
    let about = match activity {
        PdActivity::LearnerInTheWay(store)
        | PdActivity::LearnerAdded(store)
        | PdActivity::ChangeHeld(Some(store)) => {
            pen.panel.columns.iter().position(|column| column.stores.contains(&store))
        }
        _ => None,
    };
    let mut x = about.map_or(f64::midpoint(left, right), |column| pen.x(column));
    let width = pen.width(&words, font) + 1.4 * em;
    if about.is_some() && pen.panel.opened.is_some() && x - width >= left {
        x -= width / 2.0;
    }
    let bubble = pen.pill(("remark", 0, 0), &words, (x, y), font);
    let (x, paint) = (bubble.span.middle(), Paint::line(color, Stroke::Thin));
    pen.line(("remark", 1, 0), (x, layout.pd.bottom()), (x, bubble.band.top), paint);
}
