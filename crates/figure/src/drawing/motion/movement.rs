//! A *movement*: the animation from one drawing to the next.
//!
//! A frame depends only on the two drawings and the progress (0 to 1), so the page and an exported
//! animation get the same frames. Items are matched by their keys.

use std::cmp::Ordering;
use std::ops::Range;

use sim::sorted::{SortedMap, StableSort};
use view::picture::{Band, Span};

use crate::drawing::Drawing;
use crate::drawing::canvas::curve::{lerp, lerp_points, straight_curve};
use crate::drawing::canvas::item::{
    Area, Color, DrawingItem, ExitAnimation, Glyph, ItemKey, Paint, Point, Shape, Stroke,
    TextShape, Weight,
};

pub const MOVEMENT_MS: f64 = 450.0;

/// The number of poses (keyframes) in a track. The browser interpolates linearly between them.
const POSES_PER_TRACK: usize = 7;

/// A browser gives each track its own layer, and many layers cost more than redrawing each frame.
const MAX_TRACKS: usize = 96;

/// Fewer neighbors than this fade one by one, because their group would save next to nothing.
const MIN_GROUP_ITEMS: usize = 3;

/// When the panels split or merge, a text that would rise or sink by more ems than this fades
/// instead, so that it does not slide through the texts on its way.
const MAX_TEXT_TRAVEL_EMS: f64 = 5.0;

/// The animation from one drawing to the next. Items with the same key move and blend, new ones
/// fade in, and the others play their exit animation.
pub struct Movement {
    /// In the order in which they are painted.
    transitions: Vec<Transition>,
    /// The number of panels after the movement, compared with the number before.
    panel_change: Ordering,
    after: Drawing,
}

/// The transition of one item during a movement.
enum Transition {
    Stays(DrawingItem),
    /// The item before and after.
    Changes(Box<DrawingItem>, DrawingItem),
    Appears(DrawingItem),
    Leaves(DrawingItem),
}

/// Neighbors among a frame's items that fade as one, so that a browser restyles only their group.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FadingGroup {
    pub(crate) items: Range<usize>,
    /// Applies on top of each item's own opacity.
    pub(crate) opacity: f64,
}

/// The direction in which an item fades while it keeps its place and form.
#[derive(Clone, Copy, PartialEq)]
enum Fade {
    In,
    Out,
}

impl Fade {
    fn opacity(self, progress: f64) -> f64 {
        match self {
            Fade::In => progress,
            Fade::Out => (1.0 - 1.6 * progress).max(0.0),
        }
    }
}

/// The keyframes of an item that only shifts and fades.
#[derive(Debug, PartialEq)]
pub struct Track {
    /// The item's index in the first frame.
    pub item: usize,
    /// At equal times, from the movement's start to its end.
    pub poses: Vec<Pose>,
}

/// One keyframe of an item.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pose {
    /// The offset from where the shape is drawn.
    pub offset: Point,
    pub opacity: f64,
}

impl Movement {
    /// Matches the items of two drawings by key. `before` may itself be a frame of a movement.
    pub fn between(before: &Drawing, after: &Drawing) -> Movement {
        // Each old item, and whether a new item continues it. Items that were already leaving in
        // an interrupted movement are dropped.
        let remaining = before.items.iter().filter(|item| !item.is_leaving);
        let mut old_items: SortedMap<ItemKey, (&DrawingItem, bool)> =
            remaining.map(|item| (item.key, (item, false))).collect();
        let panel_change = after.message_paths.len().cmp(&before.message_paths.len());

        let mut transitions = Vec::new();
        for item in &after.items {
            let continued = old_items
                .get_mut(&item.key)
                .filter(|(old, _)| panel_change.is_eq() || !is_distant_text(old, item, after.em));
            let Some((old, is_continued)) = continued else {
                transitions.push(Transition::Appears(item.clone()));
                continue;
            };
            *is_continued = true;
            transitions.push(if *old == item {
                Transition::Stays(item.clone())
            } else {
                Transition::Changes(Box::new(DrawingItem::clone(old)), item.clone())
            });
        }

        let leaving = old_items.into_values().filter(|(_, is_continued)| !is_continued);
        for (item, _) in leaving {
            let exit = exit_animation(item, before, after);
            transitions.push(Transition::Leaves(DrawingItem {
                exit,
                is_leaving: true,
                ..item.clone()
            }));
        }
        transitions.stable_sort_by_key(|transition| transition.item().depth);
        Movement { transitions, panel_change, after: after.clone() }
    }

