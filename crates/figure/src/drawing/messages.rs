//! Messages: dots while the picture moves, and arrows while it does not.

use sim::traffic::Content;
use view::picture::{Dot, Route};
use yew::{Html, classes, html};

use super::pen::{Area, Pen, circle, path, px, ring};
use super::{opened, words};

pub(super) fn draw(pen: &Pen<'_>, moving: Option<&[Dot]>) -> Html {
    let (mut shapes, mut labels) = (Vec::new(), Vec::new());
    // Of equal messages only one is named: that on the highest arc, which has the most room.
    let mut dots = moving.unwrap_or(&pen.picture.arrows).to_vec();
    dots.sort_by_key(|dot| position(pen, dot.route, 0.5).1 as u32);
    let mut taken: Vec<(Area, Content)> = Vec::new();
    for dot in &dots {
        let ((x, y), way) = (position(pen, dot.route, dot.progress), direction(dot.route));
        let tone = tone_class(dot.content);
        if dot.content == Content::Snapshot {
            let (x, y) = position(pen, dot.route, 1.0);
            labels.push(ring("p-ring p-message", x, y, 0.85 * pen.em, dot.progress));
        }
        if let Some(text) = label(pen, dot) {
            // Low arcs would carry the label across the marks.
            let opened =
                pen.picture.opened.as_ref().filter(|_| matches!(dot.route, Route::Arc(..)));
            let lowest = opened.map_or(y, |opened| opened.row.band.top - 0.6 * pen.em);
            let area = pen.pill_area(x, y.min(lowest), &text);
            if taken.iter().all(|(other, said)| !area.overlaps(*other) && *said != dot.content) {
                taken.push((area, dot.content));
                labels.push(pen.pill(tone, area, &text));
                continue;
            }
        }
        let is_heartbeat = matches!(dot.content, Content::Heartbeat | Content::HeartbeatResponse);
        shapes.push(match moving {
            Some(_) => {
                let size = if dot.content == Content::Snapshot { 0.5 } else { 0.29 };
                let radius = if is_heartbeat { 0.18 } else { size } * pen.em;
                circle(classes!("p-dot", tone), x, y, radius)
            }
            None => path(classes!("p-arrow", tone), arrow(x, y, way, 0.28 * pen.em)),
        });
    }
    html! { <g class="p-inert" aria-hidden="true"><g>{ for shapes }</g><g>{ for labels }</g></g> }
}

fn tone_class(content: Content) -> &'static str {
    if matches!(content, Content::NoAddress | Content::Rejected) { "p-broken" } else { "p-message" }
}

/// The name of a message of the opened Region, or of a snapshot, while it is clear of the marks.
fn label(pen: &Pen<'_>, dot: &Dot) -> Option<String> {
    let is_named = matches!(dot.route, Route::Arc(..))
        || dot.content == Content::Snapshot && 9.0 * pen.em < pen.layout.column;
    if !is_named || !(0.15..0.85).contains(&dot.progress) {
        return None;
    }
    let name = words::message(dot.content, pen.lang)?;
    Some(if direction(dot.route).0 < 0.0 { format!("← {name}") } else { format!("{name} →") })
}

fn position(pen: &Pen<'_>, route: Route, progress: f64) -> (f64, f64) {
    let (layout, network) = (pen.layout, pen.layout.network);
    let between = |from, to| layout.x(from) + progress * (layout.x(to) - layout.x(from));
    match route {
        Route::ToPd(from) => (layout.x(from), network.bottom() - progress * network.height),
        Route::FromPd(to) => (layout.x(to), network.top + progress * network.height),
        Route::Row(from, to, y) => (between(from, to), y),
        Route::Arc(from, to) => {
            let height = 4.0 * progress * (1.0 - progress) * opened::rise(pen, from, to);
            (between(from, to), layout.opened_y() - height)
        }
    }
}

fn direction(route: Route) -> (f64, f64) {
    match route {
        Route::ToPd(_) => (0.0, -1.0),
        Route::FromPd(_) => (0.0, 1.0),
        Route::Row(from, to, _) | Route::Arc(from, to) => (if from < to { 1.0 } else { -1.0 }, 0.0),
    }
}

/// A triangle that points in a direction.
fn arrow(x: f64, y: f64, (dx, dy): (f64, f64), size: f64) -> String {
    let corner = |along: f64, across: f64| {
        let (x, y) = (x + size * (along * dx + across * dy), y + size * (along * dy + across * dx));
        format!("{} {}", px(x), px(y))
    };
    format!("M{}L{} {}z", corner(1.0, 0.0), corner(-1.0, 1.0), corner(-1.0, -1.0))
}
