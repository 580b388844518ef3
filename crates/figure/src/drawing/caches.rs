//! Address caches as small lists in the stores' cards, and one lookup between a store and PD, with
//! the line that it leaves in the log.

use sim::sorted::Order;
use text::text;
use tool_output::log::Level;
use view::picture::{Band, CacheState, Grid, Layout, Lookup, LookupLine, Span, Target};
use view::scene::Subject;

use super::item::{Area, Color, Depth, Paint, Point, Role, Shape, Stroke};
use super::movement::along;
use super::pen::{Font, Pen};
use super::words;

pub(super) fn draw(pen: &mut Pen<'_>) {
    if pen.layout.caches.height == 0.0 {
        return;
    }
    let (em, layout) = (pen.em, pen.layout);
    let is_subject = pen.picture.scene.subject == Subject::Lookups;
    if layout.gutter.width > 0.0 && !is_subject {
        let (font, room) = (Font::small(Color::Soft).at_start(), layout.gutter.width - 0.3 * em);
        let wordings = ["picture-cache", "picture-cache-short"].map(|key| pen.lang.text(key));
        let at = (layout.gutter.left, layout.caches.top + 0.9 * em);
        pen.write_fitting(("caches", 0, 0), &wordings, at, font, room);
    }
    for (at, column, card) in pen.cards() {
        if column.is_running && !(is_subject && column.is_dimmed) {
            list(pen, at, card);
        } else if is_subject && !column.is_running && !column.is_lost_zone {
            let key = if words::can_return(column) { "picture-stopped" } else { "picture-removed" };
            let (name, at) =
                (("gone", column.stores[0].0, 0), (card.middle(), layout.caches.middle()));
            let font = Font::small(Color::OnDark);
            pen.write_fitting(name, &[pen.lang.text(key)], at, font, card.width - 0.2 * em);
        }
    }
    if let Some(lookup) = &pen.panel.lookup {
        exchange(pen, lookup);
        if is_subject {
            failures(pen, lookup);
            log_line(pen, lookup);
        }
    }
}

/// The entries of one cache, those that fail first.
fn list(pen: &mut Pen<'_>, at: usize, card: Span) {
    let (em, band, column) = (pen.em, pen.layout.caches, &pen.panel.columns[at]);
    let is_subject = pen.picture.scene.subject == Subject::Lookups;
    let (key, room) = (column.stores[0].0, card.width - 0.5 * em);
    let mut top = band.top + 0.25 * em;
    if !is_subject {
        let paint = Paint::line(Color::Line, Stroke::Thin);
        pen.line(("cache-rule", key, 0), (card.left, band.top), (card.right(), band.top), paint);
    } else if band.height > 5.0 * em {
        let wordings = ["picture-cache", "picture-cache-short"].map(|key| pen.lang.text(key));
        let at = (card.middle(), top + 0.65 * em);
        pen.write_fitting(("cache-name", key, 0), &wordings, at, Font::small(Color::Soft), room);
        top += 1.35 * em;
    }
    let is_roomy = is_subject && band.bottom() - top > 6.0 * em;
    // The cache that the scene is about has larger text, where that fits.
    let is_large = is_roomy && card.width > 13.0 * em;
    let pitch = match (is_large, is_roomy) {
        (true, _) => 2.3 * em,
        (false, true) => 1.7 * em,
        (false, false) => Layout::LINE * em,
    };
    let most = (((band.bottom() - top) / pitch + 0.05) as usize).max(1);
    // The entry of the lookup that is spelled out comes first.
    let asked = pen.panel.lookup.as_ref().map(|lookup| lookup.target);
    let mut entries = Vec::from_iter(&column.cache);
    entries.order_by_key(|entry| Some(entry.target) != asked);
    for (line, entry) in entries.into_iter().take(most).enumerate() {
        let center = (card.middle(), top + (line as f64 + 0.5) * pitch);
        let is_about = Some(entry.target) == asked;
        let color = match entry.state {
            CacheState::Retrying(_) | CacheState::Asking => Color::Broken,
            CacheState::Blacklisted if entry.is_target_running => Color::Broken,
            CacheState::Dialing | CacheState::Stale => Color::Warn,
            CacheState::Settled | CacheState::Blacklisted | CacheState::GivenUp if is_about => {
                Color::Ink
            }
            CacheState::Settled | CacheState::Blacklisted | CacheState::GivenUp => Color::Soft,
        };
        let font =
            if color == Color::Soft { Font::small(color) } else { Font::small(color).bold() };
        let font = if is_large { font.sized(1.25) } else { font };
        let area = Area::around(center, room + 0.2 * em, 0.9 * pitch);
        if matches!(color, Color::Broken | Color::Warn) {
            pen.rect(
                ("entry-ground", key, entry.target.0),
                Depth::Mark,
                area,
                0.3,
                Paint::fill(color.tint()),
            );
        }
        let wordings = words::cache_entry(entry, pen.lang);
        let shortest = pen.clipped(&entry.target.to_string(), font, card.width);
        let words = pen.fitting(&wordings, font, room).unwrap_or(&shortest);
        pen.write(("entry", key, entry.target.0), words, center, font);
        if line == 0 || color != Color::Soft {
            let label = format!("{}: {}", words::cache_name(column, pen.lang), wordings[0]);
            pen.control(Role::Button, Target::Cache(entry.owner, entry.target), label, area);
        }
    }
}