    /// How far a transition has come at the movement's `progress`. Panels that split or merge take
    /// turns, so that they do not collide: the room is made in the first half, and filled in the
    /// second.
    fn progress_of(&self, transition: &Transition, progress: f64) -> f64 {
        let is_in_first_half = match (transition, self.panel_change) {
            (_, Ordering::Equal) => return progress,
            (Transition::Leaves(_), _) => true,
            (Transition::Appears(_), _) => false,
            (Transition::Stays(_) | Transition::Changes(..), change) => change.is_gt(),
        };
        let start = if is_in_first_half { 0.0 } else { 0.5 };
        (2.0 * (progress - start)).clamp(0.0, 1.0)
    }

    /// The frame at `progress`, from 0 to 1. Every frame has the controls of the final drawing.
    pub fn frame(&self, progress: f64) -> Drawing {
        if progress >= 1.0 {
            return self.after.clone();
        }
        // The spare capacity is for transitions that draw several items, such as a cross-fade.
        let mut items = Vec::with_capacity(self.transitions.len() + 16);
        for transition in &self.transitions {
            let progress = self.progress_of(transition, progress.max(0.0));
            transition.draw(&mut items, progress, self.after.em);
        }
        self.frame_with(items, Vec::new())
    }

    /// The frame at a `progress` below 1, in which items that only fade do so in groups. In a zoom,
    /// those are most items. Only [`crate::drawing::SceneView`] draws the groups.
    pub fn grouped_frame(&self, progress: f64) -> Drawing {
        let mut items = Vec::new();
        let mut groups = Vec::new();
        // A group has one depth, so that a fading symbol still lets the line behind it show.
        let fade_alike = |a: &Transition, b: &Transition| {
            a.fade() == b.fade() && a.item().depth == b.item().depth
        };
        for neighbors in self.transitions.chunk_by(fade_alike) {
            if let Some(fade) = neighbors[0].fade()
                && neighbors.len() >= MIN_GROUP_ITEMS
            {
                let start = items.len();
                items.extend(neighbors.iter().map(|transition| transition.item().clone()));
                let opacity = fade.opacity(self.progress_of(&neighbors[0], progress));
                groups.push(FadingGroup { items: start..items.len(), opacity });
            } else {
                for transition in neighbors {
                    transition.draw(
                        &mut items,
                        self.progress_of(transition, progress),
                        self.after.em,
                    );
                }
            }
        }
        self.frame_with(items, groups)
    }

    fn frame_with(&self, items: Vec<DrawingItem>, fading_groups: Vec<FadingGroup>) -> Drawing {
        Drawing {
            items,
            fading_groups,
            summary: self.after.summary.clone(),
            controls: self.after.controls.clone(),
            message_paths: self.after.message_paths.clone(),
            ..self.after
        }
    }

    /// The movement as keyframes for the first frame's items, which a browser can play by itself.
    /// Returns `None` if a shape does more than shift and fade, or if too many items move.
    pub fn tracks(&self) -> Option<Vec<Track>> {
        let mut tracks = Vec::new();
        // The number of items that the earlier transitions have in the first frame.
        let mut items_before = 0;
        for transition in &self.transitions {
            if let Transition::Stays(_) = transition {
                items_before += 1;
                continue;
            }
            for poses in transition.poses_by_item(self)? {
                tracks.push(Track { item: items_before, poses });
                items_before += 1;
            }
            if tracks.len() > MAX_TRACKS {
                return None;
            }
        }
        Some(tracks)
    }
}

/// The animation with which an item of `before` leaves. Striking out or falling says that something
/// has happened to it in the cluster. An item that is only no longer shown fades instead.
fn exit_animation(item: &DrawingItem, before: &Drawing, after: &Drawing) -> ExitAnimation {
    // PD's whole list disappears when PD stops, or when its panel does.
    let is_in_same_list = |other: &DrawingItem| {
        other.exit == ExitAnimation::StrikeOut && other.key.panel_index == item.key.panel_index
    };
    let has_lost_its_list =
        item.exit == ExitAnimation::StrikeOut && !after.items.iter().any(is_in_same_list);
    if before.region != after.region || has_lost_its_list { ExitAnimation::Fade } else { item.exit }
}

impl Transition {
    /// The item, in its new state if it changes.
    fn item(&self) -> &DrawingItem {
        match self {
            Transition::Stays(item)
            | Transition::Changes(_, item)
            | Transition::Appears(item)
            | Transition::Leaves(item) => item,
        }
    }

    /// The item's fade, if that is all that it does.
    fn fade(&self) -> Option<Fade> {
        match (self, self.item().exit) {
            (Transition::Appears(_), _) => Some(Fade::In),
            (Transition::Leaves(_), ExitAnimation::Fade | ExitAnimation::Break) => Some(Fade::Out),
            _ => None,
        }
    }

