//! Draws messages in flight: a write is a block, a vote is a labeled pill, and others are dots.
//!
//! The view supplies each message as a `Dot` with a route between columns (store cards) and a
//! progress from 0 to 1. Lengths are multiples of `em`, the text size.

use sim::traffic::TrafficContent;
use text::text;
use view::Lang;
use view::picture::{Band, Dot, DotMotion, DotRoute, Grid, PanelLayout};
use view::scene::{Layer, Omission};

use super::clear_path;
use super::clear_path::BlockedPieces;
use super::movement::Pose;
use crate::drawing::Drawing;
use crate::drawing::canvas::curve::{point_on_curve, straight_curve};
use crate::drawing::canvas::item::{
    Area, Color, Depth, DrawingItem, ExitAnimation, Glyph, ItemKey, Paint, Point, Shape, Stroke,
    Weight,
};
use crate::drawing::canvas::pen::{Font, Pen, width_in_ems};
use crate::drawing::cards::caches;
use crate::drawing::close_view::application;
use crate::drawing::close_view::region_detail::{self, ReplicaLayout};
use crate::drawing::map;
use crate::drawing::overview::rows;

/// The number of straight segments that approximate a flight's curve.
const PATH_SEGMENTS: u32 = 12;

/// A flight that passes behind a text has more, so that the message is hidden only near the text.
const BLOCKED_PATH_SEGMENTS: u32 = 48;

/// The most messages with a text label at one time. More cannot be read.
const MAX_LABELS: u32 = 4;

/// A narrow panel has fewer labels, which would pile up there: one for so many ems of its width.
const EMS_PER_LABEL: f64 = 15.0;

/// The flights of labels are compared at these intervals, for as long as an election's exchange
/// of four messages takes.
const LOOKAHEAD_STEP_MS: f64 = 40.0;
const LOOKAHEAD_STEPS: u32 = 90;

/// The radius of a message that is neither a block nor a label, in ems.
const DOT_RADIUS: f64 = 0.24;

/// A message's shapes, and the curve along which they fly.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawnMessage {
    /// The index of the message's panel, and its [`Dot::id`] there.
    pub panel_index: usize,
    pub id: u64,
    /// Its shapes, around the origin.
    pub shapes: Vec<DrawingItem>,
    /// How the message moves on from here; `None` in a still picture.
    pub leg: Option<DotMotion>,
    /// The line from a vote's sender to its receiver. No leader's arcs are drawn during an
    /// election, so without it a vote would seem to belong to the replica that it is passing.
    pub trail: Option<DrawingItem>,
    curve: [Point; 3],
    /// Where on the curve the message is hidden, because it would cover a text.
    blocked: BlockedPieces,
    progress: f64,
}

impl DrawnMessage {
    /// The message's shapes, moved to its current position, or beside the text that is there.
    pub fn placed_shapes(&self) -> Vec<DrawingItem> {
        let Some(progress) = self.blocked.nearest_clear(self.progress) else { return Vec::new() };
        let position = point_on_curve(self.curve, progress);
        let place = |item: &DrawingItem| DrawingItem {
            shape: item.shape.clone().moved(position),
            ..item.clone()
        };
        self.shapes.iter().map(place).collect()
    }

    /// The message's positions at equal time steps, from its current progress to `end`.
    pub fn poses_to(&self, end: f64) -> Vec<Pose> {
        let segments = if self.blocked.is_empty() { PATH_SEGMENTS } else { BLOCKED_PATH_SEGMENTS };
        let step = (end - self.progress) / f64::from(segments);
        let pose = |index: u32| {
            let progress = self.progress + step * f64::from(index);
            // The message fades between two poses, so it is hidden one step before a text.
            let is_clear = self.blocked.is_clear_between(progress - step, progress + step);
            let opacity = if is_clear { 1.0 } else { 0.0 };
            Pose { offset: point_on_curve(self.curve, progress), opacity }
        };
        (0..=segments).map(pose).collect()
    }

