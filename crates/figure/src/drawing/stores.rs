//! Zones and stores: their cards, names, switches, faults and disks, and the tears of a partition.

use text::text;
use view::EntityRef;
use view::picture::{Band, Column, Layout, NameLayout, Sign, Span, Target};
use view::scene::Layer;
use view::state::cluster_view::Space;

use super::item::{Area, Color, Depth, Glyph, Paint, Point, Role, Shape, Stroke};
use super::pen::{Font, Pen, runs};
use super::words;

pub(super) fn draw(pen: &mut Pen<'_>) {
    let mut dark_zones = vec![false; pen.panel.columns.len()];
    if pen.layout.zone_padding > 0.0 {
        for (first, last) in runs(&pen.panel.columns, |column| column.zone.clone()) {
            dark_zones[first..=last].fill(zone(pen, first, last));
        }
    }
    for (at, column, span) in pen.cards() {
        card(pen, column, span, dark_zones[at]);
        if column.is_lost_zone {
            lost_zone(pen, column, span);
        } else {
            name(pen, at, span);
            disk(pen, at, span);
            counts(pen, at, span);
        }
        sign(pen, at, span);
    }
    tears(pen);
}

/// The key of a card. A fold has that of its first store, so that this card grows into the fold.
fn id(column: &Column) -> u64 {
    column.stores[0].0
}

/// Draws the ground and name of a zone. Returns whether it has gone dark.
fn zone(pen: &mut Pen<'_>, first: usize, last: usize) -> bool {
    let (layout, columns) = (pen.layout, &pen.panel.columns[first..=last]);
    if columns[0].zone.is_empty() || columns[0].is_lost_zone {
        return false;
    }
    let cards = layout.cards[first].through(layout.cards[last]);
    let padding = layout.zone_padding;
    let span = Span { left: cards.left - padding, width: cards.width + 2.0 * padding };
    // In a close view the arcs between the replicas lie within the zones.
    let top = if pen.panel.opened.is_some() && !pen.is_contrast() {
        layout.lane.top + 0.4 * pen.em
    } else {
        layout.body.top - padding.min(0.3 * pen.em)
    };
    let band = Band { top, height: layout.zones.bottom() - top };
    let is_dark = columns.iter().all(|column| !column.is_running);
    let (ground, ink) =
        if is_dark { (Color::Dark, Color::OnDark) } else { (Color::Sunk, Color::Soft) };
    let key = id(&columns[0]);
    pen.rect(("zone", key, 0), Depth::Zone, Area::new(span, band), 0.9, Paint::fill(ground));

    let (name, font) = (&columns[0].zone, Font::small(ink).bold().at_start());
    let says_zone = pen.picture.is_of_files && name.to_lowercase().starts_with("zone");
    let full = if says_zone { name.clone() } else { text!(pen.lang, "picture-zone", name) };
    let wordings = [full.clone(), pen.clipped(name, font, cards.width)];
    let at = (cards.left + (0.35 * pen.em).min(0.03 * cards.width), layout.zones.middle());
    pen.write_fitting(("zone-name", key, 0), &wordings, at, font, cards.width);
    let stores: Vec<_> = columns.iter().flat_map(|column| column.stores.clone()).collect();
    // A zone that is one card already has that card's control.
    if columns.len() > 1 || stores.len() == 1 {
        pen.control(Role::Button, Target::Stores(stores), full, Area::new(span, layout.zones));
    }
    is_dark
}

fn card(pen: &mut Pen<'_>, column: &Column, span: Span, is_in_dark_zone: bool) {
    let is_named = !pen.picture.scene.stores.is_empty() && !column.is_dimmed;
    let has_dimmed = pen.panel.columns.iter().any(|other| other.is_dimmed && other.is_running);
    let paint = if is_in_dark_zone {
        Paint::line(Color::Dim, Stroke::Dashed).over(Color::Dark)
    } else if !column.is_running {
        Paint::fill(Color::Dark)
    } else if column.signs.contains(&Sign::CutOff) {
        Paint::line(Color::Broken, Stroke::Thick).over(Color::Paper)
    } else if is_named && has_dimmed {
        Paint::line(Color::Ink, Stroke::Thick).over(Color::Paper)
    } else {
        Paint::line(Color::Line, Stroke::Thin).over(Color::Paper)
    };
    let area = Area::new(span, pen.layout.card_band());
    pen.rect(("card", id(column), 0), Depth::Card, area, 0.65, paint);
}

