//! Draws the zones and the stores' *cards*, with their names, power switches, fault badges and
//! disks, and the zigzag of a network partition.
//!
//! A `Column` is the content of a card: one store, several merged ones, or a *lost zone*, a whole
//! zone of stopped stores. *Wordings* are alternative texts, longest first. Lengths are multiples
//! of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::store::Engine;
use text::text;
use view::picture::{
    Band, ClickTarget, Column, FaultBadge, NameLayout, PanelLayout, Part, Presence, Span,
    fault_badge,
};
use view::scene::{Layer, Omission};
use view::state::cluster_view::SpaceState;
use view::state::flags::StoreFault;
use view::words::names::frame_name;
use view::{EntityRef, Lang};

use super::store_labels;
use crate::drawing::canvas::item::{
    Area, Color, ControlRole, Depth, Glyph, Paint, Point, Shape, Stroke, Weight,
};
use crate::drawing::canvas::pen::{BOX_ROUNDING, Font, MIN_CONTROL_PX, Pen, equal_ranges};

/// Draws all zones, and on them the cards.
pub(crate) fn draw(pen: &mut Pen<'_>) {
    let mut is_in_stopped_zone = vec![false; pen.panel.columns.len()];
    let shows_zones = pen.layout.zone_padding > 0.0;
    if shows_zones {
        for (first, last) in equal_ranges(&pen.panel.columns, |column| column.zone.clone()) {
            // A dark zone would show through a card that has turned gray.
            let cards = (first..=last).map(|index| pen.panel.prominence(Part::Card(index)));
            let weight = cards.min().map_or(Weight::Full, Weight::for_part);
            let is_stopped = pen.with_weight(weight, |pen| draw_zone(pen, first, last));
            is_in_stopped_zone[first..=last].fill(is_stopped);
        }
    }

    for (index, is_in_stopped_zone) in is_in_stopped_zone.into_iter().enumerate() {
        pen.draw_part(Part::Card(index), |pen| draw_store(pen, index, is_in_stopped_zone));
    }
    draw_partitions(pen);
}

/// Draws a card with all that it says about its stores.
fn draw_store(pen: &mut Pen<'_>, index: usize, is_in_stopped_zone: bool) {
    let column = &pen.panel.columns[index];
    let card = pen.layout.cards[index];
    if pen.omits_card(column) {
        return;
    }
    if column.presence != Presence::Deployed {
        draw_faint_place(pen, column, card, is_in_stopped_zone);
        return;
    }
    draw_card(pen, column, card, is_in_stopped_zone);
    if column.is_lost_zone {
        draw_lost_zone(pen, column, card);
    } else {
        draw_name_and_switch(pen, index, card);
        draw_disk(pen, index, card);
        draw_counts(pen, index, card);
        draw_undrawn_replicas(pen, index, card);
    }
    draw_fault_badge(pen, column, card, pen.layout.badges.middle());
}

/// The ID in the keys of a card's items. A merged card has that of its first store, so that the
/// store's own card is animated into it.
pub(crate) fn card_id(column: &Column) -> u64 {
    column.stores[0].0
}

