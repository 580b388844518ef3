//! Draws the distance *Key ranges*: the axis of a table's rows, and below it a *lane* for PD and
//! for each store. `bars.rs` draws the Regions in the lanes, `footer.rs` counts what has no room,
//! and `words.rs` has the labels.
//!
//! Lengths are multiples of `em`, the text size. *Wordings* are alternative texts, longest first.

mod bars;
mod footer;
mod words;

use sim::fault::Node;
use text::text;
use view::EntityRef;
use view::picture::{Band, ClickTarget, Column, CutLabel, KeyRanges, Part, Presence, Span};
use view::scene::Omission;

use super::canvas::item::{Area, Color, ControlRole, Depth, Paint, Stroke};
use super::canvas::pen::{Font, Pen, equal_ranges};
use super::cards::stores::{self, card_id};
use super::pd_bar::{pd, pd_labels};
pub(super) use words::{describe, describe_bar};

/// The corner radius of a lane, in ems.
const LANE_ROUNDING: f64 = 0.55;

/// The least width of a switch with its margins, in ems.
const SWITCH_WIDTH: f64 = 2.4;

/// The height in which two lines of small text fit, in ems.
const TWO_LINES: f64 = 1.95;

pub(super) fn draw(pen: &mut Pen<'_>, ranges: &KeyRanges) {
    draw_axis(pen, ranges);
    if !pen.omits(Omission::Pd) {
        draw_pd_lane(pen, ranges);
    }
    for (first, last) in equal_ranges(&pen.panel.columns, |column| column.zone.clone()) {
        let weight = pen.shared_weight((first..=last).map(Part::Card));
        pen.with_weight(weight, |pen| draw_zone(pen, ranges, first, last));
    }

    // The first fault that has no room in its lane goes into the footer.
    let mut fault_without_room = None;
    for ((index, column, span), lane) in pen.cards().zip(&ranges.lanes) {
        if pen.omits_card(column) {
            continue;
        }
        let band = inset(lane.band, (0.06 * lane.band.height).min(0.17 * pen.em));
        let is_status_drawn = pen
            .draw_part(Part::Card(index), |pen| draw_store_lane(pen, index, Area::new(span, band)));
        if !is_status_drawn
            && fault_without_room.is_none()
            && words::fault(column, pen.naming()).is_some()
        {
            fault_without_room = Some(column);
        }
        for bar in &lane.bars {
            let holder = Node::Store(column.stores[0]);
            let part = Part::Bar { column: Some(index), start: bar.parts.start };
            pen.draw_part(part, |pen| bars::draw(pen, ranges, bar, holder, band, column.is_dark()));
        }
    }
    footer::draw(pen, ranges, fault_without_room);
}

/// `band` without a `margin` at its top and its bottom.
fn inset(band: Band, margin: f64) -> Band {
    Band { top: band.top + margin, height: band.height - 2.0 * margin }
}

/// Draws the table's name, which opens its menu, and the row of each cut.
fn draw_axis(pen: &mut Pen<'_>, ranges: &KeyRanges) {
    let Pen { em, layout, lang, .. } = *pen;
    // Without PD's lane, the axis would be far from the bars that it labels.
    let first_lane = if pen.omits(Omission::Pd) { layout.body } else { layout.pd };
    let y = first_lane.top - layout.pd_caption.height + 0.45 * em;
    let (table, name) = &ranges.table;
    let font = Font::small(Color::Ink).bold().align_left();
    let wordings = words::table_title(name, lang);
    let title = pen.fitting_or_ellipsized(&wordings, font, layout.gutter.width - 0.3 * em);
    pen.draw_text(("range-table", 0, 0), &title, (layout.gutter.left, y), font);
    let span = Span { left: layout.gutter.left, width: pen.text_width(&title, font) };
    let area = Area::centered_at((span.middle(), y), span.width + 0.3 * em, 1.7 * em);
    let target = ClickTarget::Entity(EntityRef::Table(*table));
    pen.add_control(ControlRole::Button, target, wordings[0].clone(), area);

    let last = ranges.cuts.len() - 1;
    for (index, cut) in ranges.cuts.iter().enumerate() {
        let Some(label) = words::cut(*cut, lang) else { continue };
        let x = ranges.span_of(&(index..index)).left;
        let font = match index {
            0 => Font::small(Color::Soft).align_left(),
            _ if index == last => Font::small(Color::Soft).align_right(),
            _ => Font::small(Color::Soft),
        };
        // With its place in its key, a label fades instead of moving.
        let place = x as u64;
        pen.draw_text(("cut", place, 0), &label, (x, y), font);
        if matches!(cut, CutLabel::Row(_)) {
            let paint = Paint::outline(Color::Dim, Stroke::Thin);
            pen.draw_line(("cut", place, 1), (x, y + 0.55 * em), (x, first_lane.top), paint);
        }
    }
}

