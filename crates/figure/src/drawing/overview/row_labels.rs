//! Draws the *gutter*, the left margin, in the view of the whole cluster: the name and status of
//! each table, and the ID or the number of each row's Regions.
//!
//! A *block* is the rows of a table. A *contrast* shows clusters side by side. Lengths are
//! multiples of `em`, the text size.

use text::text;
use view::EntityRef;
use view::judgement::RegionHealth;
use view::picture::{Band, ClickTarget, Panel, PanelLayout, Row, Span, TableBlock};
use view::scene::{ContrastMeasure, Grade};

use crate::drawing::canvas::item::{Area, Color, ControlRole, Paint, Stroke, grade_sign};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::replicas::replica_labels;
use crate::drawing::table_labels;

/// The distance between the two lines of a wrapped label, in ems.
const WRAPPED_LINE_HEIGHT: f64 = 0.95;
/// The least gap between two wrapped labels, in ems. Without it, a number could belong to either.
const LABEL_GAP: f64 = 0.5;

/// The part of the gutter that the tables keep, in ems: for the shortest wordings of a status, and
/// for those with a number, such as "TiFlash 0%".
const MIN_TABLE_WIDTH: f64 = 4.4;
const ROOMY_TABLE_WIDTH: f64 = 5.4;

/// The space around a row's label, in ems.
const ROW_LABEL_MARGIN: f64 = 0.5;

/// The column of the gutter that has each row's Region ID, or its number of Regions.
#[derive(Clone, Copy)]
pub(crate) struct RowLabels {
    /// 0 if the column is left out: a narrow gutter keeps its room for the tables' names, and a
    /// real cluster's picture has no single Regions.
    pub(crate) width: f64,
    /// Whether there is room for "5 Regions", in two lines, instead of "×5".
    has_units: bool,
    /// Whether some row has a count. A Region's ID could then be taken for one, and is marked.
    has_counts: bool,
}

/// Whether a row's label is a number of Regions, and not the ID of one.
fn is_counted(row: &Row) -> bool {
    row.regions.len() + row.hidden_in_row > 1
}

/// A row's label in one line: "×5", or an ID such as "180". Among counts, that is "#180".
fn short_label(row: &Row, has_counts: bool) -> String {
    let number = row_number(row);
    if has_counts && !is_counted(row) { format!("#{number}") } else { number }
}

impl RowLabels {
    pub(crate) fn new(pen: &Pen<'_>, row_height: f64) -> RowLabels {
        let Pen { em, layout, panel, lang, .. } = *pen;
        let text_width = |text: &str| pen.text_width(text, Font::small(Color::Soft).bold());
        let has_counts = panel.rows().any(is_counted);
        let widths = panel.rows().map(|row| text_width(&short_label(row, has_counts)));
        let width = widths.fold(0.0, f64::max) + ROW_LABEL_MARGIN * em;
        if pen.picture.is_from_files || layout.gutter.width - width < MIN_TABLE_WIDTH * em {
            return RowLabels { width: 0.0, has_units: false, has_counts };
        }

        let width_with_units =
            width.max(text_width(lang.text("picture-regions-unit")) + ROW_LABEL_MARGIN * em);
        let table_width = layout.gutter.width - width_with_units;
        let keeps_name =
            |block| text_width(&table_labels::table_name(block, lang)) < table_width - 0.25 * em;
        // The rows of different tables are apart anyway.
        let has_adjacent_rows = panel.blocks.iter().any(|block| block.rows.len() > 1);
        let gap = if has_adjacent_rows { LABEL_GAP } else { 0.0 };
        let has_units = row_height >= (2.0 * WRAPPED_LINE_HEIGHT + gap) * em
            && table_width >= ROOMY_TABLE_WIDTH * em
            && has_counts
            && panel.blocks.iter().all(keeps_name);
        RowLabels { width: if has_units { width_with_units } else { width }, has_units, has_counts }
    }