/// Draws the background and the name of the zone of the columns `first..=last`. Returns whether it
/// was drawn dark, because all its stores are stopped.
fn draw_zone(pen: &mut Pen<'_>, first: usize, last: usize) -> bool {
    let Pen { em, layout, .. } = *pen;
    let columns = &pen.panel.columns[first..=last];
    // Stores without a zone get no background, and a lost zone is drawn as a card.
    if columns[0].zone.is_empty() || columns[0].is_lost_zone || pen.omits_cards(columns) {
        return false;
    }

    let cards = layout.cards[first].through(layout.cards[last]);
    let padding = layout.zone_padding;
    let span = Span { left: cards.left - padding, width: cards.width + 2.0 * padding };
    // In the close view of a Region, the zone extends upwards to contain the arcs between replicas.
    // Without a gutter, the application stands in that space, and it belongs to no zone.
    let has_gutter = layout.gutter.width > 0.0;
    let top = if pen.panel.region_detail.is_some() && !pen.is_contrast() && has_gutter {
        layout.pd_gap.top + 0.4 * em
    } else {
        layout.body.top - padding.min(0.3 * em)
    };
    let area = Area::new(span, Band { top, height: layout.zones.bottom() - top });
    // In a large cluster, the zone has more stores than cards.
    let undrawn = pen.panel.undrawn_stores.iter().filter(|store| store.zone == columns[0].zone);
    let is_stopped = columns.iter().any(Column::is_dark)
        && columns.iter().all(|column| !column.is_running)
        && undrawn.clone().all(|store| !store.is_running);
    let (background, text_color) = if is_stopped {
        (Paint::stopped(), Color::OnDark)
    } else {
        (Paint::fill(Color::Sunk), Color::Soft)
    };
    let zone_id = card_id(&columns[0]);
    pen.draw_rect(("zone", zone_id, 0), Depth::Zone, area, 0.9, background);

    let name = &columns[0].zone;
    let full_name = full_zone_name(pen, &columns[0]);

    // If the full name is too wide, the bare name is shown, cut short if necessary.
    let font = Font::small(text_color).bold().align_left();
    let wordings = [full_name.clone(), pen.ellipsized(name, font, cards.width)];
    let position = (cards.left + (0.35 * em).min(0.03 * cards.width), layout.zones.middle());
    pen.draw_first_fitting(("zone-name", zone_id, 0), &wordings, position, font, cards.width);

    // The zone's name is a button that selects its stores. A zone that is a single card of several
    // stores needs none, because that card has the same button.
    let mut stores: Vec<_> = columns.iter().flat_map(|column| column.stores.clone()).collect();
    stores.extend(undrawn.map(|store| store.id));
    if stores.len() > columns[0].stores.len() || stores.len() == 1 {
        pen.add_control(
            ControlRole::Button,
            ClickTarget::Stores(stores),
            full_name,
            Area::new(span, layout.zones),
        );
    }
    is_stopped
}

/// A zone's name with the word "Zone" before it.
fn full_zone_name(pen: &Pen<'_>, column: &Column) -> String {
    let Column { zone, zone_label, .. } = column;
    let is_real = pen.picture.is_from_files || column.own_label.is_some();
    if is_real {
        frame_title(zone_label, zone, pen.lang)
    } else {
        frame_name(zone_label, zone, pen.lang)
    }
}

/// A label with a value that a user has chosen, unless the value already begins with the label:
/// "zone-a" does not become "Zone zone-a".
pub(crate) fn frame_title(label: &str, value: &str, lang: Lang) -> String {
    let has_prefix = value.to_lowercase().starts_with(label);
    if has_prefix { value.to_owned() } else { frame_name(label, value, lang) }
}

fn draw_card(pen: &mut Pen<'_>, column: &Column, card: Span, is_in_stopped_zone: bool) {
    let paint = if is_in_stopped_zone {
        Paint::outline(Color::Dim, Stroke::Dashed).with_fill(Color::Dark)
    } else {
        card_paint(pen, column)
    };
    let area = Area::new(card, pen.layout.card_band());
    pen.draw_rect(("card", card_id(column), 0), Depth::Card, area, BOX_ROUNDING, paint);
}

/// A card's paint: dark if stopped, red if cut off, and bold if the scene singles it out.
pub(crate) fn card_paint(pen: &Pen<'_>, column: &Column) -> Paint {
    let is_in_focus = !pen.picture.scene.stores.is_empty() && !column.is_dimmed;
    // A bold outline is only useful if some running store is out of focus (dimmed) to compare with.
    let has_dimmed = pen.panel.columns.iter().any(|other| other.is_dimmed && other.is_running);
    if !column.is_running {
        Paint::stopped()
    } else if column.badges.contains(&FaultBadge::CutOff) {
        Paint::outline(Color::Broken, Stroke::Thick).with_fill(Color::Card)
    } else if is_in_focus && has_dimmed {
        Paint::outline(Color::Ink, Stroke::Thick).with_fill(Color::Card)
    } else {
        Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card)
    }
}

