//! The frames between two drawings. A frame depends on nothing but the two and the progress, so a
//! page and a program that writes an animation get the same ones.

use std::collections::BTreeMap;

use view::picture::{Band, Span};

use super::Drawing;
use super::item::{Area, Color, Exit, Glyph, Item, Key, Paint, Point, Shape, Stroke, Text};
use super::pen::straight;

pub const MOVEMENT_MS: f64 = 450.0;

impl Drawing {
    /// The frame at `progress`, from 0 for `before` to 1 for `after`. Items with the same key move
    /// and blend, new ones fade in, and the others leave in their own way. The controls are those
    /// of `after`. `before` may itself be a frame.
    pub fn between(before: &Drawing, after: &Drawing, progress: f64) -> Drawing {
        if progress >= 1.0 {
            return after.clone();
        }
        let progress = progress.max(0.0);
        let eased = 1.0 - (1.0 - progress).powi(3);
        let staying = before.items.iter().filter(|item| !item.is_leaving);
        let mut old: BTreeMap<Key, (&Item, bool)> =
            staying.map(|it| (it.key, (it, false))).collect();
        let mut items = Vec::with_capacity(after.items.len() + 16);
        for item in &after.items {
            // When one panel becomes a contrast, the new sides grow out of the first.
            let is_new_side = item.key.side >= before.ways.len();
            let key = if is_new_side { Key { side: 0, ..item.key } } else { item.key };
            if let Some((was, is_used)) = old.get_mut(&key) {
                *is_used |= !is_new_side;
                change(&mut items, was, item, eased, progress);
            } else {
                items.push(Item { opacity: item.opacity * progress, ..item.clone() });
            }
        }
        for (item, _) in old.into_values().filter(|(_, is_used)| !is_used) {
            leave(&mut items, item, progress, after.em);
        }
        items.sort_by_key(|item| item.depth);
        Drawing {
            items,
            summary: after.summary.clone(),
            controls: after.controls.clone(),
            ways: after.ways.clone(),
            ..*after
        }
    }

    /// Whether anything moves or blends on the way to another drawing. A counter or a timer that
    /// has advanced needs no movement.
    pub fn moves_to(&self, after: &Drawing) -> bool {
        let is_still = |(a, b): (&Item, &Item)| {
            let has_same_shape = match (&a.shape, &b.shape) {
                (Shape::Text(a), Shape::Text(b)) => a.at == b.at && is_recount(a, b),
                (Shape::Glyph(Glyph::Timer(_), a, _), Shape::Glyph(Glyph::Timer(_), b, _)) => {
                    a == b
                }
                (a, b) => a == b,
            };
            (a.key, a.paint, a.opacity) == (b.key, b.paint, b.opacity) && has_same_shape
        };
        self.items.len() != after.items.len() || !self.items.iter().zip(&after.items).all(is_still)
    }
}

/// Whether two texts are the same but for their numbers.
fn is_recount(a: &Text, b: &Text) -> bool {
    let letters = |c: &char| !c.is_ascii_digit();
    a.words.chars().filter(letters).eq(b.words.chars().filter(letters))
}

/// Adds an item on its way from `was` to `is`.
fn change(items: &mut Vec<Item>, was: &Item, is: &Item, eased: f64, progress: f64) {
    let shape = is.shape.coming_from(&was.shape, eased);
    let is_alike = was.paint == is.paint
        && match (&was.shape, &is.shape) {
            (Shape::Text(a), Shape::Text(b)) => is_recount(a, b),
            (Shape::Glyph(a, ..), Shape::Glyph(b, ..)) => {
                std::mem::discriminant(a) == std::mem::discriminant(b)
            }
            _ => true,
        };
    if is_alike {
        items.push(Item { shape, opacity: mix(was.opacity, is.opacity, eased), ..is.clone() });
        return;
    }
    let old_shape = was.shape.coming_from(&is.shape, 1.0 - eased);
    let old = Item { shape: old_shape, is_leaving: true, ..was.clone() };
    let is_dead = is.paint.stroke.is_some_and(|(_, stroke)| stroke == Stroke::Dashed);
    let (old_opacity, opacity) = if was.exit == Exit::Break && is_dead {
        shatter(items, &old, progress);
        (0.0, progress)
    } else if matches!(is.shape, Shape::Text(_)) {
        // Two texts over each other cannot be read, so one goes before the other comes.
        ((1.0 - 2.0 * progress).max(0.0), (2.0 * progress - 1.0).max(0.0))
    } else if is.paint.fill.is_some() && is.opacity == 1.0 {
        // The old colour stays until it is covered, or the ground would show through both.
        (1.0, eased)
    } else {
        (1.0 - eased, eased)
    };
    items.push(Item { opacity: was.opacity * old_opacity, ..old });
    items.push(Item { shape, opacity: is.opacity * opacity, ..is.clone() });
}