/// The ways of a lookup's question up to PD, and of the answer down again. They bulge away from
/// each other.
pub(super) fn ways(pen: &Pen<'_>, lookup: &Lookup) -> [[Point; 3]; 2] {
    let (from, to, lane) = (pen.x(lookup.column), pen.x(lookup.asked_at), pen.layout.lane);
    let apart = pen.em.copysign(from - to);
    let (low, high) = (lane.bottom(), lane.top);
    let bulge = |x: f64, side: f64| {
        (f64::midpoint(x, f64::midpoint(from, to)) + side * apart, lane.middle())
    };
    [
        [(from + 0.3 * apart, low), bulge(from, 1.3), (to + 0.3 * apart, high)],
        [(to - 0.3 * apart, high), bulge(to, -1.3), (from - 0.3 * apart, low)],
    ]
}

/// The question and the answer of a lookup, beside their two arrows.
fn exchange(pen: &mut Pen<'_>, lookup: &Lookup) {
    let (em, content, lane) = (pen.em, pen.layout.content, pen.layout.lane);
    let colors = [Color::Kv, if lookup.answer.is_ok() { Color::Whole } else { Color::Broken }];
    let ways = ways(pen, lookup);
    for (at, (way, color)) in ways.into_iter().zip(colors).enumerate() {
        let paint = Paint::line(color, Stroke::Thick);
        pen.add(("lookup", at as u64, 0), Depth::Line, Shape::Curve(way), paint);
        // The arrow's head follows the curve's last direction.
        let [_, (bulge_x, bulge_y), (x, y)] = way;
        let angle = (bulge_y - y).atan2(bulge_x - x);
        for (barb, turn) in [(1, 0.5), (2, -0.5)] {
            let end = (x + 0.55 * em * (angle + turn).cos(), y + 0.55 * em * (angle + turn).sin());
            pen.line(("lookup", at as u64, barb), (x, y), end, paint);
        }
    }

    // The question has the upper line and the answer the lower one. Each stands beside its own
    // arrow, or beyond the other arrow if it fits better there.
    let has_count = pen.picture.scene.subject == Subject::Lookups;
    let sizes: &[f64] =
        if lane.height > 4.0 * em { &[1.25, 1.0, Grid::SMALL] } else { &[Grid::SMALL] };
    for (at, wordings) in words::lookup(lookup, !has_count, pen.lang).iter().enumerate() {
        // At this progress of its way, an arrow is at the height of its own line.
        let (own, other) = (along(ways[at], 0.72), along(ways[1 - at], 0.28));
        let (near, far) = (along(ways[at], 0.5).0, along(ways[1 - at], 0.5).0);
        let xs = [own.0, other.0, near, far];
        let left = xs.into_iter().fold(f64::MAX, f64::min) - 0.6 * em;
        let right = xs.into_iter().fold(f64::MIN, f64::max) + 0.6 * em;
        let mut places = [(left, left - content.left), (right, content.right() - right)];
        if near > far {
            places.reverse();
        }
        let fitting = wordings.iter().find_map(|words| {
            let mut choices = places.iter().flat_map(|it| sizes.iter().map(move |size| (it, size)));
            choices.find_map(|(&(x, room), size)| {
                let font = Font::normal(colors[at]).sized(*size).bold();
                let font = if x == left { font.at_end() } else { font.at_start() };
                (pen.width(words, font) <= room).then_some((words, x, font))
            })
        });
        if let Some((words, x, font)) = fitting {
            pen.write(("lookup-words", at as u64, 0), words, (x, own.1), font);
        }
    }
}

/// The number of failures, in the gutter. A contrast has its own large value.
fn failures(pen: &mut Pen<'_>, lookup: &Lookup) {
    let (em, layout, count) = (pen.em, pen.layout, lookup.failures);
    if layout.gutter.width == 0.0 || count == 0 || layout.caches.height < 2.5 * em {
        return;
    }
    let (left, top, room) = (layout.gutter.left, layout.caches.top, layout.gutter.width - 0.3 * em);
    let font = Font::normal(Color::Broken).bold().at_start();
    let ems = (0.3 * layout.caches.height / em).clamp(1.3, 3.0);
    let ems = ems.min(room / pen.width(&count.to_string(), font));
    pen.write(
        ("failures", 0, 0),
        &count.to_string(),
        (left, top + 0.5 * ems * em),
        font.sized(ems),
    );
    let (label, at) = (text!(pen.lang, "measure-lookups", count), (left, top + (ems + 0.6) * em));
    pen.write_fitting(("failures", 0, 1), &[label], at, Font::small(Color::Soft).at_start(), room);
}

/// The line in the asking store's log, below the stores, with the number of its repeats.
fn log_line(pen: &mut Pen<'_>, lookup: &Lookup) {
    let Some(LookupLine { level, message, count }) = lookup.log else { return };
    let (em, layout) = (pen.em, pen.layout);
    let span =
        Span { left: layout.gutter.right(), width: layout.content.width - layout.gutter.width };
    let height = (0.8 * layout.log.height).max(1.3 * em);
    let band = Band { top: layout.log.bottom() - height, height };
    let color = if level == Level::Error { Color::Broken } else { Color::Warn };
    let ground = Paint::tinted(color, Stroke::Thin);
    pen.rect(("log", 0, 0), Depth::Card, Area::new(span, band), 0.4, ground);
    let (times, bold) = (format!("×{count}"), Font::small(color).bold().at_end());
    pen.write(("log", 0, 1), &times, (span.right() - 0.5 * em, band.middle()), bold);

    let (font, room) =
        (Font::small(color).at_start(), span.width - pen.width(&times, bold) - 1.4 * em);
    let level = level.name();
    let wordings = [
        format!("[{level}] [\"{message}\"] [store_id={}]", lookup.target),
        format!("[{level}] [\"{message}\"]"),
        pen.clipped(message, font, room),
    ];
    let words = pen.fitting(&wordings, font, room).unwrap_or(&wordings[2]);
    pen.write(("log", 0, 2), words, (span.left + 0.5 * em, band.middle()), font);
}
