//! Draws the texts around a cluster's panel: its release, its verdict, and the number of Regions
//! that are not shown.
//!
//! In a *contrast* (clusters side by side), each panel has a header with one large *value*, the
//! figure to compare. Other texts go into the *gutter*, the left margin, or else into a footer.
//! Lengths are multiples of `em`, the text size.

use sim::health::Health;
use view::picture::{Band, Layout, Span, Target};
use view::scene::{Grade, Value};

use super::item::{Area, Color, Depth, Paint, Role};
use super::pen::{Font, Pen};
use super::words;

pub(super) fn draw(pen: &mut Pen<'_>) {
    if let Some(value) = pen.panel.value {
        draw_background(pen, value.grade);
        draw_header(pen, value);
    }
    if pen.layout.footer.height > 0.0 {
        draw_footer(pen);
    } else if pen.layout.gutter.width > 0.0 {
        draw_gutter(pen);
    }
}

/// Tints the whole panel in the color of its value's grade.
fn draw_background(pen: &mut Pen<'_>, grade: Grade) {
    // An amber panel would outshine a red one, so next to a red one it is gray.
    let mut values = pen.picture.panels.iter().filter_map(|panel| panel.value);
    let is_beside_worse =
        grade == Grade::AtRisk && values.any(|value| value.grade == Grade::Broken);
    let tint = if is_beside_worse { Color::Sunk } else { Color::from(grade).tint() };

    let (width, height) = pen.picture.grid.panel;
    let area = Area::new(Span { left: 0.0, width }, Band { top: 0.0, height });
    let background = pen.rect(("panel", 0, 0), Depth::Panel, area, 1.0, Paint::fill(tint));
    background.opacity = if tint == Color::WarnTint { 0.5 } else { 1.0 };
}

/// Draws the release and its role (such as "with the bug") on the left, and the value on the right.
fn draw_header(pen: &mut Pen<'_>, value: Value) {
    let Pen { em, layout, .. } = *pen;
    let Layout { content, head: band, .. } = *layout;
    let heading = pen.panel.heading.clone().unwrap_or_default();
    let is_tall = band.height > 4.0 * em;

    let title_size = if is_tall { 1.3 } else { 1.1 };
    let title_font = Font::normal(Color::Ink).bold().at_start().sized(title_size);
    let release = pen.clipped(&heading.release, title_font, 0.6 * content.width);
    let title_y = band.top + 0.6 * title_size * em;
    pen.write(("release", 0, 0), &release, (content.left, title_y), title_font);

    let beside_release = content.width - pen.width(&release, title_font) - em;
    let value_width = draw_value(pen, value, beside_release);

    // The role takes up to two lines below the release.
    let font = Font::small(value.grade.into()).bold().at_start();
    let max_width = content.width - value_width - 0.5 * em;
    let lines = pen.wrapped(&heading.role, font, max_width, 2);
    let lines = lines.unwrap_or_else(|| vec![pen.clipped(&heading.role, font, max_width)]);
    let first_offset = if is_tall { 2.25 } else { 1.95 - 0.25 * (lines.len() as f64 - 1.0) };
    let line_height = if is_tall { 1.15 } else { 0.98 };
    for (index, line) in lines.iter().enumerate() {
        let y = band.top + (first_offset + index as f64 * line_height) * em;
        pen.write(("role", index as u64, 0), line, (content.left, y), font);
    }
}

/// Draws the value, as large as `max_width` and the header's height allow, above its label. Returns
/// the width that the two take.
fn draw_value(pen: &mut Pen<'_>, value: Value, max_width: f64) -> f64 {
    let em = pen.em;
    let band = pen.layout.head;
    let right = pen.layout.content.right();
    let (amount, label) = words::value(value, pen.lang);

    // A word is set smaller than a number.
    let height_in_ems = band.height / em - 1.3;
    let is_word = amount.contains(char::is_alphabetic);
    let max_size = if is_word { 0.66 * height_in_ems } else { height_in_ems };
    let font = Font::normal(value.grade.into()).bold().at_end();
    let font = font.sized((max_width / pen.width(&amount, font)).clamp(1.0, max_size));
    pen.write(("value", 0, 0), &amount, (right, band.top + 0.42 * height_in_ems * em), font);

    let label_font = Font::small(Color::Soft).at_end();
    pen.write(("measure", 0, 0), &label, (right, band.bottom() - 0.9 * em), label_font);
    pen.width(&amount, font).max(pen.width(&label, label_font))
}

/// The release of a panel that is shown alone, unless it stands for all clusters.
fn single_panel_release<'a>(pen: &Pen<'a>) -> Option<&'a str> {
    if pen.is_contrast() { None } else { Some(&pen.panel.heading.as_ref()?.release) }
}