    /// The keyframes of each item that this transition draws. Returns `None` if one of the items
    /// does more than shift and fade.
    fn poses_by_item(&self, movement: &Movement) -> Option<Vec<Vec<Pose>>> {
        // Draw all poses into one list. Each pose adds the same items in the same order, so with
        // two items, the first one is at the indices 0, 2, 4 and so on.
        let mut items = Vec::new();
        for pose in 0..POSES_PER_TRACK {
            let progress = pose as f64 / (POSES_PER_TRACK - 1) as f64;
            self.draw(&mut items, movement.progress_of(self, progress), movement.after.em);
        }
        let items_per_pose = items.len() / POSES_PER_TRACK;

        let mut poses_by_item = Vec::new();
        for (index, at_start) in items[..items_per_pose].iter().enumerate() {
            let mut poses = Vec::new();
            for item in items[index..].iter().step_by(items_per_pose) {
                let offset = item.shape.offset_from(&at_start.shape)?;
                poses.push(Pose { offset, opacity: item.opacity });
            }
            poses_by_item.push(poses);
        }
        Some(poses_by_item)
    }

    /// Appends the items that show this transition at `progress`.
    fn draw(&self, items: &mut Vec<DrawingItem>, progress: f64, em: f64) {
        // Cubic ease-out: motion starts fast and slows down.
        let eased = 1.0 - (1.0 - progress).powi(3);
        match self {
            Transition::Stays(item) => items.push(item.clone()),
            Transition::Changes(old, new) => draw_changing(items, old, new, eased, progress),
            Transition::Appears(item) => {
                let opacity = item.opacity * Fade::In.opacity(progress);
                items.push(DrawingItem { opacity, ..item.clone() });
            }
            Transition::Leaves(item) => draw_leaving(items, item, progress, em),
        }
    }
}

impl Drawing {
    /// Whether the change to `after` needs an animation. A counter or a timer that has merely
    /// advanced does not.
    pub fn needs_movement_to(&self, after: &Drawing) -> bool {
        let is_unmoved = |(old, new): (&DrawingItem, &DrawingItem)| {
            let has_same_shape = match (&old.shape, &new.shape) {
                (Shape::Text(old), Shape::Text(new)) => {
                    old.position == new.position && differ_only_in_digits(old, new)
                }
                // A timer may have advanced, as long as its center is the same.
                (Shape::Glyph(Glyph::Timer(_), old, _), Shape::Glyph(Glyph::Timer(_), new, _)) => {
                    old == new
                }
                (old, new) => old == new,
            };
            (old.key, old.paint, old.weight, old.opacity)
                == (new.key, new.paint, new.weight, new.opacity)
                && has_same_shape
        };
        self.items.len() != after.items.len()
            || !self.items.iter().zip(&after.items).all(is_unmoved)
    }
}

/// Whether both items are texts, and lie at very different heights.
fn is_distant_text(old: &DrawingItem, new: &DrawingItem, em: f64) -> bool {
    let (Shape::Text(old), Shape::Text(new)) = (&old.shape, &new.shape) else { return false };
    let (_, old_y) = old.position;
    let (_, new_y) = new.position;
    (new_y - old_y).abs() > MAX_TEXT_TRAVEL_EMS * em
}

/// Whether two texts are the same except for their digits.
fn differ_only_in_digits(a: &TextShape, b: &TextShape) -> bool {
    let is_not_digit = |c: &char| !c.is_ascii_digit();
    a.content.chars().filter(is_not_digit).eq(b.content.chars().filter(is_not_digit))
}

/// Appends an item that changes from `old` to `new`. Motion follows `eased`, the eased `progress`.
fn draw_changing(
    items: &mut Vec<DrawingItem>,
    old: &DrawingItem,
    new: &DrawingItem,
    eased: f64,
    progress: f64,
) {
    let shape = new.shape.interpolated_from(&old.shape, eased);
    if looks_alike(old, new) {
        items.push(DrawingItem {
            shape,
            opacity: lerp(old.opacity, new.opacity, eased),
            ..new.clone()
        });
        return;
    }

    // Otherwise both items move together, while one fades into the other.
    let old_shape = old.shape.interpolated_from(&new.shape, 1.0 - eased);
    let leaving = DrawingItem { shape: old_shape, is_leaving: true, ..old.clone() };
    // A replica that dies (its outline becomes dashed) shatters instead of fading.
    let becomes_dead = new.paint.stroke.is_some_and(|(_, stroke)| stroke == Stroke::Dashed);
    let (old_opacity, new_opacity) = if old.exit == ExitAnimation::Break && becomes_dead {
        draw_shards(items, &leaving, progress);
        (0.0, progress)
    } else if matches!(new.shape, Shape::Text(_)) {
        // Overlapping texts cannot be read, so one fades out before the other fades in.
        ((1.0 - 2.0 * progress).max(0.0), (2.0 * progress - 1.0).max(0.0))
    } else if new.paint.fill.is_some() && new.opacity == 1.0 && new.weight == Weight::Full {
        // A filled shape fades in over the old one, which stays opaque. If both were translucent,
        // the background would show through them.
        (1.0, eased)
    } else {
        (1.0 - eased, eased)
    };
    items.push(DrawingItem { opacity: old.opacity * old_opacity, ..leaving });
    items.push(DrawingItem { shape, opacity: new.opacity * new_opacity, ..new.clone() });
}