/// Draws the outline of a card that has no machine behind it, and so no switch. A destroyed node
/// keeps its name, which PD's lists and the logs may still mention.
fn draw_faint_place(pen: &mut Pen<'_>, column: &Column, card: Span, is_in_stopped_zone: bool) {
    let Pen { em, layout, lang, .. } = *pen;
    let area = Area::new(card, layout.card_band());
    let paint = Paint::outline(Color::Dim, Stroke::Dashed);
    pen.draw_rect(("card", card_id(column), 0), Depth::Card, area, BOX_ROUNDING, paint).opacity =
        0.6;
    if column.presence == Presence::Absent {
        return;
    }

    let font = Font::small(if is_in_stopped_zone { Color::OnDark } else { Color::Soft });
    let name = if column.is_lost_zone { column.zone.clone() } else { column.name() };
    let names = if column.has_own_name() {
        vec![pen.shortened_name(&name, font, card.width - 0.4 * em)]
    } else {
        vec![name, column.id_label()]
    };
    let lines = [
        (("name", card_id(column), 0), names),
        (("removed", card_id(column), 0), vec![lang.text("picture-removed").to_owned()]),
    ];
    let mut y = layout.names.bottom() - 1.75 * em;
    for (item, wordings) in lines {
        pen.draw_first_fitting(item, &wordings, (card.middle(), y), font, card.width - 0.4 * em);
        y += 1.05 * em;
    }
    add_store_button(pen, column, Area::new(card, layout.names));
}

/// Draws the name of a lost zone into its card, and one switch for all its stores.
fn draw_lost_zone(pen: &mut Pen<'_>, column: &Column, card: Span) {
    let Pen { em, layout, .. } = *pen;
    let font = Font::small(Color::OnDark).bold();
    let name = pen.ellipsized(&column.zone, font, card.width - 0.2 * em);
    let name_item = ("zone-name", card_id(column), 0);
    let x = card.middle();
    let switch_y = layout.names.bottom() - (0.5 * layout.names.height).min(1.2 * em);

    // If no rows of Regions cross the card, its middle is free for the name and the state.
    if pen.panel.blocks.is_empty() {
        let key =
            if store_labels::can_return(column) { "picture-zone-off" } else { "picture-zone-lost" };
        let y = layout.body.through(layout.caches).middle();
        pen.draw_text(name_item, &name, (x, y - 0.6 * em), font);
        pen.draw_text(
            ("zone-state", card_id(column), 0),
            pen.lang.text(key),
            (x, y + 0.6 * em),
            font,
        );
        // The tour has shown the zone's stores one by one, and needs no count of them.
        if !pen.picture.scene.is_tour && layout.body.through(layout.caches).height >= 5.0 * em {
            let count = column.stores.len();
            let wordings = [text!(pen.lang, "picture-stores", count), format!("×{count}")];
            let item = ("zone-size", card_id(column), 0);
            let font = Font::small(Color::OnDark);
            pen.draw_first_fitting(item, &wordings, (x, y + 1.8 * em), font, card.width - 0.6 * em);
        }
        draw_switch(pen, column, (x, switch_y), card);
    } else if layout.name_layout != NameLayout::Beside {
        // Narrow cards have the name above the switch.
        let y = layout.names.bottom() - 0.85 * em;
        pen.draw_text(name_item, &name, (x, y - switch_line_height(pen)), font);
        draw_switch(pen, column, (x, y), card);
    } else if pen.text_width(&name, font) <= 0.45 * card.width {
        // The name takes the left half of the line, and the switch the right.
        let right_half = Span { left: x, width: card.width / 2.0 };
        pen.draw_text(name_item, &name, (card.left + 0.28 * card.width, switch_y), font);
        draw_switch(pen, column, (card.left + 0.72 * card.width, switch_y), right_half);
    } else {
        // The name is too long to share the line, so it goes just above.
        pen.draw_text(name_item, &name, (x, layout.names.top), font);
        draw_switch(pen, column, (x, switch_y + 0.1 * em), card);
    }
}

