//! Quadratic curves, and the points on the way along a curve or a line.

use super::item::Point;

/// A straight line as a quadratic curve, so that an animation can bend it into an arc.
pub(crate) fn straight_curve(from: Point, to: Point) -> [Point; 3] {
    let (from_x, from_y) = from;
    let (to_x, to_y) = to;
    [from, (f64::midpoint(from_x, to_x), f64::midpoint(from_y, to_y)), to]
}

/// The point of a quadratic curve at `share`, from 0 at its start to 1 at its end.
pub(crate) fn point_on_curve([from, via, to]: [Point; 3], share: f64) -> Point {
    lerp_points(lerp_points(from, via, share), lerp_points(via, to, share), share)
}

/// The part of a quadratic curve between two shares of its way.
pub(crate) fn part_of_curve(curve: [Point; 3], start: f64, end: f64) -> [Point; 3] {
    let [from, via, to] = curve;
    let part_via = lerp_points(lerp_points(from, via, start), lerp_points(via, to, start), end);
    [point_on_curve(curve, start), part_via, point_on_curve(curve, end)]
}

pub(crate) fn lerp_points((from_x, from_y): Point, (to_x, to_y): Point, share: f64) -> Point {
    (lerp(from_x, to_x, share), lerp(from_y, to_y, share))
}

pub(crate) fn lerp(from: f64, to: f64, share: f64) -> f64 {
    from + (to - from) * share
}