/// Whether `old` can turn into `new` just by moving and resizing, without a cross-fade.
fn looks_alike(old: &DrawingItem, new: &DrawingItem) -> bool {
    if old.paint != new.paint || old.weight != new.weight {
        return false;
    }
    match (&old.shape, &new.shape) {
        (Shape::Text(a), Shape::Text(b)) => differ_only_in_digits(a, b),
        (Shape::Glyph(a, ..), Shape::Glyph(b, ..)) => {
            std::mem::discriminant(a) == std::mem::discriminant(b)
        }
        _ => true,
    }
}

/// Appends the four shards of a destroyed replica, which fly apart, fall and fade.
fn draw_shards(items: &mut Vec<DrawingItem>, replica: &DrawingItem, progress: f64) {
    let Shape::Glyph(_, (x, y), radius) = replica.shape else { return };
    let paint = Paint::fill(replica.colors().last().unwrap_or(Color::Dim));
    // The shards fly apart quickly at first, and fall faster and faster.
    let spread = 0.8 * radius * progress.sqrt();
    let fall = 2.0 * radius * progress * progress;
    // Each quarter's direction as (right, down), clockwise from the upper right one.
    let directions = [(1.0, -1.0), (1.0, 1.0), (-1.0, 1.0), (-1.0, -1.0)];
    for (quarter, (right, down)) in directions.iter().enumerate() {
        let center = (x + right * spread, y + down * spread + fall);
        let shape = Shape::Glyph(Glyph::Shard(quarter), center, radius);
        items.push(DrawingItem {
            shape,
            paint,
            opacity: 1.0 - progress.powi(3),
            ..replica.clone()
        });
    }
}

/// Appends an item that the next drawing no longer has, at `progress` of its exit animation.
fn draw_leaving(items: &mut Vec<DrawingItem>, item: &DrawingItem, progress: f64, em: f64) {
    // Each animation gives an offset and an opacity. An opacity such as `1.0 - 2.5 * progress`
    // reaches 0 early, after 40% of the movement. `late_fade` stays near 1 until almost the end.
    let late_fade = 1.0 - progress.powi(3);
    let (offset, opacity) = match item.exit {
        ExitAnimation::Fade | ExitAnimation::Break => ((0.0, 0.0), Fade::Out.opacity(progress)),
        ExitAnimation::Sink => ((0.0, 0.9 * em * progress), (1.0 - 2.5 * progress).max(0.0)),
        ExitAnimation::Fall => ((2.5 * em * progress, 9.0 * em * progress * progress), late_fade),
        ExitAnimation::StrikeOut => ((0.0, 0.0), late_fade),
    };
    let shape = item.shape.clone().moved(offset);
    let leaving = DrawingItem { shape, opacity: item.opacity * opacity, ..item.clone() };

    // The line that strikes a text out grows from left to right.
    if let (ExitAnimation::StrikeOut, Shape::Text(text)) = (item.exit, &item.shape) {
        let span = text.area().span;
        let (_, y) = text.position;
        let length = (span.width + 0.6 * em) * (2.5 * progress).min(1.0);
        let start_x = span.left - 0.3 * em;
        let shape = Shape::Curve(straight_curve((start_x, y), (start_x + length, y)));
        let paint = Paint::outline(Color::Ink, Stroke::Thick);
        items.push(DrawingItem { shape, paint, ..leaving.clone() });
    }
    items.push(leaving);
}

impl Area {
    pub(crate) fn moved(mut self, (right, down): Point) -> Area {
        self.span.left += right;
        self.band.top += down;
        self
    }

    fn interpolated_from(self, old: Area, share: f64) -> Area {
        let (left, top) =
            lerp_points((old.span.left, old.band.top), (self.span.left, self.band.top), share);
        let width = lerp(old.span.width, self.span.width, share);
        let height = lerp(old.band.height, self.band.height, share);
        Area::new(Span { left, width }, Band { top, height })
    }
}

