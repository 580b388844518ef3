//! Between PD and the stores: their links, faulty links between stores, and an address lookup.

use text::text;
use view::picture::{CacheState, Column, ColumnLink, Lookup};
use view::state::links::LinkFault;
use view::words::phrases;
use yew::{Html, classes};

use super::pen::{Area, Pen, group, path, px};
use super::words;

pub(super) fn draw(pen: &Pen<'_>) -> Html {
    let (picture, layout, band) = (pen.picture, pen.layout, pen.layout.network);
    let mut parts = Vec::new();
    for (at, column) in picture.columns.iter().enumerate() {
        if column.is_running || column.owes_report {
            let line = format!("M{} {}v{}", px(layout.x(at)), px(band.top), px(band.height));
            parts.push(path(pd_link_class(column), line));
        }
    }
    let mut labels = Vec::from_iter(picture.lookup.as_ref().map(|one| lookup(pen, one)));
    for links in picture.links.chunk_by(|a, b| a.fault == b.fault) {
        let tone = fault_class(links[0].fault);
        let ends = |link: &ColumnLink| {
            let inset = layout.card() / 4.0;
            (layout.x(link.ends.0) + inset, layout.x(link.ends.1) - inset)
        };
        // All links with one fault share a line, so that many of them make no tangle.
        let bend = layout.card() / 4.0;
        let (low, high) = (px(band.bottom()), px(band.middle()));
        let bridge = |(from, to): (f64, f64)| {
            let [from, up, down, to] = [from, from + bend, to - bend, to].map(px);
            format!("M{from} {low}Q{from} {high} {up} {high}H{down}Q{to} {high} {to} {low}")
        };
        parts.push(path(classes!("p-link", tone), links.iter().map(ends).map(bridge).collect()));
        let shortest = links.iter().min_by_key(|link| link.ends.1 - link.ends.0);
        let ((from, to), text) =
            (ends(shortest.unwrap_or(&links[0])), words::link(links[0].fault, pen.lang));
        let area = pen.pill_area(f64::midpoint(from, to), band.middle(), &text);
        if labels.iter().all(|(_, other, _)| !area.overlaps(*other)) {
            labels.push((tone, area, text));
        }
    }
    parts.extend(labels.iter().map(|(tone, area, text)| pen.pill(tone, *area, text)));
    group("p-inert", parts)
}

fn fault_class(fault: LinkFault) -> &'static str {
    if fault == LinkFault::Cut { "p-broken" } else { "p-warn" }
}

fn pd_link_class(column: &Column) -> yew::Classes {
    let is_retrying = column.cache.iter().any(|one| matches!(one.state, CacheState::Retrying(_)));
    match column.pd_link {
        Some(fault) => classes!("p-dashed", fault_class(fault)),
        None if column.owes_report => classes!("p-dashed", "p-message"),
        None if is_retrying => classes!("p-ring", "p-broken"),
        None => classes!("p-rule"),
    }
}

/// The label of a lookup, on the link of the store that asks.
fn lookup(pen: &Pen<'_>, lookup: &Lookup) -> (&'static str, Area, String) {
    let (tone, answer) = match &lookup.answer {
        Ok(address) => ("p-message", address.clone()),
        Err(error) => {
            let error = phrases::resolve_error(Some(*error), pen.lang);
            let tone = if lookup.logged < lookup.failures { "p-warn" } else { "p-broken" };
            (tone, format!("{error} × {}", lookup.failures))
        }
    };
    let text = text!(pen.lang, "picture-lookup", store = lookup.target, answer);
    let counted = text!(pen.lang, "picture-lookup-logged", lookup = text, lines = lookup.logged);
    let long = if lookup.answer.is_err() { &counted } else { &text };
    let text = pen.fit(&[long, &text], pen.layout.width - 2.0 * pen.em);
    let (x, y) = (pen.layout.x(lookup.column), pen.layout.network.middle());
    (tone, pen.pill_area(x, y, &text), text)
}