    /// Draws a row's label. Its tooltip says it in full, and a click on it opens the close view.
    pub(crate) fn draw(self, pen: &mut Pen<'_>, row: &Row, band: Band) {
        let RowLabels { width, has_units, has_counts } = self;
        if width == 0.0 || (row.is_id_omitted && !is_counted(row)) {
            return;
        }
        let region = row.regions[0];
        let right = pen.layout.gutter.right();
        let color = if row.health == RegionHealth::Broken { Color::Broken } else { Color::Soft };
        let font = Font::small(color).align_right();
        let x = right - 0.4 * pen.em;
        let y = band.middle();
        if has_units && is_counted(row) {
            let offset = WRAPPED_LINE_HEIGHT * pen.em / 2.0;
            let count = if row.hidden_in_row > 0 {
                row_number(row)
            } else {
                text!(pen.lang, "picture-regions-number", count = row.regions.len())
            };
            let unit = pen.lang.text("picture-regions-unit");
            pen.draw_text(("row", region.0, 0), &count, (x, y - offset), font.bold());
            pen.draw_text(("row", region.0, 1), unit, (x, y + offset), font);
        } else {
            pen.draw_text(("row", region.0, 0), &short_label(row, has_counts), (x, y), font.bold());
        }

        let area = Area::new(Span { left: right - width, width }, band);
        let target = ClickTarget::Entity(EntityRef::Region(region));
        pen.add_control(
            ControlRole::Button,
            target,
            replica_labels::describe_row(row, &pen.panel.columns, pen.lang),
            area,
        );
    }
}

/// Draws a table's name in the gutter, and as many lines of its status as fit.
pub(crate) fn draw_table_status(
    pen: &mut Pen<'_>,
    block_index: usize,
    block: &TableBlock,
    band: Band,
    id_width: f64,
) {
    let Pen { em, lang, layout, .. } = *pen;
    let span = Span { left: layout.gutter.left, width: layout.gutter.width - id_width - 0.25 * em };

    // If all panels of a contrast have lost the same number of writes, the story's text says so
    // once, and the status leaves it out.
    let differs = |panel: &Panel| panel.blocks[block_index].lost_writes != block.lost_writes;
    let shows_losses = !pen.is_contrast() || pen.picture.panels.iter().any(differs);
    let mut status = table_labels::table_status(block, shows_losses, lang);

    // The block of a single table is a button that selects it.
    if let [(table, name)] = &block.tables[..] {
        let full_status: Vec<_> = status.iter().map(|line| line.wordings[0].clone()).collect();
        let label = format!("{name}: {}", lang.list(&full_status));
        let target = ClickTarget::Entity(EntityRef::Table(*table));
        pen.add_control(ControlRole::Button, target, label, Area::new(span, band));
    }

    // The name gets its lines first. Without a line of status, it shows the worst grade itself.
    let room = Area::new(span, band);
    let mut title = TableTitle::new(pen, block, Grade::Good, room);
    let worst = status.iter().map(|line| line.grade).max().unwrap_or(Grade::Good);
    trim_status(pen, &mut status, band.height - title.extra_height(em));
    if status.is_empty() && worst != Grade::Good {
        title = TableTitle::new(pen, block, worst, room);
    }

    // The items' keys have the table's ID. A block without tables gets an ID near `u64::MAX`
    // instead, which no table has.
    let id = block.tables.first().map_or(u64::MAX - block_index as u64, |(table, _)| table.0);
    let status_height = status.len() as f64 * PanelLayout::LINE_HEIGHT * em;
    let first_y = band.middle() - f64::midpoint(status_height, title.extra_height(em));
    for (index, line) in title.lines.iter().enumerate() {
        let y = first_y + index as f64 * WRAPPED_LINE_HEIGHT * em;
        pen.draw_text(("table", id, index as u64), line, (span.left, y), title.font.align_left());
    }

    let name_y = first_y + title.extra_height(em);
    let mut widest_line: f64 = 0.0;
    for (index, line) in status.iter().enumerate() {
        let y = name_y + (index + 1) as f64 * PanelLayout::LINE_HEIGHT * em;
        let font = Font::small(line.grade.into()).bold();
        let text = pen.fitting_or_ellipsized(&line.wordings, font, span.width);
        pen.draw_text(("status", id, index as u64), &text, (span.left, y), font.align_left());
        widest_line = widest_line.max(pen.text_width(&text, font));
    }

    // A status that comes close to the Regions' IDs would be read with them, as in "TiFlash 0% 60".
    if id_width > 0.0 && widest_line > span.width - 0.8 * em {
        let x = span.right() + 0.17 * em;
        let paint = Paint::outline(Color::Dim, Stroke::Thin);
        pen.draw_line(("status-rule", id, 0), (x, band.top), (x, band.bottom()), paint);
    }
}

