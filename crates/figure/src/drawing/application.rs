//! The application in a close view: what its users feel, and the way of its writes to the leader.

use text::text;
use view::EntityRef;
use view::picture::{Band, Layout, Mark, Opened, Span, Target};
use view::scene::Grade;

use super::item::{Area, Color, Depth, Paint, Point, Role, Shape, Stroke};
use super::opened::{self, Body};
use super::pen::{Font, Pen, straight};
use super::words;

pub(super) fn draw(pen: &mut Pen<'_>) {
    let body = Body::of(pen);
    let (Some(opened), Some(area)) = (&pen.panel.opened, area(pen, body)) else { return };
    let (em, name, states) = (pen.em, pen.lang.text("picture-app"), states(pen, opened));
    let can_write = states[0].0 == Color::Whole;
    let paint = if can_write {
        Paint::line(Color::Line, Stroke::Thin).over(Color::Paper)
    } else {
        Paint::tinted(Color::Broken, Stroke::Thin)
    };
    pen.rect(("app", 0, 0), Depth::Mark, area, 0.65, paint);
    if let Some((table, _)) = opened.table.tables.first() {
        let all = Vec::from_iter(states.iter().map(|(_, state)| state.clone()));
        let label = format!("{name}: {}", pen.lang.list(&all));
        pen.control(Role::Button, Target::Entity(EntityRef::Table(*table)), label, area);
    }
    if can_write && let Some(leader) = opened.row.members.iter().find(|it| it.mark == Mark::Leader)
    {
        let way = Shape::Curve(way(area, pen.layout, body, leader.column));
        pen.add(("app-link", 0, 0), Depth::Line, way, Paint::line(Color::Kv, Stroke::Thin));
    }

    let (x, y) = area.center();
    if pen.layout.gutter.width == 0.0 {
        let (color, words) = in_one_line(pen, opened);
        pen.write(("app", 0, 2), &words, (x, y), Font::small(color).bold());
        return;
    }
    let top = y - states.len() as f64 * Layout::LINE * em / 2.0;
    pen.write(("app", 0, 1), name, (x, top), Font::normal(Color::Ink).bold());
    for (at, (color, state)) in states.iter().enumerate() {
        let y = top + (at + 1) as f64 * Layout::LINE * em;
        pen.write(("app", at as u64, 2), state, (x, y), Font::small(*color).bold());
    }
    notes(pen, opened, area, body);
}

/// Whether writes work, and then whether analytics do, if the table has them.
fn states(pen: &Pen<'_>, opened: &Opened) -> Vec<(Color, String)> {
    let state = |works: bool, name, failure| match works {
        true => (Color::Whole, format!("✓ {}", pen.lang.text(name))),
        false => (Color::Broken, pen.lang.text(failure).to_owned()),
    };
    let can_write = opened.row.accepts_writes && pen.panel.has_timestamps;
    let mut states = vec![state(can_write, "picture-writes", "picture-writes-fail")];
    if let Some(works) = opened.serves_analytics {
        states.push(state(works, "picture-analytics", "picture-analytics-fail"));
    }
    states
}

/// The name with the first failure, for a panel without a gutter.
fn in_one_line(pen: &Pen<'_>, opened: &Opened) -> (Color, String) {
    match states(pen, opened).into_iter().find(|(color, _)| *color == Color::Broken) {
        Some((color, state)) => (color, text!(pen.lang, "picture-app-state", state)),
        None => (Color::Whole, format!("{} ✓", pen.lang.text("picture-app"))),
    }
}

/// The box of the application, if the panel has one.
pub(super) fn area(pen: &Pen<'_>, body: Body) -> Option<Area> {
    let (em, layout, opened) = (pen.em, pen.layout, pen.panel.opened.as_ref()?);
    if layout.gutter.width > 0.0 {
        let span = Span { left: layout.gutter.left, width: layout.gutter.width - 1.6 * em };
        let padding = (0.36 * layout.body.height - 2.4 * em).clamp(0.45 * em, 1.3 * em);
        let height = (1 + states(pen, opened).len()) as f64 * Layout::LINE * em + padding;
        // A high box in a low panel must not reach into PD's stripe.
        let y = body.mark_y.max(layout.lane.top + 0.4 * em + height / 2.0);
        return Some(Area::around((span.middle(), y), span.width, height));
    }
    if pen.is_contrast() || layout.lane.height <= 3.0 * em || pen.panel.pd.is_some() {
        return None;
    }
    let width = pen.width(&in_one_line(pen, opened).1, Font::small(Color::Ink).bold()) + 0.9 * em;
    let band = Band { top: layout.lane.top + 0.6 * em, height: 1.4 * em };
    Some(Area::new(Span { left: layout.content.left + 0.3 * em, width }, band))
}

/// The way of a write from the application to the leader.
pub(super) fn way(app: Area, layout: &Layout, body: Body, leader: usize) -> [Point; 3] {
    let x = layout.cards[leader].middle();
    if layout.gutter.width == 0.0 {
        let start = (app.span.middle(), app.band.bottom());
        return [start, (x, start.1), (x, body.mark_y - body.radius)];
    }
    let (start, end) = ((app.span.right(), body.mark_y), (x - 1.15 * body.radius, body.mark_y));
    if leader == 0 {
        return straight(start, end);
    }
    // The way leads over the stores in between.
    let apex = (layout.lane.top + 0.4 * layout.lane.height).max(body.mark_y - 3.0 * body.radius);
    let (start, end) = ((app.span.middle(), app.band.top), (x, body.mark_y - body.radius));
    [start, (f64::midpoint(start.0, end.0), 2.0 * apex - end.1), end]
}

/// Below the box: the Region's name, and whatever else is wrong with its table.
fn notes(pen: &mut Pen<'_>, opened: &Opened, area: Area, body: Body) {
    let (em, lang) = (pen.em, pen.lang);
    let mut lines = Vec::new();
    if !pen.picture.scene.has_two_lists() {
        lines.push((Font::small(Color::Soft), vec![words::regions(&opened.row, lang)]));
        let shows_losses = opened::lost_with(pen, opened, body).is_none();
        for status in words::status(&opened.table, shows_losses, lang).into_iter().skip(1) {
            if status.grade != Grade::Good {
                lines.push((Font::small(status.grade.into()).bold(), status.wordings));
            }
        }
    }
    // The address caches have their name in the gutter too.
    let below = if pen.layout.caches.height > 0.0 { pen.layout.caches } else { pen.layout.names };
    for (at, (font, wordings)) in lines.iter().enumerate() {
        let y = area.band.bottom() + (0.85 + at as f64 * Layout::LINE) * em;
        if y < below.top - 0.8 * em {
            let (name, room) = (("app-note", at as u64, 0), area.span.width + em);
            pen.write_fitting(name, wordings, (area.span.middle(), y), *font, room);
        }
    }
}
