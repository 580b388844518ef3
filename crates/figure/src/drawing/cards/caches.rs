//! Draws each store's address cache as a list in its card, and one address lookup between a store
//! and PD, with the line that it leaves in the store's log.
//!
//! The *gutter* is the margin left of the cards, and the *lane* the space between PD and the cards.
//! *Wordings* are alternative texts, longest first. Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::message::GetStoreError;
use sim::sorted::StableSort;
use sim::store::StoreStatus;
use text::text;
use tool_output::log::Level;
use view::picture::{
    Band, CacheEntry, CacheState, ClickTarget, Column, Grid, LookupLogLine, PanelLayout, Part,
    ShownLookup, Span,
};
use view::scene::{Amount, ContrastMeasure, Omission, SceneSubject};
use view::state::cluster_view::StatusInPd;

use super::cache_labels;
use super::stores::card_id;
use crate::drawing::canvas::curve::point_on_curve;
use crate::drawing::canvas::item::{Area, Color, ControlRole, Depth, Paint, Point, Shape, Stroke};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::decisions;

/// Draws the caches and the lookup, if the panel shows them. A scene about lookups gets details.
pub(crate) fn draw(pen: &mut Pen<'_>) {
    if pen.layout.caches.height != 0.0 {
        draw_caches(pen);
    }
    if let Some(lookup) = &pen.panel.lookup {
        pen.draw_part(Part::Lookup, |pen| draw_lookup(pen, lookup));
        if is_about_lookups(pen) {
            draw_failure_count(pen, lookup);
            if !decisions::covers(pen, pen.layout.log) {
                pen.draw_part(Part::LogLine, |pen| draw_log_line(pen, lookup));
            }
        }
    }
}

fn draw_caches(pen: &mut Pen<'_>) {
    let Pen { em, layout, .. } = *pen;

    // One label in the gutter serves all caches, unless each card has its own heading.
    let is_about_lookups = is_about_lookups(pen);
    if layout.gutter.width > 0.0 && !is_about_lookups {
        let font = Font::small(Color::Soft).align_left();
        let position = (layout.gutter.left, layout.caches.top + 0.9 * em);
        let max_width = layout.gutter.width - 0.3 * em;
        pen.draw_first_fitting(("caches", 0, 0), &cache_heading(pen), position, font, max_width);
        if layout.caches.height > 2.5 * em {
            let origin = ["picture-cache-origin", "picture-cache-origin-short"]
                .map(|key| pen.lang.text(key));
            let below = (layout.gutter.left, position.1 + PanelLayout::LINE_HEIGHT * em);
            pen.draw_first_fitting(("caches", 0, 1), &origin, below, font, max_width);
        }
    }

    // Each running store shows its cache. A scene about lookups leaves out the stores that it is
    // not about (the dimmed ones), and labels a stopped store to explain why it has no cache.
    for (index, column, card) in pen.cards() {
        let is_left_blank = is_about_lookups && column.is_dimmed;
        if column.is_running && !is_left_blank {
            draw_cache(pen, index, card);
        } else if is_about_lookups && column.is_dark() && !column.is_lost_zone {
            pen.draw_part(Part::Card(index), |pen| draw_stopped_label(pen, column, card));
        }
    }
}

fn is_about_lookups(pen: &Pen<'_>) -> bool {
    pen.picture.scene.subject == SceneSubject::Lookups
}

fn cache_heading(pen: &Pen<'_>) -> [&'static str; 2] {
    ["picture-cache", "picture-cache-short"].map(|key| pen.lang.text(key))
}

/// Draws "stopped" or "removed" in place of the cache of a store that does not run.
fn draw_stopped_label(pen: &mut Pen<'_>, column: &Column, card: Span) {
    // A store that PD has no record of may still register, as after `pd-recover`.
    let is_removed = column.pd_status == Some(StatusInPd::Known(StoreStatus::Tombstone));
    let key = if is_removed { "picture-removed" } else { "picture-stopped" };
    let name = ("gone", card_id(column), 0);
    let position = (card.middle(), pen.layout.caches.middle());
    let max_width = card.width - 0.5 * pen.em;
    pen.draw_first_fitting(
        name,
        &[pen.lang.text(key)],
        position,
        Font::small(Color::OnDark),
        max_width,
    );
}