/// Keeps the worst lines of a table's status that fit into `height` below a line for its name. They
/// stay in their order, so that two panels can be compared line by line.
fn trim_status(pen: &Pen<'_>, status: &mut Vec<table_labels::StatusLine>, height: f64) {
    // A healthy table gets one line of status, or two in a scene about particular tables.
    if status.iter().all(|line| line.grade == Grade::Good) {
        status.truncate(if pen.picture.scene.tables().is_empty() { 1 } else { 2 });
    }

    let max_lines = ((height / pen.em + 0.3) / PanelLayout::LINE_HEIGHT) as usize;
    // Beside "✕ TiFlash" on the other side, "✓ Writes" would compare nothing.
    let compares_tiflash =
        pen.panel.measurement.is_some_and(|value| value.measure == ContrastMeasure::Tiflash);
    if compares_tiflash && status.len() == 2 && max_lines == 2 && status[0].grade == Grade::Good {
        status.remove(0);
    }
    while status.len() >= max_lines
        && let Some(best) = (0..status.len()).rev().min_by_key(|index| status[*index].grade)
    {
        status.remove(best);
    }
}

/// A block's name, in one line or two.
struct TableTitle {
    lines: Vec<String>,
    font: Font,
}

impl TableTitle {
    /// Fits the name into `room`. A bad `grade` adds its color, and its sign if that fits too.
    fn new(pen: &Pen<'_>, block: &TableBlock, grade: Grade, room: Area) -> TableTitle {
        let name = table_labels::table_name(block, pen.lang);
        let max_width = room.span.width;
        let normal_font = Font::normal(Color::Ink).bold();
        let font = if block.tables.is_empty() && block.caption.is_none() {
            Font::small(Color::Soft)
        } else if grade != Grade::Good {
            Font::small(grade.into()).bold()
        } else if pen.text_width(&name, normal_font) > max_width {
            Font::small(Color::Ink).bold()
        } else {
            normal_font
        };

        let fits = |line: &str| pen.text_width(line, font) <= max_width;
        // Two lines may reach a little into the gaps around the block.
        let has_second_line = room.band.height >= 1.6 * pen.em;
        let whole_lines = |text: &str| {
            if fits(text) {
                Some(vec![text.to_owned()])
            } else if has_second_line {
                split_name(text, fits)
            } else {
                None
            }
        };
        if grade != Grade::Good
            && let Some(lines) = whole_lines(&format!("{} {name}", grade_sign(grade)))
        {
            return TableTitle { lines, font };
        }
        let lines =
            whole_lines(&name).unwrap_or_else(|| vec![pen.ellipsized(&name, font, max_width)]);
        TableTitle { lines, font }
    }

    /// The height that a second line adds.
    fn extra_height(&self, em: f64) -> f64 {
        (self.lines.len() - 1) as f64 * WRAPPED_LINE_HEIGHT * em
    }
}

/// Splits a name after a `_`, a `.` or a space, so that both lines fit.
fn split_name(name: &str, fits: impl Fn(&str) -> bool) -> Option<Vec<String>> {
    let breaks = name.rmatch_indices(['_', '.', ' ']);
    let mut splits = breaks.map(|(index, _)| [name[..=index].trim_end(), &name[index + 1..]]);
    // A grade's sign does not get a line of its own.
    let lines =
        splits.find(|lines| lines[0].chars().count() > 1 && lines.iter().all(|line| fits(line)))?;
    Some(lines.map(str::to_owned).into())
}

/// The ID of a row's Region, or the number of its Regions if it stands for several.
fn row_number(row: &Row) -> String {
    let shown = row.regions.len();
    match row.regions[..] {
        // Without the total, it would seem that the row had lost Regions.
        _ if row.hidden_in_row > 0 => format!("{shown}/{}", shown + row.hidden_in_row),
        [region] => region.to_string(),
        _ => format!("×{shown}"),
    }
}