    /// Whether the two are the same flight at the same pace, though perhaps at different moments.
    pub fn is_same_flight(&self, other: &DrawnMessage) -> bool {
        let has_same_motion = match (self.leg, other.leg) {
            (Some(motion), Some(other_motion)) => {
                motion.to == other_motion.to && motion.pace_changes == other_motion.pace_changes
            }
            // Messages that stand still must be at the same point.
            (None, None) => self.progress == other.progress,
            (Some(_), None) | (None, Some(_)) => false,
        };
        self.id == other.id
            && self.curve == other.curve
            && self.blocked == other.blocked
            && has_same_motion
            && self.shapes == other.shapes
            && self.trail == other.trail
    }
}

/// The geometry of a panel, from which the paths of its messages are computed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MessagePaths {
    panel_index: usize,
    corner: Point,
    em: f64,
    layout: PanelLayout,
    body: ReplicaLayout,
    app: Option<Area>,
    /// The band of each Region's row.
    row_bands: Vec<Band>,
    /// On a map, the place of a replica's symbol on each tile.
    map_symbols: Option<Vec<Point>>,
    /// The network partition of each card.
    partitions: Vec<usize>,
    /// The column whose address lookup is drawn, with the curves of its request and response.
    lookup_paths: Option<(usize, [[Point; 3]; 2])>,
    shows_indexes: bool,
    omits_jargon: bool,
}

impl MessagePaths {
    /// Copies the geometry of the pen's panel, so that messages can be drawn later without a pen.
    pub(crate) fn new(pen: &Pen<'_>) -> MessagePaths {
        let body = ReplicaLayout::new(pen);
        let rows = rows::block_bands(pen.panel, pen.em).into_iter().flat_map(|(_, rows)| rows);
        let lookup = pen.panel.lookup.as_ref();
        MessagePaths {
            panel_index: pen.panel_index,
            corner: pen.corner,
            em: pen.em,
            layout: pen.layout.clone(),
            body,
            app: application::box_area(pen, body),
            row_bands: rows.collect(),
            map_symbols: pen.panel.map.as_ref().map(|drawn| map::symbol_places(pen, drawn)),
            partitions: pen.panel.columns.iter().map(|column| column.partition).collect(),
            lookup_paths: lookup.map(|lookup| (lookup.column, caches::lookup_paths(pen, lookup))),
            shows_indexes: pen.picture.scene.layers.has(Layer::Raft),
            omits_jargon: pen.omits(Omission::Jargon),
        }
    }

    /// Lifts the ends of a curve between two replicas, so that a label on it covers neither.
    fn above_symbols(&self, curve: [Point; 3]) -> [Point; 3] {
        let lowest = self.body.symbol_y - self.body.radius - 0.7 * self.em;
        curve.map(|(x, y)| (x, y.min(lowest)))
    }

    /// The quadratic curve of a route; `None` if the panel does not show both of its ends.
    fn curve(&self, route: DotRoute) -> Option<[Point; 3]> {
        let MessagePaths { layout, body, em, .. } = self;
        let column_x = |column: usize| layout.cards.get(column).map(|card| card.middle());
        let has_column = |column: usize| column < layout.cards.len();
        match (route, self.lookup_paths) {
            (DotRoute::FromApp(leader), _) => {
                let app = self.app?;
                has_column(leader).then(|| application::write_path(app, layout, *body, leader))
            }
            (DotRoute::Arc(from, to), _) => has_column(from.max(to))
                .then(|| region_detail::replica_path(layout, *body, *em, from, to)),
            (DotRoute::Row(from, to, row), _) => {
                if let Some(symbols) = &self.map_symbols {
                    return Some(map::path_between(*symbols.get(from)?, *symbols.get(to)?));
                }
                let band = *self.row_bands.get(row)?;
                has_column(from.max(to))
                    .then(|| rows::row_path(layout, &self.partitions, band, from, to))
            }

            // If this store's address lookup is drawn as arrows, its messages follow the arrows.
            (DotRoute::ToPd(column), Some((asker, [request, _]))) if column == asker => {
                Some(request)
            }
            (DotRoute::FromPd(column), Some((asker, [_, response]))) if column == asker => {
                Some(response)
            }
            // Other messages to and from PD fly vertically between the card and PD's bar.
            (DotRoute::ToPd(column), _) => {
                let x = column_x(column)?;
                Some(straight_curve((x, layout.body.top), (x, layout.pd_gap.top)))
            }
            (DotRoute::FromPd(column), _) => {
                let x = column_x(column)?;
                Some(straight_curve((x, layout.pd_gap.top), (x, layout.body.top)))
            }
        }
    }
}

