//! Draws the lines of text around a map's frames. Above them are the counts of the Regions in
//! trouble, and the link to the Region that is drawn. Below them are the stores' faults, and what
//! PD is doing. While there is no trouble, its place explains the cells and the dots.

use text::text;
use view::EntityRef;
use view::picture::{CellState, ClickTarget, ClusterMap, LayoutRect, Span, TileDetail};
use view::scene::Grade;

use super::{strips, words};
use crate::drawing::canvas::item::{Area, Color, ControlRole};
use crate::drawing::canvas::pen::{Font, ItemName, Pen};
use crate::drawing::pd_bar::pd_labels;

/// The space between two notes of a line, and the width of a cell's sample with its gap, in ems.
const NOTE_GAP: f64 = 1.0;
const SAMPLE_WIDTH: f64 = 1.0;

/// One of the notes that share a line.
struct MapNote {
    /// The state of the cell that is drawn before it, if one is.
    sample: Option<CellState>,
    color: Color,
    wordings: Vec<String>,
}

pub(super) fn draw_above_frames(pen: &mut Pen<'_>, map: &ClusterMap) {
    let layout = &map.layout;
    let link = draw_region_link(pen, map);
    draw_legend(pen, map, place_beside(layout.legend, layout.region_link, link, pen.em));
}

pub(super) fn draw_below_frames(pen: &mut Pen<'_>, map: &ClusterMap) {
    let layout = &map.layout;
    let pd = draw_pd_note(pen, layout.pd_note);
    draw_store_notes(pen, map, place_beside(layout.store_notes, layout.pd_note, pd, pen.em));
}

/// The place of the `left` note of a line, with the room that the text on the `right` leaves.
fn place_beside(
    left: LayoutRect,
    right: LayoutRect,
    right_text: Option<Span>,
    em: f64,
) -> LayoutRect {
    if left.band != right.band {
        return left;
    }
    let end = right_text.map_or(right.span.right(), |text| text.left - NOTE_GAP * em);
    LayoutRect { span: Span { width: end - left.span.left, ..left.span }, ..left }
}

/// Draws a text at the right end of `place`, and returns its span.
fn draw_at_right(
    pen: &mut Pen<'_>,
    name: ItemName,
    wordings: &[String],
    place: LayoutRect,
    color: Color,
) -> Span {
    let font = Font::small_label(color).align_right();
    let text = pen.fitting_or_ellipsized(wordings, font, place.span.width - 0.3 * pen.em);
    pen.draw_text(name, &text, (place.span.right(), place.band.middle()), font);

    let width = pen.text_width(&text, font);
    Span { left: place.span.right() - width, width }
}

fn draw_region_link(pen: &mut Pen<'_>, map: &ClusterMap) -> Option<Span> {
    let region = map.region.as_ref().filter(|region| !region.row.is_id_omitted)?;
    let id = region.row.regions[0];
    // The label of a comparison's large value may have this link already.
    let target = ClickTarget::Entity(EntityRef::Region(id));
    if pen.has_control(&target) {
        return None;
    }
    let mut wordings = words::drawn_region(region, pen.lang);
    let label = text!(pen.lang, "map-open", region = wordings[0]);
    // A still picture may end up on a slide, where nothing can be opened.
    if pen.picture.has_links {
        for wording in &mut wordings {
            wording.push_str(" →");
        }
        wordings.insert(0, format!("{label} →"));
    }
    let place = map.layout.region_link;
    let span = draw_at_right(pen, ("region-link", 0, 0), &wordings, place, Color::Kv);
    pen.add_control(ControlRole::Button, target, label, Area::new(span, place.band));
    Some(span)
}

fn draw_pd_note(pen: &mut Pen<'_>, place: LayoutRect) -> Option<Span> {
    let (color, remarks) = pd_labels::pd_remark(pen.panel.pd_activity?, pen.naming());
    let lang = pen.lang;
    let of_pd = |state: &String| text!(lang, "picture-state-of", stores = "PD", state);
    let wordings: Vec<String> = remarks.iter().map(of_pd).collect();
    Some(draw_at_right(pen, ("remark", 0, 0), &wordings, place, color))
}

