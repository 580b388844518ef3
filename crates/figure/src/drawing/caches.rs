//! Address caches as small lists in the stores' cards, and one lookup between a store and PD.

use view::picture::{CacheState, Layout, Lookup, Span, Target};
use view::scene::Subject;

use super::item::{Area, Color, Depth, Paint, Point, Role, Shape, Stroke};
use super::pen::{Font, Pen};
use super::words;

pub(super) fn draw(pen: &mut Pen<'_>) {
    if pen.layout.caches.height == 0.0 {
        return;
    }
    let (em, layout) = (pen.em, pen.layout);
    if layout.gutter.width > 0.0 {
        let (font, room) = (Font::small(Color::Soft).at_start(), layout.gutter.width - 0.3 * em);
        let wordings = ["picture-cache", "picture-cache-short"].map(|key| pen.lang.text(key));
        let at = (layout.gutter.left, layout.caches.top + 0.9 * em);
        pen.write_fitting(("caches", 0, 0), &wordings, at, font, room);
    }
    for (at, column, card) in pen.cards() {
        if column.is_running {
            list(pen, at, card);
        }
    }
    if let Some(lookup) = &pen.panel.lookup {
        exchange(pen, lookup);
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
    } else if pen.layout.gutter.width == 0.0 && band.height > 5.0 * em && !column.is_dimmed {
        let wordings = ["picture-cache", "picture-cache-short"].map(|key| pen.lang.text(key));
        let at = (card.middle(), top + 0.65 * em);
        pen.write_fitting(("cache-name", key, 0), &wordings, at, Font::small(Color::Soft), room);
        top += 1.35 * em;
    }
    let is_roomy = is_subject && band.bottom() - top > 6.0 * em;
    // The cache that the scene is about has larger text, where that fits.
    let is_large = is_roomy && !column.is_dimmed && card.width > 13.0 * em;
    let pitch = match (is_large, is_roomy) {
        (true, _) => 2.5 * em,
        (false, true) => 1.7 * em,
        (false, false) => Layout::LINE * em,
    };
    let most = (((band.bottom() - top) / pitch + 0.05) as usize).max(1);
    // The entry of the lookup that is spelled out comes first.
    let asked = pen.panel.lookup.as_ref().map(|lookup| lookup.target);
    let mut entries = Vec::from_iter(&column.cache);
    entries.sort_by_key(|entry| Some(entry.target) != asked);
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

/// The ways of a question from a column up to PD, and of the answer down again.
pub(super) fn ways(layout: &Layout, em: f64, column: usize) -> [[Point; 3]; 2] {
    let (x, lane) = (layout.cards[column].middle(), layout.lane);
    let bulge = |side: f64| (x + side * 1.3 * em, lane.middle());
    let (low, high) = (lane.bottom(), lane.top);
    [
        [(x - 0.25 * em, low), bulge(-1.0), (x - 0.25 * em, high)],
        [(x + 0.25 * em, high), bulge(1.0), (x + 0.25 * em, low)],
    ]
}

/// The question and the answer of a lookup, beside their two arrows.
fn exchange(pen: &mut Pen<'_>, lookup: &Lookup) {
    let (em, layout) = (pen.em, pen.layout);
    let answer_color = if lookup.answer.is_ok() { Color::Whole } else { Color::Broken };
    let colors = [Color::Kv, answer_color];
    for (at, way) in ways(layout, em, lookup.column).into_iter().enumerate() {
        let paint = Paint::line(colors[at], Stroke::Thick);
        pen.add(("lookup", at as u64, 0), Depth::Line, Shape::Curve(way), paint);
        // The arrow's head.
        let ((x, y), back) = (way[2], if at == 0 { 0.5 * em } else { -0.5 * em });
        pen.line(("lookup", at as u64, 1), (x, y), (x + 0.1 * back, y + back), paint);
        pen.line(("lookup", at as u64, 2), (x, y), (x - 0.95 * back, y + 0.35 * back), paint);
    }

    // Both lines stand on the side of the arrows that has more room.
    let (x, lane) = (pen.x(lookup.column), layout.lane);
    let (left, right) = (x - 1.2 * em - layout.content.left, layout.content.right() - x - 1.2 * em);
    let lines = words::lookup(lookup, pen.lang);
    for (at, wordings) in lines.iter().enumerate() {
        let font = match lane.height / em {
            6.0.. => Font::normal(colors[at]).sized(1.45),
            4.0.. => Font::normal(colors[at]),
            _ => Font::small(colors[at]),
        };
        let y = lane.middle() + (at as f64 - 0.5) * 1.35 * font.ems * em;
        let name = ("lookup-words", at as u64, 0);
        if right >= left {
            pen.write_fitting(name, wordings, (x + 1.2 * em, y), font.bold().at_start(), right);
        } else {
            pen.write_fitting(name, wordings, (x - 1.2 * em, y), font.bold().at_end(), left);
        }
    }
}