/// Draws a store's name and its power switch at the bottom of its card.
fn draw_name_and_switch(pen: &mut Pen<'_>, column_index: usize, card: Span) {
    let column = &pen.panel.columns[column_index];

    // A real cluster's cards can be taller than the window. Only then is the name repeated on top.
    const LOW_WINDOW_PX: f64 = 600.0;
    if pen.picture.is_from_files && pen.layout.body.height > LOW_WINDOW_PX {
        let wordings = [column.name(), column.id_label()];
        let position = (card.middle(), pen.layout.body.top - 0.9 * pen.em);
        let font = Font::small(Color::Ink).bold();
        pen.draw_first_fitting(("name", card_id(column), 1), &wordings, position, font, card.width);
    }

    let color = text_color(pen, column_index);
    if pen.layout.name_layout == NameLayout::Beside {
        draw_name_beside_switch(pen, column, card, color);
    } else {
        draw_name_above_switch(pen, column, card, color);
    }
}

/// The color of ordinary text on a card.
pub(crate) fn text_color(pen: &Pen<'_>, column_index: usize) -> Color {
    let is_dimmed = pen.panel.columns[column_index].is_dimmed;
    pen.color_on_card(column_index, if is_dimmed { Color::Soft } else { Color::Ink })
}

/// Draws one line in a wide card: the name on the left, and the switch on the right.
fn draw_name_beside_switch(pen: &mut Pen<'_>, column: &Column, card: Span, color: Color) {
    let em = pen.em;
    let band = pen.layout.names;
    let font = Font::normal(color).bold();
    let name = column.name();

    // The switch takes about 2.2 ems. What it and the name leave free is split into two margins.
    let name_width = pen.text_width(&name, font);
    let free = card.width - name_width - 2.3 * em;
    let has_arrow = shows_menu_arrows(pen) && free >= (MENU_ARROW_WIDTH + 0.3) * em;
    let arrow_width = if has_arrow { MENU_ARROW_WIDTH * em } else { 0.0 };
    let margin = ((free - arrow_width) / 2.0).min(0.7 * em);
    let switch_span = Span { left: card.right() - margin - 2.2 * em, width: 2.2 * em + margin };
    let name_span = Span { left: card.left, width: switch_span.left - card.left };

    pen.draw_text(
        ("name", card_id(column), 0),
        &name,
        (card.left + margin, band.middle()),
        font.align_left(),
    );
    if has_arrow {
        draw_menu_arrow(pen, column, (card.left + margin + name_width, band.middle()), color);
    }
    add_store_button(pen, column, Area::new(name_span, band));
    draw_switch(pen, column, (switch_span.left + 1.15 * em, band.middle()), switch_span);
}

