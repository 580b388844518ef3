//! The frame of a panel: the release and large value of a contrast, the verdict, and the count of
//! the Regions that are folded away.

use sim::health::Health;
use view::picture::{Band, Layout, Span, Target};
use view::scene::{Grade, Value};

use super::item::{Area, Color, Depth, Paint, Role};
use super::pen::{Font, Pen};
use super::words;

pub(super) fn draw(pen: &mut Pen<'_>) {
    if let Some(value) = pen.panel.value {
        head(pen, value);
    }
    if pen.layout.footer.height > 0.0 {
        footer(pen);
    } else if pen.layout.gutter.width > 0.0 {
        gutter(pen);
    }
}

/// The tinted ground of a side, with its release on the left and its value on the right.
fn head(pen: &mut Pen<'_>, value: Value) {
    let (em, content, band) = (pen.em, pen.layout.content, pen.layout.head);
    let color = Color::from(value.grade);
    let (width, height) = pen.picture.grid.panel;
    let ground = Area::new(Span { left: 0.0, width }, Band { top: 0.0, height });
    // A whole panel in amber would outshine a red one.
    let mut values = pen.picture.panels.iter().filter_map(|panel| panel.value);
    let is_second = value.grade == Grade::AtRisk && values.any(|it| it.grade == Grade::Broken);
    let tint = if is_second { Color::Sunk } else { color.tint() };
    let panel = pen.rect(("panel", 0, 0), Depth::Panel, ground, 1.0, Paint::fill(tint));
    panel.opacity = if tint == Color::WarnTint { 0.5 } else { 1.0 };

    let heading = pen.panel.heading.clone().unwrap_or_default();
    let is_roomy = band.height > 4.0 * em;
    let title = Font::normal(Color::Ink).bold().at_start().sized(if is_roomy { 1.3 } else { 1.1 });
    let release = pen.clipped(&heading.release, title, 0.6 * content.width);
    pen.write(("release", 0, 0), &release, (content.left, band.top + 0.6 * title.ems * em), title);

    // The value is as large as the room beside the release allows.
    let (amount, label) = words::value(value, pen.lang);
    let large = Font::normal(color).bold().at_end();
    let room = content.width - pen.width(&release, title) - em;
    let highest = band.height / em - 1.3;
    let most = if amount.contains(char::is_alphabetic) { 0.66 * highest } else { highest };
    let large = large.sized((room / pen.width(&amount, large)).clamp(1.0, most));
    pen.write(("value", 0, 0), &amount, (content.right(), band.top + 0.42 * highest * em), large);
    let (label_font, label_y) = (Font::small(Color::Soft).at_end(), band.bottom() - 0.9 * em);
    pen.write(("measure", 0, 0), &label, (content.right(), label_y), label_font);

    // The role takes up to two lines, left of the value and its label.
    let taken = pen.width(&amount, large).max(pen.width(&label, label_font));
    let (font, room) = (Font::small(color).bold().at_start(), content.width - taken - 0.5 * em);
    let lines = pen.wrapped(&heading.role, font, room, 2);
    let lines = lines.unwrap_or_else(|| vec![pen.clipped(&heading.role, font, room)]);
    let first = if is_roomy { 2.25 } else { 1.95 - 0.25 * (lines.len() as f64 - 1.0) };
    for (at, line) in lines.iter().enumerate() {
        let y = band.top + (first + at as f64 * if is_roomy { 1.15 } else { 0.98 }) * em;
        pen.write(("role", at as u64, 0), line, (content.left, y), font);
    }
}

/// The release of a panel that is alone but does not stand for all clusters.
fn only_release<'a>(pen: &Pen<'a>) -> Option<&'a str> {
    if pen.is_contrast() { None } else { Some(&pen.panel.heading.as_ref()?.release) }
}

