//! Messages on their way: a write is a block, a vote is a word, and the others are dots.

use sim::traffic::Content;
use view::Lang;
use view::picture::{Dot, Layout, Route};
use view::scene::Layer;

use super::item::{Area, Color, Depth, Exit, Glyph, Item, Key, Paint, Point, Shape, Stroke};
use super::movement::along;
use super::opened::{self, Body};
use super::pen::{Font, Pen, straight, width_in_ems};
use super::{application, caches, rows, words};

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

/// Adds the shapes of one panel's messages.
pub(super) fn draw(items: &mut Vec<Item>, ways: &Ways, dots: &[Dot], lang: Lang) {
    let em = ways.em;
    let mut add = |shape: Shape, paint: Paint| {
        let key = Key { side: ways.side, part: "message", ids: (items.len() as u64, 0) };
        let (shape, depth) = (shape.moved(ways.corner), Depth::Label);
        items.push(Item {
            key,
            shape,
            paint,
            depth,
            opacity: 1.0,
            exit: Exit::Fade,
            is_leaving: false,
        });
    };
    // More words than this at once cannot be read.
    let mut words_left = 4;
    for dot in dots {
        let Some(curve) = ways.curve(dot.route) else { continue };
        let at = along(curve, dot.progress);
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
            words_left -= 1;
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
    }
}
