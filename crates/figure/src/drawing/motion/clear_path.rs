//! Keeps messages from covering the picture's texts.
//!
//! Labels stand off the messages' paths where they have room. Where one has not, a message with a
//! label of its own flies only the longest clear part of its path, and any other message passes
//! behind the text. The browser plays a whole flight at once, so this is decided in advance.

use view::picture::{Band, Span};

use crate::drawing::Drawing;
use crate::drawing::canvas::curve::point_on_curve;
use crate::drawing::canvas::item::{Area, Point, Shape};

/// The number of pieces in which a path is examined.
const PIECES: u32 = 20;

/// On fewer pieces, a label would not show where its message is going.
const MIN_CLEAR_PIECES: u32 = 3;

/// The pieces of a path on which a message would cover a text, one bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct BlockedPieces(u32);

impl BlockedPieces {
    /// The pieces of `curve` on which `shape`, an area around the origin, reaches into a text.
    pub(crate) fn new(drawing: &Drawing, curve: [Point; 3], shape: Area) -> BlockedPieces {
        let texts = texts_in_area(drawing, swept_area(&curve, shape));
        let mut bits = 0;
        for piece in 0..PIECES {
            if texts.iter().any(|text| text.overlaps(area_of_piece(curve, piece, shape))) {
                bits |= 1 << piece;
            }
        }
        BlockedPieces(bits)
    }

    pub(crate) fn is_empty(self) -> bool {
        self.0 == 0
    }

    fn contains(self, piece: u32) -> bool {
        self.0 & (1 << piece) != 0
    }

    /// Whether the path is clear between two values of progress.
    pub(crate) fn is_clear_between(self, from: f64, to: f64) -> bool {
        !(piece_at(from)..=piece_at(to)).any(|piece| self.contains(piece))
    }

    /// `progress`, or else the middle of the nearest clear piece. `None` if no piece is clear.
    pub(crate) fn nearest_clear(self, progress: f64) -> Option<f64> {
        let own = piece_at(progress);
        if !self.contains(own) {
            return Some(progress);
        }
        let clear = (0..PIECES).filter(|piece| !self.contains(*piece));
        let nearest = clear.min_by_key(|piece| piece.abs_diff(own))?;
        Some(f64::midpoint(progress_at(nearest), progress_at(nearest + 1)))
    }
}

/// The progress at which a piece begins.
fn progress_at(piece: u32) -> f64 {
    f64::from(piece) / f64::from(PIECES)
}

fn piece_at(progress: f64) -> u32 {
    ((progress * f64::from(PIECES)) as u32).min(PIECES - 1)
}

/// The area that `shape` sweeps on one piece of `curve`.
fn area_of_piece(curve: [Point; 3], piece: u32, shape: Area) -> Area {
    swept_area(&[piece, piece + 1].map(|end| point_on_curve(curve, progress_at(end))), shape)
}

/// The longest part of `curve` along which `label`, an area around the origin, stays within the
/// drawing and off its texts. `None` if that part is too short for a flight.
pub(crate) fn longest_clear_part(
    drawing: &Drawing,
    curve: [Point; 3],
    label: Area,
) -> Option<[Point; 3]> {
    let blocked = BlockedPieces::new(drawing, curve, label);
    let mut longest = 0..0;
    let mut start = 0;
    for end in 1..=PIECES {
        let swept = area_of_piece(curve, end - 1, label);
        let is_inside = swept.span.left >= 0.0 && swept.span.right() <= drawing.width;
        if !is_inside || blocked.contains(end - 1) {
            start = end;
        } else if end - start > longest.end - longest.start {
            longest = start..end;
        }
    }

    if longest.end - longest.start < MIN_CLEAR_PIECES {
        return None;
    }
    Some(part_of_curve(curve, progress_at(longest.start), progress_at(longest.end)))
}

/// The areas of the texts that reach into `area`. Those at another height are not measured, to
/// save time.
fn texts_in_area(drawing: &Drawing, area: Area) -> Vec<Area> {
    let band = area.band;
    let mut areas = Vec::new();
    for item in &drawing.items {
        let Shape::Text(text) = &item.shape else { continue };
        let (_, y) = text.position;
        if (y - band.middle()).abs() < band.height / 2.0 + text.size && text.area().overlaps(area) {
            areas.push(text.area());
        }
    }
    areas
}

/// The smallest rectangle that holds `label` at each of these points.
fn swept_area(points: &[Point], label: Area) -> Area {
    let (mut left, mut top) = points[0];
    let (mut right, mut bottom) = points[0];
    for (x, y) in points {
        left = left.min(*x);
        right = right.max(*x);
        top = top.min(*y);
        bottom = bottom.max(*y);
    }
    Area::new(
        Span { left: left + label.span.left, width: right - left + label.span.width },
        Band { top: top + label.band.top, height: bottom - top + label.band.height },
    )
}

/// The quadratic curve that follows `curve` between two values of progress.
fn part_of_curve(curve: [Point; 3], from: f64, to: f64) -> [Point; 3] {
    let [start, middle, end] =
        [from, f64::midpoint(from, to), to].map(|progress| point_on_curve(curve, progress));
    // A curve's middle lies halfway between its control point and the middle of its chord.
    let control = (
        2.0 * middle.0 - f64::midpoint(start.0, end.0),
        2.0 * middle.1 - f64::midpoint(start.1, end.1),
    );
    [start, control, end]
}
