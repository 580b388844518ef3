//! Draws messages in flight: a write is a block, a vote is a labeled pill, and others are dots.
//!
//! The view supplies each message as a `Dot` with a route between columns (store cards) and a
//! progress from 0 to 1. Lengths are multiples of `em`, the text size.

use sim::traffic::Content;
use view::Lang;
use view::picture::{Dot, Layout, Leg, Route};
use view::scene::Layer;

use super::item::{Area, Color, Depth, Exit, Glyph, Item, Key, Paint, Point, Shape, Stroke};
use super::movement::{Pose, along};
use super::opened::{self, Body};
use super::pen::{Font, Pen, straight, width_in_ems};
use super::{application, caches, rows, words};

/// The number of straight segments that approximate a flight's curve.
const PIECES: u32 = 12;

/// The most messages with a text label at one time. More cannot be read.
const MAX_LABELS: u32 = 4;

/// A message's shapes, and the curve along which they fly.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The index of the message's panel, and its [`Dot::id`] there.
    pub side: usize,
    pub id: u64,
    /// Its shapes, around the origin.
    pub shapes: Vec<Item>,
    pub leg: Option<Leg>,
    curve: [Point; 3],
    progress: f64,
}

impl Message {
    /// The message's shapes, moved to its current position.
    pub fn placed(&self) -> Vec<Item> {
        let position = along(self.curve, self.progress);
        let place =
            |item: &Item| Item { shape: item.shape.clone().moved(position), ..item.clone() };
        self.shapes.iter().map(place).collect()
    }

    /// The message's positions at equal time steps, from its current progress to `end`.
    pub fn poses_to(&self, end: f64) -> Vec<Pose> {
        let step = (end - self.progress) / f64::from(PIECES);
        let position = |index| along(self.curve, self.progress + step * f64::from(index));
        (0..=PIECES).map(|index| Pose { offset: position(index), opacity: 1.0 }).collect()
    }

    /// Whether the two are the same flight at the same pace, though perhaps at different moments.
    pub fn is_like(&self, other: &Message) -> bool {
        let is_same_leg = match (self.leg, other.leg) {
            (Some(leg), Some(other_leg)) => {
                leg.to == other_leg.to && leg.changes == other_leg.changes
            }
            (None, None) => self.progress == other.progress,
            (Some(_), None) | (None, Some(_)) => false,
        };
        self.id == other.id
            && self.curve == other.curve
            && is_same_leg
            && self.shapes == other.shapes
    }
}

/// The geometry of a panel, from which the paths of its messages are computed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Ways {
    side: usize,
    corner: Point,
    em: f64,
    layout: Layout,
    body: Body,
    app: Option<Area>,
    /// The y of each Region's row.
    rows: Vec<f64>,
    /// The column whose address lookup is drawn, with the curves of its request and response.
    asking: Option<(usize, [[Point; 3]; 2])>,
    has_indexes: bool,
}

impl Ways {
    pub(super) fn of(pen: &Pen<'_>) -> Ways {
        let body = Body::of(pen);
        let rows = rows::bands(pen.panel, pen.em).into_iter().flat_map(|(_, rows)| rows);
        Ways {
            side: pen.side,
            corner: pen.corner,
            em: pen.em,
            layout: pen.layout.clone(),
            body,
            app: application::area(pen, body),
            rows: rows.map(|band| band.middle()).collect(),
            asking: pen
                .panel
                .lookup
                .as_ref()
                .map(|lookup| (lookup.column, caches::ways(pen, lookup))),
            has_indexes: pen.picture.scene.layers.has(Layer::Raft),
        }
    }

    /// The quadratic curve of a route; `None` if the panel does not show both of its ends.
    fn curve(&self, route: Route) -> Option<[Point; 3]> {
        let Ways { layout, body, em, .. } = self;
        let column_x = |column: usize| layout.cards.get(column).map(|card| card.middle());
        let has_column = |column: usize| column < layout.cards.len();
        match (route, self.asking) {
            (Route::FromApp(leader), _) => {
                let app = self.app?;
                has_column(leader).then(|| application::way(app, layout, *body, leader))
            }
            (Route::Arc(from, to), _) => {
                has_column(from.max(to)).then(|| opened::way(layout, *body, *em, from, to))
            }
            (Route::Row(from, to, row), _) => {
                let y = *self.rows.get(row)?;
                Some(straight((column_x(from)?, y), (column_x(to)?, y)))
            }

            // A lookup that is drawn as arrows has its messages follow them.
            (Route::ToPd(column), Some((asker, [request, _]))) if column == asker => Some(request),
            (Route::FromPd(column), Some((asker, [_, response]))) if column == asker => {
                Some(response)
            }
            (Route::ToPd(column), _) => {
                let x = column_x(column)?;
                Some(straight((x, layout.body.top), (x, layout.lane.top)))
            }
            (Route::FromPd(column), _) => {
                let x = column_x(column)?;
                Some(straight((x, layout.lane.top), (x, layout.body.top)))
            }
        }
    }
}

/// Appends the messages of one panel, except those whose route the panel does not show.
pub(super) fn draw(messages: &mut Vec<Message>, paths: &Ways, dots: &[Dot], lang: Lang) {
    let (corner_x, corner_y) = paths.corner;
    let mut labels_left = MAX_LABELS;
    for dot in dots {
        let Some(curve) = paths.curve(dot.route) else { continue };

        let is_close_view = matches!(dot.route, Route::Arc(..) | Route::FromApp(_));
        let label = if labels_left > 0 {
            words::message(dot.content, paths.has_indexes && is_close_view, lang)
        } else {
            None
        };
        // A message that waits to start is invisible, so its label does not count.
        if label.is_some() && !dot.is_waiting() {
            labels_left -= 1;
        }

        let shapes = message_shapes(paths, dot, label, is_close_view);
        let curve = curve.map(|(x, y)| (x + corner_x, y + corner_y));
        let Dot { id, leg, progress, .. } = *dot;
        messages.push(Message { side: paths.side, id, shapes, leg, curve, progress });
    }
}

/// A message's shapes around the origin: a pill with its label, a block for log entries, or a dot.
fn message_shapes(
    paths: &Ways,
    dot: &Dot,
    label: Option<String>,
    is_close_view: bool,
) -> Vec<Item> {
    let mut shapes = Vec::new();
    let mut add = |shape: Shape, paint: Paint| {
        shapes.push(Item {
            key: Key { side: paths.side, part: "message", ids: (dot.id, shapes.len() as u64) },
            shape,
            paint,
            depth: Depth::Label,
            opacity: 1.0,
            exit: Exit::Fade,
            is_leaving: false,
        });
    };

    let color = if matches!(dot.content, Content::NoAddress | Content::Rejected) {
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
        let width = (width_in_ems(&label, true) * font.ems + 0.9) * em;
        add(Shape::Box(Area::around(origin, width, 1.3 * em), 0.65 * em), background);
        add(font.text(&label, origin, em), Paint::fill(font.color));
    } else if let Content::Entries(_) = dot.content {
        let width = if is_close_view { 1.4 * em } else { 0.75 * em };
        add(Shape::Box(Area::around(origin, width, 0.55 * width), 0.14 * width), background);
    } else {
        add(Shape::Glyph(Glyph::Circle, origin, 0.24 * em), Paint::fill(color));
    }
    shapes
}