/// Draws as many entries of a store's cache as fit into its card.
fn draw_cache(pen: &mut Pen<'_>, column_index: usize, card: Span) {
    let column = &pen.panel.columns[column_index];
    let em = pen.em;
    let max_width = card.width - 0.5 * em;
    let top = draw_cache_heading(pen, card_id(column), card, max_width);

    // A scene about lookups gets more spacing and larger text, where that fits.
    let height = pen.layout.caches.bottom() - top;
    let is_tall = is_about_lookups(pen) && height > 6.0 * em;
    let has_large_text = is_tall && card.width > 13.0 * em;
    let line_height_ems = match (has_large_text, is_tall) {
        (true, _) => 2.3,
        (false, true) => 1.7,
        (false, false) => PanelLayout::LINE_HEIGHT,
    };
    let line_height = line_height_ems * em;
    // A line that lacks only a twentieth of its height still counts as fitting.
    let max_lines = ((height / line_height + 0.05) as usize).max(1);

    // The entry that is being looked up comes first.
    let looked_up = pen.panel.lookup.as_ref().map(|lookup| lookup.target);
    let mut entries: Vec<_> = column.cache.iter().collect();
    entries.stable_sort_by_key(|entry| Some(entry.target) != looked_up);

    // The last line counts the hidden entries. If only one line fits, "+2" follows its entry.
    let line_center = |index: usize| (card.middle(), top + (index as f64 + 0.5) * line_height);
    let mut shown = max_lines;
    let hidden_count = if max_lines == 1 { entries.len().saturating_sub(1) } else { 0 };
    if entries.len() > max_lines && max_lines > 1 {
        shown -= 1;
        let more = format!("+{}", entries.len() - shown);
        let name = ("entries-left", card_id(column), 0);
        pen.draw_text(name, &more, line_center(shown), Font::small_label(Color::Soft));
    }

    for (index, entry) in entries.into_iter().take(shown).enumerate() {
        let center = line_center(index);
        let area = Area::centered_at(center, max_width + 0.2 * em, 0.9 * line_height);
        let color = entry_color(entry, Some(entry.target) == looked_up);
        let font = Font::small_label(color);
        let font = if has_large_text { font.sized(1.25) } else { font };
        let line = EntryLine { center, area, max_width, font, is_first: index == 0, hidden_count };
        let part = Part::CacheEntry { column: column_index, target: entry.target };
        pen.draw_part(part, |pen| draw_entry(pen, column, card, entry, line));
    }
}

/// The place and the font of one entry in a cache's list.
#[derive(Clone, Copy)]
struct EntryLine {
    center: Point,
    /// The area of the entry's background and button.
    area: Area,
    /// The width available to the text.
    max_width: f64,
    font: Font,
    is_first: bool,
    /// The number of hidden entries, which is appended as "+2" unless it is 0.
    hidden_count: usize,
}

/// Draws one entry of a store's cache, in the longest wording that fits.
fn draw_entry(pen: &mut Pen<'_>, column: &Column, card: Span, entry: &CacheEntry, line: EntryLine) {
    let EntryLine { center, area, max_width, font, is_first, hidden_count } = line;
    let card_id = card_id(column);

    // An entry with a problem gets a tinted background.
    let has_problem = matches!(font.color, Color::Broken | Color::Warn);
    if has_problem {
        let background = ("entry-ground", card_id, entry.target.0);
        let rounding = 0.3;
        pen.draw_rect(background, Depth::Mark, area, rounding, Paint::fill(font.color.tint()));
    }

    // If no wording fits, only the name of the entry's store is drawn.
    let target = pen.naming().store(entry.target);
    let mut wordings = cache_labels::cache_entry(entry, pen.naming());
    if hidden_count > 0 {
        wordings = wordings.iter().map(|words| format!("{words} (+{hidden_count})")).collect();
        wordings.push(format!("{target} +{hidden_count}"));
    }
    let fallback = pen.shortened_name(&target, font, card.width);
    let text = pen.first_fitting(&wordings, font, max_width).unwrap_or(&fallback);
    pen.draw_text(("entry", card_id, entry.target.0), text, center, font);

    // Only the first entry and those that are not gray can be clicked.
    let is_highlighted = font.color != Color::Soft;
    if is_first || is_highlighted {
        let label = format!("{}: {}", cache_labels::cache_name(column, pen.lang), wordings[0]);
        let target = ClickTarget::Cache(entry.owner, entry.target);
        pen.add_control(ControlRole::Button, target, label, area);
    }
}