/// Draws the switch on the last line of a narrow card, and above it as much of the name as fits.
fn draw_name_above_switch(pen: &mut Pen<'_>, column: &Column, card: Span, color: Color) {
    let em = pen.em;
    let band = pen.layout.names;
    let x = card.middle();
    let switch_y = band.bottom() - 0.85 * em;
    let y = switch_y - switch_line_height(pen);
    let max_width = card.width - 0.1 * em;
    let name_item = ("name", card_id(column), 0);
    let normal = Font::normal(color).bold();
    let small = Font::small(color).bold();
    let number = pen.ellipsized(&column.id_label(), small, max_width);

    let name_width = if pen.layout.name_layout == NameLayout::Stacked {
        let [upper, lower] = stacked_name(pen, column, number, card.width);
        let upper_item = ("engine", card_id(column), 0);
        pen.draw_first_fitting(
            upper_item,
            &[upper],
            (x, y - 1.1 * em),
            Font::small(color),
            card.width,
        );
        pen.draw_text(name_item, &lower, (x, y), small);
        pen.text_width(&lower, small)
    } else if column.engine.is_some()
        && pen.draw_first_fitting(
            name_item,
            &[column.name()],
            (x, y),
            normal,
            card.width - 0.6 * em,
        )
    {
        pen.text_width(&column.name(), normal)
    } else {
        // The name is too wide at normal size: set it small, or shorten it.
        let mut wordings = vec![column.name(), column.engine_and_id()];
        // "×4" alone names nothing.
        if number.starts_with('×') {
            wordings = vec![text!(pen.lang, "picture-stores", count = column.stores.len())];
            if column.engine.is_some() {
                wordings.insert(0, column.name());
            }
        }
        // Hosts differ at their ends, so their names are shortened at the beginning, below.
        if column.has_own_name() {
            wordings = vec![column.name()];
        } else {
            wordings.push(number);
        }
        let name = match pen.first_fitting(&wordings, small, max_width.max(1.5 * em)) {
            Some(name) => name.to_owned(),
            None => pen.shortened_name(&column.id_label(), small, max_width),
        };
        pen.draw_text(name_item, &name, (x, y), small);
        pen.text_width(&name, small)
    };
    let name_end = x + name_width / 2.0;
    if shows_menu_arrows(pen) && name_end + MENU_ARROW_WIDTH * em <= card.right() {
        draw_menu_arrow(pen, column, (name_end, y), color);
    }

    let name_band = Band { top: band.top, height: y + 0.55 * em - band.top };
    add_store_button(pen, column, Area::new(card, name_band));
    draw_switch(pen, column, (x, switch_y), card);
}

/// The distance from a name down to the switch below it; 0 without switches.
fn switch_line_height(pen: &Pen<'_>) -> f64 {
    if pen.picture.scene.has_switches { PanelLayout::SWITCH_LINE_HEIGHT * pen.em } else { 0.0 }
}

/// The two lines of a name in a card of this width. The upper one has the host, or else the engine.
/// The lower one has the `number`, and the engine if the upper one does not tell it.
fn stacked_name(pen: &Pen<'_>, column: &Column, number: String, width: f64) -> [String; 2] {
    let fits = |text: &str, font: Font| pen.text_width(text, font) <= width;
    let font = Font::small(Color::Ink);
    let engine = column.engine.map_or(pen.lang.text("picture-stores-unit"), |engine| engine.name());

    // A long name breaks near its middle, as `10.0.` above `1.17`. Its end tells it from others.
    let name = column.id_label();
    if column.has_own_name() && number != name {
        let breaks = name.match_indices(['-', '.', ':']).map(|(index, _)| index + 1);
        if let Some(index) = breaks.min_by_key(|index| index.abs_diff(name.len() / 2)) {
            let (upper, lower) = name.split_at(index);
            return [pen.ellipsized(upper, font, width), pen.ellipsized(lower, font.bold(), width)];
        }
    }

    if let Some(host) = &column.host {
        // For store 4 on `tikv-4`, show `tikv-` above `4`.
        let prefix = host.strip_suffix(&number).filter(|prefix| prefix.ends_with('-'));
        let upper = prefix.unwrap_or(host).to_owned();
        if column.host_names_engine() && fits(&upper, font) {
            return [upper, number];
        }
        let lower_wordings = [column.engine_and_id(), engine.to_owned()];
        if let Some(lower) = pen.first_fitting(&lower_wordings, font.bold(), width)
            && fits(host, font)
        {
            return [host.clone(), lower.to_owned()];
        }
    }
    [engine.to_owned(), number]
}

/// The room that the arrow after a store's name takes, in ems.
pub(crate) const MENU_ARROW_WIDTH: f64 = 0.65;

/// Whether the stores' names are marked as menus. An authored scene keeps the eye on its subject.
pub(crate) fn shows_menu_arrows(pen: &Pen<'_>) -> bool {
    let scene = &pen.picture.scene;
    (!scene.is_authored || scene.marks_menus) && scene.has_switches && !pen.picture.is_from_files
}