/// Adds the pieces of a replica that is destroyed.
fn shatter(items: &mut Vec<Item>, whole: &Item, progress: f64) {
    let Shape::Glyph(_, (x, y), radius) = whole.shape else { return };
    let paint = Paint::fill(whole.colors().last().unwrap_or(Color::Dim));
    for (piece, (right, down)) in
        [(1.0, -1.0), (1.0, 1.0), (-1.0, 1.0), (-1.0, -1.0)].iter().enumerate()
    {
        let spread = 0.8 * radius * progress.sqrt();
        let center = (x + right * spread, y + down * spread + 2.0 * radius * progress * progress);
        let shape = Shape::Glyph(Glyph::Shard(piece), center, radius);
        items.push(Item { shape, paint, opacity: 1.0 - progress.powi(3), ..whole.clone() });
    }
}

/// Adds an item that the next drawing no longer has.
fn leave(items: &mut Vec<Item>, item: &Item, progress: f64, em: f64) {
    let slowly = 1.0 - progress.powi(3);
    let (offset, opacity) = match item.exit {
        Exit::Fade | Exit::Break => ((0.0, 0.0), (1.0 - 1.6 * progress).max(0.0)),
        Exit::Sink => ((0.0, 0.9 * em * progress), (1.0 - 2.5 * progress).max(0.0)),
        Exit::Fall => ((2.5 * em * progress, 9.0 * em * progress * progress), slowly),
        Exit::StrikeOut => ((0.0, 0.0), slowly),
    };
    let (shape, opacity) = (item.shape.clone().moved(offset), item.opacity * opacity);
    let left = Item { shape, opacity, is_leaving: true, ..item.clone() };
    if let (Exit::StrikeOut, Shape::Text(text)) = (item.exit, &item.shape) {
        let (span, y) = (text.area().span, text.at.1);
        let length = (span.width + 0.6 * em) * (2.5 * progress).min(1.0);
        let from = span.left - 0.3 * em;
        let shape = Shape::Curve(straight((from, y), (from + length, y)));
        items.push(Item { shape, paint: Paint::line(Color::Ink, Stroke::Thick), ..left.clone() });
    }
    items.push(left);
}

fn mix(from: f64, to: f64, share: f64) -> f64 {
    from + (to - from) * share
}

fn mix_points(from: Point, to: Point, share: f64) -> Point {
    (mix(from.0, to.0, share), mix(from.1, to.1, share))
}

/// The point at a share of a curve's way.
pub(super) fn along([from, via, to]: [Point; 3], share: f64) -> Point {
    mix_points(mix_points(from, via, share), mix_points(via, to, share), share)
}

impl Area {
    pub(super) fn moved(mut self, (right, down): Point) -> Area {
        self.span.left += right;
        self.band.top += down;
        self
    }

    fn coming_from(self, was: Area, share: f64) -> Area {
        let (left, top) =
            mix_points((was.span.left, was.band.top), (self.span.left, self.band.top), share);
        let width = mix(was.span.width, self.span.width, share);
        let height = mix(was.band.height, self.band.height, share);
        Area::new(Span { left, width }, Band { top, height })
    }
}

impl Shape {
    pub(super) fn moved(self, by: Point) -> Shape {
        let moved = |(x, y): Point| (x + by.0, y + by.1);
        match self {
            Shape::Box(area, radius) => Shape::Box(area.moved(by), radius),
            Shape::Glyph(glyph, center, radius) => Shape::Glyph(glyph, moved(center), radius),
            Shape::Curve(points) => Shape::Curve(points.map(moved)),
            Shape::Tear(area) => Shape::Tear(area.moved(by)),
            Shape::Text(text) => Shape::Text(Text { at: moved(text.at), ..text }),
        }
    }

    /// This shape at a share of the way from the place and size of another.
    fn coming_from(&self, was: &Shape, share: f64) -> Shape {
        match (was, self) {
            (Shape::Box(was, old_radius), Shape::Box(area, radius)) => {
                Shape::Box(area.coming_from(*was, share), mix(*old_radius, *radius, share))
            }
            (Shape::Glyph(_, was, old_radius), Shape::Glyph(glyph, center, radius)) => {
                let radius = mix(*old_radius, *radius, share);
                Shape::Glyph(*glyph, mix_points(*was, *center, share), radius)
            }
            (Shape::Curve(was), Shape::Curve(points)) => {
                Shape::Curve([0, 1, 2].map(|at| mix_points(was[at], points[at], share)))
            }
            (Shape::Tear(was), Shape::Tear(area)) => Shape::Tear(area.coming_from(*was, share)),
            (Shape::Text(was), Shape::Text(text)) => {
                // The anchors may differ, so the middles of the texts are what moves.
                let (from, to) = (was.area().center(), text.area().center());
                let start = (text.at.0 + from.0 - to.0, was.at.1);
                let (at, size) =
                    (mix_points(start, text.at, share), mix(was.size, text.size, share));
                Shape::Text(Text { at, size, ..text.clone() })
            }
            _ => self.clone(),
        }
    }
}
