//! Draws the lines of text around a map's frames. Above them are the counts of the Regions in
//! trouble, and the link to the Region that is drawn. Below them are the stores' faults, and what
//! PD is doing. While there is no trouble, its place explains the cells and the dots.

use text::text;
use view::EntityRef;
use view::picture::{CellState, ClickTarget, ClusterMap, Place, Span, TileDetail};
use view::scene::{Grade, Omission};

use super::{strips, words};
use crate::drawing::canvas::item::{Area, Color, ControlRole};
use crate::drawing::canvas::pen::{Font, ItemName, Pen};
use crate::drawing::pd_bar::pd_labels;

/// The space between two notes of a line, and the width of a cell's sample with its gap, in ems.
const NOTE_GAP: f64 = 1.0;
const SAMPLE_WIDTH: f64 = 1.0;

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
fn place_beside(left: Place, right: Place, right_text: Option<Span>, em: f64) -> Place {
    if left.band != right.band {
        return left;
    }
    let end = right_text.map_or(right.span.right(), |text| text.left - NOTE_GAP * em);
    Place { span: Span { width: end - left.span.left, ..left.span }, ..left }
}

/// Draws a button of text at the right end of `place`, and returns the span of that text.
fn draw_text_button(
    pen: &mut Pen<'_>,
    name: ItemName,
    wordings: &[String],
    place: Place,
    color: Color,
    (target, label): (ClickTarget, String),
) -> Span {
    let font = Font::small_label(color).align_right();
    let text = pen.fitting_or_ellipsized(wordings, font, place.span.width - 0.3 * pen.em);
    pen.draw_text(name, &text, (place.span.right(), place.band.middle()), font);

    let width = pen.text_width(&text, font);
    let span = Span { left: place.span.right() - width, width };
    pen.add_control(ControlRole::Button, target, label, Area::new(span, place.band));
    span
}

fn draw_region_link(pen: &mut Pen<'_>, map: &ClusterMap) -> Option<Span> {
    let region = map.region.as_ref().filter(|region| !region.row.is_id_omitted)?;
    let id = region.row.regions[0];
    // The label of a comparison's large value may have this link already.
    let target = ClickTarget::Entity(EntityRef::Region(id));
    if pen.has_control(&target) {
        return None;
    }
    let wordings = words::region_link(region, pen.lang);
    let button = (target, wordings[0].clone());
    let place = map.layout.region_link;
    Some(draw_text_button(pen, ("region-link", 0, 0), &wordings, place, Color::Kv, button))
}

fn draw_pd_note(pen: &mut Pen<'_>, place: Place) -> Option<Span> {
    if pen.omits(Omission::Pd) {
        return None;
    }
    let (color, wordings) = match pen.panel.pd_activity {
        Some(activity) => {
            let (color, remarks) = pd_labels::pd_remark(activity, pen.naming());
            let of_pd = |state: &String| text!(pen.lang, "picture-state-of", stores = "PD", state);
            (color, remarks.iter().map(of_pd).collect())
        }
        None => (Color::Soft, vec!["PD".to_owned()]),
    };
    let button = (ClickTarget::Entity(EntityRef::Pd), pd_labels::describe_pd(pen.panel, pen.lang));
    Some(draw_text_button(pen, ("remark", 0, 0), &wordings, place, color, button))
}

/// Counts the Regions in each bad state, the worst first, after a sample of their cells.
fn draw_legend(pen: &mut Pen<'_>, map: &ClusterMap, place: Place) {
    let Pen { em, lang, .. } = *pen;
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

    let y = place.band.middle();
    let mut left = place.span.left;
    for (state, count) in counts {
        let font = Font::small(state.grade().into()).bold().align_left();
        let wordings = [words::counted_state(state, count, lang), count.to_string()];
        let text_left = left + SAMPLE_WIDTH * em;
        let Some(text) = pen.first_fitting(&wordings, font, place.span.right() - text_left) else {
            return;
        };
        let sample = Area::centered_at((left + 0.35 * em, y), 0.6 * em, 0.8 * em);
        strips::draw_state(pen, ("legend", state as u64, 0), state, sample, 1.0);
        pen.draw_text(("legend", state as u64, 1), text, (text_left, y), font);
        left = text_left + pen.text_width(text, font) + NOTE_GAP * em;
    }
}

/// Names the stores that are stopped or have a fault, as far as there is room.
fn draw_store_notes(pen: &mut Pen<'_>, map: &ClusterMap, place: Place) {
    let notes = words::store_notes(pen.panel, pen.lang);
    if notes.is_empty() {
        let has_dots = pen.has_item("dots");
        let key = if has_dots { "map-dot-hint" } else { "map-tile-hint" };
        if has_dots || map.layout.tile_detail == TileDetail::Bare {
            draw_hint(pen, ("tile-hint", 0, 0), pen.lang.text(key), place);
        }
        return;
    }

    let mut left = place.span.left;
    for (index, note) in (0..).zip(notes) {
        let color = if note.grade == Grade::Neutral { Color::Ink } else { note.grade.into() };
        let font = Font::small(color).bold().align_left();
        let Some(text) = pen.first_fitting(&note.wordings, font, place.span.right() - left) else {
            return;
        };
        pen.draw_text(("store-note", index, 0), text, (left, place.band.middle()), font);
        left += pen.text_width(text, font) + NOTE_GAP * pen.em;
    }
}

fn draw_hint(pen: &mut Pen<'_>, name: ItemName, hint: &str, place: Place) {
    let font = Font::small(Color::Soft).align_left();
    let position = (place.span.left, place.band.middle());
    pen.draw_first_fitting(name, &[hint], position, font, place.span.width);
}
