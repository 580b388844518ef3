//! The frames between two drawings. A frame depends on nothing but the two and the progress, so a
//! page and a program that writes an animation get the same ones.

use sim::sorted::{Order, SortedMap};
use view::picture::{Band, Span};

use super::Drawing;
use super::item::{Area, Color, Exit, Glyph, Item, Key, Paint, Point, Shape, Stroke, Text};
use super::pen::straight;

pub const MOVEMENT_MS: f64 = 450.0;

/// The number of poses in a track. A browser goes from one to the next in a straight line.
const POSES: usize = 7;

/// A browser gives each track a layer of its own, and many layers cost it more than frames do.
const MOST_TRACKS: usize = 96;

/// The way from one drawing to the next. Items with the same key move and blend, new ones fade in,
/// and the others leave in their own way.
pub struct Movement {
    /// In the order in which they are painted.
    pairs: Vec<Pair>,
    after: Drawing,
}

enum Pair {
    Stays(Item),
    Changes(Box<Item>, Item),
    Comes(Item),
    Leaves(Item),
}

/// The way of an item that only shifts and fades.
#[derive(Debug, PartialEq)]
pub struct Track {
    /// Its place among the items of the first frame.
    pub item: usize,
    /// At equal times, from the movement's start to its end.
    pub poses: Vec<Pose>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pose {
    /// From the place at which the shape is drawn.
    pub offset: Point,
    pub opacity: f64,
}

impl Movement {
    /// `before` may itself be a frame of a movement.
    pub fn between(before: &Drawing, after: &Drawing) -> Movement {
        let staying = before.items.iter().filter(|item| !item.is_leaving);
        let mut old: SortedMap<Key, (&Item, bool)> =
            staying.map(|it| (it.key, (it, false))).collect();
        let mut pairs = Vec::new();
        for item in &after.items {
            // When one panel becomes a contrast, the new sides grow out of the first.
            let is_new_side = item.key.side >= before.ways.len();
            let key = if is_new_side { Key { side: 0, ..item.key } } else { item.key };
            let Some((was, is_used)) = old.get_mut(&key) else {
                pairs.push(Pair::Comes(item.clone()));
                continue;
            };
            *is_used |= !is_new_side;
            pairs.push(if *was == item {
                Pair::Stays(item.clone())
            } else {
                Pair::Changes(Box::new(Item::clone(was)), item.clone())
            });
        }
        let left = old.into_values().filter(|(_, is_used)| !is_used);
        pairs.extend(left.map(|(item, _)| Pair::Leaves(item.clone())));
        pairs.order_by_key(|pair| match pair {
            Pair::Stays(it) | Pair::Changes(_, it) | Pair::Comes(it) | Pair::Leaves(it) => it.depth,
        });
        Movement { pairs, after: after.clone() }
    }

    /// The frame at `progress`, from 0 to 1. It has the controls of the end.
    pub fn frame(&self, progress: f64) -> Drawing {
        if progress >= 1.0 {
            return self.after.clone();
        }
        let mut items = Vec::with_capacity(self.pairs.len() + 16);
        for pair in &self.pairs {
            pair.draw(&mut items, progress.max(0.0), self.after.em);
        }
        let Drawing { summary, controls, ways, .. } = &self.after;
        let (summary, controls, ways) = (summary.clone(), controls.clone(), ways.clone());
        Drawing { items, summary, controls, ways, ..self.after }
    }

    /// The same frames as tracks of the first frame's items, which a browser can play by itself.
    /// `None` if a shape changes its form, or if too many take part.
    pub fn tracks(&self) -> Option<Vec<Track>> {
        let (mut tracks, mut before) = (Vec::new(), 0);
        for pair in &self.pairs {
            if let Pair::Stays(_) = pair {
                before += 1;
                continue;
            }
            // A pair has the same number of items in every frame.
            let mut items = Vec::new();
            for at in 0..POSES {
                pair.draw(&mut items, at as f64 / (POSES - 1) as f64, self.after.em);
            }
            let count = items.len() / POSES;
            for (nth, first) in items[..count].iter().enumerate() {
                let pose = |item: &Item| {
                    Some(Pose {
                        offset: item.shape.offset_from(&first.shape)?,
                        opacity: item.opacity,
                    })
                };
                let poses = items[nth..].iter().step_by(count).map(pose).collect::<Option<_>>()?;
                tracks.push(Track { item: before + nth, poses });
            }
            before += count;
            if MOST_TRACKS < tracks.len() {
                return None;
            }
        }
        Some(tracks)
    }
}

impl Pair {
    fn draw(&self, items: &mut Vec<Item>, progress: f64, em: f64) {
        let eased = 1.0 - (1.0 - progress).powi(3);
        match self {
            Pair::Stays(item) => items.push(item.clone()),
            Pair::Changes(was, is) => change(items, was, is, eased, progress),
            Pair::Comes(item) => {
                items.push(Item { opacity: item.opacity * progress, ..item.clone() });
            }
            Pair::Leaves(item) => leave(items, item, progress, em),
        }
    }
}

impl Drawing {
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

    /// How far it lies from another shape, if nothing else tells them apart.
    fn offset_from(&self, other: &Shape) -> Option<Point> {
        let [(form, at), (other_form, other_at)] = [self, other].map(|shape| {
            let (x, y) = match shape {
                Shape::Box(area, _) | Shape::Tear(area) => (area.span.left, area.band.top),
                Shape::Glyph(_, at, _) | Shape::Curve([at, ..]) | Shape::Text(Text { at, .. }) => {
                    *at
                }
            };
            (shape.clone().moved((-x, -y)), (x, y))
        });
        if form == other_form { Some((at.0 - other_at.0, at.1 - other_at.1)) } else { None }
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
                let at = mix_points(start, text.at, share);
                // A browser sets up a font anew for each size, so sizes go in steps of a pixel.
                let size = text.size + ((was.size - text.size) * (1.0 - share)).round();
                Shape::Text(Text { at, size, ..text.clone() })
            }
            _ => self.clone(),
        }
    }
}