/// A folded zone has its name, and one switch for all its stores.
fn lost_zone(pen: &mut Pen<'_>, column: &Column, span: Span) {
    let (em, layout) = (pen.em, pen.layout);
    let font = Font::small(Color::OnDark).bold();
    let is_off = words::can_return(column);
    let state = pen.lang.text(if is_off { "picture-zone-off" } else { "picture-zone-lost" });
    let name = pen.clipped(&column.zone, font, span.width - 0.2 * em);
    let switch_y = layout.names.bottom() - (0.5 * layout.names.height).min(1.2 * em);
    // Rows have their marks in the body, so the name stays below them.
    if pen.panel.blocks.is_empty() {
        let y = layout.body.through(layout.caches).middle();
        pen.write(("zone-name", id(column), 0), &name, (span.middle(), y - 0.6 * em), font);
        pen.write(("zone-state", id(column), 0), state, (span.middle(), y + 0.6 * em), font);
        switch(pen, column, (span.middle(), switch_y), span);
    } else if layout.name_layout == NameLayout::Beside {
        let (name_x, switch_x) = (span.left + 0.28 * span.width, span.left + 0.72 * span.width);
        if pen.width(&name, font) <= 0.45 * span.width {
            pen.write(("zone-name", id(column), 0), &name, (name_x, switch_y), font);
            switch(
                pen,
                column,
                (switch_x, switch_y),
                Span { left: span.middle(), width: span.width / 2.0 },
            );
        } else {
            pen.write(("zone-name", id(column), 0), &name, (span.middle(), layout.names.top), font);
            switch(pen, column, (span.middle(), switch_y + 0.1 * em), span);
        }
    } else {
        let y = layout.names.bottom() - 0.85 * em;
        pen.write(("zone-name", id(column), 0), &name, (span.middle(), y - 1.2 * em), font);
        switch(pen, column, (span.middle(), y), span);
    }
}

fn name(pen: &mut Pen<'_>, at: usize, span: Span) {
    let (em, layout, column) = (pen.em, pen.layout, &pen.panel.columns[at]);
    let ink = pen.on_card(at, if column.is_dimmed { Color::Soft } else { Color::Ink });
    let (font, key, names) = (Font::normal(ink).bold(), id(column), layout.names);
    let target = match column.stores[..] {
        [store] => Target::Entity(EntityRef::Store(store)),
        _ => Target::Stores(column.stores.clone()),
    };
    let label = words::store_in_full(column, pen.lang);
    // The tables of a real cluster can make its cards higher than the window.
    if pen.picture.is_of_files {
        let (wordings, top) = ([column.name(), column.number()], layout.body.top - 0.9 * em);
        let font = Font::small(Color::Ink).bold();
        pen.write_fitting(("name", key, 1), &wordings, (span.middle(), top), font, span.width);
    }
    if layout.name_layout == NameLayout::Beside {
        let margin =
            ((span.width - pen.width(&column.name(), font) - 2.3 * em) / 2.0).min(0.7 * em);
        let switch_span = Span { left: span.right() - margin - 2.2 * em, width: 2.2 * em + margin };
        pen.write(
            ("name", key, 0),
            &column.name(),
            (span.left + margin, names.middle()),
            font.at_start(),
        );
        let own = Span { left: span.left, width: switch_span.left - span.left };
        pen.control(Role::Button, target, label, Area::new(own, names));
        switch(pen, column, (switch_span.left + 1.15 * em, names.middle()), switch_span);
        return;
    }

    // The switch has the last line. Above it stands as much of the name as fits.
    let (x, switch_y, room) = (span.middle(), names.bottom() - 0.85 * em, span.width - 0.1 * em);
    let small = Font::small(ink).bold();
    let y = switch_y - 1.2 * em;
    if layout.name_layout == NameLayout::Stacked {
        let engine = [column.engine.map_or("", |engine| engine.name())];
        pen.write_fitting(("engine", key, 0), &engine, (x, y - 1.1 * em), Font::small(ink), room);
        pen.write(("name", key, 0), &pen.clipped(&column.number(), small, room), (x, y), small);
    } else if !pen.write_fitting(("name", key, 0), &[column.name()], (x, y), font, room) {
        let wordings = [column.name(), pen.clipped(&column.number(), small, room)];
        pen.write_fitting(("name", key, 0), &wordings, (x, y), small, f64::max(room, 1.5 * em));
    }
    let own = Band { top: names.top, height: y + 0.55 * em - names.top };
    pen.control(Role::Button, target, label, Area::new(span, own));
    switch(pen, column, (x, switch_y), span);
}

/// The switch of a card. Its control is as wide as `reach`, so that a finger can hit it.
fn switch(pen: &mut Pen<'_>, column: &Column, (x, y): Point, reach: Span) {
    if pen.picture.is_of_files && !words::can_return(column) {
        return;
    }
    let (em, key) = (pen.em, id(column));
    let (width, height) = ((2.1 * em).min(0.86 * reach.width), 1.1 * em);
    let travel = (width - height) / 2.0;
    let (track, knob, knob_x) = if column.is_running {
        (Paint::fill(Color::Soft), Color::Paper, x + travel)
    } else {
        (Paint::line(Color::OnDark, Stroke::Thin).over(Color::Dark), Color::OnDark, x - travel)
    };
    pen.rect(("switch", key, 0), Depth::Line, Area::around((x, y), width, height), 1.0, track);
    pen.glyph(("knob", key, 0), Glyph::Circle, (knob_x, y), 0.38 * height, Paint::fill(knob));
    let label = if column.is_lost_zone {
        text!(pen.lang, "picture-zone", name = column.zone)
    } else {
        column.name()
    };
    let band = Band { top: y - 0.65 * em, height: (1.5 * em).max(24.0) };
    let target = Target::Switch(column.stores.clone());
    pen.control(Role::Switch(column.is_running), target, label, Area::new(reach, band));
}