impl Shape {
    pub(crate) fn moved(self, offset: Point) -> Shape {
        let (right, down) = offset;
        let moved = |(x, y): Point| (x + right, y + down);
        match self {
            Shape::Box(area, radius) => Shape::Box(area.moved(offset), radius),
            Shape::Glyph(glyph, center, radius) => Shape::Glyph(glyph, moved(center), radius),
            Shape::Curve(points) => Shape::Curve(points.map(moved)),
            Shape::Tear(area) => Shape::Tear(area.moved(offset)),
            Shape::Text(text) => Shape::Text(TextShape { position: moved(text.position), ..text }),
        }
    }

    /// The offset of this shape from `other`, or `None` if they differ in more than position.
    fn offset_from(&self, other: &Shape) -> Option<Point> {
        let (x, y) = self.origin();
        let (other_x, other_y) = other.origin();
        let is_same_form =
            self.clone().moved((-x, -y)) == other.clone().moved((-other_x, -other_y));
        is_same_form.then_some((x - other_x, y - other_y))
    }

    /// A point that moves with the shape.
    fn origin(&self) -> Point {
        match self {
            Shape::Box(area, _) | Shape::Tear(area) => (area.span.left, area.band.top),
            Shape::Glyph(_, point, _) | Shape::Curve([point, ..]) => *point,
            Shape::Text(text) => text.position,
        }
    }

    /// This shape, with its position and size between those of `old` (`share` 0) and its own (1).
    fn interpolated_from(&self, old: &Shape, share: f64) -> Shape {
        match (old, self) {
            (Shape::Box(old, old_radius), Shape::Box(area, radius)) => {
                Shape::Box(area.interpolated_from(*old, share), lerp(*old_radius, *radius, share))
            }
            (Shape::Glyph(_, old_center, old_radius), Shape::Glyph(glyph, center, radius)) => {
                let radius = lerp(*old_radius, *radius, share);
                Shape::Glyph(*glyph, lerp_points(*old_center, *center, share), radius)
            }
            (Shape::Curve(old), Shape::Curve(points)) => {
                Shape::Curve([0, 1, 2].map(|index| lerp_points(old[index], points[index], share)))
            }
            (Shape::Tear(old), Shape::Tear(area)) => {
                Shape::Tear(area.interpolated_from(*old, share))
            }
            (Shape::Text(old), Shape::Text(text)) => {
                // Texts that are aligned alike share their anchor. Around a shared center, the
                // longer one would reach beyond the edge at which both are aligned.
                let (old_x, old_y) = old.position;
                let (anchor_x, _) = text.position;
                let start_x = if old.anchor == text.anchor {
                    old_x
                } else {
                    anchor_x + old.area().span.middle() - text.area().span.middle()
                };
                let position = lerp_points((start_x, old_y), text.position, share);
                // The size changes in whole pixels, because each distinct size makes the browser
                // prepare the font again.
                let size = text.size + ((old.size - text.size) * (1.0 - share)).round();
                Shape::Text(TextShape { position, size, ..text.clone() })
            }
            // Shapes of different kinds have nothing in between.
            _ => self.clone(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::canvas::item::Depth;

    fn dimmed_replicas(stores: Range<u64>) -> Drawing {
        let replica = |store: u64| DrawingItem {
            weight: Weight::Full,
            key: ItemKey { panel_index: 0, part: "replica", ids: (1, store) },
            shape: Shape::Glyph(Glyph::Circle, (20.0 * store as f64, 0.0), 8.0),
            paint: Paint::fill(Color::Kv),
            depth: Depth::Mark,
            opacity: 0.5,
            exit: ExitAnimation::Break,
            is_leaving: false,
        };
        Drawing { items: stores.map(replica).collect(), ..Drawing::default() }
    }

    #[test]
    fn fading_groups_show_the_same_frame_without_changing_their_items() {
        // One replica stays, three appear, and four leave.
        let movement = Movement::between(&dimmed_replicas(0..5), &dimmed_replicas(4..8));
        for progress in [0.25, 0.5, 0.75] {
            let Drawing { mut items, fading_groups, .. } = movement.grouped_frame(progress);
            assert_eq!(items, movement.grouped_frame(0.0).items);
            assert_eq!(fading_groups.len(), 2);

            for group in fading_groups {
                for item in &mut items[group.items] {
                    item.opacity *= group.opacity;
                }
            }
            assert_eq!(items, movement.frame(progress).items);
        }
    }
}