/// The verdict beside PD, and the other notes at the foot of a wide gutter.
fn gutter(pen: &mut Pen<'_>) {
    let (em, layout, lang) = (pen.em, pen.layout, pen.lang);
    let (left, room) = (layout.gutter.left, layout.gutter.width - 0.4 * em);
    if let Some(health) = pen.panel.verdict.as_ref().map(|verdict| verdict.health) {
        let font = Font::small(Grade::from(health).into()).bold().at_start();
        pen.write(
            ("verdict", 0, 0),
            &words::verdict(health, lang),
            (left, layout.pd.middle()),
            font,
        );
    }
    let mut y = layout.names.through(layout.zones).bottom() - 0.7 * em;
    if let Some(rest) = pen.panel.rest {
        let bottom = y + 0.6 * em;
        if let Some((grade, trouble)) = words::rest_trouble(rest, lang) {
            pen.write(
                ("rest-trouble", 0, 0),
                &trouble,
                (left, y),
                Font::small(grade.into()).at_start(),
            );
            y -= Layout::LINE * em;
        }
        let font = Font::small(Color::Soft).at_start();
        pen.write_fitting(("rest", 0, 0), &words::rest(rest, lang), (left, y), font, room);
        let band = Band { top: y - 0.7 * em, height: bottom - y + 0.7 * em };
        rest_control(pen, Area::new(Span { left, width: room }, band));
        y -= Layout::LINE * em;
    }
    if let Some(release) = only_release(pen) {
        let font = Font::small(Color::Ink).bold().at_start();
        pen.write(("release", 0, 0), &pen.clipped(release, font, room), (left, y), font);
    }
}

/// The same notes in one line below the stores: the state on the left, the fold on the right.
fn footer(pen: &mut Pen<'_>) {
    let (em, layout, lang) = (pen.em, pen.layout, pen.lang);
    let y = layout.footer.bottom() - 0.5 * em;
    let mut notes = Vec::new();
    if let Some(release) = only_release(pen) {
        notes.push(("release", Color::Ink, release.to_owned()));
    }
    if let Some(verdict) = &pen.panel.verdict {
        let color = Color::from(Grade::from(verdict.health));
        let mut words = words::verdict(verdict.health, lang);
        // Beside a large value, a bare "Degraded" would seem to contradict it.
        if pen.is_contrast() && verdict.health == Health::Degraded {
            let finding = format!("{} {}", words::grade_sign(Grade::AtRisk), verdict.finding(lang));
            let kept = if pen.panel.rest.is_some() { 6.0 * em } else { 0.0 };
            words = pen.clipped(&finding, Font::small(color).bold(), layout.content.width - kept);
        }
        notes.push(("verdict", color, words));
    }
    if let Some(opened) = &pen.panel.opened {
        if pen.is_contrast() && !(opened.row.accepts_writes && pen.panel.has_timestamps) {
            notes.push(("writes", Color::Broken, lang.text("picture-writes-fail").to_owned()));
        } else if notes.is_empty() {
            notes.push(("region", Color::Soft, words::regions(&opened.row, lang)));
        }
    }
    let mut left = layout.content.left;
    for (part, color, note) in notes {
        let font =
            if color == Color::Soft { Font::small(color) } else { Font::small(color).bold() };
        pen.write((part, 0, 0), &note, (left, y), font.at_start());
        left += pen.width(&note, font) + 0.7 * em;
    }

    let Some(rest) = pen.panel.rest else { return };
    let mut right = layout.content.right();
    if let Some((grade, trouble)) = words::rest_trouble(rest, lang) {
        let font = Font::small(grade.into()).at_end();
        pen.write(("rest-trouble", 0, 0), &trouble, (right, y), font);
        right -= pen.width(&trouble, font) + 0.5 * em;
    }
    let font = Font::small(Color::Soft).at_end();
    pen.write_fitting(("rest", 0, 0), &words::rest(rest, lang), (right, y), font, right - left);
    let span = Span { left, width: layout.content.right() - left };
    rest_control(pen, Area::new(span, layout.footer));
}

fn rest_control(pen: &mut Pen<'_>, area: Area) {
    let label = pen.lang.text("picture-show-all").to_owned();
    pen.control(Role::Button, Target::MoreRegions, label, area);
}