/// The worst fault of a store, and the count of its others.
fn sign(pen: &mut Pen<'_>, at: usize, span: Span) {
    let column = &pen.panel.columns[at];
    let Some(worst) = column.signs.first() else { return };
    let color = Color::from(worst.grade());
    let font = Font::small(color).bold();
    let mut wordings = words::sign(*worst, pen.lang);
    if column.signs.len() > 1 {
        let counted = wordings.iter().map(|it| format!("{it} +{}", column.signs.len() - 1));
        wordings = counted.chain(wordings.last().cloned()).collect();
    }
    let room = span.width - 0.35 * pen.em;
    let words = pen.fitting(&wordings, font, room).unwrap_or("!");
    let center = (span.middle(), pen.layout.signs.middle());
    let width = (pen.width(words, font) + 0.9 * pen.em).min(span.width - 0.2 * pen.em);
    let area = Area::around(center, width, 1.25 * pen.em);
    pen.rect(("sign", id(column), 0), Depth::Mark, area, 0.35, Paint::fill(color.tint()));
    pen.write(("sign", id(column), 1), words, center, font);
    if let ([store], Sign::SlowLink(_) | Sign::Unreliable) = (&column.stores[..], worst) {
        pen.control(Role::Button, Target::Link(*store), wordings[0].clone(), area);
    }
}

fn disk(pen: &mut Pen<'_>, at: usize, span: Span) {
    let (em, column, band) = (pen.em, &pen.panel.columns[at], pen.layout.disks);
    if !pen.picture.scene.layers.has(Layer::Disks) || column.signs.contains(&Sign::DiskLost) {
        return;
    }
    let color = match column.space {
        Space::Enough => Color::Soft,
        Space::Low => Color::Warn,
        Space::Full => Color::Broken,
    };
    let (key, percent, color) = (id(column), column.disk_percent, pen.on_card(at, color));
    let track = Area::around((span.middle(), band.top + 0.3 * em), 0.8 * span.width, 0.4 * em);
    let used = Span { width: track.span.width * percent.min(100) as f64 / 100.0, ..track.span };
    pen.rect(("disk", key, 0), Depth::Line, track, 0.2, Paint::fill(Color::Line));
    pen.rect(("disk", key, 1), Depth::Mark, Area::new(used, track.band), 0.2, Paint::fill(color));
    let wordings = [text!(pen.lang, "picture-disk", percent), format!("{percent}%")];
    let font =
        if column.space == Space::Enough { Font::small(color) } else { Font::small(color).bold() };
    let y = f64::midpoint(track.band.bottom(), band.bottom());
    pen.write_fitting(("disk", key, 2), &wordings, (span.middle(), y), font, span.width + 0.2 * em);
}

/// The replicas and the leaders of a card. Narrow cards have the numbers alone, and the gutter
/// names them.
fn counts(pen: &mut Pen<'_>, at: usize, span: Span) {
    let (layout, lang, column) = (pen.layout, pen.lang, &pen.panel.columns[at]);
    if layout.counts.height == 0.0 {
        return;
    }
    let has_words = layout.cards.iter().all(|card| card.width > 6.2 * pen.em);
    let lines = [
        (
            column.replicas,
            text!(lang, "picture-replicas", count = column.replicas),
            "picture-all-replicas",
        ),
        (
            column.leaders,
            text!(lang, "picture-leaders", count = column.leaders),
            "picture-all-leaders",
        ),
    ];
    let font =
        Font::small(pen.on_card(at, if column.is_dimmed { Color::Soft } else { Color::Ink }));
    for (line, (count, words, name)) in lines.into_iter().enumerate() {
        let y = layout.counts.middle() + (line as f64 - 0.5) * Layout::LINE * pen.em;
        let wordings = [words, count.to_string(), format!("{}k", count / 1_000)];
        let wordings = &wordings[usize::from(!has_words)..];
        pen.write_fitting(
            ("count", id(column), line as u64),
            wordings,
            (span.middle(), y),
            font,
            span.width,
        );
        if !has_words && pen.panel.columns[..at].iter().all(|column| column.is_lost_zone) {
            let (gutter, font) = (layout.gutter, Font::small(Color::Soft).at_start());
            pen.write_fitting(
                ("counts", 0, line as u64),
                &[lang.text(name)],
                (gutter.left, y),
                font,
                gutter.width,
            );
        }
    }
}

/// A zigzag in each gap between stores that cannot talk to each other.
fn tears(pen: &mut Pen<'_>) {
    let (columns, layout) = (&pen.panel.columns, pen.layout);
    for at in 1..columns.len() {
        if columns[at - 1].is_cut_from(&columns[at]) {
            let x = f64::midpoint(layout.cards[at - 1].right(), layout.cards[at].left);
            let band = layout.card_band();
            let area = Area::around((x, band.middle()), 0.5 * pen.em, band.height);
            let paint = Paint::line(Color::Broken, Stroke::Thick);
            pen.add(("tear", id(&columns[at]), 0), Depth::Mark, Shape::Tear(area), paint);
        }
    }
}
