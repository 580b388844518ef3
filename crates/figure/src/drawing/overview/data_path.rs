//! Draws the way of an application's rows, in the *gutter*, the margin left of the cards: from the
//! application to TiDB, and from TiDB to the leader of each Region. A dotted line leads to PD,
//! which TiDB only asks. Lengths are multiples of `em`, the text size.

use text::text;
use view::picture::{Band, PanelLayout, Span};
use view::scene::{Grade, Omission};

use crate::drawing::canvas::item::{Area, Color, Depth, Paint, Point, Shape, Stroke};
use crate::drawing::canvas::pen::{BOX_ROUNDING, Font, Pen};
use crate::drawing::overview::rows;
use crate::drawing::pd_bar::components;
use crate::drawing::table_labels;

/// The height from which the application's box has a second line of status, in ems.
const ROOMY_BODY_HEIGHT: f64 = 8.5;

pub(crate) fn draw(pen: &mut Pen<'_>) {
    let Pen { em, layout, panel, .. } = *pen;
    let Some(parts) = &panel.components else { return };
    if !components::shows_data_path(pen) {
        return;
    }

    // The application is at the bottom, and TiDB takes the height above it.
    let span = Span { left: layout.gutter.left, width: 0.72 * layout.gutter.width };
    let status_lines = if layout.body.height >= ROOMY_BODY_HEIGHT * em { 2 } else { 1 };
    let app_height = ((1 + status_lines) as f64 * PanelLayout::LINE_HEIGHT + 0.3) * em;
    let app = Area::new(span, Band { top: layout.body.bottom() - app_height, height: app_height });
    let tidb_top = layout.body.top + 0.3 * em;
    let tidb = Area::new(span, Band { top: tidb_top, height: app.band.top - 0.8 * em - tidb_top });

    components::draw_tidb(pen, parts, tidb);
    draw_application(pen, app, status_lines);
    let x = span.middle();
    let paint = Paint::outline(Color::Kv, Stroke::Thick);
    pen.draw_line(("app-link", 0, 0), (x, tidb.band.bottom()), (x, app.band.top), paint);
    if !pen.omits(Omission::Pd) {
        draw_link_to_pd(pen, tidb);
    }
    draw_links_to_leaders(pen, tidb);
}

/// Draws the application's box, with the status of the table that is worst off.
fn draw_application(pen: &mut Pen<'_>, area: Area, max_status_lines: usize) {
    let Pen { em, lang, panel, .. } = *pen;
    let shows_losses = true;
    let by_table =
        panel.blocks.iter().map(|block| table_labels::table_status(block, shows_losses, lang));
    let worst = by_table.max_by_key(|status| status.iter().map(|line| line.grade).max());
    let mut status = worst.unwrap_or_default();
    status.truncate(max_status_lines);

    // The first line of a status is about writes.
    let paint = if status.first().is_some_and(|writes| writes.grade == Grade::Broken) {
        Paint::tinted(Color::Broken, Stroke::Thin)
    } else {
        Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card)
    };
    pen.draw_rect(("app", 0, 0), Depth::Card, area, BOX_ROUNDING, paint);

    let (x, middle_y) = area.center();
    let line_height = PanelLayout::LINE_HEIGHT * em;
    let name_y = middle_y - status.len() as f64 * line_height / 2.0;
    let name = lang.text("picture-app");
    pen.draw_text(("app", 0, 1), name, (x, name_y), Font::small(Color::Ink).bold());
    for (index, line) in (0_u64..).zip(&status) {
        let position = (x, name_y + (index + 1) as f64 * line_height);
        let font = Font::small(line.grade.into()).bold();
        pen.draw_first_fitting(("app", index, 2), &line.wordings, position, font, area.span.width);
    }
}

/// Draws the dotted line from TiDB to PD's bar, and its label. The line leaves the gutter below the
/// bar, since the verdict stands beside that.
fn draw_link_to_pd(pen: &mut Pen<'_>, tidb: Area) {
    let Pen { em, layout, lang, .. } = *pen;
    let (color, wordings) = if pen.panel.has_timestamps {
        (
            Color::Soft,
            vec![text!(lang, "picture-asks-timestamps"), text!(lang, "picture-timestamps")],
        )
    } else {
        (Color::Broken, vec![text!(lang, "picture-no-timestamps")])
    };

    let y = layout.pd_gap.bottom() - 0.4 * em;
    let tidb_x = tidb.span.middle();
    let bar_x = layout.gutter.right() + 0.7 * em;
    let corners = [(tidb_x, tidb.band.top), (tidb_x, y), (bar_x, y), (bar_x, layout.pd.bottom())];
    for (index, ends) in (0..).zip(corners.windows(2)) {
        let paint = Paint::outline(color, Stroke::Dotted);
        pen.draw_line(("pd-link", index, 0), ends[0], ends[1], paint);
    }

    let right = bar_x - 0.4 * em;
    let font = Font::small(color).align_right();
    let max_width = right - layout.gutter.left;
    pen.draw_first_fitting(("pd-link", 0, 1), &wordings, (right, y - 0.6 * em), font, max_width);
}

/// Draws a line from TiDB to each leader of a table's Regions, as long as it can write there.
fn draw_links_to_leaders(pen: &mut Pen<'_>, tidb: Area) {
    let Pen { em, layout, panel, .. } = *pen;
    if !panel.has_timestamps {
        return;
    }
    let blocks = panel.blocks.iter().zip(rows::block_bands(panel, em));
    let table_rows = blocks
        .filter(|(block, _)| !block.tables.is_empty())
        .flat_map(|(block, (_, bands))| block.rows.iter().zip(bands));

    let paint = Paint::outline(Color::Kv, Stroke::Thick);
    let mut first_link: Option<[Point; 2]> = None;
    for (row, band) in table_rows.filter(|(row, _)| row.accepts_writes && !row.awaits_first_write) {
        let region = row.regions[0].0;
        let start_y =
            band.middle().min(tidb.band.bottom() - 0.6 * em).max(tidb.band.top + 0.6 * em);
        let start = (tidb.span.right(), start_y);
        let entry = (layout.gutter.right(), band.middle());
        pen.draw_line(("rows-link", region, 0), start, entry, paint);
        first_link.get_or_insert([start, entry]);

        // A row that stands for several Regions may have several leaders.
        let leaders = row.members.iter().filter(|member| member.leader_count > 0);
        for (index, leader) in (1..).zip(leaders) {
            let curve = Shape::Curve(curve_to_leader(pen, band, leader.column));
            pen.add_shape(("rows-link", region, index), Depth::Line, curve, paint);
        }
    }

    if let Some([(left, start_y), (_, entry_y)]) = first_link {
        let position = (left + 0.2 * em, start_y.min(entry_y) - 0.8 * em);
        let font = Font::small(Color::Kv).bold().align_left();
        pen.draw_text(("rows-label", 0, 0), pen.lang.text("picture-rows"), position, font);
    }
}

/// The curve from the left end of a row to the leader in `column`. It arches over the followers
/// before it, so that it does not seem to reach them.
fn curve_to_leader(pen: &Pen<'_>, band: Band, column: usize) -> [Point; 3] {
    let radius = rows::symbol_radius(pen, band);
    let y = band.middle();
    let start = (pen.layout.gutter.right(), y);
    let leader_x = pen.column_x(column);
    if column == 0 {
        let end = (leader_x - radius, y);
        return [start, end, end];
    }
    // With the control point above the first card, the curve has risen before it gets there.
    let control = (pen.column_x(0), y - 2.2 * radius);
    [start, control, (leader_x - 0.8 * radius, y - 0.6 * radius)]
}
