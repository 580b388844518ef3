//! The stores: a card each, with its name and switch, and the zones below.

use text::text;
use view::EntityRef;
use view::picture::{Band, Column, Target};
use view::state::cluster_view::Space;
use view::words::marks::store_mark;
use yew::{Html, classes};

use super::pen::{Area, Control, Pen, circle, group, horizontal, rect, runs};
use super::words;

pub(super) fn draw(pen: &Pen<'_>) -> Html {
    let columns = &pen.picture.columns;
    let cards = columns.iter().enumerate().map(|(at, column)| card(pen, at, column));
    let zones = runs(columns, |column| column.zone.clone()).into_iter();
    let zones = zones.filter(|(first, _)| !columns[*first].zone.is_empty());
    group("", [group("", cards), group("", zones.map(|(first, last)| zone(pen, first, last)))])
}

fn card(pen: &Pen<'_>, at: usize, column: &Column) -> Html {
    let (layout, em, heads) = (pen.layout, pen.em, pen.layout.heads);
    let area = pen.cards(at, at, Band { height: layout.caches.bottom() - heads.top, ..heads });
    let class = classes!("p-card", (!column.is_running).then_some("p-off"));
    let radius = (0.55 * em).min(area.width / 5.0);
    let lower = Band { top: heads.bottom() - 1.75 * em, height: (1.75 * em).max(24.0) };
    let upper = Area { band: Band { height: lower.top - heads.top, ..heads }, ..area };
    let (behind, target, below) = match column.stores[..] {
        [store] => {
            let area = Area { band: lower, ..area };
            (Html::default(), Target::Entity(EntityRef::Store(store)), switch(pen, column, area))
        }
        _ => {
            let behind = Area::around(area.middle(), heads.top + 6.0, area.width - 8.0, 20.0);
            let host = pen.fit(&[&column.host, ""], area.width);
            let host =
                pen.text("p-small p-soft p-middle", area.middle(), lower.top + 0.7 * em, &host);
            (rect(class.clone(), behind, radius), Target::Stores(column.stores.clone()), host)
        }
    };
    let label = words::store_in_full(column, pen.lang);
    let name = pen.control(Control::Button, &target, &label, upper, name(pen, column, upper));
    group(
        "",
        [
            behind,
            rect(class, area, radius),
            disk(pen, column, area),
            name,
            below,
            fault(pen, column, area),
        ],
    )
}

fn name(pen: &Pen<'_>, column: &Column, area: Area) -> Html {
    let (x, top, em) = (area.middle(), area.band.top, pen.em);
    let tone = (!column.is_running).then_some("p-soft");
    let class = classes!("p-small", "p-strong", "p-middle", tone);
    let (engine, number) = (column.engine.name(), words::store_number(column));
    if !pen.layout.is_narrow {
        let name = pen.fit(&[&words::store(column), &number], area.width);
        return pen.text(class, x, top + em, &name);
    }
    // The class of the engine makes it a fifth smaller than `fit` assumes.
    let engine = pen.fit(&[engine, engine.trim_start_matches("Ti")], area.width * 1.2);
    let engine = pen.text("p-tiny p-soft p-middle", x, top + 0.65 * em, &engine);
    group("", [engine, pen.text(class, x, top + 1.7 * em, &pen.fit(&[&number], area.width))])
}

fn switch(pen: &Pen<'_>, column: &Column, area: Area) -> Html {
    let width = (2.3 * pen.em).min(area.width - 5.0);
    let (x, y, height) = (area.middle(), area.band.top + 0.8 * pen.em, 0.54 * width);
    let side = if column.is_running { 1.0 } else { -1.0 };
    let parts = [
        rect("", Area::around(x, y, width, height), height / 2.0),
        circle("", x + side * (width - height) / 2.0, y, 0.36 * height),
    ];
    let shape = group(classes!("p-switch", column.is_running.then_some("p-on")), parts);
    let (control, target) = (Control::Switch(column.is_running), Target::Switch(column.stores[0]));
    pen.control(control, &target, &words::store(column), area, shape)
}

/// How full the disk is: a gauge along the edge of the card, and the figure where there is room.
fn disk(pen: &Pen<'_>, column: &Column, card: Area) -> Html {
    let (em, percent) = (pen.em, column.disk_percent);
    if pen.picture.columns.iter().all(|column| column.disk_percent == 0) {
        return Html::default();
    }
    let tone = match column.space {
        Space::Enough => "p-soft",
        Space::Low => "p-warn",
        Space::Full => "p-broken",
    };
    let (top, bottom) = (pen.layout.heads.bottom(), pen.layout.rows.bottom() - 0.3 * em);
    let bar = |tone, share: f64| {
        let height = share * (bottom - top);
        let band = Band { top: bottom - height, height };
        rect(classes!("p-mark", tone), Area { left: card.left + 2.5, width: 0.3 * em, band }, 2.0)
    };
    let (long, short) = (text!(pen.lang, "picture-disk", percent), format!("{percent}%"));
    let figure = match column.space {
        Space::Low | Space::Full if column.faults.is_empty() => {
            badge(pen, tone, &[&long, &short, "!"], card)
        }
        Space::Enough | Space::Low | Space::Full => {
            let text = pen.fit(&[&long, &short, ""], 1.2 * (card.width / 2.0 - 1.4 * em).max(0.0));
            pen.text(classes!("p-tiny", tone), card.left + 3.0, top - 0.9 * em, &text)
        }
    };
    group("p-inert", [bar("p-faint", 1.0), bar(tone, percent as f64 / 100.0), figure])
}

/// The worst fault of the machine, as a label on top of the card.
fn fault(pen: &Pen<'_>, column: &Column, card: Area) -> Html {
    let Some(fault) = column.faults.first() else { return Html::default() };
    let full = store_mark(*fault, pen.lang);
    let brief = full.split(" (").next().unwrap_or_default();
    badge(pen, "p-warn", &[&full, brief, "!"], card)
}

fn badge(pen: &Pen<'_>, tone: &'static str, wordings: &[&str], card: Area) -> Html {
    let text = pen.fit(wordings, pen.layout.column - 1.2 * pen.em);
    pen.pill(tone, pen.pill_area(card.middle(), card.band.top - 0.55 * pen.em, &text), &text)
}

fn zone(pen: &Pen<'_>, first: usize, last: usize) -> Html {
    let columns = &pen.picture.columns[first..=last];
    let (area, name) = (pen.cards(first, last, pen.layout.zones), &columns[0].zone);
    let label = match columns.iter().any(|column| column.is_running) {
        true => text!(pen.lang, "picture-zone", name),
        false => text!(pen.lang, "picture-zone-stopped", name),
    };
    let (top, shown) = (area.band.top, pen.fit(&[&label, name], area.width));
    let parts = [
        horizontal("p-edge", area.left, area.right(), top + 0.35 * pen.em),
        pen.text("p-small p-soft p-middle", area.middle(), top + pen.em, &shown),
    ];
    let stores = columns.iter().flat_map(|column| column.stores.iter().copied()).collect();
    pen.control(Control::Button, &Target::Stores(stores), &label, area, group("", parts))
}