/// A label in flight, which later ones must neither cover nor repeat on its route.
struct ShownLabel {
    dot: Dot,
    text: String,
    /// Its background, around the origin.
    pill: Area,
    curve: [Point; 3],
}

impl ShownLabel {
    /// Its area after `ms` of wall time; `None` before it sets out, and after it has arrived.
    fn area_after(&self, ms: f64) -> Option<Area> {
        let mut progress = self.dot.progress;
        if let Some(motion) = self.dot.motion {
            let share = (ms - motion.delay_ms.max(0.0)) / motion.duration_ms.max(1.0);
            if share < 0.0 || (share >= 1.0 && motion.to >= 1.0) {
                return None;
            }
            progress += (motion.to - progress) * share.min(1.0);
        }
        Some(self.pill.moved(point_on_curve(self.curve, progress)))
    }

    /// Whether the two labels will cover each other. The browser flies them without another
    /// drawing, so it is not enough that they are apart now.
    fn meets(&self, other: &ShownLabel) -> bool {
        let mut times = (0..LOOKAHEAD_STEPS).map(|step| f64::from(step) * LOOKAHEAD_STEP_MS);
        times.any(|ms| match (self.area_after(ms), other.area_after(ms)) {
            (Some(own), Some(others)) => own.overlaps(others),
            _ => false,
        })
    }
}

/// Appends the messages of one panel, except those whose route the panel does not show.
pub(crate) fn draw(
    messages: &mut Vec<DrawnMessage>,
    drawing: &Drawing,
    paths: &MessagePaths,
    dots: &[Dot],
    lang: Lang,
) {
    let (corner_x, corner_y) = paths.corner;
    let fitting_labels = (paths.layout.content.width / (EMS_PER_LABEL * paths.em)) as u32;
    let max_labels = fitting_labels.clamp(1, MAX_LABELS) as usize;
    let in_drawing = |curve: [Point; 3]| curve.map(|(x, y)| (x + corner_x, y + corner_y));
    let mut shown_labels: Vec<ShownLabel> = Vec::new();
    for dot in dots {
        let Some(path) = paths.curve(dot.route) else { continue };
        let is_arc = matches!(dot.route, DotRoute::Arc(..));
        let label_path = in_drawing(if is_arc { paths.above_symbols(path) } else { path });

        // Only the close view of one Region has log indexes in its labels.
        let is_close_view = is_arc || matches!(dot.route, DotRoute::FromApp(_));
        let mut curve = in_drawing(path);
        let mut label = None;
        let text = if paths.omits_jargon {
            plain_message_label(dot.content, lang)
        } else {
            message_label(dot.content, paths.shows_indexes && is_close_view, lang)
        };
        if let Some(text) = text
            && let pill = pill_area(&text, paths.em)
            && let Some(clear_part) = clear_path::longest_clear_part(drawing, label_path, pill)
        {
            // Use this curve even while the label is hidden, or the message would jump.
            curve = clear_part;
            let new = ShownLabel { dot: *dot, text, pill, curve };

            // A message that waits is still invisible, so its label does not count yet.
            let visible = || shown_labels.iter().filter(|other| !other.dot.is_waiting());
            let is_repeated =
                visible().any(|other| other.dot.route == dot.route && other.text == new.text);
            let has_room = dot.is_waiting() || (visible().count() < max_labels && !is_repeated);
            if has_room && !shown_labels.iter().any(|other| other.meets(&new)) {
                label = Some(new.text.clone());
                shown_labels.push(new);
            }
        }

        let has_trail = is_arc && label.is_some() && dot.content.is_vote() && !dot.is_waiting();
        let blocked = match label {
            Some(_) => BlockedPieces::default(),
            None => BlockedPieces::new(drawing, curve, unlabeled_area(paths, dot, is_close_view)),
        };
        let shapes = message_shapes(paths, dot, label, is_close_view);
        let trail = has_trail.then(|| DrawingItem {
            shape: Shape::Curve(label_path),
            paint: Paint::outline(Color::Soft, Stroke::Thin),
            ..shapes[0].clone()
        });
        let Dot { id, motion: leg, progress, .. } = *dot;
        messages.push(DrawnMessage {
            panel_index: paths.panel_index,
            id,
            shapes,
            leg,
            trail,
            curve,
            blocked,
            progress,
        });
    }
}