/// Draws the verdict beside PD's bar, and the other notes at the bottom of the gutter.
fn draw_gutter(pen: &mut Pen<'_>) {
    let Pen { em, layout, lang, .. } = *pen;
    let left = layout.gutter.left;
    let max_width = layout.gutter.width - 0.4 * em;
    if let Some(verdict) = &pen.panel.verdict {
        let font = Font::small(Grade::from(verdict.health).into()).bold().at_start();
        let text = words::verdict(verdict.health, lang);
        pen.write(("verdict", 0, 0), &text, (left, layout.pd.middle()), font);
    }

    // From the bottom up: the worst problem of the hidden Regions, their number, and the release.
    let mut y = layout.names.through(layout.zones).bottom() - 0.7 * em;
    if let Some(hidden) = pen.panel.rest {
        let bottom = y + 0.6 * em;
        if let Some((grade, problem)) = words::rest_trouble(hidden, lang) {
            let font = Font::small(grade.into()).at_start();
            pen.write(("rest-trouble", 0, 0), &problem, (left, y), font);
            y -= Layout::LINE * em;
        }
        let font = Font::small(Color::Soft).at_start();
        pen.write_fitting(("rest", 0, 0), &words::rest(hidden, lang), (left, y), font, max_width);
        let band = Band { top: y - 0.7 * em, height: bottom - y + 0.7 * em };
        add_show_all_button(pen, Area::new(Span { left, width: max_width }, band));
        y -= Layout::LINE * em;
    }
    if let Some(release) = single_panel_release(pen) {
        let font = Font::small(Color::Ink).bold().at_start();
        pen.write(("release", 0, 0), &pen.clipped(release, font, max_width), (left, y), font);
    }
}

/// Draws one line below the stores: the cluster's state on the left, hidden Regions on the right.
fn draw_footer(pen: &mut Pen<'_>) {
    let Pen { em, layout, lang, .. } = *pen;
    let y = layout.footer.bottom() - 0.5 * em;
    let mut left = layout.content.left;
    for (part, color, note) in footer_notes(pen) {
        let font = Font::small_label(color);
        pen.write((part, 0, 0), &note, (left, y), font.at_start());
        left += pen.width(&note, font) + 0.7 * em;
    }

    let Some(hidden) = pen.panel.rest else { return };
    let mut right = layout.content.right();
    if let Some((grade, problem)) = words::rest_trouble(hidden, lang) {
        let font = Font::small(grade.into()).at_end();
        pen.write(("rest-trouble", 0, 0), &problem, (right, y), font);
        right -= pen.width(&problem, font) + 0.5 * em;
    }
    let font = Font::small(Color::Soft).at_end();
    pen.write_fitting(("rest", 0, 0), &words::rest(hidden, lang), (right, y), font, right - left);
    let span = Span { left, width: layout.content.right() - left };
    add_show_all_button(pen, Area::new(span, layout.footer));
}

/// The notes on the left of the footer, each as its item's name, its color and its text.
fn footer_notes(pen: &Pen<'_>) -> Vec<(&'static str, Color, String)> {
    let Pen { em, layout, lang, .. } = *pen;
    let mut notes = Vec::new();
    if let Some(release) = single_panel_release(pen) {
        notes.push(("release", Color::Ink, release.to_owned()));
    }

    if let Some(verdict) = &pen.panel.verdict {
        let color = Color::from(Grade::from(verdict.health));
        let mut text = words::verdict(verdict.health, lang);
        // A bare "Degraded" would seem to contradict the large value, so name the finding instead.
        if pen.is_contrast() && verdict.health == Health::Degraded {
            let finding = format!("{} {}", words::grade_sign(Grade::AtRisk), verdict.finding(lang));
            let reserved = if pen.panel.rest.is_some() { 6.0 * em } else { 0.0 };
            let max_width = layout.content.width - reserved;
            text = pen.clipped(&finding, Font::small(color).bold(), max_width);
        }
        notes.push(("verdict", color, text));
    }

    if let Some(detail) = &pen.panel.opened {
        let can_write = detail.row.accepts_writes && pen.panel.has_timestamps;
        if pen.is_contrast() && !can_write {
            notes.push(("writes", Color::Broken, lang.text("picture-writes-fail").to_owned()));
        } else if notes.is_empty() {
            notes.push(("region", Color::Soft, words::regions(&detail.row, lang)));
        }
    }
    notes
}

fn add_show_all_button(pen: &mut Pen<'_>, area: Area) {
    let label = pen.lang.text("picture-show-all").to_owned();
    pen.control(Role::Button, Target::MoreRegions, label, area);
}