/// Draws a rule above a cache or, in a scene about lookups, a heading if there is room for it.
/// Returns the y at which the entries begin.
fn draw_cache_heading(pen: &mut Pen<'_>, card_id: u64, card: Span, max_width: f64) -> f64 {
    let em = pen.em;
    let band = pen.layout.caches;
    let mut top = band.top + 0.25 * em;
    if !is_about_lookups(pen) {
        let name = ("cache-rule", card_id, 0);
        let paint = Paint::outline(Color::Line, Stroke::Thin);
        pen.draw_line(name, (card.left, band.top), (card.right(), band.top), paint);
    } else if band.height > 5.0 * em {
        let name = ("cache-name", card_id, 0);
        let position = (card.middle(), top + 0.65 * em);
        pen.draw_first_fitting(
            name,
            &cache_heading(pen),
            position,
            Font::small(Color::Soft),
            max_width,
        );
        top += 1.35 * em;
    }
    top
}

/// Red for a failing entry and amber for a doubtful one. Others are gray, unless being looked up.
fn entry_color(entry: &CacheEntry, is_looked_up: bool) -> Color {
    match entry.state {
        CacheState::Retrying(_) | CacheState::Asking => Color::Broken,
        // Blacklisting a store is a fault only if that store runs.
        CacheState::Blacklisted if entry.is_target_running => Color::Broken,
        CacheState::Dialing | CacheState::Stale => Color::Warn,
        CacheState::Healthy | CacheState::Blacklisted | CacheState::GivenUp => {
            if is_looked_up {
                Color::Ink
            } else {
                Color::Soft
            }
        }
    }
}

/// The two quadratic curves of a lookup: the request up to PD, and the response back down. They
/// bulge away from each other.
pub(crate) fn lookup_paths(pen: &Pen<'_>, lookup: &ShownLookup) -> [[Point; 3]; 2] {
    let store_x = pen.column_x(lookup.column);
    let pd_x = pen.column_x(lookup.pd_column);
    let lane = pen.layout.pd_gap;

    // `outward` is one em in the direction from PD's end of the arrows to the store's end. The
    // request is shifted and bent in that direction, and the response in the opposite one.
    let outward = pen.em.copysign(store_x - pd_x);
    // A curve's control point lies a quarter of the way from its start, plus the bulge in ems.
    let control_point = |start_x: f64, bulge: f64| {
        (f64::midpoint(start_x, f64::midpoint(store_x, pd_x)) + bulge * outward, lane.middle())
    };
    let gap = 0.3 * outward;
    [
        [(store_x + gap, lane.bottom()), control_point(store_x, 1.3), (pd_x + gap, lane.top)],
        [(pd_x - gap, lane.top), control_point(pd_x, -1.3), (store_x - gap, lane.bottom())],
    ]
}

/// Draws a lookup's request and response as two labeled arrows.
fn draw_lookup(pen: &mut Pen<'_>, lookup: &ShownLookup) {
    let response_color = if lookup.answer.is_ok() { Color::Whole } else { Color::Broken };
    // The arrows of a store that asks no more are gray: they show its last lookup. A close view
    // draws a lookup only as the cause of a fault.
    let is_settled = lookup.final_state.is_some() && pen.panel.region_detail.is_none();
    let colors = if is_settled { [Color::Soft; 2] } else { [Color::Kv, response_color] };
    let paths = lookup_paths(pen, lookup);
    // No arrow comes back from a PD that does not answer.
    let arrow_count = if lookup.answer == Err(GetStoreError::Unreachable) { 1 } else { 2 };
    for (index, (path, color)) in paths.into_iter().zip(colors).take(arrow_count).enumerate() {
        let stroke = if is_settled { Stroke::Thin } else { Stroke::Thick };
        draw_arrow(pen, index as u64, path, Paint::outline(color, stroke));
    }

    // A scene about lookups has the number of failures in the gutter, so the label omits it.
    let with_count = !is_about_lookups(pen);
    let is_plain = pen.omits(Omission::Jargon);
    for (index, wordings) in
        cache_labels::lookup(lookup, with_count, is_plain, pen.naming()).iter().enumerate()
    {
        let other_path = paths[1 - index];
        draw_arrow_label(pen, index as u64, wordings, paths[index], other_path, colors[index]);
    }
}

/// Draws a curved arrow, whose head follows the direction in which the curve ends.
fn draw_arrow(pen: &mut Pen<'_>, id: u64, path: [Point; 3], paint: Paint) {
    pen.add_shape(("lookup", id, 0), Depth::Line, Shape::Curve(path), paint);

    // The head is two short lines that run back from the tip, half a radian to either side.
    let [_, (control_x, control_y), (tip_x, tip_y)] = path;
    let backwards = (control_y - tip_y).atan2(control_x - tip_x);
    let barb_length = 0.55 * pen.em;
    for (barb, radians) in [(1, 0.5), (2, -0.5)] {
        let angle = backwards + radians;
        let end = (tip_x + barb_length * angle.cos(), tip_y + barb_length * angle.sin());
        pen.draw_line(("lookup", id, barb), (tip_x, tip_y), end, paint);
    }
}

