//! Finds the part of a message's path on which its label covers no other text.
//!
//! The browser plays a whole flight at once, so a label cannot give way while it flies.

use view::picture::{Band, Span};

use super::Drawing;
use super::item::{Area, Point, Shape};
use super::movement::point_on_curve;

/// The number of pieces in which a path is examined.
const PIECES: u32 = 20;

/// On fewer pieces, a label would not show where its message is going.
const MIN_CLEAR_PIECES: u32 = 3;

/// The longest part of `curve` along which `label`, an area around the origin, stays within the
/// drawing and off its texts. `None` if that part is too short for a flight.
pub(super) fn longest_clear_part(
    drawing: &Drawing,
    curve: [Point; 3],
    label: Area,
) -> Option<[Point; 3]> {
    let texts = texts_in_band(drawing, swept_area(&curve, label).band);
    let progress = |piece: u32| f64::from(piece) / f64::from(PIECES);

    let mut longest = 0..0;
    let mut start = 0;
    for end in 1..=PIECES {
        let ends = [end - 1, end].map(|piece| point_on_curve(curve, progress(piece)));
        let swept = swept_area(&ends, label);
        let is_inside = swept.span.left >= 0.0 && swept.span.right() <= drawing.width;
        if !is_inside || texts.iter().any(|text| text.overlaps(swept)) {
            start = end;
        } else if end - start > longest.end - longest.start {
            longest = start..end;
        }
    }

    if longest.end - longest.start < MIN_CLEAR_PIECES {
        return None;
    }
    Some(part_of_curve(curve, progress(longest.start), progress(longest.end)))
}

/// The areas of the texts that may reach into `band`. The others are not measured, to save time.
fn texts_in_band(drawing: &Drawing, band: Band) -> Vec<Area> {
    let mut areas = Vec::new();
    for item in &drawing.items {
        let Shape::Text(text) = &item.shape else { continue };
        let (_, y) = text.position;
        if (y - band.middle()).abs() < band.height / 2.0 + text.size {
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
