//! Messages on their way: a write is a block, a vote is a word, and the others are dots.

use sim::traffic::Content;
use view::Lang;
use view::picture::{Dot, Layout, Leg, Route};
use view::scene::Layer;

use super::item::{Area, Color, Depth, Exit, Glyph, Item, Key, Paint, Point, Shape, Stroke};
use super::movement::{Pose, along};
use super::opened::{self, Body};
use super::pen::{Font, Pen, straight, width_in_ems};
use super::{application, caches, rows, words};

/// The number of straight pieces by which a flight follows its curve.
const PIECES: u32 = 12;

/// A message as it is drawn, and its way.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The place of its panel, and its [`Dot::id`] there.
    pub side: usize,
    pub id: u64,
    /// Its shapes, around the origin.
    pub shapes: Vec<Item>,
    pub leg: Option<Leg>,
    curve: [Point; 3],
    progress: f64,
}

impl Message {
    /// Its shapes at the place where it is.
    pub fn placed(&self) -> Vec<Item> {
        let at = along(self.curve, self.progress);
        let placed = |item: &Item| Item { shape: item.shape.clone().moved(at), ..item.clone() };
        self.shapes.iter().map(placed).collect()
    }

    /// Its places at equal times on its way from where it is to a later progress.
    pub fn poses_to(&self, end: f64) -> Vec<Pose> {
        let step = (end - self.progress) / f64::from(PIECES);
        let place = |at| along(self.curve, self.progress + step * f64::from(at));
        (0..=PIECES).map(|at| Pose { offset: place(at), opacity: 1.0 }).collect()
    }

    /// Whether the two are the same, or one flight at two of its moments.
    pub fn is_like(&self, other: &Message) -> bool {
        let end = |it: &Message| it.leg.map_or((it.progress, 0), |leg| (leg.to, leg.changes));
        (self.id, self.curve, end(self), self.leg.is_some())
            == (other.id, other.curve, end(other), other.leg.is_some())
            && self.shapes == other.shapes
    }
}

/// The geometry of a panel that messages need.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Ways {
    side: usize,
    corner: Point,
    em: f64,
    layout: Layout,
    body: Body,
    app: Option<Area>,
    /// The height of each row.
    rows: Vec<f64>,
    /// The column whose lookup is spelled out, with the ways of its question and of the answer.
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
            asking: pen.panel.lookup.as_ref().map(|it| (it.column, caches::ways(pen, it))),
            has_indexes: pen.picture.scene.layers.has(Layer::Raft),
        }
    }

    /// The curve of a route; `None` if the panel does not have it.
    fn curve(&self, route: Route) -> Option<[Point; 3]> {
        let Ways { layout, body, em, .. } = self;
        let x = |column: usize| layout.cards.get(column).map(|card| card.middle());
        let lookup = |column| self.asking.filter(|(at, _)| *at == column).map(|(_, ways)| ways);
        Some(match route {
            Route::FromApp(leader) => {
                application::way(self.app?, layout, *body, x(leader).and(Some(leader))?)
            }
            Route::Arc(from, to) => {
                opened::way(layout, *body, *em, from, x(from.max(to)).and(Some(to))?)
            }
            Route::Row(from, to, row) => {
                let y = *self.rows.get(row)?;
                straight((x(from)?, y), (x(to)?, y))
            }
            Route::ToPd(column) if lookup(column).is_some() => lookup(column)?[0],
            Route::FromPd(column) if lookup(column).is_some() => lookup(column)?[1],
            Route::ToPd(column) => {
                straight((x(column)?, layout.body.top), (x(column)?, layout.lane.top))
            }
            Route::FromPd(column) => {
                straight((x(column)?, layout.lane.top), (x(column)?, layout.body.top))
            }
        })
    }
}

/// Adds the messages of one panel.
pub(super) fn draw(messages: &mut Vec<Message>, ways: &Ways, dots: &[Dot], lang: Lang) {
    let (em, side, at) = (ways.em, ways.side, (0.0, 0.0));
    // More words than this at once cannot be read.
    let mut words_left = 4;
    for dot in dots {
        let Some(curve) = ways.curve(dot.route) else { continue };
        let mut shapes = Vec::new();
        let mut add = |shape: Shape, paint: Paint| {
            let key = Key { side, part: "message", ids: (dot.id, shapes.len() as u64) };
            let (depth, exit) = (Depth::Label, Exit::Fade);
            shapes.push(Item { key, shape, paint, depth, opacity: 1.0, exit, is_leaving: false });
        };
        let is_close = matches!(dot.route, Route::Arc(..) | Route::FromApp(_));
        let color = if matches!(dot.content, Content::NoAddress | Content::Rejected) {
            Color::Broken
        } else if dot.is_slow {
            Color::Warn
        } else {
            Color::Kv
        };
        let ground =
            if dot.is_slow { Paint::tinted(color, Stroke::Thick) } else { Paint::fill(color) };
        let label = words::message(dot.content, ways.has_indexes && is_close, lang);
        if let (Some(label), 1..) = (label, words_left) {
            if !dot.is_waiting() {
                words_left -= 1;
            }
            let font = Font::small(if dot.is_slow { color } else { Color::Paper }).bold();
            let width = (width_in_ems(&label, true) * font.ems + 0.9) * em;
            add(Shape::Box(Area::around(at, width, 1.3 * em), 0.65 * em), ground);
            add(font.text(&label, at, em), Paint::fill(font.color));
        } else if let Content::Entries(_) = dot.content {
            let width = if is_close { 1.4 * em } else { 0.75 * em };
            add(Shape::Box(Area::around(at, width, 0.55 * width), 0.14 * width), ground);
        } else {
            add(Shape::Glyph(Glyph::Circle, at, 0.24 * em), Paint::fill(color));
        }
        let curve = curve.map(|(x, y)| (x + ways.corner.0, y + ways.corner.1));
        let Dot { id, leg, progress, .. } = *dot;
        messages.push(Message { side, id, shapes, leg, curve, progress });
    }
}