/// Draws the longest of `wordings` that fits beside the lookup's two arrows, preferably on the side
/// of its own arrow `path`. Draws nothing if none fits.
fn draw_arrow_label(
    pen: &mut Pen<'_>,
    id: u64,
    wordings: &[String],
    path: [Point; 3],
    other_path: [Point; 3],
    color: Color,
) {
    let Pen { em, layout, .. } = *pen;

    let (left, right, y) = label_bounds(path, other_path, em);
    let (middle_x, _) = point_on_curve(path, 0.5);
    let (other_middle_x, _) = point_on_curve(other_path, 0.5);

    // The candidate places, as an x and the width available there. The arrow's own side is first.
    let mut places = [(left, left - layout.content.left), (right, layout.content.right() - right)];
    let is_right_arrow = middle_x > other_middle_x;
    if is_right_arrow {
        places.reverse();
    }
    // In the low lane of a contrast, long arrows are so flat that they cross the other side.
    let is_flat = pen.is_contrast() && right - left > 6.0 * em;
    let places = if is_flat { &places[..1] } else { &places[..] };

    // A tall lane allows larger text. A longer wording is preferred to a better place or size.
    let sizes: &[f64] = if layout.pd_gap.height > 4.3 * em {
        &[1.25, 1.0, Grid::SMALL_TEXT]
    } else {
        &[Grid::SMALL_TEXT]
    };
    for text in wordings {
        for &(x, max_width) in places {
            for size in sizes {
                let font = Font::normal(color).sized(*size).bold();
                let font = if x == left { font.align_right() } else { font.align_left() };
                let width = pen.text_width(text, font);
                let center = (if x == left { x - width / 2.0 } else { x + width / 2.0 }, y);
                if width > max_width || pen.has_text_in(Area::centered_at(center, width, 0.8 * em))
                {
                    continue;
                }
                // In a close view, the label may lie on a dark zone or on the replicas' arcs.
                if pen.panel.region_detail.is_some() {
                    let area = Area::centered_at(center, width + 0.5 * em, 1.2 * em);
                    let paint = Paint::fill(Color::Paper);
                    pen.draw_rect(("lookup-ground", id, 0), Depth::Mark, area, 0.4, paint);
                }
                pen.draw_text(("lookup-words", id, 0), text, (x, y), font);
                return;
            }
        }
    }
}

/// Where the label of the arrow `path` can go without crossing either arrow. Returns the x at which
/// a label on the left must end, the x at which one on the right may begin, and the label's y.
fn label_bounds(path: [Point; 3], other_path: [Point; 3], em: f64) -> (f64, f64, f64) {
    // The label is level with a point near its arrow's tip. The other arrow runs the opposite way,
    // so at that height it is near its tail.
    let (near_tip_x, y) = point_on_curve(path, 0.72);
    let (other_tail_x, _) = point_on_curve(other_path, 0.28);

    // The label also stays clear of the bulges in the arrows' middles.
    let (middle_x, _) = point_on_curve(path, 0.5);
    let (other_middle_x, _) = point_on_curve(other_path, 0.5);
    let arrow_xs = [near_tip_x, other_tail_x, middle_x, other_middle_x];
    let left = arrow_xs.into_iter().fold(f64::MAX, f64::min) - 0.6 * em;
    let right = arrow_xs.into_iter().fold(f64::MIN, f64::max) + 0.6 * em;
    (left, right, y)
}

/// The number of failed lookups, with its label. A store that blacklists its target asks PD only
/// once, so in that case this is the number of blacklisted cache entries.
fn failure_count(pen: &Pen<'_>, lookup: &ShownLookup) -> (u64, String) {
    if lookup.final_state != Some(CacheState::Blacklisted) {
        return (lookup.failures, text!(pen.lang, "measure-lookups", count = lookup.failures));
    }
    let columns = pen.panel.columns.iter().filter(|column| column.is_running && !column.is_dimmed);
    let entries = columns.flat_map(|column| &column.cache);
    let count = entries.filter(|entry| entry.state == CacheState::Blacklisted).count();
    (count as u64, pen.lang.text("picture-cache-blacklisted").to_owned())
}