/// Draws a small downward arrow after a name that ends at this point.
pub(crate) fn draw_menu_arrow(
    pen: &mut Pen<'_>,
    column: &Column,
    (name_end, y): Point,
    color: Color,
) {
    let size = 0.19 * pen.em;
    let tip = (name_end + 2.0 * size, y + 0.6 * size);
    for (index, side) in [(0, -size), (1, size)] {
        let paint = Paint::outline(color, Stroke::Thin);
        pen.draw_line(
            ("menu-arrow", card_id(column), index),
            (tip.0 + side, tip.1 - size),
            tip,
            paint,
        );
    }
}

/// Makes a click on `area` select the card's store or stores.
pub(crate) fn add_store_button(pen: &mut Pen<'_>, column: &Column, area: Area) {
    let target = match column.stores[..] {
        [store] => ClickTarget::Entity(EntityRef::Store(store)),
        _ => ClickTarget::Stores(column.stores.clone()),
    };
    // PD's states, such as Tombstone, are jargon.
    let label = if pen.omits(Omission::Jargon) {
        store_labels::describe_store(&Column { pd_status: None, ..column.clone() }, pen.naming())
    } else {
        store_labels::describe_store(column, pen.naming())
    };
    pen.add_control(ControlRole::Button, target, label, area);
}

/// Draws a card's power switch. All of `click_span` is clickable, so that a finger can hit it.
pub(crate) fn draw_switch(pen: &mut Pen<'_>, column: &Column, (x, y): Point, click_span: Span) {
    // A store that a real cluster has removed cannot be switched on again.
    let is_removed = pen.picture.is_from_files && !store_labels::can_return(column);
    if is_removed || column.has_lost_machine() || !pen.picture.scene.has_switches {
        return;
    }

    let em = pen.em;
    let width = (2.1 * em).min(0.86 * click_span.width);
    let height = 1.1 * em;

    // The knob is on the right of its track once the store has been started, even if it still waits
    // for PD.
    let is_on =
        column.is_running || column.badges.contains(&FaultBadge::Machine(StoreFault::WaitsForPd));
    let travel = (width - height) / 2.0;
    let (track_paint, knob_color, knob_x) = if is_on {
        (Paint::fill(Color::Soft), Color::Card, x + travel)
    } else {
        (
            Paint::outline(Color::OnDark, Stroke::Thin).with_fill(Color::Dark),
            Color::OnDark,
            x - travel,
        )
    };
    let track = Area::centered_at((x, y), width, height);
    pen.draw_rect(("switch", card_id(column), 0), Depth::Line, track, 1.0, track_paint);
    let knob_paint = Paint::fill(knob_color);
    pen.draw_glyph(
        ("knob", card_id(column), 0),
        Glyph::Circle,
        (knob_x, y),
        0.38 * height,
        knob_paint,
    );

    let label = if column.is_lost_zone {
        frame_name(&column.zone_label, &column.zone, pen.lang)
    } else {
        column.name()
    };
    let band = Band { top: y - 0.65 * em, height: (1.5 * em).max(MIN_CONTROL_PX) };
    let target = ClickTarget::Switch(column.stores.clone());
    pen.add_control(ControlRole::Switch(is_on), target, label, Area::new(click_span, band));
}

/// The nodes that a store cannot reach, if cut links are its only faults.
fn unreachable_ends(pen: &Pen<'_>, column: &Column) -> Option<Vec<String>> {
    let end = |badge: &FaultBadge| match badge {
        FaultBadge::NoLink(store) => Some(pen.naming().store(*store)),
        FaultBadge::NoPd => Some("PD".to_owned()),
        _ => None,
    };
    column.badges.iter().map(end).collect()
}