/// Counts the Regions in each bad state, the worst first, after a sample of their cells.
fn draw_legend(pen: &mut Pen<'_>, map: &ClusterMap, place: LayoutRect) {
    let lang = pen.lang;
    let mut counts: Vec<(CellState, usize)> = map.counts().into_iter().rev().collect();
    counts.retain(|(state, _)| *state != CellState::Healthy);
    if counts.is_empty() {
        let cells = map.strips.iter().flat_map(|strip| &strip.cells);
        let count = cells.map(|cell| cell.region_count).max().unwrap_or(1);
        let hint = match count {
            1 => text!(lang, "map-cell-hint"),
            _ => text!(lang, "map-cells-hint", count),
        };
        draw_hint(pen, ("cell-hint", 0, 0), &hint, place);
        return;
    }

    let note = |(state, count): (CellState, usize)| MapNote {
        sample: Some(state),
        color: state.grade().into(),
        wordings: vec![words::counted_state(state, count, lang), count.to_string()],
    };
    let notes: Vec<MapNote> = counts.into_iter().map(note).collect();
    draw_notes(pen, "legend", &notes, place);
}

/// Names or counts the stores that are stopped or have a fault.
fn draw_store_notes(pen: &mut Pen<'_>, map: &ClusterMap, place: LayoutRect) {
    let notes = words::store_notes(pen.panel, pen.lang);
    if notes.is_empty() {
        let has_dots = pen.has_item("dots");
        let key = if has_dots { "map-dot-hint" } else { "map-tile-hint" };
        if has_dots || map.layout.tile_detail == TileDetail::Bare {
            draw_hint(pen, ("tile-hint", 0, 0), pen.lang.text(key), place);
        }
        return;
    }

    let note = |note: words::StoreNote| MapNote {
        sample: None,
        color: if note.grade == Grade::Neutral { Color::Ink } else { note.grade.into() },
        wordings: note.wordings,
    };
    let notes: Vec<MapNote> = notes.into_iter().map(note).collect();
    draw_notes(pen, "store-note", &notes, place);
}

/// Draws notes from left to right. An ellipsis stands for those that do not fit.
fn draw_notes(pen: &mut Pen<'_>, part: &'static str, notes: &[MapNote], place: LayoutRect) {
    let em = pen.em;
    let y = place.band.middle();
    let mut left = place.span.left;
    for (index, note) in notes.iter().enumerate() {
        let id = index as u64;
        let font = Font::small(note.color).bold().align_left();
        let text_left = left + if note.sample.is_some() { SAMPLE_WIDTH * em } else { 0.0 };
        let for_ellipsis = if index + 1 < notes.len() { (NOTE_GAP + 1.0) * em } else { 0.0 };
        let max_width = place.span.right() - text_left - for_ellipsis;
        let text = match pen.first_fitting(&note.wordings, font, max_width) {
            Some(text) => text.to_owned(),
            None if index == 0 => pen.fitting_or_ellipsized(&note.wordings, font, max_width),
            None => {
                pen.draw_text((part, id, 1), "…", (left, y), font);
                return;
            }
        };

        if let Some(state) = note.sample {
            let sample = Area::centered_at((left + 0.35 * em, y), 0.6 * em, 0.8 * em);
            strips::draw_state(pen, (part, id, 0), state, sample, 1.0);
        }
        pen.draw_text((part, id, 1), &text, (text_left, y), font);
        left = text_left + pen.text_width(&text, font) + NOTE_GAP * em;
    }
}

fn draw_hint(pen: &mut Pen<'_>, name: ItemName, hint: &str, place: LayoutRect) {
    let font = Font::small(Color::Soft).align_left();
    let position = (place.span.left, place.band.middle());
    pen.draw_first_fitting(name, &[hint], position, font, place.span.width);
}