/// Draws the number of failures as a large figure in the gutter, if there is room.
fn draw_failure_count(pen: &mut Pen<'_>, lookup: &ShownLookup) {
    let Pen { em, layout, .. } = *pen;
    let (count, label) = failure_count(pen, lookup);
    if layout.gutter.width == 0.0 || count == 0 || layout.caches.height < 2.5 * em {
        return;
    }
    let left = layout.gutter.left;
    let top = layout.caches.top;
    let max_width = layout.gutter.width - 0.3 * em;

    // The figure grows with the available height, as far as the gutter's width allows.
    let figure = count.to_string();
    let font = Font::normal(Color::Broken).bold().align_left();
    let size_by_height = (0.3 * layout.caches.height / em).clamp(1.3, 3.0);
    let size = size_by_height.min(max_width / pen.text_width(&figure, font));
    pen.draw_text(("failures", 0, 0), &figure, (left, top + 0.5 * size * em), font.sized(size));

    let label_font = Font::small(Color::Soft).align_left();
    let below = (left, top + (size + 0.6) * em);
    pen.draw_first_fitting(("failures", 0, 1), &[label], below, label_font, max_width);
}

/// Whether the large value of some panel counts more failed lookups than those that it draws.
pub(crate) fn counts_undrawn_lookups(pen: &Pen<'_>) -> bool {
    pen.picture.panels.iter().any(|panel| {
        let (Some(value), Some(lookup)) = (panel.measurement, &panel.lookup) else { return false };
        value.measure == ContrastMeasure::Lookups && value.amount != Amount::Count(lookup.failures)
    })
}

/// Draws the line that the lookup leaves in the store's log, in a box below the cards.
fn draw_log_line(pen: &mut Pen<'_>, lookup: &ShownLookup) {
    let Some(LookupLogLine { level, message, count }) = lookup.log else { return };
    let Pen { em, layout, .. } = *pen;
    let span =
        Span { left: layout.gutter.right(), width: layout.content.width - layout.gutter.width };
    let height = (0.8 * layout.log.height).max(1.3 * em);
    let band = Band { top: layout.log.bottom() - height, height };
    // The line of a store that has rightly stopped asking is history, like its gray arrows.
    let is_target = |column: &Column| column.is_running && column.stores.contains(&lookup.target);
    let is_over = lookup.final_state.is_some() && !pen.panel.columns.iter().any(is_target);
    let color = match level {
        _ if is_over => Color::Soft,
        Level::Error => Color::Broken,
        _ => Color::Warn,
    };
    let background = Paint::tinted(color, Stroke::Thin);
    pen.draw_rect(("log", 0, 0), Depth::Card, Area::new(span, band), 0.4, background);

    // The number of repeats goes on the right. Beside a total of all stores, it says whose lookups
    // it counts, as long as that leaves room for the line's first clause.
    let font = Font::small(color).align_left();
    let repeats_font = Font::small(color).bold().align_right();
    let first_clause = message.split_once(',').map_or(message, |(first_clause, _)| first_clause);
    let mut repeats = text!(pen.lang, "picture-log-repeats", count);
    let has_total = counts_undrawn_lookups(pen)
        || pen.panel.measurement.is_some_and(|value| value.measure == ContrastMeasure::LogLines);
    if has_total {
        let [from, to] = [lookup.from, lookup.target].map(|id| pen.naming().store(id));
        let explained = [
            text!(pen.naming(), "picture-log-of-store", from, to, repeats),
            text!(pen.lang, "picture-state-of", stores = format!("{from} → {to}"), state = repeats),
        ];
        let free_width = span.width - pen.text_width(first_clause, font) - 1.4 * em;
        if let Some(fitting) = pen.first_fitting(&explained, repeats_font, free_width) {
            fitting.clone_into(&mut repeats);
        }
    }

    // The line gets the remaining width, with as much detail as fits.
    let max_width = span.width - pen.text_width(&repeats, repeats_font) - 1.4 * em;
    let level = level.name();
    let wordings = [
        format!("[{level}] [\"{message}\"] [store_id={}]", lookup.target),
        format!("[{level}] [\"{message}\"]"),
        message.to_owned(),
        first_clause.to_owned(),
    ];
    let text = pen.fitting_or_ellipsized(&wordings, font, max_width);
    pen.draw_text(("log", 0, 1), &repeats, (span.right() - 0.5 * em, band.middle()), repeats_font);
    pen.draw_text(("log", 0, 2), &text, (span.left + 0.5 * em, band.middle()), font);
}