/// Draws a badge with a store's worst fault, and the number of its others if there is room.
pub(crate) fn draw_fault_badge(pen: &mut Pen<'_>, column: &Column, card: Span, y: f64) {
    let Some((worst, others)) = column.badges.split_first() else { return };
    let mut wordings = fault_badge(*worst, pen.naming());
    if !others.is_empty() {
        let counted =
            text!(pen.lang, "picture-more-faults", fault = wordings[0], count = others.len());
        wordings.insert(0, counted);
        if let Some(ends) = unreachable_ends(pen, column) {
            wordings.insert(0, text!(pen.lang, "picture-no-link", store = pen.lang.list(&ends)));
        }
    }

    let em = pen.em;
    let color = Color::from(worst.grade());
    let font = Font::small(color).bold();
    let text = pen.first_fitting(&wordings, font, card.width - 0.35 * em).unwrap_or("!");
    let center = (card.middle(), y);
    let width = (pen.text_width(text, font) + 0.9 * em).min(card.width - 0.2 * em);
    let area = Area::centered_at(center, width, 1.25 * em);
    pen.draw_rect(("sign", card_id(column), 0), Depth::Mark, area, 0.35, Paint::fill(color.tint()));
    pen.draw_text(("sign", card_id(column), 1), text, center, font);

    // The badge of a single store's bad links can be clicked.
    if let ([store], FaultBadge::SlowLink(..) | FaultBadge::Unreliable) =
        (&column.stores[..], worst)
    {
        pen.add_control(ControlRole::Button, ClickTarget::Link(*store), wordings[0].clone(), area);
    }
}

/// Draws a gauge of how full a store's disk is, with the percentage below it.
fn draw_disk(pen: &mut Pen<'_>, column_index: usize, card: Span) {
    let column = &pen.panel.columns[column_index];
    let has_lost_disk = column.badges.contains(&FaultBadge::DiskLost) || column.has_lost_machine();
    if !pen.picture.scene.layers.has(Layer::Disks) || has_lost_disk {
        return;
    }
    let em = pen.em;
    let band = pen.layout.disks;
    let percent = column.disk_percent;
    let track = Area::centered_at((card.middle(), band.top + 0.3 * em), 0.8 * card.width, 0.4 * em);
    let color = draw_disk_gauge(pen, column_index, track);

    // A store that holds data is not empty.
    let percent =
        if percent == 0 && column.replicas > 0 { "<1".to_owned() } else { percent.to_string() };
    let wordings = [text!(pen.lang, "picture-disk", percent), format!("{percent}%")];
    let font = if column.disk_space == SpaceState::Enough {
        Font::small(color)
    } else {
        Font::small(color).bold()
    };
    let below = (card.middle(), f64::midpoint(track.band.bottom(), band.bottom()));
    pen.draw_first_fitting(
        ("disk", card_id(column), 2),
        &wordings,
        below,
        font,
        card.width + 0.2 * em,
    );
}

/// Draws a `track` with the used share of a store's disk over it. Returns that share's color.
pub(crate) fn draw_disk_gauge(pen: &mut Pen<'_>, column_index: usize, track: Area) -> Color {
    let column = &pen.panel.columns[column_index];
    let color = match column.disk_space {
        SpaceState::Enough => Color::Soft,
        SpaceState::Low => Color::Warn,
        SpaceState::Full => Color::Broken,
    };
    let color = pen.color_on_card(column_index, color);

    let used_width = track.span.width * column.disk_percent.min(100) as f64 / 100.0;
    let used = Area::new(Span { width: used_width, ..track.span }, track.band);
    pen.draw_rect(("disk", card_id(column), 0), Depth::Line, track, 0.2, Paint::fill(Color::Line));
    pen.draw_rect(("disk", card_id(column), 1), Depth::Mark, used, 0.2, Paint::fill(color));
    color
}

