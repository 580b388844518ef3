//! Draws the rows of a sequence that are no arrows: the box of a decision, an operator's command
//! and its answer, and the note on what one release does not do.
//!
//! Lengths are multiples of `em`, the text size.

use text::text;
use view::picture::{Band, DecisionLine, SequencePage, Span};
use view::sequence::{RowItem, words};
use view::words::clock::format_minutes;
use view::words::names::Naming;

use super::canvas::item::{Area, Color, Depth, Glyph, Paint, Stroke};
use super::canvas::pen::{Font, Pen};
use super::decisions;

/// The distance between two lines, as a multiple of their font size.
const LINE_HEIGHT: f64 = 1.2;

/// The space between a box's outline and its text: at the sides, and above and below together.
const BOX_PADDING: (f64, f64) = (0.6, 0.15);

/// A box that has room for two lines is at most this wide, so that it stays near its lane.
const NARROW_BOX: f64 = 20.0;

/// How far left of its lane a box or a note begins.
const BOX_OVERHANG: f64 = 3.0;

/// A row's index from the top, its band, and the width that the times leave of it.
#[derive(Clone, Copy)]
pub(super) struct RowPlace {
    pub(super) index: u64,
    pub(super) band: Band,
    pub(super) room: Span,
}

/// An item as one text, for screen readers.
pub(super) fn describe(item: &RowItem, page: &SequencePage, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    let words = match item {
        RowItem::Arrow(arrow) => return words::spoken(arrow, &page.sequence, lang),
        RowItem::Decision { decision, .. } => {
            decisions::describe(DecisionLine::Recorded(*decision), naming)
        }
        _ => words::note(item, &page.sequence, lang).join(": "),
    };
    match item.at() {
        Some(at) => text!(lang, "sequence-spoken-note", time = format_minutes(at.0), words),
        None => words,
    }
}

/// Draws an item that is no arrow. `color` is that of what differs in this panel.
pub(super) fn draw(
    pen: &mut Pen<'_>,
    page: &SequencePage,
    item: &RowItem,
    place: RowPlace,
    color: Color,
) {
    match item {
        RowItem::Decision { decision, .. } => {
            draw_box(pen, page, DecisionLine::Recorded(*decision), place, color);
        }
        _ => draw_note(pen, page, item, place, color),
    }
}

fn draw_box(
    pen: &mut Pen<'_>,
    page: &SequencePage,
    line: DecisionLine,
    RowPlace { index, band, room }: RowPlace,
    color: Color,
) {
    let em = pen.em;
    let (side_padding, vertical_padding) = (BOX_PADDING.0 * em, BOX_PADDING.1 * em);
    let text_room = Area::new(
        Span { width: room.width - 2.0 * side_padding, ..room },
        Band { height: band.height - vertical_padding, ..band },
    );
    let (lines, font) = box_text(pen, line, text_room, color);

    let line_height = LINE_HEIGHT * font.ems * em;
    let text_height = lines.len() as f64 * line_height;
    let text_width = lines.iter().map(|line| pen.text_width(line, font)).fold(0.0, f64::max);
    let width = text_width + 2.0 * side_padding;
    let height = (text_height + 0.45 * em).min(band.height - 0.1 * em);
    let lane = if page.lanes.is_empty() { None } else { Some(page.lane_x(line.actor())) };
    let wanted_left = lane.map_or(room.left, |x| x - BOX_OVERHANG * em);
    let left = wanted_left.min(room.right() - width).max(room.left);
    let area = Area::centered_at((left + width / 2.0, band.middle()), width, height);

    let paint = Paint::outline(color, Stroke::Thick).with_fill(Color::Card);
    pen.draw_rect(("decision-box", index, 0), Depth::Mark, area, 0.5, paint);
    if let Some(x) = lane {
        let center = (x, area.band.top);
        pen.draw_glyph(
            ("decision-dot", index, 0),
            Glyph::Circle,
            center,
            0.24 * em,
            Paint::fill(color),
        );
    }
    for (number, words) in (0..).zip(&lines) {
        let y = band.middle() - text_height / 2.0 + (number as f64 + 0.5) * line_height;
        pen.draw_text(("decision-words", index, number), words, (left + side_padding, y), font);
    }
}

/// The lines of a box, and their font. The long wording is preferred to the larger font.
fn box_text(pen: &Pen<'_>, line: DecisionLine, room: Area, color: Color) -> (Vec<String>, Font) {
    let [normal, small] =
        [Font::normal(color), Font::small(color)].map(|font| font.bold().align_left());
    let sentences = decisions::sentences(line, pen.naming());
    let widths = [room.span.width.min(NARROW_BOX * pen.em), room.span.width];
    for sentence in &sentences {
        for font in [normal, small] {
            let max_lines = (room.band.height / (LINE_HEIGHT * font.ems * pen.em)) as usize;
            let wrapped = |width: &f64| pen.wrapped(sentence, font, *width, max_lines);
            if let Some(lines) = widths.iter().find_map(wrapped) {
                return (lines, font);
            }
        }
    }
    (vec![pen.ellipsized(&sentences[1], small, room.span.width)], small)
}

/// Draws the lines of a note. The one that tells the releases apart is bold.
fn draw_note(
    pen: &mut Pen<'_>,
    page: &SequencePage,
    item: &RowItem,
    RowPlace { index, band, room }: RowPlace,
    color: Color,
) {
    let em = pen.em;
    let lines = words::note(item, &page.sequence, pen.lang);
    let (bold, gray) = (Font::normal(color).bold(), Font::small(Color::Soft));
    let fonts = match item {
        RowItem::Command { .. } => [gray, Font::normal(Color::Soft)],
        RowItem::Answer { .. } => [gray, bold],
        _ => [bold, Font::normal(color)],
    };
    let fonts = fonts.map(Font::align_left);

    // What a node does not do stands on its lane. A command begins right of the first lane.
    let widths = lines.iter().zip(fonts).map(|(line, font)| pen.text_width(line, font));
    let width = widths.fold(0.0, f64::max);
    let wanted_left = match (page.lanes.first(), item.nodes().first()) {
        (None, _) => room.left,
        (Some(_), Some(node)) => page.lane_x(*node) - BOX_OVERHANG * em,
        (Some(first), None) => first.span.middle() + 0.6 * em,
    };
    let left = wanted_left.min(room.right() - width).max(room.left);

    for (number, (line, font)) in (0..).zip(lines.iter().zip(fonts)) {
        let (words, font) = pen.fitted(line, font, room.right() - left);
        let y = band.middle() + (number as f64 + 0.5 - lines.len() as f64 / 2.0) * LINE_HEIGHT * em;
        pen.draw_text(("row-note", index, number), &words, (left, y), font);
    }
}