fn draw_pd_lane(pen: &mut Pen<'_>, ranges: &KeyRanges) {
    let Pen { em, layout, lang, .. } = *pen;
    let outage = pd::draw_background(pen, Area::new(layout.content, layout.pd));
    let label = pd_labels::describe_pd(pen.panel, lang);
    let gutter = Area::new(layout.gutter, layout.pd);
    pen.add_control(ControlRole::Button, ClickTarget::Entity(EntityRef::Pd), label, gutter);

    let y = layout.pd.middle();
    let position = (layout.content.left + name_margin(pen), y);
    if let Some(outage) = outage {
        let font = Font::normal(Color::OnDark).bold().align_left();
        pen.draw_text(("pd", 0, 1), "PD", position, font);
        pd::draw_outage(pen, outage, (ranges.span.middle(), y));
        return;
    }
    let font = Font::normal(Color::Ink).bold().align_left();
    let wordings = [text!(lang, "ranges-pd-lists"), "PD".to_owned()];
    pen.draw_first_fitting(("pd", 0, 1), &wordings, position, font, layout.gutter.width - 0.5 * em);
    for bar in &ranges.pd_bars {
        let part = Part::Bar { column: None, start: bar.parts.start };
        pen.draw_part(part, |pen| bars::draw(pen, ranges, bar, Node::Pd, layout.pd, false));
    }
    pd::draw_remark(pen);
}

/// The space between a lane's left edge and its name.
fn name_margin(pen: &Pen<'_>) -> f64 {
    0.06 * (pen.layout.gutter.width - pen.layout.zone_padding)
}

/// Draws the zone of the lanes `first..=last` behind them, with its name on their left.
fn draw_zone(pen: &mut Pen<'_>, ranges: &KeyRanges, first: usize, last: usize) {
    let Pen { em, layout, lang, panel, .. } = *pen;
    let column = &panel.columns[first];
    if column.zone.is_empty() || pen.omits_cards(&panel.columns[first..=last]) {
        return;
    }
    let band = inset(ranges.lanes[first].band.through(ranges.lanes[last].band), 0.03 * em);
    let paint = Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Sunk);
    let id = card_id(column);
    pen.draw_rect(("zone", id, 0), Depth::Zone, Area::new(layout.content, band), 0.7, paint);

    let font = Font::small(Color::Soft).bold();
    let span = Span { left: layout.content.left, width: layout.zone_padding };
    if span.width < em {
        return;
    }
    let name = pen.ellipsized(&column.zone, font, span.width - 0.2 * em);
    pen.draw_text(("zone-name", id, 0), &name, (span.middle(), band.middle()), font);
    // A lane that all stores of the zone share has the same button.
    let stores = &ranges.lanes[first].zone_stores;
    if stores.len() == 1 || stores.len() > column.stores.len() {
        let label = view::words::names::frame_name(&column.zone_label, &column.zone, lang);
        let target = ClickTarget::Stores(stores.clone());
        pen.add_control(ControlRole::Button, target, label, Area::new(span, band));
    }
}

/// Draws a store's lane with its name and switch. Returns whether its status has found room.
fn draw_store_lane(pen: &mut Pen<'_>, index: usize, area: Area) -> bool {
    let Pen { em, layout, panel, .. } = *pen;
    let column = &panel.columns[index];
    let id = card_id(column);
    let is_deployed = column.presence == Presence::Deployed;
    let paint = if is_deployed {
        stores::card_paint(pen, column)
    } else {
        Paint::outline(Color::Dim, Stroke::Dashed)
    };
    pen.draw_rect(("card", id, 0), Depth::Card, area, LANE_ROUNDING, paint);
    if column.presence == Presence::Absent {
        return true;
    }

    let width = (SWITCH_WIDTH * em).max(0.27 * (layout.gutter.width - layout.zone_padding));
    let switch = Span { left: layout.gutter.right() - width, width };
    let name_span = Span { left: area.span.left, width: switch.left - area.span.left };
    let left = area.span.left + name_margin(pen);
    let max_width = switch.left - left;
    let mut y = area.band.middle();

    // The status takes a second line below the name.
    let mut is_status_drawn = false;
    if let Some((color, wordings)) = words::status(column, pen.naming())
        && area.band.height >= TWO_LINES * em
    {
        let font = Font::small_label(pen.color_on_card(index, color)).align_left();
        let position = (left, y + 0.5 * em);
        is_status_drawn =
            pen.draw_first_fitting(("sign", id, 1), &wordings, position, font, max_width);
    }
    if is_status_drawn {
        y -= 0.48 * em;
    }

    draw_name(pen, column, (left, y), stores::text_color(pen, index), max_width);
    stores::add_store_button(pen, column, Area::new(name_span, area.band));
    if is_deployed {
        stores::draw_switch(pen, column, (switch.middle(), area.band.middle()), switch);
    }
    is_status_drawn
}

/// Draws as much of a store's name as fits. All lanes use the same font.
fn draw_name(pen: &mut Pen<'_>, column: &Column, position: (f64, f64), color: Color, width: f64) {
    let is_wide = width >= 6.0 * pen.em;
    let font = if is_wide { Font::normal(color) } else { Font::small(color) }.bold().align_left();
    let mut wordings = vec![column.name(), column.engine_and_id(), column.id_label()];
    if column.stores.len() > 1 {
        wordings.push(format!("×{}", column.stores.len()));
    }
    let max_width = width + 0.15 * pen.em;
    let name = if column.has_own_name() {
        pen.shortened_name(&column.name(), font, max_width)
    } else {
        pen.fitting_or_ellipsized(&wordings, font, max_width)
    };
    pen.draw_text(("name", card_id(column), 0), &name, position, font);
    let name_width = pen.text_width(&name, font);
    let (left, y) = position;
    if stores::shows_menu_arrows(pen) && name_width + stores::MENU_ARROW_WIDTH * pen.em <= width {
        stores::draw_menu_arrow(pen, column, (left + name_width, y), color);
    }
}