/// Says that a card which looks empty has replicas of Regions that the picture does not show.
fn draw_undrawn_replicas(pen: &mut Pen<'_>, column_index: usize, card: Span) {
    let Pen { em, layout, lang, panel, .. } = *pen;
    let column = &panel.columns[column_index];
    let close_up_row = panel.region_detail.as_ref().map(|detail| &detail.row);
    let mut members = panel.rows().chain(close_up_row).flat_map(|row| &row.members).peekable();
    // In a picture without any replica, or with a count in each card, no card looks empty.
    let looks_empty = members.peek().is_some()
        && members.all(|member| member.column != column_index)
        && layout.counts.height == 0.0;
    let is_free_play = !pen.picture.scene.is_authored && !pen.picture.is_from_files;
    // On a shared card, `replicas` counts a Region once for each of its stores.
    let is_one_tikv = column.engine == Some(Engine::TiKv) && column.stores.len() == 1;
    if !looks_empty || !is_free_play || !is_one_tikv || column.replicas == 0 {
        return;
    }

    let text = text!(lang, "picture-undrawn", count = column.replicas);
    let font = Font::small(text_color(pen, column_index));
    let line_height = PanelLayout::LINE_HEIGHT * em;
    let max_lines = (layout.body.height / line_height) as usize;
    let lines =
        pen.wrapped(&text, font, card.width - 0.4 * em, max_lines.min(4)).unwrap_or_default();
    let top = layout.body.middle() - lines.len() as f64 * line_height / 2.0;
    for (index, line) in lines.iter().enumerate() {
        let y = top + (index as f64 + 0.5) * line_height;
        pen.draw_text(("undrawn", card_id(column), index as u64), line, (card.middle(), y), font);
    }
}

/// Draws two lines in a card: its number of replicas, and its number of leaders. If any card is
/// narrow, all have bare numbers, which headings in the left margin explain.
fn draw_counts(pen: &mut Pen<'_>, column_index: usize, card: Span) {
    let Pen { em, layout, lang, .. } = *pen;
    if layout.counts.height == 0.0 {
        return;
    }
    let Column { replicas, leaders, .. } = pen.panel.columns[column_index];
    // Each line has its number, its text with the unit, and the text key of its heading.
    let lines = [
        (replicas, text!(lang, "picture-replicas", count = replicas), "picture-all-replicas"),
        (leaders, text!(lang, "picture-leaders", count = leaders), "picture-all-leaders"),
    ];

    let card_id = card_id(&pen.panel.columns[column_index]);
    let font = Font::small(text_color(pen, column_index));
    let shows_units = layout.cards.iter().all(|card| card.width > 6.2 * em);
    // The headings are drawn once, with the first card that has numbers. A lost zone has none.
    let is_first_card = pen.panel.columns[..column_index]
        .iter()
        .all(|column| column.is_lost_zone || column.presence != Presence::Deployed);
    for (line, (number, with_unit, heading_key)) in (0_u64..).zip(lines) {
        let y = layout.counts.middle() + (line as f64 - 0.5) * PanelLayout::LINE_HEIGHT * em;
        let bare = number.to_string();
        let wordings: &[String] = if shows_units { &[with_unit, bare] } else { &[bare] };
        let position = (card.middle(), y);
        pen.draw_first_fitting(("count", card_id, line), wordings, position, font, card.width);

        if !shows_units && is_first_card {
            draw_count_heading(pen, line, lang.text(heading_key), y);
        }
    }
}

/// Draws the heading for one line of the cards' numbers into the left margin, if it fits.
fn draw_count_heading(pen: &mut Pen<'_>, line: u64, heading: &str, y: f64) {
    let gutter = pen.layout.gutter;
    let font = Font::small(Color::Soft).align_left();
    pen.draw_first_fitting(("counts", 0, line), &[heading], (gutter.left, y), font, gutter.width);
}

/// Draws a zigzag in each gap between cards whose stores cannot reach each other.
fn draw_partitions(pen: &mut Pen<'_>) {
    let columns = &pen.panel.columns;
    let layout = pen.layout;
    for index in 1..columns.len() {
        if columns[index - 1].is_cut_from(&columns[index]) {
            let x = f64::midpoint(layout.cards[index - 1].right(), layout.cards[index].left);
            let band = layout.card_band();
            let area = Area::centered_at((x, band.middle()), 0.5 * pen.em, band.height);
            let paint = Paint::outline(Color::Broken, Stroke::Thick);
            pen.add_shape(
                ("tear", card_id(&columns[index]), 0),
                Depth::Mark,
                Shape::Tear(area),
                paint,
            );
        }
    }
}
