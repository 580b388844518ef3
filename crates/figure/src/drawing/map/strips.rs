//! Draws the strips above a map: a table's name, and a cell for each of its Regions.

use text::text;
use view::EntityRef;
use view::picture::{Band, CellState, ClickTarget, ClusterMap, Span, Strip, StripCell};
use view::scene::Grade;

use super::words;
use crate::drawing::canvas::item::{Area, Color, ControlRole, Depth, Paint, Stroke, grade_sign};
use crate::drawing::canvas::pen::{Font, ItemName, Pen};
use crate::drawing::table_labels;

/// From this height on, in ems, a strip's label has two lines.
const TWO_LINES: f64 = 2.2;

/// The opacity of the cells that have no Region of the selected store.
const UNMARKED_OPACITY: f64 = 0.3;

pub(super) fn draw(pen: &mut Pen<'_>, map: &ClusterMap) {
    let mut place = 0;
    for (index, (strip, band)) in (0..).zip(map.strips.iter().zip(&map.layout.strips)) {
        if strip.tables.is_vacant {
            continue;
        }
        let left = pen.layout.content.left;
        let label_span = Span { left, width: map.layout.cells.left - left - 0.3 * pen.em };
        draw_label(pen, index, strip, Area::new(label_span, *band));

        let table = table_labels::table_name(&strip.tables, pen.lang);
        for cell in &strip.cells {
            draw_cell(pen, place, cell, *band, map.has_selected_store);
            let target = ClickTarget::Cell { place, region: cell.region };
            let label = words::describe_cell(cell, &table, pen.lang);
            pen.add_control(ControlRole::Button, target, label, Area::new(cell.span, *band));
            place += 1;
        }
    }
}

/// Draws the name of a strip's tables. Below it stands the number of their Regions, or a fault that
/// the cells do not show.
fn draw_label(pen: &mut Pen<'_>, index: u64, strip: &Strip, area: Area) {
    let Pen { em, lang, .. } = *pen;
    if let [(table, _)] = strip.tables.tables[..] {
        let target = ClickTarget::Entity(EntityRef::Table(table));
        pen.add_control(ControlRole::Button, target, words::describe_strip(strip, lang), area);
    }

    // The first line of a status is about writes, which the cells show.
    let shows_losses = true;
    let status = table_labels::table_status(&strip.tables, shows_losses, lang).into_iter().skip(1);
    let fault = status.filter(|line| line.grade > Grade::Neutral).max_by_key(|line| line.grade);

    let has_two_lines = area.band.height >= TWO_LINES * em;
    let mut name = table_labels::table_name(&strip.tables, lang);
    let font = match &fault {
        Some(fault) if !has_two_lines => {
            name = format!("{} {name}", grade_sign(fault.grade));
            Font::small(fault.grade.into()).bold()
        }
        _ if strip.tables.tables.is_empty() => Font::small(Color::Soft),
        _ if has_two_lines => Font::normal(Color::Ink).bold(),
        _ => Font::small(Color::Ink).bold(),
    };
    let Area { span, band } = area;
    let name = pen.ellipsized(&name, font, span.width);
    let y = if has_two_lines { band.middle() - 0.55 * em } else { band.middle() };
    pen.draw_text(("strip", index, 0), &name, (span.left, y), font.align_left());
    if !has_two_lines {
        return;
    }

    let (color, wordings) = match fault {
        Some(fault) => (fault.grade.into(), fault.wordings),
        None => {
            let count = strip.region_count();
            (Color::Soft, vec![text!(lang, "picture-verdict-regions", count), format!("×{count}")])
        }
    };
    let font = Font::small_label(color).align_left();
    pen.draw_first_fitting(
        ("strip", index, 1),
        &wordings,
        (span.left, y + 1.1 * em),
        font,
        span.width,
    );
}

fn draw_cell(
    pen: &mut Pen<'_>,
    place: usize,
    cell: &StripCell,
    band: Band,
    has_selected_store: bool,
) {
    let em = pen.em;
    let id = place as u64;
    let span = cell.span.inset((0.1 * cell.span.width).min(0.1 * em));
    let area = Area::new(span, Band { top: band.top + 0.15 * em, height: band.height - 0.45 * em });
    let is_unmarked = has_selected_store && !cell.is_on_selected_store;
    let opacity = if is_unmarked { UNMARKED_OPACITY } else { 1.0 };
    draw_state(pen, ("cell", id, 0), cell.state, area, opacity);

    if cell.is_on_selected_store {
        let line = Band { top: area.band.bottom() + 0.08 * em, height: 0.16 * em };
        let paint = Paint::fill(Color::Ink);
        pen.draw_rect(("cell-mark", id, 0), Depth::Mark, Area::new(span, line), 0.0, paint);
    }
    if cell.has_drawn_region {
        let paint = Paint::outline(Color::Ink, Stroke::Thick);
        pen.draw_rect(("drawn-cell", 0, 0), Depth::Mark, area, 0.15, paint);
    }
}

/// Draws a cell, or its sample in the legend. Fill and outline tell the state without its color.
pub(super) fn draw_state(
    pen: &mut Pen<'_>,
    name: ItemName,
    state: CellState,
    area: Area,
    opacity: f64,
) {
    let paint = match state {
        CellState::Healthy => Paint::fill(Color::KvTint),
        CellState::LacksReplica => Paint::tinted(Color::Warn, Stroke::Thin),
        CellState::RowsLost => Paint::outline(Color::Warn, Stroke::Dashed),
        CellState::DeadMember => Paint::tinted(Color::Broken, Stroke::Thick),
        CellState::NoWrites => Paint::fill(Color::Broken),
    };
    pen.draw_rect(name, Depth::Card, area, 0.15, paint).opacity = opacity;
}