/// A message's shapes around the origin: a pill with its label, a block for log entries, or a dot.
fn message_shapes(
    paths: &MessagePaths,
    dot: &Dot,
    label: Option<String>,
    is_close_view: bool,
) -> Vec<DrawingItem> {
    let mut shapes = Vec::new();
    let mut add = |shape: Shape, paint: Paint| {
        shapes.push(DrawingItem {
            key: ItemKey {
                panel_index: paths.panel_index,
                part: "message",
                ids: (dot.id, shapes.len() as u64),
            },
            shape,
            paint,
            depth: Depth::Label,
            opacity: 1.0,
            exit: ExitAnimation::Fade,
            is_leaving: false,
            weight: Weight::Full,
        });
    };

    // A failure is red. A slow message is amber, and outlined instead of filled.
    let is_failure = matches!(dot.content, TrafficContent::NoAddress | TrafficContent::VoteRefused);
    let color = if is_failure {
        Color::Broken
    } else if dot.is_slow {
        Color::Warn
    } else {
        Color::Kv
    };
    let background =
        if dot.is_slow { Paint::tinted(color, Stroke::Thick) } else { Paint::fill(color) };

    let em = paths.em;
    let origin = (0.0, 0.0);
    if let Some(label) = label {
        let font = Font::small(if dot.is_slow { color } else { Color::Paper }).bold();
        add(Shape::Box(pill_area(&label, em), 0.65 * em), background);
        add(font.text(&label, origin, em), Paint::fill(font.color));
    } else if let TrafficContent::Entries(_) = dot.content {
        let area = unlabeled_area(paths, dot, is_close_view);
        add(Shape::Box(area, 0.14 * area.span.width), background);
    } else {
        add(Shape::Glyph(Glyph::Circle, origin, DOT_RADIUS * em), Paint::fill(color));
    }
    shapes
}

/// The area of a message without a label, around the origin: a block of log entries, or a dot.
fn unlabeled_area(paths: &MessagePaths, dot: &Dot, is_close_view: bool) -> Area {
    let origin = (0.0, 0.0);
    if let TrafficContent::Entries(_) = dot.content {
        let width = if is_close_view { 1.4 * paths.em } else { 0.75 * paths.em };
        return Area::centered_at(origin, width, 0.55 * width);
    }
    let diameter = 2.0 * DOT_RADIUS * paths.em;
    Area::centered_at(origin, diameter, diameter)
}

/// The background of a message's label, around the origin.
fn pill_area(label: &str, em: f64) -> Area {
    let is_bold = true;
    let width = (width_in_ems(label, is_bold) * Grid::SMALL_TEXT + 0.9) * em;
    Area::centered_at((0.0, 0.0), width, 1.3 * em)
}

/// The label of a message between peers, if it has one. Log entries and the answers to them have
/// one only `with_indexes`.
fn message_label(content: TrafficContent, with_indexes: bool, lang: Lang) -> Option<String> {
    Some(match content {
        TrafficContent::Entries(index) if with_indexes => text!(lang, "picture-entry", index),
        TrafficContent::Has(index) if with_indexes => text!(lang, "picture-has", index),
        TrafficContent::LacksEntries if with_indexes => text!(lang, "picture-lacks-entries"),
        TrafficContent::RequestVote => text!(lang, "picture-vote"),
        TrafficContent::RequestPreVote => text!(lang, "picture-pre-vote"),
        TrafficContent::Granted => text!(lang, "picture-granted"),
        TrafficContent::VoteRefused => text!(lang, "picture-vote-refused"),
        TrafficContent::Snapshot => text!(lang, "picture-snapshot"),
        TrafficContent::TransferLeader => text!(lang, "picture-transfer"),
        _ => return None,
    })
}

/// The label of a message in a scene that leaves out jargon. A pre-vote is a vote there.
fn plain_message_label(content: TrafficContent, lang: Lang) -> Option<String> {
    let with_indexes = false;
    match content {
        TrafficContent::RequestPreVote => Some(text!(lang, "picture-vote")),
        TrafficContent::Snapshot => Some(text!(lang, "picture-plain-copy")),
        _ => message_label(content, with_indexes, lang),
    }
}
